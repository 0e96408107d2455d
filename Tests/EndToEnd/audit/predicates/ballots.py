"""The ballot of a campaign: what became of each vote."""

import re

from ..cluster import Entry, Record, matching
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .registry import claim

# The line of a picture's label starts with its node.
HEADING = re.compile(
    r"(?:n\d+: )?Campaign: .*?(?P<term>\d+), (?P<pre>would )?vote for n(?P<candidate>\d+)"
)


def _later_rounds(s: Sentence, heading: re.Match[str]) -> int:
    """How many campaigns of the same node for the same term the following lines describe."""
    lines = s.answer.lines
    rounds = 0
    for line in lines[lines.index(s.line) + 1 :]:
        other = HEADING.match(line.text)
        if other and other.groups() == heading.groups():
            several = line.find("ballot.preVotes")
            rounds += several[0]["rounds"] if several else 1
    return rounds


class Ballot:
    """The campaign that a line describes. Of several rounds, a line describes the last."""

    def __init__(self, s: Sentence, truth: Truth) -> None:
        heading = HEADING.match(s.line.text)
        if heading is None:
            raise CannotJudge
        self.sentence = s
        self.truth = truth
        self.candidate = int(heading["candidate"])
        self.term = int(heading["term"])
        self.is_pre_vote = bool(heading["pre"])
        rounds = truth.campaigns(self.candidate, self.term, self.is_pre_vote)
        self.start = rounds[-1 - _later_rounds(s, heading)]
        self.request = "MsgPreVote" if self.is_pre_vote else "MsgVote"
        self.reply = f"{self.request}Resp"
        self.grants = truth.grants(self.start)
        self.configuration = truth.history.configuration_at(self.start)

    @property
    def voter(self) -> int:
        if self.sentence.answer.question == "export":
            return self.sentence.subject
        return self.sentence.context("ballot.line")["node"]

    def events(self, kind: str, **fields: object) -> list[Record]:
        """The events since the campaign started."""
        events = self.truth.past(kind, **fields)
        return [event for event in events if event["event"] > self.start["event"]]

    def decisions(self, kind: str, **fields: object) -> list[Record]:
        return self.events(
            kind,
            node=self.voter,
            candidate=self.candidate,
            term=self.term,
            preVote=self.is_pre_vote,
            **fields,
        )

    @property
    def has_decided(self) -> bool:
        return bool(self.decisions("voteGranted") or self.decisions("voteRefused"))

    @property
    def has_arrived(self) -> bool:
        ends = {"from_": self.candidate, "node": self.voter}
        return bool(self.events("delivered", type=self.request, **ends))

    @property
    def requests_in_flight(self) -> list[Record]:
        ends = {"from_": self.candidate, "to": self.voter}
        return self.truth.now.in_flight(type=self.request, term=self.term, **ends)

    @property
    def replies_in_flight(self) -> list[Record]:
        sent = {each["m"] for each in self.events("sent", type=self.reply, node=self.voter)}
        return [each for each in self.truth.now.in_flight(to=self.candidate) if each["m"] in sent]

    def lost_requests(self, **fields: object) -> list[Record]:
        return self.events("lost", type=self.request, from_=self.candidate, to=self.voter, **fields)

    def lost_replies(self, **fields: object) -> list[Record]:
        return self.events("lost", type=self.reply, from_=self.voter, to=self.candidate, **fields)

    def has_lost_a_message(self, reason: str) -> bool:
        return bool(self.lost_requests(reason=reason) or self.lost_replies(reason=reason))


# A voter's decision


@claim("ballot.notVoter")
def is_not_a_voter(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return ballot.voter not in ballot.configuration.voters


@claim("ballot.ownVote", "ballot.itself")
def is_the_candidate(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return ballot.voter == ballot.candidate


@claim("rows.yes", "ballot.would", "ballot.yesLost", "ballot.yesLate")
def granted(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).decisions("voteGranted"))


@claim("ballot.no", "rows.no")
def refused(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).decisions("voteRefused"))


@claim("ballot.voted", "ballot.votedBriefly")
def had_voted(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).decisions("voteRefused", votedFor=s["node"]))


@claim("ballot.logBehind")
def log_is_behind(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    candidate = s["node"] if "node" in s else ballot.candidate
    return truth.nodes[ballot.voter].last.is_more_up_to_date_than(truth.nodes[candidate].last)


@claim("ballot.logWasBehind")
def log_was_behind(s: Sentence, truth: Truth) -> bool:
    refusals = Ballot(s, truth).decisions("voteRefused")
    logs = [(Entry(*refusal["ours"]), Entry(*refusal["theirs"])) for refusal in refusals]
    return any(own.is_more_up_to_date_than(candidates) for own, candidates in logs)


@claim("ballot.lastTerms", "ballot.lastIndexes")
def compares_the_last_entries(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    field = "term" if s.key == "ballot.lastTerms" else "index"
    decisions = ballot.decisions("voteGranted") + ballot.decisions("voteRefused")
    compared = [
        [getattr(Entry(*decision[log]), field) for log in ("ours", "theirs")]
        for decision in decisions
    ]
    is_sign_right = (s.values["sign"] == ">") == (s["own"] > s["theirs"])
    return is_sign_right and [s["own"], s["theirs"]] in compared


@claim("ballot.ignored")
def ignored_the_request(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return ballot.has_arrived and not ballot.decisions("voteGranted")


@claim("ballot.counted")
def is_counted(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return bool(matching(truth.counted_votes(ballot.start), voter=ballot.voter))


@claim("ballot.yesLate", "ballot.tooLate", "ballot.notCountedYet")
def is_not_counted(s: Sentence, truth: Truth) -> bool:
    return not is_counted(s, truth)


# Its messages


@claim("ballot.notAskedYet")
def is_yet_to_be_asked(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return not ballot.has_decided and not ballot.events("crashed", node=ballot.candidate)


@claim("ballot.notAsked")
def was_never_asked(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    changes = ballot.events("roleChanged", node=ballot.candidate)
    end = changes[0]["event"] if changes else float("inf")
    requests = ballot.events("sent", type=ballot.request, node=ballot.candidate, to=ballot.voter)
    return not any(request["event"] < end for request in requests)


@claim("ballot.isAsked")
def is_asked_and_has_not_answered(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return bool(ballot.requests_in_flight or ballot.has_arrived) and not ballot.has_decided


@claim("ballot.traveling")
def reply_is_in_flight(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).replies_in_flight)


@claim("ballot.notSent")
def has_not_sent_its_answer(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    grants = ballot.decisions("voteGranted")
    reply = {"type": ballot.reply, "node": ballot.voter, "to": ballot.candidate}
    return bool(grants) and not truth.since(grants[0], "sent", **reply)


@claim("ballot.lost")
def a_message_was_lost(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return bool(ballot.lost_requests() or ballot.lost_replies())


@claim("ballot.writing", "ballot.unsent")
def is_yet_to_reply(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[Ballot(s, truth).voter].is_up


@claim("ballot.inFlight")
def is_in_flight(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    kind = ballot.request if s["from"] == ballot.candidate else ballot.reply
    return bool(truth.now.in_flight(type=kind, from_=s["from"], to=s["to"]))


@claim("ballot.replyArrived")
def reply_has_arrived(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return bool(ballot.events("delivered", type=ballot.reply, from_=ballot.voter, node=s["node"]))


@claim("ballot.requestLost")
def request_was_lost(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).lost_requests())


@claim("ballot.yesLost", "ballot.replyLost")
def reply_was_lost(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).lost_replies())


@claim("ballot.wasDown")
def request_found_it_down(s: Sentence, truth: Truth) -> bool:
    return bool(Ballot(s, truth).lost_requests(reason="receiverDown"))


@claim("ballot.down")
def voter_was_down(s: Sentence, truth: Truth) -> bool:
    ballot = Ballot(s, truth)
    return request_found_it_down(s, truth) or bool(ballot.events("crashed", node=ballot.voter))


@claim("ballot.linkCut")
def link_was_cut(s: Sentence, truth: Truth) -> bool:
    return Ballot(s, truth).has_lost_a_message("linkCut")


@claim("ballot.dropped")
def network_dropped_it(s: Sentence, truth: Truth) -> bool:
    return Ballot(s, truth).has_lost_a_message("chance")


@claim("ballot.droppedOnPurpose")
def user_dropped_it(s: Sentence, truth: Truth) -> bool:
    return Ballot(s, truth).has_lost_a_message("dropped")
