"""Reads a node's log: the compacted range, the cells, the folds, and a snapshot's frame."""

import re
from enum import StrEnum
from typing import NamedTuple

from .text import DRAWING, Band, bounds, number, phrases, words_of

RULER_LABEL = re.compile(r"(?<![\w–])\d+(?:–\d+)?(?![\w–])")
FULL_CELL = re.compile(
    r" ?(?P<side>[▐│╎╭\[(])[ ─╌]*(?:term |t)?(?P<term>[\d?]+)(?P<mark>!)?"
    # A command's parentheses don't end the cell.
    rf"(?P<command>(?:\([^()]*\)|[^{DRAWING}\[\])])*?)"
    r"[ ─╌]*[▌│╎╮\])]"
)
# A narrow cell or a fold. On a single line, a fold says how many entries it has.
BARE_CELL = re.compile(
    r"(?: *(?P<line>[│╎])(?=[t\d!])| +)(?=[t\d…!×])(?P<label>"
    r"(?P<ellipsis>…)?(?:t?(?:(?P<oldest>\d+)–)?(?P<term>\d+|\?))?(?P<mark>!(?![t\d]))?"
    r"(?:×(?P<count>\d+))?)"
    r"(?![\w:?/,–=]| [<>])"
)
# What a note can start with, and a cell without a lower edge can't.
COUNTED_WORDS = re.compile(r" +[\d–]+ (?!t[\d?])[a-z]")
LOWER_EDGE = re.compile(r"[▀▘─╌↑?!]")
# The lower edge of a narrow cell that is wider than its term.
WIDER_EDGES = ("▀▀▀", "───", "╌╌╌", "──!", "╌╌!")
# A "?" stands for entries that a node has not reported.
UNKNOWN_ENTRIES = re.compile(r" +\?+")
COMPACTED_RANGE = re.compile(r"[░▐│]? *(?P<range>1|1?–\d+)(?: (?:compacted|truncated))?(?![\d–×])")
CLOSED_BLOCK = re.compile(r"░[^░▐]*░")
SOLID_BLOCK = re.compile(r"▐ *(?:1|1?–\d+)(?: (?:compacted|truncated))? *▌")
# Unlike the upper edge of a wide cell, it has a title.
SNAPSHOT_EDGE = re.compile(r" ?╭(?![─╌]*(?:(?:term |t)?[\d?]+!?[─╌]*)?╮)[^╮]+╮")
# The probe and nextIndex appear in the lower edge of a log.
REPAIR_MARK = re.compile(r"t\d+\?|↑(?:next)?")


class State(StrEnum):
    IN_MEMORY = "in memory"
    ON_DISK = "on disk"
    COMMITTED = "committed"
    CONFLICTING = "conflicting"
    CONFLICTING_IN_MEMORY = "conflicting, in memory"


class Cell(NamedTuple):
    """An entry, or folded entries, which have the term and the state of the newest."""

    # None if the heading has no number above the cell.
    index: int | None
    term: int | None
    # None if only a color tells it, or if something else is drawn over its outline.
    state: State | None
    # The command, or the range of folded entries.
    caption: str
    # Whether it has the mark of a conflict.
    is_marked: bool = False
    # Its state in words, in a cell of three lines.
    remark: str = ""
    is_fold: bool = False
    # How many entries it stands for; None if a fold doesn't say.
    size: int | None = 1
    # The term of a fold's first entry, if it says that.
    oldest_term: int | None = None


class Log(NamedTuple):
    # The texts in the place of the compacted entries, such as "compacted, t1" and "1–11".
    compacted: list[str]
    cells: list[Cell]
    # The title and the progress in the frame of an incoming snapshot.
    snapshot: list[str]
    # The column after it.
    end: int


def read_log(band: Band, start: int, ruler: str) -> Log:
    """`start` is the column after the card."""
    edge = SNAPSHOT_EDGE.match(band.top or band.text[0], start) if band.is_tall else None
    if edge is None:
        return _read_entries(band, start, ruler)
    left, right = edge.start() + edge[0].index("╭"), edge.end() - 1
    title, inside, *below = [*filter(None, [band.top]), *band.text, band.base]
    log = _read_framed_entries(inside[:right], left, ruler)
    texts = [words_of(line[left:right]) for line in [title, *below]]
    return log._replace(snapshot=list(filter(None, texts)), end=edge.end())


def _read_framed_entries(line: str, left: int, ruler: str) -> Log:
    """The frame's side covers the log's first column, so this tries what may have been there."""
    logs = [
        _read_entries(Band("", [line[:left] + side + line[left + 1 :]], ""), left, ruler)
        for side in "░▐[( "
    ]
    # A bare "1" may be a cell or the compacted range. The ruler has no index above the latter.
    is_indexed = _index_above(ruler, left, left + 2) == 1
    log = max(logs, key=lambda log: (log.end, bool(log.compacted) != is_indexed))
    if log.cells and not log.compacted:
        log.cells[0] = log.cells[0]._replace(state=None)
    return log


def _read_entries(band: Band, start: int, ruler: str) -> Log:
    block = _compacted_block(band, start)
    texts = [line[: block.stop] for line in band.text]
    compacted = [each.text for line in texts for each in phrases(line, block.start)]
    unknown = UNKNOWN_ENTRIES.match(band.text[band.is_tall], block.stop)
    end = unknown.end() if unknown else block.stop
    cells = []
    while found := _full_cell(band, end, ruler) or _bare_cell(band, end, ruler):
        cell, end = found
        cells.append(cell)
    return Log(compacted, cells, [], end)


def _compacted_block(band: Band, start: int) -> range:
    line = band.text[band.is_tall]
    left = start + line.startswith(" ", start)
    label = COMPACTED_RANGE.match(line, left)
    if line.startswith("░", left):
        # A block that has no room for its right side ends with its range.
        closed = CLOSED_BLOCK.match(line, left)
        return range(left, closed.end() if closed else label.end() if label else start)
    # A snapshot that has just been installed is solid, like an entry.
    if solid := SOLID_BLOCK.match(line, left):
        return range(left, solid.end())
    is_bare = label and "–" in label[0] and not line.startswith(("▐", "│"), left)
    is_fold = label and "▘" in band.base[left : label.end()]
    is_note = label and label.start("range") > left + 1
    if is_bare and not is_fold and not is_note:
        return range(left, label.end())
    return range(start, start)


def _full_cell(band: Band, x: int, ruler: str) -> tuple[Cell, int] | None:
    """The cell at a column, and the column after it."""
    line = band.text[0]
    # A narrow cell may be wider than its term.
    match = FULL_CELL.match(line, x) or FULL_CELL.match(line, x + line.startswith("  ", x))
    # Without a lower edge, a line is the left side of a narrow cell.
    if match is None or (match["side"] in "│╎" and not band.is_tall):
        return None
    start, end = match.start("side"), match.end()
    _, caption, remark, *_ = [*(words_of(text[start:end]) for text in band.text), "", ""]
    outline = "".join(text[start:end] for text in band.text)
    is_in_memory = match["side"] == "(" or "╎" in outline
    is_marked = bool(match["mark"])
    state = State.COMMITTED if match["side"] == "▐" else _hollow(is_in_memory, is_marked)
    index = _index_above(ruler, start, end)
    caption = caption if band.is_tall else match["command"].strip()
    return Cell(index, number(match["term"]), state, caption, is_marked, remark), end


def _bare_cell(band: Band, x: int, ruler: str) -> tuple[Cell, int] | None:
    match = BARE_CELL.match(band.text[0], x)
    if match is None or not match["label"]:
        return None
    start, end = match.span("label")
    # Marks may cover the lower teeth, but never the upper ones.
    has_upper_teeth = "▖" in band.top
    rows_of_teeth = re.finditer("[▖▘]+", band.top if has_upper_teeth else band.base)

    def first_column(row: re.Match[str]) -> int:
        """The mark of nextIndex may cover the first teeth."""
        is_covered = not has_upper_teeth and band.base.endswith("next", 0, row.start())
        return row.start() - is_covered

    teeth = [each for each in rows_of_teeth if first_column(each) < end and start < each.end()]
    if teeth:
        start, end = max(x, min(start, first_column(teeth[0]))), teeth[0].end()
    is_fold = bool(teeth or match["count"] or match["ellipsis"] or match["oldest"])
    is_adjacent = start - x <= (4 if is_fold else 3)
    has_edge = LOWER_EDGE.search(band.base[start:end]) or REPAIR_MARK.search(band.base)
    is_note = not has_edge if band.base else COUNTED_WORDS.match(band.text[0], x)
    if is_note or not is_adjacent:
        return None
    if not teeth and band.base[start : end + 1] in WIDER_EDGES:
        end += band.text[0][end] == " " and band.base[end + 1] != band.base[end]
    caption = words_of(band.text[1][start:end]) if band.is_tall else ""
    index = _index_above(ruler, start - 1, end)
    if is_fold:
        return _fold(match, index, caption), end
    is_marked = caption == "!" or bool(match["mark"]) or "!" in band.base[start:end]
    state = _narrow_state(match["line"], band.base[start:end], is_marked)
    return Cell(index, number(match["term"]), state, caption.strip("!"), is_marked), end


def _fold(match: re.Match[str], index: int | None, caption: str) -> Cell:
    size = number(match["count"] or caption.removeprefix("×"))
    if RULER_LABEL.fullmatch(caption):
        indexes = bounds(caption)
        index, size = indexes[-1], len(indexes)
    oldest = None if match["ellipsis"] else number(match["oldest"] or match["term"])
    is_marked = bool(match["mark"])
    return Cell(index, number(match["term"]), None, caption, is_marked, "", True, size, oldest)


def _narrow_state(side: str | None, base: str, is_marked: bool) -> State | None:
    if not base:
        return _hollow(side == "╎", is_marked) if side else State.COMMITTED
    if "▀" in base:
        return State.COMMITTED
    if "─" in base or "╌" in base:
        return _hollow("╌" in base, is_marked)
    return None


def _hollow(is_in_memory: bool, is_marked: bool) -> State:
    if is_marked:
        return State.CONFLICTING_IN_MEMORY if is_in_memory else State.CONFLICTING
    return State.IN_MEMORY if is_in_memory else State.ON_DISK


def _index_above(ruler: str, start: int, end: int) -> int | None:
    """The last index of the label above some columns."""
    labels = [each for each in RULER_LABEL.finditer(ruler) if start <= each.start() < end]
    return bounds(labels[-1][0])[-1] if labels else None
