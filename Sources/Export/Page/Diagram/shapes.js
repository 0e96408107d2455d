// SVG elements as text, and labels that are measured and wrapped. No text is ever squeezed.

/** @typedef {Record<string, string | number | undefined>} Attributes */
/** @typedef {{x: number, y: number, width: number, height: number}} Box */

// Font sizes, and the height of a line of labels.
const SMALL = 12;
const LARGE = 14;
const LINE = 17;
// From the middle of a line down to its baseline, as a share of the font size.
const BASELINE = 0.35;
const LABEL_GAP = 10;
const PADDING = 4;
const TERM_COLORS = 8;

/** @param {number} term Terms take their colors in turn, and term 0 is gray. */
const termColor = (term) => (term > 0 ? `term${((term - 1) % TERM_COLORS) + 1}` : 'dim');

/**
 * The class that sets `--own` to a color, and `--solid` and `--bright` to its fills.
 * @param {string} color
 */
const colorClass = (color) => `color-${color}`;

/** @param {string} text */
const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** @param {(string | false | undefined)[]} names */
const classes = (...names) => names.filter(Boolean).join(' ');

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

/** @type {(value: number, least: number, most: number) => number} */
const clamped = (value, least, most) => Math.max(least, Math.min(most, value));

/** @type {(name: string, attributes: Attributes, ...content: string[]) => string} */
function tag(name, attributes, ...content) {
  const written = Object.entries(attributes).filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${value}"`);
  return `<${name}${written.join('')}>${content.join('')}</${name}>`;
}

/** @param {string} [color] */
const colored = (color = 'text') => ({ style: `color:var(--${color})` });

/**
 * `y` is the middle of the line.
 * @type {(text: string, x: number, y: number, size: number, more?: Attributes) => string}
 */
function drawText(text, x, y, size, more = {}) {
  return tag('text', { x, y: y + size * BASELINE, 'font-size': size, ...more }, escaped(text));
}

const ruler = /** @type {CanvasRenderingContext2D} */ (
  document.createElement('canvas').getContext('2d'));
// The same as in diagram.css.
const FONT_FAMILY = 'system-ui, sans-serif';

/** @type {Map<string, number>} An animation is laid out for every frame, with mostly the same texts. */
const knownWidths = new Map();

/** @param {string} text */
function widthOf(text, size = SMALL, isBold = false) {
  const font = `${isBold ? 'bold ' : ''}${size}px `;
  let width = knownWidths.get(font + text);
  if (width === undefined) {
    ruler.font = font + FONT_FAMILY;
    width = Math.ceil(ruler.measureText(text).width);
    knownWidths.set(font + text, width);
  }
  return width;
}

/**
 * The first form that fits, or else the start of the last one.
 * @param {string[]} forms
 * @param {number} room
 */
function fitting(forms, room, isBold = false) {
  const whole = forms.find((form) => widthOf(form, SMALL, isBold) <= room);
  if (whole !== undefined) return whole;
  const letters = [...forms[forms.length - 1]];
  while (letters.length > 1 && widthOf(`${letters.join('')}…`, SMALL, isBold) > room) letters.pop();
  return `${letters.join('')}…`;
}

/** @param {Label} label */
function styleOf({ kind, percent }) {
  return {
    size: kind === 'role' || kind === 'term' ? LARGE : SMALL,
    isBold: kind === 'role' || kind === 'strong',
    inset: kind === 'client' || percent !== undefined ? PADDING : 0,
  };
}

/** @param {Label} label */
function widthOfLabel(label) {
  const { size, isBold, inset } = styleOf(label);
  return widthOf(label.text, size, isBold) + 2 * inset;
}

/**
 * Breaks a label into lines: between words, or within one that is too long by itself.
 * @param {Label} label
 * @param {number} room
 * @returns {Label[]}
 */
function wrapped(label, room) {
  /** @param {string} text */
  const fits = (text) => widthOfLabel({ ...label, text: text.trim() }) <= room;
  if (fits(label.text)) return [label];
  const pieces = label.text.split(/(?= )/).flatMap((word) => (fits(word) ? word : [...word]));
  const lines = [''];
  for (const piece of pieces) {
    if (fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  }
  return lines.map((text) => ({ ...label, text: text.trim() }));
}

/** Labels that follow each other like words in a paragraph. */
class Paragraph {
  /**
   * @param {Label[][]} groups Each group starts a new line.
   * @param {number} room
   */
  constructor(groups, room) {
    /** @type {{label: Label, box: Box}[]} */
    this.placed = [];
    this.height = 0;
    for (const group of groups) {
      let x = Infinity;
      for (const label of group.flatMap((whole) => wrapped(whole, room))) {
        const width = widthOfLabel(label);
        if (x + width > room) {
          x = 0;
          this.height += LINE;
        }
        this.placed.push({ label, box: { x, y: this.height - LINE, width, height: LINE } });
        x += width + LABEL_GAP;
      }
    }
  }

  /**
   * @param {number} left
   * @param {number} top
   */
  draw(left, top) {
    return this.placed.map(
      ({ label, box }) => drawLabel(label, { ...box, x: left + box.x, y: top + box.y })).join('');
  }
}

/**
 * @param {Label} label
 * @param {Box} box
 */
function drawLabel(label, box) {
  const { size, isBold, inset } = styleOf(label);
  const parts = [];
  if (inset) parts.push(tag('rect', { ...box, rx: PADDING, class: 'frame' }));
  if (label.percent) {
    parts.push(tag('rect', { ...box, width: box.width * label.percent / 100, class: 'received' }));
  }
  parts.push(drawText(label.text, box.x + inset, box.y + LINE / 2, size,
    { class: isBold ? 'bold' : undefined }));
  return tag('g', { class: label.kind, ...colored(label.color) },
    ...parts);
}
