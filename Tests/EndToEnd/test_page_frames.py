"""Seeded random keys give the same frames in the browser engine and in the program."""

import random

import pytest
from page_engine import Cell, Engine, rows_of_capture, text_of
from support import Pane, quoted, wait_for, write

pytestmark = pytest.mark.screen

# The keys that a page has instead of those that browsers reserve.
CONFIG = """[keys]
visited-forward = "gr"
present = "gp"
half-page-up = ["gu", "ctrl-u"]
half-page-down = ["gd", "ctrl-d"]
"""
SEQUENCES = {
    "enter": "13u",
    "esc": "27u",
    "tab": "9u",
    "space": "32u",
    "backspace": "127u",
    "up": "A",
    "down": "B",
    "right": "C",
    "left": "D",
    "pgup": "5~",
    "pgdn": "6~",
}
# Left out are the keys that a page answers differently: t, y, M, U, # and @.
KEYS = [*"sssssScccC.,doO[]m'uvB=-;*pPxXD+ae^fFi|HEVATJ12345rrRzZ0IwwwW/&nKGL"]
KEYS += [*SEQUENCES, *["enter", "esc", "esc", "esc"] * 2]
LINES = ["run 400ms", "run 2s", "propose leader put x 1", "crash leader", "compare", "say Look"]
INPUTS = 120
# What to open, the size, and the program's arguments for the same screen.
STARTS = [
    ("new", "", (100, 30), []),
    ("new", "", (150, 44), ["--picture", "ring"]),
    ("lesson", "an-election", (60, 28), ["an-election"]),
    ("lesson", "figure-8", (120, 36), ["figure-8"]),
]

Input = tuple[str | int, ...]
Frame = list[list[Cell]]


def random_input(chance: random.Random, size: tuple[int, int]) -> Input:
    kind = chance.random()
    if kind < 0.08:
        return ("text", f":{chance.choice(LINES)}\n")
    if kind < 0.16:
        button = chance.choice(["click", "click", "rightClick", "wheelDown"])
        # The last row has the hint that quits.
        return ("mouse", button, chance.randrange(size[0]), chance.randrange(size[1] - 1))
    return ("key", chance.choice(KEYS))


def bytes_of(request: Input) -> str:
    """Each key is an escape sequence, so that keys that arrive together are not taken for a paste."""
    match request:
        case ("mouse", button, x, y):
            code = {"click": 0, "rightClick": 2, "wheelDown": 65}[button]
            return f"\x1b[<{code};{x + 1};{y + 1}M"
        case ("text", text):
            return "".join(f"\x1b[{ord(sign)}u" for sign in text.replace("\n", "\r"))
        case (_, name):
            return "\x1b[" + (SEQUENCES.get(name) or f"{ord(name)}u")


def random_session(engine: Engine, start: tuple, seed: int) -> list[tuple[Input, Frame]]:
    """Leaves out inputs that start playback, since that depends on real time."""
    kind, name, size, _ = start
    chance = random.Random(seed)
    session: list[tuple[Input, Frame]] = []
    engine.open(kind, name, size=size)
    while len(session) < INPUTS:
        request = random_input(chance, size)
        engine.send(*request)
        if not engine.state["isPlaying"] and not engine.state["hasQuit"]:
            session.append((request, engine.rows()))
            continue
        engine.open(kind, name, size=size)
        for earlier, _ in session:
            engine.send(*earlier)
    return session


def difference(expected: Frame, actual: Frame) -> str:
    cells = [
        f"at {x},{y} the engine has {ours} and the program {theirs}"
        for y, rows in enumerate(zip(expected, actual, strict=False))
        for x, (ours, theirs) in enumerate(zip(*rows, strict=False))
        if ours != theirs
    ]
    return "\n".join([*cells[:5], text_of(expected), text_of(actual)])


def await_frame(pane: Pane, expected: Frame, after: str) -> None:
    def shown() -> Frame:
        return rows_of_capture(pane.tmux("capture-pane", "-p", "-e", "-N"))

    wait_for(lambda: shown() == expected, lambda: f"{after}:\n{difference(expected, shown())}")


@pytest.mark.parametrize(
    "seed", [pytest.param(n, marks=pytest.mark.long if n >= len(STARTS) else ()) for n in range(24)]
)
def test_random_keys_give_the_same_frames(program, page_engine, folder, seed):
    start = STARTS[seed % len(STARTS)]
    kind, name, size, arguments = start
    with Engine() as engine:
        engine.open(kind, name, size=size)
        first = engine.rows()
        session = random_session(engine, start, seed)
        engine.download()
    assert len({text_of(frame) for _, frame in session}) > INPUTS / 3
    assert len({cell.foreground for _, frame in session for row in frame for cell in row}) > 5

    config = write(folder / "config.toml", CONFIG)
    options = ["--config", config, "--color", "truecolor", "--theme", "default-dark"]
    with Pane(*size, folder) as pane:
        pane.replace_shell(
            quoted("env", "LANG=C.UTF-8", f"XDG_STATE_HOME={folder}", program, *options, *arguments)
        )
        await_frame(pane, first, "at the start")
        for number, (request, frame) in enumerate(session):
            pane.tmux("send-keys", "-H", *(f"{byte:x}" for byte in bytes_of(request).encode()))
            await_frame(pane, frame, f"after input {number}, {request}")

    for number, text in engine.recordings.items():
        program.output("verify", write(folder / f"{number}.raft", text))
