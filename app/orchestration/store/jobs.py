"""Job operations: status updates, completion and cleanup of old Jobs."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.job import Job
from app.orchestration.objects.meta import JOB_TRACKING
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.events import JobFinished
from app.orchestration.protocol.operations import DeleteObject, UpdateJob
from app.orchestration.store.collection import client_finalizers, remove_if_finalized, start_deletion
from app.orchestration.store.pods import trim
from app.orchestration.store.responses import conflict
from app.orchestration.store.tables import Tables
from app.vocabulary.base import Event
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def update_job(store: ObjectStore, slot: int, op: UpdateJob) -> Outcome:
    """Store the Job's status, and remove the tracking finalizer from the counted pods."""
    job = store.jobs.get(op.key)
    if job is None or job.metadata.resource_version != op.resource_version or job.finished:
        return conflict(Job.KIND, op.key)
    updated = replace(job, status=op.status)
    events: list[Event] = [store.put(updated)]
    for key in () if updated.finished else op.counted:
        pod = store.pods.get(key)
        if pod is not None and JOB_TRACKING in pod.metadata.finalizers:
            events += _untrack(store, pod, op.at_us)
    if updated.finished:
        events += _finish(store, updated, op.at_us)
    return Outcome("ok", None, (*events, *trim(store, op.at_us)))


def _untrack(store: ObjectStore, pod: Pod, at_us: int) -> list[Event]:
    """Remove the tracking finalizer, and a deleted pod that was kept only to be counted."""
    stored = store.put(replace(pod, metadata=replace(pod.metadata, finalizers=client_finalizers(pod))))
    return [stored, *(remove_if_finalized(store, store.pods[pod.key], at_us) if pod.finished else ())]


def _finish(store: ObjectStore, job: Job, at_us: int) -> list[Event]:
    end = job.status.conditions[-1]
    store.mutate(Tables.end_job, job.key)
    status = job.status
    events: list[Event] = [JobFinished(job.key, end.type, end.reason, status.succeeded, status.failed)]
    for pod in store.pods_of(job):
        if not pod.finished:
            events += start_deletion(store, pod, DeleteObject(Pod.KIND, pod.key, at_us))
        elif JOB_TRACKING in pod.metadata.finalizers:
            events += _untrack(store, pod, at_us)
    surplus = len(store.finished_jobs) - store.finished_jobs_max
    for key in list(store.finished_jobs)[:surplus] if surplus > 0 else ():
        if key in store.finished_jobs:  # A cascade may have removed it. One with a finalizer stays.
            events += start_deletion(store, store.jobs[key], DeleteObject(Job.KIND, key, at_us, "Limit"))
    return events
