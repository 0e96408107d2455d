"""Plays a short session in which the user keeps the Ready loop and Disk views open.

It is the only kind of session with asynchronous writes.
"""

from .episodes import RULE_SETS
from .player import Player
from .program import Program
from .session import ONE_LINE_ROWS, Session
from .walkthrough import LEADER, MAX_STEPS, RECEIVER

NEWCOMER = 4
SETTINGS = ("chunk=16B", "async=on", "writes=2")
LOOP_STAGES = {"roleChanged", "voteGranted", "appendAccepted", "persisted", "commitAdvanced"}
WORKER_STAGES = {
    "truncated",
    "compacted",
    "generationStarted",
    "generationFailed",
    "snapshotReceived",
    "snapshotRestored",
    "takeoverStarted",
}


def look_closely(program: Program, seed: int) -> Session:
    session = Session(seed, is_closeup=True)
    rules, setting = RULE_SETS[seed % len(RULE_SETS)], SETTINGS[seed % len(SETTINGS)]
    with program.start("run", "--json", "--disk", "-") as process:
        player = Player(process, session)
        player.do(f"cluster nodes=3 seed={seed} rules={rules} ordered=on gc-limit=5 {setting}")
        player.do(f"campaign n{LEADER}")
        player.glance(LEADER)
        _watch(player, LOOP_STAGES, "commitAdvanced", "heartbeatDue")
        player.draw(view="snapshots")
        player.do("run 30ms")
        player.do(f"crash n{RECEIVER}")
        _obstruct_a_write(player)
        player.propose(LEADER, 5)
        player.glance(LEADER)
        _watch(player, set(), "commitAdvanced")
        _watch(player, {"persisted", "sending"}, "applied")
        _watch(player, WORKER_STAGES, "truncated", "compacted")
        player.draw(ONE_LINE_ROWS)
        player.do("run 60ms")
        player.draw("160x24", id=LEADER)
        player.draw(view="snapshots")
        player.do(f"restart n{RECEIVER}")
        _watch(player, WORKER_STAGES, "snapshotApplied")
        _send_an_old_snapshot_to_a_new_node(player)
    return session


def _watch(player: Player, stages: set[str], *ends: str) -> None:
    """Steps until an event of a kind in `ends`, and looks at each node that reaches a stage."""
    for _ in range(MAX_STEPS):
        player.do("step 1 event")
        for event in player.now.events:
            if event["kind"] in stages:
                player.glance(event["node"])
        if any(event["kind"] in ends for event in player.now.events):
            return


def _obstruct_a_write(player: Player) -> None:
    player.fill_disk(LEADER)
    player.propose(LEADER)
    player.do("run 5ms")
    player.glance(LEADER)
    player.free_disk(LEADER)
    player.freeze(LEADER)
    player.glance(LEADER)
    player.thaw(LEADER)


def _send_an_old_snapshot_to_a_new_node(player: Player) -> None:
    player.do(f"add n{NEWCOMER}")
    player.do(f"change n{LEADER} v{NEWCOMER}")
    _watch(player, set(), "configurationAdopted")
    player.do(f"snapshot n{LEADER} to n{NEWCOMER}")
    _watch(player, set(), "snapshotIgnored", "snapshotRestored")
    player.draw("160x60")
    player.glance(NEWCOMER)
