"""The verdicts of `attach` on a lab that is unfinished, unusual, or badly broken."""

# ruff: noqa: F811

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from mit_lab_variants import copy_with_variants
from support import write
from test_attach_mit import assert_passes, attach, fuzz, search_path, slow  # noqa: F401

pytestmark = pytest.mark.cpu

LATE_ENTRY = """cluster nodes=3 seed=1 snapshot-every=2 faults=lab
    elect n1 n2; run 300ms; pause n3 apply/3; propose leader; run 300ms
    burst leader 3; run 200ms n1 n2; run 200ms; resume n3; run 100ms"""


@pytest.fixture(scope="module")
def lab(module_folder):
    return copy_with_variants(module_folder / "variants")


def text(result):
    return " ".join(result.stdout.split())


def test_a_single_run_is_counted_in_the_singular(attach, lab):
    result = attach("--fuzz", "--runs", 1, "--keep-going", lab=lab, bug="kill-panics", code=1)
    assert " in one run." in text(result)


# Stages


def test_the_skeletons_start_is_no_sign_of_replication(attach, lab):
    report = text(attach("--fuzz", "--runs", 8, lab=lab, habit="skeleton-start"))
    assert (
        "No failure in 8 runs that tested elections; log replication, restarts, and snapshots "
        "were not tested, because Start still returns index -1"
    ) in report


@pytest.mark.parametrize(
    "bug, unfinished, words",
    [
        ("never-applies", "replication", "but it has applied entries only up to index 0"),
        ("never-restores", "persistence", "After its restart"),
        slow("never-sends-a-snapshot", "snapshots", "without sending"),
    ],
)
def test_a_stage_is_tested_although_it_does_not_work(fuzz, lab, bug, unfinished, words):
    failure = fuzz(40, lab=lab, bug=bug, code=1)["failure"]
    assert failure["unfinishedStage"] == unfinished and words in failure["says"]


def test_the_option_sets_the_stage_in_either_direction(attach, lab):
    arguments = ["--fuzz", "--runs", 8, "--stage", "replication"]
    assert "because --stage leaves" in text(attach(*arguments, lab=lab, bug="never-restores"))
    report = text(attach(*arguments, lab=lab, stage="elections", code=1))
    assert "may be half written" in report and "use --stage elections" in report


# Late replies


@pytest.mark.parametrize(
    "bug, rule, line",
    [
        ("late-rejection-pins-next", "progress", "rf.nextIndex[peer] = reply.RetryFrom"),
        ("older-snapshot-wins", "committedNeverTruncated", "index < rf.baseIndex"),
    ],
)
def test_a_rejection_arrives_after_both_nodes_have_compacted(fuzz, lab, bug, rule, line):
    failure = fuzz(30, lab=lab, bug=bug, code=1)["failure"]
    assert (failure["rule"], failure["harshFaults"]) == (rule, [])
    assert any(line in shown["code"] for shown in failure["source"])
    assert "the log can be read from" not in (failure["assumes"] or "")


def test_an_old_snapshot_meets_a_follower_that_has_applied_more(fuzz, lab):
    failure = fuzz(60, lab=lab, bug="snapshot-below-applied", code=1)["failure"]
    assert (failure["rule"], failure["harshFaults"]) == ("appliedGrows", [])


# Snapshots


@pytest.mark.parametrize(
    "bug, words",
    [
        ("backs-into-snapshot", "got nowhere"),
        slow("stalls-on-kept-entries", "got nowhere"),
        ("snapshot-index-read-late", "but its bytes were created for index"),
    ],
)
def test_a_bug_at_the_edge_of_a_snapshot_is_found(fuzz, lab, bug, words):
    failure = fuzz(75, lab=lab, bug=bug, code=1)["failure"]
    assert words in failure["says"] and failure["harshFaults"] == []


def test_conflicting_entries_after_a_snapshot_get_a_warning(fuzz, lab):
    warnings = fuzz(75, lab=lab, bug="keeps-conflicting-entries")["warnings"]
    says = {warning["rule"]: warning["says"] for warning in warnings}["snapshotReplacesLog"]
    assert re.search(r"ends at index (\d+), and kept the entries .* own entry \1 was from", says)


# Promises


@pytest.mark.parametrize(
    "bug, rule",
    [
        ("vote-saved-with-new-term", "voteOncePerTerm"),
        slow("old-snapshot-clears-vote", "voteOncePerTerm"),
        ("saves-before-appending", "persistBeforeSend"),
    ],
)
def test_a_broken_promise_is_found_with_its_line(fuzz, lab, bug, rule):
    failure = fuzz(180, lab=lab, bug=bug, code=1)["failure"]
    assert (failure["rule"], failure["harshFaults"]) == (rule, [])
    assert any(bug in shown["code"] for shown in failure["source"])


@pytest.mark.long
def test_an_expired_timer_does_not_hide_an_unsaved_vote(fuzz, lab):
    variant = {"habit": "deposed-leader-campaigns", "bug": "vote-saved-with-new-term"}
    assert fuzz(75, lab=lab, code=1, **variant)["failure"]["rule"] == "voteOncePerTerm"


# What a report says


def test_the_last_write_of_a_field_is_shown_with_its_values_and_its_event(fuzz, lab):
    arguments = ["--stage", "persistence"]
    source = fuzz(30, *arguments, lab=lab, bug="last-applied-restored", code=1)["failure"]["source"]
    [line] = [line for line in source if line["code"] == "rf.lastApplied = saved.Applied"]
    assert "rf.lastApplied 0 → " in line["values"] and "restarts" in line["during"]


def test_the_call_that_passed_a_wrong_value_is_shown(fuzz, lab):
    source = fuzz(5, lab=lab, bug="passes-wrong-index", code=1)["failure"]["source"]
    assert "rf.acknowledge(peer, rf.lastIndex()+1)" in [line["code"] for line in source]


def test_a_warning_names_the_line_that_wrote_its_field(attach, lab, folder):
    first = "timeout n1; settle; propose n1; run 200ms; compact n1"
    commands = write(folder / "commands", first + "; timeout n2; settle; timeout n1; settle")
    report = text(attach("--replay", commands, lab=lab, bug="match-starts-at-base"))
    assert "in lead: rf.matchIndex[peer] = rf.baseIndex" in report


def test_a_goroutine_can_wait_in_the_last_clause_of_a_for_statement(fuzz, lab):
    waits = fuzz(1, lab=lab, bug="waits-in-for-clause", code=1)["failure"]["goroutines"]
    assert any("in awaitGate: for isOpen" in sentence for sentence in waits)


def test_every_send_on_the_apply_channel_is_shown(attach, lab, folder):
    commands = write(folder / "commands", LATE_ENTRY)
    report = text(attach("--replay", commands, lab=lab, bug="handler-applies-snapshot", code=1))
    assert report.count("rf.applyCh <- message") == 2
    assert "This run needs a goroutine that is held up" in report.split("The failure: ")[1]


def test_the_holder_of_a_read_lock_is_the_one_that_has_not_released_it(fuzz, lab):
    before = (lab / "raft/raft.go").read_text().split("// the outer read lock")[0]
    says = fuzz(5, lab=lab, bug="read-lock-twice", code=1)["failure"]["says"]
    assert f"the lock from raft.go:{len(before.splitlines())} is never released" in says


def test_healthy_heartbeats_explain_nothing(attach, lab):
    arguments = ["--fuzz", "--runs", 5, "--stage", "replication"]
    report = text(attach(*arguments, lab=lab, bug="leader-refuses", code=1))
    assert "Start accepted none" in report and "similar request" not in report
    assert report.endswith("were up and connected. It needs no fault.")


@pytest.mark.long
def test_requests_that_take_turns_are_cut_short(fuzz, lab):
    says = fuzz(5, lab=lab, bug="requests-alternate", code=1)["failure"]["says"]
    assert "AppendEntries reply (rejected" in says
    assert max(map(int, re.findall(r"request (\d+) times", says))) < 1000


@pytest.mark.long
def test_a_field_that_the_user_has_named_is_no_guess(attach, lab):
    arguments = ["--fuzz", "--runs", 50]
    report = text(attach(*arguments, lab=lab, bug="figure-8", code=1))
    assert "assumes that the last compacted index can be read from Raft.baseIndex." in report
    arguments += ["--field", "base=baseIndex"]
    assert "assumes" not in text(attach(*arguments, lab=lab, bug="figure-8", code=1))
    assert report.endswith("This run has only faults that Raft must tolerate.")


# Earlier runs


def test_what_earlier_runs_left_in_the_process_is_no_failure(attach, lab):
    arguments = ["--fuzz", "--runs", 20, "--jobs", 1, "--stage", "elections"]
    report = text(attach(*arguments, lab=lab, habit="counts-nodes", code=2))
    assert "did not repeat in a new process" in report and "too many nodes" in report
    assert "There is no verdict" in report


# The lab's tester


@pytest.mark.parametrize(
    "bug, rule, test",
    [
        ("kill-panics", "panic", "TestInitialElection"),
        ("by-value", "tester", "TestInitialElection"),
        ("empty-snapshot", "tester", "TestSnapshotBasic"),
        ("state-never-shrinks", "tester", "TestSnapshotBasic"),
        slow("follower-accepts", "misreport", None),
    ],
)
def test_a_check_of_the_lab_names_its_test(fuzz, lab, bug, rule, test):
    failure = fuzz(40, lab=lab, bug=bug, code=1)["failure"]
    assert (failure["rule"], failure["labTest"]) == (rule, test)


def test_only_a_strict_cluster_calls_kill(attach, lab, folder):
    commands = write(folder / "commands", "cluster nodes=3; elect; restart n1; stabilize")
    assert "found no failure" in text(attach("--replay", commands, lab=lab, bug="kill-panics"))


def test_an_entry_after_its_snapshot_is_wrong_with_cond_install_snapshot_too(attach, lab, folder):
    arguments = ["--replay", write(folder / "commands", LATE_ENTRY)]
    report = text(attach(*arguments, lab=lab, bug="handler-applies-snapshot", code=1))
    assert "which already includes it" in report and "Go may delay" in report


@pytest.mark.long
def test_the_tester_of_the_checkouts_year_decides(attach, fuzz, folder):
    lab = copy_with_variants(folder / "lab")
    write(lab / "raft/config.go", "package raft\n\nfunc make_config() {}\n")
    commands = write(folder / "commands", LATE_ENTRY)
    attach("--replay", commands, lab=lab, bug="handler-applies-snapshot")
    (lab / "tester1/sockrpc").mkdir(parents=True)
    for bug in ("by-value", "kill-panics"):
        assert_passes(fuzz(4, lab=lab, bug=bug))


# Correct code


@pytest.mark.parametrize(
    "habit", ["shared-lock", "hidden-no-ops", "shares-snapshots", slow("slow")]
)
def test_an_unusual_raft_passes_with_all_fields_known(fuzz, scaled, lab, habit):
    report = fuzz(scaled(400), lab=lab, habit=habit)
    assert_passes(report)
    assert len(report["notes"]) == 1


def test_a_paused_holder_of_a_package_level_lock_stops_only_its_own_node(attach, lab, folder):
    commands = "timeout n1; settle; pause n2 AppendEntries/2; run 200ms; restart n2; stabilize"
    result = attach("--replay", write(folder / "commands", commands), lab=lab, habit="shared-lock")
    assert "snapshots. The replay found no failure" in text(result)


def test_goroutines_may_spin_after_kill(fuzz, lab):
    assert_passes(fuzz(2, lab=lab, habit="spins-after-kill"))


def test_no_ops_without_a_command_index_leave_the_checks_on(fuzz, lab):
    report = fuzz(100, lab=lab, habit="hidden-no-ops", bug="always-truncates", code=1)
    assert report["failure"]["rule"] == "truncateOnlyConflict"


# Plans


@pytest.mark.parametrize(
    "bug, words",
    [
        ("timer-not-reset", "resets the election timer"),
        ("applier-not-woken", "did not apply a committed entry"),
        ("retry-from-start", "which is beyond prevLogIndex"),
        slow("snapshot-drops-entries", "so it should have kept them"),
        slow("old-snapshot-deposes", "stepped down for"),
        slow("append-below-snapshot", "index out of range"),
    ],
)
def test_a_rare_history_is_reached_and_told_without_a_pause(fuzz, lab, bug, words):
    failure = fuzz(150, lab=lab, bug=bug, code=1)["failure"]
    assert words in failure["says"] and (failure["pauses"], failure["harshFaults"]) == ([], [])


def test_the_gap_after_a_change_of_role_is_tried_after_the_plain_runs(fuzz, lab):
    failure = fuzz(35, lab=lab, bug="next-index-set-late", code=1)["failure"]
    assert "did not commit entry" in failure["says"] and "a new command" in failure["pauses"][0]


@pytest.mark.long
def test_plans_wait_for_slow_heartbeats(fuzz, lab):
    report = fuzz(150, lab=lab, habit="slow", bug="batch-added-to-last-applied", code=1)
    assert "InstallSnapshot" in report["failure"]["pauses"][0]


# Reports


def test_a_new_leader_is_not_blamed_for_the_time_before_its_election(attach, lab, folder):
    commands = write(folder / "commands", "cluster nodes=3 strict=1; idle")
    report = text(attach("--replay", commands, lab=lab, bug="never-beats", code=1))
    assert "The leader kept changing" in report and "no leader sent a heartbeat" in report


def test_a_missed_deadline_names_the_moment_that_it_describes(attach, lab, folder):
    commands = write(folder / "commands", "cluster nodes=3 strict=1; stabilize")
    report = text(attach("--replay", commands, lab=lab, bug="even-entry-waits", code=1))
    assert re.search(r"passed at (2\.\d+ s), and the run continued.* situation at \1:", report)
    assert "ends at index 1, and the leader's ends at index 2" in report


def test_a_negative_term_is_quoted_but_recorded_as_0(attach, lab, folder):
    votes = "timeout n1; deliver n1 -> n3; restart n3; timeout n2; deliver n2 -> n3"
    commands, saved = write(folder / "commands", votes), folder / "saved.raft"
    variant = {"lab": lab, "bug": "vote-not-restored", "code": 1}
    attach("--replay", commands, "--save", saved, **variant)
    report = text(attach("--replay", saved, habit="minus-one", **variant))
    assert "lastLogTerm -1" in report and "lastLogTerm 0" not in report
    assert "differ from the recorded" not in report and "Warning" not in report


@pytest.mark.parametrize("bug, is_slow", [("trickles", True), ("never-applies", False)])
def test_slow_progress_is_told_from_a_stall(attach, lab, folder, bug, is_slow):
    commands = "cluster nodes=3 strict=1; elect; burst leader 150; stabilize"
    report = text(attach("--replay", write(folder / "burst", commands), lab=lab, bug=bug, code=1))
    assert ("slow, but not stuck" in report) == is_slow
    assert ("must make progress" in report) != is_slow


def test_a_failure_after_an_ignored_one_has_a_caveat(attach, lab, folder):
    commands = write(folder / "commands", "stabilize; restart n1; restart n2; restart n3")
    first = attach("--replay", commands, "--json", lab=lab, bug="never-restores", code=1)
    arguments = ["--replay", commands, "--ignore", json.loads(first.stdout)["failure"]["rule"]]
    assert "may be a consequence" in text(attach(*arguments, lab=lab, bug="never-restores", code=1))


def test_a_finding_reaches_a_pipe_before_its_lines_are_traced(program, search_path, lab):
    variables = {"PATH": search_path, "LAB_BUG": "kill-panics", "CGO_ENABLED": "0"}
    command = [program.path, "attach", lab, "--fuzz"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=os.environ | variables) as process:
        chunks = list(iter(process.stdout.read1, b""))
    story = next(chunk for chunk in chunks if b"panicked" in chunk)
    assert b"These lines" not in story and b"These lines" in b"".join(chunks)
    assert re.search(rb"The command took [\d.]+ s\b.*\n\nThe failure: ", b"".join(chunks))


def edited_lab(folder: Path, *edits: tuple[str, str, str]) -> Path:
    """Copies the lab, limits it to replication, and replaces a text in each of some files."""
    copy = Path(shutil.copytree(Path(__file__).parent / "mit_lab", folder / "lab"))
    for name, old, new in [("variants.go", 'os.Getenv("LAB_STAGE")', '"replication"'), *edits]:
        path = copy / "raft" / name
        assert old in path.read_text()
        write(path, path.read_text().replace(old, new, 1))
    return copy


def test_a_report_names_the_messages_that_run_lost(attach, folder):
    # The leader sends each entry once, so it stalls only if that request is lost.
    send_once = "\trf.forEachPeer(func(peer int) { go rf.request(peer)() })\n"
    heartbeat = """known := rf.matchIndex[peer]
        args := AppendEntriesArgs{rf.currentTerm, known, rf.termAt(known), nil, rf.commitIndex}
        send := func() { rf.sendEntries(peer, args) }"""
    lab = edited_lab(
        folder,
        ("raft.go", "\trf.persist()\n\trf.broadcast()\n", send_once),
        ("replication.go", "send := rf.request(peer)", heartbeat),
    )
    report = text(attach("--fuzz", "--runs", 20, "--jobs", 1, lab=lab, code=1))
    assert re.search(r"in flight are lost|message to n\d is lost", report), report


def test_a_report_names_the_requests_that_were_lost_while_they_went_in_circles(attach, folder):
    # The leader repeats a rejected request at once, without backing up.
    lab = edited_lab(folder, ("replication.go", "rf.nextIndex[peer] = reply.RetryFrom;", ""))
    report = attach("--fuzz", "--runs", 20, "--jobs", 1, lab=lab, code=1).stdout
    assert "repeated the same calls" in report and "no message" not in report
    assert re.search(r"^ +(stabilize|recover).*# .* (are|is) lost", report, re.M), report
