"""The facts about the user's requests, as their clients see them."""

import re
from dataclasses import dataclass

from .cluster import Entry, Record
from .truth import Truth

# The names of each error, with TinyKV's if it has one.
ERRORS = {
    "notLeader": ("not leader", "ErrNotLeader"),
    "staleCommand": ("stale command", "ErrStaleCommand"),
    "regionNotFound": ("region not found", "ErrRegionNotFound"),
    "outdated": ("outdated request",),
    "epochNotMatch": ("epoch mismatch", "ErrEpochNotMatch"),
    "dropped": ("dropped", "ErrProposalDropped"),
}


@dataclass(frozen=True)
class UserRequest:
    truth: Truth
    sending: Record
    # None for a read that bypasses the log.
    number: int | None

    @property
    def node(self) -> int:
        return self.sending.get("to") or self.sending["node"]

    @property
    def client(self) -> str:
        return self.sending.get("client", "client")

    @property
    def command(self) -> str:
        """As in "k1=1" or "get k1"."""
        first = self.sending
        if "client" in first:
            firsts = self.truth.history.through(first["step"], "clientSent", client=self.client)
            first = [sending for sending in firsts if sending["attempt"] == 1][-1]
        typed = self.truth.after(first).now.command.split(maxsplit=2)[2]
        return re.sub(r"put (\w+) ", r"\1=", typed) if self.number else f"get {typed}"

    def is_called(self, name: str) -> bool:
        """A headline names the last command of a burst by the burst's size."""
        if not (match := re.fullmatch(r"the last of (\d+) commands", name)):
            return self.command == name
        proposals = self.truth.past("proposed", node=self.node, time_ms=self.sending["time_ms"])
        burst = [other for other in proposals if not self._is_delivery_between(other)]
        return len(burst) == int(match[1]) and burst[-1] == self.sending

    def _is_delivery_between(self, other: Record) -> bool:
        """A delivery by hand takes no time, but it ends a burst."""
        first, last = sorted((other["moment"], self.sending["moment"]))
        between = self.truth.history.session.moments[first:last]
        return any(moment.command.startswith("deliver") for moment in between)

    @property
    def entry(self) -> Entry | None:
        proposal = self.truth.latest("requestProposed", request=self.number)
        return Entry(*proposal["at"]) if proposal else None

    @property
    def answer(self) -> Record:
        """The node's `answered` event, or the equivalent for a read; empty if there is none."""
        truth = self.truth
        if self.number:
            return truth.latest("answered", request=self.number) or {}
        crashes = truth.since(self.sending, "crashed", node=self.node)
        moment = truth.history.session.moments[crashes[0]["moment"] - 1] if crashes else truth.now
        allowed = truth.latest("readAnswered", read=self.sending["read"])
        if allowed and allowed["moment"] <= moment.number:
            if moment.nodes[self.node].machine.index >= allowed["index"]:
                at = truth.history.entry_at(allowed["index"], truth.last_committed)
                return {"answer": "result", "at": at}
        return {"answer": "connectionLost"} if crashes else {}

    @property
    def has_no_reply(self) -> bool:
        """Whether its client has stopped waiting without a reply."""
        has_timed_out = bool(self.truth.past("clientTimedOut", request=self.number))
        is_cut_off = self.answer.get("answer") == "connectionLost"
        return has_timed_out or is_cut_off or self.is_forgotten_read

    @property
    def is_forgotten_read(self) -> bool:
        """Whether it is an unanswered read whose node has moved on to another term."""
        changes = self.truth.since(self.sending, "roleChanged", node=self.node)
        has_new_term = any(change["term"] > change["oldTerm"] for change in changes)
        return self.number is None and not self.answer and has_new_term

    @property
    def is_waiting(self) -> bool:
        """Nothing tells a client at once that its read is forgotten."""
        return not self.answer and (self.is_forgotten_read or not self.has_no_reply)

    def has_reply(self, text: str) -> bool:
        kind = self.answer.get("answer")
        if kind != "result":
            return kind in ERRORS and text.startswith(ERRORS[kind])
        if not self.command.startswith("get"):
            return text == "OK"
        points = [Entry(*self.answer["at"])]
        # ReadIndex allows any state from that index on.
        points += [] if self.number else [self.truth.last_committed]
        values = (self.truth.history.value(self.command.split()[1], point) for point in points)
        return any(text == (f"value {value}" if value else "no such key") for value in values)


def proposal_of(number: int, truth: Truth) -> Record | None:
    """The event in which a leader gave a request its entry, also if the request was forwarded."""
    forwarding = truth.latest("answered", request=number, answer="forwarded")
    if forwarding is None:
        return truth.latest("requestProposed", request=number)
    hops = truth.past("sent", type="MsgProp") + truth.past("delivered", type="MsgProp")
    hops += truth.past("duplicated") + truth.past("proposalForwarded")
    chain = {forwarding["because"]}
    for hop in sorted(hops, key=lambda event: event["event"]):
        if hop.get("because") in chain:
            chain.add(hop["event"])
    appends = [each for each in truth.past("proposalAppended") if each.get("because") in chain]
    # Of the duplicates of a proposal, the first that survives counts.
    return min(appends, key=lambda append: truth.is_lost(Entry(*append["at"])), default=None)


def user_requests(truth: Truth) -> list[UserRequest]:
    """All requests so far, oldest first. They are numbered in that order."""
    sendings = truth.past("proposed") + truth.past("clientSent")
    sendings.sort(key=lambda event: event["event"])
    requests = [UserRequest(truth, event, number) for number, event in enumerate(sendings, 1)]
    requests += [UserRequest(truth, event, None) for event in truth.past("readAsked")]
    return sorted(requests, key=lambda request: request.sending["event"])
