// Linear mode as ordinary text, which a screen reader can read: a line in, lines out.

const KEPT_LINES = 2000;
const MOST_FIELD_ROWS = 8;

class LinearView {
  /**
   * @param {(text: string, beforePaste: string) => void} onLine
   * @param {() => void} onEscape
   */
  constructor(onLine, onEscape) {
    this.isChosen = readStored('localStorage', LINEAR_KEY) === true;
    // An `input` element would lose the line breaks of a paste.
    this.field = /** @type {HTMLTextAreaElement} */ ($('line'));
    // Lines that are pasted after `say` continue the caption. Otherwise each is a command.
    this.beforePaste = '';
    this.field.addEventListener('input', () => this.fit());
    this.field.addEventListener('keydown', (event) => {
      if (isForInputMethod(event)) return;
      if (event.key === 'Escape') onEscape();
      if (event.key !== 'Enter') return;
      event.preventDefault();
      this.append(this.field.value.split('\n').map((line) => `> ${line}`));
      onLine(this.field.value, this.beforePaste);
      this.field.value = this.beforePaste = '';
      this.fit();
    });
  }

  /**
   * Puts text at the cursor. As on the screen, nothing runs until the reader presses enter.
   * @param {string} text
   */
  paste(text) {
    const { value, selectionStart, selectionEnd } = this.field;
    this.beforePaste = value.slice(0, selectionStart);
    this.field.setRangeText(text.replace(/\n+$/, ''), selectionStart, selectionEnd, 'end');
    this.fit();
  }

  /** @param {string} lines They come back to be corrected. */
  offer(lines) {
    this.field.value = [lines, this.field.value].filter(Boolean).join('\n');
    this.fit();
  }

  fit() { this.field.rows = Math.min(this.field.value.split('\n').length, MOST_FIELD_ROWS); }

  toggle() {
    this.isChosen = !this.isChosen;
    writeStored('localStorage', LINEAR_KEY, this.isChosen);
  }

  /** Shows the chosen view, without any lines. */
  reset() {
    $('lines').replaceChildren();
    $('screen').classList.toggle('linear', this.isChosen);
    $('to-linear').ariaPressed = `${this.isChosen}`;
  }

  /** @param {string[]} lines */
  append(lines) {
    if (!lines.length) return;
    const log = $('lines');
    log.append(...lines.slice(-KEPT_LINES).map((line) => element('p', {}, line)));
    while (log.childElementCount > KEPT_LINES) log.firstChild?.remove();
    log.scrollTop = log.scrollHeight;
  }
}
