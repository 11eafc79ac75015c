"""A trap for replicas that count a learner, a joining node or a removed member towards a quorum."""

from __future__ import annotations

from typing import Any

from app.consensus.commands import AddLearner, AddReplica, RemoveReplica
from app.experiments.search.traps.base import Trap
from app.faults import pairs
from app.faults.clock_drift import PPM_MAX
from app.vocabulary.commands import GetKey
from app.vocabulary.ids import NodeId

ISOLATION_ELECTIONS = 4
"""How long the partition lasts, in minimum election timeouts."""
READS = 8


class FalseQuorum(Trap):
    """Create a non-voter, then cut off a group that is a quorum only if its non-voters count, and send it requests."""

    def start(self, leader: NodeId) -> None:
        harness, group = self.harness, self.harness.group
        if group.non_voters and self.rng.chance_ppm(600_000):
            self._cut_off(leader)
            return
        followers = self.followers(leader)
        outsiders = self.others(leader, *followers)
        change = self.rng.pick(
            (AddLearner, AddLearner, AddReplica, AddReplica, RemoveReplica) if outsiders else (RemoveReplica,)
        )
        if change is RemoveReplica and (len(followers) < 2 or not harness.may_remove()):
            return
        node = self.rng.pick((leader, *followers)) if change is RemoveReplica else outsiders[0]
        if not harness.submit(change(node)):
            return
        # A joining node is a non-voter only until the change takes effect, and a removed member only afterwards.
        tags = (
            ("configuration-proposed", "configuration-chosen", "configuration-chosen")
            if change is AddReplica
            else ()
        )
        tag = self.rng.pick(tags or ("configuration-in-force",))

        def cut_off_soon(event: Any) -> None:
            after_us = self.election_us // 2 if change is AddLearner else 0
            harness.schedule(after_us, lambda: self._cut_off(harness.leader() or leader))

        if change is AddReplica and self.rng.chance_ppm(400_000):
            self._cut_off(leader)
        else:
            self.when((tag,), cut_off_soon, lambda event: True)

    def _cut_off(self, leader: NodeId) -> None:
        """Leave the leader short of a phase-2 quorum, or a follower short of a phase-1 quorum."""
        harness, duration_us = self.harness, ISOLATION_ELECTIONS * self.election_us
        if harness.now_us < harness.idle_until_us:
            return
        current, non_voters = harness.group.configurations[0], list(harness.group.non_voters)
        voters = [node for node in self.others(leader, *non_voters) if node in current.members]
        leads = self.rng.chance_ppm(650_000)
        short = [leader, *voters][: max(1, current.q2 - 1)] if leads else voters[: max(1, current.q1 - 1)]
        inside = list(dict.fromkeys([*short, *non_voters]))
        reader, *writers = self.rng.shuffle(self.clients)
        if not harness.inject(
            self.partition((*inside, reader), (*self.others(*inside), *writers)), duration_us
        ):
            return
        harness.idle_until_us = harness.now_us + duration_us
        if self.reads == "log" or self.rng.chance_ppm(300_000):
            self.write(reader)
            return
        if self.reads == "read-index" and leads:
            # ReadIndex must not depend on clocks, and the leader would otherwise step down before it has a successor.
            harness.inject(pairs.drift_clock(leader, -PPM_MAX), duration_us)
        for number in range(READS):
            harness.submit_after(number * duration_us // READS, GetKey(reader, "k0"))
        self.when(
            ("leader-ready",), lambda event: harness.submit_after(0, GetKey(reader, "k0")), lambda event: True
        )
