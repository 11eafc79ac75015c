"""The most recent entries of a run, for viewers who reconnect."""

from __future__ import annotations

from collections import deque
from itertools import islice


class Tail:
    """The newest `size` wire entries, and the digests that were sent to viewers.

    `head_seq` is -1 before the first entry.
    """

    def __init__(self, size: int = 8_192) -> None:
        self._entries: deque[bytes] = deque(maxlen=size)
        self._digests: dict[int, str] = {}
        self.head_seq = -1

    @property
    def first_seq(self) -> int:
        """The oldest retained seq; `head_seq + 1` when empty."""
        return self.head_seq + 1 - len(self._entries)

    def extend(self, wires: list[bytes]) -> None:
        self._entries.extend(wires)
        self.head_seq += len(wires)

    def remember(self, seq: int, digest: str) -> None:
        """Cache the digest after an entry, since a viewer may present it when reconnecting."""
        self._digests[seq] = digest
        while next(iter(self._digests)) < self.first_seq:
            del self._digests[next(iter(self._digests))]

    def cached_digest(self, seq: int) -> str | None:
        """Return the cached digest after entry `seq`, or None."""
        return self._digests.get(seq)

    def after(self, seq: int) -> list[bytes] | None:
        """Return the entries after `seq`, or None if some are no longer retained."""
        start = seq + 1 - self.first_seq
        if not 0 <= start <= len(self._entries):
            return None
        return list(islice(self._entries, start, None))
