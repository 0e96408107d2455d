"""`verify --grade` passes honest solutions of our exercises, and says why it fails others."""

import re
from pathlib import Path

import pytest
from support import write

SOLUTIONS = Path(__file__).parent / "solutions"

# The steps and actions that each recording was graded with when it was made. Never edit them.
GRADES = {
    "exercise-a-leader-of-your-choice": (73, 3),
    "exercise-a-split-vote": (8, 3),
    "exercise-two-leaders": (82, 2),
    "exercise-a-cluster-that-stands-still": (77, 1),
    "exercise-old-entry": (22, 1),
    "exercise-snapshot": (303, 13),
}

# A solution, and the obvious attempt that is none.
ATTEMPTS = {
    "exercise-old-entry": ("propose n1 put x 4; run 1s", "heal; run 1s"),
    "exercise-rescue-an-entry": (
        "restart n1; restart n3; run 15s; restart n2; run 5s",
        "restart n1; restart n2; restart n3; run 20s",
    ),
    "exercise-waiting-callbacks": ("campaign n3; run 1s; campaign n2; run 1s", "run 20s"),
    "exercise-avoid-a-snapshot": (
        "crash n1; restart n2; restart n3; run 15s",
        "restart n2; restart n3; run 15s",
    ),
}

LEADER = "exercise-a-leader-of-your-choice"
HONEST = "run 200ms; crash n2; freeze n1; run 400ms; thaw n1; run 1s"


@pytest.fixture
def grade(program, tmp_path):
    def run(exercise, commands, edit=lambda text: text):
        text = edit(program.run("scenarios", "--text", exercise).stdout)
        write(tmp_path / "a.raft", text + commands.replace("; ", "\n") + "\n")
        return program.run("verify", "--exercise", exercise, tmp_path / "a.raft")

    return run


def without_restrictions(text):
    return re.sub(r"(?m)^forbid .*", "", text)


@pytest.mark.parametrize("exercise", GRADES)
def test_an_earlier_solution_keeps_its_grade(program, exercise):
    result = program.run(
        "verify", "--grade", "--exercise", exercise, SOLUTIONS / f"{exercise}.raft"
    )
    assert result.code == 0 and re.search(r"yes +{} +{} ".format(*GRADES[exercise]), result.stdout)


@pytest.mark.parametrize("exercise", ATTEMPTS)
def test_an_exercise_takes_more_than_the_obvious(grade, exercise):
    solution, attempt = ATTEMPTS[exercise]
    assert grade(exercise, solution).code == 0
    missed = grade(exercise, attempt)
    assert missed.code == 1 and re.search("not (reached|attempted)", missed.stdout)


def test_todays_restrictions_apply(grade):
    result = grade(LEADER, "run 200ms; transfer n2 n3; run 1s", without_restrictions)
    assert result.code == 1 and "transfer, which the exercise forbids" in result.stdout


def test_what_follows_the_goal_is_not_judged(grade):
    assert grade(LEADER, f"{HONEST}; transfer n3 n1", without_restrictions).code == 0


def test_an_edited_goal_does_not_count(grade):
    result = grade(LEADER, "run 1s", lambda text: text.replace("goal leader == n3", "goal leader"))
    assert result.code == 1 and "Make n3" in result.stdout


def test_a_file_without_an_action_is_told_so(grade):
    assert "not attempted" in grade(LEADER, "").stdout


def test_a_row_names_the_part_of_the_goal_that_failed(grade):
    result = grade("exercise-rescue-an-entry", "restart n1; restart n3; run 15s")
    assert "n2.alive == yes (" in result.stdout and "n2.alive is no" in result.stdout
    assert "n1.alive" not in result.stdout


def test_a_goal_that_the_student_has_typed_changes_nothing(grade):
    assert grade(LEADER, f"goal leader; {HONEST}").code == 0


def test_every_file_gets_a_row(program, tmp_path):
    task = program.run("scenarios", "--text", LEADER).stdout
    files = {
        "ada.raft": f"{task}set timeouts=manual\nrun 1s\n",
        "bob.raft": b"\xff\x00 not a script",
        "cy.raft": f"{task}expect leaders == 3\n",
        "di.raft": "raftarium 2\n",
        "eve.raft": task + HONEST.replace("; ", "\n") + "\nset loss=1%\n",
    }
    paths = [write(tmp_path / name, text) for name, text in files.items()]
    result = program.run("verify", "--exercise", LEADER, *paths, tmp_path)
    rows = [row.split()[1] for row in result.stdout.splitlines()[1:]]
    assert rows == ["no", "no", "no", "no", "yes", "no"], result


def test_an_injected_bug_is_mentioned(grade):
    result = grade(LEADER, f"break double-vote; {HONEST}", without_restrictions)
    assert "a bug was injected" in result.stdout


def test_a_late_solution_is_told_so(grade):
    result = grade(LEADER, f"run 11s; {HONEST}")
    assert result.code == 1 and "too late, after 11." in result.stdout


SETUP = "campaign n1; run until applied 1 on all; isolate n3; propose n1 put x 1; run 50ms"
TASK = "goal leader == n3 within 5s"
STALE_WIN = "heal; campaign n3; run until violation; expect violation"
BUG = "break any-log-wins"


@pytest.mark.parametrize(
    ("exercise", "solution", "reason"),
    [
        (TASK, "heal; run 200ms; campaign n3; run 100ms", None),
        (TASK, f"heal; run 200ms; campaign n3; run 100ms; {BUG}", None),
        (TASK, f"{BUG}; {STALE_WIN}", "a bug was injected"),
        (TASK, f"{BUG}; mend any-log-wins; heal; run 200ms; campaign n3; run 100ms", "a bug"),
        ("goal n2.commit == 0", "crash n2; wipe n2; restart n2", "a disk was wiped"),
        (f"{BUG}; {TASK}", STALE_WIN, None),
        (f"{BUG}; mend any-log-wins; {TASK}", f"{BUG}; {STALE_WIN}", "a bug was injected"),
        ("goal violation", f"{BUG}; {STALE_WIN}", None),
    ],
)
def test_breaking_raft_solves_only_an_exercise_that_calls_for_it(
    program, tmp_path, exercise, solution, reason
):
    start = f"raftarium 1; cluster nodes=3 seed=3; {SETUP}; {exercise}; "
    task = write(tmp_path / "task.raft", start.replace("; ", "\n"))
    file = write(tmp_path / "a.raft", f"{start}{solution}; ".replace("; ", "\n"))
    for options in (["--exercise", task], ["--grade"]):
        result = program.run("verify", *options, file)
        assert result.code == (1 if reason else 0), result
        assert reason is None or f"does not count, because {reason}" in result.stdout


@pytest.mark.parametrize(("named", "code"), [("engine=12", 1), ("", 0)])
def test_a_student_cannot_choose_the_engine_unnoticed(program, tmp_path, named, code):
    text = "raftarium 2\ncluster nodes=3 seed=3 rules=tinykv {}\ngoal leader == n3\n"
    task = write(tmp_path / "task.raft", text.format(named))
    file = write(tmp_path / "a.raft", text.format("engine=11") + "campaign n3\nrun 100ms\n")
    result = program.run("verify", "--exercise", task, file)
    assert result.code == code and "engine 11" in result.stdout, result
