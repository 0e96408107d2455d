"""Records sessions with the keyboard alone, then replays, verifies, edits and exports them."""

import re
import shutil
import time

import pytest
from support import Pane, quoted, recordings, write

pytestmark = [pytest.mark.screen, pytest.mark.serial]

# Text that identifies the program's messages.
REPLAY_HINT = "pgdn"
RESUMED = "resumed .*: press space"
RETAKEN = "isolate n3: undone"
UNSAID = "removed; to edit it"


def command(pane, *lines):
    for line in lines:
        pane.press(":")
        pane.enter(line)
        time.sleep(0.05)


def quit_program(pane):
    pane.press("q")
    pane.until("exit=0")


@pytest.fixture(scope="module")
def recording(program, module_folder):
    """A session with a partition, marks, captions, and a second branch."""
    with Pane(120, 40, module_folder) as pane:
        pane.run(quoted(program, "--seed", 30))
        pane.play_until("LEADER")
        pane.press("Space")
        command(pane, 'mark "a leader"', 'say "A leader stands. Now the cluster falls apart."')
        # Put the leader and one follower into the minority.
        pane.press("|", "1", "3", "Enter")
        pane.until("PARTITION")
        pane.press("p", "Enter", "Space")
        time.sleep(3)
        pane.press("Space")
        command(
            pane,
            "run until n2.role == leader or n4.role == leader or n5.role == leader",
            "propose leader put y 1",
            "propose n3 put z 1",
            "run 500ms",
            'say "Both sides got a proposal; only one of them can commit it."',
        )
        # Step back 40 events at the finest level of detail, and branch from there.
        pane.press("d", "d", *["S"] * 40)
        time.sleep(0.5)
        pane.press("H")
        pane.until("what-if-1")
        command(pane, "run 400ms", 'mark "another way"', 'switch "main"', "heal", "run 1s")
        command(pane, "expect no violation", 'say "The end."')
        quit_program(pane)
    [file] = recordings(module_folder)
    return file


@pytest.mark.parametrize(
    "pattern",
    [
        "partition",
        "propose leader put y 1",
        "propose n3 put z 1",
        'branch "what-if-1" from "main"',
        'mark "a leader"',
        'say "The end."',
        'switch "main"',
        "expect no violation",
    ],
)
def test_recording_contains_the_input(recording, pattern):
    assert re.search(pattern, recording.read_text())


def test_recording_has_no_run_or_step_commands(recording):
    assert not re.search(r"^(@[^ ]* )?(run|step) ", recording.read_text(), re.M)


def test_recording_verifies(program, recording):
    assert program.run("verify", recording).code == 0


@pytest.mark.parametrize("edit", [["fmt"], ["trim", "a leader..another way"]], ids=["fmt", "trim"])
def test_edited_recording_verifies(program, recording, folder, edit):
    edited = write(folder / "edited.raft", program.output(edit[0], recording, *edit[1:]))
    assert program.run("verify", edited).code == 0


def test_trim_keeps_corrections(program, folder):
    lines = [
        "raftarium 1",
        "# recorded by raftarium 0.7",
        "cluster nodes=3 seed=19",
        '@0 say "Helo"',
        "@40 crash n1",
    ]
    lines += ['@40 mark "A"', '@40 mark "B"', '@0 unsay "Helo"', '@0 say "Hello"']
    file = write(folder / "corrected.raft", "\n".join(lines) + "\n")
    start = program.output("trim", file, "..B")
    assert "Hello" in start and "Helo" not in start
    assert "Hel" not in program.output("trim", file, "A..")


@pytest.mark.parametrize("kind", ["cast", "vtt", "text", "svg", "ndjson", "html"])
def test_recording_exports_reproducibly(program, recording, folder, kind):
    first, second = folder / f"1.{kind}", folder / f"2.{kind}"
    for file in (first, second):
        program.output("export", recording, f"--{kind}", file)
    assert first.read_bytes() == second.read_bytes() != b""


def test_recording_replays(program, recording, folder):
    with Pane(120, 40, folder) as pane:
        pane.run(quoted(program, "replay", recording))
        pane.until(REPLAY_HINT)
        pane.press("PageDown", "PageDown")
        pane.until("A leader stands")
        quit_program(pane)


def test_resume_appends_to_the_same_file(program, recording, module_folder, folder):
    shutil.copytree(module_folder, folder, dirs_exist_ok=True)
    [copy] = recordings(folder)
    with Pane(120, 40, folder) as pane:
        pane.run(quoted(program, "resume", copy))
        pane.until(RESUMED)
        pane.press("1", "x")
        quit_program(pane)
    assert "crash n1" not in recording.read_text()
    assert "crash n1" in copy.read_text()
    assert program.run("verify", copy).code == 0


@pytest.mark.usefixtures("recording")
def test_mistakes_can_be_corrected_without_an_editor(program, module_folder, folder):
    # Start with an older recording, which `last` must not pick.
    shutil.copytree(module_folder, folder, dirs_exist_ok=True)
    with Pane(120, 40, folder) as pane:
        pane.run(quoted(program, "--nodes", 3, "--seed", 7))
        pane.play_until("LEADER")
        pane.press("Space")
        command(pane, "say This is the frist leader.", "run 100ms", "say Now it crashes.")
        pane.press("1", "x", "S", "2", "x")
        command(pane, "run until leader", "say The end.")
        pane.press("3", "i")
        command(pane, "retake")
        pane.until(RETAKEN)
        command(pane, "unsay This is the frist leader.")
        pane.until(UNSAID)
        pane.press(":", "Up")
        pane.tmux("send-keys", "-N", "14", "BSpace")
        pane.enter('first leader."')
        quit_program(pane)
        assert re.search(r"export \S+\.raft --html", pane.screen().replace("\n", ""))

        # A full disk leaves an empty recording behind. `last` skips it, and `resume` names it.
        (folder / "raftarium/recordings/empty.raft").touch()
        tidied = program.output("tidy", "last", XDG_STATE_HOME=folder)
        assert re.findall(r"^((?:say|showing|crash|isolate).*?)(?: keep=.*)?$", tidied, re.M) == [
            'say "This is the first leader."',
            'say "Now it crashes."',
            "crash n2",
            'showing n2 nodes say "The end."',
        ]
        page = program.output("export", "last", "--html", "-", XDG_STATE_HOME=folder)
        assert "<p>This is the first leader.</p>" in page
        pane.run(f"clear; {quoted(program)} resume")
        pane.until("empty.raft")
