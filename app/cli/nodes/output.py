"""Prints the report of a test, and its messages and logs while it runs."""

from __future__ import annotations

import json
import shlex
from collections.abc import Collection
from typing import Any

from app.cli.output import echo, format_fields, print_json, seconds, warn
from app.environment.release import program_words
from app.i18n import translate
from app.nodes.cluster.messages import ProgramInput, ProgramLogged
from app.nodes.harness.observer import Output
from app.vocabulary.base import Entry
from app.vocabulary.events import CommandTaken

Plain = dict[str, Any]
EXIT_STATUS = {"valid": 0, "invalid": 1, "error": 2, "unknown": 3}
OPERATIONS_MAX = 12
STEPS_MAX = 30
VALUE_MAX = 120
LOG_FLAGS = ("log_stderr", "log_net_send", "log_net_recv")


def log_entry(flags: Collection[str], entry: Entry) -> None:
    """Print an entry on stderr if one of the given `LOG_FLAGS` covers it."""
    event = entry.event
    lines: list[str] = []
    if isinstance(event, ProgramLogged) and "log_stderr" in flags:
        lines = [f"{event.node}: {line}" for line in event.text.split("\n")]
    elif isinstance(event, ProgramInput) and "log_net_recv" in flags:
        lines = [f"{event.node} <- {event.src} {event.body}"]
    elif isinstance(event, CommandTaken) and "log_net_send" in flags:
        lines = [f"{event.command['node']} -> {line}" for line in event.command.get("stdout", ())]
    if isinstance(event, CommandTaken) and "log_stderr" in flags:
        lines += [f"{event.command['node']}: synod-state {line}" for line in event.command.get("reports", ())]
    for line in lines:
        warn(f"{seconds(entry.at_us):>10}  {line}")


def print_report(report: Plain, as_json: bool) -> int:
    """Print a report, and return the exit status."""
    if as_json:
        print_json(report)
    else:
        blocks = [_verdict(report), _search(report), _raft(report), _anomaly(report), _steps(report)]
        blocks += [_statistics(report), _difference(report), _next_steps(report)]
        echo("\n\n".join(filter(None, blocks)))
        for warning in report["warnings"]:
            warn(warning)
    return EXIT_STATUS[report["verdict"]]


def _verdict(report: Plain) -> str:
    return f"{translate('test-verdict-' + report['verdict'])}{translate('list-colon')}{report['reason']}"


def _search(report: Plain) -> str:
    search = report.get("search")
    if search is None or ("failure" in search and "steps" not in search):
        return ""
    if "steps" not in search:
        worst = search["longest_outage"]
        if not worst["duration_us"]:
            return ""
        return translate("test-worst-seed", seed=str(worst["seed"]), duration=seconds(worst["duration_us"]))
    return translate(
        "test-shrunk", seed=str(report["seed"]), before=search["steps"], after=len(report["steps"])
    )


def _raft(report: Plain) -> str:
    """Return when a violation of Raft's rules happened, or else which rules were checked."""
    raft = report.get("raft")
    if raft is None or report["verdict"] == "error":
        return ""
    if raft["violation"]:
        times = dict.fromkeys(seconds(event["at_us"]) for event in raft["violation"]["events"])
        return translate("test-raft-times", times=list(times))
    checked = [translate(f"test-rule-{rule}") for rule in raft["checked"]]
    lines = [translate("test-raft-checked", rules=checked)] if checked else []
    if rules := [translate(f"test-rule-{rule}") for rule in raft["not_confirmed"]]:
        lines.append(translate("program-rules-not-confirmed", rules=rules))
    unchecked = {translate(f"test-rule-{rule}"): fields for rule, fields in raft["not_checked"].items()}
    if rules := [rule for rule, fields in unchecked.items() if fields]:
        missing = list(dict.fromkeys(field for fields in unchecked.values() for field in fields))
        lines.append(translate("test-raft-fields-missing", rules=rules, fields=missing))
    if rules := [rule for rule, fields in unchecked.items() if not fields]:
        lines.append(translate("test-raft-not-exercised", rules=rules))
    return "\n".join(lines)


def _anomaly(report: Plain) -> str:
    if not report.get("anomalies"):
        return ""
    first = report["anomalies"][0]
    operations = first["operations"]
    lines = [f"{first['name']}{translate('list-colon')}{first['description']}"]
    for number, one in enumerate(operations[:OPERATIONS_MAX], 1):
        name = f"T{number}  " if one["f"] == "txn" else ""
        lines.append(f"  {name}{seconds(one['at_us']):>10}  {_operation(one)}")
        indent = " " * len(name)
        lines += [
            f"  {indent}{seconds(stale['at_us']):>10}    {_stale(stale)}" for stale in one["stale_responses"]
        ]
    if len(operations) > OPERATIONS_MAX:
        lines.append("  " + translate("test-more", count=len(operations) - OPERATIONS_MAX))
    return "\n".join(lines)


def _operation(operation: Plain) -> str:
    arguments = [_short(part) for part in (operation["key"], operation["value"]) if part is not None]
    has_result = operation["f"] in ("read", "txn") or operation["result"] != operation["value"]
    outcome = _short(operation["result"]) if operation["outcome"] == "ok" and has_result else ""
    return translate(
        "test-operation",
        client=str(operation["client"]),
        node=operation["node"],
        request=" ".join([operation["f"], *arguments]),
        response=outcome or translate(f"test-outcome-{operation['outcome']}"),
        ended=seconds(operation["ended_us"]) if operation["ended_us"] else "",
    )


def _stale(response: Plain) -> str:
    key, value, latest = (_short(json.loads(response[name] or "null")) for name in ("key", "value", "latest"))
    return translate(
        "test-stale",
        node=response["client"],
        request=response["request"],
        key=key,
        value=value,
        latest=latest,
        count=response["writes_behind"],
    )


def _short(value: Any) -> str:
    text = json.dumps(value, ensure_ascii=False)
    return text if len(text) <= VALUE_MAX else f"{text[: VALUE_MAX - 30]} ... {text[-25:]}"


def _steps(report: Plain) -> str:
    steps = report.get("steps", ())
    lines = [f"  {seconds(step['at_us']):>10}  {step['sentence']}" for step in steps[:STEPS_MAX]]
    if len(steps) > STEPS_MAX:
        lines.append("  " + translate("test-more", count=len(steps) - STEPS_MAX))
    return "\n".join([translate("test-steps"), *lines]) if lines else ""


def _statistics(report: Plain) -> str:
    operations = report.get("operations")
    if not operations or not operations["count"] or report["verdict"] == "error":
        return ""
    counts = {name: f"{operations[name]:,}" for name in ("count", "ok", "failed", "unknown")}
    messages = report["messages"]
    rate = {"rate": f"{messages['per_operation']:g}", "total": f"{messages['servers']:,}"}
    faults = ", ".join(f"{kind} × {count}" for kind, count in report["faults"].items())
    return format_fields(
        [
            ("test-label-operations", translate("test-operations", **counts)),
            ("test-label-rate", _rate(**report["rate"])),
            ("test-label-overlap", translate("test-overlap", share=f"{report['overlap']:.0%}")),
            ("test-label-faults", faults or translate("test-no-faults")),
            ("test-label-availability", f"{report['availability']:.2%}"),
            ("test-label-outage", _outage(**report["longest_outage"])),
            ("test-label-latency", _latency(report["latency_ms"])),
            ("test-label-stable-latency", _latency(report["stable_latency_ms"])),
            ("test-label-messages", translate("test-messages", **rate)),
        ]
    )


def _outage(start_us: int, duration_us: int) -> str:
    return translate("test-outage", duration=seconds(duration_us), start=seconds(start_us))


def _rate(requested: float | None, achieved: float) -> str:
    return (
        ""
        if requested is None
        else translate("test-rate", achieved=f"{achieved:,g}", requested=f"{requested:,g}")
    )


def _latency(percentiles: dict[str, float] | None) -> str:
    return ", ".join(f"{name} {value:,.1f} ms" for name, value in (percentiles or {}).items())


def describe_difference(pair: tuple[Output | None, Output | None]) -> Plain:
    """Describe the first outputs that differ between two runs of one seed."""
    earlier = min((output for output in pair if output is not None), key=lambda output: output.at_us)
    runs = [output and {"at_us": output.at_us, "node": output.node, "line": output.line} for output in pair]
    return {"node": earlier.node, "input": earlier.after.body if earlier.after else "", "runs": runs}


def _difference(report: Plain) -> str:
    difference = report.get("difference")
    if not difference:
        return ""
    lines = [translate("test-difference", node=difference["node"], input=difference["input"][:300])]
    texts = [run["line"] if run else "" for run in difference["runs"]]
    same = next((n for n, (one, other) in enumerate(zip(*texts, strict=False)) if one != other), 0)
    start = same - 100 if same > 200 else 0
    for number, (run, text) in enumerate(zip(difference["runs"], texts, strict=True), 1):
        shown = f"{seconds(run['at_us'])}  {'...' * bool(start)}{text[start : start + 300]}" if run else "-"
        lines.append(f"  {translate('test-run-number', number=number)}  {shown}")
    return "\n".join([*lines, translate("test-difference-hint")])


def _next_steps(report: Plain) -> str:
    lines = []
    if report.get("reproduce"):
        lines += [translate("test-reproduce"), f"  {report['reproduce']}"]
    elif report["verdict"] != "error" and not report["deterministic"]:
        lines.append(translate("test-not-reproducible"))
    if report.get("output"):
        lines.append(translate("test-output", folder=report["output"]))
    if report.get("charts"):
        lines.append(translate("test-charts", file=report["charts"]))
    if report.get("run_file"):
        lines.append(translate("test-view", command=shlex.join([*program_words(), "view", report["output"]])))
    return "\n".join(lines)
