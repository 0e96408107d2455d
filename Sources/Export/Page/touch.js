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
  if (!article.live || !touching.engine) return;
  touching.sessions.save(article.live);
  touching.sessions.noteOpen(article.live.origin.id);
}

// Takes the engine to where a session starts: a new cluster under other rules, a saved point of the
// story, or one of its stops. Returns false if the engine disagrees with the page.
function reach({ rules, point, stop }) {
  const { engine } = touching;
  if (rules !== data.ruleSet) return engine.start(data.live.clusters[rules]);
  return point ? engine.replay(data.live, point) : engine.follow(data, stop);
}

// The cluster at a stop of the story; null if the engine disagrees.
function clusterAt(origin) {
  if (reach(origin)) return new Live(touching.engine, { ...origin, point: pointOfStop(data, origin.stop) });
  giveUp(say('otherEngine'));
  return null;
}

function takeOver() {
  // Whatever a reader does on an exercise's page must count, and obey its rules.
  const isEarly = article.at < firstTask || (article.at === firstTask && !article.transition.isOver);
  if (isEarly) read(firstTask, { isJump: true, hasScroll: true });
  const rules = $('rule-sets').value || data.ruleSet;
  const live = clusterAt({ id: newSessionID(), at: article.at, stop: article.transition.scene.stop, rules });
  if (live) enter(live);
  return Boolean(live);
}

function enter(live) {
  stage.diagram?.reset();
  clearTimeout(article.timer);
  Object.assign(article, { live, isPlaying: false, isMoving: false });
  root.classList.add('taken');
  // On a phone, the stage now stops following the text.
  if (isNarrow() && !isEmbedded() && !data.live.isPlayground) $('stage').scrollIntoView();
  $('trail').open = !isNarrow() && !isEmbedded();
  $('take').textContent = data.live.isPlayground ? say('startAgain') : say('toStory');
  notice();
}

// The caption at a session's point. Captions may have been added since it was saved.
function captionOf(point, savedPlace) {
  const places = [...moments.keys()].filter((place) => place >= firstTask
    && JSON.stringify(pointOfStop(data, stopOf(place))) === JSON.stringify(point));
  return places.includes(savedPlace) ? savedPlace : places[0] ?? savedPlace;
}

function resume(session) {
  const { id, rules, point = pointOfStop(data, session.stop) } = session;
  const origin = { id, rules, point, at: captionOf(point, session.at) };
  read(origin.at, { isJump: true, hasScroll: true });
  if (data.live.isPlayground) $('rule-sets').value = rules;
  const live = reach(origin) && new Live(touching.engine, origin);
  session.isOutdated = !live || !live.restore(session);
  if (!session.isOutdated) enter(live);
  if (article.live || data.live.isPlayground) steer();
  if (session.isOutdated) reportOutdatedSessions();
}

function leaveCluster() {
  if (!article.live) return;
  saveSession();
  touching.sessions.noteOpen();
  article.live = null;
  root.classList.remove('taken', 'solved');
  $('take').textContent = invitation();
  $('goal').hidden = true;
  showSessions();
  notice();
}

const invitation = () => (firstTask >= 0 ? say('startExercise') : say('takeOver'));

function giveUp(why) {
  touching.engine = null;
  if (isArticle()) read(article.at, { isJump: true });
  for (const id of ['tools', 'take']) $(id).hidden = true;
  for (const session of touching.sessions.resumable) session.isOutdated = true;
  showSessions();
  notice(why, true);
}

// MARK: Rendering

function goalOf({ goals, time }) {
  const goal = goals.find((one) => !one.isReached) ?? goals.at(-1);
  const task = data.live.tasks[goal.text] ?? goal.text;
  const values = { goal: task, left: ((goal.deadline - time) / 1000).toFixed(1) };
  if (goal.isReached) return say('goalReached', values);
  if (goal.rejection) return goal.rejection;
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
  root.classList.toggle('solved', live.isSolved);
  $('goal').hidden = !goal;
  $('goal').textContent = goal;
  $('goal').classList.toggle('reached', live.isSolved);
  $('rest').textContent = live.isSolved ? say('handIn') : live.rest ?? say('paused');
  // A playground says beside the picture what a reader can do while the clock is paused.
  $('rest').classList.toggle('shown', data.live.isPlayground ? Boolean(live.rest) : !live.isRunning);
  const spoken = live.rest ?? `${live.headline.join(' ')} ${live.isRunning ? '' : goal}`;
  if ((live.isAtNews || live.rest) && $('news').textContent !== spoken) $('news').textContent = spoken;
  if (data.live.isPlayground) showMinute(live);
}

// MARK: Actions

// Returns whether the line was accepted.
function runLine(live, line, startsClock) {
  const { isRunning } = live;
  const problem = live.act(line);
  if (!startsClock) live.isRunning &&= isRunning;
  if (!isNarrow()) stage.diagram?.reset();
  saveSession();
  notice(problem ?? (touching.sessions.hasStorage ? '' : say('notStored')), Boolean(problem));
  return !problem;
}

// The commands that open a view or run a search of the terminal's.
const TERMINAL_ONLY = /^(look|focus|why|can|explore|shortest|compare|retake|branches|breakpoint|filter|disk|loop)\b/;

// A typed command leaves the clock as it is: `run 1s` means one second.
function runTyped() {
  const typed = $('command').value.replace(/^\s*:/, '').trim();
  const line = /^(put|get|delete) /.test(typed) ? `propose leader ${typed}` : typed;
  if (/^(help\b|\?)/i.test(line)) {
    $('command').value = '';
    $('help').showModal();
  } else if (line === 'undo') {
    $('command').value = '';
    notice();
    steer((live) => live.undo());
  } else if (TERMINAL_ONLY.test(line)) {
    notice(say('terminalOnly', { command: line }), true);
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
  inspector.subject = null;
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
  touching.sessions = new Sessions(data.live);
  try {
    touching.engine = await Engine.open(data.live);
  } catch {
    giveUp(say('noEngine'));
    return;
  }
  root.classList.add('touchable');
  root.classList.toggle('playground', data.live.isPlayground);
  root.classList.toggle('exercise', firstTask >= 0);
  if (data.live.isPlayground) offerRuleSets();
  offerHelp();
  beginInspecting();
  showSessions();
  $('take').textContent = invitation();
  for (const id of ['tools', 'take']) $(id).hidden = false;
  $('take').addEventListener('click', takeOrLeave);
  $('resume').addEventListener('click', () => resume(touching.sessions.resumable[0]));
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
  // The tour's text has another place on a narrow screen.
  window.addEventListener('resize', () => { if (article.live) showCluster(article.live); });
  window.addEventListener('pagehide', saveSession);
  if (isArticle()) returnToSession();
}

// After a reload, goes on with the session that was open, unless the address names another page.
function returnToSession() {
  const { interrupted, newestFirst } = touching.sessions;
  const isAtItsPage = interrupted && (!/\bat=/.test(window.location.hash)
    || [interrupted.at, captionOf(interrupted.point, interrupted.at)].includes(article.at));
  if (isAtItsPage) resume(interrupted);
  else if (data.live.isPlayground) steer();
  if (newestFirst.find(({ path }) => path)?.isOutdated) reportOutdatedSessions();
  wake();
}
