"""The desired number of active pods of a Job, and which pods to create or delete.

Source: kubernetes/kubernetes, pkg/controller/job/job_controller.go (manageJob, activePodsForRemoval),
indexed_job_utils.go (firstPendingIndexes, appendDuplicatedIndexPodsForRemoval).
"""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.controllers.job.backoff import IMMEDIATELY_US, Streak, finished_us
from app.orchestration.controllers.job.policies import index_failures, only_replaces_failed
from app.orchestration.controllers.job.view import JobView, valid_index
from app.orchestration.controllers.replica_set.order import deletion_order
from app.orchestration.objects.meta import JOB_TRACKING
from app.orchestration.objects.pod import Pod
from app.orchestration.settings import KubeSettings
from app.vocabulary.rules import rule

CHANGES_MAX = 500
"""Maximum pods created or deleted per reconcile (MaxPodCreateDeletePerSync)."""


class Adjustment(Struct):
    """Indexes to `create` (None for a NonIndexed Job), and keys of pods to `delete` or `release`.

    A surplus pod is first released from tracking and deleted only afterwards, so it never counts as failed.
    """

    create: list[int | None] = []
    delete: list[str] = []
    release: list[str] = []
    wake_us: int | None = None


@rule(
    "job",
    1,
    "job, manageJob",
    holds="missing > 0",
    owner="job.metadata.uid",
    active="len(view.active) + held",
    wanted="desired",
    succeeded="view.succeeded",
    change="result.create and 'created'",
)
def adjust(view: JobView, now_us: int, settings: KubeSettings) -> Adjustment:
    """Move the number of active pods towards the desired number. As in Kubernetes, deletions come first."""
    job = view.job
    desired = 0 if job.spec.suspend else _desired_active(view)
    surplus = max(0, len(view.active) - desired)
    removed = _removal(view, min(surplus, len(view.active)), now_us)[:CHANGES_MAX]
    if removed:
        kept = [pod.key for pod in removed if JOB_TRACKING in pod.metadata.finalizers]
        gone = [pod.key for pod in removed if JOB_TRACKING not in pod.metadata.finalizers]
        return Adjustment(delete=gone, release=kept)
    if job.spec.suspend:
        return Adjustment()
    held = len(view.terminating) if only_replaces_failed(job) else 0
    missing = min(desired - len(view.active) - held, CHANGES_MAX)
    return _creations(view, missing, now_us, settings) if missing > 0 else Adjustment()


def _desired_active(view: JobView) -> int:
    """Return the desired number of active pods."""
    spec = view.job.spec
    if spec.completions is None:
        return len(view.active) if view.succeeded else spec.parallelism
    return max(0, min(spec.parallelism, spec.completions - view.succeeded))


def _creations(view: JobView, missing: int, now_us: int, settings: KubeSettings) -> Adjustment:
    initial_us, max_us = settings.job_backoff_us, settings.job_backoff_max_us
    if not view.per_index:
        ready_us = view.streak.ready_us(initial_us, max_us)
        if ready_us > now_us:
            return Adjustment(wake_us=ready_us)
    if not view.job.indexed:
        return Adjustment(create=[None] * missing)
    pending = _pending_indexes(view, missing)
    if not view.per_index:
        return Adjustment(create=list(pending))
    ready = {index: _index_ready_us(view.delayed.get(index), initial_us, max_us) for index in pending}
    create: list[int | None] = [index for index in pending if ready[index] <= now_us]
    later = [ready_us for ready_us in ready.values() if ready_us > now_us]
    return Adjustment(create=create, wake_us=min(later, default=None))


def _index_ready_us(last: Pod | None, initial_us: int, max_us: int) -> int:
    """Return the earliest time at which the index may be retried."""
    if last is None:
        return IMMEDIATELY_US
    return Streak(sum(index_failures(last)) + 1, finished_us(last)).ready_us(initial_us, max_us)


def _pending_indexes(view: JobView, count: int) -> list[int]:
    """Return the lowest indexes that are neither active nor finished."""
    taken = {*view.done, *view.failed_indexes, *(pod.index for pod in view.active)}
    if only_replaces_failed(view.job):
        taken |= {pod.index for pod in view.terminating}
    free = (index for index in range(view.job.spec.completions or 0) if index not in taken)
    return [index for index, _ in zip(free, range(count), strict=False)]


def _removal(view: JobView, at_least: int, now_us: int) -> list[Pod]:
    """Select pods to remove: those with an invalid, completed or duplicate index, then the least useful."""
    order = deletion_order(view.active, {}, now_us)
    # Pods that were already released go first.
    order.sort(key=lambda pod: JOB_TRACKING in pod.metadata.finalizers)
    removed = [pod for pod in order if view.job.indexed and _is_superfluous(view, pod)]
    rest = [pod for pod in order if pod not in removed]
    if view.job.indexed:
        seen: dict[int | None, None] = {}
        for pod in reversed(list(rest)):
            if pod.index in seen:
                removed.append(pod)
                rest.remove(pod)
            seen[pod.index] = None
    return [*removed, *rest[: max(0, at_least - len(removed))]]


def _is_superfluous(view: JobView, pod: Pod) -> bool:
    return not valid_index(view.job, pod) or pod.index in view.done
