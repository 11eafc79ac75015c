"""Repeat a stored run with a change: create both sides as runs, and the link that compares them."""

from __future__ import annotations

import threading

import msgspec
from msgspec.structs import replace

from app.experiments.repeat.change import Change, validated
from app.experiments.repeat.inputs import meaning, recorded_text
from app.experiments.repeat.plan import ENTRIES_MAX, Plain, Plan
from app.experiments.repeat.presets import load_preset
from app.experiments.repeat.question import WHOLE_ENTRIES_MAX, Question
from app.experiments.repeat.subject import subject_of, worst_subject
from app.experiments.repeat.suggestions import suggest
from app.experiments.repeat.trial import Outcome, Trial, counted_figures, with_seed
from app.formats.scenario_label import split_label
from app.history.ownership import creator
from app.i18n import translate
from app.runs.info import Origin
from app.scenarios import load_shipped
from app.scenarios.design import run_label, short_values
from app.scenarios.library import shipped_profiles
from app.scenarios.redaction.placeholders import keyed
from app.server.common.offload import call_in_thread
from app.server.common.permissions import writes
from app.server.common.scenario_text import text_of
from app.server.common.scripts import Script, to_stored_commands
from app.server.control import RunControl
from app.server.jobs.service import Jobs
from app.server.repeat.caching import content_id
from app.server.repeat.links import Link, Links, Side
from app.server.repeat.record import Record
from app.server.repeat.results import Results
from app.server.repeat.side_runs import SideRuns
from app.vocabulary.ids import SECOND
from app.world.report.model import Episode


class Repetitions:
    """All methods raise RefusedError, RepeatError or SettingError for a request that cannot be served."""

    def __init__(
        self, runs: RunControl, jobs: Jobs, results: Results, links: Links, side_runs: SideRuns
    ) -> None:
        self._runs, self._jobs = runs, jobs
        self.results, self.links, self.side_runs = results, links, side_runs
        self._experiments: dict[str, dict[str, int]] = {}
        self._experiment_lock = threading.Lock()

    def options(self, run: str, until_us: int | None, episode: int | None) -> Plain:
        """Return a run's actions and settings, and the changes that suit one episode or the worst."""
        record = Record(self._runs, run, until_us)
        plan, episodes = record.plan, record.episodes
        return call_in_thread(lambda: _options(plan, episodes, episode))

    @writes
    def repeat(
        self,
        run: str,
        change: Change,
        seed: int | None = None,
        until_us: int | None = None,
        settle: bool = False,
        episode: int | None = None,
    ) -> list[str]:
        """Return the runs without and with a change. The first is the original, unless its end or seed differs."""
        record = Record(self._runs, run, until_us)
        question = record.question(episode, settle)
        placeholders = keyed(self._runs.placeholder_key())
        change = call_in_thread(lambda: validated(question.plan, change, placeholders))
        call_in_thread(lambda: question.check(change))
        question = question if seed is None else replace(question, plan=with_seed(question.plan, seed))
        listed = self._jobs.complete(question.baseline(self.results.outcome))
        addressed = call_in_thread(lambda: question.addressed_episode(listed, change))
        baseline = self._jobs.complete(question.focused(listed, addressed, self.results.outcome))
        plans, _ = self._jobs.complete(question.sides(baseline, change, self.results.outcome))
        first = self._unchanged(record, self._side(record, question, plans[0], {}))
        # Without a change, the digest stays the same.
        second = self._side(
            record,
            question,
            plans[1],
            change.settings,
            ENTRIES_MAX if plans[1].is_exact else WHOLE_ENTRIES_MAX,
        )
        fields: Plain = {"run": first.run, "question": content_id(change, episode, record.until_us)}
        second = replace(second, run=self.side_runs.store(second, second.outcome, fields, first.run))
        sides = [replace(side, outcome=side.outcome.brief()) for side in (first, second)]
        known = record.until_us, self.results.version, record.is_current, change, episode
        self.links.put(link := Link(sides, baseline.subject, *known, creator.get().owner))
        self.results.keep(link.plans)
        return [first.run, second.run]

    @writes
    def open_experiment(self, name: str) -> list[str]:
        """Return the runs of a built-in experiment, which a whole class shares."""
        with self._experiment_lock:
            archive, known = self._runs.archive, self._experiments.get(name, {})
            if archive.links.owner(list(known)) is None or any(
                not (one := archive.get(run)) or one.first_seq or one.head_seq != seq
                for run, seq in known.items()
            ):
                known = self._experiments[name] = {
                    run: self._runs.flush_run(run).head_seq for run in self.create_experiment(name)
                }
            return list(known)

    def outcome(self, trial: Trial) -> Outcome:
        return self._jobs.complete(self.results.outcome(trial))

    def create_experiment(self, name: str) -> list[str]:
        """Return the caller's own runs of a built-in experiment."""
        preset = load_preset(name)
        label = run_label(preset.scenario, preset.settings)
        text = call_in_thread(lambda: text_of(load_shipped(preset.scenario, preset.settings)))
        commands, until_us = to_stored_commands(preset.commands()), preset.until_s * SECOND
        run = self.side_runs.create(
            Script(label, text, preset.seed, commands, until_us, Origin("experiment", {"name": name}))
        )
        numbers = (
            one.number for one in Record(self._runs, run, until_us).episodes if one.kind == preset.subject
        )
        return self.repeat(run, preset.change, until_us=until_us, episode=next(numbers, None))

    def _side(
        self,
        record: Record,
        question: Question,
        plan: Plan,
        settings: Plain,
        entries_max: int = WHOLE_ENTRIES_MAX,
    ) -> Side:
        name, inherited = split_label(record.stored.scenario)
        label = run_label(name, inherited | settings) if settings else record.stored.scenario
        skips = question.is_long(plan, entries_max)
        return Side("", label, record.stored.run, plan, self.outcome(Trial(plan, skips)), skips)

    def _unchanged(self, record: Record, side: Side) -> Side:
        """Give the first side its run: the original, a continuation of it, or else a repetition."""
        plan, outcome, run = side.plan, side.outcome, record.stored.run
        is_extended = plan.until_us > record.until_us
        if not plan.is_exact or (not outcome.gaps and (is_extended or record.stored.first_seq)):
            return replace(side, run=self.side_runs.store(side, outcome))
        if outcome.gaps:
            run = self.side_runs.continuation(record, plan.until_us) if is_extended else run
            shown = Record(self._runs, run, plan.until_us)
            results = {
                step.number: replace(
                    outcome.results[step.number],
                    at_us=step.at_us,
                    status="repeated",
                    names=sorted(step.roles),
                    missing="",
                    rejection=None,
                )
                for step in plan.actions
            }
            is_whole = shown.report.to_us == plan.until_us and not shown.report.partial
            figures = outcome.figures | (counted_figures(shown.report) if is_whole else {})
            outcome = replace(outcome, figures=figures, results=results, episodes=shown.episodes, gaps=[])
        return replace(side, run=run, outcome=outcome)


def _options(plan: Plan, episodes: list[Episode], number: int | None) -> Plain:
    actions = [
        {
            "number": step.number,
            "at_us": step.at_us,
            "text": recorded_text(step),
            "meaning": meaning(step),
            "command": (step.portable or step.commands[0]) if len(step.commands) == 1 else None,
        }
        for step in plan.actions
    ]
    selected = (subject_of(episode, episodes) for episode in episodes if episode.number == number)
    suggestions = [
        {"text": translate("repeat-question", title=one.title), "change": one.change}
        for one in suggest(plan, next(selected, None) or worst_subject(plan, episodes), episodes)
    ]
    return {
        "until_us": plan.until_us,
        "actions": actions,
        "suggestions": msgspec.to_builtins(suggestions, str_keys=True),
        "values": short_values(plan.scenario()),
        "profiles": shipped_profiles(),
    }
