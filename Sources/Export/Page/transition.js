// The animation from one caption's scene to the next one's, through the scenes between them.

// Simulated time per real time. SLOW applies while a message with news is in flight.
const SLOW = 0.008;
const FAST = 0.07;
// In real milliseconds: long enough to notice a scene, and short enough to skip an idle stretch.
const BRIEFEST_SCENE = 120;
const LONGEST_SCENE = 1200;

/**
 * How long a scene stays before the next one, in real milliseconds.
 * @param {Scene} scene
 * @param {Scene} next
 */
function durationOf(scene, next) {
  const hasNews = newsInFlight(scene).length > 0;
  const hasMotion = hasNews || scene.wires.length > 0 || scene.nodes.some(({ timer }) => timer);
  const span = hasMotion ? (next.time - scene.time) / 1000 : 0;
  return clamped(span / (hasNews ? SLOW : FAST), BRIEFEST_SCENE, LONGEST_SCENE);
}

class Transition {
  /** @param {Scene[]} remaining A single scene stands still. */
  constructor(remaining) {
    this.remaining = remaining;
    // How much of the first scene's duration has passed.
    this.share = 0;
  }

  get scene() { return this.remaining[0]; }

  get isOver() { return this.remaining.length === 1; }

  /** The next scene may be on another branch, and earlier. */
  get end() { return Math.max(this.scene.time, this.remaining[1]?.time ?? 0); }

  get time() { return this.scene.time + this.share * (this.end - this.scene.time); }

  /** A timer that would run out before the next scene was reset unseen, so the timers hold still. */
  get timerTime() {
    const wasReset = this.scene.nodes.some(({ timer }) => timer && timer.endsAt < this.end);
    return wasReset ? this.scene.time : this.time;
  }

  /** @param {number} passed In real milliseconds. */
  play(passed) {
    if (this.isOver) return;
    this.share += passed / durationOf(this.scene, this.remaining[1]);
    if (this.share < 1) return;
    this.remaining.shift();
    this.share = 0;
  }
}
