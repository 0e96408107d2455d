// Turns typing into requests: keys, input methods, and the buttons that a phone has for keys.
// Text arrives in an invisible field at the cursor, since only a field has an input method.

/** @type {Record<string, string>} */
const KEY_NAMES = {
  ' ': 'space', Enter: 'enter', Escape: 'esc', Tab: 'tab', Backspace: 'backspace', Delete: 'del',
  Insert: 'ins', ArrowUp: 'up', ArrowDown: 'down', ArrowLeft: 'left', ArrowRight: 'right',
  Home: 'home', End: 'end', PageUp: 'pgup', PageDown: 'pgdn',
};
/** @type {Record<string, string>} What these keys mean with alt or ctrl. */
const WORD_KEYS = { Backspace: 'alt-backspace', ArrowLeft: 'alt-b', ArrowRight: 'alt-f' };
// With ctrl, all other letters belong to the browser.
const CONTROL_LETTERS = /^[abdefhkpuz]$/;
const ALT_LETTERS = /^[bdf]$/;
// The code of a key that an input method has taken.
const COMPOSING_KEY_CODE = 229;

const hasTouchScreen = () => window.matchMedia('(pointer: coarse)').matches;

/**
 * The program's name for a key; undefined if the browser should handle it.
 * @param {KeyboardEvent} event
 */
function nameOfKey({ key, ctrlKey, altKey, metaKey, shiftKey }) {
  if (metaKey) return undefined;
  // Both together are AltGr, which types a character.
  const isShortcut = ctrlKey !== altKey;
  if (isShortcut && key in WORD_KEYS) return WORD_KEYS[key];
  if (isShortcut && ctrlKey) return CONTROL_LETTERS.test(key) ? `ctrl-${key}` : undefined;
  // What a Mac types with the option key arrives in the field.
  if (isShortcut) return ALT_LETTERS.test(key) ? `alt-${key}` : undefined;
  if (shiftKey && key === 'Tab') return 'shift-tab';
  if (shiftKey && key === 'Insert') return undefined;
  return KEY_NAMES[key] ?? ([...key].length === 1 ? key : undefined);
}

class ScreenKeyboard {
  /** @param {(...request: ProgramRequest) => void} send */
  constructor(send) {
    this.send = send;
    this.field = /** @type {HTMLInputElement} */ ($('typing'));
    this.isTyping = false;
    $('terminal').addEventListener('keydown', (event) => this.onKey(event));
    this.field.addEventListener('input', (event) => {
      if (!(/** @type {InputEvent} */ (event).isComposing)) this.sendText();
    });
    this.field.addEventListener('compositionend', () => this.sendText());
    // A button must not take the focus, which would close a phone's keyboard.
    $('keys').addEventListener('mousedown', (event) => event.preventDefault());
    for (const button of $('keys').querySelectorAll('button')) {
      if (button.value) button.addEventListener('click', () => this.press(button));
    }
    $('to-keyboard').addEventListener('click', () => (this.hasKeyboard ? $('terminal') : this.field).focus());
  }

  get hasKeyboard() { return document.activeElement === this.field; }

  /** On a touch screen, the field has the focus only while its keyboard is wanted. */
  focus() {
    const wantsField = this.isTyping || !hasTouchScreen();
    (wantsField ? this.field : $('terminal')).focus({ preventScroll: !this.isTyping });
  }

  /**
   * @param {boolean} isTyping Whether the program has a prompt open.
   * @param {{left: number, top: number}} cursor
   */
  follow(isTyping, { left, top }) {
    // A phone scrolls to the field, and an input method puts its choices there.
    if (isTyping) Object.assign(this.field.style, { left: `${left}px`, top: `${top}px` });
    if (isTyping === this.isTyping) return;
    this.isTyping = isTyping;
    if ($('terminal').contains(document.activeElement)) this.focus();
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const name = nameOfKey(event);
    if (!name || event.isComposing || event.keyCode === COMPOSING_KEY_CODE) return;
    event.preventDefault();
    this.send('key', name);
  }

  sendText() {
    if (this.field.value) this.send('text', this.field.value);
    this.field.value = '';
  }

  /** @param {HTMLButtonElement} button */
  press(button) {
    this.sendText();
    // An iPhone shows its keyboard only during the tap, which is before the program has replied.
    if ('opensPrompt' in button.dataset) this.field.focus();
    else if (!this.hasKeyboard) this.focus();
    this.send('key', button.value);
  }
}
