"""The results of slow measurements, keyed by name and simulation version."""

from __future__ import annotations

from typing import Any, NamedTuple

import msgspec
from sqlalchemy import delete, insert, select

from app.history.database import BACKGROUND_RETRY_S, Database, with_retry
from app.history.models import Measurement
from app.history.timestamps import utc_now


class StoredMeasurement(NamedTuple):
    name: str
    core_version: str
    measured_at: str
    data: str


class Measurements:
    """The table `measurement`. Only the latest result of each name is kept."""

    def __init__(self, database: Database) -> None:
        self._engine = database.relaxed

    def get(self, name: str, core_version: str) -> dict[str, Any] | None:
        """Return a stored result, or None."""
        query = select(Measurement.data).where(
            Measurement.name == name, Measurement.core_version == core_version
        )
        with self._engine.connect() as connection:
            text = connection.execute(query).scalar_one_or_none()
        return None if text is None else msgspec.json.decode(text, type=dict[str, Any])

    @with_retry(BACKGROUND_RETRY_S)
    def put(self, name: str, core_version: str, data: dict[str, Any]) -> None:
        """Store a result, replacing any earlier one with that name."""
        row = {"name": name, "core_version": core_version, "measured_at": utc_now()}
        with self._engine.begin() as connection:
            connection.execute(delete(Measurement).where(Measurement.name == name))
            connection.execute(insert(Measurement), {**row, "data": msgspec.json.encode(data).decode()})

    def newest(self, prefix: str, limit: int) -> list[StoredMeasurement]:
        """Return the latest results whose names start with `prefix`, of any simulation version."""
        query = (
            select(Measurement.name, Measurement.core_version, Measurement.measured_at, Measurement.data)
            .where(Measurement.name.startswith(prefix, autoescape=True))
            .order_by(Measurement.measured_at.desc(), Measurement.name)
            .limit(limit)
        )
        with self._engine.connect() as connection:
            return [StoredMeasurement(*row) for row in connection.execute(query)]

    @with_retry(BACKGROUND_RETRY_S)
    def trim(self, prefix: str, keep: int) -> None:
        """Delete all but the latest `keep` results whose names start with `prefix`."""
        matches = Measurement.name.startswith(prefix, autoescape=True)
        latest = select(Measurement.name).where(matches).order_by(Measurement.measured_at.desc()).limit(keep)
        with self._engine.begin() as connection:
            connection.execute(delete(Measurement).where(matches, Measurement.name.not_in(latest)))
