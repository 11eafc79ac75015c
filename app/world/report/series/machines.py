"""Record each machine's own metrics. They are too many to store, so they are computed for one range at a time."""

from __future__ import annotations

from collections import Counter
from typing import Any

from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.events import MessageDelivered, MessageSent
from app.vocabulary.state import fold
from app.world.report.context import Context
from app.world.report.series.metrics import scoped
from app.world.report.series.recorder import Recorder


class MachineRecorder(Recorder):
    """state: the memories of the machines. receivers: by message in flight."""

    state: ClusterState = {}
    receivers: dict[int, str] = {}

    def begin_at(self, context: Context, at_us: int, state: ClusterState) -> None:
        super().begin_at(context, at_us, state)
        self.state = {"memory": {node: dict(memory) for node, memory in state.get("memory", {}).items()}}
        self.receivers = {int(key): one.get("dst", "") for key, one in state.get("message", {}).items()}

    def count_messages(self, entries: list[Entry]) -> None:
        super().count_messages(entries)
        counts = Counter[str]()
        for entry in entries:
            event: Any = entry.event
            if type(event) is MessageSent:
                self.receivers[event.id] = event.dst
                counts[scoped("sent", event.src)] += 1
            elif type(event) is MessageDelivered:
                counts[scoped("received", event.dst)] += 1
            else:
                fold(self.state, [change for change in event.changes() if change[0] == "memory"])
        for name, count in counts.items():
            self.count(name, "", count)

    def count(self, name: str, machine: str, by: int = 1) -> None:
        for key in dict.fromkeys((name, scoped(name, machine))):
            super().count(key, "", by)

    def measure(self, name: str, machine: str, latency_us: int) -> None:
        for key in dict.fromkeys((name, scoped(name, machine))):
            super().measure(key, "", latency_us)

    def gauges(self, context: Context) -> dict[str, int]:
        gauges, memories = super().gauges(context), self.state.get("memory", {})
        self.receivers = {message: self.receivers.get(message, "") for message in self.flying}
        flying = Counter(self.receivers.values())
        newest = max((memory.get("applied", 0) for memory in memories.values()), default=0)
        for node, machine in context.cluster.get("node", {}).items():
            memory, own = memories.get(node, {}), {"flying": flying[node]}
            if node in self.busy:
                own["waiting"] = self.busy[node]
            if "last" in memory:
                own["log"] = memory["last"]
            if "applied" in memory:
                own["behind"] = newest - memory["applied"]
            if machine.get("role") == "compute":
                is_up = machine.get("state") == "up"
                own["tasks"] = context.running.get(node, 0) if is_up else 0
                own |= {"cpu": self.cpu.get(node, 0)} if is_up else {}
            gauges |= {scoped(name, node): value for name, value in own.items()}
        return gauges
