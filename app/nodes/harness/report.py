"""The report of a test, as plain data: the output of `synod test --json`."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from operator import itemgetter
from typing import Any

from msgspec.structs import asdict

from app.checking.histories import Anomaly
from app.checking.linearizability.history import OK, Operation, hashable
from app.checking.reported import RULES, ReportedRaft
from app.checking.reported_steps import COMMIT_RULE
from app.checking.verdict import VALID
from app.i18n import translate, translate_code
from app.nodes.check import PROGRAM
from app.nodes.cluster.messages import StaleServed
from app.nodes.harness.driver import Driver
from app.nodes.harness.observer import Observer
from app.nodes.harness.options import TestOptions
from app.nodes.harness.wasm.advice import with_advice
from app.vocabulary.ids import SECOND

Plain = dict[str, Any]
ERROR = "error"
"""The verdict of a test that a program's failure ended."""
ANOMALIES_MAX = 100
STALE_SHOWN_MAX = 3
LAG_S_MAX, LAG_SHARE_MAX = 0.1, 0.05
"""A longer lag, or lag for a larger share of the load, distorts the statistics."""
PERCENTILES = {"p50": 50, "p95": 95, "p99": 99, "max": 100}


def report(options: TestOptions, seed: int, driver: Driver, observer: Observer) -> Plain:
    """Return the report of a finished or aborted test."""
    verdict, findings = observer.verdict, observer.check.findings
    status, reason = "unknown", translate("test-aborted")
    if verdict is not None:
        status = ERROR if verdict.check == PROGRAM else verdict.status
        reason = translate_code("verdict", verdict.code, verdict.fields)
        if status == VALID and (count := verdict.fields.get("unconfirmed")):
            reason = translate("program-majority-not-seen", summary=reason, count=count)
    details = findings.reason if verdict is not None and verdict.code == "workload-inconclusive" else ""
    if verdict is not None and "states" in verdict.fields:
        hint = verdict.fields["hint"] and translate_code("verdict", f"hint-{verdict.fields['hint']}")
        details = f"{hint}\n{verdict.fields['states']}".strip()
    if status == "unknown" and not details and observer.first_error:
        details = translate("test-first-error", body=observer.first_error[:300])
    return {
        "verdict": status,
        "code": verdict.code if verdict else "aborted",
        "reason": with_advice(f"{reason}\n{details}".strip(), status, options),
        "workload": options.settings.workload,
        "nodes": options.node_count,
        "deterministic": driver.deterministic,
        "seed": seed,
        "anomaly_count": len(findings.anomalies),
        "anomalies": [_anomaly(anomaly, observer) for anomaly in findings.anomalies[:ANOMALIES_MAX]],
        **({"raft": _raft(observer.check.raft, observer)} if observer.check.raft.is_raft else {}),
        **_statistics(options, observer),
        **_coverage(options, driver),
        "warnings": _warnings(options, driver, observer),
    }


def _raft(raft: ReportedRaft, observer: Observer) -> Plain:
    """Return the rules that were checked on the state reports, and the first violation."""
    unchecked, found, violation = raft.unchecked(), raft.violation, None
    if found is not None:
        unchecked.pop(found.check, None)
        events = [{"seq": seq, "at_us": observer.times_us[seq]} for seq in found.entries]
        violation = {"rule": found.check, **found.fields, "events": events}
    unconfirmed = raft.unconfirmed()
    checked = [rule for rule in RULES if rule not in (*unchecked, *unconfirmed)]
    return {
        "checked": checked,
        "not_checked": unchecked,
        "not_confirmed": unconfirmed,
        "violation": violation,
    }


def _statistics(options: TestOptions, observer: Observer) -> Plain:
    by_function: dict[str, dict[str, int]] = {}
    totals = {"ok": 0, "failed": 0, "unknown": 0}
    for (f, status), count in sorted(observer.statuses.items()):
        by_function.setdefault(f, dict.fromkeys(totals, 0))[status] = count
        totals[status] += count
    count, messages = sum(totals.values()), observer.messages
    is_set = options.workload.model == "set"
    return {
        "operations": {"count": count, **totals, "by_function": by_function},
        "availability": round(totals["ok"] / count, 4) if count else None,
        "longest_outage": {"start_us": observer.outage.start_us, "duration_us": observer.outage.duration_us},
        "latency_ms": _percentiles(observer.latencies_us),
        "stable_latency_ms": _percentiles(_stable_latencies_us(observer)) if is_set else None,
        "messages": {
            "servers": messages["servers"],
            "clients": messages["clients"],
            "per_operation": round(messages["servers"] / count, 2) if count else None,
        },
    }


def _coverage(options: TestOptions, driver: Driver) -> Plain:
    coverage, clock = driver.coverage, driver.clock
    count = coverage.invoked.total()
    lag_ms = {"max": round(clock.longest_lag_s * 1_000), "total": round(clock.total_lag_s * 1_000)}
    return {
        "rate": {
            "requested": None if driver.scripted else options.per_1000_s / 1_000,
            "achieved": round(count * SECOND / coverage.load_us, 2) if coverage.load_us else 0,
        },
        "overlap": round(coverage.overlapping / count, 4) if count else 0,
        "faults": dict(coverage.faults),
        "lag_ms": None if driver.deterministic else lag_ms,
    }


def _warnings(options: TestOptions, driver: Driver, observer: Observer) -> list[str]:
    warnings, clock, coverage = [], driver.clock, driver.coverage
    if clock.longest_lag_s > LAG_S_MAX or clock.total_lag_s > max(
        LAG_S_MAX, LAG_SHARE_MAX * coverage.load_us / SECOND
    ):
        warnings.append(
            translate("test-lag", seconds=f"{clock.longest_lag_s:.2f}", total=f"{clock.total_lag_s:.2f}")
        )
    if coverage.skipped > coverage.invoked.total():
        warnings.append(translate("test-low-rate"))
    valid = observer.verdict is not None and observer.verdict.status == VALID
    if (
        valid
        and options.workload.shares_state
        and options.node_count > 1
        and not observer.messages["servers"]
    ):
        warnings.append(translate("test-no-messages"))
    if options.settings.concurrency < options.node_count:
        warnings.append(translate("test-few-clients", clients=options.settings.concurrency))
    if options.possible_nemeses != options.nemeses:
        warnings.append(translate("test-one-node"))
    return warnings + _doubts(observer)


def _doubts(observer: Observer) -> list[str]:
    """Warn of commits that the reports neither justify nor prove wrong, also if a later one was proven wrong."""
    raft, first = observer.check.raft, observer.check.raft.steps.first_doubt
    if first is None or COMMIT_RULE in raft.unchecked():
        return []
    if raft.violation and (raft.violation.check != COMMIT_RULE or first.commit_seq in raft.violation.entries):
        return []
    at_s = f"{observer.times_us[first.seq] / SECOND:.3f}"
    return [
        translate(
            "test-doubtful-commits", count=raft.steps.doubts, node=first.node, slot=first.commit, seconds=at_s
        )
    ]


def _percentiles(values_us: list[int]) -> dict[str, float] | None:
    """Return nearest-rank percentiles in milliseconds, or None if there are no values."""
    ordered = sorted(values_us)
    if not ordered:
        return None
    return {name: ordered[-(-len(ordered) * rank // 100) - 1] / 1_000 for name, rank in PERCENTILES.items()}


def _stable_latencies_us(observer: Observer) -> list[int]:
    """Return, for each element that is not lost, the time from its acknowledgement to the last read that lacks it."""
    times_us = observer.times_us
    operations = [one for one in observer.check.operations.values() if one.outcome == OK]
    added_us = {one.value: times_us[one.returned or 0] for one in operations if one.f != "read"}
    latencies_us: dict[int, int | None] = {}
    for read in (one for one in operations if one.f == "read"):
        read_us, seen = times_us[read.invoked], set(map(hashable, read.result))
        for element in added_us.keys() - seen:
            latencies_us[element] = None if read.final else max(0, read_us - added_us[element])
    found = (latencies_us.get(element, 0) for element in added_us)
    return [latency_us for latency_us in found if latency_us is not None]


def _anomaly(anomaly: Anomaly, observer: Observer) -> Plain:
    operations = [_operation(operation, observer) for operation in anomaly.operations]
    for one in operations:
        one["stale_responses"] = _stale_responses(one, observer.stale)
    return {"name": anomaly.name, "description": anomaly.description, "operations": operations}


def _stale_responses(operation: Plain, responses: Sequence[tuple[int, StaleServed]]) -> list[Plain]:
    """Return the last stale responses of `seq-kv` to an operation's node while the operation was in progress."""
    start = bisect_left(responses, operation["at_us"], key=itemgetter(0))
    end = bisect_right(responses, operation["ended_us"] or 0, key=itemgetter(0))
    during = (responses[position] for position in range(start, end))
    found = [(at_us, one) for at_us, one in during if one.client in (operation["node"], operation["client"])]
    return [{"at_us": at_us, **asdict(one)} for at_us, one in found[-STALE_SHOWN_MAX:]]


def _operation(operation: Operation, observer: Observer) -> Plain:
    return {
        "seq": operation.invoked,
        "at_us": observer.times_us[operation.invoked],
        "ended_us": None if operation.returned is None else observer.times_us[operation.returned],
        "client": operation.process,
        "node": observer.check.nodes[operation.index],
        "f": operation.f,
        "key": operation.key,
        "value": operation.value,
        "outcome": operation.outcome,
        "result": operation.result if operation.outcome == OK else None,
        "final": operation.final,
    }
