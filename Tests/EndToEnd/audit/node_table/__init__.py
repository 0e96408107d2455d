"""Reads the table of nodes in a frame without colors, as `export --frame` writes it.

This is the only place that knows the table's layout. It reads English, Unicode and default names.
A row has four parts, from left to right: wire, card, log, and ballots or notes.
"""

from .logs import Cell, State
from .table import NodeRow, NodeTable, Side, UnreadableTable, read_table
from .text import phrases
from .votes import Campaign
from .wires import Heading, Pill

__all__ = [
    "Campaign",
    "Cell",
    "Heading",
    "NodeRow",
    "NodeTable",
    "Pill",
    "Side",
    "State",
    "UnreadableTable",
    "phrases",
    "read_table",
]
