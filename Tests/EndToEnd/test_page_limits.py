"""The browser engine accepts what the program accepts, and can show it in every view."""

from pathlib import Path

import pytest
from page_engine import Engine
from support import write

pytestmark = pytest.mark.cpu

# OptionLimitTests writes this file from the option tables.
LIMITS = Path(__file__).with_name("option_limits.txt").read_text().splitlines()
# The side views, the panes, the ring, and the pages about the cluster.
VIEWS = [*"rrrrrrrr", "esc", *["tab"] * 8, "Z", "Z", "1", "enter", "esc", "I", "esc", "W", "esc"]
VIEWS += ["w", "esc", "a", "esc", "<", ">", "s", "S"]


def script_with(limit: str) -> str:
    # The shortest election timeout needs an even shorter heartbeat interval.
    place, setting = limit.replace("election=2", "election=2 heartbeat=1").split(maxsplit=1)
    lines = ["raftarium 2", "cluster nodes=3 seed=7" + (f" {setting}" if place == "cluster" else "")]
    lines += [f"link n1 -> n2 {setting}"] if place == "link" else []
    lines += ["campaign n1", "step 40", "propose n1 put x 1", "step 40"]
    return "\n".join([*lines, ""])


@pytest.fixture(scope="module")
def engine(page_engine):
    with Engine() as running:
        yield running


@pytest.mark.parametrize("limit", LIMITS)
def test_an_option_at_its_limit_opens_in_every_view(program, engine, folder, limit):
    script = script_with(limit)
    opened = engine.open("script", script, "end", size=(120, 36))
    assert "problem" not in opened
    engine.press(*VIEWS)
    program.output("verify", write(folder / "session.raft", engine.download()))


@pytest.mark.parametrize(
    ("lines", "keys", "shown"),
    [
        (["link n1 -> n2 bandwidth=2500MiB"], "rr", "2500.0 MiB/s"),
        (["run 1s", "propose leader put x 2147483647"], "p", "put x 2147483648"),
        (["cluster nodes=3 start=1000000001/1"], "", "1000000000"),
    ],
)
def test_a_large_value_is_shown_whole(engine, lines, keys, shown):
    engine.open("new", size=(100, 30))
    for line in lines:
        engine.enter(line)
    engine.press(*keys)
    assert shown in engine.screen()


def test_undo_works_after_the_engine_was_replaced(engine):
    engine.open("new")
    engine.enter("run 1s")
    engine.enter("crash n1")
    assert "n1 crashed" in engine.screen()
    engine.reload()
    engine.press("u")
    assert "n1 crashed" not in engine.screen()


def test_an_export_warns_of_a_start_that_no_browser_opens(program, page_engine, folder):
    script = write(folder / "far.raft", "raftarium 2\ncluster nodes=3 start=5000000000/5\nrun 1s\n")
    result = program.run("export", script, "--live", folder / "far.html")
    assert result.code == 0
    assert "a browser can't run this cluster" in result.stderr
