"""What each log has, what it lacks, and where it conflicts."""

from ..cluster import Entry, Node
from ..sentence import Sentence
from ..truth import Truth
from .nodes import described_node
from .registry import claim


def _index(s: Sentence) -> int:
    """The index that a line of `log` is about."""
    return s.context("linear.entry")["index"]


def _listed_entry(listing: Sentence) -> Entry:
    """The entry of "t2 put x 1 on n1 n2"."""
    return Entry(_index(listing), listing["text"])


def _own_entry(s: Sentence, truth: Truth) -> tuple[Node, Entry]:
    """The node and the entry that a line of `log nN` is about."""
    return truth.nodes[s.context("linear.logOf")["id"]], s.context("linear.entry2").entry("index")


def _missing(node: Node, last: Entry, truth: Truth) -> range:
    return range(truth.history.common_prefix(node.last, last) + 1, last.index + 1)


# All logs


@claim("linear.at")
def is_on_these_nodes(s: Sentence, truth: Truth) -> bool:
    entry = _listed_entry(s)
    return s.ids("nodes") == {id for id, node in truth.nodes.items() if entry in node.log}


@claim("linear.missingAt")
def is_missing_on(s: Sentence, truth: Truth) -> bool:
    return s.ids("missing") == {
        id for id, node in truth.nodes.items() if node.last.index < _index(s)
    }


@claim("linear.truncatedAt")
def is_compacted_on(s: Sentence, truth: Truth) -> bool:
    return s.ids("compacted") == {
        id for id, node in truth.nodes.items() if node.compacted >= _index(s)
    }


@claim("linear.onlyInMemoryAt")
def is_only_in_memory_on(s: Sentence, truth: Truth) -> bool:
    return all(truth.has_only_in_memory(id, truth.entry_at(id, _index(s))) for id in s.ids("nodes"))


@claim("linear.inConflictWithThe")
def conflicts_with_the_leader(s: Sentence, truth: Truth) -> bool:
    return truth.conflicts_with_leader(_listed_entry(s.context("linear.at")))


@claim("linear.inConflictWithCommitted")
def conflicts_with_the_committed_log(s: Sentence, truth: Truth) -> bool:
    return truth.is_lost(_listed_entry(s.context("linear.at")))


@claim("linear.notCommitted")
def index_is_not_committed(s: Sentence, truth: Truth) -> bool:
    return _index(s) > truth.last_committed.index


@claim("linear.knownCommittedAt")
def is_known_to_be_committed(s: Sentence, truth: Truth) -> bool:
    return s.ids("committed") == {
        id for id, node in truth.nodes.items() if node.commit >= _index(s)
    }


@claim("linear.committedUnnoticed")
def nobody_knows_of_the_commit(s: Sentence, truth: Truth) -> bool:
    known = max(node.commit for node in truth.nodes.values())
    return known < _index(s) <= truth.last_committed.index


@claim("linear.knownCommittedAt", "linear.committedUnnoticed")
def unmarked_entries_are_committed(s: Sentence, truth: Truth) -> bool:
    """A reader applies "committed" to every entry of the line that isn't marked as a conflict."""
    return all(
        truth.is_committed(_listed_entry(listing))
        for listing in s.line.find("linear.at")
        if not listing.rest_of_line.startswith(", in conflict")
    )


@claim("linear.committedTerm")
def committed_entry_is_from_term(s: Sentence, truth: Truth) -> bool:
    return truth.is_committed(Entry(_index(s), s["term"]))


@claim("linear.everyLogIsEmpty", "why.thereIsNoEntry")
def every_log_is_empty(s: Sentence, truth: Truth) -> bool:
    return not any(node.log for node in truth.nodes.values())


# One log


@claim("linear.entry2")
def has_this_entry(s: Sentence, truth: Truth) -> bool:
    return s.entry("index") in truth.nodes[s.context("linear.logOf")["id"]].log


@claim("linear.applied2")
def is_applied(s: Sentence, truth: Truth) -> bool:
    node, entry = _own_entry(s, truth)
    return entry.index <= node.applied


@claim("linear.committed", "linear.applied2", "linear.committedUnknownTo")
def is_committed(s: Sentence, truth: Truth) -> bool:
    _, entry = _own_entry(s, truth)
    return truth.is_committed(entry)


@claim("linear.notCommitted2")
def is_not_committed(s: Sentence, truth: Truth) -> bool:
    return not is_committed(s, truth)


@claim("linear.committedUnknownTo")
def does_not_know_of_the_commit(s: Sentence, truth: Truth) -> bool:
    node, entry = _own_entry(s, truth)
    return node.id == s["node"] and node.commit < entry.index


@claim("linear.notOnDisk")
def is_not_on_disk(s: Sentence, truth: Truth) -> bool:
    node, entry = _own_entry(s, truth)
    return truth.has_only_in_memory(node.id, entry)


# A node's row and page


@claim("nodePage.logEnds")
def log_ends_at(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth).last.index == s["index"]


@claim("nodePage.notOnDisk")
def entries_are_not_on_disk(s: Sentence, truth: Truth) -> bool:
    node = described_node(s, truth)
    unwritten = [entry.index for entry in node.log if not truth.has_on_disk(node.id, entry)]
    return list(s.indexes("entries")) == unwritten


@claim("nodePage.lacks")
def lacks_the_leaders_entries(s: Sentence, truth: Truth) -> bool:
    missing = _missing(described_node(s, truth), truth.nodes[s["leader"]].last, truth)
    return s.indexes("entries") == missing


@claim("nodePage.lacksCommitted")
def lacks_committed_entries(s: Sentence, truth: Truth) -> bool:
    return s.indexes("entries") == _missing(described_node(s, truth), truth.last_committed, truth)


@claim("nodePage.conflictsWithLeader")
def suffix_conflicts_with_the_leader(s: Sentence, truth: Truth) -> bool:
    conflicts = filter(truth.conflicts_with_leader, described_node(s, truth).log)
    return list(s.indexes("entries")) == [entry.index for entry in conflicts]


@claim("nodePage.conflictsWithCommitted")
def suffix_conflicts_with_the_committed_log(s: Sentence, truth: Truth) -> bool:
    conflicts = filter(truth.is_lost, described_node(s, truth).log)
    return list(s.indexes("entries")) == [entry.index for entry in conflicts]


@claim("rows.contradicts")
def log_conflicts_with_the_leader(s: Sentence, truth: Truth) -> bool:
    return truth.conflicts_with_leader(described_node(s, truth).last)


@claim("rows.contradictsCommitted")
def log_conflicts_with_committed_entries(s: Sentence, truth: Truth) -> bool:
    return truth.is_lost(described_node(s, truth).last)


# Headlines


@claim("headline.lag.none")
def all_logs_match(s: Sentence, truth: Truth) -> bool:
    return len({node.last for node in truth.nodes.values()}) == 1


@claim("headline.lag.members")
def members_have_the_same_log(s: Sentence, truth: Truth) -> bool:
    return len({truth.nodes[id].last for id in truth.configuration.members}) == 1


@claim("headline.lag.late")
def are_missing_entries(s: Sentence, truth: Truth) -> bool:
    last = truth.leader.last if truth.leader else truth.last_committed
    ids = s.ids("nodes")
    # A log that conflicts is not merely behind.
    are_behind = not any(truth.is_conflicting(truth.nodes[id].last) for id in ids)
    return are_behind and not any(truth.has(id, last) for id in ids)


@claim("headline.lag.conflicting")
def have_conflicting_entries(s: Sentence, truth: Truth) -> bool:
    return all(truth.is_conflicting(truth.nodes[id].last) for id in s.ids("nodes"))


@claim("headline.lostInConflict")
def no_more_are_lost_than_deleted(s: Sentence, truth: Truth) -> bool:
    (deletion,) = s.line.find("headline.news.deletes", "headline.caughtUp")
    indexes = deletion.indexes("entries")
    return "count" not in s or s["count"] <= indexes[-1] - indexes[0] + 1


@claim("headline.lag.ahead")
def have_entries_that_the_leader_lacks(s: Sentence, truth: Truth) -> bool:
    return not any(truth.has(s["leader"], truth.nodes[id].last) for id in s.ids("nodes"))
