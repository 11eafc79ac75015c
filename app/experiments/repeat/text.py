"""Describe a comparison in the current language: its figures, the verdict, and what qualifies it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import groupby

from msgspec import Struct

from app.experiments.repeat.inputs import meaning
from app.experiments.repeat.plan import Plan, Step
from app.experiments.repeat.player import StepResult
from app.experiments.repeat.trial import Outcome, sample_us
from app.experiments.repeat.verdict import MEASURES, Finding, Trend, Verdict, compare_figures, overall
from app.i18n import format_rejection, show, span_text, translate, translate_code, without_full_stop
from app.vocabulary.ids import SECOND

LISTED_MAX = 5
SEEDS_MIN = 7
"""With fewer, even a unanimous sign test is not significant."""
_CLEAR = ("better", "worse", "open", "higher", "lower")

Pairs = Sequence[Sequence[Outcome]]


class Row(Struct):
    """A figure. texts: its mean on each side. values: by side and seed. trend: of the second side."""

    name: str
    label: str
    texts: list[str]
    values: list[list[int | None]]
    trend: Trend | None = None
    remark: str = ""


class Conclusion(Struct):
    """verdict: on the second side; None until the seeds are done. notes: what qualifies it. rest: the other properties."""

    verdict: Verdict | None
    sentence: str
    figures: list[Row]
    notes: list[str] = []
    rest: str = ""


def conclude(plans: Sequence[Plan], names: Sequence[str], pairs: Pairs, is_final: bool) -> Conclusion:
    """Compare the outcomes of both sides, for one or more seeds."""
    names = [re.sub("^[a-z]+ ", lambda word: word[0].capitalize(), name) for name in names]
    figures = [(one.figures, other.figures) for one, other in pairs]
    findings, has_verdict = compare_figures(figures), is_final and len(pairs) >= SEEDS_MIN
    listed = sorted(_worth_listing(findings), key=lambda one: has_verdict and one.trend not in _CLEAR)
    rows = [_row(one, len(pairs), has_verdict) for one in listed]
    failures = list(_failures(plans, names, pairs))
    notes = [*failures[:LISTED_MAX], *_doubts(plans, names, pairs)]
    if len(failures) > LISTED_MAX:
        notes.append(translate("repeat-note-more", count=len(failures) - LISTED_MAX))
    if not has_verdict:
        sentence = translate("repeat-verdict-none", count=len(pairs), final=is_final)
        return Conclusion(
            None,
            translate("repeat-verdict-qualified", sentence=sentence) if failures else sentence,
            rows,
            notes,
        )
    has_actions = any(step.is_listed for plan in plans for step in plan.steps)
    verdict = overall(findings, figures, not has_actions and not plans[0].scenario().clients.per_1000_s)
    sentence = _sentence(verdict, names[1], listed)
    if all(side.get("is_failing") and not side["is_down"] for pair in figures for side in pair):
        sentence = translate("repeat-verdict-both-failing", sentence=sentence)
    if failures:
        sentence = translate("repeat-verdict-qualified", sentence=sentence)
    return Conclusion(verdict, sentence, rows, notes, _rest(listed, pairs, has_actions))


def parting_us(outcomes: Sequence[Outcome], until_us: int) -> int:
    """Return a moment in the first long period in which the two sides look different, or else the end."""
    periods, index, step_us = [], 0, sample_us(until_us)
    for differs, group in groupby(map(str.__ne__, outcomes[0].samples, outcomes[1].samples)):
        length = len(list(group))
        if differs:
            periods.append((index * step_us, length * step_us))
        index += length
    longest_us = max((length_us for _, length_us in periods), default=0)
    moments = (
        from_us + min(span_us // 2, 2 * SECOND) for from_us, span_us in periods if 2 * span_us >= longest_us
    )
    return min(next(moments, until_us), until_us)


def problem_text(result: StepResult) -> str:
    """Say why a step was not repeated in full, or return ""."""
    if result.rejection:
        code, fields = result.rejection
        return without_full_stop(format_rejection(code, fields))
    if result.missing:
        return translate("repeat-missing", role=result.missing)
    return translate("repeat-unneeded") if result.status == "unneeded" else result.message


def _worth_listing(findings: list[Finding]) -> Iterator[Finding]:
    downtime = next(one for one in findings if one.name == "downtime_us")
    for one in findings:
        if one.name == "leaderless_us":
            if downtime.trend == "open" and one.trend in _CLEAR:
                yield one
        elif (
            (one.name in ("downtime_us", "failed_requests", "stuck_workloads") and any(one.means))
            or one.trend in _CLEAR
            or (
                one.trend not in ("same", "not-exercised")
                and (MEASURES[one.name].is_outcome or one.lower + one.higher == len(one.values[0]))
            )
        ):
            yield one


def _label(name: str) -> str:
    return translate_code("comparison", f"figure-{name.replace('_', '-')}")


def _value_text(finding: Finding, side: int) -> str:
    mean, seeds = finding.means[side], len(finding.values[side])
    if not mean:
        return "-" if mean is None else "0"
    if not finding.name.endswith("_us"):
        return show(round(mean)) if mean >= 10 else f"{mean:.2g}"
    text = span_text(round(mean))
    if 1_000 <= mean < 100 * SECOND:
        text = f"{mean / SECOND:.3g} s" if mean >= 999_500 else f"{mean / 1_000:.3g} ms"
    if count := finding.open[side]:
        return translate("repeat-open", value=text, figure=finding.name, count=count, all=count == seeds)
    return text


def _row(finding: Finding, seeds: int, has_verdict: bool) -> Row:
    group = translate_code("repeat", f"property-{MEASURES[finding.name].property}")
    label = f"{group}{translate('list-colon')}{_label(finding.name)}"
    row = Row(finding.name, label, [_value_text(finding, side) for side in (0, 1)], finding.values)
    if has_verdict or finding.trend == "not-exercised":
        counts = {"count": max(finding.lower, finding.higher), "seeds": seeds}
        row.trend, row.remark = finding.trend, translate_code("repeat", f"trend-{finding.trend}", counts)
    return row


def _sentence(verdict: Verdict, name: str, findings: list[Finding]) -> str:
    def first(*trends: str, among: Sequence[str] = tuple(MEASURES)) -> str:
        for one in findings:
            if one.trend in trends and one.name in among:
                old, new = (_value_text(one, side) for side in (0, 1))
                falls = (one.means[1] or 0) < (one.means[0] or 0)
                return translate("repeat-change", label=_label(one.name), old=old, new=new, falls=falls)
        return ""

    gain, price = first("better"), first("worse")
    if verdict == "mixed":
        price = price or first("unclear", among=["violated_checks"])
    elif verdict != "worse":
        price = first("lower", among=["may_fail"]) or first("higher", among=["messages", "nodes_used"])
    is_down = any(one.name == "downtime_us" and one.trend == "open" for one in findings)
    fields = {
        "name": name,
        "gain": gain,
        "price": price,
    }
    sentence = translate_code("repeat", f"verdict-{verdict}", fields)
    return translate("repeat-verdict-both-down", sentence=sentence) if is_down else sentence


def _failures(plans: Sequence[Plan], names: Sequence[str], pairs: Pairs) -> Iterator[str]:
    """Yield a note for each action that was not repeated in full."""
    for side, plan in enumerate(plans):
        for step in filter(lambda step: step.is_listed, plan.steps):
            if failed := [pair[side].results[step.number] for pair in pairs if _has_failed(step, pair, side)]:
                yield translate(
                    "repeat-note-failed",
                    name=names[side],
                    action=translate("repeat-action", action=meaning(step), time_us=step.at_us),
                    status=failed[0].status,
                    count=len(failed),
                    seeds=len(pairs),
                    problem=problem_text(failed[0]),
                )


def _has_failed(step: Step, pair: Sequence[Outcome], side: int) -> bool:
    result, other = pair[side].results[step.number], pair[1 - side].results.get(step.number)
    return result.status in ("partial", "skipped") or bool(result.message and other and not other.message)


def _doubts(plans: Sequence[Plan], names: Sequence[str], pairs: Pairs) -> Iterator[str]:
    for side, name in enumerate(names):
        if count := sum(bool(pair[side].figures["violated_checks"]) for pair in pairs):
            yield translate("repeat-note-violated", name=name, count=count, seeds=len(pairs))
    steps = [step for plan in plans for step in plan.steps]
    if any(step.group and step.group.kind == "unknown" for step in steps):
        yield translate("repeat-note-trimmed")
    if any(step.type == "set-nemesis" for step in steps):
        yield translate("repeat-note-nemesis")
    for name, about in (pairs[0][0].doubts | pairs[0][1].doubts).items():
        yield translate_code("request", f"doubt-{name}", {"names": ", ".join(about)})


def _rest(listed: list[Finding], pairs: Pairs, has_actions: bool) -> str:
    """Name the properties that have no row, by whether the run put them to any test."""

    def has(*names: str) -> bool:
        return any(side.figures.get(name) for pair in pairs for side in pair for name in names)

    is_exercised = {
        "availability": has_actions,
        "performance": has("answered_operations", "successful_requests", "job_us"),
        "consistency": has("answered_operations"),
        "security": has("accepted_forgeries", "rejected_messages"),
    }
    if not has("job_us", "successful_requests"):
        is_exercised["load-balance"] = False
    shown = {MEASURES[one.name].property for one in listed}
    groups: dict[bool, list[str]] = {True: [], False: []}
    for name, is_tested in is_exercised.items():
        if name not in shown:
            groups[is_tested].append(translate_code("repeat", f"property-{name}").lower())
    return translate("repeat-rest", unchanged=groups[True], idle=groups[False]).strip()
