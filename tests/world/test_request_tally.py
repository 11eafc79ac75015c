"""The figures that a Service reports for known outcomes, and the lesson conditions that read them."""

from types import SimpleNamespace

import pytest

from app.teaching.script.conditions.requests import requests_within_ms
from app.vocabulary.ids import MS, SECOND
from app.world.services.protocol import RequestEnded
from app.world.services.tally import Tally


def add(tally, outcome="ok", latency_ms=1, at_s=0):
    tally.sent += 1
    tally.add(RequestEnded(tally.sent, "web", "web-0", outcome, latency_ms * MS, 0), "c1", at_s * SECOND)


def figures(tally):
    return tally.report("web")[1]


def tally_of(seconds):
    """Count a list of requests for each second. Each is a latency in ms, or None for a timeout."""
    tally = Tally()
    for second, latencies in enumerate(seconds, 1):
        for latency_ms in latencies:
            add(tally, "ok" if latency_ms else "timeout", latency_ms or 10_000)
        tally.end_second(second * SECOND)
    return tally


@pytest.mark.parametrize(
    ("latencies", "mean_ms", "p99_ms"),
    [
        ([None], None, None),
        ([10, 30, None], 20, 30),
        ([10] * 99 + [1_010], 20, 10),
        ([10] * 98 + [1_010] * 2, 30, 1_010),
    ],
)
def test_latencies_are_those_of_successful_requests(latencies, mean_ms, p99_ms):
    found = figures(tally_of([latencies]))
    assert (found["mean_ms"], found["p99_ms"]) == (mean_ms, p99_ms and pytest.approx(p99_ms, rel=0.01))


def test_series_counts_each_second_separately():
    assert figures(tally_of([[10, 11, 11, None], [], [40]]))["series"] == [
        [SECOND, 3, 1, 11],
        [2 * SECOND, 0, 0, None],
        [3 * SECOND, 1, 0, 40],
    ]


def test_failures_within_three_seconds_form_a_period_named_after_the_first():
    tally = Tally()
    for at_s, outcome in [(1, "reset"), (4, "timeout"), (7, "timeout"), (9, "ok"), (11, "queue-full")]:
        add(tally, outcome, at_s=at_s)
    periods = [
        (one["reason"], one["from_us"], one["to_us"], one["failed"]) for one in figures(tally)["periods"]
    ]
    assert periods == [("reset", SECOND, 7 * SECOND, 3), ("queue-full", 11 * SECOND, 11 * SECOND, 1)]


@pytest.mark.parametrize(
    ("seconds", "unanswered", "idle"),
    [([], 0, True), ([[5]], 0, False), ([[5, None], []], 0, True), ([[5], []], 1, False)],
)
def test_service_is_idle_one_second_after_its_last_request_ended(seconds, unanswered, idle):
    tally = tally_of(seconds)
    tally.sent += unanswered
    assert tally.is_idle == idle


@pytest.mark.parametrize(
    ("seconds", "holds"),
    [
        ([[]], False),
        ([[50, 50, 50], [250]], True),
        ([[101]], False),
        ([[None], *[[50]] * 4], False),
        ([[None], *[[50]] * 5], True),
    ],
)
def test_latency_goal_covers_all_requests_of_the_last_five_seconds(seconds, holds):
    scene = SimpleNamespace(state={"traffic": {"web": {"rate": 1, **figures(tally_of(seconds))}}})
    assert requests_within_ms(scene, 100, None)[0] == holds
