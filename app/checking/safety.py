"""The invariants that imply agreement: votes are safe, and a new leader learns every chosen value.

Both are computed from persisted promises and votes, so they reveal a bug before two values are chosen.

A `mark` is a value's checksum, and a `seq` an event's position in the simulation's event log. A `Group` is a
configuration, with the phase-1 and phase-2 quorum sizes `q1` and `q2`. `slot.ballots` maps a ballot to (mark, voters,
seqs of the votes), and `slot.chosen` is (mark, ballot, seqs of the votes).
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.checking.groups import Group, Groups
from app.checking.slots import Slot, Slots
from app.checking.terms import Terms
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.ids import ZERO, Ballot, NodeId


class Safety:
    """Reads the state of `Terms` and `Slots`, so it must run after them.

    _blank: the nodes that have lost their promises.
    _not_promised_cache: the cached (group, ballot, result) of `_not_promised`, or () after a promise or membership change.
    """

    __slots__ = ("_blank", "_groups", "_not_promised_cache", "_slots", "_terms", "handlers")

    def __init__(self, terms: Terms, slots: Slots) -> None:
        self._terms = terms
        self._slots = slots
        self._groups: Groups = terms.groups
        self._blank: dict[NodeId, None] = {}
        self._not_promised_cache: tuple[()] | tuple[Group, Ballot, list[NodeId]] = ()
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "vote-cast": self._on_vote,
            "entry-backed": self._on_vote,
            "ballot-promised": self._on_promised,
            "leader-elected": self._on_elected,
            "replica-blank": self._on_blank,
            "replica-rejoined": self._on_rejoined,
        }

    def _on_blank(self, seq: int, event: Any) -> list[Verdict]:
        self._blank[event.node] = None
        self._not_promised_cache = ()
        return []

    def _on_rejoined(self, seq: int, event: Any) -> list[Verdict]:
        self._blank.pop(event.node, None)
        self._not_promised_cache = ()
        return []

    def _on_promised(self, seq: int, event: Any) -> list[Verdict]:
        self._not_promised_cache = ()
        return []

    # VotesSafe

    def _on_vote(self, seq: int, event: Any) -> list[Verdict]:
        """Check at a ballot's first vote that no lower ballot chose or can choose another value. (Voting.tla, SafeAt)"""
        if self._slots.opened_by != seq:
            return []
        slot = self._slots.find(event.slot)
        assert slot is not None, "the slot has just received a vote"
        if self._terms.uses_terms and slot.chosen is not None and slot.chosen[0] == event.mark:
            return []  # A later Raft leader may replicate a committed entry to a majority of a later configuration.
        group, ballot = self._groups.at(event.slot), event.ballot
        not_promised = self._not_promised(group, ballot)
        if len(not_promised) >= group.q2:
            return [self._unsafe_verdict(seq, event, (seq,), not_promised)]
        if len(slot.ballots) > 1:
            return self._check_lower_ballots(seq, event, slot, group)
        return []

    def _not_promised(self, group: Group, ballot: Ballot) -> list[NodeId]:
        """Return the members that may still vote in a lower ballot."""
        if (
            self._not_promised_cache
            and self._not_promised_cache[0] is group
            and self._not_promised_cache[1] == ballot
        ):
            return self._not_promised_cache[2]
        promised, groups, blank = self._terms.promised, self._groups, self._blank
        floor = self._terms.floor(ballot)
        not_promised = [
            node
            for node in group.members
            if groups.may_vote(node, group) and node not in blank and promised.get(node, (ZERO, 0))[0] < floor
        ]
        self._not_promised_cache = (group, ballot, not_promised)
        return not_promised

    def _check_lower_ballots(self, seq: int, event: Any, slot: Slot, group: Group) -> list[Verdict]:
        """Check the lower ballots that have votes for a different value."""
        for lower, (mark, voters, seqs) in slot.ballots.items():
            if lower >= event.ballot or mark == event.mark or self._predates(lower, group):
                continue
            # An acceptor that promised a higher ballot without voting in this one can never vote in it.
            not_promised = [
                node for node in self._not_promised(group, self._next_ballot(lower)) if node not in voters
            ]
            cast = self._groups.count(voters, group) if self._terms.uses_terms else len(voters)
            if cast + len(not_promised) >= group.q2:
                return [self._unsafe_verdict(seq, event, (*seqs, seq), [*voters, *not_promised])]
        return []

    def _predates(self, ballot: Ballot, group: Group) -> bool:
        """Return whether a Raft leader lacked the entry that made this group, which therefore never counts its entries."""
        change = self._slots.find(group.from_slot - 1) if self._terms.uses_terms else None
        if change is None or change.chosen is None:
            return False
        mark = change.chosen[0]
        return not any(one <= ballot and count[0] == mark for one, count in change.ballots.items())

    def _next_ballot(self, ballot: Ballot) -> Ballot:
        """Return the lowest ballot that compares greater than this one."""
        if self._terms.uses_terms:
            return Ballot(ballot.round + 1, "")
        return Ballot(ballot.round, ballot.node + "\0")

    def _unsafe_verdict(self, seq: int, event: Any, proof: tuple[int, ...], others: list[NodeId]) -> Verdict:
        fields: dict[str, str | int] = {
            "node": event.node,
            "slot": event.slot,
            "ballot": str(event.ballot),
            "others": ", ".join(others),
        }
        return Verdict("votes-safe", INVALID, seq, proof, "vote-not-safe", fields)

    # Leader completeness

    def _on_elected(self, seq: int, event: Any) -> list[Verdict]:
        """Check that the quorum reports every chosen slot that the leader has not applied, as a vote or as applied."""
        slots, groups = self._slots, self._groups
        applied = slots.applied_of(event.node)
        for number, slot in slots.chosen_after(applied):
            if slot.chosen is None or slot.chosen[1] >= event.ballot:
                continue
            group = groups.at(number)
            mark, ballot, proof = slot.chosen
            if groups.count(event.promised_by, group) < group.q1:
                continue
            if not any(self._reports(node, number, slot, mark, ballot) for node in event.promised_by):
                fields: dict[str, str | int] = {
                    "node": event.node,
                    "slot": number,
                    "ballot": str(event.ballot),
                }
                return [
                    Verdict(
                        "leader-completeness", INVALID, seq, (*proof, seq), "chosen-slot-not-heard-of", fields
                    )
                ]
        return slots.report_forgotten("leader-completeness", seq, applied + 1)

    def _reports(self, node: NodeId, number: int, slot: Slot, mark: int, chosen: Ballot) -> bool:
        if self._slots.applied_of(node) >= number:
            return True
        voted = slot.latest.get(node)
        return voted is not None and voted[0] >= chosen and slot.ballots[voted[0]][0] == mark
