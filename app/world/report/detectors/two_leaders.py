"""Report the time in which several running replicas act as leaders."""

from __future__ import annotations

from typing import Any

from app.consensus.log_events import LeaderReady
from app.vocabulary.base import ClusterState, Event
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.model import Action


def _election_cause(context: Context) -> Action | None:
    """Return what caused the election that has just ended. That fault may have been repaired since."""
    recent = context.episodes.ended_since(context.now_us - context.constants.get("election_us_min", 0))
    episodes = (*context.episodes.open.items(), *recent)
    return next((one.cause for _, one in episodes if one.kind in ("no-leader", "no-quorum")), None)


class TwoLeaders(Detector):
    """leaders: those that are ready and have not stepped down, the oldest first."""

    KINDS = ("two-leaders",)

    leaders: list[str] = []

    @on("leader-ready", "leader-stepped-down", "node-killed", "machine-removed")
    def on_role(self, context: Context, event: Any) -> None:
        self.leaders = [node for node in self.leaders if node != event.node]
        if type(event) is LeaderReady:
            self.leaders.append(event.node)
        self.on_change(context, event)

    @on("node-paused", "node-resumed")
    def on_change(self, context: Context, event: Event | None) -> None:
        running = [node for node in self.leaders if context.node(node).get("state") == "up"]
        if len(running) < 2:
            context.end("two-leaders")
            return
        cause = context.separation(running[0], running[-1]) or context.causes.of_entry(context.seq)
        episode = context.begin("two-leaders", "", "warning", cause or _election_cause(context))
        context.episodes.update(episode, running, leaders=running, newest=running[-1])

    def restore(self, context: Context, state: ClusterState) -> None:
        memories = state.get("memory", {}).items()
        self.leaders = [
            node
            for _, node in sorted((one.get("ballot"), node) for node, one in memories if one.get("leading"))
        ]
        self.on_change(context, None)
