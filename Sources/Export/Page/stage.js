// Fills the stage beside the article: the headline, the diagram or a comparison, and the side view.

/** @typedef {ReturnType<typeof decodeComparison>} Comparison */

// A side view has letters of 20 units, so these scales give them 10.5 and 15 pixels.
const SIDE_VIEW_SCALES = { least: 0.525, most: 0.75 };
// How much of the stage's height a side view may take before it shrinks.
const SIDE_VIEW_SHARE = 0.42;

/**
 * The text alternative to a node's row, for screen readers.
 * @param {Scene} scene
 * @param {SceneNode} node
 * @param {string} lastIndex The message for the end of its log.
 */
function describeNode(scene, node, lastIndex) {
  const labels = [...node.fields, ...node.notes, ...ballotNotes(scene, node.id), ...wireNotes(scene, node.id)];
  return [
    node.name, node.spokenRole, node.termLabel, lastIndex.replace('{index}', `${node.log.last}`),
    ...labels.map(({ text }) => text),
  ].join(', ');
}

/**
 * The first text of a side view that its page marks, or else that has the color of work in progress.
 * @param {SVGSVGElement} svg
 */
function highlightIn(svg) {
  const inColor = (/** @type {string} */ name) => svg.querySelector(
    `text[fill="${getComputedStyle(svg).getPropertyValue(name).trim()}"]`);
  return inColor('--paper') ?? inColor('--warn');
}

class Stage {
  /** @param {Record<string, string>} words The page's messages. */
  constructor(words) {
    this.words = words;
    /** @type {Diagram | null} Null while it shows a comparison. */
    this.diagram = null;
    /** @type {Map<string, string>} What each part has, so that it is replaced only by news. */
    this.contents = new Map();
    /** @type {{figure: Element | null, size: string}} */
    this.sideView = { figure: null, size: '' };
  }

  /**
   * @param {string} id
   * @param {string} html
   */
  fill(id, html) {
    if (this.contents.get(id) !== html) $(id).innerHTML = html;
    this.contents.set(id, html);
  }

  /**
   * @param {string} headline
   * @param {string} detail
   */
  showHeadline(headline, detail) {
    this.fill('said', tag('div', {}, tag('b', {}, escaped(headline)), ' ', tag('small', {}, escaped(detail))));
  }

  /**
   * @param {{scene: Scene, time?: number, timerTime?: number}} moment
   * @param {Legend} legend
   */
  showScene({ scene, time, timerTime }, legend) {
    this.fill('legend', drawLegend(scene, legend));
    this.fill('states', this.statesOf(scene, ''));
    this.diagram ??= new Diagram($('drawing'), $('board'));
    this.diagram.show(scene, legend, time, timerTime);
  }

  /**
   * @param {Comparison} sides
   * @param {Legend} legend
   */
  showComparison(sides, legend) {
    const drawing = $('drawing');
    this.diagram = null;
    const nodes = sides.flatMap(({ scene }) => scene.nodes);
    const columns = sides.flatMap(({ scene }) => scene.columns);
    this.fill('legend', drawLegend({ ...sides[0].scene, nodes, columns }, legend));
    this.fill('states', sides.map(({ name, scene }) => this.statesOf(scene, `${name}: `)).join(''));
    drawing.innerHTML = tag('div', { class: 'sides' }, ...sides.map(({ name }) => tag(
      'div', {}, tag('b', {}, escaped(name)), tag('figure', { tabindex: -1 }, tag('div', {})))));
    drawing.querySelectorAll('figure').forEach((frame, place) => {
      new Diagram(/** @type {HTMLElement} */ (frame.firstChild), frame).show(sides[place].scene, legend);
    });
  }

  /**
   * @param {Scene} scene
   * @param {string} prefix
   */
  statesOf(scene, prefix) {
    const states = scene.nodes.map((node) => describeNode(scene, node, this.words.lastIndex));
    return [...states, scene.wall, scene.footnote].filter(Boolean)
      .map((state) => tag('li', {}, escaped(prefix + state))).join('');
  }

  /**
   * @param {Element | null} figure
   * @param {boolean} isDue It was drawn for its caption's moment, and only keeps its room until then.
   */
  showSideView(figure, isDue) {
    const frame = $('side');
    const { clientWidth, clientHeight } = $('stage');
    const size = `${clientWidth} ${clientHeight}`;
    frame.style.visibility = isDue ? '' : 'hidden';
    if (figure === this.sideView.figure && size === this.sideView.size) return;
    this.sideView = { figure, size };
    frame.hidden = !figure;
    frame.replaceChildren(figure?.cloneNode(true) ?? '');
    for (const svg of frame.querySelectorAll('svg')) {
      const { width, height } = svg.viewBox.baseVal;
      const scale = clamped(SIDE_VIEW_SHARE * clientHeight / height, SIDE_VIEW_SCALES.least, SIDE_VIEW_SCALES.most);
      svg.style.maxWidth = `${width * scale}px`;
    }
    frame.scrollTo(0, 0);
    const shown = [...frame.querySelectorAll('svg')].find((svg) => svg.getClientRects().length);
    const highlight = shown && highlightIn(shown)?.getBoundingClientRect();
    if (!highlight) return;
    const { top, height } = frame.getBoundingClientRect();
    frame.scrollTo(0, highlight.top - top - height / 2);
  }
}
