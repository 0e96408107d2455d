"""Judges the labels that appear only in a small frame, in a side view, or inside a longer label."""

from collections.abc import Iterator

from .catalog import Catalog
from .findings import verdict
from .labels import LabelReader
from .node_table import read_table
from .program import Program
from .report import Statement
from .session import Session
from .truth import Truth

ROW_KEYS = (
    r"grid\.(undeleted|ticksLeft)"
    r"|snapshot\.label\.(startedOver|ignored|notMember)"
)
VIEW_KEYS = {
    "snapshots": r"chart\.noSnapshot",
    "disk": r"disk\.(inMemory|differs|batches|moreBatches)|grid\.keys",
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
            for label in reader.search(block, id, truth.now):
                key, text, is_true = verdict("frame", label, truth)
                yield Statement(key, session, truth.now, question, text), is_true


def _node_texts(frame: str) -> list[tuple[int, str]]:
    rows = read_table(frame).rows
    return [(row.id, "  ".join(row.compacted + row.snapshot + row.notes)) for row in rows]
