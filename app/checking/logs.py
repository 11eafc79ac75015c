"""Raft's log invariants, for protocols whose entries keep their original term. (Raft, figure 3)

Events use Paxos names: `slot` is the log index, `ballot.round` the term, and "chosen" means committed. A `mark` is the
checksum of an entry's value, and `seq` is an event's position in the simulation's event log. `slot.chosen` is
(mark, ballot, seqs of the votes that committed it).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from app.checking.slots import Slot, Slots
from app.checking.terms import TORN
from app.checking.verdict import INVALID, Verdict, not_checked
from app.vocabulary.ids import Ballot, NodeId

KEEP_ENTRIES = 4096


class LogEntry:
    """An entry, identified by index and term. `before` is the term of the preceding entry, or None."""

    __slots__ = ("before", "mark", "seq")

    def __init__(self, mark: int, before: int | None, seq: int) -> None:
        self.mark, self.before, self.seq = mark, before, seq


class Logs:
    """Checks log matching, append-only and leader completeness. Inactive for protocols without terms.

    bounded: False keeps all entries, for a run of known length.
    _on_disk: server -> index -> (term, mark) of the last `KEEP_ENTRIES` entries on its disk. The mark is None if no event
    reported the entry.
    _entries: (index, term) -> the entry.
    _forgotten: server -> the highest index that was dropped from `_on_disk` for lack of space.
    _forgotten_index: the highest index that was dropped from `_entries`.
    _leading: server -> seq of its election.
    _removable_to: server -> the last index of the snapshot it started from, or of its log if it started blank.
    """

    def __init__(self, slots: Slots, bounded: bool = True) -> None:
        self._slots, self._bounded = slots, bounded
        self._on_disk: dict[NodeId, dict[int, tuple[int, int | None]]] = {}
        self._entries: dict[tuple[int, int], LogEntry] = {}
        self._forgotten: dict[NodeId, int] = {}
        self._forgotten_index = 0
        self._leading: dict[NodeId, int] = {}
        self._removable_to: dict[NodeId, int] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {"run-started": self._on_run_started}

    def _on_run_started(self, seq: int, event: Any) -> list[Verdict]:
        if event.constants.get("terms", False):
            self.handlers |= {
                "state-given": self._on_state_given,
                "vote-cast": self.check_matching,
                "entry-stored": self.check_matching,
                "entry-backed": self._on_backed,
                "log-cut": self._on_cut,
                "votes-trimmed": self.forget,
                "leader-elected": self._on_elected,
                "leader-stepped-down": self._on_leadership_ended,
                "node-killed": self._on_leadership_ended,
                "replica-started": self._on_started,
                "replica-blank": self._on_blank,
                "disk-changed": self._on_disk_changed,
            }
        return []

    def _on_state_given(self, seq: int, event: Any) -> list[Verdict]:
        for node, index, ballot, _, mark in event.votes:
            on_disk = self._on_disk.setdefault(node, {})
            on_disk[index] = (ballot.round, mark)
            self._entries[index, ballot.round] = LogEntry(mark, on_disk.get(index - 1, (None, 0))[0], seq)
        return []

    def check_matching(self, seq: int, event: Any) -> list[Verdict]:
        """Check log matching: entries with the same index and term are identical, and so are their predecessors."""
        index, term, mark = event.slot, event.ballot.round, event.mark
        on_disk = self._on_disk.setdefault(event.node, {})
        on_disk.pop(index, None)
        on_disk[index] = (term, mark)
        if len(on_disk) > KEEP_ENTRIES and self._bounded:
            oldest = next(iter(on_disk))
            del on_disk[oldest]
            self._forgotten[event.node] = max(oldest, self._forgotten.get(event.node, 0))
        before = on_disk.get(index - 1, (None, 0))[0]
        if index <= self._forgotten_index and (index, term) not in self._entries:
            return [not_checked("log-matching", seq, "entries", KEEP_ENTRIES)]
        entry = self._entries.setdefault((index, term), LogEntry(mark, before, seq))
        if len(self._entries) > KEEP_ENTRIES and self._bounded:
            oldest_entry = next(iter(self._entries))
            del self._entries[oldest_entry]
            self._forgotten_index = max(oldest_entry[0], self._forgotten_index)
        if entry.before is None:
            entry.before = before
        if entry.mark == mark and before in (None, entry.before):
            return []
        fields: dict[str, str | int] = {"node": event.node, "slot": index, "term": term}
        return [Verdict("log-matching", INVALID, seq, (entry.seq, seq), "logs-do-not-match", fields)]

    def _on_disk_changed(self, seq: int, event: Any) -> list[Verdict]:
        """Record the entries that a fault destroyed, or a torn write stored. A blank server keeps the others."""
        if event.reason == "wiped":
            self._forgotten.pop(event.node, None)
        for kind, id_, fields in event.shown:
            if kind == "vote" and fields is None:
                self._on_disk.get(event.node, {}).pop(int(id_.partition("/")[0]), None)
            elif kind == "vote" and event.reason == TORN:
                on_disk, index, term = (
                    self._on_disk.setdefault(event.node, {}),
                    fields["slot"],
                    fields["ballot"][0],
                )
                if on_disk.get(index, (0, None))[0] != term:
                    on_disk[index] = (term, None)
        return []

    def _on_backed(self, seq: int, event: Any) -> list[Verdict]:
        """Learn the mark of an entry that a torn write stored. No other server may ever report it."""
        on_disk = self._on_disk.get(event.node, {})
        if event.slot in on_disk and on_disk[event.slot][1] is None:
            on_disk[event.slot] = (on_disk[event.slot][0], event.mark)
        return []

    def _has(self, node: NodeId, index: int, mark: int) -> bool:
        """Return whether the entry is on the server's disk."""
        term, known = self._on_disk.get(node, {}).get(index, (0, None))
        if known is None and (index, term) in self._entries:
            known = self._entries[index, term].mark
        return known == mark

    def _may_have(self, node: NodeId, index: int) -> bool:
        """Return whether the server's entry at this index, or its mark, has been forgotten."""
        entry = self._on_disk.get(node, {}).get(index)
        if entry is None:
            return index <= self._forgotten.get(node, 0)
        return entry[1] is None and index <= self._forgotten_index

    def _on_cut(self, seq: int, event: Any) -> list[Verdict]:
        """Check that a leader never truncates its log and that no server removes a committed entry."""
        on_disk = self._on_disk.get(event.node, {})
        for index in range(event.first, event.last + 1):
            term, mark = on_disk.pop(index, (0, None))
            slot = self._slots.find(index)
            # A retried command can have the same index and mark in another term, but it is a different entry.
            if slot is None or slot.chosen is None or index <= self._removable_to.get(event.node, 0):
                continue
            if slot.chosen[0] == mark and slot.chosen[1].round == term:
                lost: dict[str, str | int] = {"node": event.node, "slot": index}
                proof = (*slot.chosen[2], seq)
                return [Verdict("append-only", INVALID, seq, proof, "committed-entry-dropped", lost)]
        since = self._leading.get(event.node)
        if since is None:
            return self._slots.report_forgotten("append-only", seq, event.first)
        fields: dict[str, str | int] = {"node": event.node, "slot": event.first}
        return [Verdict("append-only", INVALID, seq, (since, seq), "leader-cut-its-log", fields)]

    def forget(self, seq: int, event: Any) -> list[Verdict]:
        """Forget removed entries without a check. A leader's snapshot may cover different ones."""
        on_disk = self._on_disk.get(event.node, {})
        for index in range(event.first, event.last + 1):
            on_disk.pop(index, None)
        return []

    def forget_first_copies(self) -> None:
        """Compare later entries only with each other."""
        self._entries.clear()

    def term_at(self, node: NodeId, index: int) -> int:
        """Return the term of the server's entry, or 0 if it has none at this index."""
        return self._on_disk.get(node, {}).get(index, (0, None))[0]

    def mark_at(self, node: NodeId, index: int) -> int:
        """Return the mark of an entry that the server has stored."""
        mark = self._on_disk[node][index][1]
        assert mark is not None, "the entry was not torn"
        return mark

    def _on_elected(self, seq: int, event: Any) -> list[Verdict]:
        self._leading[event.node] = seq
        applied = self._slots.applied_of(event.node)
        found = self.check_completeness(seq, event.node, event.ballot, self._slots.chosen_after(applied))
        return found or self._slots.report_forgotten("leader-completeness", seq, applied + 1)

    def check_completeness(
        self, seq: int, node: NodeId, ballot: Ballot, slots: Iterable[tuple[int, Slot]]
    ) -> list[Verdict]:
        """Check leader completeness: every committed entry is in the log of every later leader."""
        for number, slot in slots:
            if slot.chosen is None or slot.chosen[1] >= ballot:
                continue
            mark, _, proof = slot.chosen
            if not self._has(node, number, mark):
                if self._may_have(node, number):
                    return [not_checked("leader-completeness", seq, "entries", KEEP_ENTRIES)]
                fields: dict[str, str | int] = {"node": node, "slot": number, "term": ballot.round}
                code = "leader-lacks-an-entry"
                return [Verdict("leader-completeness", INVALID, seq, (*proof, seq), code, fields)]
        return []

    def _on_started(self, seq: int, event: Any) -> list[Verdict]:
        self._removable_to[event.node] = event.applied
        return []

    def _on_leadership_ended(self, seq: int, event: Any) -> list[Verdict]:
        self._leading.pop(event.node, None)
        return []

    def _on_blank(self, seq: int, event: Any) -> list[Verdict]:
        node = event.node
        self._removable_to[node] = max([self._removable_to.get(node, 0), *self._on_disk.get(node, {})])
        return []
