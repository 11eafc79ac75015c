"""Simulate each trial once, and store the seeds of each pair of plans. A result names no run and no student."""

from __future__ import annotations

import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from contextvars import Context
from dataclasses import dataclass, field
from weakref import WeakValueDictionary

import msgspec
from msgspec.structs import replace

from app.experiments.repeat.judgement import ADDED_SEEDS_FACTOR, SEEDS_MIN, Judgement
from app.experiments.repeat.plan import ENTRIES_MAX, SEEDS, SEEDS_MAX, Plan, RepeatError
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.trial import Outcome, Trial, seed_trial
from app.experiments.workers.interface import WorkerPool
from app.experiments.workers.tasks import Task
from app.formats import zstd
from app.history.database import DatabaseUnavailableError
from app.server.common.offload import call_in_thread
from app.server.control import RunControl
from app.server.jobs.job import ALL_PPM, current_job, report_to_job
from app.server.jobs.processes import Processes
from app.server.repeat.caching import Recent, content_id
from app.world.report.model import VERSION

TRIALS_MAX = 1_000
RETRY_S = 1.0
"""How often the results that could not be stored are tried again."""


@dataclass(eq=False)
class _Stored:
    """pairs: the outcomes of seeds 1, 2 and so on. finished: the most seeds that a request has completed."""

    pairs: list[list[Outcome]] = field(default_factory=list)
    finished: int = 0


@dataclass
class Seeds:
    """One user's view of a result, which both orders of its plans share.

    wanted: how many seeds the user waits for. planned: how many there will be, unless the first are conclusive.
    most: how many there may be while the evidence is one-sided.
    """

    id: str
    plans: Sequence[Plan]
    stored: _Stored
    order: int
    wanted: int = 0
    planned: int = 0
    most: int = 0

    def pairs(self, count: int | None = None) -> list[list[Outcome]]:
        return [pair[:: self.order] for pair in self.stored.pairs[:count]]

    def request(self, count: int | None, adds_seeds: bool, entries: int) -> None:
        """count: None to stop early if the answer is clear. entries: the length of one trial's log. Raises RepeatError."""
        planned = count or SEEDS
        if planned > (limit := max(SEEDS, SEEDS * ENTRIES_MAX // max(1, entries))):
            raise RepeatError("seeds", most=limit)
        self.wanted = max(self.wanted, count or SEEDS_MIN, self.stored.finished)
        self.planned = max(self.planned, planned)
        self.most = max(self.most, min(ADDED_SEEDS_FACTOR * planned * adds_seeds, limit, SEEDS_MAX))


class Results:
    """The tasks raise RepeatError for a simulation that was stopped at the limit, or WorkerError."""

    def __init__(self, runs: RunControl, processes: Processes) -> None:
        self.version = content_id(runs.engine.core_version, VERSION)
        self._runs, self._store, self._processes = runs, runs.archive.links, processes
        self._unsaved, self._retrying = Recent[str, _Stored](), threading.Lock()
        self._outcomes = Recent[str, Outcome]()
        self._trials = Recent[object, Future[bytes]](TRIALS_MAX)
        self._in_use = WeakValueDictionary[str, _Stored]()
        self._recent = deque[_Stored](maxlen=32)

    def outcome(self, trial: Trial, pool: WorkerPool | None = None) -> Task[Outcome]:
        """Simulate a trial in a pool, or else for the current request."""
        if (outcome := self._outcomes.get(key := content_id(trial))) is None:
            if pool:
                outcome = yield from _awaited(pool.submit("repeat", trial=msgspec.json.encode(trial)))
            else:
                outcome = _decoded(
                    (yield from self._processes.private("repeat", trial=msgspec.json.encode(trial)))
                )
            self._outcomes[key] = outcome
            if not outcome.gaps:
                self._outcomes[content_id(Trial(replace(trial.plan, until_us=outcome.until_us)))] = outcome
        return outcome

    def seeds_of(self, plans: Sequence[Plan]) -> Seeds:
        keys = [content_id(plan, length=24) for plan in plans]
        if (stored := self._in_use.get(key := _pair_key(keys))) is None:
            data = self._store.result(key, self.version)
            found = msgspec.json.decode(zstd.decompress(data), type=_Stored) if data else _Stored()
            self._recent.append(stored := self._in_use.setdefault(key, found))
        return Seeds(key, plans, stored, 1 if keys == sorted(keys) else -1)

    def simulate(
        self,
        seeds: Seeds,
        subject: Subject | None,
        pool: WorkerPool,
        check: Callable[[], None] = lambda: None,
    ) -> Task[None]:
        """Simulate the seeds that are missing, and store them. check: called before each; it may raise to stop."""
        stored = seeds.stored
        while True:
            while (count := len(stored.pairs)) < seeds.wanted:
                check()
                # Queue only a few, so that other users' jobs take turns with these.
                ahead = range(count + 1, min(seeds.wanted, count + 2 + pool.size // 2) + 1)
                futures = [
                    self._submit(plan, seed, pool) for seed in ahead for plan in seeds.plans[:: seeds.order]
                ]
                pair = [(yield from _awaited(futures[0])), (yield from _awaited(futures[1]))]
                stored.pairs[count : count + 1] = [pair]
                report_to_job(ALL_PPM * count // seeds.wanted)
            needed = self.needed(seeds, subject)
            seeds.wanted = max(seeds.wanted, needed)  # Another request may have raised it meanwhile.
            if len(stored.pairs) >= seeds.wanted:
                break
        if seeds.wanted > stored.finished:
            stored.finished = seeds.wanted
            self._save(seeds.id, stored)

    def keep(self, plans: Sequence[Plan]) -> None:
        """Store the result of a new link again, if retention removed it while no link used it."""
        seeds = self.seeds_of(plans)
        if seeds.stored.finished and self._store.result(seeds.id, self.version) is None:
            self._save(seeds.id, seeds.stored)

    def _save(self, key: str, stored: _Stored) -> None:
        """Store a result. While the database is unavailable, it stays in memory and is stored in the background."""
        if not self._try_save(key, stored):
            self._unsaved[key] = stored
            self._start_retries()

    def _try_save(self, key: str, stored: _Stored) -> bool:
        data = call_in_thread(lambda: zstd.compress(msgspec.json.encode(stored)))
        try:
            self._store.put_result(key, self.version, data)
        except DatabaseUnavailableError:
            return False
        return True

    def _start_retries(self) -> None:
        if self._unsaved and self._runs.ready and self._retrying.acquire(blocking=False):
            Context().run(self._runs.host.spawn, "results", self._retry_unsaved())

    def _retry_unsaved(self) -> Task[None]:
        due_s = time.monotonic() + RETRY_S
        while self._unsaved and self._runs.ready:
            if time.monotonic() >= due_s:
                key, stored = self._unsaved.popitem()
                if not self._try_save(key, stored):
                    self._unsaved[key], due_s = stored, time.monotonic() + RETRY_S
            yield ()
        self._retrying.release()
        self._start_retries()

    def needed(self, seeds: Seeds, subject: Subject | None) -> int:
        """Return how many seeds the verdict needs, once the wanted ones are simulated."""
        pairs = seeds.pairs(seeds.wanted)
        if len(pairs) >= max(seeds.planned, seeds.most):
            return len(pairs)
        return call_in_thread(
            lambda: Judgement(seeds.plans, subject, pairs).next_count(seeds.planned, seeds.most)
        )

    def _submit(self, plan: Plan, seed: int, pool: WorkerPool) -> Future[bytes]:
        """Students share their trials only with each other, so that the lecturer never waits in their queue."""
        trial, job = seed_trial(plan, seed), current_job.get()
        future = self._trials.get(key := (content_id(trial, length=24), bool(job and job.students)))
        if future is None or future.cancelled() or (future.done() and future.exception()):
            future = self._trials[key] = pool.submit("repeat", trial=msgspec.json.encode(trial))
        return future


def result_key(plans: Sequence[Plan]) -> str:
    """Return the key under which the seeds of two plans are stored, in either order."""
    return _pair_key([content_id(plan, length=24) for plan in plans])


def _pair_key(plan_keys: list[str]) -> str:
    return content_id(sorted(plan_keys), length=24)


def _awaited(future: Future[bytes]) -> Task[Outcome]:
    """Unlike `result_of`, this leaves the future to the other tasks that wait for it."""
    while not future.done():
        yield (future,)
    return _decoded(future.result())


def _decoded(encoded: bytes) -> Outcome:
    outcome = msgspec.json.decode(encoded, type=Outcome)
    if not outcome.figures:
        raise RepeatError("overflow", most=2 * ENTRIES_MAX)
    return outcome
