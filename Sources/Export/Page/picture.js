// Draws the cluster at one point in time: a row for each node, messages on arcs to the left of the
// names, and a wall for each partition. It does not know where a frame and its messages come from.

// A single wall has labels above and below it.
const wallHeight = (sides) => (sides.length > 2 ? 14 : 30);
const GAP = 4;
// A message has its term's color, except for refusals and for those that carry no news.
const MESSAGE_TONES = { no: 'err', quiet: 'dim' };
const NODE_TONES = { leads: 'term', old: 'term', wants: 'term', broken: 'err' };
const DISCS = { leads: 'solid', old: 'solid', wants: 'pale' };

const escaped = (text) => `${text}`.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

function tag(name, attributes, content = '') {
  const written = Object.entries(attributes).map(([key, value]) => ` ${key}="${value}"`).join('');
  return `<${name}${written}>${content}</${name}>`;
}
const word = (x, y, size, text, more = {}) => tag(
  'text', { x, y, 'font-size': size, ...more }, text);
const painted = (tone) => ({ style: `fill:var(--${tone})` });

// The groups of nodes that can reach each other, ordered by their lowest ID.
const sidesOf = (frame) => frame.sides.map((side) => side.nodes);

// Computes the layout. Only this function deals with widths.
function layoutOf(frame, width, row, alwaysHasLogs = false) {
  const hasLogs = row >= 34 && (alwaysHasLogs
    || frame.nodes.some((node) => node.gone || node.entries.some((entry) => !entry.isEmpty)));
  const sides = frame.other ? [frame.nodes.map((node) => node.id)] : sidesOf(frame);
  const y = {};
  const walls = [];
  let top = hasLogs ? 16 : 0;
  sides.forEach((side, place) => {
    if (place) {
      walls.push({ y: top + wallHeight(sides) / 2, above: place - 1, below: place });
      top += wallHeight(sides);
    }
    for (const id of side) {
      y[id] = top + row / 2;
      top += row;
    }
  });
  if (hasLogs && row >= TALL_ROW) top += Math.max(0, 38 - row / 2);
  const middle = Math.min(width * 0.5, width - 222);
  const x = Math.round(Math.max(Math.min(122, width * 0.34), hasLogs ? width * 0.31 : middle));
  return { x, y, walls, sides, height: top, width, row, hasLogs, ring: Math.min(26, row / 2 - 3) };
}

// The log columns, each as wide as its widest entry. When space is short, cells drop the no-op
// label, then their commands, and only then are the oldest entries hidden.
const CELL_TEXTS = [({ text }) => text, ({ text, isEmpty }) => (isEmpty ? '' : text), () => ''];

function columnsOf(frame, room, level = 0) {
  const widths = new Map();
  const textOf = CELL_TEXTS[level];
  for (const node of frame.nodes) {
    for (const entry of node.entries) {
      const { length } = textOf(entry);
      const wide = Math.min(150, `t${entry.term}`.length * 7 + 12 + (length && length * 7.8 + 6));
      widths.set(entry.index, Math.max(widths.get(entry.index) || 0, wide));
    }
  }
  const newest = [...widths.keys()].sort((a, b) => b - a);
  const whole = newest.reduce((sum, index) => sum + widths.get(index) + GAP, 0);
  if (whole > room && CELL_TEXTS[level + 1]) return columnsOf(frame, room, level + 1);
  const shown = [];
  let used = 0;
  for (const index of newest) {
    used += widths.get(index) + GAP;
    if (used > room && shown.length) break;
    shown.unshift(index);
  }
  const places = new Map();
  let x = 0;
  for (const index of shown) {
    places.set(index, { x, width: widths.get(index) });
    x += widths.get(index) + GAP;
  }
  return { places, textOf, first: shown[0] ?? Infinity, end: x };
}

// A point on the arc from one node to another. The two directions use different arcs.
function pointOf(place, { from, to }, part) {
  const [start, end] = [place.y[from], place.y[to]];
  const x = place.x - place.ring - 3;
  const bend = Math.min(x - 26, 30 + Math.abs(start - end) * 0.5) * 1.33 - (from > to ? 16 : 0);
  const rest = 1 - part;
  const near = rest ** 3 + part ** 3;
  return [
    x * near + (x - bend) * (1 - near),
    start * (rest ** 3 + 3 * rest ** 2 * part) + end * (part ** 3 + 3 * part ** 2 * rest),
  ];
}

function pathOf(place, flight, end, start = 0) {
  const points = Array.from({ length: 13 }, (_, step) => start + (end - start) * step / 12)
    .map((part) => pointOf(place, flight, part).map((value) => value.toFixed(1)).join(' '));
  return `M${points.join('L')}`;
}

// The rest of a message's arc, with an arrowhead, so that a still picture shows the receiver.
function drawAhead(place, flight, reach, tone) {
  const [x, y] = pointOf(place, flight, 1);
  const paint = `var(--${tone})`;
  return tag('path', { d: pathOf(place, flight, 1, reach), class: 'ahead', stroke: paint })
    + tag('path', { d: `M${x + 1} ${y}l-9 -4.5v9z`, fill: paint });
}

function drawWalls(frame, place) {
  const side = (name, number) => {
    const { voters, running, hasQuorum } = frame.sides[number];
    const all = say(name, { count: voters, voters: frame.quorum.voters });
    const text = running < voters ? say('running', { side: all, running }) : all;
    return hasQuorum ? say('majority', { side: text }) : text;
  };
  return place.walls.map(({ y, above, below }) => {
    const end = { 'text-anchor': 'end', class: 'soft' };
    const hasWords = place.width > 500 && place.walls.length === 1;
    return tag('path', { d: `M4 ${y}H${place.width - 4}`, class: 'wall-ground' })
      + tag('path', { d: `M4 ${y}H${place.width - 4}`, class: 'wall' })
      + (hasWords ? word(place.width, y - 9, 12, escaped(side('above', above)), end)
        + word(place.width, y + 18, 12, escaped(side('below', below)), end) : '');
  }).join('');
}

// Draws the cut links within a group. An isolated node gets one symbol for all its links.
function drawCuts(frame, place) {
  const cuts = [];
  const isAlone = (node) => frame.nodes.every((other) => other === node
    || node.away.includes(other.id) && other.away.includes(node.id));
  const lonely = place.walls.length ? [] : frame.nodes.filter(isAlone);
  for (const node of lonely) {
    const [x, y] = [place.x - place.ring, place.y[node.id]];
    cuts.push(tag('path', { d: `M${x - 4} ${y}H${x - 34}`, class: 'cut' })
      + word(x - 42, y + 6, 18, '✕', { class: 'mid', ...painted('err') }));
  }
  for (const node of frame.nodes.filter((one) => !lonely.includes(one))) {
    const side = place.sides.find((ids) => ids.includes(node.id));
    for (const other of node.away) {
      const isSame = side.includes(other) && place.y[other] !== undefined;
      const back = frame.nodes.find((one) => one.id === other);
      if (!isSame || lonely.includes(back)) continue;
      const isBothWays = back.away.includes(node.id);
      if (node.id > other && isBothWays) continue;
      const direction = place.y[other] > place.y[node.id] ? '↓' : '↑';
      const sign = isBothWays ? '✕' : `✕${direction}`;
      const way = { from: node.id, to: other };
      const [x, y] = pointOf(place, way, 0.5);
      cuts.push(tag('path', { d: pathOf(place, way, 1), class: 'cut' })
        + word(x, y + 6, 18, sign, { class: 'mid', ...painted('err') }));
    }
  }
  return cuts.join('');
}

function drawTimer(frame, node, time, { x, ring }, y) {
  if (node.timer === null) return '';
  const share = Math.max(0, Math.min(0.999, (node.timer - time) / frame.longestTimer));
  const turn = share * 2 * Math.PI;
  const end = `${x - ring * Math.sin(turn)} ${y - ring * Math.cos(turn)}`;
  const arc = `M${x} ${y - ring}A${ring} ${ring} 0 ${share > 0.5 ? 1 : 0} 0 ${end}`;
  return tag('circle', { cx: x, cy: y, r: ring, class: 'track' })
    + tag('path', { d: arc, class: share < 0.25 ? 'ring late' : 'ring' });
}

function drawLog(node, columns, left, line) {
  return node.entries.map((entry) => {
    const column = columns.places.get(entry.index);
    if (!column) return '';
    const [x, whole] = [left + column.x, columns.textOf(entry)];
    const room = Math.floor((column.width - 30) / 7.4);
    const text = whole.length > room + 1 ? `${whole.slice(0, room)}…` : whole;
    const term = tag('tspan', { 'font-size': text ? 11 : 13 }, `t${entry.term}`);
    const [right, top] = [x + column.width - 3, line.top + 1];
    const conflict = !entry.isInConflict ? '' : tag('circle', { cx: right, cy: top, r: 6.5, class: 'clash' })
      + word(right, top + 4, 11, '!', { class: 'mid clash' });
    return tag('g', { class: `entry ${entry.fill} ${termClass(entry.term)}` },
      tag('rect', { x, y: line.top, width: column.width, height: line.height, rx: 4 })
      + word(x + column.width / 2, line.letters, 13.5, `${term} ${escaped(text)}`, { class: 'mid' }))
      + conflict;
  }).join('');
}

function drawNode(frame, node, time, place, columns) {
  const { x, ring, hasLogs } = place;
  const y = place.y[node.id];
  const left = x + ring + 14;
  // In short rows, the log sits closer to the node's role.
  const isLow = place.row < 46;
  const line = isLow ? { top: y + 1, height: 18, letters: y + 14.5 }
    : { top: y + 2, height: 22, letters: y + 17.5 };
  const bold = node.tone ? { 'font-weight': 700, ...painted(NODE_TONES[node.tone]) } : {};
  const size = node.name.length > 3 ? 12 : 16;
  const term = tag('tspan', { 'font-weight': 400, dx: 8, ...painted('term') },
    escaped(say('term', { term: node.term })));
  const clients = node.clients && tag('tspan',
    { 'font-weight': 400, 'font-size': 12, dx: 8, ...painted('dim') }, escaped(node.clients));
  // If the disc is too small for the name, the name goes beside it.
  const isSmall = ring < 16;
  const name = isSmall ? `${tag('tspan', { 'font-weight': 700 }, escaped(node.name))} ` : '';
  const color = termClass(node.term);
  const hasLog = hasLogs && (node.last > 0 || node.card);
  // The tally and the refusals go below the role, or else after it, or else in a follower's place.
  const room = place.width - left - 2;
  const isBelow = node.ballots && !hasLog && place.row >= 34;
  const isAlone = node.ballots && !isBelow
    && (node.role.length + 8) * 8.5 + (node.ballots.length + node.clients.length) * 7 > room;
  const keepsRole = !isAlone || node.tone;
  const ballots = node.ballots && !(isAlone && keepsRole) ? tag('tspan', {
    class: 'ballots', 'font-weight': 600, ...painted(node.tone ? 'term' : 'err'),
    'font-size': Math.min(13, (room - (isAlone && isSmall ? 34 : 0)) / (node.ballots.length * 0.56)),
    ...(isBelow ? { x: left, y: line.letters - 3 } : { dx: isAlone ? 0 : 8 }),
  }, escaped(node.ballots)) : '';
  // The words are condensed until they fit. In a short row, the indexes are beside them.
  const taken = (isSmall ? 28 : 0) + (ballots && !isBelow ? node.ballots.length * 7.3 : 0)
    + (keepsRole ? (node.role.length + 8) * 8.5 + node.clients.length * 7 : 0);
  const indexesWidth = hasLogs && place.row < TALL_ROW ? 56 : 0;
  // Ballots that are alone already have a font size that fits.
  const scale = (room - indexesWidth) / (keepsRole ? taken : Math.min(room, taken));
  const fit = scale < 1 ? { transform: `matrix(${scale} 0 0 1 ${left * (1 - scale)} 0)` } : {};
  return tag('g', { class: `disc ${DISCS[node.tone] ?? node.tone} ${color}` },
    tag('circle', { cx: x, cy: y, r: ring - (isSmall ? 3 : 5) })
    + word(x, y + 5, size, isSmall ? '' : escaped(node.name), { class: 'mid', 'font-weight': 700 }))
    + drawTimer(frame, node, time, place, y)
    + (hasLogs ? drawIndexes(node, place, left, line) : '')
    + word(left, y + (!hasLog && !isBelow ? 5 : isLow ? -4 : -7), isLow ? 13.5 : 15,
      name + (keepsRole ? escaped(node.role) + term + clients : '') + (isBelow ? '' : ballots),
      { class: color, ...bold, ...fit })
    + (isBelow ? tag('text', { class: color }, ballots) : '')
    + (hasLogs ? drawRest(node, columns, left + columns.shift, line)
      + drawLog(node, columns, left + columns.shift, line)
      + drawStore(node, columns, place, left + columns.shift, line) : '');
}

// Room for a snapshot's label with its count of chunks, and for a node's data.
const CARD_WIDTH = 170;
const DATA_WIDTH = 150;
// A row this tall has a line below its log.
const TALL_ROW = 62;

// Draws what follows a log: the snapshot that is on its way and, in a short row, the data.
function drawStore(node, columns, place, left, line) {
  const last = columns.places.get(node.last);
  const start = left + (last ? last.x + last.width + GAP : node.last ? 0 : -columns.shift);
  const hasCard = node.card && (node.card.tone !== 'whole' || !node.gone);
  const x = Math.min(start, place.width - 2 - CARD_WIDTH);
  const end = hasCard ? x + CARD_WIDTH : left + columns.end;
  const hasData = node.data && place.row < TALL_ROW && end + node.data.length * 5.6 <= place.width;
  const values = hasData ? word(place.width - 2, line.letters, 11, escaped(node.data),
    { class: 'data', 'text-anchor': 'end' }) : '';
  return values + (hasCard ? drawCard(node.card, x, CARD_WIDTH, line) : '');
}

function drawCard({ label, tone, percent }, x, width, line) {
  const box = { x, y: line.top, height: line.height, rx: 4 };
  const size = Math.min(12, (width - 6) / (label.length * 0.56));
  return tag('g', { class: `card ${tone}` }, tag('rect', { ...box, width })
    + tag('rect', { ...box, width: width * percent / 100, class: 'received' })
    + word(x + width / 2, line.letters - 1, size, escaped(label), { class: 'mid' }));
}

// Draws the commit and applied indexes below the log or, in a short row, right of the role.
function drawIndexes(node, place, left, line) {
  const style = { class: 'indexes soft' };
  if (place.row >= TALL_ROW) {
    const y = line.top + line.height + 11;
    const start = left + node.indexes.length * 6 + 8;
    const size = Math.min(11, (place.width - start) / (node.data.length * 0.56));
    return word(left, y, 11, escaped(node.indexes), style)
      + (node.data ? word(start, y, size, escaped(node.data), { class: 'data' }) : '');
  }
  return node.indexes.split(', ').map((text, row) => word(
    place.width - 2, line.top - 11 + 9 * row, 9, escaped(text), { ...style, 'text-anchor': 'end' })).join('');
}

// Draws a block for the compacted entries, and an ellipsis for those that there is no room for.
function drawRest(node, columns, left, line) {
  const hidden = Math.min(node.last, columns.first - 1);
  const x = left - columns.shift;
  const more = hidden > node.gone;
  const dots = more ? word(left - 12, line.letters, 14, '…', { class: 'mid soft' }) : '';
  if (!node.gone) return dots;
  let width = columns.shift - GAP - (more ? 18 : 0);
  if (node.gone > hidden) {
    const [next, last] = [1, 0].map((later) => columns.places.get(node.gone + later));
    width += next ? next.x : last ? last.x + last.width + GAP : columns.end;
  }
  if (node.card?.tone === 'whole') return drawCard(node.card, x, width, line) + dots;
  const range = { index: node.gone };
  const text = width > 112 ? say('snapshot', range) : say('compactedShort', range);
  return tag('rect', { x, y: line.top, width, height: line.height, rx: 4, class: 'older' })
    + word(x + width / 2, line.letters, 12, escaped(text), { class: 'mid' }) + dots;
}

// How far a lost message travels: to the wall, or halfway.
function endOfLost(place, flight) {
  const [start, end] = [place.y[flight.from], place.y[flight.to]];
  const wall = place.walls.find(({ y }) => (y - start) * (y - end) < 0);
  if (!wall) return 0.5;
  let part = 0;
  while ((pointOf(place, flight, part)[1] - wall.y) * (start - wall.y) > 0) part += 0.02;
  return part;
}

// The longest form of a message's label that fits, and its font size. A request keeps its name, and
// a reply its answer.
function labelOf({ word: whole, kind }, room) {
  const brief = whole.split(' ').at(kind === 'yes' || kind === 'no' ? -1 : 0);
  const sizeOf = (text) => Math.min(13, (room - 12) / (text.length * 0.65));
  return sizeOf(whole) >= 11 ? [whole, sizeOf(whole)] : [brief, sizeOf(brief)];
}

// When two messages overlap, the next to arrive keeps its label, or else the last that has arrived.
function drawFlights(place, flights, time) {
  const taken = [];
  const lines = [];
  const words = [];
  const room = place.x - place.ring - 4;
  const byNews = (a, b) => (a.end <= time) - (b.end <= time)
    || Math.abs(a.end - time) - Math.abs(b.end - time);
  for (const flight of [...flights].sort(byNews)) {
    if (place.y[flight.from] === undefined || place.y[flight.to] === undefined) continue;
    const part = Math.min(1, (time - flight.sent) / Math.max(0.001, flight.end - flight.sent));
    const reach = flight.isLost ? part * endOfLost(place, flight) : part;
    const isEnding = flight.isLost && !flight.isUnderWay && part > 0.6;
    const tone = MESSAGE_TONES[isEnding ? 'no' : flight.kind] ?? termClass(flight.term).replace('-', '');
    const paint = `var(--${tone})`;
    const [x, y] = pointOf(place, flight, reach);
    lines.push(tag('path', {
      d: pathOf(place, flight, reach), class: 'flight', stroke: paint,
      'stroke-width': flight.word ? 2 : 1 }));
    if (flight.word && !isEnding) lines.push(drawAhead(place, flight, reach, tone));
    const [text, size] = isEnding ? ['✕', 13] : labelOf(flight, room);
    const wide = text.length * 0.65 * size + 12;
    const middle = Math.max(wide / 2, Math.min(x, room - wide / 2));
    const isHidden = taken.some(([left, top, width]) => Math.abs(left - middle) < (width + wide) / 2
      && Math.abs(top - y) < 22);
    const clickable = { 'data-flight': flights.indexOf(flight) };
    if (!text || isHidden || size < 9) {
      const halo = tag('circle', { cx: x, cy: y, r: 14, fill: 'transparent' });
      lines.push(tag('g', clickable, halo + tag('circle', { cx: x, cy: y, r: 4, fill: paint })));
      continue;
    }
    taken.push([middle, y, wide]);
    words.push(tag('g', clickable, tag('rect', {
      x: middle - wide / 2, y: y - 11, width: wide, height: 22, rx: 11, class: 'pill', stroke: paint })
      + word(middle, y + 4.5, size, escaped(text), {
        class: 'mid', 'font-weight': 600, ...painted(tone) })));
  }
  return lines.join('') + words.join('');
}

function pictureOf(frame, flights, time, place) {
  const left = place.x + place.ring + 14;
  const whole = place.width - left - 2;
  const hasDataColumn = place.row < TALL_ROW && whole > 2 * DATA_WIDTH
    && frame.nodes.some((node) => node.data)
    // The commands in the cells come first.
    && columnsOf(frame, whole - 2 * DATA_WIDTH).textOf === columnsOf(frame, whole).textOf;
  const room = whole - (hasDataColumn ? DATA_WIDTH : 0);
  let columns = place.hasLogs ? columnsOf(frame, room) : { places: [] };
  // Reserve space for the entries before the first column, and more if there are no columns.
  // The block gives up its long label before the cells give up their commands.
  const hasRoom = room > 280 && columnsOf(frame, room - 140).textOf === columnsOf(frame, room - 70).textOf;
  const block = hasRoom || (room > 280 && frame.nodes.some((node) => node.card)) ? 140 : 70;
  const before = frame.nodes.some((node) => node.gone) ? block : 24;
  const shift = columns.first === Infinity ? 140 : columns.first > 1 ? before : 0;
  if (shift) columns = columnsOf(frame, room - shift);
  columns.shift = shift;
  const numbers = [...columns.places].map(([index, { x, width }]) => word(
    left + shift + x + width / 2, 9, 12, index, { class: 'mid soft' })).join('');
  const heading = numbers && word(
    left - 4, 9, 12, escaped(say('entry')), { 'text-anchor': 'end', class: 'soft' });
  const nodes = frame.nodes.map((node) => {
    const drawn = drawNode(frame, node, time, place, columns);
    return frame.other?.nodes.some((twin) => isTwin(node, twin)) ? tag('g', { class: 'same' }, drawn) : drawn;
  }).join('');
  return tag('svg', { viewBox: `0 0 ${place.width} ${place.height}`, height: place.height },
    drawWalls(frame, place) + drawCuts(frame, place) + heading + numbers + nodes
    + drawFlights(place, flights, time));
}

function isTwin(one, other) {
  const key = ({ id, role, term, entries }) => JSON.stringify([id, role, term, entries]);
  return key(one) === key(other);
}

// Two branches, each below its name. No messages are drawn, so the nodes are at the left edge.
function comparisonOf(sides, width, row) {
  const figures = sides.map(({ name, frame: own, time }, side) => {
    // Beside another frame, the rows keep their order, and nodes that don't differ are gray.
    const frame = { ...own, other: sides[1 - side].frame };
    const place = layoutOf(frame, (width - 16) / 2, row);
    // On a phone the drawing shrinks as a whole.
    place.width = Math.max(place.width, 230);
    place.x = place.ring + (frame.nodes.some((node) => node.away.length) ? 50 : 4);
    return tag('div', {}, tag('b', {}, escaped(name)) + pictureOf(frame, [], time, place));
  });
  return tag('div', { class: 'sides' }, figures.join(''));
}
