"""The short labels that `small_frames` finds."""

import math

from ..attempts import Attempt
from ..sentence import CannotJudge, Sentence
from ..truth import Truth
from .registry import claim
from .setbacks import has_started_over, is_ignored
from .snapshots import attempt_claim

TICK_MS = 10

attempt_claim("snapshot.label.startedOver")(has_started_over)
attempt_claim("snapshot.label.ignored")(is_ignored)


@attempt_claim("snapshot.label.notMember")
def receiver_is_not_a_member(s: Sentence, attempt: Attempt) -> bool:
    return "notMember" in attempt.refusals


@claim("grid.undeleted")
def range_is_on_disk(s: Sentence, truth: Truth) -> bool:
    node = truth.nodes[s.subject]
    return s.indexes("range") == range(node.first_on_disk, node.truncated + 1)


@claim("grid.ticksLeft")
def heartbeat_is_due_then(s: Sentence, truth: Truth) -> bool:
    for event in truth.replay(f"run {(s.count + 1) * TICK_MS}ms"):
        if event.get("node") != s.subject:
            continue
        if event["kind"] == "roleChanged":
            raise CannotJudge
        if event["kind"] == "heartbeatDue":
            # A busy node handles a tick late.
            ticks = math.floor(event["time_ms"] / TICK_MS) - math.floor(truth.now.time_ms / TICK_MS)
            return s.count == ticks
    return False
