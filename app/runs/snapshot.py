"""Snapshots of a live run, so that it can resume without being re-executed from the start."""

from __future__ import annotations

from app.runs.monitor import InvariantMonitor
from app.runs.ports import Journal
from app.runs.rebuild import Rebuild
from app.runs.run_state import RunState
from app.simulation import pickles

INTERVAL_S = 0.25
"""The CPU time between snapshots, which bounds the work to repeat after a restart, for a branch and for Watch."""
MIN_COST_RATIO = 20
"""The minimum ratio of simulation time to snapshot time. A snapshot of thousands of machines takes seconds."""
COST_PER_MACHINE_S = 0.0004
"""The estimated snapshot cost per machine, used until the first measurement."""
MIN_SAVED_S = 0.5
"""A closing run takes a snapshot only if that saves at least this much CPU time."""
SLOW_S = 0.1
RECENT_COST_MAX_S = 0.04
"""A command does not wait for a copy of a run whose snapshots take longer."""
RECENT_ENTRIES_PER_S = 200_000
"""Copies are at least this many entries apart for each second that a snapshot takes."""


class Snapshots:
    """Takes and restores the snapshots of one run. Call its methods only between simulation steps.

    is_slow: a snapshot is expected to take too long for the loop.
    recent: the latest copy from `keep_recent`, by the entry after which it was made.
    """

    def __init__(self, run_state: RunState, monitor: InvariantMonitor) -> None:
        self._run_state, self._monitor = run_state, monitor
        self.recent: dict[int, bytes] = {}
        self._update_interval(COST_PER_MACHINE_S * run_state.machines)

    def due(self, closing: bool = False) -> bool:
        """Return whether the run has used enough CPU time since its last snapshot."""
        return self._run_state.cpu_since_snapshot_s >= (MIN_SAVED_S if closing else self._interval_s)

    def store(self, journal: Journal, commands: int, rebuild: Rebuild | None) -> None:
        """Write a snapshot. commands: how many the run has accepted, unless a rebuild is still executing them."""
        data = self.serialize(rebuild.accepted, rebuild.progress) if rebuild else self.serialize(commands)
        journal.snapshot(data, self._run_state.tail.head_seq)
        self._run_state.cpu_since_snapshot_s = 0.0

    def serialize(self, commands: int, progress: object = None) -> bytes:
        """Pickle the run. commands: the number accepted so far. progress: the state of an unfinished replay."""
        lane = self._run_state.lane
        started_s = lane.cpu_s()
        state = self._run_state.snapshot_state(), self._monitor.snapshot_state(), commands, progress
        data = lane.compute(lambda: pickles.dumps(state))
        self._update_interval(lane.cpu_s() - started_s)
        return data

    def keep_recent(self) -> None:
        """Copy the simulation before a command, so that following the command has little to re-execute.

        The copy stays in memory. It has the layout of a snapshot, without the other parts.
        """
        run_state, cost_s = self._run_state, self._cost_s
        seq = run_state.tail.head_seq
        if cost_s <= RECENT_COST_MAX_S and seq - max(self.recent, default=0) > cost_s * RECENT_ENTRIES_PER_S:
            state = [run_state.snapshot_state()[:1]]
            self.recent = {seq: run_state.lane.compute(lambda: pickles.dumps(state))}

    def _update_interval(self, cost_s: float) -> None:
        self._cost_s = cost_s
        self.is_slow = cost_s > SLOW_S
        self._interval_s = max(INTERVAL_S, MIN_COST_RATIO * cost_s)

    def restore(self, data: bytes | None) -> tuple[int, object]:
        """Restore the run. Return the arguments of `serialize`, or (0, None) if there is nothing to restore.

        data: must be authenticated, because unpickling can execute code.
        """
        if data is None:
            return 0, None
        try:
            run_state, monitor_state, commands, progress = self._run_state.lane.compute(
                lambda: pickles.loads(data)
            )
        except Exception:
            # A library's classes may have changed. Nothing is lost: the run is re-executed from the start.
            return 0, None
        self._run_state.restore_state(*run_state)
        self._monitor.restore_state(*monitor_state)
        return int(commands), progress
