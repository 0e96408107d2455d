// The player: the current stop, and all the ways to navigate.

const player = {
  stop: 0, detail: 1, hasFuture: false, timer: null, shown: [], halts: [], hash: '',
  isAddressLate: false, isOpen: false, isBegun: false,
};
const ladder = new Ladder((stop) => go(stop));

// Selects the rows and stops of a level of detail.
function choose(detail) {
  player.detail = detail;
  player.shown = rows.filter((row) => row.level <= detail);
  player.halts = [...new Set([0, ...player.shown.map((row) => row.stop)])].sort((a, b) => a - b);
  $('detail').value = `${detail}`;
  $('slider').max = `${player.halts.length - 1}`;
  showTicks();
}

function showTicks() {
  const end = Math.max(1, player.halts.length - 1);
  $('ticks').replaceChildren(...marks.map((mark) => {
    const tick = element('i');
    tick.style.left = `${lastAtMost(player.halts, mark.stop) / end * 100}%`;
    return tick;
  }));
}

// Shows a stop and updates the URL, so that it can be shared.
function go(stop, hash = `#step=${encodeURI(names[stop])}`) {
  player.stop = Math.max(0, Math.min(stop, data.stops.length - 1));
  show();
  player.hash = hash;
  if (player.isAddressLate) return;
  writeAddress();
  // Browsers rate-limit URL changes, and a held key would exceed the limit.
  player.isAddressLate = true;
  setTimeout(() => {
    player.isAddressLate = false;
    writeAddress();
  }, 200);
}

function writeAddress() {
  // The reader may have switched to the article, which has its own URL.
  if (player.isOpen && !$('article').inert) setAddress(player.hash);
}

// The step as the program counts it, without the suffix that tells its stops apart in a URL.
const stepAt = (stop) => names[stop].replace(/\.\d+$/, '');

function here() { return lastAtMost(player.halts, player.stop); }

function step(change) {
  const place = here() + change;
  // The current stop may be hidden at this level of detail, and so fall between two halts.
  const isBetween = change < 0 && player.halts[here()] < player.stop;
  const next = isBetween ? here() : place;
  if (next >= 0 && next < player.halts.length) go(player.halts[next]);
  else pause();
}

function goMark(change) {
  const stops = marks.map((mark) => mark.stop);
  const place = lastAtMost(stops, player.stop);
  const isOn = place >= 0 && stops[place] === player.stop;
  const next = change > 0 ? place + 1 : isOn ? place - 1 : place;
  if (next >= 0 && next < marks.length) goTo(marks[next]);
  else go(change > 0 ? data.stops.length - 1 : 0);
}

function goTo(mark) { go(mark.stop, `#mark=${encodeURIComponent(mark.text)}`); }

// MARK: Rendering

function show() {
  const state = stateAt(player.stop);
  const time = data.stops[player.stop][1];
  showNodes(state, time);
  showLog(state);
  // Later rows and the names of later marks would reveal the answer to a question.
  const isAsking = rows.some((row) => row.kind === 'question' && row.stop === player.stop);
  ladder.show(player.shown, player.stop, player.hasFuture && !isAsking);
  marks.forEach((mark, place) => {
    $('marks').children[place].textContent = isAsking && mark.stop > player.stop ? '…' : mark.text;
  });
  const events = player.shown.filter((row) => row.kind === 'event' && row.stop <= player.stop);
  const last = events.length ? events[events.length - 1].stop : -1;
  showWhy(events.filter((row) => row.stop === last));
  showSource(data.source && data.source[player.stop]);
  showCaption();
  showStatus(state, time);
  const place = here();
  $('slider').value = `${place}`;
  $('place').value = say('place', { place, count: player.halts.length - 1 });
  $('slider').setAttribute('aria-valuetext', `${say('step')} ${stepAt(player.stop)}, ${seconds(time)}`);
  for (const id of ['first', 'back']) $(id).disabled = player.stop === 0;
  const isEnd = place === player.halts.length - 1;
  for (const id of ['last', 'forward']) $(id).disabled = isEnd;
  $('mark-back').disabled = player.stop === 0;
  $('mark-on').disabled = isEnd;
}

function showStatus(state, time) {
  const { leader, stale, term, committed } = state.facts;
  const bold = (text) => element('b', {}, text);
  $('status').replaceChildren(
    `${say('step')} `, bold(stepAt(player.stop)), '  ·  ', bold(seconds(time)), '  ·  ',
    leader ? leadership(state.facts)
      : `${stale.length ? say('noCurrentLeader') : say('nobody')}  ·  ${say('term', { term: told(term) })}`,
    `  ·  ${say('committed')} `, bold(told(committed)),
    data.ruleSet && data.ruleSet !== 'default' ? `  ·  ${say('ruleSet', { name: data.ruleSet })}` : '');
}

const SPOKEN = ['mark', 'narration', 'question', 'answer'];

function showCaption() {
  const said = rows.filter((row) => SPOKEN.includes(row.kind) && row.stop <= player.stop);
  const last = said.length ? said[said.length - 1].stop : -1;
  const now = said.filter((row) => row.stop === last);
  const chapter = lastAtMost(marks, player.stop, (mark) => mark.stop);
  const parts = [];
  if (chapter >= 0) {
    parts.push(element('p', { class: 'chapter' },
      `${chapter + 1}/${marks.length} ${marks[chapter].text}`));
  }
  for (const row of now) {
    if (row.kind === 'mark') continue;
    const question = row.kind === 'answer'
      && said.filter((other) => other.kind === 'question').pop();
    if (question) parts.push(element('p', { class: 'question' }, question.text));
    const line = element('p', { class: row.stop === player.stop ? row.kind : `${row.kind} earlier` },
      row.kind === 'answer' ? say('answer', { answer: row.text }) : row.text);
    if (row.kind === 'question' && row.stop === player.stop) {
      const button = element('button', { type: 'button' }, say('showAnswer'));
      button.addEventListener('click', () => step(1));
      line.append(button);
    }
    parts.push(line);
  }
  if (parts.length === 0) {
    parts.push(element('p', { class: 'hint' },
      player.stop === 0 ? say('hint') : ''));
  }
  $('caption').replaceChildren(...parts);
  const shown = player.shown.filter((row) => row.stop === player.stop).map((row) => row.text);
  $('voice').textContent = `${say('step')} ${stepAt(player.stop)}. ${shown.join('. ')}`;
  for (const button of document.querySelectorAll('#marks button')) {
    const isHere = Number(button.dataset.mark) === chapter;
    button.setAttribute('aria-current', isHere ? 'true' : 'false');
    if (isHere) button.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }
}

// MARK: Playing

function pause() {
  clearTimeout(player.timer);
  player.timer = null;
  $('play').textContent = say('play');
  $('play').setAttribute('aria-label', say('play'));
}

// In milliseconds. A character of Chinese, Japanese or Korean takes as long as three letters.
const readingTime = (text) => 1200 + 55 * text.replace(/[\u2e80-\ud7af]/g, '...').length;

// How long to show a stop, in milliseconds. Captions stay long enough to be read.
function standing() {
  const text = rows.filter((row) => row.stop === player.stop && SPOKEN.includes(row.kind))
    .map((row) => row.text).join(' ');
  if (text) return readingTime(text);
  return [900, 500, 180][player.detail];
}

function play() {
  if (here() === player.halts.length - 1) go(0);
  $('play').textContent = say('pause');
  $('play').setAttribute('aria-label', say('pause'));
  const next = () => {
    step(1);
    if (here() === player.halts.length - 1) pause();
    else if (player.timer !== null) player.timer = setTimeout(next, standing());
  };
  player.timer = setTimeout(next, standing());
}

function playOrPause() {
  if (player.timer === null) play();
  else pause();
}

function nextDetail() {
  choose((player.detail + 1) % 3);
  show();
}

// MARK: Keys, mouse and URL

const KEYS = {
  ArrowRight: () => step(1), ArrowLeft: () => step(-1), PageDown: () => step(1),
  PageUp: () => step(-1), ' ': playOrPause, Home: () => go(0),
  End: () => go(player.halts[player.halts.length - 1]), '[': () => goMark(-1),
  ']': () => goMark(1), d: nextDetail, ArrowDown: () => step(1), ArrowUp: () => step(-1),
};

document.addEventListener('keydown', (event) => {
  const action = KEYS[event.key];
  const name = event.target.nodeName;
  if (event.target.closest?.('#screen')) return;
  if (!player.isOpen || !action || event.ctrlKey || event.altKey || event.metaKey || name === 'SELECT') return;
  // Space activates a focused button or checkbox.
  if (event.key === ' ' && (name === 'BUTTON' || event.target.type === 'checkbox')) return;
  event.preventDefault();
  if (event.key !== ' ') pause();
  action();
});

function onPress(id, action) {
  $(id).addEventListener('click', () => {
    pause();
    action();
  });
}

onPress('first', () => go(0));
onPress('back', () => step(-1));
onPress('forward', () => step(1));
onPress('last', () => go(player.halts[player.halts.length - 1]));
onPress('mark-back', () => goMark(-1));
onPress('mark-on', () => goMark(1));
$('play').addEventListener('click', playOrPause);
$('slider').addEventListener('input', () => {
  pause();
  go(player.halts[Number($('slider').value)]);
});
$('detail').addEventListener('change', () => {
  choose(Number($('detail').value));
  show();
});
$('future').addEventListener('change', () => {
  player.hasFuture = $('future').checked;
  show();
});
$('marks').append(...marks.map((mark, number) => {
  const button = element('button', { type: 'button', 'data-mark': number }, mark.text);
  button.addEventListener('click', () => {
    pause();
    goTo(mark);
  });
  return button;
}));

// The initial stops on the first branch, whose steps are in ascending order.
const otherBranch = data.stops.findIndex(([, , branch]) => branch > 0);
const firstBranch = otherBranch < 0 ? data.stops : data.stops.slice(0, otherBranch);

// The stop that the URL names, or null.
function stopOfAddress(address = window.location.hash) {
  const parts = /^#(mark|step)=(.*)$/.exec(address);
  if (!parts) return null;
  const readings = readingsOf(parts[2]);
  if (parts[1] === 'mark') {
    const mark = readings.map((name) => marks.find((other) => other.text === name)).find(Boolean);
    return mark ? mark.stop : null;
  }
  const exact = readings.find((name) => names.includes(name));
  if (exact !== undefined) return names.indexOf(exact);
  const wanted = readings.map(Number).find((step) => Number.isFinite(step) && step >= 0);
  return wanted === undefined ? null : Math.max(0, lastAtMost(firstBranch, wanted, ([step]) => step));
}

function followAddress() {
  const stop = stopOfAddress();
  if (stop !== null) go(stop, window.location.hash);
}

function begin() {
  document.body.classList.toggle('seen', Boolean(data.seen));
  choose(rows.filter((row) => row.kind === 'event' && row.level === 0).length > 400 ? 0 : 1);
  if (stopOfAddress() !== null) followAddress();
  // A real cluster's log opens at its first invariant violation.
  else if (data.seen && marks.length) go(marks[0].stop, '');
  // If the first stop has no rows, show the first event.
  else if (rows.some((row) => row.stop === 0) || player.halts.length < 2) show();
  else go(player.halts[1], '');
}

// Opens the player at the stop in the URL.
function openPlayer() {
  pause();
  if (player.isBegun) followAddress();
  else begin();
  player.isBegun = true;
}
