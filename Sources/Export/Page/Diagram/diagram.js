// Draws a scene into an element, as large as it fits. The logs are a layer of their own, so that
// long ones scroll while the nodes stay in place. Too many rows scroll as a whole.

// At the last of these, the smallest text still has more than 10 pixels.
const ZOOMS = [1.5, 1.35, 1.2, 1.1, 1, 0.92, 0.85];
// A diagram is enlarged only as long as it stays this wide in its own units. A page with a focus
// has less to show.
const ROOMY = { focused: WIDE, whole: 780 };

/**
 * A node's name, inside the ring of its election timer.
 * @param {SceneNode} node
 * @param {Point} center
 * @param {number} radius
 * @param {number} time
 */
function drawDisc(node, { x, y }, radius, time) {
  const circle = { cx: x, cy: y, r: radius };
  const parts = [tag('circle', { ...circle, r: radius - ROW_GAP, class: 'face' })];
  if (hasNameInDisc(node)) parts.push(drawText(node.name, x, y, LARGE, { class: 'mid bold' }));
  if (node.timer) {
    const left = clamped((node.timer.endsAt - time) / node.timer.longest, 0, 1);
    parts.push(tag('circle', { ...circle, class: 'track' }), tag('circle', {
      ...circle, class: node.timer.isFirst ? 'ring first' : 'ring', pathLength: 100,
      'stroke-dasharray': `${100 * left} 100`, transform: `rotate(-90 ${x} ${y})`,
    }));
  }
  const fill = node.recedes ? undefined : node.fill;
  const color = (fill && node.color) ?? 'dim';
  return tag('g', { class: classes('disc', node.role, fill, colorClass(color)) }, ...parts);
}

/**
 * @param {Layout} layout
 * @param {Row} row
 * @param {number} time
 */
function drawRow(layout, row, time) {
  const { node, y, height } = row;
  const tops = layout.topsOf(row);
  const center = { x: layout.discWidth / 2, y: y + height / 2 };
  const names = classes('node', node.recedes && 'recedes', node.isViolator && 'violator',
    node.role === 'down' && 'crashed', node.role === 'leader' && node.fill === 'bright' && 'leads');
  return tag('g', { class: names, 'data-node': node.id },
    tag('rect', { x: 1, y, width: layout.width - 2, height, rx: 2 * PADDING, class: 'band' }),
    drawDisc(node, center, center.x - PADDING, time),
    row.summary.draw(layout.discWidth, tops.summary),
    row.notes.draw(layout.logs.x, tops.notes));
}

/**
 * @param {Layout} layout
 * @param {number} y
 */
function drawWall({ wall, width }, y) {
  const start = Math.max(...wall.placed.map(({ box }) => box.width)) + LABEL_GAP;
  return wall.draw(PADDING, y) + tag('path', { d: `M${start} ${y + LINE / 2}H${width}`, class: 'wall' });
}

class Diagram {
  /**
   * @param {HTMLElement} sheet Gets the drawing.
   * @param {HTMLElement} frame Has the room for it, and scrolls if that is too little.
   */
  constructor(sheet, frame) {
    this.frame = frame;
    this.nodes = document.createElement('div');
    this.logs = document.createElement('div');
    this.nodes.className = 'diagram nodes';
    this.logs.className = 'diagram logs';
    // The drawing is hidden from screen readers, so a scroll bar must not make it a tab stop.
    this.logs.tabIndex = -1;
    sheet.replaceChildren(this.nodes, this.logs);
    this.zoom = ZOOMS[0];
    this.isFlat = false;
    this.size = '';
    /** @type {Layout | null} */
    this.layout = null;
    // Where the logs were last scrolled to, and how wide they were.
    this.subject = '';
  }

  /** Until this is called, the diagram only ever shrinks, so that an animation doesn't pulse. */
  reset() { this.size = ''; }

  /**
   * @param {Scene} scene
   * @param {Legend} legend
   * @param {number} time It moves the messages on from where the scene has them.
   * @param {number} timerTime The same for the timers.
   */
  show(scene, legend, time = scene.time, timerTime = time) {
    const size = `${this.frame.offsetWidth} ${this.frame.offsetHeight}`;
    const isFresh = size !== this.size;
    this.size = size;
    if (isFresh) {
      this.zoom = Math.max(1, this.frame.clientWidth / (scene.isFocused ? ROOMY.focused : ROOMY.whole));
      this.isFlat = false;
      this.subject = '';
    }
    if (isFresh || this.layout?.scene !== scene) {
      this.layout = this.fit(scene, legend);
      this.drawLogs(this.layout);
    }
    this.drawNodes(this.layout, legend, time, timerTime);
    if (isFresh) this.revealRows(this.layout);
  }

  /**
   * @param {Scene} scene
   * @param {Legend} legend
   */
  fit(scene, legend) {
    // A frame's height is rounded, and a fraction too much would bring a scroll bar.
    const [width, height] = [this.frame.clientWidth, this.frame.clientHeight - 1];
    /** @param {number} zoom */
    const fits = (zoom) => {
      const { height: needed, grid, logs, ballots } = new Layout(scene, legend, width / zoom);
      if (needed * zoom > height) return false;
      // Commands and columns of ballots are worth more than large letters.
      if (zoom > 1) return grid.cells === 'inline' && ballots.length === scene.campaigns.length;
      return grid.width <= logs.width && grid.columns.length === scene.columns.length;
    };
    this.zoom = ZOOMS.find((zoom) => zoom <= this.zoom && fits(zoom)) ?? ZOOMS[ZOOMS.length - 1];
    const usual = new Layout(scene, legend, width / this.zoom);
    // On a phone, a page must show all the nodes that its caption is about.
    const mayBeFlat = scene.isFocused ? !usual.isWide : usual.width >= ROOMY.whole;
    this.isFlat ||= mayBeFlat && usual.height * this.zoom > height;
    const layout = this.isFlat ? new Layout(scene, legend, usual.width, true) : usual;
    layout.stretch(height / this.zoom);
    return layout;
  }

  /**
   * @param {number} width
   * @param {number} height
   * @param {string[]} parts
   */
  svg(width, height, parts) {
    const size = { width: width * this.zoom, height: height * this.zoom };
    return tag('svg', { viewBox: `0 0 ${width} ${height}`, ...size }, ...parts);
  }

  /**
   * @param {Layout} layout
   * @param {Legend} legend
   * @param {number} time
   * @param {number} timerTime
   */
  drawNodes(layout, legend, time, timerTime) {
    const { logs, headingHeight, footnote, height } = layout;
    const title = drawText(fitting([legend.index, ''], logs.x - PADDING), logs.x - PADDING,
      headingHeight - LINE / 2, SMALL, { 'text-anchor': 'end', ...colored('dim') });
    this.nodes.innerHTML = this.svg(layout.width, height, [
      layout.grid.columns.length ? title : '',
      ...layout.rows.map((row) => drawRow(layout, row, timerTime)),
      ...layout.walls.map((y) => drawWall(layout, y)),
      ...layout.ballots.map((column) => column.draw(layout, time)),
      drawWires(layout, time),
      footnote.draw(0, height - footnote.height),
    ]);
  }

  /** @param {Layout} layout */
  drawLogs(layout) {
    const { grid, logs, rows } = layout;
    const bottom = layout.height - layout.footnote.height;
    const { scrollLeft } = this.logs;
    this.logs.style.left = `${logs.x * this.zoom}px`;
    this.logs.style.width = `${logs.width * this.zoom}px`;
    this.logs.innerHTML = this.svg(grid.width, bottom, [
      grid.drawHeadings(layout.headingHeight - LINE / 2, bottom),
      ...rows.map((row) => grid.drawLog(row.node, layout.topsOf(row).log)),
    ]);
    // The reader's own scrolling lasts until there is something new to see.
    const start = ((grid.subject?.x ?? 0) - NARROWEST_CELL) * this.zoom;
    const subject = `${start} ${logs.width}`;
    this.logs.scrollLeft = subject === this.subject ? scrollLeft : start;
    this.subject = subject;
  }

  /**
   * Scrolls just far enough to show the emphasized rows, and never past the first of them.
   * @param {Layout} layout
   */
  revealRows({ rows }) {
    const emphasized = rows.filter(({ node }) => !node.recedes);
    const [first, last] = [emphasized[0], emphasized.at(-1)];
    if (!last || first === rows[0]) {
      this.frame.scrollTop = 0;
      return;
    }
    const toLast = (last.y + last.height) * this.zoom - this.frame.clientHeight;
    this.frame.scrollTop = Math.min(first.y * this.zoom, toLast);
  }

  /**
   * The center and the diameter of a node's disc, in pixels.
   * @param {number} id
   */
  discOf(id) {
    const layout = /** @type {Layout} */ (this.layout);
    const { y, height } = layout.rowOf(id);
    const size = Math.min(height, layout.discWidth - PADDING) * this.zoom;
    return { x: layout.discWidth / 2 * this.zoom, y: (y + height / 2) * this.zoom, size };
  }
}
