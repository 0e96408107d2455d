// The playground's tour: the same steps as the start of the terminal's tour, and then a snapshot.
// It ends when the reader does something else to the cluster.

const hasLeader = (live) => Boolean(live.view.leader);
const leadersLog = ({ scene, view }) => scene.nodes[view.leader - 1]?.log;
const crashedNode = ({ scene }) => scene.nodes.find(({ role }) => role === 'down')?.id;

// Whether all running nodes have applied a command that the leader has.
function isApplied(live, command) {
  const entry = leadersLog(live)?.entries.find((one) => one.command === command);
  return entry && live.scene.nodes.every(({ role, log }) => role === 'down' || log.applied >= entry.index);
}

// A page ends when its button runs its `lines`, or when `isOver` becomes true.
const MINUTE = [
  { text: say('minutePatience'), button: say('minuteStart'), isOver: () => true, goesOn: true },
  { text: say('minuteElection'), isOver: hasLeader },
  { name: 'elected', button: say('minuteWrite'), lines: () => ['propose leader put x 1'] },
  { name: 'replicating', isOver: (live) => isApplied(live, 'x=1') },
  { name: 'committed', button: say('minuteCrash'), lines: () => ['crash leader'] },
  { name: 'secondElection', isOver: hasLeader },
  {
    name: 'yours', button: say('snapshotStart'),
    lines: () => ['propose leader put y 2', 'propose leader put z 3'],
  },
];
const TOUR = [
  ...MINUTE,
  { text: say('snapshotWriting'), isOver: (live) => isApplied(live, 'z=3') },
  {
    text: say('snapshotBehind'), button: say('snapshotCompact'),
    lines: (live) => [compaction(live.view.leader, leadersLog(live))],
  },
  {
    text: say('snapshotNeeded'), button: say('snapshotRestart'),
    lines: (live) => [`restart n${crashedNode(live)}`],
  },
  { text: say('snapshotSending'), isOver: (live) => isApplied(live, 'z=3') },
  { text: say('snapshotDone') },
];

// Turns the page if it is finished. Returns whether the clock should stop.
function followMinute(live) {
  const page = TOUR[live.page];
  if (!page?.isOver?.(live)) return false;
  live.page += 1;
  return !page.goesOn;
}

function pressInMinute(live) {
  const { page } = live;
  if (TOUR[page].lines) {
    for (const line of TOUR[page].lines(live)) live.act(line);
    live.page = page + 1;
  }
  if (!live.isRunning) live.playOrPause();
}

function showMinute(live) {
  const box = $('minute') ?? element('div', { id: 'minute', tabindex: -1, 'aria-live': 'polite' });
  const home = $(isEmbedded() ? 'stage' : isNarrow() ? 'text' : 'brief');
  if (box.parentNode !== home) home.insertBefore(box, home.id === 'brief' ? null : home.firstChild);
  if (box.dataset.page === `${live.page}`) return;
  box.dataset.page = live.page;
  const hadFocus = box.contains(document.activeElement);
  const page = TOUR[live.page] ?? { text: say('minuteLeft') };
  const textOf = (name) => data.words[`firstMinute.${name}`];
  const values = {
    ...live.view.quorum, leader: nameOf(live.view.leader), absent: nameOf(crashedNode(live)),
  };
  const lines = filled(page.text ?? textOf(`page.${page.name}`), values).split('\n');
  box.replaceChildren(element('div', {}, ...lines.map((line) => element('p', {}, line))));
  if (live.page !== null) {
    const title = filled(textOf('title'), { place: live.page + 1, count: MINUTE.length });
    box.prepend(element('h2', {}, live.page < MINUTE.length ? title : say('snapshotTitle')));
  }
  if (page.button) {
    box.append(element('button', {}, filled(page.button, values)));
    box.lastChild.addEventListener('click', () => steer(pressInMinute));
  }
  if (hadFocus) (box.querySelector('button') ?? box).focus({ preventScroll: true });
}
