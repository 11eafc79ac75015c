"""A trap for leaders that trust responses from an earlier time in office."""

from __future__ import annotations

from typing import Any

from app.consensus.commands import TransferLeadership
from app.experiments.search.traps.base import WAIT_ELECTIONS, Trap
from app.faults import pairs
from app.faults.hold_message import ReleaseMessage
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import NodeId


class ReturningLeader(Trap):
    """Hold the responses to a leader, let another replica lead, re-elect the first one, and then deliver them."""

    def start(self, leader: NodeId) -> None:
        followers, held = self.followers(leader), list[int]()
        if len(followers) < 2:
            return
        # Only these followers get the leader's last entries. If they are few, its successor overwrites the entries.
        informed = followers[: max(1, len(followers) // 2 - 1)]
        partition = self.partition((leader, *informed), self.others(leader, *informed))
        if not self.harness.inject(partition, WAIT_ELECTIONS * self.election_us):
            return
        self.harness.idle_until_us = self.harness.now_us + WAIT_ELECTIONS * self.election_us

        def hold(sent: MessageSent) -> None:
            if sent.dst == leader and self.harness.inject(pairs.hold_message(sent.id), 8 * self.election_us):
                held.append(sent.id)

        def hand_back(event: Any) -> None:
            self.harness.submit(partition.repair)
            for tenths in (1, 5, 10):
                self.harness.submit_after(tenths * self.election_us // 10, TransferLeadership(leader))
            trigger = self.rng.pick(("leader-elected", "leader-elected", "leader-ready"))
            self.when(
                (trigger,),
                lambda event: self._deliver(leader, informed, held),
                lambda event: event.node == leader,
            )

        self.on_each_send(self.election_us // 2, hold)
        for client in self.clients * 2:
            self.write(client)
        # With a burst of retries, the successor's log would soon be longer than the one that it overwrites.
        self.harness.schedule(self.election_us // 10, lambda: self.pause_clients(3 * self.election_us))
        if 2 * len(informed) + 1 >= len(followers):
            self.harness.submit_after(self.election_us, partition.repair)
        self.when(("leader-ready",), hand_back, lambda event: event.node != leader)

    def _deliver(self, leader: NodeId, informed: list[NodeId], held: list[int]) -> None:
        """Release the old responses, and keep their senders from sending current ones."""
        self.harness.idle_until_us = 0
        for node in informed:
            self.inject_briefly(pairs.cut_link(leader, node, False))
        for message in held:
            self.harness.submit(ReleaseMessage(message))
        self.read_repeatedly(2, self.election_us // 4)
