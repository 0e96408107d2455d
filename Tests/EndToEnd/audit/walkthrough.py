"""Plays a short session in which the user watches a write, a compaction and a snapshot.

Their stages are too brief for `episodes` to look at. The seed chooses what goes wrong.
"""

from .cluster import matching
from .episodes import RULE_SETS
from .player import Player
from .program import Program
from .session import Session

LEADER, BYSTANDER, RECEIVER = 1, 2, 3
MAX_STEPS = 150
MAX_GENERATIONS = 10
WRITE_STAGES = {"persisted", "sending", "commitAdvanced", "answered"}
# These stages have labels that only a frame shows.
DRAWN_STAGES = {
    "truncated",
    "generationStarted",
    "snapshotGenerated",
    "transferStarted",
    "installed",
    "takeoverStarted",
    "snapshotApplied",
}
STAGES = DRAWN_STAGES | {
    "answered",
    "compactionProposed",
    "commitAdvanced",
    "compacted",
    "logDeleted",
    "generationFailed",
    "snapshotChosen",
    "transferFailed",
    "snapshotReceived",
    "snapshotIgnored",
}


def walk_through(program: Program, seed: int) -> Session:
    session = Session(seed, is_walkthrough=True)
    rules = RULE_SETS[seed % len(RULE_SETS)]
    with program.start("run", "--json", "--disk", "-") as process:
        player = Player(process, session)
        player.do(f"cluster nodes=3 seed={seed} rules={rules} ordered=on chunk=4B gc-limit=5")
        player.do(f"campaign n{LEADER}")
        player.do("run 40ms")
        _watch_requests(player)
        player.do(f"crash n{RECEIVER}")
        player.propose(LEADER, 5)
        if rules != "paper" and player.chance(0.3):
            _delay_the_compaction(player)
        _watch(player, LEADER, "logDeleted")
        player.do("run 60ms")
        player.do(f"restart n{RECEIVER}")
        MISHAPS[seed % len(MISHAPS)](player)
        player.repair()
        _watch(player, RECEIVER, "snapshotApplied")
        _look_after(player, 20)
        if player.chance(0.3):
            _ask_a_crashed_node(player)
    return session


def _watch(player: Player, id: int, *ends: str, stages: set[str] = STAGES) -> None:
    """Steps until an event of one of the kinds in `ends`, and looks at a node after each stage."""
    for _ in range(MAX_STEPS):
        player.do("step 1 event")
        kinds = {event["kind"] for event in player.now.events}
        if kinds & stages:
            player.glance(id)
        if kinds & DRAWN_STAGES:
            player.highlight(id)
        if "transferStarted" in kinds and _is_second_transfer(player):
            player.draw()
        if kinds.intersection(ends):
            return


def _is_second_transfer(player: Player) -> bool:
    return len(matching(player.session.events, kind="transferStarted")) == 2


def _look_after(player: Player, *spans_ms: int) -> None:
    for span in spans_ms:
        player.do(f"run {span}ms")
        player.glance(RECEIVER)


def _watch_requests(player: Player) -> None:
    player.glance(LEADER)
    player.propose(LEADER)
    player.glance(LEADER)
    _watch(player, LEADER, "answered", stages=WRITE_STAGES)
    _look_after(player, 15)
    player.dice.choice([player.propose, player.read])(RECEIVER)
    player.glance(RECEIVER)
    _look_after(player, 30)


def _delay_the_compaction(player: Player) -> None:
    player.do("run 30ms")
    player.freeze(BYSTANDER)
    _watch(player, LEADER, "compactionProposed")
    _look_after(player, 5, 110)
    player.thaw(BYSTANDER)


def _ask_a_crashed_node(player: Player) -> None:
    player.do(f"crash n{LEADER}")
    player.do("run 110ms")
    player.do("client c1 get k1")
    player.glance(LEADER)
    _watch(player, LEADER, "answered")


def _receive_some_chunks(player: Player) -> None:
    for _ in range(2):
        _watch(player, RECEIVER, "chunkDelivered")
    player.glance(RECEIVER)


def crash_the_sender(player: Player) -> None:
    _receive_some_chunks(player)
    player.propose(LEADER)
    player.do(f"crash n{LEADER}")
    player.glance(LEADER)
    _look_after(player, 10)
    player.do(f"campaign n{BYSTANDER}")


def crash_the_receiver(player: Player) -> None:
    _receive_some_chunks(player)
    player.do(f"crash n{RECEIVER}")
    _look_after(player, 1, 15)
    player.repair()
    _look_after(player, 1)


def crash_while_installing(player: Player) -> None:
    _watch(player, RECEIVER, "snapshotRestored")
    player.do(f"crash n{RECEIVER} keep={player.dice.randint(0, 1)}")
    _look_after(player, 1)


def crash_before_receiving_and_loading(player: Player) -> None:
    for stage in ("transferStarted", "installed"):
        player.repair()
        _watch(player, RECEIVER, stage)
        player.do(f"crash n{RECEIVER}")
        _look_after(player, 1)


def freeze_both_ends(player: Player) -> None:
    for id in (LEADER, RECEIVER):
        player.repair()
        _receive_some_chunks(player)
        player.freeze(id)
        _look_after(player, 1, 15)


def cut_the_link(player: Player) -> None:
    _receive_some_chunks(player)
    player.cut(*player.dice.sample([LEADER, RECEIVER], 2))
    _look_after(player, 1, 15)
    _watch(player, RECEIVER, "transferFailed")


def fill_both_disks(player: Player) -> None:
    player.fill_disk(LEADER)
    for _ in range(MAX_GENERATIONS):
        _watch(player, RECEIVER, "generationFailed", "transferStarted")
        if not matching(player.now.events, kind="generationFailed", givenUp=False):
            break
    player.free_disk(LEADER)
    player.glance(LEADER)
    _receive_some_chunks(player)
    player.fill_disk(RECEIVER)
    _look_after(player, 1, 30)
    player.free_disk(RECEIVER)


def hold_the_chunks(player: Player) -> None:
    _watch(player, RECEIVER, "transferStarted")
    chunks = player.now.in_flight(type="MsgSnap")
    for action in ("hold", "drop"):
        for chunk in chunks:
            player.do(f"{action} m{chunk['m']}")
        _look_after(player, 1)


def depose_the_sender(player: Player) -> None:
    _watch(player, RECEIVER, "transferStarted")
    player.do(f"transfer n{LEADER} n{BYSTANDER}")
    _look_after(player, 15, 10, 10)


def send_it_twice(player: Player) -> None:
    _watch(player, RECEIVER, "snapshotApplied")
    player.do("run 20ms")
    player.do(f"snapshot n{LEADER} to n{RECEIVER}")
    _look_after(player, 1, 10)


def keep_both_ends_busy(player: Player) -> None:
    """Slow disks and more writes pull apart the stages that usually share a step."""
    for id in (LEADER, RECEIVER):
        player.do(f"disk n{id} latency=40ms")
    player.propose(LEADER)
    _receive_some_chunks(player)
    player.do(f"campaign n{RECEIVER}")
    _watch(player, RECEIVER, "snapshotReceived")


# Their number is odd, so that each one meets every rule set.
MISHAPS = (
    crash_the_sender,
    crash_the_receiver,
    crash_while_installing,
    crash_before_receiving_and_loading,
    freeze_both_ends,
    cut_the_link,
    fill_both_disks,
    hold_the_chunks,
    depose_the_sender,
    send_it_twice,
    keep_both_ends_busy,
)
