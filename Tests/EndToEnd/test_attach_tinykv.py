"""`raftarium attach FOLDER` on Debian's etcd raft and on minikv, our Raft with TinyKV's interface."""

import json
import os
import re
import shutil
import signal
import statistics
import subprocess
import zipfile
from pathlib import Path

import pytest
from support import ROOT, assert_shows_bug, require, sample, unavailable, wait_for, write

pytestmark = pytest.mark.cpu

MINIKV = Path(__file__).with_name("minikv")
ETCD = Path("/usr/share/gocode/src/go.etcd.io/etcd")
GOPATH_MODE = {"GO111MODULE": "off", "GOPATH": "/usr/share/gocode"}

# Bugs of real TinyKV solutions, each with the rule that it violates first.
BUGS = {
    "stale-vote-counted": "votesOfTerm",
    "follower-clears-vote": "voteOncePerTerm",
    "restart-wipes-vote": "voteOncePerTerm",
    "stale-term-adopted": "termGrows",
    "votes-not-voters": "majority",
    "snapshot-wipes-log": "snapshotCovers",
    "position-as-index": "panic",
    "next-without-floor": "panic",
    "applied-ignored": "applyBehindSnapshot",
    "any-log-gets-votes": "logUpToDate",
    "overwrite-not-saved": "invalid",
    "rejection-ignored": "progress",
    "quorum-is-everyone": "progress",
    "lost-acknowledgment-stalls": "progress",
    "full-window-blocks-snapshot": "progress",
    "match-index-kept": "matchIndex",
    "match-index-starts-at-end": "matchIndex",
    "stale-acknowledgment-counted": "matchIndex",
    "snapshot-not-in-ready": "invalid",
}

# Without --long, only these are searched for. StoredRunTests checks the findings of more.
SHORT = [
    "stale-vote-counted",
    "votes-not-voters",
    "position-as-index",
    "applied-ignored",
    "rejection-ignored",
]

# What a new leader does, and the finding. The line in misbehave.go ends with the same word.
MISBEHAVIORS = {
    "panic": ("panic", "the leader gives up"),
    "fatal": ("panic", "log.Fatal: the leader gives up in despair"),
    "exit": ("panic", "os.Exit(3)"),
    "recursion": ("panic", "stack overflow"),
    "loop": ("loop", "endless loop"),
    "block": ("deadlock", "blocked forever"),
    "flood": ("flood", "megabytes of output"),
    "memory": ("memory", "allocating memory"),
}


@pytest.fixture(scope="module", autouse=True)
def offline_go():
    require("go")
    with pytest.MonkeyPatch.context() as patch:
        for name in ("GO111MODULE", "GOFLAGS", "GOWORK", "MINIKV_BUG"):
            patch.delenv(name, raising=False)
        patch.setenv("GOPROXY", "off")
        patch.setenv("CGO_ENABLED", "0")
        yield


@pytest.fixture
def checkout(folder):
    return Path(shutil.copytree(MINIKV, folder / "minikv"))


@pytest.fixture
def election(folder):
    return write(folder / "election.txt", "timeout n1\nsettle\n")


def attach(program, *arguments, code=0, **variables):
    __tracebackhide__ = True
    result = program.run("attach", *arguments, **variables)
    assert result.code == code, result
    return result


def report(program, *arguments, code=0, **variables):
    return json.loads(attach(program, *arguments, "--json", code=code, **variables).stdout)


def go(*arguments, cwd, **variables):
    return subprocess.run(
        ["go", *arguments], cwd=cwd, env=os.environ | variables, capture_output=True, text=True
    )


def compile_tests(package, **variables):
    """Returns a function that runs the package's tests with some environment variables."""
    binary = package / "tests"
    built = go("test", "-c", "-o", binary, cwd=package, **variables)
    assert built.returncode == 0, built.stderr

    def run(name="Raftarium", **variables):
        command = [binary, "-test.v", "-test.run", name]
        result = subprocess.run(command, env=os.environ | variables, capture_output=True, text=True)
        return result.returncode, result.stdout + result.stderr

    return run


def contents(folder):
    """Every file and folder with its modification time, which a temporary file would change too."""
    return {path: path.lstat().st_mtime_ns for path in [folder, *folder.rglob("*")]}


def replace(path, old, new):
    assert old in path.read_text()
    write(path, path.read_text().replace(old, new))


def line_of(marker):
    lines = (MINIKV / "raft/misbehave.go").read_text().splitlines()
    return next(n for n, line in enumerate(lines, 1) if line.endswith(f"// {marker}"))


def processes_in(folder):
    """The command lines that mention a folder."""
    found = []
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            found.append(path.read_bytes())
        except OSError:
            continue
    return [line for line in found if bytes(folder) in line]


# Correct code


def test_etcd_is_never_accused(program, scaled):
    if not ETCD.exists():
        unavailable("install the package golang-etcd-server-dev")
    runs = scaled(2000)
    result = report(program, ETCD, "--fuzz", "--runs", runs, **GOPATH_MODE)
    assert (result["name"], result["stage"], result["runs"]) == ("etcd", "snapshots", runs)
    assert (result["failure"], result["warnings"]) == (None, [])


def test_minikv_is_not_accused_under_any_fault(program, scaled):
    result = report(program, MINIKV, "--fuzz", "--runs", scaled(1200), "--faults", "all")
    assert (result["name"], result["stage"]) == ("TinyKV", "snapshots")
    assert (result["failure"], result["warnings"]) == (None, [])
    assert any("raftstore" in note for note in result["notes"])


def test_an_acknowledgment_counts_if_the_same_batch_ends_in_a_later_term(program, folder):
    commands = "timeout n1; settle; propose n1; timeout n2; deliver to n3; deliver n3 -> n1"
    script = write(folder / "commands", "cluster nodes=3 seed=589 base=5 faults=lab\n" + commands)
    assert report(program, MINIKV, "--replay", script)["failure"] is None


def test_the_result_does_not_depend_on_the_number_of_jobs(program):
    arguments = [MINIKV, "--fuzz", "--runs", 3000, "--jobs"]
    one, two = (
        report(program, *arguments, n, code=1, MINIKV_BUG="stale-vote-counted") for n in (1, 2)
    )
    assert [one[key] for key in ("runs", "steps", "failure")] == [
        two[key] for key in ("runs", "steps", "failure")
    ]


# Injected bugs


@pytest.fixture(scope="module")
def findings(program, module_folder, pytestconfig):
    """The report for each bug. Their Go tests all go into one copy of minikv."""
    package = Path(shutil.copytree(MINIKV, module_folder / "tested")) / "raft"
    reports = {}
    for bug in BUGS if pytestconfig.getoption("long") else SHORT:
        is_warning = bug == "applied-ignored"
        arguments = ["--runs", 10] if is_warning else ["--runs", 3000]
        arguments += ["--faults", "all"] if bug == "votes-not-voters" else []
        arguments += ["--test", package / f"{bug}_test.go"]
        code = 0 if is_warning else 1
        reports[bug] = report(program, MINIKV, "--fuzz", *arguments, code=code, MINIKV_BUG=bug)
    return reports


@pytest.fixture(scope="module")
def written_tests(findings, module_folder):
    return compile_tests(module_folder / "tested/raft")


def finding(result):
    return result["failure"] or result["warnings"][0]


@pytest.mark.parametrize("bug", sample(BUGS, *SHORT))
def test_an_injected_bug_is_found(findings, bug):
    assert finding(findings[bug])["rule"] == BUGS[bug]
    assert finding(findings[bug])["repeatable"]
    assert findings[bug]["cpuSeconds"] < 20


@pytest.mark.parametrize(
    "bug", [case for case in sample(BUGS, *SHORT) if "applied-ignored" not in case.values]
)
def test_a_failure_ends_with_the_faulty_line(findings, bug):
    omissions = {"snapshot-not-in-ready": "Ready", "overwrite-not-saved": "deleteFrom"}
    # The report has the condition that uses the wrong value, but no room for its assignment.
    omissions["lost-acknowledgment-stalls"] = "handleFollower"
    assert_shows_bug(findings[bug]["failure"], MINIKV / "raft", bug, omissions.get(bug))


def test_the_example_in_the_readme_is_part_of_a_real_report(program, folder, monkeypatch):
    example = (ROOT / "README.md").read_text().split("```text\n")[1].split("```")[0]
    commands = write(folder / "commands", "cluster nodes=3 base=5\n" + example.split("\n\n")[0])
    monkeypatch.chdir(MINIKV)
    result = attach(program, ".", "--replay", commands, code=1, MINIKV_BUG="restart-wipes-vote")
    # The example leaves out lines, so its headings may have other numbers.
    shown, real = (re.sub(r"(?<=\.go):\d+| +", "", text) for text in (example, result.stdout))
    assert set(shown.splitlines()) <= set(real.splitlines())


def test_messages_that_are_never_cleared_are_named(program, checkout):
    old = "n.saved, n.Raft.msgs = ready.HardState, nil"
    replace(checkout / "raft/rawnode.go", old, "n.saved = ready.HardState")
    text = " ".join(attach(program, checkout, "--fuzz", "--runs", 1, code=1).stdout.split())
    assert "messages again after Advance" in text and " in Advance " in text


def test_a_long_folder_is_named_once_above_the_lines(program, folder, election):
    checkout = shutil.copytree(MINIKV, folder / ("long" * 25))
    result = attach(program, checkout, "--replay", election, code=1, MINIKV_BUG="panic")
    listing = result.stdout.split("The files are in")[1]
    assert listing.count(checkout.name) == 1 and "\n    misbehave.go:" in listing


def test_failures_shrink_to_a_few_commands(findings):
    assert statistics.median(len(finding(r)["commands"]) for r in findings.values()) <= 10


def test_only_counting_votes_needs_faults_beyond_the_labs(findings):
    harsh = {bug: finding(result)["harshFaults"] for bug, result in findings.items()}
    assert {bug for bug in harsh if harsh[bug]} == {"votes-not-voters"}
    assert "duplication" in harsh["votes-not-voters"]


@pytest.mark.long
def test_a_lack_of_progress_is_explained_and_gets_only_a_lesson_that_fits(findings):
    repeats, silent = (
        findings[bug]["failure"] for bug in ("rejection-ignored", "full-window-blocks-snapshot")
    )
    assert re.search(r"within 4\S* s.* a similar request \d+ times.*\(rejected", repeats["says"])
    assert (repeats["lesson"], silent["lesson"]) == ("back-up-one-by-one", None)
    assert "nextIndex for" in silent["says"]


def test_the_deciding_message_is_named_even_inside_settle(program, folder):
    commands = (
        "timeout n1; settle; propose n1; drop from n1; timeout n2; settle n2 n3; timeout n2; settle"
    )
    script = write(folder / "commands", commands)
    failure = report(program, MINIKV, "--replay", script, code=1, MINIKV_BUG="overwrite-not-saved")[
        "failure"
    ]
    assert re.search(r"n1 received n2's AppendEntries \(term 7, prevLogIndex 6", failure["trigger"])


@pytest.mark.long
def test_keep_going_lists_each_failure_and_tells_panics_apart(program):
    bugs = "restart-wipes-vote,position-as-index,snapshot-panics"
    result = report(
        program, MINIKV, "--fuzz", "--runs", 150, "--keep-going", code=1, MINIKV_BUG=bugs
    )
    first = [failure for failure in result["failures"] if failure["after"] == []]
    panics = {failure["where"][0].split(":")[0] for failure in first if failure["rule"] == "panic"}
    assert panics == {"log.go", "leader.go"} and "voteOncePerTerm" in [f["rule"] for f in first]
    assert result["runs"] == 150 and result["failure"] == result["failures"][0]


@pytest.mark.long
def test_snapshots_are_reached_if_a_leader_compacts_only_at_a_restart(program):
    bugs = "compacts-lazily,snapshot-not-in-ready"
    result = report(program, MINIKV, "--fuzz", "--runs", 1000, code=1, MINIKV_BUG=bugs)
    assert result["stage"] == "snapshots" and "no Ready has it" in result["failure"]["says"]


def test_a_panic_names_its_line(findings):
    assert re.fullmatch(r"log\.go:\d+", findings["position-as-index"]["failure"]["where"][0])


@pytest.mark.parametrize("bug", sample(BUGS, *SHORT))
def test_the_written_test_fails_with_the_bug(written_tests, bug):
    name = "TestRaftarium" + bug.title().replace("-", "")
    code, output = written_tests(name, MINIKV_BUG=bug)
    assert code == 1 and f"--- FAIL: {name}" in output, output
    assert ("panics" in output) == (BUGS[bug] == "panic")


def test_the_written_tests_pass_without_the_bugs(findings, written_tests, module_folder):
    code, output = written_tests()
    assert (code, output.count("--- PASS")) == (0, len(findings)), output
    package = module_folder / "tested/raft"
    assert go("vet", cwd=package).stderr == ""
    assert go("fmt", cwd=package).stdout == ""


@pytest.mark.long
def test_a_bug_in_etcd_gets_a_test_too(program, folder):
    if not ETCD.exists():
        unavailable("install the package golang-etcd-server-dev")
    package = folder / "src/go.etcd.io/etcd/raft"
    shutil.copytree(ETCD / "raft", package, ignore=shutil.ignore_patterns("*_test.go"))
    mode = GOPATH_MODE | {"GOPATH": f"{folder}:/usr/share/gocode"}
    correct = (package / "raft.go").read_text()
    replace(package / "raft.go", "r.Vote = state.Vote", "")
    arguments = ["--fuzz", "--runs", 3000, "--test", package / "vote_test.go"]
    assert (
        report(program, package, *arguments, code=1, **mode)["failure"]["rule"] == "voteOncePerTerm"
    )
    assert "votes for both" in compile_tests(package, **mode)()[1]
    write(package / "raft.go", correct)
    assert "--- PASS" in compile_tests(package, **mode)()[1]


# Unfinished solutions


def test_elections_are_tested_before_rawnode_exists(program, checkout):
    (checkout / "raft/rawnode.go").unlink()
    arguments = [checkout, "--fuzz", "--runs", 20, "--test", checkout / "raft/early_test.go"]
    result = report(program, *arguments, code=1, MINIKV_BUG="stale-vote-counted")
    assert (result["stage"], result["failure"]["rule"]) == ("replication", "votesOfTerm")
    assert any("RawNode" in note for note in result["notes"])
    run = compile_tests(checkout / "raft")
    assert "only 1 of 3 nodes have voted" in run(MINIKV_BUG="stale-vote-counted")[1]
    assert run()[0] == 0


@pytest.mark.long
def test_logs_do_not_count_before_replication_is_written(program, checkout):
    replace(checkout / "raft/rawnode.go", "\tn := &RawNode{Raft: newRaft(config)}\n", "")
    replace(checkout / "raft/rawnode.go", "n.saved = n.hardState()\n\treturn n,", "return nil,")
    stub = "\nfunc (l *RaftLog) nextEnts() []pb.Entry {\n\t// To do\n\treturn nil\n}\n"
    write(checkout / "raft/log.go", (MINIKV / "raft/log.go").read_text() + stub)
    result = attach(program, checkout, "--fuzz", "--runs", 20, MINIKV_BUG="any-log-gets-votes")
    assert "Testing elections." in result.stdout


# Code that misbehaves


@pytest.mark.parametrize("behavior", MISBEHAVIORS)
def test_misbehavior_is_a_finding_and_leaves_nothing_behind(program, folder, election, behavior):
    temporary = folder / "temporary"
    temporary.mkdir()
    variables = {"MINIKV_BUG": behavior, "TMPDIR": str(temporary)}
    failure = report(program, MINIKV, "--replay", election, code=1, **variables)["failure"]
    rule, words = MISBEHAVIORS[behavior]
    assert failure["rule"] == rule and words in failure["says"]
    # A loop is interrupted anywhere, and a stack overflows at the start of the function.
    line = r"\d+" if behavior in ("loop", "recursion") else line_of(behavior)
    assert re.fullmatch(rf"misbehave\.go:{line}", failure["where"][0])
    assert list(temporary.iterdir()) == [] and processes_in(temporary) == []


@pytest.mark.long
def test_the_written_test_detects_a_hang(program, checkout, election):
    arguments = ["--replay", election, "--test", checkout / "raft/hang_test.go"]
    attach(program, checkout, *arguments, code=1, MINIKV_BUG="loop")
    run = compile_tests(checkout / "raft")
    code, output = run(MINIKV_BUG="loop")
    assert code != 0 and "a step never ends" in output and "misbehave.go" in output
    assert run()[0] == 0


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGKILL])
def test_nothing_is_left_after_a_signal(program, folder, number):
    variables = os.environ | {"TMPDIR": str(folder), "MINIKV_BUG": "loop"}
    command = [program, "attach", MINIKV, "--fuzz"]
    with subprocess.Popen(command, env=variables, stdout=subprocess.DEVNULL) as process:
        wait_for(
            lambda: any(line.endswith(b"/adapter\0") for line in processes_in(folder)),
            "the adapter never starts",
            seconds=60,
        )
        process.send_signal(number)
    wait_for(
        lambda: not processes_in(folder) and not list(folder.iterdir()),
        lambda: f"left behind: {processes_in(folder)} {list(folder.iterdir())}",
    )


# Building


def test_compile_errors_are_gos_own(program, checkout):
    replace(checkout / "raft/misbehave.go", '"despair")', "despair)")
    expected = go("build", cwd=checkout / "raft").stderr.replace("./", f"{checkout}/raft/")
    assert "undefined: despair" in expected
    assert expected in attach(program, checkout, "--fuzz", code=2).stderr


def test_a_missing_dependency_is_named(program, checkout):
    write(checkout / "raft/more.go", 'package raft\n\nimport _ "example.com/absent"\n')
    errors = attach(program, checkout, "--fuzz", code=2).stderr
    assert "cannot find a package" in errors and "example.com/absent" in errors


def test_a_changed_interface_is_not_called_a_compile_error(program, checkout):
    replace(checkout / "raft/rawnode.go", "Tick() ", "Tock() ")
    errors = attach(program, checkout, "--fuzz", code=2).stderr
    assert "Your code compiles" in errors and "Tick" in errors


def test_a_missing_or_old_go_is_named(program, folder):
    (folder / "rm").symlink_to(shutil.which("rm"))
    errors = attach(program, MINIKV, "--fuzz", code=2, PATH=str(folder)).stderr
    assert "Go 1.19 or later" in errors and "no 'go' in PATH" in errors
    write(folder / "go", "#!/bin/sh\necho go version go1.16.3 linux/amd64\n").chmod(0o755)
    errors = attach(program, MINIKV, "--fuzz", code=2, PATH=str(folder)).stderr
    assert "Go 1.19 or later" in errors and "is 1.16" in errors


def test_the_package_must_be_unique(program, folder):
    assert "no Raft package" in attach(program, folder, "--fuzz", code=2).stderr
    assert "no such folder" in attach(program, folder / "absent", "--fuzz", code=2).stderr
    for name in ("ann", "bob"):
        shutil.copytree(MINIKV, folder / name)
    errors = attach(program, folder, "--fuzz", code=2).stderr
    assert f"{folder}/ann/raft" in errors and f"{folder}/bob/raft" in errors


def attach_without_writing(program, target, checkout, **variables):
    before = contents(checkout)
    assert report(program, target, "--fuzz", "--runs", 1, **variables)["stage"] == "snapshots"
    assert contents(checkout) == before


def test_a_read_only_checkout_behind_a_symlink_with_spaces(program, folder):
    checkout = Path(shutil.copytree(MINIKV, folder / "my labs/it's mine"))
    logging = 'package raft\n\nimport "os"\n\nfunc init() { os.Create("raft.log") }\n'
    write(checkout / "raft/logging.go", logging)
    (folder / "a link").symlink_to(checkout / "raft")
    subprocess.run(["chmod", "-R", "a-w", checkout], check=True)
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(checkout)
        attach_without_writing(program, folder / "a link", checkout)


@pytest.mark.long
def test_a_raft_folder_that_links_to_a_solution_elsewhere(program, folder, checkout):
    (checkout / "raft").rename(folder / "solution")
    (checkout / "raft").symlink_to("../solution")
    for target in (checkout, checkout / "raft"):
        attach_without_writing(program, target, folder / "solution")


def test_code_finds_its_subfolders_and_is_told_what_it_cannot_find(program, checkout):
    opening = """package raft
        import "os"
        func init() { if _, err := os.Create("logs/raft.log"); err != nil { panic(err) } }"""
    write(checkout / "raft/logging.go", opening)
    assert "working folder" in " ".join(attach(program, checkout, "--fuzz", code=2).stderr.split())
    (checkout / "raft/logs").mkdir()
    attach_without_writing(program, checkout, checkout)


@pytest.fixture
def library(folder, checkout):
    """Makes minikv import a module that a proxy in a folder serves, and returns Go's settings."""
    versions = folder / "proxy/example.com/library/@v"
    versions.mkdir(parents=True)
    manifest = "module example.com/library\n"
    write(versions / "v1.0.0.mod", manifest)
    write(versions / "v1.0.0.info", '{"Version":"v1.0.0"}')
    with zipfile.ZipFile(versions / "v1.0.0.zip", "w") as archive:
        archive.writestr("example.com/library@v1.0.0/go.mod", manifest)
        archive.writestr("example.com/library@v1.0.0/library.go", "package library\n")
    write(checkout / "raft/more.go", 'package raft\n\nimport _ "example.com/library"\n')
    replace(checkout / "go.mod", "go 1.13\n", "go 1.14\n\nrequire example.com/library v1.0.0\n")
    proxy = f"file://{folder}/proxy"
    return {
        "GOPROXY": proxy,
        "GOMODCACHE": f"{folder}/cache",
        "GOSUMDB": "off",
        "GOFLAGS": "-modcacherw",
    }


@pytest.mark.long
def test_module_cache(program, checkout, library):
    assert go("mod", "tidy", cwd=checkout, **library).returncode == 0
    attach_without_writing(program, checkout, checkout, **library | {"GOPROXY": "off"})


def test_go_sum_is_not_written_even_if_go_may_update_it(program, checkout, library):
    attach_without_writing(
        program, checkout, checkout, **library | {"GOFLAGS": "-modcacherw -mod=mod"}
    )


@pytest.mark.long
def test_vendor(program, folder, checkout, library):
    for verb in ("tidy", "vendor"):
        assert go("mod", verb, cwd=checkout, **library).returncode == 0
    attach_without_writing(program, checkout, checkout, GOMODCACHE=f"{folder}/empty")


def test_gopath_without_a_module(program, folder):
    checkout = Path(shutil.copytree(MINIKV, folder / "go/src/example.com/minikv"))
    (checkout / "go.mod").unlink()
    (folder / "link").symlink_to(folder / "go")
    attach_without_writing(program, folder / "go", checkout, GOPATH=f"{folder}/link")
