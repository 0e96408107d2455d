"""`.ci/engine --check` names the line of what Embedded Swift lacks."""

import runpy
from pathlib import Path

import pytest
from support import ROOT, require, write

pytestmark = pytest.mark.cpu

DECLARATIONS = """protocol Shape { var sides: Int { get } }
struct Square: Shape { let sides = 4 }
struct Failure: Error {}
"""
SHIM = ROOT / "Sources/Export/PageEngine/Traps.swift"
BREACHES = [
    "func use(_ all: [Int]) -> [Int?] { all }",
    "func use(_ all: [(Int, Int)]) -> [(x: Int, y: Int)] { all }",
    "func use(_ all: [Int: Int]) -> [Int: Int?] { all }",
    "func use(_ all: [Int: Int]) -> [Int: Int] { all.merging(all, uniquingKeysWith: max) }",
    "func use(_ shape: any Shape) -> Int { shape.sides }",
    "func use(_ shape: some Shape) -> Bool { shape as? Square != nil }",
    "func use(_ path: KeyPath<Square, Int>) -> Int { Square()[keyPath: path] }",
    "func use() throws { throw Failure() }",
    "class Box { func use<Value>(_ value: Value) {} }",
    'func use() -> String { "\\(Square())" }',
    "func use(_ time: Int64) -> Int { Int(time) }",
]


def check(line: str, folder: Path) -> None:
    require("swiftc")
    engine = runpy.run_path(str(ROOT / ".ci/engine"))
    paths = [SHIM, write(folder / "Sample.swift", DECLARATIONS + line)]
    engine["check"](paths, engine["find_swift"]()[0], folder)


def test_allowed_code_passes(folder):
    check('func use(_ shape: some Shape) -> [String?] { ["\\(shape.sides)"].map { $0 } }', folder)


@pytest.mark.parametrize("line", BREACHES)
def test_a_breach_is_named(line, folder):
    with pytest.raises(SystemExit, match="Sample.swift:4:"):
        check(line, folder)
