"""Manifests are applied as `kubectl apply` does it: in order, each object with its answer."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.orchestration.api import application
from app.orchestration.api.events import ManifestSubmitted, ObjectApplied, SubmissionFailed
from app.orchestration.commands import Cordon
from app.orchestration.settings import DATACENTER
from app.vocabulary.base import Refused
from app.vocabulary.commands import KillNode, RestartNode, SubmitManifest
from app.vocabulary.events import CommandTaken
from tests.orchestration.apply import apply, cluster_of
from tests.orchestration.harness import Cluster
from tests.orchestration.manifests_of import autoscaler, pod, thing, workload
from tests.orchestration.test_in_world import Run

NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
WEB = {**workload("Deployment"), "metadata": {"name": "web", "namespace": "shop"}}
CONFIG = thing("v1", "ConfigMap", data={"key": "value"})
JOB = thing("batch/v1", "Job", spec={"template": {"spec": {**pod()["spec"], "restartPolicy": "Never"}}})


def answers(cluster: Cluster, *manifests: dict[str, Any]) -> list[str]:
    """Apply these, and give the cluster time: what is told of each."""
    before = len(cluster.told(ObjectApplied))
    apply(cluster, *manifests)
    cluster.run(2)
    return [f"{it.object} {it.did}" for it in cluster.told(ObjectApplied)[before:]]


def test_what_a_file_creates_first_is_there_for_what_follows() -> None:
    assert answers(cluster_of(), NAMESPACE, WEB) == ["namespace/shop created", "deployment.apps/web created"]


def test_what_is_refused_costs_the_others_nothing() -> None:
    cluster = cluster_of()
    assert answers(cluster, WEB, pod()) == ["deployment.apps/web refused", "pod/it created"]
    refused = cluster.told(ObjectApplied)[0]
    assert (refused.number, refused.of) == (1, 2)
    assert (refused.why, refused.message) == ("NotFound", 'namespaces "shop" not found')
    assert len(cluster.told(SubmissionFailed)) == 1


@pytest.mark.parametrize(
    "manifest",
    [
        NAMESPACE, CONFIG, JOB, pod(), autoscaler(), workload("Deployment", replicas=2), workload("DaemonSet"),
        workload("ReplicaSet"), workload("StatefulSet", serviceName="web"),
        thing("scheduling.k8s.io/v1", "PriorityClass", value=5),
        thing("policy/v1", "PodDisruptionBudget", spec={"minAvailable": 1}),
        thing("v1", "Service", spec={"ports": [{"port": 80}]}),
    ],
    ids=lambda manifest: str(manifest["kind"]),
)  # fmt: skip
def test_applied_again_it_is_unchanged_until_something_changes(manifest: dict[str, Any]) -> None:
    cluster = cluster_of()
    labelled = {**manifest, "metadata": {**manifest["metadata"], "labels": {"tier": "front"}}}
    did = [answers(cluster, one)[0].rpartition(" ")[2] for one in (manifest, manifest, labelled, labelled)]
    assert did == ["created", "unchanged", "configured", "unchanged"]


def test_what_gets_its_name_from_the_store_is_told_with_it() -> None:
    named = {**pod(), "metadata": {"generateName": "web-"}}
    first, second = answers(cluster_of(), named, named)
    assert first.startswith("pod/web-")
    assert first != second


def test_what_does_nothing_here_is_named_once() -> None:
    cluster = cluster_of()
    ingress = thing("networking.k8s.io/v1", "Ingress")
    apply(cluster, CONFIG, ingress, {**ingress, "metadata": {"name": "other"}})
    assert cluster.told(ManifestSubmitted)[0].idle == ("Ingress",)


@pytest.mark.parametrize("seed", range(5))
def test_in_a_whole_world_the_order_holds(seed: int) -> None:
    run = Run(seed).until(12)
    run.take(SubmitManifest(json.dumps([NAMESPACE, WEB])))
    command = max(entry.seq for entry in run.log if type(entry.event) is CommandTaken)
    run.until(16)
    told = run.told(ObjectApplied)
    assert [(it.object, it.did) for it in told] == [
        ("namespace/shop", "created"),
        ("deployment.apps/web", "created"),
    ]
    assert {it.command for it in told} == {command}


def test_without_a_majority_it_says_so_and_goes_on_later() -> None:
    run = Run().until(12)
    for node in ("s1", "s2", "s3"):
        run.take(KillNode(node))
    run.take(SubmitManifest(json.dumps([NAMESPACE, WEB])))
    run.until(60)
    assert [(it.number, it.of, it.did) for it in run.told(ObjectApplied)] == [(1, 2, "waiting")]
    for node in ("s1", "s2", "s3"):
        run.take(RestartNode(node))
    run.until(90)
    assert [it.did for it in run.told(ObjectApplied)] == ["waiting", "created", "created"]


NODE = {
    "apiVersion": "v1",
    "kind": "Node",
    "metadata": {"name": "big-1", "labels": {"disk": "ssd", "topology.kubernetes.io/zone": "far-away"}},
    "spec": {"taints": [{"key": "gpu", "value": "yes", "effect": "NoSchedule"}]},
    "status": {
        "capacity": {"cpu": 32, "memory": "256Gi", "pods": 110, "nvidia.com/gpu": 4, "example.com/fpga": 2}
    },
}


def test_a_node_is_a_machine_as_described() -> None:
    run = Run().until(12)
    run.take(SubmitManifest(json.dumps([NODE])))
    run.until(25)
    (node,) = (fields for name, fields in run.world.view()["Node"].items() if name == "big-1")
    offer = node["status"]["allocatable"]
    assert [offer[name] for name in ("cpu", "memory", "nvidia.com/gpu", "example.com/fpga")] == [
        "32",
        "256Gi",
        "4",
        "2",
    ]
    assert node["spec"]["taints"] == [{"key": "gpu", "effect": "NoSchedule", "value": "yes"}]
    assert {"disk": "ssd", "topology.kubernetes.io/zone": "far-away"}.items() <= node["metadata"][
        "labels"
    ].items()

    labelled = {**NODE, "metadata": {"name": "big-1", "labels": {"disk": "hdd"}}}
    run.take(SubmitManifest(json.dumps([labelled])))
    run.take(SubmitManifest(json.dumps([{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "c1"}}])))
    run.until(35)
    assert [f"{it.object} {it.did}" for it in run.told(ObjectApplied)] == [
        "node/big-1 created",
        "node/big-1 configured",
        "node/c1 configured",
    ]
    assert run.world.view()["Node"]["big-1"]["metadata"]["labels"]["disk"] == "hdd"
    assert run.told(SubmissionFailed) == []


@pytest.mark.parametrize(
    ("then", "cordoned"),
    [
        pytest.param({"spec": {}}, True, id="silent"),
        pytest.param({"spec": {"unschedulable": False}}, False, id="uncordoned"),
        pytest.param({"spec": {"unschedulable": True}}, True, id="cordoned still"),
    ],
)
def test_a_node_stays_cordoned_until_a_manifest_says_otherwise(then, cordoned) -> None:
    run = Run().until(12)
    run.take(SubmitManifest(json.dumps([NODE | {"spec": {}}])))
    run.until(18)
    run.take(Cordon("big-1"))
    run.until(25)
    assert run.world.view()["Node"]["big-1"]["spec"]["unschedulable"]
    plain = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "big-1"}}
    run.take(SubmitManifest(json.dumps([plain | then])))
    run.until(30)
    assert run.world.view()["Node"]["big-1"]["spec"].get("unschedulable", False) is cordoned


def test_a_node_that_cannot_be_a_machine_is_refused() -> None:
    run = Run().until(1)
    refused = run.world.take(SubmitManifest(json.dumps([{**NODE, "metadata": {"name": "s1"}}])))
    assert isinstance(refused, Refused)
    assert refused.code == "not-compute"


def test_ordering_a_manifest_takes_linear_work(monkeypatch) -> None:
    pods = [
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": f"p{n}"},
            "spec": {"containers": [{"name": "c"}]},
        }
        for n in range(300)
    ]
    checked = []
    needs = application._needs
    monkeypatch.setattr(application, "_needs", lambda thing: checked.append(thing) or needs(thing))
    steps = application.steps_of(json.dumps(pods), DATACENTER, lambda: "")
    assert len(application.Application(0, steps).next(0)) == len(checked) == 300
