"""Malicious scripts, files and arguments.

Each must end in a result or a clear error, within bounded time and memory, and none of its control
characters may reach the terminal.
"""

import contextlib
import os
import re
import resource
import subprocess
import tempfile
import threading
import time

import pytest
from support import ENTER_ALTERNATE_SCREEN, PtyProcess, write

pytestmark = pytest.mark.cpu

# Text that identifies the program's messages.
NO_VERSION = ":1:1: the script does not start with a version line"
NOT_A_SCRIPT = "this is not a recording or a script"
NOT_UTF8 = ":3:6: the byte 0xFF is not valid UTF-8"
LINE_TOO_LONG = ":3:1: the line is longer than 1048576 bytes"
TOO_MANY_COMMANDS = ':200001:1: "step" exceeds the command limit; expected at most 200000'
TOO_MANY_ERRORS = "too many errors"
TOO_DEEP = "nested too deeply"
TOO_MANY_BRANCHES = "there are already 10000 branches"
TOO_MANY_INPUTS = "more than 2000000 inputs"
LIMIT_REACHED = "the script"
TOO_MUCH_WORK = "the script runs for more than"
TOO_MANY_STEPS = "the script runs for more than 4000000 steps"
NEVER_TRIGGERS = "the run never reaches this point"
TOO_MUCH_FILLER = ':6:1: "propose" exceeds the limit on filler data'
TIME_OVERFLOW = "virtual time would exceed its limit"
FILE_TOO_LARGE = "is larger than 64 MiB"
IS_A_DIRECTORY = "cannot be read: Is a directory"
NO_SUCH_FILE = "no such file or lesson"

# The limit is on CPU time, so that a busy machine does not cause failures.
MAX_CPU_SECONDS = 120
MAX_MEMORY_KIB = 1 << 20
MAX_OUTPUT_CHECKED = 4 << 20

HEADER = "raftarium 1\ncluster nodes=5\n"
WITH_LEADER = HEADER + "run until leader\n"
CONTROLS = "\x1b[31m\x1b]0;title\x07\x9b2J\u202e\u2028\u2029\U000e0041\u200b\x08\r\x7f"
# The same characters in a string literal of the script language, using both kinds of escape.
LITERAL = (
    r'"\x1b[31m\u{1B}]0;title\u{7}\u{9B}2J\u{202E}\u{2028}\u{2029}\u{E0041}\u{200B}'
    r'\u{8}\u{D}\u{7F}"'
)
# Control, bidirectional and invisible characters, except for the line feed.
UNSAFE = re.compile(
    r"[\x00-\x09\x0b-\x1f\x7f-\x9f\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f"
    r"\ud800-\udfff\ufeff\ufff9-\ufffb\U000e0000-\U000e007f]"
)
# What the UI may send besides text: known modes, queries, colors, and cursor and erase commands.
TERMINAL_COMMAND = re.compile(
    rb"""\x1b\[[0-9;:]*[mHfABCDGJKLMPSTXdr@] | \x1b\[\?[0-9;]+[hl] | \x1b\[[0-9;]*[hl]
    | \x1b\[>[0-9;]*[um] | \x1b\]11;\?\x1b\\ | \x1b\[\?20(26|31)\$p
    | \x1b\]52;c;[A-Za-z0-9+/=]*\x07 | \x1b\]104(\x07|\x1b\\)
    | \x1b\]4;[0-9]+;rgb:[0-9a-fA-F/]+(\x07|\x1b\\) | \x1b\[[<>=?]?[0-9;]*[cnu] | \x1b\[!p
    | \x1b[()][AB0] | \x1b[=>78MDEc] | \x1b\[[0-9;]*t | \x1b\[[0-9;]*\x20q | [\n\r\x08\x0e\x0f\t]""",
    re.VERBOSE,
)


def numbered(template, count):
    return "".join(template.format(number) for number in range(count))


# A function that builds the script, the acceptable exit codes, and part of the output.
SCRIPTS = {
    "binary garbage": (lambda: os.urandom(1 << 20), [2], ""),
    "empty": (lambda: "", [2], NO_VERSION),
    "NULs": (lambda: bytes(1 << 20), [2], NOT_A_SCRIPT),
    "invalid UTF-8": (lambda: HEADER.encode() + b'say "\xff\xfe\xed\xa0\x80"\n', [2], NOT_UTF8),
    "CRLF and BOM": (lambda: f'\ufeff{HEADER}say "x"\n'.replace("\n", "\r\n"), [0], "x"),
    "a line of 2 MiB": (lambda: HEADER + "say " + "x" * (2 << 20), [2], LINE_TOO_LONG),
    "a million blank lines": (lambda: HEADER + "\n" * 1_000_000, [0], ""),
    "a million commands": (lambda: HEADER + "step\n" * 1_000_000, [2], TOO_MANY_COMMANDS),
    "a million errors": (lambda: HEADER + "x\n" * 1_000_000, [2], TOO_MANY_ERRORS),
    "62 MiB of comments": (lambda: HEADER + "#\n" * (31 << 20), [0], ""),
    "deep parentheses": (lambda: HEADER + "expect " + "(" * 500_000 + "leader\n", [2], TOO_DEEP),
    "deep negation": (lambda: HEADER + "expect " + "not " * 200_000 + "leader\n", [2], TOO_DEEP),
    "100,000 branches": (
        lambda: WITH_LEADER + numbered('branch "b{}" from "main" at 10\n', 100_000),
        [1], TOO_MANY_BRANCHES,
    ),
    "60,000 pruned branches": (
        lambda: WITH_LEADER
        + numbered('branch "b{0}" from "main" at 10\nswitch "main"\nprune "b{0}"\n', 60_000),
        [0, 1], "",
    ),
    "many inputs in many branches": (
        lambda: HEADER + "isolate n1\nheal\n" * 50_000
        + numbered('branch "b{}" from "main" at 0\n', 1_000),
        [1], TOO_MANY_INPUTS,
    ),
    "endless run": (lambda: HEADER + "run 1000000s\n", [1], f":3: {TOO_MANY_STEPS}"),
    "endless workload": (
        lambda: HEADER + "workload clients=9 rate=1000/s\nrun 1000000s\n",
        [1], f":4: {LIMIT_REACHED}",
    ),
    "messages that never arrive": (
        lambda: "raftarium 1\ncluster nodes=63 tick=1ms heartbeat=1\nrun until leader\n"
        "set latency=1000000s\nrun 1000000s\n",
        [1], f":5: {LIMIT_REACHED}",
    ),
    "an expensive condition": (
        lambda: HEADER + "run until " + " or ".join(["n1.term > 99999999"] * 20_000)
        + " within 1000000s\n",
        [1], f":3: {TOO_MUCH_WORK}",
    ),
    "conditions that never hold": (
        lambda: HEADER + "run 10s\n" + '@when (leaders == 9) say "x"\n' * 90_000,
        [1], NEVER_TRIGGERS,
    ),
    "assertions far in the past": (
        lambda: HEADER + "run 100s\n" + "@7000 expect leaders < 9\n" * 90_000, [1], TOO_MUCH_WORK,
    ),
    "lines far in the future": (
        lambda: HEADER + '@900000000 say "x"\n' * 90_000 + "timers align\n" * 90_000, [1], "",
    ),
    "90,000 marks": (lambda: HEADER + numbered('mark "{}"\n@mark "1" say "x"\n', 90_000), [0], ""),
    "repeated forbid": (lambda: HEADER + "forbid crash\n" * 90_000 + "heal\n" * 90_000, [0], ""),
    "too much filler": (lambda: HEADER + "propose n1 put x @64MiB\n" * 9, [2], TOO_MUCH_FILLER),
    "filler within the limit": (
        lambda: WITH_LEADER + "propose leader put x @64MiB\nrun 1s\n" * 3, [0, 1], "",
    ),
    "endless ticks": (
        lambda: "raftarium 1\ncluster nodes=63 pace=manual disk=0 start=1/1\n"
        + "tick n1 10000\n" * 2_000,
        [1], LIMIT_REACHED,
    ),
    "endless time": (
        lambda: "raftarium 1\ncluster nodes=3 pace=manual tick=60s\n"
        + "step 1000000000 tick\n" * 99,
        [1], TIME_OVERFLOW,
    ),
}  # fmt: skip
# Of the scripts that run until they reach a limit on work, CI runs only "endless run".
SLOWEST = [
    "endless workload",
    "an expensive condition",
    "messages that never arrive",
    "conditions that never hold",
    "assertions far in the past",
    "endless ticks",
    "endless time",
    "60,000 pruned branches",
    "lines far in the future",
]

OUT_OF_RANGE = [
    "step 9223372036854775808",
    "run 9223372036854775807s",
    "deliver m18446744073709551616",
    "compact n1 1e9",
    "@99999999999999999999 heal",
    "propose n1 put x @9007199254740993MiB",
    "tick n1 1000000",
    "crash n1 keep=-1",
    "set loss=101%",
    "cluster nodes=64",
]
# Commands with `{}` where they take a string, and where they do not.
STRING_POSITIONS = [
    "say {}", "title {}", "mark {}", "ask {} answer {}", "propose n1 put {} {}",
    "propose n1 raw {}", "client c1 batch put {} {} ; get {} ; delete {} ; scan {} {}",
    'branch {} from "main" at 0', 'branch "x" from {} at 0', "switch {}", "rename {} {}",
    "prune {}", "expect value {} == {} on all", "run until value {} != {} within 1ms",
    "@mark {} say {}", "@when (no value {} and leader) say {}", "goal value {} == {}",
    "stop when value {} == {}",
]  # fmt: skip
OTHER_POSITIONS = [
    "{}", "run {}", "{} 1", "set tick={}", "set {}=1", "break {}", "crash {}", "@{} heal",
    "expect {}", "forbid {}", "look {}", "check {}", "cluster nodes={}", "link n1 n2 {}=1",
    "partition {} | n1",
]  # fmt: skip


def set_limits():
    resource.setrlimit(resource.RLIMIT_CPU, (MAX_CPU_SECONDS, MAX_CPU_SECONDS + 1))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def assert_safe_run(program, arguments, codes, message="", stdin=b""):
    """Runs the program, and checks its exit code, memory use and output."""
    with tempfile.TemporaryFile() as sink, tempfile.TemporaryFile() as source:
        source.write(stdin)
        source.seek(0)
        child = subprocess.Popen(
            [program, *arguments], stdin=source, stdout=sink, stderr=sink, preexec_fn=set_limits
        )
        watchdog = threading.Timer(10 * MAX_CPU_SECONDS, child.kill)
        watchdog.start()
        _, status, usage = os.wait4(child.pid, 0)
        watchdog.cancel()
        child.returncode = os.waitstatus_to_exitcode(status)
        sink.seek(0)
        head = sink.read(MAX_OUTPUT_CHECKED)
    if len(head) == MAX_OUTPUT_CHECKED:
        # Do not cut a character in half.
        head = head.rpartition(b"\n")[0] or head
    output = head.decode()
    assert child.returncode in codes, output[-300:]
    assert usage.ru_maxrss <= MAX_MEMORY_KIB
    assert child.returncode == 0 or output.strip(), "it fails without a message"
    assert UNSAFE.findall(output) == []
    assert message in output


def assert_safe_in_every_format(program, folder, script, codes, message=""):
    file = write(folder / "script.raft", script)
    assert_safe_run(program, ["run", file], codes, message)
    assert_safe_run(program, ["run", "--events", file], codes)
    assert_safe_run(program, ["run", "--json", "--disk", file], codes)
    assert_safe_run(program, ["run", "--json", "-"], [*codes, 1, 2], stdin=script.encode())


@pytest.mark.parametrize(
    "name",
    [pytest.param(name, marks=pytest.mark.long) if name in SLOWEST else name for name in SCRIPTS],
)
def test_extreme_script_ends_within_limits(optimized_program, folder, name):
    build, codes, message = SCRIPTS[name]
    file = write(folder / "script.raft", build())
    assert_safe_run(optimized_program, ["run", file], codes, message)


@pytest.mark.long
def test_endless_run_ends_with_json_output_too(optimized_program, folder):
    file = write(folder / "script.raft", HEADER + "run 1000000s\n")
    assert_safe_run(optimized_program, ["run", "--json", file], [1])


@pytest.mark.parametrize("line", OUT_OF_RANGE)
def test_number_out_of_range_is_rejected(program, folder, line):
    file = write(folder / "script.raft", f"{HEADER}{line}\n")
    assert_safe_run(program, ["run", file], [2], ":3:")


@pytest.mark.parametrize("command", STRING_POSITIONS)
def test_escaped_control_characters_stay_escaped(program, folder, command):
    script = HEADER + command.replace("{}", LITERAL) + "\nrun 500ms\n"
    assert_safe_in_every_format(program, folder, script, [0, 1])


@pytest.mark.parametrize("value", [f'"{CONTROLS}"', CONTROLS], ids=["quoted", "bare"])
@pytest.mark.parametrize("command", STRING_POSITIONS)
def test_raw_control_characters_in_a_string_are_rejected(program, folder, command, value):
    script = HEADER + command.replace("{}", value) + "\n"
    assert_safe_in_every_format(program, folder, script, [2], ":3:")


@pytest.mark.parametrize("command", OTHER_POSITIONS)
def test_raw_control_characters_elsewhere_are_rejected(program, folder, command):
    script = HEADER + command.replace("{}", CONTROLS) + "\n"
    assert_safe_in_every_format(program, folder, script, [2], ":3:")


@pytest.mark.parametrize(
    "arguments", [["run", f"--{CONTROLS}", "x"], [CONTROLS]], ids=["option", "subcommand"]
)
def test_control_characters_in_arguments_are_rejected(program, arguments):
    assert_safe_run(program, arguments, [2])


@pytest.mark.parametrize(
    ("path", "message"),
    [
        pytest.param("{}/sparse", FILE_TOO_LARGE, id="a line of 1 GiB"),
        pytest.param("/dev/zero", FILE_TOO_LARGE, id="an endless device"),
        pytest.param("{}", IS_A_DIRECTORY, id="a directory"),
        pytest.param("{}/missing", NO_SUCH_FILE, id="a missing file"),
        pytest.param("{}/" + CONTROLS, NO_SUCH_FILE, id="control characters in the name"),
        pytest.param("", NO_SUCH_FILE, id="an empty name"),
    ],
)
def test_unreadable_file_is_rejected(program, folder, path, message):
    with open(folder / "sparse", "wb") as file:
        file.truncate(1 << 30)
    assert_safe_run(program, ["run", path.format(folder)], [2], message)


def test_oversized_standard_input_is_rejected(program):
    assert_safe_run(program, ["run", "-"], [2], FILE_TOO_LARGE, stdin=bytes(65 << 20))


def test_json_mode_continues_after_an_oversized_line(program):
    script = HEADER.encode() + b"say " + b"x" * (100 << 20) + b"\nstep\n"
    assert_safe_run(program, ["run", "--json", "-"], [2], '"command":"step"', stdin=script)


@pytest.mark.parametrize(
    ("build", "code", "message"),
    [
        pytest.param(lambda: HEADER + 'say "through"\n', 0, "through", id="short"),
        pytest.param(lambda: bytes(65 << 20), 2, FILE_TOO_LARGE, id="oversized"),
    ],
)
def test_script_from_a_fifo(program, folder, build, code, message):
    def feed():
        with contextlib.suppress(BrokenPipeError):
            write(folder / "fifo", build())

    os.mkfifo(folder / "fifo")
    writer = threading.Thread(target=feed, daemon=True)
    writer.start()
    assert_safe_run(program, ["run", folder / "fifo"], [code], message)
    writer.join()


def watch_safely(program, folder, script, keys):
    """Opens a script in the UI, presses keys, and quits. Checks and returns what the UI sent."""
    keys = [*keys, "q", "q", "y", "\x03", "\x03"]
    command = [program, "watch", write(folder / "script.raft", script)]
    with PtyProcess(command, folder, columns=120, rows=40) as process:
        next_key_time = process.started + 2
        while process.is_running():
            assert time.monotonic() < process.started + 6 * MAX_CPU_SECONDS, "the UI never exits"
            process.read(quiet=0.1, once=True)
            # While a long script loads there is no UI yet, and ctrl-c would end the program.
            if (
                keys
                and ENTER_ALTERNATE_SCREEN in process.output
                and time.monotonic() > next_key_time
            ):
                process.send(keys.pop(0))
                next_key_time = time.monotonic() + 0.3
        assert process.wait() == 0, process.output[-300:]
    assert UNSAFE.findall(TERMINAL_COMMAND.sub(b" ", process.output).decode()) == []
    assert b"title\x07" not in process.output
    assert b"\x1b[31m\x1b" not in process.output
    return process.output


def test_ui_spells_out_control_characters(program, folder):
    script = (
        HEADER
        + "title {}\nrun until leader\nmark {}\n"
        + "propose leader put {} {}\nrun 50ms\n" * 9
        + 'client c1 put {} {}\nrun 300ms\nsay {}\nbranch {} from "main" at 20\nrun 300ms\n'
    ).replace("{}", LITERAL)
    keys = [*"?\x1bss\t\r\x1bgg  G\t\r", f":say {LITERAL}\r", "\x1b"]
    assert rb"\e[31m" in watch_safely(program, folder, script, keys)


@pytest.mark.long
def test_ui_opens_a_long_run(optimized_program, folder):
    script = HEADER + "workload clients=3 rate=50/s\nrun 100s\n"
    watch_safely(optimized_program, folder, script, "  gg")
