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
        context.episodes.update(episode, [event.node])
        _count_waiting_jobs(context)

    @on("task-requested", "job-started", "job-finished", "node-killed")
    def on_jobs_changed(self, context: Context, event: Event) -> None:
        """A Job that was being committed still changes, and a client that crashes stops asking for its Jobs."""
        _count_waiting_jobs(context)

    @on("kubernetes-resumed")
    def on_resumed(self, context: Context, event: Event) -> None:
        context.end(KIND)


def _count_waiting_jobs(context: Context) -> None:
    if episode := context.ongoing(KIND):
        if jobs := context.inventory.count_open_jobs():
            episode.severity = "error"
        context.episodes.update(episode, jobs=jobs)
