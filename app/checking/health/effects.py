"""How each lasting fault affects the cluster's ability to commit."""

from __future__ import annotations

from typing import Literal

Effect = Literal["none", "degrades", "cuts-links", "drops-messages", "blocks-writes", "crashes-on-write"]

_EFFECTS: dict[str, Effect] = {
    "majority": "cuts-links",
    "isolate": "cuts-links",
    "ring": "cuts-links",
    "bridge": "cuts-links",
    "link-loss": "drops-messages",
    "full-disk": "blocks-writes",
    "failing-disk": "crashes-on-write",
    "torn-write": "crashes-on-write",
    "link-duplication": "none",
    "link-reordering": "none",
    "replay": "none",
    "authentication": "none",
    "registry-down": "none",
    "missing-image": "none",
    "clock-skew": "none",
    "clock-drift": "none",
    # A running replica does not read its disk. After a restart it reports itself as blank.
    "bit-rot": "none",
}


def effect_of(fault: str) -> Effect:
    """Return the effect of a fault that is within the protocol's assumptions.

    A fault that is not listed, such as a slow disk or link, degrades its nodes and links: they may or may not work.
    That includes corruption at any rate, because garbling a message sometimes leaves it intact.
    """
    return _EFFECTS.get(fault, "degrades")
