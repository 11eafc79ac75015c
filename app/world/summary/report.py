"""Describe a summary in the current language, as the mapping that REST, the command line and Python return."""

from __future__ import annotations

from collections.abc import Container, Iterable
from typing import Any

from app.i18n import has_message, translate, translate_code
from app.world.services.tally import to_ms
from app.world.summary.lines import Line
from app.world.summary.summarizer import Summarizer

LINES_MAX = 300
"""The limit for the listed lines of each kind. Totals and searches cover all lines."""


def summary_report(
    summarizer: Summarizer, now_us: int, protocol: str, lines: Iterable[Line] | None = None, omitted: int = 0
) -> dict[str, Any]:
    """Return the summary. lines: by default the summarizer's. omitted: how many the caller has left out."""
    by_kind: dict[str, list[Line]] = {}
    for line in filter(None, summarizer.lines.changed.values()) if lines is None else lines:
        by_kind.setdefault(line.kind, []).append(line)
    listed = sorted(
        (line for some in by_kind.values() for line in some[:LINES_MAX]), key=lambda line: line.order
    )
    described = [describe_line(line, now_us, protocol) for line in listed]
    downtime, total = summarizer.downtime, summarizer.lines.total
    downtime_us = downtime.ended_us + (downtime.current.length_us(now_us) if downtime.current else 0)
    return {
        "headline": _headline(summarizer, downtime_us, by_kind),
        "lines": described,
        "omitted": omitted + sum(map(len, by_kind.values())) - len(listed),
        "leaders": [line["node"] for line in described if line["kind"] == "leader"],
        "leaders_killed": summarizer.leaders_killed,
        "outages": [line for line in described if line["kind"] == "outage"],
        "downtime_us": downtime_us,
        "unanswered": total("unanswered"),
        "tasks_finished": total("tasks-finished"),
        "tasks_rerun": total("tasks-rerun"),
        "violations": sorted(summarizer.violated),
        "services": {key: _service(totals) for key, totals in summarizer.services.items()},
    }


def _service(totals: dict[str, Any]) -> dict[str, Any]:
    return {
        **{name: totals[name] for name in ("sent", "ok", "failed", "retried", "reasons")},
        "mean_ms": to_ms(totals["mean_us"]),
        "p99_ms": to_ms(totals["p99_us"]),
        "assumptions": translate("request-assumptions"),
    }


def _headline(summarizer: Summarizer, downtime_us: int, kinds: Container[str]) -> str:
    killed, violated, outages = summarizer.leaders_killed, len(summarizer.violated), summarizer.downtime.count
    failed = summarizer.lines.total("requests-failed")
    parts = [
        translate("summary-headline-killed", count=killed) if killed else "",
        translate("summary-headline-outages", count=outages, length_us=downtime_us)
        if outages or "leader" in kinds
        else translate("summary-headline-no-leader"),
        translate("summary-headline-requests", count=failed) if failed else "",
        translate("summary-headline-violated", count=violated) if violated else "",
        translate("summary-headline-trimmed") if "unknown" in kinds else "",
    ]
    return " · ".join(filter(None, parts))


def describe_line(line: Line, now_us: int, protocol: str) -> dict[str, Any]:
    """Return a line with its text."""
    described = {"seq": line.seq, "at_us": line.at_us, "kind": line.kind, "code": line.code}
    described |= {"node": line.fields.get("node", ""), "text": line_text(line, protocol)}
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
    if "event" in fields:
        return translate_code("event", line.code, fields["event"], protocol)
    if "command" not in fields:
        return translate_code("summary", line.code, fields)
    command = fields["command"]
    if has_message(f"summary-command-{line.code}"):
        rate = f"{command.get('per_1000_s', 0) / 1_000:g}"
        return translate_code("summary", f"command-{line.code}", {"rate": rate, **fields, **command})
    text = translate_code("command", line.code, command, protocol)
    return text[:1].upper() + text[1:]
