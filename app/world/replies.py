"""Records what the replies of an election carry beyond their labels: reported values, or the reason for a refusal.

The records are display-only: they are attached to `message-sent` entries, and digests ignore them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.vocabulary.base import Fields

if TYPE_CHECKING:
    from app.world.host import Host

KIND = "reply"


class Replies:
    """The contents of replies, by message ID. Each new record removes those of the replies that have arrived."""

    def __init__(self) -> None:
        self._records: dict[int, Fields] = {}

    def publish(self, host: Host, message_id: int, contents: Fields) -> None:
        """Attach a record to the last entry, which logged that the message was sent."""
        network = host.network
        for earlier in list(self._records):
            if earlier not in network.flights and earlier not in network.held:
                self.withdraw(host, earlier)
        self._records[message_id] = contents
        host.entries[-1] = host.entries[-1].with_change((KIND, str(message_id), contents))

    def withdraw(self, host: Host, message_id: int) -> None:
        """Remove a message's record with the last entry, if it has one."""
        if self._records.pop(message_id, None) is not None:
            host.entries[-1] = host.entries[-1].with_change((KIND, str(message_id), None))

    def view(self) -> dict[str, Fields]:
        """Return the records' entities."""
        return {str(message_id): contents for message_id, contents in self._records.items()}
