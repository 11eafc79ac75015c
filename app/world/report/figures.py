"""Compute the figures of the seven properties."""

from __future__ import annotations

from collections import Counter

from app.checking.health import assess
from app.vocabulary.load_balance import jain_milli
from app.world.report import model
from app.world.report.context import Context
from app.world.report.inventory import Inventory
from app.world.report.latencies import Latencies


def figures_of(context: Context, now_us: int) -> model.Figures:
    counts = Counter(context.counts)
    operations = context.latencies.get("operations", Latencies())
    requests = Latencies.merge(one for name, one in context.latencies.items() if name in context.services)
    roles = Counter(node.get("role") for node in context.cluster.get("node", {}).values())
    health = assess(context.cluster) if context.has_quorums else None
    jobs = context.inventory.job_periods()
    return model.Figures(
        _availability(context, now_us, counts),
        model.Performance(
            operations.mean_us,
            operations.percentile_us(99),
            requests.mean_us,
            requests.percentile_us(99),
            context.lines.total("tasks-finished"),
            max(
                ((completed_us or now_us) - submitted_us for submitted_us, completed_us in jobs), default=None
            ),
            sum(completed_us is None for _, completed_us in jobs),
        ),
        model.Consistency(len(context.violated), counts["stale_reads"], counts["overwritten_writes"]),
        model.FaultTolerance(
            health.may_fail if health else None,
            counts["leader_changes"],
            counts["leaders_killed"],
            counts["failed_tasks"],
            counts["rerun_tasks"],
        ),
        model.Scalability(
            len(health.members) if health else roles["storage"],
            roles["compute"],
            counts["commits"],
            counts["messages"],
        ),
        model.Security(context.is_authenticated, counts["accepted_forgeries"], counts["rejected_messages"]),
        _load_balance(context, counts),
    )


def _load_balance(context: Context, counts: Counter[str]) -> model.LoadBalance:
    pods = context.pods_per_node()
    return model.LoadBalance(
        min(pods, default=None),
        max(pods, default=None),
        jain_milli(pods) if any(pods) else None,
        max(counts["nodes_used"], len(context.running)),
    )


def _availability(context: Context, now_us: int, counts: Counter[str]) -> model.Availability:
    first_us, downtime_us = context.measured_from_us, context.downtime.total_us(now_us)
    span_us = 0 if first_us is None else max(0, now_us - max(first_us, context.from_us))
    timed_us = span_us - context.total_manual_us(now_us)
    return model.Availability(
        max(0, timed_us - downtime_us) * 1_000_000 // timed_us if timed_us and not context.partial else None,
        downtime_us,
        context.downtime.count,
        max(0, span_us - context.responses.led_us(now_us) + context.led_before_us),
        counts["answered_operations"],
        counts["unanswered_operations"],
        sum(totals["ok"] for totals in context.services.values()),
        sum(totals["failed"] for totals in context.services.values()),
        sum(max(totals["sent"] - totals["ok"], totals["failed"]) for totals in context.services.values()),
        context.downtime.current is not None,
        any(one.kind == "requests-failing" for one in context.episodes.open.values()),
        _stuck_workloads(context.inventory),
    )


def _stuck_workloads(inventory: Inventory) -> int:
    stuck = {
        pod.owner for pod in inventory.pods.values() if pod.problem and not (pod.is_task or pod.has_ended)
    }
    rolling_out = {name for name, one in inventory.subjects.items() if one.is_rolling_out and one.wants_pods}
    return len(stuck | rolling_out)
