"""The final reads of an eventually consistent workload: every node's whole state, after a time without faults."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from app.consensus.client import OperationEnded
from app.nodes.cluster.messages import InvokeOperation
from app.nodes.cluster.wire import to_json
from app.nodes.workloads.base import Reads, Workload
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import SECOND, NodeId

ATTEMPTS = 3


class FinalReads:
    """Reads the nodes concurrently, and retries a node whose read fails.

    acknowledged: the `f` and the result of each operation that succeeded.
    active: node -> its remaining operations and attempts.
    """

    def __init__(
        self,
        workload: Workload,
        take: Callable[[Command], Refused | None],
        schedule: Callable[[int, Callable[[], None]], None],
    ) -> None:
        self._workload, self._take, self._schedule = workload, take, schedule
        self.acknowledged: list[tuple[str, str]] = []
        self.active: dict[NodeId, tuple[Reads, int]] = {}

    def start(self, node: NodeId, attempts: int = ATTEMPTS) -> None:
        assert self._workload.final_reads is not None
        reads = self._workload.final_reads(self.acknowledged)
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
