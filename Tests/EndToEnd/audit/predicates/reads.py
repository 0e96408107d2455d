"""Reads through ReadIndex, and what they are waiting for."""

from ..cluster import Record, Share
from ..sentence import Sentence
from ..truth import Truth
from .narration import narrates, recorded
from .registry import claim

narrates("members.readAsked", "readAsked")
narrates("members.readDropped", "readDropped")
narrates("members.readPostponed", "readPostponed", "node term")
narrates("members.readConfirmed", "readConfirmed", "node reader index")
narrates("members.readAnswered", "readAnswered", "node index")


def _in_this_role(kind: str, id: int, truth: Truth) -> list[Record]:
    """A node's events since its role last changed."""
    since = truth.latest("roleChanged", node=id)["event"]
    return [event for event in truth.past(kind, node=id) if event["event"] > since]


def _unconfirmed(id: int, truth: Truth) -> list[Record]:
    """The reads that are queued at a leader, which confirms them in order."""
    if not truth.nodes[id].is_leader:
        return []
    confirmed = len(_in_this_role("readConfirmed", id, truth))
    return _in_this_role("readQueued", id, truth)[confirmed:]


@claim("members.readAnswered")
def read_index_is_fresh(s: Sentence, truth: Truth) -> bool:
    """Serving the read from that index is correct only if no earlier commit is beyond it."""
    requests = [truth.latest("readAsked", read=answer["read"]) for answer in recorded(s, truth)]
    return any(s["index"] >= truth.after(asked).last_committed.index for asked in requests)


@claim("grid.readsWait")
def reads_wait_for_a_majority(s: Sentence, truth: Truth) -> bool:
    return len(_unconfirmed(s.subject, truth)) == s.count


@claim("why.readAwaitsMajority", "headline.readTally")
def read_lacks_acknowledgments(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s.subject]
    waiting = _unconfirmed(leader.id, truth)
    if not waiting:
        return False
    # Only a node that has replied since the read was queued can have acknowledged it.
    replies = truth.past("delivered", node=leader.id)
    heard = {reply["from"] for reply in replies if reply["step"] > waiting[0]["step"]}
    possible = heard | {leader.id}
    shown, halves = s.shares("tally"), leader.configuration.halves
    is_each_right = all(
        share == Share.of(share.has, half) and share.has <= len(half & possible)
        for share, half in zip(shown, halves)
    )
    return len(shown) == len(halves) and is_each_right and any(share.needs for share in shown)


@claim("why.readNeedsCommit", "headline.news.readTooEarly", "grid.readsWaitForCommit")
def read_waits_for_a_commit(s: Sentence, truth: Truth) -> bool:
    """A postponed read stays with its node, even through a term in which that node follows."""
    read = truth.latest("readPostponed", node=s.subject)
    ends = truth.past("commitAdvanced", node=s.subject) + truth.past("crashed", node=s.subject)
    is_waiting = read is not None and all(end["event"] < read["event"] for end in ends)
    return truth.nodes[s.subject].is_leader and is_waiting


@claim("why.readNeedsApply")
def read_waits_for_an_entry(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["node"]]
    is_allowed = bool(truth.past("readAnswered", node=node.id, index=s["index"]))
    return is_allowed and node.is_up and node.applied < s["index"]


@claim("why.readUnanswered")
def last_read_is_unanswered(s: Sentence, truth: Truth) -> bool:
    asked = truth.latest("readAsked", node=s["node"])
    return asked is not None and not truth.past("readAnswered", read=asked["read"])


@claim("headline.value", "headline.noValue")
def read_returns(s: Sentence, truth: Truth) -> bool:
    applied = truth.entry_at(s.subject, truth.nodes[s.subject].applied)
    return truth.history.value(s.values["key"], applied) == s.values.get("value")
