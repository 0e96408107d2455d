"""The contents of a Ready, the writes in the background, and the snapshot worker."""

import re
from collections import Counter

from ..cluster import Entry, Node, Record, matching
from ..sentence import CannotJudge, Sentence, counts, node_ids
from ..truth import Truth
from .registry import claim
from .storage import distance_to_call, shown_node

# The other names differ from the report's types only by their prefix and suffix.
MESSAGE_STEMS = {
    "AppendEntries": "App",
    "Append": "App",
    "RequestVote": "Vote",
    "InstallSnapshot": "Snap",
    "Snapshot": "Snap",
    "Proposal": "Prop",
    "Propose": "Prop",
}


def _message_type(name: str) -> str:
    stem, is_reply = re.subn(r"( reply|Response|Resp)$", "", name.removeprefix("Msg"))
    return "Msg" + MESSAGE_STEMS.get(stem, stem) + ("Resp" if is_reply else "")


def _field(s: Sentence, *names: str) -> str:
    """A field's value. Other fields are left to other predicates."""
    if s.values["field"] not in names:
        raise CannotJudge
    return s.values["value"]


def _has_setting(setting: str, truth: Truth) -> bool:
    return setting in truth.history.session.moments[0].command.split()


def _since_restart(kind: str, id: int, truth: Truth) -> list[Record]:
    restart = truth.latest("restarted", node=id)
    return truth.since(restart, kind, node=id) if restart else truth.past(kind, node=id)


def _round_events(kind: str, s: Sentence, truth: Truth) -> list[Record]:
    """The events from the shown Ready's inputs through its Advance, which may be in the future."""
    node, history = shown_node(s, truth), truth.history
    borders = history.events("advanced", node=node.id) + history.events("crashed", node=node.id)
    borders.sort(key=lambda event: event["event"])
    passed = sum(border["moment"] <= truth.now.number for border in borders)
    end = passed if node.is_busy else passed - 1
    if not 0 <= end < len(borders) or borders[end]["kind"] == "crashed":
        raise CannotJudge
    span = range(borders[end - 1]["event"] if end else 0, borders[end]["event"])
    return [event for event in history.events(kind, node=node.id) if event["event"] in span]


def _state_in_ready(s: Sentence, truth: Truth) -> dict[str, int | str]:
    """The node's state when it took the Ready."""
    node = shown_node(s, truth)
    if not node.is_busy and _cannot_write(s, truth):
        raise CannotJudge
    if node.is_busy and (_handles_inputs_while_busy(truth) or _campaigns_midway(node.id, truth)):
        node = _at_start_of_round(node.id, truth)
    state = {name: node.memory[name] for name in ("term", "vote", "commit")}
    return state | {"role": node.role, "lead": node.leader}


def _handles_inputs_while_busy(truth: Truth) -> bool:
    return _has_setting("async=on", truth) or _has_setting("writes=2", truth)


def _campaigns_midway(id: int, truth: Truth) -> bool:
    """The user's order takes effect at once, even after the node has taken its Ready."""
    order = truth.latest("campaignOrdered", node=id)
    if not order or truth.since(order, "advanced", node=id):
        return False
    return truth.history.session.moments[order["moment"] - 1].nodes[id].is_busy


def _at_start_of_round(id: int, truth: Truth) -> Node:
    moment = truth.now
    for previous in reversed(truth.history.session.moments[: moment.number]):
        if not previous.nodes[id].is_busy or matching(moment.events, kind="advanced", node=id):
            # No report has the state between the steps of one command.
            if moment.step - previous.step <= 1:
                return moment.nodes[id]
            break
        moment = previous
    raise CannotJudge


def _cannot_write(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    may_be_at_limit = _has_setting("writes=2", truth) and bool(node.disk["raft"]["unsynced"])
    return may_be_at_limit or node.id in truth.now.full_disks


# The loop


@claim("loop.round")
def is_handling_a_ready(s: Sentence, truth: Truth) -> bool:
    return shown_node(s, truth).is_busy


@claim("loop.noReady")
def has_had_no_ready(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    return not node.is_busy and not _since_restart("advanced", node.id, truth)


@claim("loop.nextReadyWaits")
def waits_for_the_disk(s: Sentence, truth: Truth) -> bool:
    return not shown_node(s, truth).is_busy and _cannot_write(s, truth)


@claim("loop.status.blocked")
def call_is_blocked(s: Sentence, truth: Truth) -> bool:
    return distance_to_call(s, truth) == 0 and shown_node(s, truth).id in truth.now.full_disks


@claim("loop.status.frozen")
def call_is_frozen(s: Sentence, truth: Truth) -> bool:
    return distance_to_call(s, truth) == 0 and shown_node(s, truth).id in truth.now.frozen


@claim("loop.status.tooEarly")
def sends_before_the_write(s: Sentence, truth: Truth) -> bool:
    sendings, writes = _round_events("sending", s, truth), _round_events("persisted", s, truth)
    return any(sent["event"] < write["event"] for sent in sendings for write in writes)


@claim("loop.installs", "loop.labInstalls", "loop.labAwaitsLoad")
def is_installing(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    return node.memory["phase"] == "install" and bool(node.disk["kv"]["unsynced"])


@claim("loop.queue.message")
def message_is_queued(s: Sentence, truth: Truth) -> bool:
    node, type = shown_node(s, truth), _message_type(s.values["kind"])
    arrivals = truth.past("delivered", node=node.id, from_=s["node"], type=type)
    if type == "MsgSnap":
        arrivals += truth.past("chunkDelivered", node=node.id, from_=s["node"])
    emptied = truth.latest("stepped", node=node.id)
    is_new = any(not emptied or each["event"] > emptied["event"] for each in arrivals)
    return is_new and node.memory["queue"] > 0


# The fields of a Ready


def _sent_messages(s: Sentence, truth: Truth) -> list[Record]:
    steps = {event["step"] for event in _round_events("sending", s, truth)}
    return [sent for sent in _round_events("sent", s, truth) if sent["step"] in steps]


@claim("loop.spokenField")
def lists_every_message(s: Sentence, truth: Truth) -> bool:
    return sum(counts(_field(s, "messages", "Messages"))) == len(_sent_messages(s, truth))


@claim("loop.message")
def sends_these_messages(s: Sentence, truth: Truth) -> bool:
    if not s.enclosing("loop.spokenField"):
        raise CannotJudge
    count, name = re.search(r"(\d+) (\D+) to [^,]*$", s.line.text[: s.start] + s.text).groups()
    sendings = matching(_sent_messages(s, truth), type=_message_type(name))
    receivers = Counter(sent["to"] for sent in sendings)
    return (int(count), s.ids("nodes")) == (receivers.total(), set(receivers))


@claim("loop.noneAtOnce")
def sends_nothing_at_once(s: Sentence, truth: Truth) -> bool:
    return not _sent_messages(s, truth)


def _written_commit(s: Sentence, truth: Truth) -> int:
    """In the paper, commitIndex is volatile, so only the disk can confirm what a Ready writes."""
    node = shown_node(s, truth)
    store = node.disk["raft"]
    if store["unsynced"] or node.memory["phase"] == "install":
        raise CannotJudge
    return store["commit"]


@claim("loop.spokenField")
def has_this_hard_state(s: Sentence, truth: Truth) -> bool:
    value = _field(s, "hard state", "HardState").lower()
    if value == "unchanged":
        raise CannotJudge
    state = _state_in_ready(s, truth)
    if _has_setting("rules=paper", truth) and "commit" in value:
        state["commit"] = _written_commit(s, truth)
    shown = re.findall(r"(term|vote|commit) n?(\d*)", value)
    return bool(shown) and all(int(digits or 0) == state[name] for name, digits in shown)


@claim("loop.spokenField")
def has_this_soft_state(s: Sentence, truth: Truth) -> bool:
    value = _field(s, "SoftState").lower()
    if value == "unchanged":
        raise CannotJudge
    state = _state_in_ready(s, truth)
    node = shown_node(s, truth)
    # A node can step down without a new Ready, as when it loses an election.
    end = None if node.is_busy else truth.latest("advanced", node=node.id)
    if end and (changes := truth.since(end, "roleChanged", node=node.id)):
        role = changes[0]["from"]
        if role == "follower":
            raise CannotJudge
        state = {"role": role, "lead": node.id if role == "leader" else 0}
    leader, *_ = [*node_ids(value), 0]
    return value.startswith(f"state{state['role']},") and leader == state["lead"]


@claim("loop.unchanged")
def hard_state_is_unchanged(s: Sentence, truth: Truth) -> bool:
    _field(s.parent, "hard state", "HardState")
    # A write in the background can end during a later round.
    if _has_setting("writes=2", truth):
        changes = _round_events("roleChanged", s, truth)
        return all(change["term"] == change["oldTerm"] for change in changes)
    return not any(write["term"] for write in _round_events("persisted", s, truth))


@claim("loop.unchanged")
def role_is_unchanged(s: Sentence, truth: Truth) -> bool:
    _field(s.parent, "SoftState")
    # Such a node's changes during a round belong to the next Ready.
    if _has_setting("async=on", truth) or _campaigns_midway(shown_node(s, truth).id, truth):
        raise CannotJudge
    # Queued inputs are handled in one step, and their changes can cancel out.
    changes = _round_events("roleChanged", s, truth)
    # The Ready has been taken, so no later change can be part of it.
    changes = [change for change in changes if change["moment"] <= truth.now.number]
    steps = (matching(changes, step=each["step"], moment=each["moment"]) for each in changes)
    return all(step[0]["from"] == step[-1]["to"] for step in steps)


# Writes in the background


@claim("loop.status.inBackground")
def writes_in_the_background(s: Sentence, truth: Truth) -> bool:
    return distance_to_call(s, truth) < 0 and bool(shown_node(s, truth).disk["raft"]["unsynced"])


@claim("loop.writes")
def entries_are_being_written(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    indexes = [index for each in s.line.find("loop.entries") for index in each.indexes("indexes")]
    if not indexes:
        raise CannotJudge
    return all(truth.has_only_in_memory(node.id, truth.entry_at(node.id, i)) for i in indexes)


@claim("loop.writeWithReplies")
def messages_follow_the_write(s: Sentence, truth: Truth) -> bool:
    id, history = shown_node(s, truth).id, truth.history
    writes = history.events("persisted", node=id)
    ends = [write["step"] for write in writes if write["moment"] > truth.now.number]
    # Only the first write in the list is sure to be the next one that ends.
    if not ends or not s.line.text[: s.start].endswith(": "):
        raise CannotJudge
    sendings = history.at(ends[0], kind="sent", node=id)
    return s.count == len(sendings)


# The snapshot worker


@claim("loop.task.makes")
def worker_is_generating(s: Sentence, truth: Truth) -> bool:
    id = shown_node(s, truth).id
    start = truth.latest("generationStarted", node=id)
    return truth.is_generating(id) and Entry(*start["at"]) == s.entry("position")


@claim("loop.task.takesOver")
def worker_is_loading(s: Sentence, truth: Truth) -> bool:
    id = shown_node(s, truth).id
    starts = _since_restart("takeoverStarted", id, truth)
    if not starts or truth.since(starts[-1], "snapshotApplied", node=id):
        return False
    return Entry(*starts[-1]["snapshot"]) == s.entry("position")
