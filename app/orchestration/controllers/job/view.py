"""Classification of a Job's pods for one reconcile.

Source: kubernetes/kubernetes, pkg/controller/job/job_controller.go (syncJob, getNewFinishedPods),
indexed_job_utils.go.
"""

from __future__ import annotations

from msgspec import Struct

from app.orchestration.controllers.job.backoff import Streak, finished_us, streak_after
from app.orchestration.controllers.job.policies import (
    index_failures,
    is_failed,
    is_index_failed,
    match_failure_policy,
)
from app.orchestration.objects.job import Job, parse_indexes
from app.orchestration.objects.meta import JOB_TRACKING
from app.orchestration.objects.pod import COMPUTATION, SUCCEEDED, Pod


class JobView(Struct):
    """A Job and its pods, classified.

    active: pods that are neither finished nor terminating.
    terminating: unfinished pods that are being deleted.
    succeeded, failed: the counts in the status plus the pods not counted yet.
    done, failed_indexes: succeeded indexes and permanently failed indexes.
    delayed: by index, the failed pod whose failure count its replacement will inherit.
    """

    job: Job
    pods: list[Pod]
    active: list[Pod]
    terminating: list[Pod]
    succeeded: int
    failed: int
    streak: Streak
    done: list[int]
    failed_indexes: list[int]
    delayed: dict[int, Pod]

    @property
    def per_index(self) -> bool:
        return self.job.indexed and self.job.spec.backoff_limit_per_index is not None


def classify(job: Job, pods: list[Pod]) -> JobView:
    """Classify the Job's pods, which must be in creation order."""
    status = job.status
    fresh = [pod for pod in pods if JOB_TRACKING in pod.metadata.finalizers and valid_index(job, pod)]
    succeeded = [pod for pod in fresh if pod.status.phase == SUCCEEDED]
    failed = [pod for pod in fresh if is_failed(pod, job)]
    policy = job.spec.pod_failure_policy
    counting = [pod for pod in failed if match_failure_policy(policy, pod).counts]
    done = [index for index in parse_indexes(status.completed_indexes) if index < (job.spec.completions or 0)]
    if status.result is None and COMPUTATION in job.spec.template.metadata.annotations:
        done = []  # Only its pod has a piece's result, so the piece runs again if that pod is deleted.
    if job.indexed:
        done = sorted({*done, *(pod.index for pod in succeeded if pod.index is not None)})
    view = JobView(
        job,
        pods,
        active=[pod for pod in pods if not pod.finished and not pod.terminating],
        terminating=[pod for pod in pods if not pod.finished and pod.terminating],
        succeeded=len(done) if job.indexed else status.succeeded + len(succeeded),
        failed=status.failed + len(counting),
        streak=_streak(job, succeeded, failed, counting),
        done=done,
        failed_indexes=[],
        delayed={},
    )
    if view.per_index:
        _classify_indexes(view, failed)
    return view


def _streak(job: Job, succeeded: list[Pod], failed: list[Pod], counting: list[Pod]) -> Streak:
    """Update the failure streak. An ignored failure joins it only once its pod finishes. Unused with per-index limits."""
    if job.spec.backoff_limit_per_index is not None:
        return Streak()
    old = Streak(job.status.failure_streak, job.status.failure_time)
    ended = [pod for pod in failed if pod.finished or pod in counting]
    return streak_after(old, _uncounted(completed_indexes(job), succeeded), ended)


def completed_indexes(job: Job) -> dict[int, None]:
    """Return the completed indexes recorded in the status."""
    return dict.fromkeys(parse_indexes(job.status.completed_indexes))


def _uncounted(known: dict[int, None], succeeded: list[Pod]) -> list[Pod]:
    """Drop successes that are already counted. A pod with a result keeps its finalizer until the Job finishes."""
    return [pod for pod in succeeded if pod.index is None or pod.index not in known]


def valid_index(job: Job, pod: Pod) -> bool:
    """Check that a pod of an Indexed Job has an index within range."""
    if not job.indexed:
        return True
    return pod.index is not None and 0 <= pod.index < (job.spec.completions or 0)


def _classify_indexes(view: JobView, failed: list[Pod]) -> None:
    job = view.job
    completions = job.spec.completions or 0
    old = [index for index in parse_indexes(job.status.failed_indexes) if index < completions]
    new = [pod.index for pod in failed if pod.index is not None and is_index_failed(pod, job)]
    view.failed_indexes = sorted({*old, *new})
    settled = {*view.done, *view.failed_indexes, *(pod.index for pod in view.active)}
    for pod in failed:
        if pod.index is None or pod.index in settled:
            continue
        last = view.delayed.get(pod.index)
        if last is None or (
            sum(index_failures(last)) <= sum(index_failures(pod)) and finished_us(last) <= finished_us(pod)
        ):
            view.delayed[pod.index] = pod
