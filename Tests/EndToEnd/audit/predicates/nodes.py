"""A node's state, and its links."""

import re

from ..cluster import Node
from ..sentence import Sentence
from ..truth import Truth
from .registry import claim


def described_node(s: Sentence, truth: Truth) -> Node:
    """The node in whose row, or on whose page, a sentence is."""
    if s.answer.question == "export":
        return truth.nodes[s.subject]
    return truth.nodes[s.context("linear.node2")["id"]]


@claim("linear.step")
def is_at_step(s: Sentence, truth: Truth) -> bool:
    return s["stepCount"] == truth.now.step


@claim("linear.commit")
def highest_commit_index(s: Sentence, truth: Truth) -> bool:
    return s["commit"] == max(node.commit for node in truth.nodes.values())


@claim("linear.node2", "linear.logOf")
def row_has_the_state(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["id"]]
    true = {
        "currentTerm": node.term,
        "votedFor": node.vote,
        "commitIndex": node.commit,
        "lastApplied": node.applied,
        "last entry": node.last.index,
        "Last entry": node.last.index,
    }
    shown = re.findall(rf"({'|'.join(true)}): n?(\d+|none)", s.line.text)
    return bool(shown) and all(
        true[name] == int(value.replace("none", "0")) for name, value in shown
    )


@claim("why.isDown", "headline.news.crashed", "rows.crashed")
def subject_is_down(s: Sentence, truth: Truth) -> bool:
    return not truth.nodes[s.subject].is_up


@claim("why.isDown2")
def is_down(s: Sentence, truth: Truth) -> bool:
    return not truth.nodes[s.antecedent].is_up


@claim("headline.lag.down")
def are_down(s: Sentence, truth: Truth) -> bool:
    return not any(truth.nodes[id].is_up for id in s.ids("nodes"))


@claim("headline.news.frozen", "why.isFrozenAliveBut", "grid.frozen")
def subject_is_frozen(s: Sentence, truth: Truth) -> bool:
    return s.subject in truth.now.frozen


@claim("why.isFrozen")
def is_frozen(s: Sentence, truth: Truth) -> bool:
    return s.antecedent in truth.now.frozen


@claim("headline.news.restarted")
def is_back(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["node"]]
    return node.is_up and node.term == s["term"]


@claim("headline.forgotCommit")
def has_commit_index_after_restart(s: Sentence, truth: Truth) -> bool:
    has_restarted = truth.latest("restarted", node=s.subject) is not None
    return has_restarted and truth.nodes[s.subject].commit == s["commit"]


@claim("why.followsInTerm")
def is_follower(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s.subject]
    return node.role == "follower" and node.term == s["term"]


@claim("rows.follows")
def follows(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth).leader == s["leader"]


# Links


@claim("nodePage.cutFromAll", "headline.news.isolated")
def is_isolated(s: Sentence, truth: Truth) -> bool:
    others = set(truth.nodes) - {s.subject}
    return all(truth.now.is_partitioned(s.subject, other) for other in others)


@claim("nodePage.cut")
def is_partitioned_from_these(s: Sentence, truth: Truth) -> bool:
    return s.ids("nodes") == {id for id in truth.nodes if truth.now.is_partitioned(s.subject, id)}


@claim("why.isPartitioned")
def is_partitioned_from(s: Sentence, truth: Truth) -> bool:
    return s.subject not in truth.now.reachable(s["id"])


@claim("nodePage.cutTo")
def cannot_send(s: Sentence, truth: Truth) -> bool:
    return all(truth.now.is_cut(s.subject, other) for other in s.ids("other"))


@claim("nodePage.cutFrom")
def cannot_receive(s: Sentence, truth: Truth) -> bool:
    return all(truth.now.is_cut(other, s.subject) for other in s.ids("other"))


@claim("headline.news.healed", "linear.linksNoneIsCut")
def no_link_is_cut(s: Sentence, truth: Truth) -> bool:
    return not truth.now.cuts
