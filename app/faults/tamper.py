"""Tampering: the simulated intruder changes a fraction of a link's messages, without the sender's key."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.forge import intruder_up, is_authenticated
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class TamperOnLink(Command, frozen=True, tag="tamper-on-link"):
    """Make the intruder change a fraction of a link's messages, in parts per million.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    tamper_ppm: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "tamper",
    TamperOnLink,
    lambda params: Impairment(tamper_ppm=params.tamper_ppm),
    FormField("tamper_ppm", "ppm", 300_000, 1, 1_000_000),
    model=is_authenticated,
    needs=intruder_up,
    band="bad",
    group="intruder",
    effect="drops-messages",
)
