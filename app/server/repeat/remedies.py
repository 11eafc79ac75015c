"""Test a list of changes against one problem of a run, in the background. This creates no run."""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial

import msgspec

from app.experiments.repeat.change import Change, both_sides, validated
from app.experiments.repeat.ideas import Suggestion
from app.experiments.repeat.inputs import differing_inputs
from app.experiments.repeat.judgement import SEEDS_MIN
from app.experiments.repeat.plan import Plain, RepeatError
from app.experiments.repeat.question import Baseline, Question
from app.experiments.repeat.remedy_list import (
    TestedChange,
    describe_list,
    describe_row,
    in_order,
    other_subject_text,
    title_of,
)
from app.experiments.repeat.remedy_table import FREE
from app.experiments.repeat.suggestions import suggest
from app.experiments.workers.interface import WorkerPool
from app.experiments.workers.tasks import Task
from app.history.ownership import creator
from app.i18n import translate
from app.i18n.language import current_locale
from app.scenarios.redaction.placeholders import keyed
from app.server.common.errors import RefusedError
from app.server.common.offload import call_in_thread
from app.server.common.permissions import writes
from app.server.control import RunControl
from app.server.jobs.job import SEEDS, Job, JobStoppedError
from app.server.jobs.processes import Processes
from app.server.jobs.service import Jobs
from app.server.repeat.caching import content_id
from app.server.repeat.record import Record
from app.server.repeat.results import Results, Seeds

ABANDONED_S = 15
"""The work stops when nobody has asked for its progress for this long."""


@dataclass
class _Row:
    """A change that is being tested.

    baseline: its subject is the episode that the change addresses.
    suggestion: None for the user's own change.
    """

    baseline: Baseline
    change: Change
    suggestion: Suggestion | None = None
    seeds: Seeds | None = None
    is_done: bool = False
    error: str = ""
    described: tuple[object, Plain] = (None, {})


@dataclass
class _Inquiry:
    run: str
    student: str
    question: Question
    seeds: int | None
    tried: Sequence[Change]
    baseline: Baseline | None = None
    rows: list[_Row] = field(default_factory=list)
    polled_s: float = field(default_factory=time.monotonic)

    def require_interest(self) -> None:
        if time.monotonic() - self.polled_s > ABANDONED_S:
            raise JobStoppedError


class Remedies:
    """All methods raise RefusedError, RepeatError or SettingError for a request that cannot be served."""

    def __init__(self, runs: RunControl, jobs: Jobs, processes: Processes, results: Results) -> None:
        self._runs, self._jobs, self._processes, self._results = runs, jobs, processes, results

    @writes
    def begin(
        self,
        run: str,
        until_us: int | None,
        episode: int | None,
        seeds: int | None,
        changes: Sequence[Change],
    ) -> Plain:
        """Start testing the suggestions, and then the user's own changes."""
        question, student = Record(self._runs, run, until_us).question(episode, True), creator.get().student
        placeholders = keyed(self._runs.placeholder_key())
        tried = call_in_thread(lambda: [validated(question.plan, one, placeholders) for one in changes])
        call_in_thread(lambda: list(map(question.check, tried)))
        for change in tried:
            self._require_effect(question, change)
        id = content_id(run, question.plan, episode, seeds, tried, student)
        with self._jobs.lock:
            if not ((job := self._jobs.get(SEEDS, id)) and (job.active or job.state == "done")):
                inquiry = _Inquiry(run, student, question, seeds, tried)
                self._jobs.start(
                    SEEDS, id, inquiry, self._test(inquiry, self._processes.share()), student=student
                )
        return self.status(run, id)

    def status(self, run: str, id: str) -> Plain:
        job = self._job(self._runs.stored(run).run, id)
        inquiry: _Inquiry = job.work
        inquiry.polled_s = time.monotonic()
        state = "stopped" if job.state == "running" and not job.active else job.state
        baseline, rows = inquiry.baseline, list(inquiry.rows)
        suggested = sum(row.suggestion is not None for row in rows)
        described = call_in_thread(
            lambda: describe_list(
                inquiry.question,
                baseline,
                in_order([_describe(inquiry, baseline, row) for row in rows if baseline], suggested),
            )
        )
        tried = msgspec.to_builtins(inquiry.tried, str_keys=True)
        note = "" if inquiry.question.plan.is_exact else translate("repeat-note-version")
        return described | {"id": id, "state": state, "error": job.error, "tried": tried, "note": note}

    def cancel(self, run: str, id: str) -> Plain:
        self._jobs.cancel(SEEDS, self._job(run, id).id)
        return self.status(run, id)

    def judged(self, run: str) -> list[TestedChange]:
        """Return the finished rows of the caller's lists about a run, those of the latest list first."""
        inquiries = [job.work for job in reversed(self._jobs.kept(SEEDS)) if _may_read(job, run)]
        return call_in_thread(lambda: [tested for one in inquiries for tested in _finished(one)])

    def _require_effect(self, question: Question, change: Change) -> None:
        """Reject a change that alters no input, or an edit that the cluster rejects. The list reuses the simulations."""
        if not call_in_thread(lambda: differing_inputs(*both_sides(question.plan, change), True)):
            raise RepeatError("no-change")
        if change.edit:
            baseline = self._jobs.complete(question.baseline(self._results.outcome))
            self._jobs.complete(question.sides(baseline, change, self._results.outcome))

    def _job(self, run: str, id: str) -> Job:
        job = self._jobs.get(SEEDS, id)
        if not (job and _may_read(job, run)):
            raise RefusedError("job-unknown", 404)
        return job

    def _test(self, inquiry: _Inquiry, pool: WorkerPool) -> Task[None]:
        """Finish the rows one by one, so that the first verdict comes early."""
        question, simulate = inquiry.question, partial(self._results.outcome, pool=pool)
        baseline = yield from question.baseline(simulate)
        rows = call_in_thread(lambda: _rows(question, baseline, inquiry.tried))
        inquiry.baseline, inquiry.rows = baseline, rows
        for row in rows:
            inquiry.require_interest()
            try:
                if not row.is_done:
                    yield from self._test_row(inquiry, row, pool)
            except RepeatError as error:
                row.seeds, row.error = None, error.sentence
            row.is_done = True

    def _test_row(self, inquiry: _Inquiry, row: _Row, pool: WorkerPool) -> Task[None]:
        question, simulate = inquiry.question, partial(self._results.outcome, pool=pool)
        question.check(row.change)
        if row.suggestion:
            row.baseline = yield from question.focused(row.baseline, row.suggestion.episode, simulate)
        plans, first = yield from question.sides(row.baseline, row.change, simulate)
        row.seeds = seeds = self._results.seeds_of(plans)
        seeds.request(inquiry.seeds, True, first.entries)
        yield from self._results.simulate(seeds, row.baseline.subject, pool, inquiry.require_interest)


def _may_read(job: Job, run: str) -> bool:
    work = job.work
    return isinstance(work, _Inquiry) and work.run == run and creator.get().student in ("", work.student)


def _finished(inquiry: _Inquiry) -> list[TestedChange]:
    question, baseline = inquiry.question, inquiry.baseline
    asked = question.plan.until_us, question.number
    return [
        TestedChange(row.change, *asked, row.baseline.subject, _describe(inquiry, baseline, row))
        for row in list(inquiry.rows)
        if baseline and row.is_done
    ]


def _rows(question: Question, baseline: Baseline, tried: Sequence[Change]) -> list[_Row]:
    rows = []
    for one in suggest(baseline.plan, baseline.subject, baseline.episodes):
        try:
            rows.append(_Row(baseline, validated(question.plan, one.change), one))
        except RepeatError as error:
            rows.append(_Row(baseline, one.change, one, is_done=True, error=error.sentence))
    for change in tried:
        rows += [] if any(row.change == change for row in rows) else [_Row(baseline, change)]
    return rows


def _describe(inquiry: _Inquiry, baseline: Baseline, row: _Row) -> Plain:
    is_done, seeds = row.is_done, row.seeds
    pairs = seeds.pairs(max(seeds.wanted, seeds.stored.finished)) if seeds else []
    key, described = row.described
    if key != (key := (seeds and seeds.wanted, len(pairs), is_done, current_locale())):
        title = title_of(baseline.plan, row.change, row.suggestion)
        shown = pairs if is_done else []
        described = describe_row(title, seeds.plans if seeds else [], row.baseline.subject, shown) | {
            "subject": other_subject_text(baseline.subject, row.baseline.subject),
            "change": msgspec.to_builtins(row.change, str_keys=True),
            "done": len(pairs),
            "seeds": max(len(pairs), seeds.wanted if seeds else inquiry.seeds or SEEDS_MIN),
            "error": row.error,
            "is_own": row.suggestion is None,
        }
        if shown and row.suggestion and row.suggestion.code in FREE and not described["price"]:
            described["price"] = translate("repeat-price-none")
        row.described = key, described
    return described
