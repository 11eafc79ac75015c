"""Keep the context's cluster state and plain counts up to date."""

from __future__ import annotations

from typing import Any

from app.checking.health.responses import RESPONSE_TAGS
from app.consensus.client import OperationEnded
from app.consensus.events import ValueChosen
from app.consensus.log_events import LeaderReady
from app.vocabulary.base import ClusterState, Event
from app.vocabulary.state import fold
from app.world.events import LeadershipTallied
from app.world.report.causes import NETWORK_KINDS
from app.world.report.context import Context, LeaderChanged
from app.world.report.detector import Detector, on

BALLOT_TAGS = ("ballot-promised", "term-followed", "state-given", "disk-changed", "leader-ready")
"""The events after which the tally may name a leader that is outbid."""
_TRACKED_KINDS = ("run", "node", "configuration", *NETWORK_KINDS)


class Cluster(Detector):
    """last_slot: the highest committed one. A new leader can commit a slot again."""

    last_slot: int = 0
    leader: str = ""

    @on(*RESPONSE_TAGS)
    def on_event(self, context: Context, event: Any) -> None:
        context.responses.apply(event.__struct_config__.tag, event, context.now_us)
        if context.responses.leader != self.leader:
            self._announce_leader(context)

    @on("leader-ready", "leader-stepped-down")
    def on_claim(self, context: Context, event: Any) -> None:
        claim = {"ballot": [event.ballot.round, event.ballot.node], "leading": type(event) is LeaderReady}
        fold(context.cluster, [("memory", event.node, claim)])

    @on(*BALLOT_TAGS)
    def on_ballot(self, context: Context, event: Event) -> None:
        fold(context.cluster, [change for change in event.changes() if change[0] == "node"])
        context.responses.update_leader(context.now_us)
        if context.leader != self.leader:
            self._announce_leader(context)

    def _announce_leader(self, context: Context) -> None:
        self.leader = context.leader
        context.signals.append(LeaderChanged())

    @on("delivery-set")
    def on_delivery(self, context: Context, event: Any) -> None:
        context.set_manual(event.manual)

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
        context.cluster["memory"] = {
            node: {name: memory.get(name) for name in ("role", "ballot", "leading")}
            for node, memory in memories.items()
        }
        context.set_manual(False)
        context.running = {node: len(one["running"]) for node, one in memories.items() if one.get("running")}
        # A slot that was committed before an earlier one is not applied yet.
        applied = [memory.get("applied", 0) for memory in memories.values()]
        self.last_slot = max([*applied, *map(int, state.get("commit", {}))], default=0)
        if tally := state.get("tally", {}).get("leadership"):
            event = LeadershipTallied(
                tally["leader"], tally["led_us"], tally["since_us"], tally["changes"], None
            )
            context.responses.apply("leadership-tallied", event, tally["since_us"] or context.now_us)
        if (operations := state.get("tally", {}).get("ops")) and not context.from_us:
            context.counts["answered_operations"] = operations["ok"] + operations["failed"]
            context.counts["unanswered_operations"] = operations["unknown"]
