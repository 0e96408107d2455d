// The sessions that this browser has saved. A site's index reads them too.

/**
 * @typedef {object} SavedSession
 * @property {string} key Its place in the storage.
 * @property {string} recording
 * @property {string} [moment] Version 1.3 saved none.
 * @property {string} [lesson]
 * @property {string} [title]
 * @property {string} [path] The page on which it began; none if it came from a link or a file.
 * @property {string} [run] The digest of that page's story, without its captions.
 * @property {boolean} [isSolved]
 * @property {boolean} [hasWork]
 * @property {number} [savedAt]
 * @property {{line?: string, time: number}[]} [journal] Its commands, until version 1.3.
 */

const STORAGE_ROOT = 'raftarium/';
const LINEAR_KEY = `${STORAGE_ROOT}linear`;
const TAB_KEY = `${STORAGE_ROOT}tab${window.location.pathname}`;

/**
 * Null for a damaged value too, and where the browser denies its storage, as in an iframe.
 * @param {'localStorage' | 'sessionStorage'} storage
 * @param {string} key
 */
function readStored(storage, key) {
  try {
    return JSON.parse(window[storage].getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

/**
 * Returns false if the storage is full or denied.
 * @param {'localStorage' | 'sessionStorage'} storage
 * @param {string} key
 * @param {unknown} value
 */
function writeStored(storage, key, value) {
  try {
    window[storage].setItem(key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/** @returns {SavedSession[]} The newest first. */
function savedSessions() {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(STORAGE_ROOT))
      .map((key) => ({ ...readStored('localStorage', key), key }))
      .filter(({ recording, journal }) => typeof recording === 'string' || Array.isArray(journal))
      .sort((one, other) => other.savedAt - one.savedAt);
  } catch {
    return [];
  }
}
