// The panel for the node or message that the reader has clicked: its state, and what can be done to
// it. Only an action takes the reader out of the story.

// `subject` is `{ node: id }` or `{ message: number }`. `pictured` caches the story's cluster.
const inspector = { subject: null, pictured: null };

function button(label, onClick, attributes = {}) {
  const made = element('button', attributes, label);
  made.addEventListener('click', onClick);
  return made;
}

// Replaces the children only if the items have changed, because that loses a click in progress.
function refill(box, items, make) {
  const key = JSON.stringify(items);
  if (box.shownItems === key) return;
  box.shownItems = key;
  const focused = [...box.children].indexOf(document.activeElement);
  box.replaceChildren(...items.map(make));
  box.children[focused]?.focus({ preventScroll: true });
}

const detailsOf = (live) => ({ ...live.engine.ask('examine'), frame: live.shown, view: live.view });

// The cluster in the picture; null if the engine can't reproduce it.
function examined() {
  if (article.live) return detailsOf(article.live);
  const { stop } = article.way;
  if (inspector.pictured?.stop !== stop) {
    const live = clusterAt({ stop, rules: data.ruleSet });
    inspector.pictured = live && { ...detailsOf(live), stop };
  }
  return inspector.pictured;
}

// Stops the picture, and opens the panel on what `choose` finds in the cluster.
function examine(choose) {
  if (!touching.engine) return;
  notice();
  if (article.live || article.isMoving) steer((live) => { live.isRunning = false; });
  else if (article.isPlaying) playOrStop();
  const cluster = examined();
  if (!cluster) return;
  inspector.subject = choose(cluster);
  draw(0);
  $('inspector').focus({ preventScroll: true });
}

// A recorded message has no number, so it is known by its link, its label and its time.
function examineFlight({ number, from, to, sent, word: label }) {
  examine(({ view }) => {
    const match = view.flights.find((one) => one.from === from && one.to === to
      && (one.word ?? '') === label && Math.abs(one.sent - sent) < 0.002);
    return { message: number ?? match?.number ?? null };
  });
}

function closeInspector() {
  const opener = $('touches').querySelector('.chosen');
  inspector.subject = null;
  opener?.focus({ preventScroll: true });
  wake();
}

// MARK: Nodes

// A write whose value is new. It keeps away from x if an exercise's goal is about x.
function newWrite(frame) {
  const script = Object.values(data.live.lines).flat().map((input) => input.at(-1));
  const key = script.some((line) => /^goal .*\bx\b/.test(line)) ? 'y' : 'x';
  const texts = [
    ...frame.nodes.flatMap((node) => [node.data, ...node.entries.map((entry) => entry.text)]),
    ...(article.live?.actions ?? []).map(({ line }) => line),
  ];
  const written = new RegExp(`\\b${key}[= ](\\d{1,9})\\b`);
  return { key, value: 1 + Math.max(0, ...texts.map((text) => Number(written.exec(text)?.[1] ?? 0))) };
}

function nodeActions(node, { isFrozen }, frame) {
  const id = `n${node.id}`;
  const isAlone = node.away.length === frame.nodes.length - 1;
  const network = isAlone ? [say('connect'), `heal ${id}`] : [say('isolate'), `isolate ${id}`];
  if (node.tone === 'broken' && !isFrozen) return [[say('restart'), `restart ${id}`], network];
  const crash = [say('crash'), `crash ${id}`];
  if (isFrozen) return [crash, network, [say('thaw'), `thaw ${id}`]];
  const { key, value } = newWrite(frame);
  const isLeader = node.tone === 'leads' || node.tone === 'old';
  return [
    crash, network, [say('freeze'), `freeze ${id}`],
    [say('writeValue', { key, value }), `propose ${id} put ${key} ${value}`],
    !isLeader && [say('timeOut'), `campaign ${id}`],
  ].filter(Boolean);
}

function linkAction(node, other) {
  const [ends, values] = [`n${node.id} n${other.id}`, { node: other.name }];
  return node.away.includes(other.id) || other.away.includes(node.id)
    ? [say('healLink', values), `heal ${ends}`] : [say('cutLink', values), `cut ${ends}`];
}

function nodePanel(id, { frame, view, nodes, messages }) {
  const node = frame.nodes.find((one) => one.id === id);
  if (!node) return null;
  const { vote, applied, followers } = nodes[id - 1];
  const each = (field) => followers.map((one) => `${nameOf(one.id)}:${one[field]}`).join(' ');
  const left = Math.max(0, Math.round(node.timer - view.time));
  // The names are the paper's variables, so they are not translated.
  const fields = [
    ['currentTerm', node.term], ['votedFor', vote ? nameOf(vote) : say('noVote')],
    ['commitIndex', node.commit], ['lastApplied', applied],
    node.timer !== null && [say('timesOutIn'), `${left} ms`],
    followers.length && ['nextIndex', each('next')],
    followers.length && ['matchIndex', each('match')],
  ];
  const links = frame.nodes.filter((one) => one !== node).map((other) => linkAction(node, other));
  return {
    title: `${node.name}, ${node.spoken}`,
    fields: fields.filter(Boolean),
    actions: [...nodeActions(node, nodes[id - 1], frame), ...links],
    messages: view.flights.filter(({ to }) => to === id)
      .map((flight) => [flight.number, titleOfFlight(flight, messages)]),
  };
}

// MARK: Messages

function titleOfFlight({ number, from, to }, messages) {
  const { name } = messages.find((one) => one.number === number);
  return say('messageTitle', { name, from: nameOf(from), to: nameOf(to) });
}

function messagePanel(number, { view, messages }) {
  const flight = view.flights.find((one) => one.number === number);
  if (!flight) return { title: say('notInFlight'), fields: [], actions: [], messages: [] };
  const { fields, contents, isHeld } = messages.find((one) => one.number === number);
  const id = `m${number}`;
  return {
    title: titleOfFlight(flight, messages),
    fields: fields.length ? fields : [['', contents]],
    actions: [
      [say('drop'), `drop ${id}`], [say('deliver'), `deliver ${id}`],
      [say('duplicate'), `duplicate ${id}`],
      isHeld ? [say('release'), `release ${id}`] : [say('hold'), `hold ${id}`],
    ],
    messages: [],
  };
}

// MARK: Rendering

function runAction(line) {
  // The reader may want to drop several messages before any of them arrives.
  const startsClock = Boolean(inspector.subject.node);
  steer((live) => runLine(live, line, startsClock));
}

function showInspector() {
  const { subject } = inspector;
  const cluster = subject && touching.engine && !isComparing() && examined();
  const panel = cluster
    && (subject.node ? nodePanel(subject.node, cluster) : messagePanel(subject.message, cluster));
  $('inspector').hidden = !panel;
  if (!panel) return;
  $('subject').textContent = panel.title;
  refill($('fields'), panel.fields,
    ([name, value]) => element('div', {}, element('dt', {}, name), ' ', element('dd', {}, value)));
  const actions = panel.actions.map(
    ([label, line]) => [label, line, cluster.view.forbidden.includes(line.split(' ')[0])]);
  refill($('actions'), actions, ([label, line, isForbidden]) => button(label, () => runAction(line), {
    value: line, title: isForbidden ? say('forbidden') : line, disabled: isForbidden ? '' : null,
  }));
  // A list that changed with every heartbeat would move everything below it.
  const isStill = !article.isMoving && !article.live?.isRunning;
  refill($('incoming'), isStill ? panel.messages : [],
    ([message, title]) => button(title, () => examine(() => ({ message }))));
}

// Places a button over each node. The buttons survive redraws, so they keep the focus.
function showTouches(frame, place) {
  const box = $('touches');
  box.hidden = !touching.engine || isComparing();
  $('states').hidden = !box.hidden;
  if (box.hidden) return;
  while (box.children.length > frame.nodes.length) box.lastChild.remove();
  frame.nodes.forEach((node, number) => {
    const touch = box.children[number] ?? box.appendChild(element('button'));
    const size = Math.min(place.row, place.ring * 2 + 8);
    touch.value = node.id;
    touch.className = node.id === inspector.subject?.node ? 'chosen' : '';
    touch.setAttribute('aria-label', stateOf(node));
    touch.style.cssText =
      `left:${place.x}px;top:${place.y[node.id]}px;width:${size}px;height:${size}px`;
  });
}

function beginInspecting() {
  $('close').addEventListener('click', closeInspector);
  $('touches').addEventListener(
    'click', ({ target }) => examine(() => ({ node: Number(target.value) })));
  // A moving message is redrawn between press and release, so it never gets a click.
  $('drawing').addEventListener('pointerdown', ({ target }) => {
    const flight = article.flights[target.closest('[data-flight]')?.dataset.flight];
    if (flight) examineFlight(flight);
  });
}
