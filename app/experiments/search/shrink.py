"""Shrink a finding: reproduce the same violation with as few commands as possible, at round times.

The passes are delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE
2002), removing single commands, simplifying commands, and rounding times. Removing a command shifts all later
random draws, so one pass can enable more removals in the next. Passes repeat until none helps.

A finding is a violation with the seed and the steps (timed commands) that reproduce it.
"""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator, Sequence

from msgspec.structs import replace

from app.experiments.search.finding import Finding
from app.experiments.search.overrides import NO_OVERRIDES, Overrides
from app.experiments.search.trial import Outcome, replay
from app.vocabulary.base import Command
from app.vocabulary.commands import AppendKey, CompareAndSet, PutKey, SetNetwork, Transact
from app.world.runner import Timed
from app.world.scenario import Scenario

TESTS_MAX = 800
BUDGET_S = 60
ROUNDING_STEPS_US = (100_000, 50_000, 20_000, 10_000, 5_000, 1_000, 500, 100)
"""Each time is rounded down to a multiple of the largest of these that preserves the violation."""


class Shrinker:
    """Tries shorter schedules, and keeps the shortest that violates the same check.

    tests: the number of schedules tried, at most `tests_max`.
    on_progress: called before each of them.
    timed_out: `budget_s` seconds have passed, so `best` is only the shortest schedule so far.
    """

    def __init__(
        self,
        scenario: Scenario,
        finding: Finding,
        tests_max: int = TESTS_MAX,
        on_progress: Callable[[Shrinker], None] = lambda shrinker: None,
        budget_s: float = math.inf,
    ) -> None:
        self._on_progress, self._deadline_s = on_progress, time.monotonic() + budget_s
        self.timed_out = False
        self._scenario, self._finding = scenario, finding
        self._tests_left = tests_max
        self._slack_us: int = getattr(scenario.consensus, "election_us_max", 0)
        self._tried: dict[str, bool] = {}  # By `repr`, since a command with a mapping has no hash.
        self.best: Finding = finding

    @property
    def tests(self) -> int:
        return len(self._tried)

    def shrink(self) -> Finding:
        """Return the shortest finding. The result is deterministic unless the time runs out."""
        before: tuple[Timed, ...] = ()
        while before != self.best.steps and self._tests_left > 0:
            before = self.best.steps
            self._ddmin()
            self._remove_single_steps()
            self._simplify()
        self._drop_overrides()
        self._round()
        if not self.timed_out:
            self.end_early()
        return self.best

    def _reproduces(self, steps: Sequence[Timed]) -> bool:
        """Check whether these steps violate the same check, and if so make them the best finding."""
        steps = tuple(steps)
        key = repr(steps)
        if key in self._tried or self._tests_left <= 0:
            return False
        if time.monotonic() >= self._deadline_s:
            self.timed_out, self._tests_left = True, 0
            return False
        self._on_progress(self)
        self._tests_left -= 1
        outcome = self.outcome(steps, self._until_us(steps))
        violation = outcome.violation
        found = violation is not None and violation.check == self._finding.verdict.check
        self._tried[key] = found
        if found and violation is not None:
            # The outcome omits rejected commands, which had no effect.
            self.best = replace(
                self.best, steps=outcome.steps, until_us=outcome.violated_us, verdict=violation
            )
        return found

    def _until_us(self, steps: tuple[Timed, ...]) -> int:
        # Fewer steps may delay the violation. A liveness violation always needs the full waiting period.
        if self._finding.verdict.check == "progress":
            return self.best.until_us
        last_us = steps[-1].at_us if steps else 0
        return min(max(self.best.until_us, last_us) + self._slack_us, self._finding.until_us + self._slack_us)

    def outcome(self, steps: tuple[Timed, ...], until_us: int) -> Outcome:
        """Run a schedule."""
        return replay(self.best.overrides.apply(self._scenario), self._finding.seed, steps, until_us)

    def _drop_overrides(self) -> None:
        """Use the scenario's own settings wherever the schedule fails the same check with them."""
        self._try_overrides(NO_OVERRIDES)
        self._try_overrides(replace(self.best.overrides, variant=""))
        self._try_overrides(replace(self.best.overrides, reads=""))
        for name in self.best.overrides.consensus:
            others = {key: value for key, value in self.best.overrides.consensus.items() if key != name}
            self._try_overrides(replace(self.best.overrides, consensus=others))

    def _try_overrides(self, overrides: Overrides) -> None:
        best = self.best
        if overrides != best.overrides and self._tests_left > 0:
            self.best = replace(best, overrides=overrides)
            self._tried.pop(repr(best.steps), None)
            if not self._reproduces(best.steps):
                self.best = best

    def _ddmin(self) -> None:
        """Run ddmin: remove halves, quarters, eighths and so on, while that preserves the violation."""
        parts = 2
        while len(self.best.steps) >= 2 and self._tests_left > 0:
            steps = self.best.steps
            size = -(-len(steps) // parts)
            if any(self._reproduces(rest) for rest in _without(steps, size)):
                parts = max(parts - 1, 2)
            elif size == 1:
                return
            else:
                parts = min(parts * 2, len(steps))

    def _remove_single_steps(self) -> None:
        """Remove single steps, last first, and then pairs such as a fault and its repair."""
        index = len(self.best.steps) - 1
        while index >= 0 and self._tests_left > 0:
            steps = self.best.steps
            if index < len(steps):
                self._reproduces(steps[:index] + steps[index + 1 :])
            index -= 1
        for steps in _pairs(self.best.steps):
            if self._tests_left <= 0 or self._reproduces(steps):
                return

    def _simplify(self) -> None:
        """Replace commands with simpler ones."""
        for index in range(len(self.best.steps)):
            if index >= len(self.best.steps):
                return
            step = self.best.steps[index]
            for command in _simpler(step.command):
                steps = list(self.best.steps)
                steps[index] = Timed(step.at_us, command)
                if self._reproduces(steps):
                    break

    def _round(self) -> None:
        """Round each step's time as much as possible, in order."""
        for index in range(len(self.best.steps)):
            for unit_us in ROUNDING_STEPS_US:
                if index >= len(self.best.steps):
                    return
                steps = list(self.best.steps)
                at_us = steps[index].at_us // unit_us * unit_us
                earliest_us = steps[index - 1].at_us if index else 0
                if at_us < earliest_us or at_us == steps[index].at_us:
                    continue
                steps[index] = Timed(at_us, steps[index].command)
                if self._reproduces(steps):
                    break

    def end_early(self) -> None:
        """Shorten the run to the earliest end at which the violation is reported."""
        high_us = self._violation_time_us(self.best.until_us)
        low_us = self.best.steps[-1].at_us if self.best.steps else 0
        # A violation reported only at the end of a run, such as a stall, has no time of its own, so bisect for it.
        late = low_us < high_us and self._violation_time_us(high_us - 1) < high_us
        while late and low_us < high_us:
            middle_us = (low_us + high_us) // 2
            ended_us = self._violation_time_us(middle_us)
            low_us, high_us = (low_us, ended_us) if ended_us <= middle_us else (ended_us, high_us)

    def _violation_time_us(self, until_us: int) -> int:
        """Return the run length needed for the violation, or `until_us + 1` if a run until `until_us` lacks it."""
        outcome = self.outcome(self.best.steps, until_us)
        if outcome.violation is None or outcome.violation.check != self._finding.verdict.check:
            return until_us + 1
        self.best = replace(self.best, until_us=outcome.violated_us, verdict=outcome.violation)
        return outcome.violated_us


def _without(steps: tuple[Timed, ...], size: int) -> Iterator[tuple[Timed, ...]]:
    for start in range(0, len(steps), size):
        yield steps[:start] + steps[start + size :]


def _pairs(steps: tuple[Timed, ...]) -> Iterator[tuple[Timed, ...]]:
    for later in range(len(steps) - 1, -1, -1):
        for earlier in range(later - 1, -1, -1):
            yield steps[:earlier] + steps[earlier + 1 : later] + steps[later + 1 :]


def _simpler(command: Command) -> Iterator[Command]:
    """Yield simpler alternatives, such as a put for a compare-and-set, or one network fault rate instead of three."""
    if isinstance(command, CompareAndSet | AppendKey):
        yield PutKey(command.client, command.key, command.value)
    if isinstance(command, Transact):
        for key, value in command.put.items():
            yield PutKey(command.client, key, value)
    if isinstance(command, SetNetwork):
        ppm = (command.loss_ppm, command.duplicate_ppm, command.reorder_ppm)
        for kept in range(3):
            only = [value if index == kept else 0 for index, value in enumerate(ppm)]
            if tuple(only) != ppm and any(only):
                yield SetNetwork(*only)


def shrink(
    scenario: Scenario, finding: Finding, tests_max: int = TESTS_MAX, budget_s: float = math.inf
) -> Finding:
    """Return a finding with the same violation and as few steps as possible."""
    return Shrinker(scenario, finding, tests_max, budget_s=budget_s).shrink()
