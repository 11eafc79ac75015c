"""PodScheduled conditions for pods that PreEnqueue keeps out of the queue."""

from __future__ import annotations

from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import POD_SCHEDULED, Pod
from app.orchestration.protocol.operations import MarkUnschedulable
from app.orchestration.scheduler.plugins.gang_scheduling import NAME as GANGS
from app.orchestration.scheduler.queue import GATED, QueuedPod
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Moment
from app.vocabulary.ids import SECOND, Ballot

GANG_DELAY_US = SECOND
"""Delay before reporting that a pod waits for its group, since the other pods of a manifest arrive right away."""

GATED_REASON, GATED_MESSAGE = "SchedulingGated", "Scheduling is blocked due to non-empty scheduling gates"


class Gating:
    """Pending condition updates. `pods` maps a key to (queue entry, causing log entry, due time)."""

    def __init__(self, ballot: Ballot) -> None:
        self.ballot = ballot
        self.pods: dict[str, tuple[QueuedPod, int, int]] = {}

    def observe(self, at: Moment, pod: Pod, waiting: QueuedPod) -> None:
        """Queue a condition update, if one is needed, after the pod or its group changed."""
        if waiting.queue == GATED:
            condition = condition_of(pod.status.conditions, POD_SCHEDULED)
            if condition is None or (condition.reason, condition.message) != _reason_and_message(waiting):
                delay_us = GANG_DELAY_US if waiting.refused_by == (GANGS,) else 0
                self.pods[pod.key] = (waiting, at.cause, at.now_us + delay_us)

    def due_writes(self, at: Moment, store: ObjectStore) -> list[tuple[MarkUnschedulable, int]]:
        """Return the condition updates that are due."""
        writes = []
        due = [(key, it[0], it[1]) for key, it in self.pods.items() if it[2] <= at.now_us]
        for key, waiting, cause in due:
            del self.pods[key]
            pod = store.pods.get(key)
            if pod is not None and waiting.queue == GATED:
                reason, message = _reason_and_message(waiting)
                version = pod.metadata.resource_version
                mark = MarkUnschedulable(key, version, message, at.wall_us, self.ballot, reason=reason)
                writes.append((mark, cause))
        return writes

    def next_us(self) -> int | None:
        """Return the time of the next due update, if any."""
        return min((from_us for _, _, from_us in self.pods.values()), default=None)


def _reason_and_message(waiting: QueuedPod) -> tuple[str, str]:
    """Return the condition's (reason, message), using the API server's wording for scheduling gates."""
    if waiting.refused_by == (GANGS,):
        return "Unschedulable", ", ".join(waiting.gated)
    return GATED_REASON, GATED_MESSAGE
