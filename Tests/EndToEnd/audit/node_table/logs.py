"""Reads a node's row of the grid: the compacted range, the cells, the marks and a snapshot's frame.

             8 9   14                the ruler
compacted    2▉2▉ … 2│3╎3╎ to 16      terms, walls, a gap, and the log's end
░░ 1–7 ░░     ▉ ▉    │ ╎ ╎            commands, or `!` for a conflict
                      ╰╌╌╯ memory     the base
"""

import re
from enum import StrEnum
from typing import NamedTuple

from .text import DRAWING, Band, number, phrases, words_of

RULER_LABEL = re.compile(r"\b\d+\b")
# Only a cell of one line has its command after its term.
CELL = re.compile(
    rf" *(?:term |(?P<t>t))?(?P<term>\d+|\?)(?(t)(?P<command> [^{DRAWING}!]*?)?) *(?P<wall>[▉│╎!┃])"
)
GAP = re.compile(r" *…")
LOG_END = re.compile(r" to (\d+)")
# A "?" stands for entries that a node has not reported.
UNKNOWN_ENTRIES = re.compile(r" +\?+(?= )")

BLOCK_WORD = r"(?:compacted|truncated|snapshot)"
BLOCK_NAME = re.compile(rf"[ ░]*(?:{BLOCK_WORD}(?:, (?:last term |t)\d+)?)?(?: ?░+)?")
BLOCK_RANGE = re.compile(rf"(?P<indent> *)(?:░+ ?)?(?:{BLOCK_WORD} )?1–\d+(?: ?░+)?")
# The block of a single entry has no room for its range.
BARE_BLOCK = re.compile(r" *░{1,2}(?= )")
FRAME_BASE = re.compile(r" ?(?P<edge>╰[^╯]+╯)")

# In a note, the same question follows its index and a colon.
PROBE = re.compile(r"(?<!: )(?:term |t)(\d+)\?")
NEXT_INDEX = re.compile(r"↑(?:nextIndex|next|Next)?")
MEMORY = r"(?:in )?memory"
MEMORY_BRACKET = re.compile(rf"(?:{MEMORY}: )?(?P<bracket>╰╌* ?(?:{MEMORY})? ?╌*╯)(?: {MEMORY})?")
INDEX_BELOW = re.compile(r"╰#\d+|#\d+╯")


class State(StrEnum):
    IN_MEMORY = "in memory"
    ON_DISK = "on disk"
    COMMITTED = "committed"


WALLS = {"╎": State.IN_MEMORY, "│": State.ON_DISK, "▉": State.COMMITTED}


class Cell(NamedTuple):
    # None if the ruler has no number above the cell.
    index: int | None
    term: int | None
    # None if the mark of a conflict takes its wall.
    state: State | None
    # The command.
    caption: str
    # Whether it has the mark of a conflict.
    is_marked: bool
    # Its state in words, in a cell of three lines.
    remark: str
    # The index in a mark such as `╰#4` below it.
    index_below: int | None
    # Whether `╰╌ in memory ╌╯` is below it.
    is_bracketed: bool


class Log(NamedTuple):
    # The texts in the place of the compacted entries, such as "compacted, t1" and "1–11".
    compacted: list[str]
    # The cells between the gaps. A gap at either end of the log has an empty run beside it.
    runs: list[list[Cell]]
    # The index in "to 13".
    last_index: int | None
    # The index and the term that a repair asks about, if the ruler has that index.
    probe: tuple[int, int] | None
    # The title and the progress in the frame of an incoming snapshot.
    snapshot: list[str]
    # The column after it.
    end: int
    # The node's lines without the log and its marks.
    rest: Band


def read_log(band: Band, start: int, ruler: str) -> Log:
    """`start` is the column after the card."""
    edge = FRAME_BASE.match(band.base, start)
    if edge is None or band.wire[edge.start("edge")] != "│":
        return _read_entries(band, start, ruler)
    left, right = edge.span("edge")
    lines = [*filter(None, [band.top]), *band.text, band.base]
    # Around a log of one line, the frame has no upper edge.
    entries = lines.pop(1 if band.is_tall else 0)
    log = _read_entries(Band("", [entries[: right - 1]], ""), left + 1, ruler)
    texts = [words_of(line[left:right]) for line in [*lines, *log.rest.text]]
    rest = Band(
        _erase(band.top, left, right),
        [_erase(line, left, right) for line in band.text],
        _erase(band.base, left, right),
    )
    return log._replace(snapshot=list(filter(None, texts)), end=right, rest=rest)


def _read_entries(band: Band, start: int, ruler: str) -> Log:
    text = [_without(NEXT_INDEX, _without(PROBE, line, start), start) for line in band.text]
    x = _end_of_block(band, start)
    compacted = [each.text for line in text for each in phrases(line[:x], start)]
    if x == start and (bare := BARE_BLOCK.match(band.wire, start)):
        x = bare.end()
        compacted = [f"1–{_index_above(range(x - 1, x), ruler)}"]
    if unknown := UNKNOWN_ENTRIES.match(band.wire, x):
        x = unknown.end()
    runs: list[list[Cell]] = [[]]
    while match := CELL.match(band.text[0], x) or GAP.match(band.text[0], x):
        if match.re is GAP:
            runs.append([])
        else:
            runs[-1].append(_cell(match, band, ruler))
        x = match.end()
    log_end = LOG_END.match(band.text[0], x)
    text = [_erase(line, start, x) for line in text]
    if log_end:
        text[0] = _erase(text[0], *log_end.span())
    base = band.base
    for mark in (PROBE, NEXT_INDEX, MEMORY_BRACKET, INDEX_BELOW):
        base = _without(mark, base, start)
    last_index = int(log_end[1]) if log_end else None
    probe = _probe(band, start, ruler)
    return Log(compacted, runs, last_index, probe, [], x, Band(band.top, text, base))


def _end_of_block(band: Band, start: int) -> int:
    """The column after the compacted range; `start` if there is none."""
    block = BLOCK_RANGE.match(band.wire, start)
    if block is None:
        return start
    # A snapshot that has just been installed has no hatching. Unlike a note, it is centered.
    is_note = block.end() + len(block["indent"]) > len(band.wire)
    if is_note:
        return start
    if not band.is_tall:
        return block.end()
    name = BLOCK_NAME.match(band.text[0], start)
    return max(block.end(), start + len(name[0].rstrip()))


def _cell(match: re.Match[str], band: Band, ruler: str) -> Cell:
    left, wall = match.start(), match.start("wall")
    # The blanks before its term may be those of a cell that the compacted range covers.
    inside = range(match.end() - len(match[0].lstrip()), wall)
    lower_lines = [words_of(_without(PROBE, line, 0)[left:wall]) for line in band.text[1:]]
    caption, remark, *_ = [*lower_lines, "", ""]
    has_red_line = any(line.endswith("!") for line in lower_lines)
    return Cell(
        index=_index_above(inside, ruler),
        term=number(match["term"]),
        state=WALLS.get(match["wall"]),
        caption=caption.removesuffix("!") or (match["command"] or "").strip(),
        is_marked=has_red_line or match["wall"] not in WALLS,
        remark=remark.removesuffix("!"),
        index_below=_index_below(inside, band.base),
        is_bracketed=_is_bracketed(wall, band.base),
    )


def _probe(band: Band, start: int, ruler: str) -> tuple[int, int] | None:
    for line in (band.text[-1], band.base):
        if probe := PROBE.search(line, start):
            middle = probe.start() + len(probe[0]) // 2
            index = _index_above(range(middle, middle + 1), ruler)
            return None if index is None else (index, int(probe[1]))
    return None


def _index_above(columns: range, ruler: str) -> int | None:
    """A label may overhang the walls of its cell, so `columns` must not include those."""
    for label in RULER_LABEL.finditer(ruler):
        if label.start() < columns.stop and columns.start < label.end():
            return int(label[0])
    return None


def _index_below(columns: range, base: str) -> int | None:
    for mark in INDEX_BELOW.finditer(base):
        corner = mark.start() if mark[0].startswith("╰") else mark.end() - 1
        if corner in columns:
            return int(mark[0].strip("╰#╯"))
    return None


def _is_bracketed(x: int, base: str) -> bool:
    bracket = MEMORY_BRACKET.search(base)
    return bracket is not None and x in range(*bracket.span("bracket"))


def _without(mark: re.Pattern[str], line: str, start: int) -> str:
    for match in mark.finditer(line, start):
        line = _erase(line, *match.span())
    return line


def _erase(line: str, start: int, end: int) -> str:
    return line[:start] + " " * len(line[start:end]) + line[end:]
