"""Checks that a restarted replica recovers exactly the promise and the votes on its disk.

In Raft, these are the term and vote, and the log entries. A `mark` is a value's checksum, and a `seq` an event's position
in the simulation's event log.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from typing import Any

from app.checking.slots import NEVER, Slots
from app.checking.terms import TORN
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.checksum import MASK
from app.vocabulary.ids import Ballot, NodeId

StoredVote = tuple[Ballot, int | None, int]
"""(ballot, mark, seq). The mark is None if a disk fault left the vote, because its event shows only labels."""


class Restarts:
    """Follows each disk through the acknowledged writes and the disk faults, and compares it with each restart.

    What a fault destroyed is therefore not expected, and what a torn write persisted is. Votes that the replica's
    snapshot covers are not needed, and are not compared.

    _promises: replica -> (promise, seq).
    _votes: replica -> slot -> vote. It is no larger than the disk.
    _torn: the replicas whose disk has had a torn write.
    """

    def __init__(self, slots: Slots) -> None:
        self._slots = slots
        self._uses_terms = False
        self._promises: dict[NodeId, tuple[Ballot, int]] = {}
        self._votes: defaultdict[NodeId, dict[int, StoredVote]] = defaultdict(dict)
        self._torn: dict[NodeId, None] = {}
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "run-started": self._on_run_started,
            "state-given": self._on_state_given,
            "ballot-promised": self._on_promised,
            "term-followed": self._on_promised,
            "vote-cast": self._on_vote,
            "entry-stored": self._on_vote,
            "votes-trimmed": self._on_deleted,
            "log-cut": self._on_deleted,
            "disk-changed": self._on_disk_changed,
            "machine-removed": self._forget_disk,
            "replica-started": self._on_started,
        }

    def _on_run_started(self, seq: int, event: Any) -> list[Verdict]:
        self._uses_terms = bool(event.constants.get("terms", False))
        return []

    def _on_state_given(self, seq: int, event: Any) -> list[Verdict]:
        self._promises |= {node: (ballot, seq) for node, ballot in event.promises}
        for node, slot, ballot, _, mark in event.votes:
            self._votes[node][slot] = (ballot, mark, seq)
        return []

    def _on_promised(self, seq: int, event: Any) -> list[Verdict]:
        self._promises[event.node] = (event.ballot, seq)
        return []

    def _on_vote(self, seq: int, event: Any) -> list[Verdict]:
        self._votes[event.node][event.slot] = (event.ballot, event.mark, seq)
        return []

    def _on_deleted(self, seq: int, event: Any) -> list[Verdict]:
        votes = self._votes[event.node]
        for slot in range(event.first, event.last + 1):
            votes.pop(slot, None)
        return []

    def _forget_disk(self, seq: int, event: Any) -> list[Verdict]:
        for records in (self._promises, self._votes, self._torn):
            records.pop(event.node, None)
        return []

    def _on_disk_changed(self, seq: int, event: Any) -> list[Verdict]:
        if event.reason == "wiped":
            return self._forget_disk(seq, event)
        node, votes = event.node, self._votes[event.node]
        if event.reason == TORN:
            self._torn[node] = None
        elif event.reason == "rotten":
            votes.update({slot: (ballot, None, since) for slot, (ballot, _, since) in votes.items()})
        for kind, id_, fields in event.shown:
            if kind == "vote" and fields is None:
                votes.pop(int(id_.partition("/")[0]), None)
            elif kind == "vote":
                votes[fields["slot"]] = (Ballot(*fields["ballot"]), None, seq)
            elif kind == "node" and fields is None:
                self._promises.pop(node, None)
            elif kind == "node" and fields.get("promised"):
                self._promises[node] = (Ballot(*fields["promised"]), seq)
        return []

    def _on_started(self, seq: int, event: Any) -> list[Verdict]:
        if event.promised is None:
            return []
        return self._check_promise(seq, event) + (
            self._check_votes(seq, event) or self._check_values(seq, event)
        )

    def _check_promise(self, seq: int, event: Any) -> list[Verdict]:
        """Check that the promise is not lower, and that a Raft server has the same vote if it has the same term."""
        recovered = event.promised
        stored, since = self._promises.get(event.node, NEVER)
        is_same_term = self._uses_terms and recovered.round == stored.round
        if (stored.node in ("", recovered.node)) if is_same_term else (recovered >= stored):
            return []
        fields = {"node": event.node, "ballot": str(recovered), "before": str(stored)}
        return [Verdict("promises", INVALID, seq, (since, seq), "promise-not-recovered", fields)]

    def _check_votes(self, seq: int, event: Any) -> list[Verdict]:
        """Report the first slot whose stored vote is missing, or whose recovered vote is not on the disk."""
        node, stored = event.node, self._votes[event.node]
        recovered = {
            slot: ballot for first, last, ballot, _ in event.votes for slot in range(first, last + 1)
        }
        for slot in sorted({*self._required_slots(event), *recovered}):
            fields: dict[str, str | int] = {"node": node, "slot": slot}
            if slot not in stored:
                return [Verdict("recovery", INVALID, seq, (seq,), "vote-not-stored", fields)]
            ballot, mark, since = stored[slot]
            if recovered.get(slot) == ballot:
                continue
            known = self._slots.find(slot) if self._uses_terms else None
            if known is not None and known.chosen is not None and known.chosen[0] == mark:
                return [Verdict("append-only", INVALID, seq, (since, seq), "committed-entry-dropped", fields)]
            return [Verdict("recovery", INVALID, seq, (since, seq), "vote-not-recovered", fields)]
        return []

    def _required_slots(self, event: Any) -> list[int]:
        """Return the slots whose votes the replica must recover. In Raft, they must continue its snapshot."""
        stored, applied = self._votes[event.node], event.applied
        if not self._uses_terms:
            return [slot for slot in stored if slot > applied]
        term = 0
        if event.node in self._torn and event.base is not None:
            # A torn installation of a snapshot can leave entries that conflict with it.
            if applied in stored and stored[applied][0] != event.base:
                return []
            term = event.base.round
        last = applied
        while last + 1 in stored and stored[last + 1][0].round >= term:
            last += 1
            term = stored[last][0].round
        return list(range(applied + 1, last + 1))

    def _check_values(self, seq: int, event: Any) -> list[Verdict]:
        """Compare the checksum of each run of recovered votes with the marks of the stored ones."""
        stored = self._votes[event.node]
        for first, last, _, checksum in event.votes:
            products = [
                slot * mark for slot in range(first, last + 1) if (mark := stored[slot][1]) is not None
            ]
            if len(products) == last - first + 1 and sum(products) & MASK != checksum:
                fields: dict[str, str | int] = {"node": event.node, "slot": first, "last": last}
                return [
                    Verdict("recovery", INVALID, seq, (stored[first][2], seq), "values-not-recovered", fields)
                ]
        return []
