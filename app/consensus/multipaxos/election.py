"""Leader election. ("Paxos Made Simple", section 2.4: a distinguished proposer)

Pre-votes keep a campaign from disrupting a leader that a majority can reach. They do not prevent a second leader: a
voter may grant a pre-vote, hear from its leader again, and then receive the prepare, which it still promises.
Rejecting it would amount to a lease for every leader, including the wait after each restart (see `leases`). Without
`reads: lease` nothing depends on that: the old leader can no longer choose values, and it steps down once it meets
the higher ballot or fails a quorum check.
"""

from __future__ import annotations

from app.consensus.candidacy import Candidacy
from app.consensus.multipaxos.messages import PreVote, PreVoteReply
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect, Send
from app.vocabulary.ids import Ballot, NodeId


class Election(Candidacy):
    """A candidacy that does not compare logs, since a new leader fetches the slots it lacks."""

    __slots__ = ()

    def ask(self, at: Moment, promised: Ballot, chosen_to: int) -> list[Effect]:
        """Send a pre-vote request to all voters."""
        ballot = self.next_ballot(promised)
        return self.start_prevote(at, ballot, PreVote(ballot, chosen_to, at.now_us))

    def on_prevote(
        self, at: Moment, sender: NodeId, message: PreVote, promised: Ballot, chosen_to: int, leads: bool
    ) -> list[Effect]:
        """Grant a pre-vote unless this replica recently heard from a leader or the ballot is too low."""
        self.observe_ballot(promised)
        # A non-voter whose log is not ahead of ours was removed. The reply's `chosen_to` makes it catch up and find
        # out.
        member = self.configurations.is_member(sender) or message.chosen_to > chosen_to
        granted = member and self.grants_prevote(at, message.ballot, promised, leads)
        return [Send(sender, PreVoteReply(message.ballot, granted, promised, chosen_to, message.asked_us))]
