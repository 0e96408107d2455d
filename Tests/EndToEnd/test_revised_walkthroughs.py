"""A caption stays on its event when its walkthrough is tidied and edited."""

from pathlib import Path

import pytest
from support import Program, write

# With this bandwidth, a longer value delays every later message by microseconds.
RECORDING = """raftarium 1
cluster nodes=3 seed=7 bandwidth=200KiB ordered=on gc-limit=10 chunk=1KiB engine=11
@41 partition n2 | n1 n3
@41 propose leader put x 1
@41 propose leader put y 2
@80 propose leader put x 9
@96 heal
@121 say "Repaired."
"""


def test_a_longer_value_in_a_tidied_script_moves_no_caption(program: Program) -> None:
    script = program.output("tidy", "-", input=RECORDING)
    assert "put x 9" in script
    edited = script.replace("put x 9", "put x 10")
    assert "n2 deletes" in program.output("export", "-", "--frame", "-", "--to", 1, input=edited)


def test_tidy_names_the_captions_that_it_leaves_out(program: Program, folder: Path) -> None:
    text = RECORDING + 'branch "other" from "main" at 50\n@50 crash n1\n'
    result = program.run("tidy", write(folder / "a.raft", text))
    assert "Repaired." in result.stderr and "Repaired." not in result.stdout
    advice = result.stderr.split("`")[1]
    assert "Repaired." in program.output("tidy", "-", input=f"{text}{advice}\n")


@pytest.mark.parametrize("command", [["tidy"], ["trim", "a.."]], ids=["tidy", "trim"])
def test_published_comments_are_kept(program: Program, command: list[str]) -> None:
    comments = ["# Summary: A repair", "# Remember: The leader's log wins."]
    text = RECORDING + "\n".join(['@121 mark "a"', *comments, ""])
    script = program.output(command[0], "-", *command[1:], input=text)
    assert set(comments) <= set(script.splitlines())
    assert "ok" in program.output("verify", "-", input=script)


def test_trim_omits_undone_captions_and_names_those_on_other_branches(program: Program) -> None:
    recording = """raftarium 1
# recorded by raftarium 1.4
cluster nodes=3 seed=7 engine=11
@10 mark "a"
@10 say "Oops."
@10 unsay "Oops."
@30 mark "b"
branch "other" from "main" at 20
@20 crash n1
@20 say "Elsewhere."
@20 mark "c"
switch "main"
"""
    to_side_branch = program.output("trim", "-", "a..c", input=recording)
    assert "Elsewhere." in to_side_branch and "Oops." not in to_side_branch
    on_main = program.run("trim", "-", "a..b", input=recording)
    assert "Elsewhere." in on_main.stderr and "Elsewhere." not in on_main.stdout
