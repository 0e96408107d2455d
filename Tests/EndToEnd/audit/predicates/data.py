"""The keys and values of a node's state machine."""

import re

from ..cluster import Data
from ..sentence import Sentence
from ..truth import Truth
from .nodes import described_node
from .registry import claim


def describes(text: str, data: Data) -> bool:
    """Reads "empty", "x=1 y=2", "2 keys: x=1…", "x=1…" or "2 keys"."""
    pairs = dict(re.findall(r"(\w+)=(\w+)", text))
    if size := re.search(r"(\d+) keys?", text):
        return pairs.items() <= data.items() and int(size[1]) == len(data)
    return pairs.items() < data.items() if text.endswith(("…", "...")) else pairs == data


@claim("nodes.data", "data.labeled")
def has_this_data(s: Sentence, truth: Truth) -> bool:
    text = s.values.get("data", s.rest_of_line)
    return describes(text, truth.data(described_node(s, truth).id))
