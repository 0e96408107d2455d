"""The headlines about one vote, and about a leader's first message and its stepping down."""

from ..cluster import Record
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .narration import is_hypothetical, narrated, narrates, recorded
from .registry import claim

GRANTS = ("headline.grantsVote",)
REASONS = {
    "headline.news.logBehind": "logBehind",
    "headline.news.votedAlready": "alreadyVoted",
    "headline.news.knowsLeader": "knowsLeader",
    "headline.news.oldTerm": "staleTerm",
}

# Votes

narrates("headline.grantsVote", "voteGranted", "voter=node node=candidate term", preVote=False)
narrates("headline.countsVote", "voteCounted", "node voter term", granted=True, preVote=False)
for key, reason in REASONS.items():
    narrates(key, "voteRefused", "node candidate", reason=reason)


def _counted(id: int, truth: Truth) -> set[int]:
    return truth.grants(truth.latest("roleChanged", node=id))


@claim("headline.notCountedYet")
def vote_is_not_counted(s: Sentence, truth: Truth) -> bool:
    voter = s.context(*GRANTS)["voter"]
    return truth.nodes[s["node"]].is_campaigning and voter not in _counted(s["node"], truth)


@claim("headline.countsVote")
def vote_is_counted(s: Sentence, truth: Truth) -> bool:
    return s["voter"] in _counted(s["node"], truth)


@claim("headline.news.logBehind", "headline.news.votedAlready", "headline.news.knowsLeader")
def refuses_a_real_vote(s: Sentence, truth: Truth) -> bool:
    return any(not refusal["preVote"] for refusal in narrated(s, truth))


@claim("headline.news.logBehind")
def candidate_is_less_up_to_date(s: Sentence, truth: Truth) -> bool:
    theirs, ours = truth.nodes[s["candidate"]].last, truth.nodes[s["node"]].last
    return (theirs.term, theirs.index) < (ours.term, ours.index)


@claim("headline.more.votedAlready")
def has_voted(s: Sentence, truth: Truth) -> bool:
    chosen = s["node"] if s.values["votedFor"] == "itself" else s["votedFor"]
    return truth.nodes[s["node"]].vote == chosen != s.context(*REASONS)["candidate"]


narrates("event.voteLost", "lost", "from to", type="MsgVoteResp")
narrates("event.preVoteLost", "lost", "from to", type="MsgPreVoteResp")
narrates("event.voteRepeated", "voteCounted", "node voter", granted=True)


@claim("event.voteLost", "event.preVoteLost")
def lost_reply_was_a_yes(s: Sentence, truth: Truth) -> bool:
    grants = {grant["event"] for grant in truth.history.events("voteGranted", node=s["from"])}
    replies = {sent["m"] for sent in truth.history.events("sent") if sent.get("because") in grants}
    replies |= {copy["copy"] for copy in truth.history.events("duplicated") if copy["m"] in replies}
    return any(loss["m"] in replies for loss in recorded(s, truth))


@claim("event.voteRepeated")
def was_counted_before(s: Sentence, truth: Truth) -> bool:
    counts = truth.history.events("voteCounted", node=s["node"], voter=s["voter"], granted=True)
    return any(
        earlier["event"] < count["event"] and earlier["term"] == count["term"]
        for count in recorded(s, truth)
        for earlier in counts
    )


# Leaders

narrates("event.stepsDownAndVotes", "voteGranted", "node candidate term", preVote=False)
narrates("event.stepsDownAndRefuses", "voteRefused", "node candidate term", preVote=False)


@claim("event.stepsDownAndVotes", "event.stepsDownAndRefuses")
def steps_down_in_the_same_step(s: Sentence, truth: Truth) -> bool:
    return any(
        truth.history.at(answer["step"], kind="roleChanged", node=s["node"], from_="leader")
        for answer in recorded(s, truth)
    )


narrates("event.announces", "sent")
narrates("event.replicates", "sent", type="MsgApp")


def _sent_as_leader(victory: Record, truth: Truth) -> list[Record]:
    sendings = truth.since(victory, "sent", node=victory["node"])
    return [sent for sent in sendings if sent["type"] in ("MsgApp", "MsgHeartbeat")]


@claim("event.announces")
def is_the_first_message(s: Sentence, truth: Truth) -> bool:
    if not (sendings := recorded(s, truth)):
        raise CannotJudge
    victories = truth.past("roleChanged", node=s["node"], to="leader")
    return any(sent in sendings for won in victories for sent in _sent_as_leader(won, truth)[:1])


@claim("headline.isFollowed")
def is_followed(s: Sentence, truth: Truth) -> bool:
    return all(truth.nodes[id].leader == s["node"] for id in s.ids("nodes"))


@claim("headline.announces", "headline.isFollowed")
def leads_and_has_sent(s: Sentence, truth: Truth) -> bool:
    victory = truth.latest("roleChanged", node=s["node"])
    return truth.leads(s["node"], s["term"]) and bool(_sent_as_leader(victory, truth))


@claim("headline.news.stepsDown", "headline.news.unheard", "headline.news.lostVote")
def has_stepped_down(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s["node"]]
    changes = truth.past("roleChanged", node=node.id, from_="leader", term=node.term)
    return node.role == "follower" and bool(changes)


@claim("fact.votesForAndAgainst", "fact.preVotesForAndAgainst")
def votes_are_for_and_against(s: Sentence, truth: Truth) -> bool:
    if "count" not in s or is_hypothetical(s):
        raise CannotJudge
    is_pre_vote = s.key == "fact.preVotesForAndAgainst"
    counts = truth.history.events("voteCounted", node=s["node"], voter=s["voter"], preVote=is_pre_vote)
    return any((len(count["grants"]), len(count["refusals"])) == (s["count"], s["refusals"]) for count in counts)
