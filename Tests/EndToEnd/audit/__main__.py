"""Checks what Raftarium says about random sessions. Exits with code 1 if a statement is false."""

import argparse
import re
import sys
from pathlib import Path

from .auditor import audit


def seed_range(text: str) -> range:
    if match := re.fullmatch(r"(\d+)(?:\.\.(\d+))?", text):
        if seeds := range(int(match[1]), int(match[2] or match[1]) + 1):
            return seeds
    raise argparse.ArgumentTypeError("expected a seed, or a range such as 1..20")


def main() -> int:
    parser = argparse.ArgumentParser(prog="python3 -m Tests.EndToEnd.audit", description=__doc__)
    parser.add_argument("program", type=Path, help="an optimized build of raftarium")
    parser.add_argument(
        "--seeds", type=seed_range, default="1..20", help="a seed or a range (default: 1..20)"
    )
    parser.add_argument(
        "--out",
        type=Path,
        metavar="FOLDER",
        help="write a script for each kind of false statement, and a list of unjudged templates",
    )
    options = parser.parse_args()
    if not options.program.is_file():
        parser.error(f"{options.program} is not a file")
    report = audit(options.program, options.seeds)
    print(report.summary())
    if options.out:
        report.write(options.out)
    return 1 if report.faults else 0


if __name__ == "__main__":
    sys.exit(main())
