"""A replica's processor: a single server with a queue of received messages."""

from __future__ import annotations

from collections import deque

from app.simulation.flight import Flight

QUEUE_MAX = 20_000
"""Messages that arrive at a full queue are dropped, as with a full socket buffer."""
STREAK_MAX = 16
"""After this many preferred messages in a row, one of the others has its turn, so that they do not starve."""


class Cpu:
    """Charges `message_us` for every message that its node receives or sends.

    A received message is handled once its cost has been paid. A sent message is in flight at once, so a crash does not
    lose it, but it arrives later by the time until its cost has been paid. Timers and disk writes cost nothing.

    first: the type of the messages that are preferred, if any. `_ahead` of them are queued.
    queue: the received messages with their causes, in the order of handling.
    scheduled: the loop has an item for the first message in the queue.
    free_us: when the work charged so far is done.
    busy_since_us: when it was last idle or paused.
    waited_us: how long the last handled message waited for other work.
    """

    __slots__ = (
        "_ahead",
        "_charged_us",
        "_streak",
        "busy_since_us",
        "first",
        "free_us",
        "message_us",
        "queue",
        "scheduled",
        "waited_us",
    )

    def __init__(self, message_us: int, first: type | None = None) -> None:
        self.message_us = message_us
        self.first = first
        self.queue: deque[tuple[Flight, int]] = deque()
        self.scheduled = False
        self.free_us = self.busy_since_us = self.waited_us = 0
        self._charged_us = self._ahead = self._streak = 0

    def add(self, flight: Flight, cause: int) -> None:
        """Queue a received message."""
        if type(flight.message) is self.first:
            self.queue.insert(self._ahead, (flight, cause))
            self._ahead += 1
        else:
            self.queue.append((flight, cause))

    def take(self) -> tuple[Flight, int]:
        """Remove and return the next message, with its cause."""
        queue, ahead = self.queue, self._ahead
        if ahead and (self._streak < STREAK_MAX or ahead == len(queue)):
            self._ahead -= 1
            self._streak += 1
            return queue.popleft()
        self._streak, item = 0, queue[ahead]
        del queue[ahead]
        return item

    def charge(self, now_us: int) -> int:
        """Add the cost of one message, and return when it has been paid."""
        self._charged_us += self.message_us
        if self.free_us < now_us:
            self.free_us = self.busy_since_us = now_us
        self.free_us += self.message_us
        return self.free_us

    def backlog_us(self, now_us: int) -> int:
        """Return the time that the charged work and the queued messages still need."""
        return max(0, self.free_us - now_us) + len(self.queue) * self.message_us

    def busy_us(self, now_us: int) -> int:
        """Return the total time that it has worked until now."""
        return self._charged_us - max(0, self.free_us - now_us)

    def crash(self, now_us: int) -> list[Flight]:
        """Abandon all work, and return the queued messages."""
        self._charged_us, self.free_us = self.busy_us(now_us), now_us
        self.scheduled = False
        lost = [flight for flight, _ in self.queue]
        self.queue.clear()
        self._ahead = self.waited_us = 0
        return lost

    def remove_from(self, node: str) -> list[Flight]:
        """Remove and return the queued messages from a node or in its name."""
        removed = [flight for flight, _ in self.queue if node in (flight.src, flight.claims)]
        if removed:
            self.queue = deque([item for item in self.queue if node not in (item[0].src, item[0].claims)])
            self._ahead = sum(type(flight.message) is self.first for flight, _ in self.queue)
        return removed
