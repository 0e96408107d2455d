"""Judges what a frame of the screen and the data of a web page show."""

import json
import random
import re
from collections.abc import Iterator
from typing import NamedTuple

from . import predicates
from .attempts import current_attempts
from .catalog import Catalog
from .cluster import Node, Record, majority_of, required_part
from .labels import LabelReader
from .program import Program
from .report import Statement
from .sentence import counts
from .session import Session
from .truth import Truth

FRAMES_PER_SESSION = 2
NODE_ROW = re.compile(r"^. n(\d) (.*?) +(?:term |t)(\d+) +commit(?:ted)? +(\d+)", re.M)
# A node's first line, and the indented ones below it.
NODE_BLOCK = re.compile(r"^. n(\d) (.* commit.*(?:\n  (?!n\d ).*)*)", re.M)
BALLOT_HEADING = re.compile(r"^(.*?)(?:would )?(?:vote )?(?:for )?n\d\?", re.M)
DATA_LINE = re.compile(r"━ (\d+ keys?[^━\n]*|k\d+=[^━\n]*) ━")
LABEL_BORDER = re.compile(r"  +|[\n\[\]\u2500-\u259f]")
CARD_SEPARATOR = re.compile(r", (?=\d+/|not loaded)")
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
    old_then_new = reversed(truth.configuration.halves)
    sizes = [size for half in old_then_new for size in (majority_of(half), len(half))]
    yield Comparison("majority", title and counts(title[2]), sizes)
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
    html = program.output("export", "-", "--html", "-", input=session.script(session.moments[-1]))
    data = json.loads(html.partition('id="data">')[2].partition("</script>")[0])
    # Several commands can share a step, so compare the state after the last of them.
    states = dict(_states(data))
    for step, truth in {truth.now.step: truth for truth in truths}.items():
        if step not in states:
            continue
        rows, facts = states[step]
        findings: list[Finding] = list(_cluster_facts(facts, truth))
        senders = {arrow["to"]: arrow["from"] for arrow in facts["snapshots"]}
        for id, node in truth.nodes.items():
            findings += _row(rows[id], node, truth)
            findings += _notes(rows[id], data["texts"], node, senders.get(id), truth)
        for finding in findings:
            yield truth, finding


def _states(data: Record) -> Iterator[tuple[int, tuple[dict[int, Record], Record]]]:
    """Each stop's step, with the nodes' rows and the cluster's facts. A stop holds only changes."""
    rows: dict[int, Record] = {}
    facts: Record = {}
    for step, _time, _branch, *changes in data["stops"]:
        changed_rows, changed_facts, *_ = [*changes, {}, {}]
        rows = rows | {int(id): rows.get(int(id), {}) | row for id, row in changed_rows.items()}
        facts = facts | changed_facts
        yield step, (rows, facts)


def _cluster_facts(facts: Record, truth: Truth) -> Iterator[Comparison]:
    configuration = truth.configuration
    yield Comparison("leader", facts["leader"], truth.leader.id if truth.leader else 0)
    yield Comparison("stale", set(facts["stale"]), truth.deposed)
    yield Comparison("term", facts["term"], _current_term(truth))
    yield Comparison("committed", facts["committed"], truth.last_committed.index)
    quorum = facts["quorum"]
    yield Comparison("joint", quorum["isJoint"], configuration.is_joint)
    if not configuration.is_joint:
        sizes = (majority_of(configuration.voters), len(configuration.voters))
        yield Comparison("majority", (quorum["needed"], quorum["voters"]), sizes)
    for side in facts["sides"]:
        voters = set(side["nodes"]) & configuration.voters
        running = voters & truth.now.running
        shown = (side["voters"], side["running"], side["hasQuorum"])
        true = (len(voters), len(running), configuration.is_quorum(running))
        yield Comparison("side", shown, true, min(side["nodes"]))
    for arrow in facts["snapshots"]:
        transfer = truth.incoming_transfer(arrow["to"], arrow["from"])
        yield Comparison("sender", arrow["from"], transfer and transfer["node"], arrow["to"])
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
    cut = {other for other in truth.nodes if truth.now.is_cut(id, other)}
    yield Comparison("links", set(row.get("x", [])), cut, id)
    conflicts = [
        entry.index
        for entry in node.log
        if truth.is_lost(entry) or truth.conflicts_with_leader(entry)
    ]
    # After a crash during an installation, the disk may still have the log that was replaced.
    if node.is_up or not node.is_loading:
        yield Comparison("conflict", row.get("k", 0), min(conflicts, default=0), id)
    if node.is_up:
        has_leader = any(leader.term == node.term for leader in truth.now.leaders)
        awaits_leader = id in truth.configuration.voters and not has_leader
        yield Comparison("waiting", bool(row.get("v")), awaits_leader, id)
        shown = (row["term"], row["commit"], row["last"])
        yield Comparison("state", shown, (node.term, node.commit, node.last.index), id)
        marked = [entry.index for entry in node.log if entry.index > row["s"]]
        unwritten = [entry.index for entry in node.log if not truth.has_on_disk(id, entry)]
        yield Comparison("unwritten", marked, unwritten, id)


def _notes(
    row: Record, texts: list[str], node: Node, sender: int | None, truth: Truth
) -> Iterator[Finding]:
    def text(field: str) -> str:
        """A row refers to texts by numbers that count down from -2."""
        return texts[-2 - row[field]] if row.get(field) else ""

    yield Label(text("d") or "data: empty", node.id)
    # A burst has a single stop, which shows the client after its first write.
    if text("c") and len(truth.history.at(truth.now.step, kind="proposed")) < 2:
        yield Label(text("c"), node.id)
    if row.get("n"):
        label, tone, percent = row["n"]
        yield from _card(texts[-2 - label], texts[-2 - tone], percent, node.id, truth)
    else:
        incoming = truth.incoming_transfer(node.id)
        is_due = incoming is not None and node.commit < incoming["snapshot"][0]
        yield Comparison("card", False, is_due and node.id in truth.configuration.members, node.id)
    if progress := counts(text("p")):
        transfer = truth.incoming_transfer(node.id, sender)
        true = transfer and [truth.chunks_received(transfer), transfer["chunks"]]
        yield Comparison("chunks", progress, true, node.id)
    if votes := counts(text("w")):
        tally = required_part(list(zip(votes[::2], votes[1::2])))
        yield Comparison("votes", tally, required_part(truth.vote_tally(node.id)), node.id)
    if match := re.search(r"(\d+) votes?, needs (\d+) more", text("o")):
        has, lacks = map(int, match.groups())
        yield Comparison("ballot", [(has, has + lacks)], truth.vote_tally(node.id), node.id)


def _card(label: str, tone: str, percent: int, id: int, truth: Truth) -> Iterator[Finding]:
    yield from (Label(part, id) for part in CARD_SEPARATOR.split(label))
    if "/" in label:
        received, count = counts(label)[-2:]
        yield Comparison("percent", percent, 100 * received // count, id)
    if tone == "whole":
        is_whole = any(attempt.has_replaced_log for attempt in current_attempts(id, truth))
        yield Comparison("whole", (True, percent), (is_whole, 100), id)


def _letter(node: Node, truth: Truth) -> str:
    if node.id in truth.now.frozen:
        return "="
    is_learner = node.role == "follower" and node.id in node.configuration.learners
    return "N" if is_learner else LETTERS[node.role]
