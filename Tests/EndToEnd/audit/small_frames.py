"""Judges the labels that appear only in a small frame, in a side view, or inside a longer label."""

import re
from collections.abc import Iterator

from . import predicates
from .catalog import Catalog
from .labels import LabelReader
from .node_table import read_table
from .pictures import texts_beside_log
from .program import Program
from .report import Statement
from .session import Session
from .truth import Truth

ROW_KEYS = re.compile(
    r"grid\.(compacted|truncatedRange|undeleted|ticksLeft)"
    r"|snapshot\.label\.(startedOver|ignored|notMember)"
)
VIEW_KEYS = {
    "snapshots": re.compile(r"chart\.noSnapshot"),
    "disk": re.compile(r"disk\.(inMemory|differs|batches|moreBatches)|grid\.keys"),
}


def judge(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    for number, size, view, selected in session.frames:
        truth = truths[number]
        looks = [f"look n{selected}"] if selected else []
        looks += [f"look zoom {view}"] if view else []
        script = session.script(truth.now, *looks)
        frame = program.output("export", "-", "--frame", "-", "--size", size, input=script)
        question = "; ".join([*looks, f"export --frame --size {size}"])
        reader = LabelReader(catalog, VIEW_KEYS[view] if view else ROW_KEYS)
        # A view wraps its sentences.
        blocks = [(selected, " ".join(frame.split()))] if view else _node_texts(frame)
        for id, block in blocks:
            for sentence in reader.search(block, id, truth.now):
                text = sentence.line.text
                statement = Statement(sentence.key, session, truth.now, question, text)
                yield statement, predicates.judge(sentence, truth)


def _node_texts(frame: str) -> list[tuple[int, str]]:
    return [
        (row.id, "  ".join(row.compacted + texts_beside_log(row, side)))
        for side in read_table(frame).sides
        for row in side.rows
    ]
