"""Why a past event happened: the values that were compared, and the causes that are named."""

from ..cluster import Entry, Record
from ..sentence import Sentence
from ..truth import Truth
from .membership import states_quorum
from .narration import narrated, narrates
from .registry import claim

FROM_LEADER = ("MsgApp", "MsgHeartbeat", "MsgSnap")

narrates("why.holdsEverythingUpTo", "acknowledged", "peer to")
narrates("why.holdOfOwnTerm", "commitAdvanced", "node from to holders")
narrates("why.logsDifferWithHint", "appendRejected", "hint")
narrates("why.triesAgainFrom", "rejectionTaken", "node peer next")
narrates("why.nextIndexIs", "progressChanged", "node peer next")
narrates("why.repliesWithTerm", "messageIgnored", "from ownTerm")
narrates("why.sendsNothingMoreFor", "sendingPaused", "node peer")
narrates("why.logIsAsUp", "voteGranted", "node candidate")
narrates("why.logIsNewer", "voteGranted", "node candidate")
narrates("why.logIsBehindNo", "voteRefused", "node candidate")
narrates("why.votedAlready", "voteRefused", "node vote=votedFor")
narrates("why.thoseEntriesAreGone", "snapshotChosen", "node peer snapshot")


def _between(s: Sentence, kind: str, truth: Truth, **fields: object) -> list[Record]:
    """The events after the step that a sentence names, and before the step that it explains."""
    events = truth.history.events(kind, **fields)
    return [event for event in events if s["step"] < event["step"] < s.line.step]


def _compared_logs(s: Sentence, truth: Truth) -> list[tuple[Entry, Entry]]:
    """The last entries of the candidate and of the voter."""
    return [(Entry(*vote["theirs"]), Entry(*vote["ours"])) for vote in narrated(s, truth)]


# Comparisons


@claim("why.ofNeeds")
def counts_toward_its_own_quorum(s: Sentence, truth: Truth) -> bool:
    for event in truth.history.at(s.line.step):
        counted = event.get("holders", event.get("grants"))
        if counted is None:
            continue
        configuration = truth.history.configuration_at(event)
        voters = configuration.voters
        is_counted = (s.count, s["voters"]) == (len(voters.intersection(counted)), len(voters))
        if is_counted and states_quorum(s.values["ofVoters"], configuration):
            return True
    return False


@claim("why.votes2", "why.yes2", "why.yesForGood", "why.heard")
def decided_by_its_own_quorum(s: Sentence, truth: Truth) -> bool:
    changes = truth.history.at(s.line.step, kind="roleChanged")
    configurations = map(truth.history.configuration_at, changes)
    return any(states_quorum(s.values["needed"], each) for each in configurations)


@claim("why.holdOfOwnTerm")
def entry_is_from_its_term(s: Sentence, truth: Truth) -> bool:
    return any(commit["entryTerm"] == commit["term"] for commit in narrated(s, truth))


@claim("why.logIsAsUp")
def logs_are_equally_up_to_date(s: Sentence, truth: Truth) -> bool:
    return any(theirs == ours for theirs, ours in _compared_logs(s, truth))


@claim("why.logIsNewer")
def candidates_log_is_ahead(s: Sentence, truth: Truth) -> bool:
    return any(theirs.is_more_up_to_date_than(ours) for theirs, ours in _compared_logs(s, truth))


@claim("why.logIsBehindNo")
def candidates_log_is_behind(s: Sentence, truth: Truth) -> bool:
    return any(ours.is_more_up_to_date_than(theirs) for theirs, ours in _compared_logs(s, truth))


# Causes


@claim("why.becauseOfStep")
def cause_comes_first(s: Sentence, truth: Truth) -> bool:
    return s["step"] <= s.line.step


@claim("why.becauseOfSentBy")
def message_was_sent_by(s: Sentence, truth: Truth) -> bool:
    kinds = ("sent", "chunkSent", "replySent")
    number = s["number"]
    while copies := truth.history.events("duplicated", copy=number):
        number = copies[0]["m"]
    return any(truth.history.through(s.line.step, kind, m=number, node=s["from"]) for kind in kinds)


@claim("why.becauseNothingHasSet")
def timer_was_not_reset(s: Sentence, truth: Truth) -> bool:
    timeouts = truth.history.at(s.line.step, kind="electionTimedOut")
    return any(not _between(s, "timerReset", truth, node=event["node"]) for event in timeouts)


@claim("why.afterLostTerm")
def term_had_rivals(s: Sentence, truth: Truth) -> bool:
    campaigns = truth.history.events("roleChanged", to="candidate", term=s["term"])
    return len({campaign["node"] for campaign in campaigns}) > 1


@claim("why.reason.silence")
def has_not_heard_from_the_leader(s: Sentence, truth: Truth) -> bool:
    messages = _between(s, "delivered", truth, node=s["node"], from_=s["leader"])
    return not any(message["type"] in FROM_LEADER for message in messages)


@claim("why.reason.noLeader")
def has_not_heard_from_a_leader(s: Sentence, truth: Truth) -> bool:
    changes = truth.history.through(s.line.step, "roleChanged", node=s["node"], term=s["term"])
    return all(change["leader"] in (0, s["node"]) for change in changes)


@claim("why.reason.leaderless")
def there_was_no_leader(s: Sentence, truth: Truth) -> bool:
    history, step = truth.history, s.line.step
    wins = history.through(step, "roleChanged", to="leader")
    if not wins:
        return True
    newest = max(wins, key=lambda win: win["term"])
    return newest["node"] not in history.leaders_at(step)


@claim("why.reason.behindSnapshot")
def heartbeats_were_behind_chunks(s: Sentence, truth: Truth) -> bool:
    """A heartbeat was sent while an earlier chunk was in flight, and had not arrived."""
    history, step = truth.history, s.line.step
    # An action that follows the timeout, such as a cut, has the timeout's step number too.
    ends = {
        event["m"]: event["step"]
        for kind in ("delivered", "chunkDelivered", "lost")
        for event in history.through(step - 1, kind)
    }
    link = {"node": s["leader"], "to": s["node"]}
    waiting = [sent for sent in history.through(step, "sent", **link) if sent["m"] not in ends]
    return any(
        chunk["step"] <= heartbeat["step"] < ends.get(chunk["m"], step)
        for chunk in history.through(step, "chunkSent", **link)
        for heartbeat in waiting
        if heartbeat["type"] in ("MsgHeartbeat", "MsgApp")
    )


@claim("why.reason.chunkKeepsTimer")
def chunks_reset_no_timer(s: Sentence, truth: Truth) -> bool:
    """Only the paper has a chunk reset the timer (§7)."""
    return "rules=paper" not in truth.history.session.moments[0].command


@claim("why.reason.sentBefore")
def chunk_was_sent_before(s: Sentence, truth: Truth) -> bool:
    def chunks_sent_at(step: int) -> set[tuple[int, int]]:
        events = truth.history.at(step, kind="chunkSent", node=s["node"])
        # The snapshot's own message is its first chunk.
        firsts = truth.history.at(step, kind="sent", node=s["node"], type="MsgSnap")
        return {(event["to"], event.get("chunk", 0)) for event in [*events, *firsts]}

    repeated = chunks_sent_at(s["step"]) & chunks_sent_at(s.line.step)
    return s["step"] < s.line.step and bool(repeated)


@claim("why.reason.transferInterrupted")
def transfer_was_interrupted(s: Sentence, truth: Truth) -> bool:
    starts = truth.history.through(s.line.step, "transferStarted", to=s["node"])
    faults = [
        *truth.history.through(s.line.step, "lost", to=s["node"]),
        *truth.history.through(s.line.step, "lost", from_=s["node"]),
        *truth.history.through(s.line.step, "crashed", node=s["node"]),
        *truth.history.through(s.line.step, "frozen", node=s["node"]),
    ]
    return bool(starts) and any(fault["event"] > starts[0]["event"] for fault in faults)
