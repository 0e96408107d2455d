"""The browser engine simulates exactly like the program, and keeps its promises to a page."""

import json
import re
import string

import pytest
from page_engine import Engine, engine_path
from support import ROOT

pytestmark = pytest.mark.cpu

SCRIPTS = sorted(ROOT.glob("[ST]*/**/*.raft"))
# Only every third script is opened on the screen too, and only if it has few events.
MAX_EVENTS_FOR_A_SCREEN = 3000
COMMANDS = ["crash leader", "isolate leader", "propose leader put x 9", "freeze leader", "heal"]
CLUSTER = "raftarium 1\ncluster nodes=3 seed=7\n"
OBSERVED = """raftarium 1
cluster nodes=3 seed=1 pace=observed
observe 1 "0.000 STAT S1 role=F term=0 vote=- log=..0 commit=0 applied=0"
"""
EXERCISE = CLUSTER + 'run 1s\nforbid crash\nmark task\nsay "Write."\ngoal value x == 1 on n1\n'


@pytest.fixture(scope="module")
def engine(page_engine):
    with Engine() as engine:
        yield engine


def compare_events(program, engine, script):
    """Both report the same events, with their fields in the same order. Returns their number."""
    replies = program.run("run", "--json", "-", input=script).stdout.strip().split("\n")
    expected = [event for reply in replies for event in json.loads(reply).get("events") or []]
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


def verify(program, recording):
    """The program replays a recording, and so checks the digests in it."""
    assert " check " in recording
    program.output("verify", "-", input=recording)


def take_over(program, engine, script, variant):
    """Returns False for a script that fails, on purpose, in the program too."""
    if "problem" in engine.open("script", script, "end"):
        assert program.run("run", "-", input=script).code != 0
        return False
    engine.enter(COMMANDS[variant % len(COMMANDS)])
    engine.enter("run 50ms")
    verify(program, engine.download())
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
    if 0 < compare_events(program, engine, script) <= MAX_EVENTS_FOR_A_SCREEN and number % 3 == 0:
        take_over(program, engine, script, variant=number)


def test_comparisons_are_not_vacuous(program, engine):
    assert len(SCRIPTS) > 100
    script = program.output("scenarios", "--text", "an-election")
    assert compare_events(program, engine, script) > 0
    assert take_over(program, engine, script, variant=1)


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
"""
    assert compare_events(program, engine, script + "set pace=auto\nrun 50ms\n") > 0
    engine.open("script", script, "end")
    assert "n2 learns nothing from n1's duplicate AppendEntries reply" in engine.screen()


def reload_and_compare(engine):
    """A reload returns to the same state, and continues the same recording."""
    state, text = engine.state, engine.recording
    assert "problem" not in engine.reload()
    for field in ("moment", "lesson", "isSolved"):
        assert engine.state.get(field) == state.get(field)
    assert engine.recording.startswith(text)


def test_a_reload_keeps_a_moment_in_the_past_of_a_branch(program, engine):
    engine.open("new")
    assert not engine.state["hasWork"]
    for line in ["run 1s", "crash leader", "run 1s", "goto 900ms", "isolate leader", "run 1s"]:
        engine.enter(line)
    engine.press("S", "S", "Z")
    assert engine.state["hasWork"]
    assert not engine.state["moment"].endswith(",main")
    reload_and_compare(engine)
    engine.enter("heal")
    verify(program, engine.download())


def test_a_reload_keeps_time_that_is_not_recorded_yet(program, engine):
    engine.open("new")
    engine.press("space")
    for _ in range(200):
        engine.wait(100)
    assert " check " not in engine.recording
    assert not engine.state["moment"].startswith("0,")
    reload_and_compare(engine)
    verify(program, engine.download())


@pytest.mark.parametrize("lesson", ["tour", "an-election", "figure-8"])
def test_a_reload_keeps_the_page_of_a_lesson(engine, lesson):
    engine.open("lesson", lesson)
    for _ in range(5):
        engine.press("pgdn")
        if engine.state["isPlaying"]:
            engine.press("pgdn")
    caption = engine.screen().split("\n")[:3]
    reload_and_compare(engine)
    assert engine.screen().split("\n")[:3] == caption


def test_each_cluster_and_lesson_has_its_own_recording(engine):
    own = engine.open("new")["id"]
    engine.enter("lessons an-election")
    assert engine.state["id"] != own
    assert (engine.state["lesson"], engine.state["hasWork"]) == ("an-election", False)
    engine.enter("lessons off")
    assert engine.state["id"] == own
    engine.enter("cluster nodes=3")
    assert engine.state["id"] != own
    assert "nodes=3" in engine.recording and "nodes=5" not in engine.recording


def test_an_exercise_is_solved_and_stays_solved(program, engine):
    engine.open("script", EXERCISE, "end")
    assert (engine.state["hasGoals"], engine.state["isSolved"]) == (True, False)
    engine.enter("crash leader")
    assert not engine.state["hasWork"]
    engine.enter("propose leader put x 1")
    engine.enter("run 100ms")
    assert engine.state["isSolved"]
    reload_and_compare(engine)
    verify(program, engine.download())


def test_a_page_of_a_lesson_is_taken_over_by_its_moment(engine):
    engine.open("lesson", "an-election")
    engine.press(*["pgdn"] * 4)
    if engine.state["isPlaying"]:
        engine.press("pgdn")
    moment, screen = engine.state["moment"], engine.screen()
    engine.open("lesson", "an-election", moment)
    assert engine.screen() == screen


@pytest.mark.parametrize(
    ("kind", "text", "moment", "problem"),
    [
        ("script", "", "", "no cluster|raftarium"),
        ("script", CLUSTER + "crsah n1\n", "", ":3"),
        ("script", CLUSTER + "\x1b[2J<b>\n", "", ":3"),
        ("script", CLUSTER + "run 1s\nexpect no leader\n", "end", "line 4"),
        ("script", CLUSTER + "run 80000s\n", "", "too large"),
        ("script", CLUSTER + "# filler\n" * 500_000, "", "too large"),
        ("script", CLUSTER + "propose n1 put k @1MiB\n" * 20, "", "too large"),
        ("script", CLUSTER + "goal leaders == 3\n" * 3000, "", "too large"),
        ("script", CLUSTER, "2000000000,0,,,", "moment"),
        ("script", CLUSTER, "1,9223372036854775807,,,", "moment"),
        ("script", CLUSTER, "1,1,,,elsewhere", "moment"),
        ("lesson", "no-such-lesson", "", "no lesson named no-such-lesson"),
    ],
    ids=lambda value: value[-20:],
)
def test_a_refusal_leaves_the_screen_as_it_was(engine, kind, text, moment, problem):
    engine.open("new")
    engine.enter("run 1s")
    before = engine.state
    reply = engine.ask("open", "screen", kind, text, moment, "")
    assert re.search(problem, reply["problem"])
    assert "\x1b" not in reply["problem"]
    after = engine.ask("turn")
    assert (after["id"], after["moment"]) == (before["id"], before["moment"])


def test_a_script_opens_where_it_fails_but_a_damaged_recording_does_not(engine):
    engine.open("script", CLUSTER + "run 1s\nexpect no leader\n")
    assert "fails in line 4" in engine.screen()
    damaged = engine.download().replace("seed=7", "seed=8")
    assert "line" in engine.open("script", damaged)["problem"]


def test_a_recording_of_a_log_gets_no_link(engine):
    assert engine.open("new")["mayLink"]
    assert not engine.open("script", OBSERVED, "end")["mayLink"]


@pytest.mark.parametrize(
    "request_",
    [("text", ":export a.html\n"), ("key", "ctrl-z"), ("key", "ctrl-e"), ("key", "U")],
    ids=lambda request: request[1],
)
def test_what_a_page_cannot_do_says_so(engine, request_):
    engine.open("new")
    engine.send(*request_)
    assert "web page" in engine.screen()


def test_a_paused_screen_sets_no_timer(engine):
    engine.open("new")
    engine.enter("run 1s")
    engine.wait(engine.state["wait"])
    assert "wait" not in engine.state
    engine.press("space")
    assert 0 < engine.state["wait"] < 50


def test_the_theme_follows_the_background(engine):
    engine.open("new")
    dark = engine.rows()[0][0].background
    engine.send("background", "light")
    light = engine.rows()[0][0].background
    engine.send("background", "dark")
    assert dark < 0x404040 and light > 0xC0C0C0


def test_text_is_typed_pasted_and_copied(engine):
    engine.open("new")
    assert not engine.state["isTyping"]
    engine.send("text", ":say 選挙 wrong")
    assert engine.state["isTyping"]
    engine.press("alt-backspace")
    engine.send("paste", "नमस्ते")
    assert "स्" in engine.state["clusters"].values()
    engine.press("enter")
    assert "選挙 नमस्ते" in engine.recording
    engine.press("y")
    assert "n1" in engine.state["copied"]


def test_linear_mode_answers_like_the_program(program, engine):
    lines = engine.open("lesson", "an-election", view="linear")["lines"]
    for line in ["run 1s", "nodes", "crash leader", "why"]:
        lines += [f"> {line}", *engine.ask("line", line)["lines"]]
    typed = "run 1s\nnodes\ncrash leader\nwhy\n"
    assert program.output("--linear", "an-election", input=typed).startswith("\n".join(lines))
    verify(program, engine.download())


def test_linear_mode_survives_every_key(program, engine):
    """The Swift tests try these too, but not as the optimizer has compiled them."""
    lists = set()
    for key in string.ascii_letters + string.punctuation:
        assert program.run("--linear", "--no-record", input=f"run 1s\n{key}\n").code == 0, key
        engine.open("script", CLUSTER + "run 1s\n", "end", view="linear")
        if any(line.startswith("Choose:") for line in engine.ask("line", key)["lines"]):
            lists.add(key)
    assert lists >= {"a", "B", "t"}


def test_an_export_refuses_an_engine_from_other_sources(program, page_engine, folder):
    program.output("export", "--live", "-")
    module = bytearray(engine_path().read_bytes())
    # The digest of the sources is the file name in the gzip header.
    module[10:20] = b"0123456789"
    (folder / "other.gz").write_bytes(module)
    result = program.run("export", "--live", "-", RAFTARIUM_PAGE_ENGINE=folder / "other.gz")
    assert result.code == 2
    assert "other sources" in result.stderr
