"""Judges the sentences of playback, as a cast of the session shows them.

Each must report an event that has happened since the frame before it appeared.
"""

import json
import re
from collections.abc import Iterator
from itertools import pairwise

import pyte

from .catalog import Catalog
from .labels import pattern_of
from .predicates import playback
from .predicates.narration import PATTERNS
from .program import Program
from .report import Statement
from .sentence import Answer, Line, Sentence
from .session import Session
from .truth import Truth

COLUMNS, ROWS = 80, 24
CLOCK = re.compile(r"(?:^| +)(?:paused )?(\d+\.\d+)s$")
# The only second line while a cluster plays.
OBSTACLE = re.compile(r"(only|too few|no voter) .*running.*|[^;]* cannot hear back from a majority")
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
    for (since_ms, before), (until_ms, text) in pairwise(frames):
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


def _frames(program: Program, script: str) -> Iterator[tuple[int, str]]:
    """Each frame's clock in milliseconds, and its headline if that is playback's own."""
    options = f"--cast - --size {COLUMNS}x{ROWS} --fps 1 --speed auto".split()
    _header, *records = program.output("export", "-", *options, input=script).splitlines()
    screen = pyte.Screen(COLUMNS, ROWS)
    stream = pyte.Stream(screen)
    for _, kind, output in map(json.loads, records):
        if kind != "o":
            continue
        stream.feed(output)
        rows = [screen.buffer[y] for y in range(ROWS)]
        lines = ["".join(row[x].data for x in range(COLUMNS)).strip() for row in rows]
        first, second = lines[:2]
        is_paused = bool(second) and not OBSTACLE.fullmatch(second)
        if clock := CLOCK.search(first):
            yield round(float(clock[1]) * 1000), "" if is_paused else first[: clock.start()]
