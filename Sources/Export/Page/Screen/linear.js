// Linear mode as ordinary text, which a screen reader can read: a line in, lines out.

const KEPT_LINES = 2000;

class LinearView {
  /**
   * @param {(line: string) => void} onLine
   * @param {() => void} onEscape
   */
  constructor(onLine, onEscape) {
    this.isChosen = readStored('localStorage', LINEAR_KEY) === true;
    this.field = /** @type {HTMLInputElement} */ ($('line'));
    this.field.addEventListener('keydown', ({ key, isComposing }) => {
      if (isComposing) return;
      if (key === 'Escape') onEscape();
      if (key !== 'Enter') return;
      this.append([`> ${this.field.value}`]);
      onLine(this.field.value);
      this.field.value = '';
    });
  }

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
