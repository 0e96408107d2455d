"""The libraries as a client sees them: the documented examples run.

The client package depends on this repository through git, so only committed changes are tested.
"""

import re
import shutil
import subprocess

import pytest
from support import ROOT, require, write

pytestmark = pytest.mark.swift

SIM_PAGE = ROOT / "Sources/Engine/RaftSim/RaftSim.docc/RaftSim.md"
CORE_PAGE = ROOT / "Sources/Engine/RaftCore/RaftCore.docc/RaftCore.md"


def swift_blocks(page):
    return re.findall(r"^```swift\n(.*?)^```$", page.read_text(), re.M | re.S)


@pytest.fixture(scope="module")
def client(module_folder):
    """A package with the manifest from the docs, pointed at this repository's HEAD."""
    require("swift", "git")
    revision = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=ROOT, text=True).strip()
    manifest = (
        swift_blocks(SIM_PAGE)[0]
        .replace("file:///path/to/raftarium", f"file://{ROOT}")
        .replace('branch: "main"', f'revision: "{revision}"')
        # SwiftPM names a package after its folder.
        .replace('package: "raftarium"', f'package: "{ROOT.name}"')
    )
    assert f"file://{ROOT}" in manifest, f"the first Swift block of {SIM_PAGE} is not the manifest"
    write(module_folder / "Package.swift", manifest)
    shutil.copy(ROOT / "Package.resolved", module_folder)
    (module_folder / "Sources/example").mkdir(parents=True)
    return module_folder


def run_main(client, source):
    write(client / "Sources/example/main.swift", source)
    options = "--build-system native --disable-index-store -debug-info-format none".split()
    command = ["swift", "run", *options, "example"]
    process = subprocess.run(command, cwd=client, capture_output=True, text=True)
    assert process.returncode == 0, process.stderr + process.stdout
    return process.stdout


def test_simulation_example_elects_a_leader(client):
    output = run_main(client, swift_blocks(SIM_PAGE)[1])
    assert re.search(r"^n[123] leader term 1 ", output, re.M)
    assert len(re.findall(r"^n[123] ", output, re.M)) == 3


def test_causality_example_traces_the_vote(client):
    output = run_main(client, swift_blocks(SIM_PAGE)[2])
    assert re.search(r"^because .* voteCounted ", output, re.M)


def test_protocol_example_commits_and_applies(client):
    output = run_main(client, swift_blocks(CORE_PAGE)[0])
    assert re.search(r"^n1 is leader in term 1, commit 2$", output, re.M)
    assert "applies 2: x=1" in output
