"""The vectorised scheduler must match the plain plugins exactly, on random clusters and event sequences."""

from __future__ import annotations

import pickle
from contextlib import ExitStack
from random import Random
from typing import Any
from unittest.mock import patch

import numpy as np
import pytest
from msgspec.structs import replace

from app.orchestration.objects.affinity import (
    Affinity,
    NodeAffinity,
    PodAffinityTerm,
    PodAntiAffinity,
    TopologySpreadConstraint,
)
from app.orchestration.objects.disruption_budget import BudgetSpec, BudgetStatus, PodDisruptionBudget
from app.orchestration.objects.meta import ObjectMeta, OwnerReference
from app.orchestration.objects.node import HOSTNAME_LABEL, Node, Taint
from app.orchestration.objects.pod import PodStatus
from app.orchestration.objects.selector import LabelSelector, NodeSelector, NodeSelectorTerm, Requirement
from app.orchestration.scheduler import cache
from app.orchestration.scheduler.cycle import Decision, Scheduler
from app.orchestration.scheduler.framework import Nomination
from app.orchestration.scheduler.node_info import PodInfo, pod_info
from app.orchestration.scheduler.plugins.inter_pod_affinity import percent_of
from app.orchestration.scheduler.vectorised import (
    VectorScheduler,
    cells,
    matrix,
    spread_scores,
    supports,
    table,
)
from app.orchestration.scheduler.vectorised.affinity import normalise
from tests.orchestration.scheduler.builders import node_object, pod_object, scheduler
from tests.orchestration.scheduler.random_clusters import (
    altered,
    filler,
    replica_set,
    some_node,
    some_pod,
    surroundings,
)
from tests.support.seeds import wide

ROWS = 3
"""Clusters with more nodes than this use the vectorised path."""

VERBS = (
    *("bind",) * 8, *("free",) * 2, "force", "look", "alter", "alter", "node", "drop", "nominate", "give up", "around",
    "copy", "leave",
)  # fmt: skip

FULL_VERBS = (*("preempt",) * 8, *("bind",) * 3, *("fill",) * 3, *(verb for verb in VERBS if verb != "bind"))
"""The action mix for a full cluster."""


def vector_scheduler(*nodes: Node, **more: Any) -> VectorScheduler:
    plain = scheduler(*nodes, rows=ROWS, **more)
    return VectorScheduler(plain.cache, plain.profile, ROWS, plain.nominator, plain.rng)


def without_state(decision: Decision) -> Decision:
    return replace(decision, state=None)


class RecordingRandom:
    """A random source that records each requested range."""

    def __init__(self, seed: int) -> None:
        self.random = Random(seed)
        self.ranges: list[tuple[int, int]] = []

    def uniform_int(self, low: int, high: int) -> int:
        self.ranges.append((low, high))
        return self.random.randint(low, high)


class Cluster:
    """A random cluster that applies random actions. `seen` collects the decisions, to show what a test covered."""

    def __init__(self, seed: int, full: bool = False) -> None:
        self.random = random = Random(seed)
        self.verbs = FULL_VERBS if full else VERBS
        nodes = [some_node(random, f"n{n}") for n in range(random.randint(4, 10))]
        self.vectorised = vector_scheduler(
            *nodes, rng=RecordingRandom(seed) if random.random() < 0.3 else None
        )
        self.vectorised.cache.set_objects(**surroundings(random))
        self.bound: dict[str, PodInfo] = {}
        self.alone = full and random.random() < 0.6
        self.kinds = [some_pod(random, f"k{n}", self.alone) for n in range(4)]
        self.seen: list[Decision] = []
        for number in range(100, 130 if full else 100):
            self.apply_action("fill", number, self.kinds[0])

    def pod(self, step: int) -> PodInfo:
        """Return a pod of a recurring shape, or a new random one."""
        if self.random.random() < 0.7:
            return replace(self.random.choice(self.kinds), key=f"default/p{step}", uid=f"uid-p{step}")
        return some_pod(self.random, f"p{step}", self.alone)

    def step(self, number: int) -> None:
        random, vectorised, pod = self.random, self.vectorised, self.pod(number)
        verb = random.choice(self.verbs)
        self.apply_action(verb, number, pod)
        plain = Scheduler(vectorised.cache, vectorised.profile, ROWS, vectorised.nominator)
        plain.start = vectorised.start
        if self.vectorised.rng is not None:
            plain.rng = pickle.loads(pickle.dumps(self.vectorised.rng))
        decision, expected = self.vectorised.choose(pod), plain.choose(pod)
        assert without_state(decision) == without_state(expected), f"step {number}, {verb}: {pod}"
        assert self.vectorised.start == plain.start
        assert getattr(self.vectorised.rng, "ranges", None) == getattr(plain.rng, "ranges", None)
        self.seen.append(decision)
        if decision.node and verb == "bind":
            self.bind(pod, decision.node)
        if decision.nomination is not None and verb == "preempt":
            self.preempt(pod, decision.nomination)

    def preempt(self, pod: PodInfo, nomination: Nomination) -> None:
        """Remove the victims, immediately or gracefully, and nominate the pod."""
        for victim in nomination.victims:
            self.evict(victim.pod, immediately=self.random.random() < 0.6)
        if nomination.node:
            self.vectorised.nominator.add(pod, nomination.node)

    def evict(self, key: str, immediately: bool) -> None:
        cache = self.vectorised.cache
        if immediately:
            del self.bound[key]
            cache.remove(key)
        else:
            self.bound[key] = leaving = replace(self.bound[key], terminating=True, preempted=True)
            cache.confirm(leaving, cache.node_of[key])

    def bind(self, pod: PodInfo, node: str) -> None:
        self.vectorised.cache.assume(pod, node, 0)
        self.vectorised.nominator.remove(pod.key)
        self.bound[pod.key] = pod

    def apply_action(self, verb: str, number: int, pod: PodInfo) -> None:
        random, vectorised = self.random, self.vectorised
        names = list(vectorised.cache.nodes)
        if verb == "free" and self.bound:
            self.evict(random.choice(list(self.bound)), immediately=True)
        elif verb == "leave" and self.bound:
            self.evict(random.choice(list(self.bound)), immediately=False)
        elif verb == "fill":
            self.bind(filler(random, f"f{number}", self.alone), random.choice(names))
        elif verb == "force":
            self.bind(some_pod(random, f"f{number}", self.alone), random.choice(names))
        elif verb == "alter":
            vectorised.cache.set_node(altered(random, vectorised.cache.nodes[random.choice(names)].node))
        elif verb == "node":
            vectorised.cache.set_node(some_node(random, f"n{random.randint(0, 11)}"))
        elif verb == "drop" and len(names) > ROWS + 1:
            self.remove_node(random.choice(names))
        elif verb == "nominate":
            vectorised.nominator.add(some_pod(random, f"w{number}", self.alone), random.choice(names))
        elif verb == "give up" and vectorised.nominator.node_of:
            vectorised.nominator.remove(random.choice(list(vectorised.nominator.node_of)))
        elif verb == "around":
            vectorised.cache.set_objects(**surroundings(random))
        elif verb == "copy":
            self.vectorised = pickle.loads(pickle.dumps(vectorised))

    def remove_node(self, name: str) -> None:
        for key in list(self.vectorised.cache.nodes[name].pods):
            del self.bound[key]
        self.vectorised.cache.remove_node(name)


@pytest.mark.slow
@pytest.mark.parametrize("few", [0, 48], ids=["in arrays", "one by one"])
@pytest.mark.parametrize("short", [False, True], ids=["long logs", "short logs"])
@pytest.mark.parametrize("full", [False, True], ids=["spare capacity", "full"])
@pytest.mark.parametrize("seed", wide(range(30), in_ci=5))
def test_vectorised_scheduler_matches_plain_plugins(few, short, full, seed):
    with ExitStack() as stack:
        stack.enter_context(patch.object(table, "FEW", few))
        stack.enter_context(patch.object(table, "NARROW", table.NARROW if few else 0))
        stack.enter_context(patch.object(cells, "FEW", few))
        stack.enter_context(patch.object(spread_scores, "FEW", few))
        if short:
            stack.enter_context(patch.object(cache, "JOURNAL_MAX", 4))
            stack.enter_context(patch.object(matrix, "LOG_MAX", 10))
        cluster = Cluster(seed, full)
        for number in range(25):
            cluster.step(number)


def test_anti_affinity_rejection_is_cleared_when_its_pod_is_removed():
    """Regression: a node with a nominated pod stayed rejected after the last anti-affine pod was removed."""
    cluster = Cluster(3_000_348, full=True)
    for number in range(40):
        cluster.step(number)


def test_default_profile_uses_the_vectorised_path():
    vectorised = vector_scheduler(*(node_object(f"n{n}") for n in range(6)))
    assert supports(vectorised.profile)
    with patch.object(Scheduler, "choose", side_effect=AssertionError("the plain cycle")):
        assert vectorised.choose(pod_info(pod_object(100, 100))).node == "n0"


ON_N2 = NodeAffinity(
    NodeSelector((NodeSelectorTerm(match_fields=(Requirement("metadata.name", "In", ("n2",)),)),))
)
PINNED_PODS = {
    "named by node affinity": pod_object(100, 100, spec={"affinity": Affinity(ON_N2)}),
    "named by nodeName": pod_object(100, 100, on="n2"),
    "nominated": replace(pod_object(100, 100), status=PodStatus("Pending", nominated_node_name="n2")),
    "named and full": pod_object(9_000, 100, spec={"affinity": Affinity(ON_N2)}),
}


@pytest.mark.parametrize("pod_obj", PINNED_PODS.values(), ids=PINNED_PODS)
def test_pods_pinned_to_one_node_use_the_vectorised_path(pod_obj):
    nodes = [node_object(f"n{n}") for n in range(6)]
    vectorised, pod = vector_scheduler(*nodes), pod_info(pod_obj)
    expected = without_state(scheduler(*nodes, rows=ROWS).choose(pod))
    with patch.object(Scheduler, "choose", side_effect=AssertionError("the plain cycle")):
        assert without_state(vectorised.choose(pod)) == expected


def make_budget(allowed: int, selector: LabelSelector) -> PodDisruptionBudget:
    return PodDisruptionBudget(
        ObjectMeta("b", "default"), BudgetSpec(selector), BudgetStatus(disruptions_allowed=allowed)
    )


WEB, DB = LabelSelector({"app": "web"}), LabelSelector({"app": "db"})
BUDGETS = {
    "fewer disruptions allowed": (make_budget(1, WEB), make_budget(0, WEB)),
    "selector changed": (make_budget(0, DB), make_budget(0, WEB)),
    "budget added": (None, make_budget(0, WEB)),
}


@pytest.mark.parametrize(("before", "after"), BUDGETS.values(), ids=BUDGETS)
def test_budget_change_invalidates_cached_dry_runs(before, after):
    nodes = [node_object(f"n{n}") for n in range(6)]
    vectorised, pod = vector_scheduler(*nodes), pod_info(pod_object(4_000, 100, priority=5))
    for number in range(6):
        labels = {"app": "web" if number < 3 else "free"}
        vectorised.cache.assume(
            pod_info(pod_object(4_000, 100, f"f{number}", labels=labels)), f"n{number}", 0
        )
    plain = Scheduler(vectorised.cache, vectorised.profile, ROWS, vectorised.nominator)
    reasons = []
    for budget in (before, after):
        vectorised.cache.set_objects({}, () if budget is None else (budget,))
        decision = without_state(vectorised.choose(pod))
        assert decision == without_state(plain.choose(pod))
        assert decision.nomination is not None
        reasons.append(decision.nomination.victims[0].why)
    assert "PodDisruptionBudgets" in reasons[1] or "breaks no" in reasons[1]
    assert reasons[0] != reasons[1]


def cluster_objects(selected: str, team: str) -> dict[str, Any]:
    """Build a ReplicaSet that selects an app and a namespace labelled with a team."""
    return {
        "namespaces": {"default": {}, "other": {"team": team}},
        "owners": {"rs": replica_set("rs", LabelSelector({"app": selected}))},
    }


def owned(name: str, app: str, **spec: Any) -> PodInfo:
    pod_obj = pod_object(100, 100, name, labels={"app": app}, spec=spec)
    owner = OwnerReference("ReplicaSet", "rs", "rs", "apps/v1", controller=True)
    return pod_info(replace(pod_obj, metadata=replace(pod_obj.metadata, owner_references=(owner,))))


APART = PodAntiAffinity(
    (PodAffinityTerm(HOSTNAME_LABEL, LabelSelector(), namespace_selector=LabelSelector({"team": "x"})),)
)
EVEN = TopologySpreadConstraint(
    1, HOSTNAME_LABEL, label_selector=LabelSelector({"app": "web"}), node_taints_policy="Honor"
)
CHANGES = {
    "the owner selects others": (
        owned("p", "web"),
        lambda cache: cache.set_objects(**cluster_objects("db", "x")),
    ),
    "a namespace is of another team": (
        owned("p", "web", affinity=Affinity(pod_anti_affinity=APART)),
        lambda cache: cache.set_objects(**cluster_objects("web", "y")),
    ),
    "the emptiest node no longer counts": (
        owned("p", "web", topology_spread_constraints=(EVEN,)),
        lambda cache: cache.set_node(hosted(5, taints=(Taint("gone", "NoExecute"),))),
    ),
}


def hosted(number: int, **more: Any) -> Node:
    return node_object(f"n{number}", labels={HOSTNAME_LABEL: f"n{number}"}, **more)


@pytest.mark.parametrize(("pod", "change"), CHANGES.values(), ids=CHANGES)
def test_cluster_change_invalidates_cached_pod_shape(pod, change):
    vectorised = vector_scheduler(*(hosted(number) for number in range(6)))
    vectorised.cache.set_objects(**cluster_objects("web", "x"))
    for number in range(5):
        vectorised.cache.assume(owned(f"b{number}", "web"), f"n{number}", 0)
        vectorised.cache.assume(replace(owned(f"d{number}", "db"), namespace="other"), f"n{number}", 0)
    plain = Scheduler(vectorised.cache, vectorised.profile, ROWS, vectorised.nominator)
    before = without_state(vectorised.choose(pod))
    assert before == without_state(plain.choose(pod))
    change(vectorised.cache)
    after = without_state(vectorised.choose(pod))
    assert after == without_state(plain.choose(pod))
    assert after != before


def test_affinity_is_normalised_as_in_double_precision():
    raws = np.arange(101)
    assert normalise(raws, raws >= 0).tolist() == [percent_of(raw, 100) for raw in range(101)]


def test_reused_matrix_columns_match_a_rebuild():
    random = Random(1)
    cache_ = vector_scheduler(*[some_node(random, f"n{n}") for n in range(8)]).cache
    for number in range(12):
        cache_.assume(filler(random, f"f{number}", True), f"n{number % 8}", 0)
    previous = matrix.Matrix(cache_)
    cache_.set_node(some_node(random, "a"))
    cache_.assume(filler(random, "late", True), "n3", 0)
    reused, rebuilt = matrix.Matrix(cache_, previous), matrix.Matrix(cache_)
    assert reused.unit == rebuilt.unit
    assert np.array_equal(reused.state, rebuilt.state)
