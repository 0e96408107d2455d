"""Options and fixtures of the end-to-end tests, which run the built program as a user would.

    pytest Tests/EndToEnd [--program PATH]

A test whose tool is missing is skipped. If the environment variable CI is set, it fails instead.
"""

import functools
import os
import shutil
import subprocess
import tempfile
from pathlib import Path

import pytest

pytest.register_assert_rewrite("support")

from support import RELEASE_PROGRAM, ROOT, Program, quoted, unavailable, write  # noqa: E402


def pytest_addoption(parser):
    group = parser.getgroup("raftarium")
    group.addoption(
        "--program",
        metavar="PATH",
        help="the program to test (default: the one from .ci/build, or else the debug build)",
    )
    group.addoption("--long", action="store_true", help="also run the long tests, and fuzz longer")
    group.addoption(
        "--runs",
        type=int,
        metavar="N",
        help="run only the tests that use the fixture `scaled`, with N random runs each",
    )
    group.addoption("--keep-logs", type=Path, metavar="FOLDER", help="save the etcd logs there")
    group.addoption("--update-counts", action="store_true", help="rewrite instruction_counts.txt")


def pytest_collection_modifyitems(config, items):
    def is_selected(item):
        if config.getoption("runs"):
            return "scaled" in item.fixturenames
        return config.getoption("long") or not item.get_closest_marker("long")

    config.hook.pytest_deselected(items=[item for item in items if not is_selected(item)])
    items[:] = filter(is_selected, items)


@pytest.fixture(scope="session")
def program(pytestconfig):
    return Program.under_test(pytestconfig)


@pytest.fixture(scope="session")
def scaled(pytestconfig):
    """Returns a number of random runs with --long, and a sixteenth of it otherwise."""
    divisor = 1 if pytestconfig.getoption("long") else 16
    return lambda runs: pytestconfig.getoption("runs") or max(1, runs // divisor)


@pytest.fixture(scope="session")
def path_with_go():
    """Returns a value for PATH with which `attach` uses some Go, and builds each adapter once."""
    with tempfile.TemporaryDirectory() as root:

        @functools.cache
        def search_path(go):
            cache = Path(tempfile.mkdtemp(dir=root))
            command = quoted(Path(__file__).with_name("caching_go"), go, cache)
            write(cache / "go", f'#!/bin/sh\nexec {command} "$@"\n').chmod(0o755)
            return f"{cache}:{os.environ['PATH']}"

        yield search_path


@pytest.fixture(scope="session", autouse=True)
def default_go(path_with_go):
    with pytest.MonkeyPatch.context() as patch:
        if go := shutil.which("go"):
            patch.setenv("PATH", path_with_go(go))
        yield


@pytest.fixture(scope="session")
def optimized_program(program):
    """The program, for tests whose limits only hold for a release build."""
    if program.path.parent.name == "debug":
        unavailable("this test needs a release build: run .ci/build")
    return program


@pytest.fixture(scope="session")
def release_program():
    """The statically linked program, which is the one that gets packaged."""
    if not RELEASE_PROGRAM.exists():
        unavailable("there is no release to package: run .ci/build")
    return Program(RELEASE_PROGRAM)


@pytest.fixture(scope="session")
def page_engine():
    """Builds the WebAssembly engine that `export --live` needs, unless the environment names one."""
    if not os.environ.get("RAFTARIUM_PAGE_ENGINE"):
        subprocess.run([ROOT / ".ci/engine"], check=True)


@pytest.fixture(scope="session", autouse=True)
def private_state():
    """Keeps the tests' recordings out of the user's state folder."""
    with tempfile.TemporaryDirectory() as state, pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_STATE_HOME", state)
        patch.delenv("RAFTARIUM_STATE_HOME", raising=False)
        yield


@pytest.fixture
def folder():
    """Like tmp_path, but short enough not to wrap on a screen, and removed after the test."""
    with tempfile.TemporaryDirectory() as path:
        yield Path(path)


@pytest.fixture(scope="module")
def module_folder():
    with tempfile.TemporaryDirectory() as path:
        yield Path(path)
