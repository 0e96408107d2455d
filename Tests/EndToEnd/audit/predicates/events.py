"""The events of elections, replication and faults, and the forecast."""

from ..cluster import Record
from ..sentence import Sentence
from ..truth import Truth
from .narration import narrated, narrates, qualifies
from .registry import claim

# Every level of detail lists these events.
STORY = {"roleChanged", "commitAdvanced", "conflictTruncated", "snapshotRestored"}
CHANGES = {*STORY, "applied", "commitLearned", "persisted", "truncated"}

# Roles
narrates(
    "fact.role.electionTimeout",
    "roleChanged",
    "node term",
    to="candidate",
    reason="electionTimeout",
)
narrates("fact.role.manualTimeout", "roleChanged", "node term", reason="manualTimeout")
narrates("fact.role.campaignOrdered", "roleChanged", "node term", to="candidate")
narrates("fact.role.preVoteTimeout", "roleChanged", to="precandidate", reason="electionTimeout")
narrates("fact.role.preVoteWon", "roleChanged", "node term", to="candidate", from_="precandidate")
narrates("fact.role.transferred", "roleChanged", "node term", to="candidate")
narrates("fact.role.voteWon", "roleChanged", "node term", to="leader")
narrates("fact.role.voteLost", "roleChanged", "node term", to="follower", from_="candidate")
narrates("fact.role.stepsDown", "roleChanged", "node term cause own=oldTerm", from_="leader")
narrates("fact.role.quorumInactive", "roleChanged", "node term", reason="quorumInactive")
narrates("fact.role.higherTerm", "roleChanged", "node term cause", to="follower")
narrates("fact.role.higherTermLeader", "roleChanged", "node term leader", to="follower")
narrates("fact.role.leaderInTerm", "roleChanged", "node term leader", to="follower")
narrates("headline.more.stepsDown", "roleChanged", "term oldTerm cause", from_="leader")

# Votes
VOTE = "node candidate term"
narrates("fact.voteGranted", "voteGranted", VOTE, preVote=False)
narrates("fact.voteGrantedAlike", "voteGranted", VOTE, preVote=False)
narrates("fact.preVoteGranted", "voteGranted", VOTE, preVote=True)
narrates("fact.preVoteGrantedAlike", "voteGranted", VOTE, preVote=True)
narrates("fact.voteRefused", "voteRefused", VOTE, preVote=False)
narrates("fact.preVoteRefused", "voteRefused", VOTE, preVote=True)
narrates("fact.voteIgnored", "voteIgnored", f"{VOTE} leader count=ticksLeft")
narrates("fact.voteCounted", "voteCounted", "node voter term grants count=grants")
qualifies("fact.log.bothEmpty", ours=[0, 0], theirs=[0, 0])
qualifies("fact.refused.alreadyVoted", "votedFor", reason="alreadyVoted")
qualifies("fact.refused.logShorter", "ours theirs")
qualifies("fact.refused.staleTerm", reason="staleTerm")

# Replication
narrates("fact.appendAccepted", "appendAccepted", "node leader previous last")
narrates("fact.appendAcceptedEmpty", "appendAccepted", "node leader previous", appended=0)
narrates("event.commitSaved", "persisted")
narrates("fact.conflictDeleted", "conflictTruncated", "node leader newTerm")
narrates("fact.rejectionTaken", "rejectionTaken", "node peer rejected next")
narrates("fact.steppedBack", "rejectionTaken", "node peer rejected next")
narrates("fact.commitAdvanced", "commitAdvanced", "node to holders")
narrates("fact.commitHeldBack", "commitHeldBack", "place=at holders term")
narrates("fact.commitLearned", "commitLearned", "node leader to")
narrates("fact.staleLeaderTold", "messageIgnored", "node from term ownTerm")

# Faults
narrates("event.crashed", "crashed")
narrates("event.restarted", "restarted", "node term")
narrates("event.restartedWithVote", "restarted", "node term vote")
narrates("event.frozen", "frozen")
narrates("event.thawed", "thawed")
narrates("event.isolated", "isolated")
narrates("event.partitionedInTwo", "partitioned", "side", parts=2)
narrates("event.linkCut", "linkCut", "from to")
narrates("event.healed", "healed", "")
narrates("event.lost", "lost", "message=m from to")
narrates("event.forwardLost", "lost", "from to", type="MsgProp")
qualifies("loss.linkCut", reason="linkCut")
qualifies("loss.receiverDown", reason="receiverDown")


@claim("fact.commitAdvanced")
def commits_that_many(s: Sentence, truth: Truth) -> bool:
    return any(event["to"] - event["from"] == s.count for event in narrated(s, truth))


@claim("fact.voteGrantedAlike", "fact.preVoteGrantedAlike")
def logs_end_alike(s: Sentence, truth: Truth) -> bool:
    return any(vote["ours"] == vote["theirs"] for vote in narrated(s, truth))


def _events_up_to(s: Sentence, truth: Truth) -> list[Record]:
    span_ms = max(1, int(s.milliseconds("time") - truth.now.time_ms))
    return truth.replay(f"run {span_ms}ms")


def _kinds_up_to(s: Sentence, truth: Truth) -> set[str]:
    return {event["kind"] for event in _events_up_to(s, truth)}


@claim("linear.nothingButTimersAnd")
def nothing_is_coming(s: Sentence, truth: Truth) -> bool:
    return bool(truth.now.running) and not _kinds_up_to(s, truth) & {*STORY, "applied"}


@claim("linear.onlyDetailsUpTo")
def only_details_are_coming(s: Sentence, truth: Truth) -> bool:
    def follows_in_lost_term(event: Record) -> bool:
        """Stepping passes the rest of a term that nobody can win."""
        return event.get("to") == "follower" and bool(truth.past("termLost", term=event["term"]))

    story = [event for event in _events_up_to(s, truth) if event["kind"] in STORY]
    return all(map(follows_in_lost_term, story))


def _changes_within(span: str, truth: Truth) -> bool:
    return any(event["kind"] in CHANGES for event in truth.replay(f"run {span}"))


@claim("notice.onlyHeartbeats")
def is_idle(s: Sentence, truth: Truth) -> bool:
    return not _changes_within("20s", truth)


@claim("notice.unchanged")
def nothing_changes(s: Sentence, truth: Truth) -> bool:
    return not _changes_within(s.values["span"].replace(" ", ""), truth)


@claim("notice.stillChanging")
def something_changes(s: Sentence, truth: Truth) -> bool:
    return _changes_within("1s", truth)


@claim("notice.nothingHappens")
def nothing_happens(s: Sentence, truth: Truth) -> bool:
    return not truth.replay("run 20s")
