"""The short sentences that the headline has while a cluster plays."""

from ..cluster import Record
from ..sentence import Sentence, counts, node_ids
from ..truth import Truth
from .narration import narrated, narrates, reports

narrates("playback.campaign", "roleChanged", "term", to="candidate")
narrates("playback.preVote", "roleChanged", "", to="precandidate")
narrates("playback.crash", "crashed", "")
narrates("playback.restart", "restarted", "")
narrates("playback.rejects", "appendRejected", "node leader")
narrates("playback.applied", "applied", "")
narrates("playback.confirmsWrite", "answered", answer="result")
narrates("playback.notLeader", "answered", answer="notLeader")
narrates("playback.forwards", "proposalForwarded", "node leader=to")
narrates("playback.splitVote", "termLost", "term")
narrates("playback.deletes", "conflictTruncated", "node index=through")
narrates("playback.commits", "commitAdvanced", "node")
narrates("playback.deletesSome", "conflictTruncated", "node")
narrates("playback.skips", "requestSkipped", "node")
narrates("playback.accepts", "appendAccepted", "node leader")
narrates("playback.holdsBack", "commitHeldBack", "node")
narrates("playback.refusesChange", "changeRefused", "node")
narrates("playback.ignoresSnapshot", "snapshotIgnored", "node")

# The paused headline has these too, and is judged by the state that it describes.
reports("headline.news.campaigns", "roleChanged", "node term", to="candidate")
reports("headline.news.asksFirst", "roleChanged", "node", to="precandidate")
reports("headline.news.leads", "roleChanged", "node term", to="leader")
reports("headline.news.commits", "commitAdvanced", "node")
reports("playback.termLost", "termLost", "term")
reports("headline.news.crashed", "crashed", "node")

# The screen's clock has whole milliseconds.
ROUNDING_MS = 1


def has_just_happened(s: Sentence, truth: Truth, since_ms: int, until_ms: int) -> bool:
    """Whether a sentence's event is between two frames, and true of all nodes that it names."""
    events = [event for event in narrated(s, truth) if event["time_ms"] <= until_ms + ROUNDING_MS]
    if s.key in ("playback.splitVote", "playback.termLost") and s["term"] in truth.history.winners:
        return False
    if s.key == "headline.news.commits":
        events = [event for event in events if event["to"] == s.indexes("entries")[-1]]
    if s.key == "playback.applied":
        events = [event for event in events if event["to"] >= s["index"]]
        # A node also applies an entry by loading a snapshot that covers it.
        events += [
            load
            for load in truth.past("snapshotApplied")
            if load["snapshot"][0] >= s["index"] and load["time_ms"] <= until_ms + ROUNDING_MS
        ]
    recent = [event for event in events if event["time_ms"] >= since_ms - ROUNDING_MS]
    if "nodes" not in s:
        return bool(recent)
    # Followers apply an entry one after the other, but candidates must have started together.
    return bool(recent) and _are_among(s.values["nodes"], events if "index" in s else recent)


def _are_among(names: str, events: list[Record]) -> bool:
    """Reads "n1 and n2" or "5 nodes"."""
    actors = {event["node"] for event in events}
    return set(node_ids(names)) <= actors and all(count <= len(actors) for count in counts(names))
