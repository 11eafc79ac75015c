"""The distributions in integer arithmetic agree with their formulas."""

import math
from types import SimpleNamespace

import pytest

from app.simulation.exponential import exponential
from app.simulation.percentiles import ALL_PPM, curve_through, latency_us, mean_us

CURVE = curve_through([900_000, 999_000], [1_000, 100_000])


@pytest.mark.parametrize("bits", [0, 12_345, 2**31 - 1, 2**31, 3_000_000_001, 2**32 - 1])
def test_exponential_is_the_logarithm_of_a_uniform_draw(bits):
    drawn = exponential(SimpleNamespace(bits_32=lambda: bits), 100_000)
    assert drawn == pytest.approx(-100_000 * math.log((bits | 1) / 2**32), abs=3)
    assert drawn > 0


@pytest.mark.parametrize(
    ("rank_ppm", "expected_us"),
    [
        (0, 1_000),
        (900_000, 1_000),
        (950_000, 2_000),
        (990_000, 10_000),
        (999_000, 100_000),
        (999_999, 100_000),
    ],
)
def test_curve_is_a_power_law_between_its_percentiles_and_flat_outside(rank_ppm, expected_us):
    assert latency_us(CURVE, rank_ppm) == pytest.approx(expected_us, rel=0.03)


def test_mean_is_that_of_all_ranks():
    latencies = [latency_us(CURVE, rank) for rank in range(50, ALL_PPM, 100)]
    assert mean_us(CURVE) == pytest.approx(sum(latencies) / len(latencies), rel=0.01)
