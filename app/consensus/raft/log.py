"""A server's log: contents, the consistency check and persistence. (Raft, 5.3 and 7)

A ballot is (term, leader), with the term in `round`. A `mark` is a value's checksum. For the checkers, storing an
entry of the leader's term is a vote (`VoteCast`). An older entry counts once it is backed: followed by such an entry.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from app.consensus.configuration import Reconfigure
from app.consensus.events import VoteCast
from app.consensus.log_events import EntryStored, LogCut
from app.consensus.raft.events import EntryBacked
from app.consensus.raft.messages import AppendEntries, Entry, LogEnd, RaftSnapshot
from app.vocabulary.effects import Effect, Emit, Persist
from app.vocabulary.ids import ZERO, Ballot, NodeId
from app.vocabulary.replicated import label_of
from app.vocabulary.rules import rule

SNAPSHOT = "snapshot"
"""Disk key of the latest snapshot, a `RaftSnapshot`. Entries are stored under `entry_key(index)`."""


def entry_key(index: int) -> str:
    return f"entry/{index}"


def entries_on(disk: Mapping[str, Any]) -> dict[int, Entry]:
    """Return the entries on a disk, in index order."""
    entries = [value for value in disk.values() if type(value) is Entry]
    entries.sort(key=lambda entry: entry.index)
    return {entry.index: entry for entry in entries}


class Log:
    """The consecutive entries from `first` to `last`. Earlier ones are in the snapshot.

    base_index, base: the index and ballot of the last entry in the snapshot.
    backed: the last leader for which `EntryBacked` events were emitted.
    stray: entries on disk that do not connect to the log, after a torn write or data loss.

    Memory is ahead of the disk during a write, but replies never are: each is sent by a `Persist` after its write.
    """

    __slots__ = ("backed", "base", "base_index", "entries", "first", "last", "node", "stray")

    def __init__(self, node: NodeId, disk: Mapping[str, Any]) -> None:
        self.node = node
        saved: RaftSnapshot | None = disk.get(SNAPSHOT)
        self.base_index = 0 if saved is None else saved.slot
        self.base: Ballot = ZERO if saved is None else saved.ballot
        self.backed: Ballot = ZERO
        found = entries_on(disk)
        first, last, term = self.base_index + 1, self.base_index, self.base.round
        while last + 1 in found and found[last + 1].ballot.round >= term:
            last += 1
            term = found[last].ballot.round
        while first - 1 in found:
            first -= 1
        self.first, self.last = first, last
        self.entries = {index: found[index] for index in range(first, last + 1)}
        self.stray = tuple([index for index in found if index not in self.entries])

    # Queries

    def ballot_at(self, index: int) -> Ballot | None:
        """Return an entry's ballot: ZERO before the first entry, or None if the entry is not available."""
        entry = self.entries.get(index)
        if entry is not None:
            return entry.ballot
        if index == self.base_index:
            return self.base
        return ZERO if index == 0 and self.first == 1 else None

    @property
    def last_ballot(self) -> Ballot:
        return self.ballot_at(self.last) or ZERO

    def place(self, index: int) -> LogEnd:
        """Return the term and index of an entry, for comparison with other logs."""
        return LogEnd((self.ballot_at(index) or ZERO).round, index)

    @property
    def end(self) -> LogEnd:
        """The term and index of the last entry."""
        return self.place(self.last)

    def after(self, index: int, at_most: int) -> tuple[Entry, ...]:
        """Return up to `at_most` entries after `index`."""
        end = min(self.last, index + at_most)
        return tuple([self.entries[number] for number in range(index + 1, end + 1)])

    def settled_to(self) -> int:
        """Return an index known to be committed. A membership change is proposed only after the previous one commits."""
        changes = [index for index in range(self.base_index + 1, self.last + 1) if self._changes(index)]
        return changes[-2] if len(changes) > 1 else self.base_index

    def next_change(self, after: int, up_to: int) -> int:
        """Return the index of the first membership change after `after`, or `up_to` if there is none before it."""
        return next((index for index in range(after + 1, up_to) if self._changes(index)), up_to)

    def _changes(self, index: int) -> bool:
        return any(type(request.op) is Reconfigure for request in self.entries[index].value)

    # Following a leader

    @rule(
        "raft-append",
        2,
        "Raft, 5.3",
        prevLogIndex="index",
        prevLogTerm="term",
        ownTerm="ballot.round if (ballot := self.ballot_at(index)) else None",
    )
    def matches(self, index: int, term: int) -> bool:
        """Return whether the entry at `index` has this term, which implies that the logs match up to it. (5.3)"""
        if index <= self.base_index:
            return True
        ballot = self.ballot_at(index)
        return ballot is not None and ballot.round == term

    def contradicts(self, message: AppendEntries, committed: int) -> bool:
        """Return whether the sender's log differs at the last committed entry that the message names."""
        shared = message.entries[: committed - message.prev_index]
        index, term = (
            (shared[-1].index, shared[-1].ballot.round) if shared else (message.prev_index, message.prev_term)
        )
        own = self.ballot_at(index)
        return own is not None and own.round != term

    def conflict_index(self, index: int, committed: int) -> int:
        """Return the highest index at which the logs may match after a conflict at `index`. Skips a whole term."""
        if index > self.last:
            return self.last
        ballot = self.ballot_at(index)
        while index > committed and self.ballot_at(index) == ballot:
            index -= 1
        return index

    def take(self, entries: Sequence[Entry]) -> tuple[list[int], list[Entry]]:
        """Merge the leader's entries. Return the indexes of the removed conflicting entries, and the new entries."""
        cut: list[int] = []
        fresh: list[Entry] = []
        for entry in entries:
            index = entry.index
            known = self.entries.get(index)
            if index <= self.base_index or (known is not None and known.ballot == entry.ballot):
                continue
            if known is not None:
                cut = self.cut(index)
            self.add(entry)
            fresh.append(entry)
        return cut, fresh

    def cut(self, index: int) -> list[int]:
        """Remove the entries from `index` on and return their indexes."""
        gone = list(range(max(index, self.first), self.last + 1))
        for number in gone:
            del self.entries[number]
        self.last = index - 1
        return gone

    def add(self, entry: Entry) -> None:
        assert entry.index == self.last + 1, f"entry {entry.index} does not follow {self.last}"
        self.entries[entry.index] = entry
        self.last = entry.index

    # Persistence

    def write(
        self,
        cut: Sequence[int],
        fresh: Sequence[Entry],
        leader: Ballot | None,
        committed: int,
        then: tuple[Effect, ...],
        because: int | None = None,
    ) -> Persist:
        """Persist the changes, then emit their events and perform `then`.

        leader: the ballot of the leader that sent the entries, or None if this server's votes do not count.
        """
        # In this order, a torn write still leaves a log that was valid at some point.
        writes: list[tuple[str, Any]] = [(entry_key(index), None) for index in reversed(cut)]
        writes += [(entry_key(entry.index), entry) for entry in fresh]
        emitted: list[Effect] = []
        if cut:
            emitted.append(Emit(LogCut(self.node, cut[0], cut[-1], cut[0] - 1 if cut[0] > self.first else 0)))
        emitted += [Emit(self._stored(entry, leader)) for entry in fresh]
        emitted += self.back(leader, committed)
        if emitted:
            latest = emitted[-1]
            assert isinstance(latest, Emit), "expected an Emit effect"
            emitted[-1] = Emit(latest.event, then)
            return Persist(tuple(writes), tuple(emitted), because)
        return Persist(tuple(writes), then, because)

    def _stored(self, entry: Entry, leader: Ballot | None) -> VoteCast | EntryStored:
        kind = VoteCast if entry.ballot == leader else EntryStored
        return kind(self.node, entry.index, entry.ballot, label_of(entry.value), entry.mark, self.last)

    def back(self, leader: Ballot | None, committed: int) -> tuple[Emit, ...]:
        """Emit `EntryBacked` for older entries once an entry of the leader's term follows them. (5.4.2)"""
        if leader is None or leader == self.backed or self.last_ballot != leader:
            return ()
        older = [index for index in self._open(committed) if self.entries[index].ballot != leader]
        return self._backed(leader, older)

    def back_all(self, term: int, committed: int) -> tuple[Emit, ...]:
        """Emit `EntryBacked` for all uncommitted entries, after this server has rejoined as a voter in `term`."""
        leader = self.last_ballot
        return self._backed(leader, self._open(committed)) if leader.round == term else ()

    def _open(self, committed: int) -> Sequence[int]:
        return range(max(committed + 1, self.first), self.last + 1)

    def _backed(self, leader: Ballot, indexes: Sequence[int]) -> tuple[Emit, ...]:
        self.backed = leader
        entries = [self.entries[index] for index in indexes]
        return tuple(
            [
                Emit(EntryBacked(self.node, entry.index, leader, label_of(entry.value), entry.mark))
                for entry in entries
            ]
        )

    # Compaction

    def record_snapshot(self, saved: RaftSnapshot) -> None:
        """Record a new snapshot, whose entries may then be trimmed."""
        self.base_index, self.base = saved.slot, saved.ballot

    def trim(self, up_to: int) -> list[int]:
        """Discard entries up to `up_to` that are in the snapshot. Return their indexes, for deletion from disk."""
        gone = list(range(self.first, min(up_to, self.base_index) + 1))
        for index in gone:
            self.entries.pop(index, None)
        self.first = max(self.first, min(up_to, self.base_index) + 1)
        return gone

    def restart_from(self, saved: RaftSnapshot) -> list[int]:
        """Reset the log to a newer snapshot from the leader, and return the removed indexes.

        Later entries are kept only if the log contains the snapshot's last entry. (7)
        """
        keeps = self.ballot_at(saved.slot) == saved.ballot
        gone = [index for index in self.entries if index <= saved.slot or not keeps]
        for index in gone:
            del self.entries[index]
        self.record_snapshot(saved)
        self.first = saved.slot + 1
        self.last = max(self.last, saved.slot) if keeps else saved.slot
        return gone
