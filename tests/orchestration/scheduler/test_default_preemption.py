"""DefaultPreemption: worked examples and comparison with a brute-force reference."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.cli.conformance.manifests import read
from app.cli.conformance.preemption import Filters
from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.scheduler.framework import Code, Nomination, Status
from app.orchestration.scheduler.node_info import NodeInfo, PodInfo
from app.orchestration.scheduler.plugins.arguments import ArgumentError
from app.orchestration.scheduler.plugins.default_preemption import DefaultPreemption
from app.orchestration.scheduler.preemption import (
    NOW,
    Candidate,
    candidates_wanted,
    cost,
    dry_run,
    explain_choice,
    pick,
    potential_nodes,
    violated_budgets,
)
from app.orchestration.scheduler.snapshot import Snapshot
from tests.orchestration.scheduler.manifests import node, pod, selector, snapshot

FIT = ("NodeResourcesFit",)


def make_node(name: str, cpu: str = "1", **fields: Any) -> NodeInfo:
    return node(name, {"host": name, "zone": fields.pop("zone", "z")}, allocatable={"cpu": cpu, "pods": "10"})


def running(name: str, cpu: str, priority: int = 0, app: str = "", **fields: Any) -> PodInfo:
    return pod(name, {"app": app} if app else None, cpu=cpu, priority=priority, **fields)


def budget(name: str, app: str, allowed: int, disrupted: tuple[str, ...] = ()) -> PodDisruptionBudget:
    status = {"disruptionsAllowed": allowed, "disruptedPods": dict.fromkeys(disrupted, 0)}
    spec = {"selector": selector(app=app)}
    return read(PodDisruptionBudget, {"metadata": {"name": name}, "spec": spec, "status": status})


def try_preempt(
    incoming: PodInfo, snap: Snapshot, filters: tuple[str, ...] = FIT, args: dict[str, Any] | None = None
) -> tuple[Nomination | None, Status | None]:
    """Run the filters and then PostFilter, as a scheduling attempt would."""
    profile = Filters(filters, snap, incoming)
    statuses = {one.name: profile.filter(profile.state, incoming, one) for one in snap.nodes}
    assert all(statuses.values()), "the pod fits; there is nothing to preempt"
    rejections = {name: status for name, status in statuses.items() if status is not None}
    return DefaultPreemption(args or {}).post_filter(profile.state, incoming, snap, rejections, profile)


def victims(nomination: Nomination | None) -> list[str]:
    assert nomination is not None
    return [victim.pod.removeprefix("default/") for victim in nomination.victims]


# --- Victim selection ---


@pytest.mark.parametrize(
    ("existing", "cpu", "leaving"),
    [
        pytest.param([running("a", "1")], "1", ["a"], id="the only one"),
        pytest.param([running("a", "500m"), running("b", "500m")], "1", ["a", "b"], id="both"),
        pytest.param(
            [running("a", "500m", 5), running("b", "500m", 1)], "500m", ["b"], id="the less important"
        ),
        pytest.param(
            [running("a", "500m", started=1), running("b", "500m", started=9)],
            "500m",
            ["b"],
            id="the younger of equals",
        ),
        pytest.param(
            [running("a", "500m", started=1), running("b", "500m")], "500m", ["b"], id="one not started yet"
        ),
        pytest.param(
            [running("a", "300m", 1), running("b", "700m", 5)],
            "700m",
            ["b"],
            id="the smaller is not enough: it may stay",
        ),
    ],
)
def test_victim_selection(existing: list[PodInfo], cpu: str, leaving: list[str]) -> None:
    nomination, status = try_preempt(
        pod("p", cpu=cpu, priority=10), snapshot([make_node("n")], {"n": existing})
    )
    assert (status, nomination and nomination.node, victims(nomination)) == (None, "n", leaving)


@pytest.mark.parametrize(
    ("incoming", "existing", "message"),
    [
        pytest.param(
            pod("p", cpu="1", priority=10, preemptionPolicy="Never"),
            [running("a", "1")],
            "preemption: not eligible due to preemptionPolicy=Never.",
            id="it never preempts",
        ),
        pytest.param(
            pod("p", cpu="1", priority=10),
            [running("a", "1", 10)],
            "preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.",
            id="no lower-priority pod",
        ),
        pytest.param(
            pod("p", cpu="2", priority=10),
            [running("a", "1")],
            "preemption: 0/1 nodes are available: 1 Insufficient cpu.",
            id="too big even for the empty node",
        ),
    ],
)
def test_reason_for_no_preemption(incoming: PodInfo, existing: list[PodInfo], message: str) -> None:
    _, status = try_preempt(incoming, snapshot([make_node("n")], {"n": existing}))
    assert status is not None
    assert (status.code, status.reasons) == (Code.UNSCHEDULABLE, (message,))


def test_unresolvable_nodes_are_reported_as_not_helpful() -> None:
    snap = snapshot(
        [make_node("n"), make_node("m")], {"n": [running("a", "1", 10)], "m": [running("b", "1")]}
    )
    incoming = pod("p", cpu="1", priority=10)
    profile = Filters(FIT, snap, incoming)
    statuses = {
        "n": Status(Code.UNSCHEDULABLE, ("Insufficient cpu",)),
        "m": Status(Code.UNRESOLVABLE, ("taint",)),
    }
    nomination, status = DefaultPreemption().post_filter(profile.state, incoming, snap, statuses, profile)
    assert nomination == Nomination(""), "the earlier nomination is cleared"
    assert status is not None
    (reason,) = status.reasons
    assert reason == (
        "preemption: 0/2 nodes are available: 1 No preemption victims found for incoming pod, "
        "1 Preemption is not helpful for scheduling."
    )


def terminating_pod(other: bool) -> PodInfo:
    preempted = [{"type": "DisruptionTarget", "status": "True", "reason": "PreemptionByScheduler"}]
    return running(
        "a", "1", leaving=True, conditions=preempted if other else [{"type": "x", "status": "True"}]
    )


def test_no_new_preemption_while_victims_terminate() -> None:
    incoming = pod("p", cpu="1", priority=10, nominated="n")
    snap = snapshot([make_node("n")], {"n": [terminating_pod(True)]})
    nomination, status = try_preempt(incoming, snap)
    assert nomination is None, "the nomination stays"
    assert status is not None
    assert status.reasons == ("preemption: not eligible due to a terminating pod on the nominated node.",)


def test_unrelated_terminating_pod_does_not_block_preemption() -> None:
    nomination, _ = try_preempt(
        pod("p", cpu="1", priority=10, nominated="n"),
        snapshot([make_node("n")], {"n": [terminating_pod(False)]}),
    )
    assert victims(nomination) == ["a"]


# --- Disruption budgets ---


def test_budget_protected_pods_are_reprieved_first() -> None:
    existing = [running("kept", "500m", 1, "kept"), running("free", "500m", 5)]
    snap = snapshot([make_node("n")], {"n": existing}, budgets=[budget("b", "kept", 0)])
    nomination, _ = try_preempt(pod("p", cpu="500m", priority=10), snap)
    assert nomination is not None
    assert (victims(nomination), nomination.violations) == (["free"], 0)


def test_unavoidable_budget_violation_is_reported() -> None:
    existing = [running("kept", "500m", 1, "kept"), running("free", "500m", 5)]
    snap = snapshot([make_node("n")], {"n": existing}, budgets=[budget("b", "kept", 0)])
    nomination, _ = try_preempt(pod("p", cpu="1", priority=10), snap)
    assert nomination is not None
    assert (victims(nomination), nomination.violations) == (["free", "kept"], 1)
    assert [victim.why for victim in nomination.victims] == [
        "priority 5 is below 10",
        "priority 1 is below 10; violates PodDisruptionBudget b",
    ]


def test_avoiding_a_budget_violation_outranks_victim_priority() -> None:
    existing = {"n": [running("kept", "1", 1, "kept")], "m": [running("free", "1", 9)]}
    snap = snapshot([make_node("n"), make_node("m")], existing, budgets=[budget("b", "kept", 0)])
    nomination, _ = try_preempt(pod("p", cpu="1", priority=10), snap)
    assert nomination is not None
    assert nomination.node == "m"


@pytest.mark.parametrize(
    ("budgets", "broken"),
    [
        pytest.param([budget("b", "a", 1)], ["p2"], id="the second is one too many"),
        pytest.param([budget("b", "a", 2)], [], id="both are allowed"),
        pytest.param([budget("b", "a", 1, ("p1",))], [], id="one is already disrupted"),
        pytest.param(
            [budget("b", "a", 0), budget("c", "a", 5)], ["p1", "p2"], id="one of two budgets is enough"
        ),
        pytest.param([budget("b", "q", 0)], [], id="others' budget"),
        pytest.param(
            [read(PodDisruptionBudget, {"spec": {"selector": {}}})], [], id="empty selector matches no pod"
        ),
        pytest.param([read(PodDisruptionBudget, {})], [], id="missing selector matches no pod"),
        pytest.param(
            [
                read(
                    PodDisruptionBudget,
                    {"metadata": {"namespace": "x"}, "spec": {"selector": selector(app="a")}},
                )
            ],
            [],
            id="another namespace",
        ),
    ],
)
def test_evictions_that_violate_a_budget(budgets: list[PodDisruptionBudget], broken: list[str]) -> None:
    existing = [running("p1", "1", 1, "a"), running("p2", "1", 1, "a"), running("p3", "1", 1)]
    assert [key.removeprefix("default/") for key in violated_budgets(existing, budgets)] == broken


# --- Other filters ---


def test_pod_with_conflicting_anti_affinity_is_preempted() -> None:
    anti_affinity = {
        "podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [
                {"labelSelector": selector(app="p"), "topologyKey": "host"}
            ]
        }
    }
    existing = [running("shy", "100m", affinity=anti_affinity), running("calm", "100m")]
    incoming = pod("p", {"app": "p"}, cpu="100m", priority=10)
    nomination, _ = try_preempt(
        incoming, snapshot([make_node("n")], {"n": existing}), ("NodeResourcesFit", "InterPodAffinity")
    )
    assert victims(nomination) == ["shy"]


def test_pod_that_skews_topology_spread_is_preempted() -> None:
    required = {
        "maxSkew": 1,
        "topologyKey": "zone",
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": selector(app="p"),
    }
    nodes = [make_node("n", zone="a"), make_node("full", zone="b")]
    existing = {
        "n": [running("x", "100m", 0, "p"), running("y", "100m", 5, "q")],
        "full": [running("big", "1", 50)],
    }
    incoming = pod("p", {"app": "p"}, cpu="100m", priority=10, topologySpreadConstraints=[required])
    nomination, _ = try_preempt(
        incoming, snapshot(nodes, existing), ("NodeResourcesFit", "PodTopologySpread")
    )
    assert nomination is not None
    assert (nomination.node, victims(nomination)) == ("n", ["x"])


# --- Node selection ---


def candidate(name: str, *given_victims: tuple[int, int | None], broken: int = 0) -> Candidate:
    leaving = tuple(running(f"{name}{i}", "1", p, started=s) for i, (p, s) in enumerate(given_victims))
    return Candidate(name, leaving, {one.key: "b" for one in leaving[:broken]})


@pytest.mark.parametrize(
    ("better", "worse"),
    [
        pytest.param(
            candidate("a", (9, 1), (9, 1)), candidate("b", (1, 1), broken=1), id="fewest broken budgets"
        ),
        pytest.param(
            candidate("a", (1, 1), (1, 1), (1, 1)), candidate("b", (2, 1)), id="the lowest highest priority"
        ),
        pytest.param(candidate("a", (5, 1), (1, 1)), candidate("b", (5, 1), (2, 1)), id="the lowest sum"),
        pytest.param(
            candidate("a", (5, 1), (-1, 1)),
            candidate("b", (5, 1), (-2, 1), (-2, 1)),
            id="negative priorities add up",
        ),
        pytest.param(
            candidate("a", (5, 7), (1, 1)),
            candidate("b", (5, 6), (1, 9)),
            id="the latest start of the most important",
        ),
        pytest.param(candidate("a", (5, None)), candidate("b", (5, 6)), id="not started is latest"),
    ],
)
def test_cheapest_candidate_is_picked(better: Candidate, worse: Candidate) -> None:
    assert pick([better, worse]) is better
    assert pick([worse, better]) is better


@pytest.mark.parametrize(
    ("others", "explanation"),
    [
        pytest.param([], "", id="no choice"),
        pytest.param([candidate("b", (1, 1), broken=1)], "a of 2 nodes, as it breaks no PodDisruptionBudget", id="budget"),
        pytest.param(
            [candidate("b", (1, 1), broken=1), candidate("c", (9, 1))],
            "a of 3 nodes, as it breaks no PodDisruptionBudget and the highest priority among its victims is the lowest",
            id="two criteria",
        ),
        pytest.param(
            [candidate("b", (5, 1)), candidate("c", (7, 1))],
            "a of 3 nodes, as the highest priority among its victims is the lowest "
            "and it is the first of 2 that cost the same",
            id="a tie at the end",
        ),
    ],
)  # fmt: skip
def test_node_choice_is_explained(others: list[Candidate], explanation: str) -> None:
    best = candidate("a", (5, 1))
    assert explain_choice([best, *others], best) == explanation


def test_first_candidate_wins_ties() -> None:
    one, other = candidate("a", (5, 6)), candidate("b", (5, 6))
    assert pick([one, other]) is one
    assert pick([other, one]) is other


@pytest.mark.parametrize(
    ("nodes", "percentage", "absolute", "required"),
    [
        (5, 10, 100, 5),
        (1_000, 10, 100, 100),
        (5_000, 10, 100, 500),
        (3, 0, 1, 1),
        (50, 10, 0, 5),
        (9, 10, 0, 0),
        (0, 10, 100, 0),
    ],
)
def test_number_of_candidates_to_find(nodes: int, percentage: int, absolute: int, required: int) -> None:
    assert candidates_wanted(nodes, percentage, absolute) == required


def test_dry_run_stops_at_enough_candidates_with_one_non_violating() -> None:
    nodes = [make_node(f"n{i}") for i in range(6)]
    existing = {f"n{i}": [running(f"r{i}", "1", 1, "kept" if i < 3 else "free")] for i in range(6)}
    snap = snapshot(nodes, existing, budgets=[budget("b", "kept", 0)])
    incoming = pod("p", cpu="1", priority=10)
    profile = Filters(FIT, snap, incoming)
    candidates, _ = dry_run(profile.state, incoming, snap.nodes, snap.budgets, profile, 2)
    assert [one.node for one in candidates] == ["n3", "n0", "n1"]
    candidates, _ = dry_run(profile.state, incoming, snap.nodes, snap.budgets, profile, 2, offset=4)
    assert [one.node for one in candidates] == ["n4", "n5"]


def test_unresolvable_nodes_are_not_candidates() -> None:
    snap = snapshot([make_node("a"), make_node("b"), make_node("c")])
    statuses = {"a": Status(Code.UNSCHEDULABLE), "b": Status(Code.UNRESOLVABLE)}
    assert [one.name for one in potential_nodes(snap, statuses)] == ["a", "c"]


@pytest.mark.parametrize(
    ("args", "field"),
    [
        ({"minCandidateNodesPercentage": 101}, "minCandidateNodesPercentage"),
        ({"minCandidateNodesPercentage": -1}, "minCandidateNodesPercentage"),
        ({"minCandidateNodesAbsolute": -1}, "minCandidateNodesAbsolute"),
        ({"minCandidateNodesAbsolute": 0, "minCandidateNodesPercentage": 0}, "minCandidateNodesPercentage"),
        ({"minCandidates": 1}, "minCandidates"),
    ],
)
def test_invalid_arguments_are_rejected(args: dict[str, Any], field: str) -> None:
    with pytest.raises(ArgumentError) as problem:
        DefaultPreemption(args)
    assert problem.value.field == field


# --- Brute-force reference ---

NODE_CPU = 10
one_pod = st.tuples(
    st.integers(1, 6), st.integers(-1, 4), st.sampled_from(["", "a", "b"]), st.sampled_from([None, 1, 2])
)
pod_layouts = st.lists(st.lists(one_pod, max_size=5), min_size=1, max_size=3)
allowances = st.lists(st.tuples(st.sampled_from("ab"), st.integers(0, 2)), max_size=2)


def pods_by_node(layout: list[list[Any]]) -> dict[str, list[PodInfo]]:
    return {
        f"n{i}": [
            running(f"r{i}-{j}", str(cpu), priority, app, started=start)
            for j, (cpu, priority, app, start) in enumerate(members)
        ]
        for i, members in enumerate(layout)
    }


def total_cpu(pods: list[PodInfo]) -> int:
    return sum(one.requests["cpu"] for one in pods) // 1000


def reference(existing: list[PodInfo], cpu: int, priority: int, budgets: list[Any]) -> set[str] | None:
    """Find the victims by trying every set of lower-priority pods. Return None if no set frees enough capacity.

    Pods are spared in this order: those protected by a budget, those with higher priority, those running longer.
    """
    lower = [one for one in existing if one.priority < priority]
    lower.sort(key=lambda one: (-one.priority, NOW if one.start_us is None else one.start_us))
    broken = violated_budgets(lower, budgets)
    order = [one for one in lower if one.key in broken] + [one for one in lower if one.key not in broken]
    best: tuple[bool, ...] | None = None
    for kept in product((False, True), repeat=len(order)):
        staying = [one for one in existing if one.priority >= priority]
        staying += [one for one, stays in zip(order, kept, strict=True) if stays]
        if total_cpu(staying) + cpu <= NODE_CPU and len(staying) < 10:
            best = kept if best is None else max(best, kept)
    if best is None:
        return None
    return {one.key for one, stays in zip(order, best, strict=True) if not stays}


@pytest.mark.slow
@given(pod_layouts, st.integers(1, 10), st.integers(0, 5), allowances)
def test_victims_match_the_reference(layout, cpu, priority, allowed) -> None:
    existing = pods_by_node(layout)
    budgets = [budget(f"b{i}", app, count) for i, (app, count) in enumerate(allowed)]
    snap = snapshot([make_node(name, str(NODE_CPU)) for name in existing], existing, budgets=budgets)
    incoming = pod("p", cpu=str(cpu), priority=priority)
    profile = Filters(FIT, snap, incoming)
    candidates, _ = dry_run(profile.state, incoming, snap.nodes, snap.budgets, profile, len(snap.nodes))
    expected = {name: reference(members, cpu, priority, budgets) for name, members in existing.items()}
    by_node = {one.node: {victim.key for victim in one.victims} for one in candidates}
    assert by_node == {name: leaving for name, leaving in expected.items() if leaving}
    for one in candidates:
        members = existing[one.node]
        staying = [other for other in members if other.key not in by_node[one.node]]
        assert total_cpu(staying) + cpu <= NODE_CPU, "it fits when they are gone"
        for victim in one.victims:
            assert victim.priority < priority
            assert total_cpu([*staying, victim]) + cpu > NODE_CPU, "every victim is necessary"
    if candidates:
        best = pick(candidates)
        assert all(cost(best) <= cost(one) for one in candidates)


@pytest.mark.slow
@given(pod_layouts, st.integers(1, 10), st.integers(0, 4))
def test_higher_priority_never_reduces_candidate_nodes(layout, cpu, priority) -> None:
    """Any node that a pod can get by preemption is also available to a higher-priority pod."""
    existing = pods_by_node(layout)
    snap = snapshot([make_node(name, str(NODE_CPU)) for name in existing], existing)

    def nodes_for(level: int) -> set[str]:
        incoming = pod("p", cpu=str(cpu), priority=level)
        profile = Filters(FIT, snap, incoming)
        candidates, _ = dry_run(profile.state, incoming, snap.nodes, (), profile, len(snap.nodes))
        # Also count the nodes where the pod fits without preemption.
        free = {one.name for one in snap.nodes if profile.filter(profile.state, incoming, one) is None}
        return {one.node for one in candidates} | free

    assert nodes_for(priority) <= nodes_for(priority + 1)


@pytest.mark.slow
@given(pod_layouts, st.integers(1, 10), allowances)
def test_a_dry_run_changes_nothing(layout, cpu, allowed) -> None:
    existing = pods_by_node(layout)
    budgets = [budget(f"b{i}", app, count) for i, (app, count) in enumerate(allowed)]
    snap = snapshot([make_node(name, str(NODE_CPU)) for name in existing], existing, budgets=budgets)
    before = {one.name: (dict(one.pods), dict(one.requested), one.generation) for one in snap.nodes}
    incoming = pod("p", cpu=str(cpu), priority=9)
    profile = Filters(("NodeResourcesFit", "PodTopologySpread", "InterPodAffinity"), snap, incoming)
    first, _ = dry_run(profile.state, incoming, snap.nodes, snap.budgets, profile, len(snap.nodes))
    second, _ = dry_run(profile.state, incoming, snap.nodes, snap.budgets, profile, len(snap.nodes))
    assert first == second
    assert before == {one.name: (one.pods, one.requested, one.generation) for one in snap.nodes}
