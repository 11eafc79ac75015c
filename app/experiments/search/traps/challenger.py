"""A trap for replicas that support two leaders, who cannot reach each other."""

from __future__ import annotations

from typing import Any

from app.experiments.search.traps.base import RESTART_US, Trap
from app.faults import pairs
from app.vocabulary.ids import NodeId


class Challenger(Trap):
    """Cut one follower off from an idle leader, so that it campaigns. Then read, and sometimes restart the voters."""

    def start(self, leader: NodeId) -> None:
        if not (followers := self.followers(leader)) or self.harness.now_us < self.harness.idle_until_us:
            return
        self.harness.idle_until_us = self.harness.now_us + 4 * self.election_us
        # The writes in progress finish first, so that the challenger's log is complete.
        self.harness.schedule(self.election_us // 2, lambda: self._cut(leader, *followers))

    def _cut(self, leader: NodeId, challenger: NodeId, *voters: NodeId) -> None:
        def restart_voters(event: Any) -> None:
            for node in voters:
                self.kill_for_up_to(node, RESTART_US)

        def read(event: Any) -> None:
            self.read_repeatedly(3, self.election_us // 20)

        def is_challenger(event: Any) -> bool:
            return bool(event.node == challenger)

        self.harness.inject(pairs.cut_link(leader, challenger, True), 3 * self.election_us)
        if self.rng.chance_ppm(500_000):
            self.when(("prevote-started", "campaign-started"), restart_voters, is_challenger)
        self.when(("leader-elected",), read, is_challenger)
