"""The Job controller's decisions: pods to create and delete, counters and conditions. Pure functions.

Source: kubernetes/kubernetes, pkg/controller/job/job_controller.go (syncJob, manageJob,
trackJobStatusAndRemoveFinalizers).
As in Kubernetes, a Job finishes in two steps: SuccessCriteriaMet or FailureTarget once the outcome is known, then
Complete or Failed once its last pod has terminated.
"""

from __future__ import annotations

from collections.abc import Container

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.containers.computation import combine, computation_of
from app.orchestration.controllers.job.manage import Adjustment, adjust
from app.orchestration.controllers.job.policies import is_failed, match_failure_policy, match_success_policy
from app.orchestration.controllers.job.view import JobView, classify, valid_index
from app.orchestration.objects.job import (
    COMPLETE,
    FAILED_CONDITION,
    FAILURE_TARGET,
    SUCCESS_CRITERIA_MET,
    SUSPENDED,
    Job,
    JobStatus,
    format_indexes,
)
from app.orchestration.objects.meta import JOB_TRACKING, Condition, condition_of, with_condition
from app.orchestration.objects.pod import SUCCEEDED, Pod
from app.orchestration.settings import KubeSettings
from app.vocabulary.ids import SECOND

COMPLETIONS_REACHED = ("CompletionsReached", "Reached expected number of succeeded pods")
BACKOFF_EXCEEDED = ("BackoffLimitExceeded", "Job has reached the specified backoff limit")
DEADLINE_EXCEEDED = ("DeadlineExceeded", "Job was active longer than specified deadline")
MAX_FAILED_INDEXES = (
    "MaxFailedIndexesExceeded",
    "Job has exceeded the specified maximal number of failed indexes",
)
FAILED_INDEXES = ("FailedIndexes", "Job has failed indexes")


class Plan(Struct, frozen=True):
    """The actions for one Job.

    status: the new status.
    counted: pods whose tracking finalizer is removed, because they are now counted or are released.
    create: completion indexes of the pods to create (None for each pod of a NonIndexed Job).
    delete: keys of pods that are no longer needed.
    wake_us: when to requeue for a backoff or deadline, or None.
    events: Events for the Job, as (type, reason, message).
    """

    status: JobStatus
    counted: tuple[str, ...] = ()
    create: tuple[int | None, ...] = ()
    delete: tuple[str, ...] = ()
    wake_us: int | None = None
    events: tuple[tuple[str, str, str], ...] = ()


def plan(job: Job, pods: list[Pod], now_us: int, settings: KubeSettings, lost: Container[str] = ()) -> Plan:
    """Plan one reconcile of a Job. `pods` must be in creation order.

    lost: nodes that are unready or gone. Unlike Kubernetes, the Job does not wait for their pods to terminate.
    """
    if job.finished:
        return Plan(job.status)
    if job.status.start_time is None and not job.spec.suspend:
        job = replace(job, status=replace(job.status, start_time=now_us))
    view = classify(job, pods)
    outcome = _outcome(view, now_us)
    adjustment = Adjustment()
    if outcome is not None:
        adjustment.delete = [pod.key for pod in view.active]
    elif job.metadata.deletion_timestamp is None:
        adjustment = adjust(view, now_us, settings)
    if outcome is None and _is_complete(view, adjustment):
        outcome = Condition(SUCCESS_CRITERIA_MET, "True", *COMPLETIONS_REACHED, now_us)
    status, counted = _count(view, outcome, adjustment)
    conditions, events = _conditions(view, outcome, adjustment, now_us, lost)
    if outcome is not None and outcome.type == SUCCESS_CRITERIA_MET and status.result is None:
        # Pods may be deleted while the Job waits for others to terminate.
        status = replace(status, result=_result(job, pods))
    if condition_of(conditions, COMPLETE) or condition_of(conditions, FAILED_CONDITION):
        status = replace(status, terminating=0)  # Its last status does not count the pods on lost nodes.
    if condition_of(conditions, COMPLETE) is not None:
        status = replace(status, completion_time=now_us)
    if any(reason == "Resumed" for _, reason, _ in events):
        status = replace(status, start_time=now_us)
    return Plan(
        replace(status, conditions=conditions),
        counted,
        tuple(adjustment.create),
        tuple(adjustment.delete),
        _wake(job, outcome, adjustment.wake_us),
        events,
    )


def _wake(job: Job, outcome: Condition | None, wake_us: int | None) -> int | None:
    deadline = job.spec.active_deadline_seconds
    started = job.status.start_time
    if outcome is not None or deadline is None or started is None or job.spec.suspend:
        return wake_us
    ends_us = started + deadline * SECOND
    return ends_us if wake_us is None else min(wake_us, ends_us)


def _outcome(view: JobView, now_us: int) -> Condition | None:
    """Return the SuccessCriteriaMet or FailureTarget condition if the Job's outcome is decided."""
    job, conditions = view.job, view.job.status.conditions
    known = condition_of(conditions, SUCCESS_CRITERIA_MET) or condition_of(conditions, FAILURE_TARGET)
    if known is not None and known.status == "True":
        return known
    message = _failing_rule(view)
    if message:
        return Condition(FAILURE_TARGET, "True", "PodFailurePolicy", message, now_us)
    why = _failure_reason(view, now_us)
    if why is not None:
        return Condition(FAILURE_TARGET, "True", *why, now_us)
    if job.indexed:
        message = match_success_policy(job.spec.success_policy, job.spec.completions or 0, view.done)
        if message:
            return Condition(SUCCESS_CRITERIA_MET, "True", "SuccessPolicy", message, now_us)
    return None


def _failing_rule(view: JobView) -> str:
    policy = view.job.spec.pod_failure_policy
    if policy is None:
        return ""
    failed = (pod for pod in view.pods if is_failed(pod, view.job))
    return next(
        (effect.message for pod in failed if (effect := match_failure_policy(policy, pod)).message), ""
    )


def _failure_reason(view: JobView, now_us: int) -> tuple[str, str] | None:
    """Return (reason, message) if the Job has failed."""
    job, spec = view.job, view.job.spec
    if view.failed > spec.backoff_limit or _restarted_too_often(view):
        return BACKOFF_EXCEEDED
    started, deadline = job.status.start_time, spec.active_deadline_seconds
    if deadline is not None and started is not None and not spec.suspend:
        if now_us - started >= deadline * SECOND:
            return DEADLINE_EXCEEDED
    if view.per_index and view.failed_indexes:
        if spec.max_failed_indexes is not None and len(view.failed_indexes) > spec.max_failed_indexes:
            return MAX_FAILED_INDEXES
        if len(view.failed_indexes) + len(view.done) >= (spec.completions or 0):
            return FAILED_INDEXES
    return None


def _restarted_too_often(view: JobView) -> bool:
    """With restartPolicy OnFailure, check the total restarts of all unfinished pods against backoffLimit."""
    spec = view.job.spec
    if spec.template.spec.restart_policy != "OnFailure":
        return False
    restarts = sum(_restarts(pod) for pod in view.pods if not pod.finished)
    return restarts > 0 if spec.backoff_limit == 0 else restarts >= spec.backoff_limit


def _restarts(pod: Pod) -> int:
    status = pod.status
    containers = (*status.init_container_statuses, *status.container_statuses)
    return sum(container.restart_count for container in containers) if containers else status.restart_count


def _is_complete(view: JobView, adjustment: Adjustment) -> bool:
    """Check whether enough pods succeeded and none remain active."""
    if len(view.active) > len(adjustment.delete) or adjustment.create:
        return False
    completions = view.job.spec.completions
    return view.succeeded > 0 if completions is None else view.succeeded >= completions


def _count(
    view: JobView, outcome: Condition | None, adjustment: Adjustment
) -> tuple[JobStatus, tuple[str, ...]]:
    """Return the status with updated counters, and the pods that are newly counted."""
    job, old = view.job, view.job.status
    keep_results = computation_of(job.spec.template.metadata.annotations) is not None
    succeeded, failed, counted = old.succeeded, old.failed, list(adjustment.release)
    for pod in view.pods:
        broken = is_failed(pod, job)
        if JOB_TRACKING not in pod.metadata.finalizers or not _is_countable(view, pod, outcome, broken):
            continue
        if pod.status.phase == SUCCEEDED:
            succeeded += not job.indexed
            if keep_results and not job.terminating:
                continue
        elif broken or (outcome is not None and outcome.type == FAILURE_TARGET):
            counts = match_failure_policy(job.spec.pod_failure_policy, pod).counts
            failed += counts and valid_index(job, pod)
        counted.append(pod.key)
    gone = {*adjustment.delete}
    left = [pod for pod in view.active if pod.key not in gone]
    status = replace(
        old,
        active=len(left) + len(adjustment.create),
        ready=sum(pod.ready for pod in left),
        terminating=len(view.terminating) + len(view.active) - len(left),
        succeeded=len(view.done) if job.indexed else succeeded,
        failed=failed,
        completed_indexes=format_indexes(view.done) if job.indexed else "",
        failed_indexes=format_indexes(view.failed_indexes),
        failure_streak=view.streak.failures,
        failure_time=view.streak.last_us,
    )
    return status, tuple(dict.fromkeys(counted))


def _is_countable(view: JobView, pod: Pod, outcome: Condition | None, broken: bool) -> bool:
    """Check whether the pod can be counted now. A failed pod waits until its replacement inherits its failure count."""
    if view.job.terminating or outcome is not None or pod.status.phase == SUCCEEDED:
        return True
    if not broken:
        return False
    if not pod.finished and not match_failure_policy(view.job.spec.pod_failure_policy, pod).counts:
        return False  # It may still succeed on an unreachable node.
    return pod.index is None or view.delayed.get(pod.index) is not pod


def _conditions(
    view: JobView, outcome: Condition | None, adjustment: Adjustment, now_us: int, lost: Container[str]
) -> tuple[tuple[Condition, ...], tuple[tuple[str, str, str], ...]]:
    """Return the conditions and the Events."""
    conditions = view.job.status.conditions
    if outcome is None:
        return _suspension(view, now_us)
    if condition_of(conditions, outcome.type) is None:
        conditions = with_condition(conditions, outcome)
    if any(pod.spec.node_name not in lost for pod in view.terminating) or adjustment.delete:
        return conditions, ()
    if outcome.type == SUCCESS_CRITERIA_MET:
        end = Condition(COMPLETE, "True", outcome.reason, outcome.message, now_us)
        return with_condition(conditions, end), (("Normal", "Completed", "Job completed"),)
    end = Condition(FAILED_CONDITION, "True", outcome.reason, outcome.message, now_us)
    return with_condition(conditions, end), (("Warning", outcome.reason, outcome.message),)


def _suspension(view: JobView, now_us: int) -> tuple[tuple[Condition, ...], tuple[tuple[str, str, str], ...]]:
    """Update the Suspended condition. A Job that was never suspended has none."""
    conditions, wanted = view.job.status.conditions, view.job.spec.suspend
    old = condition_of(conditions, SUSPENDED)
    if wanted == (old is not None and old.status == "True") or view.job.terminating:
        return conditions, ()
    if wanted:
        new = Condition(SUSPENDED, "True", "JobSuspended", "Job suspended", now_us)
        return with_condition(conditions, new), (("Normal", "Suspended", "Job suspended"),)
    new = Condition(SUSPENDED, "False", "JobResumed", "Job resumed", now_us)
    return with_condition(conditions, new), (("Normal", "Resumed", "Job resumed"),)


def _result(job: Job, pods: list[Pod]) -> object:
    computation = computation_of(job.spec.template.metadata.annotations)
    if computation is None:
        return None
    results: dict[int, object] = {}
    for pod in pods:
        if pod.status.phase == SUCCEEDED and pod.index is not None:
            results.setdefault(pod.index, pod.status.result)
    return combine(computation, results)
