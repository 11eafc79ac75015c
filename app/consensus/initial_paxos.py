"""Completes and checks an initial state of Paxos acceptors. Single-decree Paxos has only slot 1.

The rules are the invariants of Lamport's Voting.tla, as far as the acceptors' latest votes show them. `q1` and `q2`
are the phase-1 and phase-2 quorum sizes.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from itertools import combinations

from msgspec.structs import replace

from app.consensus.configuration import Configuration
from app.consensus.given import (
    ROUND_MAX,
    Cell,
    Given,
    GivenReplica,
    cells_of,
    form_problems,
    round_of,
    text_of,
)
from app.consensus.initial import Place, Problem, ReplicaState, State, Stored
from app.consensus.initial_paxos_search import UNLIMITED, Proposal, Slot, Target, decide, find_history
from app.consensus.reachability import Reachability
from app.vocabulary.ids import ZERO, Ballot, NodeId

Votes = dict[NodeId, Stored]
"""The votes in one slot."""


def examine(
    given: Given, configuration: Configuration, proposers: tuple[NodeId, ...], fields: tuple[str, ...]
) -> State:
    """Fill in what is omitted, and find the broken rules. `fields` are those that the protocol has."""
    reader = _Reader(given, configuration, proposers)
    if problems := (*form_problems(given, configuration.nodes, fields), *reader.problems):
        return State(reader.replicas(), {}, problems)
    state = _checked(reader.replicas(), configuration)
    # The defaults may be at fault. A history shows which values fit instead.
    if state.problems and reader.has_omissions() and (history := find_history(reader.target())):
        completed = _checked(reader.replicas_after(history), configuration)
        return state if completed.problems else completed
    return state


def reachability(given: Given, configuration: Configuration, proposers: tuple[NodeId, ...]) -> Reachability:
    """Search for a history of a state that breaks no rule."""
    return decide(_Reader(given, configuration, proposers).target())


def _checked(replicas: dict[NodeId, ReplicaState], configuration: Configuration) -> State:
    slots: dict[int, Votes] = {}
    for node, replica in replicas.items():
        for slot, vote in replica.log.items():
            slots.setdefault(slot, {})[node] = vote
    rules = _Rules(replicas, dict(sorted(slots.items())), configuration)
    problems = (
        (*rules.promises(), *rules.one_value_per_ballot())
        or (*rules.prepared(), *rules.proposers(), *rules.leaders())
        or tuple(rules.safe_votes())
        or tuple(rules.chosen_marks())
    )
    return State(replicas, {} if problems else rules.chosen(), problems)


class _Reader:
    """Parses the ballots, and fills in omitted proposers, values and promises.

    _ballots: place -> its ballot. Until `_name_proposers` has run, the node may be "".
    """

    def __init__(self, given: Given, configuration: Configuration, proposers: tuple[NodeId, ...]) -> None:
        given = {node: given.get(node, GivenReplica()) for node in configuration.nodes}
        self._configuration = configuration
        self.problems: list[Problem] = []
        self._given, self._proposers = given, proposers
        self._cells = {node: cells_of(replica) for node, replica in given.items()}
        self._ballots: dict[Place, Ballot] = {}
        for node, replica in given.items():
            if text := text_of(replica.promised):
                self._parse((node, "promised"), text)
            for slot, cell in self._cells[node].items():
                if cell.ballot or not self._is_marked(node, slot):
                    self._parse((node, slot), cell.ballot)
        self._named = [bool(ballot.node) for ballot in self._ballots.values() if ballot.round]
        self._name_proposers()

    def _is_marked(self, node: NodeId, slot: int) -> bool:
        return self._cells[node][slot].chosen or slot <= self._given[node].commit

    def _parse(self, place: Place, text: str) -> None:
        """Parse a ballot. Its proposer may be absent from the cluster, as in a figure that shows only acceptors."""
        prefix = self._proposers[0].rstrip("0123456789")
        number, dot, name = text.partition(".")
        name = prefix + name if name.isdigit() else name
        is_known = not dot or name in self._proposers or re.fullmatch(re.escape(prefix) + "[1-9]", name)
        if text == "0" and place[1] == "promised":
            self._ballots[place] = ZERO
        elif (round_ := round_of(number)) and is_known:
            self._ballots[place] = Ballot(round_, name)
        else:
            fields = {"node": place[0], "text": text[:20], "limit": ROUND_MAX, "proposer": self._proposers[0]}
            self.problems.append(Problem("paxos-bad-ballot", (place,), fields))

    def _name_proposers(self) -> None:
        """Give all ballots that are only a round the same proposer as the others of that round."""
        ballots = self._ballots
        named = {ballot.round: ballot for ballot in sorted(ballots.values()) if ballot.node} | {0: ZERO}
        for place, ballot in list(ballots.items()):
            if not ballot.node:
                ballots[place] = named.get(ballot.round) or Ballot(ballot.round, self._proposer(ballot.round))

    def _proposer(self, round_: int) -> NodeId:
        """Pick a round's proposer: preferably a leader in that round, then one that may have promised it."""
        top = max([ballot.round for ballot in self._ballots.values()], default=0)

        def fit(node: NodeId) -> tuple[bool, bool]:
            promised = self._ballots.get((node, "promised"), Ballot(top, "")).round
            return (self._given[node].leader and promised == round_, promised >= round_)

        if self._proposers[0] not in self._given:
            return self._proposers[(round_ - 1) % len(self._proposers)]
        return max([node for node in self._proposers if node in self._given], key=fit)

    def has_omissions(self) -> bool:
        """Return whether some entry lacks its ballot or its value."""
        return any(
            not (cell.ballot and cell.value) for cells in self._cells.values() for cell in cells.values()
        )

    def target(self) -> Target:
        """Return the state without any defaults, for the search."""
        promises = {node: self._ballots.get((node, "promised"), UNLIMITED) for node in self._given}
        numbers = sorted({slot for cells in self._cells.values() for slot in cells})
        proposers = sorted({*self._proposers, *(one.node for one in self._ballots.values() if one.round)})
        slots = {slot: self._slot(slot) for slot in numbers}
        return Target(self._configuration, promises, slots, tuple(proposers), self._named)

    def _slot(self, slot: int) -> Slot:
        cells = {node: cells[slot] for node, cells in self._cells.items() if slot in cells}
        votes = {node: self._ballots.get((node, slot), UNLIMITED) for node in cells}
        proposed = {ballot: value for ballot, value in self._written(slot) if value}
        chosen = {
            node: cell.value or self._value(slot, votes[node])
            for node, cell in cells.items()
            if self._is_marked(node, slot)
        }
        proposed |= {votes[node]: value for node, value in chosen.items()}
        values = sorted({*proposed.values(), *chosen.values()}) or [self._value(slot, UNLIMITED)]
        return Slot(votes, proposed, values, frozenset(chosen.values()))

    def replicas_after(self, history: tuple[Proposal, ...]) -> dict[NodeId, ReplicaState]:
        """Take the omitted ballots and values from a history. A replica can learn a value without accepting it."""
        last = {(node, one.slot): one for one in history for node in one.voters}
        logs: dict[NodeId, dict[int, Stored]] = {node: {} for node in self._given}
        learned: dict[NodeId, dict[int, str]] = {node: {} for node in self._given}
        for node, cells in self._cells.items():
            for slot, cell in cells.items():
                vote, value = last.get((node, slot)), cell.value or self._value(slot, UNLIMITED)
                if vote and (cell.ballot or vote.value == value):
                    logs[node][slot] = Stored(
                        vote.ballot, cell.value or vote.value, self._is_marked(node, slot)
                    )
                else:
                    learned[node][slot] = value
        return {node: replace(one, learned=learned[node]) for node, one in self._with_promises(logs).items()}

    def replicas(self) -> dict[NodeId, ReplicaState]:
        return self._with_promises({node: self._log(node) for node in self._given})

    def _with_promises(self, logs: dict[NodeId, dict[int, Stored]]) -> dict[NodeId, ReplicaState]:
        promises = {node: self._ballots.get((node, "promised")) for node in self._given}
        voted = [vote.ballot for log in logs.values() for vote in log.values()]
        top = max([ZERO, *voted, *self._ballots.values()])
        for node, replica in self._given.items():
            if replica.leader and promises[node] is None:
                promises[node] = top = top if top.node == node else Ballot(top.round + 1, node)
        led = [promises[node] or ZERO for node, replica in self._given.items() if replica.leader]
        replicas = {}
        for node, replica in self._given.items():
            own = [ballot for ballot in self._ballots.values() if ballot.node == node]
            promised = promises[node] or max([ZERO, *voted, *led, *own])
            replicas[node] = ReplicaState(promised, logs[node], replica.leader, replica.down)
        return replicas

    def _log(self, node: NodeId) -> dict[int, Stored]:
        log = {}
        for slot, cell in self._cells[node].items():
            ballot = self._ballots.get((node, slot))
            if ballot is None and not cell.ballot and self._is_marked(node, slot):
                ballot = self._chosen_ballot(node, slot, cell)
            if ballot is not None:
                log[slot] = Stored(
                    ballot, cell.value or self._value(slot, ballot), self._is_marked(node, slot)
                )
        return log

    def _written(self, slot: int) -> list[tuple[Ballot, str]]:
        """Return the ballots in a slot with the values given for them, lowest first."""
        places = [node for node in self._given if (node, slot) in self._ballots]
        return sorted((self._ballots[node, slot], self._cells[node][slot].value) for node in places)

    def _value(self, slot: int, ballot: Ballot) -> str:
        """Return the value given for this ballot, else for the nearest lower one, else for any in the slot."""
        written = [(other, value) for other, value in self._written(slot) if value]
        lower = [value for other, value in written if other <= ballot]
        marked = [cells[slot].value for cells in self._cells.values() if slot in cells and cells[slot].value]
        return lower[-1] if lower else written[0][1] if written else marked[0] if marked else f"v{slot}"

    def _chosen_ballot(self, node: NodeId, slot: int, cell: Cell) -> Ballot:
        """Return a ballot for a chosen value that has none: one with that value, or else a new one."""
        written = self._written(slot)
        same = [ballot for ballot, value in written if cell.value in ("", value or self._value(slot, ballot))]
        promised = self._ballots.get((node, "promised"))
        allowed = [ballot for ballot in same if promised is None or ballot <= promised]
        if same:
            return allowed[-1] if allowed else same[0]
        round_ = written[-1][0].round + 1 if written else 1
        named = [ballot for ballot in self._ballots.values() if ballot.round == round_]
        return min(named, default=Ballot(round_, self._proposer(round_)))


class _Rules:
    """Each rule yields its violations, and assumes that the earlier ones in `examine` hold."""

    def __init__(
        self, replicas: Mapping[NodeId, ReplicaState], slots: dict[int, Votes], configuration: Configuration
    ) -> None:
        self._replicas, self._slots = replicas, slots
        self._q1, self._q2 = configuration.q1, configuration.q2

    def _cells(self, slot: int, *ballots: Ballot) -> tuple[Place, ...]:
        return tuple((node, slot) for node, vote in self._slots[slot].items() if vote.ballot in ballots)

    def _values(self, slot: int) -> list[tuple[Ballot, str]]:
        return sorted({vote.ballot: vote.value for vote in self._slots[slot].values()}.items())

    def promises(self) -> Iterator[Problem]:
        for node, replica in self._replicas.items():
            above = [slot for slot, vote in replica.log.items() if vote.ballot > replica.promised]
            if above:
                ballot, promised = replica.log[above[0]].ballot, replica.promised
                fields = {
                    "node": node,
                    "ballot": str(ballot),
                    "promised": str(promised) if promised.round else 0,
                }
                cells: tuple[Place, ...] = (*((node, slot) for slot in above), (node, "promised"))
                yield Problem("paxos-above-promise", cells, fields)

    def one_value_per_ballot(self) -> Iterator[Problem]:
        for slot, votes in self._slots.items():
            for (node, one), (other, two) in combinations(votes.items(), 2):
                if one.ballot == two.ballot and one.value != two.value:
                    fields = {"node": node, "other": other, "slot": slot, "ballot": str(one.ballot)}
                    yield Problem("paxos-two-values", ((node, slot), (other, slot)), fields)
                    break

    def prepared(self) -> Iterator[Problem]:
        """Check that a quorum has promised the highest ballot with a vote, and so all others."""
        top = max([ballot for slot in self._slots for ballot, _ in self._values(slot)], default=ZERO)
        lower = [node for node, replica in self._replicas.items() if replica.promised < top]
        if len(self._replicas) - len(lower) < self._q1:
            cells = [cell for slot in self._slots for cell in self._cells(slot, top)]
            fields = {"ballot": str(top), "quorum": self._q1, "nodes": lower}
            yield Problem("paxos-not-prepared", (*cells, *((node, "promised") for node in lower)), fields)

    def proposers(self) -> Iterator[Problem]:
        """Check that no replica can reuse its ballot. A replica's promise is its only record of its ballots."""
        used = [replica.promised for replica in self._replicas.values()]
        used += [ballot for slot in self._slots for ballot, _ in self._values(slot)]
        for node, replica in self._replicas.items():
            own = max([ballot for ballot in used if ballot.node == node], default=ZERO)
            if own.round > replica.promised.round:
                yield Problem("paxos-own-ballot", ((node, "promised"),), {"node": node, "ballot": str(own)})

    def leaders(self) -> Iterator[Problem]:
        for node, replica in self._replicas.items():
            count = sum(other.promised == replica.promised for other in self._replicas.values())
            if replica.leader and (replica.promised.node != node or count < self._q1):
                cells = ((node, "leader"), (node, "promised"))
                yield Problem("paxos-leader", cells, {"node": node, "quorum": self._q1})

    def safe_votes(self) -> Iterator[Problem]:
        """Check P2c: a ballot's phase 1 needs a quorum that can never vote for another value in a lower ballot."""
        for slot in self._slots:
            for (lower, other), (ballot, value) in combinations(self._values(slot), 2):
                voters = [node for node, _ in self._cells(slot, lower)]
                free = [n for n, one in self._replicas.items() if one.promised > lower and n not in voters]
                if other != value and len(free) < self._q1:
                    fields = {"slot": slot, "ballot": str(ballot), "value": value, "nodes": voters}
                    fields |= {"lower": str(lower), "other": other}
                    rule = "paxos-contradicts-chosen" if len(voters) >= self._q2 else "paxos-not-adopted"
                    yield Problem(rule, self._cells(slot, lower, ballot), fields)
                    break

    def _settled(self, slot: int) -> Stored | None:
        """Return the highest ballot's value if a quorum has accepted it since the last other value."""
        values = self._values(slot)
        since, value = values.pop()
        while values and values[-1][1] == value:
            since = values.pop()[0]
        count = sum(vote.ballot >= since for vote in self._slots[slot].values())
        return Stored(since, value) if count >= self._q2 else None

    def chosen_marks(self) -> Iterator[Problem]:
        for slot, votes in self._slots.items():
            settled = self._settled(slot)
            for node, vote in votes.items():
                if vote.chosen and (settled is None or settled.value != vote.value):
                    fields = {"node": node, "slot": slot, "value": vote.value, "quorum": self._q2}
                    yield Problem("paxos-not-chosen", tuple((other, slot) for other in votes), fields)
                    break

    def chosen(self) -> dict[int, Stored]:
        """Return the values that are marked as chosen, or that a quorum has accepted in one ballot."""
        chosen = {}
        for slot, votes in self._slots.items():
            counts = [len(self._cells(slot, ballot)) for ballot, _ in self._values(slot)]
            is_certain = max(counts) >= self._q2 or any(vote.chosen for vote in votes.values())
            is_certain |= any(slot in replica.learned for replica in self._replicas.values())
            if is_certain and (settled := self._settled(slot)):
                chosen[slot] = settled
        return chosen
