// Switches the playground to the browser's language, before the other scripts look at its elements.

/**
 * @typedef {object} Alternative
 * @property {string} code
 * @property {string} title
 * @property {string} screen The HTML of the screen and its buttons.
 * @property {Record<string, string>} words
 */

/** A language with its script, so that Traditional and Simplified Chinese differ. @param {string} tag */
function writtenLanguage(tag) {
  try {
    const { language, script } = new Intl.Locale(tag).maximize();
    return `${language}-${script}`;
  } catch {
    return tag;
  }
}

/** @returns {Alternative | undefined} None if the browser prefers the page's own language. */
function preferredAlternative() {
  /** @type {Alternative[]} */
  const alternatives = data.alternatives;
  for (const wanted of navigator.languages.map(writtenLanguage)) {
    if (wanted === writtenLanguage(document.documentElement.lang)) return undefined;
    const alternative = alternatives.find(({ code }) => writtenLanguage(code) === wanted);
    if (alternative) return alternative;
  }
  return undefined;
}

function followBrowserLanguage() {
  const alternative = preferredAlternative();
  if (!alternative) return;
  document.documentElement.lang = alternative.code;
  document.title = alternative.title;
  $('screen').outerHTML = alternative.screen;
  data.words = alternative.words;
  data.live.language = alternative.code;
}

followBrowserLanguage();
