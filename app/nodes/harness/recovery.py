"""The last step of a test with clients: shows that the cluster recovers, and that a Raft tolerates failures."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from msgspec.structs import replace

from app.nodes.cluster.messages import RecordShortfall
from app.nodes.harness.diagnosis import APPENDS_MIN, diagnose, with_states
from app.nodes.harness.options import TestOptions
from app.nodes.harness.probes import RETRY_US, Probes
from app.nodes.harness.roles import Roles
from app.nodes.harness.sequence import POLL_US, CheckSequence, Steps
from app.nodes.workloads.raft_election import NODES_MIN
from app.vocabulary.commands import HealNetwork, Partition
from app.vocabulary.ids import NodeId
from app.world.runner import Runner

FREQUENT_APPENDS = 20
"""If one follower reports this many appends during a wait, the silence of another is not due to rare reports."""


class RecoveryCheck(CheckSequence):
    """Probes the healed cluster. A Raft must then serve without a minority, and bring every node up to date."""

    def __init__(
        self, options: TestOptions, roles: Roles, probes: Probes, runner: Runner, on_done: Callable[[], None]
    ) -> None:
        super().__init__(runner, on_done)
        self._options, self._roles, self._probes = options, roles, probes

    def _run(self) -> Steps:
        options, roles, nodes = self._options, self._roles, self._options.nodes
        is_store = options.workload.shares_state and options.workload.final_reads is None
        # Followers may refuse requests, so every possible leader needs a client.
        if not (is_store and options.settings.concurrency >= len(nodes) and all(map(roles.is_known, nodes))):
            return (yield from self._probes.run(self._probes.needed()))
        if failure := (yield from self._serve(nodes)):
            return failure
        if options.nemeses and len(nodes) >= NODES_MIN and not roles.has_learners:
            ordered, size = sorted(nodes, key=lambda node: node != roles.leader), (len(nodes) - 1) // 2
            minority, majority = tuple(sorted(ordered[:size])), tuple(ordered[size:])
            self._runner.take(Partition((minority, majority)))
            if failure := (yield from self._serve(majority)):
                is_proven = failure.reason == "no-commit"
                return replace(
                    failure,
                    reason="no-majority-commit" if is_proven else "no-majority-service",
                    detail=", ".join(minority),
                )
            self._runner.take(HealNetwork())
        return (yield from self._catch_up())

    def _serve(self, nodes: Sequence[NodeId]) -> Steps:
        if (failure := (yield from self._probes.run(nodes))) is None:
            return None
        hint = diagnose(self._roles, nodes, self._runner.now_us)
        return with_states(
            replace(failure, reason="no-commit") if hint == "no-commit" else failure, self._roles, hint
        )

    def _catch_up(self) -> Steps:
        """Wait until every node has committed what any has now. Requests continue, since they may cause the reports."""
        statuses, runner = self._roles.statuses, self._runner
        if not all(status.given >= {"commit", "log"} for status in statuses.values()):
            return None
        target = max(status.commit for status in statuses.values())
        appends = {node: status.follower_appends for node, status in statuses.items()}
        deadline_us, probe_us = runner.now_us + self._probes.wait_us, runner.now_us + RETRY_US
        while behind := [node for node, status in statuses.items() if status.commit < target]:
            if runner.now_us > deadline_us:
                return self._not_caught_up(behind, appends)
            if runner.now_us >= probe_us:
                if failure := (yield from self._serve(self._options.nodes)):
                    return failure
                probe_us = runner.now_us + RETRY_US
            yield POLL_US
        return None

    def _not_caught_up(
        self, behind: list[NodeId], appends_before: dict[NodeId, int]
    ) -> RecordShortfall | None:
        """Return the failure, or None if the reports are too rare to show one."""
        roles, statuses = self._roles, self._roles.statuses
        frequent = [
            node
            for node, one in statuses.items()
            if one.follower_appends - appends_before[node] >= FREQUENT_APPENDS
        ]
        if stuck := [
            node for node in behind if node in frequent and statuses[node].uncommitted_appends >= APPENDS_MIN
        ]:
            return with_states(RecordShortfall("no-follower-commit", ", ".join(stuck)), roles)
        # A follower that reports its appends without a commit index is not behind.
        if frequent and (silent := [node for node in behind if node not in frequent]):
            return with_states(RecordShortfall("not-caught-up", ", ".join(silent)), roles, "no-replication")
        return None
