"""What the charts of a request, a compaction and a snapshot have in common."""

from ..sentence import CannotJudge, Sentence

TITLES = ("chart.request", "chart.compaction", "chart.snapshot")
STAGE_LINES = ("chart.spokenDone", "chart.spokenOpen", "chart.spokenBlocked")


def title_of(s: Sentence, key: str) -> Sentence:
    """The title of a sentence's chart. Other kinds of chart are left to other predicates."""
    title = s if s.key in TITLES else s.context(*TITLES)
    if title.key != key:
        raise CannotJudge
    return title


def reports_stage(s: Sentence, id: int, is_done: bool) -> bool:
    return s["node"] == id and (s.key == "chart.spokenDone") == is_done
