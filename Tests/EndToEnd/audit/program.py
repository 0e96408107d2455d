"""Runs the program under audit."""

import os
import subprocess
from pathlib import Path

TIMEOUT_SECONDS = 300


class Program:
    """The executable, with a scratch folder in place of the user's settings and recordings."""

    def __init__(self, path: Path, folder: Path) -> None:
        self.path = path.absolute()
        self.folder = folder
        inherited = {
            name: value for name, value in os.environ.items() if not name.startswith("RAFTARIUM_")
        }
        self.environment = inherited | {
            "RAFTARIUM_STATE_HOME": str(folder),
            "XDG_CONFIG_HOME": str(folder),
            "LC_ALL": "C.UTF-8",
        }

    def write(self, name: str, text: str) -> str:
        """Writes a scratch file, and returns the argument that names it."""
        (self.folder / name).write_text(text, encoding="utf-8")
        return name

    def start(self, *arguments: str) -> subprocess.Popen[str]:
        """Starts the program for a conversation, line by line."""
        return subprocess.Popen(
            [self.path, *arguments],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            encoding="utf-8",
            bufsize=1,
            cwd=self.folder,
            env=self.environment,
        )

    def output(self, *arguments: str, input: str = "") -> str:
        """The standard output of a run that must succeed."""
        process = subprocess.run(
            [self.path, *arguments],
            input=input,
            capture_output=True,
            encoding="utf-8",
            timeout=TIMEOUT_SECONDS,
            cwd=self.folder,
            env=self.environment,
        )
        if process.returncode != 0:
            command = " ".join(arguments)
            raise RuntimeError(f"'{command}' ended with {process.returncode}: {process.stderr}")
        return process.stdout
