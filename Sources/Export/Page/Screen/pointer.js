// Turns the mouse and touches into requests. A long press is a right click, a swipe up or down is the
// wheel, and a swipe sideways is a drag.

const LONG_PRESS_TIME = 500;
// In CSS pixels: how far a finger may slip during a press, and what counts as one notch of a wheel.
const PRESS_SLACK = 10;
const WHEEL_NOTCH = 40;
const LONGEST_NOTCH = 120;

/**
 * @typedef {object} FingerPress
 * @property {PointerEvent} start
 * @property {number} y Where it has last scrolled.
 * @property {'tap' | 'hold' | 'swipe' | 'drag'} kind What it is so far.
 */

class ScreenPointer {
  /**
   * @param {ScreenCanvas} display
   * @param {(...request: ProgramRequest) => void} send
   * @param {(cell: number[]) => Promise<boolean> | undefined} isClickable
   */
  constructor(display, send, isClickable) {
    this.display = display;
    this.send = send;
    this.isClickable = isClickable;
    /** @type {FingerPress | null} The latest press, if a finger made it. */
    this.touch = null;
    this.pressTimer = 0;
    this.scrolled = 0;
    /** @type {number[]} The cell under the pointer. */
    this.cell = [];
    this.isAsking = false;
    const { canvas } = display;
    canvas.addEventListener('pointerdown', (event) => this.onPress(event));
    canvas.addEventListener('pointermove', (event) => {
      if (event.pointerType === 'mouse' || !event.buttons) this.onMouseMove(event);
      else this.onTouchMove(event);
    });
    for (const end of ['pointerup', 'pointercancel']) canvas.addEventListener(end, () => this.onRelease());
    this.wasPressedLast = false;
    document.addEventListener('mousedown', ({ target }) => { this.wasPressedLast = target === canvas; });
    // As in a terminal, a click counts when it begins. The browser sends this for a finished tap too.
    canvas.addEventListener('mousedown', (event) => {
      const isClick = event.button === 0 && !event.ctrlKey && (this.touch?.kind ?? 'tap') === 'tap';
      // The first half of a double click may have been on a menu that is gone now.
      const isStray = event.detail > 1 && !this.wasPressedLast;
      if (isClick && !isStray) this.report(event.detail === 2 ? 'doubleClick' : 'click', event);
    });
    canvas.addEventListener('contextmenu', (event) => {
      event.preventDefault();
      // Some phones report a long press this way too.
      if (!this.touch) this.report('rightClick', event);
    });
    canvas.addEventListener('wheel', (event) => {
      const isZooming = event.ctrlKey;
      if (isZooming || display.isTooLarge) return;
      event.preventDefault();
      const isInPixels = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL;
      this.scroll(isInPixels ? event.deltaY : event.deltaY * WHEEL_NOTCH, event);
    }, { passive: false });
  }

  /** @type {(kind: string, event: MouseEvent) => void} */
  report(kind, event) { this.send('mouse', kind, ...this.display.cellAt(event)); }

  /** @param {PointerEvent} event */
  onPress(event) {
    clearTimeout(this.pressTimer);
    this.cell = this.display.cellAt(event);
    if (event.pointerType === 'mouse') {
      this.touch = null;
      // A drag goes on outside the screen.
      this.display.canvas.setPointerCapture(event.pointerId);
      return;
    }
    /** @type {FingerPress} */
    const touch = { start: event, y: event.clientY, kind: event.isPrimary ? 'tap' : 'hold' };
    this.touch = touch;
    if (!event.isPrimary) return;
    this.pressTimer = setTimeout(() => {
      touch.kind = 'hold';
      this.report('rightClick', event);
    }, LONG_PRESS_TIME);
  }

  onRelease() {
    clearTimeout(this.pressTimer);
    if (!this.touch) this.showWhetherClickable();
  }

  /** Returns whether that is another cell. @param {PointerEvent} event */
  moveTo(event) {
    const before = this.cell;
    this.cell = this.display.cellAt(event);
    return `${before}` !== `${this.cell}`;
  }

  /** @param {PointerEvent} event */
  onMouseMove(event) {
    if (!this.moveTo(event)) return;
    if (event.buttons === 1) this.report('drag', event);
    else this.showWhetherClickable();
  }

  /** The program answers one question at a time, so that they never pile up before a key. */
  async showWhetherClickable() {
    if (this.isAsking) return;
    this.isAsking = true;
    const { cell } = this;
    this.display.canvas.style.cursor = await this.isClickable(cell) ? 'pointer' : '';
    this.isAsking = false;
    if (`${cell}` !== `${this.cell}`) this.showWhetherClickable();
  }

  /** @param {PointerEvent} event */
  onTouchMove(event) {
    const { touch } = this;
    if (!touch || !event.isPrimary) return;
    const sideways = Math.abs(event.clientX - touch.start.clientX);
    const upOrDown = Math.abs(event.clientY - touch.start.clientY);
    const isUndecided = touch.kind === 'tap' || touch.kind === 'hold';
    if (isUndecided && Math.max(sideways, upOrDown) >= PRESS_SLACK) {
      clearTimeout(this.pressTimer);
      touch.kind = sideways > upOrDown ? 'drag' : 'swipe';
      if (touch.kind === 'drag') this.report('grab', touch.start);
    }
    if (touch.kind === 'drag' && this.moveTo(event)) this.report('drag', event);
    if (touch.kind !== 'swipe') return;
    this.scroll(touch.y - event.clientY, event);
    touch.y = event.clientY;
  }

  /** @type {(distance: number, event: MouseEvent) => void} */
  scroll(distance, event) {
    this.scrolled += distance;
    if (Math.abs(this.scrolled) < WHEEL_NOTCH) return;
    // A browser sends a fast turn of the wheel as one event.
    const count = Math.max(1, Math.round(Math.abs(this.scrolled) / LONGEST_NOTCH));
    for (let done = 0; done < count; done++) this.report(this.scrolled < 0 ? 'wheelUp' : 'wheelDown', event);
    this.scrolled = 0;
  }
}
