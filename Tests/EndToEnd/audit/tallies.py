"""Finds the templates in the tallies and the partition bands of a picture.

Each sentence gets a line that says what it is about, as the lines of linear mode do.
"""

import re
from collections.abc import Iterator

from .catalog import Catalog
from .cluster import Moment
from .labels import LabelReader
from .node_table import Campaign, NodeRow, Phrase, Side, phrases
from .sentence import Sentence

BOXES = re.compile(r"[■□]+(?:\+[■□]+)?")
# What is counted, how far that is, and what it amounts to.
TALLY = re.compile(
    rf"(?:(?P<boxes>{BOXES.pattern}) )?(?P<entry>(?:entry |#)\d+: )?"
    r"(?P<share>old .*? new \d+(?: of |/)\d+|\d+(?: of |/)\d+(?:\+\d+/\d+)?)(?: (?:pre-)?votes)?"
    r"(?:, (?P<verdict>.*))?"
)


class TallyReader:
    def __init__(self, catalog: Catalog) -> None:
        def reader(keys: str) -> LabelReader:
            return LabelReader(catalog, re.compile(keys))

        self.shares = reader(r"tally\.(share|joint)")
        self.verdicts = reader(
            r"tally\.(needs|needsBoth|majority|won|passed|ended|cannotWin|committed)"
        )
        self.notes = reader(
            r"tally\.(committedUpTo|unaware|olderTerm|olderTermUnproven)|wire\.(holds|counted)"
        )
        self.headings = reader(r"card\.forgottenCommit")
        self.sides = reader(r"band\.(majority|noMajority|tooFewRunning|oldOnly|newOnly)")

    def read_tally(self, text: str, id: int, moment: Moment, about: str) -> list[Sentence | None]:
        """The share and the verdict of a whole tally, with None for a part that has no template."""
        tally = TALLY.fullmatch(text)
        if tally is None:
            return [None]
        before = about + text[: tally.start("share")]
        sentences = [self.shares.read(tally["share"], id, moment, before)]
        if verdict := tally["verdict"]:
            before = about + text[: tally.start("verdict")]
            sentences.append(self.verdicts.read(verdict, id, moment, before))
            if needs := verdict.partition(": it ")[2]:
                sentences.append(self.verdicts.read(needs, id, moment, before))
        return sentences

    def tallies(self, row: NodeRow, moment: Moment) -> Iterator[Phrase]:
        """The tallies beside a node's log, each in one piece. A verdict may stand below its share."""
        shares = [phrase for phrase in row.phrases if TALLY.fullmatch(phrase.text)]
        verdicts = [each for each in row.phrases if self.verdicts.read(each.text, row.id, moment)]
        for share in sorted(shares, key=lambda phrase: -phrase.column):
            verdict = next((each for each in verdicts if each.column >= share.column), None)
            if verdict and not TALLY.fullmatch(share.text)["verdict"]:
                verdicts.remove(verdict)
                yield Phrase(f"{share.text}, {verdict.text}", share.column)
            else:
                yield share

    def read_note(self, text: str, id: int, moment: Moment) -> Sentence | None:
        return self.notes.read(text.removeprefix("■ "), id, moment)

    def read_heading(self, side: Side, moment: Moment) -> Iterator[Sentence]:
        for phrase in phrases(side.title):
            if sentence := self.headings.read(phrase.text, side.rows[0].id, moment):
                yield sentence

    def read_side(self, text: str, side: Side, moment: Moment) -> Sentence | None:
        nodes = " ".join(row.name for row in side.rows)
        return self.sides.read(text, side.rows[0].id, moment, f"{nodes}: ")


def campaign_above(tally: Phrase, side: Side) -> Campaign | None:
    """A tally is at the left end of its campaign's columns, and the title is further right."""
    return next((campaign for campaign in side.campaigns if campaign.end > tally.column), None)


def campaign_heading(id: int, term: int, is_pre_vote: bool) -> str:
    """The start of a campaign's line in linear mode."""
    return f"Campaign: term {term}, {'would ' if is_pre_vote else ''}vote for n{id}? "


def boxes_and_numbers(text: str) -> tuple[list[int], list[int]] | None:
    """What a tally's boxes count, and what its numbers say; None if it has no boxes."""
    tally = TALLY.fullmatch(text)
    if not (tally and tally["boxes"]):
        return None
    boxes = [size for half in tally["boxes"].split("+") for size in (half.count("■"), len(half))]
    return boxes, [int(digits) for digits in re.findall(r"\d+", tally["share"])]
