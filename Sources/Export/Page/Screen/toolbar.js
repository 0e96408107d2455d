// What a page adds to the program: links, downloads, files, and the list of saved sessions.

const menuDialog = /** @type {HTMLDialogElement} */ ($('menu'));

/**
 * Returns whether the clipboard took it. If not, the menu shows the text.
 * @param {Promise<string>} text Safari allows copying only if it begins during the click.
 */
async function copyText(text) {
  try {
    const blob = text.then((known) => new Blob([known], { type: 'text/plain' }));
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    await text;
    return true;
  } catch {
    const field = /** @type {HTMLTextAreaElement} */ ($('copy-text'));
    field.value = await text;
    $('copy-by-hand').hidden = false;
    menuDialog.showModal();
    field.select();
    return false;
  }
}

/**
 * All that is known of a session from version 0.9: its commands.
 * @param {SavedSession} session
 */
function commandsOf({ journal = [] }) {
  const lines = journal.flatMap(({ line, time }, place) => {
    const passed = (journal[place + 1]?.time ?? time) - time;
    return line ?? (passed > 0 ? `run ${passed}us` : []);
  });
  return [`# ${say('onlyCommands')}`, ...lines, ''].join('\n');
}

/** @type {(label: string, onClick: () => void) => HTMLElement} */
function buttonFor(label, onClick) {
  const button = element('button', {}, label);
  button.addEventListener('click', onClick);
  return button;
}

class Toolbar {
  /** @param {LiveScreen} screen */
  constructor(screen) {
    this.screen = screen;
    const picker = /** @type {HTMLInputElement} */ ($('file'));
    $('link').hidden = !linksWork();
    this.onClick('link', () => this.copyLink());
    this.onClick('download', () => this.download());
    this.onClick('choose-file', () => picker.click());
    this.onClick('new-cluster', () => screen.open(openingOfNewCluster()));
    this.onClick('to-linear', () => this.toggleLinearMode());
    this.onClick('close-menu', () => {});
    $('to-menu').addEventListener('click', () => this.showMenu());
    menuDialog.addEventListener('close', () => {
      $('copy-by-hand').hidden = true;
      screen.focus();
    });
    $('screen').addEventListener('keydown', (event) => {
      // The program has the tab key, so a keyboard needs another way to the buttons.
      if (event.key !== 'F2') return;
      event.preventDefault();
      $('to-menu').focus();
    });
    picker.addEventListener('change', () => {
      if (picker.files?.length) screen.open(openingOfFile(picker.files[0]));
      picker.value = '';
    });
  }

  /** @type {(id: string, action: () => void) => void} */
  onClick(id, action) {
    $(id).addEventListener('click', () => {
      menuDialog.close();
      this.screen.focus();
      action();
    });
  }

  /** Completes the recording, unless a long command would keep the reader waiting. */
  async completedSession() {
    const { loop } = this.screen;
    await Promise.race([loop?.turn(['save']), new Promise((resolve) => setTimeout(resolve, SAVE_INTERVAL))]);
    if (!loop) throw new Refusal(say('nothingOpen'));
    return loop.sessions.current;
  }

  async link() {
    const session = await this.completedSession();
    if (!this.screen.loop?.state?.mayLink) throw new Refusal(say('noLinkToCode'));
    const link = await linkTo(session);
    if (!link) throw new Refusal(say('linkTooLong'));
    return link;
  }

  async copyLink() {
    try {
      if (await copyText(this.link())) showNotice(say('linkCopied'));
    } catch (refusal) {
      showNotice(/** @type {Refusal} */ (refusal).message);
    }
  }

  async download() {
    try {
      const session = await this.completedSession();
      const file = download(session);
      const isUnsolved = this.screen.loop?.state?.hasGoals && !session.isSolved;
      showNotice(isUnsolved ? say('unsolved', { file }) : say('downloaded', { file }));
    } catch (refusal) {
      showNotice(/** @type {Refusal} */ (refusal).message);
    }
  }

  toggleLinearMode() {
    this.screen.linear.toggle();
    // The terminal has to be on the page before it is measured.
    this.screen.linear.reset();
    this.screen.loop?.stop();
    this.screen.reopen();
  }

  showMenu() {
    const rows = allSessions().map((session) => this.rowOf(session));
    $('sessions').replaceChildren(...rows);
    $('no-sessions').hidden = rows.length > 0;
    menuDialog.showModal();
  }

  /** @param {SavedSession} session */
  rowOf(session) {
    const { key, title, lesson, path, savedAt = Date.now(), isSolved, recording } = session;
    const name = `${title ?? lesson ?? path?.split('/').at(-1) ?? say('untitledSession')}`;
    const save = () => download({ ...session, recording: recording ?? commandsOf(session) });
    const open = () => {
      menuDialog.close();
      // It may have gone on since the list was made.
      this.screen.open(openingOfSession(allSessions().find((one) => one.key === key) ?? session));
    };
    const remove = () => {
      if (!window.confirm(say('confirmDeletion', { name }))) return;
      unsavedWork.delete(key);
      if (readStored('localStorage', key)) localStorage.removeItem(key);
      saveWork();
      this.showMenu();
    };
    const label = buttonFor(isSolved ? say('solvedName', { name }) : name, recording ? open : save);
    label.append(element('small', {}, new Date(savedAt).toLocaleString()));
    return element('li', {}, label, buttonFor(say('download'), save), buttonFor(say('delete'), remove));
  }
}
