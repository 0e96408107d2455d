// Draws the program's frames on a canvas, in cells of whole device pixels.

/**
 * @typedef {object} Frame
 * @property {Uint32Array} cells Four numbers for each: its code point, its two colors, and its flags.
 * @property {number} columns
 * @property {number} rows
 * @property {number} cursor The index of its cell, or -1.
 * @property {string} paper The color behind the outlines.
 * @property {string[]} outlines SVG elements, which lie behind the cells.
 * @property {Record<number, string>} [clusters] The text of each cell that has combining marks.
 * @typedef {{frame: Frame} | {pause: number}} ScreenOutput A pause delays the frames that follow.
 */

const CELL_FLAGS = { bold: 1, dim: 2, underlined: 4, italic: 16, clear: 64, replaced: 128, widthShift: 8 };
const CELL_FONT = 'ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", "Liberation Mono", monospace';
// In CSS pixels. Cells shrink below their usual width only to fit `LEAST_GRID`.
// With a mouse, a small window is mostly one that is zoomed in, so its letters must stay large.
const CELL_WIDTHS = { usual: 9, leastWithMouse: 7.5, least: 4 };
const LEAST_GRID = { columns: 60, rows: 24 };
// The program can't show a cluster in less. Such a screen scrolls in a window that is too small for it.
const SMALLEST_GRID = { columns: 60, rows: 20 };
// Bounds the cost of a frame in a window that is zoomed far out.
const LARGEST_GRID = { columns: 400, rows: 150 };
// As shares of a cell's width and of its height.
const CELL_FONT_SIZE = 1 / 0.602;
const CELL_BASELINE = 0.74;

/** @param {number} color */
const cssColor = (color) => `#${color.toString(16).padStart(6, '0')}`;

/** Whether a cell needs no drawing on an empty canvas. @type {(character: number, flags: number) => boolean} */
function isTransparent(character, flags) {
  const isBlank = character === 0x20 && !(flags & CELL_FLAGS.underlined);
  return isBlank && Boolean(flags & CELL_FLAGS.clear);
}

class ScreenCanvas {
  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    this.pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    this.outlines = $('outlines');
    this.outlines.style.fontFamily = CELL_FONT;
    /** @type {CellSize} */
    this.cell = SHAPE_CELL;
    /** @type {Map<number, GlyphShape>} */
    this.shapes = new Map();
    /** @type {Map<number, ReturnType<typeof glyphPainter>>} For the current size of a cell. */
    this.painters = new Map();
    /** @type {Frame | null} */
    this.shown = null;
    /** @type {ScreenOutput[]} What waits for the end of a pause. */
    this.delayed = [];
    this.pauseTimer = 0;
    this.isTooLarge = false;
    // A reset of the graphics driver erases the canvas.
    canvas.addEventListener('contextrestored', () => this.repaint());
  }

  /** @param {Program} program */
  async learnShapes(program) {
    if (this.shapes.size) return;
    const replies = await program.ask(SHAPED_CHARACTERS.map((character) => ['shape', character]));
    /** @type {GlyphShape[]} */ (replies ?? []).forEach((shape, place) => {
      if (shape.path) this.shapes.set(SHAPED_CHARACTERS[place], shape);
    });
  }

  /**
   * Fills a room with cells, and returns how many fit.
   * @param {{width: number, height: number}} room In CSS pixels.
   */
  fit(room) {
    const ratio = window.devicePixelRatio;
    const slenderness = SHAPE_CELL.height / SHAPE_CELL.width;
    const fitting = Math.min(room.width / LEAST_GRID.columns, room.height / LEAST_GRID.rows / slenderness);
    const least = hasTouchScreen() ? CELL_WIDTHS.least : CELL_WIDTHS.leastWithMouse * ratio;
    const width = Math.floor(Math.max(least, Math.min(CELL_WIDTHS.usual, fitting) * ratio));
    const height = Math.floor(width * slenderness);
    const fits = { columns: Math.floor(room.width * ratio / width), rows: Math.floor(room.height * ratio / height) };
    const columns = Math.max(SMALLEST_GRID.columns, Math.min(LARGEST_GRID.columns, fits.columns));
    const rows = Math.max(SMALLEST_GRID.rows, Math.min(LARGEST_GRID.rows, fits.rows));
    this.isTooLarge = columns > fits.columns || rows > fits.rows;
    $('terminal').classList.toggle('too-large', this.isTooLarge);
    for (const { style } of [this.canvas, this.outlines]) {
      style.width = `${columns * width / ratio}px`;
      style.height = `${rows * height / ratio}px`;
    }
    this.outlines.setAttribute('viewBox', `0 0 ${columns * SHAPE_CELL.width} ${rows * SHAPE_CELL.height}`);
    const hasThatSize = this.canvas.width === columns * width && this.canvas.height === rows * height;
    if (hasThatSize && this.cell.width === width) return { columns, rows };
    this.cell = { width, height };
    this.canvas.width = columns * width;
    this.canvas.height = rows * height;
    this.painters.clear();
    // Resizing has erased the canvas, and the next frame may be a long command away.
    this.repaint();
    return { columns, rows };
  }

  repaint() { if (this.shown) this.paint(this.shown, null); }

  /** The column and row of a point. @param {MouseEvent} event */
  cellAt({ clientX, clientY }) {
    const { left, top } = this.canvas.getBoundingClientRect();
    const ratio = window.devicePixelRatio;
    return [(clientX - left) * ratio / this.cell.width, (clientY - top) * ratio / this.cell.height]
      .map(Math.floor);
  }

  /** In the window, in CSS pixels. @type {(column: number, row: number) => {x: number, y: number}} */
  centerOf(column, row) {
    const { left, top } = this.canvas.getBoundingClientRect();
    const ratio = window.devicePixelRatio;
    return { x: left + (column + 0.5) * this.cell.width / ratio, y: top + (row + 0.5) * this.cell.height / ratio };
  }

  /** Where typed text appears, in CSS pixels. */
  get cursorPlace() {
    const { cursor = 0, columns = 1 } = this.shown ?? {};
    const [x, y] = this.originOf(Math.max(0, cursor), columns);
    return { left: x / window.devicePixelRatio, top: y / window.devicePixelRatio };
  }

  /** @param {ScreenOutput} output */
  show(output) {
    if (this.pauseTimer) this.delayed.push(output);
    else if ('frame' in output) this.paint(output.frame, this.shown);
    else this.pauseTimer = setTimeout(() => this.endPause(), output.pause);
  }

  /** @param {Frame['clusters']} clusters They arrive after their frame, which is the last one. */
  addClusters(clusters = {}) {
    const waiting = this.delayed.findLast((output) => 'frame' in output);
    const frame = waiting?.frame ?? this.shown;
    if (frame && Object.keys(clusters).length) this.show({ frame: { ...frame, clusters } });
  }

  endPause() {
    clearTimeout(this.pauseTimer);
    this.pauseTimer = 0;
    for (const output of this.delayed.splice(0)) this.show(output);
  }

  skipAnimation() {
    this.delayed = this.delayed.filter((output) => 'frame' in output).slice(-1);
    this.endPause();
  }

  clear() {
    this.skipAnimation();
    this.shown = null;
    this.outlines.replaceChildren();
    this.pen.clearRect(0, 0, this.canvas.width, this.canvas.height);
  }

  /**
   * @param {Frame} frame
   * @param {Frame | null} previous Only the cells that differ from it are drawn.
   */
  paint(frame, previous) {
    const { cells, columns, rows, cursor, clusters } = frame;
    const old = previous?.columns === columns && previous.rows === rows ? previous : null;
    if (!old) this.pen.clearRect(0, 0, this.canvas.width, this.canvas.height);
    for (let index = 0, at = 0; at < cells.length; index++, at += 4) {
      // Most cells of a frame show nothing but the outlines behind them.
      if (!old && index !== cursor && !clusters?.[index] && isTransparent(cells[at], cells[at + 3])) continue;
      const hasSameText = old?.cells[at] === cells[at] && old.cells[at + 3] === cells[at + 3];
      const isSame = hasSameText && old.cells[at + 1] === cells[at + 1] && old.cells[at + 2] === cells[at + 2];
      const cluster = clusters?.[index];
      if (isSame && cluster === old.clusters?.[index] && index !== cursor && index !== old.cursor) continue;
      this.paintCell(cells.subarray(at, at + 4), this.originOf(index, columns), index === cursor, cluster);
    }
    this.paintOutlines(frame, previous?.outlines ?? []);
    this.shown = frame;
  }

  /** Replaces only those that have changed. @type {(frame: Frame, old: string[]) => void} */
  paintOutlines({ outlines, paper }, old) {
    const { children, style } = this.outlines;
    style.background = paper;
    while (children.length > outlines.length) children[children.length - 1].remove();
    outlines.forEach((outline, place) => {
      if (place >= children.length) this.outlines.insertAdjacentHTML('beforeend', outline);
      else if (outline !== old[place]) children[place].outerHTML = outline;
    });
  }

  /** @type {(index: number, columns: number) => number[]} */
  originOf(index, columns) {
    return [(index % columns) * this.cell.width, Math.floor(index / columns) * this.cell.height];
  }

  /** @type {(cell: Uint32Array, origin: number[], hasCursor: boolean, cluster?: string) => void} */
  paintCell([character, ink, ground, flags], [x, y], hasCursor, cluster) {
    const { pen, cell: { height } } = this;
    // The second half of a wide character has no width.
    const width = this.cell.width * (flags >> CELL_FLAGS.widthShift);
    pen.fillStyle = cssColor(ground);
    if (flags & CELL_FLAGS.clear) pen.clearRect(x, y, width, height);
    else pen.fillRect(x, y, width, height);
    const isBlank = character === 0x20 && !hasCursor && !(flags & CELL_FLAGS.underlined);
    if (isBlank || !width || flags & CELL_FLAGS.replaced) return;
    pen.save();
    pen.translate(x, y);
    // What a letter draws outside its cell would stay when the cell changes.
    pen.beginPath();
    pen.rect(0, 0, width, height);
    pen.clip();
    pen.fillStyle = pen.strokeStyle = cssColor(ink);
    const hairline = Math.ceil(this.cell.width / CELL_WIDTHS.usual);
    if (hasCursor) pen.fillRect(0, 0, 2 * hairline, height);
    if (flags & CELL_FLAGS.dim) pen.globalAlpha = 0.7;
    if (flags & CELL_FLAGS.underlined) pen.fillRect(0, height - 2 * hairline, width, hairline);
    this.paintCharacter(character, flags, width, cluster);
    pen.restore();
  }

  /** @type {(character: number, flags: number, width: number, cluster?: string) => void} */
  paintCharacter(character, flags, width, cluster) {
    const { pen, cell, painters } = this;
    const shape = this.shapes.get(character);
    if (shape) {
      if (!painters.has(character)) painters.set(character, glyphPainter(shape, cell));
      painters.get(character)?.(pen);
      return;
    }
    const slant = flags & CELL_FLAGS.italic ? 'italic' : 'normal';
    const weight = flags & CELL_FLAGS.bold ? 'bold' : 'normal';
    pen.font = `${slant} ${weight} ${cell.width * CELL_FONT_SIZE}px ${CELL_FONT}`;
    pen.fillText(cluster ?? String.fromCodePoint(character), 0, Math.round(cell.height * CELL_BASELINE), width);
  }
}
