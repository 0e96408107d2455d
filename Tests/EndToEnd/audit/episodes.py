"""Plays a session as a series of episodes, with random actions between them.

An episode starts in a healthy cluster, and steers toward a situation that random actions seldom
reach. It may miss, so `situations` counts what the sessions really reached.
"""

import random

from .cluster import Node, majority_of
from .player import MAX_NODES, Player
from .program import Program
from .session import Session

RULE_SETS = ("default", "paper", "tinykv engine=12", "etcd")
EPISODES_PER_SESSION = 4
ACTIONS_PER_EPISODE = 3


def play(program: Program, seed: int, player_type: type[Player] = Player) -> Session:
    session = Session(seed)
    with program.start("run", "--json", "--disk", "-") as process:
        player = player_type(process, session)
        player.do(_cluster_command(seed, player.dice))
        if player.chance(0.3):
            player.do("timers align")
        player.step_to("voteGranted", "termLost")
        episodes = player.dice.sample(EPISODES, EPISODES_PER_SESSION)
        if player.chance(0.65):
            episodes.insert(0, player.dice.choice([change_membership, change_membership, grow]))
        for episode in episodes:
            if leader := player.settle():
                episode(player, leader)
            for _ in range(ACTIONS_PER_EPISODE):
                player.act()
                player.wait()
        # What happens at the end can refute an earlier "never".
        player.repair()
        player.do("run 700ms")
    return session


def _cluster_command(seed: int, dice: random.Random) -> str:
    rules = RULE_SETS[seed % len(RULE_SETS)]
    with_learners = "nodes=5 voters=n1..n3 learners=n4..n5"
    options = [
        dice.choice(["nodes=3", "nodes=3", "nodes=4", "nodes=5", "nodes=5", with_learners]),
        f"seed={seed} rules={rules} chunk=16B",
        dice.choice(["ordered=on", "ordered=on", "ordered=off"]),
        dice.choice(["", "gc-limit=4"]),
        dice.choice(["", "", "", "", "", "loss=3%"]),
    ]
    if rules in ("default", "etcd"):
        options.append(dice.choice(["", "", "prevote=on", "prevote=on checkquorum=on"]))
    return " ".join(["cluster", *filter(None, options)])


def _depose(player: Player, leader: Node) -> Node | None:
    """Isolates the leader, and writes on both sides. Returns its successor, if there is one."""
    player.isolate(leader.id)
    player.propose(leader.id, player.dice.randint(1, 3))
    player.do("run 380ms")
    successor = player.now.leader
    if successor is None or successor.id == leader.id:
        return None
    player.propose(successor.id, player.dice.randint(1, 4))
    player.do(f"run {player.dice.choice([4, 70, 70, 70])}ms")
    return successor


def _leave_behind(player: Player, leader: Node) -> int:
    """Makes a follower miss entries that the others then compact. Returns that follower."""
    follower = player.follower_of(leader)
    player.do(f"crash n{follower}")
    player.propose(leader.id, 4)
    player.do("run 70ms")
    player.compact(player.now.running)
    player.do(f"restart n{follower}")
    player.step_to("chunkDelivered", stride=12)
    return follower


def crash_the_successor(player: Player, leader: Node) -> None:
    if successor := _depose(player, leader):
        player.do(f"crash n{successor.id}")
        if player.chance(0.5):
            player.heal()
        player.highlight(player.pick(player.now.running))


def compact_the_rival(player: Player, leader: Node) -> None:
    if _depose(player, leader):
        player.compact(player.now.running - {leader.id})
        player.do("run 5ms")
        player.highlight(leader.id)


def repair_a_conflict(player: Player, leader: Node) -> None:
    if successor := _depose(player, leader):
        player.highlight(leader.id)
        if player.chance(0.5):
            player.do(f"campaign n{player.follower_of(successor)}")
            player.do("run 20ms")
        player.heal()
        player.step_to("conflictTruncated", "appendRejected")
        player.highlight(leader.id)


def forget_a_commit(player: Player, leader: Node) -> None:
    player.propose(leader.id)
    player.step_to("commitAdvanced", stride=1)
    player.do(f"crash n{leader.id} keep=0")
    follower = player.follower_of(leader)
    player.highlight(follower)
    player.do(f"campaign n{follower}")
    player.do("run 18ms")
    player.read(follower)
    player.highlight(follower)


def slow_down_a_disk(player: Player, leader: Node) -> None:
    id = player.dice.choice([leader.id, player.follower_of(leader)])
    player.do(f"disk n{id} latency=60ms")
    player.propose(leader.id, player.dice.randint(1, 2))
    player.do("run 10ms")
    player.highlight(id)
    if player.chance(0.5):
        player.do(f"crash n{id} keep=0")
        player.highlight(id)
    player.do(f"disk n{id} latency=1ms..2ms")


def interrupt_a_snapshot(player: Player, leader: Node) -> None:
    follower = _leave_behind(player, leader)
    player.highlight(follower)
    victim = player.dice.choice([follower, follower, leader.id])
    interruptions = [player.freeze, player.isolate, lambda id: player.do(f"crash n{id}")]
    player.dice.choice(interruptions)(victim)
    player.do(f"run {player.dice.choice([5, 70, 200])}ms")
    player.highlight(follower)


def overlap_snapshots(player: Player, leader: Node) -> None:
    follower = _leave_behind(player, leader)
    if others := leader.configuration.voters - {leader.id, follower}:
        successor = player.pick(others)
        player.isolate(leader.id)
        player.do(f"campaign n{successor}")
        player.do("run 25ms")
        player.step_to("chunkDelivered", stride=8)
        player.highlight(follower)


def starve_heartbeats(player: Player, leader: Node) -> None:
    """Sends a snapshot over a link that is so slow that its receiver times out."""
    player.propose(leader.id, 8)
    follower = _leave_behind(player, leader)
    link = f"link n{leader.id} -> n{follower}"
    player.do(f"{link} bandwidth=512B ordered=on")
    player.step_to("electionTimedOut", stride=6)
    player.highlight(follower)
    player.do(f"{link} bandwidth=0")


def grow(player: Player, leader: Node) -> None:
    """Adds up to two voters, and then leaves the leader with what used to be a majority."""
    former_majority = majority_of(leader.configuration.voters)
    for id in range(len(player.now.nodes) + 1, MAX_NODES + 1)[:2]:
        player.do(f"add n{id}")
        player.do(f"change n{leader.id} v{id}")
        player.do("run 90ms")
    others = sorted(set(player.now.nodes) - {leader.id})
    player.partition({leader.id, *player.dice.sample(others, former_majority - 1)})
    player.propose(leader.id)
    player.do("run 25ms")
    player.highlight(leader.id)


def change_membership(player: Player, leader: Node) -> None:
    """Changes the configuration, perhaps unknown to one node, and then tests its quorums."""
    if player.chance(0.25):
        player.isolate(player.follower_of(leader))
    player.change_members(leader, player.dice.randint(1, 3))
    if player.chance(0.2):
        player.change_members(leader, 1)
    player.step_to("configurationAdopted", stride=8)
    player.highlight(player.pick(player.now.nodes))
    player.do(f"run {player.dice.choice([5, 120, 120])}ms")
    player.partition({leader.id, player.pick(player.now.nodes), max(player.now.nodes)})
    player.propose(leader.id)
    player.do("run 25ms")
    player.highlight(leader.id)
    candidate = player.follower_of(leader)
    player.do(f"campaign n{candidate}")
    player.do(f"run {player.dice.randint(4, 18)}ms")
    player.highlight(candidate)


def follow_a_request(player: Player, leader: Node) -> None:
    """Watches the stages of a request, and then those of a read."""
    player.send_request()
    player.step_to("requestProposed")
    player.highlight(leader.id)
    for stage in ("persisted", "commitAdvanced"):
        player.step_to(stage, stride=1)
        player.highlight(leader.id)
    player.read(player.pick(player.now.running))
    player.step_to("readAnswered")
    player.highlight(leader.id)


def duplicate_a_request(player: Player, leader: Node) -> None:
    """Crashes the leader between replicating a request and answering it."""
    player.send_request()
    player.step_to("requestProposed")
    player.do("run 5ms")
    player.do(f"crash n{leader.id}")
    player.do("run 700ms")
    player.highlight(player.follower_of(leader))


def strand_requests(player: Player, leader: Node) -> None:
    """Leaves reads and writes waiting at a leader that has lost most of its followers."""
    companion = player.pick(player.now.nodes)
    player.partition({leader.id, companion})
    player.send_request()
    player.read(player.dice.choice([leader.id, companion]))
    for span in (15, 350):
        player.do(f"run {span}ms")
        player.highlight(leader.id)


def contest_an_election(player: Player, leader: Node) -> None:
    player.do(f"crash n{leader.id}")
    player.do("run 10ms")
    voters = sorted(leader.configuration.voters - {leader.id})
    for id in player.dice.sample(voters, min(len(voters), player.dice.randint(2, 3))):
        player.do(f"campaign n{id}")
    player.do("run 3ms")
    if player.now.messages:
        player.do(f"drop m{player.dice.choice(player.now.messages)['m']}")
    for span in (5, 20):
        player.do(f"run {span}ms")
        player.highlight(player.pick(voters))


def return_with_a_higher_term(player: Player, leader: Node) -> None:
    follower = player.follower_of(leader)
    player.isolate(follower)
    player.propose(leader.id, player.dice.randint(0, 1))
    player.do("run 600ms")
    player.heal()
    player.highlight(player.follower_of(leader))


EPISODES = (
    crash_the_successor,
    compact_the_rival,
    repair_a_conflict,
    forget_a_commit,
    slow_down_a_disk,
    interrupt_a_snapshot,
    overlap_snapshots,
    starve_heartbeats,
    change_membership,
    follow_a_request,
    duplicate_a_request,
    strand_requests,
    contest_an_election,
    return_with_a_higher_term,
)
