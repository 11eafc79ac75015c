"""Starts single-decree Paxos from an initial state of its acceptors."""

from __future__ import annotations

from typing import Any

from app.consensus import initial_paxos
from app.consensus.configuration import Configuration
from app.consensus.given import Given
from app.consensus.initial import State
from app.consensus.protocol import InitialStates
from app.consensus.reachability import Reachability
from app.consensus.singledecree.acceptor import PROMISED, VOTE
from app.consensus.singledecree.messages import Proposal, Vote
from app.consensus.singledecree.proposer import TRIED
from app.consensus.singledecree.settings import Settings
from app.consensus.values import mark_of
from app.vocabulary.ids import ZERO, NodeId
from app.vocabulary.replicated import Request, Value

FIELDS = ("promised", "accepted", "value", "down")


def examine(settings: Settings, configuration: Configuration, given: Given) -> State:
    return initial_paxos.examine(given, configuration, settings.proposers, FIELDS)


def reachability(
    settings: Settings, configuration: Configuration, given: Given, state: State
) -> Reachability:
    return initial_paxos.reachability(given, configuration, settings.proposers)


def proposal(text: str) -> Value:
    return (Request("", 0, Proposal(text)),)


def disk(node: NodeId, state: State) -> dict[str, Any]:
    """Return an acceptor's promise and vote, and a proposer's last ballot, which it must not use again."""
    content: dict[str, Any] = {}
    used = [replica.promised for replica in state.replicas.values()]
    used += [vote.ballot for replica in state.replicas.values() for vote in replica.log.values()]
    if own := [ballot for ballot in used if ballot.node == node]:
        content[TRIED] = max(own)
    replica = state.replicas.get(node)
    if replica is not None and replica.promised != ZERO:
        content[PROMISED] = replica.promised
        for stored in replica.log.values():
            value = proposal(stored.value)
            content[VOTE] = Vote(stored.ballot, value, mark_of(value))
    return content


INITIAL_STATES = InitialStates(examine, proposal, disk, reachability=reachability)
