// Adapts the recording for the picture. Any object with `frame`, `flights` and `pace` methods can
// replace a Way.

// Simulated milliseconds per real millisecond. SLOW applies while a labeled message is in flight.
const SLOW = 0.008;
const FAST = 0.07;
const LONGEST_WAY = 6000;
// How long a message that is dropped immediately stays visible.
const SEEN = 6;
const KINDS = ['question', 'yes', 'no', 'entries', 'snapshot'];

// The stops that jump to another branch or an earlier time.
const leaps = rows.filter((row) => row.kind === 'leap').map((row) => row.stop);
// The stops that follow an omitted idle stretch.
const skips = rows.filter((row) => row.kind === 'skip').map((row) => row.stop);
const timeAt = (stop) => data.stops[stop][1] / 1000;

// The longest election timeout. Every timer ring is drawn as a fraction of it.
let longestTimer = 1;
for (const [, , , change] of data.stops) {
  for (const key in change) {
    const timer = change[key].e;
    if (timer && timer[2] === 0 && timer[1] > longestTimer) [, longestTimer] = timer;
  }
}

const TONES = { C: 'wants', P: 'wants', X: 'broken' };

const cardOf = ([label, tone, percent], book) => (
  { label: told(label, book.texts), tone: told(tone, book.texts), percent });

function nodeOf(node, facts, book) {
  const vote = told(node.vote, book.texts);
  let role = told(node.role, book.texts);
  let tone = TONES[node.r] || '';
  if (node.r === 'L') {
    tone = facts.stale.includes(node.id) ? 'old' : 'leads';
    if (tone === 'leads') role = say('leader');
  } else if (node.r === 'F' && vote !== '-' && node.v) {
    role = vote === nameOf(node.id) ? say('votedForItself') : say('votedFor', { node: vote });
  }
  const entries = node.log.map((number, index) => ({ number, index }))
    .filter(({ index }) => index > node.b[0]).slice(-60)
    .map(({ number, index }) => {
      const [term, text, , isEmpty] = book.entries[number];
      return {
        index, term, text, isEmpty: isEmpty === 1, isCommitted: index <= node.commit,
        fill: fillOf(node, index), isInConflict: hasConflictMark(node, index),
      };
    });
  const spoken = node.w ? told(node.w, book.texts) : role;
  return {
    id: node.id, name: nameOf(node.id), role, spoken, tone, term: node.term, commit: node.commit,
    last: lastIndex(node), gone: node.b[0], entries, away: node.x || [],
    ballots: node.o ? told(node.o, book.texts) : '',
    indexes: say('indexes', { commit: told(node.commit), applied: told(node.applied) }),
    snapshot: node.p ? told(node.p, book.texts) : '',
    card: node.n?.length ? cardOf(node.n, book) : null,
    data: node.d ? told(node.d, book.texts) : '',
    clients: node.c ? told(node.c, book.texts) : '',
    // Crashed, frozen and unknown nodes have no running timer.
    timer: node.e && node.e[2] === 0 && 'FCPN'.includes(node.r) ? node.e[0] : null,
  };
}

// Everything to draw for one state, except the messages. `book` holds the texts and entries that
// the state refers to by number.
function frameOf(state, book = data) {
  const nodes = present(state).map((node) => nodeOf(node, state.facts, book));
  return { ...state.facts, nodes, longestTimer };
}

// A message's fate is known only if it happens by the stop `last`.
function flightOf(row, last) {
  const { from, to, arrives, sent, term, news, newsKind } = row.arrow;
  const end = row.time / 1000;
  return {
    from, to, term, word: news, kind: KINDS[newsKind] || 'quiet', isLost: !arrives,
    isUnderWay: row.stop > last,
    sent: sent >= 0 ? Math.min(timeAt(sent), end) : end,
    end: sent >= 0 ? end : end + SEEN,
  };
}

// The playable interval between two stops, or a single stop.
class Way {
  constructor(to, from = to) {
    const before = leaps.filter((leap) => leap <= to).pop() ?? 0;
    const next = leaps.find((leap) => leap > to) ?? Infinity;
    this.last = to;
    this.first = Math.max(Math.min(from, to), before);
    this.start = timeAt(this.first);
    this.end = timeAt(to);
    this.stop = this.first;
    this.state = stateAt(this.first);
    // Omit messages sent after the last stop, even at the same simulated time.
    const isSent = (row) => (row.arrow.sent >= 0 ? row.arrow.sent : row.stop) <= to;
    this.all = rows.filter((row) => row.arrow && row.stop > before && row.stop < next
      && row.time / 1000 >= this.start && isSent(row)).map((row) => flightOf(row, to));
    this.gaps = skips.filter((stop) => stop > this.first && stop <= to)
      .map((stop) => [timeAt(stop - 1), timeAt(stop)]);
    this.findBusyTimes();
  }

  findBusyTimes() {
    this.busy = [];
    const news = this.all.filter((flight) => flight.word);
    for (const { sent, end } of news.sort((a, b) => a.sent - b.sent)) {
      const last = this.busy[this.busy.length - 1];
      if (last && sent <= last[1]) last[1] = Math.max(last[1], end);
      else this.busy.push([sent, end]);
    }
    const slow = this.busy.reduce((sum, [start, end]) => sum
      + Math.max(0, Math.min(end, this.end) - Math.max(start, this.start)), 0);
    const omitted = this.gaps.reduce((sum, [start, end]) => sum + end - start, 0);
    const takes = slow / SLOW + Math.max(0, this.end - this.start - slow - omitted) / FAST;
    this.speed = Math.max(1, takes / LONGEST_WAY);
  }

  pace(time) {
    const place = lastAtMost(this.busy, time, ([start]) => start);
    return (place >= 0 && time < this.busy[place][1] ? SLOW : FAST) * this.speed;
  }

  // The simulated time after `passed` real milliseconds. Omitted stretches take no time.
  after(time, passed) {
    const next = time + passed * this.pace(time);
    const gap = this.gaps.find(([start, end]) => start < next && next < end);
    return Math.min(this.end, gap ? gap[1] : next);
  }

  frame(time) {
    const before = this.stop;
    // At the end, apply all remaining stops, including those at the same time.
    while (this.stop < this.last && (time >= this.end || timeAt(this.stop + 1) <= time)) {
      this.stop += 1;
      apply(this.state, ...data.stops[this.stop].slice(3));
    }
    if (!this.shown || before !== this.stop) this.shown = frameOf(this.state);
    return this.shown;
  }

  // During the animation, omit messages that would only flash by.
  flights(time) {
    const least = time < this.end ? 80 * this.pace(time) : 0;
    return this.all.filter(({ sent, end }) => sent <= time && time <= end && end - sent >= least);
  }
}
