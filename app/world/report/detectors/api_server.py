"""Report the time in which Kubernetes is stopped because its API server is, with the Jobs that wait for it."""

from __future__ import annotations

from typing import Any

from app.vocabulary.base import Event
from app.world.report.context import Context
from app.world.report.detector import Detector, on

KIND = "kubernetes-stopped"


class ApiServer(Detector):
    """The stop is no downtime: the replicas still commit, and running pods still serve."""

    KINDS = (KIND,)

    @on("kubernetes-stopped")
    def on_stopped(self, context: Context, event: Any) -> None:
        episode = context.begin(KIND, "", "warning", context.causes.active.get(f"node/{event.node}"))
        context.episodes.update(episode, [event.node], jobs=0)
        _add_waiting_jobs(context, context.inventory.count_open_jobs())

    @on("task-requested")
    def on_job_requested(self, context: Context, event: Event) -> None:
        _add_waiting_jobs(context, 1)

    @on("kubernetes-resumed")
    def on_resumed(self, context: Context, event: Event) -> None:
        context.end(KIND)


def _add_waiting_jobs(context: Context, count: int) -> None:
    if count and (episode := context.ongoing(KIND)):
        episode.severity = "error"
        context.episodes.update(episode, jobs=episode.details["jobs"] + count)
