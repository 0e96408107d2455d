"""Election timers, judged by when they really expire."""

from ..cluster import matching
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .registry import claim

# Times are shown to a tenth of a millisecond.
TOLERANCE_MS = 0.11
TICK_MS = 10


@claim("why.itsTimerWouldRun", "why.itsTimerRunsOut", "linear.toItsElectionTimeout")
def timer_has_time_left(s: Sentence, truth: Truth) -> bool:
    expiry = truth.expiries.get(s.subject)
    if expiry is None:
        raise CannotJudge
    return abs(truth.now.time_ms + s.milliseconds("left") - expiry) <= TOLERANCE_MS


@claim("why.nobodyLeadsTimerIs", "why.nobodyLeadsTimersTie")
def time_out_first(s: Sentence, truth: Truth) -> bool:
    named = s.ids("next" if "next" in s else "nodes")
    if not named <= set(truth.expiries):
        raise CannotJudge
    return named == truth.first_to_time_out


@claim("linear.timerIsBehind")
def ticks_are_waiting(s: Sentence, truth: Truth) -> bool:
    return truth.nodes[s.subject].is_busy


@claim(
    "why.nobodyLeadsTimerIs",
    "why.nobodyLeadsTimersTie",
    "why.itsTimerRunsOut",
    "why.nobodyAsksForVotes",
    "why.nextElection",
    "linear.toItsElectionTimeout",
)
def timers_start_elections(s: Sentence, truth: Truth) -> bool:
    return not truth.has_manual_timeouts and not truth.has_manual_pace


@claim("manual.headline", "manual.why", "manual.linearStatus")
def timeouts_are_manual(s: Sentence, truth: Truth) -> bool:
    return truth.has_manual_timeouts and not matching(
        truth.replay("run 700ms"), kind="electionTimedOut"
    )


@claim("manual.linearRanOut", "manual.waits", "manual.timerRanOut")
def timer_has_run_out(s: Sentence, truth: Truth) -> bool:
    """Such a timer fires at the next tick once timeouts are automatic."""
    events = truth.replay("set timeouts=auto", f"run {TICK_MS}ms")
    kinds = {event["kind"] for event in matching(events, node=s.subject)}
    if "electionTimedOut" not in kinds and (kinds or truth.nodes[s.subject].is_busy):
        raise CannotJudge
    return truth.has_manual_timeouts and "electionTimedOut" in kinds
