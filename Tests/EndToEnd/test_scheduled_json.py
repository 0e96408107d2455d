"""`run --json` shows narration that names a moment with the cluster at that moment."""

import json
from pathlib import Path

from support import Program, write

HEADER = "raftarium 1\ncluster nodes=3 seed=7 engine=11\n"


def answers(program: Program, file: Path | str, script: str = "") -> list[dict]:
    output = program.output("run", "--json", file, input=script)
    return [json.loads(line) for line in output.splitlines()]


def test_each_line_has_its_own_moment_in_the_scripts_order(program: Program, folder: Path) -> None:
    lines = ['@60 say "Ahead."', "@20 crash n1", "@90 restart n1", '@30 mark "past"', '@95 say "End."']
    script = write(folder / "a.raft", HEADER + "\n".join(lines) + "\n")
    _, *found = answers(program, script)
    assert [answer["command"] for answer in found] == lines
    assert [answer["step"] for answer in found] == [60, 20, 90, 30, 95]
    assert [answer["nodes"][0]["alive"] for answer in found] == [False, False, True, False, True]


def test_a_condition_is_a_moment_too(program: Program, folder: Path) -> None:
    waiting = write(folder / "a.raft", HEADER + '@when (leader) say "Won."\nrun 1s\n')
    running = write(folder / "b.raft", HEADER + "run until leader\n")
    caption, elected = answers(program, waiting)[1], answers(program, running)[1]
    assert (caption["step"], caption["nodes"]) == (elected["step"], elected["nodes"])


def test_a_conversation_answers_with_a_past_moment(program: Program) -> None:
    assert answers(program, "-", HEADER + 'run 1s\n@5 say "Early."\n')[-1]["step"] == 5
