"""A class gets back to its page, and is told which file to hand in."""

import re
from pathlib import Path

import pytest
from support import Pane, Program, quoted, wait_for, write

pytestmark = pytest.mark.screen


@pytest.mark.parametrize("is_built_in", [True, False])
def test_resume_returns_to_the_page_after_the_window_was_closed(
    program: Program, folder: Path, is_built_in: bool
) -> None:
    own = write(folder / "mine.raft", program.output("scenarios", "--text", "an-election"))
    with Pane(80, 24, folder) as pane:
        pane.run(quoted(program, "an-election" if is_built_in else own, "--hall", "--from", "5"))
        pane.until(r"\b5( of |/)\d+")
        headline = pane.screen().splitlines()[:3]
        wait_for(lambda: list(folder.rglob("bookmark.json")), "the page was not saved")
    with Pane(80, 24, folder) as pane:
        pane.run(quoted(program, "resume"))
        pane.until("resumed the lesson")
        assert pane.screen().splitlines()[:3] == headline


def test_resume_names_the_way_to_the_users_own_session(program: Program, folder: Path) -> None:
    program.output("--linear", input=":crash n2\n", XDG_STATE_HOME=folder)
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program, "an-election", "--from", "5"))
        pane.until(r"\b5( of |/)\d+")
        pane.press("q")
        pane.until("an-election --from 5")
        pane.run(quoted(program, "resume"))
        pane.until("raftarium resume last")


def test_the_named_file_passes_after_the_next_exercise_was_opened(
    program: Program, folder: Path
) -> None:
    with Pane(240, 40, folder) as pane:
        pane.run(quoted(program, "exercise-old-entry", "--end"))
        pane.until("LEADER")
        pane.enter(":propose n1 put x 4")
        pane.enter(":run 1s")
        pane.until("Hand in this file")
        pane.press("NPage", "q")
        pane.until("exit=0")
        file = re.findall(r"Hand in this file: (\S+)", pane.screen())[0]
    assert " yes " in program.output("verify", "--exercise", "exercise-old-entry", file)


def test_resume_continues_a_recording_that_the_user_named(program: Program, folder: Path) -> None:
    program.output("--linear", input=":crash n2\n", XDG_STATE_HOME=folder)
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program, "--record", folder / "mine.raft"))
        pane.until("PAUSED")
        pane.press("s", "q")
        pane.until("To export it")
        pane.run(quoted(program, "resume"))
        pane.until("resumed mine.raft")
