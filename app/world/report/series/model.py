"""The types of a series, independent of language."""

from __future__ import annotations

from typing import Any, Literal

from msgspec import Struct

from app.world.report.series.metrics import Unit


class Curve(Struct, frozen=True):
    """A metric's value at each point, or None where nothing was measured.

    total: over the whole range. For a rate, it is the count.
    """

    unit: Unit
    values: list[float | None]
    total: float | None


class Chart(Struct, frozen=True):
    """Metrics that belong on one axis. scope: a Service, or ""."""

    name: str
    scope: str
    metrics: list[str]


class Mark(Struct, frozen=True):
    """An action or a fault, which `message` describes, or a new leader, which is the argument `node`."""

    kind: Literal["action", "leader"]
    seq: int
    at_us: int
    message: str
    arguments: dict[str, Any]
    is_fault: bool


class Span(Struct, frozen=True):
    """An outage, or a period with a lasting fault."""

    kind: Literal["outage", "fault"]
    from_us: int
    to_us: int


class Series(Struct, frozen=True):
    """Metrics over time. Point `i` begins at `from_us + i * step_us`, and the last one ends at `to_us`.

    end_us: the end of the run. charts: those that fit the run.
    complete: false if a long log has been read only in part. Repeat the request to continue.
    """

    from_us: int
    to_us: int
    step_us: int
    end_us: int
    metrics: dict[str, Curve]
    charts: list[Chart]
    marks: list[Mark]
    omitted_marks: int
    spans: list[Span]
    complete: bool = True

    def rows(self) -> list[dict[str, float | None]]:
        """Return one row for each point, with `from_s`, `to_s` and each metric."""
        columns = zip(*(curve.values for curve in self.metrics.values()), strict=True)
        starts = range(self.from_us, self.to_us + self.step_us, self.step_us)
        return [
            {"from_s": from_us / 1e6, "to_s": min(from_us + self.step_us, self.to_us) / 1e6}
            | dict(zip(self.metrics, values, strict=True))
            for from_us, values in zip(starts, columns, strict=False)
        ]
