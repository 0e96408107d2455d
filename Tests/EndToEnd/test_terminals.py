"""The UI in real terminals: TERM values, sizes, suspension, signals, and slow readers.

The last two tests check the checks: every test here must fail for a program that misbehaves.
"""

import os
import random
import re
import signal
import subprocess
import tempfile
import termios
import time
from pathlib import Path

import pytest
import support
from support import (
    LEAVE_ALTERNATE_SCREEN,
    Pane,
    Program,
    PtyProcess,
    quoted,
    recordings,
    require,
    wait_for,
    write,
)

pytestmark = pytest.mark.screen

# Text that identifies the program's messages.
UNKNOWN_TERM = "TERM=no-such-terminal is unknown on this system, so xterm-256color was used"
DUMB_TERMINAL = "cannot position the cursor"
NO_TERMINAL = "needs a terminal for its UI"
NO_KEYBOARD = b"cannot read the keyboard"
CRASHED = b"has crashed"
PLEASE_REPORT = b"Please report"
END_OF_SCRIPT = "you are already at"
QUIT_HINT = "q quit"

SCRIPT = """raftarium 1
title "Terminals"
cluster nodes=3 seed=30
run until leader
propose leader put 城市 "São"
run 300ms
"""

TERMS = ["xterm-256color", "tmux-256color", "screen-256color", "linux", "vt100", "no-such-terminal"]
ASCII_TERMS = ["linux", "vt100"]
KEYS = ["1", "Down", "Up", "Escape", "p", "Enter", "s", "s", "s", "?", "Escape"]
VISIBLE_ESCAPE = re.compile(r"\x1b|\^\[|\[[0-9;?]*[A-Za-z](?![a-z])|[0-9];[0-9]+[Hm]")
CRASH_SIGNALS = ["SIGSEGV", "SIGABRT", "SIGILL", "SIGFPE", "SIGBUS", "SIGSYS", "SIGTRAP"]
EXIT_SIGNALS = "SIGINT SIGTERM SIGHUP SIGQUIT SIGPIPE SIGUSR1 SIGUSR2 SIGALRM SIGIO SIGXCPU".split()
STDERR_LINE = b"a line from a library"


class App:
    """A program and the script that it shows. Every start gets a new state folder."""

    def __init__(self, program, folder):
        self.program, self.folder = program, folder
        self.script = write(folder / "terminals.raft", SCRIPT)
        # At the end of the script the simulation is paused, so the screen does not change.
        self.paused_command = quoted(program, "watch", "--end", self.script)
        self.references = {}

    def new_state(self):
        return Path(tempfile.mkdtemp(dir=self.folder))

    def pane(self, columns=100, rows=30, **options):
        return Pane(columns, rows, self.new_state(), **options)

    def watch(self, *arguments, state=None, **options):
        return PtyProcess([self.program, "watch", *arguments], state or self.new_state(), **options)

    def paused(self, **options):
        return self.watch("--end", self.script, **options)

    def reference_screen(self, columns, rows, keys=(), options="", variables=""):
        """What a fresh start shows with TERM=xterm-256color."""
        key = (columns, rows, *keys, options, variables)
        if key not in self.references:
            with self.pane(columns, rows) as pane:
                pane.run(f"TERM=xterm-256color {variables} {self.paused_command} {options}")
                pane.until("LEADER")
                # Any key dismisses the opening notice.
                press_apart(pane, ["Escape", *keys])
                self.references[key] = settled_screen(pane)
        return self.references[key]

    def render(self, output):
        """What a 120x40 terminal shows after receiving these bytes."""
        file = write(self.new_state() / "bytes", output)
        with self.pane(120, 40) as pane:
            pane.run(f"stty -echo -opost; cat {file}; sleep 60")
            return settled_screen(pane)


@pytest.fixture(scope="module")
def app(program, module_folder):
    return App(program, module_folder)


def press_apart(pane, keys):
    """A busy program would read an Escape and the next key together, as that key with alt."""
    for key in keys:
        pane.press(key)
        if key == "Escape":
            time.sleep(0.5)


def settled_screen(pane):
    """The screen, once the opening notice is gone and nothing has changed for a second."""
    start = changed = time.monotonic()
    screen = pane.screen()
    while time.monotonic() - changed < 1.0 or END_OF_SCRIPT in screen:
        assert time.monotonic() - start < 60, f"the screen never settles:\n{screen}"
        time.sleep(0.1)
        if (current := pane.screen()) != screen:
            screen, changed = current, time.monotonic()
    return screen


def current_step(pane):
    match = re.search(r"step (\d+)/\d+", pane.screen())
    return int(match[1]) if match else -1


def write_to_stderr(process):
    """Writes to the program's standard error while the UI is up, as a library might."""
    with open(f"/proc/{process.pid}/fd/2", "wb", buffering=0) as file:
        file.write(STDERR_LINE + b"\n")


def assert_exit_report(output, is_crash):
    report = output[output.rindex(LEAVE_ALTERNATE_SCREEN) :]
    assert STDERR_LINE in report
    assert (CRASHED in report) == is_crash
    if is_crash:
        recording = re.search(rb"raftarium resume (\S+)", report)
        assert recording and os.path.exists(recording[1]), report
        assert PLEASE_REPORT in report


@pytest.mark.parametrize("term", TERMS)
def test_every_term_shows_the_same_screen_and_is_restored(app, term):
    is_ascii = term in ASCII_TERMS
    # The terminals without Unicode also have few colors, so their pale cells get brackets.
    # Nor can they show Chinese, which `--ascii` alone would keep.
    limits = {"options": "--ascii --color 8", "variables": "LC_ALL=C"} if is_ascii else {}
    expected = app.reference_screen(100, 30, KEYS, **limits)
    assert expected.isascii() if is_ascii else "x=1" in expected
    with app.pane() as pane:
        modes = pane.modes()
        pane.run(f"TERM={term} {app.paused_command}")
        pane.until("LEADER")
        assert is_ascii or pane.flags()["alternate_on"] == "1"
        press_apart(pane, KEYS)
        pane.until_equal(expected)
        has_colors = bool(re.search(r"\x1b\[([0-9;]*;)?3[0-8]", pane.screen_with_colors()))
        assert has_colors == (term != "vt100")
        pane.press("q")
        pane.until("^exit=0$")
        assert (UNKNOWN_TERM.replace("no-such-terminal", term) in pane.screen()) == (
            term == "no-such-terminal"
        )
        pane.assert_restored()
        assert pane.modes() == modes


@pytest.mark.parametrize(
    ("command", "code", "message"),
    [("TERM=dumb {}", 2, DUMB_TERMINAL), ("{} | cat -v", 0, NO_TERMINAL)],
    ids=["dumb", "pipe"],
)
def test_unusable_output_is_refused_without_escapes(app, command, code, message):
    with app.pane() as pane:
        pane.run(command.format(app.paused_command))
        pane.until(f"^exit={code}$")
        assert message in pane.screen()
        assert not VISIBLE_ESCAPE.search(pane.screen())
        pane.assert_restored()


def test_missing_terminal_is_refused_without_escapes(app):
    result = app.program.run("watch")
    assert (result.code, result.stdout) == (2, "")
    assert "\x1b" not in result.stderr


def test_missing_keyboard_is_refused_without_escapes(app):
    command = ["sh", "-c", f"{app.paused_command} <&-"]
    with PtyProcess(command, app.new_state(), owns_terminal=False) as process:
        assert process.wait() == 2
        assert NO_KEYBOARD in process.output
        assert b"\x1b" not in process.output


@pytest.mark.parametrize(
    "command",
    ["{watch} {script} <&-", "{watch} {script} </dev/null", "cat {script} | {watch} -"],
    ids=["closed", "empty", "script"],
)
def test_keys_come_from_the_terminal_when_stdin_is_redirected(app, command):
    with app.pane() as pane:
        modes = pane.modes()
        pane.run(command.format(watch=quoted(app.program, "watch", "--end"), script=app.script))
        pane.until("LEADER")
        pane.press("p", "Enter", "s", "s", "s")
        pane.until("x=1")
        pane.press("q")
        pane.until("^exit=0$")
        pane.assert_restored()
        assert pane.modes() == modes


def test_screen_after_sixty_resizes_equals_a_fresh_start(app):
    rng = random.Random(7)
    sizes = [(20, 5), (240, 70), (80, 24), (41, 12), (1, 1), (120, 40)]
    sizes += [(rng.randint(20, 240), rng.randint(5, 70)) for _ in range(54)]
    rng.shuffle(sizes)
    watch = quoted(app.program, "watch", "--seed", "7", "--layout", "panes")
    with app.pane() as resized, app.pane(120, 40) as fresh:
        resized.run(watch)
        resized.play_until("LEADER")
        for size in sizes:
            resized.resize(*size)
            time.sleep(rng.choice([0, 0.01, 0.05]))
        resized.resize(20, 5)
        time.sleep(0.3)
        tiny = resized.screen()
        assert tiny and all(len(line) <= 20 for line in tiny.split("\n")), tiny
        resized.resize(120, 40)
        resized.until("LEADER")
        resized.press("Space")
        resized.until(r"paused \d")
        # Step to the next event, so that both clocks show the time of an event.
        paused_step = current_step(resized)
        resized.enter(":step 1")
        wait_for(lambda: current_step(resized) > paused_step, "it does not step")
        step = current_step(resized)

        fresh.run(watch)
        fresh.until(r"paused \d")
        fresh.enter(f":step {step - current_step(fresh)}")
        wait_for(lambda: current_step(fresh) == step, f"it never reaches step {step}")

        for pane in (resized, fresh):
            pane.press("g", "g", "G", "Escape")
        resized.until_equal(settled_screen(fresh))
        resized.press("q")
        # No `$`: tmux itself mixes up its two screens after a resize.
        resized.until("^exit=0")
        resized.assert_restored()


def test_suspending_restores_the_terminal_and_fg_redraws_at_the_new_size(app):
    require("pgrep")
    expected = {size: app.reference_screen(*size) for size in [(100, 30), (120, 40)]}
    with app.pane() as pane:
        modes = pane.modes()
        pane.run(app.paused_command)
        pane.until("LEADER")
        pane.press("Escape")
        pane.until_equal(expected[100, 30])
        stops = [(None, (120, 40)), (signal.SIGTSTP, (100, 30)), (signal.SIGSTOP, (120, 40))]
        for stop_signal, size in stops:
            if stop_signal:
                shell = pane.tmux("display", "-p", "#{pane_pid}").strip()
                children = subprocess.check_output(["pgrep", "-P", shell]).split()
                os.kill(int(children[-1]), stop_signal)
            else:
                pane.press("C-z")
            if stop_signal == signal.SIGSTOP:
                # SIGSTOP cannot be caught, so the program cannot restore anything.
                time.sleep(0.3)
            else:
                pane.until("Stopped")
                pane.assert_restored()
                assert pane.modes() == modes
            pane.resize(*size)
            pane.enter("fg")
            pane.until_equal(expected[size])
        pane.press("q")
        pane.assert_restored()
        assert pane.modes() == modes


@pytest.mark.parametrize("name", EXIT_SIGNALS + CRASH_SIGNALS)
def test_fatal_signal_restores_the_terminal(app, name):
    number = signal.Signals[name]
    # Swift's backtrace is slow. The test of a trap leaves it on.
    with app.paused(SWIFT_BACKTRACE="enable=no") as process:
        process.until_drawn()
        assert process.modes() != process.initial_modes
        write_to_stderr(process)
        offset = len(process.output)
        os.kill(process.pid, number)
        assert process.wait() == -number
        process.assert_restored(offset)
        assert_exit_report(process.output[offset:], is_crash=name in CRASH_SIGNALS)


def test_sigwinch_is_not_fatal(app):
    with app.paused() as process:
        process.until_drawn()
        os.kill(process.pid, signal.SIGWINCH)
        process.read()
        process.send("q")
        assert process.wait() == 0


def test_trap_restores_the_terminal_and_reports_the_crash(app):
    """Patches in ud2, the instruction that Swift emits for a failed precondition."""
    with app.paused() as process:
        process.until_drawn()
        write_to_stderr(process)
        address = int(Path(f"/proc/{process.pid}/syscall").read_text().split()[-1], 16)
        with open(f"/proc/{process.pid}/mem", "wb", buffering=0) as memory:
            memory.seek(address)
            memory.write(b"\x0f\x0b")
        offset = len(process.output)
        process.send("j")
        assert process.wait(30) == -signal.SIGILL
        process.assert_restored(offset)
        assert_exit_report(process.output[offset:], is_crash=True)


@pytest.mark.parametrize("mode", [[], ["--linear"]], ids=["screen", "linear"])
@pytest.mark.parametrize("backtrace", ["enable=no", "enable=yes,interactive=no,symbolicate=off"])
def test_last_lines_after_a_crash_say_how_to_resume(
    app: App, mode: list[str], backtrace: str
) -> None:
    recording = app.new_state() / "my session.raft"
    with app.watch("--record", recording, *mode, SWIFT_BACKTRACE=backtrace) as process:
        process.until(b"Now:" if mode else b"n1")
        process.send(":crash n1\r")
        process.read(limit=1)
        wait_for(recording.exists, lambda: "nothing was recorded")
        os.kill(process.pid, signal.SIGILL)
        assert process.wait(30) == -signal.SIGILL
        assert process.output.splitlines()[-2].endswith(f"resume '{recording}'".encode())


@pytest.mark.parametrize("ignored", [[], [signal.SIGHUP]], ids=["SIGHUP", "SIGHUP ignored"])
def test_exits_when_the_terminal_is_gone(app, ignored):
    with app.watch(ignored=ignored) as process:
        process.read(limit=0.8)
        process.hang_up()
        process.child.wait(5)


def test_slow_reader_costs_no_cpu_and_loses_nothing(app):
    def read_1_kb_a_second():
        deadline = time.monotonic() + 3
        while time.monotonic() < deadline:
            process.read(quiet=0.01, limit=0.01, size=100)
            time.sleep(0.09)

    state = app.new_state()
    with app.watch("--seed", "7", state=state, columns=120, rows=40) as process:
        process.read(limit=0.5)
        process.send(" ")
        # There is no leader yet, so select a node before proposing.
        process.send("1")
        process.send("p\r")
        assert process.cpu_share(read_1_kb_a_second) < 0.3
        for columns in range(100, 120):
            process.resize(columns, 40)
            time.sleep(0.02)
        process.resize(120, 40)
        process.send(" ")
        assert process.cpu_share(lambda: time.sleep(2)) < 0.15
        process.read(quiet=0.5)
        screen = app.render(process.output)
        os.kill(process.pid, signal.SIGWINCH)
        assert len(process.read(quiet=0.5)) > 1000, "SIGWINCH does not redraw"
        assert app.render(process.output) == screen
        process.send("q")
        assert process.wait() == 0
    assert "propose" in recordings(state)[0].read_text()


def test_a_resize_during_the_redraw_after_fg_is_not_lost(app):
    require("pgrep")
    expected = app.reference_screen(120, 40)
    with app.pane() as pane:
        pane.run(app.paused_command)
        pane.until("LEADER")
        pane.press("Escape")
        pane.until_equal(app.reference_screen(100, 30))
        pane.press("C-z")
        pane.until("Stopped")
        shell, device = pane.tmux("display", "-p", "#{pane_pid} #{pane_tty}").split()
        pid = int(subprocess.check_output(["pgrep", "-P", shell]).split()[-1])
        pane.enter("echo waiting; read -s; fg > /dev/null")
        pane.until("^waiting")
        with open(os.open(device, os.O_RDONLY | os.O_NOCTTY)) as terminal:
            # With output stopped, the program blocks in its redraw, after it has read the size.
            termios.tcflow(terminal, termios.TCOOFF)
            pane.press("Enter")
            call = Path(f"/proc/{pid}/syscall")
            wait_for(lambda: call.read_text().startswith("1 "), lambda: "no write() is blocked")
            pane.resize(120, 40)
            wait_for(
                lambda: os.get_terminal_size(terminal.fileno()) == (120, 40),
                lambda: "tmux did not resize the terminal",
            )
            termios.tcflow(terminal, termios.TCOON)
        pane.until_equal(expected)


def test_sigterm_works_while_a_write_is_blocked(app):
    with app.watch("--seed", "7", columns=120, rows=40) as process:
        process.read(limit=0.5)
        for columns in range(60, 120):
            process.resize(columns, 40)
            time.sleep(0.02)
        system_call = Path(f"/proc/{process.pid}/syscall").read_text().split()[0]
        assert system_call == "1", "the program is not blocked in write(), so this tests nothing"
        os.kill(process.pid, signal.SIGTERM)
        assert process.child.wait(5) == -signal.SIGTERM
        process.read()
        process.assert_restored(0)


def test_no_alt_screen_keeps_the_last_frame_and_the_scrollback(app):
    with app.pane() as pane:
        modes = pane.modes()
        pane.enter("echo an earlier line")
        pane.run(f"{app.paused_command} --no-alt-screen")
        pane.until("LEADER")
        assert pane.flags()["alternate_on"] == "0"
        pane.press("C-z")
        pane.until("Stopped")
        pane.enter("fg")
        pane.until("LEADER")
        pane.press("q")
        pane.until("^ready>$")
        assert "LEADER" in pane.screen()
        *_, last_row, farewell, prompt = pane.tmux("capture-pane", "-p", "-J").strip().split("\n")
        assert QUIT_HINT in last_row
        assert "raftarium resume" in farewell
        assert prompt == "ready>"
        assert "an earlier line" in pane.tmux("capture-pane", "-p", "-S", "-200")
        pane.assert_restored()
        assert pane.modes() == modes


def test_lines_and_columns_variables_are_ignored(app):
    with app.pane() as pane:
        pane.run(f"LINES=10 COLUMNS=40 {app.paused_command}")
        pane.until("LEADER")
        pane.press("Escape")
        pane.until_equal(app.reference_screen(100, 30))


def test_locale_without_unicode_gets_ascii(app):
    with app.pane(language="C") as pane:
        pane.run(f"LC_ALL=C {app.paused_command}")
        pane.until("LEADER")
        assert pane.screen().isascii()


def test_escape_is_quick_unless_escdelay_is_set(app):
    def seconds_to_close_help(**variables):
        with app.paused(**variables) as process:
            process.until_drawn()
            process.send("?")
            wait_for(lambda: process.read(quiet=0.005), "? opens nothing", seconds=3)
            process.read()
            start = time.monotonic()
            process.send("\x1b")
            wait_for(lambda: process.read(quiet=0.005), "Escape closes nothing", seconds=3)
            return time.monotonic() - start

    assert seconds_to_close_help() < 0.4
    assert seconds_to_close_help(ESCDELAY="700") > 0.6


def test_keys_typed_during_startup_arrive_intact(app):
    state = app.new_state()
    with app.paused(state=state) as process:
        # A late reply in two packets, cursor keys in both keypad modes, and an unknown key.
        process.send("\x1b]11;rgb:0000/")
        time.sleep(0.04)
        process.send("0000/0000\x1b\\:crash 2\x1b[D\x1b[25~n\x1bOC\x1bOD\x1b[C\r")
        process.until_drawn()
        process.send("q")
        assert process.wait() == 0
    recording = recordings(state)[0].read_text()
    assert "crash n2" in recording
    assert "timers" not in recording, "part of an escape sequence was read as a key"


def test_theme_follows_the_background_and_a_key_toggles_the_mouse(app):
    with app.paused() as process:
        process.send("\x1b[?2031;2$y")
        process.until_drawn()
        assert b"\x1b[?2031h" in process.output, "it does not subscribe to theme changes"
        process.send("\x1b[?99")
        time.sleep(0.04)
        process.send("7;2n")
        assert len(process.read()) > 1000, "it does not redraw for a light background"
        process.send("\x1b[?997;1n")
        assert len(process.read()) > 1000, "it does not redraw for a dark background"
        for mouse_mode in [b"\x1b[?1000l", b"\x1b[?1000h"]:
            process.send("M")
            assert mouse_mode in process.read().replace(b"?1006;1000", b"?1000")
        offset = len(process.output)
        process.send("q")
        assert process.wait() == 0
        process.assert_restored(offset)
        assert b"\x1b[?2031l" in process.output[offset:], "it does not unsubscribe"


def test_terminal_with_wide_box_characters_shows_chinese(app):
    with app.paused() as process:
        # The reply to the width query: the cursor has moved two columns.
        process.send("\x1b[1;3R")
        process.until_drawn()
        process.send(":你")
        wait_for(lambda: "你".encode() in process.read(), "Chinese is not drawn")
        assert "──".encode() not in process.output


@pytest.mark.parametrize("locale", [{"LC_CTYPE": "UTF-8"}, {"LC_TIME": "xx_XX.UTF-8"}], ids=str)
def test_forwarded_locale_gets_unicode(app, locale):
    with PtyProcess([app.program, "info"], app.new_state(), LC_ALL="", **locale) as process:
        assert process.wait() == 0
        assert b"Unicode (the locale is UTF-8)" in process.output


@pytest.mark.parametrize("key", ["？", "Ｌ"])
def test_full_width_key_opens_a_search_with_a_cursor(app, key):
    with app.pane() as pane:
        pane.run(app.paused_command)
        pane.until("LEADER")
        pane.press(key, "。")
        pane.until("searching: 。")
        cursor = pane.tmux("display", "-p", "#{cursor_flag} #{cursor_x} #{cursor_y}")
        is_visible, x, y = map(int, cursor.split())
        assert is_visible
        assert x == pane.screen().split("\n")[y].index("。") + 2


def test_suspending_also_stops_the_calling_script(app):
    script = write(app.new_state() / "demo.sh", f"{app.paused_command}\necho finished\n")
    with app.pane() as pane:
        pane.run(quoted("sh", script))
        pane.until("LEADER")
        pane.press("C-z")
        pane.until("Stopped")
        pane.enter("fg")
        pane.until("LEADER")
        pane.press("q")
        pane.until("^finished")


def test_terminfo_delays_are_not_printed(app):
    with app.paused(TERM="vt100") as process:
        process.until_drawn()
        process.send("q")
        assert process.wait() == 0
        assert b"$<" not in process.output


# Wrappers around the program that each do one thing wrong, and the tests (with their parameters)
# that must notice.
FAULTS = {
    "does not restore the terminal": (
        r"""{} "$@"; code=$?; printf '\033[?1049h\033[?25l'; stty -echo; exit $code""",
        (test_every_term_shows_the_same_screen_and_is_restored, "xterm-256color"),
        (test_keys_come_from_the_terminal_when_stdin_is_redirected, "{watch} {script} <&-"),
        (test_no_alt_screen_keeps_the_last_frame_and_the_scrollback,),
    ),
    "gets no resizes or signals": (
        """exec python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' {} "$@" """,
        (test_screen_after_sixty_resizes_equals_a_fresh_start,),
        (test_fatal_signal_restores_the_terminal, "SIGINT"),
        (test_suspending_restores_the_terminal_and_fg_redraws_at_the_new_size,),
        (test_a_resize_during_the_redraw_after_fg_is_not_lost,),
        (test_suspending_also_stops_the_calling_script,),
        (test_slow_reader_costs_no_cpu_and_loses_nothing,),
        (test_trap_restores_the_terminal_and_reports_the_crash,),
        (test_last_lines_after_a_crash_say_how_to_resume, [], "enable=no"),
    ),
    "always prints colors": (
        r"""printf '\033[31m'; exec {} "$@" """,
        (test_unusable_output_is_refused_without_escapes, "{} | cat -v", 0, NO_TERMINAL),
        (test_missing_terminal_is_refused_without_escapes,),
        (test_missing_keyboard_is_refused_without_escapes,),
    ),
    "is slow after Escape": (
        """exec env ESCDELAY=900 {} "$@" """,
        (test_escape_is_quick_unless_escdelay_is_set,),
    ),
    "assumes a VT100": (
        """TERM=vt100 exec {} "$@" """,
        (test_theme_follows_the_background_and_a_key_toggles_the_mouse,),
        (test_terminal_with_wide_box_characters_shows_chinese,),
        (test_forwarded_locale_gets_unicode, {"LC_CTYPE": "UTF-8"}),
        (test_full_width_key_opens_a_search_with_a_cursor, "？"),
    ),
    "prints terminfo delays": (
        """printf '$<2>'; exec {} "$@" """,
        (test_terminfo_delays_are_not_printed,),
    ),
    "swallows early keys": (
        """IFS= read -rsN 30 -t 1 early; exec {} "$@" """,
        (test_keys_typed_during_startup_arrive_intact,),
    ),
    "ignores SIGHUP and SIGTERM": (
        """trap '' HUP TERM; {} "$@"; exec sleep 20""",
        (test_exits_when_the_terminal_is_gone, []),
        (test_sigterm_works_while_a_write_is_blocked,),
    ),
    "obeys LINES and COLUMNS": (
        """[ -z "$(printenv LINES)" ] || stty rows 10 cols 40; exec {} "$@" """,
        (test_lines_and_columns_variables_are_ignored,),
    ),
    "ignores the locale": (
        """LC_ALL=C.UTF-8 exec {} "$@" """,
        (test_locale_without_unicode_gets_ascii,),
    ),
    "dies of SIGWINCH": (
        """trap 'exit 1' WINCH; {} "$@" </dev/tty & wait""",
        (test_sigwinch_is_not_fatal,),
    ),
}


@pytest.mark.parametrize(
    ("wrapper", "test", "parameters"),
    [
        pytest.param(wrapper, test, parameters, id=f"{fault}-{test.__name__}")
        for fault, (wrapper, *tests) in FAULTS.items()
        for test, *parameters in tests
    ],
)
def test_fault_is_detected(program, folder, monkeypatch, wrapper, test, parameters):
    faulty = write(folder / "faulty", f"#!/bin/bash\n{wrapper.format(quoted(program))}\n")
    faulty.chmod(0o755)
    monkeypatch.setattr(support, "MAX_WAIT_SECONDS", 4)
    with pytest.raises((AssertionError, OSError, ValueError, subprocess.SubprocessError)):
        test(App(Program(faulty), folder), *parameters)


def test_every_test_has_a_fault():
    tests = {value for name, value in globals().items() if name.startswith("test_")}
    covered = {test for _, *cases in FAULTS.values() for test, *_ in cases}
    assert tests - covered == {test_fault_is_detected, test_every_test_has_a_fault}
