"""The page from `export --live`, in Chromium: a reader takes control of the cluster."""

import re

import pytest
from live_browser import LiveBrowser
from support import wait_for, write

pytestmark = pytest.mark.usefixtures("page_engine")

# Text that identifies the page's messages.
N3_LEADS = "n3 leads term 1"
N3_CRASHED = "n3, crashed"
NEW_LEADER = "leader, term 2"
N1_FOLLOWER = "n1, follower"
CRASHES = "{} crashes"
CLIENT_WAITS = "c1 waits"
TIME_IS_UP = "Time is up"
GOAL_REACHED = "Goal reached"
TOUR_BUTTONS = ["Start the clock", "Send it x=1", "Crash n3"]
TOUR_END = "x=1 is still in its log"
WRONG_ENGINE = "does not match its script"

STORY = """raftarium 1
cluster nodes=5 seed=30
run 1s
say "n3 leads."
client c1 put x 1
step 1
say "A client asks."
"""
CATCH_UP = """raftarium 1
cluster nodes=3 seed=30
say "Before."
crash n3
campaign n1
run 50ms
propose n1 put x 1
run 50ms
compact n1 2
restart n3
run 200ms
say "After."
"""
ELECTION = """raftarium 1
cluster nodes=3 seed=30
campaign n1
run 3ms
say "n1 asks for votes."
run 1s
"""
EXERCISE = """raftarium 1
cluster nodes=5 seed=30
say "The reader starts before the task."
run 1s
forbid campaign
goal leaders == 2 within 2s
"""


class LivePage(LiveBrowser):
    def __init__(self, program, file):
        super().__init__()
        self.program, self.file = program, file

    def export(self, *arguments, script=""):
        self.program.output("export", *arguments, "--live", self.file, input=script)

    def visit(self, fragment=""):
        self.open(f"file://{self.file}{fragment}")
        self.until_ready()


@pytest.fixture(scope="module")
def browser(program, module_folder):
    with LivePage(program, module_folder / "page.html") as browser:
        yield browser


@pytest.fixture
def page(browser, module_folder):
    """Also checks that the test caused no script error and no network request."""
    browser.resize(1280, 800)
    # Without animations, time jumps from one event to the next.
    browser.emulate({"prefers-reduced-motion": "reduce"})
    yield browser
    browser.forget_sessions()
    browser.assert_clean(module_folder)


@pytest.fixture
def story(page):
    page.export("-", script=STORY)
    return page


def test_reader_crashes_the_leader_and_returns_to_the_story(story, program):
    story.emulate({})
    story.visit()
    story.until_text("#said", N3_LEADS)
    story.act(3, "crash n3")
    story.until_text("#states", N3_CRASHED)
    story.until_text("#states", NEW_LEADER)
    story.until_text("#trail li", CRASHES.format("n3"))
    script = story.copied_script()
    assert "crash n3" in script
    assert " check " in script
    assert program.run("verify", "-", input=script).code == 0
    story.press("Escape", "Escape")
    story.until_text("#said", N3_LEADS)
    story.run("$('later').click()")
    story.until_text("#drawing", CLIENT_WAITS)


def test_next_stops_where_the_terminal_does(page, program, folder):
    script = "raftarium 1\ncluster nodes=5 seed=7\nstep 1\n"
    page.export("-", script=script)
    page.visit()
    stops, rest = page.run("""(() => {
        touching.engine.follow(data, data.stops.length - 1);
        const live = new Live(touching.engine);
        const steps = Array.from({ length: 9 }, () => (live.next(), live.view.step));
        return [steps, live.rest];
    })()""")
    file = write(folder / "election.raft", script)
    said = program.output("--linear", "--end", file, input="s\nsay\n" * 9)
    assert stops == [int(step) for step in re.findall(r"> say\nNow: Step (\d+)", said)]
    assert "idle" in rest


def test_taking_over_at_any_scene_keeps_the_picture(page):
    page.export("-", script=CATCH_UP)
    page.visit()
    pairs = page.run("""scenes.map((scene) => [
        { ...scene, stop: 0 }, clusterAt({ stop: scene.stop, rules: data.ruleSet }).scene,
    ])""")
    assert len(pairs) > 10
    for recorded, live in pairs:
        assert live == recorded
    assert [node["log"]["applied"] for node in pairs[-1][1]["nodes"]] == [2] * 3


def test_every_action_on_a_node_records_its_command(story):
    story.visit()
    commands = ["cut n1 n2", "heal n1 n2", "isolate n1", "heal n1", "crash n1", "restart n1"]
    commands += ["freeze n1", "thaw n1", "campaign n1"]
    for command in commands:
        story.act(1, command)
    story.act(3, "propose n3 put x 1")
    assert story.commands() == [*commands, "propose n3 put x 1"]


def test_examining_a_node_changes_nothing_and_follows_the_story(story):
    story.visit()
    story.examine(3)
    story.until_text("#fields", "nextIndex n1:2 n2:2 n4:2 n5:2")
    story.until_text("#fields", "matchIndex n1:1 n2:1 n4:1 n5:1")
    story.click("#later")
    story.until_text("#count", "2 of 2")
    assert story.run("article.live === null && !$('inspector').hidden")


def test_message_in_the_story_can_be_examined_and_dropped(page):
    page.export("-", script=ELECTION)
    page.visit()
    page.click("#drawing .pill")
    page.until_text("#subject", "RequestVote from n1")
    page.until_text("#fields", "lastLogIndex 0")
    page.click("#actions [value^=drop]")
    page.until_text("#subject", "not in flight")
    assert page.run("newsInFlight(article.live.scene).length") == 1


def test_sessions_survive_the_story_a_second_attempt_and_a_reload(story):
    story.visit()
    story.act(3, "crash n3")
    story.until_text("#rest.shown", "idle")
    first = story.copied_script()
    story.click("#take")
    story.until_text("#said", N3_LEADS)
    story.enter("freeze n2")
    second = story.copied_script()
    story.reload()
    assert story.copied_script() == second != first
    story.click("#sessions summary")
    story.click("#sessions button")
    assert story.copied_script() == first
    story.run("while (article.live.view.kept) turn(-1)")
    story.until_text("#states", "n3, leader")


def test_examining_a_moving_picture_stays_in_the_lesson(page):
    page.emulate({})
    page.export("-", script=CATCH_UP)
    page.visit()
    assert page.run("turn(1); const moves = article.isMoving; examine({ node: 1 }); moves")
    assert page.text("#count") == "2 of 2"


def test_solution_survives_a_new_caption_and_can_be_downloaded_after_a_new_seed(page):
    page.export("-", script=EXERCISE)
    page.visit()
    for command in ("isolate n3", "run 1s"):
        page.enter(command)
    solution = page.copied_script()
    page.export("-", script=EXERCISE.replace("run 1s", 'run 500ms\nsay "A hint."\nrun 500ms'))
    page.reload()
    page.until_text("#goal", GOAL_REACHED)
    page.run("takeOrLeave()")
    page.enter("crash n1")
    page.export("-", script=EXERCISE.replace("seed=30", "seed=31"))
    page.reload()
    page.until_text("#notice", "can't be resumed")
    assert page.copied_script() == solution


def test_sessions_of_version_0_9_are_resumed_or_else_downloaded(story, folder):
    story.visit()
    story.run("""(() => {
        const { cluster, lines, places } = data.live;
        const [step, time] = data.stops[stopOf(0)];
        const prefixes = { 'crash n1': storagePrefix(cluster, lines, places), 'crash n2': 'raftarium/0/' };
        for (const [id, prefix] of Object.entries(prefixes)) {
          localStorage.setItem(prefix + id, JSON.stringify({
            id, at: 0, stop: stopOf(0), rules: data.ruleSet, journal: [{ step, time, line: id }],
            position: { step, time, page: null }, trail: [], kept: 1, savedAt: 1,
          }));
        }
    })()""")
    story.reload()
    story.click("#resume")
    story.until_text("#states", "n1, crashed")
    story.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
    story.click("#sessions summary")
    story.click("#sessions button")
    file = folder / "my-page.raft"
    wait_for(lambda: file.exists() and "crash n2" in file.read_text(), "nothing was downloaded")


def test_prompt_has_shorthands_and_says_what_needs_the_terminal(story):
    story.visit()
    story.enter("look why")
    story.until_text("#notice", "in a terminal")
    for command in ("put x 7", "crash n1", "undo", "crash n3", "run 1s"):
        story.enter(command)
    assert story.commands() == ["propose leader put x 7", "crash n3"]
    story.until_text("#trail", "starts an election")


def test_every_example_in_the_help_runs(story):
    story.visit()
    story.enter("help")
    assert story.run("$('help').open")
    examples = story.run("[...$('examples').querySelectorAll('dt')].map((one) => one.textContent)")
    story.press("Escape")
    assert examples
    for example in examples:
        story.enter(example)
        assert story.text("#notice") == "", example


def test_speed_scales_the_clock(story):
    story.emulate({})
    story.visit()
    slow, fast = story.run("""['1', '4'].map((speed) => {
        read(0);
        $('speed').value = speed;
        steer((live) => live.playOrPause());
        const start = article.live.view.time;
        tick(article.last + 10);
        return article.live.view.time - start;
    })""")
    assert fast == pytest.approx(4 * slow, rel=0.01) and slow > 0


def test_typed_commands_get_hints_and_can_be_undone(story):
    story.visit()
    story.enter("crahs n1")
    story.until_text("#notice", "crash")
    story.enter("crash n1")
    story.until_text("#said", CRASHES.format("n1"))
    story.click("#earlier")
    story.until_text("#states", N1_FOLLOWER)
    assert story.run("$('trail').lastChild.children.length") == 0


def test_exercise_enforces_its_rules_and_can_be_solved(page):
    page.export("-", script=EXERCISE)
    page.visit("#embed")
    page.enter("campaign n1")
    page.until_text("#notice", "campaign")
    for command in ("run 3s", "isolate n3", "run 1s"):
        page.enter(command)
    page.until_text("#goal", TIME_IS_UP)
    page.click("#take")
    page.act(3, "isolate n3")
    page.click("#run")
    page.until_text("#goal", GOAL_REACHED)
    page.run("while (article.live.view.kept) turn(-1)")
    page.reload()
    page.until_text("#sessions", GOAL_REACHED)


def test_an_injected_bug_does_not_solve_an_exercise(page: LivePage) -> None:
    page.export("-", script=EXERCISE.replace("leaders == 2 within 2s", "n1.alive == no"))
    page.visit("#embed")
    for command in ("break double-vote", "crash n1"):
        page.enter(command)
    page.until_text("#goal", "a bug was injected")


def test_playground_has_a_tour_that_goes_on_to_a_snapshot(page):
    page.export()
    page.visit()
    for label in TOUR_BUTTONS:
        page.until_text("#minute button", label)
        page.click("#minute button")
    page.until_text("#minute", TOUR_END)
    for label in ("snapshot", "Compact", "Restart n3"):
        page.until_text("#minute button", label)
        page.click("#minute button")
    page.until_text("#minute", "The snapshot has replaced")
    page.until_text(".node[data-node='3']", "loaded")


def test_playground_runs_every_rule_set(page):
    page.export()
    page.visit()
    page.until_text("#rule-sets", "default rules")
    for rules in ["paper", "tinykv", "etcd"]:
        page.run(
            f"($('rule-sets').value = '{rules}', $('rule-sets').dispatchEvent(new Event('change')))"
        )
        for label in TOUR_BUTTONS:
            page.until_text("#minute button", label.removesuffix("n3"))
            page.click("#minute button")
        page.until_text("#minute", TOUR_END)
        assert f"rules={rules}" in page.run("article.live.engine.ask('recording').text")


def test_playground_fits_a_phone_and_an_iframe(page):
    page.export()
    for width, height, fragment in [(390, 800, ""), (760, 480, "#embed")]:
        page.resize(width, height)
        page.visit(fragment)
        assert page.run("root.scrollWidth <= innerWidth"), width
    assert page.run("root.scrollHeight <= innerHeight")


def test_comparison_shows_both_sides_in_the_chosen_theme(page):
    page.export("prevote-side-by-side", "--theme", "default-dark")
    page.resize(760, 480)
    page.visit("#embed&at=99")
    page.until_text(".sides > :first-child", "term 6")
    page.until_text(".sides > :last-child", "term 1")
    assert page.run("getComputedStyle(root).colorScheme") == "dark"


def test_page_reports_an_engine_that_diverges_from_its_story(story):
    story.resize(760, 480)
    story.visit("#embed")
    story.run("data.live.digests[article.transition.scene.stop] = 'of another engine'")
    story.examine(1)
    story.until_text("#notice", WRONG_ENGINE)


def test_export_explains_how_to_replace_an_invalid_engine(program, folder):
    engine = write(folder / "engine.wasm.gz", "not an engine")
    result = program.run("export", "--live", "-", RAFTARIUM_PAGE_ENGINE=engine)
    assert result.code == 2
    assert ".ci/engine" in result.stderr


def test_playground_export_does_not_overwrite_a_script(program, folder):
    script = write(folder / "mine.raft", STORY)
    program.run("export", "--live", script)
    assert script.read_text() == STORY


@pytest.mark.parametrize("size", [(1366, 768), (390, 844)])
def test_a_button_stays_under_the_pointer(page, size):
    page.resize(*size)
    page.export("exercise-snapshot")
    page.visit()
    page.run("$('take').click()")
    page.examine(1)
    write_button = "#actions [value^=propose]"
    before = page.bounds(write_button)
    for _ in range(2):
        page.click(write_button)
        assert page.bounds(write_button) == before
    assert sum(command.startswith("propose") for command in page.commands()[-2:]) == 2
