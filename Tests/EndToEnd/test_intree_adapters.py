"""The trees that `attach` hands to the compiler: `go vet` for Adapters/_intree, and the stages.

etcd/pointers.go is not vetted, because it needs a newer etcd than Debian's.
"""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from minikv_variants import MINIKV, edit
from ministore_variants import copy_store, copy_without_snapshots
from support import require, unavailable, write

pytestmark = pytest.mark.cpu

ETCD = Path("/usr/share/gocode/src/go.etcd.io/etcd/raft")

OFFLINE = {"GOPROXY": "off", "GOFLAGS": "", "CGO_ENABLED": "0"}

# Keeps the first overlay, and builds nothing.
GO = """#!/bin/sh
[ "$1" = build ] || exec "{go}" "$@"
[ -e "{kept}" ] || cp -R "$GOTMPDIR" "{kept}"
exit 1
"""


def lay_overlay(program, folder, checkout, *arguments, **variables):
    """Writes the overlay into the checkout, and returns its paths."""
    require("go")
    kept = folder / "kept"
    write(folder / "go", GO.format(go=shutil.which("go"), kept=kept)).chmod(0o755)
    path = f"{folder}:{os.environ['PATH']}"
    program.run("attach", checkout, "--fuzz", *arguments, PATH=path, **OFFLINE, **variables)
    overlay = json.loads((kept / "overlay.json").read_text())["Replace"]
    for target, source in overlay.items():
        assert Path(target).is_relative_to(checkout.resolve())
        Path(target).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(kept / Path(source).name, target)
    return overlay


def vet(program, folder, checkout, *arguments, **variables):
    """Returns the names of the files that the build adds."""
    overlay = lay_overlay(program, folder, checkout, *arguments, **variables)
    environment = os.environ | OFFLINE | variables
    subprocess.run(["go", "vet", "./..."], cwd=checkout, env=environment, check=True)
    return {Path(target).name.removeprefix("zz_raftarium_") for target in overlay}


def test_the_raftstore_and_rawnode(program, folder):
    checkout = copy_store(folder / "store").parents[1]
    assert {"rawnode.go", "transport.go"} <= vet(program, folder, checkout, "--layer", "raftstore")


def test_tinykv_without_rawnode(program, folder):
    checkout = shutil.copytree(MINIKV, folder / "minikv")
    (checkout / "raft/rawnode.go").unlink()
    assert "early.go" in vet(program, folder, checkout)


def test_etcd(program, folder):
    if not ETCD.exists():
        unavailable("install the package golang-etcd-server-dev")
    package = folder / "src/example.com/raft"
    package.mkdir(parents=True)
    for source in set(ETCD.glob("*.go")) - set(ETCD.glob("*_test.go")):
        shutil.copyfile(source, package / source.name)
    mode = {"GO111MODULE": "off", "GOPATH": f"{folder}:/usr/share/gocode"}
    assert "values.go" in vet(program, folder, package, **mode)


# TinyKV's stages

STUBS = """package raft

import pb "example.com/minikv/eraftpb"

func newRaft() *Raft {
\treturn nil
}
func (r *Raft) handleAppendEntries(m pb.Message) {
\t// r.send(pb.Message{Entries: m.Entries})
}
func (r *Raft) handleSnapshot(m pb.Message) {
\tpanic("later")
}
func (l *RaftLog) nextEnts() []pb.Entry {
\treturn nil
}
"""

# The one statement of each function that has been written. None of this would work.
ELECTS = {"newRaft": "return new(Raft)"}
HAS_LOG = ELECTS | {"nextEnts": "l.committed = 0"}
APPENDS = ELECTS | {"handleAppendEntries": "r.send(pb.Message{Entries: all})"}
SOLUTIONS = [
    (ELECTS, False, "elections"),
    (HAS_LOG, False, "elections"),
    (APPENDS, False, "replication"),
    (APPENDS, True, "persistence"),
    (APPENDS | {"handleSnapshot": "r.Term = m.Term"}, True, "snapshots"),
    (APPENDS | {"nextEnts": "m.MsgType = pb.MessageType_MsgSnapshot"}, True, "snapshots"),
]


def copy_solution(folder, bodies, has_rawnode):
    checkout = shutil.copytree(MINIKV, folder / "minikv")
    for path in checkout.glob("raft/*.go"):
        if path.name != "rawnode.go" or not has_rawnode:
            path.unlink()
    text = STUBS
    for function, body in bodies.items():
        text = re.sub(rf"( {function}\(.*\n).*", rf"\1\t{body}", text)
    write(checkout / "raft/raft.go", text)
    return checkout


def stages(package):
    """The last stage that the adapter can run, and the last that is written."""
    return re.findall(r'"(\w+)"', (package / "zz_raftarium_stage.go").read_text())


def test_the_skeleton_has_nothing_to_test(program, folder):
    result = program.run("attach", copy_solution(folder, {}, False), "--fuzz")
    assert result.code == 2 and "nothing to test yet" in result.stderr


@pytest.mark.parametrize("bodies, has_rawnode, stage", SOLUTIONS)
def test_the_stage_comes_from_signs_of_code(program, folder, bodies, has_rawnode, stage):
    checkout = copy_solution(folder, bodies, has_rawnode)
    lay_overlay(program, folder, checkout)
    assert stages(checkout / "raft")[1] == stage


def test_part_2c_implies_rawnode_even_with_an_empty_function(program, folder):
    checkout = shutil.copytree(MINIKV, folder / "minikv")
    edit(checkout / "raft/rawnode.go", "Advance(ready Ready) {", "@\n}\nfunc unused() {")
    lay_overlay(program, folder, checkout)
    assert stages(checkout / "raft") == ["snapshots", "snapshots"]


def test_the_option_stage_goes_beyond_the_signs(program, folder):
    checkout = copy_solution(folder, ELECTS, False)
    lay_overlay(program, folder, checkout, "--stage", "replication")
    assert stages(checkout / "raft") == ["replication", "elections"]


@pytest.mark.parametrize("unwritten", ["store", "raft"])
def test_part_2c_needs_snapshots_in_both_layers(program, folder, unwritten):
    package = (copy_without_snapshots if unwritten == "store" else copy_store)(folder / "store")
    if unwritten == "raft":
        edit(folder / "store/raft/leader.go", "MsgType: pb.MessageType_MsgSnapshot, ", "")
    lay_overlay(program, folder, folder / "store", "--layer", "raftstore")
    assert stages(package)[1] == "persistence"
