"""CronJob (`batch/v1`)."""

from __future__ import annotations

from typing import Annotated, Any, ClassVar

from app.orchestration.cron.expression import CronError, parse_cron
from app.orchestration.cron.zones import zone_named
from app.orchestration.objects.fields import (
    INT32_MAX,
    ManifestError,
    bad_value,
    expected,
    integer,
    one_of,
    text,
)
from app.orchestration.objects.job import JobSpec
from app.orchestration.objects.meta import (
    TEMPLATE_METADATA,
    KubeObject,
    KubeStruct,
    ObjectMeta,
    ObjectReference,
)
from app.orchestration.objects.rules import Rule

ALLOW, FORBID, REPLACE = "Allow", "Forbid", "Replace"


def _schedule(value: Any, where: str) -> str:
    written = text(value, where)
    try:
        parse_cron(written)
    except CronError as error:
        raise ManifestError("manifest-schedule", where, why=str(error)) from None
    return written


def _zone(value: Any, where: str) -> str:
    name = text(value, where)
    if not name or zone_named(name) is None:
        raise bad_value(where, name, expected("name-time-zone-etc"))
    return name


class JobTemplate(KubeStruct, frozen=True):
    spec: JobSpec
    metadata: Annotated[ObjectMeta, TEMPLATE_METADATA] = ObjectMeta(name="")


class CronJobSpec(KubeStruct, frozen=True):
    """`schedule` is a cron expression. `starting_deadline_seconds` limits how late a Job may start, unless None."""

    schedule: Annotated[str, Rule(_schedule)]
    job_template: JobTemplate
    time_zone: Annotated[str, Rule(_zone)] = ""
    concurrency_policy: Annotated[str, Rule(one_of(ALLOW, FORBID, REPLACE))] = ALLOW
    starting_deadline_seconds: Annotated[int | None, Rule(integer(0, INT32_MAX))] = None
    suspend: bool = False
    successful_jobs_history_limit: Annotated[int, Rule(integer(0, INT32_MAX))] = 3
    failed_jobs_history_limit: Annotated[int, Rule(integer(0, INT32_MAX))] = 1


class CronJobStatus(KubeStruct, frozen=True):
    active: tuple[ObjectReference, ...] = ()
    last_schedule_time: int | None = None
    last_successful_time: int | None = None


class CronJob(KubeObject, frozen=True):
    KIND: ClassVar[str] = "CronJob"
    API_VERSION: ClassVar[str] = "batch/v1"

    spec: CronJobSpec
    status: CronJobStatus = CronJobStatus()
