// Keeps the recordings of a running program. The tab remembers the one on the screen, for a reload.
// One in which the reader has done something is also saved for good, under a key of its own.

const newSessionKey = () => STORAGE_ROOT + crypto.getRandomValues(new Uint32Array(2)).join('-');

/** @type {Map<string, SavedSession>} Work that the storage has refused, by key. It lasts as long as the page. */
const unsavedWork = new Map();

/** @returns {SavedSession[]} */
const allSessions = () => [...unsavedWork.values(), ...savedSessions().filter(({ key }) => !unsavedWork.has(key))];

/** Tries the storage again, and makes the browser ask before it leaves a page with unsaved work. */
function saveWork() {
  for (const session of [...unsavedWork.values()]) {
    unsavedWork.delete(session.key);
    const stored = readStored('localStorage', session.key);
    const wasContinuedInAnotherTab = stored && stored.savedAt !== session.savedAt;
    if (wasContinuedInAnotherTab) session.key = newSessionKey();
    const savedAt = Date.now();
    if (writeStored('localStorage', session.key, { ...session, savedAt })) session.savedAt = savedAt;
    else unsavedWork.set(session.key, session);
  }
  window.onbeforeunload = unsavedWork.size ? (event) => event.preventDefault() : null;
}

/** @returns {SavedSession | null} */
const sessionOfTab = () => readStored('sessionStorage', TAB_KEY);

/** @param {string} [run] The digest of this page's story. */
function latestSessionOfPage(run) {
  return allSessions().find((session) => {
    const isOfThisStory = session.run ? session.run === run : session.path === window.location.pathname;
    return isOfThisStory && session.recording;
  });
}

class OpenSessions {
  /**
   * @param {Partial<SavedSession>} origin What is known about the recording that was opened.
   * @param {ProgramState} state The reply to opening it.
   */
  constructor(origin, state) {
    /** @type {SavedSession} The one on the screen. */
    this.current = { key: newSessionKey(), ...origin, recording: '', journal: undefined };
    this.byID = new Map([[state.id, this.current]]);
    /** @type {Set<SavedSession>} Those that have changed since they were saved. */
    this.changed = new Set();
    this.follow(state);
    // Only looking at a saved session leaves it as it is.
    const stored = readStored('localStorage', this.current.key);
    if (stored && stored.recording === origin.recording) this.changed.clear();
  }

  /** @param {number} id */
  sessionOf(id) {
    const session = this.byID.get(id) ?? { key: newSessionKey(), recording: '' };
    this.byID.set(id, session);
    return session;
  }

  /** @param {ProgramState} state */
  follow({ id, recorded = [], moment, lesson, hasWork, isSolved }) {
    for (const addition of recorded) {
      this.sessionOf(addition.id).recording += addition.text;
      this.changed.add(this.sessionOf(addition.id));
    }
    const session = this.sessionOf(id);
    if (session !== this.current) this.keepSuspended(this.current);
    if (moment !== session.moment) this.changed.add(session);
    this.current = Object.assign(session, { moment, lesson });
    session.hasWork ||= hasWork;
    // Stepping back takes no solution away: the recording keeps every branch.
    session.isSolved ||= isSolved;
  }

  /**
   * The tab remembers only the run on the screen, so one that a lesson covers has to be saved.
   * @param {SavedSession} session
   */
  keepSuspended(session) {
    const isNewCluster = session.run && session.moment?.startsWith('0,0,');
    const isFromLessonList = session.lesson && !session.title;
    if (session.hasWork || isNewCluster || isFromLessonList) return;
    session.hasWork = true;
    this.changed.add(session);
  }

  save() {
    for (const session of this.changed) {
      if (session.hasWork) unsavedWork.set(session.key, session);
    }
    this.changed.clear();
    saveWork();
    writeStored('sessionStorage', TAB_KEY, this.current);
  }
}
