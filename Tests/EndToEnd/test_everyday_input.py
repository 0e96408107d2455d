"""Scripts, recordings and logs as people have them: pasted, saved on Windows, long, compressed.

Each must be read as intended, or be rejected with a one-line error.
"""

import gzip
import json
import subprocess
from pathlib import Path

import pytest
from support import ROOT, PtyProcess, recordings, require, write

# Text that identifies the program's messages.
RUN_SUMMARY = "steps"
THREE_SECONDS = " in 3s of virtual time"
NO_VIOLATION = "every invariant held"
NOT_UTF8 = "saved as UTF-8"
LOCALE_MISSING = "xx_XX.UTF-8 is not installed"
TOOL_MISSING = "which is not installed"
FINDING_IN_LINE_4 = "on line 4:"

HEADER = "raftarium 1\ncluster nodes=5 seed=7\n"
WITH_LEADER = HEADER + "run until leader\n"
RECORDED = "raftarium 1\n# recorded by raftarium 0.4\ncluster nodes=5 seed=5\n"
JOINERS = "رهبر می\u200cشود ❤\ufe0f"

# The script, the subcommand, the exit code, and part of the output.
SCRIPTS = {
    "typographic quotes": (
        WITH_LEADER + "mark “elected”\npropose leader put “x” 1\nrun 1s\nexpect value x == 1\n",
        "run", 0, RUN_SUMMARY,
    ),
    "full-width punctuation": (
        WITH_LEADER + "partition n1 n2 ｜ n3 n4 n5\nset loss＝5％\n"
        "propose leader batch put x 1；put y 2\n",
        "run", 0, RUN_SUMMARY,
    ),
    "symbols copied from the screen": (HEADER + "cut n1 → n2\nrun 500µs\n", "run", 0, RUN_SUMMARY),
    "commas and a period": (
        HEADER + "partition n1, n2 | n3, n4, n5\nrun until leader.\n", "run", 0, RUN_SUMMARY,
    ),
    "Markdown fences and prompts": (
        f"```\n{HEADER}> run 1s\n$ run 1s\n:run 1s\n```\n", "run", 0, THREE_SECONDS,
    ),
    "ambiguous quotes": (HEADER + "mark ‘elected’\n", "run", 2, ":3:6: "),
    "two clients on one key": (
        WITH_LEADER + "client c1 put x 1\nrun 200ms\nclient c2 get x\nrun 200ms\n"
        "expect no violation\n",
        "run", 0, NO_VIOLATION,
    ),
    "a node without its n": (HEADER + "restart 1\n", "run", 2, 'did you mean "n1"?'),
    "a caption without quotes": (HEADER + "say hello there\n", "run", 2, 'as in "two words"'),
    "a proposal without a leader": (
        HEADER + "propose n1 put x 1\nrun 1s\n", "run", 0, "1 command was refused",
    ),
    "UTF-16": ((HEADER + "run 1s\n").encode("utf-16"), "run", 0, RUN_SUMMARY),
    "GBK": ((HEADER + 'say "领导者"\n' * 2).encode("gbk"), "run", 2, NOT_UTF8),
    "a web page": ("<!doctype html>\n" + "<p>\n" * 200, "run", 2, "this is not a recording"),
    "no final newline": (RECORDED + "@22 expect leaders == 7", "verify", 1, "FAILED"),
    "eight minutes of playing": (
        RECORDED + "@22 workload clients=5 keys=10 puts=50% rate=50/s\n@4100000 crash n1  # 392s\n",
        "verify", 0, "4100000 events",
    ),
    "100 values of 100 KiB": (
        WITH_LEADER + "".join(f"propose leader put x{n} @100KiB\nrun 20ms\n" for n in range(100)),
        "verify", 0, "ok ",
    ),
    "joiners in a caption": (HEADER + f'say "{JOINERS}"\nrun 1s\n', "run", 0, JOINERS),
}  # fmt: skip

# S1 votes twice in term 1, which line 4 reveals.
LOG_LINES = [
    f"{time} STAT S{server} role={role} term=1 vote={vote} log=..0 commit=0 applied=0\n"
    for time, server, role, vote in [
        (100, 2, "C", 2),
        (101, 3, "C", 3),
        (105, 1, "F", 2),
        (120, 1, "F", 3),
    ]
]


@pytest.mark.parametrize("name", SCRIPTS)
def test_script_is_understood_or_rejected_in_one_line(program, folder, name):
    script, subcommand, code, message = SCRIPTS[name]
    result = program.run(subcommand, write(folder / "script.raft", script))
    assert result.code == code
    assert message in result.output
    if code == 2:
        assert len(result.output.splitlines()) == 1


@pytest.mark.parametrize("space", ["\u00a0", "\u2009", "\u3000"])
def test_a_space_from_a_web_page_is_a_space(program, folder, space):
    def assert_alike(*arguments, text=""):
        plain = program.run(*arguments, input=text)
        copied = [argument.replace(" ", space) for argument in arguments]
        result = program.run(*copied, input=text.replace(" ", space))
        assert (result.code, result.output.replace(space, " ")) == (plain.code, plain.output)

    typed = "run 1s\ncrash n1\nnode n2\n:goto 5\np\nx = 1\nlogs 1 2 | 1 | 1\n"
    assert_alike("--linear", "--no-record", "--seed", "1", text=typed)
    assert_alike("explain", "-", text="".join(LOG_LINES))
    assert_alike("help", "what is a split vote")
    output = program.output("--linear", "--no-record", f"--nodes{space}2", input="nodes\n")
    assert "n2" in output and "n3" not in output


def test_a_space_from_a_web_page_stays_in_free_text(program, folder):
    lines = ["say\u00a0one\u3000two", 'propose\u00a0n1 put k "a\u3000b"']
    recording, _ = record(program, folder, ["run 1s", *lines])
    assert "one\\u{3000}two" in recording and "a\\u{3000}b" in recording


def test_fmt_preserves_comments_permissions_and_symlinks(program, folder):
    script = (
        "raftarium 1\n#\tstep\tmeaning\n# 第一步　选举\ncluster  nodes=3 prevote=off\n"
        'run 1s\t# let\tit\trun\nsay "می\u200cخواهم"\n'
    )
    formatted = script.replace("cluster  ", "cluster ").replace("1s\t#", "1s  #")
    file, link = write(folder / "lesson.raft", script), folder / "link.raft"
    file.chmod(0o640)
    link.symlink_to(file.name)

    with open(folder / "copy.raft", "wb") as copy:
        program.run("fmt", file, stdout=copy)
    assert (folder / "copy.raft").read_bytes() == formatted.encode()

    program.output("fmt", "--write", link)
    assert file.read_bytes() == formatted.encode()
    assert link.is_symlink()
    assert file.stat().st_mode & 0o777 == 0o640


def record(program, state, lines):
    """Records some lines in linear mode. Returns the recording and the output of `verify`."""
    program.run("--linear", "--seed", 5, input="\n".join([*lines, ""]), XDG_STATE_HOME=state)
    file = recordings(state)[0]
    return file.read_text(), program.output("verify", file)


def test_end_of_input_does_not_answer_an_open_question(program, folder):
    assert "mark" not in record(program, folder, ["crash n1", "m"])[0]


def test_start_rewinds_the_time_before_the_first_step(program):
    output = program.output("--linear", input="run 1s\n:t 0.1s\nstart\nstart\n")
    _, first, second = output.split("> start")
    assert "already" not in first and "already" in second


def test_page_on_standard_output_is_not_followed_by_the_verdict(program, folder):
    log = write(folder / "a.log", program.output("run", "--trace", "split-vote"))
    assert program.output("explain", "--html", "-", log).rstrip().endswith("</html>")


def test_an_acknowledgment_of_another_entry_says_how_far_the_disk_matched(program):
    # S3's disk does have an entry 2, but not the new leader's.
    trace = program.output("run", "--trace", "stories/any-log-wins")
    report = " ".join(program.run("explain", "-", input=trace).stdout.split())
    assert "S3's ends with entry 2 of term 1" in report
    assert "S2 committed entry 2 of term 2" in report
    assert "up to index 2, but its disk matched the leader's log at most up to index 1" in report


def test_json_does_not_call_a_log_without_events_clean(program):
    assert '"understood":false' in program.output("explain", "--json", "-", input="hello\n")


@pytest.mark.long
def test_recording_with_1100_branches_loads(program, folder):
    lines = [":run until leader", ":mark start", ":run 300ms"]
    for number in range(1100):
        lines += ["select mark", "1", f":propose leader put a {number}"]
    _, report = record(program, folder, lines)
    assert "1101 branches" in report


@pytest.mark.parametrize(
    ("line", "recorded"),
    [
        (":propose leader put x @1MiB", "put x @1MiB"),
        (':@when (committed 1) mark "first commit"', 'mark "first commit"'),
    ],
    ids=["filler value", "@when"],
)
def test_command_is_recorded_and_loads(program, folder, line, recorded):
    recording, _ = record(program, folder, [":run until leader", line, ":run 1s"])
    assert recorded in recording


@pytest.fixture
def languages(folder):
    languages = folder / "raftarium/languages"
    languages.mkdir(parents=True)
    for code in ("de", "zh-Hant"):
        write(languages / f"{code}.toml", f'code = "{code}"\n')
    return languages


@pytest.mark.parametrize(("name", "code"), [("de-AT", "de"), ("DE", "de"), ("zh_TW", "zh-Hant")])
def test_language_name_selects_the_closest_catalog(program, folder, languages, name, code):
    result = program.run("info", "--language", name, XDG_CONFIG_HOME=folder)
    assert f"{languages}/{code}.toml" in result.output


@pytest.mark.usefixtures("languages")
def test_page_declares_its_language(program, folder):
    arguments = ["export", "an-election", "--language", "de", "--html", "-"]
    assert '<html lang="de">' in program.output(*arguments, XDG_CONFIG_HOME=folder)


def test_missing_locale_is_reported_and_unicode_still_works(program):
    output = program.run("info", LC_ALL="", LANG="xx_XX.UTF-8").output
    assert LOCALE_MISSING in output
    assert "Unicode" in output


@pytest.mark.parametrize("compress", ["gzip -c", "xz -c", "zstd -qc", "bzip2 -c", "zip -q -"])
def test_compressed_log_is_read_from_a_file_or_a_pipe(program, folder, compress):
    require(compress.split()[0])
    write(folder / "run.log", "".join(LOG_LINES))
    compressed = subprocess.check_output([*compress.split(), "run.log"], cwd=folder)
    file = write(folder / "compressed", compressed)
    assert FINDING_IN_LINE_4 in program.run("explain", file).stdout
    assert FINDING_IN_LINE_4 in program.run("explain", "-", input=compressed).stdout

    without_tool = program.run("explain", file, PATH="/nowhere")
    assert without_tool.code == 2
    assert TOOL_MISSING in without_tool.output
    assert len(without_tool.output.splitlines()) == 1


def test_plain_log_needs_no_other_program(program, folder):
    file = write(folder / "run.log", "".join(LOG_LINES))
    assert FINDING_IN_LINE_4 in program.run("explain", file, PATH="/nowhere").output


def test_rotated_logs_are_read_oldest_first(program, folder):
    parts = [
        write(folder / "parts.log", LOG_LINES[3]),
        write(folder / "parts.log.1", "".join(LOG_LINES[1:3])),
        write(folder / "parts.log.2.gz", gzip.compress(LOG_LINES[0].encode())),
    ]
    verdict = json.loads(program.run("explain", "--json", *parts).stdout.splitlines()[0])
    assert verdict["verdict"] == "broken"
    assert (verdict["file"], verdict["line"]) == (str(parts[0]), 1)


def test_an_incident_cites_the_part_of_a_rotated_log_that_has_the_line(program, folder):
    whole = ROOT / "Tests/IncidentsTests/Logs/etcd-life/s1.log"
    lines = whole.read_bytes().splitlines(keepends=True)

    def cited(*files):
        story = json.loads(program.output("explain", "--json", *files))["incidents"][0]["story"]
        return [(Path(event["file"]).name, event["line"]) for event in story if event["line"]]

    numbers = [number for _, number in cited(whole)]
    split = min(numbers)
    assert split < max(numbers)
    older = write(folder / "etcd.log.1", b"".join(lines[:split]))
    newer = write(folder / "etcd.log", b"".join(lines[split:]))
    assert cited(older, newer) == [
        ("etcd.log.1", number) if number <= split else ("etcd.log", number - split)
        for number in numbers
    ]


def test_the_grading_table_aligns_file_names_with_wide_characters(program, folder):
    files = [folder / "王伟.raft", folder / "anna.raft"]
    for file in files:
        file.write_text("raftarium 1\ncluster nodes=3\n")
    _, wide, narrow = program.run("verify", "--grade", *files).stdout.splitlines()
    assert wide.replace("王伟", "anna") == narrow


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be"])
def test_utf16_log_has_the_same_line_numbers(program, folder, encoding):
    # One of the two bytes of this character is a line feed.
    text = "\ufeff# 上 上\n" + "".join(LOG_LINES)
    log = write(folder / "a.log", text.encode(encoding))
    assert "on line 5:" in program.run("explain", log).stdout


@pytest.mark.parametrize("subcommand", ["run", "explain"])
@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (HEADER.encode("utf-16-le"), "no UTF-16 byte order mark"),
        (HEADER.encode("utf-32"), "not UTF-8 text"),
        (HEADER.encode("utf-16") + b"\x00\xdc\n\x00", "UTF-16 does not allow"),
    ],
)
def test_an_unreadable_encoding_is_named(program, folder, subcommand, content, cause):
    result = program.run(subcommand, write(folder / "file", content))
    assert result.code == 2 and cause in result.stderr


def test_an_unreadable_configuration_is_reported_with_its_cause(program, folder):
    result = program.run("--linear", "--config", folder)
    assert result.code == 2 and "cannot be read: Is a directory" in result.stderr


@pytest.mark.parametrize("last_newline", ["\n", ""])
def test_linear_mode_on_a_terminal_reads_pasted_logs_as_a_whole(program, folder, last_newline):
    with PtyProcess([program, "--linear", "--no-record"], folder) as terminal:
        terminal.until(b"Now:")
        terminal.send("logs S1: 1 2\nS2: 1 2\nS3: 1\nS4: 1\nS5: 1 3" + last_newline)
        terminal.read(quiet=0.5)
        if not last_newline:
            terminal.send("\n")
        terminal.until(b"These logs can occur")
        terminal.send("nodes\n")
        terminal.until(b"Node S5")
        assert b"Error" not in terminal.output
