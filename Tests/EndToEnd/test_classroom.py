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


def test_resume_keeps_the_picture(program: Program, folder: Path) -> None:
    with Pane(120, 36, folder) as pane:
        pane.run(quoted(program, "an-election", "--picture", "ring", "--from", "5"))
        pane.until(r"\b5( of |/)\d+")
        wait_for(lambda: list(folder.rglob("bookmark.json")), "the page was not saved")
    with Pane(120, 36, folder) as pane:
        pane.run(quoted(program, "resume"))
        pane.until("resumed the lesson")
        pane.press("q")
        pane.until("an-election --from 5 --picture ring")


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
        pane.until(r"paused \d")
        pane.press("s", "q")
        pane.until("To export it")
        pane.run(quoted(program, "resume"))
        pane.until("resumed mine.raft")


def test_resume_returns_to_the_page_of_a_story(program: Program, folder: Path) -> None:
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program, "stories/double-vote", "--from", "2"))
        pane.until(r"page 2 of")
        pane.press("q")
        pane.until("exit=0")
        pane.run(quoted(program, "resume"))
        pane.until("resumed the lesson")
        assert "page 2 of" in pane.screen()


def test_an_unused_recording_does_not_replace_the_last_session(
    program: Program, folder: Path
) -> None:
    program.output("--linear", input=":crash n2\n", XDG_STATE_HOME=folder)
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program, "--record", folder / "unused.raft"))
        pane.until("must agree")
        pane.press("q")
        pane.until("exit=0")
        pane.run(quoted(program, "resume"))
        pane.until("resumed")
        assert "unused.raft" not in pane.screen()


def test_ctrl_l_repaints_what_another_program_wrote_over(program: Program, folder: Path) -> None:
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program, "an-election", "--from", "5"))
        pane.until(r"page 5 of")
        terminal = Path(pane.tmux("display", "-p", "#{pane_tty}").strip())
        terminal.write_text("\x1b[12;1HBroadcast message")
        pane.until("Broadcast message")
        pane.press("C-l")
        wait_for(lambda: "Broadcast" not in pane.screen(), "the screen was not repainted")
