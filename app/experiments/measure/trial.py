"""One trial: the simulation of one row with one seed."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from msgspec import Struct

from app.consensus.log_events import LeaderElected
from app.consensus.tuning import Tuning
from app.experiments.measure.results import Path
from app.scenarios import SettingError
from app.simulation.randomness import stream
from app.vocabulary.base import Entry, Event
from app.vocabulary.ids import SECOND, NodeId
from app.world.events import LeadershipTallied
from app.world.report.detectors import STORAGE_DOWNTIME
from app.world.report.reporter import Reporter
from app.world.runner import Runner
from app.world.scenario import Scenario
from app.world.world import World

EVENTS_MAX = 2_000_000
"""The most log entries in one trial, which is 10 to 30 s of CPU time."""
TIMEOUTS_TO_ELECT = 50
"""How many of the longest election timeouts a trial waits for a leader."""
SETTLE_TRIES = 10


class MeasureError(SettingError):
    """A measurement that is invalid or too large. `setting` names the cause."""

    code = "measurement-invalid"


class TrialTooLongError(Exception):
    """A trial exceeded `EVENTS_MAX`."""


class Setup(Struct, frozen=True):
    """What the trials of a row simulate: the scenario as its question adapted it, and the question's parameters."""

    scenario: Scenario
    values: dict[str, Any]


class Outcome(Struct, frozen=True):
    """What one trial measured, for the whole cluster or for one region.

    value: in millionths of the question's unit.
    censored: the awaited event did not happen. `value` is then the worst possible: `NEVER`, or a rate of 0.
    totals: quantities to sum over the trials.
    samples: a histogram of the single observations that `value` summarises, if any. Percentiles then refer to these.
    cause: why a leader or an answer was missing, as the suffix of a message `measure-cause-NAME`.
    """

    value: int
    censored: bool = False
    totals: dict[str, int] = {}
    samples: dict[int, int] = {}
    regions: dict[str, Outcome] = {}
    paths: tuple[tuple[Path, Outcome], ...] = ()
    cause: str = ""


def election_us(scenario: Scenario) -> int:
    """Return the longest election timeout. A plugin's protocol may not state one."""
    return int(getattr(scenario.consensus, "election_us_max", 5 * SECOND))


def patience_us(scenario: Scenario) -> int:
    """Return how long to wait for a leader."""
    return TIMEOUTS_TO_ELECT * election_us(scenario)


class Trial:
    """A started simulation that tracks its leader. It omits messages and state checksums, which changes nothing else.

    leader: the replica that can commit, or "". `since_us` is when that last changed.
    losses: how often a leader has been lost.
    was_stable: no leader had been lost when the clients' load began.
    from_us: where the measured part begins.
    watchers: event type -> a function that receives each such event and its time.
    shown: the simulation that a replay shows, if the question runs several for one seed.
    """

    def __init__(self, scenario: Scenario, seed: int) -> None:
        self.scenario, self.seed = scenario, seed
        self.rng = stream(seed, "measure")
        self.leader: NodeId = ""
        self.since_us = self.losses = self.from_us = 0
        self.shown: Trial | None = None
        self.was_stable = self._has_winner = False
        self.watchers: dict[type[Event], Callable[[Any, int], None]] = {
            LeadershipTallied: self._on_leadership,
            LeaderElected: self._on_elected,
        }
        world = World(scenario, seed, terse=True)
        world.log_sends(False)
        world.omit_state_checksums()
        self._context = world.fault_context()
        self.runner = Runner(world, self._on_entries)
        self._reporter: Reporter | None = None
        self._first_entries = world.start()
        self._on_entries(self._first_entries)

    @property
    def now_us(self) -> int:
        return self.runner.now_us

    def start_report(self) -> Reporter:
        """Return a reporter of the storage nodes' downtime. Call this before any time has passed."""
        self._reporter = Reporter(self.scenario.clients.session.timeout_us, STORAGE_DOWNTIME)
        self._reporter.keeps_history = False
        self._reporter.read(self._first_entries)
        return self._reporter

    def wait(self, span_us: int) -> None:
        self.runner.run(self.now_us + span_us)

    def wait_for(self, kind: type[Event], condition: Callable[[], object], limit_us: int) -> bool:
        """Run until a condition holds, which is tested after each event of a type. Return False after `limit_us`."""
        if not condition():
            self.runner.run_until(kind, self.now_us + limit_us, lambda _: bool(condition()))
        return bool(condition())

    def wait_for_leader(self, limit_us: int = 0) -> bool:
        return self.wait_for(LeadershipTallied, lambda: self.leader, limit_us or patience_us(self.scenario))

    def settle(self) -> bool:
        """Run until one leader has outlasted every election timer, to a uniformly random point between two heartbeats.

        Return whether there is a leader. If none lasts that long, it is one that was just elected.
        """
        settings, period_us = self.scenario.consensus, election_us(self.scenario)
        if isinstance(settings, Tuning):
            # An idle leader skips some heartbeats.
            period_us = settings.pulse_us // settings.heartbeat_us * settings.heartbeat_us
        for _ in range(SETTLE_TRIES):
            if not self.wait_for_leader():
                return False
            losses = self.losses
            self.wait(election_us(self.scenario) + self.rng.uniform_int(0, period_us - 1))
            if self.losses == losses:
                break
        return self.wait_for_leader()

    def cause(self) -> str:
        """Return why the cluster has lacked a leader, given that no fault was injected, or "" if it has kept its first."""
        if self.losses:
            return "lost-under-load" if self.was_stable else "leader-lost"
        return "" if self.leader else "never-ready" if self._has_winner else "never-elected"

    def _on_elected(self, event: LeaderElected, at_us: int) -> None:
        self._has_winner = True

    def _on_entries(self, entries: list[Entry]) -> None:
        if self._context.seq > EVENTS_MAX:
            raise TrialTooLongError
        if self._reporter:
            self._reporter.read(entries)
        watchers = self.watchers
        for entry in entries:
            if (watcher := watchers.get(type(entry.event))) is not None:
                watcher(entry.event, entry.at_us)

    def _on_leadership(self, event: LeadershipTallied, at_us: int) -> None:
        self.losses += bool(self.leader)
        self.leader, self.since_us = event.leader, at_us
