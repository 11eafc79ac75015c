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
POLLS_MAX = 10_000
Reads = Generator[tuple[str, Any], Any, None]
"""Yields one node's operations as `(f, value)`, and receives their results."""


class FinalReads:
    """Reads the nodes concurrently, and retries a node whose read fails.

    logs: the keys that the kafka workload has sent to.
    active: node -> its remaining operations and attempts.
    """

    def __init__(
        self,
        workload: str,
        take: Callable[[Command], Refused | None],
        schedule: Callable[[int, Callable[[], None]], None],
    ) -> None:
        self._workload, self._take, self._schedule = workload, take, schedule
        self.logs: dict[str, None] = {}
        self.active: dict[NodeId, tuple[Reads, int]] = {}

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

    def _invoke(self, node: NodeId, operation: tuple[str, Any]) -> None:
        f, value = operation
        if self._take(InvokeOperation(node, f, to_json(value), final=True)) is not None:
            self._schedule(SECOND, lambda: self._invoke(node, operation))

    def _reads(self) -> Reads:
        if self._workload != "kafka":
            yield "read", None
            return
        yield "assign", list(self.logs)
        for _ in range(POLLS_MAX):
            ((_, batches),) = yield "poll", [["poll"]]
            if not batches:
                return
