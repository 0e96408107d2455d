"""Every `raftarium` command line and every script path in the Markdown docs is valid.

Each command line in a code block or in inline code is checked against the program's subcommands,
options and lessons. It is also run, in a folder with sample files, unless it is slow, has a
placeholder without a sample value, or only names a subcommand. A test's ID is its file and line.
"""

import itertools
import re
import shlex
import shutil
from typing import NamedTuple

import pytest
from support import ROOT, quoted, run_example, write

DOCS = [ROOT / "README.md", *sorted(ROOT.glob("Sources/**/*.md"))]
ETCD_LOGS = ROOT / "Tests/IncidentsTests/Logs/etcd-life"

LAUNCHER = r"swift run (?:-c \w+ )?raftarium|\.ci/start"
# Lines that start like a command, but are a script header, a version, a diagram or sample output.
NOT_A_COMMAND = re.compile(r"raftarium \d[\d.]*$|[─│►]|[a-z][.:]$")
SHELL_LANGUAGES = ("", "sh", "bash", "shell", "console", "text")
# `attach` needs a checkout of a lab, and has its own tests.
SLOW = re.compile(r"raftarium (bench|attach)|--(score|crash-sweep|cluster-test)\b")
PLACEHOLDER = re.compile(r"\b[A-Z]{2,}\b|…|\.\.\.|^\[|\]$|^<.*>$")
# Sample values for placeholders, by the option or subcommand that takes them.
SAMPLES = {
    r"--(cast|vtt|film|svg|html|live|text|ndjson|frame|record) (FILE|PAGE)": r"output.\1",
    r"--bug (BUG|NAME)": "double-vote",
    r"explain (FILE|LOG)S?": "run.log",
    r"completions SHELL": "bash",
    r"\w+ (FILE|TEXT|SCRIPT|RECORDING)S?": "run.raft",
    r"\w+ (NAME|LESSON)": "split-vote",
}
# Exit code 1 from these commands is not an error: they found a bug, or no answer to free text.
MAY_EXIT_WITH_1 = re.compile(r"raftarium (explore|fuzz .*--bug|verify .*--(grade|exercise)|help ['-])")
# Subcommands that do something useful although their positional argument is missing.
OPERAND_IS_OPTIONAL = ("watch", "resume", "scenarios", "help")

SCRIPT = """raftarium 1
cluster nodes=3 seed=30
run until leader
propose leader put x 1
run 200ms
"""
BUGGY_SCRIPT = "raftarium 1\ncluster nodes=3\nbreak half-quorum\ncampaign n1\ncampaign n2\nrun 1s\n"


class Snippet(NamedTuple):
    location: str
    text: str
    is_inline: bool


def code_snippets(path):
    """The lines of shell code blocks, and all inline code."""
    fence, continued, start = None, "", 0
    text = path.read_text(encoding="utf-8")
    prose = []
    for number, line in enumerate(text.splitlines(), 1):
        is_fence = line.lstrip().startswith("```")
        is_code = fence is not None or line.startswith("    ")
        prose.append("" if is_fence or fence is not None else line)
        if is_fence:
            fence = line.strip("` ") if fence is None else None
        elif is_code and (fence or "") in SHELL_LANGUAGES:
            start = start if continued else number
            continued += line.strip().removeprefix("$ ")
            if continued.endswith("\\"):
                continued = continued[:-1]
            else:
                yield Snippet(f"{path.relative_to(ROOT)}:{start}", continued, is_inline=False)
                continued = ""
    text = "\n".join(prose)
    for match in re.finditer(r"`([^`\n]+(?:\n[^`\n]+)?)`", text):
        number = text.count("\n", 0, match.start()) + 1
        code = " ".join(match[1].replace("\\|", "|").split())
        yield Snippet(f"{path.relative_to(ROOT)}:{number}", code, is_inline=True)


def command_lines():
    for snippet in itertools.chain.from_iterable(map(code_snippets, DOCS)):
        text = re.sub(r" +# .*", "", re.sub(LAUNCHER, "raftarium", snippet.text))
        is_command = re.search(r"(^|\| |&& |; )(\w+=\S+ )*raftarium( |$)", text)
        if is_command and not NOT_A_COMMAND.search(text):
            yield pytest.param(snippet._replace(text=text), id=snippet.location)


def simple_commands(line):
    """Splits a line at pipes and other operators. Yields each operator and the words after it."""
    operator, words = "", []
    for word in shlex.split(line):
        if word in ("|", "&&", "||", ";"):
            yield operator, words
            operator, words = word, []
        else:
            words.append(word)
    yield operator, words


class CommandLineInterface:
    """The subcommands, options and lessons that the program has."""

    def __init__(self, program):
        self.program = program
        tree = program.command_tree()
        self.default = tree["defaultSubcommand"]
        # Reversed, so that the program's own `help` overrides ArgumentParser's.
        self.subcommands = {
            name: command
            for command in reversed(tree["subcommands"])
            for name in [command["commandName"], *command.get("aliases", [])]
        }

    def is_lesson(self, name):
        return self.program.run("run", name).code != 2

    def check(self, snippet, words):
        """Checks the arguments of `raftarium`. Returns them ready to run, or None."""
        name = words[0] if words and words[0] in self.subcommands else None
        command = self.subcommands[name or self.default]
        kinds = {
            ("--" if spelling["kind"] == "long" else "-") + spelling["name"]: argument["kind"]
            for argument in command["arguments"]
            for spelling in argument.get("names", [])
        }
        result, has_operand, option = [], False, None
        for word in words[bool(name) :]:
            if option:
                result.append(sample(option, word))
                has_operand, option = True, None
            elif match := re.match(r"\[?(--?[a-z][\w-]*)(=?)", word):
                assert match[1] in kinds, (
                    f"{snippet.location}: `{command['commandName']}` has no option {match[1]}"
                )
                option = match[1] if kinds[match[1]] == "option" and not match[2] else None
                result.append(word)
            else:
                if not name and re.fullmatch(r"[a-z][a-z0-9/-]*", word) and not has_operand:
                    assert word in ("last", "tour") or self.is_lesson(word), (
                        f"{snippet.location}: `{word}` is neither a subcommand nor a lesson"
                    )
                result.append(sample(command["commandName"], word))
                has_operand = True
        takes_operand = any(argument["kind"] == "positional" for argument in command["arguments"])
        needs_operand = takes_operand and command["commandName"] not in OPERAND_IS_OPTIONAL
        is_fragment = snippet.is_inline and (option or needs_operand and not has_operand)
        if is_fragment or any(map(PLACEHOLDER.search, result)):
            return None
        return [name, *result] if name else result


def sample(context, word):
    for pattern, value in SAMPLES.items():
        if match := re.fullmatch(pattern + r"(…|\.\.\.)?", f"{context} {word}"):
            return match.expand(value)
    return word


def runnable_line(interface, snippet):
    """Checks a command line, and returns a version of it to run, or None.

    Only the program itself and `printf` or `echo` are run. The sample log stands in for the output
    of other commands, such as `go test`.
    """
    line, is_runnable = "", True
    for operator, words in simple_commands(snippet.text):
        variables = list(itertools.takewhile(re.compile(r"\w+=").match, words))
        name, *arguments = words[len(variables) :]
        is_plain = re.compile(r"(?!\d?>|<$)").match
        plain = list(itertools.takewhile(is_plain, arguments))
        redirection = " ".join(arguments[len(plain) :])
        if name == "raftarium":
            checked = interface.check(snippet, plain)
            # Nothing may be written outside the scratch folder.
            leaves_folder = any(re.search(r"(^|[=>])(/|~|\$|\.\./)", word) for word in words)
            if checked is None or leaves_folder or not re.fullmatch(r"[\w<>&. -]*", redirection):
                is_runnable = False
            else:
                words = [word if "*" in word else quoted(word) for word in checked]
                command = f"env {quoted(*variables)} raftarium {' '.join(words)} {redirection}"
                line += f" {operator if line else ''} {command}"
        elif not line and "|" in snippet.text:
            line = quoted(name, *plain) if name in ("printf", "echo") else "cat run.log"
    return line if is_runnable and not SLOW.search(line) else None


@pytest.fixture(scope="module")
def interface(program):
    return CommandLineInterface(program)


@pytest.fixture(scope="module")
def samples(program, module_folder):
    """A folder with a script, logs, and a recording for `last` and `resume`."""
    script = write(module_folder / "run.raft", SCRIPT)
    write(module_folder / "run.log", program.output("run", "--trace", script))
    for log in ETCD_LOGS.glob("*.log"):
        shutil.copy(log, module_folder)
    keys = ":run until leader\n:propose leader put x 1\n:run 200ms\n"
    program.output("--linear", "--seed", 30, input=keys, XDG_STATE_HOME=module_folder / "state")
    return module_folder


def create_input_files(folder, line):
    """Copies the sample script or log to every such file that a command line names."""
    if "raftarium shorten" in line:
        write(folder / "run.raft", BUGGY_SCRIPT)
    for name, extension in re.findall(r"([\w*/-]+)(\.raft|\.log)\b", line):
        file = folder / (name.replace("*", "sample") + extension)
        if not file.exists() and f"--record {file.name}" not in line:
            file.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(folder / f"run{extension}", file)


@pytest.mark.parametrize("snippet", list(command_lines()))
def test_documented_command_works(program, interface, samples, folder, request, snippet):
    line = runnable_line(interface, snippet)
    if line is None:
        return
    if "--live" in line:
        request.getfixturevalue("page_engine")
    shutil.copytree(samples, folder, dirs_exist_ok=True)
    create_input_files(folder, line)
    path = program.search_path(folder)
    # The linear mode reads commands until the end of its input.
    line = f"{{ {line}; }} </dev/null" if "--linear" in line else line
    code, output = run_example(line, folder, PATH=path, HOME=folder, XDG_CONFIG_HOME=folder)
    expected = (0, 1) if MAY_EXIT_WITH_1.search(line) else (0,)
    assert code in expected, f"{snippet.location}: `{snippet.text}`, run as `{line}`:\n{output}"


def test_documented_prompt_commands_exist(program):
    prompt = (ROOT / "Sources/Documentation/Guide/Keys.md").read_text(encoding="utf-8")
    known = set(re.findall(r"^\| `:(\w+)", prompt, re.M))
    known |= {"help", *re.findall(r"^\w+", program.output("help", "commands"), re.M)}
    snippets = itertools.chain.from_iterable(map(code_snippets, DOCS))
    used = {match[1] for s in snippets if (match := re.match(r":([a-z]+)", s.text))}
    assert len(used) > 20
    assert used <= known


def test_commands_are_found_in_the_docs():
    assert len(list(command_lines())) > 40


def test_documented_scripts_and_tests_exist():
    missing = [
        f"{path.relative_to(ROOT)}:{number}: {name} does not exist"
        for path in DOCS
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        for name in re.findall(r"(?:\.ci|Tests/EndToEnd)/[\w./-]*\w", line)
        if not (ROOT / name).exists()
    ]
    assert not missing, "\n".join(missing)
