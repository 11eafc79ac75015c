"""Read leases: how long an acceptor withholds promises, and how long the leader may rely on that.

Clocks on different nodes are never compared. The only assumption is that no clock drifts by more than
`drift_ppm_max`.

Gray and Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency" (1989).
Chandra, Griesemer and Redstone, "Paxos Made Live", section 5.2 (master leases).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from app.consensus.configuration import Configuration
from app.consensus.log_events import PrepareDeferred
from app.consensus.tuning import LogSettings
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect, Emit
from app.vocabulary.ids import ZERO, Ballot, NodeId

PPM = 1_000_000
READING_US = 2
"""The margin for rounding: a measured interval can be off by 1 microsecond on both the holder and the granter."""
FOREVER = 1 << 62


def held_for_us(granted_us: int, drift_ppm_max: int) -> int:
    """Return how long the holder may rely on a lease granted for `granted_us`, each measured by its own clock.

    With a drift bound d, the grant lasts at least granted / (1 + d) of real time, and the holder's clock takes at
    most held / (1 - d) to reach `held`. So held = granted * (1 - d) / (1 + d), rounded down.
    """
    if drift_ppm_max == 0:
        return granted_us
    return granted_us * (PPM - drift_ppm_max) // (PPM + drift_ppm_max) - READING_US


def agreed_by(
    held: Sequence[Configuration], marks: Mapping[NodeId, tuple[int, int]], own: tuple[NodeId, int]
) -> int:
    """Return the highest mark that a phase-2 quorum has reached.

    Fewer members would intersect every phase-1 quorum of an even-sized group. But a Raft server that has missed the
    latest commit campaigns in the previous configuration, and only a majority intersects those majorities too.

    held: every configuration that may govern an open slot.
    marks: node -> (incarnation, mark). A mark is the number or send time of the last heartbeat that it answered.
    own: the leader's node and incarnation. The leader counts as having reached every mark.
    A node counts only in the incarnation that is a member. It gets a new one when it rejoins after losing its disk.
    """
    minimum = FOREVER
    for configuration in held:
        needed = configuration.q2
        if configuration.has_member(*own):
            needed -= 1
        if needed <= 0:
            continue
        reached = [
            marks[member.node][1]
            for member in configuration.members
            if member.node != own[0] and member.node in marks and marks[member.node][0] == member.incarnation
        ]
        reached.sort(reverse=True)
        minimum = min(minimum, reached[needed - 1] if len(reached) >= needed else 0)
    return minimum


class Grants:
    """The lease that an acceptor has granted: until `until_us` on its own clock, it promises no ballot above `holder`.

    A grant starts when the heartbeat is received. Grants are kept in memory only, so a starting acceptor makes no
    promises for one full lease. That costs nothing: no lease is longer than `election_us_min`, so a replica would
    not campaign sooner anyway, and it saves a disk write.

    One holder is enough, because only a leader that has outlasted the leases of all lower ballots gets a grant: an
    elected one in Raft, and a ready one in Multi-Paxos, where a replica can be elected in an outdated configuration.

    holder: the highest ballot that was granted a lease, or ZERO if unknown.
    unknown_until_us: until then a lease from before the start may run, whatever `holder` is.
    last_deferred: the last ballot reported as deferred.
    """

    __slots__ = ("grant_us", "holder", "last_deferred", "unknown_until_us", "until_us")

    def __init__(self, settings: LogSettings) -> None:
        self.grant_us = settings.grant_us
        self.holder = ZERO
        self.last_deferred = ZERO
        self.until_us = self.unknown_until_us = 0

    def begin(self, now_us: int) -> None:
        """Wait out a full lease on startup, which covers any lease granted before the restart."""
        self.until_us = self.unknown_until_us = self.grant_until(now_us)

    def grant(self, now_us: int, ballot: Ballot) -> None:
        """Grant a lease to the leader of `ballot`, which may count it from when it sent the heartbeat."""
        if self.grant_us == 0:
            return
        self.until_us = max(self.until_us, self.grant_until(now_us))
        self.holder = max(self.holder, ballot)

    def release(self, ballot: Ballot) -> None:
        """End the lease of a leader that has handed over, and so serves no more reads."""
        if ballot == self.holder:
            self.until_us = self.unknown_until_us

    def grant_until(self, now_us: int) -> int:
        return now_us + self.grant_us

    def defers(self, now_us: int, ballot: Ballot) -> bool:
        """Return whether a promise for `ballot` must wait. Ballots below the holder's can no longer choose a value."""
        return now_us < self.until_us and ballot > self.holder

    def defer(self, at: Moment, node: NodeId, ballot: Ballot) -> list[Effect]:
        """Leave a request unanswered, since the candidate will retry. Emit one event per ballot."""
        if ballot == self.last_deferred:
            return []
        self.last_deferred = ballot
        return [Emit(PrepareDeferred(node, ballot, self.holder, self.until_us, self.until_us - at.now_us))]
