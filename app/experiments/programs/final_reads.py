"""The final reads of an eventually consistent workload: every node's whole state, after a time without faults."""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import Any

import msgspec

from app.consensus.client import OperationEnded
from app.consensus.external.messages import InvokeOperation
from app.consensus.external.wire import to_json
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import SECOND, NodeId

WORKLOADS = ("broadcast", "g-set", "g-counter", "pn-counter", "kafka")
ATTEMPTS = 3
IDLE_POLLS_MAX = 10
"""How many final polls without a new message, one second apart, a node gets."""
Reads = Generator[tuple[int, str, Any], Any, None]
"""Yields one node's operations as `(delay_us, f, value)`, and receives their results."""


class FinalReads:
    """Reads the nodes concurrently, and retries a node whose read fails.

    _logs: key -> its highest acknowledged offset, in the kafka workload.
    active: node -> its remaining operations and attempts.
    """

    def __init__(
        self,
        workload: str,
        take: Callable[[Command], Refused | None],
        schedule: Callable[[int, Callable[[], None]], None],
    ) -> None:
        self._workload, self._take, self._schedule = workload, take, schedule
        self._logs: dict[str, int] = {}
        self.active: dict[NodeId, tuple[Reads, int]] = {}

    def on_acknowledged(self, result: str) -> None:
        """Note the result of a kafka `send`."""
        (
            (
                _,
                key,
                (offset, _),
            ),
        ) = msgspec.json.decode(result)
        self._logs[key] = max(offset, self._logs.get(key, offset))

    def start(self, node: NodeId, attempts: int = ATTEMPTS) -> None:
        reads = self._reads()
        self.active[node] = reads, attempts - 1
        self._invoke(node, next(reads))

    def on_ended(self, node: NodeId, event: OperationEnded) -> None:
        """Continue after one of a node's final operations."""
        reads, attempts = self.active[node]
        if event.status == "ok":
            try:
                self._invoke(node, reads.send(msgspec.json.decode(event.result)))
            except StopIteration:
                del self.active[node]
        elif attempts:
            self._schedule(SECOND, lambda: self.start(node, attempts))
        else:
            del self.active[node]

    def _invoke(self, node: NodeId, operation: tuple[int, str, Any]) -> None:
        delay_us, f, value = operation
        if delay_us or self._take(InvokeOperation(node, f, to_json(value), final=True)) is not None:
            self._schedule(delay_us or SECOND, lambda: self._invoke(node, (0, f, value)))

    def _reads(self) -> Reads:
        """Read once, or poll until every acknowledged offset has been returned or the node makes no progress."""
        if self._workload != "kafka":
            yield 0, "read", None
            return
        yield 0, "assign", list(self._logs)
        polled, idle_polls, delay_us = dict.fromkeys(self._logs, -1), 0, 0
        while idle_polls < IDLE_POLLS_MAX:
            ((_, batches),) = yield delay_us, "poll", [["poll"]]
            before = dict(polled)
            for key, pairs in batches.items():
                polled[key] = max(polled[key], *(offset for offset, _ in pairs))
            behind = [key for key, offset in self._logs.items() if before[key] < offset]
            if all(polled[key] >= self._logs[key] for key in behind):
                return
            delay_us = 0 if any(polled[key] > before[key] for key in behind) else SECOND
            idle_polls += bool(delay_us)
