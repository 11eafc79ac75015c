"""The series that an offline page or a recording of the static site holds, because it has no server to ask."""

from __future__ import annotations

from functools import partial

from msgspec.structs import replace

from app.vocabulary.ids import SECOND
from app.world.report.reporter import Reporter
from app.world.report.series.axis import STEPS_US, SeriesQuery
from app.world.report.series.build import series_of
from app.world.report.series.machines import MachineRecorder
from app.world.report.series.metrics import metrics_for
from app.world.report.series.model import Series
from app.world.report.series.recorder import Recorder

FINEST_POINTS = 600
MACHINE_ENTRIES_MAX, MACHINES_MAX = 50_000, 20
"""A larger recording lacks the metrics of its machines, which take another pass over its entries."""


def recorder_of_recording(entry_count: int, from_us: int, until_us: int) -> Recorder:
    """Return the recorder for `recorded_series`."""
    kind = MachineRecorder if entry_count <= MACHINE_ENTRIES_MAX else Recorder
    return kind(start_us=SeriesQuery(from_us=from_us).axis(until_us).from_us)


def recorded_series(reporter: Reporter, from_us: int, until_us: int) -> list[Series]:
    """Return all metrics of a range at each useful step, the shortest first. `selectSeries` in the page cuts them."""
    context, read = reporter.context, partial(series_of, reporter, until_us)
    scopes = [("all", ""), *(("service", service) for service in context.services)]
    query = SeriesQuery(_metrics_of(scopes), from_us)
    machines = [(machine["role"], node) for node, machine in context.cluster.get("node", {}).items()]
    has_machines = isinstance(reporter.recorder, MachineRecorder) and len(machines) <= MACHINES_MAX
    coarsest = read(replace(query, metrics=_metrics_of(scopes + machines)) if has_machines else query)
    span_us = coarsest.to_us - coarsest.from_us
    least_us = max(SECOND, span_us // FINEST_POINTS)
    finer = (read(replace(query, step_us=step)) for step in STEPS_US if least_us <= step < coarsest.step_us)
    return [*finer, coarsest]


def _metrics_of(scopes: list[tuple[str, str]]) -> tuple[str, ...]:
    return tuple(metric for kind, scope in scopes for metric in metrics_for(kind, scope))
