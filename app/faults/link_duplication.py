"""Duplication: a fraction of a link's messages arrive twice."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class DuplicateOnLink(Command, frozen=True, tag="duplicate-on-link"):
    """Duplicate a fraction of a link's messages, in parts per million.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    duplicate_ppm: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "link-duplication",
    DuplicateOnLink,
    lambda params: Impairment(duplicate_ppm=params.duplicate_ppm),
    FormField("duplicate_ppm", "ppm", 300_000, 1, 1_000_000),
    effect="none",
)
