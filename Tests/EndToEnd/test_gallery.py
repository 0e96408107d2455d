"""Odd situations, each with one file that holds what every view says about it.

UPDATE=1 rewrites the files. Read a changed one in full: its views must agree with each other.
"""

import os
from pathlib import Path

import pytest
from gallery_views import every_view
from support import Browser

GALLERY = Path(__file__).with_name("gallery")
SITUATIONS = sorted([*GALLERY.glob("*.raft"), *GALLERY.glob("*.commands")])


@pytest.fixture(scope="module")
def browser():
    with Browser() as browser:
        yield browser


@pytest.mark.parametrize("situation", SITUATIONS, ids=lambda path: path.stem)
def test_every_view_says_what_is_expected(program, browser, folder, situation):
    statements = every_view(program, browser, situation, folder)
    expected = situation.with_suffix(".txt")
    if os.environ.get("UPDATE") == "1":
        expected.write_text(statements)
    assert statements == expected.read_text()
