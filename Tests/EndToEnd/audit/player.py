"""The single actions of a user who experiments with a cluster."""

import random
import re
import subprocess
from collections.abc import Iterable

from .cluster import Node, matching
from .session import Recorder, Session

MAX_NODES = 6
# People act just after something visible has happened.
CUES = (
    "roleChanged",
    "voteGranted",
    "voteRefused",
    "appendAccepted",
    "appendRejected",
    "commitAdvanced",
    "conflictTruncated",
    "snapshotChosen",
    "chunkDelivered",
    "snapshotRestored",
    "configurationAdopted",
    "requestArrived",
    "answered",
)


class Player(Recorder):
    def __init__(self, process: subprocess.Popen[str], session: Session) -> None:
        super().__init__(process, session)
        self.dice = random.Random(session.seed)
        self.writes = 0

    def chance(self, probability: float) -> bool:
        return self.dice.random() < probability

    def pick(self, ids: Iterable[int]) -> int:
        return self.dice.choice(sorted(ids))

    def follower_of(self, leader: Node) -> int:
        return self.pick(leader.configuration.voters - {leader.id})

    # Time

    def step_to(self, *kinds: str, stride: int = 4) -> None:
        """Steps until shortly after an event of one of these kinds, or gives up."""
        for turn in range(16):
            self.do(f"step {self.dice.randint(1, stride * (1 + turn // 4))} event")
            if any(matching(self.now.events, kind=kind) for kind in kinds):
                return

    def wait(self) -> None:
        if self.chance(0.4):
            self.step_to(*self.dice.sample(CUES, 6))
        elif self.chance(0.8):
            self.do(f"run {self.dice.choice([3, 10, 60, 300])}ms")

    def settle(self) -> Node | None:
        """Repairs everything, and returns the leader if one emerges soon."""
        self.repair()
        for span in (80, 300, 300):
            self.do(f"run {span}ms")
            leader = self.now.leader
            if leader and leader.is_voter and len(leader.configuration.voters) > 1:
                return leader
        return None

    # Clients

    def next_write(self) -> str:
        """Every write is unique, so that its text identifies it."""
        self.writes += 1
        return f"put k{self.writes} {self.writes}"

    def propose(self, id: int, count: int = 1) -> None:
        for _ in range(count):
            self.do(f"propose n{id} {self.next_write()}")

    def send_request(self) -> None:
        key = self.dice.randint(1, self.writes + 2)
        command = f"get k{key}" if self.chance(0.35) else self.next_write()
        self.do(f"client c{self.dice.randint(1, 3)} {command}")

    def read(self, id: int) -> None:
        """A read's name is also the key that it looks up."""
        self.do(f"read n{id} k{self.dice.randint(1, self.writes + 1)}")

    # Membership and snapshots

    def change_members(self, leader: Node, count: int) -> None:
        """Proposes to add, promote, demote or remove some nodes, keeping at least two voters."""
        if leader.configuration.is_joint and self.chance(0.8):
            self.do(f"change n{leader.id} leave")
            return
        ids = self.dice.sample(sorted(self.now.nodes), count)
        if len(self.now.nodes) < MAX_NODES and not self.cuts and self.chance(0.5):
            ids[0] = len(self.now.nodes) + 1
            self.do(f"add n{ids[0]}")
        voters = set(leader.configuration.new)
        changes = []
        for id in ids:
            if id not in voters:
                changes.append(f"{self.dice.choice('vvvl')}{id}")
            elif len(voters) > 2:
                voters.remove(id)
                changes.append(f"{self.dice.choice('rrl')}{id}")
        if len(changes) > 1 and self.chance(0.7):
            changes.append("transition=explicit")
        if changes:
            self.do(f"change n{leader.id} {' '.join(changes)}")

    def compact(self, ids: Iterable[int]) -> None:
        for id in sorted(ids):
            node = self.now.nodes[id]
            if node.applied > node.compacted + 1:
                self.do(f"snapshot n{id}")
                self.do(f"compact n{id} {node.applied}")

    # Anything

    def act(self) -> None:
        """Takes one random action, preferably on a leader or on a node that has just been busy."""
        now = self.now
        if len(now.running) < 2:
            self.repair()
            return
        down = {id for id, node in now.nodes.items() if not node.is_up}
        busy = {event.get("node") for event in now.events} & now.running
        leader = self.pick({node.id for node in now.leaders} & now.running or now.running)
        id = self.dice.choice([leader, self.pick(now.running), self.pick(busy or now.running)])
        other = self.pick(set(now.nodes) - {id})
        messages = [message["m"] for message in now.messages]
        choices = [
            (5 if now.leader else 1, lambda: self.propose(leader, self.dice.choice([1, 1, 2, 5]))),
            (1, lambda: self.propose(id)),
            (3, self.send_request),
            (2, lambda: self.read(id)),
            (3, lambda: self.do(f"crash n{id}")),
            (3 * len(down), lambda: self.do(f"restart n{self.pick(down)}")),
            (1, lambda: self.freeze(id)),
            (2, lambda: self.isolate(id)),
            (2, lambda: self.partition({id, other})),
            (1, lambda: self.cut(id, other)),
            (3 if self.cuts else 0, self.heal),
            (1, self.repair),
            (1 if messages else 0, lambda: self.do(f"drop m{self.pick(messages)}")),
            (2, lambda: self.do(f"campaign n{id}")),
            (1, lambda: self.do(f"transfer n{leader} n{other}")),
            (0.5, lambda: self.do("timers align")),
        ]
        weights, actions = zip(*choices)
        self.dice.choices(actions, weights)[0]()


class ManualPlayer(Player):
    """Plays with manual timeouts, and so has to start the elections too."""

    # A shorter wait is meant to end in the middle of something.
    LEAST_WAIT_MS = 60

    def do(self, command: str, may_fail: bool = False) -> None:
        if command.startswith("cluster"):
            command += " timeouts=manual"
        elif wait := re.fullmatch(r"run (\d+)ms", command):
            if int(wait[1]) >= self.LEAST_WAIT_MS:
                self._replace_missing_leader()
        super().do(command, may_fail)

    def _replace_missing_leader(self) -> None:
        now = self.now
        if not now.running or now.leader and len(now.reachable(now.leader.id)) > len(now.nodes) / 2:
            return
        if self.chance(0.5):
            super().do(f"run {self.dice.choice([40, 200, 320])}ms")
            self.highlight(self.pick(now.running))
        if self.chance(0.1):
            super().do("set timeouts=auto")
            super().do("run 200ms")
            super().do("set timeouts=manual")
        nodes = [self.now.nodes[id] for id in sorted(now.running)]
        best = max(nodes, key=lambda node: (not node.is_leader, node.last.term, node.last.index))
        super().do(f"campaign n{best.id if self.chance(0.8) else self.pick(now.running)}")
