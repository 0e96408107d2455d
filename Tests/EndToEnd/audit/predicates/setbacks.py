"""Snapshots that are stalled, interrupted, ignored or started over, and the reasons."""

from ..attempts import Attempt, sent_to
from ..sentence import Sentence
from ..truth import Truth
from .registry import claim
from .snapshots import attempt_claim

# Stalled


@attempt_claim("snapshot.stalled")
def is_stalled(s: Sentence, attempt: Attempt) -> bool:
    ends = {attempt.sender.id, attempt.receiver.id}
    obstacles = (disk_is_full, link_is_cut, message_is_held, nothing_is_in_flight)
    is_blocked = any(obstacle(s, attempt) for obstacle in obstacles)
    return not attempt.is_complete and (is_blocked or not ends <= attempt.truth.now.running)


@claim("snapshot.reason.down", "snapshot.label.down")
def is_down(s: Sentence, truth: Truth) -> bool:
    return not truth.nodes[s["node"]].is_up


@claim("snapshot.reason.frozen", "snapshot.label.frozen")
def is_frozen(s: Sentence, truth: Truth) -> bool:
    return s["node"] in truth.now.frozen


@attempt_claim("snapshot.reason.diskFull", "snapshot.label.diskFull")
def disk_is_full(s: Sentence, attempt: Attempt) -> bool:
    writer = attempt.receiver if attempt.is_sent else attempt.sender
    is_named = s.key != "snapshot.reason.diskFull" or s["node"] == writer.id
    return is_named and writer.id in attempt.truth.now.full_disks


@attempt_claim("snapshot.reason.linkCut", "snapshot.label.linkCut")
def link_is_cut(s: Sentence, attempt: Attempt) -> bool:
    now, sender, receiver = attempt.truth.now, attempt.sender.id, attempt.receiver.id
    is_pending = attempt.is_open or not attempt.is_sent
    return is_pending and (now.is_cut(sender, receiver) or now.is_cut(receiver, sender))


@attempt_claim("snapshot.reason.held", "snapshot.label.held")
def message_is_held(s: Sentence, attempt: Attempt) -> bool:
    return any(attempt.since("held", m=number) for number in attempt.in_flight)


@attempt_claim("snapshot.reason.silence", "snapshot.label.silence")
def nothing_is_in_flight(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_open and not attempt.in_flight


@attempt_claim("snapshot.reason.chunksLost", "snapshot.label.chunksLostInCrash")
def has_lost_its_chunks(s: Sentence, attempt: Attempt) -> bool:
    had_chunks = bool(attempt.truth.past("chunkDelivered", node=attempt.receiver.id))
    return had_chunks and not attempt.receiver.is_up and attempt.chunks_received == 0


# Interrupted


@attempt_claim("snapshot.failed")
def is_interrupted(s: Sentence, attempt: Attempt) -> bool:
    causes = (sender_crashed, receiver_crashed, sender_gave_up)
    return not attempt.is_installed and any(cause(s, attempt) for cause in causes)


@attempt_claim("snapshot.reason.senderCrashed", "snapshot.label.senderCrashed")
def sender_crashed(s: Sentence, attempt: Attempt) -> bool:
    had_ended = attempt.events("transferDone") or attempt.events("transferFailed")
    return not had_ended and bool(attempt.since("crashed", node=attempt.sender.id))


@attempt_claim("snapshot.reason.receiverCrashed", "snapshot.label.receiverCrashed")
def receiver_crashed(s: Sentence, attempt: Attempt) -> bool:
    """After the crash, the snapshot had not replaced the log on its disk."""
    id = attempt.receiver.id
    disks = (attempt.truth.after(crash).nodes[id] for crash in attempt.since("crashed", node=id))
    return attempt.is_sent and any(disk.truncated < attempt.snapshot.index for disk in disks)


@attempt_claim("snapshot.reason.gaveUp", "snapshot.label.gaveUp")
def sender_gave_up(s: Sentence, attempt: Attempt) -> bool:
    return bool(attempt.events("transferFailed", fileGone=False))


@attempt_claim("snapshot.startedOver")
def has_started_over(s: Sentence, attempt: Attempt) -> bool:
    """Since the receiver's last snapshot, an earlier transfer or this one has begun in vain."""
    truth, id = attempt.truth, attempt.receiver.id
    earlier = [
        each for each in sent_to(id, truth) if each.origin["event"] < attempt.origin["event"]
    ]
    if not earlier:
        return receiver_crashed(s, attempt)
    loads = earlier[-1].outcomes("snapshotApplied")
    was_in_vain = all(load["event"] > attempt.origin["event"] for load in loads)
    return was_in_vain or receiver_crashed(s, attempt)


# Ignored


@attempt_claim("snapshot.ignored")
def is_ignored(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_stale or bool(attempt.refusals)


@attempt_claim("snapshot.reason.staleTerm", "snapshot.label.staleTerm")
def has_a_stale_term(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_stale


@attempt_claim("snapshot.reason.notNeeded")
def was_not_needed(s: Sentence, attempt: Attempt) -> bool:
    return bool(attempt.refusals) and attempt.truth.has(attempt.receiver.id, attempt.snapshot)


# Any of these


@attempt_claim("chart.spokenBlocked")
def has_stopped(s: Sentence, attempt: Attempt) -> bool:
    return any(setback(s, attempt) for setback in (is_stalled, is_interrupted, is_ignored))
