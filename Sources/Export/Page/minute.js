// The playground's tour, with the same steps as the start of the terminal's tour. It ends when the
// reader does something else to the cluster.

const hasLeader = (live) => Boolean(live.shown.leader);
function isEverywhere({ shown: { nodes } }) {
  return nodes.every((node) => node.entries.some((entry) => !entry.isEmpty && entry.isCommitted));
}

// A page ends when its button runs `line`, or when `isOver` becomes true.
const MINUTE = [
  { text: say('minutePatience'), button: say('minuteStart'), isOver: () => true, goesOn: true },
  { text: say('minuteElection'), isOver: hasLeader },
  { name: 'leader', button: say('minuteWrite'), line: 'propose leader put x 1' },
  { name: 'copying', isOver: isEverywhere },
  { name: 'committed', button: say('minuteCrash'), line: 'crash leader' },
  { name: 'secondElection', isOver: hasLeader },
  { name: 'yours' },
];

// Turns the page if it is finished. Returns whether the clock should stop.
function followMinute(live) {
  const page = MINUTE[live.page];
  if (!page?.isOver?.(live)) return false;
  live.page += 1;
  return !page.goesOn;
}

function pressInMinute(live) {
  const { page } = live;
  if (MINUTE[page].line) {
    live.act(MINUTE[page].line);
    live.page = page + 1;
  }
  if (!live.isRunning) live.playOrPause();
}

function showMinute(live) {
  const box = $('minute') ?? element('div', { id: 'minute', tabindex: -1, 'aria-live': 'polite' });
  const home = $(isEmbedded() ? 'stage' : 'text');
  if (box.parentNode !== home) home.prepend(box);
  if (box.dataset.page === `${live.page}`) return;
  box.dataset.page = live.page;
  const hadFocus = box.contains(document.activeElement);
  const page = MINUTE[live.page] ?? { text: say('minuteLeft') };
  const textOf = (name) => data.words[`firstMinute.${name}`];
  const { voters: count, needed, spare } = live.shown.quorum;
  const values = { count, needed, spare, leader: nameOf(live.shown.leader) };
  const lines = filled(page.text ?? textOf(`page.${page.name}`), values).split('\n');
  box.replaceChildren(element('div', {}, ...lines.map((line) => element('p', {}, line))));
  if (live.page !== null) {
    const title = filled(textOf('title'), { place: live.page + 1, count: MINUTE.length });
    box.prepend(element('h2', {}, title));
  }
  if (page.button) {
    box.append(element('button', {}, filled(page.button, values)));
    box.lastChild.addEventListener('click', () => steer(pressInMinute));
  }
  if (hadFocus) (box.querySelector('button') ?? box).focus({ preventScroll: true });
}
