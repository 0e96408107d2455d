// The page's data: the stops, the cluster's state at each, and their rows in the ladder diagram.

const scenes = decodeScenes(data.scenes);
const ROW_KINDS = ['event', 'mark', 'narration', 'question', 'answer', 'command', 'leap', 'skip'];

const rows = data.rows.map(([stop, kind, text, level, time, node, rule, reasons, sign, code, arrow]) => ({
  stop,
  kind: ROW_KINDS[kind],
  text: data.texts[text],
  level: kind === 0 ? level : 0,
  time: kind === 0 ? time : data.stops[stop][1],
  node: node || 0,
  rule: rule >= 0 ? data.rules[rule] : null,
  reasons: (reasons || []).map((number) => data.texts[number]),
  sign: sign || '',
  code,
  arrow: arrow && {
    from: arrow[0], to: arrow[1], arrives: arrow[2] === 1, label: data.texts[arrow[3]],
    sent: arrow[4], tone: data.texts[arrow[5]],
    name: data.texts[arrow[6]], term: arrow[7],
  },
}));

// Several stops can share a simulation step, before and after an input: 231, 231.1, … On every
// branch but the first, the branch name is a prefix: what-if-1/231.
const names = [];
{
  const counts = new Map();
  for (const [step, , branch] of data.stops) {
    const name = `${branch > 0 ? `${data.branches[branch]}/` : ''}${step}`;
    const count = counts.get(name) || 0;
    counts.set(name, count + 1);
    names.push(count > 0 ? `${name}.${count}` : name);
  }
}

// A node's name: `n1`, or its name in the log that the page was made from.
const nameOf = (id) => (data.names && data.names[id - 1]) || `n${id}`;
// Decodes a cell: -1 is a value that was not logged, and texts are numbered down from -2.
function told(value) {
  return value < -1 ? data.texts[-2 - value] : value < 0 ? '?' : `${value}`;
}

const marks = rows.filter((row) => row.kind === 'mark');

// A node without a role does not exist yet.
const emptyNode = (id) => ({
  id, log: [], letter: '', term: 0, commit: 0, applied: 0, stable: 0, base: [0, 0],
});

// The fields that PageState.swift abbreviates, because they change at many stops.
const FIELD_NAMES = {
  r: 'letter', e: 'deadline', k: 'conflict', s: 'stable', b: 'base', o: 'ballots',
};

function emptyState() {
  const nodes = Array.from({ length: data.nodes }, (_, place) => emptyNode(place + 1));
  return { nodes, facts: {} };
}

// The only function that mutates a state. It never mutates a log that a copy shares.
// `facts` come from PageFacts.swift. Scripts draw them, and must not derive any of their own.
function apply(state, change, facts) {
  if (facts) state.facts = { ...state.facts, ...facts };
  if (!change) return;
  for (const key of Object.keys(change)) {
    const { l: log, ...fields } = change[key];
    state.nodes[key - 1] ??= emptyNode(Number(key));
    const node = state.nodes[key - 1];
    for (const [name, value] of Object.entries(fields)) node[FIELD_NAMES[name] ?? name] = value;
    if (log) {
      node.log = node.log.slice(0, log[0]);
      node.log.length = log[0];
      node.log.push(...log.slice(1));
    }
  }
}

// The nodes that exist in this state.
function present(state) { return state.nodes.filter((node) => node.letter); }

function copy(state) { return { ...state, nodes: state.nodes.map((node) => ({ ...node })) }; }

// Every 32nd state is a checkpoint; the others are replayed from the previous checkpoint.
const KEPT_EVERY = 32;
const kept = [];
// The letter of a node's role, which is S for a stale leader.
const letterOf = ({ id, letter }, { facts }) => (
  letter === 'L' && facts.stale.includes(id) ? 'S' : letter);

// The role letter and the term of each node at each stop, for the colors of the ladder.
const roles = [];
const terms = [];
{
  const state = emptyState();
  data.stops.forEach(([, , , change, facts], stop) => {
    apply(state, change, facts);
    roles.push(state.nodes.map((node) => letterOf(node, state) || ' ').join(''));
    terms.push(state.nodes.map((node) => node.term));
    if (stop % KEPT_EVERY === 0) kept.push(copy(state));
  });
}

function stateAt(stop) {
  const start = Math.floor(stop / KEPT_EVERY);
  const state = copy(kept[start]);
  for (let next = start * KEPT_EVERY + 1; next <= stop; next += 1) {
    apply(state, ...data.stops[next].slice(3));
  }
  return state;
}

const leaderOf = (state) => state.nodes[state.facts.leader - 1];

// Says who leads. After a violation, one term can have several leaders.
const leadership = ({ current, term }) => current.map(
  (id) => say('leads', { node: nameOf(id), term: told(term) })).join('; ');

function lastIndex(node) { return Math.max(node.base[0], node.log.length - 1); }

// The CSS class that gives an element a term's color.
const termClass = (term) => colorClass(termColor(term));

// How an entry of a node's log is drawn.
function shapeOf(node, index) {
  if (index > node.stable) return ENTRY_SHAPES.memory;
  return index <= node.commit ? ENTRY_SHAPES.committed : ENTRY_SHAPES.stored;
}

const hasConflictMark = (node, index) => node.conflict > 0 && index >= node.conflict;

// The last index in a sorted list whose value is at most `limit`; -1 if there is none.
function lastAtMost(list, limit, value = (item) => item) {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (value(list[middle]) <= limit) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

// Rounds down, as the terminal does.
function seconds(microseconds) { return `${(Math.floor(microseconds / 1e3) / 1e3).toFixed(3)}s`; }
