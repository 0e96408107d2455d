"""Chooses what to type in linear mode: a session's commands, with questions between them."""

import random
from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from .cluster import Moment, Node, Record, matching
from .session import Session

# The kinds of events that make a user look up, and ask why.
NEWS = {
    "answered",
    "appendRejected",
    "changeRefused",
    "chunkDelivered",
    "clientAnswered",
    "clientTimedOut",
    "commitAdvanced",
    "commitHeldBack",
    "configurationAdopted",
    "conflictTruncated",
    "messageIgnored",
    "proposalDropped",
    "readAnswered",
    "rejectionTaken",
    "requestSkipped",
    "roleChanged",
    "snapshotChosen",
    "snapshotIgnored",
    "snapshotRestored",
    "termLost",
    "transferDone",
    "transferFailed",
    "transferResent",
    "voteCounted",
    "voteRefused",
}
EXPLAINED_EVENTS = 10
CHAIN_LENGTH = 6
# Closes whatever is open, and returns to the present.
RETURN = ["out"] * (CHAIN_LENGTH + 1) + ["end"]


class Question(NamedTuple):
    moment: Moment
    text: str


def plan(session: Session) -> list[Question]:
    if session.is_closeup:
        return list(_plan_closeup(session))
    return list(_plan_glances(session)) if session.is_walkthrough else _plan_at_random(session)


def _plan_closeup(session: Session) -> Iterator[Question]:
    replayed = 0
    for number, id in session.glances.items():
        for reached, command in session.commands(replayed + 1, number):
            yield Question(reached, f":{command}")
        if session.only_keys:
            yield Question(session.moments[number], "nodes")
            if "chart.request" in session.only_keys:
                yield Question(session.moments[number], "request r1")
        for view in ("loop", "disk"):
            yield Question(session.moments[number], f"{view} n{id}")
        replayed = number
    if "why.reason.sentBefore" in (session.only_keys or ()):
        for arrival in matching(session.moments[replayed].events, kind="chunkDelivered"):
            typed = _about_an_event(arrival, causes=2)
            yield from (Question(session.moments[replayed], text) for text in typed)
    yield Question(session.moments[replayed], session.last_question)


def _plan_glances(session: Session) -> Iterator[Question]:
    replayed = 0
    for number, id in session.glances.items():
        moment = session.moments[number]
        for reached, command in session.commands(replayed + 1, number):
            yield Question(reached, f":{command}")
        typed = ["nodes", "snapshots", f"node n{id}", "out"]
        # The first request is over by the time that a node crashes.
        if all(node.is_up for each in session.moments[:number] for node in each.nodes.values()):
            typed += ["request r1", "out", "clients"]
        for sending in matching(moment.events, kind="clientSent"):
            typed += [f"request r{sending['request']}", "out"]
        yield from (Question(moment, text) for text in typed)
        replayed = number
    for kind in ("snapshotGenerated", "transferStarted"):
        for event in matching(session.events, kind=kind)[-1:]:
            typed = _about_an_event(event, causes=1)
            yield from (Question(session.moments[replayed], text) for text in typed)


def _plan_at_random(session: Session) -> list[Question]:
    dice = random.Random(session.seed)
    last = session.moments[-1]
    questions: list[Question] = []
    replayed = 0
    requests = 0
    for moment in session.moments[1:]:
        requests = max([requests, *(event.get("request", 0) for event in moment.events)])
        highlighted = session.highlights.get(moment.number)
        if not (highlighted or moment is last or dice.random() < _interest(moment)):
            continue
        for reached, command in session.commands(replayed + 1, moment.number):
            questions.append(Question(reached, f":{command}"))
        typed = ["say", "nodes"]
        if highlighted or dice.random() < 0.25:
            node = moment.nodes[highlighted or dice.choice(list(moment.nodes))]
            typed += _about_the_present(moment, node, requests, dice)
        questions += [Question(moment, text) for text in typed]
        replayed = moment.number
    return questions + [Question(last, text) for text in _about_the_past(session, dice)]


def _interest(moment: Moment) -> float:
    """The probability that the user looks at the cluster."""
    is_action = not moment.command.startswith(("step", "run"))
    has_news = any(event["kind"] in NEWS for event in moment.events)
    return 0.35 if is_action or has_news else 0.05


def _about_the_present(
    moment: Moment, node: Node, requests: int, dice: random.Random
) -> Iterator[str]:
    index = max(1, min(node.commit + 1, node.last.index))
    yield from ["W", "log", "snapshots", f"node n{node.id}", "W", "out"]
    yield from [f"loop n{node.id}", f"disk n{node.id}"]
    yield f":why not n{dice.choice(list(moment.nodes))}"
    yield f":entry {index} n{node.id}"
    if moment.messages:
        yield f":inspect m{dice.choice(moment.messages)['m']}"
    if requests:
        request = max(1, requests - dice.choice([0, 0, 0, 1, 2, 4]))
        yield from ["out", f"request r{request}", "W", "out", "clients"]
    yield dice.choice([f"log n{node.id}", f"log n{node.id}", "forecast", "network"])
    # This question comes last, because it may jump to the past.
    topics = [f"vote n{node.id}", f"n{node.id}", "stepped down", *[f"commit {index}"] * 3]
    yield f":why n{node.id}" if node.is_campaigning else f":why {dice.choice(topics)}"
    yield from RETURN


def _about_the_past(session: Session, dice: random.Random) -> Iterator[str]:
    """Asks about events of different kinds, and follows the first one's chain of causes."""
    groups: dict[tuple[str, str | None], list[Record]] = defaultdict(list)
    for event in session.events:
        if event["kind"] in NEWS:
            groups[event["kind"], event.get("reason")].append(event)
    yield "d"  # The next level of detail includes messages.
    chosen = dice.sample(list(groups.values()), min(EXPLAINED_EVENTS, len(groups)))
    for events in chosen:
        yield from _about_an_event(dice.choice(events), CHAIN_LENGTH if events is chosen[0] else 0)
    # Few sessions repeat a chunk, so always ask about it.
    for delivery in _repeated_chunks(session.events)[-2:]:
        yield from _about_an_event(delivery, causes=2)


def _repeated_chunks(events: list[Record]) -> list[Record]:
    """The deliveries of chunks of which an earlier copy was lost."""
    sendings = {event["m"]: event for event in matching(events, kind="chunkSent")}
    lost: set[tuple[int, int]] = set()
    deliveries = []
    for event in events:
        if sending := sendings.get(event.get("m")):
            chunk = (sending["transfer"], sending["chunk"])
            if event["kind"] == "lost":
                lost.add(chunk)
            elif event["kind"] == "chunkDelivered" and chunk in lost:
                deliveries.append(event)
    return deliveries


def _about_an_event(event: Record, causes: int) -> list[str]:
    return [f"event {event['step']}", *["why"] * causes, *RETURN]
