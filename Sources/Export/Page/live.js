// The live cluster of a reader who has taken over.

// With reduced motion, how long each picture stays, in real milliseconds.
const STILL_TIME = 2000;
// Real milliseconds in which playback is sure to reach the next main event.
const LONGEST_STRETCH = 6100;
// How many of the latest headlines are listed and saved.
const TRAIL_LENGTH = 100;

class Live {
  // `origin` says where the reader took over.
  constructor(engine, origin) {
    this.engine = engine;
    this.origin = origin;
    this.isRunning = false;
    // The current page of the tour.
    this.page = data.live.isPlayground ? 0 : null;
    // Each undo point's step, time and page, and the line that was run there, if any.
    this.journal = [];
    // The headlines so far.
    this.trail = [];
    this.legend = engine.ask('legend');
    this.look();
    this.noteNews();
    // While paused, the reader can run several commands before the clock resumes. An exercise
    // always waits for play, because its time is limited.
    this.isPaused = this.view.goals.length > 0;
  }

  get actions() { return this.journal.filter(({ line }) => line); }

  get position() {
    return { step: this.view.step, time: Math.round(this.view.time * 1000), page: this.page };
  }

  // All that `restore` needs: the simulation is deterministic.
  get progress() {
    const { position, isSolved, view: { kept } } = this;
    return {
      journal: [...this.journal], trail: this.trail.slice(-TRAIL_LENGTH), position, kept, isSolved,
    };
  }

  // Returns whether the cluster is as it was. Version 0.9 saved no digest to tell that by.
  restore({ journal, trail, position, kept, digest }) {
    journal.forEach(({ step, time, line }, number) => {
      this.engine.ask('reach', step, time);
      if (number >= journal.length - kept) this.engine.ask('keep');
      if (line) this.engine.ask('run', line);
    });
    this.engine.ask('reach', position.step, position.time);
    Object.assign(this, { journal: [...journal], trail: [...trail], page: position.page });
    this.look();
    this.noteNews();
    return !digest || digest === this.engine.digest;
  }

  look() {
    this.view = this.engine.ask('look');
    this.scene = decodeScene(this.view.scene);
  }

  // The headline's two parts. While the clock runs, it is one short sentence and any obstacle.
  get headline() {
    const { commentary, commentaryMore, headline, more, goals } = this.view;
    // The last action of an exercise's setup is no news.
    if (goals.length && !this.journal.length) return [this.scene.headline, this.scene.detail];
    return this.isRunning && commentary ? [commentary, commentaryMore] : [headline, more];
  }

  // MARK: Time

  noteNews() {
    this.newsAt = this.view.time;
    this.standing = STILL_TIME;
    this.isAtNews = true;
    // Why nothing more happens, once the engine has said so.
    this.rest = null;
  }

  addToTrail({ headline, more } = this.view) {
    const { kept } = this.view;
    if (headline !== this.trail.at(-1)?.headline) this.trail.push({ headline, more, kept });
  }

  keep(line) {
    this.engine.ask('keep');
    this.journal.push({ ...this.position, line });
  }

  get goalsReached() { return this.view.goals.filter((goal) => goal.isReached).length; }

  get isSolved() { return this.goalsReached > 0 && this.goalsReached === this.view.goals.length; }

  get isLate() { return this.view.goals.some((goal) => !goal.isReached && this.view.time > goal.deadline); }

  // Asks the engine to move on. Returns whether that reaches a main event, or ends a page of the
  // tour or the run.
  advance(...request) {
    if (this.isAtNews) this.keep();
    this.isAtNews = false;
    const { goalsReached } = this;
    const { isAtMainEvent } = this.engine.ask(...request);
    this.look();
    const isEnd = followMinute(this) || this.view.isBroken || this.goalsReached > goalsReached;
    if (isEnd) this.isRunning = false;
    return isEnd || Boolean(isAtMainEvent);
  }

  // After two election timeouts without a main event, playback asks whether any is to come.
  get isQuiet() { return this.view.time >= this.newsAt + 2 * this.view.longestTimeout; }

  // Stops the clock if there is nothing to step to. Returns whether it did.
  restIfIdle() {
    this.newsAt = this.view.time;
    const { isAtRest, span } = this.engine.ask('rest');
    if (!isAtRest) return false;
    this.rest = span ? filled(say('unchanged'), { span }) : say('atRest');
    this.isRunning = false;
    return true;
  }

  // `passed` is in real milliseconds. With reduced motion, the picture jumps between main events.
  play(passed) {
    this.standing -= passed;
    if (stillness.matches && this.standing > 0) return;
    const span = stillness.matches ? LONGEST_STRETCH : passed;
    this.standing = STILL_TIME;
    if (this.advance('play', Math.round(span * 1000))) {
      this.noteNews();
      this.addToTrail();
    }
    if (this.isQuiet) this.restIfIdle();
  }

  playOrPause() {
    this.isPaused = this.isRunning || this.view.goals.length > 0;
    this.isRunning = !this.isRunning;
    this.noteNews();
    this.standing = 0;
  }

  next() {
    this.isRunning = false;
    this.noteNews();
    if (this.view.isBroken || this.restIfIdle()) return;
    const hadTime = !this.isLate;
    this.advance('step');
    if (hadTime && this.isLate) {
      this.back();
      this.rest = say('noStepInTime');
      return;
    }
    this.noteNews();
    this.addToTrail();
  }

  back() {
    if (!this.view.kept) return;
    this.isRunning = false;
    this.engine.ask('back');
    this.page = this.journal.pop().page;
    this.look();
    this.noteNews();
    this.trail = this.trail.filter(({ kept }) => kept <= this.view.kept);
  }

  // Goes back to before the last command.
  undo() {
    const count = this.actions.length;
    while (count > 0 && this.actions.length === count && this.view.kept) this.back();
  }

  // Runs a line of script. Returns an error message, or null.
  act(line) {
    const { goalsReached, view: { moves } } = this;
    this.keep(line);
    const { problem } = this.engine.ask('run', line);
    this.look();
    if (problem) {
      this.back();
      return problem;
    }
    this.page = null;
    this.noteNews();
    for (const passed of this.engine.ask('headlines', moves).headlines) this.addToTrail(passed);
    this.addToTrail();
    this.isRunning = !this.isPaused && this.goalsReached === goalsReached;
    return null;
  }
}
