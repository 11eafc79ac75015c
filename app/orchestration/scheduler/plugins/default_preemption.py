"""PostFilter plugin that preempts lower-priority pods for an unschedulable pod."""

from __future__ import annotations

from collections.abc import Mapping, Sequence, Sized
from zlib import crc32

from app.orchestration.scheduler.decision import count_reasons, fit_error
from app.orchestration.scheduler.framework import (
    Code,
    CycleState,
    Handle,
    Nomination,
    Status,
    Victim,
)
from app.orchestration.scheduler.node_info import PodInfo
from app.orchestration.scheduler.plugins.arguments import NO_ARGS, Args, checked_object, integer, invalid
from app.orchestration.scheduler.preemption import (
    NOT_HELPFUL,
    Candidate,
    candidates_wanted,
    dry_run,
    explain_choice,
    ineligibility_reason,
    pick,
    potential_nodes,
)
from app.orchestration.scheduler.snapshot import Snapshot
from app.vocabulary.rules import rule

PREFIX = "preemption: "


class DefaultPreemption:
    """Nominates the node where preemption causes the least disruption.

    Kubernetes starts its dry runs at a random node. Here the offset is a hash of the pod's UID, for determinism.
    args: DefaultPreemptionArgs: minCandidateNodesPercentage (10), minCandidateNodesAbsolute (100); not both 0.
    Raises: ArgumentError.
    Source: pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go.
    """

    name = "DefaultPreemption"

    def __init__(self, args: Args = NO_ARGS) -> None:
        share, absolute = "minCandidateNodesPercentage", "minCandidateNodesAbsolute"
        args = checked_object(args, "", share, absolute)
        self.percentage = integer(args.get(share, 10), share, 0, 100)
        self.absolute = integer(
            args.get(absolute, 100), absolute, 0, (1 << 31) - 1, "not in valid range [0, inf)"
        )
        if not self.percentage and not self.absolute:
            raise invalid(share, 0, f"cannot be zero at the same time as {absolute}")

    def post_filter(
        self,
        state: CycleState,
        pod: PodInfo,
        snapshot: Snapshot,
        statuses: Mapping[str, Status],
        handle: Handle,
    ) -> tuple[Nomination | None, Status | None]:
        """Return a node and its victims, or why preemption fails. Finding no candidate clears an earlier nomination."""
        reason = ineligibility_reason(pod, snapshot, statuses.get(pod.nominated))
        if reason:
            return None, self.refusal(reason)
        nodes = potential_nodes(snapshot, statuses)
        found, refused = dry_run(
            state,
            pod,
            nodes,
            snapshot.budgets,
            handle,
            self.candidate_limit(nodes),
            offset_of(pod, len(nodes)),
        )
        return self.result(pod, found, count_reasons(refused.values()), len(refused), len(snapshot.nodes))

    def candidate_limit(self, nodes: Sized) -> int:
        """Return the number of candidates at which the search stops."""
        return candidates_wanted(len(nodes), self.percentage, self.absolute)

    def refusal(self, reason: str) -> Status:
        """Build the status for a failed preemption."""
        return Status(Code.UNSCHEDULABLE, (PREFIX + reason,), self.name)

    @rule(
        "preemption",
        1,
        "kube-scheduler, DefaultPreemption",
        holds="bool(found)",
        node="best.node",
        priority="pod.priority",
        victim="best.victims[0].priority",
        candidates="len(found)",
    )
    def result(
        self, pod: PodInfo, found: Sequence[Candidate], reasons: dict[str, int], refused: int, nodes: int
    ) -> tuple[Nomination | None, Status | None]:
        """Build the PostFilter result. `reasons` explains the `refused` nodes, out of `nodes`, if none was found."""
        if not found:
            return Nomination(""), self.refusal(_message(reasons, refused, nodes))
        best = pick(found)
        return nomination_of(best, pod, explain_choice(found, best)), None


def offset_of(pod: PodInfo, nodes: int) -> int:
    """Return the node index at which the dry runs start."""
    return crc32((pod.uid or pod.key).encode()) % nodes if nodes else 0


def nomination_of(best: Candidate, pod: PodInfo, choice_reason: str) -> Nomination:
    """Build the nomination for the selected candidate."""
    return Nomination(best.node, _victims(best, pod, choice_reason), best.violations)


def _victims(candidate: Candidate, pod: PodInfo, choice_reason: str) -> tuple[Victim, ...]:
    """Build the victims. The reason for selecting this node is appended to the first one only."""
    reasons = [_why(candidate, victim, pod) for victim in candidate.victims]
    if choice_reason:
        reasons[0] += f"; {choice_reason}"
    return tuple(
        Victim(victim.key, candidate.node, victim.priority, why)
        for victim, why in zip(candidate.victims, reasons, strict=True)
    )


def _why(candidate: Candidate, victim: PodInfo, pod: PodInfo) -> str:
    why = f"priority {victim.priority} is below {pod.priority}"
    budget = candidate.violating.get(victim.key)
    return why if budget is None else f"{why}; violates PodDisruptionBudget {budget}"


def _message(reasons: dict[str, int], refused: int, nodes: int) -> str:
    """Format the Kubernetes message for a pod that preemption cannot help."""
    if refused < nodes:
        reasons[NOT_HELPFUL] = reasons.get(NOT_HELPFUL, 0) + nodes - refused
    return fit_error(nodes, "", reasons, "")
