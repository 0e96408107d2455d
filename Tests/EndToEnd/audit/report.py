"""Collects the verdicts of an audit."""

from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

from .cluster import Moment
from .session import Session
from .situations import SITUATIONS


@dataclass(frozen=True)
class Statement:
    # A template's key, or the name of a check in `pictures`.
    key: str
    session: Session
    moment: Moment
    question: str
    text: str

    def __str__(self) -> str:
        place = f"seed {self.session.seed}, step {self.moment.step}, '{self.question}'"
        return f"{self.key} ({place}): {self.text}"

    def script(self) -> str:
        header = f"# At the end, ask: {self.question}\n# False: {self.text}\n"
        return header + self.session.script(self.moment)


@dataclass
class Report:
    sessions: int = 0
    # The number of sessions with a question in each situation.
    situations: Counter[str] = field(default_factory=Counter)
    judged: Counter[str] = field(default_factory=Counter)
    false: Counter[str] = field(default_factory=Counter)
    # For each key, the false statement that comes earliest in its session.
    faults: dict[str, Statement] = field(default_factory=dict)
    unjudged: dict[str, str] = field(default_factory=dict)

    def add(self, statement: Statement, verdict: bool | None) -> None:
        key = statement.key
        if verdict is None:
            if key not in self.unjudged:
                self.unjudged[key] = str(statement)
            return
        self.judged[key] += 1
        if not verdict:
            self.false[key] += 1
            if key not in self.faults or statement.moment.number < self.faults[key].moment.number:
                self.faults[key] = statement

    def summary(self) -> str:
        lines = [
            f"{self.sessions} sessions, {self.judged.total()} statements of "
            f"{len(self.judged)} kinds judged, {self.false.total()} false"
        ]
        lines += [f"  {name}: {self.situations[name]} sessions" for name in SITUATIONS]
        for key, statement in sorted(self.faults.items()):
            lines.append(f"{self.false[key]} of {self.judged[key]} false: {statement}")
        return "\n".join(lines)

    def write(self, folder: Path) -> None:
        """Writes a script for each fault, and an example of each template without a verdict."""
        folder.mkdir(parents=True, exist_ok=True)
        for key, statement in self.faults.items():
            (folder / f"{key}.raft").write_text(statement.script(), encoding="utf-8")
        examples = [f"{text}\n" for key, text in self.unjudged.items() if key not in self.judged]
        (folder / "unjudged.txt").write_text("".join(sorted(examples)), encoding="utf-8")
