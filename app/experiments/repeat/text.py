"""Describe a comparison in the current language: its figures, the verdict, and what qualifies it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import filterfalse
from statistics import mode

from msgspec import Struct

from app.experiments.repeat.fairness import SLOWDOWN, Pairs, Problem, is_lasting, missed_action, problem_of
from app.experiments.repeat.ideas.consensus import replicas_by_zone
from app.experiments.repeat.inputs import action_text
from app.experiments.repeat.judgement import SEEDS_MIN, SIMILAR, SLIGHT, Fate, Judgement
from app.experiments.repeat.plan import Plan, Step
from app.experiments.repeat.player import StepResult
from app.experiments.repeat.price import added_costs
from app.experiments.repeat.recovery import job_of, lasting_kinds
from app.experiments.repeat.trial import Outcome
from app.experiments.repeat.verdict import Finding, Trend, Verdict, agreeing_seeds, deciding
from app.i18n import format_rejection, show, span_text, translate, translate_code, without_full_stop
from app.vocabulary.ids import SECOND
from app.world.report.incidents import is_routine

LISTED_MAX = 5
_CLEAR = ("better", "worse", "open", "higher", "lower")


class Row(Struct):
    """A figure. texts: its mean on each side. values: by side and seed. trend: of the second side."""

    name: str
    label: str
    texts: list[str]
    values: list[list[int | None]]
    trend: Trend | None = None
    remark: str = ""


class Conclusion(Struct):
    """verdict: on the second side; None until the seeds are done. label: the same in a few words.

    figures: the first is the one that the verdict is about. notes: what qualifies it. rest: the other properties.
    fate: what became of the subject. effects: the part of `sentence` that is not about the subject.
    price: what the second design adds.
    """

    verdict: Verdict | None
    sentence: str
    figures: list[Row]
    notes: list[str] = []
    rest: str = ""
    label: str = ""
    fate: Fate | None = None
    effects: str = ""
    price: str = ""


def conclude(judgement: Judgement, names: Sequence[str], is_final: bool) -> Conclusion:
    """Describe the outcomes of both sides, for one or more seeds."""
    plans, pairs, names = judgement.plans, judgement.pairs, list(map(capitalized, names))
    has_verdict = is_final and len(pairs) >= SEEDS_MIN
    listed = sorted(_worth_listing(judgement), key=lambda one: has_verdict and one.trend not in _CLEAR)
    listed.sort(key=lambda one: one is not _leading(judgement))
    rows = [row_of(judgement, one, has_verdict) for one in listed]
    failures = list(_failures(plans, names, pairs))
    notes = [*failures[:LISTED_MAX], *_doubts(plans, names, pairs)]
    if len(failures) > LISTED_MAX:
        notes.append(translate("repeat-note-more", count=len(failures) - LISTED_MAX))
    qualified = [translate("repeat-verdict-qualified")] * bool(failures)
    price = translate("episode-semicolon").join(dict.fromkeys(_prices(judgement)))
    if not has_verdict:
        opening = translate("repeat-verdict-none", name=names[1], count=len(pairs), final=is_final)
        sentence = _joined([opening, *qualified])
        return Conclusion(None, sentence, rows, notes, price=price)
    if judgement.subject and 0 < (count := sum(map(bool, judgement.main.values[0]))) < len(pairs):
        notes.append(translate("repeat-note-recurs", name=names[0], count=count, total=len(pairs)))
    effects = _joined([*_effects(judgement), *qualified])
    sentence = _joined([_opening(judgement, names[1]), effects])
    rest, label = _rest(listed, pairs), _verdict_label(judgement)
    return Conclusion(judgement.verdict, sentence, rows, notes, rest, label, judgement.fate, effects, price)


def names_as_run(judgement: Judgement, names: Sequence[str]) -> list[str]:
    """Add the number of pods that ran to the name of a side that asked for another number."""
    corrected = list(names)
    for side, name in enumerate(names):
        if counts := [deviation.ran for deviation in judgement.deviations if deviation.side == side]:
            corrected[side] = translate("repeat-side-as-run", name=name, count=sum(counts))
    return corrected


def shown_figures(judgement: Judgement, figure: str) -> list[str]:
    """State a figure for each side of a single seed, by default the main one, and the checks that it violates."""
    finding = judgement.by_name.get(figure, judgement.main)
    label, texts = figure_label(judgement, finding.name), []
    for side, outcome in enumerate(judgement.pairs[0]):
        text = translate("repeat-shown", label=label, value=_value_text(finding, side))
        if (count := outcome.figures["violated_checks"]) and finding.name != "violated_checks":
            text = translate("repeat-shown-violated", figure=text, count=count)
        texts.append(text)
    return texts


def capitalized(text: str) -> str:
    """Capitalise a first word, but not an identifier."""
    return re.sub("^[a-z]+( |$)", lambda word: word[0].capitalize(), text)


def figure_label(judgement: Judgement, name: str) -> str:
    if name == SLOWDOWN:
        return translate("repeat-figure-slowdown")
    if (subject := judgement.subject) and name.startswith("episode_"):
        counted = (one for pair in judgement.pairs for side in pair for one in subject.among(side.episodes))
        # The cluster serves between the elections of a loop.
        if any(episode.kind == "election-loop" for episode in (subject.episode, *counted)):
            return translate("repeat-figure-length", outage=False)
        if not subject.cost:
            return translate(
                "repeat-figure-length",
                outage="pods" if subject.episode.kind == "workload-down" else subject.is_outage,
            )
        return translate("repeat-figure-cost", label=figure_label(judgement, subject.cost))
    return translate_code("comparison", f"figure-{name.replace('_', '-')}")


def problem_text(result: StepResult) -> str:
    """Say why a step was not repeated in full, or return ""."""
    if result.rejection:
        code, fields = result.rejection
        return without_full_stop(format_rejection(code, fields))
    if result.missing:
        return translate("repeat-missing", role=result.missing)
    return translate("repeat-unneeded") if result.status == "unneeded" else result.message


def _joined(sentences: Sequence[str]) -> str:
    """Chinese messages put spaces around a number, which its own words and punctuation do not need."""
    return re.sub(
        "(?<=[。）]) |(?<=[\u4e00-\u9fff]) (?=[\u4e00-\u9fff])", "", " ".join(filter(None, sentences))
    )


def _leading(judgement: Judgement) -> Finding:
    """Return the figure of the first sentence. A failure that a change brings outweighs the user's work."""
    clear = [one for one in deciding(judgement.findings) if one.measure.property]
    downtime = judgement.by_name["downtime_us"]
    clear = clear or [downtime] * any(downtime.signs)
    return judgement.main if judgement.subject or not clear or judgement.main in clear else clear[0]


def _worth_listing(judgement: Judgement) -> Iterator[Finding]:
    for one in judgement.findings:
        if one is judgement.main:
            yield one
        elif one.name == "operation_mean_us" and SLOWDOWN in judgement.by_name:
            continue  # It says the same, diluted by the healthy time.
        elif one.name == "leaderless_us":
            if judgement.by_name["downtime_us"].trend == "open" and one.trend in _CLEAR:
                yield one
        elif one.measure.property and (
            (
                one.name in ("downtime_us", "failed_requests", "unanswered_operations", "stuck_workloads")
                and any(one.means)
            )
            or one.trend in _CLEAR
            or (
                one.trend not in ("same", "not-exercised")
                and (one.measure.role != "design" or all(one.signs) or one.trend == "incomparable")
            )
        ):
            yield one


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
        return translate("repeat-open", value=text, figure=finding.name, count=count % seeds, seeds=seeds)
    return text


def row_of(judgement: Judgement, finding: Finding, has_verdict: bool) -> Row:
    label, group = figure_label(judgement, finding.name), finding.measure.property
    group = group and translate_code("repeat", f"property-{group}") + translate("list-colon")
    texts = [_value_text(finding, side) for side in (0, 1)]
    row = Row(finding.name, capitalized(group + label), texts, finding.values)
    if has_verdict or finding.trend == "not-exercised":
        is_unfair = (
            judgement.advantage and judgement.verdict == "unclear" and finding.trend in ("better", "worse")
        )
        row.trend = "incomparable" if is_unfair else finding.trend
        counts = {"count": agreeing_seeds(finding, judgement.figures), "seeds": len(finding.signs)}
        code = "likely" if finding.leaning and row.trend == "unclear" else row.trend
        row.remark = _outliers(finding) or translate_code(
            "repeat", f"trend-{code}", counts | {"loss": finding.leaning > 0}
        )
    return row


def _outliers(finding: Finding, code: str = "trend-rare") -> str:
    """Describe the large differences, if they are rare and one-sided. A gain needs to be significant."""
    is_loss = sum(finding.large) > 0
    if not (finding.is_rare or (is_loss and finding.has_outliers and finding.trend == "unclear")):
        return ""
    others, count = sorted(map(finding.large.count, (-1, 1)))
    fields = {"loss": is_loss, "count": count, "others": others, "total": len(finding.large)}
    return translate_code("repeat", code, fields)


def _change(judgement: Judgement, finding: Finding) -> str:
    old, new = (_value_text(finding, side) for side in (0, 1))
    is_clear = finding.trend in ("better", "worse", "higher", "lower") or finding.name == "violated_checks"
    way = "none" if not is_clear else "fell" if (finding.means[1] or 0) < (finding.means[0] or 0) else "rose"
    label = figure_label(judgement, finding.name)
    return translate("repeat-change", label=label, old=old, new=new, way="equal" if old == new else way)


def _opening(judgement: Judgement, name: str) -> str:
    """Say what became of the subject."""
    subject, leading = judgement.subject, _leading(judgement)
    fields = {"name": name, "change": _change(judgement, leading)}
    if judgement.advantage and judgement.verdict == "unclear":
        return translate("repeat-verdict-incomparable", name=name)
    if judgement.is_void and judgement.verdict == "unclear":
        return translate("repeat-verdict-void", name=name)
    if subject and judgement.is_futile:
        seeds = len(judgement.pairs)
        ending = {
            "job": bool(job_of(subject.episode)),
            "count": judgement.broken_seeds % seeds,
            "seeds": seeds,
        }
        sentence = translate_code("repeat", "verdict-futile", fields | ending)
        if leading.name != "job_us" and min(leading.open) == seeds:
            return sentence  # Neither outage has ended, so neither is known to be shorter.
        return _joined([sentence, capitalized(fields["change"]) + translate("list-stop")])
    if subject or judgement.fate == "too-early":
        kind = translate_code("episode", f"name-{subject.episode.kind}") if subject else ""
        form = "work" if not subject else "outage" if subject.is_outage else "other"
        what = translate("repeat-subject", kind=kind, form="slowdown" if leading.name == SLOWDOWN else form)
        cost = bool(subject and (subject.cost or subject.is_slowdown))
        sentence = translate_code(
            "repeat", f"fate-{judgement.fate}", fields | {"subject": what, "cost": cost}
        )
    else:
        fields["change"] *= leading in deciding(judgement.findings)
        sentence = translate_code("repeat", f"verdict-{judgement.verdict}", fields)
    return _joined([sentence, _outliers(leading, "verdict-rare")])


def _effects(judgement: Judgement) -> Iterator[str]:
    """Yield a sentence for each other thing that decides the verdict or limits it."""
    for deviation in judgement.deviations:
        if deviation.side == 1:
            yield translate(
                "repeat-verdict-deviation",
                reason=deviation.reason,
                workload=deviation.workload.rpartition("/")[2],
                count=deviation.ran,
                requested=deviation.requested,
            )
    if advantage := judgement.advantage:
        fields = {"changed": bool(judgement.favoured), "action": action_text(advantage.step)}
        fields |= {"count": advantage.seeds % len(judgement.pairs), "seeds": len(judgement.pairs)}
        yield translate_code("repeat", f"verdict-{advantage.reason}", fields)
        if judgement.verdict == "unclear":
            return
    asked = judgement.as_asked
    if asked.subject and judgement.helps and not asked.helps:
        yield translate("repeat-verdict-unhelped", kind=_quoted_kind(asked.subject.episode.kind))
    yield from _zone_risk(judgement)
    yield from _other_forms(judgement)
    yield from _problems(judgement)
    leading, violations = _leading(judgement), judgement.by_name["violated_checks"]
    clear = [one for one in deciding(judgement.findings) if one.measure.property and one is not leading]
    is_gone = judgement.fate == "gone"  # Then say what remains.
    clear = [one for one in clear if one.trend != leading.trend or (is_gone and one.means[1])]
    others = list({one.trend: one for one in reversed(clear)}.values())
    if violations.trend == "unclear" and judgement.verdict == "mixed":
        others.append(violations)
    unanswered = judgement.by_name["unanswered_operations"]
    if judgement.verdict == "better" and unanswered.trend == "same" and unanswered.means[1]:
        others.append(unanswered)
    for one in others:
        yield capitalized(_change(judgement, one)) + translate("list-stop")
    for loss in judgement.likely_losses:
        if loss is not leading and loss not in others:
            yield translate("repeat-verdict-likely-loss", change=_change(judgement, loss))
    if not judgement.is_futile:  # Otherwise, the opening has said how it ends.
        yield from _ending(judgement)


def _zone_risk(judgement: Judgement) -> Iterator[str]:
    """Warn that added replicas which survive these faults would not survive the loss of a zone."""
    old, new = (replicas_by_zone(plan.scenario()) for plan in judgement.plans)
    if judgement.verdict == "better" and new.total() > old.total() and len(new) > 1:
        zone, count = new.most_common(1)[0]
        if 2 * count >= new.total():
            yield translate("repeat-verdict-one-zone", zone=zone, lost=count, total=new.total())


def _ending(judgement: Judgement) -> Iterator[str]:
    """Name what is still wrong on both sides at the end."""
    sides = [side for pair in judgement.figures for side in pair]
    if all(side["is_down"] for side in sides):
        yield translate("repeat-verdict-both-down")
    elif all(side["is_failing"] for side in sides):
        yield translate("repeat-verdict-both-failing")
    elif judgement.fate in ("gone", "shorter"):
        if kinds := sorted(lasting_kinds(judgement.pairs, 0) & lasting_kinds(judgement.pairs, 1)):
            yield translate("repeat-verdict-remaining", kinds=[_quoted_kind(kind) for kind in kinds])


def _other_forms(judgement: Judgement) -> Iterator[str]:
    """Say what the second side's figure counts, if none of it is the problem that the opening names."""
    subject = judgement.subject
    if subject is None or subject.is_outage or subject.cost or subject.is_slowdown:
        return
    kinds = {episode.kind for pair in judgement.pairs for episode in subject.among(pair[1].episodes)}
    if kinds and subject.episode.kind not in kinds:
        yield translate("repeat-verdict-other-form", kinds=[_quoted_kind(kind) for kind in sorted(kinds)])


def _quoted_kind(kind: str) -> str:
    return translate("runname-quoted", name=translate_code("episode", f"name-{kind}"))


def _problems(judgement: Judgement) -> Iterator[str]:
    """Name the problems that only one side has, or that only one side ends with."""
    found: dict[tuple[int, bool, int], dict[str, list[str]]] = {}
    seeds, kinds = len(judgement.pairs), _problem_kinds(judgement)
    problems = sorted({problem for problem, _, _ in kinds if problem.figure in judgement.by_name})
    has_several_targets = len({problem.name for problem in problems if problem.target}) > 1
    for problem in problems:
        finding = judgement.by_name[problem.figure]
        is_clear, excess = finding.trend in ("better", "worse"), sum(finding.endings)
        side = int(finding.trend == "worse" if is_clear else excess > 0)
        sign = 1 if side else -1
        lasts = sign * excess > 0 and (finding.burdens(side) or not is_clear)
        # A problem that is too rare for a trade-off still qualifies a recommendation.
        is_caveat = lasts and (judgement.verdict == "mixed" or (judgement.verdict, side) == ("better", 1))
        if (is_clear or is_caveat) and not _is_left_unsaid(judgement, problem, side):
            count = (finding.endings if lasts else finding.signs).count(sign)
            by_kind = found.setdefault((side, lasts, count % seeds), {})
            names = by_kind.setdefault(mode(kinds[problem, side, lasts]), [])
            if has_several_targets and problem.target and problem.name not in names:
                names.append(problem.name)
    for (side, lasts, count), by_kind in sorted(found.items(), reverse=True):
        form = ("avoids", "ends", "adds", "keeps")[2 * side + lasts]
        texts = [
            translate("repeat-problem", kind=_quoted_kind(kind), names=names)
            for kind, names in by_kind.items()
        ]
        yield translate("repeat-verdict-problems", form=form, kinds=texts, count=count, seeds=seeds)


def _problem_kinds(judgement: Judgement) -> dict[tuple[Problem, int, bool], list[str]]:
    """Return the kinds of the episodes by problem and side: of all (False), and of those that last (True)."""
    kinds: dict[tuple[Problem, int, bool], list[str]] = {}
    for pair in judgement.pairs:
        for side, outcome in enumerate(pair):
            for episode in filterfalse(is_routine, outcome.episodes):
                problem = problem_of(episode, judgement.given_names)
                for lasts in {False, is_lasting(episode, outcome)}:
                    kinds.setdefault((problem, side, lasts), []).append(episode.kind)
    return kinds


def _is_left_unsaid(judgement: Judgement, problem: Problem, side: int) -> bool:
    """Return whether the opening has named a side's problem, or the other side gets no credit for lacking it."""
    if judgement.subject and judgement.fate == ("gone", "new")[side]:
        told = problem_of(judgement.subject.episode, judgement.given_names)
        if (told.group, told.name) == (problem.group, problem.name):
            return True
    return problem.group == "workload-down" and side == 0 and _only_seems_to_avoid_outage(judgement)


def _only_seems_to_avoid_outage(judgement: Judgement) -> bool:
    """Return whether a workload's outage has only taken another form, or its fault missed the pods."""
    episodes = (episode for pair in judgement.pairs for episode in pair[0].episodes)
    return judgement.is_broken or any(missed_action(judgement.plans, episode) for episode in episodes)


def _verdict_label(judgement: Judgement) -> str:
    code: str = judgement.verdict
    asked = judgement.as_asked
    if judgement.advantage and code == "unclear":
        code = "incomparable"
    elif judgement.is_void and code == "unclear":
        code = "void"
    elif judgement.subject and judgement.is_futile:
        code = "still-fails" if job_of(judgement.subject.episode) else "still-down"
    elif judgement.fate == "too-early":
        code = "too-early"
    elif (code == "better" and not asked.helps) or (code == "worse" and asked.main.trend != code):
        code += "-elsewhere"
    elif code != "mixed" and (rare := _outliers(judgement.main)) and judgement.main.trend == code:
        return rare
    elif code == "better" and asked.gain < SLIGHT:
        code = "slightly-better"
    return translate_code("repeat", f"label-{code}")


def _prices(judgement: Judgement) -> Iterator[str]:
    yield from added_costs(judgement)
    latency = judgement.by_name["healthy_operation_us"]
    is_told = _leading(judgement).name == "operation_mean_us"
    if (
        latency.trend == "higher"
        and not is_told
        and (latency.means[1] or 0) > (1 + SIMILAR) * (latency.means[0] or 0)
    ):
        yield translate("repeat-price-latency", old=_value_text(latency, 0), new=_value_text(latency, 1))


def _failures(plans: Sequence[Plan], names: Sequence[str], pairs: Pairs) -> Iterator[str]:
    """Yield a note for each action that was not repeated in full."""
    for side, plan in enumerate(plans):
        for step in plan.actions:
            if failed := [pair[side].results[step.number] for pair in pairs if _has_failed(step, pair, side)]:
                yield translate(
                    "repeat-note-failed",
                    name=names[side],
                    action=action_text(step),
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
    if any(side.gaps for pair in pairs for side in pair):
        yield translate("repeat-note-skipped")
    steps = [step for plan in plans for step in plan.steps]
    if any(plan.lacks_roles for plan in plans):
        yield translate("repeat-note-trimmed")
    if any(step.type == "set-nemesis" for step in steps):
        yield translate("repeat-note-nemesis")
    for name, about in (pairs[0][0].doubts | pairs[0][1].doubts).items():
        yield translate_code("request", f"doubt-{name}", {"names": ", ".join(about)})


def _rest(listed: list[Finding], pairs: Pairs) -> str:
    """Name the properties that have no row, by whether the run put them to any test."""

    def has(*names: str) -> bool:
        return any(side.figures.get(name) for pair in pairs for side in pair for name in names)

    is_exercised = {
        "availability": any(side.episodes for pair in pairs for side in pair),
        "performance": has("answered_operations", "successful_requests", "job_us"),
        "consistency": has("answered_operations"),
        "security": has("accepted_forgeries", "rejected_messages"),
    }
    if not has("job_us", "successful_requests"):
        is_exercised["load-balance"] = False
    shown = {one.measure.property for one in listed}
    groups: dict[bool, list[str]] = {True: [], False: []}
    for name, is_tested in is_exercised.items():
        if name not in shown:
            groups[is_tested].append(translate_code("repeat", f"property-{name}").lower())
    return translate("repeat-rest", unchanged=groups[True], idle=groups[False]).strip()
