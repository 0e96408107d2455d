"""Whether an entry is committed, is waiting for a quorum, or is lost."""

import re

from ..cluster import Entry, Node, Share
from ..sentence import CannotJudge, Sentence, counts, node_ids
from ..truth import Truth
from .membership import states_quorum
from .registry import claim

# The headlines about an entry that is waiting for its commit.
PENDING = (
    "headline.news.pending",
    "headline.writeAppended",
    "headline.writePersisted",
    "headline.writeSent",
)


def _pending(headline: Sentence, truth: Truth) -> list[tuple[Node, Entry]]:
    """The entry that a headline is about, at each leader for which it can be waiting."""
    write = re.search(r"(k\d+)=(\d+)", headline.text)
    is_compaction = bool(headline.line.find("headline.compactionCommand"))
    is_burst = bool(headline.line.find("ending.lastOfBurst"))
    if is_burst or not write and not is_compaction and "entr" not in headline.text.lower():
        raise CannotJudge

    def is_named(entry: Entry, command: str) -> bool:
        if write:
            return command == write.expand(r"put \1 \2")
        if is_compaction:
            return command.startswith("compact-log")
        return entry.index == counts(headline.text)[0]

    owners = headline.ids("what" if "what" in headline else "node")
    if headline.key == "headline.writePersisted":
        owners = set()  # The node may be a follower.
    leaders = [leader for leader in truth.now.leaders if not owners or leader.id in owners]
    return [
        (leader, entry)
        for leader in leaders
        for entry, command in leader.log.items()
        if entry.index > leader.commit and is_named(entry, command)
    ]


def _write(s: Sentence) -> str:
    """The command that is abbreviated as "x=1"."""
    return "put " + s.values["command"].replace("=", " ")


def _acknowledgments(leader: Node, entry: Entry) -> list[Share]:
    return leader.configuration.shares(leader.acknowledgments(entry.index))


def deciding_leader(s: Sentence, truth: Truth) -> Node:
    """The leader whose acknowledgments an answer counts."""
    for sentence in s.answer.sentences:
        if sentence.key in ("why.theLeaderKnowsOf", "why.theLeaderKnowsOfNobody"):
            return truth.nodes[sentence["id"]]
    raise CannotJudge


# Committed


@claim("headline.news.commits")
def has_committed(s: Sentence, truth: Truth) -> bool:
    return bool(truth.past("commitAdvanced", node=s["node"], to=s.indexes("entries")[-1]))


@claim("why.nothingIsMissingThere", "why.leaderIsCutOff")
def leaders_log_is_committed(s: Sentence, truth: Truth) -> bool:
    return truth.leader is not None and truth.is_committed(truth.leader.last)


@claim("why.isCommittedUnknown")
def is_committed_unknown_to_a_node(s: Sentence, truth: Truth) -> bool:
    return truth.is_committed(s.entry("place")) and truth.nodes[s["node"]].commit < s["place"]


@claim("headline.unaware")
def is_committed_unknown_to_the_leader(s: Sentence, truth: Truth) -> bool:
    return any(
        leader.id == s["node"] and truth.is_committed(entry) for leader, entry in _pending(s, truth)
    )


@claim("headline.unawareOfEarlier")
def earlier_entries_are_committed(s: Sentence, truth: Truth) -> bool:
    node, indexes = truth.nodes[s["node"]], s.indexes("entries")
    return node.commit < indexes[0] and truth.is_committed(truth.entry_at(node.id, indexes[-1]))


# Waiting


@claim("headline.news.pending")
def is_not_committed_yet(s: Sentence, truth: Truth) -> bool:
    entries = [entry for _, entry in _pending(s, truth)]
    return any(not truth.is_committed(entry) and not truth.is_lost(entry) for entry in entries)


@claim("headline.compactionCommand")
def compaction_is_pending(s: Sentence, truth: Truth) -> bool:
    return bool(_pending(s.parent, truth))


@claim("headline.entryTally", "headline.firstEntryTally", "headline.leaderTally")
def has_acknowledgments(s: Sentence, truth: Truth) -> bool:
    pending = _pending(s.context(*PENDING), truth)
    return any(s.shares("tally") == _acknowledgments(leader, entry) for leader, entry in pending)


@claim("headline.isWritten")
def is_not_on_the_leaders_disk(s: Sentence, truth: Truth) -> bool:
    pending = _pending(s.context(*PENDING), truth)
    return any(truth.has_only_in_memory(s["node"], entry) for _, entry in pending)


@claim("grid.writeWaits")
def write_waits_for_a_majority(s: Sentence, truth: Truth) -> bool:
    if "=" not in s.values["command"]:
        raise CannotJudge
    leader = truth.nodes[s.subject]
    waiting = [command for entry, command in leader.log.items() if entry.index > leader.commit]
    return leader.is_leader and _write(s) in waiting


@claim("headline.olderTerm")
def needs_an_entry_of_its_term(s: Sentence, truth: Truth) -> bool:
    pending = _pending(s.context(*PENDING), truth)
    return any(entry.term < leader.term == s["term"] for leader, entry in pending)


@claim("headline.more.heldBack")
def is_held_back_for_its_term(s: Sentence, truth: Truth) -> bool:
    entry = s.context("headline.news.heldBack").entry("place")
    return any(entry.term < leader.term == s["term"] for leader in truth.now.leaders)


@claim("headline.news.heldBack")
def is_on_a_majority(s: Sentence, truth: Truth) -> bool:
    return truth.configuration.is_quorum(truth.disks(s.entry("place")))


@claim("headline.news.heldBack", "why.ofHoldItAre")
def is_not_committed(s: Sentence, truth: Truth) -> bool:
    return not truth.is_committed(s.entry("place"))


@claim("why.whyIsNotCommitted2")
def index_is_not_committed(s: Sentence, truth: Truth) -> bool:
    return s["index"] > truth.last_committed.index


@claim("why.whyRivalIsNotCommitted")
def entry_of_term_is_not_committed(s: Sentence, truth: Truth) -> bool:
    return not truth.is_committed(Entry(s["index"], s["term"]))


@claim("why.ofHoldItAre")
def is_stored_on_these_voters(s: Sentence, truth: Truth) -> bool:
    voters = deciding_leader(s, truth).configuration.voters
    disks = truth.disks(s.entry("place")) & voters
    return s.ids("holders") == disks and (s.count, s["votersCount"]) == (len(disks), len(voters))


@claim("why.ofHoldItAre", "why.aMajorityMustHold")
def needs_the_leaders_quorum(s: Sentence, truth: Truth) -> bool:
    return states_quorum(s.values["needed"], deciding_leader(s, truth).configuration)


@claim("why.theLeaderKnowsOf", "why.theLeaderKnowsOfNobody")
def has_acknowledgments_from(s: Sentence, truth: Truth) -> bool:
    index = s.context("why.ofHoldItAre")["place"]
    return set(node_ids(s.rest_of_line)) == truth.nodes[s["id"]].acknowledgments(index)


@claim("why.aMajorityMustHold")
def has_that_many_acknowledgments(s: Sentence, truth: Truth) -> bool:
    return s.count == len(deciding_leader(s, truth).acknowledgments(s["place"]))


@claim("why.bothMajoritiesMustStore")
def has_acknowledgments_in_both_halves(s: Sentence, truth: Truth) -> bool:
    return s.shares("tally") == _acknowledgments(deciding_leader(s, truth), s.entry("place"))


@claim("why.theEntryIsOf")
def is_from_an_earlier_term(s: Sentence, truth: Truth) -> bool:
    entry = s.context("why.ofHoldItAre").entry("place")
    return entry.term == s["term"] < s["raftTerm"] and truth.leads(s["id"], s["raftTerm"])


@claim("why.noEntryOfOwnTerm")
def has_no_entry_of_its_term(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s["id"]].last.term < s["term"]


# Lost


@claim("why.heldOnlyBy")
def leader_has_a_rival(s: Sentence, truth: Truth) -> bool:
    entry, rival = s.entry("place"), s.entry("rival")
    is_rival = rival.index == entry.index and rival != entry
    return is_rival and truth.has(s["leader"], rival) and s.ids("holders") == truth.holders(entry)


@claim("why.rivalIsCommitted", "why.laterTermIsCommitted", "why.staleEntry")
def is_never_committed(s: Sentence, truth: Truth) -> bool:
    entry, rival = s.entry("place"), s.entry("rival")
    is_proved = truth.is_committed(rival) and truth.excludes(rival, entry)
    return is_proved and not truth.history.commits(entry)


@claim("why.staleEntry")
def is_pending_on_a_stale_leader(s: Sentence, truth: Truth) -> bool:
    return s["leader"] in truth.deposed and truth.has(s["leader"], s.entry("place"))


@claim("headline.neverCommitted")
def write_is_never_committed(s: Sentence, truth: Truth) -> bool:
    return any(truth.is_lost(entry) for _, entry in _pending(s, truth))


@claim("headline.superseded")
def stale_leader_is_superseded(s: Sentence, truth: Truth) -> bool:
    return s["node"] in truth.deposed and truth.is_committed(s.entry("place"))


@claim("headline.commandLost")
def write_is_lost_in_a_crash(s: Sentence, truth: Truth) -> bool:
    return not any(_write(s) in node.log.values() for node in truth.nodes.values())
