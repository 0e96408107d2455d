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

const detailsOf = (live) => ({ ...live.engine.ask('examine'), scene: live.scene, view: live.view });

// The cluster in the picture; null if the engine can't reproduce it.
function examined() {
  if (article.live) return detailsOf(article.live);
  const { stop } = article.transition.scene;
  if (inspector.pictured?.stop !== stop) {
    const live = clusterAt({ stop, rules: data.ruleSet });
    inspector.pictured = live && { ...detailsOf(live), stop };
  }
  return inspector.pictured;
}

// Stops the picture, and opens the panel. A lesson goes on to its caption's moment, unless the
// subject is a message, which may have arrived by then.
function examine(subject) {
  if (!touching.engine) return;
  notice();
  if (article.live) steer((live) => { live.isRunning = false; });
  else if (subject.message) holdPicture();
  else if (article.isPlaying || article.isMoving) playOrStop();
  if (!examined()) return;
  inspector.subject = subject;
  draw();
  $('inspector').focus({ preventScroll: true });
  if (!isNarrow()) return;
  $('actions').scrollIntoView({ block: 'end' });
  $('touches').querySelector('.chosen')?.scrollIntoView({ block: 'nearest' });
}

function closeInspector() {
  const opener = $('touches').querySelector('.chosen');
  inspector.subject = null;
  article.isMoving = !article.live && !article.transition.isOver;
  opener?.focus({ preventScroll: true });
  showInspector();
  if (!article.live && !isEmbedded()) scrollToMoment();
  wake();
}

// MARK: Nodes

// A write whose value is new. It keeps away from x if an exercise's goal is about x.
function newWrite(scene) {
  const script = Object.values(data.live.lines).flat().map((input) => input.at(-1));
  const key = script.some((line) => /^goal .*\bx\b/.test(line)) ? 'y' : 'x';
  const texts = [
    ...scene.nodes.flatMap((node) => node.notes.map(({ text }) => text)),
    ...scene.nodes.flatMap((node) => node.log.entries.map(({ command }) => command)),
    ...(article.live?.actions ?? []).map(({ line }) => line),
  ];
  const written = new RegExp(`\\b${key}[= ](\\d{1,9})\\b`);
  return { key, value: 1 + Math.max(0, ...texts.map((text) => Number(written.exec(text)?.[1] ?? 0))) };
}

// A compaction stops short of the last applied entry.
const compaction = (id, log) => `compact n${id} ${log.applied - 1}`;

// Each action keeps its place. One that doesn't apply has no line, and is disabled.
function nodeActions(node, scene) {
  const { isFrozen, log } = node;
  const id = `n${node.id}`;
  const isDown = node.role === 'down';
  const isRunning = !isDown && !isFrozen;
  const isAlone = node.unreachable.length === scene.nodes.length - 1;
  const { key, value } = newWrite(scene);
  return [
    isDown ? [say('restart'), `restart ${id}`] : [say('crash'), `crash ${id}`],
    isAlone ? [say('connect'), `heal ${id}`] : [say('isolate'), `isolate ${id}`],
    isFrozen ? [say('thaw'), `thaw ${id}`] : [say('freeze'), isDown ? '' : `freeze ${id}`],
    [say('writeValue', { key, value }), isRunning ? `propose ${id} put ${key} ${value}` : ''],
    [say('compact'), isRunning && log.applied - 1 > log.compacted ? compaction(node.id, log) : ''],
    [say('timeOut'), isRunning && node.role !== 'leader' ? `campaign ${id}` : ''],
  ];
}

function linkAction(node, other) {
  const [ends, values] = [`n${node.id} n${other.id}`, { node: other.name }];
  return node.unreachable.includes(other.id) || other.unreachable.includes(node.id)
    ? [say('healLink', values), `heal ${ends}`] : [say('cutLink', values), `cut ${ends}`];
}

function nodePanel(id, { scene, nodes: details, messages, compactionLimit }) {
  const nodes = scene.nodes.map((shown, place) => ({ ...shown, ...details[place] }));
  const node = nodes[id - 1];
  if (!node) return null;
  const { vote, applied, followers, timer } = node;
  const each = (field) => followers.map((one) => `${nameOf(one.id)}:${one[field]}`).join(' ');
  // The names are the paper's variables, so they are not translated.
  const fields = [
    ['currentTerm', node.term], ['votedFor', vote ? nameOf(vote) : say('noVote')],
    ['commitIndex', node.commit], ['lastApplied', applied],
    timer && [say('timesOutIn'), `${Math.ceil((timer.endsAt - scene.time) / 1000)} ms`],
    followers.length && ['nextIndex', each('next')],
    followers.length && ['matchIndex', each('match')],
    followers.length && compactionLimit
      && [say('compactsAfter'), say('appliedEntries', { limit: compactionLimit })],
  ];
  const links = nodes.filter((one) => one !== node).map((other) => linkAction(node, other));
  return {
    title: `${node.name}, ${node.spokenRole}`,
    fields: fields.filter(Boolean),
    actions: [...nodeActions(node, scene), ...links],
    messages: messages.filter(({ to }) => to === id).map((one) => [one.number, titleOfFlight(one)]),
  };
}

// MARK: Messages

function titleOfFlight({ name, from, to }) {
  return say('messageTitle', { name, from: nameOf(from), to: nameOf(to) });
}

function messagePanel(number, { messages }) {
  const flight = messages.find((one) => one.number === number);
  if (!flight) return { title: say('notInFlight'), fields: [], actions: [], messages: [] };
  const { fields, contents, isHeld } = flight;
  const id = `m${number}`;
  return {
    title: titleOfFlight(flight),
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
  const top = () => $('actions').getBoundingClientRect().top;
  const before = top();
  steer((live) => runLine(live, line, startsClock));
  // On a phone, taking over adds the goal above the buttons.
  if (isNarrow()) window.scrollBy(0, top() - before);
}

// Repeats what the column hides: an exercise's task with its hints, or else the current caption.
function showBrief() {
  const isTask = firstTask >= 0 && article.at >= firstTask;
  const places = isTask ? [firstTask, ...moments.keys()] : [article.at];
  const parts = data.live.isPlayground ? [] : [...new Set(places)].map(
    (place) => moments[place].querySelector('p, details').outerHTML);
  const site = document.querySelector('#heading .site')?.outerHTML ?? '';
  stage.fill('task', site + parts.join(''));
}

function showInspector() {
  const { subject } = inspector;
  const cluster = subject && touching.engine && !isComparing() && examined();
  const panel = cluster
    && (subject.node ? nodePanel(subject.node, cluster) : messagePanel(subject.message, cluster));
  $('inspector').hidden = !panel;
  root.classList.toggle('inspecting', Boolean(panel));
  if (panel || article.live) showBrief();
  if (!panel) return;
  $('subject').textContent = panel.title;
  refill($('fields'), panel.fields,
    ([name, value]) => element('div', {}, element('dt', {}, name), ' ', element('dd', {}, value)));
  const actions = panel.actions.map(
    ([label, line]) => [label, line, cluster.view.forbidden.includes(line.split(' ')[0])]);
  refill($('actions'), actions, ([label, line, isForbidden]) => button(label, () => runAction(line), {
    value: line, title: isForbidden ? say('forbidden') : line, class: isForbidden ? 'forbidden' : null,
    disabled: isForbidden || !line ? '' : null,
  }));
  // A list that changed with every heartbeat would move everything below it.
  const isStill = !article.isMoving && !article.live?.isRunning;
  refill($('incoming'), isStill ? panel.messages : [],
    ([message, title]) => button(title, () => examine({ message })));
}

// Places a button over each node. The buttons survive redraws, so they keep the focus.
function showTouches(scene) {
  const box = $('touches');
  box.hidden = !touching.engine || isComparing();
  $('states').hidden = !box.hidden;
  if (box.hidden) return;
  while (box.children.length > scene.nodes.length) box.lastChild.remove();
  scene.nodes.forEach((node, number) => {
    const touch = box.children[number] ?? box.appendChild(element('button'));
    const { x, y, size } = stage.diagram.discOf(node.id);
    touch.value = node.id;
    touch.className = node.id === inspector.subject?.node ? 'chosen' : '';
    touch.setAttribute('aria-label', describeNode(scene, node, say('lastIndex')));
    touch.style.cssText = `left:${x}px;top:${y}px;width:${size}px;height:${size}px`;
  });
}

function beginInspecting() {
  $('close').addEventListener('click', closeInspector);
  $('touches').addEventListener('click', ({ target }) => examine({ node: Number(target.value) }));
  // A moving message is redrawn between press and release, so it never gets a click.
  $('drawing').addEventListener('pointerdown', ({ target }) => {
    const message = Number(target.closest('[data-flight]')?.dataset.flight);
    if (message && !isComparing()) examine({ message });
  });
}
