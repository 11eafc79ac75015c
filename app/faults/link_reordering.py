"""Reordering: a fraction of a link's messages are delayed so that later ones overtake them."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class ReorderLink(Command, frozen=True, tag="reorder-link"):
    """Reorder a fraction of a link's messages, in parts per million.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    reorder_ppm: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "link-reordering",
    ReorderLink,
    lambda params: Impairment(reorder_ppm=params.reorder_ppm),
    FormField("reorder_ppm", "ppm", 300_000, 1, 1_000_000),
    effect="none",
)
