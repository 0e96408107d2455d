"""Judges the table of nodes in a frame of the screen."""

import re
from collections.abc import Iterator

from .catalog import Catalog
from .cluster import Entry, Node
from .findings import Comparison, Finding
from .labels import LabelReader, names_command
from .node_table import Cell, NodeRow, NodeTable, Side, State, phrases, read_table
from .notes import NoteReader
from .pills import wire_findings
from .sentence import counts
from .tallies import TallyReader
from .truth import Truth
from .vote_table import VoteReader

# The status line names the majorities of a joint configuration. Tallies show any other.
MAJORITY = re.compile(r"(?:majorities|joint consensus): (\d+ of \d+ old[^·\n]*)")
ROLES = {
    "leader": r"(stale )?(LEADER|leader|LDR)|stale",
    "candidate": r"candidate",
    "precandidate": r"pre-vote|pre-candidate|pre-cand\.",
    "follower": r"follower|follows n\d|learner|new|removed|(voter, )?(joining|leaving)",
    "down": r"crashed",
}
REMARKS = {
    State.IN_MEMORY: "in memory",
    State.ON_DISK: "on disk",
    State.CONFLICTING: "conflict",
    State.CONFLICTING_IN_MEMORY: "conflict",
}
COMPACTED_RANGE = re.compile(r"(?:1?–)?(\d+)(?: compacted| truncated)?")
COMPACTED_TERM = re.compile(r"\w+, (?:last term |t)(\d+)")


class FrameReader:
    def __init__(self, catalog: Catalog) -> None:
        tallies = TallyReader(catalog)
        self.notes = NoteReader(catalog, tallies)
        self.votes = VoteReader(catalog, tallies)
        self.headings = LabelReader(catalog, r"card\.forgottenCommit")
        self.walls = LabelReader(
            catalog, r"band\.(majority|noMajority|tooFewRunning|oldOnly|newOnly)"
        )
        self.roles = LabelReader(catalog, r"rows\.(learner|leaving|joining|newcomer|removed)")

    def findings(self, frame: str, truth: Truth) -> Iterator[Finding]:
        if majority := MAJORITY.search(frame):
            yield Comparison("majority", counts(majority[1]), truth.configuration.majority_sizes)
        table = read_table(frame)
        yield Comparison(
            "sides", [{row.id for row in side.rows} for side in table.sides], truth.sides
        )
        yield from self._heading(table, truth)
        yield from self.votes.findings(table, truth)
        for side in table.sides:
            yield from self._walls(side, table, truth)
            yield from wire_findings(side, truth)
        for row in table.rows:
            node = truth.nodes[row.id]
            yield from _card(row, node, truth)
            if (role := self.roles.label(row.role, row.id, truth.now)).readings:
                yield role
            yield from _log(row, node, truth)
            yield from self.notes.findings(row, truth)
            yield from _has_tally(row, table, node)

    def _heading(self, table: NodeTable, truth: Truth) -> Iterator[Finding]:
        for phrase in phrases(table.sides[0].title):
            label = self.headings.label(phrase.text, table.rows[0].id, truth.now)
            if label.readings:
                yield label

    def _walls(self, side: Side, table: NodeTable, truth: Truth) -> Iterator[Finding]:
        adjacent_walls = (side is not table.sides[0]) + (side is not table.sides[-1])
        yield Comparison("bands", len(side.voters), adjacent_walls)
        nodes = " ".join(row.name for row in side.rows)
        for text in side.voters:
            yield self.walls.label(text, side.rows[0].id, truth.now, f"{nodes}: ")


def _card(row: NodeRow, node: Node, truth: Truth) -> Iterator[Comparison]:
    id = node.id
    roles = [role for role, words in ROLES.items() if re.fullmatch(words, row.role)]
    yield Comparison("role", roles, [node.role], id)
    if row.is_frozen:
        yield Comparison("frozen", True, id in truth.now.frozen, id)
    if row.role.startswith("follows"):
        yield Comparison("follows", row.role, f"follows n{node.leader}", id)
    # The word "frozen" may take the place of the vote.
    omits_vote = row.is_one_line or (row.vote is None and id in truth.now.frozen)
    vote = f"n{node.vote}" if node.vote and not omits_vote else None
    yield Comparison("state", (row.term, row.vote, row.commit), (node.term, vote, node.commit), id)
    yield Comparison("applied", row.applied, node.applied, id)
    yield Comparison("stale", "stale" in row.role, id in truth.deposed, id)


def _has_tally(row: NodeRow, table: NodeTable, node: Node) -> Iterator[Comparison]:
    """Every candidate has a tally, and so has a leader that is waiting to commit an entry."""
    has_own_cell = bool(row.ballots) and any(each.candidate == node.id for each in table.campaigns)
    has_tally = has_own_cell or any(map(TallyReader.is_tally, row.notes))
    if node.is_campaigning:
        yield Comparison("candidate-has-tally", has_tally, True, node.id)
    elif node.is_leader and node.commit < node.last.index:
        yield Comparison("leader-has-tally", has_tally, True, node.id)


# Logs


def _log(row: NodeRow, node: Node, truth: Truth) -> Iterator[Comparison]:
    # After a crash during an installation, the disk may still have the log that was replaced.
    if not node.is_up and node.is_loading:
        return
    yield from _compacted(row, node, truth)
    # Not every cell has a number above it, so they are counted from the end of the log.
    last = node.last.index
    for cell in reversed(row.cells):
        if cell.index is not None and (cell.caption or not cell.is_fold):
            yield Comparison("cell-index", cell.index, last, node.id)
        first = last - cell.size + 1 if cell.size else None
        yield from _cell(cell, first, last, node, truth)
        if first is None:
            return
        last = first - 1
    yield Comparison(
        "log-length", node.last.index - last, node.last.index - node.truncated, node.id
    )


def _compacted(row: NodeRow, node: Node, truth: Truth) -> Iterator[Comparison]:
    ranges = [match for text in row.compacted if (match := COMPACTED_RANGE.fullmatch(text))]
    if ranges or node.truncated:
        yield Comparison("compacted", [int(each[1]) for each in ranges], [node.truncated], node.id)
    for match in filter(None, map(COMPACTED_TERM.fullmatch, row.compacted)):
        # A cluster may start from a snapshot, whose term no election explains.
        start = truth.history.start
        entry = start if node.truncated == start.index else truth.entry_at(node.id, node.truncated)
        yield Comparison("compacted-term", int(match[1]), entry.term, node.id)


def _cell(
    cell: Cell, first: int | None, last: int, node: Node, truth: Truth
) -> Iterator[Comparison]:
    entries = {entry.index: entry for entry in node.log}
    entry = entries.get(last)
    name = "fold" if cell.is_fold else "cell"
    if entry is None or cell.term is not None:
        yield Comparison(name, Entry(last, cell.term), entry, node.id)
    if entry is None:
        return
    if cell.oldest_term is not None and first is not None:
        yield Comparison("fold-start", Entry(first, cell.oldest_term), entries.get(first), node.id)
    state = _state(entry, node, truth)
    if cell.state is not None:
        yield Comparison("cell-state", (entry, str(cell.state)), (entry, str(state)), node.id)
    elif cell.is_marked:
        yield Comparison(
            "cell-conflict", (entry, True), (entry, truth.is_conflicting(entry)), node.id
        )
    if cell.remark:
        yield Comparison("cell-remark", (entry, cell.remark), (entry, REMARKS.get(state)), node.id)
    if cell.caption and not cell.is_fold:
        command = node.log[entry]
        true = cell.caption if names_command(cell.caption, command) else command
        yield Comparison("cell-command", (entry, cell.caption), (entry, true), node.id)


def _state(entry: Entry, node: Node, truth: Truth) -> State:
    is_on_disk = truth.has_on_disk(node.id, entry)
    if truth.is_conflicting(entry):
        return State.CONFLICTING if is_on_disk else State.CONFLICTING_IN_MEMORY
    if not is_on_disk:
        return State.IN_MEMORY
    return State.ON_DISK if entry.index > node.commit else State.COMMITTED
