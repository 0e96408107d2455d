"""Choosing a rule set with --rules and in the configuration."""

import json

import pytest
from support import write

SCRIPT = "raftarium 1\ncluster nodes=3\nrun until leader\n"


@pytest.mark.parametrize(
    ("arguments", "rules"),
    [([], "paper"), (["--rules", "etcd"], "etcd"), (["tour"], "default"), (["FILE"], "default")],
)
def test_configuration_applies_only_to_new_sessions(program, folder, arguments, rules):
    config = write(folder / "config.toml", 'rules = "paper"\n')
    script = write(folder / "script.raft", SCRIPT)
    arguments = [script if word == "FILE" else word for word in arguments]
    output = program.output("--linear", "--config", config, *arguments, input="status\n")
    assert f"Rules: {rules}." in output


def test_recording_keeps_its_rules(program, folder):
    recording = folder / "session.raft"
    program.output("--linear", "--rules", "paper", "--record", recording, input="run 1s\nx\n")
    assert "rules=paper" in recording.read_text()
    program.output("verify", recording)
    assert "only under its own rules (paper)" in str(
        program.run("run", recording, "--rules", "etcd")
    )


def test_script_runs_under_other_rules(program, folder):
    script = write(folder / "script.raft", SCRIPT)
    report = json.loads(
        program.output("run", script, "--json", "--rules", "tinykv").splitlines()[-1]
    )
    assert report["rules"] == "tinykv"
    assert max(node["term"] for node in report["nodes"]) == 6
    assert "rules: paper" in program.output("export", script, "--rules", "paper", "--text", "-")


def test_unknown_name_lists_the_rule_sets(program):
    assert "'paper', 'tinykv' or 'etcd'" in str(program.run("--rules", "papr"))


def test_a_written_script_on_an_earlier_engine_is_not_called_a_recording(program, folder):
    script = write(folder / "script.raft", SCRIPT.replace("nodes=3", "nodes=3 rules=tinykv"))
    output = program.output("run", script)
    assert "runs on engine 10" in output and "recorded" not in output


@pytest.mark.parametrize("options", ["", "rules=tinykv", "rules=tinykv engine=10", "engine=3"])
def test_the_option_means_the_current_rules(program, folder, options):
    script = write(folder / "script.raft", SCRIPT.replace("nodes=3", f"nodes=3 {options}"))
    assert "runs on engine" not in program.output("run", script, "--rules", "tinykv")


@pytest.mark.parametrize("version", [1, 2])
def test_resuming_a_script_keeps_its_course_and_its_file(program, folder, version):
    text = f"raftarium {version}\ncluster nodes=3 rules=tinykv\nrun 1s\n"
    script = write(folder / "script.raft", text)
    output = program.output("resume", script, "--linear", input="x\nrun 1s\n")
    assert "continues in a new recording" in output
    assert script.read_text() == text
    engine = {1: "engine=10", 2: "engine=12"}[version]
    assert engine in program.output("fmt", "last")
    program.output("verify", "last")


@pytest.mark.parametrize("version", [1, 2])
def test_a_streamed_script_gets_the_same_engine_as_its_file(program, folder, version):
    text = f"raftarium {version}\ncluster nodes=5 seed=1 rules=tinykv\ncampaign n1\nrun 40ms\n"
    streamed = program.output("run", "--json", "-", input=text)
    from_file = program.output("run", "--json", write(folder / "script.raft", text))
    ends = [json.loads(output.splitlines()[-1]) for output in (streamed, from_file)]
    assert ends[0]["events"] and ends[0]["events"] == ends[1]["events"]
