"""Why a follower has not acknowledged an entry."""

from ..cluster import Entry
from ..sentence import Sentence
from ..truth import Truth
from .nodes import described_node
from .registry import claim


def _awaited(s: Sentence) -> Entry:
    """The entry that the leader needs on a majority."""
    about = s.context("why.ofHoldItAre", "why.aMajorityMustHold", "why.bothMajoritiesMustStore")
    return about.entry("place")


@claim("why.endsAt")
def log_ends_at(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s.subject].last == s.entry("last")


@claim("why.hasEmptyLog")
def log_is_empty(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s.subject].last.index == 0


@claim("why.hasTermAt")
def has_another_entry(s: Sentence, truth: Truth) -> bool:
    return truth.has(s.subject, Entry(s["index"], s["value"]))


@claim("why.isStillWritingIt")
def is_writing_the_entry(s: Sentence, truth: Truth) -> bool:
    return truth.has_only_in_memory(s.subject, _awaited(s))


@claim("why.holdsItHasNot", "why.holdsItButIts")
def has_the_entry_unacknowledged(s: Sentence, truth: Truth) -> bool:
    entry = _awaited(s)
    is_acknowledged = s.subject in truth.nodes[s["id"]].acknowledgments(entry.index)
    return truth.has(s.subject, entry) and not is_acknowledged


@claim("why.holdsItButIts")
def link_to_the_leader_is_cut(s: Sentence, truth: Truth) -> bool:
    return truth.now.is_cut(s.subject, s["id"])


@claim("why.andTheLinkFrom")
def link_from_the_leader_is_cut(s: Sentence, truth: Truth) -> bool:
    return truth.now.is_cut(s["id"], s.subject)


@claim("why.andNothingIsOn", "why.andItIsUnsent")
def no_message_carries_the_entry(s: Sentence, truth: Truth) -> bool:
    messages = truth.now.in_flight(to=s.subject)
    carried = {Entry(*entry[:2]) for message in messages for entry in message["entries"]}
    return _awaited(s) not in carried


@claim("why.andSendingIsPaused")
def sending_is_paused(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].progress[s.subject]["paused"]


@claim("nodePage.awaitsReply")
def sending_to_these_is_paused(s: Sentence, truth: Truth) -> bool:
    return all(truth.nodes[s["leader"]].progress[id]["paused"] for id in s.ids("nodes"))


@claim("why.isInLaterTerm")
def is_in_a_later_term(s: Sentence, truth: Truth) -> bool:
    is_later = truth.nodes[s.subject].term == s["term"] > s["leaderTerm"]
    return is_later and truth.leads(s["id"], s["leaderTerm"])


@claim("nodePage.indexesAtLeader")
def leader_has_these_indexes(s: Sentence, truth: Truth) -> bool:
    progress = truth.nodes[s["leader"]].progress.get(s["peer"], {})
    return (progress.get("next"), progress.get("match")) == (s["next"], s["match"])


@claim("nodePage.noIndexes")
def current_leader_has_no_indexes(s: Sentence, truth: Truth) -> bool:
    return truth.leader is None or described_node(s, truth).id not in truth.leader.progress


@claim("headline.isSent")
def entry_is_in_flight(s: Sentence, truth: Truth) -> bool:
    receivers = {
        message["to"] for message in truth.now.in_flight(type="MsgApp") if message["entries"]
    }
    return s.ids("nodes") <= receivers


@claim("headline.moreComing", "pace.repliesWait")
def acknowledgments_are_in_flight(s: Sentence, truth: Truth) -> bool:
    replies = truth.now.in_flight(type="MsgAppResp", reject=False)
    return s.ids("nodes") <= {reply["from"] for reply in replies}


@claim("headline.isBeingWritten")
def are_writing(s: Sentence, truth: Truth) -> bool:
    return all(truth.has_only_in_memory(id, truth.nodes[id].last) for id in s.ids("nodes"))
