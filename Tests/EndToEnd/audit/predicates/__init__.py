"""What each template means to a reader, as a predicate of a sentence (`s`) and the truth.

Write a predicate from the English sentence, not from the code that chooses it. If a predicate
fails, fix the program or the sentence, unless the predicate misreads the sentence.
"""

# Importing a subject registers its predicates.
from . import (  # noqa: F401
    ballots,
    causes,
    clients,
    commitment,
    compaction,
    data,
    deliveries,
    elections,
    endings,
    entries,
    events,
    leaders,
    logs,
    marks,
    membership,
    messages,
    nodes,
    notes,
    playback,
    reads,
    ready,
    records,
    repairs,
    replication,
    setbacks,
    snapshots,
    storage,
    tallies,
    timers,
    voting,
)
from .registry import PREDICATES, judge

__all__ = ["PREDICATES", "judge"]
