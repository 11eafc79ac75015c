"""Runs a built-in protocol's checks of its claims (`app.consensus.claims`) whenever a replica starts or sends."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.checking.verdict import INVALID, Verdict
from app.faults.base import FaultContext
from app.protocols import PROTOCOLS
from app.simulation.machine import Machine
from app.vocabulary.base import Message
from app.vocabulary.ids import NodeId
from app.world.scenario import Scenario
from app.world.storage_node import StorageNode


def is_inspected(scenario: Scenario) -> bool:
    """Return whether a search checks the claims. With a planted bug it does not, so that findings show the harm."""
    spec = PROTOCOLS[scenario.protocol]
    controls = [control.id for control in spec.controls]
    return spec.claims is not None and not spec.plugin and all(name in controls for name in scenario.switches)


class _Node:
    """One life of a storage node. Implements `Inspected`."""

    __slots__ = ("_context", "_machine", "disk", "member")

    def __init__(self, context: FaultContext, machine: Machine, process: StorageNode) -> None:
        self._context, self._machine = context, machine
        self.disk: Mapping[str, Any] = machine.disk.content
        self.member: Any = process.member

    @property
    def is_running(self) -> bool:
        return self._machine.process is not None

    @property
    def now_us(self) -> int:
        return self._machine.moment(self._context.now_us, 0).now_us


class Inspector:
    """Implements `HostInspector`.

    broken: the first false claim and its virtual time, until the harness takes it.
    """

    def __init__(self, protocol: str, context: FaultContext) -> None:
        self._context = context
        self._nodes: dict[NodeId, _Node] = {}
        make_claims = PROTOCOLS[protocol].claims
        assert make_claims is not None, "see is_inspected"
        self._claims = make_claims(self._nodes)
        self._on_send = self._claims.on_send
        self.broken: tuple[Verdict, int] | None = None

    def on_start(self, machine: Machine) -> None:
        if isinstance(machine.process, StorageNode):
            node = self._nodes[machine.node] = _Node(self._context, machine, machine.process)
            if code := self._claims.on_start(node):
                self._report(code, {"node": machine.node})

    def on_send(self, machine: Machine, message: Message) -> None:
        check = self._on_send.get(type(message))
        if check is not None and (code := check(self._nodes[machine.node], message)):
            self._report(code, {"node": machine.node, "kind": message.KIND})

    def close(self) -> None:
        """Break the reference cycles, so that memory is freed immediately."""
        self._nodes.clear()
        self._on_send.clear()

    def _report(self, code: str, fields: dict[str, str | int]) -> None:
        if self.broken is None:
            seq = self._context.seq - 1
            self.broken = (Verdict("claims", INVALID, seq, (seq,), code, fields), self._context.now_us)
