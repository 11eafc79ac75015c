"""Compute a metric's value at each point of an axis."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from app.vocabulary.ids import SECOND
from app.world.report.latencies import Latencies
from app.world.report.series.axis import Axis
from app.world.report.series.metrics import METRICS, scoped
from app.world.report.series.model import Curve
from app.world.report.series.points import Point, latencies_of, worst_of


class Curves:
    """The recorded points of each step of an axis. Only a point without entries can be in several."""

    def __init__(self, points: Iterable[Point], axis: Axis) -> None:
        self._axis = axis
        self._steps: list[list[Point]] = [[] for _ in range(axis.count)]
        self._known_us = [0] * axis.count
        self._latencies: dict[tuple[str, ...], list[Latencies]] = {}
        self.points: list[Point] = []
        for point in points:
            is_last_moment = axis.is_open and point.from_us == axis.to_us
            if is_last_moment or (point.from_us < axis.to_us and point.to_us > axis.from_us):
                self._add(point)

    def _add(self, point: Point) -> None:
        axis = self._axis
        first = min(axis.count - 1, max(0, point.from_us - axis.from_us) // axis.step_us)
        last = min(axis.count - 1, (point.to_us - 1 - axis.from_us) // axis.step_us)
        self.points.append(point)
        for index in range(first, max(first, last) + 1):
            self._steps[index].append(point)
            self._known_us[index] += self._overlap_us(point, index)

    def _overlap_us(self, point: Point, index: int) -> int:
        from_us = self._axis.from_us + index * self._axis.step_us
        to_us = min(from_us + self._axis.step_us, self._axis.to_us)
        return max(0, min(to_us, point.to_us) - max(from_us, point.from_us))

    def curve(self, metric_name: str) -> Curve:
        """Return a metric, which may be that of a machine or a Service."""
        name, _, scope = metric_name.partition(".")
        metric = METRICS[name]
        sources = tuple(scoped(source, scope) for source in metric.sources or (name,))
        values: Sequence[float | None]
        match metric.unit:
            case "rate":
                values = self._rates(sources)
            case "percent":
                values = self._leader_shares()
            case "ms":
                values = [_thousandths(one.percentile_us(metric.percent)) for one in self._timed(sources)]
            case unit:
                worst = [worst_of(points, sources[0]) for points in (*self._steps, self.points)]
                values = worst if unit == "count" else list(map(_thousandths, worst))
        return Curve(metric.unit, list(values[:-1]), values[-1])

    def _rates(self, sources: Sequence[str]) -> list[float | None]:
        """Return the rate of each step, and then the total count. A step that has just begun has no inflated rate."""
        counts = [
            sum([point.counts.get(name, 0) for name in sources for point in one]) for one in self._steps
        ]
        least_us = min(self._axis.step_us, SECOND)
        rates = [
            _short(count * SECOND / max(known_us, least_us)) if points else None
            for count, known_us, points in zip(counts, self._known_us, self._steps, strict=True)
        ]
        return [*rates, sum(counts) if self.points else None]

    def _leader_shares(self) -> list[float | None]:
        """Return the percentage of each step with a leader, and then that of the range."""
        times = []
        for index, points in enumerate(self._steps):
            led_us = known_us = 0
            for point in points:
                if point.led_us is not None and (overlap_us := self._overlap_us(point, index)):
                    led_us += point.led_us * overlap_us // (point.to_us - point.from_us)
                    known_us += overlap_us
            times.append((led_us, known_us))
        times.append((sum(led_us for led_us, _ in times), sum(known_us for _, known_us in times)))
        return [_short(100 * led_us / known_us) if known_us else None for led_us, known_us in times]

    def _timed(self, sources: tuple[str, ...]) -> list[Latencies]:
        """Return the latencies of each step, and then all of them."""
        if sources not in self._latencies:
            steps = [latencies_of(points, sources) for points in self._steps]
            self._latencies[sources] = [*steps, Latencies.merge(steps)]
        return self._latencies[sources]


def _thousandths(value: int | None) -> float | None:
    return None if value is None else value / 1_000


def _short(value: float) -> float:
    return float(f"{value:.7g}")
