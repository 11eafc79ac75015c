"""Decide which live runs to unload: those that nobody uses, and those that make room for another."""

from __future__ import annotations

from collections.abc import Collection

from app.runs.info import code_of
from app.runs.live import LiveRun

MACHINES_MAX = 6_000
"""Unwatched runs make room for a new one once all live runs have this many machines, which bounds their memory."""


def is_recording(origin: str) -> bool:
    """Return whether a run with this origin is a lesson's recording, which does not count towards the limit."""
    return code_of(origin) == "lesson"


class Capacity:
    """runs_max: the maximum number of live runs. unload_after_s: how long an unused, paused run stays live."""

    def __init__(self, runs_max: int, unload_after_s: float) -> None:
        self.runs_max, self._unload_after_s = runs_max, unload_after_s

    def is_full(self, runs: Collection[LiveRun], default: str) -> bool:
        """Return whether a run must be unloaded before another starts."""
        exempt = [run for run in runs if is_recording(run.stored.origin) or (run.run == default and run.idle)]
        return len(runs) - len(exempt) >= self.runs_max

    def unloadable(self, runs: Collection[LiveRun], default: str) -> list[LiveRun]:
        """Return the runs that may make room, the least missed first. Only playing, watched runs never do."""
        found = [
            run
            for run in runs
            if run.run != default and not is_recording(run.stored.origin) and (run.idle or not run.watched)
        ]
        return sorted(found, key=lambda run: (run.replaying, run.watched, not run.idle, run.used_s))

    def over_memory(self, runs: Collection[LiveRun], default: str) -> list[LiveRun]:
        """Return the unwatched runs to unload so that fewer than `MACHINES_MAX` machines remain, if possible."""
        machines, chosen = sum(run.machines for run in runs), []
        for run in self.unloadable(runs, default):
            if machines >= MACHINES_MAX and not run.watched and not run.replaying:
                machines -= run.machines
                chosen.append(run)
        return chosen

    def unused(self, runs: Collection[LiveRun], default: str, now_s: float) -> list[LiveRun]:
        """Return the paused runs that nobody has watched or used for `unload_after_s`."""
        return [
            run
            for run in runs
            if now_s - run.used_s > self._unload_after_s
            and run.run != default
            and run.idle
            and not run.watched
        ]
