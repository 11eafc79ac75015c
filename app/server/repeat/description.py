"""Describe a link and its seeds for the REST API, in the current language."""

from __future__ import annotations

from collections.abc import Iterator

import msgspec

from app.experiments.repeat.fairness import SLOWDOWN, Pairs
from app.experiments.repeat.inputs import differing_inputs, distinct_changes, meaning, side_names
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.plan import Plain
from app.experiments.repeat.subject import opening
from app.experiments.repeat.text import (
    capitalized,
    conclude,
    names_as_run,
    problem_text,
    shown_figures,
)
from app.i18n import translate
from app.server.repeat.links import Link

INPUTS_MAX = 200
_OPERATION_FIGURES = (SLOWDOWN, "operation_mean_us", "unanswered_operations")
_REQUEST_FIGURES = ("request_mean_us", "failed_requests")


def describe(link: Link, pairs: Pairs, is_final: bool, names: list[str]) -> Plain:
    """names: those of the runs, for sides that no input tells apart."""
    plans, shown = link.plans, Judgement(link.plans, link.subject, [[side.outcome for side in link.sides]])
    inputs = differing_inputs(plans[0], plans[1], link.change is not None)
    if distinct := distinct_changes(inputs):
        names = names_as_run(shown, side_names(distinct))
    elif link.change:
        names = [translate("repeat-name-original"), translate("repeat-name-unchanged")][
            :: -1 if link.is_swapped else 1
        ]
    conclusion = conclude(Judgement(plans, link.subject, pairs) if pairs else shown, names, is_final)
    changes = len(distinct) - (plans[0].seed != plans[1].seed)
    if not changes:
        conclusion.sentence = translate("repeat-verdict-same-design")
    if changes > 1:
        conclusion.notes.append(translate("repeat-note-inputs"))
    conclusion.notes += _notes(link, names)
    figure = conclusion.figures[0].name
    described: Plain = msgspec.to_builtins(conclusion) | timeline(link, figure)
    return described | {
        "names": names,
        "inputs": [{"label": one.label, "values": one.values} for one in inputs[:INPUTS_MAX]],
        "omitted_inputs": max(0, len(inputs) - INPUTS_MAX),
        "until_us": plans[0].until_us,
        "source": link.sides[0].source,
        "source_until_us": link.source_until_us,
        "episode": link.episode,
        "change": None if link.is_swapped else msgspec.to_builtins(link.change, str_keys=True),
        "main_figure": shown.main.name,
        "looks_alike": _looks_alike(link, shown.main.name, described["has_pods"]),
        "is_pending": any(side.outcome.is_pending(link.subject) for side in link.sides),
    }


def _looks_alike(link: Link, figure: str, has_pods: bool) -> bool:
    """Return whether a picture of one moment hides what a change did: it shows neither latency nor a count of failures."""
    one, other = (plan.scenario().machines for plan in link.plans)
    if one != other or (link.change is None and figure != SLOWDOWN):
        return False
    return figure in _REQUEST_FIGURES or (figure in _OPERATION_FIGURES and not has_pods)


def timeline(link: Link, figure: str = "") -> Plain:
    """Describe the two runs on the stages. figure: the one to state for each, by default the subject's."""
    outcomes, first = [side.outcome for side in link.sides], link.sides[0]
    actions = [
        [
            {
                "number": step.number,
                "at_us": step.at_us if result.status == "skipped" else result.at_us,
                "meaning": meaning(step),
                "names": result.names if step.roles or step.group else [],
                "status": result.status,
                "problem": problem_text(result),
            }
            for step in side.plan.actions
            if (result := side.outcome.results[step.number])
        ]
        for side in link.sides
    ]
    parts_us, has_pods = opening(link.subject, [one.episodes for one in outcomes], first.plan.until_us)
    shown = Judgement(link.plans, link.subject, [outcomes])
    is_whole = first.plan.is_exact and not first.outcome.gaps and first.plan.until_us >= link.source_until_us
    return {
        "actions": actions,
        "parts_us": parts_us,
        "has_pods": _changes_pods(link) if has_pods is None else has_pods,
        "periods": [
            link.subject.periods(one.episodes, one.until_us) if link.subject else [] for one in outcomes
        ],
        "gaps": [one.gaps for one in outcomes],
        "shown": shown_figures(shown, figure),
        "shows_original": is_whole and link.change is not None and not link.is_swapped,
    }


def _changes_pods(link: Link) -> bool:
    """Return whether the difference between two runs without problems shows among the pods."""
    one, other = link.plans
    differing = [
        step for own, rest in ((one, other), (other, one)) for step in own.actions if step not in rest.steps
    ]
    designs = [(plan.scenario().consensus, plan.scenario().of_role("storage")) for plan in link.plans]
    return designs[0] == designs[1] and any(step.concerns_pods for step in differing or one.steps)


def _notes(link: Link, names: list[str]) -> Iterator[str]:
    for name, side in zip(names, link.sides, strict=True):
        if length_us := sum(to_us - from_us for from_us, to_us in side.outcome.gaps):
            yield translate("repeat-note-shortened", name=capitalized(name), length_us=length_us)
    if (extra_us := link.plans[0].until_us - link.source_until_us) > 0:
        yield translate("repeat-note-extended", length_us=extra_us)
    elif extra_us:
        yield translate("repeat-note-released-gaps")
    if not link.is_current:
        yield translate("repeat-note-version")
