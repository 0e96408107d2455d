"""Election timers, judged by when they really expire."""

from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .registry import claim

# Times are shown to a tenth of a millisecond.
TOLERANCE_MS = 0.11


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
