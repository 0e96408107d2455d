"""`raftarium attach` on ministore, our raftstore with TinyKV's private names.

Without --long, the only raftstore that is compiled is `variants`.
"""

import re
import statistics

import pytest
from audit.node_table import read_table
from minikv_variants import edit
from ministore_variants import (
    CORRECT,
    copy_skeleton,
    copy_store,
    copy_with_variants,
    copy_without_snapshots,
)
from support import Pane, assert_shows_bug, quoted, sample, write
from test_attach_tinykv import attach, contents, offline_go, report  # noqa: F401

pytestmark = pytest.mark.cpu

STORE = ["--layer", "raftstore"]

# The twelve most common bugs, each with the rule that it violates first and the function named.
# None is named where the harm shows only in a later step, or has several possible causes.
BUGS = {
    "answers-in-order": ("answerMatchesTerm", None),
    "last-index-only-grows": ("diskHoldsLog", "Append"),
    "snapshot-state-in-wrong-engine": ("startsFromDisk", "ApplySnapshot"),
    "applied-index-not-saved": ("diskHoldsLog", None),
    "raft-state-only-with-entries": ("persistBeforeSend", "SaveReadyState"),
    "old-compaction-obeyed": ("truncatedIndex", "CompactLog"),
    "scan-without-txn": ("response", "HandleRaftReady"),
    "append-deletes-last-entry": ("diskHoldsLog", "Append"),
    "read-skips-log": ("readsAreFresh", "proposeRaftCommand"),
    "snapshot-not-awaited": ("sameData", None),
    "region-state-not-rewritten": ("startsFromDisk", "ApplySnapshot"),
    "batch-not-reset": ("sameData", None),
}

# For these bugs, the report shows only the function. Two leave out a line. The third sets the start
# of a loop, and the report has the loop but no room for that assignment.
FUNCTION_ONLY = {
    "applied-index-not-saved": "applyEntry",
    "batch-not-reset": "write",
    "append-deletes-last-entry": "Append",
}

OTHER_FORMS = {
    "answers-by-index": "answerMatchesTerm",
    "snapshot-state-not-written": "diskHoldsLog",
    "last-term-of-first-entry": "diskHoldsLog",
    "truncation-not-saved": "diskHoldsLog",
    "scan-without-type": "response",
    "append-deletes-from-first-entry": "diskHoldsLog",
    "read-misses-batch": "readsAreFresh",
    "missing-key-panics": "panic",
    "append-never-overwrites": "diskHoldsLog",
    "delete-ignores-cf": "readsAreFresh",
    "get-ignores-cf": "readsAreFresh",
}

# These do harm only if a node crashes between two writes.
CRASH_BUGS = {
    "applied-index-of-whole-ready": "sameData",
    "applied-index-before-data": "sameData",
    "sends-before-saving": "persistBeforeSend",
}

# Values of MINIKV_BUG that leave a wrong disk although the store saves all that it gets.
RAFT_BUGS = ["overwrite-not-saved", "snapshot-not-in-ready", "stale-term-adopted"]


@pytest.fixture(scope="module")
def variants(module_folder):
    """A checkout that obeys MINISTORE_BUG. The tests share it, and so Go's build cache."""
    return copy_with_variants(module_folder / "variants").parents[1]


def fuzz(program, checkout, *arguments, bug="", code=0):
    __tracebackhide__ = True
    arguments = [checkout, "--fuzz", "--jobs", 1, *STORE, *arguments]
    if bug.startswith("answers-"):  # The wrong entry may be a no-op, whose response is also empty.
        arguments += ["--ignore", "response"]
    return report(program, *arguments, code=code, MINISTORE_BUG=bug)


# Correct code


def test_both_layers_are_tested_and_nothing_is_written(program, variants):
    before = contents(variants)
    result = report(program, variants, "--fuzz", "--runs", 20)
    assert (result["name"], result["runs"], result["verdict"]) == ("TinyKV", 20, "none")
    store = result["raftstore"]
    assert (store["stage"], store["runs"], store["verdict"]) == ("snapshots", 20, "none")
    assert any("project 3" in note for note in store["notes"])
    assert contents(variants) == before


@pytest.mark.parametrize("faults", sample(["lab", "all"], "all"))
def test_ministore_is_never_accused(program, variants, scaled, faults):
    runs = scaled(2000)
    result = fuzz(program, variants, "--runs", runs, "--faults", faults)
    assert (result["runs"], result["failure"], result["warnings"]) == (runs, None, [])


def test_other_correct_designs_are_not_accused(program, variants, scaled):
    designs = ",".join(CORRECT)
    result = fuzz(program, variants, "--runs", scaled(800), "--faults", "all", bug=designs)
    assert (result["stage"], result["failure"], result["warnings"]) == ("snapshots", None, [])


@pytest.mark.long
@pytest.mark.parametrize("design", CORRECT)
def test_no_correct_design_is_accused_on_its_own(program, variants, scaled, design):
    result = fuzz(program, variants, "--runs", scaled(300), "--faults", "all", bug=design)
    assert (result["failure"], result["warnings"]) == (None, [])


def test_a_snapshot_that_the_receiver_refuses_is_only_lost(program, variants):
    assert fuzz(program, variants, "--runs", 20, bug="first-snapshot-refused")["failure"] is None


def test_a_panic_of_the_adapter_is_not_a_finding(program, variants):
    result = attach(program, variants, "--fuzz", *STORE, code=2, MINISTORE_BUG="bootstrap-fails")
    assert "failed outside your code" in " ".join(result.stderr.split())


# Unfinished code


@pytest.mark.long
def test_a_solution_to_part_2b_gets_no_snapshots(program, folder):
    result = fuzz(program, copy_without_snapshots(folder / "store").parents[1], "--runs", 15)
    assert (result["stage"], result["failure"]) == ("persistence", None)


def test_a_raft_package_before_part_2c_need_not_survive_compaction(program, folder):
    checkout = copy_skeleton(folder / "store").parents[1]
    edit(checkout / "raft/leader.go", "MsgType: pb.MessageType_MsgSnapshot, ", "")
    result = report(program, checkout, "--fuzz", "--runs", 2, MINIKV_BUG="snapshot-panics")
    assert (result["stage"], result["failure"]) == ("persistence", None)


@pytest.mark.long
def test_the_skeleton_gets_a_note(program, folder):
    checkout = copy_skeleton(folder / "store").parents[1]
    result = report(program, checkout, "--fuzz", "--runs", 2)
    assert result["raftstore"] is None and "still the skeleton's" in " ".join(result["notes"])


def test_the_skeleton_is_not_tested(program, folder):
    checkout = copy_skeleton(folder / "store").parents[1]
    assert "not tested yet" in attach(program, checkout, "--fuzz", *STORE, code=2).stderr


@pytest.mark.long
def test_an_apply_worker_explains_why_the_adapter_does_not_build(program, folder):
    package = copy_store(folder / "store")
    worker = "ctx *GlobalContext, applyCh chan int) *peerMsgHandler {\napplyCh <- 1"
    edit(package / "peer_msg_handler.go", "ctx *GlobalContext) *peerMsgHandler {", worker)
    text = " ".join(attach(program, package, "--fuzz", *STORE, code=2).stderr.split())
    assert "apply worker of its own (kv/raftstore/peer_msg_handler.go:" in text


@pytest.mark.parametrize("design", ["worker-behind-router", "goroutine-per-entry", "apply-queue"])
def test_an_apply_worker_is_not_accused(program, variants, design):
    arguments = [variants, "--fuzz", *STORE, "--runs", 20]
    assert "can't run this" in attach(program, *arguments, code=2, MINISTORE_BUG=design).stderr


@pytest.mark.long
def test_a_store_that_does_not_build_leaves_the_search_unfinished(program, folder):
    package = copy_store(folder / "store")
    edit(package / "peer_storage.go", "last := entries[len(entries)-1]", "last := unknown")
    result = report(program, package.parents[1], "--fuzz", "--runs", 2, code=2)
    assert (result["verdict"], result["runs"]) == ("unfinished", 2)
    assert "peer_storage.go" in result["raftstore"]["problem"]


# Bugs


def test_a_nil_pointer_is_a_failure_despite_an_unused_worker(program, variants):
    failure = fuzz(program, variants, "--runs", 5, bug="nil-pointer", code=1)["failure"]
    assert failure["rule"] == "panic"


@pytest.mark.parametrize(
    "bug, says", [("load-fails", "loadPeers returned an error"), ("empty-snapshot", "without Data")]
)
def test_a_panic_of_the_labs_harness_names_its_cause(program, variants, bug, says):
    failure = fuzz(program, variants, "--runs", 20, bug=bug, code=1)["failure"]
    assert says in failure["says"] and failure["source"]


def test_a_panic_at_startup_shows_nothing_of_a_discarded_node(program, variants):
    arguments = [variants, "--fuzz", "--layer", "raft", "--runs", 1]
    text = attach(program, *arguments, code=1, MINIKV_BUG="second-node-panics").stdout
    assert "r := &Raft{" in text and "Term 5 →" not in text
    assert "--ignore" not in text


def test_an_ignored_column_family_names_the_labs_test(program, variants, folder):
    saved = folder / "failure.raft"
    result = fuzz(program, variants, "--runs", 50, "--save", saved, bug="put-ignores-cf", code=1)
    assert result["failure"]["labTest"] == "TestOneSnapshot2C" in result["failure"]["says"]
    assert any("SetCF" in line["code"] for line in result["failure"]["source"])
    program.output("verify", saved)


def test_several_requests_share_a_ready(program, variants):
    result = fuzz(program, variants, "--runs", 200, bug="proposal-index-from-disk", code=1)
    assert any(command.startswith("batch ") for command in result["failure"]["commands"])


def test_send_fails_for_a_dropped_message_but_not_in_older_schedules(program, variants, folder):
    bug = "send-error-panics"
    assert "dropped" in fuzz(program, variants, "--runs", 50, bug=bug, code=1)["failure"]["says"]
    older = write(folder / "older.txt", "cluster layer=raftstore; isolate n2; timeout n1")
    attach(program, variants, "--replay", older, MINISTORE_BUG=bug)


@pytest.mark.long
def test_the_twelve_most_common_bugs_are_found_and_shrunk(program, variants):
    results = {bug: fuzz(program, variants, "--runs", 200, bug=bug, code=1) for bug in BUGS}
    failures = {bug: result["failure"] for bug, result in results.items()}
    assert {bug: (f["rule"], f["function"]) for bug, f in failures.items()} == BUGS
    assert all(result["cpuSeconds"] < 20 for result in results.values())
    assert statistics.median(len(failure["commands"]) for failure in failures.values()) <= 12
    assert all(f["layer"] == "raftstore" and f["repeatable"] for f in failures.values())
    for bug, failure in failures.items():
        assert_shows_bug(failure, variants / "kv/raftstore", bug, FUNCTION_ONLY.get(bug))
    lessons = {failure["lesson"] for failure in failures.values()} - {None}
    assert lessons and lessons <= set(program.lessons())


@pytest.mark.long
@pytest.mark.parametrize("bug", OTHER_FORMS)
def test_their_other_forms_are_found(program, variants, bug):
    result = fuzz(program, variants, "--runs", 200, bug=bug, code=1)
    assert result["failure"]["rule"] == OTHER_FORMS[bug]


@pytest.mark.long
def test_the_labs_faults_have_no_crash_between_writes(program, variants):
    bugs = "applied-index-before-data,sends-before-saving"
    assert fuzz(program, variants, "--runs", 30, bug=bugs)["failure"] is None


@pytest.mark.parametrize("bug", sample(CRASH_BUGS, "sends-before-saving"))
def test_all_faults_have_one(program, variants, bug):
    failure = fuzz(program, variants, "--runs", 200, "--faults", "all", bug=bug, code=1)["failure"]
    assert failure["rule"] == CRASH_BUGS[bug]
    assert any("before write" in command for command in failure["commands"])


@pytest.mark.long
def test_a_blocked_worker_leads_to_the_line_that_scheduled_its_task(program, variants):
    failure = fuzz(program, variants, "--runs", 200, bug="nil-notifier", code=1)["failure"]
    assert failure["rule"] == "deadlock"
    assert any("RegionTaskApply" in line["code"] for line in failure["source"])


def test_a_request_that_is_never_answered_is_a_warning(program, variants):
    result = fuzz(program, variants, "--runs", 10, bug="gets-unanswered")
    assert [warning["rule"] for warning in result["warnings"]] == ["answeredOnce"]


@pytest.mark.long
def test_keep_going_finds_a_second_bug(program, variants):
    bugs = "scan-without-txn,last-term-of-first-entry"
    result = fuzz(program, variants, "--runs", 10, "--keep-going", bug=bugs, code=1)
    assert {"response", "diskHoldsLog"} <= {failure["rule"] for failure in result["failures"]}


def test_a_failure_of_the_raft_package_comes_first(program, variants):
    bugs = {"MINIKV_BUG": "follower-clears-vote", "MINISTORE_BUG": "scan-without-txn"}
    result = report(program, variants, "--fuzz", "--runs", 200, code=1, **bugs)
    assert [failure["layer"] for failure in result["failures"]] == ["raft", "raftstore"]


@pytest.mark.parametrize("bug", sample(RAFT_BUGS, "overwrite-not-saved"))
def test_a_correct_store_is_not_blamed_for_its_raft_package(program, variants, bug):
    arguments = [variants, "--fuzz", "--jobs", 1, *STORE, "--runs", 200]
    failure = report(program, *arguments, code=1, MINIKV_BUG=bug)["failure"]
    assert failure["function"] is None and failure["repeatable"], failure["says"]


@pytest.mark.parametrize(
    "bug, says",
    [("never-ready", "HasReady returns false"), ("tail-only-in-memory", "didn't have it again")],
)
def test_what_rawnode_withholds_is_named(program, variants, bug, says):
    arguments = [variants, "--fuzz", "--layer", "raft", "--runs", 200]
    assert says in report(program, *arguments, code=1, MINIKV_BUG=bug)["failure"]["says"]


def test_one_ready_has_a_snapshot_and_the_entry_after_it(program, variants):
    result = fuzz(program, variants, "--runs", 60, bug="entries-before-snapshot", code=1)
    assert result["failure"]["rule"] == "startsFromDisk"


def test_hasready_need_not_work_if_the_store_never_calls_it(program, folder):
    package = copy_with_variants(folder / "store")
    edit(package / "peer_msg_handler.go", "!d.RaftGroup.HasReady()", "false")
    test = folder / "store/raft/vote_test.go"
    arguments = [package, "--fuzz", "--layer", "raft", "--runs", 100, "--test", test]
    result = report(program, *arguments, code=1, MINIKV_BUG="never-ready,stale-vote-counted")
    assert result["failure"]["rule"] == "votesOfTerm"
    assert "simAsksHasReady = false" in test.read_text()


def test_entries_that_raft_skips_after_a_restart_are_not_the_stores(program, variants, folder):
    commands = write(
        folder / "restart.txt", "cluster layer=raftstore strict=1; elect; restart leader"
    )
    result = report(program, variants, "--replay", commands, code=1, MINIKV_BUG="all-applied")
    assert "RaftLog.applied is 6" in result["failure"]["says"]


@pytest.mark.long
def test_a_missing_apply_state_is_blamed_on_what_deletes_it(program, variants):
    failure = fuzz(program, variants, "--runs", 5, bug="clears-without-snapshot", code=1)["failure"]
    assert (failure["rule"], failure["function"]) == ("startsFromDisk", "SaveReadyState")


def test_a_saved_failure_opens_without_go_and_is_gone_after_a_fix(program, variants, folder):
    saved, test = folder / "failure.raft", folder / "failure_test.go"
    arguments = [variants, "--fuzz", "--runs", 10, "--save", saved, "--test", test]
    result = attach(program, *arguments, code=1, MINISTORE_BUG="last-index-only-grows")
    text = " ".join((result.stdout + result.stderr).split())
    assert "Look at Append" in text and "raftarium stale-tail" in text and " in Append " in text
    assert "RaftLocalState in the raft engine: Term" in text
    assert "--test writes no test" in text and not test.exists()
    program.output("verify", saved, PATH="/nonexistent")
    attach(program, variants, "--replay", saved, code=1, MINISTORE_BUG="last-index-only-grows")
    assert "recorded one is gone" in " ".join(
        attach(program, variants, "--replay", saved).stdout.split()
    )


# The screen


def test_the_rows_follow_a_store_from_a_reply_to_a_loaded_snapshot(program, variants, folder):
    commands = write(
        folder / "commands",
        "cluster nodes=3 seed=1 layer=raftstore snapshot-every=5\n"
        "timeout n1; settle; isolate n3; burst leader 7; settle; run 30ms; heal; run 80ms",
    )
    saved = folder / "run.raft"
    attach(program, variants, "--replay", commands, "--save", saved)
    events = program.output("export", saved, "--text", "-")

    def frame(event: str, size: str = "80x24") -> str:
        step = re.findall(rf"step (\d+),.*{event}", events)[-1]
        return program.output("export", saved, "--to", f"@{step}", "--frame", "-", "--size", size)

    assert 'n1 replies "OK"' in frame("n1 answers request")
    compacting = read_table(frame("n1 compacts its log"))["n1"]
    assert compacting.role == "LEADER" and re.search("6–12 (still )?on disk", compacting.words)
    awaiting = read_table(frame("sends its snapshot to n3"))["n3"]
    assert awaiting.role == "follower"
    assert awaiting.snapshot == ["snapshot 1–14 from n1", "in flight"]
    installing = read_table(frame("n3 receives MsgSnapshot"))["n3"]
    assert installing.role == "follower" and "installing" in installing.words
    loaded = read_table(frame("n3 has loaded", size="120x36"))["n3"]
    assert loaded.role == "follower" and "snapshot 1–14 loaded" in loaded.words
    assert loaded.applied == 14
    # A wide table shows the data of a node that has no other note.
    assert read_table(frame("n3 has loaded", size="120x36"))["n2"].data == "n=7"


def type_commands(pane, *commands):
    for command in commands:
        pane.press(":")
        pane.enter(command)


@pytest.mark.screen
def test_a_saved_failure_opens_at_its_disk_and_in_its_function(program, variants, folder):
    saved = folder / "failure.raft"
    arguments = [variants, "--fuzz", *STORE, "--runs", 10, "--save", saved, "--source"]
    attach(program, *arguments, code=1, MINISTORE_BUG="last-index-only-grows")
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program, saved))
        pane.until(r"RULE VIOLATED")
        pane.until(r"RaftLocalState +term")
        pane.press("#")
        pane.until(r'has\("last-index-only-grows"\).*\n *►.*return nil')


@pytest.mark.screen
@pytest.mark.long
def test_the_screen_shows_the_store_and_a_fix(program, folder):
    package = copy_store(folder / "store")
    correct = (package / "peer_storage.go").read_text()
    edit(package / "peer_storage.go", "index := last.Index + 1;", "index := last.Index;")
    with Pane(160, 50, folder) as pane:
        pane.run(quoted(program, "attach", package.parents[1], *STORE))
        pane.until("The nodes run", seconds=120)
        type_commands(pane, "timeout n1", "deliver n1 -> n2", "timeout n2", "settle")
        pane.until("Entry 6 is missing")
        pane.press("#")
        pane.until(r"peer_storage\.go")
        pane.press("Escape")
        write(package / "peer_storage.go", correct)
        pane.press("U")
        pane.until("The finding is gone", seconds=120)
        type_commands(pane, "cluster snapshot-every=2", "partition n3", "elect n1 n2")
        type_commands(pane, "propose leader put x 1", "propose leader get x", "settle")
        # The failure has opened the Disk view.
        pane.until("(?s)RaftApplyState.*data x +1.*RaftLocalState.*last write")
        pane.press("r")
        pane.until("get x +x=1")
        pane.press("P")
        type_commands(pane, "settle", "propose leader scan", "settle")
        pane.until("scan +a=1 b=1")
        type_commands(pane, "run 200ms n1 n2", "heal", "run 200ms")
        pane.until("all logs match")
