"""A trap for elections that overlap. Random timeouts make these rare."""

from __future__ import annotations

from functools import partial
from typing import Any

from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.vocabulary.ids import NodeId


class RivalCandidates(Trap):
    """Pause the replicas until all election timers have expired, and resume them together. Sometimes restart voters."""

    def start(self, leader: NodeId) -> None:
        pause_us = self.harness.world.scenario.consensus.election_us_max + self.election_us // 10
        self.kill_for_up_to(leader, 1)
        self.harness.idle_until_us = self.harness.now_us + pause_us
        self.harness.schedule(self.election_us // 10, partial(self._pause, pause_us))

    def _pause(self, pause_us: int) -> None:
        voter, *candidates = self.others()
        for node in candidates:
            self.harness.inject(pairs.pause(node), pause_us)
        # One candidate's messages arrive after the voter has answered another's.
        delay_us = self.rng.uniform_int(1, self.election_us // 10)
        self.harness.inject(pairs.delay_link(candidates[0], voter, delay_us), pause_us + self.election_us)
        if self.rng.chance_ppm(500_000):
            self.harness.schedule(pause_us, partial(self._restart_next_voter, 2))

    def _restart_next_voter(self, remaining: int) -> None:
        def restart(event: Any) -> None:
            self.kill_for_up_to(event.node, 1)
            if remaining:
                self._restart_next_voter(remaining - 1)

        self.when(("ballot-promised",), restart, lambda event: event.ballot.node != event.node)
