"""The source debugger with real Go code and a real editor. SourcePaneTests covers its keys."""

import json
import shutil

import pytest
from minikv_variants import edit
from support import Pane, quoted, wait_for, write
from test_attach_mit import LAB, attach, search_path  # noqa: F401

pytestmark = pytest.mark.cpu

ODD_CODE = """package raft

func (rf *Raft) clash() {
	zz0 := rf.me // The tracer uses this name too.
	_ = zz0
}

func (rf *Raft) drain() {
	terms := make(chan int, 1)
	terms <- 1
	for term := range terms {
		_ = term
	}
}
"""


@pytest.fixture(scope="module")
def stall(attach, module_folder):  # noqa: F811
    """The failure of a Raft whose applier never starts, and its recording with source."""
    lab = shutil.copytree(LAB, module_folder / "lab")
    write(lab / "raft/odd.go", ODD_CODE)
    edit(lab / "raft/raft.go", "go rf.apply()", "rf.clash(); go rf.drain()")
    commands, saved = write(module_folder / "list", "stabilize"), module_folder / "stall.raft"
    result = attach("--replay", commands, "--json", "--save", saved, "--source", lab=lab, code=1)
    return json.loads(result.stdout)["failure"], saved


def test_only_the_function_that_cannot_be_traced_is_left_out(stall):
    failure, _ = stall
    assert failure["source"] and failure["sourceProblem"].startswith("clash is not traced")
    assert "odd.go:4: no new variables" in failure["sourceProblem"]


def test_a_goroutine_waits_in_the_header_of_its_loop_over_a_channel(stall):
    assert "odd.go:11 in drain: for term := range terms" in " ".join(stall[0]["goroutines"])


def test_an_exported_page_has_the_source(program, stall, folder):
    program.output("export", stall[1], "--html", folder / "page.html")
    assert "rf.currentTerm 0 → 1" in (folder / "page.html").read_text()


@pytest.mark.parametrize(
    "editor, message", [("no-such-editor", "could not be started"), ("false", "exit code 1")]
)
def test_trouble_with_the_editor_is_reported(program, search_path, folder, editor, message):  # noqa: F811
    with Pane(80, 24, folder) as pane:
        pane.run(quoted("env", f"PATH={search_path}", f"VISUAL={editor}", program, "attach", LAB))
        pane.until(r"paused \d", seconds=600)
        pane.press("Escape", "#")
        pane.until("goroutine", seconds=60)
        pane.press("C-e")
        pane.until(message)


@pytest.mark.parametrize("key", ["C-c", "C-\\"])
def test_a_key_that_ends_the_editor_leaves_the_session_running(program, search_path, folder, key):  # noqa: F811
    started = folder / "started"
    editor = write(folder / "editor", f"#!/bin/sh\n: > {quoted(started)}\nexec sleep 60\n")
    editor.chmod(0o755)
    with Pane(80, 24, folder) as pane:
        pane.enter("ulimit -c 0")
        pane.run(quoted("env", f"PATH={search_path}", f"VISUAL={editor}", program, "attach", LAB))
        pane.until(r"paused \d", seconds=600)
        pane.press("Escape", "#")
        pane.until("goroutine", seconds=60)
        pane.press("C-e")
        wait_for(started.exists, "the editor never started")
        pane.press(key)
        pane.until(r"paused \d")
        pane.press("q")
        pane.until("exit=0")
