"""Packet loss: a fraction of a link's messages are dropped."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class LoseOnLink(Command, frozen=True, tag="lose-on-link"):
    """Drop a fraction of a link's messages, in parts per million.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    loss_ppm: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "link-loss",
    LoseOnLink,
    lambda params: Impairment(loss_ppm=params.loss_ppm),
    FormField("loss_ppm", "ppm", 300_000, 1, 1_000_000),
    effect="drops-messages",
)
