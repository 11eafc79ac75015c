"""Choose the range and the step of a series."""

from __future__ import annotations

from msgspec import Struct

from app.i18n import translate_code
from app.vocabulary.errors import SynodError
from app.vocabulary.ids import SECOND

POINTS, POINTS_MAX = 120, 1_000
_MILLISECONDS = (1, 2, 5, 10, 20, 50, 100, 200, 500)
_SECONDS = (1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1_200, 1_800, 3_600, 7_200, 21_600, 43_200)
STEPS_US = (
    *(step * 1_000 for step in _MILLISECONDS),
    *(step * SECOND for step in _SECONDS),
    *((86_400 << doublings) * SECOND for doublings in range(28)),
)
"""Each divides a second, is made of seconds and divides a minute, or is made of minutes."""
SHORT_RANGE_US, SHORT_RANGE_POINTS = 5 * SECOND, 50
"""Only a range under this length has steps under a second, and then at most this many."""


class SeriesError(SynodError):
    """A query that cannot be answered. code and fields select and fill in a `refused-*` message."""

    status = 422

    def __init__(self, code: str, **fields: str | int) -> None:
        super().__init__(translate_code("refused", code, fields))
        self.code = code


class Axis(Struct, frozen=True):
    """The points from `from_us` on, of which the last ends at `to_us`. is_open: it includes that moment."""

    from_us: int
    to_us: int
    step_us: int
    is_open: bool

    @property
    def count(self) -> int:
        return max(1, -(-(self.to_us - self.from_us) // self.step_us))


class SeriesQuery(Struct, frozen=True):
    """metrics: by default, those of the charts that fit the run. step_us: by default, the least that `points` allows."""

    metrics: tuple[str, ...] = ()
    from_us: int = 0
    to_us: int | None = None
    points: int = POINTS
    step_us: int | None = None

    def axis(self, now_us: int, least_step_us: int = 0) -> Axis:
        """Widen the range to whole steps, and cut it at the end of the run. Raises SeriesError."""
        if self.to_us is not None and self.from_us > self.to_us:
            raise SeriesError("range-empty", from_us=self.from_us, to_us=self.to_us)
        if not 2 <= self.points <= POINTS_MAX:
            raise SeriesError("series-size", points=POINTS_MAX)
        if self.step_us is None:
            is_short = self.to_us is not None and self.to_us - self.from_us < SHORT_RANGE_US
            points = min(self.points, SHORT_RANGE_POINTS) if is_short else self.points
            least_step_us = max(least_step_us, 0 if is_short else SECOND)
            axes = (self._axis(now_us, step_us) for step_us in STEPS_US if step_us >= least_step_us)
            return next(axis for axis in axes if axis.count <= points)
        if self.step_us not in STEPS_US:
            raise SeriesError(
                "series-step", nearest=min(STEPS_US, key=lambda one: abs(one - (self.step_us or 0)))
            )
        if (axis := self._axis(now_us, max(self.step_us, least_step_us))).count > POINTS_MAX:
            raise SeriesError("series-size", points=POINTS_MAX)
        return axis

    def _axis(self, now_us: int, step_us: int) -> Axis:
        """A range that begins after the end of the run is its last point."""
        from_us = min(self.from_us, max(0, now_us - 1)) // step_us * step_us
        to_us = (
            now_us + 1 if self.to_us is None else max(from_us + step_us, self.to_us + -self.to_us % step_us)
        )
        return Axis(from_us, min(to_us, now_us), step_us, to_us > now_us)
