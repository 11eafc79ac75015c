"""Log compaction: taking snapshots, and installing the leader's on a lagging follower. (Raft, 7)

A snapshot's `slot` is its last log index, and `log.base_index` is that of the latest one. `learner` holds the state
machine. `Persist` writes (key, value) pairs to disk, where None deletes, and then performs the nested effects.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus.chosen import Chosen
from app.consensus.log_events import LogCut, StateReceived, VotesTrimmed
from app.consensus.raft.log import SNAPSHOT, Log, entry_key
from app.consensus.raft.messages import InstallSnapshot, RaftSnapshot
from app.consensus.raft.settings import Settings
from app.vocabulary.effects import Effect, Emit, Persist
from app.vocabulary.ids import ZERO, NodeId


def number_on(disk: Mapping[str, Any]) -> int:
    """Return the number of the configuration in force in the disk's snapshot, or -1 if there is no snapshot."""
    saved: RaftSnapshot | None = disk.get(SNAPSHOT)
    return -1 if saved is None else saved.configurations[0][0].number


class Compaction:
    """Takes one server's snapshots. Each server compacts its log independently."""

    __slots__ = ("learner", "log", "node", "settings")

    def __init__(self, node: NodeId, settings: Settings, log: Log, learner: Chosen) -> None:
        self.node = node
        self.settings = settings
        self.log = log
        self.learner = learner

    def state(self) -> RaftSnapshot:
        """Return a snapshot of the current state."""
        state = self.learner.snapshot()
        ballot = self.log.ballot_at(state.slot) or ZERO
        return RaftSnapshot(state.slot, state.digest, state.state, state.configurations, ballot)

    def save_if_due(self) -> list[Effect]:
        due = self.learner.applied - self.log.base_index >= self.settings.snapshot_every
        return [self.save()] if due else []

    def save_now(self) -> list[Effect]:
        """Write a snapshot even if none is due."""
        return [self.save()] if self.learner.applied > self.log.base_index else []

    def save(self) -> Persist:
        """Write a snapshot and, in the same write, trim the entries that are no longer needed."""
        saved, log = self.state(), self.log
        log.record_snapshot(saved)
        gone = log.trim(saved.slot - self.settings.keep_entries)
        if not gone:
            return Persist(((SNAPSHOT, saved),))
        highest = log.last if log.entries else 0
        trimmed = Emit(VotesTrimmed(self.node, gone[0], gone[-1], highest))
        return self.write(saved, tuple([(entry_key(index), None) for index in gone]), trimmed)

    def write(self, saved: RaftSnapshot, trims: tuple[tuple[str, Any], ...], trimmed: Emit) -> Persist:
        """Persist a snapshot together with the deletions it allows, which must never reach the disk first."""
        return Persist(((SNAPSHOT, saved), *trims), (trimmed,))

    def install(self, sender: NodeId, message: InstallSnapshot, then: tuple[Effect, ...]) -> list[Effect]:
        """Install the leader's snapshot if it is newer than the local state. Perform `then` once it is on disk."""
        saved, log = message.snapshot, self.log
        if saved.slot <= self.learner.applied:
            return [Persist((), then)]
        self.learner.install(saved)
        # Entries that conflict with the snapshot go first, from the end: after a torn write they would pass for its
        # continuation. The earlier ones may have been acknowledged, so they stay until the snapshot is on disk.
        conflicting = [] if log.ballot_at(saved.slot) == saved.ballot else range(log.last, saved.slot - 1, -1)
        gone = log.restart_from(saved)
        received = Emit(StateReceived(self.node, saved.slot, sender, self.learner.checksum()))
        writes = (
            *((entry_key(index), None) for index in conflicting),
            (SNAPSHOT, saved),
            *((entry_key(index), None) for index in gone if index not in conflicting),
        )
        highest = log.last if log.entries else 0
        included = [index for index in gone if index <= saved.slot]
        emitted: list[Effect] = []
        if included:
            emitted.append(Emit(VotesTrimmed(self.node, included[0], included[-1], highest)))
        if len(gone) > len(included):
            emitted.append(Emit(LogCut(self.node, saved.slot + 1, gone[-1], highest)))
        return [received, Persist(writes, (*emitted, *then))]
