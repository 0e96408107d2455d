"""Plays a session that switches to the manual pace and back, and chooses messages in any order."""

from .episodes import RULE_SETS
from .player import Player
from .program import Program
from .session import Session

ROUNDS = 2
ACTIONS_PER_ROUND = 45


def choose_messages(program: Program, seed: int) -> Session:
    session = Session(seed)
    rules = RULE_SETS[seed % len(RULE_SETS)]
    with program.start("run", "--json", "--disk", "-") as process:
        player = Player(process, session)
        nodes = player.dice.choice([3, 3, 4, 5])
        player.do(f"cluster nodes={nodes} seed={seed} rules={rules} ordered=on")
        player.step_to("roleChanged")
        for _ in range(ROUNDS):
            player.do("set pace=manual")
            for _ in range(ACTIONS_PER_ROUND):
                _act(player)
            player.highlight(player.pick(player.now.nodes))
            player.do("set pace=auto")
            # At the usual pace, a receiver may be busy.
            _deliver(player)
            _deliver(player)
            player.settle()
    return session


def _act(player: Player) -> None:
    now = player.now
    down = set(now.nodes) - now.running
    id = player.pick(now.running)
    leaders = {node.id for node in now.leaders} & now.running
    waiting = [message["m"] for message in now.messages]
    choices = [
        (24 if waiting else 0, lambda: _deliver(player)),
        (4 if waiting else 0, lambda: _deliver_twice(player, player.pick(waiting))),
        (1 if waiting else 0, lambda: player.do(f"drop m{player.pick(waiting)}")),
        (3 if leaders else 0, lambda: player.propose(player.pick(leaders), 2)),
        (2 if leaders else 0, lambda: player.do(f"beat n{player.pick(leaders)}")),
        (1, lambda: player.do(f"campaign n{id}")),
        (0 if down else 0.4, lambda: player.do(f"crash n{id}")),
        (2 * len(down), lambda: player.do(f"restart n{player.pick(down)}")),
    ]
    weights, actions = zip(*choices)
    player.dice.choices(actions, weights)[0]()


def _deliver(player: Player) -> None:
    """Prefers the newest messages, which carry a conversation on and make the others late."""
    if waiting := [message["m"] for message in player.now.messages]:
        number = player.pick(waiting[-3:] if player.chance(0.6) else waiting)
        player.do(f"deliver m{number}", may_fail=True)


def _deliver_twice(player: Player, number: int) -> None:
    player.do(f"duplicate m{number}")
    copy = player.now.messages[-1]["m"]
    for each in player.dice.sample([number, copy], 2):
        player.do(f"deliver m{each}", may_fail=True)
