"""Exporting again loses none of the author's text, and gives no link another page."""

from __future__ import annotations

import random
import re
import shutil
from dataclasses import dataclass
from pathlib import Path

import pytest
from support import Program, Result, write

SEEDS = [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 60))]
CAPTIONED_LINK = re.compile(r"^(Page \d+)\n\n!\[.*\]\((.*)\)$", re.M)


def export(program: Program, file: Path, *lines: str, title: str = "One") -> Result:
    """Exports a story in which a line is a caption or, in lower case, a key to write."""
    heading = f"title {title}\n" if title else ""
    text = f"raftarium 1\n{heading}cluster nodes=2\ncampaign n1\nrun 50ms\n"
    for line in lines:
        text += f"propose n1 put {line} 1\nrun 30ms\n" if line.islower() else f'say "{line}"\n'
    return program.run("export", "-", "--markdown", file, input=text)


def edit(file: Path, old: str, new: str) -> str:
    return write(file, file.read_text().replace(old, new)).read_text()


def picture(file: Path) -> str:
    return file.read_text().split("<!--")[0]


def test_an_untouched_article_is_rewritten(program: Program, folder: Path) -> None:
    file, figures = folder / "a.md", folder / "a-figures"
    export(program, file, "Old", "x", "Older")
    file.write_text(f"My preface\n\n{file.read_text()}\nMy notes\n", newline="\r\n")
    write(figures / "page-09.svg", "mine")
    export(program, file, "New")
    assert re.findall(r"^(?:My|Old|New).*", file.read_text(), re.M) == [
        "My preface",
        "New",
        "My notes",
    ]
    assert sorted(path.name for path in figures.iterdir()) == ["page-01.svg", "page-09.svg"]


def test_an_edited_article_gets_its_new_pages_printed(program: Program, folder: Path) -> None:
    file = folder / "a.md"
    export(program, file, "Kept", "x", "Gone")
    text = edit(file, "Kept", "- In my words")
    result = export(program, file, "New", "y", "Kept", "Also")
    assert file.read_text() == text and "y=1" in picture(folder / "a-figures/page-01.svg")
    assert re.fullmatch(r"\s*New\n\n!\[.*/page-03.svg\)\n\nAlso\s*", result.stdout)
    assert re.search(r"no longer match.*: page-02.svg\n", result.stderr)
    assert "a reworded caption counts as a new page" in result.stderr


def test_what_is_left_to_do_is_said_until_it_is_done(program: Program, folder: Path) -> None:
    file, story = folder / "a.md", ["x", "Kept", "y", "New"]
    export(program, file, "Kept")
    edit(file, "Kept", "Mine")
    assert "page-02.svg is new, and follows page-01.svg" in export(program, file, *story).stderr
    again = export(program, file, *story).stderr
    lines = re.findall(r"!\[.*", again)
    assert "0 figures changed" in again and len(lines) == 2
    edit(file, re.findall(r"!\[.*", file.read_text())[0], "\n\n".join(lines))
    assert ".svg" not in export(program, file, *story).stderr


def test_a_first_title_keeps_the_figures_and_another_is_named_as_the_cause(
    program: Program, folder: Path
) -> None:
    file = folder / "a.md"
    export(program, file, "Kept", title="")
    edit(file, "Kept", "Mine")
    assert export(program, file, "x", "Kept").stdout.strip() == ""
    assert "x=1" in picture(folder / "a-figures/page-01.svg")
    said = export(program, file, "x", "Kept", title="Two").stderr
    assert "another title" in said and "reworded" not in said


def test_an_edited_figure_is_kept(program: Program, folder: Path) -> None:
    file, figure = folder / "a.md", folder / "a-figures/page-01.svg"
    export(program, file, "Old")
    drawing = edit(figure, "follower", "member")
    assert export(program, file, "New").code == 2 and "Old" in file.read_text()
    edit(file, "Old", "Mine")
    assert "not refreshed: page-01.svg" in export(program, file, "x", "Old").stderr
    assert figure.read_text() == drawing


def test_another_article_is_refused(program: Program, folder: Path) -> None:
    file = folder / "a.md"
    export(program, file, "Same")
    for text, reason in [
        (file.read_text() * 2, "more than one"),
        ("", "figures of another article"),
        ("My diary", "not written by an export"),
    ]:
        result = export(program, write(file, text), "Same", title="Two")
        assert result.code == 2 and reason in result.stderr and file.read_text() == text


def test_an_edited_article_from_0_9_is_refreshed(program: Program, folder: Path) -> None:
    shutil.copytree(Path(__file__).parent / "article_0_9", folder, dirs_exist_ok=True)
    text = edit(folder / "a.md", "# One", "# Mine")
    result = export(program, folder / "a.md", "y", "Kept")
    assert (result.stdout, (folder / "a.md").read_text()) == ("", text)
    assert "y=1" in picture(folder / "a-figures/page-01.svg")


@dataclass
class Article:
    text: str
    # The story and caption that each link was written for.
    pages: dict[str, tuple[str, str]]
    is_edited: bool = False


class Author:
    """Works at random on two stories with the same captions, and checks every export."""

    def __init__(self, program: Program, folder: Path, seed: int) -> None:
        self.program, self.folder, self.random = program, folder, random.Random(seed)
        self.stories = {title: ["Page 1", title.lower(), "Page 2"] for title in ("One", "Two")}
        self.articles: dict[str, Article] = {}
        self.count = 2

    def revise(self, title: str) -> None:
        lines = self.stories[title]
        for _ in range(2):
            self.count += 1
            new = self.random.choice([f"Page {self.count}", f"k{self.count}"])
            lines.insert(self.random.randrange(len(lines)), new)
        moved = lines.pop(self.random.randrange(len(lines)))
        if self.random.random() < 0.5:
            lines.append(moved)

    def edit(self, name: str) -> None:
        article = self.articles[name]
        blocks = article.text.split("\n\n")
        blocks.insert(1, f"- my note {self.count}")
        self.random.shuffle(blocks)
        article.text, article.is_edited = "\n\n".join(blocks), True
        write(self.folder / name, article.text)

    def rename(self, name: str) -> None:
        new = f"renamed{self.count}.md"
        (self.folder / name).rename(self.folder / new)
        self.articles[new] = self.articles.pop(name)

    def fresh_pictures(self, title: str) -> dict[tuple[str, str], str]:
        """The picture of each caption in a first export."""
        folder = self.folder / f"fresh{self.count}"
        folder.mkdir()
        export(self.program, folder / "a.md", *self.stories[title], title=title)
        own = dict(CAPTIONED_LINK.findall((folder / "a.md").read_text()))
        pictures, link = {}, ""
        for caption in (line for line in self.stories[title] if not line.islower()):
            link = own.get(caption, link)
            pictures[title, caption] = picture(folder / link)
        return pictures

    def export(self, name: str, title: str) -> None:
        before = {file: picture(file) for file in self.folder.glob("*-figures/*.svg")}
        result = export(self.program, self.folder / name, *self.stories[title], title=title)
        is_edited = name in self.articles and self.articles[name].is_edited
        if result.code != 0:
            assert "another article" in result.stderr and not is_edited
        elif not is_edited:
            text = (self.folder / name).read_text()
            pages = {link: (title, caption) for caption, link in CAPTIONED_LINK.findall(text)}
            self.articles[name] = Article(text, pages)
        fresh = self.fresh_pictures(title)
        for other, article in self.articles.items():
            assert (self.folder / other).read_text() == article.text
            for link, page in article.pages.items():
                file = self.folder / link
                is_refreshed = other == name and result.code == 0 and page in fresh
                allowed = [fresh[page]] if is_refreshed else [before.get(file), fresh.get(page)]
                assert picture(file) in allowed, f"{link} in {other} is no longer {page}"


@pytest.mark.parametrize("seed", SEEDS)
def test_revisions_edits_and_renames(program: Program, folder: Path, seed: int) -> None:
    author = Author(program, folder, seed)
    choose = author.random.choice
    author.export("notes.md", "One")
    for _ in range(6):
        title = choose(["One", "One", "One", "Two"])
        author.revise(title)
        choose([author.edit, author.rename])(choose(sorted(author.articles)))
        author.export(choose(["notes.md", choose(sorted(author.articles))]), title)
