"""Configurations, and the quorums that they require."""

import re

from ..cluster import Configuration
from ..sentence import CannotJudge, Sentence, counts, node_ids
from ..truth import Truth
from .narration import narrates, qualifies, recorded
from .registry import claim

narrates("members.added", "added")
narrates("members.changeProposed", "changeProposed")
narrates("members.adopted", "configurationAdopted", "node voters", outgoing=[], learners=[])
narrates("members.adoptedWithLearners", "configurationAdopted", "node voters learners", outgoing=[])
narrates("members.joint", "configurationAdopted", "node voters outgoing")
narrates("members.changeRefused", "changeRefused", "node index=at")
qualifies("members.refused.pending", "pending", reason="pending")
narrates("members.transferBegun", "transferBegun", "node next=to match last")
narrates("members.transferRefused", "transferRefused", "node next=to")
narrates("members.electionOrdered", "electionOrdered", "node next=to")
narrates("fact.role.removed", "roleChanged", "node term", from_="leader")


def states_quorum(text: str, configuration: Configuration) -> bool:
    """Reads "3 votes" or "2 of C-new (n1 n2 n4) and 2 of C-old (n1 n2 n3)"."""
    named = [set(node_ids(half)) for half in re.findall(r"C-\w+ \((.*?)\)", text)]
    halves = configuration.halves if configuration.is_joint else []
    return counts(text) == configuration.majorities and named == halves


@claim("fact.commitAdvanced", "fact.commitHeldBack")
def holders_are_a_quorum(s: Sentence, truth: Truth) -> bool:
    # The short forms name no holders.
    if "holders" not in s:
        raise CannotJudge
    configurations = map(truth.history.configuration_at, recorded(s, truth))
    return any(configuration.is_quorum(s.ids("holders")) for configuration in configurations)


@claim("fact.role.voteWon")
def won_with_a_quorum(s: Sentence, truth: Truth) -> bool:
    configurations = map(truth.history.configuration_at, recorded(s, truth))
    grants = truth.grants(truth.campaigns(s["node"], s["term"], is_pre_vote=False)[-1])
    return any(configuration.is_quorum(grants) for configuration in configurations)


@claim("fact.role.removed")
def stepped_down_as_a_non_voter(s: Sentence, truth: Truth) -> bool:
    configurations = map(truth.history.configuration_at, recorded(s, truth))
    return any(s["node"] not in configuration.voters for configuration in configurations)


@claim("headline.voters")
def size_of_a_majority(s: Sentence, truth: Truth) -> bool:
    configuration = truth.configuration
    return configuration.majorities == [s["quorum"]] and len(configuration.voters) == s.count


@claim("headline.news.twoMajorities", "headline.staysJoint", "headline.bothMajorities")
def is_in_joint_consensus(s: Sentence, truth: Truth) -> bool:
    return truth.configuration.is_joint


@claim("why.itIsNoVoter", "headline.noElection.notVoter")
def is_not_a_voter(s: Sentence, truth: Truth) -> bool:
    return not truth.nodes[s.subject].is_voter


@claim("headline.leadsWithoutVote", "headline.leaderIsOut")
def leads_without_a_vote(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["leader"]]
    return node.is_leader and not node.is_voter


@claim("why.leadsAsNoMember")
def leads_as_a_non_member(s: Sentence, truth: Truth) -> bool:
    members = truth.nodes[s["id"]].configuration.members
    return truth.leads(s["id"], s["term"]) and s["id"] not in members


@claim("why.outsidersAsk")
def campaign_unaware_of_removal(s: Sentence, truth: Truth) -> bool:
    are_campaigning = all(truth.nodes[id].is_campaigning for id in s.ids("nodes"))
    return are_campaigning and not s.ids("nodes") & truth.configuration.voters


# A node's row shows its place in the cluster's configuration, which it may not know yet.


@claim("rows.learner")
def is_a_learner(s: Sentence, truth: Truth) -> bool:
    return s.subject in truth.configuration.learners


@claim("rows.leaving")
def is_leaving(s: Sentence, truth: Truth) -> bool:
    return s.subject in truth.configuration.old - truth.configuration.new


@claim("rows.joining")
def is_joining(s: Sentence, truth: Truth) -> bool:
    configuration = truth.configuration
    return configuration.is_joint and s.subject in configuration.new - configuration.old


@claim("rows.removed", "rows.newcomer")
def is_not_a_member(s: Sentence, truth: Truth) -> bool:
    return s.subject not in truth.configuration.members


@claim("rows.newcomer")
def was_added(s: Sentence, truth: Truth) -> bool:
    return bool(truth.past("added", node=s.subject))
