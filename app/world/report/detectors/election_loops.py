"""Report the elections that a broken link keeps causing as one episode."""

from __future__ import annotations

from itertools import combinations

from app.world.report.causes import separating
from app.world.report.context import Context, EpisodeBegan, FaultsChanged, LeaderChanged
from app.world.report.detector import Detector, on
from app.world.report.model import Episode

KIND = "election-loop"
CALM_TIMEOUTS = 2
"""A loop is over once a leader has lasted this many of the longest election timeouts."""


class ElectionLoops(Detector):
    """A loop begins with its second election. It takes over the `no-leader` episodes as they end.

    elected_us: when the latest election ended. is_electing: one of the loop has begun since.
    """

    KINDS = (KIND,)

    elected_us: int = 0
    is_electing: bool = False

    @on(EpisodeBegan)
    def on_episode(self, context: Context, signal: EpisodeBegan) -> None:
        election, loop = signal.episode, context.ongoing(KIND)
        if election.kind not in ("no-leader", "no-quorum"):
            return
        if not _is_due_to_link(context, election):
            context.end(KIND, at_us=None if self.is_electing else self.elected_us)
            return
        if loop is None:
            ended = context.episodes.ended_since(context.now_us - _calm_us(context))
            first = next((other for _, other in ended if other.kind in ("no-leader", "no-quorum")), None)
            if first is None or not _is_due_to_link(context, first):
                return
            loop = context.begin(KIND, "", first.severity, first.cause, first.from_us)
            context.episodes.absorb(loop, "no-leader ", keeps_downtime=True)
        context.episodes.update(loop, election.affected, count=loop.details.get("count", 1) + 1)
        self.is_electing = True

    @on(LeaderChanged)
    def on_leader(self, context: Context, signal: LeaderChanged) -> None:
        if context.leader:
            self.elected_us, self.is_electing = context.now_us, False
            if loop := context.ongoing(KIND):
                context.episodes.absorb(loop, "no-leader ", keeps_downtime=True)
                self.wake_at(context, context.now_us + _calm_us(context))

    @on(FaultsChanged)
    def on_faults(self, context: Context, signal: FaultsChanged) -> None:
        if (loop := context.ongoing(KIND)) and not _has_broken_link(context, loop):
            context.end(KIND)

    def on_due(self, context: Context) -> None:
        if context.now_us < (due_us := self.elected_us + _calm_us(context)):
            self.wake_at(context, due_us)
        elif context.leader:
            context.end(KIND, at_us=self.elected_us)


def _calm_us(context: Context) -> int:
    return CALM_TIMEOUTS * int(context.constants.get("election_us_max", 0))


def _has_broken_link(context: Context, episode: Episode) -> bool:
    """Return whether an episode's cause still separates two running replicas."""
    keys = separating(context.cluster, list(combinations(context.responses.running("storage"), 2)))
    return episode.cause is not None and episode.cause in map(context.causes.active.get, keys)


def _is_due_to_link(context: Context, election: Episode) -> bool:
    """Return whether a link that was already broken led to an election."""
    is_delayed = election.cause is not None and election.cause.at_us < election.from_us
    return election.kind == "no-leader" and is_delayed and _has_broken_link(context, election)
