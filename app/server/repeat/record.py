"""Read a plan from a stored run. Only the entries just before its actions are read, however long it is."""

from __future__ import annotations

from functools import cached_property

from app.experiments.repeat.interpret import Recorded
from app.experiments.repeat.plan import COMMANDS_MAX, Plan, RepeatError
from app.runs.preconditions import adapt
from app.server.common.scripts import stored_outcomes
from app.server.control import RunControl
from app.server.runs.action_roles import steps_of
from app.vocabulary.base import ClusterState
from app.vocabulary.cursor import StateCursor
from app.vocabulary.ids import SECOND
from app.world.report.model import Report


class Record:
    """A stored run up to a time, and with at most `count` commands. Raises RefusedError or RepeatError."""

    def __init__(
        self, runs: RunControl, run: str, until_us: int | None = None, count: int | None = None
    ) -> None:
        runs.require_no_programs(run)
        runs.flush_run(run)  # The time of a run that is being rebuilt is not its end.
        self._runs, now_us = runs, runs.meta(run)["now_us"]
        self.stored = stored = runs.flush_run(run)
        self.until_us: int = now_us if until_us is None else min(until_us, now_us)
        self.commands = [one for one in runs.archive.commands(run) if one.at_us <= self.until_us][:count]
        if (total := sum(len(one.command.get("commands", "1")) for one in self.commands)) > COMMANDS_MAX:
            raise RepeatError("commands", count=total, most=COMMANDS_MAX)
        self.entries_per_s: float = stored.head_seq * SECOND / max(now_us, 10 * SECOND)
        self.is_current = stored.core_version == runs.engine.core_version
        self._budget = runs.reader.throttle.begin()
        self._cursor: StateCursor | None = None

    @cached_property
    def plan(self) -> Plan:
        stored, commands = self.stored, self.commands
        requests = [one for one in commands if one.command.get("resource_version") or one.command.get("uid")]
        outcomes = stored_outcomes(self._runs.reader, stored, commands) if requests else {}
        pairs = zip(commands, adapt(commands, outcomes), strict=True)
        recorded = [Recorded(one.at_us, one.seq, one.command, other) for one, other in pairs]
        steps = steps_of(self._runs, stored.run, recorded)
        return Plan(stored.scenario_text, stored.seed, steps, self.until_us, self.is_current)

    @cached_property
    def report(self) -> Report:
        return self._runs.report(self.stored.run)

    def events_us(self) -> list[int]:
        """Return when the report notes anything. If it lists only part, nothing after that counts as quiet."""
        report = self.report
        # The first lines of a talk that begins late only say so, and who was the leader.
        lines = (one for one in report.lines if (one.kind, one.at_us) != ("leader", report.from_us))
        times = [line.at_us for line in lines if line.kind != "unknown"]
        times += [one.to_us or 0 for one in report.episodes]
        if report.omitted_lines or report.omitted_episodes:
            times += [self.until_us - 1, *(one.at_us - 1 for one in self.commands)]
        return times

    def state_at(self, at_us: int) -> ClusterState | None:
        """Return the cluster state just before a time, or None if the run does not have it."""
        self._budget.checkpoint()
        cursor = self._cursor = self._runs.reader.cursor(
            self.stored.run, None, at_us - 1, self._budget, self._cursor
        )
        return cursor.state if cursor.seq < 0 or cursor.at_us < at_us else None
