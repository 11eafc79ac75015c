"""A trap for catch-up and snapshots: a replica falls behind, possibly with entries that were never committed."""

from __future__ import annotations

from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.duplicate_message import DuplicateMessage
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import NodeId

COPIES_MAX = 2
"""The number of messages of each kind that are delivered twice."""


class LaggingReplica(Trap):
    """Isolate a replica during writes, reconnect it, and deliver the messages of its catch-up again later."""

    def start(self, leader: NodeId) -> None:
        node = self.rng.pick((leader, *self.followers(leader)[:1]))
        isolation_us = self.rng.uniform_int(1, 2) * self.election_us + (node == leader) * self.election_us
        if not self.harness.inject(self.partition([node], self.others(node)), isolation_us):
            return
        for client in self.clients * 3:
            self.write(client)
        if node == leader and self.rng.chance_ppm(500_000):
            # The others write little, so the isolated leader keeps the longest log.
            self.harness.schedule(self.election_us // 10, lambda: self.pause_clients(isolation_us))
        self.harness.schedule(isolation_us, lambda: self._repeat_messages(node))

    def _repeat_messages(self, node: NodeId) -> None:
        copied: list[str] = []

        def copy(sent: MessageSent) -> None:
            if node in (sent.src, sent.dst) and copied.count(sent.kind) < COPIES_MAX:
                copied.append(sent.kind)
                self.harness.submit(DuplicateMessage(sent.id))
                self.harness.inject(
                    pairs.hold_message(sent.id), self.rng.uniform_int(1, 3 * self.election_us)
                )

        self.on_each_send(self.election_us, copy)
        if self.rng.chance_ppm(300_000):
            self.harness.schedule(self.election_us, lambda: self.depose(self.harness.leader() or node))
