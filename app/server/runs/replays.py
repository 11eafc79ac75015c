"""Create runs from scripts, wait for their replays, and report the results."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from datetime import timedelta
from functools import partial
from itertools import islice
from typing import Any

import msgspec

from app.experiments.workers.tasks import Task
from app.history.archive import StoredRun
from app.history.clock_anchors import ClockAnchors
from app.history.database import DatabaseUnavailableError, call_with_retry
from app.history.notes import Notes
from app.history.recording import describe_problem
from app.history.talks import Talks
from app.i18n import translate, translate_code
from app.runs.info import Origin
from app.runs.ports import Shared
from app.runs.registry import ReadOnlyRunError, new_run_id
from app.runs.report import NotReapplied, ReplayPlan, ReplayReport
from app.server.common.errors import RefusedError, refused_dict
from app.server.common.permissions import writes
from app.server.common.scripts import (
    Script,
    adapted,
    as_replay,
    digests_until,
    inherited_commands,
    stored_outcomes,
    to_stored_commands,
)
from app.server.control import RunControl
from app.server.jobs.job import ALL_PPM, JobStoppedError, current_job, report_to_job
from app.server.jobs.service import Jobs
from app.server.kubernetes.backend import Kubernetes
from app.server.runs.recordings import store_recording
from app.vocabulary.base import Refused

Plain = dict[str, Any]
OnProgress = Callable[[int], None]
"""Receives the share of a replay that is done, in parts per million."""
DETOURS_MAX, STUDENT_DETOURS_MAX = 50, 10
DETOUR_AGE = timedelta(days=1)
OUTAGE_WAIT_S = 5.0
"""How long a request waits for the database in the middle of a replay. The replay itself continues afterwards."""


class Replays:
    """Replays run in the loop, in slices, like any other live run. These methods wait outside it."""

    finish_talk: Callable[[str, Script], Task[None]]
    """Completes a replayed or stored script that has a talk. `TalkService` sets it."""

    def __init__(self, runs: RunControl, jobs: Jobs, kubernetes: Kubernetes) -> None:
        self._runs, self._jobs, self._kubernetes = runs, jobs, kubernetes

    @writes
    def start(self, script: Script, run: str = "") -> Plain:
        """Create the run and return its metadata without waiting for it. Raises TooManyRunsError or ScenarioError."""
        return self._runs.call_in_loop(lambda: self._create(script, run))

    def execute(self, script: Script, run: str = "") -> Plain:
        """Run `replay` for the current request."""
        return self._jobs.complete(self.replay(script, run))

    def record(
        self,
        scenario: str,
        text: str,
        seed: int,
        commands: list[Plain],
        until_us: int,
        origin: Origin,
        shared: Shared | None = None,
    ) -> Plain:
        """Replay commands `{at_us, command}` as a new run, paused at `until_us`. Raises TooManyRunsError.

        A command may bring its `secrets`. Those that the run shares with another must have their `seq`.
        """
        due = to_stored_commands(item for item in commands if item["at_us"] <= until_us)
        return self.execute(Script(scenario, text, seed, due, until_us, origin, shared, plan=ReplayPlan()))

    @writes
    def replay(self, script: Script, run: str = "", on_progress: OnProgress = report_to_job) -> Task[Plain]:
        """Create the run and wait for its replay. Return its metadata.

        If commands had other effects than originally, the replay is repeated with their adapted form.
        A script with a recording is only stored.
        Raises TooManyRunsError, ScenarioError, RefusedError or JobStoppedError.
        """
        run = (yield from self._free_id(run)) if run else new_run_id()
        if script.recording is not None:
            return (yield from self._open_recording(run, script))
        meta = yield from self.follow(run, on_progress, script)
        if script.version is not None and self.report(run).not_reapplied:
            yield from self.discard(run)
            run = yield from self._free_id(run)
            meta = yield from self.follow(run, on_progress, adapted(script))
        if script.talk is not None:
            yield from self.finish_talk(run, script)
            return self._meta(run)
        return meta

    def _open_recording(self, run: str, script: Script) -> Task[Plain]:
        """Store a script's recording as a run, with its talk, or else leave nothing."""
        try:
            store_recording(self._runs, run, script)
            if script.talk is not None:
                yield from self.finish_talk(run, script)
        except Exception:
            self._runs.archive.delete(run)
            raise
        return self._meta(run)

    def _free_id(self, run: str) -> Task[str]:
        """Wait until no deleted run has this ID, and return it. Return a new ID if a branch still needs that run."""
        cleanup = self._runs.archive.cleanup
        while call_with_retry(lambda: cleanup.release(run), only_transient=True):
            yield ()
        return new_run_id() if cleanup.holds(run) else run

    def follow(self, run: str, on_progress: OnProgress, script: Script | None = None) -> Task[Plain]:
        """Wait for a run's replay, after creating it from `script`, if given. The run is deleted if the job stops."""
        if (job := current_job.get()) is not None:
            job.run = run
        try:
            while script and not (yield from _retry(partial(self._try_create, script, run))):
                yield ()
            return (yield from self._wait(run, on_progress))
        except JobStoppedError:
            yield from self.discard(run)
            raise

    def _try_create(self, script: Script, run: str) -> bool:
        registry = self._runs.registry

        def create() -> bool:
            # A request that timed out may still have created it.
            if registry.is_starting(run):
                return False
            return run in registry.live or (
                not registry.full_of_replays(registry.archive.new_owner()) and bool(self._create(script, run))
            )

        return self._runs.call_in_loop(create)

    def branch(self, run: str, at_seq: int, detour: bool = False, cursor_us: int = 0) -> Plain:
        """Create a run that branches from this one at an entry, paused there or at `cursor_us` if no entry is between.

        If this code does not reproduce the original, its commands are replayed.
        Raises RefusedError or TooManyRunsError.
        """
        runs = self._runs
        stored, script = self._branch_script(run, at_seq, detour, cursor_us)
        origin = script.origin
        if detour:
            self.expire_detours(run)
        other_version = stored.core_version != runs.engine.core_version
        if not other_version and not runs.archive.replay_plan(run):
            exact = Origin(origin.code, origin.fields | {"head_seq": at_seq})
            shared = msgspec.structs.replace(script, origin=exact, shared=(run, at_seq))
            if meta := self._jobs.complete(self._branch_exactly(shared)):
                return meta
        outcomes = stored_outcomes(runs.reader, stored, runs.archive.commands(run))
        digests = digests_until(runs.archive, runs.reader, stored, at_seq)
        report = ReplayReport(other_version=other_version, is_branch=True)
        plan = ReplayPlan(digests, outcomes, report, partial=at_seq not in digests)
        return self._jobs.complete(
            self._branch_by_replay(as_replay(script, plan, runs.engine.decode_command))
        )

    def _branch_script(
        self, run: str, at_seq: int, detour: bool, cursor_us: int = 0
    ) -> tuple[StoredRun, Script]:
        self._runs.require_no_programs(run)
        stored, at_us, before = self._runs.past(run, at_seq)
        if cursor_us >= at_us:
            is_last = at_seq == stored.head_seq
            limit_us = stored.reached_us if is_last else self._runs.past(run, at_seq + 1)[1] - 1
            at_us = max(at_us, min(cursor_us + 1, limit_us))
        return stored, Script(
            stored.scenario,
            stored.scenario_text,
            stored.seed,
            inherited_commands(before),
            at_us,
            Origin("detour" if detour else "branch", {"run": run, "at_us": at_us - 1}),
            clock=self._kubernetes.clock_anchors(run, at_us),
            version=stored.core_version,
        )

    @writes
    def expire_detours(self, *in_use: str) -> None:
        """Delete the caller's old runs that expire, to make room for one more. A student cannot keep more by watching."""
        runs, owner = self._runs, self._runs.archive.new_owner()
        for run in runs.archive.expired(
            owner, (STUDENT_DETOURS_MAX if owner else DETOURS_MAX) - 1, DETOUR_AGE
        ):
            if run not in in_use and (owner or not runs.hub.watched(run)):
                runs.call_in_loop(partial(runs.registry.discard_expired, run), run=run)

    def snapshot_at(self, run: str, at_seq: int) -> Task[tuple[int, bytes] | None]:
        """Return `LiveRun.snapshot` of a stored run at an entry's time, or None if this code does not reproduce it."""
        # A snapshot is taken after the entry's instant, so it needs every command of that instant.
        at_seq = self._runs.reader.seq_at(run, self._runs.past(run, at_seq)[1] - 1)
        _, script = self._branch_script(run, at_seq, detour=True)
        meta = yield from self._branch_exactly(msgspec.structs.replace(script, shared=(run, at_seq)))
        if meta is None:
            return None
        taken = self._runs.call_on_run(meta["run"], lambda live: live.snapshot())
        yield from self.discard(meta["run"])
        return taken

    @writes
    def _branch_by_replay(self, script: Script) -> Task[Plain]:
        """Replay a branch's commands. Adapting them changes the log, so they are first tried unchanged."""
        changed = adapted(script)
        if changed.commands != script.commands:
            run = new_run_id()
            try:
                meta = yield from self.follow(run, report_to_job, script)
                report = self.report(run)
                if report.identical is not False and not report.not_reapplied:
                    return meta
            except RefusedError as error:
                if error.code != "run-failed":
                    raise
            yield from self.discard(run)
        return (yield from self.replay(changed))

    @writes
    def _branch_exactly(self, script: Script) -> Task[Plain | None]:
        """Create a branch with its parent's log. Return None, and leave nothing, if this code does not reproduce that."""
        assert script.shared is not None
        parent, last_seq = script.shared
        live = self._runs.registry.live.get(parent)
        if live is not None and live.ready:
            return self.start(script)
        run = new_run_id()
        try:
            meta = yield from self.follow(run, report_to_job, script)
            if self._has_same_entries(run, parent, last_seq):
                return meta
        except ReadOnlyRunError:
            pass
        except RefusedError as error:
            if error.code != "run-failed":
                raise
        yield from self.discard(run)
        return None

    def _has_same_entries(self, run: str, parent: str, last_seq: int) -> bool:
        """Compare a branch's own entries with its parent's. Its rebuild has checked those that they share."""
        stored, reader = self._runs.flush_run(run), self._runs.reader
        shared_seq = -1 if stored.forked_at_seq is None else stored.forked_at_seq
        first_seq = max(shared_seq + 1, self._runs.stored(parent).first_seq)
        digests = self._runs.engine.digest(), self._runs.engine.digest()
        for name, digest in zip((run, parent), digests, strict=True):
            wires = reader.wire_entries(name, first_seq, reader.throttle.begin())
            for wire in islice(wires, last_seq + 1 - first_seq):
                digest.add(wire)
        return digests[0].hex == digests[1].hex

    def discard(self, run: str) -> Task[None]:
        runs = self._runs
        yield from _retry(lambda: runs.call_in_loop(lambda: runs.registry.discard(run), run=run))

    def _wait(self, run: str, on_progress: OnProgress) -> Task[Plain]:
        """Raises DatabaseUnavailableError if a request waits for a run that cannot be stored. A job keeps waiting."""
        job, stored_s = current_job.get(), time.monotonic()
        while True:
            meta = yield from _retry(lambda: self._meta(run))
            if not meta["waiting"]:
                stored_s = time.monotonic()
            elif (job is None or job.work is None) and time.monotonic() > stored_s + OUTAGE_WAIT_S:
                raise DatabaseUnavailableError(meta["waiting"])
            progress = meta["rebuilding"]
            on_progress(
                0 if progress is None else ALL_PPM * progress["at_us"] // max(1, progress["reached_us"])
            )
            if progress is None and (meta["state"] == "live" or self._runs.archive.replay_report(run)):
                return meta
            if meta["state"] == "failed":
                raise RefusedError("run-failed", 409, run=run)
            if meta["state"] == "stored":
                # It was closed to make room for another run.
                yield from _retry(partial(self._reopen, run, meta["owner"]))
            yield ()

    def _meta(self, run: str) -> Plain:
        try:
            return self._runs.meta(run)
        except RefusedError as error:
            raise JobStoppedError if error.code == "run-unknown" else error from None

    def _reopen(self, run: str, owner: str) -> None:
        registry = self._runs.registry
        self._runs.call_in_loop(lambda: registry.full_of_replays(owner) or registry.open(run))

    def report(self, run: str) -> ReplayReport:
        """Return the report of a run; an empty one if the run is not a replay or has not finished it."""
        text = self._runs.archive.replay_report(run)
        return msgspec.json.decode(text, type=ReplayReport) if text else ReplayReport()

    def _create(self, script: Script, run: str) -> Plain:
        plan = "" if script.plan is None else msgspec.json.encode(script.plan).decode()
        source = (script.scenario, script.text, script.seed, script.commands, script.until_us)
        live = self._runs.registry.create_scripted(
            *source, script.origin.serialize(), script.shared, name=script.name, plan=plan, run=run
        )
        Notes(self._runs.database).add(live.run, script.notes)
        if script.clock:
            ClockAnchors(self._runs.database).add(live.run, script.clock)
        if script.talk is not None:
            # Until the steps have been checked, the captions may describe other events.
            Talks(self._runs.database).put(live.run, msgspec.structs.replace(script.talk, outdated=True))
        return live.meta()


def _retry[T](request: Callable[[], T]) -> Task[T]:
    """Repeat a request while the loop is too busy to answer it."""
    while True:
        try:
            return request()
        except RefusedError as error:
            if error.code not in ("server-busy", "answer-overdue"):
                raise
        yield ()


def report_fields(report: ReplayReport) -> Plain:
    """Format a report for the REST API, in the current language."""
    commands = [_not_reapplied(item) for item in report.not_reapplied]
    warnings = [translate_code("replay", "other-past")] if report.has_other_past else []
    if report.omitted_recording:
        problem = describe_problem(report.omitted_recording)
        warnings.append(translate_code("replay", "no-recording", {"problem": problem}))
    warnings += [translate_code("replay", "command", item) for item in commands]
    for code, names in (("secrets", report.omitted_secrets), ("truncated", report.truncated_objects)):
        if names:
            warnings.append(translate_code("replay", code, {"names": format_names(names)}))
    warnings += [
        translate_code("replay", "removed-field", {"field": field}) for field in report.removed_fields
    ]
    return {
        "identical": report.identical,
        "recorded": report.recorded,
        "sentence": _summary(report),
        "cursor_us": report.cursor_us,
        "not_reapplied": commands,
        "omitted_secrets": list(report.omitted_secrets),
        "truncated_objects": list(report.truncated_objects),
        "removed_fields": list(report.removed_fields),
        "warnings": warnings,
    }


def format_names(names: Iterable[str]) -> str:
    """List object names for a message. As everywhere in messages, the default namespace is left out."""
    return ", ".join(name.removeprefix("default/") for name in names)


def _not_reapplied(item: NotReapplied) -> Plain:
    fields = item.fields
    if item.reason:
        fields = {"message": refused_dict(Refused(item.reason, fields))["sentence"]}
    message = translate_code("replay", item.code, fields)
    return {
        "number": item.number,
        "at_us": item.at_us,
        "command": item.command,
        "code": item.code,
        "sentence": message,
    }


def _summary(report: ReplayReport) -> str:
    parts = [translate_code("replay", "recorded")] if report.recorded else []
    if report.identical:
        parts.append(translate("error-identical", count=format(report.entries, ",")))
    elif report.identical is not None:
        text = translate(
            "error-replay-range", first=format(report.entries, ","), last=format(report.differs_by, ",")
        )
        note = translate("error-other-version" if report.other_version else "error-other-build")
        parts.append(text + note)
    counts = {
        "command-count": len({item.number for item in report.not_reapplied}),
        "secret-count": len(report.omitted_secrets),
        "truncated-count": len(report.truncated_objects),
        "removed-count": len(report.removed_fields),
    }
    parts += [translate_code("replay", code, {"count": count}) for code, count in counts.items() if count]
    return translate_code("replay", "separator").join(parts)
