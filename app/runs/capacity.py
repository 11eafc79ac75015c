"""Decide which live runs to unload: those that nobody uses, and those that make room for another."""

from __future__ import annotations

from collections.abc import Collection

from app.runs.info import code_of, script_of
from app.runs.live import LiveRun

MACHINES_MAX = 6_000
"""Unwatched runs make room for a new one once all live runs have this many machines, which bounds their memory."""
STUDENT_LIVE_MAX = 3
"""How many runs of one student are in memory at a time."""


def is_recording(origin: str) -> bool:
    """Return whether a run with this origin is a lesson's or demo's recording, which does not count towards the limit."""
    return code_of(origin) == "lesson" or script_of(origin) != ""


def _peers(runs: Collection[LiveRun], owner: str) -> list[LiveRun]:
    """Return the runs that share their limits with those of `owner`: either all sandboxes, or all other runs."""
    return [
        run for run in runs if bool(run.stored.owner) == bool(owner) and not is_recording(run.stored.origin)
    ]


class Capacity:
    """The limits apply separately to students' sandboxes and to other runs, so neither displaces the other.

    runs_max: the maximum number of live runs.
    unload_after_s: how long an unused, paused run stays live.
    owner, in the methods: the student whose run needs room, or "".
    """

    def __init__(self, runs_max: int, unload_after_s: float) -> None:
        self.runs_max, self._unload_after_s = runs_max, unload_after_s

    def is_full(self, runs: Collection[LiveRun], default: str, owner: str) -> bool:
        """Return whether a run must be unloaded before one of `owner` starts."""
        counted = [run for run in _peers(runs, owner) if not (run.run == default and run.idle)]
        return len(counted) >= self.runs_max or self.is_at_student_limit(runs, owner)

    def is_at_student_limit(self, runs: Collection[LiveRun], owner: str) -> bool:
        """Return whether a student has as many runs in memory as one may."""
        return bool(owner) and sum(run.stored.owner == owner for run in runs) >= STUDENT_LIVE_MAX

    def unloadable(self, runs: Collection[LiveRun], default: str, owner: str) -> list[LiveRun]:
        """Return the runs that may make room for one of `owner`, the least missed first.

        Playing, watched runs never do. A student's own runs make room. Only a student who has none in memory takes the
        place of a classmate's run, and never that of the one that the classmate is playing.
        """
        peers = _peers(runs, owner)
        if not (found := [run for run in peers if run.stored.owner == owner]):
            latest = {run.stored.owner: run for run in sorted(peers, key=lambda run: run.used_s)}
            found = [
                run for run in peers if run.idle or not (run.replaying or run is latest[run.stored.owner])
            ]
        found = [run for run in found if run.run != default and (run.idle or not run.watched)]
        return sorted(found, key=lambda run: (run.replaying, run.watched, not run.idle, run.used_s))

    def over_memory(self, runs: Collection[LiveRun], default: str, owner: str) -> list[LiveRun]:
        """Return the unwatched runs to unload so that fewer than `MACHINES_MAX` machines remain, if possible."""
        machines, chosen = sum(run.machines for run in _peers(runs, owner)), []
        for run in self.unloadable(runs, default, owner):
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
