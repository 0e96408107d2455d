"""Replays a session in linear mode, and splits the answers into lines and sentences."""

import re
from collections.abc import Iterator

from .catalog import Catalog
from .program import Program
from .questions import RETURN, plan
from .sentence import Answer, Line
from .session import Session

EVENT_LINE = re.compile(r"(?:Next: )?Step (\d+), ")


def ask(program: Program, catalog: Catalog, session: Session) -> Iterator[Answer]:
    questions = plan(session)
    start = program.write("start.raft", session.script(session.moments[0]))
    language = program.write("tagged.toml", catalog.tagged())
    typed = "".join(f"{question.text}\n" for question in questions)
    output = program.output("--linear", start, "--language", language, input=typed)
    _greeting, *exchanges = output.split("\n> ")
    for question, exchange in zip(questions, exchanges, strict=True):
        if question.text in RETURN:
            continue
        answer = Answer(question.moment, question.text)
        step = None
        _echo, *tagged_lines = exchange.splitlines()
        for tagged in tagged_lines:
            text, sentences = catalog.parse(tagged)
            if match := EVENT_LINE.match(text):
                step = int(match[1])
            answer.add(Line(text, sentences, step))
        yield answer
