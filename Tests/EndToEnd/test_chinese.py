"""Who gets the shipped Chinese: the screen by its locale, and an export only on request."""

import os
import re
import subprocess
from pathlib import Path

import pytest
from live_browser import LiveBrowser
from support import Pane, Program, PtyProcess, quoted, require, write

CHINESE = re.compile("[\u4e00-\u9fff]")
LOCALE = {"LANG": "zh_CN.UTF-8", "LC_ALL": "", "LANGUAGE": ""}
ELECTED = "raftarium 2\ncluster nodes=3\nrun until leader\n"


@pytest.mark.parametrize(
    ("environment", "expected"),
    [
        ("LANG=zh_CN.UTF-8", "导览"),
        ("LANG=zh_TW.UTF-8", "tour"),
        ("LANG=zh_CN.UTF-8 TERM=vt100", "tour"),
    ],
)
@pytest.mark.screen
def test_the_locale_chooses_the_screens_language(
    program: Program, folder: Path, environment: str, expected: str
) -> None:
    with Pane(100, 30, folder) as pane:
        pane.run(f"env -u LC_ALL {environment} {quoted(program)}")
        pane.until(expected)


@pytest.mark.screen
def test_a_lesson_is_translated_and_its_recording_verifies(program: Program, folder: Path) -> None:
    recording = folder / "mine.raft"
    with Pane(80, 24, folder) as pane:
        options = ["--language", "zh", "--ascii", "--from", "campaign", "--record", recording]
        pane.run(quoted(program, "an-election", *options))
        pane.until("发起选举")
        assert "─" not in pane.screen()
        pane.press("q")
        pane.until("ready> *$")
    assert program.run("verify", recording).code == 0


@pytest.mark.screen
def test_a_caption_can_be_typed_in_gbk(program: Program, folder: Path) -> None:
    require("localedef")
    define = ["localedef", "-f", "GBK", "-i", "zh_CN", str(folder / "zh_CN.GBK")]
    if subprocess.run(define, capture_output=True, check=False).returncode != 0:
        pytest.skip("the sources of the locales are missing")
    recording = folder / "mine.raft"
    command = [program, "--nodes", "3", "--record", recording]
    with PtyProcess(command, folder, LOCPATH=str(folder), LC_ALL="zh_CN.GBK") as process:
        process.until_drawn()
        typed = ":say 你好，选举".encode("gbk")
        # The last character arrives in two parts.
        for part in [typed[:1], typed[1:-1], typed[-1:], b"\r", b"q"]:
            os.write(process.master, part)
            process.read()
        assert process.wait() == 0
    assert 'say "你好，选举"' in recording.read_text()


@pytest.mark.parametrize(
    "arguments",
    [
        ["export", "an-election", "--frame", "-"],
        ["run", "an-election"],
        ["--help", "--language", "zh"],
        ["help", "快照", "--language", "zh"],
    ],
)
def test_other_output_stays_english(program: Program, arguments: list[str]) -> None:
    assert not CHINESE.search(program.output(*arguments, **LOCALE))


def test_linear_mode_stays_english(program: Program) -> None:
    assert not CHINESE.search(program.output("--linear", input="step\nstep\nwhy\n", **LOCALE))


def test_a_term_of_the_glossary_finds_its_article(program: Program) -> None:
    assert program.output("help", "什么是选票瓜分？") == program.output("help", "split vote")


def test_an_article_remembers_its_language(program: Program, folder: Path) -> None:
    article = folder / "notes.md"
    program.output("export", "an-election", "--markdown", article, "--language", "zh")
    first = article.read_text()
    assert CHINESE.search(first)
    page = program.output("export", "an-election", "--markdown", article, "--html", "-")
    assert article.read_text() == first
    assert '<html lang="en"' in page
    program.output("export", "an-election", "--markdown", article, "--language", "en")
    assert "Five nodes start as followers" in article.read_text()


def test_a_language_file_is_remembered_without_its_whole_path(
    program: Program, folder: Path
) -> None:
    texts = 'code = "de"\n[lessonText.an-election]\n"An election" = "Eine Wahl"\n'
    (folder / "old/posts").mkdir(parents=True)
    language = write(folder / "old/de.toml", texts)
    article = folder / "old/posts/notes.md"
    program.output("export", "an-election", "--markdown", article, "--language", language)
    assert str(folder) not in (folder / "old/posts/notes-figures/.raftarium.json").read_text()
    article = (folder / "old").rename(folder / "new") / "posts/notes.md"
    program.output("export", "an-election", "--markdown", article)
    assert "# Eine Wahl" in article.read_text()


def test_a_users_own_text_is_not_typeset(program: Program) -> None:
    script = ELECTED + 'propose leader put "甲 乙" "丙, 丁"\n'
    frame = program.output("export", "-", "--frame", "-", "--language", "zh", input=script)
    assert "甲 乙" in frame.replace("\u00a0", " ")
    assert "甲乙" not in frame and "丙，丁" not in frame
    script += 'ask "谁 领导?" answer "甲, 乙"\n'
    assert "甲, 乙" in program.output("export", "-", "--vtt", "-", "--language", "zh", input=script)


@pytest.mark.parametrize(
    ("language", "ending"), [("en", "request 1 to n3, x=1: OK"), ("zh", "请求 1，x=1：OK")]
)
def test_a_request_names_its_command_once(program: Program, language: str, ending: str) -> None:
    script = ELECTED + "propose leader put x 1\nrun 100ms\nlook clients\n"
    frame = program.output("export", "-", "--frame", "-", "--language", language, input=script)
    assert ending in frame


def test_a_language_file_translates_a_lesson(program: Program, folder: Path) -> None:
    texts = '[lessonText.an-election]\n"An election" = "Eine Wahl"\n[rows]\nleder = "x"\n'
    language = folder / "de.toml"
    write(language, f'code = "de"\n{texts}')
    result = program.run("export", "an-election", "--html", "-", "--language", language)
    assert "<title>Eine Wahl" in result.stdout
    assert "rows.leder" in result.stderr


@pytest.mark.usefixtures("page_engine")
@pytest.mark.parametrize(("languages", "expected"), [("zh-CN,en", "导览"), ("en,zh-CN", "tour")])
def test_the_playground_follows_the_browser(
    program: Program, folder: Path, languages: str, expected: str
) -> None:
    program.output("export", "--live", folder / "playground.html")
    with LiveBrowser() as browser:
        browser.call("Emulation.setUserAgentOverride", userAgent="test", acceptLanguage=languages)
        browser.resize(900, 600)
        browser.open(f"file://{folder}/playground.html")
        browser.until_text("#buttons", expected)
        for text in (browser.text("#toolbar"), browser.run("document.title")):
            assert bool(CHINESE.search(text)) == bool(CHINESE.search(expected))
