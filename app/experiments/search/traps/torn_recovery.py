"""A trap for writes of several keys: the power fails again and again while a replica recovers."""

from __future__ import annotations

from collections.abc import Sequence

from app.consensus.commands import AddLearner, AddReplica, RemoveReplica
from app.experiments.search.harness import Watch
from app.experiments.search.traps.base import RESTART_US, WAIT_ELECTIONS, Trap
from app.faults import pairs
from app.faults.bit_rot import RotDisk
from app.faults.torn_write import TearWrite
from app.vocabulary.base import Entry
from app.vocabulary.commands import RestartNode
from app.vocabulary.ids import NodeId


class TornRecovery(Trap):
    """Take a replica away, with or without its disk, while the others move on. Then tear some of its larger writes."""

    def start(self, leader: NodeId) -> None:
        loses_disk = self.rng.chance_ppm(500_000)
        node = self.rng.pick((leader, *self.followers(leader)[:1])) if loses_disk else leader
        away_us = self.rng.uniform_int(2, 3) * self.election_us
        if not (self._damage(node, away_us) if loses_disk else self._isolate(node, away_us)):
            return
        if self.rng.chance_ppm(300_000):
            self.harness.schedule(self.rng.uniform_int(1, away_us), lambda: self._change_members(node))
        self._change_again(node, self.rng.uniform_int(0, 2))
        self.harness.schedule(away_us, lambda: self._tear(node, self.rng.uniform_int(1, 5)))

    def _damage(self, node: NodeId, away_us: int) -> bool:
        harness = self.harness
        if not harness.may_wipe(node):
            return False
        is_rotten = self.rng.chance_ppm(500_000) and harness.submit(RotDisk(node))
        return harness.inject(pairs.kill(node) if is_rotten else pairs.wipe(node), away_us)

    def _isolate(self, leader: NodeId, away_us: int) -> bool:
        """Leave the leader with entries that nobody else has. The others write little, so its log stays the longest."""
        if not self.harness.inject(self.partition([leader], self.others(leader)), away_us):
            return False
        for client in self.clients * 3:
            self.write(client)
        self.harness.schedule(self.election_us // 10, lambda: self.pause_clients(away_us))
        return True

    def _change_members(self, absent: NodeId) -> None:
        harness, group = self.harness, self.harness.group
        for node in [] if group.is_flexible else self.others(absent):
            if node not in group.configurations[-1].members and group.non_voters.get(node) != "learner":
                is_changed = harness.submit(self.rng.pick((AddReplica, AddLearner, AddLearner))(node))
            else:
                is_changed = harness.may_remove() and harness.submit(RemoveReplica(node))
            if is_changed:
                return

    def _change_again(self, absent: NodeId, count: int) -> None:
        """Follow the next `count` changes, such as a rejoin, with another one before the followers hear of them."""

        def change(event: object) -> None:
            self._change_members(absent)
            self._change_again(absent, count - 1)

        if count:
            self.when(("configuration-in-force",), change, lambda event: True)

    def _tear(self, node: NodeId, count: int) -> None:
        """Tear the next `count` syncs of several keys, restarting the node after each."""
        keys_min = self.rng.uniform_int(2, 4)
        harness, disk = self.harness, self.harness.fault_context.machines[node].disk

        def restart(event: object) -> None:
            harness.submit_after(RESTART_US, RestartNode(node))
            if count > 1:
                harness.schedule(RESTART_US, lambda: self._tear(node, count - 1))

        def on_step(entries: Sequence[Entry]) -> bool:
            if disk.unsynced < keys_min or not harness.submit(TearWrite(node)):
                return False
            self.when(("node-killed",), restart, lambda event: event.node == node)
            return True

        harness.watches.append(Watch(on_step, harness.now_us + WAIT_ELECTIONS * self.election_us))
