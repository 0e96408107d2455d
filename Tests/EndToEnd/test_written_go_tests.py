"""The Go tests that `attach --test` writes must give the verdicts of `attach` itself.

They have their own cluster and their own checks. Here both sides run the same schedules on the same
Raft, whose timeouts are made repeatable, and must take the same steps and fail at the same one.
"""

import json
import os
import random
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from minikv_variants import copy_with_variants, edit
from support import ROOT, require, unavailable, write

pytestmark = pytest.mark.cpu

ADAPTERS = ROOT / "Sources/Attach/Adapters"
ETCD = Path("/usr/share/gocode/src/go.etcd.io/etcd/raft")

# The rules that each Go check stands for. The Go cluster itself reports BUILT_IN_RULES.
RULES = {
    "zzCheckTerm": "termGrows restartKeepsHardState",
    "zzCheckSender": "onlyLeaderAppends",
    "zzCheckMatchIndex": "matchIndex acknowledgeWhatMatched",
    "zzCheckAcknowledgment": "acknowledgeWhatMatched",
    "zzCheckSnapshotReply": "acknowledgeWhatMatched",
    "zzCheckOneVote": "voteOncePerTerm",
    "zzCheckGrant": "votesOfTerm logUpToDate lastTermFirst requestTellsLast",
    "zzCheckElection": "votesOfTerm majority oneLeader higherTermWins leaderIsComplete",
    "zzCheckAppend": "staleTermIgnored previousEntryMatches heartbeatIsChecked",
    "zzCheckOldTerm": "staleTermIgnored",
    "zzCheckCandidate": "leaderOfTermIsFollowed",
    "zzCheckDeletion": "leaderAppendOnly truncateOnlyConflict committedNeverTruncated "
    "snapshotCovers persistBeforeSend",
    "zzCheckSnapshot": "snapshotReplacesLog",
    "zzCheckLogMatching": "logMatching",
    "zzCheckCommit": "commitGrows commitUpToLastNew commitByMajority sameCommands diskHoldsLog",
    "zzCheckCommitTerm": "commitOnlyOwnTerm",
    "zzCheckApplying": "applyInOrder applyBehindSnapshot appliedGrows sameCommands",
}
BUILT_IN_RULES = ["panic", "invalid", "progress", "endlessMessages"]

CORRECT_VARIANTS = [
    "",
    "compacts-lazily",
    "skips-no-op,commits-what-all-store",
    "trusts-heartbeat-replies",
    "unlabeled-pre-votes",
]

# Runs that `attach` accepts although they look like violations: MINIKV_BUG, the rules of the
# warnings, and the commands.
NEAR_MISSES = {
    "the loser of an election answers a heartbeat as a candidate": (
        "loser-stays-candidate",
        ["leaderOfTermIsFollowed"],
        "timeout n1; timeout n3; settle n1 n2; drop to n3; timeout n1; deliver n1 -> n3",
    ),
    "the loser of an election ignores a heartbeat": (
        "candidate-ignores-heartbeats",
        ["leaderOfTermIsFollowed"],
        "timeout n1; timeout n3; settle n1 n2; drop to n3; timeout n1; deliver n1 -> n3",
    ),
    "conflicting entries outlast a snapshot": (
        "keeps-conflicting-entries",
        ["snapshotReplacesLog"],
        "timeout n1; settle; burst n1 3; drop from n1; timeout n2; settle n2 n3; "
        "propose n2; settle n2 n3; drop to n1; compact n2; run 100ms",
    ),
    "a node wins and steps down in one batch": (
        "",
        [],
        "timeout n1; deliver n1 -> n2; timeout n3; timeout n3; deliver to n1",
    ),
    "a follower acknowledges and moves to a later term in one batch": (
        "",
        [],
        "timeout n1; settle; propose n1; timeout n2; deliver to n3; deliver n3 -> n1",
    ),
    "a vote in a batch carries the voter's previous term": (
        "vote-has-previous-term",
        [],
        "timeout n1; deliver n1 -> n3; timeout n1; deliver n1 -> n3; timeout n2; timeout n2; "
        "timeout n2; deliver to n3",
    ),
    "a vote with the previous term follows a request that got no reply": (
        "vote-has-previous-term,never-denies",
        [],
        "timeout n1; deliver n1 -> n3; timeout n2; timeout n2; deliver to n3",
    ),
    "a candidate wins with such a vote": (
        "vote-has-previous-term,never-denies,stale-vote-counted",
        [],
        "timeout n1; deliver n1 -> n3; timeout n2; timeout n2; deliver to n3; deliver n3 -> n2",
    ),
    "an acknowledgment from an entry's own term commits it in a later one": (
        "counts-late-acknowledgments",
        [],
        "timeout n1; deliver n1 -> n2; deliver n2 -> n1; deliver n1 -> n2; drop to n3; restart n1; "
        "timeout n1; deliver n1 -> n3; deliver n3 -> n1; deliver n2 -> n1",
    ),
    "a vote of the previous term is sent again before a denial": (
        "resends-old-vote",
        [],
        "timeout n1; deliver n1 -> n3; timeout n2; drop from n2; timeout n2; deliver n2 -> n3; "
        "timeout n1; deliver n1 -> n3",
    ),
    "a pre-vote is sent as a RequestVote": (
        "unlabeled-pre-votes",
        [],
        "tick n1 5; tick n2 5; settle; timeout n3; timeout n3; settle",
    ),
    "a candidate steps down and votes for the leader": (
        "follower-clears-vote",
        ["voteOncePerTerm"],
        "timeout n1; timeout n3; drop from n3; settle n1 n2; timeout n1; deliver n1 -> n3 4; "
        "deliver n1 -> n3",
    ),
    "a matchIndex is too high only for committed entries": (
        "match-index-starts-at-end",
        ["matchIndex"],
        "timeout n1; settle; timeout n2; settle n1 n2",
    ),
    "a misstated log wins no vote that it shouldn't": (
        "request-overstates-log",
        ["requestTellsLast"],
        "timeout n1; settle",
    ),
}

# Each bug with its rule, the options of a cluster, and commands that show the bug.
BUG_TABLE = """
stale-vote-counted violates votesOfTerm: base=5; timeout n1; timeout n1; settle n1 n3
follower-clears-vote violates voteOncePerTerm: base=5; elect n1 n2; elect n1 n2; restart n2; elect
    n1 n3; deliver n1 -> n3; elect n2 n3
restart-wipes-vote violates voteOncePerTerm: base=5; timeout n3; timeout n1; restart n3; deliver n1
    -> n3
stale-term-adopted violates termGrows: base=5; timeout n1; timeout n1; settle n1 n2
votes-not-voters violates majority: nodes=5 base=5; timeout n2; duplicate n2 -> n4; settle n2 n4
snapshot-wipes-log violates snapshotCovers: base=5 snapshot-every=3; timeout n3; settle n1 n2 n3;
    timeout n1; settle n1 n2; propose leader; propose leader; propose leader; propose leader; settle
    n1 n2; settle n1 n2 n3
position-as-index violates panic: base=5; elect n2 n3; settle n2 n3; elect n1 n2; propose leader;
    settle n1 n2; elect n1 n3; propose leader; settle n1 n3; elect n2 n3; settle n2 n3; propose
    leader; elect n1 n2; settle
applied-ignored violates applyBehindSnapshot: base=5; timeout n3; settle n1 n3; restart n3
any-log-gets-votes violates logUpToDate: base=5; timeout n3; deliver n3 -> n2; timeout n2; settle n2
    n3
overwrite-not-saved violates invalid: base=5; timeout n3; timeout n1; timeout n3; deliver n1 -> n2;
    deliver n2 -> n1; settle
rejection-ignored violates progress: base=5; timeout n1; settle n1 n3; timeout n2; timeout n2;
    stabilize
lost-acknowledgment-stalls violates progress: base=5; timeout n3; deliver n3 -> n2; deliver n2 ->
    n3; deliver from n3; drop to n3; stabilize
full-window-blocks-snapshot violates progress: base=5 snapshot-every=2; timeout n1; settle n1 n3;
    stabilize n2 n3; stabilize
match-index-kept violates matchIndex: nodes=5 base=5; elect n2 n3 n4 n5; elect n3 n4; elect n2 n3 n5
stale-acknowledgment-counted violates matchIndex: base=5; elect n1 n3; deliver n3 -> n1; elect n1
    n2; elect n2 n3; run 60ms
stale-request-gets-vote violates votesOfTerm: base=5; timeout n2; timeout n2; deliver n2 -> n1 2;
    deliver n2 -> n1
stale-append-obeyed violates staleTermIgnored: base=5; timeout n1; deliver n1 -> n2; timeout n2;
    settle n1 n2
leader-keeps-leading violates higherTermWins: base=5; timeout n2; settle n1 n2; timeout n2; timeout
    n1; deliver n1 -> n3; settle n2 n3
request-overstates-log violates requestTellsLast: base=5; timeout n3; settle n2 n3; propose leader;
    timeout n2; deliver n2 -> n3
candidate-appends violates onlyLeaderAppends: base=5; timeout n3; settle n1 n3; timeout n1; deliver
    n1 -> n3; timeout n3
heartbeat-commits-blindly violates commitUpToLastNew: base=5; timeout n3; settle n2 n3; drop from
    n3; timeout n3; deliver n3 -> n1
heartbeat-commits-blindly,commit-stops-at-end violates commitUpToLastNew: base=5; timeout n3; settle
    n2 n3; propose leader; timeout n2; settle n1 n2; drop from n2; timeout n2; deliver n2 -> n3
half-commits violates commitByMajority: base=5; timeout n3; settle n2 n3
commit-goes-back violates commitGrows: base=5; timeout n3; deliver n3 -> n1; deliver n1 -> n3;
    propose n3; settle n2 n3; duplicate n3 -> n1; deliver n3 -> n1 5; deliver n3 -> n1
acknowledges-without-storing violates acknowledgeWhatMatched: base=5; timeout n2; elect n2 n3;
    restart n2; partition n1; stabilize
previous-term-unchecked violates previousEntryMatches: base=5; timeout n1; elect n1 n3; elect n2 n3;
    elect n1 n2; settle
append-truncates violates truncateOnlyConflict: base=5; timeout n2; deliver n2 -> n3; deliver n3 ->
    n2; propose leader; deliver n2 -> n3 2; deliver n2 -> n3
command-dropped violates logMatching: base=5; timeout n1; settle n1 n2; propose leader; settle n1 n2
term-not-saved violates restartKeepsHardState: base=5; timeout n3; settle n1 n3; restart n3
campaign-not-saved violates termGrows: base=5; timeout n3; restart n3
apply-skips-entries violates applyInOrder: base=5; timeout n2; elect n2 n3; timeout n3; stabilize
match-index-starts-at-end violates matchIndex: base=5; timeout n2; settle n2 n3; propose n2; drop
    from n2; restart n2; timeout n2; settle n2 n3
old-request-deposes violates staleTermIgnored: nodes=3; timeout n3; timeout n1; timeout n1; settle
    n1 n2; deliver n3 -> n1
timer-not-reset violates progress: nodes=3; idle
applies-nothing violates sameCommands: nodes=3; timeout n1; settle; propose n1; settle
skips-no-op,commits-older-term violates commitOnlyOwnTerm: nodes=3; timeout n1; settle; propose n1;
    drop from n1; restart n1; timeout n1; settle; timeout n1; deliver n1 -> n2; deliver n2 -> n1;
    settle
"""
BUGS = {
    bug: (rule, "cluster " + schedule)
    for bug, rule, schedule in re.findall(
        r"(\S+) violates (\w+): (.*)", BUG_TABLE.replace("\n    ", " ")
    )
}


def without_bugs(bug):
    return "skips-no-op" if "skips-no-op" in bug else ""


def checks_for(finding):
    return {check for check, rules in RULES.items() if finding["rule"] in rules.split()}


def go_call(command):
    """The line that GoTestWriter writes for a command."""
    command = re.sub(r"(\d+)ms", lambda time: str(int(time[1]) // 10), command)
    command = re.sub(r"\bn(\d)", r"\1", command)
    for pattern, call in [
        (r"tick until sent", "tickUntilSent"),
        (r"tick (\d) (\d+)", r"tick \2 \1"),
        (r"(stabilize|recover) leader", r"\1 false"),
        (r"(stabilize|recover)(?! false)", r"\1 true"),
        (r"\bleader", "c.leader()"),
        (r"isolate (\d)", r"setLinks \1 true"),
        (r"heal (\d)$", r"setLinks \1 false"),
        (r"cut (\d) -> (\d)", r"setLink \1 \2 true"),
        (r"heal (\d) -> (\d)", r"setLink \1 \2 false"),
        (r"delay (.*) (\d+)", r"delay \2 \1"),
        (r"^hold", "delay 1<<30"),
        (r"release", "delay 0"),
        (r"(\d) -> (\d) (\d)", r"c.nth(\3,\1,\2)"),
        (r"(\d) -> (\d)", r"c.oldest(\1,\2)"),
        (r" to (\d)", r" c.allTo(\1)"),
        (r" from (\d)", r" c.allFrom(\1)"),
    ]:
        command = re.sub(pattern, call, command)
    name, *arguments = command.split()
    if name == "partition":
        groups = " ".join(arguments).split("|")
        arguments = ["[]uint64{" + ",".join(group.split()) + "}" for group in groups]
    return f"c.{name}({','.join(arguments)})".replace(",", ", ")


def random_schedule(seed, options=()):
    """Short reigns of changing majorities, with random commands in between."""
    draw = random.Random(seed)
    nodes = [f"n{number}" for number in range(1, draw.choice([3, 3, 5]) + 1)]
    setup = [f"nodes={len(nodes)} base={draw.choice([0, 5])}"]
    setup += [f"snapshot-every={draw.choice([0, 0, 2])}"] + [draw.choice(o) for o in options]
    commands = ["cluster " + " ".join(setup)]
    for _ in range(8):
        majority = draw.sample(nodes, len(nodes) // 2 + 1)
        leader, group = majority[0], " ".join(sorted(majority))
        reign = [f"timeout {leader}", f"settle {group}"] * draw.choice([1, 2])
        reign += [f"burst {leader} {draw.choice([1, 3])}", f"deliver from {leader}"]
        for planned in reign + [f"deliver to {leader}", f"settle {group}"]:
            one, other = draw.sample(nodes, 2)
            link = f"{one} -> {other}"
            messages = draw.choice([link, f"{link} 2", f"to {one}", f"from {one}"])
            faults = [f"{verb} {messages}" for verb in ("drop", "duplicate", "hold", "release")]
            faults += [f"deliver {messages}"] * 4 + [f"delay {messages} 50ms"]
            faults += [f"{verb} {one}" for verb in ("timeout", "restart", "restart", "compact")]
            faults += [f"{verb} {one}" for verb in ("crash", "isolate", "heal", "propose")]
            faults += [f"cut {link}", f"heal {link}", f"partition {group}", "heal", "heal"]
            faults += ["step", "step", f"tick {one} 7", "tick until sent", f"run 60ms {group}"]
            faults += [f"elect {group}", "propose leader", f"stabilize leader {group}"]
            commands += draw.choices([[planned], [planned, draw.choice(faults)], []], [4, 5, 1])[0]
    ending = ["stabilize", f"stabilize {group}", f"stabilize {leader}", "recover", "recover leader"]
    return "; ".join([*commands, draw.choice(ending)])


@pytest.fixture(scope="module", autouse=True)
def offline_go():
    require("go")
    with pytest.MonkeyPatch.context() as patch:
        for name in ("GO111MODULE", "GOFLAGS", "GOWORK", "MINIKV_BUG"):
            patch.delenv(name, raising=False)
        patch.setenv("GOPROXY", "off")
        patch.setenv("CGO_ENABLED", "0")
        yield


def run(*command, cwd=None, **variables):
    result = subprocess.run(
        command, cwd=cwd, env=os.environ | variables, capture_output=True, text=True, timeout=300
    )
    return result.returncode, result.stdout + result.stderr


class BothSides:
    """A Raft package, built into one program that is an adapter and also runs all Go checks."""

    def __init__(self, program, root, package, messages, binding):
        self.program, self.root = program, root
        shutil.copytree(ADAPTERS / "shared/protocol", root / "src/raftarium/shared/protocol")
        sources = [path for path in ADAPTERS.glob("host/*.go") if path.name != "stub.go"]
        sources += [ADAPTERS / "_intree" / name for name in binding]
        for source in [*sources, Path(__file__).with_name("all_checks") / "all_checks.go"]:
            text = source.read_text().replace("raftarium/pb", messages)
            text = text.replace("raftarium/tracker", str(Path(messages).with_name("tracker")))
            # An adapter that offers only elections saves the trial of the other stages.
            text = text.replace("Stage: zzStage", 'Stage: "elections"')
            write(package / f"zz_{source.name}", text)
        edit(
            package / "zz_serve.go",
            "node.handle(request, answer)",
            "@; zzLogAnswer(request, answer)",
        )
        write(package / "zz_tables.go", self.tables())
        main = f"""package main
            import ("os"; raft "{package.relative_to(root / "src")}")
            func main() {{ if len(os.Args) > 1 {{ raft.ZZRunSchedule(os.Args[1]) }} else {{ raft.ZZServe() }} }}"""
        write(root / "main.go", main)
        mode = {"GO111MODULE": "off", "GOPATH": f"{root}:/usr/share/gocode"}
        built = run("go", "build", "-ldflags=-w", "-o", "both", "main.go", cwd=root, **mode)
        assert built == (0, "")

    @staticmethod
    def tables():
        checks = re.findall(r"^func (\w+)", (ADAPTERS / "host/gotest_checks.go").read_text(), re.M)
        assert sorted(checks) == sorted(RULES)
        commands = (ADAPTERS / "host/gotest_commands.go").read_text()
        methods = ["leader", *re.findall(r"^func \(c \*zzCluster\) (\w+)", commands, re.M)]
        return f"""package raft
            var zzChecks = map[string]func(*zzCluster, *zzStep){{{", ".join(f'"{c}": {c}' for c in checks)}}}
            func zzMethods(c *zzCluster) map[string]interface{{}} {{
                return map[string]interface{{}}{{{", ".join(f'"{m}": c.{m}' for m in methods)}}}
            }}"""

    def attach(self, schedule, bug):
        """The report of `attach`, and the steps of its run."""
        log = write(self.root / "steps", "")
        arguments = ["--command", self.root / "both", "--json", "--replay", "-"]
        variables = {"MINIKV_BUG": bug, "STEP_LOG": str(log)}
        result = self.program.run("attach", *arguments, input=schedule.encode(), **variables)
        assert result.code in (0, 1), result
        # The first run is the trial of elections.
        return json.loads(result.stdout), log.read_text().split("\n\n")[1].strip().split("\n")

    def go(self, schedule, bug, limit):
        """The outcomes of the Go checks without and with `isStrict`."""
        setup, *commands = schedule.split("; ")
        request = {
            "Setup": {"nodes": 3} | {key: int(n) for key, n in re.findall(r"(\S+)=(\d+)", setup)},
            "Calls": [go_call(command) for command in commands],
            "StepLimit": limit,
        }
        path = write(self.root / "schedule", json.dumps(request))
        code, output = run(self.root / "both", path, MINIKV_BUG=bug)
        assert code == 0, output[-2000:]
        return json.loads(path.read_text())

    def compare(self, schedule, bug=""):
        """Requires the same verdict from both sides, and returns the rules that are violated."""
        report, steps = self.attach(schedule, bug)
        lenient, strict = self.go(schedule, bug, len(steps))
        failure, warnings = report["failure"], report["warnings"]
        findings = [failure, *warnings] if failure else warnings
        context = f"MINIKV_BUG={bug} {schedule}\n{[finding['says'] for finding in findings]}"
        fails, warns = lenient["Failures"], strict["Failures"]
        if failure and failure["rule"] not in BUILT_IN_RULES:
            assert lenient["Steps"][: len(steps)] == steps, context
            assert checks_for(failure) & set(fails), context
            assert set(fails.values()) == {len(steps)}, context
            # `attach` reports nothing after the failure, not even in the same step.
            earlier = {check for check, step in warns.items() if step < len(steps)}
        else:
            assert lenient["Steps"] == steps, context + lenient["Error"]
            assert fails == {}, context
            assert bool(lenient["Error"]) == bool(failure), context + lenient["Error"]
            earlier = set(warns)
        assert all(checks_for(warning) & set(warns) for warning in warnings), context
        assert earlier <= set().union(*map(checks_for, warnings)), context
        return [finding["rule"] for finding in findings]


def repeatable(timeout, node):
    """A Go expression for a timeout that depends only on the node, its term, and the last one."""
    mixed = f"({node}*1000003 + r.Term*1009 + uint64({timeout}))"
    return f"int({mixed} * {mixed} * 0x9E3779B97F4A7C15 >> 40 % 10)"


def make_timeouts_repeatable(package):
    timeout = repeatable("r.timeout", "r.config.ID")
    edit(package / "raft.go", "random.Intn(r.config.ElectionTick)", timeout)


@pytest.fixture(scope="module")
def minikv(program, module_folder):
    root = module_folder / "minikv"
    package = copy_with_variants(root / "src/example.com/minikv")
    make_timeouts_repeatable(package)
    binding = ["tinykv/binding.go", "tinykv/rawnode.go", "tinykv/greeting.go"]
    return BothSides(program, root, package, "example.com/minikv/eraftpb", binding)


@pytest.fixture(scope="module")
def etcd(program, module_folder):
    if not ETCD.exists():
        unavailable("install the package golang-etcd-server-dev")
    root = module_folder / "etcd"
    package = root / "src/example.com/raft"
    package.mkdir(parents=True)
    for source in set(ETCD.glob("*.go")) - set(ETCD.glob("*_test.go")):
        shutil.copyfile(source, package / source.name)
    timeout = repeatable("r.randomizedElectionTimeout", "r.id")
    edit(package / "raft.go", "globalRand.Intn(r.electionTimeout)", timeout)
    binding = ["etcd/binding.go", "etcd/values.go", "etcd/greeting.go"]
    return BothSides(program, root, package, "go.etcd.io/etcd/raft/raftpb", binding)


# The same schedules on both sides


@pytest.mark.parametrize("variant", CORRECT_VARIANTS)
def test_no_check_fails_on_correct_code(minikv, scaled, variant):
    for seed in range(scaled(32)):
        assert minikv.compare(random_schedule(f"{variant} {seed}"), variant) == []


@pytest.mark.long
def test_no_check_fails_on_etcd(etcd, scaled):
    options = [("max-inflight=1", ""), ("max-message-bytes=1", "")]
    options += [("pre-vote=1", ""), ("check-quorum=1", "")]
    for seed in range(scaled(96)):
        assert etcd.compare(random_schedule(seed, options)) == []


def test_an_older_entry_may_be_committed_once_every_server_stores_it(minikv):
    schedule = BUGS["skips-no-op,commits-older-term"][1]
    variant = "skips-no-op,commits-what-all-store"
    assert minikv.compare(schedule, variant) == []
    # n1 leads term 2, and has committed the only entry, which is of term 1.
    assert "1 leader 2 1 1 2" in minikv.attach(schedule, variant)[1]


@pytest.mark.parametrize("name", NEAR_MISSES)
def test_no_check_fails_on_a_near_miss(minikv, name):
    bug, warnings, commands = NEAR_MISSES[name]
    assert minikv.compare("cluster nodes=3; " + commands, bug) == warnings


@pytest.mark.parametrize("bug", BUGS)
def test_both_sides_find_a_bug_at_the_same_step(minikv, bug):
    rule, schedule = BUGS[bug]
    assert rule in minikv.compare(schedule, bug)
    assert minikv.compare(schedule, without_bugs(bug)) == []


def test_both_sides_leave_a_vote_in_a_batch_to_leader_completeness(minikv):
    commands = (
        "timeout n1; settle n1 n2; drop to n3; timeout n3; timeout n3; deliver to n2; settle n2 n3"
    )
    rules = minikv.compare("cluster nodes=3; " + commands, "any-log-gets-votes")
    assert rules == ["leaderIsComplete"]


@pytest.mark.long
@pytest.mark.parametrize("bug", BUGS)
def test_both_sides_agree_on_random_runs_with_a_bug(minikv, bug):
    for seed in range(16):
        minikv.compare(random_schedule(f"{bug} {seed}"), bug)


# The files that `attach --test` writes


def write_tests(program, package, schedules):
    """Writes a test for each bug, and returns a function that runs one with some MINIKV_BUG."""
    names = {bug: re.sub("[-,]", "", bug.title()) for bug in schedules}
    for bug, schedule in schedules.items():
        arguments = [package, "--replay", "-", "--test", package / f"{names[bug]}_test.go"]
        result = program.run("attach", *arguments, input=schedule.encode(), MINIKV_BUG=bug)
        assert result.code in (0, 1), result
    assert run("gofmt", "-d", *package.glob("*_test.go")) == (0, "")
    assert run("go", "test", "-c", "-o", "tests", cwd=package) == (0, "")

    def run_test(bug, injected):
        pattern = f"-test.run=^TestRaftarium{names[bug]}$"
        return run(package / "tests", "-test.v", pattern, MINIKV_BUG=injected)[1]

    return run_test


@pytest.mark.long
def test_a_written_test_passes_after_either_fix_of_section_5_4_2(program, folder):
    bug = "skips-no-op,commits-older-term"
    schedule = BUGS[bug][1]
    run_test = write_tests(program, copy_with_variants(folder / "minikv"), {bug: schedule})
    assert "but commits index 1 of term 1" in run_test(bug, bug)
    for fixed in ("skips-no-op", "skips-no-op,commits-what-all-store"):
        assert "--- PASS" in run_test(bug, fixed)


def test_commands_are_written_as_this_file_translates_them(program, folder):
    commands = """timeout n1; duplicate n1 -> n2; deliver n1 -> n2 2; hold to n3; release from n1;
        delay n1 -> n3 50ms; settle n1 n2; propose leader; burst n1 2; drop from n1; compact n1;
        crash n2; restart n2; cut n1 -> n2; heal n1 -> n2; isolate n3; heal n3; heal;
        partition n1 | n2 n3; recover leader; stabilize leader; recover; stabilize n1 n2"""
    package, bug = copy_with_variants(folder / "minikv"), "quorum-is-everyone"
    schedule = "cluster nodes=3; " + " ".join(commands.split())
    run_test = write_tests(program, package, {bug: schedule})
    written = re.findall(r"^\t\t(c\..*)", next(package.glob("*_test.go")).read_text(), re.M)
    expected = [go_call(command) for command in schedule.split("; ")[1:]]
    assert written[: len(expected)] == expected
    assert "ticks without faults" in run_test(bug, bug)
    assert "--- PASS" in run_test(bug, "")


@pytest.mark.long
def test_each_written_test_has_the_check_that_fails(program, folder):
    package = copy_with_variants(folder / "minikv")
    make_timeouts_repeatable(package)
    run_test = write_tests(program, package, {bug: BUGS[bug][1] for bug in BUGS})
    for bug in BUGS:
        assert "--- FAIL" in run_test(bug, bug), bug
        assert "--- PASS" in run_test(bug, without_bugs(bug)), bug
