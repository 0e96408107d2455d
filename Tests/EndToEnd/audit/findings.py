"""What an examiner finds in a picture, and the verdict on each finding."""

from typing import NamedTuple

from . import predicates
from .sentence import Sentence
from .truth import Truth


class Comparison(NamedTuple):
    name: str
    shown: object
    true: object
    node: int | None = None

    def __str__(self) -> str:
        subject = f" for n{self.node}" if self.node else ""
        return f"shows {self.shown}{subject}, and the truth is {self.true}"


class Label(NamedTuple):
    """A text, with the sentence that it is for each template that it matches.

    Several templates share a short form, such as "conflict". It is true if one of them is.
    """

    text: str
    readings: list[Sentence]


Finding = Comparison | Label


def verdict(view: str, finding: Finding, truth: Truth) -> tuple[str, str, bool | None]:
    """The kind of a finding, its text, and whether it is true."""
    if isinstance(finding, Comparison):
        return f"{view}-{finding.name}", str(finding), finding.shown == finding.true
    if not finding.readings:
        return f"{view}-label", f"no template has the label '{finding.text}'", False
    verdicts = [(sentence, predicates.judge(sentence, truth)) for sentence in finding.readings]
    sentence, best = max(verdicts, key=lambda pair: (pair[1] is True, pair[1] is False))
    return sentence.key, sentence.line.text, best
