"""Plays a session in which clients write all the time, for the sentences of playback."""

from .episodes import RULE_SETS
from .player import Player
from .program import Program
from .session import Session

FAULTS_PER_SESSION = 3


def play_with_traffic(program: Program, seed: int) -> Session:
    session = Session(seed, has_traffic=True)
    rules = RULE_SETS[seed % len(RULE_SETS)]
    with program.start("run", "--json", "--disk", "-") as process:
        player = Player(process, session)
        player.do(f"cluster nodes=5 seed={seed} rules={rules} ordered=on gc-limit=10 chunk=1KiB")
        player.do("workload clients=3")
        for _ in range(FAULTS_PER_SESSION):
            if leader := player.settle():
                id = player.dice.choice([leader.id, player.follower_of(leader)])
                if player.chance(0.5):
                    player.isolate(id)
                else:
                    player.do(f"crash n{id}")
            player.do(f"run {player.dice.choice([100, 400])}ms")
        player.settle()
    return session
