"""Searches for a history of Paxos that ends in a given state.

An acceptor's ballots only rise, so any execution can be reordered to finish one ballot before the next. The search goes
from the highest ballot down, and chooses each one's phase-1 quorum. That leaves a constraint on the lower ballots: the
highest vote in this quorum, if it has any, is for the proposed value. An acceptor may also have cast votes that it has
since overwritten, even in ballots that the state does not show. Every such vote that breaks no constraint is assumed,
because it can only satisfy others.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations, islice, product
from typing import NamedTuple

from app.consensus.configuration import Configuration
from app.consensus.given import ROUND_MAX
from app.consensus.reachability import Budget, HistoryStep, Reachability, depth_first
from app.vocabulary.ids import ZERO, Ballot, NodeId

STEPS_MAX = 40_000
GAP_MAX = 4
"""How many ballots between two given ones a history may use."""
UNLIMITED = Ballot(ROUND_MAX + GAP_MAX + 1, "")


class Slot(NamedTuple):
    """What is given about one slot.

    votes: node -> the ballot of its last vote, or `UNLIMITED` if only what it has learned is given.
    proposed: ballot -> its value, if that is given.
    values: all values of the slot.
    chosen: those that are marked as chosen.
    """

    votes: dict[NodeId, Ballot]
    proposed: dict[Ballot, str]
    values: list[str]
    chosen: frozenset[str]


class Target(NamedTuple):
    """The state to reach. An omitted promise is `UNLIMITED`.

    proposers: those that can have used further ballots.
    named: for each given ballot, whether it names its proposer. If none does, a round has one ballot.
    """

    configuration: Configuration
    promises: dict[NodeId, Ballot]
    slots: dict[int, Slot]
    proposers: tuple[NodeId, ...]
    named: list[bool]


class Proposal(NamedTuple):
    ballot: Ballot
    quorum: tuple[NodeId, ...]
    slot: int
    value: str
    voters: tuple[NodeId, ...]


class _Needs(NamedTuple):
    """What a slot requires of the lower ballots: its constraints as (value, quorum), and the values to choose."""

    constraints: frozenset[tuple[str, tuple[NodeId, ...]]]
    unchosen: frozenset[str]


class _Move(NamedTuple):
    """What a ballot does in one slot, and what the slot needs apart from that ballot's own constraint."""

    needs: _Needs
    value: str = ""
    voters: tuple[NodeId, ...] = ()


class _Position(NamedTuple):
    ballots_done: int
    needs: tuple[_Needs, ...]
    proposals: tuple[Proposal, ...] = ()


def find_history(target: Target) -> tuple[Proposal, ...] | None:
    """Return the proposals of a history, lowest ballot first, or None if the search finds none."""
    for gap in (0, GAP_MAX):
        if found := _Search(target, _ballots(target, gap), Budget(STEPS_MAX)).run():
            return found.proposals
    return None


def decide(target: Target) -> Reachability:
    """Find a history, or else a slot that has none."""
    history = find_history(target)
    if history is not None:
        return Reachability("possible", history=tuple(_describe(target, one) for one in history))
    budget, ballots = Budget(2 * STEPS_MAX), _ballots(target, GAP_MAX)
    is_complete = all(target.named) and ballots == _ballots(target, GAP_MAX + 1)
    needs_more_ballots = False
    for number, slot in target.slots.items():
        alone = target._replace(slots={number: slot})
        if _Search(alone, ballots, budget).run():
            continue
        needs_more_ballots = True
        if is_complete or not _Search(alone, _with_gaps(target), budget).run():
            return Reachability("unknown", "limit") if budget.is_spent else Reachability("impossible")
    return Reachability(
        "unknown", "between" if needs_more_ballots else "per-slot" if len(target.slots) > 1 else "limit"
    )


def _given_ballots(target: Target) -> list[Ballot]:
    """Return the ballots of the votes and promises in order, and `UNLIMITED` if a vote can be above them all."""
    votes = {ballot for slot in target.slots.values() for ballot in slot.votes.values()}
    top = max(votes, default=ZERO)
    return [one for one in sorted({*votes, *target.promises.values()}) if ZERO < one <= top]


def _ballots(target: Target, gap: int) -> list[Ballot]:
    """Return the given ballots, and up to `gap` others below each, highest first."""
    ballots = [ZERO]
    for given in _given_ballots(target):
        ballots += [*islice(_between(target, ballots[-1], given), gap), given]
    return [one for one in reversed(ballots) if ZERO < one < UNLIMITED]


def _between(target: Target, low: Ballot, high: Ballot) -> Iterator[Ballot]:
    for number in range(max(1, low.round), high.round + 1):
        owners = [node for node in target.proposers if target.promises.get(node, UNLIMITED).round >= number]
        if any(target.named):
            yield from (Ballot(number, node) for node in sorted(owners) if low < Ballot(number, node) < high)
        elif low.round < number < high.round:
            yield from (Ballot(number, node) for node in owners[:1])


_GAP = " "
"""Appended to a ballot's proposer, this stands for any number of ballots just above that ballot."""


def _with_gaps(target: Target) -> list[Ballot]:
    given = [one for one in _given_ballots(target) if one < UNLIMITED]
    return sorted([*given, *(Ballot(one.round, one.node + _GAP) for one in (ZERO, *given))], reverse=True)


class _Search:
    """One search over these ballots. A ballot has the same phase-1 quorum in all slots."""

    def __init__(self, target: Target, ballots: list[Ballot], budget: Budget) -> None:
        self._target, self._ballots, self._budget = target, ballots, budget
        self._seen: set[tuple[int, tuple[_Needs, ...]]] = set()

    def run(self) -> _Position | None:
        start = _Position(0, tuple(_Needs(frozenset(), slot.chosen) for slot in self._target.slots.values()))
        return depth_first(start, self._successors, self._is_goal)

    def _is_goal(self, position: _Position) -> bool:
        return position.ballots_done == len(self._ballots) and not any(one.unchosen for one in position.needs)

    def _successors(self, position: _Position) -> Iterator[_Position]:
        target, done = self._target, position.ballots_done
        if done == len(self._ballots):
            return
        ballot = self._ballots[done]
        able = [node for node, promised in target.promises.items() if promised >= ballot]
        slots = zip(target.slots.values(), position.needs, strict=True)
        for moves in product(*(self._moves(slot, needs, ballot, able) for slot, needs in slots)):
            self._budget.spend(len(moves))
            is_used = any(move.voters for move in moves)
            stays = is_used and ballot.node.endswith(_GAP)
            for quorum in combinations(able, target.configuration.q1 if is_used else 0):
                self._budget.spend(len(moves))
                needs, proposals = self._propose(ballot, quorum, moves)
                if (key := (done + (not stays), needs)) not in self._seen:
                    self._seen.add(key)
                    yield _Position(*key, (*proposals, *position.proposals))

    def _propose(
        self, ballot: Ballot, quorum: tuple[NodeId, ...], moves: tuple[_Move, ...]
    ) -> tuple[tuple[_Needs, ...], list[Proposal]]:
        needs, proposals = [], []
        for (number, slot), move in zip(self._target.slots.items(), moves, strict=True):
            added = [(move.value, quorum)] if move.voters and len(slot.values) > 1 else []
            needs.append(_Needs(move.needs.constraints.union(added), move.needs.unchosen))
            if move.voters:
                proposals.append(Proposal(ballot, quorum, number, move.value, move.voters))
        return tuple(needs), proposals

    def _moves(self, slot: Slot, needs: _Needs, ballot: Ballot, able: list[NodeId]) -> list[_Move]:
        """Return what a ballot may have done in a slot. A proposal that left no vote must serve some need."""
        required = {node for node, last in slot.votes.items() if last == ballot}
        moves = [] if required else [_Move(needs)]
        for value in [slot.proposed[ballot]] if ballot in slot.proposed else slot.values:
            barred = {node for other, quorum in needs.constraints if other != value for node in quorum}
            voters = tuple(
                node for node in able if slot.votes.get(node, ZERO) >= ballot and node not in barred
            )
            left = _Needs(
                frozenset(one for one in needs.constraints if set(voters).isdisjoint(one[1])),
                needs.unchosen - {value} if len(voters) >= self._target.configuration.q2 else needs.unchosen,
            )
            if required.issubset(voters) and (required or left != needs):
                moves.append(_Move(left, value, voters))
        return sorted(moves, key=lambda move: len(move.needs.unchosen))


def _describe(target: Target, proposal: Proposal) -> HistoryStep:
    fields = proposal._asdict() | {
        "ballot": str(proposal.ballot if any(target.named) else proposal.ballot.round)
    }
    return HistoryStep("ballot", fields | {"slot": "" if list(target.slots) == [1] else str(proposal.slot)})
