"""Starts a Multi-Paxos replica from an initial state."""

from __future__ import annotations

from typing import Any

from app.consensus import initial_paxos
from app.consensus.configuration import Configuration
from app.consensus.given import Given
from app.consensus.initial import ReplicaState, State, log_value
from app.consensus.log_events import LeaderBelieved
from app.consensus.multipaxos.acceptor import PROMISED, vote_key
from app.consensus.multipaxos.messages import Promise, Vote
from app.consensus.multipaxos.replica import Replica
from app.consensus.protocol import InitialStates
from app.consensus.reachability import Reachability
from app.consensus.values import mark_of
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect, Emit
from app.vocabulary.ids import ZERO, NodeId

FIELDS = ("promised", "log", "commit", "leader", "down")


def examine(settings: object, configuration: Configuration, given: Given) -> State:
    return initial_paxos.examine(given, configuration, configuration.nodes, FIELDS)


def reachability(settings: object, configuration: Configuration, given: Given, state: State) -> Reachability:
    return initial_paxos.reachability(given, configuration, configuration.nodes)


def _votes(replica: ReplicaState) -> list[Vote]:
    values = {slot: log_value(stored.value) for slot, stored in replica.log.items()}
    return [Vote(slot, replica.log[slot].ballot, value, mark_of(value)) for slot, value in values.items()]


def disk(node: NodeId, state: State) -> dict[str, Any]:
    """Return the promise and the votes as an acceptor stores them."""
    replica = state.replicas.get(node)
    if replica is None or replica.promised == ZERO:
        return {}
    return {PROMISED: replica.promised, **{vote_key(vote.slot): vote for vote in _votes(replica)}}


def resume(replica: Replica, at: Moment, state: State) -> list[Effect]:
    """Tell a replica that has just started what it knows to be chosen. A leader has just finished phase 1."""
    node, learner, own = replica.node, replica.learner, state.replicas[replica.node]
    for slot, stored in own.log.items():
        if stored.chosen:
            learner.choose(slot, log_value(stored.value))
    for slot, value in own.learned.items():
        learner.choose(slot, log_value(value))
    effects = replica.advance(at)
    if not own.leader:
        return effects
    ballot = replica.ballot = own.promised
    leader = replica.leader = replica.parts.leader(
        node, replica.settings, ballot, at.now_us, learner.chosen_to + 1, learner.configurations
    )
    for voter, other in state.replicas.items():
        if other.promised >= ballot:
            votes = tuple([vote for vote in _votes(other) if vote.ballot <= ballot])
            leader.on_promise(voter, Promise(ballot, votes, 0))
    return [*effects, Emit(LeaderBelieved(node, node, ballot)), *replica.lead(at, leader)]


INITIAL_STATES = InitialStates(examine, log_value, disk, resume, reachability)
