"""Event logs with unsafe votes or incomplete leaders, and builders for their events."""

from __future__ import annotations

from app.consensus.client import OperationEnded, OperationInvoked
from app.consensus.events import (
    BallotPromised,
    ConfigurationChosen,
    ConfigurationInForce,
    VoteCast,
)
from app.consensus.keys import KeyWritten
from app.consensus.log_events import (
    LeaderElected,
    ReadServed,
    ReplicaBlank,
    ReplicaRejoined,
    ReplicaStarted,
    VotesTrimmed,
)
from app.vocabulary.base import Event
from app.vocabulary.ids import Ballot

ONE, TWO, THREE = Ballot(1, "s1"), Ballot(2, "s2"), Ballot(3, "s3")


def vote(node: str, ballot: Ballot, mark: int = 7, slot: int = 1) -> VoteCast:
    return VoteCast(node, slot, ballot, [], mark, slot)


def promises(ballot: Ballot, *nodes: str) -> list[Event]:
    return [BallotPromised(node, ballot) for node in nodes]


def elected(ballot: Ballot, *nodes: str) -> list[Event]:
    return [*promises(ballot, *nodes), LeaderElected(ballot.node, ballot, nodes, 0, 0)]


def configuration(
    number: int, members: str, q1: int, q2: int, from_slot: int, slot: int = 1
) -> ConfigurationChosen:
    nodes = tuple(members.split())
    return ConfigurationChosen(number, "add", nodes[-1], nodes, (0,) * len(nodes), q1, q2, slot, from_slot)


def first(q1: int, q2: int) -> ConfigurationInForce:
    return ConfigurationInForce(0, ("s1", "s2", "s3"), (0, 0, 0), q1, q2, 1)


def put(number: int = 1) -> list[Event]:
    return [
        OperationInvoked("w1", "a", number, ("put", "k", "x"), 1, 1),
        KeyWritten("k", "x", 1, 5, "a", number),
        OperationEnded("w1", "a", number, "ok", None, 5, 1, 0, 0, 0),
    ]


GET = OperationInvoked("w1", "b", 1, ("get", "k"), 1, 1)

INVALID_LOGS: dict[str, tuple[str, str, list[Event]]] = {
    "a vote without a quorum's promises": (
        "votes-safe", "vote-not-safe", [*promises(ONE, "s1"), vote("s1", ONE)],
    ),
    "a value that was chosen below": (
        "votes-safe", "vote-not-safe",
        [*elected(ONE, "s1", "s2"), vote("s1", ONE, 7), vote("s2", ONE, 7), *promises(TWO, "s2", "s3"), vote("s3", TWO, 8)],
    ),
    "a value that can still be chosen below": (
        "votes-safe", "vote-not-safe",
        [first(2, 2), *promises(ONE, "s1", "s2", "s3"), vote("s1", ONE, 7), *promises(TWO, "s2"), vote("s2", TWO, 8)],
    ),
    "a new leader misses a chosen slot": (
        "leader-completeness", "chosen-slot-not-heard-of",
        [first(2, 2), *elected(ONE, "s1", "s2"), vote("s1", ONE), vote("s2", ONE), ReplicaBlank("s2"),
         ReplicaRejoined("s2", 0), *elected(THREE, "s2", "s3")],
    ),
    "quorums that need not intersect": (
        "configurations", "quorums-do-not-meet", [configuration(1, "s1 s2 s3 s4", 2, 2, 9)],
    ),
    "a configuration used before its window": (
        "configurations", "configuration-too-early", [configuration(1, "s1 s2 s3 s4", 3, 2, 7, slot=5)],
    ),
    "two configurations of one number": (
        "configurations", "two-configurations",
        [configuration(1, "s1 s2 s3 s4", 3, 2, 9), configuration(1, "s1 s2 s3 s5", 3, 2, 9)],
    ),
    "a read that misses what was acknowledged": (
        "reads", "stale-read", [*put(), GET, ReadServed("s1", "b", 1, "k", "read-index", 4)],
    ),
    "a vote is trimmed before it is applied": (
        "recovery", "trimmed-before-applied", [ReplicaStarted("s1", 0, 3, 0), VotesTrimmed("s1", 1, 2, 3)],
    ),
}  # fmt: skip
