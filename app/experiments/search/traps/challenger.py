"""A trap for replicas that support two leaders, who cannot reach each other."""

from __future__ import annotations

from typing import Any

from app.consensus.commands import TransferLeadership
from app.consensus.reads import LEASE
from app.experiments.search.traps.base import RESTART_US, WAIT_ELECTIONS, Trap
from app.faults import pairs
from app.faults.hold_message import ReleaseMessage
from app.protocols import PROTOCOLS
from app.vocabulary.commands import GetKey
from app.vocabulary.ids import NodeId


class Challenger(Trap):
    """Cut one follower off from an idle leader, so that it campaigns. Then read, and sometimes restart the voters."""

    def start(self, leader: NodeId) -> None:
        if not (followers := self.followers(leader)) or self.harness.now_us < self.harness.idle_until_us:
            return
        self.harness.idle_until_us = self.harness.now_us + 4 * self.election_us
        has_terms = PROTOCOLS[self.harness.world.scenario.protocol].terms
        can_leak = has_terms and self.reads == LEASE and len(followers) == 2
        begin = self._leak_term if can_leak and self.rng.chance_ppm(700_000) else self._cut
        # The writes in progress finish first, so that the challenger's log is complete.
        self.harness.schedule(self.election_us // 2, lambda: begin(leader, *followers))

    def _leak_term(self, voter: NodeId, challenger: NodeId, *others: NodeId) -> None:
        """Let a voter that has granted a lease learn the challenger's term from the rejection of its own old heartbeat."""
        harness, successor = self.harness, others[0]
        duration_us = WAIT_ELECTIONS * self.election_us
        harness.idle_until_us = harness.now_us + duration_us

        def hand_over(heartbeat: Any) -> None:
            harness.inject(pairs.hold_message(heartbeat.id), duration_us)
            harness.submit(TransferLeadership(successor))
            self.when(
                ("leader-ready",), lambda event: cut(heartbeat.id), lambda event: event.node == successor
            )

        def cut(heartbeat: int) -> None:
            link = pairs.cut_link(successor, challenger, True)
            harness.schedule(self.election_us // 4, lambda: harness.inject(link, duration_us))
            self.when(("campaign-started",), lambda event: leak(heartbeat), is_challenger)

        def leak(heartbeat: int) -> None:
            self.inject_briefly(pairs.cut_link(successor, voter, True))
            harness.submit(ReleaseMessage(heartbeat))
            self.when(("leader-ready",), read, is_challenger)

        def read(event: Any) -> None:
            for client in self.clients:
                harness.submit(GetKey(client, "k0", via=successor))

        def is_challenger(event: Any) -> bool:
            return bool(event.node == challenger)

        wanted = ("heartbeat", voter, challenger)
        self.when(("message-sent",), hand_over, lambda sent: (sent.kind, sent.src, sent.dst) == wanted)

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
