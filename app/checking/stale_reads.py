"""Checks stale reads: each returns the state as of the slot it reports, and a client's reads are monotonic.

A stale read ("get-as-is") is served from one replica's local state. A `seq` is an event's position in the event log.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Any

from app.checking.verdict import INVALID, Verdict, forget_oldest, not_checked
from app.vocabulary.ids import NodeId
from app.vocabulary.reads import LOCAL_READ

KEEP = 8192
VERSIONS_MAX = 256
"""The number of versions kept per key. The value of an older read is not checked."""
CHECK = "reads-as-is"

Version = tuple[int, Any, int]
"""(slot, the key's value from that slot on, seq of the write)."""


class StaleReads:
    """Compares stale reads with the history of each key.

    _versions: key -> its latest versions.
    _seen: client -> (highest slot it has read, seq).
    _open_reads: open read -> (its client's `_seen` at invocation, key).
    """

    def __init__(self) -> None:
        self._versions: dict[str, deque[Version]] = {}
        self._has_all_keys = True
        self._seen: dict[NodeId, tuple[int, int]] = {}
        self._open_reads: dict[tuple[str, int], tuple[tuple[int, int], str]] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "key-written": self._on_written,
            "key-deleted": self._on_written,
            "operation-invoked": self._on_invoked,
            "operation-ended": self._on_ended,
            "node-killed": self._on_killed,
        }

    def _on_written(self, seq: int, event: Any) -> list[Verdict]:
        versions = self._versions.get(event.key)
        if versions is None:
            unwritten: list[Version] = [(0, None, seq)] if self._has_all_keys else []
            versions = self._versions[event.key] = deque(unwritten, maxlen=VERSIONS_MAX)
            if len(self._versions) > KEEP:
                self._has_all_keys = False
                del self._versions[next(iter(self._versions))]
        versions.append((event.slot, getattr(event, "value", None), seq))
        return []

    def _on_killed(self, seq: int, event: Any) -> list[Verdict]:
        self._seen.pop(event.node, None)  # A restarted client does not remember what it read.
        return []

    def _on_invoked(self, seq: int, event: Any) -> list[Verdict]:
        if event.op[0] == LOCAL_READ:
            seen = self._seen.get(event.client, (0, seq))
            self._open_reads[(event.session, event.number)] = (seen, str(event.op[1]))
        return forget_oldest(self._open_reads, KEEP, CHECK, seq, "operations")

    def _on_ended(self, seq: int, event: Any) -> list[Verdict]:
        if not self._open_reads:
            return []
        open_read = self._open_reads.pop((event.session, event.number), None)
        if open_read is None or event.status != "ok":
            return []
        (before, before_seq), key = open_read
        slot = event.result["slot"]
        fields: dict[str, str | int] = {"client": event.client, "key": key, "slot": slot}
        if slot < before:
            fields["before"] = before
            return [Verdict(CHECK, INVALID, seq, (before_seq, seq), "read-went-back", fields)]
        self._seen[event.client] = max(self._seen.get(event.client, (0, 0)), (slot, seq))
        return self._check_value(seq, event.result["value"], fields)

    def _check_value(self, seq: int, value: Any, fields: dict[str, str | int]) -> list[Verdict]:
        """Check that the key had exactly this value after the reported slot."""
        versions = self._versions.get(str(fields["key"]))
        expected: Version | None = (0, None, seq) if self._has_all_keys else None
        if versions is not None:
            expected = next(
                (version for version in reversed(versions) if version[0] <= int(fields["slot"])), None
            )
        if expected is None:
            what, limit = (
                ("keys", KEEP)
                if versions is None or len(versions) < VERSIONS_MAX
                else ("versions", VERSIONS_MAX)
            )
            return [not_checked(CHECK, seq, what, limit)]
        if expected[1] == value:
            return []
        fields |= {"value": "" if value is None else str(value)}
        return [Verdict(CHECK, INVALID, seq, (expected[2], seq), "not-as-it-was", fields)]
