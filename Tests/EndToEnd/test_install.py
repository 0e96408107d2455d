"""`.ci/install` on systems that are not Debian.

The scripts run with only the tools below in PATH, so without dpkg, apt, binutils or Python. Stubs
replace the compilers, and "build" the program under test.
"""

import shutil
import subprocess

import pytest
from support import ROOT, Program, quoted, write

TOOLS = "bash cp dirname install ln mkdir mktemp rm sed".split()
INSTALLED = [
    "bin/raftarium",
    "share/bash-completion/completions/raftarium",
    "share/fish/vendor_completions.d/raftarium.fish",
    "share/man/man1/raftarium.1",
    "share/zsh/site-functions/_raftarium",
]


def stub(path, script):
    write(path, f"#!/bin/sh\n{script}\n").chmod(0o755)


@pytest.fixture
def install(program, folder):
    """Returns a function that installs into a home folder, and returns the output and the files."""
    shutil.copytree(ROOT / ".ci", folder / "clone/.ci", ignore=shutil.ignore_patterns("tools"))
    tools, home = folder / "bin", folder / "my home"
    tools.mkdir()
    for name in TOOLS:
        (tools / name).symlink_to(shutil.which(name))
    link = quoted("ln", "-sf", program)
    stub(tools / "swift", f"mkdir -p .build/release; {link} .build/release/raftarium")
    stub(
        tools / "swiftc",
        f"""if [ "$1" = -print-target-info ]; then echo '"runtimeResourcePath": "{folder}/lib/swift"'
        else {link} .build-static/release/raftarium; rm .build/release/raftarium; fi""",
    )
    stub(tools / "clang", f'case $1 in -print-file-name=*) echo "{folder}/${{1#*=}}";; esac')
    stub(tools / "brew", "")

    def run(system, shell="/bin/bash"):
        stub(tools / "uname", f"echo {system}")
        installer = Program(folder / "clone/.ci/install")
        output = installer.output(PATH=tools, HOME=home, PREFIX="", SHELL=shell)
        prefix = home / ".local"
        assert Program(prefix / "bin/raftarium").run("verify", "an-election").code == 0
        files = [path for path in prefix.rglob("*") if path.is_file() and path.stat().st_size]
        return output, sorted(str(path.relative_to(prefix)) for path in files)

    return run


@pytest.mark.parametrize("system", ["Linux", "Darwin"])
def test_a_system_without_static_libraries_or_the_web_engine(install, system):
    output, files = install(system)
    assert files == INSTALLED
    assert "everything but export --live" in output and "not in your PATH" in output
    assert ("shared libraries" in output) == (system == "Linux")


def test_an_upgrade_uses_static_libraries_and_the_web_engine(install, folder):
    install("Linux")
    for name in ("libncursesw.a", "libtinfo.a", "libstdc++.a"):
        write(folder / name, "")
    stub(folder / "clone/.ci/engine", "echo engine > .build-static/engine.wasm.gz")
    output, files = install("Linux")
    assert files == sorted([*INSTALLED, "share/raftarium/engine.wasm.gz"])
    assert "install:" not in output


@pytest.mark.parametrize("shell, profile", [("/bin/bash", ".profile"), ("/bin/zsh", ".zprofile")])
def test_the_advice_names_a_file_that_the_shell_reads(install, shell, profile):
    output, _ = install("Darwin", shell)
    assert f"Add this line to ~/{profile}," in output


@pytest.mark.usefixtures("install")
@pytest.mark.parametrize(
    "version, is_old",
    [("5.10.1", True), ("6.0.3", True), ("6.1", True), ("6.2.3", False), ("6.10", False)],
)
def test_prepare_warns_about_an_older_swift(folder, version, is_old):
    tools = folder / "bin"
    stub(tools / "uname", "echo Darwin")
    stub(tools / "swiftc", f"""echo '"compilerVersion": "Swift version {version} (release)",'""")
    result = subprocess.run(
        folder / "clone/.ci/prepare", env={"PATH": tools}, capture_output=True, text=True, check=True
    )
    assert (f"Swift {version} is older" in result.stderr) == is_old
