"""PNG, GIF and MP4 exports, made and read back by the real rsvg-convert and ffmpeg."""

import json
import os
import re
import shutil
import signal
import struct
import subprocess
from pathlib import Path

import pytest
from support import Program, PtyProcess, Result, require, wait_for, write

ELECTION = """raftarium 1
cluster nodes=3 seed=7
run until n2.role == candidate
say "发起选举"
run until leader
say "得到多数票"
"""
SMALL = ("--size", "60x20")
SMALL_FILM = (*SMALL, "--fps", "2")


@pytest.fixture(autouse=True)
def tools() -> None:
    require("rsvg-convert", "ffmpeg", "ffprobe")


def export(
    program: Program, *arguments: object, script: str = ELECTION, **variables: object
) -> Result:
    return program.run("export", "-", *arguments, input=script, **variables)


def probe(file: Path) -> dict:
    entries = "stream=codec_name,pix_fmt,width,height:format=duration:packet=pts_time"
    command = ["ffprobe", "-v", "error", "-of", "json", "-show_entries", entries, file]
    return json.loads(subprocess.check_output(command))


def pixels(file: Path, layout: str = "gray") -> bytes:
    """The first frame. A chunk with a wrong checksum is an error."""
    command = ["ffmpeg", "-v", "error", "-err_detect", "crccheck+explode", "-i", file]
    return subprocess.check_output(
        [*command, "-frames:v", "1", "-f", "rawvideo", "-pix_fmt", layout, "-"]
    )


def path_with(folder: Path, *real: str, **scripts: str) -> Path:
    """A folder for PATH, with some installed programs and some stand-ins."""
    tools = folder / "bin"
    tools.mkdir()
    for name in (*real, "rm", "sleep"):
        (tools / name).symlink_to(shutil.which(name))
    for name, body in scripts.items():
        write(tools / name.replace("_", "-"), f"#!/bin/sh\n{body}\n").chmod(0o755)
    return tools


@pytest.mark.parametrize("options", [SMALL, ("--ladder",)], ids=["screen", "ladder"])
def test_a_png_is_the_svg_at_twice_the_size(
    program: Program, folder: Path, options: tuple[str, ...]
) -> None:
    png = write(folder / "-a $(b); c.png", b"\x89PNG\r\n\x1a\nan earlier export")
    svg = export(program, "--png", png, "--svg", "-", *options).stdout
    width, height = map(int, re.search(r'width="(\d+)" height="(\d+)"', svg).groups())
    assert struct.unpack(">II", png.read_bytes()[16:24]) == (2 * width, 2 * height)
    assert "得到多数票" in svg


def test_a_ladder_starts_at_the_first_caption(program: Program) -> None:
    ladder = ("--ladder", "--svg", "-")
    assert "times out" not in export(program, *ladder).stdout
    whole = export(program, *ladder, "--from", "@0", "--no-captions").stdout
    assert "times out" in whole and "发起选举" not in whole


def test_chinese_text_fills_its_cells(program: Program, folder: Path) -> None:
    png = folder / "a.png"
    script = f'raftarium 1\ncluster nodes=3\nsay "{"国" * 20}n2"\n'
    assert export(program, "--png", png, *SMALL, script=script).stderr == ""
    width, gray = probe(png)["streams"][0]["width"], pixels(png)
    # The margin is 36 pixels, a cell is 18 by 39, and the caption starts in the fourth column.
    columns = range(36 + 3 * 18, 36 + 45 * 18)
    ink = "".join(" #"[any(gray[y * width + x] > 128 for y in range(36, 75))] for x in columns)
    assert " " * 12 not in ink


@pytest.mark.parametrize("suffix", ["gif", "MP4"])
def test_a_film_has_the_timing_of_its_cast(program: Program, folder: Path, suffix: str) -> None:
    film = folder / f"a.{suffix}"
    cast = export(program, "--film", film, "--cast", "-", *SMALL_FILM).stdout
    *times, end = [json.loads(line)[0] for line in cast.splitlines()[1:]]
    found = probe(film)
    [stream] = found["streams"]
    assert len(times) > 5 and float(found["format"]["duration"]) == pytest.approx(end, abs=0.05)
    if suffix == "gif":
        starts = [float(packet["pts_time"]) for packet in found["packets"]]
        assert starts == pytest.approx(times, abs=0.02)
        assert pixels(film, "rgba")[3] == 255 and film.stat().st_size < 200_000
    else:
        assert (stream["codec_name"], stream["pix_fmt"]) == ("h264", "yuv420p")


@pytest.mark.parametrize(
    ("option", "installed", "packages"),
    [
        ("--png a.png", "ffmpeg", "librsvg2-bin"),
        ("--figures png --markdown a.md", "ffmpeg", "librsvg2-bin"),
        ("--film a.gif", "rsvg-convert", "ffmpeg"),
        ("--film a.mp4", "sh", "librsvg2-bin ffmpeg"),
    ],
)
def test_a_missing_program_is_named_before_anything_is_written(
    program: Program, folder: Path, option: str, installed: str, packages: str
) -> None:
    *words, name = option.split()
    outputs = ["--vtt", folder / "a.vtt", *words, folder / name]
    result = export(program, *outputs, PATH=path_with(folder, installed))
    assert result.code == 2 and result.stderr.endswith(f"apt install {packages}\n")
    assert os.listdir(folder) == ["bin"]


def test_a_failure_keeps_the_old_file(program: Program, folder: Path) -> None:
    film = write(folder / "a.gif", "GIF89a, the old film")
    path = path_with(folder, rsvg_convert="exit 0", ffmpeg="echo no encoder >&2; exit 1")
    result = export(program, "--film", film, *SMALL_FILM, PATH=path, TMPDIR=folder)
    assert result.code == 2 and "ffmpeg failed: no encoder" in result.stderr
    assert film.read_text().endswith("old film") and sorted(os.listdir(folder)) == ["a.gif", "bin"]


def test_a_film_shows_progress_and_an_interruption_leaves_nothing(
    program: Program, folder: Path
) -> None:
    script, work = write(folder / "a.raft", ELECTION), folder / "work"
    work.mkdir()
    # The first calls only list the encoders and the decoders.
    ffmpeg = 'case "$*" in *coders*) echo " V..... libx264 H.264" ;; *) sleep 60 ;; esac'
    path = path_with(folder, rsvg_convert="exit 0", ffmpeg=ffmpeg)
    command = [program, "export", script, "--film", work / "a.mp4", *SMALL_FILM]
    with PtyProcess(command, folder, PATH=str(path), TMPDIR=str(work)) as process:
        process.until(b"% done")
        process.send("\x03")
        assert process.wait() == -signal.SIGINT
        wait_for(lambda: not os.listdir(work), "files are left")


def test_a_missing_font_gets_a_warning(program: Program, folder: Path) -> None:
    path = path_with(folder, "rsvg-convert", fc_list="exit 0")
    result = export(program, "--png", folder / "a.png", *SMALL, PATH=path)
    assert result.code == 0 and "no installed font has characters such as" in result.stderr


@pytest.mark.parametrize("name", ["notes.md", "other.raft"])
def test_an_image_replaces_no_text(program: Program, folder: Path, name: str) -> None:
    file = write(folder / name, "Mine\n")
    assert export(program, "--png", file).code == 2 and file.read_text() == "Mine\n"


def test_a_folder_remembers_that_its_figures_are_png(program: Program, folder: Path) -> None:
    article, figures = write(folder / "报告.md", "# 报告\n"), folder / "报告-figures"
    text = "# 报告\n" + export(program, "--markdown", article, "--figures", "png").stdout
    first, second = (figures / f"page-0{number}.png" for number in (1, 2))
    before = first.read_bytes(), pixels(second)
    revised = ELECTION.replace("run until leader", 'step\nsay "新的"\ncrash n1\nrun until leader')
    result = export(program, "--markdown", write(article, text), script=revised)
    assert re.findall(r"page-\d+\.\w+", result.stdout) == ["page-03.png"]
    assert "1 figure changed" in result.stderr and article.read_text() == text
    assert first.read_bytes() == before[0] and pixels(second) != before[1]


def test_an_edited_png_is_kept(program: Program, folder: Path) -> None:
    article, figure = folder / "a.md", folder / "a-figures/page-01.png"
    export(program, "--markdown", article, "--figures", "png")
    write(article, article.read_text().replace("发起选举", "Mine"))
    edited = bytearray(figure.read_bytes())
    edited[edited.index(b"IDAT") + 50] ^= 1
    figure.write_bytes(edited)
    assert "not refreshed: page-01.png" in export(program, "--markdown", article).stderr
    assert figure.read_bytes() == edited


@pytest.mark.parametrize("is_edited", [False, True])
def test_an_article_changes_its_format(program: Program, folder: Path, is_edited: bool) -> None:
    article = folder / "a.md"
    export(program, "--markdown", article)
    if is_edited:
        write(article, article.read_text().replace("发起选举", "Mine"))
    result = export(program, "--markdown", article, "--figures", "png")
    assert ("change their links to .png" in result.stderr) == is_edited and result.stdout == ""
    assert len(list(folder.glob("a-figures/*.svg"))) == (2 if is_edited else 0)
    write(article, article.read_text().replace(".svg", ".png"))
    again = export(program, "--markdown", article)
    assert "page-" not in again.stdout + again.stderr
    assert sorted(path.stem for path in folder.glob("a-figures/*.png")) == ["page-01", "page-02"]


def test_another_encoder_is_used_and_a_missing_one_is_found_early(
    program: Program, folder: Path
) -> None:
    def ffmpeg(encoder: str) -> str:
        return f'case "$*" in *-encoders*) echo " V {encoder}";; *) echo "$*" >&2; exit 1;; esac'

    options = (*SMALL_FILM, "--film", folder / "a.mp4")
    path = path_with(folder, "rsvg-convert", ffmpeg=ffmpeg("libopenh264"))
    assert "-c:v libopenh264" in export(program, *options, PATH=path).stderr
    shutil.rmtree(path)
    path = path_with(folder, ffmpeg=ffmpeg("mpeg4"), rsvg_convert="exit 1")
    assert "no H.264 encoder" in export(program, *options, PATH=path).stderr


def test_an_ffmpeg_that_reads_svg_draws_the_same_video(program: Program, folder: Path) -> None:
    if "librsvg" not in subprocess.check_output(["ffmpeg", "-v", "error", "-decoders"], text=True):
        pytest.skip("this ffmpeg can't read SVG")
    direct, drawn = folder / "a.mp4", folder / "b.mp4"
    path = path_with(folder, "ffmpeg", rsvg_convert="exit 1")
    assert export(program, "--film", direct, *SMALL_FILM, PATH=path).code == 0
    shutil.rmtree(path)
    ffmpeg = f'case "$*" in *-decoders*) ;; *) exec {shutil.which("ffmpeg")} "$@" ;; esac'
    path = path_with(folder, "rsvg-convert", ffmpeg=ffmpeg)
    assert export(program, "--film", drawn, *SMALL_FILM, PATH=path).code == 0
    assert probe(direct) == probe(drawn)
    differences = [abs(a - b) for a, b in zip(pixels(direct), pixels(drawn))]
    assert sum(differences) < len(differences)


def test_a_ladder_that_is_too_tall_says_what_to_do(program: Program, folder: Path) -> None:
    result = program.run("export", "figure-7", "--ladder", "--png", folder / "a.png")
    assert result.code == 2 and "--from" in result.stderr


def test_a_name_without_a_font_gets_a_warning(program: Program, folder: Path) -> None:
    path = path_with(folder, "rsvg-convert", fc_list="echo 20-33ff")
    script = "raftarium 1\ncluster nodes=2 names=北京,上海\n"
    said = export(program, "--png", folder / "a.png", script=script, PATH=path).stderr
    assert "京" in said and "fonts-noto-cjk" in said
