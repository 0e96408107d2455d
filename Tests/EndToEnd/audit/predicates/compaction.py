"""Log compaction: its cause, its command, the truncation, and the deletion from disk."""

from ..cluster import Entry, Record
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .charts import STAGE_LINES, reports_stage, title_of
from .narration import narrates
from .nodes import described_node
from .registry import claim

narrates("event.compacted", "compacted", "node index=to")
narrates("store.truncated", "truncated", "node index=upTo")
narrates("store.logDeleted", "logDeleted", "node from through")
narrates("store.entryDeleted", "logDeleted", "node through")
narrates("compaction.proposes", "compactionProposed", "node index=upTo")
narrates("compaction.applies", "truncated", "node index=upTo")
narrates("compaction.compacts", "compacted", "node index=to")
narrates("compaction.deletes", "logDeleted", "node index=through")


def _beginnings(index: int, truth: Truth, **fields: object) -> list[Record]:
    """The events in which a node decided to compact through an index."""
    proposals = truth.past("compactionProposed", **fields)
    by_itself = truth.past("compacted", to=index, **fields)
    return by_itself + [proposal for proposal in proposals if proposal["upTo"][0] == index]


def _commands(id: int, index: int, truth: Truth) -> list[Entry]:
    """The entries that a node appended when it proposed to compact through an index."""
    return [
        Entry(*append["at"])
        for proposal in _beginnings(index, truth, node=id)
        for append in truth.history.at(proposal["step"], kind="proposalAppended", node=id)
    ]


@claim("nodePage.truncated")
def is_compacted_through(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth).truncated == s["index"]


@claim("compaction.overLimit", "compaction.overTinyKVLimit")
def log_was_over_the_limit(s: Sentence, truth: Truth) -> bool:
    def applied_entries(beginning: Record) -> int:
        def earlier(kind: str) -> list[Record]:
            events = truth.past(kind, node=beginning["node"])
            return [event for event in events if event["event"] < beginning["event"]]

        bases = [truth.history.start.index]
        bases += [event["to"] for event in earlier("compacted")]
        bases += [event["upTo"] for event in earlier("truncated")]
        bases += [event["snapshot"][0] for event in earlier("snapshotApplied")]
        # A crash can complete the write of a compaction without an event.
        moments = [moment for moment in truth.history.session.moments if moment.step < beginning["step"]]
        nodes = [moment.nodes.get(beginning["node"]) for moment in moments]
        bases += [node.truncated for node in nodes if node]
        return earlier("applied")[-1]["to"] - max(bases)

    index = s.context("compaction.proposes", "compaction.compacts", "chart.compaction")["index"]
    lengths = map(applied_entries, _beginnings(index, truth))
    return s["applied"] in lengths and s["applied"] >= s["limit"] == truth.history.gc_limit


@claim("compaction.commits")
def has_committed_the_command(s: Sentence, truth: Truth) -> bool:
    node, entry = truth.nodes[s["node"]], truth.entry_at(s["node"], s["index"])
    commits = truth.past("commitAdvanced", node=node.id)
    is_command = node.log.get(entry, "").startswith("compact-log")
    return is_command and any(each["from"] < entry.index <= each["to"] for each in commits)


@claim("compaction.stillOnDisk")
def entries_are_only_on_disk(s: Sentence, truth: Truth) -> bool:
    headline = s.context("compaction.applies", "compaction.compacts")
    node = truth.nodes[headline["node"]]
    return node.first_on_disk <= headline["index"] <= node.truncated


@claim("nodePage.undeleted")
def has_undeleted_entries(s: Sentence, truth: Truth) -> bool:
    node = described_node(s, truth)
    return node.first_on_disk <= node.truncated


@claim("compaction.keepsEffect")
def data_is_intact(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s.subject]
    if not node.is_up:
        raise CannotJudge
    return node.key_count == len(truth.history.data(node.machine))


# The chart


@claim("chart.compaction")
def has_begun(s: Sentence, truth: Truth) -> bool:
    return bool(_beginnings(s["index"], truth))


@claim(*STAGE_LINES)
def compaction_is_at_this_stage(s: Sentence, truth: Truth) -> bool:
    index, node = title_of(s, "chart.compaction")["index"], truth.nodes[s["node"]]
    commands = _commands(node.id, index, truth)
    if s.values["stage"] == "commit" and s.key == "chart.spokenDone":
        # The node that has committed the command may be a later leader than its proposer.
        proposed = (entry for id in truth.nodes for entry in _commands(id, index, truth))
        commits = (commit for entry in proposed for commit in truth.history.commits(entry))
        return any(each["node"] == node.id and each["step"] <= truth.now.step for each in commits)
    is_done = {
        "propose": bool(commands),
        "commit": any(map(truth.is_committed, commands)),
        "truncate": node.truncated >= index,
        "delete": node.first_on_disk > index,
    }
    return reports_stage(s, node.id, is_done[s.values["stage"]])


@claim("chart.appended")
def command_became_this_entry(s: Sentence, truth: Truth) -> bool:
    commands = _commands(s.subject, title_of(s, "chart.compaction")["index"], truth)
    return any(entry.index == s["index"] for entry in commands)


@claim("chart.truncated")
def is_truncated(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s.subject].truncated >= s["index"]


@claim("chart.deleted")
def is_deleted(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s.subject].first_on_disk > s["index"]
