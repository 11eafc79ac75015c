"""A trap for what a leader learns from others: it catches up after it has been replaced, without hearing of that."""

from __future__ import annotations

from typing import Any

from app.consensus.commands import TimeOutNode, TransferLeadership
from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.deliver_message import DeliverMessage
from app.simulation.flight import Flight
from app.vocabulary.ids import NodeId

ISOLATION_ELECTIONS = 2
"""How long each partition lasts, in minimum election timeouts."""


class OvertakenLeader(Trap):
    """Elect one of a minority that is behind, and cut it off. Answer its requests only once it has a successor."""

    def start(self, leader: NodeId) -> None:
        followers, away_us = self.followers(leader), self.election_us // 5
        minority = followers[: len(followers) // 2]
        if not minority or not self.harness.inject(self.partition(minority, self.others(*minority)), away_us):
            return
        self.write()
        self.harness.submit_after(away_us, TransferLeadership(minority[0]))
        self.when(
            ("leader-elected",),
            lambda event: self._cut_off(minority),
            lambda event: event.node == minority[0],
        )

    def _without_ballot(self, src: NodeId) -> list[Flight]:
        """Return a replica's messages in flight to other replicas that say nothing about who leads."""
        return [
            flight
            for flight in self.harness.fault_context.network.flights.values()
            if flight.src == src and flight.dst in self.storage and not hasattr(flight.message, "ballot")
        ]

    def _cut_off(self, minority: list[NodeId]) -> None:
        harness, duration_us = self.harness, ISOLATION_ELECTIONS * self.election_us
        request = next((one for one in self._without_ballot(minority[0]) if one.dst not in minority), None)
        if request is None or not harness.inject(pairs.hold_message(request.id), duration_us):
            return
        pair = self.partition(minority, self.others(*minority))
        harness.inject(pair, duration_us)
        if self.drift_ppm:
            harness.inject(pairs.drift_clock(minority[0], -self.drift_ppm), duration_us)
        # Without pre-votes the first attempt succeeds, and with them the second.
        for delay_us in (1, self.election_us * 21 // 20):
            harness.submit_after(delay_us, TimeOutNode(request.dst))

        def answer(event: Any) -> None:
            harness.submit(pair.repair)
            harness.submit(DeliverMessage(request.id))
            for reply in self._without_ballot(request.dst):
                harness.submit(DeliverMessage(reply.id))
            harness.inject(self.partition(minority, self.others(*minority)), duration_us)

        self.when(("leader-ready",), answer, lambda event: event.node not in minority)
