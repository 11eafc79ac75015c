"""A trap for elections that overlap. Random timeouts make these rare."""

from __future__ import annotations

from functools import partial
from typing import Any

from app.experiments.search.traps.base import RESTART_US, Trap
from app.faults import pairs
from app.vocabulary.ids import NodeId


class RivalCandidates(Trap):
    """Make two replicas campaign at once. After a third has voted, silence its candidate and sometimes restart it."""

    def start(self, leader: NodeId) -> None:
        if len(followers := self.followers(leader)) < 2:
            return
        pause_us = self.harness.world.scenario.consensus.election_us_max + self.election_us // 10
        self.harness.idle_until_us = self.harness.now_us + pause_us + self.election_us
        # When the candidates resume, their timeouts have expired. The voters have waited only the minimum.
        for node in followers[:2]:
            self.harness.schedule(
                self.election_us // 20, partial(self.harness.inject, pairs.pause(node), pause_us)
            )
        for node in (leader, *followers[2:]):
            self.harness.inject(pairs.kill(node), pause_us - self.election_us)
        self.when(
            ("ballot-promised",), self._on_vote, lambda event: event.ballot.node in self.others(event.node)
        )

    def _on_vote(self, event: Any) -> None:
        for node in self.others(event.ballot.node):
            self.harness.inject(pairs.cut_link(event.ballot.node, node, False), self.election_us)
        if self.rng.chance_ppm(700_000):
            self.kill_for_up_to(event.node, RESTART_US)
