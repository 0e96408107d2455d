"""An output replaces an export that nobody has changed, and moves any other file aside."""

import os
import struct
import subprocess
import zlib
from pathlib import Path

import pytest
from support import Program, Result, require, write

SCRIPT = 'raftarium 1\ncluster nodes=3 seed=7\nrun until leader\nsay "{}"\n'
LOG = "S1 becomes leader in term 2\nS2 becomes leader in term 2\n"
HOME_PAGE = '<!doctype html>\n<html lang="en">\n<head>\n<title>Mine</title>\n'
DRAWING = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9">\n <title>Mine</title>\n</svg>\n'

# For each option, a file of the user's that resembles its output.
TEXTS = {
    "html": ("index.html", HOME_PAGE),
    "svg": ("drawing.svg", DRAWING),
    "film": ("drawing.svg", DRAWING),
    "cast": ("demo.cast", '{"version":2,"width":80,"height":24,"timestamp":1}\n[0.1,"o","$"]\n'),
    "vtt": ("talk.vtt", "WEBVTT\n\n1\n00:00:00.000 --> 00:00:02.000\nHello\n"),
    "text": ("notes.txt", "title: My notes\nThe export ended with:\nend: step 3, 0.2s\n"),
    "ndjson": ("data.ndjson", '{"kind":"order","time_ms":3}\n'),
    "frame": ("tree.txt", ".\n├── a\n└── b\n"),
}
IMAGES = {"a.png": "png", "a.gif": "film", "a.mp4": "film"}


def export(program: Program, option: str, file: Path, caption: str = "One.") -> Result:
    arguments = [f"--{option}", file]
    if option in ("svg", "png", "film", "cast", "frame"):
        arguments += ["--size", "60x20"]
    if option in ("film", "cast"):
        arguments += ["--fps", 1]
    result = program.run("export", "-", *arguments, input=SCRIPT.format(caption))
    assert result.code == 0, result
    return result


def names(folder: Path) -> list[str]:
    return sorted(file.name for file in folder.iterdir())


def assert_moved_once(program: Program, option: str, file: Path) -> None:
    own, backup = file.read_bytes(), Path(f"{file}.bak")
    assert str(backup) in export(program, option, file).stderr
    first = file.read_bytes()
    assert ".bak" not in export(program, option, file, "Another caption.").stderr
    assert names(file.parent) == [file.name, backup.name]
    assert backup.read_bytes() == own
    assert file.read_bytes() not in (own, first)


def assert_edit_is_kept(program: Program, option: str, file: Path) -> None:
    edited = file.read_bytes() + b"Mine\n"
    export(program, option, write(file, edited))
    assert Path(f"{file}.bak2").read_bytes() == edited


@pytest.mark.parametrize("option", TEXTS)
def test_only_an_unedited_export_is_replaced(program: Program, folder: Path, option: str) -> None:
    name, text = TEXTS[option]
    assert_moved_once(program, option, write(folder / name, text))
    assert_edit_is_kept(program, option, folder / name)


@pytest.mark.parametrize("name", IMAGES)
def test_the_same_holds_for_images(program: Program, folder: Path, name: str) -> None:
    require("rsvg-convert", "ffmpeg")
    quiet = ["ffmpeg", "-v", "error", "-xerror"]
    subprocess.run([*quiet, "-f", "lavfi", "-i", "color", "-frames", "1", folder / name], check=True)
    assert_moved_once(program, IMAGES[name], folder / name)
    subprocess.run([*quiet, "-i", folder / name, "-f", "null", "-"], check=True)
    assert_edit_is_kept(program, IMAGES[name], folder / name)


def test_a_note_in_a_png_is_an_edit(program: Program, folder: Path) -> None:
    require("rsvg-convert")
    file = folder / "a.png"
    export(program, "png", file)
    chunk = b"tEXtAuthor\0Me"
    note = struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
    png, end = file.read_bytes()[:-12], file.read_bytes()[-12:]
    export(program, "png", write(file, png + note + end))
    assert note in (folder / "a.png.bak").read_bytes()


def test_cutting_off_the_end_is_an_edit(program: Program, folder: Path) -> None:
    file = folder / "a.txt"
    export(program, "text", file)
    start = "".join(file.read_text().splitlines(keepends=True)[:-2])
    export(program, "text", write(file, start))
    assert (folder / "a.txt.bak").read_text() == start


def test_a_page_carries_its_digest_through_a_rename_and_git(program: Program, folder: Path) -> None:
    page = export(program, "html", Path("-")).stdout
    export(program, "html", write(folder / "a.html", page.replace("\n", "\r\n")), "Two.")
    assert names(folder) == ["a.html"]


def test_a_file_without_a_digest_is_replaced_only_by_itself(program: Program, folder: Path) -> None:
    subtitles = export(program, "vtt", Path("-")).stdout
    export(program, "vtt", write(folder / "same.vtt", subtitles))
    export(program, "vtt", write(folder / "other.vtt", subtitles), "Two.")
    assert names(folder) == ["other.vtt", "other.vtt.bak", "same.vtt"]


@pytest.mark.parametrize("is_incident", [False, True])
def test_explain_moves_a_home_page_aside(program: Program, folder: Path, is_incident: bool) -> None:
    incidents = Path(__file__).parents[1] / "IncidentsTests/Logs"
    outage = min(path for path in incidents.iterdir() if path.is_dir())
    logs = sorted(outage.glob("*.log*")) if is_incident else ["-"]
    page = write(folder / "index.html", HOME_PAGE)
    for _ in range(2):
        program.output("explain", *logs, "--html", page, input=LOG)
    assert names(folder) == ["index.html", "index.html.bak"]
    assert (folder / "index.html.bak").read_text() == HOME_PAGE
    edited = page.read_text().replace("</title>", " on Monday</title>")
    program.output("explain", *logs, "--html", write(page, edited), input=LOG)
    assert (folder / "index.html.bak2").read_text() == edited


def test_a_backup_takes_a_free_name(program: Program, folder: Path) -> None:
    page = write(folder / "a.html", HOME_PAGE)
    write(folder / "a.html.bak", "older")
    (folder / "a.html.bak2").symlink_to("nowhere")
    export(program, "html", page)
    assert (folder / "a.html.bak").read_text() == "older"
    assert (folder / "a.html.bak3").read_text() == HOME_PAGE


def test_links_keep_their_meaning(program: Program, folder: Path) -> None:
    page = write(folder / "a.html", HOME_PAGE)
    os.link(page, folder / "twin.html")
    (folder / "link.html").symlink_to("a.html")
    export(program, "html", folder / "link.html")
    assert (folder / "link.html").is_symlink() and "One." in page.read_text()
    assert (folder / "a.html.bak").read_text() == (folder / "twin.html").read_text() == HOME_PAGE


def test_an_empty_file_a_pipe_and_a_device_are_just_written(program: Program, folder: Path) -> None:
    os.mkfifo(folder / "pipe")
    with subprocess.Popen(["cat", folder / "pipe"], stdout=subprocess.PIPE) as reader:
        export(program, "text", folder / "pipe")
        assert b"caption: One." in reader.stdout.read()
    export(program, "text", write(folder / "empty", ""))
    assert ".bak" not in export(program, "text", Path(os.devnull)).stderr
    assert names(folder) == ["empty", "pipe"]


def test_a_failed_export_moves_nothing(program: Program, folder: Path) -> None:
    page = write(folder / "a.html", HOME_PAGE)
    assert program.run("export", "split-vote", "--html", page, "--from", "nowhere").code == 2
    limited = ["sh", "-c", 'trap "" XFSZ; ulimit -f 8; exec "$@"', "sh", program]
    full = subprocess.run([*limited, "export", "split-vote", "--html", page], capture_output=True)
    assert full.returncode == 2
    assert names(folder) == ["a.html"] and page.read_text() == HOME_PAGE


def test_a_new_cluster_does_not_empty_a_resumed_script(program: Program, folder: Path) -> None:
    text = "raftarium 1\n# Notes for Monday\ncluster nodes=3\n"
    script = write(folder / "own.raft", text)
    program.output("resume", script, "--linear", input=":cluster nodes=5\n")
    assert script.read_text().startswith(text)


def test_fmt_keeps_a_last_line_that_it_leaves_out(program: Program, folder: Path) -> None:
    text = "raftarium 1\n# recorded by raftarium 0.4\ncluster   nodes=3\n@0 crash n1"
    program.output("fmt", "--write", write(folder / "a.raft", text))
    assert (folder / "a.raft.bak").read_text() == text
