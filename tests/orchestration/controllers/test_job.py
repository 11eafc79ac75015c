"""The actions that the Job controller plans for a given set of pods."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.orchestration.containers.computation import PRIMES, Computation
from app.orchestration.controllers.job import free_name, new_pod, plan
from app.orchestration.controllers.job.decide import BACKOFF_EXCEEDED
from app.orchestration.objects.job import (
    COMPLETE,
    FAILED_CONDITION,
    FAILURE_TARGET,
    IGNORE,
    INDEXED,
    Job,
    JobSpec,
    JobStatus,
    PodConditionPattern,
    PodFailurePolicy,
    PodFailureRule,
)
from app.orchestration.objects.meta import ObjectMeta, condition_of
from app.orchestration.objects.pod import EVICTED, LOST, Container, Pod, PodSpec, PodStatus, PodTemplate
from app.orchestration.settings import CLASSROOM
from app.vocabulary.ids import SECOND

NOW = 100 * SECOND
IGNORE_DISRUPTIONS = PodFailurePolicy(
    (PodFailureRule(IGNORE, on_pod_conditions=(PodConditionPattern("DisruptionTarget"),)),)
)


def job(parallelism=2, completions=5, indexed=True, backoff=6, annotations=None, **status) -> Job:
    spec = PodSpec((Container("main"),), restart_policy="Never")
    template = PodTemplate(spec, ObjectMeta("", annotations=annotations or {}))
    mode = INDEXED if indexed else "NonIndexed"
    counts = {"active": 0, "succeeded": 0, "failed": 0, **status}
    return Job(
        ObjectMeta("j", "default", uid="u"),
        JobSpec(template, parallelism, completions, mode, backoff),
        JobStatus(**counts),
    )


def with_spec(owner: Job, **fields) -> Job:
    return replace(owner, spec=replace(owner.spec, **fields))


def pod(
    owner: Job, index: int | None, phase="Pending", name="", counted=False, deleted=False, **status
) -> Pod:
    created = new_pod(owner, index, name or f"j-{index}-{phase}", CLASSROOM)
    metadata = created.metadata
    if counted:
        metadata = replace(metadata, finalizers=())
    if deleted:
        metadata = replace(metadata, deletion_timestamp=1)
    return replace(created, metadata=metadata, status=PodStatus(phase, **status))


def plan_for(owner: Job, pods=(), now_us=NOW):
    return plan(owner, list(pods), now_us, CLASSROOM)


def test_starts_with_the_lowest_indexes():
    assert plan_for(job()).create == (0, 1)


def test_next_index_follows_a_completed_one():
    owner = job()
    planned = plan_for(owner, [pod(owner, 0, "Succeeded"), pod(owner, 1, "Running")])
    assert planned.create == (2,)
    assert planned.status.completed_indexes == "0"
    assert planned.counted == ("default/j-0-Succeeded",)


def test_counted_pods_are_not_counted_again():
    owner = job(indexed=False, succeeded=1)
    assert plan_for(owner, [pod(owner, None, "Succeeded", counted=True)]).status.succeeded == 1


def test_two_copies_of_an_index_are_one_completion():
    owner = job()
    copies = [pod(owner, 0, "Succeeded", "a", deleted=True), pod(owner, 0, "Succeeded", "b")]
    planned = plan_for(owner, copies)
    assert (planned.status.succeeded, planned.status.completed_indexes) == (1, "0")
    assert planned.counted == ("default/a", "default/b")


def test_duplicate_of_completed_index_is_released_then_deleted():
    owner = job()
    late = pod(owner, 0, "Succeeded", "late", deleted=True)
    assert plan_for(owner, [late, pod(owner, 0, "Running", "copy")]).counted == (
        "default/copy",
        "default/late",
    )
    planned = plan_for(owner, [late, pod(owner, 0, "Running", "copy", counted=True)])
    assert (planned.delete, planned.status.failed) == (("default/copy",), 0)


def test_terminating_pod_is_not_counted_repeatedly():
    owner = with_spec(job(parallelism=1, completions=1), pod_failure_policy=IGNORE_DISRUPTIONS)
    pods = [pod(owner, 0, "Running", "old", deleted=True, reason=EVICTED), pod(owner, 0, "Running", "new")]
    once = plan_for(owner, pods)
    assert plan_for(replace(owner, status=once.status), pods).status == once.status
    assert once.counted == ()


def test_terminating_pod_is_replaced_immediately():
    owner = job(parallelism=1, completions=1)
    assert plan_for(owner, [pod(owner, 0, "Running", deleted=True)]).create == (0,)


@pytest.mark.parametrize("reason", [EVICTED, LOST, "OutOfcpu", "OutOfmemory"])
def test_policy_can_ignore_disruptions(reason):
    owner = with_spec(job(parallelism=1, completions=1, backoff=0), pod_failure_policy=IGNORE_DISRUPTIONS)
    planned = plan_for(owner, [pod(owner, 0, "Failed", reason=reason)])
    assert (planned.status.failed, condition_of(planned.status.conditions, FAILURE_TARGET)) == (0, None)


def test_disruptions_count_as_failures_without_a_policy():
    owner = job(parallelism=1, completions=1, backoff=0)
    planned = plan_for(owner, [pod(owner, 0, "Failed", reason=EVICTED)])
    assert (planned.status.failed, planned.status.conditions[-1].reason) == (1, "BackoffLimitExceeded")


def test_failed_pod_is_replaced_after_backoff():
    owner = job(parallelism=1, completions=1)
    failed = [pod(owner, 0, "Failed", finish_time=NOW)]
    planned = plan_for(owner, failed)
    assert (planned.create, planned.wake_us) == ((), NOW + CLASSROOM.job_backoff_us)
    assert plan_for(owner, failed, now_us=NOW + CLASSROOM.job_backoff_us).create == (0,)


def test_backoff_limit_fails_the_job_and_stops_the_rest():
    owner = job(backoff=1, failed=1)
    planned = plan_for(owner, [pod(owner, 0, "Failed"), pod(owner, 1, "Running")])
    assert [c.type for c in planned.status.conditions] == [FAILURE_TARGET]
    assert planned.delete == ("default/j-1-Running",)
    assert (planned.status.active, planned.status.failed, planned.status.terminating) == (0, 3, 1)
    end = plan_for(replace(owner, status=planned.status), [pod(owner, 0, "Failed", counted=True)])
    condition = condition_of(end.status.conditions, FAILED_CONDITION)
    assert condition is not None
    assert (condition.reason, condition.message) == BACKOFF_EXCEEDED
    assert end.events == (("Warning", *BACKOFF_EXCEEDED),)


def test_complete_when_every_index_is_done():
    owner = job(completions=2)
    planned = plan_for(owner, [pod(owner, 0, "Succeeded"), pod(owner, 1, "Succeeded")])
    assert condition_of(planned.status.conditions, COMPLETE) is not None
    assert (planned.status.completed_indexes, planned.status.completion_time) == ("0,1", NOW)
    assert planned.create == ()


def test_out_of_range_index_is_ignored():
    owner = job(completions=2)
    assert plan_for(owner, [pod(owner, 7, "Succeeded")]).status.succeeded == 0


def test_work_queue_ends_when_one_succeeded_and_none_is_active():
    owner = job(parallelism=3, completions=None, indexed=False)
    assert plan_for(owner).create == (None, None, None)
    waiting = plan_for(owner, [pod(owner, None, "Succeeded", "a"), pod(owner, None, "Running", "b")])
    assert (waiting.create, waiting.status.conditions) == ((), ())
    done = plan_for(owner, [pod(owner, None, "Succeeded", "a"), pod(owner, None, "Succeeded", "b")])
    assert condition_of(done.status.conditions, COMPLETE) is not None


def test_excess_pending_pods_are_deleted_first():
    owner = job(parallelism=1, completions=5, indexed=False)
    running = pod(owner, None, "Running", "b")
    assert plan_for(owner, [pod(owner, None, "Pending", "a"), running]).counted == ("default/a",)
    assert plan_for(owner, [pod(owner, None, "Pending", "a", counted=True), running]).delete == ("default/a",)


def test_job_with_zero_completions_completes_immediately():
    assert condition_of(plan_for(job(completions=0)).status.conditions, COMPLETE) is not None


def test_results_are_combined_by_index():
    owner = job(completions=2, annotations=Computation(PRIMES, 100, 2).annotations())
    pods = [pod(owner, 1, "Succeeded", result=10), pod(owner, 0, "Succeeded", result=15)]
    assert plan_for(owner, pods).status.result == {"primes": 25, "upto": 100}


def test_partial_results_are_kept_until_all_arrive():
    owner = job(completions=2, annotations=Computation(PRIMES, 100, 2).annotations())
    assert plan_for(owner, [pod(owner, 1, "Succeeded", result=10)]).counted == ()


def test_pod_names_include_index_and_attempt():
    owner = job()
    assert free_name(owner, 3, 0, {}) == "j-3"
    assert free_name(owner, 3, 0, {"default/j-3": None}) == "j-3-r2"
    assert free_name(owner, None, 2, {"default/j-2": None}, {"default/j-3": None}) == "j-4"
