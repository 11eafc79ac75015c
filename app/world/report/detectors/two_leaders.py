"""Report the time in which several running replicas act as leaders."""

from __future__ import annotations

from app.checking.health.leaders import claimants_of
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
    KINDS = ("two-leaders",)

    @on(
        "leader-ready", "leader-stepped-down", "node-killed", "machine-removed", "node-paused", "node-resumed"
    )
    def on_change(self, context: Context, event: Event | None) -> None:
        running = claimants_of(context.cluster)
        if len(running) < 2:
            context.end("two-leaders")
            return
        cause = context.separation(running[0], running[-1]) or context.causes.of_entry(context.seq)
        episode = context.begin("two-leaders", "", "warning", cause or _election_cause(context))
        context.episodes.update(episode, running, leaders=running, newest=running[-1])

    def restore(self, context: Context, state: ClusterState) -> None:
        self.on_change(context, None)
