"""Pods, nodes and a check that the scheduler's suggestions work."""

from __future__ import annotations

from typing import Any

from hypothesis import strategies as st
from msgspec.structs import replace

from app.orchestration.objects.affinity import (
    Affinity,
    NodeAffinity,
    PodAffinity,
    PodAffinityTerm,
    PodAntiAffinity,
    TopologySpreadConstraint,
)
from app.orchestration.objects.pod import ContainerPort, Pod, SchedulingGate
from app.orchestration.objects.selector import LabelSelector, NodeSelector, NodeSelectorTerm, Requirement
from app.orchestration.scheduler.advice import Trial, advise
from app.orchestration.scheduler.configuration import default_profile
from app.orchestration.scheduler.cycle import Decision, Scheduler
from app.orchestration.scheduler.profile import Nominator
from app.orchestration.scheduler.remedies_capacity import Step
from app.orchestration.scheduler.snapshot import Snapshot
from tests.orchestration.scheduler.builders import pod_object

PROFILE = default_profile()
ZONE = "topology.kubernetes.io/zone"
ANTI_AFFINITY = Affinity(
    pod_anti_affinity=PodAntiAffinity((PodAffinityTerm(ZONE, LabelSelector({"app": "a"})),)),
)


class FixedCache:
    """A scheduler cache with a fixed snapshot."""

    def __init__(self, snapshot: Snapshot) -> None:
        self._snapshot = snapshot

    def snapshot(self) -> Snapshot:
        return self._snapshot


def placed(pod: Pod, snapshot: Snapshot, nominator: Nominator, steps: tuple[Step, ...]) -> Decision:
    """Apply the steps and run a real scheduling cycle."""
    trial = Trial(pod, snapshot, PROFILE, nominator).with_steps(*steps)
    cache: Any = FixedCache(trial.snapshot)
    decision = Scheduler(cache, PROFILE, 50, nominator).choose(trial.info)
    return replace(decision, node="") if trial.info.gates else decision


def checked_suggestions(
    pod: Pod, snapshot: Snapshot, nominator: Nominator | None = None
) -> list[tuple[str, dict[str, Any]]]:
    """Return the suggestions after checking that each works and has no unnecessary step."""
    nominator = nominator or Nominator()
    suggestions = advise(pod, snapshot, PROFILE, nominator)
    before = placed(pod, snapshot, nominator, ())
    for one in suggestions:
        decision = placed(pod, snapshot, nominator, one.steps)
        nomination, code = decision.nomination, one.steps[-1].code
        if code in ("preempting", "preempt", "priority"):
            last = one.steps[-1].fields
            assert decision.node or (nomination and nomination.node == last["node"]), one
            assert last["pods"] == [victim.pod for victim in (nomination.victims if nomination else ())], one
        else:
            assert decision.node or (code == "ungate" and nomination and nomination.node), one
        assert one.code in ("retry", "preempting") or not before.node, one
        for step in one.steps[:-1] if len(one.steps) > 1 else ():
            fewer = tuple(other for other in one.steps if other is not step)
            assert not placed(pod, snapshot, nominator, fewer).node, (one, step)
    return [(one.code, one.fields) for one in suggestions]


def with_ports(pod: Pod, ports: tuple[ContainerPort, ...]) -> Pod:
    container = replace(pod.spec.containers[0], ports=ports)
    return replace(pod, spec=replace(pod.spec, containers=(container,)))


SPREAD = TopologySpreadConstraint(1, ZONE, label_selector=LabelSelector({"app": "a"}))
ON_SSD, ON_N1 = Requirement("disk", "In", ("ssd",)), Requirement("metadata.name", "In", ("n1",))
REQUESTS: list[dict[str, Any]] = [
    {}, {},
    {"node_selector": {"disk": "ssd"}},
    {"affinity": ANTI_AFFINITY},
    {"affinity": Affinity(pod_affinity=PodAffinity((PodAffinityTerm(ZONE, LabelSelector({"app": "b"})),)))},
    {"affinity": Affinity(NodeAffinity(NodeSelector((NodeSelectorTerm((ON_SSD,)),))))},
    {"affinity": Affinity(NodeAffinity(NodeSelector((NodeSelectorTerm((), (ON_N1,)),))))},
    {"topology_spread_constraints": (SPREAD,)},
    {"topology_spread_constraints": (SPREAD, replace(SPREAD, topology_key="disk", min_domains=3))},
    {"scheduling_gates": (SchedulingGate("x"),)},
]  # fmt: skip


def one(draw: Any, name: str) -> Pod:
    policy = {"preemption_policy": draw(st.sampled_from(["PreemptLowerPriority", "Never"]))}
    drawn = pod_object(
        draw(st.sampled_from([0, 300, 900, 3_000, 5_000])), draw(st.sampled_from([0, 4_000])), name,
        priority=draw(st.sampled_from([0, 5, 9])), labels={"app": draw(st.sampled_from("ab"))},
        spec=policy | draw(st.sampled_from(REQUESTS)),
    )  # fmt: skip
    if name != "p" and draw(st.integers(0, 4)) == 0:
        drawn = replace(drawn, metadata=replace(drawn.metadata, deletion_timestamp=1))
    return with_ports(drawn, (ContainerPort(80, 80),)) if draw(st.integers(0, 3)) == 0 else drawn
