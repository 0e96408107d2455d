"""Catches performance changes by counting instructions, which a busy machine does not affect.

After an intended change, run this file with --update-counts.
"""

import os
import re
import subprocess
from pathlib import Path

import pytest
from support import require, write

pytestmark = pytest.mark.cpu

BASELINE = Path(__file__).with_name("instruction_counts.txt")
TOLERANCE = 0.05
SCRIPTS = {
    "quiet": "cluster nodes=5 seed=7\nrun 60s\n",
    "busy": "cluster nodes=5 seed=7\nworkload clients=3 rate=200/s\nrun 3s\ncrash leader\nrun 2s\n"
    "restart n1\nrun until value k1 == x or leader within 3s\nrun 1s\n",
    "fifty": "cluster nodes=50 seed=7\nrun until leader\nrun 4s\n",
    # A delivery must not look at the messages that wait at the frozen node.
    "frozen": "cluster nodes=3 seed=7 ordered=on duplicate=5%\nrun 1s\nfreeze n1\nrun 40s\n"
    "thaw n1\nrun 1s\n",
}
# Otherwise hashes are seeded randomly, and libc picks a memcpy that depends on the CPU.
REPRODUCIBLE = {
    "SWIFT_DETERMINISTIC_HASHING": "1",
    "LANG": "C.UTF-8",
    "GLIBC_TUNABLES": "glibc.cpu.hwcaps=-AVX512F,-AVX512VL,-AVX512BW,-AVX2,-AVX,-ERMS,-FSRM,"
    "-AVX_Fast_Unaligned_Load,-SSSE3,-Fast_Unaligned_Copy",
}


@pytest.fixture(scope="module")
def stripped_program(optimized_program, module_folder):
    """Valgrind would spend minutes reading the symbols."""
    require("strip", "valgrind")
    subprocess.run(["strip", "-o", module_folder / "raftarium", optimized_program], check=True)
    return module_folder / "raftarium"


@pytest.mark.parametrize("name", SCRIPTS)
def test_instruction_count_matches_the_baseline(stripped_program, folder, pytestconfig, name):
    script = write(folder / "run.raft", "raftarium 1\n" + SCRIPTS[name])
    callgrind = ["valgrind", "--tool=callgrind", "--callgrind-out-file=/dev/null"]
    process = subprocess.run(
        [*callgrind, stripped_program, "run", script],
        env=os.environ | REPRODUCIBLE,
        capture_output=True,
        text=True,
    )
    assert process.returncode == 0, process.stdout + process.stderr
    count = int(re.search(r"Collected : (\d+)", process.stderr)[1])

    baseline = dict(line.split() for line in BASELINE.read_text().splitlines())
    if pytestconfig.getoption("update_counts"):
        baseline[name] = count
        BASELINE.write_text("".join(f"{key} {value}\n" for key, value in baseline.items()))
    print(f"{name}: {count:,} instructions, {count / int(baseline[name]):.3f} of the baseline")
    assert count == pytest.approx(int(baseline[name]), rel=TOLERANCE), "intended? --update-counts"
