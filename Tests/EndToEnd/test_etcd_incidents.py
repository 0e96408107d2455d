"""Injects faults into real etcd clusters on loopback, and checks what `explain` reports.

By default two scenarios run, in about a minute. --long adds the others and the other log formats
(seven minutes), and tightens the tolerance for times. --keep-logs FOLDER saves the logs.
"""

import contextlib
import json
import shutil
import signal
import subprocess
import time
from functools import partial
from typing import NamedTuple

import pytest
from etcd_cluster import Cluster, poll, version

pytestmark = [pytest.mark.screen, pytest.mark.serial]

# `explain` may report these kinds of event only if they really happened.
ACCUSATIONS = {
    "killed",
    "stopped",
    "removed",
    "lostEntries",
    "startsRemoved",
    "isKnownAlready",
    "meetsStranger",
}
# In an event's sentence, this introduces its duration, which is unknown while it lasts.
DURATION_PREFIX = " for "


class Action(NamedTuple):
    """What was done to a member between two times. `kind` is its name in `explain --json`."""

    start: float
    end: float
    kind: str
    member: str

    def time_error(self, event):
        return max(self.start - event["time"], event["time"] - self.end, 0)


class RecordingCluster(Cluster):
    """A cluster that keeps a list of what was done to it."""

    def __init__(self, **options):
        super().__init__(**options)
        self.actions = []

    @contextlib.contextmanager
    def action(self, kind, *names, margin=0):
        """`margin` widens the interval, in seconds, where no log has a line at that moment."""
        start = time.time()
        yield
        self.actions += [Action(start - margin, time.time() + margin, kind, n) for n in names]

    def restart(self, *names):
        with self.action("back", *names):
            for name in names:
                self.start(name)
            poll("the members to respond", lambda: all(map(self.status, names)))
        self.settle()

    def fail_to_start(self, name, kind, state="existing"):
        with self.action(kind, name):
            self.start(name, state)
            member = self.members[name]
            poll(f"{name} to exit", lambda: not member.is_running or self.put(name, 0.3))

    def settle(self):
        for _ in range(2):
            poll("writes through all members", lambda: all(map(self.put, self.reachable())))
            time.sleep(1)


def kill_leader(cluster):
    leader = cluster.leader()
    with cluster.action("killed", leader):
        cluster.kill(leader)
    cluster.leader()
    cluster.restart(leader)


def freeze_leader(cluster):
    leader = cluster.leader()
    with cluster.action("stoodStill", leader, margin=0.5):
        cluster.freeze(leader)
    cluster.leader()
    time.sleep(3)
    cluster.thaw(leader)
    cluster.settle()


def freeze_follower(cluster):
    # etcd 3.5 logs nothing about a frozen follower.
    if not version().startswith("3.4."):
        return
    name = cluster.followers()[0]
    with cluster.action("stoodStill", name, margin=0.5):
        cluster.freeze(name)
    time.sleep(9)
    cluster.thaw(name)
    cluster.settle()


def kill_majority(cluster):
    followers = cluster.followers()
    with cluster.action("majorityAway", *followers), cluster.action("killed", *followers):
        cluster.kill(*followers)
    time.sleep(5)
    cluster.restart(*followers)


def freeze_majority(cluster):
    followers = cluster.followers()
    with (
        cluster.action("majorityAway", *followers, margin=1),
        cluster.action("stoodStill", *followers, margin=1),
    ):
        for name in followers:
            cluster.freeze(name)
    time.sleep(8)
    for name in followers:
        cluster.thaw(name)
    cluster.settle()


def add_member_and_transfer_leadership(cluster):
    with cluster.action("learnerJoins", f"s{len(cluster.members) + 1}"):
        name = cluster.add(learner=True)
    cluster.start(name)
    poll("the learner", lambda: cluster.status(name))
    with cluster.action("promoted", name):
        cluster.promote(name)
    cluster.settle()
    with cluster.action("handsOver", cluster.leader()):
        cluster.transfer_leadership(cluster.followers()[-1])
    cluster.settle()


def remove_member(cluster):
    name = cluster.followers()[0]
    with cluster.action("stopped", name):
        cluster.kill(name, how=signal.SIGTERM)
    with cluster.action("removed", name):
        cluster.remove(name)
    cluster.fail_to_start(name, "startsRemoved")


def wipe_disk(cluster):
    name = cluster.followers()[0]
    with cluster.action("killed", name):
        cluster.kill(name)
    cluster.wipe(name)
    time.sleep(1)
    cluster.fail_to_start(name, "isKnownAlready", state="new")
    cluster.fail_to_start(name, "lostEntries")


def join_with_wrong_cluster_state(cluster):
    name = cluster.add()
    with cluster.action("meetsStranger", name):
        cluster.start(name, state="new")
        poll("the refusal", lambda: "ID mismatch" in cluster.members[name].log.read_text())
    time.sleep(0.5)


def isolate(cluster, name, seconds, how="drop", margin=1):
    start = time.monotonic()
    with cluster.action("cutOff", name, margin=margin):
        cluster.isolate(name, how)
    # The logs show an isolation only if the others have a leader meanwhile. A split vote can delay
    # their election, and the text log drops the fractions of a second.
    cluster.leader()
    time.sleep(max(2, start + seconds - time.monotonic()))
    cluster.heal(name)
    cluster.settle()


def isolate_leader(cluster, seconds):
    isolate(cluster, cluster.leader(), seconds)


def isolate_follower(cluster):
    isolate(cluster, cluster.followers()[0], seconds=4)


def flap_link(cluster):
    name = cluster.leader()
    for _ in range(3):
        isolate(cluster, name, seconds=4, how="reset", margin=0.1)


# Each scenario gets its own cluster: the options of that cluster, and the faults in order.
SCENARIOS = {
    "life": (
        {},
        [
            kill_leader,
            freeze_leader,
            kill_majority,
            add_member_and_transfer_leadership,
            remove_member,
            wipe_disk,
        ],
    ),
    "wrong-state": ({}, [join_with_wrong_cluster_state]),
    "cuts": (
        {"proxies": True},
        [
            partial(isolate_leader, seconds=8),
            isolate_follower,
            freeze_follower,
            partial(isolate_leader, seconds=4),
        ],
    ),
    "pause": ({}, [freeze_majority]),
    "flapping": ({"proxies": True}, [flap_link]),
}
SHORT = [("life", "json"), ("wrong-state", "json")]


@contextlib.contextmanager
def live_report(program, cluster):
    """Runs `tail -F LOGS | raftarium explain -`. Yields a function that returns its output."""
    logs = [cluster.folder / f"s{number}.log" for number in range(1, 5)]
    report = cluster.folder / "live.txt"
    with contextlib.ExitStack() as stack:

        def start(*command, **streams):
            process = stack.enter_context(subprocess.Popen(command, **streams))
            stack.callback(process.kill)
            return process

        tail = start(
            "tail", "-F", "-n", "+1", *logs, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        )
        output = stack.enter_context(report.open("w"))
        start(program, "explain", "-", stdin=tail.stdout, stdout=output)
        yield lambda: " ".join(report.read_text().split())


def assert_report_matches(program, cluster, live_text, tolerance):
    result = program.run("explain", "--json", *cluster.logs)
    report = json.loads(result.stdout.splitlines()[0])
    assert result.code == (1 if report["verdict"] == "broken" else 0), result
    [incident] = report["incidents"]
    events = incident["story"] + [gap["cause"] for gap in incident["gaps"]]
    for action in cluster.actions:
        matches = [e for e in events if e["kind"] == action.kind and action.member in e["who"]]
        assert matches, f"{action} is not reported"
        event = min(matches, key=action.time_error)
        assert action.time_error(event) <= tolerance, f"{action} is reported as {event}"
        sentence = event["says"].split(DURATION_PREFIX)[0]
        poll(f"{sentence!r} in the live report", lambda s=sentence: s in live_text(), seconds=20)
        print(f"{action.time_error(event):4.2f} s off: {event['says']}")

    performed = {(action.kind, action.member) for action in cluster.actions}
    accused = {(e["kind"], name) for e in events if e["kind"] in ACCUSATIONS for name in e["who"]}
    assert accused <= performed
    has_lost_entries = any(kind == "lostEntries" for kind, _ in performed)
    assert report["verdict"] == ("broken" if has_lost_entries else "none"), report["says"]


def save_logs(cluster, folder):
    folder.mkdir(parents=True, exist_ok=True)
    for file in [*cluster.logs, cluster.folder / "live.txt"]:
        shutil.copy(file, folder)
    lines = [f"{a.start:.3f} {a.end:.3f} {a.kind} {a.member}\n" for a in cluster.actions]
    (folder / "done.txt").write_text("".join(lines))


@pytest.mark.parametrize(
    ("scenario", "variant"),
    [
        pytest.param(name, variant, marks=[] if (name, variant) in SHORT else pytest.mark.long)
        for variant in ("json", "prevote", "text")
        for name in SCENARIOS
    ],
)
def test_explain_reports_what_was_done(program, pytestconfig, scenario, variant):
    if variant == "text" and not version().startswith("3.4."):
        pytest.skip("only etcd 3.4 has a text log")
    # On a busy CI machine, etcd itself may write a line late.
    tolerance = 3 if not pytestconfig.getoption("long") else 1 if variant == "text" else 0.3
    options, faults = SCENARIOS[scenario]
    # After a restart etcd may consider a healthy peer inactive, and refuse all membership changes.
    flags = ["--strict-reconfig-check=false", f"--pre-vote={variant == 'prevote'}".lower()]
    with (
        RecordingCluster(**options, flags=flags, text_log=variant == "text") as cluster,
        live_report(program, cluster) as live_text,
    ):
        try:
            cluster.settle()
            for inject in faults:
                inject(cluster)
            assert_report_matches(program, cluster, live_text, tolerance)
        finally:
            if folder := pytestconfig.getoption("keep_logs"):
                save_logs(cluster, folder / f"{scenario}-{variant}")
