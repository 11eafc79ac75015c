"""The series that an offline page or a recording of the static site holds, because it has no server to ask."""

from __future__ import annotations

from collections.abc import Callable

from msgspec.structs import replace

from app.world.report.context import Context
from app.world.report.series.axis import STEPS_US, SeriesQuery
from app.world.report.series.metrics import metrics_for
from app.world.report.series.model import Series

FINEST_POINTS = 600
MACHINE_ENTRIES_MAX, MACHINES_MAX = 50_000, 20
"""A larger recording lacks the metrics of its machines, which take another pass over its entries."""


def recorded_series(
    read: Callable[[SeriesQuery], Series], context: Context, whole: SeriesQuery, entry_count: int
) -> list[Series]:
    """Return all metrics of a range at each useful step, the shortest first. `selectSeries` in the page cuts them."""
    scopes = [("all", ""), *(("service", service) for service in context.services)]
    query = replace(whole, metrics=_metrics_of(scopes))
    machines = [(machine["role"], node) for node, machine in context.cluster.get("node", {}).items()]
    has_machines = entry_count <= MACHINE_ENTRIES_MAX and len(machines) <= MACHINES_MAX
    coarsest = read(replace(query, metrics=_metrics_of(scopes + machines)) if has_machines else query)
    span_us = coarsest.to_us - coarsest.from_us
    least_us = max(1_000_000, span_us // FINEST_POINTS)
    finer = (read(replace(query, step_us=step)) for step in STEPS_US if least_us <= step < coarsest.step_us)
    return [*(series for series in finer if series.step_us < coarsest.step_us), coarsest]


def _metrics_of(scopes: list[tuple[str, str]]) -> tuple[str, ...]:
    return tuple(metric for kind, scope in scopes for metric in metrics_for(kind, scope))
