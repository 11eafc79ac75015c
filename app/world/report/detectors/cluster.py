"""Keep the context's cluster state and plain counts up to date."""

from __future__ import annotations

from typing import Any

from app.checking.health.responses import RESPONSE_TAGS
from app.consensus.client import OperationEnded
from app.consensus.events import ValueChosen
from app.vocabulary.base import ClusterState, Event
from app.world.events import LeadershipTallied
from app.world.report.causes import NETWORK_KINDS
from app.world.report.context import Context
from app.world.report.detector import Detector, on

_TRACKED_KINDS = ("run", "node", "configuration", *NETWORK_KINDS)


class Cluster(Detector):
    """last_slot: the highest committed one. A new leader can commit a slot again."""

    last_slot: int = 0

    @on(*RESPONSE_TAGS)
    def on_event(self, context: Context, event: Any) -> None:
        context.responses.apply(event.__struct_config__.tag, event, context.now_us)

    @on("run-started")
    def on_started(self, context: Context, event: Event) -> None:
        context.resubscribe = True

    @on("operation-ended")
    def on_ended(self, context: Context, event: OperationEnded) -> None:
        if event.status != "unknown":
            context.count("answered_operations")
            context.measure("operations", event.latency_us)

    @on("value-chosen")
    def on_chosen(self, context: Context, event: ValueChosen) -> None:
        if event.slot > self.last_slot:
            context.count("commits", event.slot - self.last_slot)
            self.last_slot = event.slot

    @on("container-started", "container-finished", "container-killed")
    def on_containers(self, context: Context, event: Any) -> None:
        if event.running:
            context.running[event.node] = len(event.running)
            context.counts["nodes_used"] = max(len(context.running), context.counts.get("nodes_used", 0))
        else:
            context.running.pop(event.node, None)

    @on("kubelet-started", "node-killed", "machine-removed")
    def on_stopped(self, context: Context, event: Any) -> None:
        context.running.pop(event.node, None)

    def restore(self, context: Context, state: ClusterState) -> None:
        context.cluster.update({kind: state[kind] for kind in _TRACKED_KINDS if kind in state})
        memories = state.get("memory", {})
        # Only a blank replica's memory is kept up to date, so a ballot would go stale.
        context.cluster["memory"] = {node: {"role": one.get("role")} for node, one in memories.items()}
        context.running = {node: len(one["running"]) for node, one in memories.items() if one.get("running")}
        self.last_slot = max((memory.get("applied", 0) for memory in memories.values()), default=0)
        if tally := state.get("tally", {}).get("leadership"):
            event = LeadershipTallied(
                tally["leader"], tally["led_us"], tally["since_us"], tally["changes"], None
            )
            context.responses.apply("leadership-tallied", event, tally["since_us"] or context.now_us)
        if (operations := state.get("tally", {}).get("ops")) and not context.from_us:
            context.counts["answered_operations"] = operations["ok"] + operations["failed"]
            context.counts["unanswered_operations"] = operations["unknown"]
