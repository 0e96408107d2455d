"""The fuzzer and the exhaustive search find injected bugs, and find nothing without them."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from support import ROOT, sample

pytestmark = [pytest.mark.cpu, pytest.mark.usefixtures("optimized_program")]

# The comment with which `explore --print` reports a counterexample.
FOUND_IN_STEPS = r"^# yes, in (\d+) step"

# The injected bugs within the bounds of `explore`, and the steps of their shortest counterexample.
COUNTEREXAMPLES = {
    "half-quorum": 1,
    "double-vote": 3,
    "hard-state-not-loaded": 3,
    "hard-state-not-persisted": 3,
    "acknowledge-before-sync": 3,
    "acknowledge-at-propose": 4,
    "stale-append-accepted": 5,
    "commit-not-persisted": 7,
    "heartbeat-commit-uncapped": 7,
    "any-log-wins": 8,
    "write-batch-written-twice": 8,
}


def explore(program, script, *options):
    bounds = "--until violation --timeouts 2 --crashes 1 --proposals 1".split()
    return program.run("explore", "-", *bounds, *options, input=f"raftarium 1\n{script}\n")


def test_mutated_scripts_never_crash_the_program(program):
    assert program.run("fuzz", "--texts", "--seconds", 10, "--seed", 1).code == 0


def test_every_lesson_verifies(program):
    assert program.run("verify", "--all").code == 0


@pytest.mark.parametrize("rules", ["default", "tinykv engine=12"])
def test_a_crash_at_any_write_is_safe(program, rules):
    [script] = ROOT.glob("Tests/**/CrashSweep.raft")
    text = script.read_text().replace("\ncluster ", f"\ncluster rules={rules} ")
    assert program.run("fuzz", "--crash-sweep", "-", input=text).code == 0


def test_the_crash_sweep_accepts_a_script_that_adds_a_node(program):
    script = "raftarium 1\ncluster nodes=1\ncampaign n1\nrun 10ms\nadd n2\nrun 10ms\n"
    assert program.run("fuzz", "--crash-sweep", "-", input=script).code == 0


def test_a_negative_number_of_events_is_a_usage_error(program):
    result = program.run("fuzz", "--seeds", 1, "--events=-1")
    assert result.code == 2
    assert "--events" in result.stderr


@pytest.mark.parametrize("seeds", sample(["1..40", "41..500"], "1..40"))
def test_random_runs_violate_no_invariant(program, seeds):
    assert program.run("fuzz", "--seeds", seeds).code == 0


def test_a_seed_gives_the_same_run_in_two_processes(program):
    first, second = (program.output("fuzz", "--seeds", "7..7", "--print") for _ in range(2))
    assert first == second
    assert first.startswith("raftarium 2\n") and " engine=" in first


# `InjectedBugTests` checks one known seed for each bug.
@pytest.mark.long
def test_fuzzer_finds_every_injected_bug_and_nothing_without_it(program):
    assert program.run("fuzz", "--score").code == 0


@pytest.mark.parametrize(
    "name",
    [
        "TestConfChangeSnapshotUnreliableRecoverConcurrentPartition3B",
        pytest.param("all", marks=pytest.mark.long),
    ],
)
def test_clusters_recover_in_cluster_tests(program, name):
    assert program.run("fuzz", "--cluster-test", name, "--seeds", "1..1").code == 0


@pytest.mark.parametrize(
    ("script", "depth", "long_depth"),
    [
        ("cluster nodes=3", 10, 13),
        ("cluster nodes=3 prevote=on checkquorum=on ordered=on\nrun until applied 1", 5, 7),
    ],
    ids=["from the start", "with a leader"],
)
def test_no_order_of_events_violates_an_invariant(program, pytestconfig, script, depth, long_depth):
    depth = long_depth if pytestconfig.getoption("long") else depth
    assert explore(program, script, "--depth", depth).code == 1


@pytest.mark.parametrize(("bug", "steps"), COUNTEREXAMPLES.items())
def test_search_finds_the_shortest_counterexample(program, bug, steps):
    result = explore(program, f"cluster nodes=3\nbreak {bug}", "--depth", 13, "--print")
    assert result.code == 0
    assert re.findall(FOUND_IN_STEPS, result.stdout, re.M) == [str(steps)]
    assert program.run("verify", "-", input=result.stdout).code == 0


def test_random_search_finds_figure_8_from_an_empty_cluster(program):
    script = "raftarium 1\ncluster nodes=3 noop=off entries=1\nbreak figure-8\n"
    bounds = "--until violation --depth 60 --timeouts 6 --proposals 2 --crashes 2".split()
    result = program.run("explore", "-", *bounds, "--print", input=script)
    assert result.code == 0
    assert re.search(FOUND_IN_STEPS + r"s \(not necessarily the shortest\)$", result.stdout, re.M)
    assert program.run("verify", "-", input=result.stdout).code == 0


def test_benchmark_runs(program):
    sizes = "--repetitions 1 --entries 2000 --steps 20000 --behind 5000 --history 10000"
    assert program.run("bench", *sizes.split()).code == 0


def test_why_benchmark_confirms_a_cause_in_a_long_session(program):
    results = json.loads(program.output("bench", "--why", "--repetitions", 1, "--json"))["why"]
    assert results["steps"] >= 10_000 and results["check"]["median"] > 0


def test_export_benchmark_measures_every_export_at_two_sizes(program):
    results = json.loads(program.output("bench", "--exports", "--steps", 40, "--json"))["exports"]
    # The last two compare a walkthrough's cast with its Markdown.
    assert [result["size"] for result in results] == ([1] * 5 + [10] * 5) * 3 + [1, 1]
    for name in ("seconds", "runSeconds", "peakBytes", "fileBytes"):
        assert all(result[name] > 0 for result in results)


@pytest.mark.skipif(
    not os.environ.get("RAFTARIUM_TRACES"),
    reason="optional: RAFTARIUM_TRACES names a folder with trace archives of etcd's raft",
)
@pytest.mark.parametrize("archive", ["core", "more"])
def test_traces_of_etcd_raft_are_reproduced(program, archive):
    traces = Path(os.environ["RAFTARIUM_TRACES"])
    follower = traces / "../tools/follow_traces.py"
    subprocess.run([sys.executable, follower, program, traces / f"{archive}.tar.gz"], check=True)


@pytest.mark.parametrize(
    ("options", "refusal"),
    [
        ("--seeds 1 --seed 17", "--seed needs --texts"),
        ("--seeds 1 mine.raft", "mine.raft needs --texts"),
        ("--texts --count 1 --score", "--score cannot be combined with --texts"),
        ("--texts --count 1 --bug double-vote", "--bug cannot be combined with --texts"),
    ],
)
def test_an_option_that_would_be_ignored_is_refused(program, options, refusal):
    result = program.run("fuzz", *options.split())
    assert result.code == 2 and refusal in result.stderr
