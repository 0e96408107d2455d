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

# These few reach every situation.
CI_SEEDS = range(3, 15)
SOAK_SEEDS = range(1, 121)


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
        *("frame-state", "frame-follows", "frame-cell-state", "frame-compacted", "frame-boxes"),
        *("html-side", "html-votes", "html-ballot", "html-chunks"),
        *("grid.compacted", "grid.chunks", "snapshot.label.from", "snapshot.label.addressed"),
        "told-once",
    ],
)
def test_pictures_are_understood(report: Report, key: str) -> None:
    """These checks depend on a pattern, and would pass if it matched nothing."""
    assert report.judged[key] > 0


def test_sessions_reach_every_situation(report: Report) -> None:
    assert [name for name in SITUATIONS if not report.situations[name]] == []


def test_scenes_show_their_templates(report: Report) -> None:
    assert [key for keys in SCENES.values() for key in keys if not report.judged[key]] == []


@pytest.mark.long
def test_every_template_with_a_predicate_is_judged(report: Report) -> None:
    assert sorted(set(PREDICATES) - set(report.judged)) == []
