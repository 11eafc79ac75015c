"""Storage for comparisons of scheduler profiles and their results."""

from __future__ import annotations

from typing import Any

import msgspec
from sqlalchemy import delete, insert, select, update

from app.history.database import BACKGROUND_RETRY_S, REQUEST_RETRY_S, Database, with_retry
from app.history.models import Comparison
from app.history.searches import new_id
from app.history.timestamps import utc_now

COMPARISONS_KEPT = 50
Plain = dict[str, Any]


class StoredComparison(msgspec.Struct, frozen=True):
    """A row of the `comparison` table; see `models.Comparison`."""

    comparison: str
    scenario: str
    scenario_text: str
    seed: int
    until_us: int
    workload: str
    commands: list[Plain]
    profiles: list[Plain]
    core_version: str
    created_at: str
    state: str
    error: str
    sides: list[Plain]


COLUMNS = [getattr(Comparison, field) for field in StoredComparison.__struct_fields__]
JSON_COLUMNS = ("commands", "profiles", "sides")
"""Columns that hold JSON."""


class Comparisons:
    """The table `comparison`. Only the newest `COMPARISONS_KEPT` rows are kept."""

    def __init__(self, database: Database) -> None:
        self._engine = database.relaxed

    @with_retry(REQUEST_RETRY_S)
    def create(self, **columns: Any) -> StoredComparison:
        """Create a comparison from all its columns except the ID, the creation time and the results."""
        row = {"comparison": new_id(), "created_at": utc_now(), **_encode_columns(columns)}
        with self._engine.begin() as connection:
            connection.execute(insert(Comparison), row)
            kept = select(Comparison.comparison).order_by(Comparison.created_at.desc())
            names = list(connection.execute(kept.limit(COMPARISONS_KEPT)).scalars())
            connection.execute(delete(Comparison).where(Comparison.comparison.not_in(names)))
        stored = self.get(row["comparison"])
        assert stored is not None
        return stored

    def get(self, comparison: str) -> StoredComparison | None:
        """Return a comparison, or None."""
        query = select(*COLUMNS).where(Comparison.comparison == comparison)
        with self._engine.connect() as connection:
            row = connection.execute(query).one_or_none()
        return None if row is None else _from_row(row)

    def newest(self, limit: int = 20) -> list[StoredComparison]:
        """Return recent comparisons, newest first."""
        query = select(*COLUMNS).order_by(Comparison.created_at.desc()).limit(limit)
        with self._engine.connect() as connection:
            return [_from_row(row) for row in connection.execute(query)]

    @with_retry(BACKGROUND_RETRY_S)
    def save(self, comparison: str, state: str, sides: list[Plain], error: str = "") -> None:
        """Save a comparison's progress."""
        values = _encode_columns({"state": state, "sides": sides, "error": error})
        with self._engine.begin() as connection:
            query = update(Comparison).where(Comparison.comparison == comparison)
            connection.execute(query.values(**values))

    @with_retry(REQUEST_RETRY_S)
    def mark_stopped(self) -> None:
        """Mark all running comparisons as stopped. Called at server startup."""
        with self._engine.begin() as connection:
            running = update(Comparison).where(Comparison.state == "running")
            connection.execute(running.values(state="stopped"))


def _encode_columns(values: Plain) -> Plain:
    encode = msgspec.json.encode
    return {name: encode(value).decode() if name in JSON_COLUMNS else value for name, value in values.items()}


def _from_row(row: Any) -> StoredComparison:
    fields = dict(zip(StoredComparison.__struct_fields__, row, strict=True))
    decode = msgspec.json.decode
    return StoredComparison(
        **{name: decode(value) if name in JSON_COLUMNS else value for name, value in fields.items()}
    )
