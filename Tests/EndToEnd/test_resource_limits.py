"""Nothing is lost to ctrl-c, a full disk, a file size limit, or the memory limit."""

import os
import re
import signal
import subprocess
import time

import pytest
from support import GREETING, Program, PtyProcess, cpu_seconds, write

# Text that identifies the program's messages.
CANNOT_WRITE = "cannot be written"
NOTHING_RECORDED = "nothing was recorded"
RECORDING_SAVED = "recorded in"
RECORDING_STOPPED = b"not recorded"
FIRST_FRAME = [b"No leader", b"election timer", b"must agree"]


def with_file_limit(program, kibibytes):
    """The arguments for bash to run the program with a limit on the size of its files."""
    return ["-c", f'ulimit -f {kibibytes}; exec "$@"', "-", program]


BASH = Program("/bin/bash")


@pytest.mark.parametrize(
    ("options", "summary"),
    [
        ("--seeds 1..1000000 --bug double-vote --threads 1", r"--seeds \d+ --bug"),
        ("--texts --seconds 1000", r"failures +0"),
    ],
    ids=["seeds", "texts"],
)
def test_interrupted_fuzzer_prints_its_summary(program, options, summary):
    with subprocess.Popen(
        [program, "fuzz", *options.split()],
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        # A shell's background job would inherit an ignored SIGINT.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as fuzzer:
        while fuzzer.poll() is None and cpu_seconds(fuzzer.pid) < 1.5:
            time.sleep(0.05)
        fuzzer.send_signal(signal.SIGINT)
        output, _ = fuzzer.communicate(timeout=120)
    assert re.search(summary, output)
    assert fuzzer.returncode == -signal.SIGINT


@pytest.mark.parametrize(
    "arguments",
    ["scenarios --text an-election", "fmt {}", "run {}", "export an-election --text -", "--help"],
)
def test_output_to_a_full_disk_is_an_error(program, folder, arguments):
    script = write(folder / "lesson.raft", "raftarium 1\ncluster nodes=3\nrun 1s\n")
    with open("/dev/full", "wb") as full:
        result = program.run(*arguments.format(script).split(), stdout=full)
    assert result.code == 2
    assert CANNOT_WRITE in result.stderr


def test_export_reports_a_file_size_limit(program, folder):
    limited = with_file_limit(program, 1)
    result = BASH.run(*limited, "export", "an-election", "--html", folder / "page.html")
    assert result.code == 2
    assert CANNOT_WRITE in result.stderr


def test_a_caption_edit_that_does_not_fit_keeps_the_old_caption(program, folder):
    recording = folder / "own.raft"
    typed = f":say Old words\nrun until leader\nwhat if\nedit\n{'New words ' * 110}\n"
    command = [BASH, *with_file_limit(program, 1), "--linear", "--record", recording]
    result = subprocess.run(command, input=typed, capture_output=True, text=True)
    assert "File too large" in result.stdout + result.stderr
    assert "Old words" in program.output("tidy", recording)


def test_ui_reports_a_recording_that_cannot_grow_and_keeps_running(program, folder):
    with PtyProcess([BASH, *with_file_limit(program, 1), "--seed", "3"], folder) as process:
        process.until(GREETING)
        assert [text for text in FIRST_FRAME if text not in process.output] == []
        for line in [":crash n1\r", ":restart n1\r"] * 40:
            process.send(line)
            process.read(quiet=0.05)
            if RECORDING_STOPPED in process.output:
                break
        assert RECORDING_STOPPED in process.output
        process.send("q")
        process.until(b"FILE.raft to save")
        process.send("q")
        assert process.wait(20) == 0


def test_linear_mode_reports_that_nothing_could_be_recorded(program, folder):
    limited = with_file_limit(program, 0)
    result = BASH.run(*limited, "--linear", "--record", folder / "own.raft", input="step\n")
    assert result.code == 2
    assert NOTHING_RECORDED in result.output
    assert RECORDING_SAVED not in result.output


def test_memory_limit_stops_a_large_script_but_not_the_next_one(program, folder):
    header = "raftarium 1\ncluster nodes=63 pace=manual disk=0 start=1/1\n"
    large = write(folder / "large.raft", header + "tick n1 10000\n" * 100)
    with subprocess.Popen(
        [program, "verify", large, "an-election"],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as verify:
        output = verify.stdout.read()
        peak_mebibytes = os.wait4(verify.pid, 0)[2].ru_maxrss >> 10
    assert "512 MiB" in output
    # The limit may stop the script just before an array of 128 MiB has to be copied.
    assert 350 < peak_mebibytes < 600
    assert re.search(r"^ok +an-election", output, re.M)
