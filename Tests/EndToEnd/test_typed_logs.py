"""Typed logs keep their history to themselves after the session has ended."""

from pathlib import Path

import pytest
from support import Program


@pytest.fixture
def homework(program: Program, folder: Path) -> Path:
    file = folder / "homework.raft"
    program.run("--linear", "--logs", "1 1 2 | 1 1 | 1 3", "--record", file, input="")
    return file


def test_a_recording_opens_at_its_logs(program: Program, homework: Path) -> None:
    output = program.run("--linear", homework, input="W\n").output
    assert "These logs can occur" in output and "n1 and n3 can each be the next leader" in output


def test_a_figure_has_no_history(program: Program, homework: Path) -> None:
    figure = program.output("export", homework, "--frame", "-")
    assert "t3" in figure and not any(word in figure for word in ("votes", "heals", "press"))


def test_an_article_has_no_history(program: Program, homework: Path, folder: Path) -> None:
    homework.write_text(homework.read_text() + 'say "Which entries are safe?"\n')
    program.output("export", homework, "--markdown", folder / "homework.md")
    article = (folder / "homework.md").read_text()
    assert "Which entries are safe?" in article and "votes for" not in article
