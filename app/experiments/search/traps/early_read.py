"""A trap for new leaders that serve clients before they know everything that is committed."""

from __future__ import annotations

from typing import Any

from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.heal import EndFault
from app.faults.slow_disk import SlowDisk
from app.vocabulary.ids import NodeId


class EarlyRead(Trap):
    """Replace a leader just after a commit, delay its successor's first commit with slow disks, and read meanwhile."""

    def start(self, leader: NodeId) -> None:
        def depose(event: Any) -> None:
            self.harness.idle_until_us = self.harness.now_us + 2 * self.election_us
            self.depose(event.node)
            self.when(("leader-elected",), read, lambda event: True)

        def read(event: Any) -> None:
            for node in self.followers(event.node):
                slow = pairs.FaultPair(SlowDisk(node, 100), EndFault(f"slow-disk:{node}"))
                self.harness.inject(slow, self.election_us // 2)
            self.read_repeatedly(4, self.election_us // 8)

        self.write()
        self.when(("value-chosen",), depose, lambda event: True)
