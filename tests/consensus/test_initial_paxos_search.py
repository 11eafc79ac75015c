"""The search for a Paxos history uses each phase's own quorum size."""

import pytest

from app.consensus.configuration import Configuration, VoterId
from app.consensus.initial_paxos_search import Slot, Target, decide
from app.vocabulary.ids import ZERO, Ballot

NODES = ("s1", "s2", "s3", "s4")
BALLOT = Ballot(1, "s1")


@pytest.mark.parametrize(
    ("q1", "q2", "promises", "votes", "verdict"),
    [
        (3, 2, 3, 2, "possible"),
        (3, 2, 3, 1, "impossible"),
        (3, 2, 2, 2, "impossible"),
        (2, 3, 3, 3, "possible"),
        (2, 3, 3, 2, "impossible"),
    ],
)
def test_a_chosen_value_needs_q1_promises_and_q2_votes(q1, q2, promises, votes, verdict):
    configuration = Configuration(0, tuple(VoterId(node, 0) for node in NODES), q1, q2)
    promised = dict.fromkeys(NODES, ZERO) | dict.fromkeys(NODES[:promises], BALLOT)
    slot = Slot(dict.fromkeys(NODES[:votes], BALLOT), {BALLOT: "X"}, ["X"], frozenset({"X"}))
    assert decide(Target(configuration, promised, {1: slot}, NODES, [True])).verdict == verdict
