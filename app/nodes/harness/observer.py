"""Reads a test's log: its verdict, its statistics, and what the programs printed."""

from __future__ import annotations

from collections import Counter
from typing import Any, NamedTuple

from app.checking.verdict import Verdict
from app.consensus.client import OperationEnded, OperationInvoked
from app.nodes.check import WorkloadCheck
from app.nodes.cluster.messages import ProgramInput, ProgramLogged, StaleServed, TestPhaseChanged
from app.nodes.cluster.settings import CLIENTS
from app.vocabulary.base import Entry
from app.vocabulary.events import CommandTaken, MessageSent
from app.vocabulary.ids import NodeId


class Output(NamedTuple):
    """A message that a program printed or a timer that it set, and the input that it had received last."""

    at_us: int
    node: NodeId
    line: str
    after: ProgramInput | None


class Completion(NamedTuple):
    """An operation that has ended as "ok", "failed" or "unknown"."""

    invoked_us: int
    latency_us: int
    status: str


class Outage:
    """The longest time from a request to the next success on any node. An idle cluster has no outage."""

    def __init__(self) -> None:
        self.start_us = self.duration_us = self._served_us = 0
        self._since_us: int | None = None

    def on_ended(self, invoked_us: int, at_us: int, served: bool) -> None:
        if served or invoked_us >= self._served_us:
            since_us = max(invoked_us, self._served_us)
            self._since_us = since_us if self._since_us is None else min(self._since_us, since_us)
            if at_us - self._since_us > self.duration_us:
                self.start_us, self.duration_us = self._since_us, at_us - self._since_us
        if served:
            self.reset(at_us)

    def reset(self, at_us: int) -> None:
        self._served_us, self._since_us = at_us, None


class Observer:
    """Follows a test from entry 0. The statistics, except for the outage, end where the probes begin.

    verdict: the first one. A test has one unless it was interrupted.
    times_us: the time of each entry that invoked or ended an operation, or has the verdict.
    statuses: (f, status) -> the number of operations.
    latencies_us: of the operations that succeeded.
    completions: of the load, without the final reads.
    messages: "clients" or "servers" -> the number of messages sent.
    """

    def __init__(self) -> None:
        self.check = WorkloadCheck()
        self.verdict: Verdict | None = None
        self.times_us: dict[int, int] = {}
        self.statuses: Counter[tuple[str, str]] = Counter()
        self.latencies_us: list[int] = []
        self.completions: list[Completion] = []
        self.messages: Counter[str] = Counter()
        self.outputs: list[Output] = []
        self.logs: dict[NodeId, list[tuple[int, str]]] = {}
        self.stale: list[tuple[int, StaleServed]] = []
        self.first_error = ""
        self.outage = Outage()
        self._open: dict[str, Any] = {}
        self._inputs: dict[NodeId, ProgramInput] = {}

    def on_entry(self, entry: Entry) -> None:
        event: Any = entry.event
        kind = type(event)
        if kind is MessageSent:
            if not self.check.probes:
                self.messages["clients" if CLIENTS in (event.src, event.dst) else "servers"] += 1
        elif kind is ProgramInput:
            self._inputs[event.node] = event
            self.check.handlers["program-input"](entry.seq, event)
        elif kind is CommandTaken:
            self._on_command(event.command, entry.at_us)
            self.check.handlers["command-taken"](entry.seq, event)
        elif kind is ProgramLogged:
            self.logs.setdefault(event.node, []).append((entry.at_us, event.text))
        elif kind is StaleServed:
            self.stale.append((entry.at_us, event))
        elif (handler := self.check.handlers.get(kind.__struct_config__.tag)) is not None:
            self.times_us[entry.seq] = entry.at_us
            self._count(event, entry.at_us)
            for verdict in handler(entry.seq, event):
                self.verdict = self.verdict or verdict

    def _on_command(self, command: dict[str, Any], at_us: int) -> None:
        if command["type"] == "record-output":
            node, wake_us = command["node"], command.get("wake_us")
            after = self._inputs.get(node)
            self.outputs += [Output(at_us, node, line, after) for line in command.get("stdout", ())]
            if wake_us is not None:
                self.outputs.append(Output(at_us, node, f'{{"type":"idle","wake_us":{wake_us}}}', after))

    def _count(self, event: Any, at_us: int) -> None:
        if type(event) is OperationInvoked:
            self._open[event.session] = event.op
        elif type(event) is TestPhaseChanged and event.phase == "final-reads":
            self.outage.reset(at_us)  # No request was sent while the nodes converged.
        elif type(event) is OperationEnded:
            self.outage.on_ended(at_us - event.latency_us, at_us, event.status in ("ok", "failed"))
            status = "failed" if event.status == "refused" else event.status
            kind, _, f, _ = self._open.pop(event.session)
            if self.check.probes:
                return
            self.statuses[f, status] += 1
            if kind == "request":
                self.completions.append(Completion(at_us - event.latency_us, event.latency_us, status))
            if status == "ok":
                self.latencies_us.append(event.latency_us)
            elif event.status != "failed":
                self.first_error = self.first_error or event.result or ""
