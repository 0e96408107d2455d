"""What `attach` says about deadlocks in MIT's lab, and about correct code that resembles a bug."""

# ruff: noqa: F811

import json
import re
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
from minikv_variants import edit
from support import Pane, quoted, write
from test_attach_mit import LAB, assert_passes, attach, fuzz, search_path  # noqa: F401

pytestmark = pytest.mark.cpu

# Each function is a goroutine that begins once a leader is elected. LAB_HABIT chooses them.
DEADLOCKS = """package raft

import (
	"sync"
	"time"
)

type extra struct {
	*Raft
	other sync.Mutex
	wake  chan bool
}

func (rf *Raft) plant() {
	e := &extra{Raft: rf, wake: make(chan bool)}
	for _, start := range map[string][]func(){
		"order": {e.forward, e.backward}, "channel": {e.notify, e.listen}, "group": {e.gather},
		"loop": {e.poll}, "wrapper": {e.outer},
	}[habit] {
		time.AfterFunc(time.Second, start)
	}
}

func (e *extra) forward() {
	e.mu.Lock() // forward takes
	time.Sleep(10 * time.Millisecond)
	e.other.Lock() // forward waits
}

func (e *extra) backward() {
	e.other.Lock() // backward takes
	time.Sleep(10 * time.Millisecond)
	e.mu.Lock() // backward waits
}

func (e *extra) notify() {
	e.mu.Lock()    // notify takes
	e.wake <- true // notify waits
}

func (e *extra) listen() {
	time.Sleep(10 * time.Millisecond)
	e.mu.Lock() // listen waits
	<-e.wake
}

func (e *extra) gather() {
	var group sync.WaitGroup
	e.mu.Lock() // gather takes
	group.Add(1)
	go func() {
		e.mu.Lock() // child waits
		group.Done()
	}()
	group.Wait() // gather waits
}

func (e *extra) poll() {
	for {
		e.mu.Lock() // poll takes
	}
}

func (e *extra) lock() { e.mu.Lock() }

func (e *extra) outer() {
	e.lock()  // outer takes
	e.inner() // outer calls
}

func (e *extra) inner() {
	e.lock() // inner waits
}
"""

PARTIAL_FOLLOWER = {
    "\tRetryFrom int\n": "@\tMatchIndex int\n",
    "\t\treply.IsChanged = rf.store(": """
        if len(args.Entries) > 4 && habit == "partial" { args.Entries = args.Entries[:4] }
        reply.MatchIndex = previous + len(args.Entries)
        @""",
    "rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))": """
        if bug == "trusts-request" { @ } else { rf.acknowledge(peer, reply.MatchIndex) }""",
}

TIMESTAMPS = {
    "\tLeaderCommit              int\n": "@\tSentAt time.Time\n",
    "entries, rf.commitIndex}": "entries, rf.commitIndex, time.Now()}",
    "reply *AppendEntriesReply) {\n": """@
        if age := time.Since(args.SentAt); habit == "timestamps" && age.Abs() > 60*time.Millisecond {
            panic("the clocks differ")
        }
    """,
}

LIBRARY = """package deadlock

import "sync"

var Opts struct{ Disable bool }

type Mutex struct{ inner sync.Mutex }

func (m *Mutex) Lock()   { m.inner.Lock() }
func (m *Mutex) Unlock() { m.inner.Unlock() }
"""


@pytest.fixture(scope="module")
def lab(module_folder: Path) -> Path:
    lab = Path(shutil.copytree(LAB, module_folder / "deadlocks"))
    write(lab / "raft/extra.go", DEADLOCKS)
    edit(lab / "raft/raft.go", "\tgo rf.apply()\n", "\tgo rf.apply(); rf.plant()\n")
    for old, new in {**PARTIAL_FOLLOWER, **TIMESTAMPS}.items():
        edit(lab / "raft/replication.go", old, new)
    return lab


@pytest.fixture
def replay(attach: Callable, lab: Path, folder: Path) -> Callable[..., dict]:
    """Returns the failure of some commands, or None."""

    def run(commands: str, **variant: str) -> dict:
        script = write(folder / "commands", commands)
        result = attach("--replay", script, "--json", lab=lab, code=None, **variant)
        return json.loads(result.stdout)["failure"]

    return run


def with_lines(sentence: str, lab: Path) -> str:
    """Replaces each {text} with the place of the first line in the Raft that has it."""

    def place(match: re.Match) -> str:
        for path in sorted(lab.glob("raft/*.go")):
            for number, line in enumerate(path.read_text().splitlines(), 1):
                if match[1] in line:
                    return f"{path.name}:{number}"
        raise LookupError(match[1])

    return re.sub(r"\{(.*?)\}", place, sentence)


@pytest.mark.parametrize(
    "habit, cause",
    [
        (
            "order",
            "{forward takes} is never released, because forward holds it while it waits at "
            "{forward waits} for the lock from {backward takes}, which backward holds while it "
            "waits for the first lock at {backward waits}.",
        ),
        (
            "channel",
            "{notify takes} is never released, because notify holds it while it waits to send on "
            "e.wake at {notify waits}, and listen waits for that lock at {listen waits}.",
        ),
        (
            "group",
            "{gather takes} is never released, because gather holds it while it waits in "
            "sync.WaitGroup.Wait at {gather waits}, and a closure in gather waits for that lock "
            "at {child waits}.",
        ),
        (
            "loop",
            "{poll takes} is never released, because poll holds it while it waits for the same "
            "lock at {poll takes}.",
        ),
        (
            "wrapper",
            "{outer takes} is never released, because outer holds it while it waits for the same "
            "lock at {inner waits} (called from {outer calls}).",
        ),
    ],
)
def test_a_deadlock_names_each_wait_and_each_holder(replay, lab, habit, cause):
    says = replay("cluster nodes=3 clock=shared; run 4s", habit=habit)["says"]
    assert says == "n1 is blocked forever: the lock from " + with_lines(cause, lab)


def test_a_holder_that_has_returned_is_not_taken_for_a_similar_goroutine(fuzz, lab):
    says = fuzz(100, lab=lab, bug="missing-unlock", code=1)["failure"]["says"]
    cause = "{taken: missing-unlock} is never released, because RequestVote returned without"
    assert with_lines(cause, lab) in says


def test_the_reader_of_the_apply_channel_is_named(fuzz, lab):
    says = fuzz(20, lab=lab, bug="apply-with-lock", code=1)["failure"]["says"]
    assert says.endswith(
        with_lines(
            "apply holds it while it waits to send on rf.applyCh at {blocked: apply-with-lock}, "
            "and applyCh's reader waits for that lock in Snapshot at snapshot.go:18.",
            lab,
        )
    )


def test_a_lock_across_a_call_comes_first_in_the_report_and_on_the_screen(
    attach, program, lab, folder
):
    saved = folder / "run.raft"
    arguments = ["--fuzz", "--runs", 20, "--save", saved]
    report = " ".join(attach(*arguments, lab=lab, bug="call-with-lock", code=1).stdout.split())
    cause = report.split("The failure: ")[1].split(". ")[0]
    holder = r"sendEntries holds the lock from replication.go:\d+ "
    call = with_lines(r"while it waits for n\d's reply in Call at {at: call-with-lock}, and ", lab)
    assert re.search(holder + call, cause)
    assert report.index(cause) < report.index("were connected")
    assert "rarely" not in report
    assert cause in saved.read_text()


@pytest.mark.screen
def test_a_saved_deadlock_opens_at_the_line_that_blocks(attach, program, lab, folder):
    saved = folder / "run.raft"
    arguments = ["--fuzz", "--runs", 20, "--save", saved, "--source"]
    attach(*arguments, lab=lab, bug="apply-with-lock", code=1)
    with Pane(120, 36, folder) as pane:
        pane.run(quoted(program, saved, "--end"))
        pane.until("!n2 blocked")
        pane.press("#")
        pane.until(with_lines("{blocked: apply-with-lock} rf.applyCh <- message", lab))


def test_a_follower_may_store_a_part_of_a_request_if_it_says_so(replay):
    commands = "cluster nodes=3 seed=14 faults=lab strict=1; elect; burst leader 9; stabilize"
    assert replay(commands, habit="partial") is None
    assert replay(commands, habit="partial", bug="trusts-request") is not None


def test_the_nodes_share_a_clock_by_default(fuzz, lab):
    assert_passes(fuzz(40, lab=lab, habit="timestamps"))


def test_differing_clocks_are_named_if_a_failure_needs_them(fuzz, lab):
    report = fuzz(5, "--faults", "all", lab=lab, habit="timestamps", code=1)
    assert "clockOffsets" in report["failure"]["harshFaults"]


def test_a_schedule_without_the_option_keeps_its_differing_clocks(replay):
    assert replay("cluster nodes=3 faults=lab; elect; settle", habit="timestamps")["rule"] == "panic"


def with_library(folder: Path, module: str) -> Path:
    """Returns a copy of the lab whose mutex comes from a module with this name."""
    lab = Path(shutil.copytree(LAB, folder / "lab"))
    (folder / "library").mkdir()
    write(folder / "library/go.mod", f"module {module}\n\ngo 1.15\n")
    write(folder / "library/deadlock.go", LIBRARY)
    edit(lab / "go.mod", "go 1.15\n", f"@require {module} v0.0.0\nreplace {module} => ../library\n")
    edit(lab / "raft/raft.go", "sync.Mutex", "deadlock.Mutex")
    edit(lab / "raft/raft.go", '"lab/labrpc"', f'@; "{module}"')
    edit(lab / "raft/raft.go", "\trf.restore()\n", "@\tdeadlock.Opts.Disable = false\n")
    return lab


def test_the_mutex_of_go_deadlock_works_like_any_other(fuzz, folder):
    lab = with_library(folder, "github.com/sasha-s/go-deadlock")
    # Without snapshots, sending on applyCh under the lock is legal.
    assert_passes(fuzz(100, lab=lab, bug="apply-with-lock", stage="persistence"), "persistence")
    says = fuzz(5, lab=lab, bug="lock-twice", code=1)["failure"]["says"]
    assert "Start holds it while it waits for the same lock" in says


def test_a_mutex_that_stops_virtual_time_gives_no_verdict(attach, folder):
    lab = with_library(folder, "example.test/deadlock")
    result = attach("--fuzz", "--runs", 5, lab=lab, bug="sleep-with-lock", code=2)
    assert re.search(r"no verdict, .* waits at \w+\.go:\d+", result.stderr)
    assert "blocked forever" not in result.stdout + result.stderr
