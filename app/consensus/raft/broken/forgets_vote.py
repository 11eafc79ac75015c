"""A restart keeps the term but loses the vote."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.broken.control_no_prevote import NoPreVoteElection
from app.consensus.raft.log import Log
from app.consensus.raft.voter import Voter
from app.vocabulary.ids import Ballot, NodeId


class ForgetfulVoter(Voter):
    """Recovers its term from disk, but not whom it voted for."""

    __slots__ = ()

    def __init__(self, node: NodeId, disk: Mapping[str, Any], log: Log) -> None:
        super().__init__(node, disk, log)
        self.promised = Ballot(self.promised.round, "")


SWITCH = PlantedBug(
    id="raft-forgets-vote-on-restart",
    sentence="A restarted server can vote a second time in the same term.",
    source="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), figure 2: votedFor "
    "is persistent",
    caught_by=("promises", "one-leader", "quorums", "log-matching", "append-only", "agreement"),
    # Pre-votes would prevent two campaigns in one term, and mask the bug.
    plants={"voter": ForgetfulVoter, "election": NoPreVoteElection},
)
