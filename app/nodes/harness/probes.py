"""Operations which show that a cluster still serves requests and stores data."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence, Sized
from itertools import count

import msgspec

from app.consensus.client import OperationEnded
from app.nodes.cluster.messages import InvokeOperation, RecordShortfall
from app.nodes.cluster.wire import to_json
from app.nodes.harness.options import TestOptions
from app.nodes.harness.sequence import POLL_US, Steps
from app.nodes.workloads.base import Reads
from app.vocabulary.ids import SECOND, NodeId
from app.world.runner import Runner

WAIT_US, WAIT_TIMEOUTS = 30 * SECOND, 6
"""The probes are repeated for this time or this many client timeouts, whichever is longer."""
RETRY_US = SECOND // 2


class Probes:
    """Repeats the workload's probe on each node. If nodes share state, one success is enough: followers may refuse.

    A finite wait cannot prove that a cluster never recovers, so giving up is a shortfall and not an anomaly.

    open_operations: those of all clients, which the caller keeps up to date.
    active: node -> its probe in progress.
    _requests: the `f` and the value of each earlier operation.
    _failing: the nodes whose latest update did not succeed.
    _unobserved: the nodes that serve their probe, but do not return what it wrote.
    """

    def __init__(self, options: TestOptions, runner: Runner, open_operations: Sized) -> None:
        self._options, self._workload = options, options.workload
        self._runner, self._open = runner, open_operations
        self.wait_us = max(WAIT_US, WAIT_TIMEOUTS * options.settings.timeout_us)
        self.started = self._served = False
        self.active: dict[NodeId, Reads] = {}
        self._requests: list[tuple[str, str]] = []
        self._failing: set[NodeId] = set()
        self._unobserved: set[NodeId] = set()
        self._deadline_us = 0
        self._failure: RecordShortfall | None = None
        self._unused = self._unused_numbers()

    def note(self, node: NodeId, f: str, value: str, status: str) -> None:
        """Note an operation that has ended before the probes."""
        self._requests.append((f, value))
        self._served |= status == "ok"
        if f == self._workload.update and status != "ok":
            self._failing.add(node)
        elif f == self._workload.update:
            self._failing -= set(self._options.nodes) if self._workload.shares_state else {node}

    def needed(self) -> Sequence[NodeId]:
        """Return the nodes whose probes can change the verdict. Only a store without final reads always needs them."""
        workload, nodes = self._workload, self._options.nodes[: self._options.settings.concurrency]
        if not self._served:
            return ()
        if not workload.shares_state:
            return [node for node in nodes if node in self._failing]
        return nodes if workload.final_reads is None or self._failing else ()

    def run(self, nodes: Sequence[NodeId]) -> Steps:
        """Probe these nodes, and wait until no operation is in progress."""
        self.started, self._deadline_us = True, self._runner.now_us + self.wait_us
        self._functions = {f for f, _ in self._requests}
        self._unobserved.clear()
        for node in nodes:
            self._begin(node, 0)
        while self.active or self._open:
            yield POLL_US
        return self._failure

    def _unused_numbers(self) -> Iterator[int]:
        used = {number for _, value in self._requests for number in re.findall(r"\d+", value)}
        yield from (number for number in count() if str(number) not in used)

    def on_ended(self, node: NodeId, event: OperationEnded) -> None:
        """Continue after one of a node's probe operations."""
        if node not in self.active:
            return
        if event.status != "ok":
            self._unobserved.discard(node)
            self._begin(node, RETRY_US)
            return
        try:
            delay_us, f, value = self.active[node].send(msgspec.json.decode(event.result))
        except StopIteration:
            del self.active[node]
            if self._workload.shares_state:
                self.active.clear()
            return
        if delay_us:
            self._unobserved.add(node)
        self._schedule(delay_us, node, f, value)

    def _begin(self, node: NodeId, delay_us: int) -> None:
        self.active[node] = self._workload.probe(next(self._unused), self._functions)
        _, f, value = next(self.active[node])
        self._schedule(delay_us, node, f, value)

    def _schedule(self, delay_us: int, node: NodeId, f: str, value: object) -> None:
        probe = self.active[node]
        self._runner.schedule(delay_us, lambda: self._invoke(probe, node, f, value))

    def _invoke(self, probe: Reads, node: NodeId, f: str, value: object) -> None:
        if self.active.get(node) is not probe:
            return
        if self._runner.now_us > self._deadline_us:
            self.active.clear()
            detail = f"{self.wait_us / SECOND:g}"
            self._failure = RecordShortfall("not-stored" if self._unobserved else "no-recovery", detail)
        elif self._runner.take(InvokeOperation(node, f, to_json(value), final=True)) is not None:
            self._schedule(RETRY_US, node, f, value)
