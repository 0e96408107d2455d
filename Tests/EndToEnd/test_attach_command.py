"""`raftarium attach --command`: the fuzzer, its reports, and adapters that misbehave."""

import json
import signal
import subprocess
import sys
import time
from pathlib import Path

import pytest
from support import Program, quoted, require, write

pytestmark = pytest.mark.cpu

PYTHON_RAFT = Path(__file__).with_name("python_raft.py")
GREETING = """read -r _; echo '{"protocol":1}'"""
FOLLOWER = '{"state":{"role":"follower","term":0}}'

# Its main thread waits, and gets any signal that is sent to the whole process.
LOOP_ON_ANOTHER_THREAD = """package main
import ("bufio"; "fmt"; "os"; "runtime")
func init() { runtime.LockOSThread() }
func spin(turns int) { for { turns++; if turns < 0 { os.Exit(1) } } }
func main() {
    bufio.NewReader(os.Stdin).ReadString(10)
    fmt.Println(`{"protocol":1}`)
    go func() {
        spin(0)
    }()
    select {}
}
"""


def attach(program, *arguments, code=0):
    result = program.run("attach", *arguments)
    assert result.code == code, result
    return result


def python_raft(*bug):
    return ["--command", quoted(sys.executable, PYTHON_RAFT, *bug)]


def shell_adapter(folder, script):
    return ["--command", quoted("sh", write(folder / "adapter.sh", script))]


def test_a_correct_raft_is_not_accused(program, scaled):
    runs = scaled(480)
    result = attach(program, *python_raft(), "--fuzz", "--runs", runs, "--json")
    report = json.loads(result.stdout)
    assert (report["verdict"], report["stage"], report["runs"]) == ("none", "persistence", runs)
    assert report["warnings"] == []


def test_a_bug_is_found_shrunk_and_explained(program):
    result = attach(program, *python_raft("forget-vote"), "--fuzz", "--runs", "200", code=1)
    assert "voted twice in term" in result.stdout
    assert "restarts in term" in result.stdout
    assert "§5.2" in result.stdout
    assert "--ignore voteOncePerTerm" in result.stdout
    assert "the adapter may be at fault" in " ".join(result.stdout.split())


def test_the_reported_commands_replay(program, folder):
    faulty = python_raft("forget-vote")
    found = attach(program, *faulty, "--fuzz", "--runs", "200", "--json", code=1)
    failure = json.loads(found.stdout)["failure"]
    assert failure["repeatable"] and len(failure["commands"]) <= 6
    # As an editor on Windows saves it.
    script = folder / "bug.txt"
    script.write_bytes("\r\n".join([failure["cluster"], *failure["commands"]]).encode("utf-16"))
    again = attach(program, *faulty, "--replay", script, "--json", code=1)
    assert json.loads(again.stdout)["failure"]["says"] == failure["says"]
    assert "found no failure" in attach(program, *python_raft(), "--replay", script).stdout


def test_a_saved_failure_opens_without_the_code_and_shows_a_fix(program, folder):
    faulty, saved = python_raft("forget-vote"), folder / "bug.raft"
    attach(program, *faulty, "--fuzz", "--runs", "200", "--save", saved, code=1)
    program.output("verify", saved)
    tidied = folder / "tidied.raft"
    tidied.write_text(program.output("tidy", saved))
    program.output("verify", tidied)
    attach(program, *faulty, "--replay", tidied, code=1)
    for command in (["shorten"], ["fuzz", "--crash-sweep"]):
        assert "needs a simulated cluster" in program.run(*command, saved).stderr
    same = json.loads(attach(program, *faulty, "--replay", saved, "--json", code=1).stdout)
    fixed = json.loads(attach(program, *python_raft(), "--replay", saved, "--json").stdout)
    assert same["departsAt"] is None
    assert fixed["departsAt"] > 0


def test_a_replay_judges_every_branch_and_saves_the_failing_one(
    program: Program, folder: Path
) -> None:
    faulty, saved = python_raft("forget-vote"), folder / "bug.raft"
    double_vote = "timeout n3\ndeliver n3 -> n2\nrestart n2\ntimeout n1\ndeliver n1 -> n2\n"
    lines = f'mark "start"\n{double_vote}goto "start"\ntimeout n2\n'
    program.run("attach", *faulty, "--linear", input=lines, XDG_STATE_HOME=folder)
    [session] = folder.glob("raftarium/recordings/*.raft")
    replay = attach(program, *faulty, "--replay", session, "--json", "--save", saved, code=1)
    report = json.loads(replay.stdout)
    assert [branch["verdict"] for branch in report["branches"]] == ["none", "broken"]
    assert report["failure"]["branch"] == "main"
    assert "voted twice" in attach(program, *faulty, "--replay", saved, code=1).stdout
    assert "any of the 2 branches" in attach(program, *python_raft(), "--replay", session).stdout


def test_a_replay_that_gives_up_does_not_pass(program: Program, folder: Path) -> None:
    script = write(folder / "commands.txt", "run until n1.term == 9 within 50ms\n")
    assert "no verdict" in attach(program, *python_raft(), "--replay", script, code=2).stdout


@pytest.mark.long
def test_ignoring_a_rule_shows_the_next_one(program):
    arguments = [*python_raft("forget-vote"), "--fuzz", "--runs", "2000", "--json"]
    result = attach(program, *arguments, "--ignore", "voteOncePerTerm", code=1)
    assert json.loads(result.stdout)["failure"]["rule"] == "oneLeader"


def test_an_interrupted_search_does_not_look_like_a_pass(program):
    command = [program, "attach", *python_raft(), "--fuzz", "--seconds", "100"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        assert process.stdout.readline().startswith(b"Attached")
        time.sleep(0.5)
        process.terminate()
        assert process.wait() == -signal.SIGTERM


def test_a_loop_is_located_on_any_thread(program, folder, monkeypatch):
    require("go")
    monkeypatch.chdir(folder)
    write(folder / "adapter.go", LOOP_ON_ANOTHER_THREAD)
    subprocess.run(["go", "build", "adapter.go"], check=True)
    # As on a busy machine, Go can't stop the loop before it prints the stacks.
    command = ["--command", "env GODEBUG=asyncpreemptoff=1 ./adapter"]
    script = write(folder / "script.txt", "timeout n1\n")
    result = attach(program, *command, "--replay", script, "--json", code=1)
    failure = json.loads(result.stdout)["failure"]
    assert (failure["rule"], failure["where"]) == ("loop", ["adapter.go:4", "adapter.go:9"])


def test_a_large_message_to_a_dead_adapter_does_not_hang(program, folder):
    message = json.dumps({"send": [{"to": 2, "data": "x" * 200_000}]})
    starts = f"read -r _; echo '{FOLLOWER}'; " * 3
    adapter = shell_adapter(folder, f"{GREETING}; {starts}read -r _; echo '{message}'; sleep 1")
    script = write(folder / "commands.txt", "tick n1; deliver n1 -> n2")
    assert "n2 ended the process" in attach(program, *adapter, "--replay", script, code=1).stdout


@pytest.mark.parametrize(
    ("script", "message"),
    [
        ("echo no such module >&2; exit 3", "no such module"),
        ("read -r _; echo starting; sleep 5", "expected { at column 1"),
        (GREETING + r"; read -r _; printf '{}\n{}\n'; sleep 5", "more than one line"),
        (GREETING + "; while read -r _; do echo {}; done", "'start' has no 'state'"),
        (GREETING + """; read -r _; echo '{"abort":"no license"}'; sleep 5""", "no license"),
        (GREETING + "; read -r _; kill -KILL $$", "trouble with the machine"),
        ("""read -r _; echo '{"protocol":2}'; sleep 5""", "speaks version 2"),
        (
            GREETING + """; read -r _; echo '{"state":{"role":"boss"}}'; sleep 5""",
            "follower, precandidate",
        ),
    ],
)
def test_a_broken_adapter_is_an_error_and_not_a_finding(program, folder, script, message):
    result = attach(program, *shell_adapter(folder, script), "--fuzz", code=2)
    assert message in " ".join(result.stderr.split())


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (", flush=True", "", "flush its standard output"),
        ("[e[0] for e in self.log]", "[0] + [e[0] for e in self.log]", "dummy entry"),
        (
            '    elif action == "restart":',
            '    elif action == "crash":\n        node.term = 0\n    elif action == "restart":',
            "'crash'",
        ),
        ('{"to": to,', '{"to": to - 1,', "counted from 1"),
    ],
)
def test_a_common_mistake_in_an_adapter_is_not_held_against_the_raft(
    program, folder, old, new, message
):
    assert old in PYTHON_RAFT.read_text()
    adapter = write(folder / "adapter.py", PYTHON_RAFT.read_text().replace(old, new))
    command = "unset PYTHONUNBUFFERED; " + quoted(sys.executable, adapter)
    result = attach(program, "--command", command, "--fuzz", "--runs", "200", code=2)
    assert message in " ".join(result.stderr.split())


def test_a_command_may_change_its_folder_and_a_list_may_be_pasted(program, folder):
    command = f"cd {quoted(PYTHON_RAFT.parent)} && {quoted(sys.executable, PYTHON_RAFT.name)}"
    script = write(
        folder / "commands.txt", "```\n$ partition n1,n2 | n3\ntick n1\uff1btick n2\n```\n"
    )
    assert "found no failure" in attach(program, "--command", command, "--replay", script).stdout


def test_the_time_limit_holds_within_a_run_which_then_is_no_pass(program, folder):
    slow = f"{GREETING}; while read -r _; do sleep 0.05; echo '{FOLLOWER}'; done"
    result = attach(
        program, *shell_adapter(folder, slow), "--fuzz", "--seconds", "1", "--json", code=2
    )
    report = json.loads(result.stdout)
    assert (report["verdict"], report["runs"]) == ("unfinished", 0)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([], "Name either the folder"),
        ([".", "--seconds", "3"], "--seconds has no effect without --fuzz"),
        ([".", "--fuzz", "--ignore", "oneLeeder"], "oneLeader"),
        ([".", "--fuzz", "--test", "bug.go"], "_test.go"),
        ([".", "--fuzz", "--save", __file__], "already exists"),
        ([".", "--fuzz", "--save", "/no/such/folder/bug.raft"], "cannot be written"),
        ([".", "--replay", __file__], "test_attach_command.py:1: expected a command"),
    ],
)
def test_wrong_arguments_say_what_would_be_right(program, arguments, message):
    assert message in attach(program, *arguments, code=2).stderr


# Relays an adapter's answers, but replaces one with a problem, in the first process to get so far.
FAILS_ONCE = """import json, pathlib, subprocess, sys
kind, marker, *command = sys.argv[1:]
raft = subprocess.Popen(command, stdin=-1, stdout=-1, text=True, bufsize=1)
for count, request in enumerate(sys.stdin):
    raft.stdin.write(request)
    answer = raft.stdout.readline().strip()
    if count == 2500 and not pathlib.Path(marker).exists():
        pathlib.Path(marker).touch()
        answer = json.dumps({"problems": [{"kind": kind, "message": "only once"}]})
    print(answer, flush=True)
"""


@pytest.mark.parametrize(("kind", "verdict"), [("panic", "unfinished"), ("loop", "none")])
def test_a_crash_that_does_not_repeat_is_no_pass(program, folder, kind, verdict):
    relay = write(folder / "relay.py", FAILS_ONCE)
    command = quoted(sys.executable, relay, kind, folder / "failed", sys.executable, PYTHON_RAFT)
    options = ["--command", command, "--fuzz", "--runs", 8, "--jobs", 1, "--json"]
    report = json.loads(program.run("attach", *options).stdout)
    assert (report["verdict"], report["failures"]) == (verdict, [])
    assert report["unconfirmed"]


def test_a_replay_without_its_pause_has_no_verdict(program, folder):
    commands = write(folder / "commands", "cluster nodes=3 seed=1; pause n1 applier/2; elect")
    options = ["--command", quoted(sys.executable, PYTHON_RAFT), "--replay", commands]
    report = " ".join(attach(program, *options, code=2).stdout.split())
    assert "could not complete 'pause n1 applier/2'" in report
