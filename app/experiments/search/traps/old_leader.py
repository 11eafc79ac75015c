"""A trap for ReadIndex and lease reads: an isolated leader serves reads while the others elect a successor and write.

A lease that lasts too long is exposed only by a read in its last moments, after a successor has acknowledged a
write. Random faults almost never line these up.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.consensus.commands import TimeOutNode
from app.consensus.reads import LEASE, READ_INDEX
from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.clock_drift import PPM_MAX
from app.vocabulary.commands import (
    GetKey,
    PutKey,
)
from app.vocabulary.ids import NodeId

KEY = "k0"
READS = 40
ISOLATION_ELECTIONS = 3
"""How long the leader is isolated, in minimum election timeouts."""


class OldLeader(Trap):
    """Skews clocks or delays responses, then isolates the leader and sends requests to both sides."""

    def start(self, leader: NodeId) -> None:
        if self.harness.now_us < self.harness.idle_until_us:
            return
        # A write would get no response, and make the reader look for another leader.
        self.harness.idle_until_us = self.harness.now_us + 4 * self.election_us
        by_mode = {READ_INDEX: (self._slow_clock,) * 3, LEASE: (self._drift, self._delay) * 2}
        inject = self.rng.pick((self._pause, *by_mode.get(self.reads, ())))
        inject(leader, self.others(leader))

    def _slow_clock(self, leader: NodeId, others: list[NodeId]) -> None:
        """Slow the leader's clock so that it steps down late, and read from it once a successor is ready.

        The drift is beyond `drift_ppm_max`. That breaks leases, but ReadIndex must not depend on clocks.
        """
        reader, *writers = self.rng.shuffle(self.clients)
        isolation_us = ISOLATION_ELECTIONS * self.election_us
        if not (
            self.harness.inject(pairs.drift_clock(leader, -PPM_MAX), isolation_us)
            and self.harness.inject(self.partition((leader, reader), (*others, *writers)), isolation_us)
        ):
            return

        def read(event: Any) -> None:
            self.harness.submit(GetKey(reader, KEY))

        self.when(("leader-ready",), read, lambda event: event.node != leader)

    def _drift(self, leader: NodeId, others: list[NodeId]) -> None:
        """Slow the leader's clock and speed up the others', by the maximum drift allowed."""
        if self.drift_ppm:
            for node in (leader, *others):
                drift_ppm = -self.drift_ppm if node == leader else self.drift_ppm
                self.harness.inject(pairs.drift_clock(node, drift_ppm), 4 * self.election_us)
        self.harness.schedule(self._draw_delay_us(), lambda: self._isolate(leader, others))

    def _delay(self, leader: NodeId, others: list[NodeId]) -> None:
        """Delay responses by much of a lease period, so that they are still in flight when the leader is cut off."""
        delay_us = self.election_us * self.rng.uniform_int(2, 7) // 10
        for node in others:
            self.harness.inject(pairs.delay_link(node, leader, delay_us), 4 * self.election_us)
        self.harness.schedule(self._draw_delay_us(), lambda: self._cut(leader, others))

    def _pause(self, leader: NodeId, others: list[NodeId]) -> None:
        """Pause the leader while the others elect and write. Reads sent just before it resumes wait in its inbox."""
        pause_us = self.rng.uniform_int(2, 5) * self.election_us
        reader, *writers = self.rng.shuffle(self.clients)
        pause, partition = pairs.pause(leader), self.partition((leader, reader), (*others, *writers))
        if not (self.harness.submit(pause.fault) and self.harness.submit(partition.fault)):
            return
        for at_us in range(self.election_us, pause_us, self.election_us // 4):
            self.harness.submit_after(at_us, PutKey(writers[0] if writers else reader, KEY, self.value()))
        for ahead in (8, 16, 32):
            self.harness.submit_after(pause_us - self.election_us // ahead, GetKey(reader, KEY))
        self.harness.submit_after(pause_us, pause.repair)
        self.harness.submit_after(pause_us + self.election_us // 4, partition.repair)

    def _draw_delay_us(self) -> int:
        """Draw a delay long enough for a fault to take effect and for heartbeats to pass."""
        return self.rng.uniform_int(self.election_us // 2, 2 * self.election_us)

    def _cut(self, leader: NodeId, others: list[NodeId]) -> None:
        for node in others:
            self.harness.inject(pairs.cut_link(leader, node, False), ISOLATION_ELECTIONS * self.election_us)
        # A successor that campaigns as soon as it may leaves the least room for a lease that lasts too long.
        voters = [node for node in others if node in self.harness.group.configurations[-1].members]
        for node in voters[:1]:
            self.harness.submit_after(self.election_us, TimeOutNode(node))
        self._read_and_write()

    def _isolate(self, leader: NodeId, others: list[NodeId]) -> None:
        reader, *writers = self.rng.shuffle(self.clients)
        pair = self.partition((leader, reader), (*others, *writers))
        if self.harness.inject(pair, ISOLATION_ELECTIONS * self.election_us):
            self._read_and_write(reader)

    def _read_and_write(self, reader: NodeId = "") -> None:
        """Read continuously from one client, while another writes whenever it finds a leader."""
        reader = reader or self.rng.pick(self.clients)
        writers = [client for client in self.clients if client != reader]
        step_us = ISOLATION_ELECTIONS * self.election_us // READS
        for number in range(READS):
            self.harness.schedule(number * step_us, self._request_action(reader, writers, number))

    def _request_action(self, reader: NodeId, writers: list[NodeId], number: int) -> Callable[[], None]:
        def action() -> None:
            self.harness.submit(GetKey(reader, KEY))
            if writers and number % 4 == 0:
                self.harness.submit(PutKey(writers[0], KEY, self.value()))

        return action
