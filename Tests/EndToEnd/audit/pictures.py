"""Judges what a frame of the screen and the data of a web page show."""

import json
import random
import re
from collections.abc import Iterator
from typing import NamedTuple

from . import predicates
from .catalog import Catalog
from .cluster import Entry, Node, Record, majority_of
from .labels import FRAME_KEYS, PAGE_KEYS, LabelReader
from .node_table import Cell, NodeRow, NodeTable, Phrase, Side, State, read_table
from .program import Program
from .report import Statement
from .sentence import Sentence, counts, shares
from .session import HEADER, Session
from .tallies import TALLY, TallyReader, boxes_and_numbers, campaign_above, campaign_heading
from .truth import Truth

FRAMES_PER_SESSION = 2
# The status line names the majorities of a joint configuration. Tallies show any other.
MAJORITY = re.compile(r"(?:majorities|joint consensus): (\d+ of \d+ old[^·\n]*)")
# What the table adds to a snapshot's label, and the chunks that it counts there.
SNAPSHOT_SUFFIX = re.compile(
    r", to replace this log$|(?<=chunks) received$|: (?P<chunks>\d+/\d+)$|(?<=for n\d): .*"
)
ROLES = {
    "leader": r"(stale )?LEADER",
    "candidate": r"candidate",
    "precandidate": r"pre-vote",
    "follower": r"follower|follows n\d|learner|new|removed|(voter, )?(joining|leaving)",
    "down": r"crashed",
}
LETTERS = {"follower": "F", "candidate": "C", "precandidate": "P", "leader": "L", "down": "X"}


class Comparison(NamedTuple):
    name: str
    shown: object
    true: object
    node: int | None = None

    def __str__(self) -> str:
        subject = f" for n{self.node}" if self.node else ""
        return f"shows {self.shown}{subject}, and the truth is {self.true}"


class Label(NamedTuple):
    text: str
    node: int
    # A frame's rows have other texts too, but each note of a page must have a template.
    must_be_known: bool = True


Finding = Comparison | Label | Sentence


def judge(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    tallies = TallyReader(catalog)
    for view, examine, keys in (("frame", _frames, FRAME_KEYS), ("html", _page, PAGE_KEYS)):
        reader = LabelReader(catalog, keys)
        for truth, finding in examine(program, session, truths, tallies):
            for key, text, verdict in _verdicts(view, finding, reader, truth):
                yield Statement(key, session, truth.now, f"export --{view}", text), verdict


def _verdicts(
    view: str, finding: Finding, reader: LabelReader, truth: Truth
) -> Iterator[tuple[str, str, bool | None]]:
    if isinstance(finding, Comparison):
        yield f"{view}-{finding.name}", str(finding), finding.shown == finding.true
    elif isinstance(finding, Sentence):
        yield finding.key, finding.line.text, predicates.judge(finding, truth)
    elif sentence := reader.read(finding.text, finding.node, truth.now):
        yield sentence.key, sentence.line.text, predicates.judge(sentence, truth)
    elif finding.must_be_known:
        yield f"{view}-label", f"no template has the label '{finding.text}'", False


def _current_term(truth: Truth) -> int:
    return truth.leader.term if truth.leader else truth.highest_term


def _majority_sizes(truth: Truth) -> list[int]:
    old_then_new = reversed(truth.configuration.halves)
    return [size for half in old_then_new for size in (majority_of(half), len(half))]


def _tally(text: str, id: int, about: str, truth: Truth, reader: TallyReader) -> Iterator[Finding]:
    for sentence in reader.read_tally(text, id, truth.now, about):
        yield sentence or Label(text, id)
    if pair := boxes_and_numbers(text):
        yield Comparison("boxes", *pair, id)


def _is_conflicting(entry: Entry, truth: Truth) -> bool:
    return truth.is_lost(entry) or truth.conflicts_with_leader(entry)


# The screen


def _frames(
    program: Program, session: Session, truths: list[Truth], reader: TallyReader
) -> Iterator[tuple[Truth, Finding]]:
    highlights = [] if session.is_closeup else list(session.highlights)
    random.Random(session.seed).shuffle(highlights)
    for number in highlights[:FRAMES_PER_SESSION] + session.pictures:
        truth = truths[number]
        script = session.script(truth.now)
        frame = program.output("export", "-", "--frame", "-", "--size", "160x60", input=script)
        for finding in _frame(frame, truth, reader):
            yield truth, finding


def _frame(frame: str, truth: Truth, reader: TallyReader) -> Iterator[Finding]:
    majority = MAJORITY.search(frame)
    if majority or len(truth.configuration.halves) > 1:
        yield Comparison("majority", majority and counts(majority[1]), _majority_sizes(truth))
    table = read_table(frame)
    yield Comparison("sides", [{row.id for row in side.rows} for side in table.sides], truth.sides)
    for side in table.sides:
        yield from _band(side, table, truth, reader)
        yield from reader.read_heading(side, truth.now)
        for row in side.rows:
            node = truth.nodes[row.id]
            yield from _card(row, node, truth)
            yield from _log(row, node, truth)
            yield from _tallies(row, side, truth, reader)
            yield from _labels(row, side)


def _band(side: Side, table: NodeTable, truth: Truth, reader: TallyReader) -> Iterator[Finding]:
    adjacent_bands = (side is not table.sides[0]) + (side is not table.sides[-1])
    yield Comparison("bands", len(side.voters), adjacent_bands)
    for text in side.voters:
        yield reader.read_side(text, side, truth.now) or Label(text, side.rows[0].id)


def _card(row: NodeRow, node: Node, truth: Truth) -> Iterator[Finding]:
    id = node.id
    if id in truth.now.frozen:
        yield Comparison("role", row.role.split()[0], "frozen", id)
    else:
        roles = [role for role, words in ROLES.items() if re.fullmatch(words, row.role)]
        yield Comparison("role", roles, [node.role], id)
    if row.role.startswith("follows"):
        yield Comparison("follows", row.role, f"follows n{node.leader}", id)
    if id in truth.now.running:
        shown = (row.term, row.vote, row.commit)
        omits_vote = row.is_abbreviated and row.vote is None
        true = (node.term, f"n{node.vote}" if node.vote and not omits_vote else None, node.commit)
        yield Comparison("state", shown, true, id)
        yield Comparison("applied", row.applied, node.applied, id)
        yield Comparison("stale", "stale" in row.role, id in truth.deposed, id)
    if row.data or not row.is_abbreviated:
        yield Label(row.data or "data: empty", id)


def _log(row: NodeRow, node: Node, truth: Truth) -> Iterator[Comparison]:
    if not node.is_up:
        return
    for text in row.compacted:
        if bounds := re.search(r"(?<![\w ])(?:1?–)?(\d+)(?![\d–])", text):
            yield Comparison("compacted", int(bounds[1]), node.truncated, node.id)
    entries = {entry.index: entry for entry in node.log if entry.index > node.truncated}
    yield Comparison("has-cells", bool(row.cells), bool(entries), node.id)
    for cell in row.cells:
        if cell.index is not None:
            # The heading of a fold may reach beyond the end of this log.
            index = min(cell.index, node.last.index) if cell.is_fold else cell.index
            yield from _cell(cell, entries.get(index), node, truth)


def _cell(cell: Cell, entry: Entry | None, node: Node, truth: Truth) -> Iterator[Comparison]:
    if entry is None or cell.term is not None:
        true = entry and (cell.index, entry.term)
        yield Comparison("cell", (cell.index, cell.term), true, node.id)
    if entry is None:
        return
    is_on_disk = truth.has_on_disk(node.id, entry)
    if _is_conflicting(entry, truth):
        state = State.CONFLICTING if is_on_disk else State.CONFLICTING_IN_MEMORY
    elif not is_on_disk:
        state = State.IN_MEMORY
    elif entry.index > node.commit:
        state = State.ON_DISK
    else:
        # A repair's mark, or a snapshot's frame, hides the edge that says "applied".
        is_applied = entry.index <= node.applied and cell.state is State.APPLIED
        state = State.APPLIED if is_applied else State.COMMITTED
    yield Comparison("cell-state", (entry, str(cell.state)), (entry, str(state)), node.id)


def _tallies(row: NodeRow, side: Side, truth: Truth, reader: TallyReader) -> Iterator[Finding]:
    node = truth.nodes[row.id]
    tallies = list(reader.tallies(row, truth.now))
    for tally in tallies:
        yield from _tally(tally.text, node.id, _subject(tally, node, side, truth), truth, reader)
    notes = [reader.read_note(phrase.text, node.id, truth.now) for phrase in row.phrases]
    yield from filter(None, notes)
    if node.is_campaigning or (node.is_leader and node.last.index > 0):
        is_settled = any(note and note.key == "tally.committedUpTo" for note in notes)
        yield Comparison("has-tally", bool(tallies) or is_settled, True, node.id)


def _subject(tally: Phrase, node: Node, side: Side, truth: Truth) -> str:
    """The heading of the campaign that a tally belongs to. That of an entry names its subject."""
    if re.search(r"(entry |#)\d+: ", tally.text):
        return ""
    if title := campaign_above(tally, side):
        # A title that has had no room for its term is not read, so this one may be the next.
        candidates = re.findall(r"\bn(\d+)", title.text)
        if candidates and str(node.id) not in candidates:
            return ""
        return campaign_heading(node.id, title.term, title.is_pre_vote)
    # Without a title that names a term, the tally is that of the node's latest campaign.
    changes = truth.past("roleChanged", node=node.id)
    start = [change for change in changes if change["to"] in ("candidate", "precandidate")][-1]
    is_pre_vote = start["to"] == "precandidate"
    return campaign_heading(node.id, start["term"] + is_pre_vote, is_pre_vote)


def texts_beside_log(row: NodeRow, side: Side) -> list[str]:
    """In an election, a bare "ignored" is left out, because it isn't about a snapshot."""
    texts = [phrase.text for phrase in row.phrases]
    if side.campaigns:
        texts = [re.sub(r"(?<!snapshot )ignored", "", text) for text in texts]
    return row.snapshot + texts


def _labels(row: NodeRow, side: Side) -> Iterator[Label]:
    for text in texts_beside_log(row, side):
        suffix = SNAPSHOT_SUFFIX.search(text)
        yield Label(text[: suffix.start()] if suffix else text, row.id, must_be_known=False)
        if suffix and suffix["chunks"]:
            yield Label(suffix["chunks"], row.id)


# The web page


def _page(
    program: Program, session: Session, truths: list[Truth], reader: TallyReader
) -> Iterator[tuple[Truth, Finding]]:
    if session.is_closeup:
        return
    # Only a caption has a scene of its exact moment.
    script = "".join(f'{moment.command}\nsay "Look."\n' for moment in session.moments)
    html = program.output("export", "-", "--html", "-", input=f"{HEADER}\n{script}")
    data = json.loads(html.partition('id="data">')[2].partition("</script>")[0])
    states, scenes = list(_states(data)), list(_scenes(data))
    captions = re.findall(r'data-stop="(\d+)" data-scene="(\d+)"', html)
    for truth in truths:
        stop, number = map(int, captions[truth.now.number])
        (rows, facts), scene = states[stop], scenes[number]
        findings: list[Finding] = [*_cluster_facts(facts, truth), *_scene(scene, truth)]
        findings += _campaigns(scene, truth, reader)
        for id, node in truth.nodes.items():
            findings += _row(rows[id], node, truth)
            findings += _notes(scene["nodes"][id - 1], node, truth)
        for finding in findings:
            yield truth, finding


def _states(data: Record) -> Iterator[tuple[dict[int, Record], Record]]:
    """The player's rows and facts at each stop. A stop holds only changes."""
    rows: dict[int, Record] = {}
    facts: Record = {}
    for _step, _time, _branch, *changes in data["stops"]:
        changed_rows, changed_facts, *_ = [*changes, {}, {}]
        rows = rows | {int(id): rows.get(int(id), {}) | row for id, row in changed_rows.items()}
        facts = facts | changed_facts
        yield rows, facts


def _scenes(data: Record) -> Iterator[Record]:
    """A node that has not changed since the previous scene is null."""
    nodes: list[Record] = []
    for scene in data["scenes"]:
        nodes = [node or nodes[place] for place, node in enumerate(scene["nodes"])]
        yield scene | {"nodes": nodes}


def _scene(scene: Record, truth: Truth) -> Iterator[Comparison]:
    if not scene.get("isBroken"):
        yield Comparison("majority", counts(scene["detail"]), _majority_sizes(truth))
    if len(scene["sides"]) == 2:
        voters = truth.configuration.voters
        above, below = (len(voters & set(side)) for side in scene["sides"])
        yield Comparison("side", counts(scene["wall"]), [above, len(voters), below])
    for wire in scene["wires"]:
        if wire.get("state") in ("cut", "cutOneWay"):
            ends = (wire["from"], wire["to"])
            true = (truth.now.is_cut(*ends), truth.now.is_cut(*reversed(ends)))
            yield Comparison("links", (True, wire["state"] == "cut"), true, wire["from"])


def _campaigns(scene: Record, truth: Truth, reader: TallyReader) -> Iterator[Finding]:
    for campaign in scene.get("campaigns", []):
        id, term = campaign["candidate"], counts(campaign["title"].partition(":")[0])[-1]
        about = campaign_heading(id, term, is_pre_vote="PreVote" in campaign["title"])
        yield Comparison("ballot", TALLY.fullmatch(campaign["tally"]) is not None, True, id)
        yield from _tally(campaign["tally"], id, about, truth, reader)


def _cluster_facts(facts: Record, truth: Truth) -> Iterator[Comparison]:
    yield Comparison("leader", facts["leader"], truth.leader.id if truth.leader else 0)
    yield Comparison("stale", set(facts["stale"]), truth.deposed)
    yield Comparison("term", facts["term"], _current_term(truth))
    yield Comparison("committed", facts["committed"], truth.last_committed.index)
    if truth.leader:
        yield from _copies(facts["copies"] or [], truth.leader, truth)


def _copies(runs: list[list[int]], leader: Node, truth: Truth) -> Iterator[Comparison]:
    """A run of entries has its last index, its number of copies, and whether that is a quorum."""
    for entry in leader.log:
        covering = (run for run in sorted(runs) if entry.index <= run[0])
        _, copies, is_quorum = next(covering, (entry.index, 0, False))
        disks = truth.disks(entry) & leader.configuration.voters
        true = (entry, len(disks), leader.configuration.is_quorum(disks))
        yield Comparison("copies", (entry, copies, bool(is_quorum)), true)


def _row(row: Record, node: Node, truth: Truth) -> Iterator[Comparison]:
    id = node.id
    yield Comparison("role", row["r"], _letter(node, truth), id)
    conflicts = [entry.index for entry in node.log if _is_conflicting(entry, truth)]
    # After a crash during an installation, the disk may still have the log that was replaced.
    if node.is_up or not node.is_loading:
        yield Comparison("conflict", row.get("k", 0), min(conflicts, default=0), id)
    if node.is_up:
        shown = (row["term"], row["commit"], row["last"])
        yield Comparison("state", shown, (node.term, node.commit, node.last.index), id)
        marked = [entry.index for entry in node.log if entry.index > row["s"]]
        unwritten = [entry.index for entry in node.log if not truth.has_on_disk(id, entry)]
        yield Comparison("unwritten", marked, unwritten, id)


def _notes(shown: Record, node: Node, truth: Truth) -> Iterator[Finding]:
    notes = shown["notes"]
    for note in notes:
        if note.get("kind") in ("data", "client", "snapshot"):
            yield Label(note["text"], node.id)
    if not any(note.get("kind") == "data" for note in notes):
        yield Label("data: empty", node.id)
    if card := next((note for note in notes if "percent" in note), None):
        for chunks in (note["text"] for note in notes if note.get("kind") == "chunks"):
            yield from _chunks(card, counts(chunks), node.id, truth)
    else:
        incoming = truth.incoming_transfer(node.id)
        is_due = incoming is not None and node.commit < incoming["snapshot"][0]
        yield Comparison("card", False, is_due and node.id in truth.configuration.members, node.id)
    if shown["role"] == "candidate" and (votes := shares(shown["spokenRole"])):
        yield Comparison("votes", votes, truth.vote_shares(node.id), node.id)


def _chunks(card: Record, progress: list[int], id: int, truth: Truth) -> Iterator[Comparison]:
    sender = re.search(r"from n(\d+)", card["text"])
    transfer = truth.incoming_transfer(id, sender and int(sender[1])) or truth.orphaned_transfer(id)
    true = transfer and [truth.chunks_received(transfer), transfer["chunks"]]
    yield Comparison("chunks", progress, true, id)
    yield Comparison("percent", card["percent"], 100 * progress[0] // progress[1], id)


def _letter(node: Node, truth: Truth) -> str:
    if node.id in truth.now.frozen:
        return "="
    is_learner = node.role == "follower" and node.id in node.configuration.learners
    return "N" if is_learner else LETTERS[node.role]
