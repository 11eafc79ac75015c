"""Suggestions for unschedulable pods: each must be minimal and must work when applied."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from msgspec.structs import replace

from app.orchestration.objects.affinity import (
    Affinity,
    NodeAffinity,
    PodAffinity,
    PodAffinityTerm,
    TopologySpreadConstraint,
)
from app.orchestration.objects.disruption_budget import BudgetSpec, BudgetStatus, PodDisruptionBudget
from app.orchestration.objects.meta import ObjectMeta, OwnerReference
from app.orchestration.objects.node import UNREACHABLE, Node, Taint
from app.orchestration.objects.pod import ContainerPort, Pod, PodTemplate, SchedulingGate
from app.orchestration.objects.replica_set import ReplicaSet, ReplicaSetSpec
from app.orchestration.objects.selector import LabelSelector, NodeSelector, NodeSelectorTerm, Requirement
from app.orchestration.scheduler.advice import advise
from app.orchestration.scheduler.node_info import NodeInfo, pod_info
from app.orchestration.scheduler.profile import Nominator
from app.orchestration.scheduler.snapshot import Snapshot
from tests.orchestration.scheduler.builders import node_object, pod_object
from tests.support.advice import (
    ANTI_AFFINITY,
    PROFILE,
    ZONE,
    checked_suggestions,
    one,
    with_ports,
)


def snapshot_of(*nodes: Node, **pods: list[Pod]) -> Snapshot:
    """Build a snapshot. `pods` is keyed by node name."""
    infos = []
    for machine in nodes:
        info = NodeInfo(machine)
        for pod in pods.get(info.name, ()):
            info.add(pod_info(replace(pod, spec=replace(pod.spec, node_name=info.name))))
        infos.append(info)
    return Snapshot(infos)


def labelled(app: str, name: str, **more: Any) -> Pod:
    return pod_object(100, 100, name, labels={"app": app}, **more)


def codes(pod: Pod, snapshot: Snapshot) -> list[str]:
    return [code for code, _ in checked_suggestions(pod, snapshot)]


def fields(pod: Pod, snapshot: Snapshot, code: str) -> dict[str, Any]:
    """Return the fields of the suggestion with this code, without `amounts` and `who`."""
    found = dict(checked_suggestions(pod, snapshot))[code]
    return {name: value for name, value in found.items() if name not in ("amounts", "who")}


def test_suggests_freeing_resources_on_the_closest_fit():
    snapshot = snapshot_of(
        node_object("c1", cpu=1_000),
        node_object("c3", cpu=2_000),
        c3=[pod_object(1_500, 0, "x")],
        c1=[pod_object(900, 0, "y")],
    )
    pending = pod_object(1_000, 0)
    assert codes(pending, snapshot)[0] == "free"
    assert fields(pending, snapshot, "free") == {"node": "c3", "texts": ["500m cpu"], "pods": ["default/x"]}


@pytest.mark.parametrize(
    ("existing", "expected"),
    [
        pytest.param([(700, 0, 0), (300, 0, 0)], ["default/e1"], id="the smallest that is enough"),
        pytest.param([(300, 9, 0), (700, 5, 0)], ["default/e1"], id="the less important one"),
        pytest.param([(700, 0, 0), (300, 0, 1)], ["default/e1"], id="already terminating"),
        pytest.param(
            [(250, 0, 0), (150, 0, 0), (200, 9, 0), (200, 9, 0), (200, 9, 0)],
            ["default/e0", "default/e1"],
            id="two together",
        ),
    ],
)
def test_choice_of_pods_to_delete(existing, expected):
    pods = [pod_object(cpu, 0, f"e{n}", priority=priority) for n, (cpu, priority, _) in enumerate(existing)]
    pods = [
        replace(pod, metadata=replace(pod.metadata, deletion_timestamp=1)) if leaving else pod
        for pod, (_, _, leaving) in zip(pods, existing, strict=True)
    ]
    snapshot = snapshot_of(node_object("c1", cpu=1_000), c1=pods)
    pending = pod_object(300, 0, spec={"preemption_policy": "Never"})
    found = dict(checked_suggestions(pending, snapshot))
    assert (found.get("free") or found["wait"])["pods"] == expected


def test_daemon_set_pods_are_not_suggested_for_deletion():
    daemon = pod_object(900, 0, "d")
    owner = OwnerReference("DaemonSet", "d", "u", "apps/v1", True)
    daemon = replace(daemon, metadata=replace(daemon.metadata, owner_references=(owner,)))
    snapshot = snapshot_of(node_object("c1", cpu=1_000), c1=[daemon])
    assert fields(pod_object(300, 0), snapshot, "free")["pods"] == []


def owned(pod: Pod, kind: str, name: str) -> Pod:
    owner = OwnerReference(kind, name, f"uid-{name}", "apps/v1", True)
    return replace(pod, metadata=replace(pod.metadata, owner_references=(owner,)))


def test_sibling_pods_are_not_suggested_for_deletion():
    """Pods of the same ReplicaSet are never suggested for deletion or preemption, but other pods are."""
    existing = [owned(pod_object(700, 0, f"shop-{n}"), "ReplicaSet", "shop") for n in (1, 2)]
    pending = owned(pod_object(700, 0, "shop-3"), "ReplicaSet", "shop")
    alone = snapshot_of(
        node_object("c1", cpu=1_000), node_object("c2", cpu=1_000), c1=existing[:1], c2=existing[1:]
    )
    assert fields(pending, alone, "free") == {"node": "c1", "texts": ["400m cpu"], "pods": []}
    assert "priority" not in codes(pending, alone)
    other = pod_object(700, 0, "other")
    mixed = snapshot_of(
        node_object("c1", cpu=1_000), node_object("c2", cpu=1_000), c1=existing[:1], c2=[other]
    )
    assert fields(pending, mixed, "free")["pods"] == ["default/other"]
    assert fields(pending, mixed, "priority") == {"above": 0, "node": "c2", "pods": ["default/other"]}


def test_pods_of_one_deployment_are_siblings_across_replica_sets():
    deployment = OwnerReference("Deployment", "shop", "uid-shop", "apps/v1", True)
    old = owned(pod_object(700, 0, "p1"), "ReplicaSet", "shop-old")
    sets = {
        f"uid-shop-{name}": ReplicaSet(
            ObjectMeta(f"shop-{name}", "default", owner_references=(deployment,)),
            ReplicaSetSpec(PodTemplate(old.spec), LabelSelector()),
        )
        for name in ("old", "new")
    }
    snapshot = snapshot_of(node_object("c1", cpu=1_000), c1=[old])
    snapshot.set_objects({}, (), (), sets)
    pending = owned(pod_object(700, 0, "p2"), "ReplicaSet", "shop-new")
    assert fields(pending, snapshot, "free")["pods"] == []


@pytest.mark.parametrize(
    ("cpu", "allowed", "named", "broken"),
    [
        (400, 1, ["default/a2"], None),
        (400, 0, [], ("calm",)),
        (1_000, 2, ["default/a1", "default/a2"], None),
        (1_000, 1, [], ("calm",)),  # Either pod can be evicted, but not both.
    ],
)
def test_budget_protected_pods_are_not_suggested_for_deletion(
    cpu: int, allowed: int, named: list[str], broken: tuple[str, ...] | None
) -> None:
    """Preemption can still evict a protected pod, so that suggestion names the budget."""
    existing = [pod_object(size, 0, f"a{n}", labels={"app": "a"}) for n, size in ((1, 600), (2, 300))]
    snapshot = snapshot_of(node_object("c1", cpu=1_000), c1=existing)
    spec, status = BudgetSpec(LabelSelector({"app": "a"})), BudgetStatus(disruptions_allowed=allowed)
    snapshot.set_objects({}, (PodDisruptionBudget(ObjectMeta("calm", "default"), spec, status),), (), {})
    assert fields(pod_object(cpu, 0), snapshot, "free")["pods"] == named
    assert fields(pod_object(cpu, 0), snapshot, "priority").get("budgets") == broken


def test_anti_affine_siblings_are_not_suggested_for_eviction():
    existing = owned(labelled("a", "a1", spec={"affinity": ANTI_AFFINITY}), "ReplicaSet", "a")
    snapshot = snapshot_of(node_object("c1", labels={ZONE: "z"}), c1=[existing])
    pending = owned(labelled("a", "a2", spec={"affinity": ANTI_AFFINITY}), "ReplicaSet", "a")
    assert "evict" not in codes(pending, snapshot)


def test_capacity_reserved_for_a_nominated_pod_is_not_free():
    snapshot, nominator = snapshot_of(node_object("c1", cpu=1_000)), Nominator()
    nominator.add(pod_info(pod_object(800, 0, "first", priority=9)), "c1")
    suggestions = advise(pod_object(300, 0), snapshot, PROFILE, nominator)
    assert ("free", ["100m cpu"]) in [(one.code, one.fields.get("texts")) for one in suggestions]


def test_all_insufficient_resources_are_reported_together():
    snapshot = snapshot_of(node_object("c1", 1_000, 1 << 30), c1=[pod_object(900, 900 << 20, "x")])
    assert fields(pod_object(200, 200 << 20), snapshot, "free")["texts"] == ["100m cpu", "76Mi memory"]


def test_suggests_toleration_or_untaint():
    snapshot = snapshot_of(node_object("c1", taints=(Taint("zone", "NoSchedule", "b"),)))
    taint = {"key": "zone", "value": "b", "effect": "NoSchedule"}
    assert checked_suggestions(pod_object(100, 0), snapshot)[:2] == [
        ("toleration", taint),
        ("untaint", {"node": "c1", **taint}),
    ]


def test_suggests_recovering_an_unreachable_node():
    lost = (Taint(UNREACHABLE, "NoSchedule"), Taint(UNREACHABLE, "NoExecute"))
    snapshot = snapshot_of(node_object("c1", taints=lost))
    assert checked_suggestions(pod_object(100, 0), snapshot) == [
        ("recover", {"node": "c1", "taints": (UNREACHABLE,)}),
        ("add-node", {"like": "c1", "amounts": {}, "texts": []}),
    ]


def test_suggests_label_selector_change_or_uncordon():
    pending = pod_object(100, 0, spec={"node_selector": {"disk": "ssd"}})
    assert checked_suggestions(pending, snapshot_of(node_object("c1"))) == [
        ("label", {"node": "c1", "labels": {"disk": "ssd"}, "texts": ["disk=ssd"]}),
        ("no-selector", {"keys": ["disk"], "texts": ["disk=ssd"]}),
    ]
    cordoned = snapshot_of(node_object("c1", cordoned=True))
    assert checked_suggestions(pod_object(100, 0), cordoned)[0] == ("uncordon", {"node": "c1"})


@pytest.mark.parametrize(
    ("requirement", "text"),
    [
        pytest.param(Requirement("disk", "In", ("ssd", "nvme")), "disk=ssd", id="In"),
        pytest.param(Requirement("gpu", "Exists"), "gpu=", id="Exists"),
        pytest.param(Requirement("old", "DoesNotExist"), "old-", id="DoesNotExist"),
        pytest.param(Requirement("old", "NotIn", ("yes",)), "old-", id="NotIn"),
        pytest.param(Requirement("cores", "Gt", ("8",)), "cores=9", id="Gt"),
        pytest.param(Requirement("cores", "Lt", ("8",)), "cores=7", id="Lt"),
    ],
)
def test_suggests_labels_required_by_node_affinity(requirement, text):
    terms = NodeSelector((NodeSelectorTerm((requirement,)),))
    pending = pod_object(100, 0, spec={"affinity": Affinity(NodeAffinity(terms))})
    snapshot = snapshot_of(node_object("c1", labels={"old": "yes", "cores": "8"}))
    assert fields(pending, snapshot, "label")["texts"] == [text]
    assert "no-node-affinity" in codes(pending, snapshot)


def test_changing_a_topology_label_is_suggested_last():
    pending = pod_object(100, 0, spec={"node_selector": {ZONE: "b"}})
    assert codes(pending, snapshot_of(node_object("c1", labels={ZONE: "a"}))) == ["no-selector", "label"]


def test_suggestions_for_host_port_conflict():
    port = (ContainerPort(80, 80),)
    holder = with_ports(pod_object(100, 0, "x"), port)
    snapshot = snapshot_of(node_object("c1"), c1=[holder])
    pending = with_ports(pod_object(100, 0), port)
    assert fields(pending, snapshot, "free-port")["pods"] == ["default/x"]
    assert fields(pending, snapshot, "other-port") == {"port": 80, "protocol": "TCP"}


def test_suggests_priority_above_the_lowest_victim():
    snapshot = snapshot_of(
        node_object("c1", cpu=1_000),
        node_object("c2", cpu=1_000),
        c1=[pod_object(1_000, 0, "x", priority=5)],
        c2=[pod_object(1_000, 0, "y", priority=9)],
    )
    higher = {"above": 5, "node": "c1", "pods": ["default/x"]}
    assert fields(pod_object(1_000, 0), snapshot, "priority") == higher


def test_suggests_allowing_preemption_only_if_it_helps():
    snapshot = snapshot_of(node_object("c1", cpu=1_000), c1=[pod_object(1_000, 0, "x")])
    high = pod_object(500, 0, priority=5, spec={"preemption_policy": "Never"})
    assert fields(high, snapshot, "preempt") == {"node": "c1", "pods": ["default/x"]}
    low = pod_object(500, 0, spec={"preemption_policy": "Never"})
    checked_suggestions(low, snapshot)
    assert "preempt" not in codes(low, snapshot)


def test_suggestions_for_pod_larger_than_any_node():
    """The pod requests 5 CPUs and nodes have 4, so either the request must shrink or a node must grow."""
    nodes = [node_object(f"c{n}", cpu=4_000) for n in (1, 2)]
    snapshot = snapshot_of(*nodes, c1=[pod_object(1_500, 0, "x")], c2=[pod_object(2_500, 0, "y")])
    pending = pod_object(5_000, 0)
    assert codes(pending, snapshot) == ["request", "add-node", "grow"]
    assert fields(pending, snapshot, "request") == {"container": "", "texts": ["2500m cpu"]}
    assert fields(pending, snapshot, "add-node") == {"like": "c1", "texts": ["5 cpu"]}
    assert fields(pending, snapshot, "grow") == {"node": "c1", "texts": ["2500m cpu"]}


def test_suggests_shrinking_the_largest_container():
    large = pod_object(3_000, 0)
    more = (*large.spec.containers, replace(pod_object(1_000, 0).spec.containers[0], name="side"))
    pending = replace(large, spec=replace(large.spec, containers=more))
    snapshot = snapshot_of(node_object("c1", cpu=2_500))
    assert fields(pending, snapshot, "request") == {"container": "main", "texts": ["1500m cpu"]}


def test_suggests_adding_a_node_to_an_empty_cluster():
    assert fields(pod_object(500, 0), snapshot_of(), "add-node") == {"like": "", "texts": ["500m cpu"]}


def test_combines_steps_when_one_is_not_enough():
    snapshot = snapshot_of(node_object("c1", cordoned=True, taints=(Taint("a", "NoSchedule"),)))
    (code, fields), *_ = checked_suggestions(pod_object(100, 0), snapshot)
    assert code == "together"
    assert [step["code"] for step in fields["steps"]] == ["uncordon", "toleration"]


def test_supersets_of_other_suggestions_are_omitted():
    nodes = [node_object("c1", cpu=1_000), node_object("c2", cpu=900, cordoned=True)]
    pods = {"c1": [pod_object(900, 0, "x")], "c2": [pod_object(800, 0, "y")]}
    pending = pod_object(500, 0, spec={"node_selector": {"disk": "ssd"}, "preemption_policy": "Never"})
    found = [
        [step["code"] for step in fields["steps"]]
        for _, fields in checked_suggestions(pending, snapshot_of(*nodes, **pods))
    ]
    assert found == [["label", "free"], ["label", "request"]]


def test_scheduling_gates_are_removed_first():
    gated = pod_object(100, 0, spec={"scheduling_gates": (SchedulingGate("x"),)})
    assert checked_suggestions(gated, snapshot_of(node_object("c1"))) == [("ungate", {"gates": ["x"]})]
    (_, fields), *_ = checked_suggestions(gated, snapshot_of(node_object("c1", cordoned=True)))
    assert [step["code"] for step in fields["steps"]] == ["ungate", "uncordon"]


def test_suggests_relaxing_topology_spread():
    spread = TopologySpreadConstraint(1, ZONE, label_selector=LabelSelector({"app": "a"}))
    nodes = [
        node_object(f"c{n}", labels={ZONE: zone}, pods=pods)
        for n, (zone, pods) in enumerate([("a", 9), ("b", 0)])
    ]
    snapshot = snapshot_of(*nodes, c0=[labelled("a", "x"), labelled("a", "y")])
    pending = labelled("a", "p", spec={"topology_spread_constraints": (spread,)})
    assert ("max-skew", {"topology_key": ZONE, "max_skew": 3}) in checked_suggestions(pending, snapshot)
    assert ("spread-anyway", {"topology_key": ZONE}) in checked_suggestions(pending, snapshot)


def test_suggestions_for_anti_affinity_conflict():
    nodes = [node_object("c1", labels={ZONE: "a"})]
    anti_affine = labelled("b", "x", spec={"affinity": ANTI_AFFINITY})
    assert fields(labelled("a", "p"), snapshot_of(*nodes, c1=[anti_affine]), "evict") == {
        "pods": ["default/x"]
    }
    own = labelled("c", "p", spec={"affinity": ANTI_AFFINITY})
    snapshot = snapshot_of(*nodes, c1=[labelled("a", "x")])
    assert ("no-anti-affinity", {"topology_key": ZONE}) in checked_suggestions(own, snapshot)
    assert fields(own, snapshot, "evict") == {"pods": ["default/x"]}


def test_suggests_removing_pod_affinity():
    affinity = Affinity(pod_affinity=PodAffinity((PodAffinityTerm(ZONE, LabelSelector({"app": "a"})),)))
    pending = labelled("c", "p", spec={"affinity": affinity})
    assert codes(pending, snapshot_of(node_object("c1", labels={ZONE: "a"}))) == ["no-affinity"]


def test_schedulable_pod_only_needs_a_retry():
    assert checked_suggestions(pod_object(100, 0), snapshot_of(node_object("c1"))) == [
        ("retry", {"node": "c1"})
    ]
    full = snapshot_of(node_object("c1", cpu=100), c1=[pod_object(100, 0, "x")])
    assert fields(pod_object(100, 0, priority=1), full, "preempting") == {"node": "c1", "pods": ["default/x"]}


def test_suggests_waiting_for_terminating_pods():
    victim = pod_object(100, 0, "x")
    terminating = replace(victim, metadata=replace(victim.metadata, deletion_timestamp=1))
    snapshot = snapshot_of(node_object("c1", cpu=100), c1=[terminating])
    waiting = pod_object(100, 0, spec={"preemption_policy": "Never"})
    assert fields(waiting, snapshot, "wait") == {"node": "c1", "pods": ["default/x"]}


def test_suggestions_have_distinct_codes():
    nodes = [node_object(f"c{n}", cpu=1_000, taints=(Taint("a", "NoSchedule"),)) for n in range(40)]
    nodes += [node_object(f"d{n}", cpu=1_000) for n in range(9)]
    snapshot = snapshot_of(*nodes, **{f"d{n}": [pod_object(900, 0, f"x{n}")] for n in range(9)})
    found = codes(pod_object(500, 0), snapshot)
    assert found == ["toleration", "untaint", "free", "priority", "add-node", "request"]


TAINTS = [
    (), (), (Taint("a", "NoSchedule"),), (Taint("b", "NoExecute", "x"), Taint("a", "NoSchedule")),
    (Taint(UNREACHABLE, "NoExecute"),), (Taint("a", "PreferNoSchedule"),),
]  # fmt: skip
LABELS: list[dict[str, str]] = [{}, {"disk": "ssd"}, {ZONE: "a"}, {ZONE: "b", "disk": "hdd"}]


@st.composite
def situations(draw: Any) -> tuple[Pod, Snapshot, Nominator]:
    """Generate a small, crowded cluster with an optional nominated pod, and a pod to schedule."""
    nodes, pods = [], {}
    for n in range(draw(st.integers(0, 4))):
        nodes.append(
            node_object(
                f"n{n}", cpu=draw(st.sampled_from([500, 1_000, 4_000])), memory=10_000,
                taints=draw(st.sampled_from(TAINTS)), cordoned=draw(st.integers(0, 3)) == 0,
                pods=draw(st.sampled_from([1, 2, 9])), labels=draw(st.sampled_from(LABELS)),
            )
        )  # fmt: skip
        pods[f"n{n}"] = [one(draw, f"e{n}{k}") for k in range(draw(st.integers(0, 3)))]
    nominator = Nominator()
    if nodes and draw(st.booleans()):
        nominator.add(pod_info(one(draw, "first")), draw(st.sampled_from(nodes)).metadata.name)
    return one(draw, "p"), snapshot_of(*nodes, **pods), nominator


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(situations())
def test_every_suggestion_works_when_applied(situation):
    pod, snapshot, nominator = situation
    before = [(node.name, dict(node.requested), list(node.pods), node.labels) for node in snapshot.nodes]
    checked_suggestions(pod, snapshot, nominator)
    after = [(node.name, dict(node.requested), list(node.pods), node.labels) for node in snapshot.nodes]
    assert before == after, "the snapshot is not modified"


def test_suggestions_are_sorted_by_cost():
    snapshot = snapshot_of(
        node_object("c1", cpu=1_000), node_object("c2", cordoned=True), c1=[pod_object(600, 0, "x")]
    )
    suggestions = advise(pod_object(500, 0), snapshot, PROFILE)
    costs = [one.cost for one in suggestions]
    assert costs == sorted(costs)
    assert suggestions[0].code == "uncordon"
