"""A figure records a digest of its scene, which no change of the picture may alter."""

import re

import pytest

ELECTED = "cluster nodes=5 seed=63 gc-limit=10 bandwidth=200KiB chunk=1KiB ordered=on engine=11"
# The digests are those that version 1.2 wrote.
STORIES = {
    "49fd3b513e8e83f8": [
        "cluster nodes=5 seed=41 engine=11",
        "run until sent MsgVoteResp",
        "run 3ms",
    ],
    "f7b2ee4c68350609": [
        f"{ELECTED} rules=tinykv",
        "run until leader",
        "run 80ms",
        "propose leader put k 1",
        "run 80ms",
        "crash leader",
        "timers align",
        "run until sent MsgVoteResp",
        "run 3ms",
    ],
    "5b65f52c48a9993f": [
        f"{ELECTED} rules=tinykv",
        "run until leader",
        "run 80ms",
        "propose leader put k 1",
        "run 80ms",
        "partition n1 n4 | n2 n3 n5",
        "propose leader put k 2",
        "run 700ms",
        "propose leader put k 3",
        "run 9ms",
    ],
    "cf10d14bcaee328b": [
        "cluster nodes=5 seed=5 ordered=on gc-limit=20 chunk=32B bandwidth=20KiB",
        "run until leader",
        "workload clients=2 short=on",
        "run 250ms",
        "crash n3",
        "run 1900ms",
        "restart n3",
        "run until transfers == 1",
        "run 9ms",
    ],
}


@pytest.mark.parametrize("digest", STORIES)
def test_a_scene_keeps_its_digest(program, folder, digest):
    script = folder / "story.raft"
    script.write_text("\n".join(["raftarium 1", *STORIES[digest], 'say "x"', ""]))
    program.output("export", script, "--markdown", folder / "notes.md")
    figure = (folder / "notes-figures" / "page-01.svg").read_text()
    assert re.findall(r"raftarium-scene \w+ (\w+)", figure) == [digest]
