// The reader's sessions on this page. Each is saved from its first action on, under a key of its
// own, so neither a new attempt nor another tab overwrites it. Undo never takes a solution away.

const STORAGE_ROOT = 'raftarium/';

// Sessions belong to a run, not to an address: all files on a disk can share one storage.
function storagePrefix(...run) {
  let hash = 0;
  for (const sign of JSON.stringify(run)) {
    hash = (Math.imul(hash, 31) + sign.codePointAt(0)) >>> 0;
  }
  return `${STORAGE_ROOT}${hash.toString(36)}/`;
}

const newSessionID = () => crypto.getRandomValues(new Uint32Array(2)).join('-');

class Sessions {
  constructor({ cluster, lines, places }) {
    this.prefix = storagePrefix(cluster, lines);
    // The sessions as this tab last read or wrote them.
    this.byID = new Map();
    // A browser may deny its storage, as in an iframe. Sessions then last until a reload.
    this.hasStorage = true;
    // Version 0.9 also keyed its sessions by the stops, and didn't note their page.
    this.formerPrefix = storagePrefix(cluster, lines, places);
    const saved = (this.withStorage(() => Object.keys(localStorage)) ?? [])
      .filter((key) => key.startsWith(STORAGE_ROOT)).map((key) => ({ ...this.stored(key), key }))
      .filter(({ journal }) => Array.isArray(journal)).sort((a, b) => a.savedAt - b.savedAt);
    for (const session of saved) {
      const isOfThisRun = [this.prefix, this.formerPrefix].some((one) => session.key.startsWith(one));
      const mayBeOfThisPage = !session.path || session.path === window.location.pathname;
      // A session that was continued hides its older copy, whichever page it is on.
      this.byID.delete(session.id);
      if (isOfThisRun || mayBeOfThisPage) {
        this.byID.set(session.id, { ...session, isOutdated: !isOfThisRun });
      }
    }
  }

  withStorage(use) {
    try {
      return use();
    } catch (error) {
      // One damaged value says nothing about the storage.
      if (!(error instanceof SyntaxError)) this.hasStorage = false;
      return null;
    }
  }

  stored(key) { return this.withStorage(() => JSON.parse(localStorage.getItem(key))); }

  get newestFirst() { return [...this.byID.values()].sort((a, b) => b.savedAt - a.savedAt); }

  get resumable() { return this.newestFirst.filter(({ isOutdated }) => !isOutdated); }

  save(live) {
    const [known, { progress }] = [this.byID.get(live.origin.id), live];
    const course = ({ journal, position }) => JSON.stringify([journal, position]);
    if (known && course(known) === course(progress)) return;
    const isAheadElsewhere = this.stored(this.prefix + live.origin.id)?.savedAt > known?.savedAt;
    const losesSolution = known?.isSolved && !live.isSolved;
    if (isAheadElsewhere || losesSolution) live.origin.id = newSessionID();
    const { id } = live.origin;
    if (live.actions.length) {
      // The recording is for the day when the page can no longer replay the journal.
      const session = {
        ...live.origin, ...progress, savedAt: Date.now(), path: window.location.pathname,
        digest: live.engine.digest, recording: live.engine.ask('recording').text,
      };
      this.byID.set(id, session);
      this.withStorage(() => localStorage.setItem(this.prefix + id, JSON.stringify(session)));
    } else if (this.byID.delete(id)) {
      // The reader has undone everything.
      for (const prefix of [this.prefix, this.formerPrefix]) {
        this.withStorage(() => localStorage.removeItem(prefix + id));
      }
    }
  }

  // Remembers which session this tab shows, or none, for the next time that it loads the page.
  noteOpen(id = '') { this.withStorage(() => sessionStorage.setItem(this.prefix, id)); }

  get interrupted() { return this.byID.get(this.withStorage(() => sessionStorage.getItem(this.prefix))); }
}

const NAMED_ACTIONS = 3;

function labelOfSession({ journal, isSolved, isOutdated, path }) {
  const lines = journal.map(({ line }) => line).filter(Boolean);
  const start = lines.slice(0, NAMED_ACTIONS).join('; ') + (lines[NAMED_ACTIONS] ? '; …' : '');
  const actions = isSolved ? say('solvedSession', { actions: start }) : start;
  if (!isOutdated) return actions;
  return path ? say('outdatedSession', { actions }) : say('olderSession', { actions });
}

function openSession(id) {
  const session = touching.sessions.byID.get(id);
  if (session.isOutdated) downloadRecording(session.recording ?? commandsOf(session));
  else resume(session);
}

function reportOutdatedSessions() {
  showSessions();
  $('sessions').open = true;
  notice(say('cannotResume'));
}

function showSessions() {
  const others = touching.sessions.newestFirst.filter(({ id }) => id !== article.live?.origin.id);
  $('sessions').hidden = !others.length;
  $('resume').hidden = others.every(({ isOutdated }) => isOutdated) || article.live?.actions.length > 0;
  refill($('sessions').lastChild, others.map((one) => [one.id, labelOfSession(one)]),
    ([id, label]) => element('li', {}, button(label, () => openSession(id))));
}

// MARK: Recordings

// All that is known of a session from version 0.9: its commands, and the time between them.
function commandsOf({ journal, position }) {
  const lines = journal.flatMap(({ line, time }, place) => {
    const passed = (journal[place + 1] ?? position).time - time;
    return line ?? (passed > 0 ? `run ${passed}us` : []);
  });
  return [`# ${say('onlyCommands')}`, ...lines, ''].join('\n');
}

// A reader who has done nothing here yet means their solution, or else their latest session.
function withRecording(use) {
  const { resumable, newestFirst } = touching.sessions;
  const own = [...resumable, ...newestFirst.filter(({ recording }) => recording)];
  const meant = !article.live?.journal.length && (own.find(({ isSolved }) => isSolved) ?? own[0]);
  if (meant && !meant.isOutdated) resume(meant);
  if (meant?.isOutdated) use(meant.recording ?? commandsOf(meant));
  else steer((live) => use(live.engine.ask('recording').text, live.view.goals.length > 0 && !live.isSolved));
}

async function copyRecording(text) {
  $('session').value = text;
  try {
    await navigator.clipboard.writeText(text);
    notice(say('copied'));
  } catch {
    // An iframe may not have clipboard access.
    notice(say('copyByHand'));
    $('session').hidden = false;
    $('session').select();
  }
}

function downloadRecording(text, isUnsolved = false) {
  const page = /([\w-]+)(\.html?)?$/.exec(window.location.pathname)?.[1] ?? 'session';
  const file = `my-${page}.raft`;
  const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  element('a', { href, download: file }).click();
  notice(isUnsolved ? say('unsolved', { file }) : say('downloaded', { file }), isUnsolved);
}
