"""`raftarium attach` in a real terminal, with python_raft.py as the user's code."""

import signal
import sys
from pathlib import Path

import pytest
from support import Pane, PtyProcess, quoted, recordings, wait_for, write

pytestmark = pytest.mark.screen

SOURCE = Path(__file__).with_name("python_raft.py").read_text()
FAULTY = SOURCE.replace('BUG == "forget-vote"', "True")
DOUBLE_VOTE = ["timeout n1", "deliver n1 -> n2", "restart n2", "timeout n3", "deliver n3 -> n2"]


def attach(program, source):
    return [program, "attach", "--command", quoted(sys.executable, source)]


def adapters(source):
    """The running copies of an adapter."""
    found = []
    for file in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            words = file.read_bytes().split(b"\0")
        except OSError:
            continue
        if words[1:2] == [bytes(source)]:
            found.append(file.parent.name)
    return found


def test_keys_drive_the_code_and_the_recording_works_without_it(program, folder):
    source = write(folder / "raft.py", SOURCE)
    with Pane(120, 36, folder) as pane:
        pane.run(quoted(*attach(program, source)))
        pane.until("The nodes run")
        pane.press("Escape", "2", "e", "w")
        pane.until("n2 prints: starting an election in term 1")
        pane.press("Escape", "Space")
        pane.until("n2 LEADER")
        pane.press("Space", "p", "Enter", "c")
        pane.until("n2 commits entry 1")
        pane.press("S", "x")
        pane.until("started branch what-if-1")
        pane.press("q")
        pane.until("^exit=0")
        pane.assert_restored()
        assert not adapters(source)

        source.unlink()
        [recording] = recordings(folder)
        program.output("verify", recording)
        program.output("export", recording, "--html", folder / "page.html")
        page = (folder / "page.html").read_text()
        assert "starting an election in term 1" not in page and "n2 crashes" in page
        pane.run(quoted(program, recording, "--end"))
        pane.until("what-if-1.*Python Raft")


def test_edit_rebuild_and_replay(program, folder):
    source = write(folder / "raft.py", FAULTY)
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(*attach(program, source)))
        pane.until("The nodes run")
        for command in DOUBLE_VOTE:
            pane.press(":")
            pane.enter(command)
        pane.until("n2 voted twice in term 1")
        pane.press("U")
        pane.until("The finding is still there")
        write(source, "def broken(:\n")
        pane.press("U")
        pane.until("(?s)The build failed.*SyntaxError")
        write(source, SOURCE)
        pane.press("U")
        pane.until("(?s)The finding is gone.*--command")
        assert len(adapters(source)) == 1


def test_enter_opens_a_failure_of_the_fuzzer(program, folder):
    source = write(folder / "raft.py", FAULTY)
    with Pane(100, 40, folder) as pane:
        pane.run(quoted(*attach(program, source), "--fuzz"))
        pane.until("enter: open the run", seconds=60)
        pane.press("Enter")
        pane.until("RULE VIOLATED")
        pane.press("q")
        pane.until("^exit=1")


def test_an_unrecorded_session_is_saved_from_memory(program, folder):
    arguments = attach(program, write(folder / "raft.py", FAULTY))[1:]
    lines = [*DOUBLE_VOTE, 'say "Two votes."', f"export {folder}/copy.raft"]
    program.output(*arguments, "--linear", "--no-record", input="\n".join(lines))
    saving = ["--replay", folder / "copy.raft", "--save", folder / "again.raft"]
    assert program.run(*arguments, *saving).code == 1
    assert "Two votes." in program.output("run", folder / "again.raft")


def test_linear_mode(program, folder):
    arguments = attach(program, write(folder / "raft.py", FAULTY))[1:]
    output = program.output(*arguments, "--linear", input="\n".join([*DOUBLE_VOTE, "why"]))
    assert "n2 voted twice in term 1" in output
    assert (
        "Why: n2 had lost the vote that it cast at step 3. Caused by step 5: n2 restarts." in output
    )


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_no_adapter_outlives_the_screen(program, folder, number):
    source = write(folder / "raft.py", SOURCE)
    with PtyProcess(attach(program, source), folder) as process:
        process.until(b"The nodes run")
        process.send("ss")
        process.read()
        assert adapters(source)
        offset = len(process.output)
        process.child.send_signal(number)
        assert process.wait() == -number
        if number == signal.SIGTERM:
            process.assert_restored(offset)
    wait_for(lambda: not adapters(source), "the adapter is still running")
    program.output("verify", *recordings(folder))
