"""`attach --fuzz` on a TinyKV checkout whose raft package has a bug or a quirk."""

import pytest
from minikv_variants import edit
from ministore_variants import copy_with_variants
from test_attach_tinykv import offline_go, report  # noqa: F401

pytestmark = pytest.mark.cpu


@pytest.fixture(scope="module")
def checkout(module_folder):
    """Its Raft does nothing in term 0, as some solutions do on purpose."""
    root = copy_with_variants(module_folder / "variants").parents[1]
    edit(root / "raft/raft.go", "r.elapsed++", "if r.Term == 0 { return }; @")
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
