"""Describe a report in the current language, as the mapping that REST, the command line and Python return."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from itertools import chain
from typing import Any

from msgspec import to_builtins

from app.i18n import translate, translate_code, without_full_stop
from app.orchestration.settings import DATACENTER
from app.world.report.context import Context
from app.world.report.incidents import COSTS, cost_of, restarted_tasks
from app.world.report.latencies import Latencies
from app.world.report.lines import Line, message_of
from app.world.report.model import Action, Cost, Episode, Incident, Report
from app.world.report.outcome_text import describe_outcome
from app.world.report.reporter import Reporter
from app.world.services.tally import to_ms

LINES_MAX = 300
"""The limit for the listed lines of each kind, and the ended episodes of each kind. Totals and searches cover all."""
NAMED_MAX = 3
_TOTALS = {
    "requests-failing": ("requests", "requests-failed", "failed_requests"),
    "unanswered": ("requests", "unanswered", "unanswered_operations"),
    "task-rerun": ("tasks", "tasks-rerun", "rerun_tasks"),
}
"""The episodes that break a total down, with the kind and code of its line, and the cost that it counts."""
_LISTED_AS_OUTAGES = ("no-leader", "no-quorum", "leader-stalled", "workload-down")
"""The line of the outage suffices for these, if it directly follows the line of their cause."""
_HEADLINE_COSTS = (
    "unanswered_operations",
    "failed_tasks",
    "rerun_tasks",
    "stale_reads",
    "overwritten_writes",
    "accepted_forgeries",
)
_HEADLINE_KINDS = (
    "two-leaders",
    "election-loop",
    "kubernetes-stopped",
    "crash-loop",
    "rollout-stalled",
    "workload-not-started",
    "task-unschedulable",
    "job-failed",
    "drain-blocked",
)


def limited_report(
    reporter: Reporter,
    now_us: int,
    lines: Iterable[Line] | None = None,
    omitted: int = 0,
    episodes: Iterable[Episode] | None = None,
) -> Report:
    """Return a report within `LINES_MAX`. lines, episodes: by default the reporter's. omitted: further lines."""
    by_kind: dict[str, list[Line]] = {}
    for line in filter(None, reporter.lines.values()) if lines is None else lines:
        by_kind.setdefault(line.kind, []).append(line)
    return reporter.report(
        now_us,
        _limited(filter(None, reporter.episodes.values()) if episodes is None else episodes),
        (line for some in by_kind.values() for line in some[:LINES_MAX]),
        omitted + sum(len(some[LINES_MAX:]) for some in by_kind.values()),
    )


def summary_report(
    reporter: Reporter, now_us: int, protocol: str, report: Report | None = None
) -> dict[str, Any]:
    """Return the summary. report: by default, the `limited_report` of all that the reporter has kept."""
    context, report = reporter.context, report or limited_report(reporter, now_us)
    described, figures = _describe_lines(report, protocol), report.figures
    return {
        "headline": _headline(context, report),
        "lines": described,
        "omitted": report.omitted_lines,
        "leaders": [line["node"] for line in described if line["code"] == "leader"],
        "outages": [line for line in described if line["kind"] == "outage"],
        "downtime_us": figures.availability.downtime_us,
        "violations": sorted(context.violated),
        "services": {key: _service(context, key) for key in context.services},
        "suggested_loads": dict(context.loads),
        "version": report.version,
        "from_us": report.from_us,
        "to_us": report.to_us,
        "partial": report.partial,
        "figures": to_builtins(figures),
        "episodes": [describe_episode(episode, now_us, protocol) for episode in report.episodes],
        "omitted_episodes": report.omitted_episodes,
        "incidents": [_describe_incident(incident, report, protocol) for incident in report.incidents],
        "outcomes": [describe_outcome(outcome, protocol) for outcome in report.outcomes],
    }


def _limited(episodes: Iterable[Episode]) -> Iterable[Episode]:
    """Yield the first ended and the first ongoing episodes of each kind."""
    counts: Counter[tuple[str, bool]] = Counter()
    for episode in episodes:
        counts[group := (episode.kind, episode.to_us is None)] += 1
        if counts[group] <= LINES_MAX:
            yield episode


def _describe_lines(report: Report, protocol: str) -> list[dict[str, Any]]:
    """Describe the lines and episodes in order of time. A total is left out if episodes or outcomes cover all of it."""
    added, covered = [], Counter[str]()
    for episode in report.episodes:
        has_earlier_cause = episode.cause is not None and episode.cause.at_us < episode.from_us
        if has_earlier_cause or episode.kind not in _LISTED_AS_OUTAGES or episode.severity != "outage":
            kind, code, cost = _TOTALS.get(episode.kind, ("episode", episode.kind, ""))
            covered[code] += getattr(episode.cost, cost, 0)
            where = {"seq": episode.seq, "at_us": episode.from_us, "kind": kind, "code": code, "node": ""}
            added.append(
                where | {"text": episode_text(episode, report.to_us, protocol), "episode": episode.number}
            )
    told = {"unanswered": sum(one.told == "timed-out" and one.kind != "task" for one in report.outcomes)}
    kept = [
        line
        for line in report.lines
        if line.fields.get("count", -1) not in (covered[line.code], told.get(line.code))
    ]
    described = [describe_line(line, report.to_us, protocol) for line in kept] + added
    return sorted(described, key=lambda line: (line["at_us"], line["seq"]))


def _assumptions(context: Context) -> str:
    if context.balancer is None:
        return translate("request-assumptions-first")
    grace_us, parts = (
        context.cluster["run"]["run"]["constants"]["grace_us"],
        [translate("request-assumptions")],
    )
    if context.balancer.slowed:
        parts.append(translate("request-slowed"))
    if grace_us < DATACENTER.grace_us:
        parts.append(translate("request-detection", grace_us=grace_us))
    return " ".join(parts)


def _service(context: Context, key: str) -> dict[str, Any]:
    totals, latencies = context.services[key], context.latencies.get(key, Latencies())
    return {
        "mean_ms": to_ms(latencies.mean_us),
        "p99_ms": to_ms(latencies.percentile_us(99)),
        **totals,
        "sent": max(totals["sent"], totals["ok"] + totals["failed"]),
        "reasons": dict(totals["reasons"]),
        "assumptions": _assumptions(context),
        "doubts": {
            name: translate(f"request-doubt-{name}", names=", ".join(about))
            for name, about in context.doubts.get(key, {}).items()
        },
    }


def _headline(context: Context, report: Report) -> str:
    figures = report.figures.flat()
    killed, violated = figures["leaders_killed"], figures["violated_checks"]
    ongoing = (
        one
        for one in report.episodes
        if one.to_us is None and one.severity != "outage" and one.cost == Cost()
    )
    unmentioned = dict.fromkeys(one.kind for one in ongoing if one.kind not in _HEADLINE_KINDS)
    parts = [
        translate("summary-headline-killed", count=killed) if killed else "",
        translate("summary-headline-outages", count=figures["outages"], length_us=figures["downtime_us"])
        if figures["outages"] or context.first_leader_us is not None
        else "",
        translate("summary-headline-no-leader")
        if context.first_leader_us is None and not context.error
        else "",
        *cost_texts({name: figures[name] for name in ("failed_requests", *_HEADLINE_COSTS)}),
        *(
            translate_code("summary", f"headline-{kind}", {"count": context.episodes.counts[kind]})
            for kind in _HEADLINE_KINDS
            if context.episodes.counts.get(kind)
        ),
        *(translate_code("episode", f"name-{kind}") for kind in unmentioned),
        translate("summary-headline-violated", count=violated) if violated else "",
        translate("summary-headline-trimmed") if report.partial else "",
    ]
    return " · ".join(filter(None, parts))


def describe_episode(episode: Episode, now_us: int, protocol: str) -> dict[str, Any]:
    """Return an episode's fields, with its text."""
    fields: dict[str, Any] = to_builtins(episode)
    _add_texts([fields["cause"], *fields["sustained_by"], *fields["origins"]], protocol)
    return fields | {"ongoing": episode.to_us is None, "text": episode_text(episode, now_us, protocol)}


def _add_texts(actions: list[dict[str, Any] | None], protocol: str) -> None:
    for action in filter(None, actions):
        action["text"] = action_text(action["message"], action["arguments"], protocol)


def _describe_incident(incident: Incident, report: Report, protocol: str) -> dict[str, Any]:
    fields: dict[str, Any] = to_builtins(incident)
    _add_texts([fields["cause"], *fields["contributing"]], protocol)
    effects = report.effects_of(incident)
    restarted, told = restarted_tasks([*chain(*effects)]), _told(effects, effects[0][0])
    worst, numbers, semicolon = told[0], {one.number for one in told}, translate("episode-semicolon")
    rest = filter(None, ([one for one in like if one.number not in numbers] for like in effects))
    others = [_effect_text(like, restarted, report.to_us) for like in rest]
    costs = cost_of(told).items() if worst.kind not in COSTS and not _is_restart(told, restarted) else ()
    fields["text"] = translate(
        "summary-incident-details",
        sentence=incident_sentence(incident, effects, worst, report.to_us, protocol),
        how="" if _is_restart(told, restarted) else _reason_text(worst),
        contributing=actions_text(incident.contributing, protocol),
        others=semicolon.join(cost_texts(dict(costs)) + others),
    )
    return fields


def incident_sentence(
    incident: Incident, effects: list[list[Episode]], lead: Episode, now_us: int, protocol: str
) -> str:
    """Tell an incident by its action, its time and the effect that `lead` is part of, without a full stop."""
    episodes, told = [*chain(*effects)], _told(effects, lead)
    if _is_restart(told, restarted := restarted_tasks(episodes)):
        effect = translate("summary-incident-reruns", count=restarted)
    else:
        facts = {
            "kind": lead.kind,
            "failures": sum(cost_of(told).values()),
            "length_us": (now_us if lead.to_us is None else lead.to_us) - lead.from_us,
            "ongoing": any(one.to_us is None for one in told),
        }
        effect = translate_code("summary", "incident-harm", episode_arguments(lead) | facts)
    is_overload = any(one.reason == "overloaded" or "overloaded" in one.details for one in episodes)
    if incident.cause:
        cause = cause_text(incident.cause, protocol)
    else:
        cause = timed_text(
            translate("summary-incident-overload" if is_overload else "summary-incident-unexplained"),
            incident.at_us,
        )
    return translate("summary-incident", cause=cause, effect=effect)


def _told(effects: list[list[Episode]], lead: Episode) -> list[Episode]:
    """Return the episodes that a sentence about `lead` covers. Failures add up, except those of different Services."""
    like = next(like for like in effects if lead in like)
    if lead.kind == "requests-failing":
        return [one for one in like if one.affected == lead.affected]
    is_counted = lead.kind != "job-failed" and any(one.kind in COSTS for one in like)
    return like if is_counted else [lead]


def _is_restart(episodes: list[Episode], restarted: int) -> bool:
    return restarted > 0 and "rerun_tasks" in cost_of(episodes)


def cause_text(cause: Action, protocol: str) -> str:
    """Begin the sentence of an incident."""
    return timed_text(action_text(cause.message, cause.arguments, protocol), cause.at_us)


def timed_text(what: str, time_us: int) -> str:
    """Add a time to a clause, which may end in a list after a colon."""
    form = "start" if time_us == 0 else "list" if ": " in what else "plain"
    return translate("summary-incident-time", what=what, time_us=time_us, form=form)


def actions_text(actions: Sequence[Action], protocol: str) -> str:
    named = [action_text(one.message, one.arguments, protocol) for one in actions[:NAMED_MAX]]
    return translate("episode-semicolon").join(named + ["…"] * (len(actions) > NAMED_MAX))


def _effect_text(episodes: list[Episode], restarted: int, now_us: int) -> str:
    """Describe like episodes by the worst, with the cost of all."""
    if _is_restart(episodes, restarted):
        return translate("summary-incident-reruns", count=restarted)
    title, facts = episode_title(episodes[0]), _facts_text(episodes[0], cost_of(episodes), now_us)
    return translate("summary-incident-effect", title=title, facts=facts, more=len(episodes) - 1)


def episode_arguments(episode: Episode) -> dict[str, Any]:
    """Return the arguments of the messages about an episode."""
    affected = [re.sub("/(default/)?", " ", name, count=1) for name in episode.affected]
    if tasks := episode.details.get("tasks", ()):
        affected = [translate("episode-tasks", tasks=tasks, count=len(tasks))]
    return episode.details | {"affected": affected, "named": len(tasks)}


def episode_title(episode: Episode) -> str:
    """Say what went wrong and how. `static/src/model/report` does the same for the dashboard."""
    what = translate_code("episode", episode.kind, episode_arguments(episode))
    return translate("episode-title", what=what, how=_reason_text(episode)) if episode.reason else what


def _reason_text(episode: Episode) -> str:
    section = "request" if episode.kind == "requests-failing" else "episode"
    return episode.reason and translate_code(section, f"reason-{episode.reason}", episode_arguments(episode))


def episode_text(episode: Episode, now_us: int, protocol: str) -> str:
    """Describe an episode with its length, cost and cause, without a full stop."""
    facts, cause = _facts_text(episode, cost_of([episode]), now_us), translate("episode-cause-unknown")
    if origins := episode.origins:
        first, others = (actions_text(some, protocol) for some in (origins[:1], origins[1:]))
        action = translate("episode-origins", cause=first, others=others)
        cause = translate("episode-cause", action=action, at_us=origins[0].at_us)
    return translate("episode-text", title=episode_title(episode), facts=facts, cause=cause)


def _facts_text(episode: Episode, cost: dict[str, int], now_us: int) -> str:
    ongoing = episode.to_us is None
    length_us = (now_us if episode.to_us is None else episode.to_us) - episode.from_us
    facts = (
        [translate("episode-length", length_us=length_us, ongoing=ongoing)] if length_us or ongoing else []
    )
    return translate("episode-comma").join(facts + cost_texts(cost))


def cost_texts(counts: Mapping[str, int | None]) -> list[str]:
    return [
        translate_code("episode", f"cost-{name.replace('_', '-')}", {"count": count})
        for name, count in counts.items()
        if count
    ]


def action_text(message: str, arguments: dict[str, Any], protocol: str) -> str:
    section, _, code = message.partition("-")
    text = without_full_stop(translate_code(section, code, arguments, protocol))
    return text[:1].upper() + text[1:] if section == "command" else text


def describe_line(line: Line, now_us: int, protocol: str) -> dict[str, Any]:
    """Return a line with its text."""
    described = {"seq": line.seq, "at_us": line.at_us, "kind": line.kind, "code": line.code}
    described |= {"node": line.node, "text": line_text(line, protocol)}
    if line.kind == "outage":
        length = {"length_us": line.length_us(now_us), "ongoing": line.until_us is None}
        text = translate("summary-outage", cause=described["text"], **length)
        described |= {
            **length,
            "cause": line.code,
            "trigger_seq": line.fields.get("trigger_seq"),
            "text": text,
        }
    return described


def line_text(line: Line, protocol: str) -> str:
    """Describe a line without a full stop. For an outage, describe only its causes."""
    fields = line.fields
    if line.kind == "outage":
        causes = [translate_code("summary", f"cause-{cause}", fields) for cause in fields["causes"]]
        return translate("summary-then").join(causes)
    if line.kind == "violation":
        what = translate_code("verdict", line.code, fields["details"], protocol)
        return translate("summary-violation", what=what.rstrip(".。"), assumption=fields["assumption"])
    if line.kind in ("action", "fault"):
        return action_text(*message_of(line.code, fields), protocol)
    return translate_code("summary", line.code, fields)
