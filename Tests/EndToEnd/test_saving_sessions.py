"""A session's work can always be saved, and `last` names the latest session."""

from pathlib import Path

import pytest
from support import Pane, Program, Result, quoted, recordings, write

WORK = 'run until leader\nsay "Worth keeping."\n'
WARNING = "Not saved"


@pytest.fixture
def broken_state(folder: Path) -> Path:
    """A file where the state folder should be, so that no recording can be written."""
    return write(folder / "blocked", "")


def session(program: Program, state: Path, lines: str, *options: object) -> Result:
    return program.run(*options, "--linear", input=lines, XDG_STATE_HOME=state)


@pytest.mark.parametrize("case", ["recorded", "no-record", "broken disk"])
def test_linear_mode_exports_and_saves(
    program: Program, folder: Path, broken_state: Path, case: str
) -> None:
    state = broken_state if case == "broken disk" else folder / "state"
    options = ["--no-record"] if case == "no-record" else []
    save = f":export {folder}/copy.raft\n"
    lines = f'{WORK}export {folder}/notes.md\n{save}say "More."\n{save}quit\n'
    result = session(program, state, lines, *options)
    assert result.stdout.count("the export is written") == 3 and WARNING not in result.stdout
    assert "Worth keeping." in (folder / "notes.md").read_text()
    assert "Worth keeping.\nMore.\n" in program.output("run", folder / "copy.raft")
    assert not list(folder.glob("*.bak"))
    assert (folder / "state").exists() == (case == "recorded")


def test_saving_refuses_another_script(program: Program, folder: Path) -> None:
    text = "raftarium 1\ncluster nodes=7\n"
    other = write(folder / "other.raft", text)
    result = session(program, folder / "state", f"{WORK}export {other}\n")
    assert "did not finish" in result.stdout and other.read_text() == text


def test_piped_input_starts_no_other_program(program: Program, folder: Path) -> None:
    result = session(program, folder, f"export {folder}/a.txt; touch {folder}/started\n")
    assert "operators" in result.stdout and not (folder / "started").exists()


@pytest.mark.parametrize(("lines", "count"), [("", 0), (WORK, 1), ("run 1s\n", 1)])
def test_quitting_warns_once_if_work_would_be_lost(
    program: Program, broken_state: Path, lines: str, count: int
) -> None:
    output = session(program, broken_state, lines + "quit\nquit\nnodes\n").stdout
    assert output.count(WARNING) == count and output.count("Done: exiting") == 1
    assert output.count("> quit") == count + 1 and "> nodes" not in output


@pytest.mark.parametrize(
    ("lines", "count"), [("run 1s\n", 0), (WORK, 1), (f"{WORK}lessons split-vote\n", 1)]
)
def test_without_a_recording_quitting_warns_of_captions(
    program: Program, folder: Path, lines: str, count: int
) -> None:
    output = session(program, folder, lines + "quit\nquit\n", "--no-record").stdout
    assert output.count("quit again") == count and output.count("Done: exiting") == 1


@pytest.mark.screen
def test_the_first_q_warns_and_the_session_is_saved_elsewhere(
    program: Program, folder: Path, broken_state: Path
) -> None:
    with Pane(80, 24, broken_state) as pane:
        pane.enter(quoted(program, "--seed", 7))
        pane.until("not recorded")
        pane.enter(":say Worth keeping.")
        pane.press("q")
        pane.until(WARNING)
        pane.enter(f":export {folder}/copy.raft")
        pane.until("Press enter")
        pane.press("Enter")
        pane.until("not recorded")
        pane.press("q")
        pane.until(r"ready> *$")
    assert "Worth keeping." in program.output("run", folder / "copy.raft")


@pytest.mark.screen
def test_ctrl_d_in_linear_mode_warns_too(program: Program, broken_state: Path) -> None:
    with Pane(80, 24, broken_state) as pane:
        pane.enter(quoted(program, "--linear"))
        pane.until("Now:")
        pane.enter("crash n1")
        pane.until("n1 crashes")
        pane.press("C-d")
        pane.until(WARNING)
        pane.enter("say")
        pane.until(rf"(?s){WARNING}.*Now:")


def test_last_is_the_latest_session_wherever_it_is(program: Program, folder: Path) -> None:
    def last() -> Result:
        return program.run("run", "last", XDG_STATE_HOME=folder)

    session(program, folder, 'say "Private."\n')
    session(program, folder, 'say "For the class."\n', "--record", folder / "class.raft")
    session(program, folder, "", "--record", folder / "unused.raft")
    assert "For the class." in last().stdout
    (folder / "class.raft").unlink()
    gone = last()
    assert gone.code == 2 and "class.raft, has been moved or deleted" in gone.stderr
    session(program, folder, 'say "Earlier."\n', "--record", folder / "earlier.raft")
    session(program, folder, 'say "Newest."\n')
    session(program, folder, "", "resume", folder / "earlier.raft")
    assert "Newest." in last().stdout


def test_a_utf16_recording_continues_in_a_utf8_copy(program: Program, folder: Path) -> None:
    wide = 'raftarium 1\ncluster nodes=3 engine=11\nsay "城"\n'.encode("utf-16")
    file = write(folder / "wide.raft", wide)
    result = session(program, folder / "state", 'say "More."\n', "resume", file)
    assert "UTF-8 copy" in result.stdout and file.read_bytes() == wide
    (copy,) = recordings(folder / "state")
    assert "城" in copy.read_text() and "More." in copy.read_text()


def test_a_cluster_started_from_a_log_is_recorded(program: Program, folder: Path) -> None:
    log = write(folder / "a.log", "S1 becomes leader in term 2\nS2 becomes leader in term 2\n")
    lines = f"export {folder}/a.md\n:cluster nodes=3\n{WORK}"
    assert "explain with --html" in session(program, folder, lines, "explain", log, "--open").stdout
    assert "Worth keeping." in program.output("run", "last", XDG_STATE_HOME=folder)


def test_a_log_view_opens_a_stored_story(program: Program, folder: Path) -> None:
    log = write(folder / "a.log", "S1 becomes leader in term 2\nS2 becomes leader in term 2\n")
    result = session(program, folder, ":shortest double-vote\n", "explain", log, "--open")
    assert "Caption:" in result.stdout and "Error:" not in result.stdout
