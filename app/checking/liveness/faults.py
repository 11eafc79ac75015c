"""Tracks which faults are active."""

from __future__ import annotations

from typing import Any

_CHANGES = {
    "node-killed": (True, ("node",)),
    "node-restarted": (False, ("node",)),
    "machine-removed": (False, ("node",)),
    "node-paused": (True, ("node",)),
    "node-resumed": (False, ("node",)),
    "network-partitioned": (True, ("partition",)),
    "partition-healed": (False, ("partition",)),
    "link-cut": (True, ("src", "dst")),
    "link-healed": (False, ("src", "dst")),
    "fault-began": (True, ("id",)),
    "fault-ended": (False, ("id",)),
}
"""Event tag -> whether the fault begins, and the fields that identify it."""
FAULT_TAGS = (*_CHANGES, "network-changed")


class ActiveFaults:
    """The faults that have begun and not ended.

    usual_rates: the network's loss, duplication and reordering that do not count as a fault, in parts per million.
    active: the fault's ID, or the name of a stopped node -> the tag of the event that began it.
    """

    def __init__(self, usual_rates: tuple[int, int, int] = (0, 0, 0)) -> None:
        self._usual_rates = usual_rates
        self.active: dict[str, str] = {}

    def apply(self, event: Any) -> None:
        """Handle an event with one of `FAULT_TAGS`."""
        tag = event.__struct_config__.tag
        if tag == "network-changed":
            fault, begins = tag, (event.loss_ppm, event.duplicate_ppm, event.reorder_ppm) != self._usual_rates
        else:
            begins, fields = _CHANGES[tag]
            fault = ">".join([str(getattr(event, field)) for field in fields])
        if begins:
            self.active[fault] = tag
        else:
            self.active.pop(fault, None)
