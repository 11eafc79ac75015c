"""The server's worker processes: searches, futures and comparisons share them, and whoever waits at the page has one."""

from __future__ import annotations

import os
import threading

from app.search.crew import Crew, LocalCrew, Part
from app.vocabulary.problem import Problem


class TooManyWorkers(Problem):
    """A search asks for more processes than it may have."""

    code, status, field = "request-malformed", 422, "workers"


class Processes:
    """Each is started when it is first needed.

    workers:     how many those who ask for no number have together; 0 for all processors but one.
    workers_max: how many there may be.
    stopping:    the server ends, and what fails now is no fault of its work.
    """

    def __init__(self, workers: int) -> None:
        processors = os.cpu_count() or 2
        self.workers = workers or max(1, processors - 1)
        self.workers_max = workers or processors
        self.stopping = False
        self._crew: Crew | None = None
        self._common: Crew | None = None
        self._interactive: Crew | None = None
        self._lock = threading.Lock()

    def crew(self) -> Crew:
        """All of them."""
        with self._lock:
            if self._crew is None:
                self._crew = LocalCrew(self.workers_max)
            return self._crew

    def share(self, workers: int | None = None) -> Crew:
        """So many of them; None for those that all who ask for no number have together. Raises: TooManyWorkers."""
        if workers is not None:
            if workers > self.workers_max:
                raise TooManyWorkers(
                    f"workers: {workers} cannot be used: here allowed are 1 to {self.workers_max}."
                )
            return Part(self.crew(), workers)
        crew = self.crew()
        with self._lock:
            self._common = self._common or Part(crew, self.workers)
            return self._common

    def interactive(self) -> Crew:
        """One for people who wait at the page for an answer: behind a search it would take minutes."""
        with self._lock:
            if self._interactive is None:
                self._interactive = LocalCrew(1)
            return self._interactive

    def close(self) -> None:
        """End them."""
        for crew in (self._crew, self._interactive):
            if crew is not None:
                crew.close()
