"""Reads the table of nodes in a frame without colors, as `export --frame` writes it.

This is the only place that knows the table's layout. It reads English, Unicode and default names.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum
from itertools import pairwise
from typing import NamedTuple

# Lines, blocks, arrowheads and dots, which separate one text from the next.
DRAWING = r"\u2500-\u259f►◄▲▼·"
# So do two blanks, and the boxes at the start of a tally.
WORDS = re.compile(rf"[^ {DRAWING}]+(?: (?![■□])[^ {DRAWING}]+)*")

NAME = re.compile(
    r"[ ►]{2,3}(?P<name>n\d+) +(?:× )?"
    r"(?P<role>follows n\d+|\?|[A-Za-z][A-Za-z-]+(?:,? [A-Za-z][A-Za-z-]+)*)"
)
TIMER = r"(?: +[\d.]+ ?(?:ms|s|ticks?))?"
VOTE = r"(?: +(?:voted (?P<vote>\S+)|no vote))?"
SHORT_INDEXES = r"(?P<short> +c(?P<commit>[\d?]+) a(?P<applied>[\d?]+)\*?)?"
DATA = rf"(?: +(?P<data>data: {WORDS.pattern}))?"
ONE_LINE_CARD = re.compile(rf" +t(?P<term>[\d?]+){VOTE}{TIMER}{SHORT_INDEXES}{DATA}")
FIRST_LINE = re.compile(rf"{TIMER}(?: +(?P<commit>[\d?]+) +(?P<applied>[\d?]+)\*?(?!\S))?")
SECOND_LINE = re.compile(rf" {{2,3}}(?:term |t)(?P<term>[\d?]+){VOTE}{SHORT_INDEXES}{DATA}")
THIRD_LINE = re.compile(VOTE)

INDEX_HEADINGS = re.compile(r"commit(?:ted)? +applied")
# A pane's title, the timeline's lanes, or its single row, which starts before the first leader.
TABLE_END = re.compile(r" ?[─═] ?▸?[A-Z]| {1,2}(Time|History) | {1,2}(─|╍+━|━ )")
BAND = re.compile(r"╍.*PARTITION")
SIDE = re.compile(r"[▲▼] ([\w,:-]+(?: [\w,:-]+)*)")
CAMPAIGN = re.compile(
    r"(?P<pre>(?:\d+ )?PreVotes? (?:for )?)?(?:terms? |t)(?:\d+–)?(?P<term>\d+)"
    # The next title may follow after a single blank.
    r"(?:: [\w?,]+(?: (?!(?:terms? |t)[\d–]+:|(?:\d+ )?PreVote)[\w?,]+)*"
    # Only a pre-vote's title can be as short as "PreVote t5".
    r"|(?(pre)\b|(?!)))"
)

RANGE = re.compile(r"(?<![\w+])(\d+)(?:–(\d+))?(?!\w)")
TERM_LABEL = r"(?P<label>…?(?:term |t)(?:\d+–)?(?P<term>[\d?]+)|…)(?P<mark>!)?"
# In a snapshot's frame, a count of chunks such as "5/12" can follow a narrow cell.
COMMAND = rf"(?P<command> (?!\d+/\d)[^{DRAWING}\])]*)"
FULL_CELL = re.compile(rf"(?P<side>[▐│╎┃╭┏\[(])[ ─╌━]*{TERM_LABEL}{COMMAND}?[ ─╌━]*[▌│╎┃╮┓\])]")
NARROW_CELL = re.compile(rf"(?P<side>[ │╎!]) ??{TERM_LABEL}(?![\w:?])")
# A "?" stands for entries that a node has not reported.
BLANKS = re.compile(r"[ ?]*")
SNAPSHOT_FRAME = re.compile(r"╭[^╮]{15,}╮")
COMPACTED = re.compile(r"░[^░▐]*░|▐ *(?:[\d–]+ )?(?:compacted|truncated)[^▌]*▌|▐[ \d–]*▌")


class State(StrEnum):
    IN_MEMORY = "in memory"
    ON_DISK = "on disk"
    # A cell without a lower edge doesn't show whether it is applied.
    COMMITTED = "committed"
    APPLIED = "applied"
    CONFLICTING = "conflicting"
    CONFLICTING_IN_MEMORY = "conflicting, in memory"


class Cell(NamedTuple):
    """An entry, or folded entries, which have the term and the state of the newest."""

    # None if the heading has no number above the cell.
    index: int | None
    term: int | None
    state: State
    # The command, or the range of folded entries.
    caption: str
    is_fold: bool


class Phrase(NamedTuple):
    text: str
    column: int


class Campaign(NamedTuple):
    """The title above a campaign's wires."""

    text: str
    term: int
    is_pre_vote: bool
    # The column after the title.
    end: int


@dataclass(frozen=True)
class NodeRow:
    """A value is None if the card lacks it, or shows it as unknown."""

    name: str
    role: str
    term: int | None
    vote: str | None
    commit: int | None
    applied: int | None
    data: str | None
    # Beside long logs, a card abbreviates its indexes, and may omit its vote and its data.
    is_abbreviated: bool
    # The texts in the place of the compacted entries, such as "compacted, t1" and "1–11".
    compacted: list[str]
    cells: list[Cell]
    # The title and the progress in the frame of an incoming snapshot.
    snapshot: list[str]
    # The texts beside the log and on the wires, in reading order.
    phrases: list[Phrase]

    @property
    def id(self) -> int:
        return int(self.name.removeprefix("n"))

    @property
    def words(self) -> str:
        return "  ".join(phrase.text for phrase in self.phrases)


@dataclass(frozen=True)
class Side:
    """The nodes between two bands of a partition, or all nodes if there is none."""

    rows: list[NodeRow]
    # The heading or the band above the nodes.
    title: str
    # What the adjacent bands say about the side's voters.
    voters: list[str]

    @property
    def campaigns(self) -> list[Campaign]:
        return [
            Campaign(title[0], int(title["term"]), bool(title["pre"]), title.end())
            for title in CAMPAIGN.finditer(self.title)
        ]


@dataclass(frozen=True)
class NodeTable:
    sides: list[Side]
    # The lines of the frame, from the heading to the last node.
    lines: range

    @property
    def rows(self) -> list[NodeRow]:
        return [row for side in self.sides for row in side.rows]

    def __getitem__(self, name: str) -> NodeRow:
        return {row.name: row for row in self.rows}[name]


class UnreadableTable(Exception):
    """The frame has no table in the layout that this module knows."""


def read_table(frame: str) -> NodeTable:
    lines = frame.splitlines()
    end = next((y for y, line in enumerate(lines) if TABLE_END.match(line)), len(lines))
    cards = [card for y in range(end) if (card := _read_card(lines[:end], y))]
    if not cards:
        raise UnreadableTable(f"no node has a card:\n{frame}")
    first = cards[0].y
    has_upper_edges = INDEX_HEADINGS.search(lines[first - 2]) is not None
    heading = first - 1 - has_upper_edges
    log_start = max(card.end for card in cards)
    if not cards[0].is_one_line and (headings := INDEX_HEADINGS.search(lines[heading])):
        log_start = max(log_start, headings.end())

    titles = [heading, *(y for y in range(first, end) if BAND.match(lines[y]))]
    sides = []
    for top, bottom in pairwise([*titles, end]):
        members = [card for card in cards if top < card.y < bottom]
        starts = [card.y - has_upper_edges for card in members]
        rows = [
            _read_row(card, lines[start:stop], card.y - start, log_start, lines[heading])
            for card, (start, stop) in zip(members, pairwise([*starts, bottom]))
        ]
        above, below = lines[top], lines[bottom] if bottom < end else ""
        voters = [match[1] for match in SIDE.finditer(above) if match[0].startswith("▼")]
        voters += [match[1] for match in SIDE.finditer(below) if match[0].startswith("▲")]
        sides.append(Side(rows, above, voters))
    return NodeTable(sides, range(heading, end))


def phrases(line: str, start: int = 0) -> list[Phrase]:
    """The texts of a line from a column on, without what is drawn between them."""
    return [Phrase(match[0], match.start()) for match in WORDS.finditer(line, start)]


class _Card(NamedTuple):
    y: int
    values: dict[str, str]
    # The column after its last value.
    end: int
    is_one_line: bool


def _read_card(lines: list[str], y: int) -> _Card | None:
    name = NAME.match(lines[y])
    if name is None:
        return None
    second, third, *_ = [*lines[y + 1 : y + 3], "", ""]
    if below := SECOND_LINE.match(second):
        matches = [name, FIRST_LINE.match(lines[y], name.end()), below, THIRD_LINE.match(third)]
    elif rest := ONE_LINE_CARD.match(lines[y], name.end()):
        matches = [name, rest]
    else:
        return None
    values = {key: value for each in matches for key, value in each.groupdict().items() if value}
    return _Card(y, values, max(each.end() for each in matches), is_one_line=below is None)


def _read_row(card: _Card, lines: list[str], first: int, start: int, heading: str) -> NodeRow:
    """`first` is the place of the card's first line among the node's lines."""
    lines = [line.ljust(len(heading)) for line in lines]
    frame = _snapshot_frame(lines, start)
    if frame is None:
        log = _read_log(lines[first:], start, heading, card.is_one_line)
        end, snapshot = log.end, []
    else:
        # Inside a snapshot's frame, the log has only the line below the frame's title.
        title, inside, end = lines[0], lines[1], frame.end()
        log = _read_log([inside], frame.start() + 1, heading, is_one_line=True)
        snapshot = phrases(title[:end], frame.start()) + phrases(inside[:end], log.end)
    values = card.values
    return NodeRow(
        name=values["name"],
        role=values["role"],
        term=_number(values.get("term")),
        vote=values.get("vote"),
        commit=_number(values.get("commit")),
        applied=_number(values.get("applied")),
        data=values.get("data"),
        is_abbreviated="short" in values,
        compacted=log.compacted,
        cells=log.cells,
        snapshot=[phrase.text for phrase in snapshot],
        phrases=[phrase for line in lines for phrase in phrases(line, end)],
    )


def _snapshot_frame(lines: list[str], start: int) -> re.Match[str] | None:
    """Its upper edge. Unlike an entry's frame, it is wider than any cell, and has no term in it."""
    edge = SNAPSHOT_FRAME.match(lines[0], BLANKS.match(lines[0], start).end())
    if edge and not any(FULL_CELL.match(line, edge.start()) for line in lines[:2]):
        return edge
    return None


class _Log(NamedTuple):
    compacted: list[str]
    cells: list[Cell]
    # The column after it.
    end: int


def _read_log(lines: list[str], start: int, heading: str, is_one_line: bool) -> _Log:
    line = lines[0]
    text_lines = lines[:1] if is_one_line else lines[:2]
    # A narrow cell starts with a blank.
    x = max(start, BLANKS.match(line, start).end() - 1)
    compacted = []
    if block := COMPACTED.match(line, x + line.startswith(" ", x)):
        x = block.end()
        compacted = [each.text for text in text_lines for each in phrases(text[:x], block.start())]
    cells = []
    for match in _cell_matches(line, x):
        columns = slice(*match.span())
        below = [text[columns] for text in lines[1:]]
        caption = match.groupdict().get("command") if is_one_line else below[0]
        caption = " ".join(WORDS.findall(caption or ""))
        index = _index_above(heading, match.start(), match.end())
        is_fold = "…" in match["label"] or "–" in match["label"]
        state = _state(match, below, caption)
        cells.append(Cell(index, _number(match["term"]), state, caption, is_fold))
        x = match.end()
    return _Log(compacted, cells, x if compacted or cells else start)


def _cell_matches(line: str, x: int) -> Iterator[re.Match[str]]:
    while match := (
        FULL_CELL.match(line, x + line.startswith(" ", x)) or NARROW_CELL.match(line, x)
    ):
        yield match
        x = match.end()


def _state(cell: re.Match[str], below: list[str], caption: str) -> State:
    side = cell["side"]
    outline = cell[0] + "".join(below)
    is_in_memory = side in "╎(" or "╌" in outline
    if cell["mark"] or caption == "!" or side in "!┃┏":
        return State.CONFLICTING_IN_MEMORY if is_in_memory else State.CONFLICTING
    if is_in_memory:
        return State.IN_MEMORY
    if side in "│╭[" or "─" in outline:
        return State.ON_DISK
    return State.APPLIED if "━" in outline else State.COMMITTED


def _index_above(heading: str, start: int, end: int) -> int | None:
    labels = [each for each in RANGE.finditer(heading) if start <= each.start() < each.end() <= end]
    return int(labels[-1][2] or labels[-1][1]) if labels else None


def _number(text: str | None) -> int | None:
    return int(text) if text and text.isdigit() else None
