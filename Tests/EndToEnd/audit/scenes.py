"""Plays fixed sessions for the sentences that random ones seldom or never produce.

A scene may inject a bug or overwrite a key, which most predicates don't allow for, so it names the
templates to judge.
"""

from collections.abc import Iterator

from .player import Player
from .program import Program
from .session import Session

# At this width, the Disk view has running text in place of its boxes.
FOLDED = "60x24"


def play_scenes(program: Program) -> Iterator[Session]:
    for scene, keys in SCENES.items():
        session = Session(seed=1, is_closeup=True, only_keys=keys)
        with program.start("run", "--json", "--disk", "-") as process:
            scene(Player(process, session))
        yield session


def _do(player: Player, *commands: str) -> None:
    for command in commands:
        player.do(command)


def _elect(player: Player, rules: str = "default") -> None:
    _do(player, f"cluster nodes=3 seed=1 rules={rules} ordered=on", "campaign n1", "run 40ms")


def _watch(player: Player, id: int, steps: int) -> None:
    """A step fails if an injected bug violates an invariant."""
    for _ in range(steps):
        player.glance(id)
        player.do("step 1 event", may_fail=True)


def align_the_timers(player: Player) -> None:
    _do(player, "cluster nodes=3 seed=1", "timers align", "run 120ms")
    player.glance(1)
    player.do("run 300ms")


def overwrite_a_key(player: Player) -> None:
    _elect(player, "paper")
    _do(player, "propose n1 put k1 1", "run 40ms", "snapshot n1")
    for key in ("k1", "k2"):
        _do(player, f"propose n1 put {key} 2", "run 40ms")
        player.draw(FOLDED, "disk", id=1)


def crash_with_many_batches(player: Player) -> None:
    _elect(player)
    player.propose(1, 25)
    for command in ("run until n1.commit == 26", "crash n1 keep=10 torn"):
        player.do(command)
        player.glance(1)
        for size in (FOLDED, "60x16", "80x24"):
            player.draw(size, "disk", id=1)


def omit_the_commit_index(player: Player) -> None:
    _do(player, "cluster nodes=3 seed=1", "break commit-not-persisted", "campaign n1")
    _watch(player, 1, 40)


def leave_a_stale_suffix(player: Player) -> None:
    _elect(player)
    player.do("break stale-tail-left")
    player.isolate(1)
    player.propose(1, 3)
    _do(player, "campaign n2", "run 40ms")
    player.heal()
    player.do("run 100ms", may_fail=True)
    player.glance(1)


def send_before_the_write(player: Player) -> None:
    _elect(player)
    player.do("break acknowledge-before-sync")
    player.propose(1)
    _watch(player, 2, 15)


def compact_one_entry(player: Player) -> None:
    _elect(player)
    _do(player, "propose n1 put k1 1", "run 40ms", "compact n1 1")
    _watch(player, 1, 4)


SCENES = {
    compact_one_entry: {"store.entryDeleted"},
    align_the_timers: {"why.nobodyLeadsTimersTie"},
    overwrite_a_key: {"disk.inMemory", "grid.keys", "disk.differs"},
    crash_with_many_batches: {"disk.inMemory", "disk.batches", "disk.moreBatches"},
    omit_the_commit_index: {"disk.noChange"},
    leave_a_stale_suffix: {"disk.orphans"},
    send_before_the_write: {"loop.status.tooEarly"},
}
