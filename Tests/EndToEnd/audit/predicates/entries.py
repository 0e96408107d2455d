"""The history of an entry, as `:entry` tells it."""

from ..cluster import Configuration, Entry, Node, matching
from ..sentence import CannotJudge, Sentence, numbers
from ..truth import Truth
from .membership import states_quorum
from .registry import claim


def _entry(s: Sentence) -> Entry:
    return s.context("story.entryHolds").entry("place")


def _leaders_with(entry: Entry, truth: Truth) -> list[Node]:
    return [leader for leader in truth.now.leaders if truth.has(leader.id, entry)]


def _counts_the_copies(s: Sentence, configuration: Configuration, truth: Truth) -> bool:
    voters = configuration.voters
    return (s["holding"], s.count) == (len(truth.disks(_entry(s)) & voters), len(voters))


def _is_counted_by(leader: Node, s: Sentence, quorum: str, truth: Truth) -> bool:
    return (
        truth.has(leader.id, _entry(s))
        and _counts_the_copies(s, leader.configuration, truth)
        and s.ids("acknowledged") == leader.acknowledgments(_entry(s).index)
        and states_quorum(quorum, leader.configuration)
    )


@claim("story.entryHolds", "why.ofHoldItAre", "why.staleEntry")
def has_this_command(s: Sentence, truth: Truth) -> bool:
    command = truth.history.commands.get(s.entry("place"))
    if command is None:
        raise CannotJudge
    # A membership change is shown without its kind of transition.
    return s.values["command"] == command.partition(" transition=")[0]


@claim("story.inNoLog", "story.noLogHoldsAn")
def is_in_no_log(s: Sentence, truth: Truth) -> bool:
    return not any(node.compacted < s["index"] <= node.last.index for node in truth.nodes.values())


@claim("story.appendedByLeader")
def was_appended_by(s: Sentence, truth: Truth) -> bool:
    return truth.winners.get(_entry(s).term) == s["appended"]


# Its fate


@claim("story.committedByFromThen")
def was_committed_by(s: Sentence, truth: Truth) -> bool:
    leader, step, *_ = numbers(s.values["committed"])
    first = truth.history.commits(_entry(s))[:1]
    return truth.is_committed(_entry(s)) and bool(matching(first, node=leader, step=step))


@claim("story.committedByFromThen")
def every_later_leader_has_it(s: Sentence, truth: Truth) -> bool:
    entry = _entry(s)
    term = min((commit["term"] for commit in truth.history.commits(entry)), default=0)
    leaders = (leader for moment in truth.history.session.moments for leader in moment.leaders)
    return all(truth.history.includes(node.last, entry) for node in leaders if node.term > term)


@claim("story.committedTogether")
def was_committed_indirectly(s: Sentence, truth: Truth) -> bool:
    entry, last = _entry(s), s.entry("last")
    first = truth.history.commits(entry)[:1]
    return entry.term == s["term"] < last.term and bool(
        matching(first, to=last.index, term=last.term)
    )


@claim(
    "story.notCommittedOfHold",
    "story.notCommittedByStale",
    "story.notAcknowledged",
    "story.leaderHasRival",
)
def is_not_committed(s: Sentence, truth: Truth) -> bool:
    return not truth.is_committed(_entry(s))


@claim("story.notCommittedOfHold")
def leader_lacks_acknowledgments(s: Sentence, truth: Truth) -> bool:
    leader = truth.leader
    return leader is not None and _is_counted_by(leader, s, s.values["votersCount"], truth)


@claim("story.notCommittedByStale")
def stale_leader_lacks_acknowledgments(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s["leader"]]
    return leader.id in truth.deposed and _is_counted_by(leader, s, s.values["needed"], truth)


@claim("story.notAcknowledged")
def has_no_acknowledgment(s: Sentence, truth: Truth) -> bool:
    entry = _entry(s)
    leaders = _leaders_with(entry, truth)
    configurations = [leader.configuration for leader in leaders] or [truth.configuration]
    is_counted = any(_counts_the_copies(s, each, truth) for each in configurations)
    return is_counted and not any(leader.acknowledgments(entry.index) for leader in leaders)


@claim("story.leaderHasRival")
def leader_has_a_rival(s: Sentence, truth: Truth) -> bool:
    entry, leader = _entry(s), truth.leader
    return (
        leader is not None and truth.entry_at(leader.id, entry.index) == s.entry("rival") != entry
    )


@claim("story.couldStillWin")
def can_still_be_committed(s: Sentence, truth: Truth) -> bool:
    return not truth.is_lost(_entry(s)) and s.ids("nodes") <= truth.holders(_entry(s))


@claim("story.onSomethingElseStood")
def replaced_another_entry(s: Sentence, truth: Truth) -> bool:
    deletions = truth.history.at(
        s["step"], kind="conflictTruncated", node=s["node"], leader=s["leader"]
    )
    return any(event["from"][0] <= _entry(s).index <= event["through"] for event in deletions)


# Node by node


@claim("story.appendedIt")
def appended_it(s: Sentence, truth: Truth) -> bool:
    return truth.winners.get(_entry(s).term) == s.subject


@claim("story.tookItAtStep")
def received_it(s: Sentence, truth: Truth) -> bool:
    entry = _entry(s)
    return any(
        event["previous"][0] < entry.index and truth.history.includes(Entry(*event["last"]), entry)
        for event in truth.history.at(s["step"], kind="appendAccepted", node=s.subject)
    )


@claim("story.gotItWithinA")
def received_it_in_a_snapshot(s: Sentence, truth: Truth) -> bool:
    events = truth.history.at(s["step"], kind="snapshotRestored", node=s.subject)
    return any(truth.history.includes(Entry(*event["snapshot"]), _entry(s)) for event in events)


@claim("story.appendedIt", "story.tookItAtStep", "story.gotItWithinA")
def still_has_it(s: Sentence, truth: Truth) -> bool:
    """A reader assumes so, unless the line says otherwise."""
    return truth.has(s.subject, _entry(s)) or bool(s.line.find("story.noLongerHasIt"))


@claim("story.doesNotHoldIt", "story.noLongerHasIt")
def lacks_it(s: Sentence, truth: Truth) -> bool:
    return not truth.has(s.subject, _entry(s))


@claim("story.notWritten")
def has_not_written_it(s: Sentence, truth: Truth) -> bool:
    return truth.has_only_in_memory(s.subject, _entry(s))


@claim("story.knewItCommittedAt")
def learned_of_the_commit(s: Sentence, truth: Truth) -> bool:
    entry = _entry(s)
    events = truth.history.at(s["step"], node=s.subject)
    commits = matching(events, kind="commitLearned") + matching(events, kind="commitAdvanced")
    return truth.is_committed(entry) and any(
        event["from"] < entry.index <= event["to"] for event in commits
    )


@claim("story.appliedItAt")
def applied_it(s: Sentence, truth: Truth) -> bool:
    entry = _entry(s)
    events = truth.history.at(s["step"], kind="applied", node=s.subject)
    return truth.is_committed(entry) and any(
        event["from"] <= entry.index <= event["to"] for event in events
    )
