"""Finds the templates in a picture's labels, so that the predicates can judge them.

A picture can't use the tagged catalog, because the tags would change what fits.
"""

import re
from collections.abc import Iterator

from .catalog import PLACEHOLDER, Catalog
from .cluster import Moment
from .sentence import Answer, Line, Sentence

SHARED_KEYS = (
    r"(snapshot|ending)\.label\..*|data\.(labeled|notLoaded)|grid\.(chunks|undeleted)"
    r"|snapshot\.startedOver|page\.interrupted"
)
FRAME_KEYS = re.compile(rf"{SHARED_KEYS}|card\.generating")
PAGE_KEYS = re.compile(rf"{SHARED_KEYS}|export\.generating")
# What a placeholder can stand for, unless it is a number or a node.
VALUES = {
    "name": r"snapshot(?: [\d–]+)?",
    "nodes": r"n\d.*",
    "client": r"client|c\d+",
    "command": r"k\d+=\d+|get k\d+",
    "data": r".+",
    "reply": r"(?!get )[\w ]+",
    "range": r"\d+(?:–\d+)?",
    "key": r"\S+",
    "reason": r".+",
    "state": r".+",
    "value": r"[^)]+",
    "needs": r"needs .+",
    "voters": r"\d+(?: voters?)?",
    "fates": r"\d+ \w+(?:, \d+ \w+)*",
}


class LabelReader:
    def __init__(self, catalog: Catalog, keys: re.Pattern[str]) -> None:
        self.patterns = [
            (key, pattern_of(variant, VALUES))
            for key in filter(keys.fullmatch, catalog.keys)
            for variants in catalog.messages[key].values()
            # A snapshot's shortest labels, such as "link cut", have other uses too.
            for variant in (variants[:2] if key.startswith("snapshot") else variants)
            # A bare placeholder would match any label.
            if not PLACEHOLDER.fullmatch(variant)
        ]

    def read(self, label: str, id: int, moment: Moment, before: str = "") -> Sentence | None:
        """The sentence that a label in a node's row is. Its line starts with the node."""
        prefix = f"n{id}: {before}"
        for key, pattern in self.patterns:
            if match := pattern.fullmatch(label):
                sentence = Sentence(key, len(prefix), None, label, match.groupdict())
                Answer(moment, "export").add(Line(prefix + label, [sentence], None))
                return sentence
        return None

    def search(self, text: str, id: int, moment: Moment) -> Iterator[Sentence]:
        """The sentences anywhere in a text."""
        for _, pattern in self.patterns:
            for match in pattern.finditer(text):
                before = " ".join([*text[: match.start()].split(), ""])
                if sentence := self.read(match[0], id, moment, before):
                    yield sentence


def pattern_of(variant: str, values: dict[str, str]) -> re.Pattern[str]:
    """A placeholder that `values` lacks stands for a number or a node."""
    seen = set()

    def group(name: str) -> str:
        if name in seen:
            return f"(?P={name})"
        seen.add(name)
        value = values.get(name, r"n?\d+")
        return f"(?P<{name}>{value})"

    parts = enumerate(PLACEHOLDER.split(variant))
    body = "".join(group(part) if i % 2 else re.escape(part) for i, part in parts)
    # "1 key" must not match the end of "21 keys".
    return re.compile(rf"(?<!\d){body}")
