"""What a fault does. The quorum model, the report, What if and the list of runs classify faults by this alone."""

from __future__ import annotations

from typing import Literal

FaultEffect = Literal[
    "stops-node",
    "partitions",  # Into groups that are each fully connected.
    "cuts-links",
    "drops-messages",  # Some of a link's messages are lost, or rejected on arrival.
    "slows-links",
    "slows-disk",
    "blocks-writes",
    "crashes-on-write",
    "loses-writes",
    "shifts-clock",
    "blocks-images",
    "none",  # It acts on a single message, or hinders no running node.
]

DISCONNECTING: tuple[FaultEffect, ...] = ("partitions", "cuts-links")
DEGRADING_LINKS: tuple[FaultEffect, ...] = ("drops-messages", "slows-links")
SLOWING: tuple[FaultEffect, ...] = (*DEGRADING_LINKS, "slows-disk")
FAILING_WRITES: tuple[FaultEffect, ...] = ("blocks-writes", "crashes-on-write")
DISABLING_NODES: tuple[FaultEffect, ...] = ("stops-node", "partitions", *FAILING_WRITES)
