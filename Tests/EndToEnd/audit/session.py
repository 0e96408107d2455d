"""Records a session: its commands, and the true state after each of them."""

import json
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass, field

from .cluster import Link, Moment, Node, Record

HEADER = "raftarium 1"
# At this size, three nodes have one line of text each, with labels such as "1–6 compacted".
ONE_LINE_ROWS = "100x16"
# A node may refuse these commands. Any other error is a mistake of the player.
REFUSABLE = ("propose", "change", "read", "transfer", "client", "compact", "snapshot", "campaign")


@dataclass
class Session:
    seed: int
    is_walkthrough: bool = False
    is_closeup: bool = False
    # Whether a closeup or a scene also has its playback judged, as other sessions do.
    is_played: bool = False
    # Whether a workload runs. Only the playback of such a session is judged.
    has_traffic: bool = False
    moments: list[Moment] = field(default_factory=list)
    # The moments that deserve every question, each with the node to ask about.
    highlights: dict[int, int] = field(default_factory=dict)
    # A walkthrough asks only about stages, at these moments. Its highlights are for frames.
    glances: dict[int, int] = field(default_factory=dict)
    # The moments of a scene whose whole table is judged.
    pictures: list[int] = field(default_factory=list)
    # The frames for `small_frames`: a moment, a size, the view to zoom in on, and its node or 0.
    frames: list[tuple[int, str, str | None, int]] = field(default_factory=list)
    # The templates that a scene is for. Other sessions have all of theirs judged.
    only_keys: set[str] | None = None
    # What a closeup or a scene types after its last glance.
    last_question: str = "snapshots"

    def covers(self, key: str) -> bool:
        return self.only_keys is None or key in self.only_keys

    @property
    def events(self) -> list[Record]:
        return [event for moment in self.moments for event in moment.events]

    def commands(self, first: int, last: int) -> list[tuple[Moment, str]]:
        """The commands from one moment through another, each with the moment that it leads to.

        Consecutive steps are merged.
        """
        commands: list[tuple[Moment, str]] = []
        for moment in self.moments[first : last + 1]:
            command = moment.command
            if commands and commands[-1][1].startswith("step") and command.startswith("step"):
                _, previous = commands.pop()
                command = f"step {int(previous.split()[1]) + int(command.split()[1])} event"
            commands.append((moment, command))
        return commands

    def script(self, moment: Moment, *more: str) -> str:
        """A script that leads to a moment, and then runs more commands."""
        lines = [command for _, command in self.commands(0, moment.number)]
        return "\n".join([HEADER, *lines, *more, ""])


class Recorder:
    """Sends commands to `run --json --disk`, and tracks the faults that its reports omit."""

    def __init__(self, process: subprocess.Popen[str], session: Session) -> None:
        self.process = process
        self.session = session
        self.cuts: set[Link] = set()
        self.frozen: set[int] = set()
        self.full_disks: set[int] = set()
        process.stdin.write(HEADER + "\n")

    @property
    def now(self) -> Moment:
        return self.session.moments[-1]

    def do(self, command: str, may_fail: bool = False) -> None:
        report = self._send(command)
        if "error" in report and not (may_fail or command.startswith(REFUSABLE)):
            raise RuntimeError(f"seed {self.session.seed}, '{command}': {report['error']}")
        number = len(self.session.moments)
        moment = Moment(
            number=number,
            command=command,
            step=report["step"],
            time_ms=report["time_ms"],
            nodes={node["id"]: Node.from_report(node) for node in report["nodes"]},
            messages=report["messages"],
            events=[event | {"moment": number} for event in report["events"]],
            cuts=frozenset(self.cuts),
            frozen=frozenset(self.frozen),
            full_disks=frozenset(self.full_disks),
        )
        self.session.moments.append(moment)

    def highlight(self, id: int) -> None:
        self.session.highlights[self.now.number] = id

    def glance(self, id: int) -> None:
        self.session.glances[self.now.number] = id

    def picture(self) -> None:
        self.session.pictures.append(self.now.number)

    def draw(self, size: str = "80x24", view: str | None = None, id: int = 0) -> None:
        self.session.frames.append((self.now.number, size, view, id))

    def cut(self, sender: int, receiver: int) -> None:
        self.cuts.add((sender, receiver))
        self.do(f"cut n{sender} -> n{receiver}")

    def isolate(self, id: int) -> None:
        self.cuts |= _links({id}, set(self.now.nodes) - {id})
        self.do(f"isolate n{id}")

    def partition(self, side: set[int]) -> None:
        if rest := set(self.now.nodes) - side:
            self.cuts = _links(side, rest)
            self.do(f"partition {_names(side)} | {_names(rest)}")

    def heal(self) -> None:
        if self.cuts:
            self.cuts = set()
            self.do("heal")

    def freeze(self, id: int) -> None:
        self.frozen.add(id)
        self.do(f"freeze n{id}")

    def thaw(self, id: int) -> None:
        self.frozen.remove(id)
        self.do(f"thaw n{id}")

    def fill_disk(self, id: int) -> None:
        self.full_disks.add(id)
        self.do(f"disk n{id} full")

    def free_disk(self, id: int) -> None:
        self.full_disks.remove(id)
        self.do(f"disk n{id} ok")

    def repair(self) -> None:
        """Ends every cut, crash and freeze."""
        self.heal()
        for id, node in self.now.nodes.items():
            if not node.is_up:
                self.do(f"restart n{id}")
            elif id in self.frozen:
                self.thaw(id)

    def _send(self, command: str) -> Record:
        self.process.stdin.write(command + "\n")
        for line in self.process.stdout:
            report = json.loads(line)
            if report["command"] != HEADER:
                return report
        raise RuntimeError(f"seed {self.session.seed}: the program ended at '{command}'")


def _links(side: set[int], rest: set[int]) -> set[Link]:
    outgoing = {(one, other) for one in side for other in rest}
    return outgoing | {(other, one) for one, other in outgoing}


def _names(ids: Iterable[int]) -> str:
    return " ".join(f"n{id}" for id in sorted(ids))
