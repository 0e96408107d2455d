"""A new user's first two sessions, in a real terminal."""

import pytest
from support import GREETING, Pane, quoted

pytestmark = [pytest.mark.screen, pytest.mark.serial]

# The keys of each step of the tour, and the text that they lead to.
TOUR = [
    (["Space"], "page 2 of 14"),
    (["p"], "propose n1 put x 1"),
    (["Enter", "."], "x=1 ↓"),
    (["Space"], "page 3 of 14"),
    (["|", "1", "Enter"], "n1 is cut off"),
    (["p", "Enter", "Space"], "Only n1 has x=2"),
    (["H", "Space"], "x=2 is gone"),
]


def test_first_screen_leads_to_the_tour_and_to_free_play(program, folder):
    with Pane(120, 40, folder) as pane:
        pane.run(quoted(program))
        pane.until("5 servers must agree on one log", seconds=30)
        pane.press("Y")
        pane.until("page 1 of 14")
        for keys, text in TOUR:
            pane.press(*keys)
            pane.until(text, seconds=30)
        pane.press("q")
        pane.until("exit=0")

        pane.enter(f"clear; {quoted(program)}; echo second=$?")
        pane.play_until("LEADER", seconds=30)
        pane.press("p")
        pane.until("put x 1")
        pane.press("Enter")
        pane.until("x=1", seconds=30)
        pane.press("Space", "q")
        pane.until("second=0")
        pane.until("ready>")

        pane.enter("clear; stty -a; echo done")
        pane.until("^done")
        assert {"echo", "icanon"} <= set(pane.screen().replace("stty -a; echo", "").split())


def test_lesson_explains_a_split_vote_and_says_how_to_return_to_its_page(program, folder):
    with Pane(80, 24, folder) as pane:
        pane.run(quoted(program, "split-vote", "--from", "5"))
        pane.until("page 5 of", seconds=30)
        pane.press("w")
        pane.until("a winner needs 3 of the 4 voters")
        pane.press("q")
        pane.until("raftarium split-vote --from 5")


def test_only_a_terminal_gets_the_options_of_the_tour(program, folder):
    typed, piped = folder / "typed.raft", folder / "piped.raft"
    with Pane(80, 24, folder) as pane:
        pane.run(quoted(program, "--nodes", "3", "--rules", "tinykv", "--record", typed))
        pane.until(GREETING.decode(), seconds=30)
        pane.press("s", "q")
        pane.until("exit=0")
    program.output("--linear", "--record", piped, input=b"step\n")
    assert {"gc-limit=10", "chunk=1KiB", "bandwidth=200KiB"} <= set(typed.read_text().split())
    assert "gc-limit=32" in piped.read_text()


def test_ten_commands_compact_the_log_also_on_a_later_start(program, folder):
    with Pane(100, 30, folder) as pane:
        pane.run(quoted(program))
        pane.until(GREETING.decode(), seconds=30)
        pane.press("q")
        pane.until("exit=0")
        pane.run(quoted(program, "--seed", "7"))
        pane.until(r"paused \d")
        pane.enter(":run 1s")
        pane.press("P")
        pane.enter(":run 2s")
        pane.until(r"compacted.*\n.*1–\d+")


@pytest.mark.parametrize(
    ("arguments", "code", "advice"),
    [
        ("--replay x.raft", 2, "raftarium replay FILE"),
        ("--speed 2", 2, "press < or >"),
        ("--no-color", 2, "--color mono"),
        ("--color none", 2, "8, or mono"),
        ("export split-vote --cast - --color true", 2, "takes truecolor"),
        ("info --no-record", 2, "Unknown option"),
        ("--prevote", 2, "prevote=VALUE"),
        ("--linear --theme light", 2, "did you mean default-light?"),
        ("--linear --theme ./nord.toml", 2, "themes/nord.toml, and pass --theme nord"),
        ("--linear split-vote --nodes 3", 2, "run: raftarium --nodes 3"),
        ("--linear --tour split-vote", 2, "--tour opens its own lesson"),
        ("themes", 0, "its role's color"),
    ],
)
def test_a_guess_is_answered_with_what_works(program, arguments, code, advice):
    result = program.run(*arguments.split())
    assert result.code == code
    assert advice in result.output


def test_without_a_terminal_it_exits_with_2_and_prints_no_escapes(program):
    result = program.run()
    assert result.code == 2
    assert "\x1b" not in result.output


@pytest.mark.parametrize("command", ["verify", "run --trace"])
def test_a_script_without_a_cluster_does_not_pass(program, command):
    result = program.run(*command.split(), "-", input='raftarium 2\ntitle "Nothing yet"\n')
    assert result.code == 2 and "there is no cluster" in result.stderr
