"""Read a plan from a stored run. Only the entries just before its actions are read, however long it is."""

from __future__ import annotations

from functools import cached_property

from msgspec.structs import replace

from app.experiments.repeat.interpret import Recorded
from app.experiments.repeat.plan import COMMANDS_MAX, Plan, RepeatError
from app.experiments.repeat.question import Question
from app.experiments.repeat.timing import busy_us, random_moments_us, require_within_limit
from app.runs.preconditions import adapt
from app.server.common.scripts import stored_outcomes
from app.server.control import RunControl
from app.server.runs.action_roles import steps_of
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode, Report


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
        self.is_current = runs.reproduces(stored)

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

    @property
    def episodes(self) -> list[Episode]:
        return [
            one if (one.to_us or 0) <= self.until_us else replace(one, to_us=None)
            for one in self.report.episodes
            if one.from_us <= self.until_us
        ]

    def question(self, episode: int | None, settles: bool) -> Question:
        """Raises RepeatError for a run past the limit, before its actions are interpreted."""
        report = self.report
        times = [one.at_us for one in self.commands if one.command.get("verb") != "read"]
        times += [line.at_us for line in report.lines] + [one.to_us or 0 for one in report.episodes]
        commands = [(stored.at_us, stored.command) for stored in self.commands]
        times += random_moments_us(commands, report.episodes, self.until_us)
        # If the report lists only part, nothing counts as quiet.
        length_us = (
            self.until_us
            if report.omitted_lines or report.omitted_episodes
            else busy_us(self.until_us, times)
        )
        require_within_limit(self.entries_per_s, length_us)
        return Question(self.plan, self.episodes, episode, settles, self.entries_per_s, length_us)
