"""An imported cluster has the state that its dump shows, and keeps it until the user acts."""

from __future__ import annotations

import json
from typing import Any

import pytest
from msgspec.structs import replace

from app.orchestration.api.admission import admit
from app.orchestration.manifests import read_object
from app.orchestration.manifests.restored import read_restored
from app.orchestration.protocol.commands import Cordon, Drain, RestoreObjects, ScaleObject
from app.orchestration.store import objects
from app.scenarios import cluster_import
from app.vocabulary.commands import RestartNode, SetRate, SubmitManifest
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.world import World
from tests.scenarios import kubectl_dump
from tests.scenarios.small_clusters import (
    HOST,
    Document,
    budget,
    database,
    deployment,
    imported,
    item,
    job,
    node,
    owner,
    pod,
    spec,
    started,
    without,
)


def pods(world: World) -> dict[str, tuple[str, str, bool]]:
    return {
        one.metadata.name: (one.spec.node_name, one.status.phase, one.ready)
        for one in world.objects.pods.values()
    }


def after(world: World, command: Any, seconds: int = 30) -> World:
    assert isinstance(world.take(command), list)
    world.advance(world.now_us + seconds * SECOND)
    assert world.failure is None, world.failure
    return world


def restless() -> list[Document]:
    """Return a cluster in which everything would change if it were merely applied."""
    pulling = pod("pulling", "n1", ready=False)
    pulling["status"]["phase"] = "Pending"
    sidecar = pod("sidecar", "n1", cpu="0", requests={"memory": "2Gi"})
    sidecar["spec"]["containers"].append({"name": "proxy", "resources": {"limits": {"memory": "32Mi"}}})
    template = {"spec": {"template": {"spec": spec(restartPolicy="Never")}}}
    return [
        node("n1", cpu="32"), node("broken", conditions={"Ready": "False"}), node("s1", conditions={"Ready": "Unknown"}),
        pulling, sidecar, pod("crashing", "n1", ready=False), pod("huge", "", ready=False, cpu="64"),
        pod("once", "n1", restartPolicy="Never", activeDeadlineSeconds=5, initContainers=[{"name": "init"}]),
        *deployment("stranded", "broken s1 absent"),
        *without(deployment("partial", "n1 n1"), "ReplicaSet"),
        *without(deployment("rolling", "n1 n1"), "Deployment"), owner("Deployment", "rolling", spec("2"), replicas=2),
        item("CronJob", "nightly", spec={"schedule": "* * * * *", "jobTemplate": template}),
        *job("nightly-1", "n1", "CronJob/nightly", activeDeadlineSeconds=5),
        *without(database("n1", HOST, "n1"), "PersistentVolume"),
    ]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("base", ["datacenter", "classroom"])
def test_nothing_moves_until_the_user_acts(base, monkeypatch):
    monkeypatch.setattr(cluster_import, "BATCH_BYTES", 1_000)
    dumped = {
        one["metadata"]["name"]: (
            one["spec"].get("nodeName", ""),
            one["status"]["phase"],
            one["status"]["conditions"][0]["status"] == "True",
        )
        for one in restless()
        if one["kind"] == "Pod"
    }
    world = after(started(restless(), base), SetRate(0), 400 if base == "datacenter" else 90)
    assert pods(world) == dumped
    assert not any(one.terminating or one.status.restart_count for one in world.objects.pods.values())


def test_every_assumption_is_listed():
    text = "\n".join(imported(restless()).assumed)
    for name in (
        "absent s1 crashing huge once stranded-1-0 partial-1 rolling nightly nightly-1 data-db-0 fast".split()
    ):
        assert name in text


def test_log_describes_the_imported_state():
    cluster = imported(restless())
    world, state = World(started(restless()).scenario, 1), {}
    entries = world.start()
    for at_us, command in cluster.commands(world.scenario):
        entries += [*world.advance(at_us), *world.take(command)]
    for entry in [*entries, *world.advance(20 * SECOND)]:
        fold(state, entry.changes())
    for table in ("Pod", "Node", "PersistentVolume", "StorageClass"):
        assert state[table] == world.view()[table]


def test_held_rollout_continues_after_a_change():
    world = after(started(restless()), ScaleObject("Deployment", "rolling", 3))
    assert not [name for name in pods(world) if name.startswith("rolling-1-")]


def test_unreachable_node_recovers_when_restarted():
    world = started(restless())
    assert after(world, RestartNode("s1")).objects.nodes["s1"].ready


@pytest.mark.parametrize("name", ["system-node-critical", "system-cluster-critical"])
def test_system_priority_is_kept(name):
    value = 2_000_001_000 if "node" in name else 2_000_000_000
    world = started([node("n1"), pod("dns", "n1", priorityClassName=name, priority=value)])
    assert world.objects.pods["default/dns"].spec.priority == value


def test_missing_priority_class_is_derived_from_its_pods():
    patient = pod("web", "n1", priorityClassName="patient", priority=7, preemptionPolicy="Never")
    derived = started([node("n1"), patient]).objects.priority_classes["patient"]
    assert (derived.value, derived.preemption_policy) == (7, "Never")


def test_node_keeps_exactly_its_labels_and_resources():
    offer = {f"example.com/device-{n}": "1" for n in range(20)} | {"hugepages-2Mi": "1Gi", "pods": "250"}
    dumped = node("n1", memory="7901232Ki", **offer)
    dumped["metadata"]["labels"] = {HOST: "other-name"}
    restored = after(started([dumped]), Cordon("n1"), 1).objects.nodes["n1"]
    assert restored.metadata.labels == {HOST: "other-name"}
    assert restored.status.allocatable.items() >= dumped["status"]["allocatable"].items()
    assert restored.spec.unschedulable


@pytest.mark.sweep
@pytest.mark.parametrize("condition", ["MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"])
def test_node_condition_outlasts_status_reports(condition):
    tolerant = owner("Deployment", "web", spec(tolerations=[{"operator": "Exists"}]))
    restored = started([node("n1", conditions={condition: "True"}), tolerant], seconds=30).objects.nodes["n1"]
    assert restored.status.images, "the kubelet has reported"
    assert [one.type for one in restored.status.conditions if one.status == "True"] == [condition, "Ready"]
    assert len(restored.spec.taints) == 1


def test_drain_leaves_static_pods_and_replaces_the_pods_of_jobs():
    world = started([node("n1"), node("n2"), pod("etcd", "n1", "Node/n1"), *job("work", "n1")])
    assert pods(after(world, Drain("n1"), 60)).items() >= {
        ("etcd", ("n1", "Running", True)),
        ("work-0", ("n2", "Running", True)),
    }


def test_unready_pod_counts_against_its_budget():
    web = deployment("web", "n1 n2")
    web[-1]["status"]["conditions"][0]["status"] = "False"
    world = started([node("n1"), node("n2"), *web, budget("web", minAvailable=1)])
    assert pods(after(world, Drain("n1")))["web-1-0"] == ("n1", "Running", True)


def test_job_keeps_its_progress():
    work = job("work", "n1", completions=3)
    work[0]["status"] = {"succeeded": 2, "failed": 1, "active": 1}
    status = started([node("n1"), *work]).objects.jobs["default/work"].status
    assert (status.succeeded, status.failed, status.active) == (2, 1, 1)


def test_default_storage_class_replaces_the_built_in_one():
    default = item("StorageClass", "gp3", provisioner="ebs.csi.aws.com")
    default["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
    assert list(started([node("n1"), default]).objects.objects["StorageClass"]) == ["gp3"]


def test_manifest_does_not_replace_the_dumped_object():
    manifest = item("Pod", "web", spec=spec())
    assert pods(started([node("n1"), node("n2"), pod("web", "n2"), manifest]))["web"][0] == "n2"


@pytest.mark.parametrize(
    "document",
    [
        item("Secret", "login", data={"password": "aHVudGVyMg=="}),
        item("Pod", "web", spec=spec(), status={"phase": "Gone"}),
        item("Node", "n1", status={"allocatable": {"cpu": "many"}}),
        item("Node", "n1", status=[]),
    ],
)
def test_invalid_restore_is_rejected(document):
    document["metadata"]["uid"] = "u"
    assert admit(RestoreObjects(json.dumps([document]))) is not None


def test_pods_that_share_a_spec_are_read_like_any_other():
    for dumped in (one for one in kubectl_dump.cluster() if one["kind"] == "Pod"):
        del dumped["status"], dumped["metadata"]["managedFields"]
        expected = read_object(dumped)
        assert read_restored(dumped) == replace(
            expected, metadata=replace(expected.metadata, uid=dumped["metadata"]["uid"])
        )


def test_many_services_find_their_pods_beyond_the_usual_limit(monkeypatch):
    monkeypatch.setattr(objects, "OBJECTS_MAX", 10)
    services = [
        item("Service", f"s{n}", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]})
        for n in range(20)
    ]
    world = after(
        started([node("n1"), *deployment("web", "n1"), *services]), ScaleObject("Deployment", "web", 2), 10
    )
    assert [len(one.endpoints) for one in world.objects.objects["EndpointSlice"].values()] == [2] * 20


@pytest.mark.parametrize("fields", [{"tolerations": [{"operator": "Exists"}]}, {"nodeName": "n1"}])
def test_drain_ends_although_a_replacement_returns(fields):
    world = after(started([node("n1"), *deployment("web", "n1", **fields)]), Drain("n1"), 2)
    assert world.objects.nodes["n1"].metadata.annotations["sim/drain"] == "drained"
    assert "web-1-0" not in pods(world)


def test_manifest_changes_an_imported_object_and_removes_none_of_its_fields() -> None:
    world = started([node("n1"), *deployment("web", "n1 n1")])
    manifest = owner("Deployment", "web", spec(), minReadySeconds=1)
    stored = after(world, SubmitManifest(json.dumps([manifest])), 2).objects.get("Deployment", "default/web")
    assert (stored.spec.min_ready_seconds, stored.spec.replicas) == (1, 2)
