"""Store the results of `synod measure` and of the Measure page."""

from __future__ import annotations

import hashlib
from typing import NamedTuple

import msgspec

from app.experiments.measure import Plan, Result
from app.history.database import Database
from app.history.measurements import Measurements, StoredMeasurement
from app.history.signing import source_fingerprint
from app.scenarios.plugin_files import plugin_fingerprint

ID_PATTERN = "^[ms]-[0-9a-f]{16}$"
PREFIX, STUDENT_PREFIX = "m-", "s-"
STUDENT_RESULTS_MAX = 200
"""How many results of a class's students are kept. All other results are kept."""


class StoredResult(NamedTuple):
    measurement: str
    core_version: str
    measured_at: str
    result: Result


def measurement_id(plan: Plan, for_student: bool = False) -> str:
    """Return an ID that is the same for the same plan and code, which always give the same result."""
    code = (source_fingerprint() + plugin_fingerprint()).encode()
    digest = hashlib.blake2b(code + msgspec.json.encode(plan), digest_size=8).hexdigest()
    return (STUDENT_PREFIX if for_student else PREFIX) + digest


class MeasurementStore:
    """Results by ID, in the table `measurement`."""

    def __init__(self, database: Database, core_version: str) -> None:
        self._table, self.core_version = Measurements(database), core_version

    def save(self, result: Result, for_student: bool = False) -> str:
        """Store a result, and return its ID. It does not replace one with more trials."""
        measurement = measurement_id(result.plan, for_student)
        earlier = self.get(measurement)
        if earlier is None or result.done >= earlier.result.done:
            self._table.put(measurement, self.core_version, msgspec.to_builtins(result))
        if for_student:
            self._table.trim(STUDENT_PREFIX, STUDENT_RESULTS_MAX)
        return measurement

    def get(self, measurement: str) -> StoredResult | None:
        found = self._table.newest(measurement, 1)
        return _decode(found[0]) if found and found[0].name == measurement else None

    def newest(self, limit: int) -> list[StoredResult]:
        """Return the latest results, except those of students."""
        return [_decode(stored) for stored in self._table.newest(PREFIX, limit)]


def _decode(stored: StoredMeasurement) -> StoredResult:
    result = msgspec.json.decode(stored.data, type=Result)
    return StoredResult(stored.name, stored.core_version, stored.measured_at, result)
