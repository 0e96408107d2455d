"""Log compaction, and snapshot transfers."""

from ..cluster import Entry, matching
from ..sentence import Sentence, node_ids
from ..truth import Truth
from .narration import narrates
from .nodes import described_node
from .registry import claim

narrates("event.snapshotTaken", "snapshotTaken", "node place=snapshot")
narrates("event.compacted", "compacted", "node index=to")
narrates("store.truncated", "truncated", "node index=upTo")
narrates("fact.snapshotChosen", "snapshotChosen", "node peer snapshot next")
narrates("transfer.started", "transferStarted", "node to snapshot count=chunks")
narrates("transfer.chunkDelivered", "chunkDelivered", "node from")
narrates("transfer.resent", "transferResent", "node to")
narrates("transfer.done", "transferDone", "node to")
narrates("transfer.failed", "transferFailed", "node to", fileGone=False)
narrates("fact.snapshotRestored", "snapshotRestored", "node leader snapshot")
narrates("event.installed", "installed", "node snapshot")
narrates("store.snapshotApplied", "snapshotApplied", "node place=snapshot count=keys")


@claim("headline.news.compacts")
def has_compacted(s: Sentence, truth: Truth) -> bool:
    by_itself = truth.past("compacted", node=s["node"], to=s["index"])
    by_command = truth.past("truncated", node=s["node"], upTo=s["index"])
    return bool(by_itself or by_command)


@claim("nodePage.truncated")
def is_compacted_through(s: Sentence, truth: Truth) -> bool:
    return described_node(s, truth).compacted == s["index"]


@claim("headline.more.needsSnapshot")
def needs_a_compacted_entry(s: Sentence, truth: Truth) -> bool:
    sender = truth.nodes[s["node"]]
    peer = s.context("headline.news.needsSnapshot")["peer"]
    lacks_entries = not truth.has(peer, truth.entry_at(sender.id, sender.compacted))
    return lacks_entries and s["next"] <= s["truncated"] <= sender.compacted


@claim("headline.chunks")
def has_chunks(s: Sentence, truth: Truth) -> bool:
    start = truth.incoming_transfer(s.parent["peer"])
    shown = (s["got"], s.count)
    return start is not None and shown == (truth.chunks_received(start), start["chunks"])


@claim("nodePage.getsSnapshot")
def is_sending_a_snapshot(s: Sentence, truth: Truth) -> bool:
    progress = truth.nodes[s["leader"]].progress.get(s["peer"], {})
    transfers = matching(truth.transfers, node=s["leader"], to=s["peer"])
    is_under_way = any(Entry(*start["snapshot"]).index == s["index"] for start in transfers)
    return is_under_way or progress.get("pendingSnapshot") == s["index"]


@claim("linear.noSnapshotIsUnder")
def no_transfer_is_in_progress(s: Sentence, truth: Truth) -> bool:
    return not truth.transfers


@claim("linear.beingSentAs")
def transfer_is_in_progress(s: Sentence, truth: Truth) -> bool:
    sender, receiver = node_ids(s.line.text)[:2]
    return bool(matching(truth.transfers, transfer=s["number"], node=sender, to=receiver))


@claim("linear.ofReceived")
def has_received_chunks(s: Sentence, truth: Truth) -> bool:
    start = truth.latest("transferStarted", transfer=s.context("linear.beingSentAs")["number"])
    arrived = truth.chunks_received(start)
    # A receiver discards the chunks of a snapshot that it no longer needs, without an event.
    is_needed = truth.nodes[start["to"]].commit < Entry(*start["snapshot"]).index
    is_right = s["received"] == arrived if is_needed else s["received"] <= arrived
    return is_right and s.count == start["chunks"]
