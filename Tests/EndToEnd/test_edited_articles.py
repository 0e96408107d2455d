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


def export(
    program: Program, file: Path, *lines: str, title: str = "One", options: tuple[str, ...] = ()
) -> Result:
    """Exports a story in which a line is a caption or, in lower case, a key to write."""
    heading = f"title {title}\n" if title else ""
    text = f"raftarium 1\n{heading}cluster nodes=2\ncampaign n1\nrun 50ms\n"
    for line in lines:
        text += f"propose n1 put {line} 1\nrun 30ms\n" if line.islower() else f'say "{line}"\n'
    return program.run("export", "-", "--markdown", file, *options, input=text)


def edit(file: Path, old: str, new: str) -> str:
    return write(file, file.read_text().replace(old, new)).read_text()


def picture(file: Path) -> str:
    return file.read_text().split("<!--")[0]


def test_an_untouched_article_is_rewritten(program: Program, folder: Path) -> None:
    file, figures = folder / "a.md", folder / "a-figures"
    export(program, file, "Old", "x", "Same", "y", "Older")
    file.write_text(f"My preface\n\n{file.read_text()}\nMy notes\n", newline="\r\n")
    write(figures / "page-09.svg", "mine")
    export(program, file, "New", "x", "Same")
    assert re.findall(r"^(?:My|Old|New).*", file.read_text(), re.M) == [
        "My preface",
        "New",
        "My notes",
    ]
    assert sorted(path.stem for path in figures.iterdir()) == ["page-01", "page-02", "page-09"]


def test_an_edited_article_gets_its_new_pages_printed(program: Program, folder: Path) -> None:
    file = folder / "a.md"
    export(program, file, "x", "Kept", "y", "Same", "z", "Gone")
    text = edit(file, "Kept", "- In my words")
    result = export(program, file, "New", "w", "Kept", "Also", "y", "Same")
    assert file.read_text() == text and "w=1" in picture(folder / "a-figures/page-01.svg")
    assert re.fullmatch(r"\s*New\n\n!\[.*/page-04.svg\)\n\nAlso\s*", result.stdout)
    assert re.search(r"no longer match.*: page-03.svg\n", result.stderr)


@pytest.mark.parametrize("is_edited", [False, True])
def test_only_captions_whose_scene_changed_are_named(
    program: Program, folder: Path, is_edited: bool
) -> None:
    file = folder / "a.md"
    export(program, file, "Before", "x", "After")
    if is_edited:
        edit(file, "# One", "# Mine")
    look = ("--theme", "default-light", "--size", "70x20")
    assert "scene" not in export(program, file, "Before", "x", "After", options=look).stderr
    said = export(program, file, "Before", "y", "After").stderr
    assert "After" in said and "Before" not in said


def test_a_renamed_figure_is_refreshed(program: Program, folder: Path) -> None:
    file, figure = folder / "a.md", folder / "a-figures/start.svg"
    export(program, file, "Kept")
    figure.with_name("page-01.svg").rename(figure)
    edit(file, "page-01.svg", figure.name)
    export(program, file, "x", "Kept")
    assert list(figure.parent.iterdir()) == [figure] and "x=1" in picture(figure)


def test_what_is_left_to_do_is_said_until_it_is_done(program: Program, folder: Path) -> None:
    file, story = folder / "a.md", ["x", "Kept", "y", "New"]
    export(program, file, "Kept")
    edit(file, "Kept", "Mine")
    assert "page-02.svg is new, and follows page-01.svg" in export(program, file, *story).stderr
    again = export(program, file, *story).stderr
    lines = re.findall(r"!\[.*", again)
    assert "0 figures changed" in again and len(lines) == 1
    edit(file, "Mine", f"Mine\n\n{lines[0]}")
    assert ".svg" not in export(program, file, *story).stderr


def test_a_new_title_keeps_the_figures(program: Program, folder: Path) -> None:
    file = folder / "a.md"
    export(program, file, "Kept", title="")
    edit(file, "Kept", "Mine")
    for title in ("One", "Two"):
        assert export(program, file, "Kept", title=title).stdout.strip() == ""
    assert len(list(folder.glob("a-figures/*"))) == 1


def test_the_authors_copy_of_a_figure_is_left_alone(program: Program, folder: Path) -> None:
    file, copy = folder / "a.md", folder / "a-figures/before.svg"
    export(program, file, "Kept")
    shutil.copy(copy.with_name("page-01.svg"), copy)
    edit(file, "Kept", "![](a-figures/before.svg)")
    assert "1 figure changed" in export(program, file, "x", "Kept").stderr
    assert "x=1" not in picture(copy)


@pytest.mark.parametrize(
    "first", ["Start x First y Second", "Start", "Same z Pictures y Only"], ids=str
)
def test_a_shared_beginning_does_not_make_two_stories_one(
    program: Program, folder: Path, first: str
) -> None:
    file = folder / "a.md"
    export(program, file, *first.split())
    text = write(file, "My preface\n\n" + file.read_text()).read_text()
    figures = {path: path.read_text() for path in folder.glob("a-figures/*")}
    result = export(program, file, "Start", "z", "Other", title="Two")
    assert "old figures were kept" in result.stderr and "Other" in result.stdout
    assert file.read_text() == text and all(path.read_text() == figures[path] for path in figures)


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
    result = export(program, write(file, ""), "x", "Other", title="Two")
    assert result.code == 2 and "figures of another article" in result.stderr
    assert file.read_text() == ""


def test_the_authors_own_article_gets_figures_to_paste(program: Program, folder: Path) -> None:
    text = "# 实验 2\n\n![My drawing](images/plan.png)\n"
    file = write(folder / "a.md", text)
    first = export(program, file, "Page 1", "x", "Page 2")
    links = CAPTIONED_LINK.findall(first.stdout)
    assert file.read_text() == text and "another walkthrough" not in first.stderr
    assert len(links) == 2 and "x=1" in picture(folder / links[1][1])
    assert export(program, file, "Page 1", "x", "Page 2").stdout == first.stdout
    write(file, text + first.stdout)
    assert export(program, file, "Page 1", "y", "Page 2").stdout == ""
    assert "y=1" in picture(folder / links[1][1])


@pytest.mark.parametrize("name", ["other.raft", "folder"])
def test_a_script_or_a_folder_is_no_article(program: Program, folder: Path, name: str) -> None:
    write(folder / "other.raft", "raftarium 1\ncluster nodes=3\n")
    (folder / "folder").mkdir()
    result = export(program, folder / name, "Page 1")
    assert result.code == 2 and "not a Markdown article" in result.stderr
    assert not list(folder.glob("*-figures"))


@pytest.mark.parametrize(
    ("layout", "named"),
    [
        ("One 1 Two 2 Three 3", []),
        ("One 1 Two 3 Three 2", ["Two", "Three"]),
        ("One 1 Two Prose 3 Prose 2", ["Two"]),
        pytest.param("1 One 2 Two 3 Three", [], id="captions below"),
        pytest.param("One 1 Two Reworded 3", [], id="deleted figure"),
        pytest.param("One 1 Two_is_quoted 3 Prose 2", [], id="quoted"),
    ],
)
def test_a_caption_above_another_figure_is_named(
    program: Program, folder: Path, layout: str, named: list[str]
) -> None:
    file, story = folder / "a.md", ["One", "x", "Two", "y", "Three"]
    export(program, file, *story)
    blocks = [re.sub(r"^\d$", r"![](a-figures/page-0\g<0>.svg)", word) for word in layout.split()]
    said = export(program, write(file, "\n\n".join(blocks)), *story).stderr
    assert re.findall(r"this caption is above .*: (\w+)", said) == named


def test_an_edited_article_from_0_9_is_refreshed(program: Program, folder: Path) -> None:
    shutil.copytree(Path(__file__).parent / "article_0_9", folder, dirs_exist_ok=True)
    text = edit(folder / "a.md", "# One", "# Mine")
    result = export(program, folder / "a.md", "y", "Kept")
    assert (result.stdout, (folder / "a.md").read_text()) == ("", text)
    assert "the scene has changed" in result.stderr
    assert re.search(r"old scenes.*\n.*!\[.*y=1.*\]\(a-figures/page-01.svg\)", result.stderr)
    assert "y=1" in picture(folder / "a-figures/page-01.svg")


@dataclass
class Article:
    text: str
    # The story and caption that each link was written for.
    pages: dict[str, tuple[str, str]]
    is_edited: bool = False


class Author:
    """Works at random on two stories, and checks every export."""

    def __init__(self, program: Program, folder: Path, seed: int) -> None:
        self.program, self.folder, self.random = program, folder, random.Random(seed)
        self.stories = {
            "One": ["a", "Page 1", "b", "Page 2", "c", "Page 3"],
            "Two": ["x", "Page 1", "y", "Page 4", "z", "Page 5"],
        }
        self.articles: dict[str, Article] = {}
        self.count = 5

    def revise(self, title: str) -> None:
        lines = self.stories[title]
        for _ in range(2):
            self.count += 1
            new = self.random.choice([f"Page {self.count}", f"k{self.count}"])
            lines.insert(self.random.randrange(len(lines)), new)
        moved = lines.pop(self.random.randrange(len(lines)))
        # A story that loses most of its captions counts as another one.
        if not moved.islower() or self.random.random() < 0.5:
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


@pytest.mark.parametrize("seed", SEEDS)
def test_two_stories_keep_their_figures_in_one_article(
    program: Program, folder: Path, seed: int
) -> None:
    """They share their first page. Each revision changes a caption, a write, or the title."""
    choose, file = random.Random(seed).choice, folder / "a.md"
    stories = [
        ["One", "Page 1", "a", "Page 2", "b", "Page 3"],
        ["Two", "Page 1", "x", "Page 4", "y", "Page 5"],
    ]

    def publish(story: list[str], to: Path) -> Result:
        return export(program, to, *story[1:], title=story[0])

    def pictures(article: Path) -> list[str]:
        return [picture(folder / link) for _, link in CAPTIONED_LINK.findall(article.read_text())]

    publish(stories[0], file)
    text = edit(file, "# One", "# Mine") + "\n" + publish(stories[1], file).stdout
    expected = pictures(write(file, text))
    for revision in range(5):
        which, place = choose([0, 1]), choose(range(6))
        story, fresh = stories[which], folder / f"fresh{revision}.md"
        story[place] += str(revision)
        result = publish(story, file)
        publish(story, fresh)
        expected[3 * which : 3 * which + 3] = pictures(fresh)
        assert (file.read_text(), result.stdout.strip()) == (text, "")
        assert pictures(file) == expected
        changed = story[place + 1 :: 2] if story[place].islower() else []
        is_reworded = story[place].startswith("Page")
        image_lines = [line for line in result.stderr.splitlines() if "![" in line]
        notes = "\n".join(line for line in result.stderr.splitlines() if line not in image_lines)
        alt_texts = dict(re.findall(r"^(Page \d+)\n\n!\[(.*)\]", fresh.read_text(), re.M))
        assert len(image_lines) == sum(alt_texts[page] not in text for page in changed)
        assert (".svg" in notes) == is_reworded
        changed = [story[place]] if is_reworded else changed
        assert re.findall(r"Page \d+", notes) == changed
