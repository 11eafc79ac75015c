"""Job (`batch/v1`)."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar

from app.orchestration.objects.fields import (
    INT32_MAX,
    bad_value,
    expected,
    integer,
    label,
    list_of,
    one_of,
    qualified_name,
    text,
)
from app.orchestration.objects.meta import Condition, KubeObject, KubeStruct, condition_of
from app.orchestration.objects.pod import DISRUPTION_TARGET, PodTemplate
from app.orchestration.objects.rules import Rule

COMPLETE, FAILED_CONDITION, SUSPENDED = "Complete", "Failed", "Suspended"
FAILURE_TARGET, SUCCESS_CRITERIA_MET = "FailureTarget", "SuccessCriteriaMet"
INDEXED, NON_INDEXED = "Indexed", "NonIndexed"


FAIL_JOB, FAIL_INDEX, IGNORE, COUNT = "FailJob", "FailIndex", "Ignore", "Count"
TERMINATING_OR_FAILED, ONLY_FAILED = "TerminatingOrFailed", "Failed"
PODS_MAX = 1_000


def read_indexes(value: Any, where: str) -> str:
    """Validate a set of indexes such as "1,3-5"."""
    allowed = expected("ascending-indexes", is_logged=False)
    written = text(value, where)
    try:
        # Bound the numbers before a range is expanded.
        numbers = written.replace("-", ",").split(",")
        bounded = all(one.isdigit() and int(one) <= PODS_MAX for one in numbers if one)
        read = parse_indexes(written) if len(written) <= 500 and bounded else []
    except ValueError:
        read = []
    if not read or read != sorted(set(read)):
        raise bad_value(where, value, allowed)
    return written


class ExitCodes(KubeStruct, frozen=True):
    """An exit code requirement. An empty `container_name` matches all containers."""

    operator: Annotated[str, Rule(one_of("In", "NotIn"))]
    values: Annotated[tuple[int, ...], Rule(list_of(integer(0, INT32_MAX), 1, 255))]
    container_name: Annotated[str, Rule(label)] = ""


class PodConditionPattern(KubeStruct, frozen=True):
    type: Annotated[str, Rule(qualified_name)]
    status: Annotated[str, Rule(one_of("True", "False", "Unknown"))] = "True"


class PodFailureRule(KubeStruct, frozen=True):
    """An action, with exactly one of the two kinds of requirement."""

    action: Annotated[str, Rule(one_of(FAIL_JOB, FAIL_INDEX, IGNORE, COUNT))]
    on_exit_codes: ExitCodes | None = None
    on_pod_conditions: Annotated[tuple[PodConditionPattern, ...], Rule(items=(0, 20))] = ()


class PodFailurePolicy(KubeStruct, frozen=True):
    rules: Annotated[tuple[PodFailureRule, ...], Rule(items=(0, 20))]


class SuccessRule(KubeStruct, frozen=True):
    """Requires `succeeded_count` (None: all) of the `succeeded_indexes` (such as "1,3-5"; "": any index)."""

    succeeded_indexes: Annotated[str, Rule(read_indexes)] = ""
    succeeded_count: Annotated[int | None, Rule(integer(1, INT32_MAX))] = None


class SuccessPolicy(KubeStruct, frozen=True):
    rules: Annotated[tuple[SuccessRule, ...], Rule(items=(1, 20))]


NUMBERED = "synod/numbered"
"""The annotation of a Job whose name is its `generateName` and the next of 1, 2, 3."""

IGNORE_DISRUPTIONS = PodFailurePolicy(
    (PodFailureRule(IGNORE, on_pod_conditions=(PodConditionPattern(DISRUPTION_TARGET),)),)
)
"""The policy of submitted tasks: disrupted pods do not count towards the backoff limit."""


class JobSpec(KubeStruct, frozen=True):
    """If `completions` is None, the Job is a work queue, complete once a pod has succeeded and none is active.

    backoff_limit: defaults to 2^31 - 1 if `backoff_limit_per_index` is set, as in Kubernetes.
    """

    template: PodTemplate
    parallelism: Annotated[int, Rule(integer(0, PODS_MAX))] = 1
    completions: Annotated[int | None, Rule(integer(0, PODS_MAX))] = None
    completion_mode: Annotated[str, Rule(one_of(INDEXED, NON_INDEXED), immutable=True)] = NON_INDEXED
    backoff_limit: Annotated[int, Rule(integer(0, INT32_MAX))] = 6
    backoff_limit_per_index: Annotated[int | None, Rule(integer(0, INT32_MAX), immutable=True)] = None
    max_failed_indexes: Annotated[int | None, Rule(integer(0, INT32_MAX))] = None
    active_deadline_seconds: Annotated[int | None, Rule(integer(1, INT32_MAX))] = None
    pod_failure_policy: Annotated[PodFailurePolicy | None, Rule(immutable=True)] = None
    success_policy: Annotated[SuccessPolicy | None, Rule(immutable=True)] = None
    suspend: bool = False
    ttl_seconds_after_finished: Annotated[int | None, Rule(integer(0, INT32_MAX))] = None
    pod_replacement_policy: Annotated[str, Rule(one_of(TERMINATING_OR_FAILED, ONLY_FAILED))] = (
        TERMINATING_OR_FAILED
    )


class JobStatus(KubeStruct, frozen=True):
    """The Job's counters and conditions.

    completed_indexes, failed_indexes: in the format "0-2,5". The latter is empty without a per-index limit.
    result: the combined result of a computation.
    failure_streak, failure_time: the failures since the last success and the time of the latest, for the backoff.
    """

    active: int
    succeeded: int
    failed: int
    completed_indexes: str = ""
    conditions: tuple[Condition, ...] = ()
    start_time: int | None = None
    completion_time: int | None = None
    failure_time: int | None = None
    result: Any = None
    failed_indexes: str = ""
    terminating: int = 0
    ready: int = 0
    failure_streak: int = 0


class Job(KubeObject, frozen=True):
    KIND: ClassVar[str] = "Job"
    API_VERSION: ClassVar[str] = "batch/v1"

    spec: JobSpec
    status: JobStatus = JobStatus(0, 0, 0)

    @property
    def indexed(self) -> bool:
        return self.spec.completion_mode == INDEXED

    @property
    def finished(self) -> bool:
        conditions = self.status.conditions
        return bool(condition_of(conditions, COMPLETE) or condition_of(conditions, FAILED_CONDITION))


def parse_indexes(text: str) -> list[int]:
    """Parse "0-2,5" into [0, 1, 2, 5]."""
    indexes: list[int] = []
    for part in text.split(",") if text else ():
        first, _, last = part.partition("-")
        indexes += range(int(first), int(last or first) + 1)
    return indexes


def format_indexes(indexes: list[int]) -> str:
    """Format sorted, distinct indexes: [0, 1, 2, 5, 6] gives "0-2,5,6"."""
    runs: list[list[int]] = []
    for index in indexes:
        if runs and runs[-1][1] == index - 1:
            runs[-1][1] = index
        else:
            runs.append([index, index])
    return ",".join(
        str(first) if first == last else f"{first}{',' if last == first + 1 else '-'}{last}"
        for first, last in runs
    )
