"""What is known about a short period of a run, and how periods combine."""

from __future__ import annotations

import zlib
from collections import Counter
from collections.abc import Iterable, Sequence

from msgspec import Struct, msgpack

from app.vocabulary.ids import SECOND
from app.world.report.latencies import Latencies

MINUTE = 60 * SECOND
Period = tuple[int, int]
_LOWEST = ("may-fail", "reachable", "jain")
"""The gauges whose worst value is the lowest. For the others, it is the highest."""


class Point(Struct, array_like=True):
    """The time `from_us <= time < to_us`. It lies within one minute, or consists of whole minutes without an entry.

    Points are stored, and outlive their entries, so every later version must be able to decode them.

    gauges: the values at its end, or the worst of the points that it combines.
    led_us: the time with a leader, or None if the protocol has no leaders.
    faults: the periods with a lasting fault.
    """

    from_us: int
    to_us: int
    counts: dict[str, int] = {}
    latencies: dict[str, Latencies] = {}
    gauges: dict[str, int] = {}
    led_us: int | None = None
    faults: list[Period] = []


class Minute(Struct, frozen=True):
    """The points of a minute that the entry `seq` has ended."""

    seq: int
    points: list[Point]

    @property
    def total(self) -> Point:
        """One point for all of them."""
        points, counts = self.points, Counter[str]()
        for point in points:
            counts.update(point.counts)
        led = [point.led_us for point in points if point.led_us is not None]
        timed = dict.fromkeys(name for point in points for name in point.latencies)
        gauges = dict.fromkeys(name for point in points for name in point.gauges)
        return Point(
            points[0].from_us,
            points[-1].to_us,
            dict(counts),
            {name: latencies_of(points, [name]) for name in timed},
            {name: worst for name in gauges if (worst := worst_of(points, name)) is not None},
            sum(led) if led else None,
            joined(period for point in points for period in point.faults),
        )


_DECODER = msgpack.Decoder(list[Point])


def encode_points(points: list[Point]) -> bytes:
    return zlib.compress(msgpack.encode(points))


def decode_points(data: bytes) -> list[Point]:
    return _DECODER.decode(zlib.decompress(data))


def latencies_of(points: Sequence[Point], names: Sequence[str]) -> Latencies:
    return Latencies.merge(
        point.latencies[name] for name in names for point in points if name in point.latencies
    )


def worst_of(points: Sequence[Point], gauge: str) -> int | None:
    """Return a gauge's worst value, so that a short problem stays visible in a long period."""
    values = [point.gauges[gauge] for point in points if gauge in point.gauges]
    return (min if gauge.partition(".")[0] in _LOWEST else max)(values, default=None)


def joined(periods: Iterable[Period], gap_us: int = 0) -> list[Period]:
    """Join the consecutive periods that are at most `gap_us` apart."""
    result: list[Period] = []
    for from_us, to_us in periods:
        if result and from_us - result[-1][1] <= gap_us:
            result[-1] = result[-1][0], max(to_us, result[-1][1])
        else:
            result.append((from_us, to_us))
    return result
