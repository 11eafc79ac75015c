"""Searches many seeds of a deterministic program, and shrinks a failure. See `app.experiments.search`."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import replace

from app.checking.verdict import INVALID, UNKNOWN, Verdict
from app.experiments.search.finding import Finding, to_plain
from app.experiments.search.shrink import Shrinker
from app.experiments.search.trial import Outcome
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import TestOptions, for_seed
from app.vocabulary.ids import MS, SECOND
from app.world.runner import Timed

REPEAT_EVERY = 25
"""One seed in this many runs twice, to detect nondeterminism."""
NONDETERMINISTIC = Verdict("determinism", INVALID, 0, (), "program-nondeterministic", {})
SHRINK_TESTS_MAX = 300
SLOW_FAILURES = ("program-hung", "program-no-newline", "program-no-response", "program-too-much-output")
"""The failures that take too long to repeat hundreds of times."""


def trials_job(options: str, first: int, count: int, until_found: bool, keep: int) -> dict[str, Any]:
    """Try seeds, like the job `trials`.

    `reached` has "unknown SEED" for each unknown verdict, "unconfirmed SEED" if a commit was not confirmed, and
    "outage SEED" with the longest outage in microseconds.

    Args:
        options: A JSON list, for `for_seed`.
    """
    decoded, started_s = msgspec.json.decode(options, type=list[TestOptions]), time.perf_counter()
    total: dict[str, Any] = dict.fromkeys(("tried", "violations", "virtual_us", "entries", "incomplete"), 0)
    total |= {"found": [], "reached": {}}
    for seed in range(first, first + count):
        run = LocalRun(for_seed(decoded, seed), seed).finish(stop_at_verdict=True)
        total["tried"] += 1
        total["virtual_us"] += run.world.now_us
        total["entries"] += run.entries
        verdict = run.observer.verdict
        assert verdict is not None, "only an interrupted test has no verdict"
        if verdict.status != INVALID and seed % REPEAT_EVERY == 0 and run.first_difference():
            verdict = NONDETERMINISTIC
        total["reached"][f"outage {seed}"] = run.observer.outage.duration_us
        if verdict.status == UNKNOWN:
            total["incomplete"] += 1
            total["reached"][f"unknown {seed}"] = 1
        if "unconfirmed" in verdict.fields:
            total["reached"][f"unconfirmed {seed}"] = 1
        total["violations"] += verdict.status == INVALID
        if verdict.status == INVALID or "states" in verdict.fields:  # A stuck Raft also ends the search.
            total["found"] += [to_plain(finding_of(run, verdict))][: keep - len(total["found"])]
            if until_found:
                break
    return total | {"wall_s": time.perf_counter() - started_s}


def finding_of(run: LocalRun, verdict: Verdict) -> Finding:
    """Return a failed test as a finding. Its `until_us` is the time limit, or less if the test stopped early."""
    options = run.options
    until_us = options.time_limit_us
    if run.observer.check.raft.violation:
        until_us = min(until_us, (run.world.now_us // SECOND + 1) * SECOND)
    return Finding(options.settings.workload, "", run.seed, tuple(run.driver.steps), until_us, verdict)


class ProgramShrinker(Shrinker):
    """Removes operations and faults. The healing and the final reads are not steps, so they always stay."""

    def __init__(
        self, options: TestOptions, finding: Finding, on_progress: Callable[[Shrinker], None]
    ) -> None:
        super().__init__(options.scenario(), finding, SHRINK_TESTS_MAX, on_progress)
        self._options, self._code = options, finding.verdict.code

    def outcome(self, steps: tuple[Timed, ...], until_us: int) -> Outcome:
        run = LocalRun(replace(self._options, time_limit_us=until_us), self.best.seed, steps)
        verdict = run.finish(stop_at_verdict=True).observer.verdict
        violations = (verdict,) if verdict is not None and verdict.code == self._code else ()
        return Outcome(
            run.seed, tuple(run.driver.steps), until_us, until_us, violations, run.entries, 0, 0, {}
        )

    def end_early(self) -> None:
        """End the load at a round time soon after the last step."""
        last_us = self.best.steps[-1].at_us if self.best.steps else 0
        for unit_us in (100 * MS, SECOND, 5 * SECOND):
            until_us = (last_us // unit_us + 1) * unit_us
            if until_us < self.best.until_us and (
                verdict := self.outcome(self.best.steps, until_us).violation
            ):
                self.best = replace(self.best, until_us=until_us, verdict=verdict)
                return
