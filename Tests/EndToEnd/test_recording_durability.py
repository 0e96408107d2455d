"""After SIGKILL at a random moment, the recording verifies and has every line that was complete."""

import random
import time

import pytest
from support import PtyProcess, recordings, sample, wait_for, write

KEYS = [*"sssSS xXiHPeA123.OoCcGdfF", "p\r", "gg", ':say "so far"\r', ':mark "here"\r']
# Text that identifies the warning about an incomplete last line.
INCOMPLETE_LINE = "the last line"


def use_and_kill(program, state, rng):
    """Presses random keys, and kills the program. Returns the recordings just before the kill."""

    def is_recording():
        process.read(quiet=0.05, limit=0.05)
        return any(file.stat().st_size for file in recordings(state))

    with PtyProcess([program, "--seed", str(rng.randrange(1000))], state, 80, 24) as process:
        wait_for(is_recording, "nothing is recorded", seconds=60)
        deadline = time.monotonic() + rng.uniform(0, 0.7)
        while time.monotonic() < deadline:
            process.send(rng.choice(KEYS))
            pause = rng.uniform(0, 0.02)
            process.read(quiet=pause, limit=pause)
        contents = {file: file.read_bytes() for file in recordings(state)}
        process.child.kill()
        process.child.wait()
    return contents


@pytest.mark.parametrize("seed", sample(range(1, 201), *range(1, 21)))
def test_recording_survives_sigkill(program, folder, seed):
    before = use_and_kill(program, folder, random.Random(seed))
    assert recordings(folder)
    for file in recordings(folder):
        complete_lines = b"".join(before.get(file, b"").rpartition(b"\n")[:2])
        assert file.read_bytes().startswith(complete_lines)
        # The kill may come between creating a file and writing its first lines.
        if file.stat().st_size:
            assert program.run("verify", file).code == 0, file.read_text(errors="replace")


def test_truncated_recording_loads_and_warns_about_a_partial_line(program, folder):
    rng = random.Random(1)
    use_and_kill(program, folder, rng)
    file = recordings(folder)[0]
    content = file.read_bytes()
    header_size = sum(map(len, content.splitlines(keepends=True)[:3]))
    sizes = range(header_size, len(content) + 1)
    for size in sorted(rng.sample(sizes, min(60, len(sizes)))):
        file.write_bytes(content[:size])
        result = program.run("verify", file)
        assert result.code == 0, content[:size]
        assert (INCOMPLETE_LINE in result.stderr) != content[:size].endswith(b"\n"), content[:size]


@pytest.mark.parametrize(
    ("typed", "kept"),
    [("crash n2", "crash n2"), ("@0 crash n2", "# @0 crash n2"), ("crash\0\0", "# crash")],
)
def test_resume_keeps_a_last_line_that_has_no_newline(program, folder, typed, kept):
    file = folder / "run.raft"
    program.output("--linear", "--record", file, input="crash n1\n")
    before = file.read_text()
    write(file, before + typed)
    program.output("resume", file, "--linear", input="crash n3\n")
    assert file.read_text().startswith(before + kept)
    assert ("crash n2" in program.output("tidy", file)) == (typed == kept)


def test_linear_mode_says_that_it_has_no_picture(program):
    assert "linear mode has no picture" in program.run("--linear", input="Z\n").stdout


def test_no_record_writes_nothing_and_reports_no_error(program, folder):
    state, keys = folder / "state", "run until leader\n"
    result = program.run("--linear", "--no-record", input=keys, RAFTARIUM_STATE_HOME=state)
    assert (result.code, result.stderr) == (0, "") and not state.exists()
    assert program.run("--no-record", "--record", folder / "a.raft").code == 2
