// How a reader takes over, and what they can do then: tap nodes, type commands, copy the recording.

// `first` is the already chosen end of a link, and `newest` is the last headline in the list.
const touching = { engine: null, first: null, newest: null };
const tools = [...document.querySelectorAll('[name=tool]')];
const tool = () => tools.find((one) => one.checked).value;

function notice(text = '', isProblem = false) {
  $('notice').textContent = text;
  $('notice').classList.toggle('problem', isProblem);
  $('session').hidden = true;
}

// Runs an action on the live cluster, first creating it from the pictured state if necessary.
function steer(deed = () => {}) {
  if (!touching.engine) return;
  try {
    if (!article.live && !takeOver()) return;
    deed(article.live);
  } catch (error) {
    if (!(error instanceof WebAssembly.RuntimeError)) throw error;
    giveUp(say('engineStopped'));
    return;
  }
  showCluster(article.live);
  wake();
}

function takeOver() {
  const { engine } = touching;
  const rules = $('rule-sets').value || data.ruleSet;
  const isReady = rules === data.ruleSet ? engine.follow(data, article.way.stop)
    : engine.start(data.live.clusters[rules]);
  if (!isReady) {
    giveUp(say('otherEngine'));
    return false;
  }
  clearTimeout(article.timer);
  Object.assign(article, { live: new Live(touching.engine), isPlaying: false, isMoving: false });
  root.classList.add('taken');
  $('trail').open = !isNarrow() && !isEmbedded();
  $('take').textContent = data.live.isPlayground ? say('startAgain') : say('toStory');
  return true;
}

function leaveCluster() {
  if (!article.live) return;
  article.live = null;
  touching.first = null;
  root.classList.remove('taken', 'broken');
  $('take').textContent = say('takeOver');
  $('goal').hidden = true;
  for (const one of tools) one.disabled = false;
  notice();
}

function giveUp(why) {
  touching.engine = null;
  read(article.at, { isJump: true });
  for (const id of ['tools', 'take']) $(id).hidden = true;
  notice(why, true);
}

// MARK: Rendering

function goalOf({ goals, time }) {
  const goal = goals.find((one) => !one.isReached) ?? goals.at(-1);
  const task = data.live.tasks[goal.text] ?? goal.text;
  const values = { goal: task, left: ((goal.deadline - time) / 1000).toFixed(1) };
  if (goal.isReached) return say('goalReached', values);
  if (goal.deadline === undefined) return say('goal', values);
  return time > goal.deadline ? say('goalMissed', values) : say('goalWithin', values);
}

function showTrail({ trail }) {
  if (touching.newest === trail.at(-1)) return;
  touching.newest = trail.at(-1);
  $('trail').lastChild.replaceChildren(...trail.slice(-100).map(
    ({ headline, more }) => element('li', {}, element('b', {}, headline), ` ${more}`)));
  showEndOfTrail();
}

const showEndOfTrail = () => $('trail').lastChild.scrollTo(0, $('trail').lastChild.scrollHeight);

function showCluster(live) {
  const { view } = live;
  const goal = view.goals.length ? goalOf(view) : '';
  showControls();
  showTrail(live);
  root.classList.toggle('broken', view.isBroken);
  $('goal').hidden = !goal;
  $('goal').textContent = goal;
  $('goal').classList.toggle('reached', live.goalsReached === view.goals.length);
  for (const one of tools) one.disabled = view.forbidden.includes(one.value);
  const isAtRest = live.timeToRest <= 0;
  $('rest').classList.toggle('shown', isAtRest);
  const spoken = isAtRest ? say('atRest')
    : `${view.headline} ${view.more} ${live.isRunning ? '' : goal}`;
  if ((live.isAtNews || isAtRest) && $('news').textContent !== spoken) $('news').textContent = spoken;
  if (data.live.isPlayground) showMinute(live);
}

// Places a button over each node. The buttons survive redraws, so they keep the focus.
function showTouches(frame, place) {
  const box = $('touches');
  box.hidden = !touching.engine || isComparing();
  $('states').hidden = !box.hidden;
  if (box.hidden) return;
  while (box.children.length > frame.nodes.length) box.lastChild.remove();
  frame.nodes.forEach((node, number) => {
    const button = box.children[number] ?? box.appendChild(element('button'));
    const size = Math.min(place.row, place.ring * 2 + 8);
    button.value = node.id;
    button.className = node.id === touching.first ? 'chosen' : '';
    button.setAttribute('aria-label', `${deedAt(node, frame).name}: ${stateOf(node)}`);
    button.style.cssText =
      `left:${place.x}px;top:${place.y[node.id]}px;width:${size}px;height:${size}px`;
  });
}

// MARK: Actions

// A value that is not in any log yet.
function newValue(frame) {
  const texts = new Set(frame.nodes.flatMap((node) => node.entries.map((entry) => entry.text)));
  return 1 + Math.max(0, ...[...texts].map((text) => Number(/^x=(\d{1,9})$/.exec(text)?.[1] ?? 0)));
}

// What a tap does to a node; a second tap undoes it.
function deedAt(node, frame) {
  const id = `n${node.id}`;
  const values = { node: node.name };
  switch (tool()) {
    case 'crash':
      return node.tone === 'broken' ? { name: say('restart'), line: `restart ${id}` }
        : { name: say('crash'), line: `crash ${id}`, hint: say('touchToRestart', values) };
    case 'isolate':
      return node.away.length === frame.nodes.length - 1
        ? { name: say('connect'), line: `heal ${id}` }
        : { name: say('isolate'), line: `isolate ${id}`, hint: say('touchToConnect', values) };
    case 'propose':
      values.value = newValue(frame);
      return {
        name: say('write'), line: `propose ${id} put x ${values.value}`, hint: say('sent', values),
      };
    default: {
      const other = frame.nodes.find((one) => one.id === touching.first);
      if (!other) return { name: say('cut'), first: node.id, hint: say('touchOther') };
      if (other === node) return { name: say('cut') };
      return node.away.includes(other.id) || other.away.includes(node.id)
        ? { name: say('connect'), line: `heal n${other.id} ${id}` }
        : { name: say('cut'), line: `cut n${other.id} ${id}`, hint: say('touchToMend') };
    }
  }
}

// A hint on how to restore a node that another tool crashed or isolated.
function wayBack({ nodes }) {
  const alone = nodes.find((node) => node.away.length && node.away.length === nodes.length - 1);
  const down = nodes.find((node) => node.tone === 'broken');
  if (alone && tool() !== 'isolate') {
    return say('toConnect', { node: alone.name, tool: say('isolate') });
  }
  if (!down || tool() === 'crash') return '';
  return say('toRestart', { node: down.name, tool: say('crash') });
}

function touchNode(live, id) {
  const deed = deedAt(live.shown.nodes.find((node) => node.id === id), live.shown);
  const problem = deed.line && live.act(deed.line);
  touching.first = deed.first ?? null;
  const hints = [deed.hint, deed.first ? '' : wayBack(live.shown)].filter(Boolean);
  notice(problem ?? hints.join(' '), Boolean(problem));
}

// A typed command leaves the clock as it is: `run 1s` means one second.
function runTyped(live) {
  const { isRunning } = live;
  const problem = live.act($('command').value.replace(/^\s*:/, ''));
  live.isRunning &&= isRunning;
  if (!problem) $('command').value = '';
  notice(problem ?? '', Boolean(problem));
}

async function copySession({ engine }) {
  const { text } = engine.ask('recording');
  $('session').value = text;
  try {
    await navigator.clipboard.writeText(text);
    notice(say('copied'));
  } catch {
    // An iframe may not have clipboard access.
    notice(say('copyByHand'));
    $('session').hidden = false;
    $('session').select();
  }
}

function takeOrLeave() {
  if (!article.live) {
    steer((live) => live.playOrPause());
    return;
  }
  read(article.at, { isJump: true, hasScroll: true });
  if (data.live.isPlayground) steer();
}

function forgetTouch() {
  touching.first = null;
  notice();
  wake();
}

function onEscape(event) {
  if (!article.live) return;
  if (touching.first || event.target.matches('#command, #session')) forgetTouch();
  else if (!data.live.isPlayground) takeOrLeave();
}

// Choosing a rule set starts the playground over.
function offerRuleSets() {
  const select = $('rule-sets');
  select.append(...Object.keys(data.live.clusters).map(
    (name) => element('option', { value: name }, say('ruleSet', { name }))));
  select.value = data.ruleSet;
  select.hidden = false;
  select.addEventListener('change', takeOrLeave);
}

async function beginTouching() {
  try {
    touching.engine = await Engine.open(data.live);
  } catch {
    notice(say('noEngine'), true);
    return;
  }
  root.classList.toggle('playground', data.live.isPlayground);
  if (data.live.isPlayground) offerRuleSets();
  $('rest').textContent = say('atRest');
  $('take').textContent = say('takeOver');
  for (const id of ['tools', 'take']) $(id).hidden = false;
  $('take').addEventListener('click', takeOrLeave);
  $('copy').addEventListener('click', () => steer(copySession));
  $('earlier').addEventListener('click', forgetTouch);
  $('trail').addEventListener('toggle', showEndOfTrail);
  for (const one of tools) one.addEventListener('change', forgetTouch);
  $('touches').addEventListener(
    'click', ({ target }) => steer((live) => touchNode(live, Number(target.value))));
  $('command').addEventListener('keydown', ({ key, target }) => {
    if (key === 'Enter' && target.value.trim()) steer(runTyped);
  });
  if (!isArticle()) return;
  if (data.live.isPlayground) steer();
  wake();
}
