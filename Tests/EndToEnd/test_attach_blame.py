"""A report names the node that is at fault, and no node if the fault is Raftarium's."""

# ruff: noqa: F811

import shutil
from pathlib import Path

import pytest
from minikv_variants import MINIKV, edit
from support import write
from test_attach_mit import LAB, attach, fuzz, search_path  # noqa: F401

pytestmark = pytest.mark.cpu


@pytest.fixture
def lab(folder: Path) -> Path:
    return Path(shutil.copytree(LAB, folder / "lab"))


def test_an_unexpected_signature_gets_no_verdict(attach, lab):
    edit(lab / "raft/raft.go", "ClientEnd, me int,", "ClientEnd, group int, me int,")
    result = attach("--fuzz", "--runs", 3, lab=lab, code=2)
    assert "Make(peers" in result.stdout + result.stderr


@pytest.mark.long
def test_truncation_is_found_although_the_leader_sends_only_on_a_timer(fuzz, lab):
    edit(lab / "raft/raft.go", "\trf.persist()\n\trf.broadcast()\n", "\trf.persist()\n")
    replication = lab / "raft/replication.go"
    edit(replication, "\t\t}\n\t\tgo rf.request(peer)()\n", "\t\t}\n")
    edit(
        replication,
        "reply.IsChanged = rf.store(previous+1, args.Entries)",
        "rf.log = append(rf.log[:rf.position(previous+1)], args.Entries...); rf.persist()",
    )
    assert "runcate" in fuzz(100, lab=lab, code=1)["failure"]["rule"]


@pytest.mark.long
def test_a_follower_that_times_out_shows_how_it_handled_the_last_request(attach, lab, folder):
    edit(
        lab / "raft/replication.go",
        "\tisCurrent := rf.follow(args.Term)\n",
        """if isEmpty := len(args.Entries) == 0; isEmpty && args.Term == rf.currentTerm {
            rf.role, reply.Term, reply.Success = follower, rf.currentTerm, isEmpty
            return
        }
        @""",
    )
    commands = write(folder / "list", "cluster nodes=3 seed=1 faults=lab strict=1\nelect\nidle")
    report = " ".join(attach("--replay", commands, lab=lab, code=1).stdout.split())
    assert "isEmpty" in report and "without sending" not in report


def test_a_false_acknowledgment_of_a_snapshot_names_the_follower(fuzz, folder):
    lab = Path(shutil.copytree(MINIKV, folder / "kv"))
    edit(
        lab / "raft/follower.go",
        "\t\tr.install(m.Snapshot)\n\t\treply.Index = r.RaftLog.committed\n",
        "oldEnd := r.RaftLog.LastIndex()\n@if oldEnd > r.RaftLog.LastIndex() {\n"
        "reply.Index = oldEnd\n}\n",
    )
    failure = fuzz(100, lab=lab, code=1)["failure"]
    assert "In its reply to a snapshot" in failure["says"]
    assert any("reply.Index = oldEnd" in line["code"] for line in failure["source"])
