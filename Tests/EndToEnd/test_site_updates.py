"""Exporting some lessons into a site keeps the rest of it."""

import re
from pathlib import Path

import pytest
from support import Program, write

LESSON = '# Summary: About <{0}>\nraftarium 2\ntitle "{0}"\ncluster nodes=3\nsay "Hello."\n'


def lesson(file: Path, title: str) -> Path:
    return write(file, LESSON.format(title))


def listed(site: Path) -> list[tuple[str, str]]:
    return re.findall(r'<li.*>\s*<a href="(.*?)\.html">(.*?)<', (site / "index.html").read_text())


@pytest.fixture
def site(program: Program, folder: Path) -> Path:
    lessons = [lesson(folder / f"{name}.raft", f"{name} & co") for name in "abc"]
    options = ("--title", "Week <1>", "--repository", "https://example.org/?a&b")
    program.output("export", *lessons, "--site", folder / "site", *options)
    return folder / "site"


def test_exporting_a_lesson_again_changes_nothing(program: Program, site: Path) -> None:
    before = {file.name: file.read_bytes() for file in site.iterdir()}
    program.output("export", site.parent / "a.raft", "--site", site)
    assert {file.name: file.read_bytes() for file in site.iterdir()} == before


def test_a_revision_keeps_its_place_and_a_new_page_comes_last(program: Program, site: Path) -> None:
    lessons = lesson(site.parent / "d.raft", "New"), lesson(site.parent / "b.raft", "Revised")
    program.output("export", *lessons, "--site", site)
    assert listed(site) == [
        ("a", "a &amp; co"),
        ("b", "Revised"),
        ("c", "c &amp; co"),
        ("d", "New"),
    ]
    assert 'href="c.html" rel="next"' in (site / "b.html").read_text()


def test_naming_every_remaining_page_reorders_them(program: Program, site: Path) -> None:
    (site / "b.html").unlink()
    program.output("export", site.parent / "c.raft", site.parent / "a.raft", "--site", site)
    assert [name for name, _ in listed(site)] == ["c", "a"]
    assert "<h1>Week &lt;1&gt;</h1>" in (site / "index.html").read_text()


def test_a_script_does_not_replace_the_lesson_of_its_name(program: Program, folder: Path) -> None:
    site, script = folder / "site", lesson(folder / "split-vote.raft", "Mine")
    program.output("export", "split-vote", "--site", site)
    for _ in range(2):
        program.output("export", script, "--site", site)
    assert [name for name, _ in listed(site)] == ["split-vote", "split-vote-2"]
