"""The page from `export --html`, in Chromium: its player, its article, and its accessibility."""

import json
import re
import time

import pytest
from export_sample import MARKS, SCRIPT
from support import Browser, wait_for, write

# Text that identifies the page's messages.
ANSWER_LABEL = "Answer"
ANSWER = "Answer: no"
NO_LEADER = "No leader"
N3_LEADS = "n3 leads term 1"
N3_STATE = "n3, leader, term 1"
PLAYER_HEADING = "Messages"
THIRD_OF_SIX = "3 of 6"
MESSAGE_NAMES = {"RequestVote", "AppendEntries", "reply"}
TRANSCRIPT_NODE = re.compile(
    r"^node: (n\d+): role (\w+); term (\d+); vote (\w+); leader \w+; commit (\d+); "
    r"applied (\d+); log \d+\.\.(\d+)",
    re.M,
)

WRITE = "cluster nodes=3\ncampaign n1\nrun 100ms\npropose n1 put x 1\n"
# n1 is a stale leader with the follower n2, and n3 leads n4. n5 and n6 are rivals, and n7 is down.
ALL_ROLES = """cluster nodes=7
campaign n1
run 100ms
partition n1 n2 | n3 n4 n5 n6 n7
campaign n3
run 100ms
crash n7
campaign n5
campaign n6"""

# The URL fragment that opens the player without naming a position.
PLAYER = "#mark="
# JavaScript expressions.
POSITION = "Number(document.getElementById('slider').value)"
LAST_POSITION = "Number(document.getElementById('slider').max)"
FRAGMENT = "decodeURIComponent(window.location.hash)"
CAPTION = "document.getElementById('caption').textContent"
# The lowest WCAG contrast ratio of the text of a log cell or a role, over all colors and fills.
LOWEST_CONTRAST = """(() => {
  const pen = document.createElement('canvas').getContext('2d');
  const paper = getComputedStyle(document.documentElement).getPropertyValue('--paper');
  const luminance = (color) => {
    for (const layer of [paper, color]) {
      pen.fillStyle = layer;
      pen.fillRect(0, 0, 1, 1);
    }
    const [r, g, b] = [...pen.getImageData(0, 0, 1, 1).data].map((value) => value / 255)
      .map((v) => (v <= 0.04045 ? v / 12.92 : ((v + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
  };
  const colors = [
    ...[0, 1, 2, 3, 4, 5, 6, 7, 8].map(termColor), 'conflict', 'yes',
    'leader', 'candidate', 'secondCandidate', 'thirdCandidate', 'preCandidate',
  ];
  return Math.min(...colors.flatMap((color) => ['bright', 'solid', 'hollow'].map((fill) => {
    const cell = document.body.appendChild(element('i', { class: `${fill} color-${color}` }));
    const style = getComputedStyle(cell);
    const ratio = luminance(style.color) / luminance(style.backgroundColor);
    return Math.max(ratio, 1 / ratio);
  })));
})()"""
# How the shapes of each matching part of the diagram are painted.
PAINTS = """(selector) => [...document.querySelectorAll(`#drawing ${selector}`)].map((part) =>
  [...part.querySelectorAll('.face, .base')].map((shape) => {
    const { fill, stroke, strokeDasharray } = getComputedStyle(shape);
    return { fill, stroke, isDashed: strokeDasharray !== 'none' };
  }))"""


class Page(Browser):
    def __init__(self, file):
        super().__init__()
        self.url = f"file://{file}"

    def visit(self, fragment=""):
        self.open(self.url + fragment)

    def paints(self, selector):
        return self.run(f"({PAINTS})({json.dumps(selector)})")

    def until_fragment(self, expected):
        """The URL lags a moment behind rapid input."""
        wait_for(
            lambda: self.run(FRAGMENT) == expected,
            lambda: f"the fragment is {self.run(FRAGMENT)}, not {expected}",
            seconds=2,
        )


@pytest.fixture(scope="module")
def browser(program, module_folder):
    file = module_folder / "page.html"
    program.output("export", write(module_folder / "lesson.raft", SCRIPT), "--html", file)
    with Page(file) as browser:
        yield browser


@pytest.fixture
def page(browser, module_folder):
    """Also checks that the test caused no script error and no network request."""
    browser.resize(1400, 900)
    browser.emulate({})
    browser.call("Emulation.setScriptExecutionDisabled", value=False)
    yield browser
    browser.assert_clean(module_folder)


def test_the_animation_jumps_over_an_omitted_idle_stretch(page, program, module_folder):
    text = 'raftarium 1\ncluster nodes=5\nsay "Before."\nrun 30s\nsay "After."\n'
    file = module_folder / "idle.html"
    program.output("export", "-", "--html", file, input=text)
    page.open(f"file://{file}")
    frames = page.run("""(() => {
      const transition = new Transition([...scenes]);
      let frames = 0;
      for (; !transition.isOver; frames += 1) transition.play(1000 / 60);
      return frames;
    })()""")
    assert 1 < frames / 60 < 8


def test_a_comparison_states_the_outcome_and_shows_both_sides(page, program, module_folder):
    file = module_folder / "comparison.html"
    text = "raftarium 1\ncluster nodes=3 seed=7\nrun 400ms\n"
    text += 'branch "down" from "main" at 40\ncrash leader\n'
    program.output("export", "-", "--html", file, "--compare", "main", input=text)
    page.open(f"file://{file}")
    assert "In the original, n2 stays leader." in page.run("document.body.innerText")
    page.open(f"file://{file}#embed&at=99")
    page.until("!!document.querySelector('.sides')")
    assert "term 2" not in page.text(".sides > :first-child")
    assert "term 2" in page.text(".sides > :last-child")


def test_keys_step_through_the_run(page):
    page.visit(PLAYER)
    # The player opens at the first event, because position 0 shows nothing.
    assert page.run(POSITION) == 1
    keys = ["Home", "ArrowRight", "PageDown", "ArrowDown", "ArrowLeft", "PageUp", "Home"]
    for key, position in zip(keys, [0, 1, 2, 3, 2, 1, 0], strict=True):
        page.press(key)
        assert page.run(POSITION) == position, key
    page.press("End")
    assert page.run(POSITION) == page.run(LAST_POSITION)


def test_brackets_jump_between_marks(page):
    page.visit(PLAYER)
    page.press("Home")
    for mark in MARKS:
        page.press("]")
        page.until_fragment(f"#mark={mark}")
    page.press("[")
    page.until_fragment(f"#mark={MARKS[1]}")
    assert "alone with n4" in page.run(CAPTION)
    page.press("ArrowRight")
    page.until(f"{FRAGMENT}.startsWith('#step=')")


def test_d_changes_the_level_of_detail(page):
    page.visit(PLAYER)
    before = page.run("$('detail').value")
    page.press("d")
    assert page.run("$('detail').value") != before


def test_space_plays_and_pauses(page):
    page.visit(PLAYER)
    page.press("Home", " ")
    page.until(f"{POSITION} > 0")
    page.press(" ")
    position = page.run(POSITION)
    time.sleep(1.5)
    assert page.run(POSITION) == position


def test_mouse_operates_buttons_slider_and_ladder(page):
    page.visit(PLAYER)
    buttons = ["#first", "#forward", "#forward", "#back", "#first"]
    for button, position in zip(buttons, [0, 1, 2, 1, 0], strict=True):
        page.click(button)
        assert page.run(POSITION) == position, button
    page.click("#mark-on")
    page.until_fragment("#mark=election")
    page.click("#marks button:nth-child(3)")
    page.until_fragment("#mark=healed")
    page.click("#slider", across=0.5)
    assert 0.4 < page.run(POSITION) / page.run(LAST_POSITION) < 0.6
    row = ".row[aria-selected=false].event:nth-last-child(6)"
    stop = page.run(f"document.querySelector('{row}').dataset.stop")
    page.click(row, across=0.8)
    assert page.run("document.querySelector('.row[aria-selected=true]').dataset.stop") == stop
    page.click("#last")
    assert page.run(POSITION) == page.run(LAST_POSITION)
    assert page.run("$('forward').disabled")


def test_player_hides_the_answer_and_the_future_at_a_question(page):
    page.visit(PLAYER)
    page.run("go(rows.find((row) => row.kind === 'question').stop)")
    assert ANSWER_LABEL not in page.run(CAPTION)
    page.click("#future")
    assert page.run("ladder.count - ladder.current") == 1
    assert "healed" not in page.text("#marks")
    page.click("#caption button")
    assert ANSWER in page.run(CAPTION)


def test_article_hides_what_follows_a_question_until_it_is_answered(page):
    is_hidden = "moments[4].matches('.veiled[aria-hidden=true]')"
    page.visit("#at=1")
    assert page.run(is_hidden)
    page.visit("#at=4")
    page.press("ArrowRight")
    page.until(f"!{is_hidden} && article.at === 3")


def test_next_shows_the_answer_before_it_leaves_a_question(page):
    page.visit("#at=4")
    page.click("#later")
    assert page.run("[article.at, moments[3].querySelector('details').open]") == [3, True]
    page.click("#later")
    assert page.run("article.at") == 4


def test_a_mark_without_a_caption_shares_the_next_heading(program):
    script = 'raftarium 1\ncluster nodes=3\nmark one\nrun 9ms\nmark two\nsay "Look."\n'
    html = program.output("export", "-", "--html", "-", input=script)
    assert re.findall(r"<h2>(.*)</h2>", html) == ["one · two"]


def test_compaction_alone_is_not_called_a_snapshot(page, program, module_folder):
    file = module_folder / "compacted.html"
    text = "raftarium 1\ncluster nodes=3\ncampaign n1\nrun 50ms\npropose n1 put a 1\nrun 99ms\n"
    text += 'compact n1 1\nexpect n1.snapshot == 0\nsay "Done."\n'
    program.output("export", "-", "--html", file, input=text)
    page.open(f"file://{file}#at=1")
    labels = "[...document.querySelectorAll('svg text')].map((text) => text.textContent).join()"
    page.until(f"{labels}.includes('1 compacted')")
    assert "snapshot" not in page.run(labels) + page.text("#said")


def test_player_shows_a_snapshot_in_flight_with_its_nodes(page, program, module_folder):
    file = module_folder / "transfer.html"
    lines = [
        *("raftarium 1", "cluster nodes=3 seed=7 chunk=1KiB", "campaign n1", "run 60ms"),
        *("crash n3", "propose n1 put k @9KiB", "propose n1 put y 2", "run 60ms", "compact n1 3"),
        *("run 40ms", "restart n3", "run until transfers == 1", "run 16ms"),
    ]
    program.output("export", "-", "--html", file, input="\n".join(lines))
    page.open(f"file://{file}{PLAYER}")
    shown = "[...document.querySelectorAll('#nodes, #log, #board')].map(e => e.textContent).join()"
    assert "chunk" not in page.run(shown)
    page.press("End")
    page.until(f"{shown}.includes('chunk')")


def test_log_grid_shows_the_stale_leaders_conflict(page):
    page.visit("#mark=healed")
    logs = page.run(
        """[...document.querySelectorAll('#log tbody tr')].map((row) =>
          [...row.querySelectorAll('.entry')].map((cell) =>
            `${cell.classList[1]} ${cell.classList[2]}${cell.querySelector('.clash') ? '!' : ''}`))"""
    )
    assert logs[2] == ["solid color-term1", "solid color-term1", "hollow color-term1!"]
    assert [node for node, log in enumerate(logs, 1) if "!" in "".join(log)] == [3, 4]
    leaders = page.run(
        "[...document.querySelectorAll('#nodes .word.color-leader')].map((w) => w.classList[1])"
    )
    assert sorted(leaders) == ["bright", "solid"]


def open_last_scene(page, program, folder, commands, *options):
    file = folder / "scene.html"
    text = f'raftarium 1\n{commands}\nsay "Look."\n'
    program.output("export", "-", "--html", file, *options, input=text)
    page.open(f"file://{file}#at=1")
    page.until("document.querySelector('#drawing .disc')")


@pytest.mark.parametrize("theme", ["default-dark", "default-light", "mono"])
def test_the_four_states_of_an_entry_look_different(page, program, module_folder, theme):
    def paint(node, until):
        open_last_scene(page, program, module_folder, f"{WRITE}run until {until}", "--theme", theme)
        return page.paints(f'[data-node="{node}"] .entry[data-index="2"]')[0]

    [memory] = paint(1, "n1.last == 2")
    [stored] = paint(2, "n1.commit == 2")
    [committed] = paint(1, "n1.commit == 2")
    [applied, base] = paint(1, "n1.applied == 2")
    assert memory == stored | {"isDashed": True}
    assert not stored["isDashed"]
    assert stored["stroke"] != "none"
    assert committed["fill"] != stored["fill"]
    assert applied == committed
    assert base["fill"] != stored["fill"]


@pytest.mark.parametrize("scheme", ["dark", "light"])
def test_nodes_have_the_colors_of_their_roles(page, program, module_folder, scheme):
    page.emulate({"prefers-color-scheme": scheme})
    open_last_scene(page, program, module_folder, ALL_ROLES)
    roles = page.run("article.transition.scene.nodes.map((node) => node.roleLabel.toLowerCase())")
    assert [roles.count(role) for role in ("leader", "stale leader", "candidate")] == [1, 1, 2]
    fills = [page.paints(f'[data-node="{node}"] .disc')[0][0]["fill"] for node in range(1, 8)]
    # Only the two followers look alike, although their terms differ.
    assert len(set(fills)) == 6
    assert fills[1] == fills[3]
    assert page.paints('[data-node="7"] .entry.color-dim') == page.paints('[data-node="7"] .entry')
    assert page.paints('[data-node="7"] .entry') != []


def test_messages_have_full_names(page):
    page.visit("#mark=healed")
    labels = page.run("rows.flatMap(({ arrow }) => (arrow ? [arrow.label, arrow.name] : []))")
    names = {label.split(" ")[0] for label in labels}
    assert names >= MESSAGE_NAMES
    assert [name for name in names if re.fullmatch(r"[A-Z]{2,4}\+?", name)] == []


def test_links_open_marks_and_steps(page):
    page.visit("#mark=healed")
    assert "3/3 healed" in page.run(CAPTION)
    page.visit("#step=22")
    assert page.text("#status b") == "22"
    page.run("window.location.hash = '#mark=election'")
    page.until(f"{CAPTION}.includes('1/3')")
    page.visit("#mark=nowhere")
    assert page.run(POSITION) == 1


def test_links_survive_the_punctuation_after_them(page):
    page.visit(PLAYER)
    for name in ("#mark=healed", "#step=22"):
        endings = ["", ").", "%29", "。看这里", "%EF%BC%8C", "%"]
        stops = {page.run(f"stopOfAddress('{name}{ending}')") for ending in endings}
        assert len(stops) == 1 and None not in stops


def test_every_position_has_its_own_link(page):
    page.visit(PLAYER)
    assert page.run("names.length === new Set(names).size")
    assert page.run(
        "names.every((name, stop) => stopOfAddress('#step=' + encodeURI(name)) === stop)"
    )


def test_final_node_table_matches_the_transcript(page, program):
    page.visit(PLAYER)
    page.press("End")
    table = page.run(
        """[...document.querySelectorAll('#nodes tbody tr')].map((row) =>
          ['th', '.word', '.of-term', '.of-vote', '.of-commit', '.of-applied', '.of-last']
            .map((field) => row.querySelector(field).textContent))"""
    )
    transcript = program.output("export", "-", "--text", "-", input=SCRIPT)
    assert [[name, role.lower(), *rest] for name, role, *rest in table] == [
        [value.replace("none", "-") for value in node]
        for node in TRANSCRIPT_NODE.findall(transcript)[-5:]
    ]


def test_seeking_gives_the_same_states_as_playing(page):
    page.visit(PLAYER)
    page.press("End")
    assert page.run(
        """(() => {
          const state = emptyState();
          return data.stops.every(([, , , ...change], stop) => {
            apply(state, ...change);
            return JSON.stringify(state) === JSON.stringify(stateAt(stop));
          });
        })()"""
    )


@pytest.mark.parametrize(("width", "height"), [(1400, 900), (1024, 640), (640, 360), (400, 800)])
def test_player_fits_the_window(page, width, height):
    page.resize(width, height)
    page.visit("#mark=healed")
    page.press("End")
    assert page.run("document.documentElement.scrollWidth") <= width
    for control in ("#first", "#play", "#last", "#slider"):
        box = page.bounds(control)
        assert 0 <= box["left"] <= box["right"] <= width, control
        assert 0 <= box["top"] <= box["bottom"] <= height, control
    assert page.run(
        "[...document.querySelectorAll('.row .what')]"
        ".every((what) => what.scrollWidth <= what.clientWidth + 1)"
    ), "a row of the ladder is clipped"


@pytest.mark.parametrize("fragment", ["", PLAYER], ids=["article", "player"])
def test_dark_and_light_themes_differ_and_have_enough_contrast(page, fragment):
    backgrounds = set()
    for scheme in ("dark", "light"):
        page.emulate({"prefers-color-scheme": scheme})
        page.visit(fragment)
        backgrounds.add(
            page.run("getComputedStyle(document.documentElement).getPropertyValue('--paper')")
        )
        assert page.run(LOWEST_CONTRAST) >= 4.5, scheme
    assert len(backgrounds) == 2


@pytest.mark.parametrize(
    ("fragment", "minimum"), [("", 7), ("#mark=healed", 21)], ids=["article", "player"]
)
def test_every_control_has_an_accessible_name(page, fragment, minimum):
    page.visit(fragment)
    roles = {"button", "slider", "combobox", "checkbox", "listbox", "option", "heading", "link"}
    controls = [
        (node["role"]["value"], node.get("name", {}).get("value", "").strip())
        for node in page.call("Accessibility.getFullAXTree")["nodes"]
        if node.get("role", {}).get("value") in roles and not node.get("ignored")
    ]
    assert len(controls) >= minimum
    assert [role for role, name in controls if not name] == []


def test_player_works_in_a_sandboxed_iframe(page, module_folder):
    def frames():
        return page.call("Page.getFrameTree")["frameTree"].get("childFrames")

    host = write(
        module_folder / "host.html",
        "<!doctype html><body style='margin:0'><iframe width=800 height=450 "
        f"sandbox='allow-scripts' src='{page.url}#mark=healed'></iframe>",
    )
    page.resize(820, 480)
    page.open(f"file://{host}")
    wait_for(frames, "the iframe does not load")
    world = page.call("Page.createIsolatedWorld", frameId=frames()[0]["frame"]["id"])
    context = world["executionContextId"]
    page.until(f"{CAPTION}.includes('3/3 healed')", context)
    assert page.run("document.documentElement.scrollWidth", context) <= 800
    position = page.run(POSITION, context)
    page.click("iframe", across=0.02)
    page.press("ArrowRight")
    page.until(f"{POSITION} === {position + 1}", context)


def test_article_is_complete_without_javascript(page):
    page.call("Emulation.setScriptExecutionDisabled", value=True)
    page.visit()
    text = page.run("document.body.innerText")
    for caption in (
        "Five nodes wake up. Nobody leads.",
        "n3 leads.",
        "Now the leader is alone with n4.",
        "Can n3 commit x=lost?",
        ANSWER,
    ):
        assert caption in text
    assert page.run("document.querySelectorAll('table i').length") > 9
    assert PLAYER_HEADING not in text


def test_article_steps_through_its_captions_and_hands_over_to_the_player(page):
    page.visit()
    assert page.text("#said").startswith(NO_LEADER)
    page.click("#later")
    page.until(f"$('said').textContent.startsWith({json.dumps(N3_LEADS)})")
    assert N3_STATE in page.text("#states")
    page.press("ArrowRight", "ArrowRight")
    page.until("!article.isMoving")
    page.until("document.querySelectorAll('#drawing .wall').length === 1")
    page.press("ArrowLeft")
    assert page.text("#count") == THIRD_OF_SIX
    page.click("#to-player")
    page.until("player.isOpen")
    assert page.run("player.stop") == page.run("stopOf(2)")
    page.click("#to-article")
    page.until("!player.isOpen")
    assert page.text("#count") == THIRD_OF_SIX


def test_article_shows_tallies_and_refusals(page, program, module_folder):
    file = module_folder / "split.html"
    program.output("export", "split-vote", "--html", file)
    page.open(f"file://{file}#at=6")
    page.until("$('drawing').textContent.includes('2 of 4 votes, cannot win')")
    assert "no: voted n1" in page.text("#drawing")
    assert "n1? no: voted n4" in page.text("#states")


def test_article_shows_a_side_view_only_on_its_page(page, program, module_folder):
    file = module_folder / "side.html"
    script = 'raftarium 1\ncluster nodes=3\nrun 1s\nshowing n2 disk say "磁盘 `a`"\nsay "没有了"\n'
    program.output("export", "-", "--html", file, input=script)
    page.open(f"file://{file}")
    assert "Raft store" in page.text("#side") and page.text(".moment code") == "a"
    assert page.run("document.documentElement.lang") == "zh"
    visible = "[...$('side').querySelectorAll('svg')].filter((svg) => svg.clientHeight).length"
    assert page.run(visible) == 1
    page.click("#later")
    page.until(f"{visible} === 0")


def test_the_end_of_joint_consensus_is_not_drawn_as_a_no_op(page, program, module_folder):
    file = module_folder / "joint.html"
    script = "raftarium 1\ncluster nodes=5\ncampaign n1\nrun 60ms\nchange n1 r4 r5\nrun 90ms\n"
    program.output("export", "-", "--html", file, input=script + "mark end\n")
    page.open(f"file://{file}#mark=end")
    assert "C-new" in page.text("#log tbody")


def test_address_follows_the_page_and_keeps_its_options(page):
    page.visit("#light")
    page.press("ArrowRight", "ArrowRight")
    page.until_fragment("#light&at=3")
    page.visit(page.run(FRAGMENT))
    assert page.text("#count") == THIRD_OF_SIX


def test_diagram_tells_a_one_way_cut_from_a_mutual_one(page, program, module_folder):
    file = module_folder / "cuts.html"
    script = "raftarium 1\ncluster nodes=5\ncampaign n1\nrun 60ms\ncut n3 -> n1\ncut n4 n5\n"
    program.output("export", "-", "--html", file, input=script + 'say "Cut."\n')
    page.open(f"file://{file}")
    assert "n3 → n1 cut, n1 → n3 works" in page.text("#drawing")
    assert "n4 ↔ n5 cut both ways" in page.text("#drawing")
    arrowhead, receiver = page.bounds(".cutOneWay path"), page.bounds(".node[data-node='1']")
    assert receiver["top"] < arrowhead["top"] < receiver["bottom"]


def test_diagram_names_a_violation_and_marks_its_node(page, program, module_folder):
    file = module_folder / "violation.html"
    program.output("export", "stories/double-vote", "--html", file)
    page.open(f"file://{file}#at=99")
    assert "violated" in page.text(".broken #said").lower()
    assert page.text("#drawing .violator .disc") in page.text("#said")


def test_translated_letters_change_no_color(page, program, module_folder):
    words = write(module_folder / "de.toml", '[role.letter]\nleader = "A"\ncandidate = "K"\n')
    file = module_folder / "translated.html"
    program.output("export", "-", "--html", file, "--language", words, input=SCRIPT)
    for fragment, leader in (("#at=2", ".disc.leader"), ("#mark=healed", "#nodes .word.bright")):
        page.open(f"file://{file}{fragment}")
        page.until(f"document.querySelector('{leader}')")


def test_scrolling_visits_every_caption(page):
    page.visit()
    visited = {0}
    for _ in range(40):
        page.call("Input.dispatchMouseEvent", type="mouseWheel", x=200, y=600, deltaX=0, deltaY=30)
        time.sleep(0.2)
        visited.add(page.run("article.at"))
        if 4 in visited:
            break
    assert visited == {0, 1, 2, 3, 4}


@pytest.mark.parametrize("caption", range(1, 6))
def test_embedded_article_fits_without_scroll_bars(page, caption):
    page.resize(760, 480)
    page.visit(f"#embed&light&at={caption}")
    assert page.run("document.documentElement.scrollHeight") <= 480
    assert page.run("document.documentElement.scrollWidth") <= 760
    controls = page.bounds("#controls")
    assert controls["bottom"] <= 480
    assert page.run("$('drawing').firstChild.getBoundingClientRect().bottom") <= controls["top"] + 1
