// The live cluster of a reader who has taken over. It gives the picture the same interface as a
// Way.

// How long the clock pauses at a new headline, in real milliseconds, so that it can be read.
const READING = 1100;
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
    this.lookAnew();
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

  restore({ journal, trail, position, kept }) {
    journal.forEach(({ step, time, line }, number) => {
      this.engine.ask('reach', step, time);
      if (number >= journal.length - kept) this.engine.ask('keep');
      if (line) this.engine.ask('run', line);
    });
    this.engine.ask('reach', position.step, position.time);
    Object.assign(this, { journal: [...journal], trail: [...trail], page: position.page });
    this.look();
    this.noteNews();
  }

  lookAnew() {
    this.state = emptyState();
    this.book = { texts: [], entries: [] };
    this.swallowed = new Map();
    this.longestTimer = longestTimer;
    this.look();
    this.noteNews();
  }

  look() {
    const view = this.engine.ask('look');
    this.view = view;
    for (const text of view.texts) this.book.texts.push(text);
    for (const entry of view.entries) this.book.entries.push(entry);
    apply(this.state, view.change, view.facts);
    for (const { e: timer } of this.state.nodes) {
      if (timer?.[2] === 0) this.longestTimer = Math.max(this.longestTimer, timer[1]);
    }
    this.shown = { ...frameOf(this.state, this.book), longestTimer: this.longestTimer };
    for (const flight of view.swallowed) {
      this.swallowed.set(flight.number, { ...flight, isLost: true, end: flight.sent + SEEN });
    }
    for (const [number, { end }] of this.swallowed) {
      if (end < view.time) this.swallowed.delete(number);
    }
  }

  frame() { return this.shown; }

  flights() {
    return [...this.view.flights, ...this.swallowed.values()].map(
      (flight) => ({ word: '', ...flight, kind: KINDS[flight.kind] ?? 'quiet' }));
  }

  // Slow while a labeled message is in flight, but no message takes longer than a second to arrive.
  pace() {
    const fast = FAST * Math.max(1, this.longestTimer / 300);
    const spans = this.flights().filter(({ word, end }) => word && end > this.view.time)
      .map(({ sent, end }) => (end - sent) / 1000);
    return Math.min(fast, Math.max(SLOW, Math.min(...spans)));
  }

  // MARK: Time

  noteNews() {
    this.newsAt = this.view.time;
    this.standing = READING;
    this.isAtNews = true;
    this.headlineRead = this.view.headline;
    // Why nothing more happens, once the engine has said so.
    this.rest = null;
  }

  addToTrail() {
    const { headline, more, kept } = this.view;
    if (headline !== this.trail.at(-1)?.headline) this.trail.push({ headline, more, kept });
  }

  keep(line) {
    this.engine.ask('keep');
    this.journal.push({ ...this.position, line });
  }

  get goalsReached() { return this.view.goals.filter((goal) => goal.isReached).length; }

  get isSolved() { return this.goalsReached > 0 && this.goalsReached === this.view.goals.length; }

  // Asks the engine to move on. Returns whether that ends a page of the tour, or the run.
  advance(...request) {
    if (this.isAtNews) this.keep();
    this.isAtNews = false;
    const { goalsReached } = this;
    this.engine.ask(...request);
    this.look();
    const isEnd = followMinute(this) || this.view.isBroken || this.goalsReached > goalsReached;
    if (isEnd) this.isRunning = false;
    return isEnd;
  }

  // Advances by at most `span` milliseconds. Returns whether there is a new headline to rest at.
  pass(span) {
    const { time, news } = this.view;
    const isEnd = this.advance('pass', Math.round((time + span) * 1000));
    const isNew = this.view.news > news && this.view.headline !== this.headlineRead;
    if (isEnd || (isNew && !this.view.isPassing)) {
      this.noteNews();
      this.addToTrail();
    }
    return this.isAtNews;
  }

  // After two election timeouts without a new headline, playback asks whether any is to come.
  get isQuiet() { return this.view.time >= this.newsAt + 2 * this.longestTimer; }

  // Stops the clock if there is nothing to step to. Returns whether it did.
  restIfIdle() {
    this.newsAt = this.view.time;
    const { isAtRest, span } = this.engine.ask('rest');
    if (!isAtRest) return false;
    this.rest = span ? filled(say('unchanged'), { span }) : say('atRest');
    this.isRunning = false;
    return true;
  }

  passToNews() {
    while (!this.isQuiet && !this.pass(this.longestTimer / 20));
  }

  play(passed) {
    this.standing -= passed;
    if (this.standing > 0) return;
    if (stillness.matches) this.passToNews();
    else this.pass(passed * this.pace());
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
    this.advance('step');
    this.noteNews();
    this.addToTrail();
  }

  back() {
    if (!this.view.kept) return;
    this.isRunning = false;
    this.engine.ask('back');
    this.page = this.journal.pop().page;
    this.lookAnew();
    this.trail = this.trail.filter(({ kept }) => kept <= this.view.kept);
  }

  // Runs a line of script. Returns an error message, or null.
  act(line) {
    const { goalsReached } = this;
    this.keep(line);
    const { problem } = this.engine.ask('run', line);
    this.look();
    if (problem) {
      this.back();
      return problem;
    }
    this.page = null;
    this.noteNews();
    this.addToTrail();
    this.isRunning = !this.isPaused && this.goalsReached === goalsReached;
    return null;
  }
}
