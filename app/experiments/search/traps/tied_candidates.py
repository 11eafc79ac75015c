"""A trap for ballots that differ only in their proposer, and for leaders that must choose between their votes."""

from __future__ import annotations

from typing import Any

from app.consensus.commands import TimeOutNode
from app.experiments.search.traps.base import RESTART_US, Trap
from app.faults import pairs
from app.vocabulary.ids import NodeId

TRIGGERS = (("value-chosen",), ("value-chosen",), ("leader-ready",), ("leader-elected",))


class TiedCandidates(Trap):
    """Let two candidates of one round win in turn, silence each with a partly replicated slot, and elect a third."""

    def start(self, leader: NodeId) -> None:
        if len(self.followers(leader)) < 2 or self.harness.now_us < self.harness.idle_until_us:
            return
        self.harness.idle_until_us = self.harness.now_us + 3 * self.election_us
        self.kill_for_up_to(leader, RESTART_US)
        self.when(("campaign-started",), self._add_rival, lambda event: True)

    def _add_rival(self, first: Any) -> None:
        """Pause a candidate before anyone has heard of its ballot, so that the next one picks the same round."""

        def race(second: Any) -> None:
            self.harness.inject(pairs.pause(second.node), self.election_us)
            lower, higher = sorted((first, second), key=lambda event: event.ballot)
            self._elect_in_turn(lower.node, higher.node)

        self.harness.inject(pairs.pause(first.node), self.election_us)
        self.when(("campaign-started",), race, lambda event: event.node != first.node)
        for rival in self.followers(first.node):
            if self.harness.submit(TimeOutNode(rival)):
                break

    def _elect_in_turn(self, lower: NodeId, higher: NodeId) -> None:
        apart = self.partition([higher], self.others(higher))

        def elect_higher(event: Any) -> None:
            self.harness.submit(apart.repair)
            silenced = self.partition([lower], self.others(lower))
            self.harness.inject(silenced, 2 * self.election_us)
            self.harness.submit(pairs.pause(higher).repair)
            self.when(
                self.rng.pick(TRIGGERS),
                lambda event: elect_third(silenced),
                lambda event: event.node == higher,
            )

        def elect_third(silenced: pairs.FaultPair) -> None:
            self.harness.submit(silenced.repair)
            if self.rng.chance_ppm(350_000):
                return  # The loser, with its own vote, follows the winner instead.
            self.inject_briefly(pairs.kill(higher))
            self.kill_for_up_to(lower, RESTART_US)
            third = self.rng.pick((lower, lower, *self.followers(higher)[:1]))
            self.harness.submit_after(self.election_us + 2 * RESTART_US, TimeOutNode(third))
            if self.rng.chance_ppm(400_000):
                self.when(("ballot-promised",), try_again, lambda event: event.node == third)

        def try_again(event: Any) -> None:
            """Fail a campaign at its first promise, which is then newer than every vote."""
            self.kill_for_up_to(event.node, RESTART_US)
            for node in self.others(event.node):
                self.harness.inject(pairs.cut_link(event.node, node, False), self.election_us // 2)
            self.harness.submit_after(self.election_us + 2 * RESTART_US, TimeOutNode(event.node))

        self.harness.inject(apart, self.election_us)
        self.harness.submit(pairs.pause(lower).repair)
        self.when(("leader-elected",), elect_higher, lambda event: event.node == lower)
