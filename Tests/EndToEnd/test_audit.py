"""What the program says about random sessions is true. The package `audit` explains how we know."""

import pytest
from audit.auditor import audit
from audit.catalog import Catalog
from audit.predicates import PREDICATES
from audit.report import Report
from audit.scenes import SCENES
from audit.situations import SITUATIONS
from support import ROOT, Program

pytestmark = pytest.mark.cpu

# These few have every kind of session.
CI_SEEDS = range(5, 8)
SOAK_SEEDS = range(1, 121)
# About half of what the frames of twelve seeds have. A reader that skipped a part would find
# nothing false in it.
LEAST_JUDGED = {
    # Playing headlines
    "playing-leads": 150,
    "playing-campaigns": 300,
    "playing-votes": 170,
    "playing-commits": 230,
    "playing-applied": 110,
    "playing-crashes": 70,
    "playing-restarts": 70,
    "playing-steps-down": 50,
    "playing-cut-off": 600,
    "playing-stale": 15,
    "playing-higher-term": 5,
    "playing-no-index": 70,
    # Cards
    "frame-role": 750,
    "frame-state": 750,
    "frame-applied": 750,
    "frame-follows": 25,
    "frame-frozen": 4,
    # Logs
    "frame-cell": 2700,
    "frame-cell-index": 2600,
    "frame-cell-state": 2700,
    "frame-cell-conflict": 2700,
    "frame-cell-command": 1000,
    "frame-cell-remark": 45,
    "frame-log-length": 700,
    "frame-log-end": 2,
    "frame-index-below": 2,
    "frame-gap": 50,
    "frame-in-memory": 20,
    "frame-probe": 4,
    "frame-compacted": 280,
    "frame-compacted-term": 75,
    "frame-chunk-boxes": 14,
    # Tallies
    "frame-candidate-has-tally": 90,
    "frame-leader-has-tally": 70,
    "frame-marks-of-votes": 100,
    "frame-marks-of-acknowledgments": 80,
    "frame-majority": 10,
    "tally.lacks": 950,
    "tally.lacksVotes": 30,
    "tally.lacksBoth": 40,
    "tally.savingOwnVote": 5,
    "tally.elected": 6,
    "tally.hopeless": 28,
    "tally.stuck": 18,
    # Votes
    "frame-vote-title": 100,
    "frame-vote-mark": 230,
    "ballot.isAsked": 90,
    "ballot.traveling": 50,
    "ballot.lost": 12,
    # Notes
    "rows.doomed": 4,
    "tally.unaware": 9,
    "wire.progress": 60,
    "wire.labProgress": 15,
    # Wires
    "frame-dead-wire": 490,
    "frame-pill-arrowhead": 90,
    "frame-pill-name": 170,
    "frame-pill-vote": 20,
    "frame-pill-refusal": 6,
    "frame-pill-old-term": 2,
    "frame-pill-entries": 60,
    "frame-pill-command": 13,
    "frame-pill-acknowledgment": 40,
    "frame-pill-rejection": 13,
    "frame-pill-chunks": 9,
}


@pytest.fixture(scope="module")
def report(optimized_program: Program, pytestconfig: pytest.Config) -> Report:
    return audit(optimized_program.path, SOAK_SEEDS if pytestconfig.getoption("long") else CI_SEEDS)


def test_every_predicate_has_a_template() -> None:
    catalog = Catalog((ROOT / "Sources/Content/Languages/en.toml").read_text(encoding="utf-8"))
    assert sorted(set(PREDICATES) - set(catalog.keys)) == []


def test_every_statement_is_true(report: Report) -> None:
    assert len(report.judged) > len(PREDICATES) / 2, "the answers were not understood"
    assert report.false.total() == 0, report.summary()


@pytest.mark.parametrize(
    "key",
    [
        *("html-side", "html-votes", "html-ballot", "html-chunks"),
        *("snapshot.label.from", "snapshot.label.addressed"),
        "told-once",
    ],
)
def test_pictures_are_understood(report: Report, key: str) -> None:
    """These checks depend on a pattern, and would pass if it matched nothing."""
    assert report.judged[key] > 0


@pytest.mark.long
def test_every_part_of_the_table_is_read(report: Report) -> None:
    counts = {key: report.judged[key] for key in LEAST_JUDGED}
    assert {key: count for key, count in counts.items() if count < LEAST_JUDGED[key]} == {}


@pytest.mark.long
def test_sessions_reach_every_situation(report: Report) -> None:
    assert [name for name in SITUATIONS if not report.situations[name]] == []


def test_scenes_show_their_templates(report: Report) -> None:
    assert [key for keys in SCENES.values() for key in keys if not report.judged[key]] == []


@pytest.mark.long
def test_every_template_with_a_predicate_is_judged(report: Report) -> None:
    # No known delivery loses a term without a reason. If one does, its sentence is judged too.
    without_scene = {"received.losesTerm"}
    # Only a lesson's page has a vote table that is wide enough for it.
    without_scene.add("tally.lacksPreVotes")
    unjudged = sorted(set(PREDICATES) - set(report.judged) - without_scene)
    assert not unjudged, "these need a scene: " + ", ".join(unjudged)
