"""Judges a playing headline by the cards under it, in every frame that it stands on."""

import re
from collections.abc import Callable, Iterator

from .frames import ROLES
from .node_table.table import NodeRow, NodeTable

# Whether a node's card agrees with a sentence, given the sentence's match.
Check = Callable[[NodeRow, re.Match[str], NodeTable], bool]

NODES = r"(?P<nodes>n\d+(?:(?:,| and) n\d+)*)"
INDEX = re.compile(r"(?:[Ee]ntry|[Ee]ntries|[Ii]ndex) \d")


def _has_role(row: NodeRow, *roles: str) -> bool:
    return any(re.fullmatch(ROLES[role], row.role) for role in roles)


def _leads(row: NodeRow, said: re.Match[str], _table: NodeTable) -> bool:
    return _has_role(row, "leader") and row.term == int(said["term"])


def _is_stale(row: NodeRow, said: re.Match[str], table: NodeTable) -> bool:
    return _leads(row, said, table) and "stale" in row.role


def _has_committed(row: NodeRow, said: re.Match[str], _table: NodeTable) -> bool:
    return row.commit == int(said["index"])


def _has_applied(row: NodeRow, said: re.Match[str], _table: NodeTable) -> bool:
    return row.applied >= int(said["index"])


def _has_voted(row: NodeRow, said: re.Match[str], _table: NodeTable) -> bool:
    """A candidate votes for itself. The node may have moved on to a later term since."""
    candidate = said.groupdict().get("candidate", row.name)
    if row.term != int(said["term"]):
        return row.term > int(said["term"])
    return row.vote in (None, candidate)


def _is_ahead(row: NodeRow, said: re.Match[str], table: NodeTable) -> bool:
    leader = table[said["leader"]]
    return _has_role(leader, "leader") and row.term > leader.term


def _asks_others(row: NodeRow, _said: re.Match[str], _table: NodeTable) -> bool:
    return _has_role(row, "leader", "candidate", "precandidate")


def _is_down(row: NodeRow, _said: re.Match[str], _table: NodeTable) -> bool:
    return _has_role(row, "down")


def _is_up(row: NodeRow, _said: re.Match[str], _table: NodeTable) -> bool:
    return not _has_role(row, "down")


def _leads_no_more(row: NodeRow, _said: re.Match[str], _table: NodeTable) -> bool:
    return not _has_role(row, "leader")


# Each kind of sentence, by what follows the names of its nodes.
CHECKS: dict[str, tuple[str, Check]] = {
    "leads": (r"leads term (?P<term>\d+)", _leads),
    "commits": (r"commits entr\w+ (?:\d+ \w+ )?(?P<index>\d+)", _has_committed),
    "applied": (r"(?:ha\w+ )?applied entry (?P<index>\d+)", _has_applied),
    "campaigns": (r"(?:starts an election for|campaigns? in) term (?P<term>\d+)", _has_voted),
    "votes": (r"votes for (?P<candidate>n\d+) in term (?P<term>\d+)", _has_voted),
    "crashes": (r"crash(?:es)?", _is_down),
    "restarts": (r"restarts?", _is_up),
    "steps-down": (r"steps down.*", _leads_no_more),
    "cut-off": (r"cannot hear back from a majority", _asks_others),
    "stale": (r"is the stale leader of term (?P<term>\d+)", _is_stale),
    "higher-term": (r"(?:is|are) in a higher term than leader (?P<leader>n\d+)", _is_ahead),
}


def judge(lines: list[str], table: NodeTable, has_traffic: bool) -> Iterator[tuple[str, bool]]:
    """The name and the verdict of each check that applies to the headline's lines."""
    if has_traffic:
        yield "playing-no-index", not any(map(INDEX.search, lines))
    rows = {row.name: row for row in table.rows}
    for line in lines:
        for name, (pattern, check) in CHECKS.items():
            if said := re.fullmatch(f"{NODES} {pattern}", line):
                named = re.findall(r"n\d+", said["nodes"])
                shown = [rows[node] for node in named if node in rows]
                yield f"playing-{name}", all(check(row, said, table) for row in shown)
