"""Judges what a frame of the screen and the data of a web page show."""

import json
import random
import re
from collections.abc import Iterator

from .catalog import Catalog
from .cluster import Node, Record
from .findings import Comparison, Finding, verdict
from .frames import FrameReader
from .labels import SHARED_KEYS, LabelReader
from .program import Program
from .report import Statement
from .sentence import counts, shares
from .session import HEADER, Session
from .tallies import TallyReader, campaign_heading
from .truth import Truth

# How many of a session's highlights are drawn, and how many of its other moments of each kind.
HIGHLIGHTS_PER_SESSION = 2
SAMPLES_PER_KIND = 1
NARROW_SIZE = "80x24"
WIDE_SIZES = ("120x36", "160x60")
PAGE_KEYS = rf"{SHARED_KEYS}|export\.generating"
LETTERS = {"follower": "F", "candidate": "C", "precandidate": "P", "leader": "L", "down": "X"}


def judge(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    yield from judge_frames(program, catalog, session, truths)
    for truth, finding in _page(program, catalog, session, truths):
        key, text, is_true = verdict("html", finding, truth)
        yield Statement(key, session, truth.now, "export --html", text), is_true


def _current_term(truth: Truth) -> int:
    return truth.leader.term if truth.leader else truth.highest_term


# The screen


def judge_frames(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    reader = FrameReader(catalog)
    for number, size in _frames_to_draw(session):
        truth = truths[number]
        script = session.script(truth.now)
        frame = program.output("export", "-", "--frame", "-", "--size", size, input=script)
        question = f"export --frame --size {size}"
        for finding in reader.findings(frame, truth):
            key, text, is_true = verdict("frame", finding, truth)
            yield Statement(key, session, truth.now, question, text), is_true


def _frames_to_draw(session: Session) -> Iterator[tuple[int, str]]:
    for number in session.pictures:
        yield from ((number, size) for size in (NARROW_SIZE, *WIDE_SIZES))
    if session.is_closeup:
        return
    dice = random.Random(session.seed)

    def sample(numbers: list[int], count: int) -> list[int]:
        return dice.sample(numbers, min(count, len(numbers)))

    # Few highlights have a vote table, or anything on the wires.
    busy = [moment for moment in session.moments if moment.messages]
    elections = [each for each in busy if any(node.is_campaigning for node in each.nodes.values())]
    numbers = sample(list(session.highlights), HIGHLIGHTS_PER_SESSION)
    for moments in (busy, elections):
        numbers += sample([moment.number for moment in moments], SAMPLES_PER_KIND)
    for number in numbers:
        yield number, NARROW_SIZE
        yield number, dice.choice(WIDE_SIZES)


# The web page


def _page(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Truth, Finding]]:
    if session.is_closeup:
        return
    tallies, labels = TallyReader(catalog), LabelReader(catalog, PAGE_KEYS)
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
        findings += _campaigns(scene, truth, tallies)
        for id, node in truth.nodes.items():
            findings += _row(rows[id], node, truth)
            findings += _notes(scene["nodes"][id - 1], node, truth, labels)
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
        yield Comparison("majority", counts(scene["detail"]), truth.configuration.majority_sizes)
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
        yield from reader.of_page(campaign["tally"], id, about, truth)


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
    conflicts = [entry.index for entry in node.log if truth.is_conflicting(entry)]
    # After a crash during an installation, the disk may still have the log that was replaced.
    if node.is_up or not node.is_loading:
        yield Comparison("conflict", row.get("k", 0), min(conflicts, default=0), id)
    if node.is_up:
        shown = (row["term"], row["commit"], row["last"])
        yield Comparison("state", shown, (node.term, node.commit, node.last.index), id)
        marked = [entry.index for entry in node.log if entry.index > row["s"]]
        unwritten = [entry.index for entry in node.log if not truth.has_on_disk(id, entry)]
        yield Comparison("unwritten", marked, unwritten, id)


def _notes(shown: Record, node: Node, truth: Truth, reader: LabelReader) -> Iterator[Finding]:
    notes = shown["notes"]
    for note in notes:
        if note.get("kind") in ("data", "client", "snapshot"):
            yield reader.label(note["text"], node.id, truth.now)
    if not any(note.get("kind") == "data" for note in notes):
        yield reader.label("data: empty", node.id, truth.now)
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
