// How a reader takes over the cluster, runs commands on it, and leaves it.

// `newest` is the last headline in the list.
const touching = { engine: null, sessions: null, newest: null };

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
  // Not on every frame of an animation; `pagehide` saves the rest.
  if (!article.live.isRunning) saveSession();
  showCluster(article.live);
  wake();
}

function saveSession() {
  if (!article.live) return;
  touching.sessions.save(article.live);
  touching.sessions.noteOpen(article.live.origin.id);
}

// The cluster at a stop of the story, or a new one under other rules; null if the engine disagrees.
function clusterAt(origin) {
  const { engine } = touching;
  const isReady = origin.rules === data.ruleSet ? engine.follow(data, origin.stop)
    : engine.start(data.live.clusters[origin.rules]);
  if (isReady) return new Live(engine, origin);
  giveUp(say('otherEngine'));
  return null;
}

function takeOver() {
  // Whatever a reader does on an exercise's page must count, and obey its rules.
  const task = moments.findIndex((moment) => moment.querySelector('.task'));
  const isEarly = article.at < task || (article.at === task && article.isMoving);
  if (isEarly) read(task, { isJump: true, hasScroll: true });
  const rules = $('rule-sets').value || data.ruleSet;
  return enter({ id: newSessionID(), at: article.at, stop: article.way.stop, rules });
}

function enter(origin) {
  const live = clusterAt(origin);
  if (!live) return false;
  clearTimeout(article.timer);
  Object.assign(article, { live, isPlaying: false, isMoving: false });
  root.classList.add('taken');
  $('trail').open = !isNarrow() && !isEmbedded();
  $('take').textContent = data.live.isPlayground ? say('startAgain') : say('toStory');
  notice();
  return true;
}

function resume(session) {
  const { at, stop, rules, id } = session;
  read(at, { isJump: true, hasScroll: true });
  if (data.live.isPlayground) $('rule-sets').value = rules;
  if (enter({ id, at, stop, rules })) steer((live) => live.restore(session));
}

function leaveCluster() {
  if (!article.live) return;
  saveSession();
  touching.sessions.noteOpen();
  article.live = null;
  root.classList.remove('taken', 'broken');
  $('take').textContent = invitation();
  $('goal').hidden = true;
  showSessions();
  notice();
}

const invitation = () => (document.querySelector('.task') ? say('startExercise') : say('takeOver'));

function giveUp(why) {
  touching.engine = null;
  read(article.at, { isJump: true });
  for (const id of ['tools', 'take', 'sessions']) $(id).hidden = true;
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
  $('trail').lastChild.replaceChildren(...trail.slice(-TRAIL_LENGTH).map(
    ({ headline, more }) => element('li', {}, element('b', {}, headline), ` ${more}`)));
  showEndOfTrail();
}

const showEndOfTrail = () => $('trail').lastChild.scrollTo(0, $('trail').lastChild.scrollHeight);

function showCluster(live) {
  const { view } = live;
  const goal = view.goals.length ? goalOf(view) : '';
  showControls();
  showTrail(live);
  showSessions();
  root.classList.toggle('broken', view.isBroken);
  $('goal').hidden = !goal;
  $('goal').textContent = goal;
  $('goal').classList.toggle('reached', live.isSolved);
  $('rest').textContent = live.isSolved ? say('handIn') : live.rest ?? say('paused');
  $('rest').classList.toggle('shown', !live.isRunning);
  const spoken = live.rest ?? `${view.headline} ${view.more} ${live.isRunning ? '' : goal}`;
  if ((live.isAtNews || live.rest) && $('news').textContent !== spoken) $('news').textContent = spoken;
  if (data.live.isPlayground) showMinute(live);
}

// MARK: Actions

// Returns whether the line was accepted.
function runLine(live, line, startsClock) {
  const { isRunning } = live;
  const problem = live.act(line);
  if (!startsClock) live.isRunning &&= isRunning;
  saveSession();
  notice(problem ?? (touching.sessions.hasStorage ? '' : say('notStored')), Boolean(problem));
  return !problem;
}

// A typed command leaves the clock as it is: `run 1s` means one second.
function runTyped() {
  const line = $('command').value.replace(/^\s*:/, '').trim();
  if (/^(help\b|\?)/i.test(line)) {
    $('command').value = '';
    $('help').showModal();
  } else if (line) {
    steer((live) => { if (runLine(live, line, false)) $('command').value = ''; });
  }
}

function offerHelp() {
  $('help-text').textContent = say('helpText');
  // Each line is an example, a colon and what it does.
  for (const [example, meaning] of say('examples').split('\n').map((line) => line.split(': '))) {
    const choose = button(example, () => {
      $('help').close();
      // A phone shows the field only after the reader has taken over.
      steer();
      $('command').value = example;
      $('command').focus();
    });
    $('examples').append(element('dt', {}, choose), element('dd', {}, meaning));
  }
}

function takeOrLeave() {
  if (!article.live) {
    steer();
    return;
  }
  read(article.at, { isJump: true, hasScroll: true });
  if (data.live.isPlayground) steer();
}

function onEscape(event) {
  if (inspector.subject) closeInspector();
  else if (event.target.matches('#command, #session')) notice();
  else if (article.live && !data.live.isPlayground) takeOrLeave();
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
  touching.sessions = new Sessions(data.live);
  root.classList.add('touchable');
  root.classList.toggle('playground', data.live.isPlayground);
  if (data.live.isPlayground) offerRuleSets();
  offerHelp();
  beginInspecting();
  showSessions();
  $('take').textContent = invitation();
  for (const id of ['tools', 'take']) $(id).hidden = false;
  $('take').addEventListener('click', takeOrLeave);
  $('resume').addEventListener('click', () => resume(touching.sessions.newestFirst[0]));
  $('copy').addEventListener('click', () => withRecording(copyRecording));
  $('download').addEventListener('click', () => withRecording(downloadRecording));
  $('ask').addEventListener('click', () => $('help').showModal());
  $('close-help').addEventListener('click', () => $('help').close());
  $('earlier').addEventListener('click', () => notice());
  $('trail').addEventListener('toggle', showEndOfTrail);
  $('command').addEventListener('keydown', (event) => {
    if (event.key !== 'Enter') return;
    // Otherwise the same key would press the first button of the help.
    event.preventDefault();
    runTyped();
  });
  window.addEventListener('pagehide', saveSession);
  if (!isArticle()) return;
  if (touching.sessions.interrupted) resume(touching.sessions.interrupted);
  else if (data.live.isPlayground) steer();
  wake();
}
