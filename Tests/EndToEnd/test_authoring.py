"""An author revises a walkthrough, and its article and films follow."""

import json
import re
import subprocess
from pathlib import Path

import pytest
from support import Pane, Program, quoted, require, write


def walkthrough(*captions: str, title: str = "日志复制", insert: str = "") -> str:
    """The first caption comes before the inserted line, and each other one after a write."""
    lines = ["raftarium 1", f'title "{title}"' if title else "", "cluster nodes=3 seed=7"]
    lines += ["run 300ms", f'say "{captions[0]}"', insert]
    for number, caption in enumerate(captions[1:]):
        lines += [f"propose leader put x {number}", "run 50ms", f'say "{caption}"']
    return "\n".join(lines) + "\n"


class Article:
    """The author's own text, into which they have pasted the first export's Markdown."""

    def __init__(self, program: Program, folder: Path, script: str, *options: object) -> None:
        self.program = program
        self.path = write(folder / "report.md", "# 我的报告\n")
        self.folder = folder / "report-figures"
        pasted = program.output("export", "-", "--markdown", self.path, *options, input=script)
        self.text = self.path.read_text() + pasted
        self.path.write_text(self.text)

    def figures(self) -> dict[str, str]:
        return {file.name: file.read_text() for file in self.folder.glob("*.svg")}

    def export(self, script: str, *options: object) -> str:
        result = self.program.run("export", "-", "--markdown", self.path, *options, input=script)
        assert result.code == 0 and self.path.read_text() == self.text, result
        return result.stderr


WRITE = "propose leader put z 3"


def test_a_revision_refreshes_the_figures_in_place(program: Program, folder: Path) -> None:
    article = Article(program, folder, walkthrough("领导者", "第二", "第三"))
    before = article.figures()
    said = article.export(walkthrough("领导者", "改了的第二", "改了的第三", insert=WRITE))
    after = article.figures()
    assert after.keys() == before.keys()
    assert "z=3" in after["page-02.svg"] and "z=3" in after["page-03.svg"]
    assert re.search(r"page-02\.svg has new words.*\n改了的第二\n.*page-03", said)


def test_figures_that_cannot_be_paired_stay(program: Program, folder: Path) -> None:
    article = Article(program, folder, walkthrough("领导者", "第二", "第三"))
    before = article.figures()
    said = article.export(walkthrough("领导者", "甲", "乙", "丙", insert=WRITE))
    assert "uncertain" in said
    assert article.figures()["page-02.svg"] == before["page-02.svg"]


def test_a_removed_link_does_not_give_a_figure_an_inserted_page(program: Program, folder: Path) -> None:
    article = Article(program, folder, walkthrough("领导者", "第二", "第三"))
    before = article.figures()
    article.text = re.sub(r".*page-02\.svg.*\n", "", article.text)
    article.path.write_text(article.text)
    inserted = f'{WRITE}\nrun 50ms\nsay "插入"'
    article.export(walkthrough("领导者", "第二", "改了的第三", insert=inserted))
    assert article.figures()["page-03.svg"] == before["page-03.svg"]


@pytest.mark.parametrize("text", ["", "# My next article\n"])
def test_a_revision_leaves_another_articles_figures(program: Program, folder: Path, text: str) -> None:
    path = folder / "a.md"
    program.output("export", "-", "--markdown", path, input=walkthrough("领导者", "第二", "第三"))
    path.rename(folder / "first.md")
    before = {file: file.read_text() for file in folder.glob("a-figures/*.svg")}
    sequel = walkthrough("领导者", "甲", "乙", insert=WRITE)
    program.run("export", "-", "--markdown", write(path, text), input=sequel)
    assert len(before) == 3 and all(file.read_text() == before[file] for file in before)


def test_each_folder_of_a_joined_article_keeps_its_look(program: Program, folder: Path) -> None:
    stories = {"one": ("--theme", "default-light"), "two": ("--size", 100, "--picture", "ring")}
    for name, options in stories.items():
        script = walkthrough(f"Start {name}", f"End {name}", title=name)
        program.output("export", "-", "--markdown", folder / f"{name}.md", *options, input=script)
    before = {file: file.read_text() for file in folder.glob("*-figures/*")}
    joined = write(folder / "all.md", "".join((folder / f"{name}.md").read_text() for name in stories))
    result = program.run("export", "-", "--markdown", joined, input=script)
    assert "0 figures changed" in result.stderr
    assert {file: file.read_text() for file in folder.glob("*-figures/*")} == before


@pytest.mark.parametrize("titles", [("", ""), ("一", "二")])
def test_one_common_caption_needs_the_same_title(
    program: Program, folder: Path, titles: tuple[str, str]
) -> None:
    article = Article(program, folder, walkthrough("领导者", "第二", "第三", title=titles[0]))
    before = article.figures()
    said = article.export(walkthrough("领导者", "甲", "乙", title=titles[1], insert=WRITE))
    assert "another walkthrough" in said
    assert before.items() <= article.figures().items()


def test_the_folder_remembers_the_options(program: Program, folder: Path) -> None:
    script = walkthrough("领导者", "第二")
    options = ("--size", 100, "--theme", "default-light", "--picture", "ring", "--no-headlines")
    article = Article(program, folder, script, *options)
    first = article.figures()
    article.export(script)
    assert article.figures() == first
    article.export(script, "--size", 60)
    look = json.loads((article.folder / ".raftarium.json").read_text())
    assert look == {"width": 60, "theme": "default-light", "picture": "ring", "headlines": False}
    write(article.folder / ".raftarium.json", "{")
    result = program.run("export", "-", "--markdown", article.path, input=script)
    assert result.code == 2 and ".raftarium.json" in result.stderr


def words(svg: str) -> str:
    return " ".join(re.findall(r">([^<]+)</text>", svg))


def test_a_figure_has_no_status_words_and_may_have_no_headline(
    program: Program, folder: Path
) -> None:
    script = 'raftarium 1\ncluster nodes=3 rules=tinykv\nrun until leader\nsay "当选"\n'
    article = Article(program, folder, script)
    shown = words(article.figures()["page-01.svg"])
    assert "leads" in shown and "rules" not in shown
    article.export(script, "--no-headlines")
    assert "leads" not in words(article.figures()["page-01.svg"])


def test_a_narrow_figure_keeps_its_ready_and_its_words(program: Program, folder: Path) -> None:
    for lesson in ("raw-node", "snapshot-life"):
        program.output("export", lesson, "--markdown", folder / f"{lesson}.md", "--size", 60)
    shown = words((folder / "raw-node-figures" / "page-02.svg").read_text())
    assert "CommittedEntries" in shown and "SaveReadyState" in shown
    shown = words((folder / "snapshot-life-figures" / "page-04.svg").read_text())
    assert "MsgSnapshot" in shown and not re.search(r"\bda?t? ?…", shown)


def test_a_film_is_16_to_9_and_has_only_the_panes_of_its_captions(program: Program) -> None:
    script = walkthrough("One", "Two")
    film = program.output("export", "-", "--film", "-", input=script)
    width, height = map(int, re.search(r'viewBox="0 0 (\d+) (\d+)"', film).groups())
    assert abs(width - height * 16 / 9) < 1
    assert "Two" in words(film)
    assert not re.search("History|:propose|rules|wins a majority", words(film))
    asking = script.replace('say "Two"', 'showing history say "Two"')
    assert "History" in words(program.output("export", "-", "--film", "-", input=asking))


def test_any_temporary_folder_works(program: Program, folder: Path) -> None:
    require("rsvg-convert", "ffmpeg", "ffprobe")
    odd = folder / "a:b 100%d 'c"
    odd.mkdir()
    for name in ("a.gif", "a.mp4"):
        options = ("--film", folder / name, "--size", "60x16", "--fps", 1)
        program.output("export", "-", *options, input=walkthrough("One"), TMPDIR=odd)
        subprocess.run(["ffprobe", "-v", "error", folder / name], check=True)


def test_the_author_exports_and_resumes_in_place(program: Program, folder: Path) -> None:
    recording = folder / "w.raft"
    with Pane(120, 36, folder / "state") as pane:
        pane.enter(quoted(program, "--nodes", 3, "--seed", 7, "--record", recording))
        pane.until("n1 follower")
        for caption in ("第一", "第二", "第三"):
            pane.enter(":run 100ms")
            pane.enter(f":say {caption}")
            pane.until(caption)
        pane.press("PageUp")
        pane.until("第二")
        pane.enter(f":export {folder}/notes.md")
        pane.until("Press enter")
        assert "第三" in (folder / "notes.md").read_text()
        pane.press("Enter")
        pane.until("n1 follower")
        pane.press("=")
        pane.until("第三")
        pane.press("Escape")
        pane.until("space")
        pane.press("q")
        pane.until("raftarium export")
        pane.enter(quoted(program, "resume", recording))
        pane.until("resumed")
        assert "第二" in pane.screen().splitlines()[1]
