"""The range, charts, marks and errors of a series. `tests/properties/test_series.py` checks its values."""

import pytest

import synod
from app.vocabulary.ids import SECOND
from app.world.report.reporter import Reporter
from app.world.report.series.axis import SeriesQuery
from app.world.report.series.curves import Curves
from app.world.report.series.marks import MARKS_MAX
from tests.support.web_service import deployment, manifest, service

HOUR = 3_600 * SECOND


@pytest.mark.parametrize(
    ("query", "now_us", "axis"),
    [
        ({}, 0, (0, 0, SECOND)),
        ({}, 32_400_000, (0, 32_400_000, SECOND)),
        ({}, 8 * HOUR, (0, 8 * HOUR, 300 * SECOND)),
        ({"points": 1_000}, 8 * HOUR, (0, 8 * HOUR, 30 * SECOND)),
        ({"from_us": 10_500_000, "to_us": 20_500_000}, HOUR, (10 * SECOND, 21 * SECOND, SECOND)),
        ({"from_us": 10 * SECOND, "to_us": 11 * SECOND}, HOUR, (10 * SECOND, 11 * SECOND, 20_000)),
        ({"from_us": 50 * SECOND}, 20 * SECOND, (19 * SECOND, 20 * SECOND, SECOND)),
        ({"step_us": 60 * SECOND, "from_us": 70 * SECOND}, HOUR, (60 * SECOND, HOUR, 60 * SECOND)),
    ],
)
def test_range_is_widened_to_whole_steps(query, now_us, axis):
    found = SeriesQuery(**query).axis(now_us)
    assert (found.from_us, found.to_us, found.step_us) == axis


@pytest.mark.parametrize(
    ("metric", "query", "error"),
    [
        ("write-p5", {}, "Unknown metric write-p5. Closest match: write-p50"),
        ("log", {}, "The scopes of log are: storage"),
        ("log.c1", {}, "no metric log.c1"),
        ("jain.s1", {}, "no metric jain.s1"),
        ("sent.", {}, "no metric sent."),
        ("sent", {"points": 1_001}, "from 2 to 1000 points"),
        ("sent", {"start": 2, "end": 1}, "after its end"),
    ],
)
def test_bad_query_is_rejected(metric, query, error):
    with pytest.raises(synod.Error, match=error):
        synod.Run("classroom").series(metric, **query)


@pytest.mark.parametrize(
    ("commands", "charts"),
    [
        ([], ["commits", "commit-latency"]),
        ([("get-key", {"client": "w1", "key": "x"})], ["reads", "read-latency"]),
        ([("set-background", {"on": True})], ["writes", "write-latency", "tasks"]),
        (
            [
                ("submit-manifest", {"manifest": manifest(service(), deployment())}),
                ("set-requests", {"service": "web", "rate": 5}),
            ],
            ["requests", "request-latency", "tasks"],
        ),
    ],
)
def test_charts_fit_the_run(commands, charts):
    run = synod.Run("classroom", seed=1)
    run.do("set-rate", per_1000_s=0)
    for name, fields in commands:
        run.advance(8)
        run.do(name, **fields)
    run.advance(8)
    series = run.series()
    assert [chart.name for chart in series.charts] == charts
    assert list(series.metrics) == [metric for chart in series.charts for metric in chart.metrics]


def test_failover_and_slow_disk_are_marked_and_shaded():
    run = synod.Run("classroom", seed=3)
    run.advance(12)
    run.do("kill-node", node=run.health.leader)
    run.advance(10)
    run.do("slow-disk", node=run.health.leader, times=50)
    run.advance(2.5)
    run.do("heal-everything")
    run.advance(5)
    series, elected_us = run.series("write-p50", "led"), run.entries_of("leadership-tallied")[-1].at_us
    assert [(mark.at_us, mark.message, mark.is_fault) for mark in series.marks[:4]] == [
        (12 * SECOND, "episode-action-node-killed", True),
        (elected_us, "", False),
        (22 * SECOND, "episode-action-slow-disk", True),
        (24_500_000, "episode-action-heal-everything", False),
    ]
    spans = [(span.kind, span.from_us, span.to_us) for span in series.spans]
    assert spans == [("outage", 12 * SECOND, elected_us), ("fault", 22 * SECOND, 24_500_000)]
    assert series.rows()[14] == {"from_s": 14, "to_s": 15, "write-p50": None, "led": 0}


def test_fault_keeps_its_mark_among_many_actions():
    run = synod.Run("classroom", seed=1)
    run.advance(8)
    for number in range(2 * MARKS_MAX):
        run.do("put-key", client="w1", key="x", value=str(number))
    run.do("kill-node", node="c1")
    series = run.series()
    assert [mark.message for mark in series.marks] == ["episode-action-node-killed"]
    assert series.omitted_marks >= 2 * MARKS_MAX


def test_time_without_entries_costs_nothing():
    run = synod.Run("classroom", seed=1)
    run.advance(10.5)
    run.do("together", commands=[{"type": "kill-node", "node": node} for node in run.picture["node"]])
    run.advance("700h")
    series = run.series("sent", "reachable", "led")
    assert series.rows()[50] | {"from_s": 0, "to_s": 0} == {
        "from_s": 0,
        "to_s": 0,
        "sent": 0,
        "reachable": 0,
        "led": 0,
    }
    assert series.metrics["sent"].total == run.report().figures.scalability.messages


def test_machine_or_service_that_is_not_there_has_no_measurements():
    run = synod.Run("classroom")
    run.advance(2)
    for curve in run.series("sent.s9", "requests-failed.default/typo").metrics.values():
        assert (curve.values, curve.total) == ([None, None], None)


def test_missing_entries_do_not_count_as_idle_time_in_a_minute():
    run, reporter = synod.Run("explore"), Reporter(10 * SECOND)
    reporter.record_series()
    run.advance(10)
    reporter.read(list(run.entries))
    run.advance(40)
    reporter.skip_to(run.entries[-1].seq, 50 * SECOND, run.picture, 10 * SECOND)
    reporter.read(list(run.advance(12)))
    axis = SeriesQuery(to_us=60 * SECOND, step_us=60 * SECOND).axis(62 * SECOND)
    by_minute = Curves([minute.total for minute in reporter.minutes], axis)
    by_second = Curves([point for minute in reporter.minutes for point in minute.points], axis)
    assert by_minute.curve("sent") == by_second.curve("sent")
    assert by_minute.curve("led").total > 90
