"""The reader of the node table understands every layout, and the auditor notices a false table."""

import functools
from collections.abc import Callable
from pathlib import Path

import pytest
from audit import pictures, scenes
from audit.catalog import Catalog
from audit.history import History
from audit.node_table import State, UnreadableTable, read_table
from audit.program import Program as AuditedProgram
from audit.truth import Truth
from support import Program

pytestmark = pytest.mark.cpu

TWO_LEADERS = """raftarium 1
cluster nodes=5 seed=1 ordered=on
campaign n1
run 40ms
partition n1 n2 | n3 n4 n5
propose n1 put x 1
campaign n3
run 40ms
propose n3 put y 2
run 3ms
"""


# These sizes give a node one to six lines.
@pytest.mark.parametrize("size", ["80x16", "80x21", "80x26", "120x38", "160x46", "160x60"])
def test_every_layout_is_read_alike(program: Program, size: str) -> None:
    frame = program.output("export", "-", "--frame", "-", "--size", size, input=TWO_LEADERS)
    table = read_table(frame)
    assert [[row.id for row in side.rows] for side in table.sides] == [[1, 2], [3, 4, 5]]
    assert [side.voters for side in table.sides] == [
        ["2 voters: no majority"],
        ["3 voters: a majority"],
    ]
    stale, leader = table["n1"], table["n3"]
    assert stale.role.startswith("stale")
    assert (stale.term, stale.commit, stale.applied) == (1, 1, 1)
    assert (stale.cells[-1].index, stale.cells[-1].state) == (2, State.CONFLICTING)
    assert (leader.role, leader.term, leader.commit, leader.applied) == ("LEADER", 2, 2, 2)
    assert [(cell.index, cell.term) for cell in leader.cells] == [(1, 1), (2, 2), (3, 2)]
    assert leader.cells[1].state in (State.COMMITTED, State.APPLIED)
    assert (leader.cells[2].state, leader.cells[2].caption) == (State.ON_DISK, "y=2")
    assert "entry 3: 1 of 5" in leader.words


def test_a_frame_without_a_table_is_refused() -> None:
    with pytest.raises(UnreadableTable):
        read_table(" n1 leads term 1\n\n─ History ─────\n")


class Forger(AuditedProgram):
    """Replaces a text in the program's frames."""

    def __init__(self, path: Path, folder: Path) -> None:
        super().__init__(path, folder)
        self.replacement = ("", "")
        self.honest_output = functools.cache(super().output)

    def output(self, *arguments: str, input: str = "") -> str:
        output = self.honest_output(*arguments, input=input)
        return output.replace(*self.replacement) if "--frame" in arguments else output


FalseKeys = Callable[[str, str], set[str]]


@pytest.fixture(scope="module")
def false_keys(program: Program, module_folder: Path) -> FalseKeys:
    """Returns the kinds of false statements in the scenes' tables after a replacement."""
    forger = Forger(program.path, module_folder)
    catalog = Catalog(forger.output("--print-language"))
    sessions = [session for session in scenes.play_scenes(forger) if session.pictures]
    histories = [History(forger, session) for session in sessions]

    def judge(old: str, new: str) -> set[str]:
        forger.replacement = (old, new)
        keys = set()
        for history in histories:
            truths = [Truth(history, moment) for moment in history.session.moments]
            verdicts = pictures.judge(forger, catalog, history.session, truths)
            keys |= {statement.key for statement, verdict in verdicts if verdict is False}
        return keys

    return judge


def test_the_real_tables_are_true(false_keys: FalseKeys) -> None:
    assert false_keys("", "") == set()


@pytest.mark.parametrize(
    ("old", "new", "key"),
    [
        (" new voters", " new voters, 1 of 1", "frame-majority"),
        ("n4 candidate", "n4 follower ", "frame-role"),
        ("stale LEADER", "LEADER      ", "frame-stale"),
        ("follows n1", "follows n3", "frame-follows"),
        ("voted n3", "voted n2", "frame-state"),
        ("data: k1=1", "data: k1=2", "data.labeled"),
        ("▐ term 2 ", "▐ term 1 ", "frame-cell"),
        ("┃ term 1! ┃", "│ term 1  │", "frame-cell-state"),
        ("▐ term", "▐ Term", "frame-has-cells"),
        ("■■□□□", "■□□□□", "frame-boxes"),
        ("entry 2: 2 of 5", "entry 2: 1 of 5", "tally.share"),
        ("entry 2: 2 of 5", "entry 2: 2 in 5", "frame-has-tally"),
        ("2 of 5 votes", "2 of 4 votes", "tally.share"),
        ("needs 3", "needs 1", "tally.needs"),
        (", needs 3", ", wants 3", "frame-label"),
        ("of 3, new", "of 4, new", "tally.joint"),
        ("needs 2", "needs 1", "tally.needsBoth"),
        (", needs 3", ", committed", "tally.committed"),
        ("cannot win: it needs 3", "won", "tally.won"),
        ("cannot win: it needs 3", "passed", "tally.passed"),
        ("cannot win: it needs 3", "ended", "tally.ended"),
        (", won", ", cannot win", "tally.cannotWin"),
        ("up to entry 2", "up to entry 3", "tally.committedUpTo"),
        ("unaware of term 2", "unaware of term 1", "tally.unaware"),
        ("is from term 1:", "is from term 2:", "tally.olderTerm"),
        ("has entry 2", "has entry 3", "wire.holds"),
        ("counted for entry 2", "has entry 2", "wire.holds"),
        ("counted for entry 2", "counted for entry 3", "wire.counted"),
        ("entry 3 is committed,", "entry 2 is committed,", "card.forgottenCommit"),
        ("C-old only", "C-new only", "band.newOnly"),
        ("C-new only", "C-old only", "band.oldOnly"),
        ("▼ 3 voters", "▼ 4 voters", "band.majority"),
        ("▲ 2 voters", "▲ 1 voter", "band.noMajority"),
        ("2 running", "1 running", "band.tooFewRunning"),
        ("▲ 2 voters", "▲ 2 nodes", "frame-label"),
        ("▲ 2 voters", "  2 voters", "frame-bands"),
        ("PARTITION", "partition", "frame-sides"),
    ],
)
def test_a_forgery_is_noticed(false_keys: FalseKeys, old: str, new: str, key: str) -> None:
    assert key in false_keys(old, new)
