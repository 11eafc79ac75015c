"""Validate a measurement, and derive what each of its rows simulates."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator, Mapping
from itertools import islice
from math import prod
from typing import Any

import msgspec
from msgspec.structs import replace

from app.experiments.measure.questions import QUESTIONS
from app.experiments.measure.results import Plan
from app.experiments.measure.trial import MeasureError, Setup
from app.experiments.measure.usage import essentials
from app.i18n import translate
from app.protocols import PROTOCOLS
from app.scenarios import ScenarioError, SettingError, stored_scenario, with_settings
from app.scenarios.redaction.placeholders import Numbered
from app.scenarios.setting_values import ConflictError, as_text, parse_count, parse_text, shorten
from app.scenarios.settings import without_credentials
from app.world.scenario import CpuSetting, Scenario, to_plain

__all__ = [
    "Plan",
    "command_line",
    "invalid_combinations",
    "make_plan",
    "row_label",
    "row_setup",
    "unused_settings",
]

VARIED_MAX = 2
ROWS_MAX = 24
TRIALS_MAX = 100_000
SEED_MAX = (1 << 53) - 1
ASSUMED_MESSAGE_US = 20


def make_plan(
    question: str,
    scenario: Scenario,
    name: str = "",
    settings: Mapping[str, object] | None = None,
    vary: Mapping[str, Iterable[object]] | None = None,
    seeds: int | None = None,
    first_seed: int = 1,
) -> Plan:
    """Validate a measurement, including every row's scenario. Raises SettingError, or its subclass MeasureError.

    name: the scenario as the user named it.
    seeds: the trials per row, or None for the question's default.
    """
    if question not in QUESTIONS:
        fields = {"field": "question", "value": repr(shorten(question)), "choices": ", ".join(QUESTIONS)}
        raise MeasureError("question", translate("error-choice", **fields))
    fixed, varied = _as_texts(scenario, _by_name("settings", settings), _by_name("vary", vary))
    if len(varied) > VARIED_MAX:
        raise MeasureError("vary", translate("measure-error-varied", limit=VARIED_MAX, count=len(varied)))
    rows = prod(map(len, varied.values()))
    if rows > ROWS_MAX:
        raise MeasureError("vary", translate("measure-error-rows", limit=ROWS_MAX))
    seeds = parse_count("seeds", QUESTIONS[question].seeds if seeds is None else seeds, 1, TRIALS_MAX // rows)
    first_seed = parse_count("first_seed", first_seed, 0, SEED_MAX - seeds)
    document = msgspec.json.encode(to_plain(scenario)).decode()
    plan = Plan(question, name or scenario.name, document, fixed, varied, seeds, first_seed)
    plan, setups = _without_invalid_rows(plan)
    if seeds < (needed := max(map(QUESTIONS[question].seeds_min, setups))):
        raise MeasureError("seeds", translate("error-minimum", field="seeds", low=needed, value=seeds))
    return plan


def _without_invalid_rows(plan: Plan) -> tuple[Plan, list[Setup]]:
    """Leave out the impossible combinations. Raises SettingError if none remains, or a value is wrong in itself."""
    setups, errors = [], []
    for varied in plan.rows:
        try:
            setups.append(_setup(plan, plan.settings | varied))
        except SettingError as error:
            errors.append((varied, error))
    plan = replace(plan, invalid=tuple(varied for varied, _ in errors))
    usable = {pair for varied in plan.rows for pair in varied.items()}
    for varied, problem in errors:
        is_usable = (
            problem.setting,
            varied.get(problem.setting),
        ) in usable or problem.setting in plan.settings
        if not (setups and (is_usable or isinstance(problem, ConflictError) or varied.items() <= usable)):
            raise problem
    return plan, setups


def invalid_combinations(plan: Plan) -> Iterator[tuple[str, str]]:
    """Yield the label of each combination that has no row, and the reason in the current language."""
    for varied in plan.invalid:
        try:
            _setup(plan, plan.settings | varied)
        except ScenarioError as error:
            yield _label(varied), str(error)


def unused_settings(plan: Plan) -> tuple[str, ...]:
    """Return the settings that cannot affect any row."""
    question, rows = QUESTIONS[plan.question], [plan.settings | varied for varied in plan.rows]
    ignored = set.intersection(*(set(question.ignored(_setup(plan, row))) for row in rows))
    return tuple(
        name
        for name in rows[0]
        if name in ignored or (name not in question.parameters and _is_unused(plan, name, rows))
    )


def _is_unused(plan: Plan, name: str, rows: list[dict[str, str]]) -> bool:
    """Return whether a setting changes the scenario, but nothing that a trial depends on."""
    question, changes = QUESTIONS[plan.question], False
    for row in rows:
        baseline = {key: text for key, text in row.items() if key != name}
        if len({one[name] for one in rows}) > 1:
            baseline[name] = rows[0][name]
        try:
            requests = [_request(plan, settings) for settings in (row, baseline)]
            if len({essentials(question, question.prepare(*request)) for request in requests}) > 1:
                return False
        except SettingError:
            return False  # Another setting needs it.
        described, other = (replace(scenario, name="", about="") for scenario, _ in requests)
        # With one region, the scenario has no trace of a round trip.
        changes |= described != other or (name in plan.vary and name in ("name", "about", "round_trip"))
    return changes


def _by_name(argument: str, given: object) -> Mapping[str, object]:
    if given is None:
        return {}
    if not isinstance(given, Mapping) or not all(isinstance(name, str) for name in given):
        raise MeasureError(argument, translate("measure-error-mapping", argument=argument))
    return given


def _as_texts(
    scenario: Scenario, settings: Mapping[str, object], vary: Mapping[str, object]
) -> tuple[dict[str, str], dict[str, tuple[str, ...]]]:
    """Return the fixed and the varied settings as they are stored, without the credentials of a real cluster."""
    placeholders = Numbered(earlier=f"{scenario.objects} {settings} {vary}")

    def text(name: str, value: object) -> str:
        return as_text(without_credentials({name: value}, placeholders)[name])

    fixed = {name: text(name, value) for name, value in settings.items()}
    return fixed, {
        name: tuple(text(name, one) for one in _values(name, values, fixed)) for name, values in vary.items()
    }


def _values(name: str, values: object, fixed: Mapping[str, str]) -> tuple[str, ...]:
    """Return the distinct values of a varied setting. It reads at most one more than `ROWS_MAX`."""
    if name in fixed:
        raise MeasureError(name, translate("measure-error-set-and-varied", setting=shorten(name)))
    texts = []
    if isinstance(values, Iterable) and not isinstance(values, str | Mapping):
        texts = [as_text(value) for value in islice(values, ROWS_MAX + 1)]
    if not texts or len(set(texts)) < len(texts):
        raise MeasureError(name, translate("measure-error-values", setting=shorten(name)))
    return tuple(texts)


def row_setup(plan: Plan, row: int) -> Setup:
    """Return what the trials of a row simulate. Raises SettingError."""
    return _setup(plan, plan.settings | plan.rows[row])


def _setup(plan: Plan, settings: dict[str, str]) -> Setup:
    scenario, given = _request(plan, settings)
    if scenario.cpu.message_us:
        # In order of arrival, requests would queue behind a fast disk's replies, so a slower disk would lower latency.
        scenario = replace(scenario, cpu=replace(scenario.cpu, requests_first=True))
    setup = QUESTIONS[plan.question].prepare(scenario, given)
    return replace(setup, values=setup.values | {"first_seed": plan.first_seed})


def _request(plan: Plan, settings: dict[str, str]) -> tuple[Scenario, dict[str, Any]]:
    """Return a row's scenario, and the values of its question's parameters."""
    question, settings = QUESTIONS[plan.question], dict(settings)
    given = {name: parse_text(name, settings.pop(name, text)) for name, text in question.parameters.items()}
    for name in settings:
        if others := [other.name for other in QUESTIONS.values() if name in other.parameters]:
            raise MeasureError(
                name, translate("measure-error-other-question", setting=name, questions=others)
            )
    scenario = stored_scenario(plan.document)
    if question.needs_cpu and not scenario.cpu.message_us:
        scenario = replace(scenario, cpu=CpuSetting(ASSUMED_MESSAGE_US))
    scenario = with_settings(scenario, settings)
    if not PROTOCOLS[scenario.protocol].replicates:
        raise MeasureError("protocol", translate("measure-error-protocol", protocol=scenario.protocol))
    return scenario, given


def row_label(plan: Plan, row: int) -> str:
    """Name a row by its varied settings, or by the scenario if there are none."""
    return _label(plan.rows[row]) or plan.scenario


def _label(varied: Mapping[str, str]) -> str:
    return ", ".join(f"{name}={shorten(value)}" for name, value in varied.items())


def command_line(plan: Plan) -> str:
    """Return the command that repeats a measurement."""
    words = ["synod", "measure", plan.question, plan.scenario]
    for name, value in plan.settings.items():
        words += ["--set", f"{name}={value}"]
    for name, values in plan.vary.items():
        words += ["--vary", f"{name}={','.join(values)}"]
    words += ["--seeds", str(plan.seeds)]
    if plan.first_seed != 1:
        words += ["--first-seed", str(plan.first_seed)]
    return shlex.join(words)
