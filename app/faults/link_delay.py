"""Extra latency for every message on a link."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class DelayLink(Command, frozen=True, tag="delay-link"):
    """Delay every message on a link, by up to 10 s.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    delay_us: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "link-delay",
    DelayLink,
    lambda params: Impairment(delay_us=params.delay_us),
    FormField("delay_us", "us", 1_000_000, 1, 10_000_000),
    effect="slows-links",
)
