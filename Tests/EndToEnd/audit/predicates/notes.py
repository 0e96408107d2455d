"""The notes beside a node's log in the table of nodes."""

import re

from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .ballots import HEADING
from .nodes import described_node
from .registry import claim

# With two leaders, a note starts with the one whose numbers it has.
OWNER = re.compile(r"n\d+: n(\d+): ")
CHECKED_ENTRY = re.compile(r"n\d+: (?:entry )?(\d+): ")


@claim("rows.doomed")
def has_a_committed_rival(s: Sentence, truth: Truth) -> bool:
    return truth.is_lost(described_node(s, truth).last)


@claim("wire.progress", "wire.labProgress", "wire.onlyNext", "wire.labOnlyNext")
def leader_has_these_indexes(s: Sentence, truth: Truth) -> bool:
    if s.answer.question != "export":
        raise CannotJudge
    owner = OWNER.match(s.line.text)
    leaders = [truth.nodes[int(owner[1])]] if owner else truth.now.leaders
    if len(leaders) != 1 or s.subject not in leaders[0].progress:
        return False
    progress = leaders[0].progress[s.subject]
    return all(s[name] == progress[name] for name in ("match", "next") if name in s)


@claim("ballot.notVoter")
def leads_without_a_vote(s: Sentence, truth: Truth) -> bool:
    if s.answer.question != "export" or HEADING.match(s.line.text):
        raise CannotJudge
    return not described_node(s, truth).is_voter


@claim("probe.missing")
def lacks_the_checked_entry(s: Sentence, truth: Truth) -> bool:
    checked = CHECKED_ENTRY.match(s.line.text)
    if checked is None:
        raise CannotJudge
    return described_node(s, truth).last.index < int(checked[1])


@claim("rows.idle")
def is_frozen(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth).id in truth.now.frozen


@claim("rows.diskFull")
def has_a_full_disk(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth).id in truth.now.full_disks


@claim("rows.nothingTo", "rows.noLink")
def cannot_send_to(s: Sentence, truth: Truth) -> bool:
    id = described_node(s, truth).id
    return all(truth.now.is_cut(id, other) for other in s.ids("node"))


@claim("rows.nothingFrom", "rows.noLink")
def cannot_hear_from(s: Sentence, truth: Truth) -> bool:
    id = described_node(s, truth).id
    return all(truth.now.is_cut(other, id) for other in s.ids("node"))
