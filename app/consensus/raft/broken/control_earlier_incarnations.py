"""Control: a leader that counts what a server said before its disk was wiped for that server's new incarnation.

This is harmless in Raft. The entry that admits the new incarnation is appended after the old one is gone for good, and the
new incarnation counts only once that entry is committed.

- Acknowledgements: the old incarnation can only have acknowledged earlier entries, which are committed by then.
- Votes: a candidate's configuration does not change during its campaign. If it contains the new incarnation, the
  campaign began after the wipe, so the old one never saw the request.

A Multi-Paxos leader reuses its promises for later configurations, so there it is a bug: `counts-earlier-incarnations`.
"""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.leader import Leader
from app.vocabulary.ids import NodeId


class LenientLeader(Leader):
    """Accepts any incarnation up to the member's current one."""

    __slots__ = ()

    def has_votes(self) -> bool:
        current = self.configurations.current
        votes = [
            member for member in current.members if 0 <= self.votes.get(member.node, -1) <= member.incarnation
        ]
        return len(votes) >= current.q1

    def _match(self, node: NodeId, incarnation: int) -> int:
        follower = self.followers.get(node)
        return follower.match if follower is not None and 0 <= follower.incarnation <= incarnation else 0


CONTROL = PlantedBug(
    id="raft-counts-earlier-incarnations",
    kind="control",
    sentence="A leader counts the votes and acknowledgements that a wiped server sent before it rejoined.",
    source="Ongaro, Consensus: Bridging Theory and Practice (2014), section 3.8: rejoining after losing state",
    plants={"leader": LenientLeader},
)
