"""Every export format is reproducible and well-formed, and asciinema plays the cast correctly."""

import json
import re
import time
import xml.dom.minidom
from pathlib import Path

import pytest
from export_sample import MARKS, SCRIPT
from support import Pane, Program, PtyProcess, require, wait_for, write

FORMATS = ["cast", "vtt", "svg", "html", "text", "ndjson", "frame"]


@pytest.fixture(scope="module")
def script(module_folder):
    return write(module_folder / "lesson.raft", SCRIPT)


@pytest.fixture(scope="module")
def exports(program, script, module_folder):
    """Every format, from a single run of the program."""
    files = {kind: module_folder / f"all.{kind}" for kind in FORMATS}
    program.output("export", script, *(w for kind in files for w in (f"--{kind}", files[kind])))
    return {kind: file.read_bytes().decode() for kind, file in files.items()}


@pytest.mark.parametrize("kind", FORMATS)
def test_export_is_reproducible(program, script, exports, kind):
    assert program.output("export", script, f"--{kind}", "-") == exports[kind]


@pytest.mark.parametrize("kind", FORMATS)
def test_export_has_no_control_characters(exports, kind):
    assert {character for character in exports[kind] if not character.isprintable()} <= {"\n"}


@pytest.mark.parametrize(
    "options", ["", "--ladder --from election --to healed"], ids=["screen", "ladder"]
)
def test_svg_is_well_formed(program, script, options):
    xml.dom.minidom.parseString(program.output("export", script, "--svg", "-", *options.split()))


@pytest.mark.parametrize(
    ("option", "name"), [("--svg", "a.PNG"), ("--film", "a.webm"), ("--cast", "a.gif")]
)
def test_another_formats_name_is_refused(program, script, folder, option, name):
    result = program.run("export", script, option, folder / name)
    assert result.code == 2 and f"{option} cannot write" in result.stderr
    assert not (folder / name).exists()


@pytest.mark.parametrize(
    ("outputs", "option"),
    [
        ("--site site", "--size 80x24"),
        ("--site site", "--fps 5"),
        ("--site site", "--picture ring"),
        ("--site site", "--hall"),
        ("--html a.html", "--ascii"),
        ("--text a.txt --vtt a.vtt", "--theme mono"),
        ("--film a.svg", "--color 16"),
        ("--frame a.txt", "--picture ring"),
        ("--markdown a.md", "--no-captions"),
        ("--svg a.svg", "--detail story"),
        ("--svg a.svg", "--idle-limit 2s"),
        ("--svg a.svg --ladder", "--size 80x24"),
        ("--recording a.raft", "--speed 2x"),
    ],
)
def test_an_option_that_no_output_uses_is_refused(
    program: Program, folder: Path, monkeypatch: pytest.MonkeyPatch, outputs: str, option: str
) -> None:
    monkeypatch.chdir(folder)
    result = program.run("export", "split-vote", *outputs.split(), *option.split())
    assert result.code == 2 and option.split()[0] in result.stderr.splitlines()[0]
    assert not list(folder.iterdir())


def test_one_output_that_uses_an_option_is_enough(program: Program, folder: Path) -> None:
    outputs = ("--frame", "-", "--ladder", "--svg", folder / "a.svg")
    frame = program.output("export", "split-vote", *outputs, "--size", "60x20")
    assert len(frame.splitlines()) == 20


def test_ndjson_is_well_formed(exports):
    assert [json.loads(line) for line in exports["ndjson"].splitlines()]


def test_subtitles_have_their_header(exports):
    assert exports["vtt"].startswith("WEBVTT ")


def test_cast_has_the_marks_and_only_basic_escape_sequences(exports):
    _, *events = map(json.loads, exports["cast"].splitlines())
    assert [data for _, kind, data in events if kind == "m"] == MARKS
    for output in (data for _, kind, data in events if kind == "o"):
        assert re.sub(r"\x1b\[(0(;\d+)*m|\d+;\d+H|2J)", "", output).isprintable()


@pytest.mark.parametrize("command", ["cat", "play -s 5000 -i 0.001"])
def test_asciinema_ends_on_the_last_frame(program, script, exports, folder, command):
    require("asciinema")
    cast, done = folder / "lesson.cast", folder / "done"
    # With 16 colors a cast has brackets instead of pale backgrounds, like a text frame.
    program.output("export", script, "--cast", cast, "--color", 16)
    with Pane(120, 40, folder) as pane:
        pane.replace_shell(f"env LANG=C.UTF-8 asciinema {command} {cast}; touch {done}; sleep 60")
        wait_for(done.exists, "asciinema does not finish", seconds=60)
        time.sleep(0.3)
        assert pane.screen() == exports["frame"].rstrip("\n")


def test_a_long_export_is_refused_with_advice_and_without_progress_in_a_pipe(program, folder):
    script = write(folder / "long.raft", "raftarium 1\ncluster nodes=5\nstep 1000000\n")
    outputs = ["--frame", folder / "frame", "--svg", folder / "ladder.svg"]
    result = program.run("export", script, *outputs, "--ladder", "--detail", "phases")
    assert result.code == 2
    assert re.fullmatch(r"[^\r\x1b\n]*500000 steps.*--from and --to.*\n", result.stderr)
    assert not (folder / "frame").exists()


def test_a_slow_export_shows_progress_on_a_terminal(program, folder):
    script = write(folder / "long.raft", "raftarium 1\ncluster nodes=5\nstep 3900000\n")
    with PtyProcess([program, "export", script, "--frame", folder / "frame"], folder) as process:
        process.until(b": working for ")
