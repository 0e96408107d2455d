"""Predicates that say: this event happened, with these values, when the text says that it did."""

from dataclasses import dataclass

from ..cluster import Record, matching
from ..sentence import CannotJudge, Sentence, node_ids, numbers
from ..truth import Truth
from .registry import claim

# These sentences quote an event together with its step.
QUOTATIONS = ("why.becauseOfStep", "why.reason.also", "why.check.fault", "why.check.otherFault")


@dataclass(frozen=True)
class Pattern:
    # None for a clause, which is about the event of the sentence around it.
    kind: str | None
    # The event's field for each placeholder.
    fields: dict[str, str]
    constants: dict[str, object]


PATTERNS: dict[str, Pattern] = {}


def narrates(key: str, kind: str | None, values: str = "node", **constants: object) -> None:
    """Registers a template that reports an event whose fields have these constants.

    `values` lists the placeholders that must agree with the event. "node place=at" compares
    {node} with the field `node`, and {place} with the field `at`.
    """
    reports(key, kind, values, **constants)
    claim(key)(happened)


def reports(key: str, kind: str | None, values: str, **constants: object) -> None:
    """Like `narrates`, for a template that has its own predicate outside playback."""
    pairs = (value.partition("=") for value in values.split())
    fields = {placeholder: field or placeholder for placeholder, _, field in pairs}
    PATTERNS[key] = Pattern(kind, fields, constants)


def qualifies(key: str, values: str = "", **constants: object) -> None:
    """Registers a clause that adds to what the sentence around it says about an event."""
    narrates(key, None, values, **constants)


def happened(s: Sentence, truth: Truth) -> bool:
    return bool(narrated(s, truth))


def narrated(s: Sentence, truth: Truth) -> list[Record]:
    """The events that fit a sentence."""
    pattern = PATTERNS[s.key]
    if pattern.kind:
        events = _events_at_its_time(s, pattern.kind, truth)
    elif outer := s.enclosing(*PATTERNS):
        events = narrated(outer, truth)
    else:
        raise CannotJudge
    return [
        event
        for event in matching(events, **pattern.constants)
        if all(_agrees(s, name, event, field) for name, field in pattern.fields.items())
    ]


def recorded(s: Sentence, truth: Truth) -> list[Record]:
    """Like `narrated`, for a sentence about the session itself rather than about a replay."""
    if is_hypothetical(s):
        raise CannotJudge
    return narrated(s, truth)


def is_hypothetical(s: Sentence) -> bool:
    """Whether the event may be from a replay, which the session need not follow."""
    replays = ("why.check.similar", "why.failsTrial", "why.then")
    return s.answer.question == "forecast" or s.enclosing(*replays) is not None


def trial(id: int, truth: Truth) -> list[Record]:
    """What happens if a node campaigns now, for longer than any election timeout."""
    # No timeout ends a manual campaign, so a delayed vote can still decide it.
    is_manual = "timeouts=manual" in truth.history.session.moments[0].command
    return truth.replay(f"campaign n{id}", "run 2s" if is_manual else "run 400ms")


def _events_at_its_time(s: Sentence, kind: str, truth: Truth) -> list[Record]:
    step = s.line.step
    if s.enclosing("why.check.similar"):
        raise CannotJudge
    if failure := s.enclosing("why.failsTrial"):
        return matching(trial(failure["id"], truth), kind=kind)
    if s.answer.question == "forecast":
        # A campaign's line comes when its requests leave, which may be after a later step's line.
        steps = max(each.line.step or 0 for each in s.answer.sentences) - truth.now.step
        return matching(truth.replay(f"step {steps} event"), kind=kind, step=step)
    if quotation := s.enclosing(*QUOTATIONS, "why.check.either"):
        return truth.history.at(quotation["step"], kind=kind)
    if s.enclosing("why.then"):
        # A consequence may still lie ahead, even beyond a client's timeout of one second.
        events = truth.past(kind) + matching(truth.replay("run 2s"), kind=kind)
        return [event for event in events if event["step"] >= step]
    if s.line.text.startswith(("Step ", "Why: ")):
        return truth.history.at(step, kind=kind)
    return truth.past(kind)


def _agrees(s: Sentence, placeholder: str, event: Record, field: str) -> bool:
    value = event.get(field)
    # Playback's short forms omit a count even in the plural.
    if placeholder == "count" and ("count" in s or s.answer.question != "play"):
        return s.count == (len(value) if isinstance(value, list) else value)
    if placeholder not in s:
        return True  # A shorter variant omits it.
    text = s.values[placeholder]
    if text == "itself":
        return value == event["node"]
    if isinstance(value, str):
        return text == value
    if isinstance(value, int):
        return s[placeholder] == value
    if node_ids(text):
        return sorted(node_ids(text)) == value
    # An entry may be given by its index alone.
    shown = numbers(text)
    return value is not None and shown == value[: len(shown)]
