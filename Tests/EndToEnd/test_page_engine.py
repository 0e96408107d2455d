"""The WebAssembly engine of live pages behaves exactly like the program, for every script."""

import json
import re
import subprocess
from pathlib import Path

import pytest
from support import ROOT, require

pytestmark = pytest.mark.cpu

SCRIPTS = sorted(ROOT.glob("[ST]*/**/*.raft"))
# Exports are slow, so only every third script gets a page, and only if it has few events.
MAX_EVENTS_FOR_A_PAGE = 3000
COMMANDS = ["crash leader", "isolate leader", "propose leader put x 9", "freeze leader", "heal"]
UNRESOLVED_MESSAGE = re.compile(r"\{\w+\}|[a-z]{3}\.[a-z]{3}")


class Engine:
    """The page's Engine class, running in Node.js."""

    def __init__(self, host, live):
        self.host = host
        self.send(live)

    def send(self, request):
        print(json.dumps(request), file=self.host.stdin, flush=True)

    def call(self, method, *arguments):
        self.send([method, *arguments])
        reply = self.host.stdout.readline()
        assert reply, "the engine has crashed"
        return parse(reply)

    def ask(self, *request):
        return self.call("ask", *request)


def parse(text):
    """Parses JSON like JavaScript does, where every number is a double."""
    return json.loads(text, parse_int=float)


def page_data(program, *arguments, input=""):
    page = program.output("export", *arguments, "--live", "-", input=input)
    return json.loads(re.search(r' id="data">(.*)</script>', page)[1])


@pytest.fixture(scope="module")
def engine(program, page_engine):
    require("node")
    command = ["node", Path(__file__).with_name("page_engine_host.js")]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, encoding="utf-8") as host:
        yield Engine(host, page_data(program)["live"])


def compare_events(program, engine, script):
    """Both report the same events, with their fields in the same order. Returns their number."""
    replies = program.run("run", "--json", "-", input=script).stdout.strip().split("\n")
    expected = [event for reply in replies for event in parse(reply).get("events") or []]
    engine.ask("begin")
    actual = [
        event
        for line in script.split("\n")
        for event in engine.ask("events", line).get("events") or []
    ]
    for index, (ours, theirs) in enumerate(zip(actual, expected, strict=False)):
        assert json.dumps(ours) == json.dumps(theirs), f"event {index}"
    assert len(actual) == len(expected)
    return len(actual)


def compare_states(program, engine, script):
    """The engine reaches the recorded state at every caption. Returns the number of captions."""
    data = page_data(program, "-", input=script)
    stops = sorted(data["live"]["digests"], key=int)
    for stop in stops:
        assert engine.call("follow", data, stop), f"the state differs at stop {stop}"
        view = engine.ask("look")
        assert not UNRESOLVED_MESSAGE.search(f"{view['headline']} {view['more']}")
    return len(stops)


def compare_headline(program, engine, variant):
    """After a reader's command, the program accepts the copied script and shows the same headline.

    Returns False for an exercise, where the program shows the goal instead.
    """
    engine.ask("run", COMMANDS[variant % len(COMMANDS)])
    for _ in range(variant % 4):
        engine.ask("play", 6_000_000)
    engine.ask("run", "step 1")
    view = engine.ask("look")
    options = "--frame - --size 200x30 --no-captions --fps 1 --speed 1x".split()
    screen = program.output("export", "-", *options, input=engine.ask("recording")["text"])
    if view["goals"]:
        return False
    assert view["headline"] in screen
    assert view["more"] in screen
    return True


# Without --long, only every eighth script is compared.
@pytest.mark.parametrize(
    ("number", "file"),
    [
        pytest.param(
            n, file, id=str(file.relative_to(ROOT)), marks=pytest.mark.long if n % 8 else ()
        )
        for n, file in enumerate(SCRIPTS)
    ],
)
def test_engine_matches_the_program(program, engine, number, file):
    script = file.read_bytes().decode()
    if compare_events(program, engine, script) <= MAX_EVENTS_FOR_A_PAGE and number % 3 == 0:
        compare_states(program, engine, script)
        compare_headline(program, engine, variant=number)


def test_a_recording_that_switches_the_pace_replays(program, engine):
    script = """raftarium 1
cluster nodes=3 seed=7 ordered=on
run 400ms
set pace=manual
propose leader put x 1
deliver m25
duplicate m27
deliver m27
deliver m28
say "The reply has arrived twice."
wait
set pace=auto
run 50ms
say "The rest arrive by themselves."
wait
"""
    assert compare_events(program, engine, script) > 0
    data = page_data(program, "-", input=script)
    headlines = []
    for stop in sorted(data["live"]["digests"], key=int):
        assert engine.call("follow", data, stop), f"the state differs at stop {stop}"
        headlines.append(engine.ask("look")["headline"])
    assert "n2 learns nothing from n1's duplicate AppendEntries reply" in headlines


def test_comparisons_are_not_vacuous(program, engine):
    assert len(SCRIPTS) > 100
    script = program.output("scenarios", "--text", "an-election")
    assert compare_events(program, engine, script) > 0
    assert compare_states(program, engine, script) > 0
    assert compare_headline(program, engine, variant=1)
