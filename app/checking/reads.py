"""Checks that ReadIndex and lease reads see every write acknowledged before they began.

A read's `index` is the last slot applied to the state that it read. A `seq` is an event's position in the
simulation's event log. `event.op` is ("get", key) or ("range", start, end) for reads.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from app.checking.terms import Terms
from app.checking.verdict import INVALID, Verdict, not_checked

KEEP = 8192

OperationId = tuple[str, int]
"""A session and an operation number."""


class Reads:
    """Compares the index of each read that bypasses the log with the acknowledged writes.

    _written: recent write operation -> key -> (slot, seq).
    _acknowledged: key -> (slot, write seq, acknowledgement seq) of its latest acknowledged write.
    _open_reads: open read -> the `_acknowledged` record of its key at invocation, plus the invocation's seq.
    _invoked: open read -> the invocation's seq.
    """

    def __init__(self, terms: Terms) -> None:
        self._terms = terms
        self._is_complete = True
        self._invoked: dict[OperationId, int] = {}
        self._written: dict[OperationId, dict[str, tuple[int, int]]] = {}
        self._acknowledged: dict[str, tuple[int, int, int]] = {}
        self._open_reads: dict[OperationId, tuple[int, int, int, int]] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "key-written": self._on_written,
            "key-deleted": self._on_written,
            "operation-invoked": self._on_invoked,
            "operation-ended": self._on_ended,
            "read-served": self._on_served,
        }

    def _on_written(self, seq: int, event: Any) -> list[Verdict]:
        if event.client:
            written = self._written.setdefault((event.client, event.number), {})
            written[event.key] = (event.slot, seq)
            if len(self._written) > KEEP:
                self._drop_oldest(self._written)
        return []

    def _on_invoked(self, seq: int, event: Any) -> list[Verdict]:
        if event.op[0] in ("get", "range"):
            self._invoked[(event.session, event.number)] = seq
            if len(self._invoked) > KEEP:
                self._drop_oldest(self._invoked)
            acknowledged = self._latest_acknowledged(event.op)
            if acknowledged is not None:
                self._open_reads[(event.session, event.number)] = (*acknowledged, seq)
                if len(self._open_reads) > KEEP:
                    self._drop_oldest(self._open_reads)
        return []

    def _latest_acknowledged(self, op: Sequence[Any]) -> tuple[int, int, int] | None:
        """Return the latest acknowledged write to the key, or to any key in the range."""
        if op[0] == "get":
            return self._acknowledged.get(str(op[1]))
        start, end = op[1:]
        written = [
            acknowledged
            for key, acknowledged in self._acknowledged.items()
            if key >= start and (not end or key < end)
        ]
        return max(written, default=None)

    def _on_ended(self, seq: int, event: Any) -> list[Verdict]:
        operation_id = (event.session, event.number)
        self._open_reads.pop(operation_id, None)
        self._invoked.pop(operation_id, None)
        written = self._written.pop(operation_id, {})
        for key, (slot, written_seq) in written.items() if event.status == "ok" else ():
            if slot > self._acknowledged.get(key, (0, 0, 0))[0]:
                self._acknowledged.pop(key, None)
                self._acknowledged[key] = (slot, written_seq, seq)
                if len(self._acknowledged) > KEEP:
                    self._drop_oldest(self._acknowledged)
        return []

    def _on_served(self, seq: int, event: Any) -> list[Verdict]:
        verdicts = self._check_fresh(seq, event) or self._check_confirmed(seq, event)
        return verdicts or ([] if self._is_complete else [not_checked("reads", seq, "operations", KEEP)])

    def _drop_oldest(self, records: dict[Any, Any]) -> None:
        del records[next(iter(records))]
        self._is_complete = False

    def _check_confirmed(self, seq: int, event: Any) -> list[Verdict]:
        """Report a ReadIndex read that began after a newer leader was ready, even if its value happens to be current.

        No quorum answers the old leader's heartbeats from then on, so it cannot have confirmed its leadership.
        """
        successor = self._terms.successor_of(event.node)
        invoked = self._invoked.get((event.client, event.number), 0)
        if event.how != "read-index" or successor is None or invoked < successor.seq:
            return []
        fields: dict[str, str | int] = {"node": event.node, "other": successor.node}
        return [Verdict("reads", INVALID, seq, (successor.seq, invoked, seq), "read-not-confirmed", fields)]

    def _check_fresh(self, seq: int, event: Any) -> list[Verdict]:
        open_read = self._open_reads.get((event.client, event.number))
        if open_read is None or event.index >= open_read[0]:
            return []
        slot, *proof = open_read
        fields: dict[str, str | int] = {
            "node": event.node,
            "key": event.key,
            "index": event.index,
            "slot": slot,
        }
        return [Verdict("reads", INVALID, seq, (*proof, seq), "stale-read", fields)]
