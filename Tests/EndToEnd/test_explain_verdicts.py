"""`explain` judges all that it is given, says so first, and tells by its exit code."""

import gzip
import json
from pathlib import Path

import pytest
from support import Program, write

CLEAN = "1 STAT S1 role=L term=1 vote=1\n"
TWO_LEADERS = CLEAN + "2 STAT S2 role=L term=1 vote=2\n"
UNREAD = CLEAN + "2 STAT S1000 role=L term=1\n"
MODES = [[], ["--json"], ["--summary"], ["--html", "-"], ["--open", "--linear"]]


def election(region: int, peer: int, padding: int = 0) -> str:
    """The line in which a peer of TiKV wins term 6."""
    return (
        f"[2026/01/01 09:00:01.000 +00:00] [INFO] [{'x' * padding}raft.rs:1] "
        f'["became leader at term 6"] [term=6] [raft_id={peer}] [region_id={region}]\n'
    )


def verdict(program: Program, *files: Path) -> dict:
    return json.loads(program.run("explain", "--json", *files).stdout.splitlines()[0])


@pytest.mark.parametrize("mode", MODES, ids=" ".join)
def test_every_output_has_the_same_exit_code(
    program: Program, folder: Path, mode: list[str]
) -> None:
    logs = {
        CLEAN: 0,
        TWO_LEADERS: 1,
        UNREAD: 2,
        "TEST A\n" + CLEAN + "TEST B\n" + UNREAD: 2,
        election(1, 7): 0,
        election(1, 7) + election(1, 8): 1,
        election(1, 7) + election(1, 8, padding=700): 2,
    }
    for log, code in logs.items():
        file = write(folder / "run.log", log)
        result = program.run("explain", *mode, file)
        assert result.code == code, result
        says_unfinished = "check is unfinished" in result.stdout or "unfinished:" in result.stdout
        assert says_unfinished == (code == 2), result


def test_violations_in_late_groups_come_first(program: Program, folder: Path) -> None:
    healthy = "".join(election(region, 1000 + region) for region in range(1, 301))
    log = write(folder / "store.log", healthy + election(250, 7) + election(300, 8))
    assert verdict(program, log)["brokenGroups"] == ["region 250", "region 300"]
    text = program.run("explain", log).stdout
    assert text.index("first rule violation") < text.index("region 250, region 300")
    assert text.index("region 250, region 300") < text.index("Raft groups in these logs")


def test_the_stores_of_a_cluster_are_compared(program: Program, folder: Path) -> None:
    logs = []
    for peer in (7, 8):
        vote = election(1, peer).replace("became leader at term 6", "received votes response")
        vote = vote.replace("[term=6]", f"[vote=true] [from={peer + 10}] [term=6]")
        (folder / f"store{peer}").mkdir()
        logs.append(write(folder / f"store{peer}/tikv.log", vote + election(1, peer)))
    assert verdict(program, *logs)["verdict"] == "broken"
    side_by_side = [write(folder / f"{peer}.log", election(1, peer)) for peer in (7, 8)]
    assert verdict(program, *side_by_side)["verdict"] == "broken"


def test_the_servers_of_each_of_many_runs_are_compared(program: Program, folder: Path) -> None:
    logs = []
    for run in range(40):
        (folder / str(run)).mkdir()
        for server in (1, 2):
            term = 1 if run == 39 else server
            line = f"{server} STAT S{server} role=L term={term}\n"
            logs.append(write(folder / f"{run}/s{server}.log", line))
    found = verdict(program, *logs)
    assert (found["verdict"], found["file"]) == ("broken", str(logs[-1]))


def test_a_truncated_archive_is_unfinished(program: Program, folder: Path) -> None:
    log = write(folder / "run.log.gz", gzip.compress(CLEAN.encode() * 100)[:-4])
    found = verdict(program, log)
    assert found["verdict"] == "unfinished"
    assert "run.log.gz" in found["unfinished"]


@pytest.mark.parametrize("stray", ["", "make: done\n"], ids=["empty", "unrelated"])
def test_a_stray_file_does_not_keep_servers_apart(
    program: Program, folder: Path, stray: str
) -> None:
    texts = [stray, *TWO_LEADERS.splitlines(keepends=True)]
    logs = [write(folder / f"s{number}.log", text) for number, text in enumerate(texts)]
    found = verdict(program, *logs)
    assert (found["verdict"], found["file"], found["line"]) == ("broken", str(logs[2]), 1)


def test_a_file_that_is_left_out_of_the_merge_is_still_checked(
    program: Program, folder: Path
) -> None:
    late = "waiting\n" * 5000 + TWO_LEADERS
    texts = [late, CLEAN, "2 STAT S2 role=F term=1\n"]
    logs = [write(folder / f"s{number}.log", text) for number, text in enumerate(texts)]
    found = verdict(program, *logs)
    assert (found["file"], found["line"], found["runs"]) == (str(logs[0]), 5002, 2)


def test_an_unrecognized_file_leaves_the_verdict_unfinished(program: Program, folder: Path) -> None:
    known = write(folder / "known.log", election(1, 7))
    other = write(folder / "other.log", "peer 8 took over\n")
    found = verdict(program, known, other)
    assert found["verdict"] == "unfinished" and "other.log" in found["unfinished"]
    assert "other.log" not in program.run("explain", "--anonymous", known, other).stdout
    assert verdict(program, known, write(other, "\n"))["verdict"] == "none"


def test_what_the_report_does_not_list_is_counted(program: Program, folder: Path) -> None:
    servers = range(1, 25)
    falling = "".join(f"{10 - t} STAT S{s} role=F term={t}\n" for t in (5, 4) for s in servers)
    log = write(folder / "run.log", f"TEST A\n{falling}TEST B\n{CLEAN}TEST C\n{TWO_LEADERS}")
    first, *later = program.run("explain", "--json", log).stdout.splitlines()
    assert (json.loads(first)["runs"], json.loads(first)["brokenRuns"]) == (3, 2)
    assert len(later) == len(servers) - 1
    text = program.run("explain", log).stdout
    assert f"There are {len(later) - 5} more" in text and "2 of them violate" in text


def test_a_page_has_only_events_and_says_which(program: Program, folder: Path) -> None:
    states = "".join(f"{n} STAT S1 role=F term={n}\npassword=hunter2\n" for n in range(1, 1601))
    page = program.output("explain", "--html", "-", write(folder / "run.log", states))
    assert "hunter2" not in page
    assert "Showing lines 199 to 3199" in page
