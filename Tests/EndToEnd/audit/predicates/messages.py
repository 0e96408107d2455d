"""Messages in flight, and what the inspector says about them and their receivers."""

from ..cluster import Entry, Record
from ..sentence import Sentence, numbers
from ..truth import Truth
from .narration import narrates
from .registry import claim

narrates("event.delivered", "delivered", "node message=m from")


def _inspected(s: Sentence, truth: Truth) -> Record:
    (message,) = truth.now.in_flight(m=numbers(s.answer.question)[0])
    return message


def _is_on_link(number: int, sender: int, receiver: int, truth: Truth) -> bool:
    # The field `from` of a TransferLeader message names the next leader, not the sender.
    return any(
        message["from"] == sender or truth.past("sent", m=number, node=sender)
        for message in truth.now.in_flight(m=number, to=receiver)
    )


@claim("rows.messageFrom")
def is_coming_from(s: Sentence, truth: Truth) -> bool:
    return _is_on_link(s["number"], s["node"], s.subject, truth)


@claim("rows.messageTo")
def is_going_to(s: Sentence, truth: Truth) -> bool:
    return _is_on_link(s["number"], s.subject, s["node"], truth)


@claim("why.isOnItsWay")
def is_in_flight(s: Sentence, truth: Truth) -> bool:
    messages = truth.now.in_flight(m=s["number"])
    return any(s.subject in (message["from"], message["to"]) for message in messages)


@claim("inspect.accepted", "inspect.granted")
def reply_is_positive(s: Sentence, truth: Truth) -> bool:
    reply = _inspected(s, truth)
    return reply["from"] == s["from"] and not reply["reject"]


@claim("inspect.rejected")
def reply_is_negative(s: Sentence, truth: Truth) -> bool:
    reply = _inspected(s, truth)
    return reply["from"] == s["from"] and reply["reject"]


@claim("inspect.leaderOfTerm")
def sender_won_that_term(s: Sentence, truth: Truth) -> bool:
    message = _inspected(s, truth)
    return truth.winners.get(message["term"]) == message["from"]


@claim("inspect.fieldsNow")
def is_the_receiver(s: Sentence, truth: Truth) -> bool:
    return _inspected(s, truth)["to"] == s["id"]


@claim("inspect.ownTerm")
def receiver_is_in_term(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].term == s["term"]


@claim("inspect.ownVote")
def receiver_has_voted_in_this_term(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["id"]]
    vote = node.id if s.values["vote"] == "itself" else s["vote"]
    return node.vote == vote and node.term == _inspected(s, truth)["term"]


@claim("inspect.ownLogIsEmpty")
def receivers_log_is_empty(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].last.index == 0


@claim("inspect.ownLast")
def receivers_log_ends_at(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].last == s.entry("place")


@claim("inspect.ownCommit")
def receivers_commit_index(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].commit == s["commit"]


@claim("inspect.noOwnEntry")
def receiver_lacks_the_index(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].last.index < s["index"]


@claim("inspect.ownEntry")
def receiver_has_the_entry(s: Sentence, truth: Truth) -> bool:
    return truth.has(s["id"], Entry(s["index"], s["term"]))


@claim("inspect.ownEntryCompacted")
def receiver_has_compacted_it(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].compacted >= s["index"]
