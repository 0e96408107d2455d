"""The Ready loop and Disk views."""

import re

from ..cluster import Entry, Node
from ..sentence import CannotJudge, Sentence, numbers
from ..truth import Truth
from .data import describes
from .registry import claim

# The phases of the loop that each call stands for, in plain words and in TinyKV's.
PHASES = {
    "persist": ("install", "persist"),
    "savereadystate": ("install", "persist"),
    "send": ("send",),
    "apply": ("apply",),
    "processadminrequest": ("apply",),
    "advance": ("advance",),
}
ORDER = ["install", "persist", "send", "apply", "advance", "idle"]
STORES = {"Raft batch": "raft", "raftWB": "raft", "KV batch": "kv", "kvWB": "kv"}
PLAIN_NAMES = {
    "RaftLocalState Commit": "commit",
    "RaftLocalState Term": "term",
    "RaftLocalState LastIndex": "last index",
    "RaftApplyState AppliedIndex": "applied",
    "RaftApplyState TruncatedState": "compacted",
}


def shown_node(s: Sentence, truth: Truth) -> Node:
    if s.answer.question == "export":
        return truth.nodes[s.subject]
    return truth.nodes[s.context("linear.readyLoopOf", "linear.diskOf")["id"]]


def bounds(first: int, last: int) -> list[int]:
    """The numbers in "none", "7" or "7-9"."""
    return sorted({first, last}) if first <= last else []


# The ready loop


@claim("loop.idle", "loop.labIdle", "loop.lastReady")
def is_idle(s: Sentence, truth: Truth) -> bool:
    return not shown_node(s, truth).is_busy


def _written_since_advance(id: int, truth: Truth) -> int:
    """TinyKV's `stabled` doesn't count these entries yet. Asynchronous storage is not TinyKV's."""
    writes = truth.past("persisted", node=id)
    if not writes or truth.history.is_asynchronous:
        return 0
    is_over = any(truth.since(writes[-1], kind, node=id) for kind in ("advanced", "crashed"))
    return 0 if is_over else writes[-1]["entries"]


@claim("loop.indexes", "loop.labIndexes")
def has_indexes(s: Sentence, truth: Truth) -> bool:
    memory = shown_node(s, truth).memory
    stable = memory["stable"]
    if s.key == "loop.labIndexes":
        stable -= _written_since_advance(shown_node(s, truth).id, truth)
    true = [memory["applied"], memory["commit"], stable, memory["last"][0]]
    return [s["applied"], s["committed"], s["stable"], s["last"]] == true


@claim("loop.queue.empty", "loop.queue.emptied")
def queue_is_empty(s: Sentence, truth: Truth) -> bool:
    return shown_node(s, truth).memory["queue"] == 0


@claim("loop.queue.emptied")
def inputs_have_waited(s: Sentence, truth: Truth) -> bool:
    id = shown_node(s, truth).id
    taken, previous = truth.latest("stepped", node=id), truth.latest("advanced", node=id)
    return taken["count"] == s.count and taken["event"] > previous["event"]


@claim("loop.queue.waits")
def queue_has_items(s: Sentence, truth: Truth) -> bool:
    return shown_node(s, truth).memory["queue"] == s.count


@claim("rows.waiting")
def messages_wait_for_a_frozen_node(s: Sentence, truth: Truth) -> bool:
    """A report doesn't say which of the messages in flight are already due."""
    id = shown_node(s, truth).id
    return id in truth.now.frozen and s.count <= len(truth.now.in_flight(to=id))


@claim("loop.noProposals")
def has_no_proposals(s: Sentence, truth: Truth) -> bool:
    return not shown_node(s, truth).memory["proposals"]


@claim("loop.waitingProposals")
def has_proposals(s: Sentence, truth: Truth) -> bool:
    return len(shown_node(s, truth).memory["proposals"]) == s.count


@claim("loop.proposal")
def proposal_waits(s: Sentence, truth: Truth) -> bool:
    proposals = shown_node(s, truth).memory["proposals"]
    return any((index, term) == (s["index"], s["term"]) for _, index, term in proposals)


def distance_to_call(s: Sentence, truth: Truth) -> int:
    """How many phases the loop is before a status's call; negative if it is past that call."""
    phases = PHASES[s.parent.values["call"].lower()]
    current = shown_node(s, truth).memory["phase"]
    return 0 if current in phases else ORDER.index(phases[0]) - ORDER.index(current)


@claim("loop.status.running")
def call_is_running(s: Sentence, truth: Truth) -> bool:
    return distance_to_call(s, truth) == 0 and shown_node(s, truth).id in truth.now.running


@claim("loop.status.waits", "loop.status.waitsForWrite")
def call_is_ahead(s: Sentence, truth: Truth) -> bool:
    return distance_to_call(s, truth) > 0


@claim("loop.status.done", "loop.status.doneWithoutSync")
def call_has_returned(s: Sentence, truth: Truth) -> bool:
    return distance_to_call(s, truth) < 0


@claim("loop.status.unneeded")
def call_has_no_input(s: Sentence, truth: Truth) -> bool:
    values = [field.values["value"] for field in s.line.find("loop.spokenField")]
    return all(value.startswith(("none", "unchanged")) for value in values)


@claim("loop.status.waitsForWrite", "loop.into")
def write_is_pending(s: Sentence, truth: Truth) -> bool:
    disk = shown_node(s, truth).disk
    return bool(disk["raft"]["unsynced"] or disk["kv"]["unsynced"])


@claim("loop.entry")
def entry_has_command(s: Sentence, truth: Truth) -> bool:
    commands = {entry.index: command for entry, command in shown_node(s, truth).log.items()}
    if s["index"] not in commands or "=" not in s.values["command"]:
        raise CannotJudge
    return commands[s["index"]] == "put " + s.values["command"].replace("=", " ")


@claim("loop.entry")
def entry_is_as_far_as_its_call(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    call = s.context("loop.spokenCall").values["call"].lower()
    is_done = bool(s.line.find("loop.status.done"))
    if "apply" in PHASES[call]:
        return s["index"] <= node.commit and is_done == (s["index"] <= node.applied)
    return s["index"] <= (node.last_on_disk if is_done else node.last).index


@claim("loop.snapshotThrough")
def ready_has_snapshot(s: Sentence, truth: Truth) -> bool:
    restores = truth.past("snapshotRestored", node=shown_node(s, truth).id)
    return any(restore["snapshot"][0] == s["index"] for restore in restores)


@claim("loop.task.deletes")
def deletes_compacted_entries(s: Sentence, truth: Truth) -> bool:
    return s["through"] <= shown_node(s, truth).disk["kv"]["truncated"][0]


# The disk


def row_name(s: Sentence) -> str:
    return PLAIN_NAMES.get(s.values["name"], s.values["name"])


@claim("disk.spokenRow")
def is_on_disk(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    shown = s.values["disk"]
    if row_name(s) == "data":
        return describes(shown, node.data_on_disk)
    raft, kv = node.disk["raft"], node.disk["kv"]
    if row_name(s) == "commit" and shown == "none":
        return raft["commit"] == 0
    true = {
        "entries": bounds(raft["firstOnDisk"], raft["last"][0]),
        "commit": [raft["commit"]],
        "term": [raft["term"], raft["vote"]],
        "last index": raft["last"][:1],
        "applied": kv["applied"][:1],
        "compacted": kv["truncated"][:1],
    }
    return numbers(shown.replace("--", "0")) == true[row_name(s)]


def memory_rows(node: Node) -> dict[str, list[int]]:
    memory = node.memory
    return {
        "entries": bounds(memory["dummy"][0] + 1, memory["last"][0]),
        "commit": [memory["commit"]],
        "term": [memory["term"], memory["vote"]],
        "last index": memory["last"][:1],
        "applied": [max(memory["applied"], memory["machine"][0])],
        "compacted": memory["dummy"][:1],
    }


@claim("disk.spokenRow")
def is_in_memory(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    memory, shown = node.memory, s.values["memory"]
    if memory is None:
        return shown == "lost"
    if row_name(s) == "data":
        # A session writes only one value to each key.
        return (shown == "same") == (memory["keys"] == len(node.data_on_disk))
    return numbers(shown.replace("--", "0")) == memory_rows(node)[row_name(s)]


@claim("disk.spokenDiskRow")
def region_has_status(s: Sentence, truth: Truth) -> bool:
    status = s.values["disk"].lower().replace("loading", "applying")
    return status == shown_node(s, truth).disk["kv"]["region"]


@claim("disk.deleteEntries")
def entries_are_not_deleted_yet(s: Sentence, truth: Truth) -> bool:
    if s.parent.values["fate"] == "survived":
        raise CannotJudge
    return s.indexes("entries").start >= shown_node(s, truth).disk["raft"]["firstOnDisk"]


@claim("disk.isFull")
def disk_is_full(s: Sentence, truth: Truth) -> bool:
    return shown_node(s, truth).id in truth.now.full_disks


@claim("disk.impliedCommit")
def applied_index_is_ahead_of_the_stored_commit(s: Sentence, truth: Truth) -> bool:
    disk = shown_node(s, truth).disk
    is_applied = s["index"] == disk["kv"]["applied"][0]
    return is_applied and disk["raft"]["commit"] < s["index"] <= truth.last_committed.index


@claim("disk.allSynced")
def everything_is_synced(s: Sentence, truth: Truth) -> bool:
    return not write_is_pending(s, truth)


@claim("disk.spokenBatch")
def batches_have_these_fates(s: Sentence, truth: Truth) -> bool:
    if any(other.key == "disk.moreBatches" for other in s.answer.sentences):
        raise CannotJudge
    node = shown_node(s, truth)
    store = node.disk[STORES[s.values["name"]]]
    batches = [other.values for other in s.answer.sentences if other.key == s.key]
    fates = [batch["fate"] for batch in batches if batch["name"] == s.values["name"]]
    if node.is_up:
        return fates == ["unsynced"] * len(store["unsynced"])
    lost = sum(batch["fate"].endswith("lost") for batch in batches)
    crash = truth.latest("crashed", node=node.id)
    return lost == crash["lostWrites"] and ("torn, lost" in fates) == store["torn"]


@claim("disk.spokenBatch")
def only_a_survivor_is_on_disk(s: Sentence, truth: Truth) -> bool:
    applied = re.search(r"(?:applied|AppliedIndex) (\d+)", s.values["changes"])
    if not applied:
        raise CannotJudge
    is_stored = int(applied[1]) <= shown_node(s, truth).disk["kv"]["applied"][0]
    return is_stored == (s.values["fate"] == "survived")


@claim("disk.undeleted", "disk.labUndeleted")
def compacted_entries_remain(s: Sentence, truth: Truth) -> bool:
    disk = shown_node(s, truth).disk
    last = min(disk["kv"]["truncated"][0], disk["raft"]["last"][0])
    return s.counts("indexes") == bounds(disk["raft"]["firstOnDisk"], last)


@claim("disk.files")
def has_snapshot_files(s: Sentence, truth: Truth) -> bool:
    """No node has generated the snapshot that a cluster starts from."""
    initial = {file["name"] for file in truth.history.session.moments[0].nodes[1].disk["files"]}
    true = []
    for file in shown_node(s, truth).disk["files"]:
        if file["name"] in initial:
            continue
        received = "loaded" if file["applied"] else "received"
        state = "generated" if file["name"].startswith("gen") else received
        true.append(f"index {file['position'][0]} ({state})")
    return sorted(s.values["files"].split(", ")) == sorted(true)


@claim("disk.putEntries")
def batch_has_entries_of_the_log(s: Sentence, truth: Truth) -> bool:
    node, last = shown_node(s, truth), s.indexes("entries")[-1]
    if node.is_up:
        return truth.has_only_in_memory(node.id, truth.entry_at(node.id, last))
    if s.enclosing("disk.spokenBatch").values["fate"] != "survived":
        raise CannotJudge
    return last <= node.last_on_disk.index


@claim("disk.putPair")
def batch_has_a_committed_write(s: Sentence, truth: Truth) -> bool:
    key, _, value = s.values["pair"].partition("=")
    return truth.history.value(key, truth.last_committed) == value


def _snapshot_ends(id: int, truth: Truth) -> list[Entry]:
    kinds = ("snapshotTaken", "snapshotGenerated", "snapshotRestored")
    return [Entry(*event["snapshot"]) for kind in kinds for event in truth.past(kind, node=id)]


@claim("disk.volatileData")
def disk_has_only_a_snapshots_data(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    stored, ends = node.data_on_disk, _snapshot_ends(node.id, truth)
    return not stored or any(stored == truth.history.data(end) for end in ends)


@claim("disk.volatileCommit")
def stored_commit_is_a_change_or_a_snapshot(s: Sentence, truth: Truth) -> bool:
    node, history = shown_node(s, truth), truth.history
    index = node.disk["raft"]["commit"]
    ends = _snapshot_ends(node.id, truth)
    if index <= history.start.index or any(end.index == index for end in ends):
        return True
    command = history.commands.get(truth.entry_at(node.id, index))
    if command is None:
        raise CannotJudge
    return command.startswith("change")
