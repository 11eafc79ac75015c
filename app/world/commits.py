"""Records who committed each recent slot, and when, so that the dashboard knows it even if every replica forgets.

The records are display-only: they are attached to `value-chosen` entries, and digests ignore them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.consensus.events import ValueChosen
from app.vocabulary.base import Fields

if TYPE_CHECKING:
    from app.world.host import Host

KIND = "commit"
KEPT_MAX = 256


class Commits:
    """The first commit of each of the latest slots. If a faulty protocol commits another value there, that one."""

    def __init__(self) -> None:
        self._records: dict[int, tuple[int, Fields]] = {}  # slot -> (checksum of the value, entity)

    def publish(self, host: Host, event: ValueChosen, seq: int) -> None:
        """Attach the record to the entry `seq`, which logged `event`."""
        records = self._records
        if event.slot in records and records[event.slot][0] == event.mark:
            return
        fields = {
            "node": event.node,
            "voters": list(event.voters),
            "value": event.value,
            "at_us": host.loop.now_us,
            "seq": seq,
        }
        records[event.slot] = (event.mark, fields)
        entry = host.entries[-1].with_change((KIND, str(event.slot), fields))
        if len(records) > KEPT_MAX:
            oldest = next(iter(records))
            del records[oldest]
            entry = entry.with_change((KIND, str(oldest), None))
        host.entries[-1] = entry

    def view(self) -> dict[str, Fields]:
        """Return the records' entities."""
        return {str(slot): fields for slot, (_, fields) in self._records.items()}
