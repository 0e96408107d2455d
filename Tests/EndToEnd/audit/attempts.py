"""The facts about an attempt to bring a node up to date with a snapshot."""

from dataclasses import dataclass

from .cluster import Entry, Node, Record, matching
from .truth import Truth


@dataclass(frozen=True)
class Attempt:
    truth: Truth
    sender: Node
    receiver: Node
    # The start of its transfer or, until then, the event in which the sender needed a snapshot.
    origin: Record

    def since(self, kind: str, **fields: object) -> list[Record]:
        return self.truth.since(self.origin, kind, **fields)

    # At the sender

    @property
    def is_sent(self) -> bool:
        return self.origin["kind"] == "transferStarted"

    @property
    def is_generating(self) -> bool:
        return not self.is_sent and self.truth.is_generating(self.sender.id)

    @property
    def is_generated(self) -> bool:
        has_finished = bool(self.since("snapshotGenerated", node=self.sender.id))
        return has_finished or "snapshot" in self.origin

    @property
    def snapshot(self) -> Entry | None:
        if "snapshot" in self.origin:
            return Entry(*self.origin["snapshot"])
        if self.is_generating or self.is_generated:
            return Entry(*self.truth.latest("generationStarted", node=self.sender.id)["at"])
        return None

    def ends_at(self, index: int) -> bool:
        return self.snapshot is not None and self.snapshot.index == index

    # On the way

    def events(self, kind: str, **fields: object) -> list[Record]:
        """The events of its transfer."""
        return self.since(kind, transfer=self.origin["transfer"], **fields) if self.is_sent else []

    @property
    def is_open(self) -> bool:
        return self.origin in self.truth.transfers

    @property
    def chunk_count(self) -> int | None:
        return self.origin.get("chunks")

    @property
    def chunks_sent(self) -> int:
        """A resumed transfer skips what the previous one sent. Chunk 0 has no such event."""
        return self.is_sent + max((sent["chunk"] for sent in self.events("chunkSent")), default=0)

    @property
    def sent_counts(self) -> range:
        """After the sender has gone back, the chunks that it must send again no longer count."""
        chunks = [sent["chunk"] for sent in self.events("chunkSent")]
        has_gone_back = bool(self.events("transferResent")) or chunks != sorted(set(chunks) - {0})
        least = min(self.chunks_received, self.chunks_sent) if has_gone_back else self.chunks_sent
        return range(least, self.chunks_sent + 1)

    @property
    def chunks_received(self) -> int:
        if self.is_received:
            return self.origin["chunks"]
        return self.truth.chunks_received(self.origin) if self.is_sent else 0

    @property
    def in_flight(self) -> set[int]:
        """The numbers of its chunks and replies that are in flight."""
        return self.truth.messages_of(self.origin) if self.is_sent else set()

    # At the receiver

    def outcomes(self, kind: str, **fields: object) -> list[Record]:
        """The receiver's events about this snapshot."""
        if not self.is_sent:
            return []
        return self.since(kind, node=self.receiver.id, snapshot=self.origin["snapshot"], **fields)

    @property
    def is_received(self) -> bool:
        had_it = self.events("chunkRefused", reason="fileThere", chunk=0)
        return bool(had_it or self.outcomes("snapshotReceived", from_=self.sender.id))

    @property
    def has_replaced_log(self) -> bool:
        was_accepted = bool(self.outcomes("snapshotRestored", leader=self.sender.id))
        return was_accepted and self.receiver.truncated >= self.snapshot.index

    @property
    def is_installed(self) -> bool:
        """The old log has left the disk, too."""
        return self.has_replaced_log and self.receiver.first_on_disk > self.snapshot.index

    @property
    def is_loaded(self) -> bool:
        if not self.has_replaced_log:
            return False
        # A write with both the data and the indexes may survive a crash without an event.
        store = self.receiver.disk["kv"]
        is_on_disk = store["region"] == "normal" and store["truncated"][0] >= self.snapshot.index
        return is_on_disk or bool(self.outcomes("snapshotApplied"))

    @property
    def is_complete(self) -> bool:
        return self.is_loaded and self.is_installed

    @property
    def is_under_way(self) -> bool:
        """It is over once its receiver is done, even if the last reply is still in flight."""
        if self.has_replaced_log:
            return self.receiver.is_up and not self.is_complete
        return self.is_open and not self.is_received and not self.refusals

    @property
    def is_stale(self) -> bool:
        ignored = self.since("messageIgnored", node=self.receiver.id, from_=self.sender.id)
        return any(each["term"] < each["ownTerm"] for each in matching(ignored, type="MsgSnap"))

    @property
    def refusals(self) -> set[str]:
        """The reasons for which the receiver has turned down the snapshot itself."""
        events = self.outcomes("snapshotIgnored", leader=self.sender.id)
        events += self.events("chunkRefused", reason="notNewer")
        # It may already have installed the same snapshot from another sender.
        has_file = self.events("chunkRefused", reason="fileThere")
        if has_file and not self.has_replaced_log and self.receiver.commit >= self.snapshot.index:
            return {"notNewer"}
        return {each["reason"] for each in events}


def sent_to(id: int, truth: Truth) -> list[Attempt]:
    starts = truth.past("transferStarted", to=id)
    return [Attempt(truth, truth.nodes[start["node"]], truth.nodes[id], start) for start in starts]


def current_attempts(id: int, truth: Truth) -> list[Attempt]:
    """Each sender's last transfer to a node, its next one, and the last successful one."""
    sent = sent_to(id, truth)
    attempts = list({attempt.sender.id: attempt for attempt in sent}.values())
    attempts += [attempt for attempt in sent if attempt.has_replaced_log][-1:]
    for leader in truth.now.leaders:
        events = [
            *truth.past("snapshotUnavailable", node=leader.id, peer=id),
            *truth.past("snapshotChosen", node=leader.id, peer=id),
            *truth.past("transferStarted", node=leader.id, to=id),
            *truth.past("roleChanged", node=leader.id),
        ]
        last = max(events, key=lambda event: event["event"])
        if "peer" in last:
            attempts.append(Attempt(truth, leader, truth.nodes[id], last))
    return attempts
