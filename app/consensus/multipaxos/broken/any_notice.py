"""A commit notice is applied to votes from any ballot."""

from __future__ import annotations

from collections.abc import Mapping

from app.consensus.multipaxos.learner import Learner
from app.consensus.multipaxos.messages import Vote
from app.consensus.planted_bug import PlantedBug
from app.vocabulary.ids import Ballot


class AnyBallotLearner(Learner):
    """Treats the local vote as chosen in every slot that a commit notice covers."""

    __slots__ = ()

    def on_notice(self, ballot: Ballot, up_to: int, votes: Mapping[int, Vote]) -> None:
        self.known_to = max(self.known_to, up_to)
        for slot in range(self.chosen_to + 1, up_to + 1):
            if slot in votes:
                self.choose(slot, votes[slot].value)


SWITCH = PlantedBug(
    id="believes-notice-in-any-ballot",
    sentence="On a commit notice, a replica treats its own vote as the chosen value, even if it is from another ballot.",
    source="Lamport, Paxos Made Simple (2001), section 2.3; Junqueira, Reed and Serafini, Zab (2011), section 2",
    caught_by=("applied", "equal-states", "agreement"),
    plants={"learner": AnyBallotLearner},
)
