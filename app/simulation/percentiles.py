"""A distribution of latencies of which a few percentiles are known, as from monitoring."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from itertools import pairwise
from math import isqrt

ALL_PPM = 1_000_000
SUBDIVISIONS = 4

Point = tuple[int, int]
"""A rank in parts per million, and the latency at that rank in microseconds."""
Curve = tuple[Point, ...]
"""Points from rank 0 to `ALL_PPM`, which are joined by straight lines."""


def curve_through(ranks_ppm: Sequence[int], latencies_us: Sequence[int]) -> Curve:
    """Join ascending percentiles by power laws. The curve is flat outside them, and straight up to a maximum.

    A straight line from a p50 of 4 ms to a p99.9 of 1 s would make a quarter of all draws slower than 500 ms.
    """
    points = {0: latencies_us[0], ALL_PPM: latencies_us[-1]} | dict(zip(ranks_ppm, latencies_us, strict=True))
    for _ in range(SUBDIVISIONS):
        for (low, low_us), (high, high_us) in pairwise(sorted(points.items())):
            points.setdefault(ALL_PPM - isqrt((ALL_PPM - low) * (ALL_PPM - high)), isqrt(low_us * high_us))
    return tuple(sorted(points.items()))


def latency_us(curve: Curve, rank_ppm: int) -> int:
    """Return the latency at a rank below `ALL_PPM`."""
    above = bisect_right(curve, rank_ppm, key=lambda point: point[0])
    (low, low_us), (high, high_us) = curve[above - 1 : above + 1]
    return low_us + (high_us - low_us) * (rank_ppm - low) // (high - low)


def mean_us(curve: Curve) -> int:
    areas = ((high - low) * (low_us + high_us) for (low, low_us), (high, high_us) in pairwise(curve))
    return sum(areas) // (2 * ALL_PPM)
