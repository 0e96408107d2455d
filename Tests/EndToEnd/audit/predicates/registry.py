"""Connects templates with their predicates."""

from collections.abc import Callable

from ..sentence import CannotJudge, Sentence
from ..truth import Truth

# A predicate raises `CannotJudge` if it can't judge a use of its template.
Predicate = Callable[[Sentence, Truth], bool]

PREDICATES: dict[str, list[Predicate]] = {}


def claim(*keys: str) -> Callable[[Predicate], Predicate]:
    """Registers a predicate. A sentence that makes several claims has a predicate for each."""

    def register(predicate: Predicate) -> Predicate:
        for key in keys:
            PREDICATES.setdefault(key, []).append(predicate)
        return predicate

    return register


def judge(sentence: Sentence, truth: Truth) -> bool | None:
    """Whether a sentence is true, or None if no predicate can tell."""
    # After a jump to the past, the status line is about a moment that has no report.
    if sentence.line.find("linear.of"):
        return None
    verdicts = []
    for predicate in PREDICATES.get(sentence.key, []):
        try:
            verdicts.append(predicate(sentence, truth))
        except CannotJudge:
            continue
        except Exception as error:
            error.add_note(f"while judging {sentence.key} in: {sentence.line.text}")
            raise
    return all(verdicts) if verdicts else None
