"""The CronJob controller, which creates a Job at each scheduled time.

Times come from the cluster's wall clock. Schedules are in UTC unless they name a time zone.
Source: kubernetes/kubernetes, pkg/controller/cronjob/cronjob_controllerv2.go, utils.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.controllers import workload
from app.orchestration.controllers.base import NORMAL, NOTHING, WARNING, Note, Plan, ReconcileContext
from app.orchestration.cron.expression import MINUTE, CronError, Times, civil_from_days, parse_cron, rfc3339
from app.orchestration.cron.zones import in_zone, zone_named
from app.orchestration.objects.cron_job import FORBID, REPLACE, CronJob, CronJobStatus
from app.orchestration.objects.job import COMPLETE, FAILED_CONDITION, Job
from app.orchestration.objects.meta import (
    KubeObject,
    ObjectMeta,
    ObjectReference,
    condition_of,
    owner_of,
    reference_to,
)
from app.orchestration.protocol.operations import CreateObject, DeleteObject, UpdateStatus
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND

SOURCE = "cronjob-controller"
SCHEDULED_AT = "batch.kubernetes.io/cronjob-scheduled-timestamp"
TOO_MANY_MISSED = 100
MANY_MISSED = "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"
_DAYS = ("Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed")
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")


class Due(Struct, frozen=True):
    """The latest unmet schedule time, if any, and the next one. `many` is true if over 100 were missed."""

    at_us: int | None
    next_us: int | None
    many: bool = False


class CronJobController:
    """Reconciles CronJobs."""

    name = "cronjob"
    watches: tuple[str, ...] = (CronJob.KIND, Job.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the CronJob's own key, or the key of a Job's owner."""
        if type(obj) is CronJob:
            return (obj.key,)
        key = workload.owner_key(obj, CronJob.KIND)
        return (key,) if key else ()

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Record finished Jobs, start the Job that is due and delete old ones."""
        owner: CronJob | None = ctx.store.get(CronJob.KIND, key)
        if owner is None:
            return NOTHING
        jobs = [it for it in ctx.store.dependents(owner) if type(it) is Job]
        status, notes = update_active(owner, jobs)
        sync = Sync(owner, status, notes, [])
        wake_us = None if owner.terminating else _start(ctx, sync, jobs)
        if not owner.terminating:
            _clean_up(ctx, sync, jobs)
        if sync.status != owner.status or sync.notes:
            version = owner.metadata.resource_version
            sync.writes.append(
                UpdateStatus(CronJob.KIND, key, version, sync.status, ctx.now_us, tuple(sync.notes))
            )
        return Plan(tuple(sync.writes), wake_us)


class Sync(Struct):
    """The status, Events and writes collected during one reconcile."""

    owner: CronJob
    status: CronJobStatus
    notes: list[Note]
    writes: list[Operation]

    def record_event(self, type_: str, reason: str, message: str) -> None:
        self.notes.append(_note(self.owner, type_, reason, message))

    def take_notes(self) -> tuple[Note, ...]:
        """Return and clear the pending Events. They are attached to the next write, which keeps them in order."""
        notes, self.notes = tuple(self.notes), []
        return notes


def _note(owner: CronJob, type_: str, reason: str, message: str) -> Note:
    return Note(CronJob.KIND, owner.key, type_, reason, message, SOURCE)


def update_active(owner: CronJob, jobs: list[Job]) -> tuple[CronJobStatus, list[Note]]:
    """Remove finished and missing Jobs from the active list. Return the status and the Events."""
    status, notes = owner.status, list[Note]()
    by_uid = {job.metadata.uid: job for job in jobs}
    listed = {reference.uid for reference in status.active}
    last = status.last_successful_time
    for job in jobs:
        how = _end(job)
        if how and job.metadata.uid in listed:
            text = f"Saw completed job: {job.metadata.name}, condition: {how}"
            notes.append(_note(owner, NORMAL, "SawCompletedJob", text))
        end = job.status.completion_time
        if end is not None and how == COMPLETE and (last is None or end > last):
            last = end
    active: list[ObjectReference] = []
    for reference in status.active:
        if reference.uid not in by_uid:
            notes.append(_note(owner, NORMAL, "MissingJob", f"Active job went missing: {reference.name}"))
        elif not by_uid[reference.uid].finished:
            active.append(reference)
    return replace(status, active=tuple(active), last_successful_time=last), notes


def _end(job: Job) -> str:
    """Return "Complete", "Failed", or "" if the Job is still running."""
    return next((it for it in (COMPLETE, FAILED_CONDITION) if condition_of(job.status.conditions, it)), "")


def _start(ctx: ReconcileContext, sync: Sync, jobs: list[Job]) -> int | None:
    """Start the Job that is due, if any. Return the next schedule time."""
    owner, spec, now_us = sync.owner, sync.owner.spec, ctx.now_us
    due = None if spec.suspend else _due(ctx, sync)
    if due is None:
        return None
    if due.at_us is None:
        return due.next_us
    if due.many:
        _event_once(ctx, sync, due.at_us, WARNING, "TooManyMissedTimes", MANY_MISSED)
    if (
        spec.starting_deadline_seconds is not None
        and due.at_us + spec.starting_deadline_seconds * SECOND < now_us
    ):
        text = f"Missed scheduled time to start a job: {rfc1123z(due.at_us)}"
        _event_once(ctx, sync, due.at_us, WARNING, "MissSchedule", text)
        return due.next_us
    if any(job.metadata.name == job_name(owner, due.at_us) for job in jobs):
        sync.status = replace(sync.status, last_schedule_time=due.at_us)
        return due.next_us
    if spec.concurrency_policy == FORBID and sync.status.active:
        text = "Not starting job because prior execution is running and concurrency policy is Forbid"
        _event_once(ctx, sync, due.at_us, NORMAL, "JobAlreadyActive", text)
        return due.next_us
    if spec.concurrency_policy == REPLACE:
        for job in jobs:
            if any(reference.uid == job.metadata.uid for reference in sync.status.active):
                _delete(ctx, sync, job)
    _create(ctx, sync, due.at_us)
    return due.next_us


def _due(ctx: ReconcileContext, sync: Sync) -> Due | None:
    """Return the schedule times, or record an Event and return None if the schedule is invalid."""
    spec, generation = sync.owner.spec, sync.owner.metadata.generation
    try:
        zone = zone_named(spec.time_zone)
        if zone is None:
            text = f'invalid timeZone: "{spec.time_zone}": unknown time zone {spec.time_zone}'
            _event_once(ctx, sync, generation, WARNING, "UnknownTimeZone", text)
            return None
        return due_time(sync.owner, in_zone(parse_cron(spec.schedule), zone), ctx.now_us)
    except CronError as error:
        text = f'unparseable schedule: "{spec.schedule}" : {error}'
        _event_once(ctx, sync, generation, WARNING, "UnparseableSchedule", text)
    except NeverScheduledError:
        text = (
            f"invalid schedule: {spec.schedule} : time difference between two schedules is less than 1 second"
        )
        _event_once(ctx, sync, generation, WARNING, "InvalidSchedule", text)
    return None


def _event_once(ctx: ReconcileContext, sync: Sync, of: int, type_: str, reason: str, message: str) -> None:
    """Record an Event only once per reason and value of `of`, which is a schedule time or a generation."""
    known: dict[str, tuple[int, dict[str, None]]] = ctx.memory.setdefault("said", {})
    before, reasons = known.get(sync.owner.key, (of, {}))
    if before != of:
        reasons = {}
    if reason not in reasons:
        sync.record_event(type_, reason, message)
    known[sync.owner.key] = (of, {**reasons, reason: None})


def due_time(owner: CronJob, schedule: Times, now_us: int) -> Due:
    """Return the latest unmet schedule time and the next one (nextScheduleTime, nextScheduleTimeDuration).

    Raises: NeverScheduledError if the schedule has no times.
    """
    deadline = owner.spec.starting_deadline_seconds
    since_us = owner.status.last_schedule_time
    if since_us is None:
        since_us = owner.metadata.creation_timestamp or 0
    earliest_us = since_us if deadline is None else max(since_us, now_us - deadline * SECOND)
    last = most_recent(schedule, earliest_us, now_us)
    any_last = last if earliest_us == since_us else most_recent(schedule, since_us, now_us)
    from_us = any_last.at_us
    if from_us is None:
        from_us = now_us if any_last.missed else since_us
    return Due(last.at_us, schedule.next_us(from_us), last.missed > TOO_MANY_MISSED)


class NeverScheduledError(Exception):
    """The schedule never matches, like one for 31 February."""


class RecentSchedule(Struct, frozen=True):
    """The latest schedule time up to now, if any, and an estimate of the `missed` times (0 if it is the only one)."""

    at_us: int | None
    missed: int = 0


def most_recent(schedule: Times, since_us: int, now_us: int) -> RecentSchedule:
    """Return the latest schedule time after `since_us` and up to now (mostRecentScheduleTime).

    As in Kubernetes, the interval is estimated from the first two times, so an irregular schedule's latest time may
    be missed.
    Raises: NeverScheduledError.
    """
    first_us = schedule.next_us(since_us)
    second_us = None if first_us is None else schedule.next_us(first_us)
    if first_us is None or second_us is None:
        raise NeverScheduledError
    if now_us < first_us:
        return RecentSchedule(None)
    if now_us < second_us:
        return RecentSchedule(first_us)
    interval_s = (second_us - first_us) // SECOND
    missed = (now_us - first_us) // SECOND // interval_s + 1
    found: int | None = None
    at_us = schedule.next_us(first_us + (missed - 2) * interval_s * SECOND)
    while at_us is not None and at_us <= now_us:
        found, at_us = at_us, schedule.next_us(at_us)
    return RecentSchedule(found, missed)


def job_name(owner: CronJob, at_us: int) -> str:
    """Name a Job after its schedule time in minutes since 1970, so that it cannot be created twice."""
    return f"{owner.metadata.name}-{at_us // MINUTE}"


def _create(ctx: ReconcileContext, sync: Sync, at_us: int) -> None:
    owner = sync.owner
    template = owner.spec.job_template
    name = job_name(owner, at_us)
    metadata = ObjectMeta(
        name,
        owner.metadata.namespace,
        uid=f"{owner.metadata.uid}.{at_us // MINUTE}",
        labels=dict(template.metadata.labels),
        annotations={**template.metadata.annotations, SCHEDULED_AT: _local(owner, at_us)},
        owner_references=(owner_of(owner),),
    )
    job = Job(metadata, template.spec)
    note = _note(owner, NORMAL, "SuccessfulCreate", f"Created job {name}")
    sync.writes.append(CreateObject(job, ctx.now_us, notes=(*sync.take_notes(), note)))
    sync.status = replace(
        sync.status,
        active=(*sync.status.active, reference_to(job)),
        last_schedule_time=at_us,
    )


def _local(owner: CronJob, at_us: int) -> str:
    zone = zone_named(owner.spec.time_zone)
    return rfc3339(at_us, zone.offset_at(at_us // MINUTE)[0] if zone else 0)


def _delete(ctx: ReconcileContext, sync: Sync, job: Job) -> None:
    note = _note(sync.owner, NORMAL, "SuccessfulDelete", f"Deleted job {job.metadata.name}")
    sync.writes.append(
        DeleteObject(
            Job.KIND,
            job.key,
            ctx.now_us,
            workload.REDUNDANT,
            job.metadata.uid,
            notes=(*sync.take_notes(), note),
        )
    )
    kept = tuple(reference for reference in sync.status.active if reference.uid != job.metadata.uid)
    sync.status = replace(sync.status, active=kept)


def _clean_up(ctx: ReconcileContext, sync: Sync, jobs: list[Job]) -> None:
    """Delete the oldest finished Jobs beyond the history limits."""
    spec = sync.owner.spec
    for end, limit in (
        (COMPLETE, spec.successful_jobs_history_limit),
        (FAILED_CONDITION, spec.failed_jobs_history_limit),
    ):
        ended = [job for job in jobs if _end(job) == end and not job.terminating]
        ended.sort(key=lambda job: (job.status.start_time or 0, job.metadata.name))
        for job in ended[: max(0, len(ended) - limit)]:
            _delete(ctx, sync, job)


def rfc1123z(at_us: int) -> str:
    """Format a time as "Sat, 31 Jan 2026 12:05:00 +0000"."""
    days, rest = divmod(at_us // SECOND, 86_400)
    year, month, day = civil_from_days(days)
    clock = f"{rest // 3600:02}:{rest // 60 % 60:02}:{rest % 60:02}"
    return f"{_DAYS[days % 7]}, {day:02} {_MONTHS[month - 1]} {year:04} {clock} +0000"
