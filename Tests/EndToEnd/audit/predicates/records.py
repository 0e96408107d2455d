"""The Disk view's short forms, its counts of batches, and what only the raw records can confirm."""

import re
from collections import Counter
from io import BytesIO

from ..cluster import Node, Record
from ..sentence import CannotJudge, Sentence, numbers
from ..truth import Truth
from .registry import claim
from .storage import STORES, bounds, memory_rows, shown_node

# A batch's frame starts with its length and its checksum.
FRAME_HEADER_BYTES = 8
PUT = b"\x01"
ENTRY_KEY = re.compile(r"0102.{16}01(.{16})")
LISTED_BATCH = re.compile(rf"(?:{'|'.join(STORES)})\W+(unsynced|survived|torn|lost)")


# The folded view, as in "applied 1 (memory 2)"


@claim("disk.inMemory")
def memory_has_this_value(s: Sentence, truth: Truth) -> bool:
    rows = memory_rows(shown_node(s, truth))
    name = re.findall("|".join([*rows, "data"]), s.line.text[: s.start])[-1]
    if name == "data":
        return data_differs(s, truth)
    return numbers(s.values["value"].replace("--", "0")) == rows[name]


@claim("disk.differs")
def data_differs(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    return truth.data(node.id) != node.data_on_disk


@claim("grid.keys")
def has_this_many_keys(s: Sentence, truth: Truth) -> bool:
    before = s.line.text[: s.start]
    if before.endswith("(memory "):
        return s.count == shown_node(s, truth).key_count
    if before.endswith(" data ") and s.answer.question == "export":
        return s.count == len(shown_node(s, truth).data_on_disk)
    raise CannotJudge


# Batches


def _fates(node: Node, truth: Truth) -> Counter[str]:
    def unsynced(node: Node) -> int:
        return len(node.disk["raft"]["unsynced"] + node.disk["kv"]["unsynced"])

    if node.is_up:
        return Counter(unsynced=unsynced(node))
    crash = truth.latest("crashed", node=node.id)
    before = truth.history.session.moments[crash["moment"] - 1].nodes[node.id]
    lost, torn = crash["lostWrites"], node.disk["raft"]["torn"] + node.disk["kv"]["torn"]
    return Counter(survived=unsynced(before) - lost, torn=torn, lost=lost - torn)


@claim("disk.batches", "disk.moreBatches")
def counts_the_unlisted_batches(s: Sentence, truth: Truth) -> bool:
    listed = Counter(fate for line in s.answer.lines for fate in LISTED_BATCH.findall(line.text))
    parts = map(str.split, s.values["fates"].split(", "))
    counted = Counter({fate: int(count) for count, fate in parts})
    return s.count == counted.total() and listed + counted == _fates(shown_node(s, truth), truth)


def _read_field(frame: BytesIO) -> str:
    """Reads a varint length and that many bytes, and returns them in hexadecimal."""
    length = shift = 0
    while True:
        [byte] = frame.read(1)
        length |= (byte & 0x7F) << shift
        shift += 7
        if byte < 0x80:
            return frame.read(length).hex()


def _records_after(store: Record, batches: int) -> dict[str, str]:
    records = {record["key"]: record["value"] for record in store["records"]}
    for batch in store["unsynced"][:batches]:
        frame = BytesIO(bytes.fromhex(batch["frame"])[FRAME_HEADER_BYTES:])
        while operation := frame.read(1):
            key = _read_field(frame)
            if operation == PUT:
                records[key] = _read_field(frame)
            else:
                records.pop(key, None)
    return records


@claim("disk.noChange")
def batch_changes_nothing(s: Sentence, truth: Truth) -> bool:
    name = s.parent.values["name"]
    store = shown_node(s, truth).disk[STORES[name]]
    batches = [each for each in s.answer.sentences if each.key == "disk.spokenBatch"]
    listed = [batch for batch in batches if batch.values["name"] == name]
    # A long list omits batches, and a report has none after a crash.
    if len(listed) != len(store["unsynced"]):
        raise CannotJudge
    offset = listed.index(s.parent)
    return _records_after(store, offset) == _records_after(store, offset + 1)


@claim("disk.orphans")
def entries_are_outside_the_log(s: Sentence, truth: Truth) -> bool:
    node = shown_node(s, truth)
    keys = (ENTRY_KEY.fullmatch(record["key"]) for record in node.disk["raft"]["records"])
    log = range(node.first_on_disk, node.last_on_disk.index + 1)
    stale = {int(key[1], 16) for key in keys if key}.difference(log)
    return bool(stale) and s.counts("indexes") == bounds(min(stale), max(stale))
