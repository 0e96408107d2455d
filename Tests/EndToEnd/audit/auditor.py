"""Audits the fixed scenes, and the sessions of some seeds."""

import tempfile
from collections.abc import Iterable, Iterator
from pathlib import Path

from . import commentary, pictures, repetition, small_frames
from .by_hand import choose_messages
from .catalog import Catalog
from .closeup import look_closely
from .episodes import play
from .history import History
from .player import ManualPlayer
from .predicates import judge
from .program import Program
from .report import Report, Statement
from .scenes import play_scenes
from .session import Session
from .situations import SITUATIONS
from .traffic import play_with_traffic
from .transcript import ask
from .truth import Truth
from .walkthrough import walk_through

# It shares no factor with the numbers of rule sets and settings, so that every pair of them meets.
SEEDS_PER_CLOSEUP = 5
# These share none with the number of rule sets.
SEEDS_PER_MANUAL_SESSION = 3
SEEDS_PER_TRAFFIC_SESSION = 7


def audit(executable: Path, seeds: Iterable[int]) -> Report:
    report = Report()
    with tempfile.TemporaryDirectory() as folder:
        program = Program(executable, Path(folder))
        catalog = Catalog(program.output("--print-language"))
        for session in play_scenes(program):
            audit_session(program, catalog, session, report)
        for seed in seeds:
            try:
                for session in _sessions(program, seed):
                    audit_session(program, catalog, session, report)
            except Exception as error:
                error.add_note(f"in a session of seed {seed}")
                raise
    return report


def _sessions(program: Program, seed: int) -> Iterator[Session]:
    yield play(program, seed)
    yield walk_through(program, seed)
    yield choose_messages(program, seed)
    if seed % SEEDS_PER_CLOSEUP == 0:
        yield look_closely(program, seed)
    if seed % SEEDS_PER_MANUAL_SESSION == 0:
        yield play(program, seed, ManualPlayer)
    if seed % SEEDS_PER_TRAFFIC_SESSION == 0:
        yield play_with_traffic(program, seed)


def audit_session(program: Program, catalog: Catalog, session: Session, report: Report) -> None:
    history = History(program, session)
    truths = [Truth(history, moment) for moment in session.moments]
    if session.has_traffic:
        for statement, verdict in commentary.judge(program, catalog, session, truths):
            report.add(statement, verdict)
        report.sessions += 1
        return
    answers = list(ask(program, catalog, session))
    for answer in answers:
        for sentence in answer.sentences:
            if not session.covers(sentence.key):
                continue
            text = sentence.line.text
            statement = Statement(sentence.key, session, answer.moment, answer.question, text)
            report.add(statement, judge(sentence, truths[answer.moment.number]))
    examiners = [pictures, small_frames]
    if not session.is_closeup or session.is_played:
        examiners.append(commentary)
    if session.only_keys is None and not session.is_closeup:
        examiners.append(repetition)
    for examiner in examiners:
        for statement, verdict in examiner.judge(program, catalog, session, truths):
            report.add(statement, verdict)

    # A situation counts only if the user asked all the questions in it.
    examined = [truths[answer.moment.number] for answer in answers if answer.question == "log"]
    report.sessions += 1
    for name, recognize in SITUATIONS.items():
        report.situations[name] += any(map(recognize, examined))
