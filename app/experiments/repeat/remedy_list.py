"""Describe a list of tested changes in the current language."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import mode
from typing import NamedTuple

from app.experiments.repeat.change import Change, both_sides
from app.experiments.repeat.fairness import Pairs
from app.experiments.repeat.ideas import Suggestion
from app.experiments.repeat.inputs import differing_inputs, distinct_changes, side_names
from app.experiments.repeat.judgement import SLIGHT, Judgement
from app.experiments.repeat.plan import Plain, Plan
from app.experiments.repeat.question import Baseline, Question
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.suggestions import unsimulated
from app.experiments.repeat.text import capitalized, conclude, figure_label, row_of
from app.i18n import translate, translate_code
from app.world.report.incidents import incident_key, incidents_of
from app.world.report.text import actions_text, cause_text, incident_sentence, timed_text

CHOICES_MAX = 20
_VERDICT_ORDER = ("better", "mixed", "unclear", "not-exercised", "worse", None)
_INTERNAL_FIELDS = ("is_broken", "gain")


class TestedChange(NamedTuple):
    """until_us, episode: as they were asked. subject: what it is judged on. row: see `describe_row`."""

    change: Change
    until_us: int
    episode: int | None
    subject: Subject | None
    row: Plain


def title_of(plan: Plan, change: Change, suggestion: Suggestion | None) -> str:
    if suggestion:
        return suggestion.title[:1].upper() + suggestion.title[1:]
    changes = distinct_changes(differing_inputs(*both_sides(plan, change), True))
    return capitalized(side_names(changes)[1] if changes else translate("repeat-name-unchanged"))


def other_subject_text(listed: Subject | None, addressed: Subject | None) -> str:
    """Name the episode that a row is judged on, or return "" if it is the list's."""
    if listed is None or addressed is None or addressed.episode == listed.episode:
        return ""
    return translate_code("episode", f"name-{addressed.episode.kind}")


def describe_row(title: str, plans: Sequence[Plan], subject: Subject | None, pairs: Pairs) -> Plain:
    """pairs: all of the row's seeds, or none while it is unfinished, because the first few could mislead."""
    row: Plain = dict.fromkeys(("label", "sentence", "effects", "price", "figure"), "")
    row |= {"title": title, "verdict": None, "fate": None, "means": [], "texts": [], "until_us": 0}
    if not pairs:
        return row
    judgement = Judgement(plans, subject, pairs)
    found = conclude(judgement, [translate("compare-as-it-was"), title], True)
    row |= {name: getattr(found, name) for name in ("verdict", "fate", "label", "sentence", "effects")}
    if found.verdict and found.figures[0].name != judgement.main.name:
        row["effects"] = capitalized(found.sentence.removeprefix(title + translate("list-colon")))
    return row | {
        "means": judgement.main.means,
        "texts": row_of(judgement, judgement.main, False).texts,
        "price": capitalized(found.price),
        "figure": capitalized(figure_label(judgement, judgement.main.name)),
        "is_broken": judgement.as_asked.is_broken,
        "gain": judgement.as_asked.gain if found.verdict in ("better", "mixed") else 0,
        "until_us": plans[0].until_us,
    }


def in_order(rows: list[Plain], suggested: int) -> list[Plain]:
    """Once the first `suggested` rows are judged, sort them with the most helpful first.

    The user's own changes stay where they were added.
    """
    suggestions = rows[:suggested]
    if all(row["verdict"] or row["error"] for row in suggestions):
        suggestions.sort(key=rank)
    return suggestions + rows[suggested:]


def rank(row: Plain) -> tuple[bool, int, bool, float]:
    """A trade-off that solves the problem comes before a slight gain. Similar gains keep the usual order."""
    gain = row.get("gain", 0)
    return gain < SLIGHT, _VERDICT_ORDER.index(row["verdict"]), bool(row.get("is_broken")), -round(gain, 1)


def describe_list(question: Question, baseline: Baseline | None, rows: list[Plain]) -> Plain:
    """baseline: None until it has been simulated."""
    described = {
        "until_us": question.plan.until_us,
        "episodes": _choices(question),
        "rows": [{name: row[name] for name in row if name not in _INTERNAL_FIELDS} for row in rows],
    }
    if baseline is None:
        return described | {"subject": "", "figure": "", "mean": None, "text": "", "summary": ""}
    own = Judgement([baseline.plan] * 2, baseline.subject, [[baseline.outcome] * 2])
    own_rows = [row for row in rows if not row["subject"]]
    figures = [(row["means"][0], row["texts"][0]) for row in own_rows if row["done"] and row["means"]]
    mean, text = mode(figures) if figures else (own.main.means[0], row_of(own, own.main, False).texts[0])
    is_final = all(row["verdict"] or row["error"] for row in rows)
    may_help = any(row.get("gain") for row in rows)
    summary = (
        ""
        if may_help or not is_final
        else translate("repeat-list-none-helps" if rows else "repeat-list-empty")
    )
    if baseline.subject and not may_help:
        summary = unsimulated(baseline.subject.episode) or summary
    # The subject is the whole of a figure, such as the downtime, only if it is so in every row.
    figure = capitalized(figure_label(own, own.main.name))
    if baseline.subject and any(row["figure"] not in ("", figure) for row in own_rows):
        figure = capitalized(figure_label(own, own.findings[0].name))
    return described | {
        "subject": _heading(question, baseline),
        "figure": figure,
        "mean": mean,
        "text": text,
        "summary": summary,
    }


def _heading(question: Question, baseline: Baseline) -> str:
    text, plan = translate("repeat-list-work"), baseline.plan
    if baseline.subject and baseline.subject.is_slowdown:
        cause = cause_text(baseline.subject.episode.origins[0], plan.scenario().protocol)
        mean_us = baseline.outcome.figures["slowed_operation_us"]
        text = translate("repeat-list-slowdown", cause=cause, mean_us=mean_us)
    elif baseline.subject:
        lead, protocol = baseline.subject.episode, plan.scenario().protocol
        # A subject that the baseline did not show again is the original's, and is known only until its end.
        is_original = baseline.episodes is question.episodes or lead not in baseline.episodes
        known = question.episodes if is_original else baseline.episodes
        until_us = max(lead.from_us, (question.plan if is_original else plan).until_us)
        own = {one.number: one for one in known if incident_key(one) == incident_key(lead)} | {
            lead.number: lead
        }
        [incident] = incidents_of(own.values(), until_us)
        effects = [[own[number] for number in like] for like in incident.effects]
        text = incident_sentence(incident, effects, lead, until_us, protocol)
        contributing = actions_text(lead.origins[1:], protocol)
        text = translate("summary-incident-details", sentence=text, contributing=contributing)
        text += translate("list-stop")
    if plan.lacks_roles:
        return translate("repeat-list-trimmed", subject=text, note=translate("repeat-note-trimmed"))
    return text


def _choices(question: Question) -> list[Plain]:
    """List the worst incidents in order of time, each by its worst episode or the one that was asked about."""
    choices, episodes = [], {episode.number: episode for episode in question.episodes}
    for rank, incident in enumerate(incidents_of(question.episodes, question.plan.until_us)):
        numbers = [number for like in incident.effects for number in like]
        number = question.number if question.number in numbers else numbers[0]
        text = timed_text(translate_code("episode", f"name-{episodes[number].kind}"), incident.at_us)
        if incident.cause:
            text = cause_text(incident.cause, question.plan.scenario().protocol)
        if rank < CHOICES_MAX or number == question.number:
            choices.append((incident.at_us, incident.seq, number, text))
    return [{"number": number, "text": text} for *_, number, text in sorted(choices)]
