"""Corruption: bits flip in a fraction of a link's messages. Authentication detects it."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.forge import is_authenticated
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class CorruptLink(Command, frozen=True, tag="corrupt-link"):
    """Flip bits in a fraction of a link's messages, in parts per million.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    corrupt_ppm: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "link-corruption",
    CorruptLink,
    lambda params: Impairment(corrupt_ppm=params.corrupt_ppm),
    FormField("corrupt_ppm", "ppm", 300_000, 1, 1_000_000),
    model=is_authenticated,
    band="bad",
    effect="drops-messages",
)
