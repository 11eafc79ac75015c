"""The scalability curve, which is measured once for each simulation version."""

from __future__ import annotations

from typing import Any

from app.experiments.measure.scalability import SEED, SIZES
from app.experiments.workers.tasks import Task
from app.history.measurements import Measurements
from app.history.timestamps import utc_now
from app.server.common.scenario_text import scenario_text
from app.server.jobs.job import SCALABILITY
from app.server.jobs.processes import Processes
from app.server.jobs.service import Jobs

NAME = "scalability"


class Scalability:
    """The curve, as far as it has been measured."""

    def __init__(self, store: Measurements, core_version: str, jobs: Jobs, processes: Processes) -> None:
        self._store, self._core_version, self._jobs, self._processes = store, core_version, jobs, processes
        self._curve: dict[str, Any] = {"points": [], "measured_at": ""}

    def curve(self) -> dict[str, Any]:
        """Return `{points, complete, measuring, measured_at}`."""
        measuring = bool(self._jobs.active(SCALABILITY))
        complete = len(self._curve["points"]) == len(SIZES)
        return self._curve | {"complete": complete, "measuring": measuring and not complete}

    def start(self) -> None:
        """Load the stored points, and measure the others in the background. Later calls do nothing."""
        stored = self._store.get(NAME, self._core_version)
        with self._jobs.lock:
            if self._jobs.get(SCALABILITY, NAME) is None:
                self._curve = stored or self._curve
                self._jobs.start(SCALABILITY, NAME, self, self._measure())

    def _measure(self) -> Task[None]:
        job = {"scenario": scenario_text("datacenter"), "seed": SEED}
        for storage, compute in SIZES[len(self._curve["points"]) :]:
            point = yield from self._processes.private("scalability", **job, storage=storage, compute=compute)
            self._curve = {"points": [*self._curve["points"], point], "measured_at": utc_now()}
            self._store.put(NAME, self._core_version, self._curve)
