"""A bandwidth limit: messages queue for a link, each for a time proportional to its encoded size."""

from __future__ import annotations

from app.faults.base import FormField
from app.faults.link_faults import make_link_fault
from app.simulation.links import Impairment
from app.vocabulary.base import Command
from app.vocabulary.ids import NodeId


class LimitBandwidth(Command, frozen=True, tag="limit-bandwidth"):
    """Limit a link's bandwidth, in bytes per second. Messages queue for it.

    src, dst: the ends of the link, or "" for any node.
    both: also affect the reverse direction.
    """

    bytes_per_s: int
    src: NodeId = ""
    dst: NodeId = ""
    both: bool = False


FAULT = make_link_fault(
    "link-bandwidth",
    LimitBandwidth,
    lambda params: Impairment(bytes_per_s=params.bytes_per_s),
    FormField("bytes_per_s", "int", 1_000, 10, 1_000_000_000),
    effect="slows-links",
)
