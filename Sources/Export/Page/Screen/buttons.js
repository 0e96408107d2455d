// The buttons for what can be done now, and the short menu of a node or a message. The program says
// what they are, and a click on one presses its keys.

/**
 * @typedef {object} ProgramButton
 * @property {string} label
 * @property {string} key As the help writes it.
 * @property {string[]} keys The names of the keys to press.
 * @property {boolean} isEnabled
 * @property {boolean} repeats Whether the second half of a double click counts.
 * @property {string} [action]
 * @typedef {{column: number, row: number, title: string, items: ProgramButton[]}} ProgramMenu
 */

// In CSS pixels: between the pointer and the short menu, which should not cover its subject.
const MENU_GAP = 24;

class ButtonList {
  /**
   * @param {HTMLElement} holder
   * @param {(button: ProgramButton) => void} onPress
   */
  constructor(holder, onPress) {
    this.holder = holder;
    this.onPress = onPress;
    /** @type {ProgramButton[]} */
    this.shown = [];
  }

  /**
   * Keeps the elements, because a click is lost if its button is replaced between press and release.
   * @param {ProgramButton[]} buttons
   * @returns {boolean} Whether anything has changed.
   */
  show(buttons) {
    if (JSON.stringify(buttons) === JSON.stringify(this.shown)) return false;
    this.shown = buttons;
    const { children } = this.holder;
    while (children.length > buttons.length) children[children.length - 1].remove();
    buttons.forEach(({ label, key, isEnabled }, place) => {
      const button = children[place] ?? this.add(place);
      button.children[0].textContent = label;
      button.children[1].textContent = key;
      // It still takes a click, which makes the program say why it doesn't apply.
      button.setAttribute('aria-disabled', `${!isEnabled}`);
      button.setAttribute('data-key', key);
    });
    return true;
  }

  /** @param {number} place */
  add(place) {
    const button = element('button', {}, element('span'), element('kbd'));
    button.addEventListener('click', ({ detail: count }) => {
      if (count < 2 || this.shown[place].repeats) this.onPress(this.shown[place]);
    });
    return this.holder.appendChild(button);
  }
}

class ScreenButtons {
  /**
   * @param {ScreenCanvas} display
   * @param {(button: ProgramButton) => void} onPress
   */
  constructor(display, onPress) {
    this.display = display;
    this.bar = new ButtonList($('buttons'), (button) => {
      this.unfold(false);
      onPress(button);
    });
    this.choices = new ButtonList($('choices'), onPress);
    $('all-buttons').addEventListener('click', () => this.unfold(!$('buttons').classList.contains('unfolded')));
    $('terminal').addEventListener('pointerdown', () => this.unfold(false));
    new ResizeObserver(() => this.offerUnfolding()).observe($('controls-row'));
  }

  /** @type {(buttons: ProgramButton[], menu?: ProgramMenu) => void} */
  show(buttons, menu) {
    if (this.bar.show(buttons)) this.offerUnfolding();
    $('short-menu').hidden = !menu;
    if (!menu) return;
    $('subject').textContent = menu.title;
    this.choices.show(menu.items);
    this.placeMenu(this.display.centerOf(menu.column, menu.row));
  }

  /** @param {boolean} isUnfolded */
  unfold(isUnfolded) {
    $('buttons').classList.toggle('unfolded', isUnfolded);
    $('all-buttons').setAttribute('aria-expanded', `${isUnfolded}`);
  }

  offerUnfolding() {
    const allFit = $('buttons').scrollHeight <= $('controls-row').clientHeight;
    $('all-buttons').style.visibility = allFit ? 'hidden' : '';
  }

  /** To the right of a point, or to its left if there is no room. @param {{x: number, y: number}} point */
  placeMenu({ x, y }) {
    const { offsetWidth: width, offsetHeight: height, style } = $('short-menu');
    const { clientWidth: right, clientHeight: bottom } = $('screen');
    const hasRoomAtRight = x + MENU_GAP + width <= right || x < right / 2;
    const left = hasRoomAtRight ? x + MENU_GAP : x - MENU_GAP - width;
    style.left = `${Math.max(0, Math.min(left, right - width))}px`;
    style.top = `${Math.max(0, Math.min(y - MENU_GAP, bottom - height))}px`;
  }
}
