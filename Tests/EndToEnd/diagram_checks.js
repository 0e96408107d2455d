// Runs in a lesson's page for test_site.py, and compares what is on the screen with each scene.

const SMALLEST_TEXT = 10;
// In pixels. The boxes of neighboring lines touch, because they include the space around the letters.
const TOLERANCE = 2;

/** @param {string} selector */
const drawn = (selector) => [...document.querySelectorAll(selector)].filter(
  (part) => part.getBoundingClientRect().width > 0);

/**
 * The part of an element that its scrolling frames and the window let through.
 * @param {Element} part
 */
function visibleBox(part) {
  const boxes = [part, part.closest('.logs'), part.closest('#board, #side'), $('stage')]
    .filter(Boolean).map((one) => one.getBoundingClientRect());
  return intersection(new DOMRect(0, 0, innerWidth, innerHeight), ...boxes);
}

/** @param {DOMRect[]} boxes */
function intersection(...boxes) {
  const [left, top] = ['left', 'top'].map((side) => Math.max(...boxes.map((box) => box[side])));
  const [right, bottom] = ['right', 'bottom'].map((side) => Math.min(...boxes.map((box) => box[side])));
  return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top));
}

/** @param {Element} part */
function isInView(part) {
  const [whole, visible] = [part.getBoundingClientRect(), visibleBox(part)];
  return whole.width - visible.width <= TOLERANCE && whole.height - visible.height <= TOLERANCE;
}

function* illegibleTexts() {
  const texts = drawn('#drawing text, #side text');
  const boxes = texts.map(visibleBox);
  for (const [place, text] of texts.entries()) {
    const { a: across, d: down } = text.getScreenCTM();
    const size = parseFloat(getComputedStyle(text).fontSize) * Math.min(across, down);
    if (size < SMALLEST_TEXT) yield `"${text.textContent}" has ${size} pixels`;
    if (twoColumns.matches && !isInView(text)) yield `"${text.textContent}" is out of view`;
    const covered = boxes.slice(0, place).findIndex((other) => {
      const { width, height } = intersection(other, boxes[place]);
      return width > TOLERANCE && height > TOLERANCE;
    });
    if (covered >= 0) yield `"${text.textContent}" overlaps "${texts[covered].textContent}"`;
  }
}

/**
 * Whether some elements have a text, which may be wrapped anywhere.
 * @param {string} selector
 * @param {string} text
 */
function hasText(selector, text) {
  const letters = (words) => words.replace(/\s/g, '');
  return letters(drawn(selector).map((part) => part.textContent).join('')).includes(letters(text));
}

/** @param {Scene} scene */
function* missingParts({ nodes, columns, wires, campaigns, wall, footnote }) {
  for (const { id, name, roleLabel, fields, notes, log } of nodes) {
    for (const text of [roleLabel, ...[...fields, ...notes].map((label) => label.text)]) {
      if (!hasText(`.node[data-node="${id}"]`, text)) yield `${name} lacks "${text}"`;
    }
    const parts = { entry: log.entries, deleted: log.deleted, marker: log.markers };
    for (const [kind, list] of Object.entries(parts)) {
      for (const { index } of list) {
        const selector = `.log[data-node="${id}"] .${kind}[data-index="${index}"]`;
        if (!drawn(selector).length) yield `${name} lacks its ${kind} at ${index}`;
      }
    }
  }
  const texts = [
    wall, footnote, ...campaigns.map(({ tally }) => tally),
    ...columns.flatMap((column) => column.configuration ?? []),
  ];
  // A phone that is short of room draws the messages without their words.
  const named = stage.diagram.isFlat ? [] : wires;
  for (const forms of [...texts.map((text) => [text]), ...named.map(({ labels }) => labels)]) {
    if (!forms.some((form) => hasText('#drawing', form))) yield `"${forms[0]}" is missing`;
  }
}

// On a phone, the frames open on all emphasized nodes and the first named index.
function* missedSubjects() {
  for (const band of drawn('.node:not(.recedes) .band')) {
    if (!isInView(band)) yield `node ${band.parentElement.dataset.node} is out of view`;
  }
  const [index] = drawn('.named rect');
  if (index && visibleBox(index).width < index.getBoundingClientRect().width / 2) {
    yield 'the named index is out of view';
  }
}

function* cutSideViews() {
  const frame = $('side');
  if (frame.scrollWidth > frame.clientWidth + TOLERANCE) yield 'the side view is cut off';
}

function problemsOfAllPages() {
  return moments.flatMap((_, place) => {
    read(place, { isJump: true, hasScroll: true });
    const problems = [
      ...illegibleTexts(), ...missingParts(article.transition.scene), ...missedSubjects(), ...cutSideViews(),
    ];
    return problems.map((problem) => `page ${place + 1}: ${problem}`);
  });
}
