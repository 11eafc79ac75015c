"""Expected behaviour of the small shared Pod manifests, including their pitfalls."""

from __future__ import annotations

import json

import pytest

from app.orchestration.kubelet import Capacity
from app.orchestration.manifests import objects_of_text
from app.orchestration.objects.fields import ManifestError
from tests.orchestration.apply import apply, cluster_of, load_manifest
from tests.support.pod_manifests import ZONE, labelled_cluster, node_of, simple_pod, unschedulable_message


def test_pod_affinity_waits_for_a_matching_pod(shared_dir):
    cluster = labelled_cluster(c1={ZONE: "a"}, c2={ZONE: "b"})
    apply(cluster, *load_manifest(shared_dir, "pod-affinity"))
    cluster.run(3)
    assert "didn't match pod affinity rules" in unschedulable_message(cluster, "near-s1")
    apply(cluster, simple_pod("one", "c2", sec="s1"))
    cluster.run(15)
    assert node_of(cluster, "near-s1") == "c2"


def test_anti_affinity_decides_between_two_matching_zones(shared_dir):
    cluster = labelled_cluster(c1={ZONE: "a"}, c2={ZONE: "b"}, c3={ZONE: "c"})
    apply(
        cluster,
        simple_pod("one", "c1", sec="s1"),
        simple_pod("bad", "c1", sec="s2"),
        simple_pod("two", "c2", sec="s1"),
    )
    cluster.run(2)
    apply(cluster, *load_manifest(shared_dir, "pod-affinity"))
    cluster.run(3)
    assert node_of(cluster, "near-s1") == "c2"


def test_malformed_terms_are_rejected_with_their_path(shared_dir):
    text = json.dumps(load_manifest(shared_dir, "pod-node-affinity"))
    with pytest.raises(ManifestError) as refused:
        objects_of_text(text)
    result = json.dumps([str(part) for part in refused.value.args])
    assert "requiredDuringSchedulingIgnoredDuringExecution" in result


def test_higher_weight_preference_wins(shared_dir):
    cluster = labelled_cluster(c1={"a": "1"}, c2={"b": "2"}, c3={})
    apply(cluster, *load_manifest(shared_dir, "pod-preferred-weight"))
    cluster.run(3)
    assert node_of(cluster, "two-wishes") == "c2"


def test_conflicting_spread_constraints_leave_no_node(shared_dir):
    cluster = labelled_cluster(
        n1={"zone": "a", "node": "n1"}, n2={"zone": "a", "node": "n2"}, n3={"zone": "b", "node": "n3"}
    )
    existing = [("p1", "n1"), ("p2", "n1"), ("p3", "n2"), ("p4", "n3"), ("p5", "n3")]
    apply(cluster, *(simple_pod(name, node, foo="bar") for name, node in existing))
    cluster.run(2)
    apply(cluster, *load_manifest(shared_dir, "pod-spread-two"))
    cluster.run(3)
    assert "3 node(s) didn't match pod topology spread constraints" in unschedulable_message(
        cluster, "spread"
    )


def test_oversized_pod_stays_pending(shared_dir):
    cluster = cluster_of()
    apply(cluster, *load_manifest(shared_dir, "pod-too-big"))
    cluster.run(70)
    assert unschedulable_message(cluster, "too-big").startswith(
        "0/6 nodes are available: 6 Insufficient cpu."
    )
    assert node_of(cluster, "too-big") == ""


def test_priority_pod_needs_its_class_and_then_preempts(shared_dir):
    cluster = cluster_of(nodes={"c1": Capacity(1000, 16 * 1024)})
    priority, pod = load_manifest(shared_dir, "priority")
    apply(cluster, pod)
    cluster.run(1)
    assert "default/urgent-pod" not in cluster.store.pods
    low = simple_pod("low")
    low["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "800m"}}
    apply(cluster, low)
    cluster.run(3)
    assert node_of(cluster, "low") == "c1"
    apply(cluster, priority, pod)
    cluster.run(60)
    assert node_of(cluster, "urgent-pod") == "c1"
    assert "default/low" not in cluster.store.pods
