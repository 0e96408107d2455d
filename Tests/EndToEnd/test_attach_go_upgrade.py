"""`attach` on MIT's lab with a Go that is too old, for which a script stands in."""

# ruff: noqa: F811

import shlex
from collections.abc import Callable
from pathlib import Path

import pytest
from support import Program, Result, write
from test_attach_mit import LAB, search_path  # noqa: F401

pytestmark = pytest.mark.cpu

# Like Go, it is another release only if GOTOOLCHAIN names one, and modules aren't off.
OLD_GO = """#!/bin/sh
echo "$GOTOOLCHAIN $*" >> {folder}/calls
case "$GO111MODULE $GOTOOLCHAIN" in
    off*) ;;
    *go1.*) {download}; echo {folder}/release; exit ;;
esac
case "$*" in
    version) echo go version go{version} linux/amd64 ;;
    "env GOTOOLCHAIN") echo "$GOTOOLCHAIN" ;;
    "env GOPROXY") echo "$GOPROXY" ;;
    "env GOMODCACHE") echo {folder}/cache ;;
    *) exit 1 ;;
esac
"""


@pytest.fixture
def attach(program: Program, search_path: str, folder: Path) -> Callable:
    """Runs `attach` with an old Go. `download` is the shell command that fetches the release."""
    (folder / "release").mkdir()
    (folder / "release/bin").mkdir()
    real_go = f'#!/bin/sh\nunset GOROOT\nPATH={shlex.quote(search_path)} exec go "$@"\n'
    write(folder / "release/bin/go", real_go).chmod(0o755)

    def run(download: str = "true", version: str = "1.22.2", **variables: str) -> Result:
        script = OLD_GO.format(folder=folder, download=download, version=version)
        write(folder / "go", script).chmod(0o755)
        settings = {"GOTOOLCHAIN": "auto", "GOPROXY": "direct", "CGO_ENABLED": "0", **variables}
        arguments = ["attach", LAB, "--fuzz", "--runs", 1]
        return program.run(*arguments, PATH=f"{folder}:{search_path}", **settings)

    return run


def suggested_command(result: Result) -> list[str]:
    assert result.code == 2, result
    return shlex.split(result.stderr.splitlines()[-1])


def test_go_fetches_a_newer_release_after_a_notice(attach):
    result = attach()
    assert result.code == 0 and "No failure" in result.stdout
    assert "your 1.22" in result.stderr and "downloads it" in result.stderr


@pytest.mark.parametrize("setting", ["local", "path", "local+path"])
def test_a_forbidden_download_is_not_tried(attach, folder, setting):
    command = suggested_command(attach(GOTOOLCHAIN=setting))
    assert command[0] == "GOTOOLCHAIN=auto"
    assert command[2:] == ["attach", str(LAB), "--fuzz", "--runs", "1"]
    assert "go1." not in (folder / "calls").read_text()


def test_one_command_lifts_both_bans(attach):
    command = suggested_command(attach(GOTOOLCHAIN="local", GOPROXY="off"))
    assert [word.split("=")[0] for word in command[:2]] == ["GOTOOLCHAIN", "GOPROXY"]


def test_a_failed_download_shows_gos_reason_and_suggests_a_proxy(attach):
    result = attach(download="echo connection refused >&2; exit 1")
    assert "connection refused" in result.stderr
    assert suggested_command(result)[0].startswith("GOPROXY=")


@pytest.mark.long
def test_a_stalled_download_is_ended(attach):
    result = attach(download="sleep 100")
    assert "no progress for 30 seconds" in result.stderr
    assert suggested_command(result)[0].startswith("GOPROXY=")


def test_a_go_that_cannot_fetch_another_is_named_before_anything_is_built(attach, folder):
    result = attach(version="1.20.3")
    assert result.code == 2 and "1.20" in result.stderr
    assert {call.split()[1] for call in (folder / "calls").read_text().splitlines()} == {"version"}
