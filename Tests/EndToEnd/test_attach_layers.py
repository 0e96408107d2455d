"""`attach --fuzz` on a TinyKV checkout whose raft package has a bug or a quirk."""

import os
import re

import minikv_variants
import pytest
from minikv_variants import edit
from ministore_variants import copy_with_variants
from support import Pane, quoted
from test_attach_tinykv import attach, offline_go, report  # noqa: F401

pytestmark = pytest.mark.cpu


@pytest.fixture(scope="module")
def checkout(module_folder):
    """Its Raft does nothing in term 0, as some solutions do on purpose."""
    root = copy_with_variants(module_folder / "variants").parents[1]
    edit(root / "raft/raft.go", "r.elapsed++", "if r.Term == 0 { return }; @")
    loop = "\tfor i := range entries {\n"
    skip = (
        'if has("keeps-old-entries") && entries[i].Index <= ps.raftState.LastIndex { continue }\n'
    )
    edit(root / "kv/raftstore/peer_storage.go", loop, "@" + skip)
    return root


def test_each_layer_has_its_first_finding(program, checkout):
    bugs = {"MINIKV_BUG": "snapshot-wipes-log", "MINISTORE_BUG": "scan-without-txn"}
    result = report(program, checkout, "--fuzz", "--runs", 100, code=1, **bugs)
    findings = [(failure["layer"], failure["rule"]) for failure in result["failures"]]
    assert findings == [("raft", "snapshotCovers"), ("raftstore", "response")]


def test_the_store_is_not_blamed_for_the_raft_package(program, checkout):
    bug = {"MINIKV_BUG": "overwrite-not-saved"}
    result = report(program, checkout, "--fuzz", "--runs", 15, code=1, **bug)
    assert [failure["layer"] for failure in result["failures"]] == ["raft"]
    assert (result["verdict"], result["raftstore"]["verdict"]) == ("broken", "none")
    assert result["raftstore"]["abandonedRuns"] > 0
    assert result["raftstore"]["runs"] == 15


def test_a_raft_need_not_work_in_term_0(program, checkout):
    arguments = ["--fuzz", "--runs", 5, "--layer", "raft", "--stage", "elections"]
    assert report(program, checkout, *arguments)["failure"] is None


def test_the_user_chooses_which_of_two_failures_to_open(program, checkout, folder):
    bugs = ["MINIKV_BUG=restart-wipes-vote", "MINISTORE_BUG=scan-without-txn", "CGO_ENABLED=0"]
    command = ["env", f"PATH={os.environ['PATH']}", *bugs, program, "attach", checkout]
    with Pane(80, 24, folder) as pane:
        pane.run(quoted(*command, "--fuzz", "--runs", "100"))
        pane.until("Type 1 to 2", seconds=300)
        pane.until("Failure 1, with the raft package alone: .* voted twice")
        pane.enter("2")
        pane.until(r"paused \d|RULE VIOLATED", seconds=60)
        pane.until("scan")


def test_a_type_error_in_the_store_is_the_students(program, folder):
    package = copy_with_variants(folder / "store")
    (package / "wrong.go").write_text(
        "package raftstore\nfunc (ps *PeerStorage) count() int { return ps.Engines.Raft }\n"
    )
    output = attach(program, package, "--fuzz", "--runs", 1, code=2).stdout
    assert "Your code does not compile" in output and "badger.DB" in output
    assert output.splitlines()[-1].startswith("The raftstore was not tested")


def test_modules_may_be_switched_off(program, checkout):
    arguments = ["--fuzz", "--runs", 1, "--layer", "raft"]
    assert report(program, checkout, *arguments, GO111MODULE="off")["runs"] == 1


def test_an_entry_that_append_does_not_overwrite_is_the_stores_fault(program, checkout):
    arguments = ["--fuzz", "--runs", 30, "--layer", "raftstore"]
    result = report(program, checkout, *arguments, code=1, MINISTORE_BUG="keeps-old-entries")
    assert result["failure"]["function"] == "Append"
    assert "but that entry is not on its disk" in result["failure"]["says"]


@pytest.mark.long
def test_a_loser_that_stays_a_candidate_stalls_and_gets_a_warning_without_a_line(program, folder):
    arguments = [minikv_variants.copy_with_variants(folder / "kv"), "--fuzz", "--runs", 60]
    output = attach(program, *arguments, code=1, MINIKV_BUG="loser-stays-candidate").stdout
    text = " ".join(output.split())
    assert "is still a candidate in the leader's term" in text
    assert re.search(r"Warning: .* but stayed a candidate\. cluster ", text)
