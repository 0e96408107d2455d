"""Steps through a session with `step`, and judges that no stop tells old news as new.

A headline that announces an event may appear at no more stops than there are such events.
"""

from collections import Counter
from collections.abc import Callable, Iterator

from .catalog import Catalog
from .cluster import Record
from .program import Program
from .report import Statement
from .sentence import Sentence
from .session import Session
from .truth import Truth

KEY = "told-once"
STOPS = 60


def _pre_votes(s: Sentence, truth: Truth) -> list[Record]:
    return truth.past("roleChanged", node=s["node"], to="precandidate", term=s["term"] - 1)


def _commits(s: Sentence, truth: Truth) -> list[Record]:
    commits = truth.past("commitAdvanced", node=s["node"])
    return [commit for commit in commits if commit["to"] == s.indexes("entries")[-1]]


# For each announcement, the events that it can be about.
ANNOUNCEMENTS: dict[str, Callable[[Sentence, Truth], list[Record]]] = {
    "headline.news.campaigns": lambda s, truth: truth.past(
        "roleChanged", node=s["node"], to="candidate", term=s["term"]
    ),
    "headline.news.asksFirst": _pre_votes,
    "headline.asksAgain": _pre_votes,
    "headline.grantsVote": lambda s, truth: truth.past(
        "voteGranted", node=s["voter"], candidate=s["node"], term=s["term"]
    ),
    "headline.countsVote": lambda s, truth: truth.past(
        "voteCounted", node=s["node"], voter=s["voter"], term=s["term"]
    ),
    "headline.news.termLost": lambda s, truth: truth.past("termLost", term=s["term"]),
    "headline.news.commits": _commits,
    "headline.news.crashed": lambda s, truth: truth.past("crashed", node=s["node"]),
    "headline.news.restarted": lambda s, truth: truth.past(
        "restarted", node=s["node"], term=s["term"]
    ),
}


def judge(
    program: Program, catalog: Catalog, session: Session, truths: list[Truth]
) -> Iterator[tuple[Statement, bool | None]]:
    truth = truths[-1]
    told: Counter[str] = Counter()
    for stop, sentence in _announcements(program, catalog, session.script(truth.now), truth):
        told[sentence.text] += 1
        events = ANNOUNCEMENTS[sentence.key](sentence, truth)
        statement = Statement(KEY, session, truth.now, f"stop {stop}", sentence.text)
        yield statement, told[sentence.text] <= len(events)


def _announcements(
    program: Program, catalog: Catalog, script: str, truth: Truth
) -> Iterator[tuple[int, Sentence]]:
    """The announcements in the headline at each stop, as far as the session goes."""
    path = program.write("stops.raft", script)
    language = program.write("tagged.toml", catalog.tagged())
    typed = "start\n" + "step\nsay\nnodes\n" * STOPS
    output = program.output("--linear", path, "--language", language, input=typed)
    _greeting, _start, *exchanges = output.split("\n> ")
    previous = None
    for stop, (position, nodes) in enumerate(zip(exchanges[1::3], exchanges[2::3], strict=True)):
        place, _ = catalog.parse(position.splitlines()[1])
        if int(place.removeprefix("Now: Step ").split()[0].rstrip(",")) >= truth.now.step:
            return
        # An idle cluster has no further stop.
        if place == previous:
            continue
        previous = place
        _, sentences = catalog.parse(nodes.splitlines()[1])
        yield from ((stop + 1, each) for each in sentences if each.key in ANNOUNCEMENTS)
