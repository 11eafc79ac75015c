"""The Python API that `import synod` provides to scripts and notebooks."""

from __future__ import annotations

import os
from bisect import bisect_left
from collections.abc import Mapping, Sequence
from typing import Any

from app.checking.health import Health, assess
from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.checking.verdict import Verdict
from app.i18n import translate
from app.nodes.check import WorkloadCheck
from app.orchestration.scheduler.framework import Code, Status
from app.runs.results import NOT_FOUND, CommandResult, ResultTracker, local_run_label, rejection_message
from app.vocabulary.base import ClusterState, Entry
from app.vocabulary.durations import DURATION_US_MAX, parse_duration_us
from app.world.report.model import Report
from app.world.report.reporter import Reporter
from app.world.report.series.axis import POINTS, SeriesError, SeriesQuery
from app.world.report.series.build import series_from
from app.world.report.series.model import Series
from app.world.report.text import summary_report
from app.world.runner import Runner
from app.world.scenario import Scenario
from app.world.targets import is_already_removed
from app.world.wire import Digest
from app.world.world import World

__all__ = [
    "Code",
    "CommandResult",
    "Entry",
    "Error",
    "Picture",
    "Run",
    "Status",
    "Verdict",
    "commands",
    "load_plugin",
    "scenarios",
]

Picture = ClusterState
"""The name of `ClusterState` in the Python API."""


class Error(ValueError):
    """An invalid argument or a rejected command. The message explains why."""


class Run:
    """A simulated cluster. Time is virtual and passes only in `advance`, as fast as the CPU allows.

    The same scenario, seed and calls produce the same entries, byte for byte.

    scenario: the name of a built-in scenario (`synod.scenarios()`), or the path of a YAML file.
    seed: the random seed, 0 or more.
    settings: changes to the scenario, as with `--set`: `{"replicas": 9, "heartbeat": "50ms"}`.

    entries: the event log, oldest first. Each entry has `seq`, `at_us`, `cause` (another entry's seq) and `event`.
    verdicts: the violations that the checkers found, oldest first. Empty while all invariants hold.
    not_repeated: for the result of `repeat`, a sentence about each action that could not be repeated in full.

    Raises: Error.
    """

    def __init__(
        self, scenario: str = "classroom", seed: int = 42, settings: Mapping[str, object] | None = None
    ) -> None:
        from app.scenarios import ScenarioError, load_scenario

        _check_seed(seed)
        try:
            chosen = load_scenario(str(scenario), settings)
        except ScenarioError as error:
            raise Error(str(error)) from None
        self._start(chosen, seed)

    def _start(self, scenario: Scenario, seed: int) -> None:
        from app.scenarios.redaction.placeholders import COMMANDS, Numbered

        self._placeholders = Numbered(COMMANDS)
        self.not_repeated: list[str] = []
        self.entries: list[Entry] = []
        self.verdicts: list[Verdict] = []
        self._checker = Checker(LiveHistory(), extra=[WorkloadCheck()])
        self._digest = Digest()
        self._world = World(scenario, seed)
        self._world.reporter.keeps_history = True
        self._tracker = ResultTracker(self._world)
        self._ignoring_not_found: set[int] = set()
        self._finished: list[CommandResult] = []
        self._runner = Runner(self._world, self._record)
        self._runner.max_entries = None
        self._runner.start()

    @property
    def now_s(self) -> float:
        """Virtual time in seconds since the start."""
        return self._world.now_us / 1_000_000

    @property
    def picture(self) -> ClusterState:
        """The current cluster state as kind -> ID -> fields, for example `picture["node"]["s1"]["state"]`."""
        return self._world.view()

    @property
    def health(self) -> Health:
        """The cluster's current status, the replicas that can vote, and how many more may fail."""
        return assess(self.picture)

    @property
    def summary(self) -> Mapping[str, Any]:
        """What has happened: `episodes`, `figures`, `lines` in order of time, and totals such as `downtime_us`."""
        return summary_report(self._world.reporter, self._world.now_us, self._world.scenario.protocol)

    def report(self, start: str | float = 0, end: str | float | None = None) -> Report:
        """Return the typed figures and episodes from `start` until just before `end`, as they were known then.

        Times are seconds or durations since the start of the run. Raises: Error.
        """
        now_us, from_us = self._world.now_us, _span_us(start) if start else 0
        to_us = now_us + 1 if end is None else _span_us(end)
        if from_us > min(to_us, now_us):
            raise Error(translate("refused-range-empty", from_us=from_us, to_us=min(to_us, now_us)))
        if not from_us and to_us > now_us:
            return self._world.reporter.report(now_us)
        first, last = (
            bisect_left(self.entries, at_us, key=lambda entry: entry.at_us) for at_us in (from_us, to_us)
        )
        reporter = Reporter(self._world.scenario.clients.session.timeout_us)
        reporter.read(self.entries[:first])
        reporter.begin_range(from_us)
        reporter.read(self.entries[first:last])
        reporter.add_verdicts((verdict for verdict in self.verdicts if verdict.seq < last), self.entries)
        return reporter.report(min(to_us, now_us))

    def series(
        self, *metrics: str, start: str | float = 0, end: str | float | None = None, points: int = POINTS
    ) -> Series:
        """Return metrics over time, by default those of the charts that fit the run. `rows()` gives a table.

        Times are as for `report`. Raises: Error.
        """
        query = SeriesQuery(
            metrics, _span_us(start) if start else 0, None if end is None else _span_us(end), points
        )
        timeout_us = self._world.scenario.clients.session.timeout_us
        try:
            return series_from(self.entries, timeout_us, self._world.now_us, query)
        except SeriesError as error:
            raise Error(str(error)) from None

    @property
    def digest(self) -> str:
        """A checksum of all entries, as `synod simulate` prints it. Identical runs have the same digest."""
        return self._digest.hex

    @property
    def results(self) -> list[CommandResult]:
        """The result of each command so far, oldest first. A Kubernetes write is `pending` until `advance` commits it."""
        return list(self._tracker.results.values())

    def advance(self, span: str | float) -> list[Entry]:
        """Advance virtual time by a number of seconds, or by a duration such as "500ms" or "2m". Return the new
        entries.

        Raises: Error, also if an earlier command turns out to name a missing object (time has still advanced).
        RuntimeError if a bug in Synod or in a plugin stopped the run.
        """
        until_us = self._world.now_us + _span_us(span)
        before = len(self.entries)
        self._runner.advance(until_us)
        if self._world.failure is not None:
            raise RuntimeError(f"An exception stopped this run at {self.now_s} s:\n{self._world.failure}")
        missing = [
            self._tracker.missing_target_message(result)
            for result in self._finished
            if result.reason == NOT_FOUND
            and not (result.seq in self._ignoring_not_found and self._tracker.needs_object(result))
        ]
        if missing:
            raise Error(" ".join(f"{message}." for message in missing))
        return self.entries[before:]

    def do(self, command: str, *, ignore_not_found: bool = False, **fields: Any) -> list[Entry]:
        """Apply a command now and return its entries: `do("kill-node", node="s1")`. See `synod.commands()`.

        A manifest may be YAML or JSON. A Kubernetes write commits during `advance`; `results` has its status.

        With `ignore_not_found`, changing or deleting a missing Kubernetes object raises no error, here or in `advance`.

        Raises: Error, if the command is rejected or names a missing node or object. Nothing has changed in that
        case.
        """
        import msgspec

        from app.scenarios.pasted import read_command
        from app.scenarios.yaml_text import ManifestTextError
        from app.world.registry import COMMANDS, decode_command

        name = command.replace("_", "-")
        if name not in COMMANDS:
            raise Error(translate("error-script-command", command=repr(command)))
        before = len(self.entries)
        self._runner.check_targets = not ignore_not_found
        try:
            plain = read_command({"type": name, **fields}, self._placeholders)
            refused = self._runner.take(decode_command(plain))
        except ManifestTextError as error:
            refused = error.refused
        except msgspec.ValidationError as error:
            allowed = ", ".join(COMMANDS[name].__struct_fields__) or "none"
            raise Error(
                translate("error-script-fields", command=name, problem=str(error), fields=allowed)
            ) from None
        if refused is not None:
            if ignore_not_found and is_already_removed(name, refused):
                return []
            raise Error(f"{name}: {rejection_message(refused, local_run_label(self._world))}.")
        taken = self.entries[before:]
        if ignore_not_found:
            self._ignoring_not_found.update(entry.seq for entry in taken)
        return taken

    def repeat(self, settings: Mapping[str, object] | None = None, seed: int | None = None) -> Run:
        """Return a new run of the same length with the same actions, but with other settings or another seed.

        Actions keep their meaning: a command that killed the leader kills the new run's leader. One that cannot be
        repeated is listed in `not_repeated`. Without arguments, the digest is the same.

        Raises: Error.
        """
        from app.scripting.repetition import changed_plan, play
        from app.vocabulary.errors import SynodError

        _check_seed(seed := self._world.seed if seed is None else seed)
        try:
            plan = changed_plan(self._world, self.entries, settings or {}, seed)
        except SynodError as error:
            raise Error(str(error)) from None
        run = Run.__new__(Run)
        run._start(plan.scenario(), seed)
        run._placeholders = self._placeholders
        run.not_repeated = play(plan, run._world, run._record)
        return run

    def entries_of(self, *tags: str) -> list[Entry]:
        """Return the entries whose events have one of these tags, such as "leader-elected". Raises: Error."""
        from app.world.registry import EVENTS

        unknown = [tag for tag in tags if tag not in EVENTS]
        if unknown:
            seen = sorted({str(entry.event.__struct_config__.tag) for entry in self.entries})
            raise Error(translate("error-script-event", event=repr(unknown[0]), seen=", ".join(seen)))
        return [entry for entry in self.entries if entry.event.__struct_config__.tag in tags]

    def sentence(self, about: Entry | Verdict) -> str:
        """Describe an entry or a verdict in a sentence."""
        import msgspec

        from app.i18n import translate_code

        protocol = self._world.scenario.protocol
        if isinstance(about, Verdict):
            return translate_code("verdict", about.code, about.fields, protocol)
        fields = msgspec.structs.asdict(about.event)
        return translate_code("event", str(about.event.__struct_config__.tag), fields, protocol)

    def _record(self, entries: Sequence[Entry]) -> None:
        self._digest.extend(entries)
        verdicts = self._checker.on_entries(entries)
        self._world.reporter.add_verdicts(verdicts, entries)
        self.verdicts += verdicts
        self.entries += entries
        self._finished = self._tracker.add(entries)


def load_plugin(name: str | os.PathLike[str]) -> None:
    """Load a protocol or scheduler plugin from a .py file or an entry point, for all later runs in this process.

    Loading an edited file again replaces its protocols; do not continue earlier runs of them.

    Raises: Error.
    """
    from app.scenarios import ScenarioError
    from app.scenarios.plugin_files import load_plugins

    try:
        load_plugins([os.fspath(name)])
    except ScenarioError as error:
        raise Error(str(error)) from None


def scenarios() -> tuple[str, ...]:
    """Return the names of the built-in scenarios."""
    from app.scenarios import shipped

    return shipped()


def commands() -> dict[str, tuple[str, ...]]:
    """Return every command that `Run.do` accepts, with the names of its fields."""
    from app.world.registry import COMMANDS

    return {name: COMMANDS[name].__struct_fields__ for name in sorted(COMMANDS)}


def _check_seed(seed: object) -> None:
    if not isinstance(seed, int) or isinstance(seed, bool) or not 0 <= seed < 1 << 53:
        raise Error(translate("error-seed", value=repr(seed), high=str((1 << 53) - 1)))


def _span_us(span: str | float) -> int:
    if isinstance(span, int | float) and 0 <= span * 1_000_000 <= DURATION_US_MAX:
        return round(span * 1_000_000)
    try:
        return parse_duration_us(str(span))
    except ValueError as error:
        raise Error(str(error)) from None
