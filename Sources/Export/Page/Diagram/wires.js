// Draws messages and cut links. A wire leaves one row, runs along a trunk at the right, and enters
// the other row. Its arrowhead is at the receiver, and a dot shows how far the message has come.

/** @typedef {{x: number, y: number}} Point */

// The height of a wire with the label above it.
const LANE = 22;
// Each leader has a trunk of its own. More than this many have to share them.
const TRUNKS = 3;
const TRUNK_GAP = 6;
const TRUNKS_WIDTH = TRUNKS * TRUNK_GAP;
const ARROW_LENGTH = 9;
const DOT_RADIUS = 4;

/** @param {Wire} wire The end that doesn't have its label. */
const hubOf = (wire) => (wire.row === wire.to ? wire.from : wire.to);

/** @param {Wire} wire */
const isCut = ({ state }) => state === 'cut' || state === 'cutOneWay';

/**
 * @param {Point[]} points
 * @param {number} share Of the length of the path through them.
 * @returns {Point}
 */
function pointAlong(points, share) {
  const lengths = points.slice(1).map(
    ({ x, y }, place) => Math.hypot(x - points[place].x, y - points[place].y));
  let rest = sum(lengths) * share;
  for (const [place, length] of lengths.entries()) {
    if (rest < length) {
      const [start, end, part] = [points[place], points[place + 1], rest / length];
      return { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part };
    }
    rest -= length;
  }
  return points[points.length - 1];
}

/** @param {Point} tip */
const drawArrowhead = ({ x, y }) => tag(
  'path', { d: `M${x} ${y}l${ARROW_LENGTH} ${-ARROW_LENGTH / 2}v${ARROW_LENGTH}z` });

/** @param {Point} center */
const drawCross = ({ x, y }) => tag(
  'path', { d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`, class: 'line cross' });

/**
 * @param {Wire} wire
 * @param {{hub: Point, row: Point, trunk: number}} route Its two ends, and the x of its trunk.
 * @param {number} time
 */
function drawWire(wire, { hub, row, trunk }, time) {
  const corner = { x: trunk, y: row.y };
  const points = [hub, { x: trunk, y: hub.y }, corner, row];
  if (wire.row === wire.from) points.reverse();
  const parts = [
    tag('polyline', { points: points.map(({ x, y }) => `${x},${y}`).join(' '), class: 'line' }),
    drawArrowhead(points[points.length - 1]),
  ];
  if (wire.state === 'cut') parts.push(drawArrowhead(points[0]));
  if (wire.number === undefined) {
    parts.push(drawCross(corner));
  } else {
    const share = wire.state === 'held' ? 0.5 : clamped((time - wire.sentAt) / wire.duration, 0, 1);
    const { x, y } = pointAlong(points, share);
    parts.push(tag('circle', { cx: x, cy: y, r: DOT_RADIUS }));
  }
  return tag('g', { class: `wire ${wire.state}`, ...colored(wire.color) }, ...parts);
}

/**
 * A row's wires, the most important first.
 * @param {Scene} scene
 * @param {number} id
 */
function wiresAt({ wires }, id) {
  const own = wires.filter(({ row }) => row === id);
  return [...own.filter((wire) => !wire.isRoutine), ...own.filter((wire) => wire.isRoutine)];
}

/**
 * The labels of a row's wires, for a layout that has no room for them on the wires.
 * @param {Scene} scene
 * @param {number} id
 * @returns {Label[]}
 */
function wireNotes(scene, id) {
  // Heartbeats would make the lines jump, unless the picture stands still for them.
  return wiresAt(scene, id).filter((wire) => scene.isFocused || !wire.isRoutine).map((wire) => {
    const sign = isCut(wire) ? '✕' : `${scene.nodes[wire.from - 1].name} → ${scene.nodes[wire.to - 1].name}`;
    return { text: `${sign} ${wire.labels[0]}`, color: wire.color };
  });
}

/**
 * @param {Layout} layout
 * @param {number} time
 */
function drawWires(layout, time) {
  const { scene, wires: { x, width } } = layout;
  // A cut link gets a trunk of its own, so that no message seems to travel on it.
  /** @param {Wire} wire */
  const ownerOf = (wire) => `${hubOf(wire)} ${isCut(wire)}`;
  const owners = [...new Set(scene.wires.map(ownerOf))];
  return layout.rows.flatMap((row) => {
    const wires = wiresAt(scene, row.node.id).filter(
      (wire) => wire.state !== 'flying' || time <= Math.max(scene.time, wire.sentAt + wire.duration));
    const shown = wires.slice(0, Math.floor(row.height / LANE));
    const top = row.y + (row.height - shown.length * LANE) / 2;
    return shown.map((wire, lane) => {
      const offset = (owners.indexOf(ownerOf(wire)) % TRUNKS) * TRUNK_GAP;
      const hub = layout.rowOf(hubOf(wire));
      // In a row with labels of its own, the wire ends beside them.
      const isCrowded = layout.isWide && wiresAt(scene, hub.node.id).length > 0;
      const y = top + lane * LANE;
      const route = {
        hub: {
          x: isCrowded ? x + width - TRUNKS_WIDTH - ARROW_LENGTH : x,
          y: hub.y + hub.height / 2 + 2 * offset,
        },
        row: { x, y: y + LINE + 1 },
        trunk: x + width - TRUNK_GAP - offset,
      };
      const hidden = lane === shown.length - 1 ? wires.length - shown.length : 0;
      const label = layout.isWide ? drawWireLabel(wire, hidden, { x, y, width, height: LINE }) : '';
      return drawWire(wire, route, time) + label;
    });
  }).join('');
}

/**
 * @param {Wire} wire
 * @param {number} hidden How many more wires its row has no room for.
 * @param {Box} lane
 */
function drawWireLabel(wire, hidden, lane) {
  const box = { ...lane, x: lane.x + ARROW_LENGTH, width: lane.width - ARROW_LENGTH - TRUNKS_WIDTH };
  const text = fitting(wire.labels.map((form) => (hidden ? `${form} +${hidden}` : form)), box.width);
  return drawLabel({ text, color: wire.color }, box);
}
