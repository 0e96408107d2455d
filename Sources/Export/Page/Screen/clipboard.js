// The ways to paste. All of them work alike on the screen and in linear mode.

// Characters. The program's prompt holds a line, and a whole script opens as a file.
const LONGEST_PASTE = 100_000;

class ScreenClipboard {
  /** @param {(text: string) => void} onPaste Gets text whose lines end in a line feed. */
  constructor(onPaste) {
    this.onPaste = onPaste;
    // The focus may be on a button, in the lines of linear mode, or nowhere.
    document.addEventListener('paste', (event) => {
      if ($('screen').hidden || menuDialog.open) return;
      event.preventDefault();
      this.paste(event.clipboardData?.getData('text/plain') ?? '');
    });
    // The clipboard of a phone's keyboard types its text instead.
    $('screen').addEventListener('beforeinput', (event) => {
      const hasLines = event.inputType === 'insertText' && /.[\r\n]/.test(event.data ?? '');
      if (!hasLines) return;
      event.preventDefault();
      this.paste(event.data ?? '');
    });
    $('paste').addEventListener('click', () => this.readClipboard());
  }

  /** A phone has no shortcut for pasting, and the screen's field is too small to press. */
  async readClipboard() {
    try {
      this.paste(await navigator.clipboard.readText());
    } catch {
      showNotice(say('noClipboard'));
    }
  }

  /** @param {string} text */
  paste(text) {
    if (text.length > LONGEST_PASTE) showNotice(say('longPaste'));
    else this.onPaste(text.replace(/\r\n?/g, '\n'));
  }
}
