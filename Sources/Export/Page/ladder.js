// The ladder diagram: one lane per node, time running down, and an arrow for each message. Only the
// visible rows are rendered.

const SVG = 'http://www.w3.org/2000/svg';

function shape(name, attributes, text) {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  if (text !== undefined) made.textContent = text;
  return made;
}

// Whether two labels, each given by the ends of its baseline, would cover each other.
function areTouching(one, other) {
  const points = ([[x, y], [endX, endY]]) => Array.from(
    { length: 13 }, (_, step) => [x + (endX - x) * step / 12, y + (endY - y) * step / 12]);
  const theirs = points(other);
  return points(one).some(([x, y]) => theirs.some(([u, v]) => Math.hypot(x - u, y - v) < 10));
}

// The markers for a rejection, a deleted conflicting entry and a crash.
const TROUBLE = ['!', '#', 'X'];

class Ladder {
  constructor(onChoose) {
    this.box = document.getElementById('rows');
    this.sheet = document.getElementById('sheet');
    this.lanes = document.getElementById('lanes');
    this.onChoose = onChoose;
    this.box.addEventListener('scroll', () => this.draw());
    new ResizeObserver(() => this.draw()).observe(this.box);
    this.sheet.addEventListener('click', (event) => {
      const row = event.target.closest('.row');
      if (row) this.onChoose(Number(row.dataset.stop));
    });
  }

  // Shows the rows of a level of detail, with the player's position among them.
  show(shown, stop, hasFuture) {
    this.shown = shown;
    this.stop = stop;
    this.current = lastAtMost(shown, stop, (row) => row.stop);
    this.count = hasFuture ? shown.length : this.current + 1;
    this.measure();
    const bottom = (this.current + 2) * this.height;
    const top = (this.current - 1) * this.height;
    if (bottom > this.box.scrollTop + this.box.clientHeight) {
      this.box.scrollTop = bottom - this.box.clientHeight;
    } else if (top < this.box.scrollTop) {
      this.box.scrollTop = Math.max(0, top - this.box.clientHeight / 3);
    }
    this.draw();
  }

  measure() {
    this.height = parseInt(getComputedStyle(this.box).getPropertyValue('--row'), 10) || 30;
    this.sheet.style.height = `${(this.count + 1) * this.height}px`;
    const isNarrow = this.box.clientWidth < 520;
    this.gutter = isNarrow ? 46 : 60;
    const room = this.box.clientWidth * (isNarrow ? 0.48 : 0.56) - this.gutter;
    const most = isNarrow ? 36 : Math.min(130, 400 / data.nodes);
    this.gap = Math.max(18, Math.min(most, room / data.nodes));
    this.words = this.gutter + this.gap * data.nodes + 8;
  }

  lane(node) { return this.gutter + this.gap * (node - 0.5); }
  colorAt(row) { return termClass(terms[row.stop][row.node - 1]); }
  middle(place) { return (place + 0.5) * this.height; }

  draw() {
    if (!this.shown) return;
    this.measure();
    // A list that has shrunk still has its old scroll position.
    const top = Math.floor(this.box.scrollTop / this.height) - 2;
    const first = Math.max(0, Math.min(top, this.count));
    const end = Math.min(
      this.count, Math.ceil((this.box.scrollTop + this.box.clientHeight) / this.height) + 2);
    this.lanes.replaceChildren(...Array.from({ length: data.nodes }, (_, place) => {
      const letter = (roles[this.stop] || '')[place];
      const name = letter === ' ' ? '' : nameOf(place + 1);
      const label = element('span', { class: roleClass(letter) }, name);
      label.style.left = `${this.lane(place + 1)}px`;
      return label;
    }));
    const parts = [];
    for (let place = first; place < end; place += 1) parts.push(this.row(place));
    this.sheet.replaceChildren(...parts, this.picture(first, end));
    if (this.current >= 0) {
      this.box.setAttribute('aria-activedescendant', `row-${this.current}`);
    } else {
      this.box.removeAttribute('aria-activedescendant');
    }
  }

  row(place) {
    const row = this.shown[place];
    const isNow = row.stop === this.stop;
    const names = ['row', row.kind];
    if (row.kind === 'event' && row.level === 0) names.push('story');
    if (row.code in ROLE_LOOKS) names.push('turn', colorClass(ROLE_LOOKS[row.code].color));
    if (TROUBLE.includes(row.sign) || row.arrow?.arrives === false) names.push('trouble');
    if (row.stop > this.stop) names.push('later');
    const prefix = { mark: '◆ ', leap: '↪ ', skip: '… ', command: ':' }[row.kind] || '';
    const time = element('time', {}, row.kind === 'event' ? seconds(row.time) : '');
    time.style.width = `${this.gutter - 6}px`;
    const space = element('span', { class: 'space' });
    space.style.width = `${this.words - this.gutter + 6}px`;
    const made = element('div', {
      class: names.join(' '), id: `row-${place}`, role: 'option', 'data-stop': row.stop,
      'aria-selected': isNow ? 'true' : 'false', title: row.text,
      'aria-posinset': place + 1, 'aria-setsize': this.count,
    }, time, space, element('span', { class: 'what' }, prefix + row.text));
    made.style.top = `${place * this.height}px`;
    return made;
  }

  picture(first, end) {
    const top = first * this.height;
    const svg = shape('svg', {
      width: this.words, height: Math.max(0, (end - first) * this.height), 'aria-hidden': 'true',
    });
    svg.style.top = `${top}px`;
    const all = shape('g', { transform: `translate(0 ${-top})` });
    svg.append(all);
    this.drawLanes(all, first, end);
    const words = [];
    // An arrow may start far above the visible rows, or end below them.
    for (let place = first; place < Math.min(end + 80, this.shown.length); place += 1) {
      const row = this.shown[place];
      if (!row.arrow) continue;
      const isLater = row.stop > this.stop;
      if (isLater && row.arrow.sent > this.stop) continue;
      this.drawArrow(all, words, row, place, isLater);
    }
    all.append(...words.map((word) => this.drawLabel(word)));
    for (let place = first; place < end; place += 1) this.drawSign(all, this.shown[place], place);
    if (this.current >= 0 && this.current + 1 < this.count) {
      const y = (this.current + 1) * this.height;
      all.append(shape('line', { class: 'now', x1: 0, x2: this.words, y1: y, y2: y }));
    }
    return svg;
  }

  // Adjacent segments with the same role are drawn as one line.
  drawLanes(all, first, end) {
    for (let node = 1; node <= data.nodes; node += 1) {
      const styleAt = (place) => {
        const stop = place < 0 ? 0 : this.shown[place].stop;
        const letter = roles[stop][node - 1];
        return letter === ' ' ? null : roleClass(letter);
      };
      let start = first * this.height;
      let role = styleAt(first - 1);
      const x = this.lane(node);
      const draw = (to) => {
        if (to > start && role) {
          all.append(shape('line', {
            class: `lane ${role}`, x1: x, x2: x, y1: start, y2: to }));
        }
      };
      for (let place = first; place < end; place += 1) {
        const next = styleAt(place);
        if (next === role) continue;
        draw(this.middle(place));
        start = this.middle(place);
        role = next;
      }
      draw(end * this.height);
    }
  }

  // The y at which a message was sent: at its row, or below the last visible row before it.
  leaving(row, place) {
    if (row.arrow.sent < 0) return this.middle(place) - this.height * 0.6;
    const before = lastAtMost(this.shown, row.arrow.sent, (other) => other.stop);
    const isShown = before >= 0 && this.shown[before].stop === row.arrow.sent;
    const y = isShown ? this.middle(before) : (before + 1) * this.height;
    return Math.min(y, this.middle(place));
  }

  drawArrow(all, words, row, place, isLater) {
    const { from, to, arrives, label, name } = row.arrow;
    const start = [this.lane(from), this.leaving(row, place)];
    const goal = [this.lane(to), this.middle(place)];
    // A lost message stops short of its receiver, at the height of the row that says so.
    const way = [(goal[0] - start[0]) * (arrives ? 1 : 0.8), goal[1] - start[1]];
    const length = Math.hypot(...way) || 1;
    const unit = [way[0] / length, way[1] / length];
    let reach = arrives ? length - (row.sign ? 13 : 3) : length;
    if (isLater) {
      // A message in flight is drawn down to the current time.
      const now = (this.current + 1) * this.height;
      const part = way[1] > 0 ? (now - start[1]) / way[1] : 0.4;
      reach = Math.max(10, Math.min(length * 0.85, length * part));
    }
    const at = (distance) => [start[0] + unit[0] * distance, start[1] + unit[1] * distance];
    const tip = at(reach);
    const group = shape('g', { class: this.tone(row, isLater) });
    group.append(shape('line', {
      class: 'arrow', x1: start[0], y1: start[1], x2: tip[0], y2: tip[1] }));
    const side = [-unit[1] * 4.5, unit[0] * 4.5];
    if (arrives && !isLater) {
      const back = at(reach - 10);
      group.append(shape('path', {
        class: 'head',
        d: `M${tip}L${back[0] + side[0]} ${back[1] + side[1]}`
          + `L${back[0] - side[0]} ${back[1] - side[1]}Z` }));
    } else if (!isLater) {
      const [x, y] = tip;
      group.append(shape('path', {
        class: 'arrow',
        d: `M${x - 5} ${y - 5}L${x + 5} ${y + 5}M${x - 5} ${y + 5}L${x + 5} ${y - 5}` }));
    }
    all.append(group);
    if (isLater) return;
    const half = name.length * 3.2;
    const x = Math.max(this.gutter + half, Math.min(this.words - half, at(reach - 14)[0]));
    const along = (text) => ({ text, ends: [at(reach - 14), at(reach - 14 - text.length * 6.4)] });
    // Prefer the full label along the arrow, then just the name, then the name above the arrowhead.
    const forms = [label, name].filter((text) => text.length * 6.4 <= reach - 18).map(along);
    forms.push({ text: name, ends: [[x - half, goal[1] - 9], [x + half, goal[1] - 9]] });
    const form = forms.find(({ ends }) => !words.some((word) => areTouching(word.ends, ends)));
    if (form) words.push({ ...form, tone: this.tone(row, isLater) });
  }

  drawLabel({ text, ends, tone }) {
    const [left, right] = [...ends].sort((one, other) => one[0] - other[0]);
    const angle = Math.atan2(right[1] - left[1], right[0] - left[0]) * 180 / Math.PI;
    const middle = [0, 1].map((axis) => (left[axis] + right[axis]) / 2);
    const group = shape('g', { class: tone });
    group.append(shape('text', {
      class: 'label', 'text-anchor': 'middle',
      transform: `translate(${middle}) rotate(${angle}) translate(0 -4)` }, text));
    return group;
  }

  // A message has its term's color. The style role `msg.lost` becomes the class `msg-lost`, but not
  // while the message is in flight, because that would reveal its fate.
  tone({ arrow }, isLater) {
    return `${termClass(arrow.term)} ${isLater ? 'flying' : arrow.tone.replaceAll('.', '-')}`;
  }

  drawSign(all, row, place) {
    if (!row.node || row.kind !== 'event') return;
    const x = this.lane(row.node);
    const y = this.middle(place);
    if (!row.sign) {
      if (!row.arrow) all.append(shape('circle', { cx: x, cy: y, r: 3.5, fill: 'var(--dim)' }));
      return;
    }
    const usual = row.code in ROLE_LOOKS ? roleClass(row.code) : this.colorAt(row);
    const tone = TROUBLE.includes(row.sign) ? 'no' : usual;
    const group = shape('g', { class: `sign ${tone}` });
    group.append(shape('circle', { cx: x, cy: y, r: 9.5 }));
    group.append(shape('text', { x, y: y + 4.2 }, row.sign));
    all.append(group);
  }
}
