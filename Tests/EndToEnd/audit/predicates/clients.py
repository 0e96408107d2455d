"""Requests: their stages, what they are waiting for, their replies and their refusals."""

import re
from itertools import combinations

from ..cluster import Entry, Record, matching
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from ..user_requests import proposal_of, user_requests
from .charts import STAGE_LINES, reports_stage, title_of
from .narration import is_hypothetical, narrated, narrates, qualifies
from .registry import claim

narrates("event.putProposed", "proposed")
narrates("client.arrived", "requestArrived", "node request client")
narrates("client.answeredBy", "answered", "node request")
narrates("client.answered", "clientAnswered", "client request")
narrates("client.resultSent", "answered", "node request index=at", answer="result")
narrates("client.resultReceived", "clientAnswered", "client request index=at", answer="result")
narrates("client.connectionLost", "answered", "node request", answer="connectionLost")
narrates("client.timedOut", "clientTimedOut", "client request")
narrates("fact.requestRepeated", "requestSkipped", "node index client serial answered")
narrates("fact.proposalDropped", "proposalDropped")
narrates("headline.news.refusesCommand", "proposalDropped")
qualifies("fact.dropped.noLeader", "term", reason="noLeader")
qualifies("fact.dropped.campaigning", "term", reason="campaigning")
qualifies("fact.dropped.notMember", reason="notMember")


class Request:
    """The request that a sentence is about: the one in its line, or else the one asked about."""

    def __init__(self, s: Sentence, truth: Truth) -> None:
        name = re.search(r"\br(\d+)", s.answer.question) or re.search(r"\br(\d+) ", s.line.text)
        if name is None:
            raise CannotJudge
        self.number = int(name[1])
        self.sending = truth.latest("clientSent", request=self.number)
        self.arrival = truth.latest("requestArrived", request=self.number)
        self.proposal = proposal_of(self.number, truth)
        self.reply = truth.latest("answered", request=self.number)
        self.entry = Entry(*self.proposal["at"]) if self.proposal else None
        self.node = truth.nodes[self.proposal["node"]] if self.proposal else None


def _replies(s: Sentence, truth: Truth) -> list[Record]:
    """The events whose reply a clause may be quoting."""
    if outer := s.enclosing("client.answeredBy", "client.answered"):
        return narrated(outer, truth)
    if s.answer.question.startswith("request") or s.enclosing("clients.direct"):
        return truth.past("answered", request=Request(s, truth).number)
    if s.answer.question == "clients":
        return truth.past("clientAnswered", client=s.context("linear.client").values["id"])[-1:]
    return truth.past("answered")


# Replies and refusals


@claim("answer.notLeader", "answer.staleCommand", "answer.dropped", "answer.connectionLost")
def failed_for_this_reason(s: Sentence, truth: Truth) -> bool:
    return bool(matching(_replies(s, truth), answer=s.key.removeprefix("answer.")))


@claim("answer.notLeaderHint")
def was_redirected(s: Sentence, truth: Truth) -> bool:
    return bool(matching(_replies(s, truth), answer="notLeader", hint=s["hint"]))


@claim("answer.forwarded")
def was_forwarded(s: Sentence, truth: Truth) -> bool:
    return bool(matching(_replies(s, truth), answer="forwarded", to=s["leader"]))


@claim("answer.result")
def succeeded_at_index(s: Sentence, truth: Truth) -> bool:
    if is_hypothetical(s):
        raise CannotJudge
    entry = truth.history.entry_at(s["index"], truth.last_committed)
    if entry is None:
        return False
    write = re.search(r"put k\d+ \d+", s.line.text)
    is_that_write = not write or truth.history.commands.get(entry, write[0]) == write[0]
    return is_that_write and bool(matching(_replies(s, truth), answer="result", at=list(entry)))


@claim("request.value", "request.noKey")
def get_returns(s: Sentence, truth: Truth) -> bool:
    key = re.search(r"get (k\d+)", s.context("chart.request").text)[1]
    read_at = Entry(*Request(s, truth).reply["at"])
    return truth.history.value(key, read_at) == s.values.get("text")


@claim("request.isAnswered")
def is_answered(s: Sentence, truth: Truth) -> bool:
    return Request(s, truth).reply is not None


@claim("request.outcomeUnknown")
def connection_is_lost(s: Sentence, truth: Truth) -> bool:
    return bool(matching(_replies(s, truth), answer="connectionLost", node=s["node"]))


@claim("request.isRepeated", "request.detail.repeated")
def is_a_duplicate(s: Sentence, truth: Truth) -> bool:
    index = Request(s, truth).entry.index
    return bool(truth.past("requestSkipped", index=index, answered=list(s.entry("place"))))


@claim("refusal.notLeader")
def is_refused_by_a_non_leader(s: Sentence, truth: Truth) -> bool:
    return not truth.nodes[s.subject].is_leader


# Stages


@claim("request.wayWithEntry")
def became_this_entry(s: Sentence, truth: Truth) -> bool:
    request = Request(s, truth)
    asked = (request.reply or request.proposal)["node"]
    return request.entry == s.entry("entry") and asked == s["to"]


@claim("chart.request")
def has_this_command(s: Sentence, truth: Truth) -> bool:
    [request] = [each for each in user_requests(truth) if each.number == s["title"]]
    return s.text.endswith(request.command.replace("=", " "))


def _has_applied(id: int, entry: Entry, truth: Truth) -> bool:
    """By itself, or as part of a snapshot, or in a write that survived a crash."""
    indexes = [batch["to"] for batch in truth.past("applied", node=id)]
    indexes += [load["snapshot"][0] for load in truth.past("snapshotApplied", node=id)]
    if not truth.nodes[id].is_loading:
        indexes.append(truth.nodes[id].disk["kv"]["applied"][0])
    return truth.is_committed(entry) and max(indexes, default=0) >= entry.index


@claim(*STAGE_LINES)
def request_is_at_this_stage(s: Sentence, truth: Truth) -> bool:
    """The stages follow the entry. Only the reply belongs to the node that was asked."""
    request = Request(title_of(s, "chart.request"), truth)
    [asked] = [each for each in user_requests(truth) if each.number == request.number]
    stage, entry, is_done = s.values["stage"], request.entry, s.key == "chart.spokenDone"
    if stage == "reply":
        has_reply = asked.answer.get("answer") not in (None, "connectionLost")
        return reports_stage(s, asked.node, has_reply)
    if entry is None:
        is_its_node = s["node"] == asked.node or asked.answer.get("answer") == "forwarded"
        return stage == "propose" and not is_done and is_its_node
    leader = request.node.id
    match stage:
        case "propose":
            return reports_stage(s, leader, True)
        case "persist":
            return reports_stage(s, leader, was_persisted(s, truth))
        case "send":
            was_sent = truth.may_have_sent if is_done else truth.has_sent
            return reports_stage(s, leader, was_sent(leader, entry))
        case "commit" if truth.is_committed(entry):
            return reports_stage(s, truth.history.commits(entry)[0]["node"], True)
        case "commit":
            can_commit = truth.nodes[s["node"]].is_leader and truth.has(s["node"], entry)
            return s.key == "chart.spokenBlocked" or (can_commit and not is_done)
        case "apply" if is_done:
            return _has_applied(s["node"], entry, truth)
        case _:
            machine = truth.nodes[s["node"]].machine
            return truth.is_committed(entry) and (machine is None or machine.index < entry.index)


@claim("chart.appended")
def was_appended(s: Sentence, truth: Truth) -> bool:
    return Request(title_of(s, "chart.request"), truth).entry.index == s["index"]


@claim("chart.persisted")
def was_persisted(s: Sentence, truth: Truth) -> bool:
    request = Request(s, truth)
    id, entry = request.node.id, request.entry
    writes = truth.since(request.proposal, "persisted", node=id)
    is_written = any(0 <= write["last"] - entry.index < write["entries"] for write in writes)
    # An unsynced write may survive a crash.
    crashes = truth.since(request.proposal, "crashed", node=id)
    # A former leader may also get its entry back in a snapshot.
    is_written = is_written or truth.has_on_disk(id, entry)
    return is_written or any(truth.after(crash).has_on_disk(id, entry) for crash in crashes)


@claim("chart.counted")
def has_counted(s: Sentence, truth: Truth) -> bool:
    request = Request(s, truth)
    counted = request.node.acknowledgments(request.entry.index)
    missing = request.node.configuration.shortfall(counted)
    return request.node.is_leader and (s.ids("nodes"), s["missing"]) == (counted, missing)


@claim("request.detail.copied")
def is_stored_on(s: Sentence, truth: Truth) -> bool:
    request = Request(s, truth)
    return s.ids("others") == truth.disks(request.entry) - {request.node.id}


# What a request is waiting for


@claim("request.onItsWay")
def is_in_flight(s: Sentence, truth: Truth) -> bool:
    request = Request(s, truth)
    return request.sending["to"] == s["node"] and not request.arrival and not request.reply


@claim("request.writes")
def is_being_written(s: Sentence, truth: Truth) -> bool:
    return truth.has_only_in_memory(s["node"], Request(s, truth).entry)


@claim("request.goesOut")
def is_unsent(s: Sentence, truth: Truth) -> bool:
    return truth.holders(Request(s, truth).entry) == {s["node"]}


@claim("request.missing", "request.enough")
def can_still_be_committed(s: Sentence, truth: Truth) -> bool:
    entry = Request(s, truth).entry
    return not truth.is_committed(entry) and not truth.is_lost(entry)


@claim("request.missing")
def needs_more_copies(s: Sentence, truth: Truth) -> bool:
    """Some choice of that many of the other voters makes a quorum, and no smaller one does."""
    request = Request(s, truth)
    configuration = request.node.configuration
    disks = truth.disks(request.entry) & configuration.voters
    others = s.ids("rest")

    def can_do_with(count: int) -> bool:
        return any(
            configuration.is_quorum(disks.union(more)) for more in combinations(others, count)
        )

    is_listed = (
        s.ids("list") & configuration.voters == disks and others <= configuration.voters - disks
    )
    return is_listed and can_do_with(s["short"]) and not can_do_with(s["short"] - 1)


@claim("request.enough")
def waits_for_acknowledgments(s: Sentence, truth: Truth) -> bool:
    leader, held = truth.nodes[s["node"]], s.ids("held")
    is_persisted = held <= truth.disks(Request(s, truth).entry)
    return leader.is_leader and is_persisted and leader.configuration.is_quorum(held)


@claim("request.applies", "request.appliesInMemory", "request.isCommitted")
def is_committed(s: Sentence, truth: Truth) -> bool:
    return truth.is_committed(Request(s, truth).entry)


@claim("request.isUncommitted")
def is_uncommitted(s: Sentence, truth: Truth) -> bool:
    return Request(s, truth).entry is not None and not is_committed(s, truth)


@claim("request.notAppended")
def has_no_entry(s: Sentence, truth: Truth) -> bool:
    return Request(s, truth).entry is None


@claim("request.termIsOver")
def has_outlived_its_leader(s: Sentence, truth: Truth) -> bool:
    return not is_committed(s, truth) and not truth.leads(s["node"], s["term"])


# The list of clients


@claim("clients.waits", "clients.waitsAgain")
def client_is_waiting(s: Sentence, truth: Truth) -> bool:
    client = s.context("linear.client").values["id"]
    last = truth.past("clientSent", client=client)[-1:]
    attempt = s["attempt"] if "attempt" in s else 1
    is_last = bool(matching(last, request=s["request"], to=s["node"], attempt=attempt))
    return is_last and not truth.past("clientAnswered", request=s["request"])


@claim("linear.client")
def client_has_these_counts(s: Sentence, truth: Truth) -> bool:
    client = s.values["id"]
    events = {
        "Done": truth.past("clientAnswered", client=client, answer="result"),
        "Timed out": truth.past("clientTimedOut", client=client),
        "Gave up": truth.past("clientGaveUp", client=client),
    }
    return all(f"{label}: {len(found)}." in s.line.text for label, found in events.items())


@claim("linear.noClientHasAsked")
def no_client_has_sent_a_request(s: Sentence, truth: Truth) -> bool:
    return not truth.past("clientSent")


@claim("refusal.clientBusy")
def client_has_an_open_request(s: Sentence, truth: Truth) -> bool:
    client = s.answer.question.split()[1]
    last = truth.latest("clientSent", client=client)
    return last is not None and not truth.past(
        "clientAnswered", request=last["request"], answer="result"
    )
