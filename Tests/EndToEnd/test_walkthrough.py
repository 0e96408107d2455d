"""The examples in Contributing.md type-check against the modules of the debug build."""

import re
import shutil
import subprocess

import pytest
from minikv_variants import edit
from support import ROOT, require, unavailable

pytestmark = pytest.mark.swift

BUILD = ROOT / ".build/debug"
GUIDE = ROOT / "Sources/Documentation/Development/Contributing.md"


def make_the_change(folder):
    """Follows the numbered steps, and returns the files that they edit."""
    guide = GUIDE.read_text()
    value, slot, drawing = re.findall(r"^   ```swift\n(.*?)   ```", guide, re.M | re.S)
    label = re.search(r"add `(.*?)` to `usual`", guide)[1]
    # Each edit has a text to find, and its replacement, in which @ stands for that text.
    steps = {
        "NodeField.swift": {"case role\n": "@case retained\n", "case .role: .text(": value + "@"},
        "NodeTableColumns.swift": {"case term,": "@ retained,", " grid = end": slot + "@"},
        "NodeSummary.swift": {
            ".term: [Node": label + "@",
            ".applied: page?": ".retained, @",
            "case .commit: draw(": drawing + "@",
        },
    }
    for name, edits in steps.items():
        for old, new in edits.items():
            edit(folder / name, old, new)
    return [folder / name for name in steps]


def add_the_overlay(folder):
    """Writes the example overlay. It borrows an action, because `Action` is in another module."""
    code = re.search(r"CrashList.swift`:\n\n```swift\n(.*?)```", GUIDE.read_text(), re.S)[1]
    path = folder / "CrashList.swift"
    path.write_text(code.replace("Action.crashList", "Action.help"))
    return path


def test_the_examples_compile(folder):
    require("swiftc")
    if not (BUILD / "Modules").exists():
        unavailable("there is no debug build: run swift build")
    module = shutil.copytree(ROOT / "Sources/UI/Visualizer", folder / "Visualizer")
    edited = [*make_the_change(module / "NodeTable"), add_the_overlay(module / "Overlays")]
    # SwiftPM derives the package's name from its folder.
    plan = (ROOT / ".build/debug.yaml").read_text()
    package = re.search(r'"-module-name","Visualizer".*"-package-name","(.*?)"', plan)[1]
    command = ["swiftc", "-frontend", "-typecheck", "-swift-version", "6", "-I", BUILD / "Modules"]
    command += ["-module-name", "Visualizer", "-package-name", package]
    command += ["-Xcc", f"-fmodule-map-file={BUILD}/EmbeddedFiles.build/module.modulemap"]
    for path in module.rglob("*.swift"):
        command += ["-primary-file", path] if path in edited else [path]
    result = subprocess.run(command, capture_output=True, text=True)
    assert result.returncode == 0, result.stderr
