"""`raftarium attach` on a Raft with the interface of MIT's lab, which is in mit_lab.

These tests need Go 1.25 or later. RAFTARIUM_TEST_GO may name it, if it is not the `go` in PATH.
Without --long, they search for a few bugs of each kind. StoredRunTests checks the findings of more,
and Adapters/mit/host/guess_test.go covers the conventions for fields.
"""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from support import assert_shows_bug, unavailable, write

pytestmark = pytest.mark.cpu

LAB = Path(__file__).with_name("mit_lab")

# The bugs that leave something out, each with the function that lacks it.
OMISSIONS = {
    "entries-not-persisted": "store",
    "longer-log-wins": "isUpToDate",
    "own-vote-in-a-goroutine": "campaign",
    "role-unchecked-after-unlock": "beat",
    "snapshot-not-restored": "restore",
    "stale-leader-obeyed": "follow",
}

# These also violate another rule, which would come first.
IGNORED = {"snapshot-not-restored": "invalid", "commits-unchecked-entries": "deadline"}

# The bugs whose line is not in the report: Go can't recover from the first, only the adapter's own
# call shows the second, and in the others, the cause is a goroutine that does not run.
UNSEEN = {
    "winner-unlocks-twice",
    "leader-denies-leading",
    "votes-in-turn",
    "round-waits-for-replies",
}


@pytest.fixture(scope="module")
def search_path(path_with_go):
    go = os.environ.get("RAFTARIUM_TEST_GO") or shutil.which("go")
    version = go and subprocess.run([go, "version"], capture_output=True, text=True).stdout
    minor = re.search(r"go1\.(\d+)", version or "")
    if not minor or int(minor[1]) < 25:
        unavailable("Go 1.25 or later is missing: install it, or set RAFTARIUM_TEST_GO")
    return path_with_go(go)


@pytest.fixture(scope="module")
def attach(program, search_path):
    """Runs `attach`. Keyword arguments such as `bug` select a variant of the Raft."""

    def run(*arguments, lab=LAB, code=0, input="", **variant):
        variables = {f"LAB_{name.upper()}": value for name, value in variant.items()}
        variables.update(PATH=search_path, GOPROXY="off", GOTOOLCHAIN="local", CGO_ENABLED="0")
        result = program.run("attach", lab, *arguments, input=input, **variables)
        assert code is None or result.code == code, result
        return result

    return run


@pytest.fixture(scope="module")
def fuzz(attach):
    def run(runs, *arguments, **options):
        return json.loads(attach("--fuzz", "--json", "--runs", runs, *arguments, **options).stdout)

    return run


@pytest.fixture(scope="module")
def find(fuzz):
    """Returns the failure that a bug causes, after checking that its evidence shows the bug."""

    def run(bug):
        options = ["--ignore", IGNORED[bug]] if bug in IGNORED else []
        failure = fuzz(500, *options, bug=bug, code=1)["failure"]
        if bug not in UNSEEN:
            assert_shows_bug(failure, LAB / "raft", bug, OMISSIONS.get(bug))
        return failure

    return run


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.long)


def lines_marked(comment):
    """The places in the Raft that end with this comment, as file:line."""
    places = [
        f"{path.name}:{number}"
        for path in LAB.glob("raft/*.go")
        for number, line in enumerate(path.read_text().splitlines(), 1)
        if line.endswith(f"// {comment}")
    ]
    assert places
    return places


def assert_passes(report, stage="snapshots", unknown=(), tolerated=None):
    warnings = [warning for warning in report["warnings"] if warning["rule"] != tolerated]
    assert (report["failure"], warnings, report["stage"]) == (None, [], stage)
    assert report["unfinishedRuns"] == 0
    assert re.findall(r"--field (\S+)=FIELD", " ".join(report["notes"])) == list(unknown)


# No false accusations


@pytest.mark.parametrize(
    "runs, arguments, variant",
    [(1400, [], {}), (400, ["--faults", "all"], {}), (200, [], {"pre_vote": "1"})],
    ids=["lab faults", "all faults", "pre-votes"],
)
def test_a_correct_raft_is_not_accused(fuzz, scaled, runs, arguments, variant):
    report = fuzz(scaled(runs), *arguments, **variant)
    assert_passes(report)
    assert report["runs"] == scaled(runs)


@pytest.mark.parametrize(
    "habit, warning",
    [
        ("wraps-snapshot", None),
        ("asks-itself", None),
        ("saves-own-vote-late", "termGrows"),
        ("loser-clears-vote", "voteOncePerTerm"),
    ],
)
def test_an_unusual_but_correct_raft_gets_at_most_a_warning(fuzz, scaled, habit, warning):
    report = fuzz(scaled(2000) // 2, habit=habit)
    assert_passes(report, tolerated=warning)
    assert ("not checked: votedFor" in " ".join(report["notes"])) == (habit == "asks-itself")


def with_logger(folder, start):
    """A copy of the lab whose leaders log through a channel that `start` creates on first use."""
    lab = Path(shutil.copytree(LAB, folder / "lab"))
    election = lab / "raft/election.go"
    write(
        election,
        election.read_text().replace("\trf.role = leader\n", "\trf.role = leader; note()\n"),
    )
    logger = f"""package raft
        import "sync"
        var once sync.Once
        var lines chan string
        func open() {{ lines = make(chan string, 9); go func() {{ for range lines {{}} }}() }}
        func note() {{ {start}; lines <- "elected" }}"""
    write(lab / "raft/note.go", logger)
    return lab


@pytest.mark.long
def test_a_logger_may_create_its_channel_once(fuzz, folder):
    assert_passes(fuzz(20, lab=with_logger(folder, "once.Do(open)")))


@pytest.mark.long
def test_a_limit_of_the_adapter_is_an_error_and_not_a_finding(attach, folder):
    lab = with_logger(folder, "if lines == nil { open() }")
    error = " ".join(attach("--fuzz", "--runs", 20, lab=lab, code=2).stderr.split())
    assert "note.go:6" in error and "limit of attach" in error
    error = attach("--fuzz", "--runs", 200, habit="saves-snapshot-as-json", code=2).stderr
    assert "the service can't restart from it" in " ".join(error.split())


@pytest.mark.parametrize("stage", ["elections", "replication", "persistence"])
def test_an_unfinished_lab_is_tested_only_as_far_as_it_has_come(fuzz, stage):
    assert_passes(fuzz(30, stage=stage), stage)


def test_an_initial_term_of_1_is_no_sign_of_persistence(fuzz, folder):
    copy_lab(folder, {'"lab/labrpc"': '"../labrpc"', "votedFor: -1,": r"\g<0> currentTerm: 1,"})
    assert_passes(fuzz(10, lab=folder, stage="replication"), "replication")


# Injected bugs


@pytest.mark.parametrize(
    "bug, rule",
    [
        ("figure-8", "commitOnlyOwnTerm"),
        ("stale-vote-counted", "votesOfTerm"),
        slow("vote-not-restored", "voteOncePerTerm"),
        slow("longer-log-wins", "lastTermFirst"),
        slow("previous-term-unchecked", "previousEntryMatches|heartbeatIsChecked"),
        slow("always-truncates", "truncateOnlyConflict"),
        ("match-index-from-own-log", "matchIndex"),
        slow("match-index-kept", "matchIndex"),
        slow("stale-acknowledgment-counted", "matchIndex"),
        slow("match-index-starts-at-end", "matchIndex"),
        ("entries-not-persisted", "persistBeforeSend|leaderIsComplete"),
        slow("never-backs-up", "progress"),
        slow("snapshot-not-restored", "applyInOrder"),
        slow("heartbeat-clears-vote", "voteOncePerTerm"),
        slow("stale-leader-obeyed", "staleTermIgnored"),
        slow("commits-unchecked-entries", "commitUpToLastNew"),
        slow("snapshot-drops-entries", "snapshotCovers"),
    ],
)
def test_a_bug_is_found_with_the_faults_of_the_lab(find, bug, rule):
    failure = find(bug)
    assert re.fullmatch(rule, failure["rule"])
    assert (failure["harshFaults"], failure["repeatable"]) == ([], True)


@pytest.mark.parametrize(
    "bug, rule, words",
    [
        ("start-returns-false", "misreport", "Start returned isLeader=false"),
        ("start-returns-next-index", "misreport", "Start returned index 2"),
        ("candidate-claims-to-lead", "misreport", "only just asked for votes"),
        ("leader-denies-leading", "progress", "it says that it is not the leader"),
        ("winner-unlocks-twice", "panic", "unlock of unlocked mutex"),
        slow(
            "quorum-is-everyone", "progress", "which are a majority, but it did not become leader"
        ),
        ("commit-needs-everyone", "progress", "but the commitIndex of"),
        slow("votes-in-turn", "progress", "was still blocked"),
        ("round-waits-for-replies", "progress|deadline", "was still blocked"),
        slow("match-index-only-on-change", "progress", "did not commit entry 1 from its own term"),
    ],
)
def test_what_the_labs_tests_demand_is_checked_and_explained(find, bug, rule, words):
    failure = find(bug)
    assert re.fullmatch(rule, failure["rule"]) and words in failure["says"]
    assert failure["harshFaults"] == [] and len(failure["commands"]) <= 8


def test_both_requests_of_a_livelock_are_named(attach, folder):
    # n2 compacts more than the leader, which has missed its last acknowledgments.
    commands = write(
        folder / "commands",
        "cluster nodes=3; timeout n1; settle; propose n1; run 300ms; compact n1\n"
        "cut n2 -> n1; propose n1; run 300ms; compact n2; stabilize\n",
    )
    result = attach("--replay", commands, "--json", bug="retry-from-start", code=1)
    says = json.loads(result.stdout)["failure"]["says"]
    assert "last as InstallSnapshot" in says and "AppendEntries reply (rejected" in says


@pytest.mark.long
def test_a_deadline_of_the_lab_is_reported_as_such(fuzz):
    failure = fuzz(500, bug="one-entry-per-round-trip", code=1)["failure"]
    assert (failure["rule"], failure["labTest"]) == ("deadline", "TestFigure8Unreliable")
    assert "the lab's, not Raft's" in failure["statement"]
    assert re.search(r"within 10(\.\d)? s", failure["says"])


def test_a_leftover_match_index_names_no_line(attach, folder):
    terms = [f"timeout {leader}; settle; run 200ms" for leader in ["n1", "n3", "n1"]]
    file = write(folder / "commands.txt", "\n".join(["timeout n2; settle; stabilize", *terms]))
    report = " ".join(attach("--replay", file, bug="match-index-kept").stdout.split())
    assert "Warning: n1's matchIndex" in report and ".go:" not in report


@pytest.mark.long
def test_a_refusal_that_resets_the_timer_is_a_warning(fuzz):
    [warning] = fuzz(600, bug="refusal-resets-timer")["warnings"]
    assert warning["rule"] == "campaignAfterSilence"


# Overtaken goroutines


@pytest.mark.parametrize(
    "bug, waiter, overtaker",
    [
        slow("own-vote-in-a-goroutine", None, "RequestVote"),
        ("role-unchecked-after-unlock", None, " got "),
        slow("handler-applies-snapshot", None, "InstallSnapshot"),
        slow("batch-added-to-last-applied", "in applyBatch|The service", "InstallSnapshot"),
        slow("snapshot-index-unchecked", "in apply,|The service", "InstallSnapshot"),
    ],
)
def test_the_story_names_the_paused_goroutine_and_what_overtook_it(find, bug, waiter, overtaker):
    failure = find(bug)
    [pause] = failure["pauses"]
    assert re.search(waiter or "|".join(lines_marked(f"paused: {bug}")), pause)
    assert overtaker in pause and failure["repeatable"] and failure["harshFaults"] == []


def test_the_reply_to_a_snapshot_keeps_its_name(program, attach, folder):
    commands = write(
        folder / "commands",
        "cluster nodes=3 seed=1 faults=lab\n"
        "crash n1; elect; propose leader; run 300ms; compact n2; compact n3\n"
        "restart n1; tick until sent; deliver to n1; deliver from n1",
    )
    attach("--replay", commands, "--save", folder / "run.raft")
    frame = program.output("export", folder / "run.raft", "--frame", "-", "--size", "130x40")
    assert "receives InstallSnapshot reply" in frame
    story = program.output("export", folder / "run.raft", "--text", "-")
    assert "n1 installs a snapshot" in story and "n1 compacts" not in story


@pytest.mark.long
def test_a_pause_replays_after_an_edit_has_moved_its_line(attach, folder):
    bug, saved = "own-vote-in-a-goroutine", folder / "pause.raft"
    attach("--fuzz", "--runs", 500, "--save", saved, bug=bug, code=1)
    lab = Path(shutil.copytree(LAB, folder / "lab"))
    write(lab / "raft/election.go", "\n\n\n" + (LAB / "raft/election.go").read_text())
    again = json.loads(attach("--replay", saved, "--json", lab=lab, bug=bug, code=1).stdout)
    line = int(lines_marked(f"paused: {bug}")[0].split(":")[1])
    assert (
        again["departsAt"] is None and f"election.go:{line + 3} " in again["failure"]["pauses"][0]
    )
    script = write(folder / "commands", "pause n1 campaign/7; elect")
    report = attach("--replay", script, code=2).stdout
    assert "no pause point campaign/7" in " ".join(report.split())


def test_correct_code_is_not_accused_when_the_cluster_asks_for_a_first_snapshot(attach, folder):
    commands = ["cluster nodes=3 base=5", "elect", "propose leader", "stabilize"]
    script = write(folder / "commands", "\n".join(commands))
    assert json.loads(attach("--replay", script, "--json").stdout)["verdict"] == "none"
    session = attach("--linear", input="".join(f":{command}\n" for command in commands)).stdout
    assert "commits entry 1" in session and "twice" not in session


def test_a_replay_without_a_failure_names_the_ignored_rules(attach, folder):
    script = write(folder / "commands", "elect")
    text = " ".join(attach("--replay", script, "--ignore", "voteOncePerTerm").stdout.split())
    assert "found no failure. These rules were not checked: voteOncePerTerm." in text
    assert "were not checked" not in attach("--replay", script).stdout


def test_a_long_pause_is_neither_a_deadlock_nor_a_lack_of_progress(attach, folder):
    commands = """cluster nodes=3 snapshot-every=2
        elect; pause n1 service/applyCh; pause n2 service/Snapshot; pause n3 keepTime/1
        burst leader 4; run 5s; stabilize"""
    attach("--replay", write(folder / "commands", commands))


# Reports


def test_a_panic_in_a_later_stage_is_a_failure_once_the_earlier_ones_are_clean(fuzz):
    report = fuzz(5, bug="snapshot-panics", code=1)
    assert (report["stage"], report["runs"]) == ("persistence", 5)
    assert report["failure"]["where"][:1] == lines_marked("at: snapshot-panics")
    assert_shows_bug(report["failure"], LAB / "raft", "snapshot-panics")


def test_an_endless_exchange_ends_in_time_and_is_no_pass(attach):
    result = attach("--fuzz", "--seconds", 1, "--json", bug="never-rests", code=None)
    report = json.loads(result.stdout)
    assert result.code == {"none": 0, "unfinished": 2}[report["verdict"]]
    assert report["cpuSeconds"] < 10 and (report["runs"] > 0) == (report["verdict"] == "none")


def test_a_failure_with_harsher_faults_names_them_without_claiming_to_need_them(attach, folder):
    # The lab's network would have lost the first request before the second election.
    commands = "timeout n1\nhold from n1\ntimeout n1\ndeliver n1 -> n2\ndeliver n2 -> n1\n"
    script = write(folder / "late.raft", "cluster nodes=3\n" + commands)
    result = attach("--replay", script, bug="stale-vote-counted", code=1)
    text = " ".join(result.stdout.split())
    assert "This run has faults that the lab's own tests never inject" in text
    assert "failure needs" not in text


def test_a_saved_failure_opens_without_go_and_shows_the_fix(program, attach, folder):
    saved = folder / "figure-8.raft"
    attach("--fuzz", "--runs", "100", "--save", saved, bug="figure-8", code=1)
    program.output("verify", saved, PATH="/nonexistent")
    same = json.loads(attach("--replay", saved, "--json", bug="figure-8", code=1).stdout)
    assert (same["failure"]["rule"], same["departsAt"]) == ("commitOnlyOwnTerm", None)
    fixed = " ".join(attach("--replay", saved).stdout.split())
    assert "differ from the recorded ones" in fixed
    assert "found no failure" in fixed


def test_there_is_no_go_test_and_the_report_points_to_the_race_detector(attach, folder):
    assert "--save" in attach("--fuzz", "--test", folder / "bug_test.go", code=2).stderr
    assert "go test -race" in " ".join(attach("--fuzz", "--runs", "1").stdout.split())


# Stalls and panics


def test_a_panic_is_reported_with_its_line(find):
    failure = find("append-below-snapshot")
    assert failure["rule"] == "panic" and "index out of range" in failure["says"]
    assert failure["where"][0] in lines_marked("at: append-below-snapshot")


def test_a_busy_loop_is_reported_with_its_line(attach, folder):
    # The new leader's entry conflicts with the one that n1 has.
    commands = """cluster nodes=3
        timeout n1; settle; propose n1; drop from n1
        timeout n2; settle n2 n3; propose n2; settle n2 n3; drop to n1
        timeout n3; settle"""
    result = attach("--replay", write(folder / "loop", commands), "--json", bug="busy-loop", code=1)
    failure = json.loads(result.stdout)["failure"]
    assert failure["rule"] == "loop"
    assert lines_marked("at: busy-loop")[0] in failure["where"]
    assert_shows_bug(failure, LAB / "raft", "busy-loop")


@pytest.mark.parametrize(
    "bug, is_blocked", [("missing-unlock", False), ("lock-twice", True), ("apply-with-lock", True)]
)
def test_a_deadlock_is_reported_with_the_lock_and_its_holder(find, bug, is_blocked):
    failure = find(bug)
    assert failure["rule"] == "deadlock"
    assert re.search(r"the lock from (\S+)", failure["says"])[1] in lines_marked(f"taken: {bug}")
    if is_blocked:
        assert lines_marked(f"blocked: {bug}")[0] in failure["where"]
        assert not set(lines_marked(f"taken: {bug}")) & set(failure["where"])
    if bug == "apply-with-lock":
        assert sum("rf.applyCh <-" in goroutine for goroutine in failure["goroutines"]) == 1


@pytest.mark.parametrize(
    "bug, rule", [("polling", "polling"), ("sleep-with-lock", "sleepWithLock")]
)
def test_a_stall_is_a_warning_with_its_line(fuzz, bug, rule):
    [warning] = fuzz(3, bug=bug)["warnings"]
    assert (warning["rule"], warning["where"][:1]) == (rule, lines_marked(f"at: {bug}"))


@pytest.mark.long
def test_a_lack_of_progress_comes_with_the_rpc_that_holds_the_lock(fuzz):
    report = fuzz(100, bug="call-with-lock", code=1)
    assert report["failure"]["rule"] == "progress"
    assert report["warnings"][0]["where"][:1] == lines_marked("at: call-with-lock")
    assert_shows_bug(report["failure"], LAB / "raft", "call-with-lock")


def test_a_call_is_not_blamed_for_the_lock_of_a_similar_goroutine(attach, folder):
    replacements = {
        '"lab/labrpc"': '"../labrpc"',
        r"go rf.apply\(\)": "",
        r"rf.committed.Signal\(\)": """
            for rf.lastApplied < rf.commitIndex { rf.applyCh <- rf.nextToApply() }""",
        r"isAnswered := (.*) // at.*": r"isAnswered := \1 || \1 || \1",
    }
    copy_lab(folder, replacements)
    commands = """cluster nodes=3 faults=lab strict=1
        timeout n1; settle; pause n1 service/applyCh; burst n1 2; settle n1 n2
        drop to n3; tick 8; drop to n3; tick 8; resume n1; run 200ms"""
    script = write(folder / "commands", commands)
    assert "Warning" not in attach("--replay", script, lab=folder, stage="persistence").stdout


# Layouts and conventions


def copy_lab(root, replacements, package="raft"):
    """Copies the lab to root/src, and applies regular expressions to the Raft's files."""
    shutil.copytree(LAB / "labrpc", root / "src/labrpc")
    shutil.copytree(LAB / "raft", root / "src" / package)
    for pattern, replacement in replacements.items():
        count = 0
        for path in (root / "src" / package).iterdir():
            text, found = re.subn(pattern, replacement, path.read_text())
            count += found
            write(path, text)
        assert count > 0, pattern
    return root / "src"


def contents(root):
    return {path: path.is_file() and path.read_bytes() for path in root.rglob("*")}


@pytest.mark.long
def test_the_layout_of_2020_with_renamed_rpcs(fuzz, folder):
    replacements = {
        '"lab/labrpc"': '"../labrpc"',
        "SnapshotValid": "IsSnapshot",
        r"\bSave\(": "SaveStateAndSnapshot(",
        r"\bRequestVote\b": "Solicit",
        r"\bAppendEntries\b": "Push",
    }
    copy_lab(folder, replacements)
    before = contents(folder)
    report = fuzz(40, lab=folder)
    assert_passes(report, "persistence")
    assert "since 2021" in " ".join(report["notes"])
    # Only the contents of RPCs can show this bug before it does harm.
    failure = fuzz(100, lab=folder, bug="longer-log-wins", code=1)["failure"]
    assert failure["rule"] == "lastTermFirst"
    assert contents(folder) == before


@pytest.fixture(scope="module")
def lab_of_2021(module_folder):
    """Its log has neither a placeholder nor indexes, and its fields have unusual names."""
    replacements = {
        '"lab/': '"6.824/',
        "placeholders = 1": "placeholders = 0",
        r"\tIndex +int\n|, Index: [^}]*": "",
        "commitIndex": "settled",
        "votedFor": "ballot",
        r"func \(rf \*Raft\) Snapshot": (
            r"func (*Raft) CondInstallSnapshot(int, int, []byte) bool { return true }\n\g<0>"
        ),
    }
    write(copy_lab(module_folder, replacements) / "go.mod", "module 6.824\n\ngo 1.15\n")
    return module_folder


def test_fields_with_unusual_names_are_unknown_until_the_user_names_them(fuzz, lab_of_2021):
    assert_passes(fuzz(60, lab=lab_of_2021), unknown=["vote", "commit"])
    fields = ["--field", "vote=ballot", "--field", "commit=settled"]
    report = fuzz(100, *fields, lab=lab_of_2021, bug="figure-8", code=1)
    assert report["failure"]["rule"] == "commitOnlyOwnTerm"
    assert "--field" not in " ".join(report["notes"])


@pytest.mark.long
def test_a_field_that_holds_something_else_is_not_believed(fuzz, lab_of_2021):
    report = fuzz(10, "--field", "commit=currentTerm", lab=lab_of_2021)
    assert_passes(report, unknown=["vote"])
    notes = " ".join(report["notes"])
    assert "currentTerm didn't behave like commitIndex" in notes
    assert re.search(r"applied its last entry at index \d+, but currentTerm was \d+", notes)


@pytest.mark.long
def test_a_log_behind_an_interface_and_a_named_byte_slice(fuzz, folder):
    replacements = {
        '"lab/labrpc"': '"../labrpc"',
        r"\tlog +\[\]Entry": "\tstorage interface{ self() *memory }",
        "votedFor: -1,": r"\g<0> storage: &memory{},",
        r"rf\.log\b": "rf.storage.self().entries",
        r"Snapshot\(index int, snapshot \[\]byte": "Snapshot(index int, snapshot image",
    }
    types = """package raft
        type image []byte
        type memory struct{ entries []Entry }
        func (m *memory) self() *memory { return m }"""
    write(copy_lab(folder, replacements) / "raft/types.go", types)
    report = fuzz(100, lab=folder, bug="always-truncates", code=1)
    assert (report["stage"], report["failure"]["rule"]) == ("snapshots", "truncateOnlyConflict")
    assert any("rf.storage.entries [" in line["values"] for line in report["failure"]["source"])


def test_a_wrong_field_name_gets_the_list_of_fields(attach):
    error = attach("--fuzz", "--field", "vote=choice", code=2).stderr
    assert "Raft has no field choice" in error and "currentTerm, votedFor, log" in error
    assert "baseTerm" in attach("--fuzz", "--field", "ballot=votedFor", code=2).stderr


@pytest.mark.long
def test_the_apply_message_of_2016_in_a_gopath_checkout_without_raft_go(fuzz, folder):
    replacements = {
        '"lab/labrpc"': '"labrpc"',
        r"\tCommandValid +bool\n|CommandValid: true, ": "",
        "CommandIndex": "Index",
        "SnapshotValid": "UseSnapshot",
    }
    source = copy_lab(folder, replacements)
    (source / "raft/raft.go").rename(source / "raft/node.go")
    assert_passes(fuzz(20, lab=folder), "persistence")
    assert fuzz(500, lab=folder, bug="figure-8", code=1)["failure"]["rule"] == "commitOnlyOwnTerm"


@pytest.mark.long
def test_a_preallocated_log_and_a_snapshot_method_with_a_result(fuzz, folder):
    replacements = {
        '"lab/labrpc"': '"../labrpc"',
        r"(Snapshot\(index int, snapshot \[\]byte\)) \{": r"\1 (_ bool) {",
        r"(rf.termAt\(index\), snapshot, true\)\n\t\})": r"\1; return",
        # Between critical sections, the slice has unused entries at its end.
        r"\bmu +sync.Mutex": "mu padding; lastLogIndex int; unused sync.Mutex",
        r"\trf.restore\(\)": "\trf.restore(); rf.mu.rf = rf; rf.mu.Mutex.Lock(); rf.mu.Unlock()",
    }
    source = copy_lab(folder, replacements)
    padding = """package raft
        import "sync"
        type padding struct { sync.Mutex; rf *Raft }
        func (p *padding) Lock() { p.Mutex.Lock(); p.rf.log = p.rf.log[:len(p.rf.log)-50] }
        func (p *padding) Unlock() {
            p.rf.lastLogIndex = p.rf.lastIndex()
            p.rf.log = append(p.rf.log, make([]Entry, 50)...)
            p.Mutex.Unlock()
        }"""
    write(source / "raft/padding.go", padding)
    assert_passes(fuzz(20, lab=folder))
    failure = fuzz(500, lab=folder, bug="always-truncates", code=1)["failure"]
    assert failure["rule"] == "truncateOnlyConflict"


def test_the_layouts_since_2025_need_none_of_the_testers_dependencies(fuzz, folder):
    imports = '"6.5840/labrpc"; "6.5840/raftapi"; tester "6.5840/tester1"'
    replacements = {
        '"lab/labrpc"': imports,
        r"(?<!p )\*Persister": "*tester.Persister",
        r"(chan |\) |return |<- )ApplyMsg": r"\1raftapi.ApplyMsg",
        r"\) \*Raft \{": ') raftapi.Raft { tester.Annotate("Raft", "starts", "")',
    }
    source = copy_lab(folder, replacements, package="raft1")
    moves = [("persister", "tester1", "tester"), ("apply_msg", "raftapi", "raftapi")]
    for file, package, name in moves:
        moved = source / f"raft1/{file}.go"
        (source / package).mkdir()
        write(source / package / moved.name, moved.read_text().replace("raft\n", f"{name}\n", 1))
        moved.unlink()
    write(source / "raftapi/raft.go", "package raftapi\n\ntype Raft interface{}\n")
    proxy = 'package raft\n\nimport tester "6.5840/tester1"\n\nvar _ *tester.DaemonClnt\n'
    write(source / "raft1/proxy.go", proxy)
    write(source / "tester1/annotation.go", 'package tester\n\nimport _ "example.com/checker"\n')
    write(source / "go.mod", "module 6.5840\n\ngo 1.22\n\nrequire example.com/checker v1.0.0\n")
    assert_passes(fuzz(40, lab=folder))


@pytest.mark.parametrize(
    "bug, lines, expected",
    [
        ("", "crash leader; elect" + "; why" * 4, "You did this. In 8 replays without 'crash n3'"),
        ("", "isolate n3; time", "Inputs: 3"),
        ("", "run 13ms; propose n3 put x 1; settle" + "; why" * 3, "You did this"),
        ("", "propose n3; deliver n3 -> n1; crash n3; timeout n1; settle; why not", "5.4.2"),
        (
            "commit-needs-everyone",
            "crash n2; propose leader; settle; why not",
            "Your code has not advanced commitIndex yet",
        ),
        (
            "commit-needs-everyone",
            "propose leader; run until n3.commit == 1; why",
            "your code did not advance commitIndex until now",
        ),
        ("quorum-is-everyone", "crash n2; timeout n1; settle; why not", "not made it leader yet"),
        (
            "quorum-is-everyone",
            "crash n3; timeout n1; settle; run until n2.role == candidate; why",
            "your code had not made it leader",
        ),
        ("", "isolate n3; run 200ms; nodes", "n3 cannot hear back from a majority"),
        (
            "",
            "propose n3 put x 1; settle" + "; why" * 3,
            "In 8 replays without 'propose n3 x=1'",
        ),
        (
            "round-waits-for-replies",
            "crash n2; run until n1.role == candidate; why",
            "your code sent n1 no heartbeat",
        ),
    ],
)
def test_why_blames_a_fault_only_if_it_would_stop_correct_code(attach, bug, lines, expected):
    text = f"elect; settle; {lines}".replace("; ", "\n")
    answer = attach("--linear", "--seed", 3, bug=bug, input=text).stdout.split("\n> ")[-1]
    assert expected in answer and "is down" not in answer
