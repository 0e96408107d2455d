"""The page from `export --live`, in Chromium: a reader takes control of the cluster."""

import json

import pytest
from support import Browser, write

pytestmark = pytest.mark.usefixtures("page_engine")

# Text that identifies the page's messages.
N3_LEADS = "n3 leads term 1"
N3_CRASHED = "n3, crashed"
NEW_LEADER = "leader, term 2"
N1_FOLLOWER = "n1, follower"
CRASHES = "{} crashes"
CLIENT_WAITS = "c1 waits"
ALL_APPLIED = "commit 2, applied 2"
RECONNECT_HINT = "To reconnect n4"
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
crash n3
campaign n1
run 50ms
propose n1 put x 1
run 50ms
compact n1 2
restart n3
run 200ms
"""
EXERCISE = """raftarium 1
cluster nodes=5 seed=30
run 1s
forbid campaign
goal leaders == 2 within 2s
"""


class LivePage(Browser):
    def __init__(self, program, file):
        super().__init__()
        self.program, self.file = program, file

    def export(self, *arguments, script=""):
        self.program.output("export", *arguments, "--live", self.file, input=script)

    def visit(self, fragment=""):
        self.open(f"file://{self.file}{fragment}")
        is_ready = "document.querySelector('#touches button, .sides') && !$('tools').hidden"
        self.until(is_ready, seconds=120)

    def until_text(self, selector, text):
        element = f"document.querySelector({json.dumps(selector)})"
        self.until(f"{element}?.textContent.includes({json.dumps(text)})", seconds=120)

    def use_tool(self, tool, *nodes):
        self.click(f"[name=tool][value={tool}]")
        for node in nodes:
            self.run(f"$('touches').children[{node - 1}].focus()")
            self.press("Enter")

    def enter(self, command):
        self.run("$('command').focus(); $('command').select()")
        self.call("Input.insertText", text=command)
        self.press("Enter")

    def copied_script(self):
        self.run("$('copy').click()")
        return self.run("$('session').value")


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
    browser.assert_clean(module_folder)


@pytest.fixture
def story(page):
    page.export("-", script=STORY)
    return page


def test_reader_crashes_the_leader_and_returns_to_the_story(story, program):
    story.emulate({})
    story.visit()
    story.until_text("#said", N3_LEADS)
    story.click("#touches [value='3']")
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


def test_taking_over_at_any_step_keeps_the_picture(page):
    page.export("-", script=CATCH_UP)
    page.visit()
    frames = page.run("""data.stops.map((_, stop) => [
        frameOf(stateAt(stop)).nodes,
        touching.engine.follow(data, stop) && new Live(touching.engine).frame().nodes,
    ])""")
    for recorded, live in frames:
        assert live == recorded
    assert [node["indexes"] for node in frames[-1][1]] == [ALL_APPLIED] * 3


def test_every_tool_records_its_command(story):
    story.visit()
    story.use_tool("cut", 1, 2, 1, 2)
    story.use_tool("isolate", 4, 4)
    story.use_tool("crash", 5, 5)
    story.use_tool("propose", 3)
    lines = story.copied_script().splitlines()[2:-1]
    assert [line.split("  #")[0].split(" ", 1)[1] for line in lines] == [
        "cut n1 n2",
        "heal n1 n2",
        "isolate n4",
        "heal n4",
        "crash n5",
        "restart n5",
        "propose n3 put x 1",
    ]


def test_typed_commands_get_hints_and_can_be_undone(story):
    story.visit()
    story.enter("crahs n1")
    story.until_text("#notice", "crash")
    story.enter("crash n1")
    story.until_text("#said", CRASHES.format("n1"))
    story.click("#earlier")
    story.until_text("#states", N1_FOLLOWER)
    assert story.run("$('trail').lastChild.children.length") == 0
    story.use_tool("isolate", 4)
    story.use_tool("propose", 3)
    story.until_text("#notice", RECONNECT_HINT)


def test_exercise_enforces_its_rules_and_can_be_solved(page):
    page.export("-", script=EXERCISE)
    page.visit("#embed")
    page.enter("campaign n1")
    page.until_text("#notice", "campaign")
    for command in ("run 3s", "isolate n3", "run 1s"):
        page.enter(command)
    page.until_text("#goal", TIME_IS_UP)
    page.visit("#embed")
    page.use_tool("isolate", 3)
    page.until_text("#goal", GOAL_REACHED)


def test_playground_has_a_tour(page):
    page.export()
    page.visit()
    for label in TOUR_BUTTONS:
        page.until_text("#minute button", label)
        page.click("#minute button")
    page.until_text("#minute", TOUR_END)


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
    story.run("data.live.digests[article.way.stop] = 'of another engine'")
    story.use_tool("crash", 1)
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
