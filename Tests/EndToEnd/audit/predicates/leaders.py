"""Who leads, and who only thinks so."""

from ..cluster import majority_of
from ..sentence import Sentence, counts
from ..truth import Truth
from .nodes import described_node
from .registry import claim


@claim("linear.leadsTerm")
def is_the_leader_of_term(s: Sentence, truth: Truth) -> bool:
    return truth.is_current_leader(s["value"]) and truth.leads(s["value"], s["term"])


@claim("linear.leadsTermBelow")
def leads_a_lower_term(s: Sentence, truth: Truth) -> bool:
    return is_the_leader_of_term(s, truth) and s["term"] < s["highest"] == truth.highest_term


@claim("linear.nobodyLeadsTheHighest")
def nobody_leads(s: Sentence, truth: Truth) -> bool:
    return not truth.now.leaders and s["term"] == truth.highest_term


@claim("linear.onlyStale")
def status_names_a_stale_leader(s: Sentence, truth: Truth) -> bool:
    return s["node"] in truth.deposed and s["term"] == truth.highest_term


@claim(
    "linear.onlyStale",
    "headline.onlyStale",
    "headline.lag.nobodyLeads",
    "why.whyNobodyLeads2",
    "why.nobodyLeadsAndOnly",
)
def no_current_leader(s: Sentence, truth: Truth) -> bool:
    return truth.leader is None


@claim(
    "headline.oneLeads",
    "headline.twoLead",
    "headline.leadsWithoutVote",
    "why.heldOnlyBy",
    "nodePage.lacks",
    "nodePage.conflictsWithLeader",
    "rows.contradicts",
)
def is_the_leader(s: Sentence, truth: Truth) -> bool:
    return "leader" not in s or truth.is_current_leader(s["leader"])


@claim("headline.news.leads", "why.leadsTerm")
def subject_leads_term(s: Sentence, truth: Truth) -> bool:
    return truth.is_current_leader(s.subject) and truth.leads(s.subject, s["term"])


@claim("why.hearsFromWhichLeads", "why.hearsAsLearner", "why.doesNotHear", "why.leaderHasLink")
def leads_term(s: Sentence, truth: Truth) -> bool:
    return truth.leads(s["leader"], s["term"])


@claim("linear.leader")
def row_is_the_leader(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth) is truth.leader


@claim("rows.oldLeader")
def row_is_a_stale_leader(s: Sentence, truth: Truth) -> bool:
    return s.subject in truth.deposed


@claim("headline.onlyStale", "why.isDeposed", "why.isStaleLeader")
def is_the_stale_leader_of_term(s: Sentence, truth: Truth) -> bool:
    id = s["node"] if "node" in s else s.subject
    return id in truth.deposed and truth.leads(id, s["term"])


@claim("headline.twoLeadMore")
def other_leader_is_stale(s: Sentence, truth: Truth) -> bool:
    return s["old"] in truth.deposed and truth.leads(s["old"], s["oldTerm"])


@claim("why.isDeposed")
def successor_has_won(s: Sentence, truth: Truth) -> bool:
    return s["laterTerm"] > s["term"] and truth.winners.get(s["laterTerm"]) == s["successor"]


@claim("headline.onlyStaleMore")
def won_but_no_longer_leads(s: Sentence, truth: Truth) -> bool:
    return truth.winners.get(s["term"]) == s["node"] and not truth.nodes[s["node"]].is_leader


@claim("headline.isBehindMore")
def are_in_a_later_term(s: Sentence, truth: Truth) -> bool:
    return all(truth.nodes[id].term > truth.nodes[s.subject].term for id in s.ids("nodes"))


@claim("why.neverTold")
def do_not_ask_for_its_vote(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s["leader"]]
    nodes = [truth.nodes[id] for id in s.ids("nodes")]
    asks = any(node.is_voter and leader.id in node.configuration.voters for node in nodes)
    return all(node.term > leader.term for node in nodes) and not asks


@claim("headline.oneLeadsMore")
def heartbeats_reach_the_followers(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s.subject]
    followers = leader.configuration.voters & truth.now.running
    is_heard = not any(truth.now.is_cut(leader.id, id) for id in followers)
    return leader.id in truth.now.running and is_heard


@claim("why.hearsFromWhichLeads", "why.hearsAsLearner")
def hears_from_the_leader(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s["leader"]]
    is_sent_to = leader.id in truth.now.running and s["id"] in leader.configuration.members
    return is_sent_to and not link_is_cut(s, truth) and truth.nodes[s["id"]].leader == leader.id


@claim("why.leaderHasLink")
def leader_can_reach(s: Sentence, truth: Truth) -> bool:
    return is_the_leader(s, truth) and not link_is_cut(s, truth)


@claim("why.doesNotHear")
def link_is_cut(s: Sentence, truth: Truth) -> bool:
    return truth.now.is_cut(s["leader"], s["id"])


@claim("why.leaderIsCutOff", "live.noMajority")
def cannot_reach_a_majority(s: Sentence, truth: Truth) -> bool:
    return s["node"] in truth.now.frozen or not truth.reaches_quorum(s["node"])


@claim("obstacle.cutOff")
def side_cannot_reach_a_majority(s: Sentence, truth: Truth) -> bool:
    ids = s.ids("nodes")
    all_ask = all(truth.nodes[id].role != "follower" for id in ids)
    return all_ask and not any(map(truth.reaches_quorum, ids))


@claim("headline.areStale")
def are_deposed(s: Sentence, truth: Truth) -> bool:
    return s.ids("nodes") <= truth.deposed


@claim("headline.inHigherTerm")
def are_in_a_higher_term(s: Sentence, truth: Truth) -> bool:
    leader = truth.nodes[s["leader"]]
    return leader.is_leader and all(truth.nodes[id].term > leader.term for id in s.ids("nodes"))


@claim("obstacle.tooFewRunning", "obstacle.tooFewForBoth", "obstacle.noneRunning")
def too_few_voters_are_running(s: Sentence, truth: Truth) -> bool:
    voters = truth.configuration.voters
    running = voters & truth.now.running
    numbers = [len(running), len(voters), majority_of(voters)]
    if s.key == "obstacle.tooFewRunning" and counts(s.text) != numbers:
        return False
    if s.key == "obstacle.noneRunning" and running:
        return False
    return not truth.configuration.is_quorum(running)


@claim("why.nobodyHasSteppedDown")
def nobody_has_stepped_down(s: Sentence, truth: Truth) -> bool:
    return not truth.past("roleChanged", from_="leader")
