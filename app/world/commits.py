"""Records who committed each recent slot, and when, so that the dashboard knows it even if every replica forgets.

A record's `displaced` has the other value that each replica stored in that slot, if any did.
The records are display-only: they are attached to the entries of commits and votes, and digests ignore them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.consensus.events import ValueChosen, VoteCast
from app.consensus.log_events import EntryStored
from app.vocabulary.base import Fields

if TYPE_CHECKING:
    from app.world.host import Host

KIND = "commit"
KEPT_MAX = 256
OPEN_MAX = 1_024
"""The most uncommitted slots whose stored values are remembered."""


class Commits:
    """The first commit of each of the latest slots. If a faulty protocol commits another value there, that one."""

    def __init__(self) -> None:
        self._records: dict[int, tuple[int, Fields]] = {}  # slot -> (checksum of the value, entity)
        self._open: dict[
            int, dict[tuple[str, int], VoteCast | EntryStored]
        ] = {}  # By slot, replica and checksum.

    def on_stored(self, host: Host, event: VoteCast | EntryStored) -> None:
        """Note a value that a replica stored, as logged by the last entry."""
        slot = event.slot
        if slot not in self._records:
            self._open.setdefault(slot, {})[event.node, event.mark] = event
            if len(self._open) > OPEN_MAX:
                del self._open[next(iter(self._open))]
            return
        mark, fields = self._records[slot]
        if event.mark != mark:  # A deposed leader still proposes in slots that its successor has committed.
            change = {"displaced": {**fields.get("displaced", {}), event.node: event.value}}
            self._records[slot] = (mark, fields | change)
            host.entries[-1] = host.entries[-1].with_change((KIND, str(slot), change))

    def publish(self, host: Host, event: ValueChosen, seq: int) -> None:
        """Attach the record to the entry `seq`, which logged `event`."""
        records = self._records
        if event.slot in records and records[event.slot][0] == event.mark:
            return
        fields: Fields = {
            "node": event.node,
            "voters": list(event.voters),
            "value": event.value,
            "at_us": host.loop.now_us,
            "seq": seq,
        }
        stored = self._open.pop(event.slot, {}).values()
        displaced = {one.node: one.value for one in stored if one.mark != event.mark}
        if displaced or event.slot in records:
            fields["displaced"] = displaced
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
