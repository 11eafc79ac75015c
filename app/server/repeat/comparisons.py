"""Compare any two runs: the inputs that differ, their outcomes, and a verdict from many seeds."""

from __future__ import annotations

from collections import deque
from concurrent.futures import Future
from dataclasses import dataclass, field

import msgspec

from app.experiments.repeat.inputs import differing_inputs, distinct_changes, meaning, side_names
from app.experiments.repeat.plan import ENTRIES_MAX, SEEDS, Plain, Plan, RepeatError
from app.experiments.repeat.text import conclude, parting_us, problem_text
from app.experiments.repeat.timing import estimate_entries
from app.experiments.repeat.trial import Outcome, with_seed
from app.experiments.workers.interface import WorkerPool
from app.experiments.workers.tasks import Task, result_of
from app.history.ownership import creator
from app.i18n import translate, translate_code
from app.runs.info import Origin, code_of
from app.server.common.offload import call_in_thread
from app.server.common.permissions import writes
from app.server.common.run_names import distinct_names
from app.server.control import RunControl
from app.server.jobs import job as jobs
from app.server.jobs.processes import Processes
from app.server.jobs.service import Jobs
from app.server.repeat.record import Record
from app.server.repeat.repetitions import CACHED_MAX, Repetitions, Request, content_id, decode_outcomes
from app.world.version import BEHAVIOUR

INPUTS_MAX = 200


@dataclass
class Comparison:
    """request: set if the second run repeats the first. entries: the estimated length of the longer log.

    pairs: the outcomes of seeds 1, 2 and so on. seeds: how many were asked for.
    """

    id: str
    records: list[Record]
    plans: list[Plan]
    request: Request | None
    entries: int
    outcomes: list[Outcome]
    pairs: list[list[Outcome]] = field(default_factory=list)
    seeds: int = 0


class RunComparisons:
    """Recent comparisons stay in memory. They are deterministic, so older ones are simply computed again."""

    def __init__(
        self, runs: RunControl, all_jobs: Jobs, processes: Processes, repetitions: Repetitions
    ) -> None:
        self._runs, self._jobs, self._processes, self._repetitions = runs, all_jobs, processes, repetitions
        self._recent: dict[str, Comparison] = {}

    def status(self, one: str, other: str, until_us: int | None) -> Plain:
        """Return the comparison so far. Raises RefusedError or RepeatError."""
        comparison = self._get(one, other, until_us)
        job = self._jobs.get(jobs.SEEDS, comparison.id) if comparison.seeds else None
        pairs = comparison.pairs[: comparison.seeds]
        state = "none" if not comparison.seeds else "done" if len(pairs) == comparison.seeds else "stopped"
        if job and state != "done" and (job.active or job.state == "failed"):
            state = job.state
        names = distinct_names(self._runs.archive, [self._runs.stored(run) for run in (one, other)])
        described = call_in_thread(
            lambda: _describe(comparison, pairs, state not in ("none", "running"), names)
        )
        progress = {
            "state": state,
            "done": len(pairs),
            "seeds": comparison.seeds,
            "error": job.error if job else "",
        }
        return described | progress | {"simulation_version": BEHAVIOUR}

    @writes
    def begin(self, one: str, other: str, until_us: int | None, seeds: int) -> None:
        """Simulate the seeds that are still missing, in the background. Raises RefusedError or RepeatError."""
        comparison = self._get(one, other, until_us)
        if seeds * comparison.entries > SEEDS * ENTRIES_MAX:
            raise RepeatError("seeds", most=SEEDS * ENTRIES_MAX // comparison.entries)
        with self._jobs.lock:
            job, student = self._jobs.get(jobs.SEEDS, comparison.id), creator.get().student
            if job and job.active:
                comparison.seeds = max(comparison.seeds, seeds)
                return
            comparison.seeds = seeds
            if len(comparison.pairs) < seeds:
                task = _simulate_seeds(comparison, self._processes.share())
                self._jobs.start(jobs.SEEDS, comparison.id, comparison, task, student=student)

    def cancel(self, one: str, other: str, until_us: int | None) -> None:
        """Stop the seeds, and keep those that are done."""
        self._jobs.cancel(jobs.SEEDS, self._get(one, other, until_us).id)

    @writes
    def open_seed(self, one: str, other: str, until_us: int | None, seed: int) -> Plain:
        """Store both sides with one seed as runs."""
        comparison = self._get(one, other, until_us)
        plans = [with_seed(plan, seed) for plan in comparison.plans]
        outcomes = self._repetitions.outcomes(plans)
        settings = [{}, comparison.request.change.settings if comparison.request else {}]
        runs = list(map(self._repetitions.store, comparison.records, plans, outcomes, settings))
        return {"runs": runs, **_timeline(plans, outcomes)}

    def _get(self, one: str, other: str, until_us: int | None) -> Comparison:
        runs, request = self._runs, self._request(one, other)
        if request is None:
            for run in (one, other):
                runs.flush_run(run)  # Wait for a rebuild, which may not have reached the end.
            ends_us = [runs.meta(run)["now_us"] for run in (one, other)]
            until_us = min(ends_us if until_us is None else [*ends_us, until_us])
            counts = [
                sum(item.at_us <= until_us for item in runs.archive.commands(run)) for run in (one, other)
            ]
        key = content_id(request or (one, other, until_us, counts))
        if (job := self._jobs.get(jobs.SEEDS, key)) and key not in self._recent:
            self._recent[key] = job.work
        if key not in self._recent:
            if request is None:
                records = [Record(runs, run, until_us) for run in (one, other)]
            else:
                records = [Record(runs, request.source, request.until_us, request.commands)] * 2
            created = self._create(key, records, request)
            self._recent = dict(list(self._recent.items())[-CACHED_MAX:])
            self._recent.setdefault(key, created)
        return self._recent[key]

    def _create(self, key: str, records: list[Record], request: Request | None) -> Comparison:
        originals = [record.plan for record in records]
        plans = call_in_thread(lambda: request.plans(originals[0])) if request else originals
        rates = [record.entries_per_s for record in records]
        entries = call_in_thread(lambda: max(map(estimate_entries, originals, plans, rates)))
        return Comparison(key, records, plans, request, entries, self._repetitions.outcomes(plans))

    def _request(self, one: str, other: str) -> Request | None:
        """Return the request that created the second run beside the first, if its source still exists."""
        if code_of(origin := self._runs.stored(other).origin) != "repeat":
            return None
        fields = msgspec.json.decode(origin, type=Origin).fields
        if fields.get("run") != one or self._runs.archive.get(str(fields["source"])) is None:
            return None
        return msgspec.json.decode(str(fields["request"]), type=Request)


def _simulate_seeds(comparison: Comparison, pool: WorkerPool) -> Task[None]:
    """Queue only a few seeds at a time, so that other users' jobs take turns with them."""
    plans, pairs, queued = msgspec.json.encode(comparison.plans), comparison.pairs, deque[Future[bytes]]()
    try:
        while len(pairs) < comparison.seeds:
            while len(queued) <= pool.size and (seed := len(pairs) + len(queued) + 1) <= comparison.seeds:
                queued.append(pool.submit("repeat", plans=plans, seed=seed))
            pairs.append(decode_outcomes((yield from result_of(queued.popleft()))))
            jobs.report_to_job(jobs.ALL_PPM * len(pairs) // comparison.seeds)
    finally:
        for future in queued:
            future.cancel()


def _describe(comparison: Comparison, pairs: list[list[Outcome]], is_final: bool, names: list[str]) -> Plain:
    plans, request = comparison.plans, comparison.request
    inputs = differing_inputs(plans[0], plans[1], request is not None)
    distinct = distinct_changes(inputs)
    if distinct:
        names = side_names(distinct)
    elif request:
        names = [translate("repeat-name-original"), translate("repeat-name-unchanged")]
    conclusion = conclude(plans, names, pairs or [comparison.outcomes], is_final)
    changes = len(distinct) - (plans[0].seed != plans[1].seed)
    if not changes:
        conclusion.sentence = translate("repeat-verdict-same-design")
    if changes > 1:
        conclusion.notes.append(translate("repeat-note-inputs"))
    conclusion.notes += (
        _timing_notes(request) if request else [translate("repeat-note-until", length_us=plans[0].until_us)]
    )
    if not all(record.is_current for record in comparison.records):
        conclusion.notes.append(translate("repeat-note-version"))
    described: Plain = msgspec.to_builtins(conclusion) | _timeline(plans, comparison.outcomes)
    return described | {
        "names": names,
        "inputs": [{"label": one.label, "values": one.values} for one in inputs[:INPUTS_MAX]],
        "omitted_inputs": max(0, len(inputs) - INPUTS_MAX),
        "until_us": plans[0].until_us,
        "has_pods": any(step.concerns_pods for plan in plans for step in plan.steps),
        "source": request.source if request else comparison.records[0].stored.run,
        "source_until_us": comparison.records[0].until_us,
        "change": msgspec.to_builtins(request.change, str_keys=True) if request else None,
    }


def _timing_notes(request: Request) -> list[str]:
    lengths_us = {
        "shortened": sum(to_us - from_us for from_us, to_us in request.gaps),
        "extended": request.extra_us,
    }
    return [
        translate_code("repeat", f"note-{code}", {"length_us": us}) for code, us in lengths_us.items() if us
    ]


def _timeline(plans: list[Plan], outcomes: list[Outcome]) -> Plain:
    actions = [
        [
            {
                "number": step.number,
                "at_us": step.at_us if result.status == "skipped" else result.at_us,
                "meaning": meaning(step),
                "names": result.names if step.roles or step.group else [],
                "status": result.status,
                "problem": problem_text(result),
            }
            for step in plan.steps
            if step.is_listed and (result := outcome.results[step.number])
        ]
        for plan, outcome in zip(plans, outcomes, strict=True)
    ]
    return {"actions": actions, "parts_us": parting_us(outcomes, plans[0].until_us)}
