"""The stages of a log repair: probes, rejections, retries and the append that ends it."""

from ..cluster import Entry, Record, matching
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .narration import is_hypothetical, narrated, narrates
from .registry import claim

PROBES = ("repair.asks", "repair.lowers", "repair.retries", "repair.sendsFrom")
REJECTIONS = ("headline.news.rejects", "headline.news.rejectsTerm")

# Requests

for key in ("repair.asksWhether", "repair.retries", "repair.sendsFrom"):
    narrates(key, "sent", "leader=node node=to", type="MsgApp")


def _requests(s: Sentence, truth: Truth) -> list[Record]:
    """The messages that fit a sentence. A headline means one that is in flight."""
    if is_hypothetical(s) or s.answer.question != "nodes":
        messages = _narrated_messages(s, truth)
    else:
        messages = truth.now.in_flight(type="MsgApp", from_=s["leader"], to=s["node"])
    if "previous" in s:
        return [message for message in messages if _previous(message) == s.entry("previous")]
    return matching(messages, index=s["index"] - 1)


def _narrated_messages(s: Sentence, truth: Truth) -> list[Record]:
    """A report has the fields only of the messages that are in flight at its moment."""
    if is_hypothetical(s):
        raise CannotJudge
    seen = [truth.after(sent).now.in_flight(m=sent["m"]) for sent in narrated(s, truth)]
    if not all(seen):
        raise CannotJudge
    return [messages[0] for messages in seen]


def _previous(message: Record) -> Entry:
    return Entry(message["index"], message["logTerm"])


@claim(*PROBES, "repair.asksWhether")
def request_was_sent(s: Sentence, truth: Truth) -> bool:
    return bool(_requests(s, truth))


@claim("repair.sendsFrom")
def request_has_entries(s: Sentence, truth: Truth) -> bool:
    return any(message["entries"] for message in _requests(s, truth))


@claim("repair.carries", "repair.carriesNothing", "repair.sendsAndAsks")
def request_has_these_fields(s: Sentence, truth: Truth) -> bool:
    """`repair.onlyAsks` is for attached code: a simulated leader's retry always has entries."""
    indexes = list(s.indexes("entries")) if "entries" in s else []
    return any(
        [entry[0] for entry in message["entries"]] == indexes
        and ("previous" not in s or _previous(message) == s.entry("previous"))
        for message in _requests(s.context(*PROBES), truth)
    )


@claim("repair.nothingToCheck")
def request_starts_the_log(s: Sentence, truth: Truth) -> bool:
    return s.context(*PROBES)["index"] == 1


@claim("repair.lowers")
def next_index_is_lowered(s: Sentence, truth: Truth) -> bool:
    is_current = truth.nodes[s["leader"]].progress[s["node"]]["next"] == s["index"]
    lowerings = truth.past("rejectionTaken", node=s["leader"], peer=s["node"], next=s["index"])
    return is_current and bool(lowerings)


@claim("repair.retries")
def later_entry_was_rejected(s: Sentence, truth: Truth) -> bool:
    if is_hypothetical(s):
        raise CannotJudge
    rejections = truth.past("appendRejected", node=s["node"], leader=s["leader"])
    return any(rejection["previous"][0] >= s["index"] for rejection in rejections)


@claim("repair.afterRejections")
def that_many_were_rejected(s: Sentence, truth: Truth) -> bool:
    """An earlier repair in the same term may have had rejections of its own."""
    (retry,) = s.line.find(*PROBES)
    victory = truth.latest("roleChanged", node=retry["leader"], to="leader")
    rejections = truth.since(victory, "appendRejected", node=retry["node"], leader=retry["leader"])
    return len(rejections) >= s["rejections"]


# Rejections

narrates("fact.appendRejectedPlain", "appendRejected", "node leader previous index=previous")
narrates("fact.appendRejectedForTerm", "appendRejected", "node leader previous index=previous")
for key in REJECTIONS:
    narrates(key, "appendRejected", "node index=previous")
narrates("headline.more.rejects", "appendRejected", "node leader previous")


@claim("fact.appendRejectedPlain")
def log_was_too_short(s: Sentence, truth: Truth) -> bool:
    return any(event["ours"][0] < event["previous"][0] for event in narrated(s, truth))


@claim("fact.appendRejectedForTerm")
def term_differed(s: Sentence, truth: Truth) -> bool:
    return any(event["ours"][1] not in (0, event["previous"][1]) for event in narrated(s, truth))


@claim("headline.news.rejects")
def has_no_such_entry(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["node"]].last.index < s["index"]


@claim("headline.news.rejectsTerm")
def has_entry_from_that_term(s: Sentence, truth: Truth) -> bool:
    return truth.has(s["node"], Entry(s["index"], s["term"]))


@claim("headline.more.rejectsTerm")
def leader_has_another_entry(s: Sentence, truth: Truth) -> bool:
    differs = s["leaderTerm"] != s.context(*REJECTIONS)["term"]
    return differs and truth.has(s["leader"], Entry(s["index"], s["leaderTerm"]))


# The end


@claim("repair.appends")
def has_appended(s: Sentence, truth: Truth) -> bool:
    indexes = s.indexes("entries")
    appends = truth.past("appendAccepted", node=s["node"], appended=len(indexes), isMatch=True)
    return any(append["last"][0] == indexes[-1] for append in appends)


@claim("repair.matchesThrough")
def logs_match(s: Sentence, truth: Truth) -> bool:
    return truth.has(s.context("repair.appends")["node"], truth.entry_at(s["leader"], s["index"]))


@claim("headline.caughtUp")
def has_caught_up(s: Sentence, truth: Truth) -> bool:
    indexes = s.indexes("entries")
    return any(
        deletion["from"][0] == indexes[0]
        and truth.has(s["node"], truth.nodes[deletion["leader"]].last)
        for deletion in truth.past("conflictTruncated", node=s["node"], through=indexes[-1])
    )
