// Lines, blocks and braille have to fill their cell in any font, so the program gives their paths.

/**
 * @typedef {{width: number, height: number}} CellSize In device pixels.
 * @typedef {object} GlyphShape
 * @property {'line' | 'dots' | 'area' | 'solid'} kind
 * @property {number} amount A stroke's width, or a fill's opacity in percent.
 * @property {string} path In SVG's notation, for a cell of the size `SHAPE_CELL`.
 */

const SHAPE_CELL = { width: 12, height: 26 };
// Arrows; lines, blocks and geometric shapes; braille.
const SHAPED_CHARACTERS = [[0x2190, 0x2199], [0x2500, 0x25FF], [0x2800, 0x28FF]].flatMap(
  ([first, last]) => Array.from({ length: last - first + 1 }, (_, offset) => first + offset));

/**
 * Scales a path of straight lines, and moves its edges onto whole pixels, which keeps them sharp.
 * @param {string} path
 * @param {CellSize} cell
 * @param {number} lineWidth In pixels; 0 for a fill.
 */
function snappedPath(path, cell, lineWidth) {
  /** @type {(value: string, side: 'width' | 'height') => number} */
  const snap = (value, side) => {
    const scaled = Number(value) * cell[side] / SHAPE_CELL[side];
    const isAtBorder = scaled === 0 || scaled === cell[side];
    return isAtBorder ? scaled : Math.round(scaled - lineWidth / 2) + lineWidth / 2;
  };
  return new Path2D(path.replace(/([MLHV])(-?\d+)(?: (-?\d+))?/g, (_, command, first, second) => {
    const start = command + snap(first, command === 'V' ? 'height' : 'width');
    return second ? `${start} ${snap(second, 'height')}` : start;
  }));
}

/**
 * @param {GlyphShape} shape
 * @param {CellSize} cell
 * @returns {(pen: CanvasRenderingContext2D) => void} Draws it in a cell at the origin.
 */
function glyphPainter({ kind, amount, path }, cell) {
  const [across, down] = [cell.width / SHAPE_CELL.width, cell.height / SHAPE_CELL.height];
  const isStroke = kind === 'line' || kind === 'dots';
  const lineWidth = isStroke ? Math.max(1, Math.round(amount * across)) : 0;
  const isRound = kind === 'dots' || path.includes('a');
  const outline = isRound ? new Path2D() : snappedPath(path, cell, lineWidth);
  // A dot is a stroke of no length, which a canvas would drop.
  if (isRound) outline.addPath(new Path2D(path.replaceAll('h0', 'h.01')), { a: across, d: down });
  return (pen) => {
    if (isStroke) {
      pen.lineWidth = lineWidth;
      pen.lineCap = kind === 'dots' ? 'round' : 'butt';
      pen.stroke(outline);
    } else {
      pen.globalAlpha = amount / 100;
      pen.fill(outline);
    }
  };
}
