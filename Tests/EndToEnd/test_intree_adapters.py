"""`go vet` for Adapters/_intree, in the trees that `attach` itself hands to the compiler.

etcd/pointers.go is not covered, because it needs a newer etcd than Debian's.
"""

import json
import os
import shutil
import subprocess
from pathlib import Path

import pytest
from minikv_variants import MINIKV
from ministore_variants import copy_store
from support import require, unavailable, write

pytestmark = pytest.mark.cpu

ETCD = Path("/usr/share/gocode/src/go.etcd.io/etcd/raft")

# Keeps the first overlay, and builds nothing.
GO = """#!/bin/sh
[ "$1" = build ] || exec "{go}" "$@"
[ -e "{kept}" ] || cp -R "$GOTMPDIR" "{kept}"
exit 1
"""


def vet(program, folder, checkout, *arguments, **variables):
    """Writes the overlay into the checkout, vets that, and returns the names of the added files."""
    require("go")
    kept = folder / "kept"
    write(folder / "go", GO.format(go=shutil.which("go"), kept=kept)).chmod(0o755)
    variables |= {"GOPROXY": "off", "GOFLAGS": "", "CGO_ENABLED": "0"}
    path = f"{folder}:{os.environ['PATH']}"
    program.run("attach", checkout, "--fuzz", *arguments, PATH=path, **variables)
    overlay = json.loads((kept / "overlay.json").read_text())["Replace"]
    for target, source in overlay.items():
        assert Path(target).is_relative_to(checkout.resolve())
        Path(target).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(kept / Path(source).name, target)
    subprocess.run(["go", "vet", "./..."], cwd=checkout, env=os.environ | variables, check=True)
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
