// The reader's sessions on this page. Each is saved from its first action on, under a key of its
// own, so neither a new attempt nor another tab overwrites it. Undo never takes a solution away.

// Sessions belong to a script, not to an address: all files on a disk can share one storage.
function storagePrefix({ cluster, lines, places }) {
  let hash = 0;
  for (const sign of JSON.stringify([cluster, lines, places])) {
    hash = (Math.imul(hash, 31) + sign.codePointAt(0)) >>> 0;
  }
  return `raftarium/${hash.toString(36)}/`;
}

const newSessionID = () => crypto.getRandomValues(new Uint32Array(2)).join('-');

class Sessions {
  constructor(live) {
    this.prefix = storagePrefix(live);
    // The sessions as this tab last read or wrote them.
    this.byID = new Map();
    // A browser may deny its storage, as in an iframe. Sessions then last until a reload.
    this.hasStorage = true;
    for (const key of this.withStorage(() => Object.keys(localStorage)) ?? []) {
      const session = key.startsWith(this.prefix) && this.stored(key.slice(this.prefix.length));
      if (session?.journal) this.byID.set(session.id, session);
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

  stored(id) { return this.withStorage(() => JSON.parse(localStorage.getItem(this.prefix + id))); }

  get newestFirst() { return [...this.byID.values()].sort((a, b) => b.savedAt - a.savedAt); }

  save(live) {
    const [known, { progress }] = [this.byID.get(live.origin.id), live];
    const course = ({ journal, position }) => JSON.stringify([journal, position]);
    if (known && course(known) === course(progress)) return;
    const isAheadElsewhere = this.stored(live.origin.id)?.savedAt > known?.savedAt;
    const losesSolution = known?.isSolved && !live.isSolved;
    if (isAheadElsewhere || losesSolution) live.origin.id = newSessionID();
    const { id } = live.origin;
    if (live.actions.length) {
      const session = { ...live.origin, ...progress, savedAt: Date.now() };
      this.byID.set(id, session);
      this.withStorage(() => localStorage.setItem(this.prefix + id, JSON.stringify(session)));
    } else if (this.byID.delete(id)) {
      // The reader has undone everything.
      this.withStorage(() => localStorage.removeItem(this.prefix + id));
    }
  }

  // Remembers which session this tab shows, or none, for the next time that it loads the page.
  noteOpen(id = '') { this.withStorage(() => sessionStorage.setItem(this.prefix, id)); }

  get interrupted() { return this.byID.get(this.withStorage(() => sessionStorage.getItem(this.prefix))); }
}

const NAMED_ACTIONS = 3;

function labelOfSession({ journal, isSolved }) {
  const lines = journal.map(({ line }) => line).filter(Boolean);
  const actions = lines.slice(0, NAMED_ACTIONS).join('; ') + (lines[NAMED_ACTIONS] ? '; …' : '');
  return isSolved ? say('solvedSession', { actions }) : actions;
}

function showSessions() {
  const others = touching.sessions.newestFirst.filter(({ id }) => id !== article.live?.origin.id);
  $('sessions').hidden = !others.length;
  $('resume').hidden = !others.length || article.live?.actions.length > 0;
  refill($('sessions').lastChild, others.map((one) => [one.id, labelOfSession(one)]),
    ([id, label]) => element('li', {}, button(label, () => resume(touching.sessions.byID.get(id)))));
}

// MARK: Recordings

// A reader who has done nothing here yet means the session that they have left.
function withRecording(use) {
  const [newest] = touching.sessions.newestFirst;
  if (!article.live?.journal.length && newest) resume(newest);
  steer(({ engine }) => use(engine.ask('recording').text));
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

function downloadRecording(text) {
  const page = /([\w-]+)(\.html?)?$/.exec(window.location.pathname)?.[1] ?? 'session';
  const file = `my-${page}.raft`;
  const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  element('a', { href, download: file }).click();
  const isUnsolved = article.live.view.goals.length > 0 && !article.live.isSolved;
  notice(isUnsolved ? say('unsolved', { file }) : say('downloaded', { file }), isUnsolved);
}
