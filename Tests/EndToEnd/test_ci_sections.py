"""The sections of .ci/run and .ci/soak neither hide a failure nor stop the other tests."""

import re

import pytest
from support import ROOT, Program

SETUP = 'set -euo pipefail; . "$0"; fails_midway() { false; true; }; '


@pytest.mark.parametrize(
    ("sections", "results"),
    [
        ("required_section A true; background_section 5 B true", {"A": "ok", "B": "ok"}),
        ("section A fails_midway; section B true", {"A": "FAILED", "B": "ok"}),
        ("section A fail reason; section B no-such-tool", {"A": "FAILED", "B": "FAILED"}),
        ("background_section 5 A fails_midway; section B true", {"A": "FAILED", "B": "ok"}),
        ("required_section A fails_midway; section B true", {"A": "FAILED"}),
    ],
)
def test_the_summary_and_the_exit_code(sections, results):
    result = Program("/bin/bash").run("-c", f"{SETUP}{sections}; finish", ROOT / ".ci/common.sh")
    rows = re.findall(r"^(\w+) .* CPU  (\w)$", result.stdout.partition("Summary")[2], re.M)
    assert {title: outcome for outcome, title in rows} == results, result
    assert result.code == ("FAILED" in results.values())
