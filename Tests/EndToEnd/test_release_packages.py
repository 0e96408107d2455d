"""The archive and the Debian package work on a machine that has neither Swift nor ncurses."""

import platform
import re
import shutil
import subprocess

import pytest
from support import ROOT, Pane, Program, quoted, recordings, require, write

OUTPUT = ROOT / ".build-static/archive"
ALLOWED_LIBRARIES = r"libc\.so\.6|libm\.so\.6|libgcc_s\.so\.1|ld-linux-.*"
# The C library, a shell, and the terminal descriptions of Debian's base system.
BASE_PACKAGES = ["libc6", "libgcc-s1", "busybox-static", "ncurses-base"]


def run(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, **options).stdout


@pytest.fixture(scope="module")
def version(release_program):
    return release_program.output("--version").split()[1]


@pytest.fixture(scope="module")
def archive_name(release_program, version):
    """Builds the packages, and returns the archive's name without its extension."""
    require("objdump", "strip", "dpkg-deb", "swift")
    run(ROOT / ".ci/package", release_program, OUTPUT)
    return f"raftarium-{version}-linux-{platform.machine()}"


class Machine:
    """A chroot with a minimal Debian, and the archive unpacked in /root."""

    def __init__(self, folder, archive_name):
        require("apt-get", "unshare")
        self.root = folder / "machine"
        self.archive_program = f"/root/{archive_name}/raftarium"
        # apt downloads as an unprivileged user.
        folder.chmod(0o777)
        run("apt-get", "download", "-q", *BASE_PACKAGES, cwd=folder)
        for name in ("dev", "proc", "tmp", "root"):
            (self.root / name).mkdir(parents=True)
        for package in sorted(folder.glob("*.deb")):
            run("dpkg-deb", "-x", package, self.root)
        run("tar", "-C", self.root / "root", "-xzf", OUTPUT / f"{archive_name}.tar.gz")
        if not (self.root / "lib64").exists():
            (self.root / "lib64").symlink_to("lib/x86_64-linux-gnu")

        is_privileged = subprocess.run(["unshare", "--mount", "true"]).returncode == 0
        unshare = "unshare --mount" if is_privileged else "unshare --map-root-user --mount"
        enter = (
            f"mount --rbind /proc {self.root}/proc && mount --rbind /dev {self.root}/dev && "
            f'exec chroot {self.root} /bin/busybox env -i HOME=/tmp LANG=C.UTF-8 "$@"'
        )
        script = write(folder / "env", f'#!/bin/sh\nexec {unshare} sh -c {quoted(enter)} sh "$@"\n')
        script.chmod(0o755)
        # Like env(1), but inside the machine.
        self.env = Program(script)

    def install_package(self):
        [package] = OUTPUT.glob("raftarium_*.deb")
        run("dpkg-deb", "-x", package, self.root)


@pytest.fixture(scope="module")
def machine(module_folder, archive_name):
    return Machine(module_folder, archive_name)


def test_program_needs_only_the_c_library(machine):
    headers = run("objdump", "-p", f"{machine.root}{machine.archive_program}")
    libraries = re.findall(r"NEEDED +(\S+)", headers)
    assert [name for name in libraries if not re.fullmatch(ALLOWED_LIBRARIES, name)] == []


def test_program_does_not_contain_the_full_foundation(machine):
    """Its locale tables would make the program much larger."""
    program = (machine.root / machine.archive_program[1:]).read_bytes()
    has_tables, size = b"icudt" in program, len(program)
    assert not has_tables and size < 55_000_000


def test_archive_runs_and_finds_its_page_engine(machine, version):
    assert machine.env.output(machine.archive_program, "--version") == f"raftarium {version}\n"
    assert machine.env.run(machine.archive_program, "export", "--live", "-").code == 0


def test_debian_package_runs_and_has_its_page_engine_and_notices(machine, version):
    machine.install_package()
    assert machine.env.output("/usr/bin/raftarium", "--version") == f"raftarium {version}\n"
    assert machine.env.run("/usr/bin/raftarium", "export", "--live", "-").code == 0
    assert (machine.root / "usr/share/doc/raftarium/copyright").stat().st_size > 0


def test_packaged_program_simulates_exactly_like_the_program_under_test(machine, program):
    lesson = machine.env.output(machine.archive_program, "scenarios", "--text", "figure-8")
    file = write(machine.root / "tmp/lesson.raft", lesson)
    # The JSON has every node, message and event after every line.
    inside = machine.env.output(machine.archive_program, "run", "--json", "/tmp/lesson.raft")
    assert inside == program.output("run", "--json", file) != ""


@pytest.mark.parametrize("term", ["xterm-256color", "linux", "no-such-terminal"])
def test_ui_works_and_records(machine, folder, term):
    state = machine.root / "tmp/.local/state"
    shutil.rmtree(state, ignore_errors=True)
    with Pane(120, 40, folder) as pane:
        pane.run(quoted(machine.env, f"TERM={term}", machine.archive_program, "--seed", 7))
        pane.play_until("LEADER")
        pane.press("p", "Enter")
        pane.until("x=1")
        pane.press("q")
        pane.until("^exit=0")
    assert [file for file in recordings(state) if file.suffix == ".raft"]
