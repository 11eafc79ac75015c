"""The wall-clock times at which a run passed virtual instants, so that its timestamps always read the same."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import insert, select

from app.history.database import Database
from app.history.models import ClockAnchor

Anchor = tuple[int, int, float]
"""(virtual microseconds, microseconds since 1970, playback speed from there on)."""


class ClockAnchors:
    """The table `clock_anchor`. Its methods raise OSError while the database is unavailable."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def of(self, run: str) -> list[Anchor]:
        """Return the anchors of a run, in order."""
        table = ClockAnchor
        query = select(table.at_us, table.wall_us, table.speed).where(table.run == run).order_by(table.at_us)
        with self._database.reading() as connection:
            return [(at_us, wall_us, speed) for at_us, wall_us, speed in connection.execute(query)]

    def add(self, run: str, anchors: Sequence[Anchor]) -> None:
        """Store the anchors that are later than those the run has."""
        last = (
            select(ClockAnchor.at_us)
            .where(ClockAnchor.run == run)
            .order_by(ClockAnchor.at_us.desc())
            .limit(1)
        )
        with self._database.writing() as connection:
            last_us = connection.execute(last).scalar_one_or_none()
            rows = [
                {"run": run, "at_us": at_us, "wall_us": wall_us, "speed": speed}
                for at_us, wall_us, speed in anchors
                if last_us is None or at_us > last_us
            ]
            if rows:
                connection.execute(insert(ClockAnchor), rows)
