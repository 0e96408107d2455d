// The article: the current sentence, the picture of its state, and the animation from one sentence
// to the next. Scrolling, the arrow keys and the buttons all call `read`.

const root = document.documentElement;
const moments = [...document.querySelectorAll('.moment')];
const stillness = window.matchMedia('(prefers-reduced-motion: reduce)');
const article = {
  at: 0, way: null, time: 0, isMoving: false, isPlaying: false, timer: null, last: 0, layout: null,
  // The two branches that the sentence compares, and the live cluster once the reader takes over.
  sides: null, live: null,
  // The messages in the picture.
  flights: [],
  // Programmatic scrolling must not change the current sentence.
  isScrolledByHand: false,
};
const isEmbedded = () => root.classList.contains('embed');
const isNarrow = () => window.innerWidth < 820;
const stopOf = (place) => Number(moments[place].dataset.stop);

function comparedAt(place) {
  return JSON.parse(moments[place].dataset.sides ?? 'null')?.map(([name, time, ...change]) => {
    const state = emptyState();
    apply(state, ...change);
    return { name, time: time / 1000, frame: frameOf(state) };
  });
}

function closeComparison() {
  article.sides = null;
  wake();
}

// The first question, at or after the current sentence, whose answer is still hidden.
const pendingQuestion = () => moments.slice(article.at).find(
  (moment) => moment.querySelector('details:not([open])'));
const isAsking = () => !article.live && pendingQuestion() === moments[article.at];

// Blurs the text after a pending question until the reader opens its answer or moves past it.
function veilWhatFollows() {
  const parts = [...$('text').children];
  const place = parts.indexOf(pendingQuestion());
  parts.forEach((part, other) => {
    const isVeiled = place >= 0 && other > place;
    part.classList.toggle('veiled', isVeiled);
    part.ariaHidden = isVeiled ? 'true' : null;
  });
}

const isComparing = () => Boolean(article.sides) && !article.isMoving && !article.live;

// MARK: Navigation

function read(place, { isJump = false, hasScroll = false } = {}) {
  leaveCluster();
  const next = Math.max(0, Math.min(moments.length - 1, place));
  const isNext = next === article.at + 1 && !isJump && !stillness.matches;
  article.way = isNext ? new Way(stopOf(next), stopOf(article.at)) : new Way(stopOf(next));
  article.at = next;
  article.sides = comparedAt(next);
  article.time = article.way.start;
  article.isMoving = article.way.end > article.way.start;
  clearTimeout(article.timer);
  moments.forEach((moment, other) => moment.classList.toggle('now', other === next));
  veilWhatFollows();
  if (!article.isMoving) arrive();
  showControls();
  // Draw first, because the scroll position depends on the picture's height.
  draw(0);
  if (hasScroll && !isEmbedded()) scrollToMoment();
  wake();
}

function scrollToMoment() {
  article.isScrolledByHand = false;
  const [first, top] = [topOf(moments[0]), topOf(moments[article.at])];
  // Scroll far enough to reach the reading line, even while that line is still moving.
  const least = top > first ? (top - first) / 2 + 10 : 0;
  window.scrollTo({
    top: Math.max(least, top - lowestLine() + 30),
    behavior: stillness.matches ? 'auto' : 'smooth' });
}

// Called when the animation reaches the current sentence's state.
function arrive() {
  article.isMoving = false;
  const moment = moments[article.at];
  if (isAsking() || article.at === moments.length - 1) article.isPlaying = false;
  if (article.isPlaying) {
    const standing = readingTime(moment.querySelector('p, details').textContent);
    article.timer = setTimeout(() => read(article.at + 1, { hasScroll: true }), standing);
  }
  showControls();
}

// Opens the current question's answer. Returns false if no answer was hidden.
function revealAnswer() {
  // An embedded page shows a copy of the question.
  const question = (isEmbedded() ? $('said') : moments[article.at]).querySelector('details');
  if (!question || question.open) return false;
  // The answer moves the text, which must not count as scrolling to another sentence.
  article.isScrolledByHand = false;
  question.open = true;
  moments[article.at].querySelector('details').open = true;
  $('news').textContent = question.querySelector('p').textContent;
  showControls();
  return true;
}

function turn(change) {
  if (article.live) {
    steer((live) => (change < 0 ? live.back() : live.next()));
    return;
  }
  article.isPlaying = false;
  if (change > 0 && revealAnswer()) return;
  read(article.at + change, { isJump: change < 0, hasScroll: true });
  const said = moments[article.at].querySelector('p, summary').textContent;
  $('news').textContent = `${said} ${headlineOf(frameOf(stateAt(article.way.last))).join('. ')}`;
}

function playOrStop() {
  if (article.live) {
    steer((live) => live.playOrPause());
    return;
  }
  if (article.isPlaying || article.isMoving) {
    article.isPlaying = false;
    read(article.at, { isJump: true });
    return;
  }
  article.isPlaying = true;
  if (revealAnswer()) {
    arrive();
    return;
  }
  const isEnd = article.at === moments.length - 1;
  read(isEnd ? 0 : article.at + 1, { isJump: isEnd, hasScroll: true });
}

// MARK: Rendering

const ICONS = {
  play: '<path d="M7 5l12 7-12 7z" fill="currentColor"/>', pause: '<path d="M8 5v14M16 5v14"/>',
};

function showControls() {
  const { live } = article;
  const name = article.isPlaying || article.isMoving || live?.isRunning ? 'pause' : 'play';
  // A click is lost if its icon is replaced between press and release.
  if (name !== article.icon) {
    $('run').innerHTML = `<svg viewBox="0 0 24 24" aria-hidden="true">${ICONS[name]}</svg>`;
  }
  article.icon = name;
  $('run').setAttribute('aria-label', say(name));
  $('count').textContent = live ? seconds(live.view.time * 1000)
    : say('place', { place: article.at + 1, count: moments.length });
  $('earlier').disabled = live ? live.view.kept === 0 : article.at === 0;
  $('later').disabled = !live && article.at === moments.length - 1 && !isAsking();
}

// The headline says who leads. Explaining the picture is left to the author.
function newsOf(frame) {
  const [leader, stale] = [frame.leader, frame.stale[0]].map(
    (id) => frame.nodes.find((node) => node.id === id));
  if (!leader && stale) return say('noCurrentLeader');
  if (!leader) return say('nobody');
  if (stale) return say('leadsToo', { node: leader.name, other: stale.name });
  return [leadership(frame), ...troublesOf(frame)].join('; ');
}

// What the picture shows besides the leader: a snapshot in flight, crashes and partitions.
function troublesOf(frame) {
  const [snapshot] = frame.snapshots;
  const down = frame.nodes.filter((node) => node.tone === 'broken').map((node) => node.name);
  return [
    snapshot && say('sendsSnapshot', { node: nameOf(snapshot.from), other: nameOf(snapshot.to) }),
    down.length && say('isDown', { nodes: down.join(', ') }),
    sidesOf(frame).length > 1 && say('isApart'),
  ].filter(Boolean);
}

function headlineOf(frame) {
  if (article.live) return [article.live.view.headline, article.live.view.more];
  if (isAsking()) return [isComparing() ? say('sideBySide') : newsOf(frame), say('asking')];
  if (!isComparing()) return [newsOf(frame), ''];
  return [say('sideBySide'),
    article.sides.map((side) => `${side.name}: ${newsOf(side.frame)}.`).join(' ')];
}

// A side view was drawn for its sentence's moment, so it waits until the picture has arrived.
function showSideView() {
  const figure = article.isMoving || article.live ? null : moments[article.at].querySelector('.side');
  if (figure === article.sideView) return;
  article.sideView = figure;
  $('side').replaceChildren(figure?.cloneNode(true) ?? '');
}

function showSaid(frame) {
  const isAuthors = isEmbedded() && !article.live;
  const [headline, reason] = headlineOf(frame);
  const key = isAuthors ? article.at : `${headline}\n${reason}`;
  if (key === article.said) return;
  article.said = key;
  if (isAuthors) {
    $('said').replaceChildren(moments[article.at].querySelector('p, details').cloneNode(true));
    return;
  }
  $('said').replaceChildren(
    element('div', {}, element('b', {}, headline), element('small', {}, reason)));
}

// The text alternative to the drawing, for screen readers.
const stateOf = (node) => say('state', {
  node: node.name, role: node.spoken, term: node.term, committed: node.commit, entries: node.last,
}) + [node.ballots, node.clients, node.card?.label, node.data].filter(Boolean)
  .map((text) => `, ${text}`).join('');

function showStates(frame) {
  const states = !isComparing() ? frame.nodes.map(stateOf) : article.sides.flatMap(
    (side) => side.frame.nodes.map((node) => `${side.name}: ${stateOf(node)}`));
  if (states.join() === article.states) return;
  article.states = states.join();
  $('states').replaceChildren(...states.map((state) => element('li', {}, state)));
}

// Small clusters get taller rows, which leaves more room for their messages.
function highestRow() {
  const isFew = data.nodes <= 3;
  if (isNarrow() && !isEmbedded()) return isFew ? 68 : 56;
  return isFew ? 116 : 88;
}

// The largest ratio of height to width among the side views.
const sideViewShape = Math.max(0, ...[...document.querySelectorAll('.side svg')].map(
  (svg) => svg.getAttribute('height') / svg.getAttribute('width')));
const sideViewHeight = () => (isNarrow() ? 0 : sideViewShape * $('board').clientWidth);

// The height does not depend on partitions or logs, so the buttons below stay in place.
function boardHeight(frame) {
  if (isEmbedded()) return $('board').clientHeight;
  const room = window.innerHeight * (isNarrow() ? 0.5 : 1) - (isNarrow() ? 90 : data.live ? 420 : 200);
  const count = Math.max(data.nodes, frame.nodes.length);
  // Closer rows would touch, so a tall side view may reach below the window instead.
  const aboveSideView = Math.max(room - sideViewHeight(), 28 + 66 * count);
  return Math.min(room, aboveSideView, 28 + highestRow() * count);
}

function rowHeight(frame) {
  const sides = sidesOf(frame);
  const room = boardHeight(frame) - 28 - (sides.length - 1) * wallHeight(sides);
  return Math.max(isEmbedded() ? 24 : 40, Math.min(highestRow(), room / frame.nodes.length));
}

// Animates the rows when a partition appears or heals. Returns whether they are still moving.
function glide(layout, passed) {
  const old = article.layout;
  article.layout = layout;
  if (!old || stillness.matches || old.width !== layout.width) return false;
  const share = 1 - Math.exp(-passed / 90);
  let isGliding = false;
  const near = (from, to) => {
    if (from === undefined || Math.abs(from - to) < 0.5) return to;
    isGliding = true;
    return from + (to - from) * share;
  };
  layout.x = near(old.x, layout.x);
  for (const id of Object.keys(layout.y)) layout.y[id] = near(old.y[id], layout.y[id]);
  return isGliding;
}

function draw(passed) {
  const source = article.live ?? article.way;
  const time = article.live?.view.time ?? article.time;
  const frame = source.frame(time);
  article.flights = source.flights(time);
  showInspector();
  showSaid(frame);
  showSideView();
  showStates(frame);
  $('board').style.minHeight = isEmbedded() ? '' : `${boardHeight(frame)}px`;
  // On a live page the reader can write at any time, and the headlines also mention no-op entries.
  const layout = layoutOf(frame, $('board').clientWidth, rowHeight(frame), Boolean(data.live));
  const isGliding = glide(layout, passed);
  $('drawing').innerHTML = isComparing()
    ? comparisonOf(article.sides, layout.width, Math.min(64, layout.row - 6))
    : pictureOf(frame, article.flights, time, layout);
  showTouches(frame, layout);
  return isGliding;
}

function tick(now) {
  const passed = Math.max(0, Math.min(50, now - article.last));
  article.last = now;
  const played = passed * Number($('speed').value);
  if (article.isMoving) {
    const { way } = article;
    article.time = way.after(article.time, played);
    if (article.time >= way.end) arrive();
  }
  if (article.live?.isRunning) steer((live) => live.play(played));
  if (draw(passed) || article.isMoving || article.live?.isRunning) requestAnimationFrame(tick);
  else article.last = 0;
}

function wake() {
  if (article.last) return;
  article.last = performance.now();
  requestAnimationFrame(tick);
}

// MARK: Scrolling and keys

// The sentence at the reading line is the current one. The line starts at the first sentence and
// moves down as fast as the text scrolls up, so that no sentence is skipped.
function lowestLine() {
  const top = isNarrow() ? $('stage').offsetHeight : 0;
  return top + (window.innerHeight - top) * 0.4;
}
const topOf = (moment) => moment.getBoundingClientRect().top + window.scrollY;
const readingLine = () => Math.min(lowestLine(), topOf(moments[0]) + window.scrollY + 1);

function followScrolling() {
  if (!isArticle() || isEmbedded() || article.live || !article.isScrolledByHand) return;
  const place = moments.findLastIndex(
    (moment) => moment.getBoundingClientRect().top < readingLine());
  if (Math.max(0, place) === article.at) return;
  article.isPlaying = false;
  read(Math.max(0, place));
}

function onKey(event) {
  if (!isArticle() || event.ctrlKey || event.altKey || event.metaKey || $('help').open) return;
  if (event.key === 'Escape') (isComparing() ? closeComparison : onEscape)(event);
  if (event.target.matches('input, select, textarea')) return;
  const change = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (!change) return;
  event.preventDefault();
  turn(change);
}

// MARK: Article or player

const isArticle = () => !player.isOpen;

// Opens the player if there are no sentences or the URL names a mark or step; otherwise the
// article.
function openAddress() {
  const { hash } = window.location;
  player.isOpen = moments.length === 0 || /^#(mark|step)=/.test(hash);
  $('article-style').media = player.isOpen ? 'not all' : 'all';
  $('player-style').media = player.isOpen ? 'all' : 'not all';
  if (player.isOpen) {
    if (article.live) article.live.isRunning = false;
    openPlayer();
    return;
  }
  pause();
  root.classList.toggle('embed', /\bembed\b/.test(hash));
  root.classList.toggle('light', /\blight\b/.test(hash));
  const place = /\bat=(\d+)/.exec(hash);
  article.said = null;
  read(place ? place[1] - 1 : article.at, { isJump: true, hasScroll: Boolean(place) });
  if (data.live?.isPlayground) steer();
}

// The page may still be scrolling to a sentence when the reader presses a button. If that counted
// as manual scrolling, the button would act on whichever sentence is passing by.
function noteManualScrolling(event) {
  const pressesButton = event.type === 'pointerdown' && event.target.closest?.('button');
  if (!pressesButton) article.isScrolledByHand = true;
}

function beginArticle() {
  root.classList.add('live');
  $('stage').hidden = false;
  $('to-article').hidden = false;
  if (data.ruleSet && !data.live?.isPlayground) {
    $('rule-set').textContent = say('ruleSet', { name: data.ruleSet });
  }
  const questions = moments.map((moment) => moment.querySelector('details')).filter(Boolean);
  for (const question of questions) {
    question.open = false;
    question.querySelector('summary').append(element('small', {}, say('showAnswer')));
    question.addEventListener('toggle', () => {
      if (!isArticle()) return;
      veilWhatFollows();
      showControls();
      wake();
    });
  }
  window.addEventListener('beforeprint', () => questions.forEach((question) => {
    question.dataset.open = question.open ? 'yes' : '';
    question.open = true;
  }));
  window.addEventListener('afterprint', () => questions.forEach((question) => {
    question.open = question.dataset.open === 'yes';
  }));
  moments.forEach((moment, place) => moment.addEventListener('click', (event) => {
    if (place !== article.at && !event.target.closest('summary, a')) read(place, { hasScroll: true });
  }));
  $('earlier').addEventListener('click', () => turn(-1));
  $('later').addEventListener('click', () => turn(1));
  $('run').addEventListener('click', playOrStop);
  if (data.live) $('drawing').addEventListener('click', closeComparison);
  $('to-player').addEventListener('click', (event) => {
    event.currentTarget.href = `#step=${encodeURI(names[stopOf(article.at)])}`;
  });
  $('to-article').addEventListener('click', (event) => {
    // Otherwise the player could still write its own URL before the hashchange event.
    player.isOpen = false;
    const place = moments.findLastIndex((_, other) => stopOf(other) <= player.stop);
    event.currentTarget.href = `#at=${Math.max(0, place) + 1}`;
  });
  window.addEventListener('scroll', followScrolling, { passive: true });
  // Use the capture phase, because handling the key or click may scroll the page.
  for (const kind of ['wheel', 'touchmove', 'pointerdown', 'keydown']) {
    window.addEventListener(kind, noteManualScrolling, { passive: true, capture: true });
  }
  new ResizeObserver(() => { if (isArticle()) wake(); }).observe($('board'));
  document.addEventListener('keydown', onKey);
}

if (moments.length) beginArticle();
window.addEventListener('hashchange', openAddress);
openAddress();
if (data.live) beginTouching();
