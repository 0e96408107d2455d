// Turns the mouse and touches into requests. A long press is a right click, and a swipe is the wheel.

const LONG_PRESS_TIME = 500;
// In CSS pixels: how far a finger may slip during a press, and what counts as one notch of a wheel.
const PRESS_SLACK = 10;
const WHEEL_NOTCH = 40;

class ScreenPointer {
  /**
   * @param {ScreenCanvas} display
   * @param {(...request: ProgramRequest) => void} send
   */
  constructor(display, send) {
    this.display = display;
    this.send = send;
    /** @type {{y: number, isTap: boolean} | null} The latest press, if a finger made it. */
    this.touch = null;
    this.pressTimer = 0;
    this.scrolled = 0;
    const { canvas } = display;
    canvas.addEventListener('pointerdown', (event) => this.onPress(event));
    canvas.addEventListener('pointermove', (event) => this.onMove(event));
    for (const end of ['pointerup', 'pointercancel']) {
      canvas.addEventListener(end, () => clearTimeout(this.pressTimer));
    }
    canvas.addEventListener('click', (event) => {
      if (this.touch?.isTap !== false) this.report('click', event);
    });
    canvas.addEventListener('contextmenu', (event) => {
      event.preventDefault();
      // Some phones report a long press this way too.
      if (!this.touch) this.report('rightClick', event);
    });
    canvas.addEventListener('wheel', (event) => {
      const isZooming = event.ctrlKey;
      if (isZooming) return;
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
    const touch = event.pointerType === 'mouse' ? null : { y: event.clientY, isTap: true };
    this.touch = touch;
    if (!touch || !event.isPrimary) return;
    this.pressTimer = setTimeout(() => {
      touch.isTap = false;
      this.report('rightClick', event);
    }, LONG_PRESS_TIME);
  }

  /** @param {PointerEvent} event */
  onMove(event) {
    const { touch } = this;
    if (!touch || !event.buttons || Math.abs(touch.y - event.clientY) < PRESS_SLACK) return;
    clearTimeout(this.pressTimer);
    this.scroll(touch.y - event.clientY, event);
    this.touch = { y: event.clientY, isTap: false };
  }

  /** @type {(distance: number, event: MouseEvent) => void} */
  scroll(distance, event) {
    this.scrolled += distance;
    if (Math.abs(this.scrolled) < WHEEL_NOTCH) return;
    this.report(this.scrolled < 0 ? 'wheelUp' : 'wheelDown', event);
    this.scrolled = 0;
  }
}
