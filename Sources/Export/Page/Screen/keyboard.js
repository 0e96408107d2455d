// Turns typing into requests. Text arrives in an invisible field at the cursor, since only a field has
// an input method. The field has the focus only in a prompt: elsewhere, an input method would take the keys.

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
// Text may follow these keys before the program has replied that it has opened a prompt.
const PROMPT_KEYS = [':', '/', '?'];
// The field always holds this, because some Android keyboards send nothing to delete from an empty one.
const FILLER = '\u200b';

/** Safari reports the key that ends a composition after that end. @param {KeyboardEvent} event */
const isForInputMethod = (event) => event.isComposing || event.keyCode === COMPOSING_KEY_CODE;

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
  if (isShortcut && ALT_LETTERS.test(key)) return `alt-${key}`;
  // Many Mac layouts type signs such as | and [ with the option key.
  if (isShortcut) return /^[^\w\s]$/.test(key) ? key : undefined;
  if (shiftKey && key === 'Tab') return 'shift-tab';
  if (shiftKey && key === 'Insert') return undefined;
  return KEY_NAMES[key] ?? ([...key].length === 1 ? key : undefined);
}

class ScreenKeyboard {
  /** @param {(...request: ProgramRequest) => void} send */
  constructor(send) {
    this.send = send;
    this.field = /** @type {HTMLInputElement} */ ($('typing'));
    this.field.value = FILLER;
    this.isTyping = false;
    /** Whether the reader has asked for the keyboard of a touch screen, which covers half of it. */
    this.wantsKeyboard = false;
    /** Whether a key has come without that keyboard, as on a tablet that has a real one. */
    this.hasRealKeys = false;
    document.addEventListener('keydown', (event) => this.onKey(event));
    this.field.addEventListener('input', (event) => {
      const { isComposing } = /** @type {InputEvent} */ (event);
      this.field.classList.toggle('composing', isComposing);
      if (!isComposing) this.sendText();
    });
    this.field.addEventListener('compositionend', () => this.sendText());
    $('to-keyboard').addEventListener('click', () => this.showKeyboard(!this.wantsKeyboard));
  }

  focus() {
    const wantsField = this.wantsKeyboard || (this.isTyping && (this.hasRealKeys || !hasTouchScreen()));
    (wantsField ? this.field : $('terminal')).focus({ preventScroll: !this.isTyping });
  }

  /** An iPhone obeys only during a tap. @param {boolean} isWanted */
  showKeyboard(isWanted) {
    this.wantsKeyboard = isWanted;
    $('to-keyboard').setAttribute('aria-pressed', `${isWanted}`);
    this.focus();
  }

  /**
   * @param {boolean} isTyping Whether the program has a prompt open.
   * @param {{left: number, top: number}} cursor
   */
  follow(isTyping, { left, top }) {
    // A phone scrolls to the field, and an input method puts its choices there.
    if (isTyping) Object.assign(this.field.style, { left: `${left}px`, top: `${top}px` });
    const hasEnded = this.isTyping && !isTyping;
    const hasBegun = !this.isTyping && isTyping;
    this.isTyping = isTyping;
    $('screen').classList.toggle('typing', isTyping);
    if (!this.takesKeysAt(document.activeElement)) return;
    const hasFieldInVain = document.activeElement === this.field && !isTyping;
    if (hasEnded) this.showKeyboard(false);
    else if (hasBegun || hasFieldInVain) this.focus();
  }

  /** A click never gives a button the focus, so one that has it was reached by `f2`. @param {Element | null} focused */
  takesKeysAt(focused) {
    const isOnScreen = !$('screen').hidden && !$('screen').classList.contains('linear') && !menuDialog.open;
    return isOnScreen && !focused?.closest('#screen :is(button, a)');
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const name = nameOfKey(event);
    if (!name || isForInputMethod(event) || !this.takesKeysAt(document.activeElement)) return;
    event.preventDefault();
    this.hasRealKeys ||= document.activeElement !== this.field;
    if (PROMPT_KEYS.includes(name)) this.field.focus({ preventScroll: true });
    this.send('key', name);
  }

  sendText() {
    const { value } = this.field;
    const text = value.replace(FILLER, '');
    if (!value) this.send('key', 'backspace');
    if (text) this.send('text', text);
    this.field.value = FILLER;
    this.field.classList.remove('composing');
  }

  /** @param {ProgramButton} button */
  press({ keys, action }) {
    this.sendText();
    if (action === 'command' && hasTouchScreen()) this.showKeyboard(true);
    for (const key of keys) this.send('key', key);
  }
}
