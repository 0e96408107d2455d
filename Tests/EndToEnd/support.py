"""Ways to drive the program: through pipes, on a pseudo-terminal, in tmux, and in Chromium."""

import contextlib
import fcntl
import json
import os
import pty
import re
import select
import shlex
import shutil
import signal
import struct
import subprocess
import tempfile
import termios
import time
import uuid
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parents[2]
RELEASE_PROGRAM = ROOT / ".build-static/release/raftarium"
DEBUG_PROGRAM = ROOT / ".build/debug/raftarium"

# Text in the last row of the first frame that a new user sees.
GREETING = b"must agree"

ENTER_ALTERNATE_SCREEN = b"\x1b[?1049h"
LEAVE_ALTERNATE_SCREEN = b"\x1b[?1049l"

# Caps every `wait_for`. Tests that expect a wait to fail lower it.
MAX_WAIT_SECONDS = 60

# The Debian packages of tools that are not named like their package.
PACKAGES = {
    "etcd": "etcd-server",
    "man": "man-db",
    "node": "nodejs",
    "objdump": "binutils",
    "pgrep": "procps",
    "ffprobe": "ffmpeg",
    "rsvg-convert": "librsvg2-bin",
    "strip": "binutils",
    "unshare": "util-linux",
    "xz": "xz-utils",
    "dpkg-deb": "dpkg",
    "apt-get": "apt",
    "swift": "swiftlang",
}


def unavailable(reason):
    """Skips the test, except in CI, where nothing may be missing."""
    if os.environ.get("CI"):
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason)


def sample(cases, *short):
    """Parameters for a test, of which only those that are named run without --long.

    A case is a name, or a tuple that starts with one.
    """
    rows = [case if isinstance(case, tuple) else (case,) for case in cases]
    assert set(short) <= {row[0] for row in rows}
    return [pytest.param(*row, marks=() if row[0] in short else pytest.mark.long) for row in rows]


def require(*tools):
    for tool in tools:
        if not shutil.which(tool):
            unavailable(f"{tool} is missing: install the package {PACKAGES.get(tool, tool)}")


def wait_for(condition, failure, seconds=20):
    """Polls `condition`. `failure` is the message, or a function that returns it."""
    __tracebackhide__ = True
    deadline = time.monotonic() + min(seconds, MAX_WAIT_SECONDS)
    while not condition():
        if time.monotonic() > deadline:
            raise AssertionError(failure() if callable(failure) else failure)
        time.sleep(0.03)


def quoted(*words):
    return shlex.join(map(str, words))


def write(path, content):
    """Writes text or bytes, and returns the path."""
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    return path


def assert_shows_bug(failure, package, bug, function=None):
    """The evidence has a line that an injected bug switches, or the function that lacks a line."""
    lines = failure["source"]
    assert 0 < len(lines) <= 15, failure["sourceProblem"]
    if function:
        assert function in [line["function"].removesuffix(".func") for line in lines], lines
        return
    faulty = {
        (path.name, number + offset)
        for path in package.glob("*.go")
        for number, text in enumerate(path.read_text().splitlines(), 1)
        if f'"{bug}"' in text
        for offset in range(1 + text.endswith(("{", ":")))
    }
    assert faulty & {(Path(line["file"]).name, line["line"]) for line in lines}, lines


def recordings(state):
    """The recordings below a folder that was used as XDG_STATE_HOME."""
    return sorted(Path(state).glob("raftarium/recordings/*"))


def cpu_seconds(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class LiveProcess(NamedTuple):
    pid: int
    parent: int
    session: int


def live_processes() -> list[LiveProcess]:
    """Zombies don't count, because they do nothing."""
    found = []
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError, ValueError):
            state, parent, _, session = stat.read_text().rpartition(")")[2].split()[:4]
            if state != "Z":
                found.append(LiveProcess(int(stat.parent.name), int(parent), int(session)))
    return found


def processes_in_session(session):
    return [process.pid for process in live_processes() if process.session == session]


def with_inner_sessions(sessions: set[int]) -> set[int]:
    """Adds the sessions that their processes have started, as a wrapper with its own terminal does."""
    processes = live_processes()
    members = {process.pid for process in processes if process.session in sessions}
    return sessions | {process.session for process in processes if process.parent in members}


def kill_session(session):
    """Kills all processes of a terminal session, and waits until they are gone."""
    while processes := processes_in_session(session):
        for pid in processes:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        time.sleep(0.01)


class Result:
    """The exit code and output of a finished command. `output` is stdout followed by stderr."""

    def __init__(self, process):
        self.code = process.returncode
        self.stdout = (process.stdout or b"").decode(errors="replace")
        self.stderr = process.stderr.decode(errors="replace")
        self.output = self.stdout + self.stderr

    def __repr__(self):
        return f"exit code {self.code}: {self.output[-2000:]}"


class Program:
    """An executable. It can be used wherever a path can."""

    def __init__(self, path):
        self.path = Path(path).absolute()

    @classmethod
    def under_test(cls, config):
        default = RELEASE_PROGRAM if RELEASE_PROGRAM.exists() else DEBUG_PROGRAM
        program = cls(config.getoption("program") or default)
        if not program.path.is_file():
            pytest.fail(f"{program} is missing: run swift build, or pass --program", pytrace=False)
        return program

    def __fspath__(self):
        return str(self.path)

    __str__ = __fspath__

    def run(self, *arguments, input=b"", stdout=subprocess.PIPE, **variables):
        """Runs without a terminal. Other keyword arguments are environment variables."""
        return Result(self._run(arguments, input, stdout, variables))

    def output(self, *arguments, input=b"", **variables):
        """The standard output of a run that must succeed and print valid UTF-8."""
        __tracebackhide__ = True
        process = self._run(arguments, input, subprocess.PIPE, variables)
        assert process.returncode == 0, f"raftarium {quoted(*arguments)}: {Result(process)}"
        return process.stdout.decode()

    def lessons(self):
        return re.findall(r"^  ([a-z0-9-]+) ", self.output("scenarios"), re.M)

    def command_tree(self):
        """Every subcommand with its arguments and help text, as ArgumentParser describes them."""
        return json.loads(self.output("--experimental-dump-help"))["command"]

    def search_path(self, folder):
        """A value for PATH with which a shell finds the program as `raftarium`."""
        (folder / "bin").mkdir()
        (folder / "bin/raftarium").symlink_to(self.path)
        return f"{folder}/bin:{os.environ['PATH']}"

    def _run(self, arguments, input, stdout, variables):
        return subprocess.run(
            [self, *map(str, arguments)],
            input=input if isinstance(input, bytes) else input.encode(),
            stdout=stdout,
            stderr=subprocess.PIPE,
            env={**os.environ, "LC_ALL": "C.UTF-8", **variables},
        )


class Pane:
    """A shell in a private tmux server. It shows the screen as a user would see it."""

    FLAGS_AT_PROMPT = {
        "alternate_on": "0",
        "cursor_flag": "1",
        "mouse_any_flag": "0",
        "keypad_flag": "0",
        "keypad_cursor_flag": "0",
        "insert_flag": "0",
        "origin_flag": "0",
    }

    def __init__(self, columns, rows, state, language="C.UTF-8", shell="bash --norc"):
        require("tmux")
        self.socket = f"raftarium-{uuid.uuid4().hex[:8]}"
        self.tmux("new-session", "-d", "-x", str(columns), "-y", str(rows), "sleep 600")
        try:
            self.tmux("set", "-g", "status", "off")
            self.tmux("set", "-sg", "escape-time", "0")
            self.tmux("set", "-g", "window-size", "manual")
            self.resize(columns, rows)
            variables = quoted(f"LANG={language}", f"XDG_STATE_HOME={state}", "PS1=ready> ")
            self.replace_shell(f"env {variables} {shell}")
            self.until(r"ready> *$")
        except BaseException:
            self.__exit__()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        tmux = ["tmux", "-L", self.socket]
        panes = subprocess.run(
            [*tmux, "list-panes", "-a", "-F", "#{pane_pid}"], capture_output=True
        )
        sessions = with_inner_sessions({int(pid) for pid in panes.stdout.split()})
        subprocess.run([*tmux, "kill-server"], capture_output=True)
        # A program that got SIGHUP may still write files while the test's folder is being removed.
        for session in sessions:
            kill_session(session)

    def tmux(self, *arguments):
        command = ["tmux", "-L", self.socket, "-f", "/dev/null", *arguments]
        process = subprocess.run(command, capture_output=True, text=True)
        assert process.returncode == 0, f"tmux {arguments[0]}: {process.stderr}"
        return process.stdout

    def replace_shell(self, command):
        self.tmux("respawn-pane", "-k", command)

    def resize(self, columns, rows):
        self.tmux("resize-window", "-x", str(columns), "-y", str(rows))

    def screen(self):
        return self.tmux("capture-pane", "-p").rstrip("\n")

    def screen_with_colors(self):
        return self.tmux("capture-pane", "-p", "-e")

    def flags(self):
        names = self.FLAGS_AT_PROMPT
        values = self.tmux("display", "-p", " ".join(f"#{{{name}}}" for name in names)).split()
        return dict(zip(names, values, strict=True))

    def until(self, pattern, seconds=20):
        __tracebackhide__ = True
        wait_for(
            lambda: re.search(pattern, self.screen(), re.M),
            lambda: f"the screen never showed {pattern!r}:\n{self.screen()}",
            seconds,
        )

    def play_until(self, pattern, seconds=20):
        """Starts the clock of a new cluster, and waits for the pattern."""
        __tracebackhide__ = True
        self.until(r"paused \d", seconds)
        self.press("Space")
        self.until(pattern, seconds)

    def until_equal(self, expected):
        __tracebackhide__ = True
        wait_for(
            lambda: self.screen() == expected,
            lambda: f"the screen is\n{self.screen()}\ninstead of\n{expected}",
        )

    def press(self, *keys):
        for key in keys:
            self.tmux("send-keys", key)
            time.sleep(0.05)

    def type(self, text):
        self.tmux("send-keys", "-l", text)

    def enter(self, line):
        self.type(line)
        self.press("Enter")

    def run(self, line):
        """Enters a command line for bash, which prints `exit=CODE` afterward."""
        self.enter(f"{line}; echo exit=$?")

    def modes(self):
        """The terminal's modes, as the shell reports them."""
        self.enter('clear; echo "[$(stty -g)]"')
        self.until(r"^\[[0-9a-f:]+\]$")
        return re.search(r"^\[([0-9a-f:]+)\]$", self.screen(), re.M)[1]

    def assert_restored(self):
        """The terminal is back on the main screen, with a cursor and without mouse reporting."""
        wait_for(
            lambda: self.flags() == self.FLAGS_AT_PROMPT,
            lambda: f"the terminal is not restored: {self.flags()}",
            seconds=3,
        )


class PtyProcess:
    """A process on a bare pseudo-terminal. It shows every byte, and how the process ended."""

    def __init__(
        self, command, state, columns=100, rows=30, ignored=(), owns_terminal=True, **variables
    ):
        """`ignored` lists signals to ignore. Other keyword arguments are environment variables."""
        self.master, self.slave = pty.openpty()
        self.resize(columns, rows)
        self.initial_modes = self.modes()
        self.output = b""
        dropped = ("LINES", "COLUMNS", "NO_COLOR", "ESCDELAY")
        environment = {name: value for name, value in os.environ.items() if name not in dropped}
        environment.update(TERM="xterm-256color", LANG="C.UTF-8", XDG_STATE_HOME=str(state))

        def prepare():
            os.setsid()
            if owns_terminal:
                fcntl.ioctl(0, termios.TIOCSCTTY, 0)
            # Background jobs and nohup ignore these, and the program would inherit that.
            for number in (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT):
                signal.signal(number, signal.SIG_DFL)
            for number in ignored:
                signal.signal(number, signal.SIG_IGN)

        self.started = time.monotonic()
        self.child = subprocess.Popen(
            command,
            stdin=self.slave,
            stdout=self.slave,
            stderr=self.slave,
            preexec_fn=prepare,
            env=environment | variables,
        )
        self.pid = self.child.pid

    def __enter__(self):
        return self

    def __exit__(self, *_):
        if self.is_running():
            os.killpg(self.pid, signal.SIGKILL)
            self.child.wait()
        self.hang_up()

    def hang_up(self):
        for descriptor in (self.master, self.slave):
            if descriptor is not None:
                os.close(descriptor)
        self.master = self.slave = None

    def is_running(self):
        return self.child.poll() is None

    def modes(self):
        return termios.tcgetattr(self.slave)

    def resize(self, columns, rows):
        fcntl.ioctl(self.master, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))

    def read(self, quiet=0.15, limit=10.0, size=65536, once=False):
        """Returns new output after `quiet` seconds of silence, or after `limit` seconds in all."""
        start, deadline = len(self.output), time.monotonic() + limit
        while time.monotonic() < deadline:
            if not select.select([self.master], [], [], quiet)[0]:
                break
            try:
                chunk = os.read(self.master, size)
            except OSError:
                break
            # Answer the device attributes query like most terminals: as a VT220.
            if b"\x1b[c" in chunk:
                self.send("\x1b[?62;22c")
            self.output += chunk
            if once:
                break
        return self.output[start:]

    def until(self, text):
        """Reads until some bytes appear. Use it while the simulation plays and output never stops."""
        while text not in self.output:
            assert self.read(quiet=20, once=True), f"{text!r} never appeared"

    def until_drawn(self):
        """Reads until the first frame has arrived and the output has stopped."""
        wait_for(
            lambda: self.read() == b"" and len(self.output) > 400,
            lambda: f"nothing was drawn: {self.output!r}",
        )

    def send(self, text):
        os.write(self.master, text.encode())

    def cpu_share(self, action):
        """The share of one core that the process uses while `action` runs."""
        before, start = cpu_seconds(self.pid), time.monotonic()
        action()
        return (cpu_seconds(self.pid) - before) / (time.monotonic() - start)

    def wait(self, seconds=5.0):
        """The exit code, or the negated number of the signal that ended the process."""
        deadline = time.monotonic() + seconds
        while self.is_running():
            self.read(quiet=0.02, limit=0.1)
            assert time.monotonic() <= deadline, "the program does not exit"
        self.read(quiet=0.05)
        return self.child.returncode

    def assert_restored(self, offset):
        """The output after `offset` restores the terminal, and its modes are the initial ones."""
        rest = self.output[offset:]
        assert LEAVE_ALTERNATE_SCREEN in rest
        assert b"\x1b[?25h" in rest, "the cursor is still hidden"
        assert b"\x1b[?1000l" in rest, "mouse reporting is still on"
        assert ENTER_ALTERNATE_SCREEN not in rest[rest.rindex(LEAVE_ALTERNATE_SCREEN) :]
        assert self.modes() == self.initial_modes


def run_example(line, folder, **variables):
    """Runs a command line from a manual in bash, and quits any screen, pager or prompt that it opens.

    Long searches are cut short. Returns the exit code (None after a timeout) and the last output.
    """
    line = re.sub(r"--seeds 1\.\.\d+", "--seeds 1..3", line)
    line = re.sub(r"--(seconds|runs) \d+", r"--\1 2", line)
    command = ["bash", "-c", f"cd {quoted(folder)}; {line}"]
    variables.update(MANWIDTH="80", PAGER="cat", LESS="-FX")
    with PtyProcess(command, folder / "state", **variables) as process:
        for _ in range(600):
            is_waiting = not process.read(quiet=0.25, limit=0.5) and process.output
            if not process.is_running():
                break
            if ENTER_ALTERNATE_SCREEN in process.output or process.output.endswith(b":\x1b[K"):
                process.send("q")
            elif is_waiting:
                process.send("q\n")
        process.read(quiet=0.05)
        return process.child.poll(), process.output[-400:].decode(errors="replace")


class Browser:
    """One tab of a private headless Chromium, driven over the DevTools protocol."""

    FLAGS = (
        "--headless=new --no-sandbox --disable-gpu --no-first-run --disable-background-networking"
        " --disable-component-update --disable-sync --disable-default-apps --disable-dev-shm-usage"
        " --remote-debugging-port=0 --remote-allow-origins=*"
        # All frames share one process, so that one connection can query them.
        " --disable-features=IsolateSandboxedIframes --disable-site-isolation-trials"
    )
    KEY_CODES = {
        "Enter": 13,
        "Escape": 27,
        "PageUp": 33,
        "PageDown": 34,
        "End": 35,
        "Home": 36,
        "ArrowLeft": 37,
        "ArrowUp": 38,
        "ArrowRight": 39,
        "ArrowDown": 40,
    }

    def __init__(self):
        require("chromium")
        try:
            import websocket
        except ImportError:
            unavailable("install the package python3-websocket, or websocket-client from PyPI")
        self.profile = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.process = subprocess.Popen(
            [
                "chromium",
                *self.FLAGS.split(),
                f"--user-data-dir={self.profile.name}",
                "about:blank",
            ],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
            text=True,
        )
        matches = (re.search(r"DevTools listening on (ws://\S+)", s) for s in self.process.stderr)
        address = next(filter(None, matches), None)
        assert address, "Chromium does not start"
        self.socket = websocket.create_connection(address[1], timeout=60)
        self.last_id, self.session = 0, None
        self.requests, self.errors = [], []
        target = self.call("Target.createTarget", url="about:blank")["targetId"]
        attached = self.call("Target.attachToTarget", targetId=target, flatten=True)
        self.session = attached["sessionId"]
        for domain in ("Page", "Network", "Runtime", "Log", "Accessibility"):
            self.call(f"{domain}.enable")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.close()
        self.process.terminate()
        self.process.wait(timeout=30)
        self.process.stderr.close()
        self.profile.cleanup()

    def call(self, method, **parameters):
        self.last_id += 1
        request = {"id": self.last_id, "method": method, "params": parameters}
        if self.session:
            request["sessionId"] = self.session
        self.socket.send(json.dumps(request))
        while True:
            message = json.loads(self.socket.recv())
            self._record(message.get("method"), message.get("params", {}))
            if message.get("id") == self.last_id:
                assert "error" not in message, f"{method}: {message['error']}"
                return message["result"]

    def _record(self, event, parameters):
        if event == "Network.requestWillBeSent":
            self.requests.append(parameters["request"]["url"])
        elif event == "Runtime.exceptionThrown":
            self.errors.append(json.dumps(parameters["exceptionDetails"]))
        elif event == "Log.entryAdded" and parameters["entry"]["level"] == "error":
            self.errors.append(parameters["entry"]["text"])

    def assert_clean(self, folder, *addresses):
        """Since the last call, pages have logged no error and loaded nothing from elsewhere."""
        self.run("0")  # Collects the events that are still queued.
        requests, errors, self.requests, self.errors = self.requests, self.errors, [], []
        local = (f"file://{folder}/", "data:", "about:", *addresses)
        assert [url for url in requests if not url.startswith(local)] == []
        assert errors == []

    def resize(self, width, height):
        self.call(
            "Emulation.setDeviceMetricsOverride",
            width=width,
            height=height,
            deviceScaleFactor=1,
            mobile=False,
        )

    def emulate(self, features):
        """Sets CSS media features, such as prefers-color-scheme, and resets all others."""
        features = [{"name": name, "value": value} for name, value in features.items()]
        self.call("Emulation.setEmulatedMedia", features=features)

    def open(self, url):
        # A URL that differs only in its fragment would not reload the page.
        self.call("Page.navigate", url="about:blank")
        self.call("Page.navigate", url=url)
        self.until("document.readyState === 'complete'")

    def run(self, script, context=None):
        frame = {"contextId": context} if context else {}
        result = self.call(
            "Runtime.evaluate", expression=script, returnByValue=True, awaitPromise=True, **frame
        )
        assert "exceptionDetails" not in result, f"{script}: {result['exceptionDetails']}"
        return result["result"].get("value")

    def text(self, selector):
        return self.run(f"document.querySelector({json.dumps(selector)}).textContent")

    def until(self, script, context=None, seconds=10):
        __tracebackhide__ = True
        for _ in range(seconds * 20):
            if self.run(f"Boolean({script})", context):
                return
            time.sleep(0.05)
        raise AssertionError(f"this never became true: {script}")

    def press(self, *keys):
        """Presses keys, each of which is a character or a name in KEY_CODES."""
        for name in keys:
            key = {"key": name, "windowsVirtualKeyCode": self.KEY_CODES.get(name) or ord(name)}
            if text := name if len(name) == 1 else {"Enter": "\r"}.get(name):
                self.call("Input.dispatchKeyEvent", type="keyDown", text=text, **key)
            else:
                self.call("Input.dispatchKeyEvent", type="rawKeyDown", **key)
            self.call("Input.dispatchKeyEvent", type="keyUp", **key)

    def click(self, selector, across=0.5):
        """Clicks an element at a fraction of its width, once it has stopped moving."""
        previous, box = None, self.bounds(selector)
        while box != previous:
            self.run("new Promise((f) => requestAnimationFrame(() => requestAnimationFrame(f)))")
            previous, box = box, self.bounds(selector)
        x, y = box["left"] + box["width"] * across, box["top"] + box["height"] / 2
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def bounds(self, selector):
        element = f"document.querySelector({json.dumps(selector)})"
        return self.run(f"{element}.getBoundingClientRect().toJSON()")
