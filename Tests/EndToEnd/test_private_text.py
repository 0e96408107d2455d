"""Exports publish neither what attached code printed nor what their author took back."""

import sys
from pathlib import Path

import pytest
from support import Program, quoted, write

PYTHON_RAFT = quoted(sys.executable, Path(__file__).with_name("python_raft.py"))
PRINTED = "starting an election"


def attach(program: Program, folder: Path, command: str, *options: str) -> Path:
    commands = write(folder / "commands.txt", "cluster nodes=3\ntimeout n1\ndeliver n1 -> n2\n")
    saved = folder / "run.raft"
    program.run("attach", "--command", command, "--replay", commands, "--save", saved, *options)
    return saved


@pytest.mark.parametrize("options", [(), ("--source",)])
def test_printed_lines_are_published_only_with_the_source(
    program: Program, folder: Path, options: tuple[str, ...]
) -> None:
    saved = attach(program, folder, PYTHON_RAFT, *options)
    # This caption's figure explains the step in which n1 printed.
    write(saved, saved.read_text() + '@2 showing n1 why say "A candidate."\n')
    out = folder / "out"
    program.output("export", saved, "--site", out)
    kinds = ("html", "text", "ndjson", "markdown")
    program.output("export", saved, *(word for kind in kinds for word in (f"--{kind}", out / kind)))
    files = [file for file in out.rglob("*") if file.is_file()]
    publishing = {file.name for file in files if PRINTED in file.read_text()}
    if options:
        assert publishing >= {"run.html", "html", "text", "ndjson"}
    else:
        assert not publishing
    assert program.output("export", saved, "--recording", "-") == saved.read_text()


def test_a_caption_that_counts_events_keeps_its_event(program: Program, folder: Path) -> None:
    saved = attach(program, folder, PYTHON_RAFT)
    count = len(program.output("export", saved, "--ndjson", "-").splitlines())
    write(saved, saved.read_text() + 'showing why 3 say "A vote."\n')
    events = program.output("export", saved, "--ndjson", "-")
    caption, printed_line = 1, 1
    assert len(events.splitlines()) == count + caption + printed_line
    assert PRINTED not in events


def test_the_last_words_of_a_process_are_not_published(program: Program, folder: Path) -> None:
    ok = """read -r _; echo '{"state":{"role":"follower","term":0}}'"""
    lines = ["""read -r _; echo '{"protocol":1}'""", ok, ok, ok, "read -r _; echo secret >&2"]
    saved = attach(program, folder, quoted("sh", write(folder / "adapter", "\n".join(lines))))
    assert "ended the process: secret" in saved.read_text()
    page = program.output("export", saved, "--html", "-")
    assert "ended the process." in page and "secret" not in page


def test_a_copy_omits_what_was_taken_back(program: Program, folder: Path) -> None:
    recording, copy = folder / "own.raft", folder / "copy.raft"
    lines = [
        ":title Secret title", ":title Public", ":say Twice.", "run until leader",
        ":say Twice.", ":unsay", ":mark Secret mark", ":unsay",
        ":say Secret typo.", ":say Second.", ':unsay "Secret typo."', ":say First.",
        "run 20ms", ":ask Secret question? answer n1", f"export {copy}", "u",
        "run 20ms", ":say Last.", f"export {copy}",
    ]  # fmt: skip
    output = program.output("--linear", "--record", recording, input="\n".join([*lines, ""]))
    assert output.count("the export is written") == 2 and not list(folder.glob("*.bak"))
    assert "Secret question" in recording.read_text() and "Secret" not in copy.read_text()
    story = program.output("export", copy, "--text", "-")
    assert story == program.output("export", recording, "--text", "-")
    captions = [line.removeprefix("caption: ") for line in story.splitlines() if "caption:" in line]
    assert captions == ["Twice.", "First.", "Second.", "Last."]


@pytest.mark.parametrize(
    ("ending", "is_kept"),
    [
        ('@9 say "Secret."\n@9 unsay "Secret."', False),
        ('@9 say "Other."', True),
    ],
)
def test_a_caption_on_another_branch_goes_with_its_copy(
    program: Program, ending: str, is_kept: bool
) -> None:
    recording = (
        'raftarium 2\ncluster nodes=3 seed=1\n@5 crash n1\n@9 say "Secret."\n@12 crash n2\n'
        f'branch "what-if-1" from "main" at 3\n@12 crash n3\n{ending}\n'
    )
    copy = program.output("export", "-", "--recording", "-", input=recording)
    assert ("Secret." in copy) == is_kept
