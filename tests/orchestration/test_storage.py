"""Persistent volumes in a cluster: binding, provisioning, protection and reclaiming, and the pods that wait for them."""

from __future__ import annotations

import random
from pathlib import Path
from typing import Any

import pytest
import yaml
from msgspec.structs import replace

from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.protocol.commands import RemoveObject, ScaleObject
from app.orchestration.protocol.operations import UpdateObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of, event_messages
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import workload
from tests.orchestration.storage_builders import Manifest, claim, pod_with_claims, storage_class, volume
from tests.support.pod_manifests import node_of, unschedulable_message

IMMEDIATE = {"volumeBindingMode": "Immediate"}


def cluster_with(*manifests: Manifest) -> Cluster:
    created = cluster_of()
    apply(created, *manifests)
    created.run(5)
    return created


def claims(cluster: Cluster) -> dict[str, str]:
    """Map each claim to its volume, or to its phase if it is unbound."""
    cluster = cluster.store.objects["PersistentVolumeClaim"].values()
    return {it.metadata.name: it.spec.volume_name if it.bound else it.status.phase for it in cluster}


def volumes(cluster: Cluster) -> dict[str, str]:
    cluster = cluster.store.objects["PersistentVolume"].values()
    return {it.metadata.name: it.status.phase for it in cluster}


def delete(cluster: Cluster, kind: str, name: str) -> None:
    cluster.submit(RemoveObject(kind, name))
    cluster.run(2)


# Binding and provisioning


def test_a_claim_gets_the_smallest_volume_that_fits() -> None:
    created = [
        volume("s", "1Gi"),
        volume("xl", "9Gi"),
        volume("l", "5Gi"),
        volume("other", "3Gi", storageClassName=""),
    ]
    cluster = cluster_with(
        storage_class("made", **IMMEDIATE), *created, claim("c", "2Gi", storageClassName="made")
    )
    assert claims(cluster) == {"c": "l"}
    assert volumes(cluster) == {"s": "Available", "xl": "Available", "l": "Bound", "other": "Available"}


def test_default_class_provisions_for_the_first_consumer() -> None:
    cluster = cluster_with(claim("c"))
    assert (claims(cluster), volumes(cluster)) == ({"c": "Pending"}, {})
    assert event_messages(cluster, "WaitForFirstConsumer") == [
        "waiting for first consumer to be created before binding"
    ]
    apply(cluster, pod_with_claims("p", "c"))
    cluster.run(5)
    (created,) = volumes(cluster)
    assert claims(cluster) == {"c": created}
    assert event_messages(cluster, "ProvisioningSucceeded") == [f"Successfully provisioned volume {created}"]
    assert node_of(cluster, "p")


def test_existing_local_volume_determines_the_node() -> None:
    local = [volume("v", on="c5")]
    cluster = cluster_with(
        storage_class("made"), *local, claim("c", storageClassName="made"), pod_with_claims("p", "c")
    )
    assert (claims(cluster), node_of(cluster, "p")) == ({"c": "v"}, "c5")


def test_pod_with_node_name_waits_for_its_volume() -> None:
    cluster = cluster_with(pod_with_claims("p", "c", nodeName="c2"))
    pod = cluster.store.pods["default/p"]
    assert (pod.spec.node_name, pod.status.phase) == ("c2", "Pending")
    apply(cluster, storage_class("near", "rancher.io/local-path"), claim("c", storageClassName="near"))
    cluster.run(3)
    assert cluster.store.pods["default/p"].status.phase == "Running"
    (created,) = cluster.store.objects["PersistentVolume"].values()
    assert [name for name, node in cluster.store.nodes.items() if created.accessible_from(node)] == ["c2"]


def test_provisioned_local_volume_pins_the_pod_to_its_node() -> None:
    cluster = cluster_with(
        storage_class("near", "rancher.io/local-path"),
        claim("c", storageClassName="near"),
        pod_with_claims("p", "c"),
    )
    node_name = node_of(cluster, "p")
    delete(cluster, "Pod", "p")
    cluster.run(5)
    full = pod_with_claims(
        "p", "c", nodeSelector={"kubernetes.io/hostname": "c6" if node_name != "c6" else "c5"}
    )
    apply(cluster, full)
    cluster.run(2)
    assert "1 node(s) didn't match PersistentVolume's node affinity" in unschedulable_message(cluster, "p")


@pytest.mark.parametrize(
    ("manifests", "reason", "message"),
    [
        ([claim("c", storageClassName="")], "FailedBinding",
         "no persistent volumes available for this claim and no storage class is set"),
        ([claim("c", storageClassName="x")], "ProvisioningFailed", 'storageclass.storage.k8s.io "x" not found'),
        ([volume("v"), claim("c", "2Gi", volumeName="v", storageClassName="made")], "VolumeMismatch",
         'Cannot bind to requested volume "v": requested PV is too small'),
        ([volume("v", claimRef={"name": "other"}), claim("c", volumeName="v", storageClassName="made")],
         "FailedBinding", 'volume "v" already bound to a different claim.'),
    ],
)  # fmt: skip
def test_pending_claim_reports_the_reason(manifests: list[Manifest], reason: str, message: str) -> None:
    cluster = cluster_with(*manifests)
    cluster.run(30)
    assert claims(cluster) == {"c": "Pending"}
    (event,) = (it for it in cluster.store.events.values() if it.reason == reason)
    assert (event.message, event.count) == (message, 1)


# Reclaiming and resizing


@pytest.mark.parametrize(
    ("policy", "after"), [("Retain", {"v": "Released"}), ("Delete", {}), ("Recycle", {"v": "Available"})]
)
def test_reclaim_policy(policy: str, after: dict[str, str]) -> None:
    created = volume("v", persistentVolumeReclaimPolicy=policy)
    cluster = cluster_with(storage_class("made", **IMMEDIATE), created, claim("c", storageClassName="made"))
    assert volumes(cluster) == {"v": "Bound"}
    delete(cluster, "PersistentVolumeClaim", "c")
    assert (claims(cluster), volumes(cluster)) == ({}, after)


def test_claims_and_volumes_in_use_are_protected_from_deletion() -> None:
    cluster = cluster_with(claim("c"), pod_with_claims("p", "c"))
    (created,) = volumes(cluster)
    delete(cluster, "PersistentVolumeClaim", "c")
    delete(cluster, "PersistentVolume", created)
    assert (claims(cluster), volumes(cluster)) == ({"c": created}, {created: "Bound"})
    delete(cluster, "Pod", "p")
    cluster.run(5)
    assert (claims(cluster), volumes(cluster)) == ({}, {})


def test_volume_expansion_requires_class_support() -> None:
    fixed = storage_class("fixed", "disks.example.com", **IMMEDIATE)
    cluster = cluster_with(fixed, claim("a"), pod_with_claims("p", "a"), claim("b", storageClassName="fixed"))
    apply(cluster, claim("a", "5Gi"), claim("b", "5Gi", storageClassName="fixed"))
    cluster.run(3)
    sizes = {
        it.spec.claim_ref.name: it.spec.capacity for it in cluster.store.objects["PersistentVolume"].values()
    }
    assert sizes == {"a": {"storage": "5Gi"}, "b": {"storage": "1Gi"}}
    assert event_messages(cluster, "VolumeResizeSuccessful") == ["Resize volume succeeded"]
    apply(cluster, claim("a", "2Gi"))
    cluster.run(3)
    errors = [one.message for one in cluster.events_of(ObjectApplied) if one.did == "refused"]
    assert "the storageclass that provisions the pvc must support resize" in errors[0]
    assert "field can not be less than status.capacity" in errors[1]


def test_claim_becomes_lost_when_its_volume_is_rebound() -> None:
    cluster = cluster_with(
        storage_class("made", **IMMEDIATE), volume("v"), claim("c", storageClassName="made")
    )
    stored = cluster.store.get("PersistentVolume", "v")
    other = replace(
        stored, spec=replace(stored.spec, claim_ref=replace(stored.spec.claim_ref, name="x", uid="x"))
    )
    cluster.decide(Request("", 0, UpdateObject(other, cluster.now_us)))
    cluster.run(2)
    assert claims(cluster) == {"c": "Lost"}


# Claim ownership


def stateful(replicas: int = 2, **spec: Any) -> Manifest:
    template = {"metadata": {"name": "data"}, "spec": claim("")["spec"]}
    return workload(
        "StatefulSet", replicas=replicas, serviceName="web", volumeClaimTemplates=[template], **spec
    )


def test_stateful_set_pods_keep_their_claims() -> None:
    cluster = cluster_with(stateful())
    before = claims(cluster)
    assert sorted(before) == ["data-web-0", "data-web-1"]
    assert len({*before.values()}) == 2
    cluster.submit(ScaleObject("StatefulSet", "web", 0))
    cluster.run(10)
    assert (claims(cluster), len(cluster.store.pods)) == (before, 0)
    cluster.submit(ScaleObject("StatefulSet", "web", 2))
    cluster.run(10)
    assert (claims(cluster), len(cluster.store.pods)) == (before, 2)


def test_claim_retention_policy_deletes_claims() -> None:
    policy = {"whenDeleted": "Delete", "whenScaled": "Delete"}
    cluster = cluster_with(stateful(3, persistentVolumeClaimRetentionPolicy=policy))
    cluster.submit(ScaleObject("StatefulSet", "web", 1))
    cluster.run(20)
    assert list(claims(cluster)) == ["data-web-0"]
    delete(cluster, "StatefulSet", "web")
    cluster.run(10)
    assert (claims(cluster), volumes(cluster)) == ({}, {})


def test_ephemeral_volume_shares_the_pod_lifetime() -> None:
    ephemeral = {"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": claim("")["spec"]}}}
    cluster = cluster_with(pod_with_claims("p", volumes=[ephemeral]))
    assert list(claims(cluster)) == ["p-scratch"]
    assert node_of(cluster, "p")
    delete(cluster, "Pod", "p")
    cluster.run(5)
    assert (claims(cluster), volumes(cluster)) == ({}, {})


def test_concurrent_pods_get_different_volumes() -> None:
    pairs = [(claim(f"c{n}", storageClassName="made"), pod_with_claims(f"p{n}", f"c{n}")) for n in (1, 2)]
    cluster = cluster_with(
        storage_class("made"), volume("v1"), volume("v2"), *(it for pair in pairs for it in pair)
    )
    assert sorted(claims(cluster).values()) == ["v1", "v2"]


def test_provisioning_survives_leader_changes() -> None:
    cluster = cluster_of()
    apply(cluster, stateful())
    for _ in range(30):
        cluster.run(0.001)
        cluster.new_leader()
    cluster.run(20)
    assert len(claims(cluster)) == len(volumes(cluster)) == 2
    assert all(node_of(cluster, f"web-{n}") for n in (0, 1))


# Random faults


def binding_violations(cluster: Cluster) -> list[str]:
    """Return the claims bound to another claim's volume and the pods on nodes that cannot reach their volume."""
    store = cluster.store
    cluster, created = store.objects["PersistentVolumeClaim"], store.objects["PersistentVolume"]
    wrong = [
        key
        for key, it in cluster.items()
        if it.bound and created[it.spec.volume_name].spec.claim_ref.uid != it.metadata.uid
    ]
    for pod in store.pods.values():
        node = store.nodes.get(pod.spec.node_name)
        mounted = [created.get(cluster[key].spec.volume_name) for key in pod.claims if key in cluster]
        wrong += [
            pod.key
            for one in mounted
            if node is not None and one is not None and not one.accessible_from(node)
        ]
    return wrong


def toggle_node(cluster: Cluster, node: str) -> None:
    if node in cluster.processes:
        cluster.kill(node)
    else:
        cluster.boot(node)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", [*range(6), 41])
def test_bindings_stay_consistent_under_random_faults(seed: int) -> None:
    rng = random.Random(seed)
    local = [volume(f"v{n}", on=f"c{n}", persistentVolumeReclaimPolicy="Recycle") for n in range(1, 5)]
    near = stateful(3)
    near["metadata"] = {"name": "near"}
    near["spec"]["volumeClaimTemplates"][0]["spec"] = claim("", storageClassName="made")["spec"]
    cluster = cluster_of()
    apply(cluster, storage_class("made"), *local, stateful(3), near)
    for _ in range(40):
        name = f"{rng.choice(('web', 'near'))}-{rng.randrange(3)}"
        action = rng.randrange(7)
        if action == 0:
            cluster.submit(RemoveObject("PersistentVolumeClaim", f"data-{name}"))
        elif action == 1:
            cluster.submit(RemoveObject("Pod", name))
        elif action == 2:
            cluster.submit(ScaleObject("StatefulSet", name[:-2], rng.randrange(4)))
        elif action == 3:
            cluster.new_leader()
        elif action == 4:
            cluster.has_quorum = not cluster.has_quorum
        elif action == 5:
            toggle_node(cluster, f"c{rng.randrange(1, 7)}")
        cluster.run(rng.choice((0.001, 0.002, 0.003, 0.5, 3)))
        assert binding_violations(cluster) == []
        assert cluster.replicas_agree()
    cluster.has_quorum = True
    for node in cluster.capacities:
        if node not in cluster.processes:
            cluster.boot(node)
    for name in ("web", "near"):
        cluster.run(6)
        cluster.submit(ScaleObject("StatefulSet", name, 2))
    cluster.run(200)
    assert binding_violations(cluster) == []
    assert {pod.metadata.name: pod.status.phase for pod in cluster.store.pods.values()} == dict.fromkeys(
        ("web-0", "web-1", "near-0", "near-1"), "Running"
    )
    state = cluster.fold()
    assert all(state.get(kind, {}) == table for kind, table in cluster.store.view().items())


# Published manifests


@pytest.mark.parametrize(
    ("name", "bound", "pending_reason"),
    [
        ("14-cassandra", ["cassandra-data-cassandra-0"], ""),
        ("18-tf-serving", [], 'persistentvolumeclaim "my-model-pvc" not found'),
        ("53-book-sts", [], "pod has unbound immediate PersistentVolumeClaims"),
        ("57-book-vol-app", [], "pod has unbound immediate PersistentVolumeClaims"),
    ],
)
def test_manifests_with_storage(shared_dir: Path, name: str, bound: list[str], pending_reason: str) -> None:
    """Some name a storage class that they do not create, so their pods would stay pending in Kubernetes too."""
    text = (shared_dir / f"cases/manifests/{name}.yaml").read_text(encoding="utf-8")
    cluster = cluster_with(*yaml.safe_load_all(text))
    assert [key for key, volume in claims(cluster).items() if volume != "Pending"] == bound
    (pod,) = cluster.store.pods.values()
    assert bool(pod.spec.node_name) is not bool(pending_reason)
    if pending_reason:
        assert unschedulable_message(cluster, pod.metadata.name).startswith(
            f"0/6 nodes are available: {pending_reason}."
        )
