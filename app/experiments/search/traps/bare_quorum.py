"""A trap for lost votes: two successive quorums overlap in one replica, which fails in between."""

from __future__ import annotations

from typing import Any

from app.experiments.search.traps.base import RESTART_US, Trap
from app.faults import pairs
from app.vocabulary.ids import NodeId


class BareQuorum(Trap):
    """Commit with the smallest quorum, restart or wipe one of its members, and move that member to the minority."""

    def start(self, leader: NodeId) -> None:
        followers = self.followers(leader)
        if len(followers) < 2:
            return
        shared, *rest = followers[: max(1, self.harness.group.configurations[-1].q2 - 1)]
        majority = self.partition((leader, shared, *rest), self.others(leader, shared, *rest))
        if not self.harness.inject(majority, 2 * self.election_us):
            return

        def switch_sides(event: Any) -> None:
            self.harness.submit(majority.repair)
            self.harness.inject(
                self.partition((leader, *rest), self.others(leader, *rest)), 3 * self.election_us
            )
            if self.rng.chance_ppm(500_000) and self.harness.may_wipe(shared):
                self.harness.inject(pairs.wipe(shared), RESTART_US)
            else:
                self.kill_for_up_to(shared, RESTART_US)

        self.write()
        self.when(("value-chosen",), switch_sides, lambda event: event.node == leader)
