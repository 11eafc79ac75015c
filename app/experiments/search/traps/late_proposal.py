"""A trap for replicas that accept a proposal from a leader that has been replaced.

The proposal is held back, and delivered after its receiver, which missed the election, has heard from the next leader
or voted for it.
"""

from __future__ import annotations

from typing import Any

from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.hold_message import HoldMessage, ReleaseMessage
from app.vocabulary.commands import KillNode, RestartNode
from app.vocabulary.ids import NodeId

HELD_MAX = 4
VOTES = ("vote-cast", "entry-stored")


class LateProposal(Trap):
    """Hold the leader's messages to one replica, isolate that replica during an election, then deliver both proposals."""

    def start(self, leader: NodeId) -> None:
        if not (followers := self.followers(leader)):
            return
        self.write()
        if self.rng.chance_ppm(500_000):
            self.when(
                VOTES, lambda event: self._hold(leader, followers[0]), lambda event: event.node == leader
            )
            return

        def lose_other_copies(event: Any) -> None:
            for node in followers[1:]:
                self.harness.inject(pairs.cut_link(leader, node, False), self.election_us // 10)
            self.pause_clients(4 * self.election_us)
            self._hold(leader, followers[0], "leader-ready", ("leader-believed",))

        disk = self.harness.fault_context.machines[leader].disk
        self.when(
            ("message-sent",), lose_other_copies, lambda event: event.src == leader and bool(disk.unsynced)
        )

    def _hold(
        self,
        leader: NodeId,
        isolated: NodeId,
        reconnect_on: str = "leader-elected",
        deliver_on: tuple[str, ...] = VOTES,
    ) -> None:
        flights = self.harness.fault_context.network.flights.values()
        in_flight = [flight.id for flight in flights if flight.src == leader and flight.dst == isolated]
        held = [message for message in in_flight[:HELD_MAX] if self.harness.submit(HoldMessage(message))]
        if not held:
            return
        partition = self.partition((isolated,), (*self.others(isolated), *self.clients))
        if not self.harness.submit(partition.fault):
            return
        self.kill_for_up_to(leader, self.election_us)

        def reconnect(event: Any) -> None:
            self.harness.submit(partition.repair)
            self.when(
                deliver_on, lambda event: self._deliver(isolated, held), lambda event: event.node == isolated
            )

        self.when((reconnect_on,), reconnect, lambda event: event.node != isolated)
        self.harness.submit_after(6 * self.election_us, partition.repair)
        for message in held:
            self.harness.submit_after(8 * self.election_us, ReleaseMessage(message))

    def _deliver(self, isolated: NodeId, held: list[int]) -> None:
        """Release the held messages, either immediately or after restarting the receiver from its disk."""
        after_us = 0
        if self.rng.chance_ppm(500_000) and self.harness.submit(KillNode(isolated)):
            after_us = self.rng.uniform_int(1, self.election_us // 4)
            self.harness.submit_after(after_us, RestartNode(isolated))
        for message in held:
            self.harness.submit_after(after_us + 1, ReleaseMessage(message))
