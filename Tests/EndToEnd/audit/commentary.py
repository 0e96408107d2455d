"""Judges the sentences of playback, as a cast of the session shows them.

Each must report an event that has happened since the frame before it appeared, and `headlines`
compares it with the cards for as long as it stays.
"""

import json
import re
from collections.abc import Iterator
from itertools import pairwise
from typing import NamedTuple

import pyte

from . import headlines
from .catalog import Catalog
from .labels import pattern_of
from .node_table.table import read_table
from .predicates import playback
from .predicates.narration import PATTERNS
from .program import Program
from .report import Statement
from .sentence import Answer, Line, Sentence
from .session import Session
from .truth import Truth

COLUMNS, ROWS = 80, 24
CLOCK = re.compile(r"(?:^| +)(?:paused )?(\d+\.\d+)s$")
# The only second lines while a cluster plays: an obstacle, or the point of a heal.
REMARK = re.compile(
    r"(only|too few|no voter) .*running.*|[^;]* cannot hear back from a majority"
    r"|n\d+ is the stale leader of term \d+|.* are stale leaders"
    r"|.* conflicting entries|.* in a higher term than .*"
)
# The templates of History's rows, and playback's own.
FAMILIES = ("playback.", "event.", "fact.", "store.", "transfer.", "client.", "members.")
FAMILIES += ("headline.grantsVote", "headline.news.")
# What a placeholder can stand for, unless it is a number or a node.
VALUES = {
    "nodes": r"n\d[n\d, ad]*|\d+ nodes",
    "kind": r"\w+",
    "entries": r"entr\w+ \d+(?: (?:through|and) \d+)?",
    "last": r"\d+(?: from term \d+)?",
    "voters": r"n\d.*",
    "command": r"k\d+=\d+|the last of \d+ commands",
}


class Frame(NamedTuple):
    time_ms: int
    # Both lines are empty if the headline is that of a paused cluster.
    headline: str
    remark: str
    screen: str


def judge(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    truth = truths[-1]
    patterns = [
        (key, pattern_of(variant, VALUES))
        for key, event in PATTERNS.items()
        if key.startswith(FAMILIES) and event.kind and session.covers(key)
        for variants in catalog.messages[key].values()
        for variant in variants
    ]
    frames = list(_frames(program, session.script(truth.now)))
    if not frames:
        raise RuntimeError(f"seed {session.seed}: no frame of the cast shows the time")
    for frame in frames:
        if frame.headline:
            yield from _judge_by_cards(frame, session, truth)
    for (since_ms, before, *_), (until_ms, text, *_) in pairwise(frames):
        if not text or text == before:
            continue
        plain = text[0].lower() + text[1:]
        # Several templates may share a short form.
        verdicts = {}
        for key, pattern in patterns:
            if match := pattern.fullmatch(plain):
                sentence = Sentence(key, 0, None, plain, match.groupdict())
                Answer(truth.now, "play").add(Line(plain, [sentence], None))
                verdicts[key] = playback.has_just_happened(sentence, truth, since_ms, until_ms)
        if verdicts:
            key = max(verdicts, key=verdicts.get)
            yield Statement(key, session, truth.now, f"play to {until_ms} ms", text), verdicts[key]


def _judge_by_cards(
    frame: Frame, session: Session, truth: Truth
) -> Iterator[tuple[Statement, bool]]:
    lines = [frame.headline, frame.remark]
    question = f"play to {frame.time_ms} ms"
    for key, verdict in headlines.judge(lines, read_table(frame.screen), session.has_traffic):
        yield Statement(key, session, truth.now, question, " / ".join(lines)), verdict


def _frames(program: Program, script: str) -> Iterator[Frame]:
    options = f"--cast - --size {COLUMNS}x{ROWS} --fps 1 --speed auto".split()
    _header, *records = program.output("export", "-", *options, input=script).splitlines()
    screen = pyte.Screen(COLUMNS, ROWS)
    stream = pyte.Stream(screen)
    for _, kind, output in map(json.loads, records):
        if kind != "o":
            continue
        stream.feed(output)
        rows = [screen.buffer[y] for y in range(ROWS)]
        lines = ["".join(row[x].data for x in range(COLUMNS)) for row in rows]
        first, second = lines[0].strip(), lines[1].strip()
        is_paused = bool(second) and not REMARK.fullmatch(second)
        if clock := CLOCK.search(first):
            headline = ("", "") if is_paused else (first[: clock.start()], second)
            yield Frame(round(float(clock[1]) * 1000), *headline, "\n".join(lines))
