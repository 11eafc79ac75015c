"""CronJob (batch/v1)."""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.job import with_annotations
from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.objects.cron_job import CronJob
from app.orchestration.objects.fields import bad_value, expected

NAME_MAX = 52
"""A Job's name is the CronJob's name plus up to 11 characters."""


def _cron_job(read: CronJob, where: str, written: Document) -> CronJob:
    metadata, spec = read.metadata, read.spec
    if len(metadata.name) > NAME_MAX:
        raise bad_value("metadata.name", metadata.name, expected("at-most-characters", count=NAME_MAX))
    job = spec.job_template
    owner = replace(metadata, annotations={**metadata.annotations, **job.metadata.annotations})
    return CronJob(metadata, replace(spec, job_template=replace(job, spec=with_annotations(job.spec, owner))))


CHECKS: Checks = {CronJob: _cron_job}
