"""Numbers pods in order of creation, so that the dashboard can name them A, B, C.

The numbers are display-only: they are attached to the entries that create the pods, and digests ignore them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.orchestration.protocol.events import ObjectDeleted, ObjectStored, entity_id
from app.vocabulary.base import Fields

if TYPE_CHECKING:
    from app.world.host import Host

KIND = "task-number"
DELETED_MAX = 200
"""How many deleted pods keep their numbers, because recent log entries still mention them."""


class TaskNumbers:
    """The number of each pod, from 0. A pod that replaces a recently deleted one of the same name keeps its number."""

    def __init__(self) -> None:
        self._count = 0
        self._numbers: dict[str, int] = {}
        self._deleted: dict[str, None] = {}  # An ordered set, oldest first.

    def publish(self, host: Host, event: ObjectStored | ObjectDeleted, seq: int) -> None:
        """Attach any change of numbers to the entry `seq`, which logged `event`."""
        if event.kind != "Pod":
            return
        pod = entity_id(event.namespace, event.name)
        if type(event) is ObjectDeleted:
            self._deleted[pod] = None
            if len(self._deleted) > DELETED_MAX:
                oldest = next(iter(self._deleted))
                del self._deleted[oldest]
                self._numbers.pop(oldest, None)
                _annotate(host, seq, oldest, None)
        elif pod in self._numbers:
            self._deleted.pop(pod, None)
        else:
            self._numbers[pod] = self._count
            _annotate(host, seq, pod, {"number": self._count})
            self._count += 1

    def view(self) -> dict[str, Fields]:
        """Return the numbers' entities."""
        return {pod: {"number": number} for pod, number in self._numbers.items()}


def _annotate(host: Host, seq: int, pod: str, fields: Fields | None) -> None:
    assert host.entries[-1].seq == seq, "the observer emits nothing in response to an object's event"
    host.entries[-1] = host.entries[-1].with_change((KIND, pod, fields))
