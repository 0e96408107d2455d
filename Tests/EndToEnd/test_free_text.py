"""What an author types reaches the recording and every export as it was typed, or with a label."""

import html
import json
import random
import re
from pathlib import Path

import pytest
from support import Program, write

NAMES = {"S1..S3": ["S1", "S2", "S3"], "a..c": ["a", "(b)", "c"], "n0..n2": ["n0", "n1", "n2"]}
WORDS = ["n1", "n3", "leader", "and", "crash", "on", "m7", "2", "x=1", "领导者", "votes,", "t1"]


def exports(program: Program, script: Path, *options: str) -> dict[str, str]:
    """The text that a reader of each format gets."""
    files = {name: script.with_suffix(f".{name}") for name in ("md", "html", "text", "vtt")}
    outputs = ["--markdown", files["md"], "--html", files["html"], "--text", files["text"]]
    program.output("export", script, *outputs, "--vtt", files["vtt"], *options)
    texts = {name: html.unescape(file.read_text()) for name, file in files.items()}
    texts["md"] = re.sub(r"\\(.)", r"\1", texts["md"])
    return texts


@pytest.mark.parametrize("names", NAMES)
def test_random_text_is_unchanged_in_a_cluster_with_names(
    program: Program, folder: Path, scaled, names: str
) -> None:
    for seed in range(scaled(16)):
        choose = random.Random(f"{names} {seed}")

        def text(choose: random.Random = choose) -> str:
            return " ".join(choose.choices(NAMES[names] * 3 + WORDS, k=choose.randint(1, 6)))

        title, mark, question, answer = text(), text(), text() + "?", text()
        captions = [text() for _ in range(4)]
        key, value = choose.choices([name.strip("()") for name in NAMES[names]] + ["n1"], k=2)
        lines = [f"cluster nodes=3 names={names}", f"title {title}", "run until leader"]
        lines += [f"mark {mark}", f"ask {question} answer {answer}"]
        lines += [f"propose {NAMES[names][0]} put {key} {value}"]
        lines += [line for caption in captions for line in ("run 20ms", f"say {caption}")]
        recording = folder / f"{seed}.raft"
        program.output("--linear", "--record", recording, input="\n".join(lines) + "\n")

        recorded = recording.read_text()
        assert f"propose n1 put {key} {value} " in recorded
        for command, typed in [("title", title), ("mark", mark), ("ask", question)]:
            assert f'{command} "{typed}"' in recorded
        assert re.findall(r'say "(.*)"', recorded) == captions
        for name, exported in exports(program, recording).items():
            headings = [] if name == "vtt" else [title, mark]
            for typed in [*headings, question, answer, *captions]:
                assert typed in exported, (seed, name)


def test_every_export_labels_an_unchecked_caption(program: Program, folder: Path) -> None:
    lines = ["say Fine", "run 1s", "unchecked say Stale", "run 1s", "unchecked ask Who? answer n9"]
    script = write(folder / "a.raft", "\n".join(["raftarium 2", "cluster nodes=3", *lines, ""]))
    for name, exported in exports(program, script).items():
        assert "(unchecked) Stale" in exported and "(unchecked) Who?" in exported, name
        assert "(unchecked) Fine" not in exported, name
    assert "(unchecked) Who?" in program.output("export", script, "--frame", "-")
    assert "(unchecked) Stale" in program.output("run", script)


def test_other_rules_label_the_captions_whose_page_has_changed(
    program: Program, folder: Path
) -> None:
    lines = ["say Quiet", "wait", "ask Later? answer 1", "wait", "run 1s", 'say "A no-op"', "wait"]
    script = write(folder / "a.raft", "\n".join(["raftarium 2", "cluster nodes=3", *lines, ""]))

    def unchecked(*options: str) -> list[str]:
        answers = program.output("run", "--json", script, *options).splitlines()
        commands = [json.loads(answer)["command"] for answer in answers]
        return re.findall(r'unchecked \w+ "(.*?)"', "\n".join(commands))

    assert unchecked() == unchecked("--rules", "default") == []
    assert unchecked("--rules", "paper") == ["Later?", "A no-op"]


def test_a_revised_recording_lists_only_its_unchecked_captions(
    program: Program, folder: Path
) -> None:
    recording, article = folder / "a.raft", folder / "a.md"
    story = "run 1s\nsay Calm\npropose leader put x 1\nrun 50ms\nsay Stored\nsay It is entry 2\n"
    program.output("--linear", "--nodes", "3", "--record", recording, input=story)
    program.output("export", recording, "--markdown", article)
    revision = "what if\nstart\ninsert\npropose leader put y 2\n"
    program.output("resume", recording, "--linear", input=revision)
    said = program.run("export", recording, "--markdown", article).stderr
    assert "It is entry 2" in said and "Stored" not in said, said
