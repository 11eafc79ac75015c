"""The last step of the workload `raft-election`: shows that the healed cluster elects, keeps and replaces a leader."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import combinations

from msgspec.structs import replace

from app.faults import pairs
from app.nodes.cluster.messages import RecordShortfall
from app.nodes.harness.diagnosis import diagnose, with_states
from app.nodes.harness.options import TestOptions
from app.nodes.harness.roles import Roles
from app.nodes.harness.sequence import POLL_US, CheckSequence, Steps
from app.vocabulary.commands import HealNetwork, Partition
from app.vocabulary.ids import SECOND, NodeId
from app.world.runner import Runner

WAIT_US = 30 * SECOND
"""How long nodes may take to agree on a leader."""
STABLE_US = 5 * SECOND
"""How long a leader must last on a healthy network."""
UNSTABLE_ELECTIONS = 3
"""With this many during a failed wait, the problem is that no leader lasts."""


class ElectionProbe(CheckSequence):
    """Cuts off the leader, lets it return, and finally splits the cluster so that no group has a majority."""

    def __init__(
        self, options: TestOptions, roles: Roles, runner: Runner, on_done: Callable[[], None]
    ) -> None:
        self._nodes, self._duplicates = options.nodes, "duplication" in options.nemeses
        self._roles = roles
        super().__init__(runner, on_done)

    def _run(self) -> Steps:
        nodes, runner = self._nodes, self._runner
        if failure := (yield from self._agree(nodes, STABLE_US)):
            return failure
        leader, cut_us = self._roles.leader, runner.now_us
        others = tuple(node for node in nodes if node != leader)
        runner.take(Partition(((leader,), others)))
        if failure := (yield from self._agree(others, 0)):
            return (
                replace(failure, reason="no-new-leader", detail=leader)
                if failure.reason == "no-leader"
                else failure
            )
        # The programs' timeouts are unknown, but several of them fit into this time.
        timeouts_us = max(SECOND, 3 * (runner.now_us - cut_us))
        runner.take(HealNetwork())
        if failure := (yield from self._agree(nodes, timeouts_us)):
            return failure
        return (yield from self._split(timeouts_us))

    def _split(self, duration_us: int) -> Steps:
        """Check that the largest groups without a majority elect nobody, even if their votes arrive twice."""
        nodes, runner = self._nodes, self._runner
        term, size = self._roles.leader_term, len(nodes) // 2
        groups = tuple(nodes[start : start + size] for start in range(0, len(nodes), size))
        runner.take(Partition(groups))
        for group in groups if self._duplicates else ():
            for one, other in combinations(group, 2):
                runner.take(pairs.duplicate_between(one, other, 1_000_000).fault)
        yield duration_us
        runner.take(HealNetwork())
        if self._roles.leader_term > term:
            return RecordShortfall("minority-leader", self._roles.leader)
        return None

    def _agree(self, nodes: Sequence[NodeId], stable_us: int) -> Steps:
        """Wait until the nodes have had the same leader and term for `stable_us`."""
        roles, runner = self._roles, self._runner
        deadline_us, elections = runner.now_us + WAIT_US, roles.elections
        agreed, since_us = None, runner.now_us
        while since_us <= deadline_us:
            current = roles.agreement(nodes)
            if current is None or current != agreed:
                agreed, since_us = current, runner.now_us
            if agreed is not None and runner.now_us - since_us >= stable_us:
                return None
            yield POLL_US
        if silent := [node for node in nodes if not roles.is_known(node)]:
            return RecordShortfall("no-reports", ", ".join(silent))
        if roles.elections - elections >= UNSTABLE_ELECTIONS:
            return with_states(RecordShortfall("unstable-leader", str(roles.elections - elections)), roles)
        if roles.leaders(nodes):
            return with_states(RecordShortfall("disputed-leader", ""), roles)
        return with_states(RecordShortfall("no-leader", ""), roles, diagnose(roles, nodes, runner.now_us))
