"""Under seeded faults, the points of a series agree with a plain count of the log, and add up to the report."""

from collections import Counter, defaultdict
from random import Random

import pytest

from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.report.latencies import percentile
from app.world.report.reporter import Reporter
from app.world.report.series.axis import SeriesQuery
from app.world.report.series.build import series_of
from app.world.report.series.machines import MachineRecorder
from app.world.report.series.metrics import METRICS, metrics_for
from app.world.wire import tag_of
from tests.support.careless_run import careless_run
from tests.support.seeds import wide

pytestmark = pytest.mark.sweep
WEB = "default/web"
ALL = (*metrics_for("all"), *metrics_for("service", WEB))
FIGURES = {
    "answered": "answered_operations",
    "lost": "unanswered_operations",
    "commits": "commits",
    "sent": "messages",
    f"requests.{WEB}": "successful_requests",
    f"requests-failed.{WEB}": "failed_requests",
}


@pytest.fixture(scope="module", params=wide(range(200, 260), 3))
def run(request):
    return careless_run(request.param, actions=20)


@pytest.fixture(scope="module")
def read(run):
    """Read the log once, with the metrics of machines."""
    reporter = Reporter(run._world.scenario.clients.session.timeout_us)
    reporter.record_series(MachineRecorder())
    reporter.read(run.entries)
    return lambda *metrics, **query: series_of(
        reporter, round(run.now_s * SECOND), SeriesQuery(metrics, **query)
    )


def occurrences(entries):
    """Yield the time, the metric, the count and the latency of everything that a series counts."""
    is_read = {}
    for entry in entries:
        event, tag, at_us = entry.event, tag_of(entry.event), entry.at_us
        if tag == "operation-invoked":
            is_read[event.session] = event.op[0] in ("get", "get-as-is", "range")
        elif tag == "operation-ended" and event.status != "unknown":
            for name in (
                "answered",
                f"answered.{event.client}",
                "reads" if is_read[event.session] else "writes",
            ):
                yield at_us, name, 1, event.latency_us
        elif tag in ("operation-ended", "backlog-counted", "operations-abandoned"):
            for name in ("lost", f"lost.{event.client}"):
                yield at_us, name, getattr(event, "unanswered", 1), None
        elif tag == "request-ended":
            yield at_us, f"requests{'' if event.outcome == 'ok' else '-failed'}.{WEB}", 1, event.latency_us
        elif name := {
            "message-sent": "sent",
            "message-delivered": "received",
            "message-dropped": "dropped",
        }.get(tag):
            for metric in (name, f"{name}.{event.src if name == 'sent' else event.dst}"):
                yield at_us, metric, 1, None


def by_point(entries, series):
    counts, latencies = Counter(), defaultdict(list)
    last = len(series.rows()) - 1
    for at_us, name, count, latency_us in occurrences(entries):
        if series.from_us <= at_us < series.to_us + (series.to_us == series.end_us):
            key = name, min(last, (at_us - series.from_us) // series.step_us)
            counts[key] += count
            latencies[key].append(latency_us)
    return counts, latencies


def counts_of(series, metric):
    least_s = min(1, series.step_us / SECOND)
    return [round(row[metric] * max(least_s, row["to_s"] - row["from_s"])) for row in series.rows()]


@pytest.mark.parametrize("points", [2, 7, 30, 1_000])
def test_each_point_counts_the_log(run, read, points):
    machines = ("sent.s1", "received.c1", "dropped.s2", "answered.w1", "lost.w2")
    series = read(*ALL, *machines, points=points)
    counts, latencies = by_point(run.entries, series)
    assert len(series.rows()) <= points
    for metric in {*FIGURES, "writes", "reads", "received", "dropped", *machines} - {"commits"}:
        found = counts_of(series, metric)
        assert found == [counts[metric, index] for index in range(len(found))], metric
    timed = {"latency-p99": "answered", "write-p50": "writes", f"request-p99.{WEB}": f"requests.{WEB}"}
    for metric, source in timed.items():
        for index, value in enumerate(series.metrics[metric].values):
            exact_us = percentile(sorted(latencies[source, index]), METRICS[metric.partition(".")[0]].percent)
            assert value == (None if exact_us < 0 else pytest.approx(exact_us / 1_000, rel=0.01))


def test_any_range_adds_up_to_its_report(run):
    rng = Random(run.now_s)
    start = rng.uniform(0, run.now_s - 3)
    for query in ({}, {"start": start, "points": 9}, {"start": start, "end": start + 2}):
        series = run.series(*ALL, **query)
        report = run.report(series.from_us / SECOND, series.to_us / SECOND if "end" in query else None)
        figures = report.figures.flat()
        for metric, figure in FIGURES.items():
            assert sum(counts_of(series, metric)) == series.metrics[metric].total == figures[figure], metric
        for metric, figure in (("latency-p99", "operation_p99_us"), (f"request-p99.{WEB}", "request_p99_us")):
            assert series.metrics[metric].total == (figures[figure] and figures[figure] / 1_000)


def test_outages_are_those_of_the_report_at_any_step(run, read):
    for points in (2, 1_000):
        outages = [span for span in read(points=points).spans if span.kind == "outage"]
        assert (
            sum(span.to_us - span.from_us for span in outages)
            == run.report().figures.availability.downtime_us
        )


def test_gauges_are_those_of_the_state_after_each_second(run, read):
    series = read("flying", "flying.s1", "waiting", "log.s3", "tasks", "tasks.c1", "cpu", points=1_000)
    state, entries = {}, list(reversed(run.entries))
    for row in series.rows()[:-1]:
        while entries and entries[-1].at_us < row["to_s"] * SECOND:
            fold(state, entries.pop().event.changes())
        memories, messages = state.get("memory", {}), list(state.get("message", {}).values())
        running = {
            node: len(memory.get("running", ())) * (state["node"][node]["state"] == "up")
            for node, memory in memories.items()
        }
        assert row | {"from_s": 0, "to_s": 0} == {
            "from_s": 0,
            "to_s": 0,
            "flying": len(messages),
            "flying.s1": sum(message["dst"] == "s1" for message in messages),
            "waiting": sum(memory.get("busy", 0) for memory in memories.values()),
            "log.s3": memories.get("s3", {}).get("last"),
            "tasks": sum(running.values()),
            "tasks.c1": running.get("c1", 0) if "c1" in state["node"] else None,
            "cpu": sum(usage[1] for memory in memories.values() for usage in memory.get("usage", ())) / 1_000,
        }, row["from_s"]


def test_series_does_not_depend_on_batches_or_on_storing_the_state(run, read):
    reporter, minutes, lines = Reporter(run._world.scenario.clients.session.timeout_us), [], {}
    reporter.record_series()
    for start in range(0, len(run.entries), 2_999):
        reporter.read(run.entries[start : start + 2_999])
        minutes, lines = minutes + reporter.minutes, lines | reporter.lines
        reporter = Reporter.from_json(reporter.to_json())
    reporter.minutes, reporter.lines = minutes, lines
    found, whole = series_of(reporter, round(run.now_s * SECOND), SeriesQuery(ALL)), read(*ALL)
    assert (found.metrics, found.spans, found.charts) == (whole.metrics, whole.spans, whole.charts)
