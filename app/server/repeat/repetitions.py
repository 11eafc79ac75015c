"""Create the two runs of a "what if?". The changed run's origin holds the request, so a link needs only their IDs."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from hashlib import blake2b

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.change import Change, both_sides, validated
from app.experiments.repeat.inputs import meaning, recorded_text
from app.experiments.repeat.plan import ENTRIES_MAX, Plain, Plan, RepeatError
from app.experiments.repeat.presets import load_preset
from app.experiments.repeat.suggestions import suggest
from app.experiments.repeat.text import problem_text
from app.experiments.repeat.timing import Gap, estimate_entries, quiet_gaps, settle_us, without_gaps
from app.experiments.repeat.trial import Outcome, with_seed
from app.experiments.workers.tasks import Task
from app.history.ownership import creator
from app.orchestration.api.secrets import secret_names
from app.runs.info import Origin
from app.runs.registry import ALPHABET
from app.runs.report import ReplayPlan
from app.scenarios import load_shipped
from app.scenarios.design import run_label, short_values, split_label
from app.scenarios.library import shipped_profiles
from app.server.common.offload import call_in_thread
from app.server.common.permissions import writes
from app.server.common.scenario_text import text_of
from app.server.common.scripts import Script, to_stored_commands
from app.server.control import RunControl
from app.server.jobs.processes import Processes
from app.server.repeat.record import Record
from app.server.runs.replays import Replays
from app.vocabulary.errors import SynodError
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode

CACHED_MAX = 32


class Request(Struct, frozen=True):
    """What determines both sides, given the source run up to `until_us` and its first `commands` commands.

    gaps: the periods to leave out. extra_us: how long to continue after the end.
    """

    source: str
    until_us: int
    commands: int
    change: Change
    seed: int
    gaps: list[Gap] = []
    extra_us: int = 0

    def plans(self, original: Plan) -> list[Plan]:
        sides = (
            without_gaps(with_seed(one, self.seed), self.gaps) for one in both_sides(original, self.change)
        )
        return [replace(plan, until_us=plan.until_us + self.extra_us) for plan in sides]


def content_id(*parts: object) -> str:
    """Return an ID that is the same for the same parts, so that asking again creates nothing new."""
    digest = blake2b(msgspec.json.encode(parts), digest_size=8).digest()
    return "".join(ALPHABET[byte % len(ALPHABET)] for byte in digest)


class Repetitions:
    """All methods raise RefusedError, RepeatError or SettingError for a request that cannot be served."""

    def __init__(self, runs: RunControl, processes: Processes, replays: Replays) -> None:
        self._runs, self._processes, self._replays = runs, processes, replays
        self._outcomes: dict[str, Outcome] = {}
        self._is_warm = False

    def options(self, run: str, until_us: int | None, episode: int | None) -> Plain:
        """Return a run's actions and settings, and the changes that suit one episode or all."""
        if not self._is_warm and not creator.get().student:
            self._is_warm = True
            self._runs.host.spawn("repeat", self._start_worker())
        record = Record(self._runs, run, until_us)
        episodes = [one for one in record.report.episodes if one.from_us <= record.until_us]
        plan, chosen = record.plan, [one for one in episodes if one.number == episode] or episodes
        return call_in_thread(lambda: _options(plan, chosen))

    def _start_worker(self) -> Task[None]:
        """Start the worker while the user reads the suggestions."""
        with suppress(SynodError):
            yield from self._processes.private("repeat", plans=b"[]")

    @writes
    def repeat(
        self,
        run: str,
        change: Change,
        seed: int | None = None,
        until_us: int | None = None,
        settle: bool = False,
    ) -> list[str]:
        """Return the runs without and with a change. The first is the original, unless its timing or seed differs."""
        record = Record(self._runs, run, until_us)
        request, original = _request(record, change, seed, settle), record.plan
        plans = call_in_thread(lambda: request.plans(original))
        call_in_thread(lambda: [estimate_entries(original, plan, record.entries_per_s) for plan in plans])
        outcomes = self.outcomes(plans)
        for number in change.edit:
            before, after = (outcome.results.get(number) for outcome in outcomes)
            if before and after and after.rejection and not before.rejection:
                raise RepeatError("edit", number=number, problem=problem_text(after))
        if not plans[0].is_exact or request.extra_us or record.stored.first_seq:
            run = self.store(record, plans[0], outcomes[0])
        fields: Plain = {"run": run, "request": msgspec.json.encode(request).decode()}
        return [run, self.store(record, plans[1], outcomes[1], change.settings, fields)]

    @writes
    def open_experiment(self, name: str) -> list[str]:
        """Record the run of a built-in experiment, and repeat it with the experiment's change."""
        preset = load_preset(name)
        label = run_label(preset.scenario, preset.settings)
        text = call_in_thread(lambda: text_of(load_shipped(preset.scenario, preset.settings)))
        commands, until_us = to_stored_commands(preset.commands()), preset.until_s * SECOND
        script = Script(label, text, preset.seed, commands, until_us, Origin("experiment", {"name": name}))
        return self.repeat(self._create(script), preset.change, until_us=until_us)

    def outcomes(self, plans: Sequence[Plan]) -> list[Outcome]:
        """Simulate plans with their own seeds."""
        keys = [content_id(plan) for plan in plans]
        found = {key: self._outcomes[key] for key in keys if key in self._outcomes}
        if missing := {key: plan for key, plan in zip(keys, plans, strict=True) if key not in found}:
            encoded = self._processes.call_private(
                "repeat", plans=msgspec.json.encode(list(missing.values()))
            )
            found |= zip(missing, decode_outcomes(encoded), strict=True)
            self._outcomes = dict(list((self._outcomes | found).items())[-CACHED_MAX:])
        return [found[key] for key in keys]

    def store(
        self,
        record: Record,
        plan: Plan,
        outcome: Outcome,
        settings: Plain | None = None,
        fields: Plain | None = None,
    ) -> str:
        """Record a simulated plan as an ordinary run. settings: for its label. fields: for its origin."""
        name, inherited = split_label(record.stored.scenario)
        values = {number: value for one in record.commands for number, value in one.secrets.items()}
        commands = to_stored_commands(
            one | {"secrets": values if values and secret_names(one["command"]) else {}}
            for one in outcome.commands
        )
        label = run_label(name, inherited | settings) if settings else record.stored.scenario
        origin = Origin("repeat", {"source": record.stored.run, **(fields or {})})
        return self._create(Script(label, plan.scenario_text, plan.seed, commands, plan.until_us, origin))

    def _create(self, script: Script) -> str:
        """Return the run of a script. An earlier one is reused, unless somebody has continued it with commands."""
        archive, commands = self._runs.archive, [(one.at_us, one.command) for one in script.commands]
        inputs = script.text, script.seed, commands, script.until_us, script.origin
        run = content_id(inputs, self._runs.engine.core_version, creator.get().student)
        while (stored := archive.get(run)) or archive.cleanup.holds(run):
            if (
                stored
                and stored.state != "failed"
                and not stored.first_seq
                and len(archive.commands(run)) == len(commands)
            ):
                return self._runs.flush_run(run).run
            run = content_id(run)
        return str(self._replays.execute(replace(script, plan=ReplayPlan()), run)["run"])


def decode_outcomes(encoded: bytes) -> list[Outcome]:
    """Decode the result of the worker job. Raises RepeatError if it was stopped at the limit."""
    outcomes = msgspec.json.decode(encoded, type=list[Outcome])
    if not all(outcome.figures for outcome in outcomes):
        raise RepeatError("overflow", most=2 * ENTRIES_MAX)
    return outcomes


def _request(record: Record, change: Change, seed: int | None, settle: bool) -> Request:
    plan = record.plan
    change = call_in_thread(lambda: validated(plan, change))
    seed = plan.seed if seed is None else seed
    request = Request(record.stored.run, plan.until_us, len(record.commands), change, seed)
    plans = call_in_thread(lambda: request.plans(plan))
    margin_us = call_in_thread(lambda: settle_us(plans))
    if settle:
        last_us = max((step.at_us for step in plan.steps if step.is_listed), default=0)
        request = replace(request, extra_us=max(0, last_us + margin_us - plan.until_us))
    if plans[1].is_exact and record.entries_per_s * plan.until_us / SECOND <= ENTRIES_MAX:
        return request  # Without a change, the digest stays the same.
    return replace(request, gaps=quiet_gaps(plans, record.events_us(), record.state_at))


def _options(plan: Plan, episodes: list[Episode]) -> Plain:
    actions = [
        {
            "number": step.number,
            "at_us": step.at_us,
            "text": recorded_text(step),
            "meaning": meaning(step),
            "command": (step.portable or step.commands[0]) if len(step.commands) == 1 else None,
        }
        for step in plan.steps
        if step.is_listed
    ]
    return {
        "until_us": plan.until_us,
        "actions": actions,
        "suggestions": msgspec.to_builtins(suggest(plan, episodes), str_keys=True),
        "values": short_values(plan.scenario()),
        "profiles": shipped_profiles(),
    }
