"""A snapshot's stages: it is needed, generated, sent, received, installed and loaded."""

from collections.abc import Callable

from ..attempts import Attempt, current_attempts, sent_to
from ..sentence import Sentence
from ..truth import Truth
from .charts import STAGE_LINES, reports_stage, title_of
from .data import describes
from .narration import narrates, recorded
from .nodes import described_node
from .registry import claim

narrates("event.snapshotTaken", "snapshotTaken", "node place=snapshot")
narrates("store.generationStarted", "generationStarted", "node place=at")
narrates("store.snapshotGenerated", "snapshotGenerated", "node place=snapshot")
narrates("fact.snapshotChosen", "snapshotChosen", "node peer snapshot next")
narrates("transfer.started", "transferStarted", "node to snapshot count=chunks")
narrates("transfer.chunkDelivered", "chunkDelivered", "node from")
narrates("transfer.resent", "transferResent", "node to")
narrates("transfer.done", "transferDone", "node to")
narrates("transfer.failed", "transferFailed", "node to", fileGone=False)
narrates("fact.snapshotRestored", "snapshotRestored", "node leader snapshot")
narrates("event.installed", "installed", "node snapshot")
narrates("event.logReplaced", "persisted")
narrates("store.snapshotApplied", "snapshotApplied", "node place=snapshot count=keys")

# These sentences name both ends of the attempt that the text after them is about.
STATUSES = (
    "chart.snapshot",
    "snapshot.halfInstalled",
    *(f"snapshot.{stage}" for stage in ("wanted", "generating", "generated", "chosen", "sending")),
    *(f"snapshot.{stage}" for stage in ("receiving", "received", "installing", "installed")),
    *(f"snapshot.{ending}" for ending in ("loading", "loaded", "ignored", "failed", "stalled")),
)
SENDER_LABELS = tuple(f"snapshot.label.{name}" for name in ("generating", "generated", "addressed"))

AttemptPredicate = Callable[[Sentence, Attempt], bool]


def attempt_claim(*keys: str) -> Callable[[AttemptPredicate], AttemptPredicate]:
    """Registers a predicate that must hold for one of the attempts that a sentence can mean."""

    def register(holds: AttemptPredicate) -> AttemptPredicate:
        claim(*keys)(lambda s, truth: any(holds(s, attempt) for attempt in _meant(s, truth)))
        return holds

    return register


def _meant(s: Sentence, truth: Truth) -> list[Attempt]:
    if s.key in SENDER_LABELS:
        ids = s.ids("nodes") if "nodes" in s else truth.nodes
        attempts = [attempt for id in ids for attempt in current_attempts(id, truth)]
        return _named(s, [attempt for attempt in attempts if attempt.sender.id == s.subject])
    if s.answer.question == "export":
        return _named(s, current_attempts(s.subject, truth))
    if s.line.text.startswith("Why: "):
        starts = truth.history.at(s.line.step, kind="transferStarted")
        return _named(s, [each for start in starts for each in sent_to(start["to"], truth)])
    if s.answer.question == "snapshots":
        status = title_of(s, "chart.snapshot")
    else:
        status = s if s.key in STATUSES else s.context(*STATUSES)
    if s.enclosing("snapshot.startedOver"):
        return _named(s, sent_to(status["receiver"], truth))
    return _named(s, _named(status, current_attempts(status["receiver"], truth)))


def _named(s: Sentence, attempts: list[Attempt]) -> list[Attempt]:
    """The attempts with the sender, the receiver and the snapshot that a sentence names."""
    indexes = s.counts("name") if "name" in s else []
    return [
        attempt
        for attempt in attempts
        if ("sender" not in s or s["sender"] == attempt.sender.id)
        and ("receiver" not in s or s["receiver"] == attempt.receiver.id)
        and (not indexes or attempt.ends_at(indexes[-1]))
    ]


# The need


@claim("nodePage.needsSnapshot", "snapshot.label.needed")
def lacks_a_compacted_entry(s: Sentence, truth: Truth) -> bool:
    leader, node = truth.leader, described_node(s, truth)
    if leader is None or node.truncated >= leader.truncated:
        return False
    return not truth.has(node.id, truth.entry_at(leader.id, leader.truncated))


@attempt_claim("snapshot.cause", "chart.wasCompacted")
def next_entry_was_compacted(s: Sentence, attempt: Attempt) -> bool:
    fields = {"node": attempt.sender.id, "peer": attempt.receiver.id, "next": s["index"]}
    kinds = ("snapshotUnavailable", "snapshotChosen")
    needs = (need for kind in kinds for need in attempt.truth.past(kind, **fields))
    return any(s["index"] <= need["truncated"] for need in needs)


@claim("linear.noSnapshotIsUnder", "chart.noSnapshot")
def no_transfer_is_in_progress(s: Sentence, truth: Truth) -> bool:
    attempts = (attempt for id in truth.nodes for attempt in current_attempts(id, truth))
    return not any(attempt.is_under_way for attempt in attempts)


# Generating


@attempt_claim("snapshot.generating")
def is_being_generated(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_generating


@attempt_claim("snapshot.wanted")
def is_not_generated(s: Sentence, attempt: Attempt) -> bool:
    return not attempt.is_generated


@claim("export.generating", "card.generating")
def node_is_generating(s: Sentence, truth: Truth) -> bool:
    return truth.is_generating(s.subject)


@attempt_claim("snapshot.generated", "chart.notStarted")
def is_generated_but_unsent(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_generated and not attempt.is_sent


@attempt_claim("snapshot.isCopy")
def is_an_unsent_copy(s: Sentence, attempt: Attempt) -> bool:
    is_applied = s["index"] <= attempt.sender.applied
    return is_applied and attempt.ends_at(s["index"]) and not attempt.is_sent


@claim("why.reason.snapshotIsCopy")
def ends_at_the_last_applied_entry(s: Sentence, truth: Truth) -> bool:
    history, id = truth.history, s["node"]
    step = history.through(s.line.step, "generationStarted", node=id)[-1]["step"]
    applied = [batch["to"] for batch in history.through(step, "applied", node=id)]
    applied += [load["snapshot"][0] for load in history.through(step, "snapshotApplied", node=id)]
    is_needed = bool(history.through(step, "snapshotUnavailable", node=id))
    return is_needed and s["index"] == max(applied, default=history.start.index)


@attempt_claim("chart.copied", "chart.loaded", "snapshot.brought")
def carries_this_data(s: Sentence, attempt: Attempt) -> bool:
    history = attempt.truth.history
    return attempt.is_generated and describes(s.values["data"], history.data(attempt.snapshot))


# Sending and receiving


@attempt_claim("chart.snapshot", "snapshot.label.addressed")
def exists(s: Sentence, attempt: Attempt) -> bool:
    return True


@attempt_claim("snapshot.chosen")
def is_chosen(s: Sentence, attempt: Attempt) -> bool:
    return attempt.origin["kind"] == "snapshotChosen"


@attempt_claim("snapshot.sending", "snapshot.receiving", "snapshot.label.from")
def is_on_its_way(s: Sentence, attempt: Attempt) -> bool:
    now, sender, receiver = attempt.truth.now, attempt.sender.id, attempt.receiver.id
    can_arrive = receiver in now.running and not now.is_cut(sender, receiver)
    # Chunks that are in flight no longer need their sender.
    is_all_sent = attempt.is_sent and attempt.chunks_sent == attempt.chunk_count
    outlives_sender = is_all_sent and bool(attempt.since("crashed", node=sender))
    is_under_way = attempt.is_open or (outlives_sender and s.key != "snapshot.sending")
    return is_under_way and can_arrive and not attempt.is_received


@attempt_claim("snapshot.unusable")
def is_incomplete(s: Sentence, attempt: Attempt) -> bool:
    return attempt.ends_at(s["index"]) and not attempt.is_received


@attempt_claim("chart.sentChunks")
def has_sent_chunks(s: Sentence, attempt: Attempt) -> bool:
    return s["sent"] in attempt.sent_counts and s.count == attempt.chunk_count


@attempt_claim("snapshot.tally", "grid.chunks")
def has_received_chunks(s: Sentence, attempt: Attempt) -> bool:
    if attempt.chunk_count != (s["chunks"] if "chunks" in s else s.count):
        return False
    # A receiver discards the chunks of a snapshot that it no longer needs, without an event.
    if attempt.receiver.commit >= attempt.snapshot.index and not attempt.is_received:
        return s["received"] <= attempt.chunks_received
    return s["received"] == attempt.chunks_received


@attempt_claim("snapshot.received", "snapshot.label.received")
def is_received(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_received and not attempt.has_replaced_log


# Installing and loading


@attempt_claim("snapshot.installing", "snapshot.label.installing")
def is_being_installed(s: Sentence, attempt: Attempt) -> bool:
    return attempt.has_replaced_log and not attempt.is_installed


@attempt_claim("snapshot.replacesLog", "snapshot.label.inPlaceOfLog")
def has_replaced_the_log(s: Sentence, attempt: Attempt) -> bool:
    return attempt.has_replaced_log and ("index" not in s or attempt.ends_at(s["index"]))


@attempt_claim("snapshot.halfInstalled", "snapshot.label.halfInstalled", "snapshot.logIsOld")
def is_half_installed(s: Sentence, attempt: Attempt) -> bool:
    return is_being_installed(s, attempt) and attempt.receiver.is_loading


@attempt_claim("snapshot.installed", "snapshot.label.installed")
def is_installed(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_installed


@claim("event.logReplaced")
def write_has_replaced_the_log(s: Sentence, truth: Truth) -> bool:
    for write in recorded(s, truth):
        records = truth.history.through(write["step"], "installed", node=s["node"])
        first_on_disk = truth.after(write).nodes[s["node"]].first_on_disk
        if records and first_on_disk > records[-1]["snapshot"][0]:
            return True
    return False


@attempt_claim("snapshot.loading", "snapshot.label.loading")
def is_being_loaded(s: Sentence, attempt: Attempt) -> bool:
    return bool(attempt.outcomes("takeoverStarted")) and not attempt.is_loaded


@attempt_claim("snapshot.loopWaits")
def loop_waits_for_the_data(s: Sentence, attempt: Attempt) -> bool:
    return is_being_loaded(s, attempt) and attempt.receiver.memory["phase"] == "install"


@attempt_claim("snapshot.dataIsOld", "data.notLoaded")
def is_not_loaded(s: Sentence, attempt: Attempt) -> bool:
    return attempt.has_replaced_log and not attempt.is_loaded


@attempt_claim("snapshot.loaded", "snapshot.label.loaded")
def is_loaded(s: Sentence, attempt: Attempt) -> bool:
    return attempt.is_loaded


@claim(*STAGE_LINES)
def snapshot_is_at_this_stage(s: Sentence, truth: Truth) -> bool:
    def fits(attempt: Attempt, sent: int) -> bool:
        sender, receiver = attempt.sender.id, attempt.receiver.id
        stages = {
            "generate": (sender, attempt.is_generated),
            "send": (sender, attempt.is_received or sent == attempt.chunk_count),
            "receive": (receiver, attempt.is_received),
            "install": (receiver, attempt.is_installed),
            "load": (receiver, attempt.is_loaded),
        }
        return reports_stage(s, *stages[s.values["stage"]])

    attempts = _meant(title_of(s, "chart.snapshot"), truth)
    return any(fits(attempt, sent) for attempt in attempts for sent in attempt.sent_counts)
