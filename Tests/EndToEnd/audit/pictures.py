"""Judges what a frame of the screen and the data of a web page show."""

import json
import random
import re
from collections.abc import Iterator
from typing import NamedTuple

from . import predicates
from .catalog import Catalog
from .cluster import Node, Record, majority_of
from .labels import LabelReader
from .program import Program
from .report import Statement
from .sentence import counts, shares
from .session import HEADER, Session
from .truth import Truth

FRAMES_PER_SESSION = 2
NODE_ROW = re.compile(r"^. n(\d) (.*?) +(?:term |t)(\d+) +commit(?:ted)? +(\d+)", re.M)
# A node's first line, and the indented ones below it.
NODE_BLOCK = re.compile(r"^. n(\d) (.* commit.*(?:\n  (?!n\d ).*)*)", re.M)
BALLOT_HEADING = re.compile(r"^(.*?)(?:would )?(?:vote )?(?:for )?n\d\?", re.M)
DATA_LINE = re.compile(r"━ (\d+ keys?[^━\n]*|k\d+=[^━\n]*) ━")
LABEL_BORDER = re.compile(r"  +|[\n\[\]\u2500-\u259f]")
TITLE = re.compile(r"^─ term (\d+) ─.*?(?:majority|joint consensus): ([^─]*)", re.M)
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


Finding = Comparison | Label


def judge(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    reader = LabelReader(catalog)
    for view, examine in (("frame", _frames), ("html", _page)):
        for truth, finding in examine(program, session, truths):
            for key, text, verdict in _verdicts(view, finding, reader, truth):
                yield Statement(key, session, truth.now, f"export --{view}", text), verdict


def _verdicts(
    view: str, finding: Finding, reader: LabelReader, truth: Truth
) -> Iterator[tuple[str, str, bool | None]]:
    if isinstance(finding, Comparison):
        yield f"{view}-{finding.name}", str(finding), finding.shown == finding.true
    elif sentence := reader.read(finding.text, finding.node, truth.now):
        yield sentence.key, sentence.line.text, predicates.judge(sentence, truth)
    elif finding.must_be_known:
        yield f"{view}-label", f"no template has the label '{finding.text}'", False


def _current_term(truth: Truth) -> int:
    return truth.leader.term if truth.leader else truth.highest_term


def _majority_sizes(truth: Truth) -> list[int]:
    old_then_new = reversed(truth.configuration.halves)
    return [size for half in old_then_new for size in (majority_of(half), len(half))]


# The screen


def _frames(
    program: Program, session: Session, truths: list[Truth]
) -> Iterator[tuple[Truth, Finding]]:
    highlights = [truths[number] for number in session.highlights]
    random.Random(session.seed).shuffle(highlights)
    for truth in highlights[:FRAMES_PER_SESSION]:
        script = session.script(truth.now)
        frame = program.output("export", "-", "--frame", "-", "--size", "160x60", input=script)
        for finding in (*_frame(frame, truth), *_frame_labels(frame)):
            yield truth, finding


def _frame(frame: str, truth: Truth) -> Iterator[Comparison]:
    title = TITLE.search(frame)
    yield Comparison("term", title and int(title[1]), _current_term(truth))
    yield Comparison("majority", title and counts(title[2]), _majority_sizes(truth))
    if title:
        is_leaderless = re.search(r"no (current )?leader", title[0]) is not None
        yield Comparison("leaderless", is_leaderless, truth.leader is None)
    rows = NODE_ROW.findall(frame)
    yield Comparison("nodes", {int(id) for id, *_ in rows}, set(truth.nodes))
    for id, role, term, commit in rows:
        node = truth.nodes[int(id)]
        if node.id in truth.now.running:
            yield Comparison("state", (int(term), int(commit)), (node.term, node.commit), node.id)
            yield Comparison("stale", "stale" in role, node.id in truth.deposed, node.id)


def node_blocks(frame: str) -> list[tuple[str, str]]:
    """Each node's lines. An "ignored" in a ballot is removed, because it isn't about a snapshot."""
    if heading := BALLOT_HEADING.search(frame):
        column = len(heading[1])
        frame = "\n".join(
            line[:column] + re.sub(r"(?<!snapshot )ignored", "", line[column:])
            for line in frame.splitlines()
        )
    return NODE_BLOCK.findall(frame)


def _frame_labels(frame: str) -> Iterator[Label]:
    for id, block in node_blocks(frame):
        if data := DATA_LINE.search(block):
            yield Label(f"data: {data[1]}", int(id))
        for text in LABEL_BORDER.split(block):
            yield Label(text.strip(), int(id), must_be_known=False)


# The web page


def _page(
    program: Program, session: Session, truths: list[Truth]
) -> Iterator[tuple[Truth, Finding]]:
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
    for campaign in scene.get("campaigns", []):
        if match := re.search(r"(\d+) votes?, needs (\d+) more", campaign["tally"]):
            (has, lacks), id = map(int, match.groups()), campaign["candidate"]
            yield Comparison("ballot", [(has, has + lacks)], truth.vote_tally(id), id)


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
    conflicts = [
        entry.index
        for entry in node.log
        if truth.is_lost(entry) or truth.conflicts_with_leader(entry)
    ]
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
    transfer = truth.incoming_transfer(id, sender and int(sender[1]))
    true = transfer and [truth.chunks_received(transfer), transfer["chunks"]]
    yield Comparison("chunks", progress, true, id)
    yield Comparison("percent", card["percent"], 100 * progress[0] // progress[1], id)


def _letter(node: Node, truth: Truth) -> str:
    if node.id in truth.now.frozen:
        return "="
    is_learner = node.role == "follower" and node.id in node.configuration.learners
    return "N" if is_learner else LETTERS[node.role]
