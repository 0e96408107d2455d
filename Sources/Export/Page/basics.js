// What every page's scripts need: its data, its messages, its elements and its address.

/** @param {string} id */
const $ = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const data = JSON.parse($('data').textContent);

/**
 * A message, with its placeholders filled in as the message catalog does.
 * @param {string} name
 * @param {Record<string, string | number>} [values]
 * @returns {string}
 */
function say(name, values = {}) {
  /** @type {string} */
  const message = data.words[name];
  return message.replace(/\{(\w+)\}/g, (place, key) => `${values[key] ?? place}`);
}

/**
 * @param {string} name
 * @param {Record<string, string | number | null | undefined>} [attributes]
 * @param {...(Node | string)} children
 */
function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (value !== null && value !== undefined) made.setAttribute(key, `${value}`);
  }
  made.append(...children);
  return made;
}

/**
 * The ways to read a part of an address, the longest first. A chat program may have taken the
 * punctuation after a link for a part of it, and in Chinese also the words that follow.
 * @param {string} part
 * @returns {string[]} Decoded.
 */
function readingsOf(part) {
  // Unlike `decodeURIComponent`, this accepts a stray percent sign.
  const text = new URLSearchParams(`part=${part.replace(/[+&]/g, encodeURIComponent)}`).get('part') ?? '';
  const cuts = [...text.matchAll(/[\p{P}\p{S}\s]/gu)].map(({ index }) => text.slice(0, index));
  return [text, ...cuts.reverse().filter(Boolean)];
}

/**
 * @param {string} hash
 * @param {'replaceState' | 'pushState'} [change] `pushState` lets the Back button return.
 */
function setAddress(hash, change = 'replaceState') {
  try {
    if (window.location.hash !== hash) window.history[change](null, '', hash || '#');
  } catch {
    // An iframe may not have a URL of its own to update.
  }
}
