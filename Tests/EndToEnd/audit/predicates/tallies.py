"""What a leader or candidate has counted, and the voters on each side of a partition."""

import re
from typing import NamedTuple

from ..cluster import Configuration, majority_of
from ..sentence import Sentence, node_ids
from ..truth import Truth
from .ballots import Ballot
from .registry import claim

ENTRY = re.compile(r"(?:entry |#)(\d+): ")


class Count(NamedTuple):
    nodes: set[int]
    configuration: Configuration

    @property
    def shares(self) -> list[tuple[int, int]]:
        """The counted voters and all voters of each half, the new one first."""
        return [(len(half & self.nodes), len(half)) for half in self.configuration.halves]

    @property
    def missing(self) -> list[int]:
        """How many more voters each half needs for its majority, the new one first."""
        return [max(0, needed - count) for count, needed in self.configuration.tally(self.nodes)]

    @property
    def is_quorum(self) -> bool:
        return self.configuration.is_quorum(self.nodes)


def _count(s: Sentence, truth: Truth) -> Count:
    """The acknowledgments of the entry that a line names, or else the votes of its campaign."""
    if entry := ENTRY.search(s.line.text):
        leader = truth.nodes[s.subject]
        return Count(leader.acknowledgments(int(entry[1])), leader.configuration)
    ballot = Ballot(s, truth)
    return Count(ballot.grants, ballot.configuration)


# Votes and acknowledgments


@claim("tally.share")
def has_this_share(s: Sentence, truth: Truth) -> bool:
    return _count(s, truth).shares == [(s["counted"], s["voters"])]


@claim("tally.joint")
def has_these_shares(s: Sentence, truth: Truth) -> bool:
    return _count(s, truth).shares == [(s["new"], s["newVoters"]), (s["old"], s["oldVoters"])]


@claim("tally.lacks")
def lacks_this_many(s: Sentence, truth: Truth) -> bool:
    return _count(s, truth).missing == [s["missing"]]


@claim("tally.lacksVotes", "tally.lacksPreVotes")
def lacks_this_many_votes(s: Sentence, truth: Truth) -> bool:
    if ENTRY.search(s.line.text):
        return False
    is_named_right = Ballot(s, truth).is_pre_vote == (s.key == "tally.lacksPreVotes")
    return is_named_right and _count(s, truth).missing == [s.count]


@claim("tally.lacksOld", "tally.lacksNew", "tally.lacksBoth")
def lacks_this_many_in_each_half(s: Sentence, truth: Truth) -> bool:
    """A half that isn't named has its majority."""
    return _count(s, truth).missing == [s[half] if half in s else 0 for half in ("new", "old")]


@claim("tally.savingOwnVote")
def own_vote_is_not_counted(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    node = truth.nodes[ballot.candidate]
    has_voted = node.role == "candidate" and (node.term, node.vote) == (ballot.term, node.id)
    return has_voted and node.id not in ballot.grants


@claim("tally.lacks", "tally.lacksVotes", "tally.lacksPreVotes")
@claim("tally.lacksOld", "tally.lacksNew", "tally.lacksBoth")
@claim("tally.ended", "tally.cannotWin", "tally.hopeless", "tally.stuck")
def lacks_a_quorum(s: Sentence, truth: Truth) -> bool:
    return not _count(s, truth).is_quorum


@claim("tally.won", "tally.elected", "tally.passed", "tally.committed")
def has_a_quorum(s: Sentence, truth: Truth) -> bool:
    return _count(s, truth).is_quorum


# A campaign's result


@claim("tally.won", "tally.elected")
def has_won_its_term(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return not ballot.is_pre_vote and truth.winners.get(ballot.term) == ballot.candidate


@claim("tally.passed")
def is_a_pre_vote(s: Sentence, truth: Truth) -> bool:
    return Ballot(s, truth).is_pre_vote


@claim("tally.ended")
def has_ended(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return any(ballot.events(kind, node=ballot.candidate) for kind in ("roleChanged", "crashed"))


@claim("tally.cannotWin", "tally.hopeless")
def cannot_win(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    hindsight = Truth(truth.history, truth.history.session.moments[-1])
    return not ballot.configuration.is_quorum(hindsight.grants(ballot.start))


# A leader's entries


@claim("tally.committed")
def has_committed_the_entry(s: Sentence, truth: Truth) -> bool:
    entry = ENTRY.search(s.line.text)
    return entry is not None and int(entry[1]) <= truth.nodes[s.subject].commit


@claim("tally.stuck")
def cannot_commit(s: Sentence, truth: Truth) -> bool:
    """The entry is superseded, or the voters that have acknowledged it or still can are too few."""
    named = ENTRY.search(s.line.text)
    leader = truth.nodes[s.subject]
    entry = named and truth.entry_at(leader.id, int(named[1]))
    if entry is None or entry.index <= leader.commit:
        return False
    now = truth.now
    replies = now.in_flight(type="MsgAppResp", to=leader.id, term=leader.term, reject=False)
    replying = {reply["from"] for reply in replies if reply["index"] >= entry.index}
    appends = now.in_flight(type="MsgApp", from_=leader.id)
    receiving = {
        sent["to"] for sent in appends if list(entry) in (each[:2] for each in sent["entries"])
    }
    # A node that has the entry only in memory has yet to acknowledge it.
    writing = {id for id in now.running if truth.has_only_in_memory(id, entry)}
    accepting = {node.id for node in truth.nodes.values() if node.term <= leader.term}
    informed = (receiving & accepting) | writing
    answering = {id for id in informed & now.running if not now.is_cut(id, leader.id)}
    recipients = now.reachable(leader.id) & accepting
    possible = leader.acknowledgments(entry.index) | recipients | replying | answering
    return truth.is_lost(entry) or not leader.configuration.is_quorum(possible | {leader.id})


@claim("tally.unaware")
def is_unaware_of_the_term(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s.subject]
    return leader.is_leader and leader.term < s["term"] <= truth.highest_term


@claim("tally.olderTerm", "tally.olderTermUnproven")
def cannot_commit_by_counting(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s.subject]
    entry = truth.entry_at(leader.id, s["index"])
    if entry is None or ("term" in s and s["term"] != entry.term):
        return False
    return leader.is_leader and entry.term < leader.term and entry.index > leader.commit


@claim("card.forgottenCommit")
def is_committed_unknown_to_all(s: Sentence, truth: Truth) -> bool:
    is_known = any(node.commit >= s["index"] for node in truth.nodes.values())
    return s["index"] <= truth.last_committed.index and not is_known


# The sides of a partition


def _voters(s: Sentence, truth: Truth) -> set[int]:
    """The voters among the nodes that the line names."""
    return set(node_ids(s.line.text)) & truth.configuration.voters


@claim("band.majority", "band.noMajority", "band.tooFewRunning")
def has_this_many_voters(s: Sentence, truth: Truth) -> bool:
    return "voters" not in s or s["voters"] == len(_voters(s, truth))


@claim("band.majority")
def side_has_a_running_quorum(s: Sentence, truth: Truth) -> bool:
    return truth.configuration.is_quorum(_voters(s, truth) & truth.now.running)


@claim("band.noMajority")
def side_is_too_small(s: Sentence, truth: Truth) -> bool:
    return not truth.configuration.is_quorum(_voters(s, truth))


@claim("band.tooFewRunning")
def too_few_are_running(s: Sentence, truth: Truth) -> bool:
    running = _voters(s, truth) & truth.now.running
    is_counted_right = "running" not in s or s["running"] == len(running)
    return is_counted_right and not truth.configuration.is_quorum(running)


@claim("band.oldOnly", "band.newOnly")
def is_a_majority_of_one_half(s: Sentence, truth: Truth) -> bool:
    running = _voters(s, truth) & truth.now.running
    reached = [len(half & running) >= majority_of(half) for half in truth.configuration.halves]
    return reached == [s.key == "band.newOnly", s.key == "band.oldOnly"]
