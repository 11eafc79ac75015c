"""A verdict needs the support of the seeds."""

from __future__ import annotations

from random import Random

import pytest

from app.experiments.repeat.verdict import MEASURES, compare_figures, overall

S = 1_000_000
BASE = dict.fromkeys(MEASURES, 0) | {"answered_operations": 2, "successful_requests": 100}


def figures(given):
    return BASE | {"unserved_requests": given.get("failed_requests", 0)} | given


def decide(*groups):
    """Compare groups of (seeds, first side, second side). Return the verdict and the trends."""
    pairs = [(figures(one), figures(other)) for count, one, other in groups for _ in range(count)]
    findings = compare_figures(pairs)
    return overall(findings, pairs, False), {one.name: one.trend for one in findings}


def down(seconds, still=0, **more):
    return {"downtime_us": int(seconds * S), "is_down": still, **more}


@pytest.mark.parametrize(
    ("groups", "verdict", "trend"),
    [
        ([(20, down(9), down(4))], "better", "better"),
        ([(20, down(4), down(9))], "worse", "worse"),
        ([(14, down(9), down(4)), (6, down(4), down(9))], "unclear", "unclear"),
        ([(17, down(4.2), down(4.3)), (3, down(4.2), down(7.5))], "unclear", "unclear"),
        ([(18, down(5), down(4)), (2, down(5), down(50))], "unclear", "unclear"),
        ([(6, down(9), down(4))], "unclear", "unclear"),
        ([(20, down(4), down(4))], "not-exercised", "same"),
        ([(20, down(40, 1), down(9))], "better", "better"),
        ([(20, down(40, 1), down(30, 1))], "unclear", "open"),
        ([(20, down(9), down(4, 1))], "unclear", "unclear"),
        ([(20, down(9), down(4, stale_reads=1))], "mixed", "better"),
        ([(19, down(9), down(4)), (1, down(9), down(4, violated_checks=1))], "mixed", "better"),
        ([(20, down(4, messages=900), down(4, messages=500))], "unclear", "same"),
    ],
)
def test_verdict_on_downtime(groups, verdict, trend):
    found, trends = decide(*groups)
    assert (found, trends["downtime_us"]) == (verdict, trend)


def test_side_that_fails_more_is_not_faster():
    verdict, trends = decide((20, {"request_mean_us": S}, {"request_mean_us": S // 2, "failed_requests": 30}))
    assert (verdict, trends["request_mean_us"]) == ("worse", "incomparable")


def test_request_that_still_waits_is_no_gain():
    sides = ({"failed_requests": count, "unserved_requests": 223} for count in (83, 76))
    assert decide((20, *sides))[0] == "unclear"


def test_sending_no_requests_is_not_better():
    verdict, trends = decide((20, {"failed_requests": 30}, {"successful_requests": 0}))
    assert (verdict, trends["failed_requests"]) == ("unclear", "not-exercised")


@pytest.mark.slow
def test_noise_in_every_figure_gets_a_verdict_in_at_most_one_of_twenty():
    rng = Random(1)

    def noise():
        return {name: rng.randrange(S, 9 * S) for name in MEASURES} | {"unfinished_jobs": 0}

    verdicts = [decide(*[(1, noise(), noise()) for _ in range(20)])[0] for _ in range(400)]
    assert verdicts.count("unclear") >= 380
