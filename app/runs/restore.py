"""Choose how a stored run reaches its previous position: from a snapshot, by a rebuild, or by its first replay."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec

from app.runs.ports import Archive, Engine, StoredCommand, StoredRun
from app.runs.rebuild import Rebuild
from app.runs.replay import Progress, Replay
from app.runs.report import ReplayPlan
from app.runs.run_state import RunState
from app.runs.snapshot import Snapshots


def restore(
    stored: StoredRun,
    commands: Sequence[StoredCommand],
    run_state: RunState,
    snapshots: Snapshots,
    engine: Engine,
    archive: Archive,
) -> Rebuild | None:
    """Start the simulation in `run_state`. Return what remains to be executed, or None for a new run."""
    plan = archive.replay_plan(stored.run)
    if stored.head_seq < 0 and stored.reached_us == 0 and not commands and not plan:
        run_state.append(run_state.world.start())
        return None
    digests = archive.digests(stored.run)
    head = {stored.head_seq: stored.digest} if stored.head_seq >= 0 else {}
    if stored.core_version != engine.core_version:
        # Only an execution from the start shows that this version reproduces the log.
        return Rebuild(run_state, engine, commands, digests | head, stored.reached_us, complete=True)
    accepted, progress = snapshots.restore(archive.snapshot(stored.run))
    if not plan:
        pending = commands[accepted:]
        return Rebuild(
            run_state, engine, pending, digests | head, stored.reached_us, accepted=accepted, complete=True
        )
    if not isinstance(progress, Progress) or progress.run != stored.run:
        # There is no snapshot, or it belongs to the run whose first commands this one shares.
        progress = Progress(stored.run, {command.n: command.seq for command in commands[:accepted]})
    decoded = msgspec.json.decode(plan, type=ReplayPlan)
    return Replay(run_state, engine, commands, digests, stored.reached_us, decoded, progress)
