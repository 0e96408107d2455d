"""Key sequences as real terminals send them, and the palette that the program must leave alone."""

import pytest
from support import GREETING, PtyProcess


@pytest.mark.parametrize(
    ("keys", "command"),
    [
        pytest.param(["\x1bq", "\x1bx"], None, id="alt-q and alt-x are not q and x"),
        pytest.param([":", ":crash n2\r"], "crash n2", id="an extra colon"),
        pytest.param(["\x1b[200~crash n2\rheal\x1b[201~", "\r"], "crash n2", id="a paste is text"),
        pytest.param([":abc", "\x1b[27u", ":crash n2\r"], "crash n2", id="kitty's escape key"),
        pytest.param([":crash 2", "\x1bb", "n", "\r"], "crash n2", id="alt-b moves back a word"),
    ],
)
def test_keys_record_the_intended_command(program, folder, keys, command):
    file = folder / "keys.raft"
    with PtyProcess([program, "--seed", "3", "--record", file], folder) as process:
        process.until(GREETING)
        for key in keys:
            process.send(key)
            process.read(quiet=0.3)
        process.send("\x03")
        process.wait(20)
    lines = file.read_text().splitlines()[3:] if file.exists() else []
    commands = [line for line in lines if " check " not in line]
    if command:
        assert commands and command in commands[0]
    else:
        assert commands == []


@pytest.mark.parametrize(
    ("term", "reset_sequence"), [("xterm-256color", b"\x1b]104"), ("linux", b"\x1b]R")]
)
def test_palette_is_not_reset(program, folder, term, reset_sequence):
    with PtyProcess([program, "--seed", "3"], folder, TERM=term, COLORTERM="") as process:
        process.until(b"n1")
        process.send("q")
        assert process.wait(30) == 0
        assert reset_sequence not in process.output
