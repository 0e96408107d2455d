"""The user's request in the headlines and in the picture, from its entry to its reply."""

from ..cluster import Entry, matching
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from ..user_requests import ERRORS, UserRequest, proposal_of, user_requests
from .narration import is_hypothetical
from .nodes import described_node
from .registry import claim

ENDINGS = ("ending.replies", "ending.noReply", "ending.forwards")


def _meant(s: Sentence, truth: Truth) -> list[UserRequest]:
    """The requests that fit what a sentence says. A label means one of the newest."""
    s = s.enclosing("clients.direct") or s
    is_label = s.key.startswith("ending.label")
    requests = [
        request
        for request in user_requests(truth)
        if (not is_label or request.node == described_node(s, truth).id)
        and ("node" not in s or request.node == s["node"])
        and ("request" not in s or request.number == s["request"])
        and ("client" not in s or request.client == s.values["client"])
        and ("command" not in s or request.is_called(s.values["command"]))
    ]
    reads = [request for request in requests if request.number is None]
    others = [request for request in requests if request.number]
    return reads[-1:] + others[-1:] if is_label else requests


def _have_applied(ids: set[int], request: UserRequest, truth: Truth) -> bool:
    machines = (truth.nodes[id].machine for id in ids)
    return all(last and truth.history.includes(last, request.entry) for last in machines)


def _entries(s: Sentence, truth: Truth) -> list[Entry]:
    """The entries of a sentence's command, at whichever node it was proposed."""
    requests = (each for each in user_requests(truth) if each.is_called(s.values["command"]))
    proposals = (proposal_of(request.number, truth) for request in requests if request.number)
    return [Entry(*proposal["at"]) for proposal in proposals if proposal]


# Before the reply


@claim("headline.writeAppended")
def is_appended(s: Sentence, truth: Truth) -> bool:
    return truth.entry_at(s["node"], s["index"]) in _entries(s, truth)


@claim("headline.writePersisted")
def is_persisted(s: Sentence, truth: Truth) -> bool:
    return any(truth.has_on_disk(s["node"], entry) for entry in _entries(s, truth))


@claim("headline.writeSent")
def is_sent(s: Sentence, truth: Truth) -> bool:
    return any(truth.may_have_sent(s["node"], entry) for entry in _entries(s, truth))


def _waiting(s: Sentence, truth: Truth) -> list[UserRequest]:
    """The requests that wait at the node of a label."""
    node = described_node(s, truth).id
    requests = (each for each in user_requests(truth) if each.node == node)
    return [request for request in requests if request.number and request.is_waiting]


@claim("ending.label.waits", "ending.label.writesWait")
def is_waiting(s: Sentence, truth: Truth) -> bool:
    if "count" not in s:
        return any(request.is_waiting for request in _meant(s, truth))
    return s.count == len(_waiting(s, truth))


@claim("ending.label.writesWait")
def only_writes_wait(s: Sentence, truth: Truth) -> bool:
    return all("=" in request.command for request in _waiting(s, truth))


# The reply


@claim("ending.replies", "ending.label.reply")
def has_this_reply(s: Sentence, truth: Truth) -> bool:
    return any(request.has_reply(s.values["reply"]) for request in _meant(s, truth))


@claim("ending.returns")
def has_returned_this_value(s: Sentence, truth: Truth) -> bool:
    if is_hypothetical(s):
        raise CannotJudge
    return has_this_reply(s, truth)


@claim("ending.label.stale", "ending.label.unconfirmed")
def is_a_stale_command(s: Sentence, truth: Truth) -> bool:
    # In its shortest form, the label of any other reply has the same template.
    if "reply" in s and not s.values["reply"].startswith(ERRORS["staleCommand"]):
        raise CannotJudge
    return any(request.answer.get("answer") == "staleCommand" for request in _meant(s, truth))


@claim("clients.direct")
def is_a_direct_request(s: Sentence, truth: Truth) -> bool:
    """An ending that is not a reply has a predicate of its own."""
    has_label = any(each.key.startswith("ending.label") for each in s.line.sentences)
    requests = (request for request in _meant(s, truth) if request.client == "client")
    return any(has_label or request.has_reply(s.values["ending"]) for request in requests)


@claim("ending.noReply", "ending.label.unknown")
def has_no_reply(s: Sentence, truth: Truth) -> bool:
    return any(request.has_no_reply for request in _meant(s, truth))


@claim("ending.forwards", "ending.label.forwarded")
def is_forwarded(s: Sentence, truth: Truth) -> bool:
    answers = matching((request.answer for request in _meant(s, truth)), answer="forwarded")
    return any("leader" not in s or answer["to"] == s["leader"] for answer in answers)


@claim("ending.isUnknown")
def outcome_is_unknown(s: Sentence, truth: Truth) -> bool:
    return any(
        request.has_no_reply or request.answer.get("answer") in ("forwarded", "staleCommand")
        for request in _meant(s.context(*ENDINGS), truth)
    )


@claim("ending.namesLeader")
def names_the_leader(s: Sentence, truth: Truth) -> bool:
    requests = _meant(s.context(*ENDINGS), truth)
    return any(request.answer.get("hint") == s["leader"] for request in requests)


@claim("ending.appliedBy")
def is_applied_by(s: Sentence, truth: Truth) -> bool:
    requests = _meant(s.context(*ENDINGS), truth)
    return any(_have_applied(s.ids("nodes"), request, truth) for request in requests)


@claim("ending.followersApplied")
def is_applied_by_others_too(s: Sentence, truth: Truth) -> bool:
    machines = [truth.nodes[id].machine for id in s.ids("nodes")]
    return any(
        truth.history.winners[entry.term] not in s.ids("nodes")
        and all(last and truth.history.includes(last, entry) for last in machines)
        for entry in _entries(s, truth)
    )


# At the followers


@claim("ending.learnsOfCommit")
def knows_of_the_commit(s: Sentence, truth: Truth) -> bool:
    return any(
        truth.is_committed(entry) and truth.nodes[s["node"]].commit >= entry.index
        for entry in _entries(s, truth)
    )


@claim("ending.savedCommit")
def has_saved_the_commit(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["node"]]
    return node.applied < s["index"] <= node.disk["raft"]["commit"]


@claim("ending.carriedCommit")
def message_carried_the_commit(s: Sentence, truth: Truth) -> bool:
    follower = s.context("ending.learnsOfCommit")["node"]
    kind = "MsgHeartbeat" if "heartbeat" in s.values["kind"].lower() else "MsgApp"
    return bool(truth.past("commitLearned", node=follower, leader=s["leader"], by=kind))


@claim("headline.haveApplied")
def all_have_applied(s: Sentence, truth: Truth) -> bool:
    return all(truth.nodes[id].applied >= s["index"] for id in s.ids("nodes"))
