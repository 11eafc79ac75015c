"""Applying a manifest works like `kubectl apply`: in order, with a result for each object."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.orchestration.api import application
from app.orchestration.protocol.api_events import ManifestSubmitted, ObjectApplied, SubmissionFailed
from app.orchestration.protocol.commands import Cordon
from app.orchestration.settings import DATACENTER
from app.vocabulary.base import Refused
from app.vocabulary.commands import KillNode, RestartNode, SubmitManifest
from app.vocabulary.events import CommandTaken
from tests.orchestration.apply import apply, cluster_of
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import autoscaler, make_object, pod, workload
from tests.support.checked_run import CheckedRun
from tests.support.seeds import wide

NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
WEB = {**workload("Deployment"), "metadata": {"name": "web", "namespace": "shop"}}
CONFIG = make_object("v1", "ConfigMap", data={"key": "value"})
JOB = make_object("batch/v1", "Job", spec={"template": {"spec": {**pod()["spec"], "restartPolicy": "Never"}}})


def apply_results(cluster: Cluster, *manifests: dict[str, Any]) -> list[str]:
    """Apply the manifests, run the cluster, and return the result line for each object."""
    before = len(cluster.events_of(ObjectApplied))
    apply(cluster, *manifests)
    cluster.run(2)
    return [f"{it.object} {it.did}" for it in cluster.events_of(ObjectApplied)[before:]]


def test_objects_are_applied_in_order() -> None:
    assert apply_results(cluster_of(), NAMESPACE, WEB) == [
        "namespace/shop created",
        "deployment.apps/web created",
    ]


def test_rejected_object_does_not_block_the_others() -> None:
    cluster = cluster_of()
    assert apply_results(cluster, WEB, pod()) == ["deployment.apps/web refused", "pod/it created"]
    rejection = cluster.events_of(ObjectApplied)[0]
    assert (rejection.number, rejection.of) == (1, 2)
    assert (rejection.why, rejection.message) == ("NotFound", 'namespaces "shop" not found')
    assert len(cluster.events_of(SubmissionFailed)) == 1


@pytest.mark.parametrize(
    "manifest",
    [
        NAMESPACE, CONFIG, JOB, pod(), autoscaler(), workload("Deployment", replicas=2), workload("DaemonSet"),
        workload("ReplicaSet"), workload("StatefulSet", serviceName="web"),
        make_object("scheduling.k8s.io/v1", "PriorityClass", value=5),
        make_object("policy/v1", "PodDisruptionBudget", spec={"minAvailable": 1}),
        make_object("v1", "Service", spec={"ports": [{"port": 80}]}),
    ],
    ids=lambda manifest: str(manifest["kind"]),
)  # fmt: skip
def test_reapplying_reports_unchanged_or_configured(manifest: dict[str, Any]) -> None:
    cluster = cluster_of()
    labelled = {**manifest, "metadata": {**manifest["metadata"], "labels": {"tier": "front"}}}
    outcomes = [
        apply_results(cluster, one)[0].rpartition(" ")[2] for one in (manifest, manifest, labelled, labelled)
    ]
    assert outcomes == ["created", "unchanged", "configured", "unchanged"]


def test_generated_name_is_reported() -> None:
    named = {**pod(), "metadata": {"generateName": "web-"}}
    first, second = apply_results(cluster_of(), named, named)
    assert first.startswith("pod/web-")
    assert first != second


def test_kinds_without_effect_are_listed_once() -> None:
    cluster = cluster_of()
    ingress = make_object("networking.k8s.io/v1", "Ingress")
    apply(cluster, CONFIG, ingress, {**ingress, "metadata": {"name": "other"}})
    assert cluster.events_of(ManifestSubmitted)[0].idle == ("Ingress",)


@pytest.mark.sweep
@pytest.mark.parametrize("seed", wide(range(5), in_ci=2))
def test_order_is_preserved_in_a_full_simulation(seed: int) -> None:
    run = CheckedRun("classroom", seed=seed).until(12)
    run.submit(SubmitManifest(json.dumps([NAMESPACE, WEB])))
    command = max(entry.seq for entry in run.entries if type(entry.event) is CommandTaken)
    run.until(16)
    result = run.events(ObjectApplied)
    assert [(it.object, it.did) for it in result] == [
        ("namespace/shop", "created"),
        ("deployment.apps/web", "created"),
    ]
    assert {it.command for it in result} == {command}


def test_apply_waits_for_quorum_and_then_resumes() -> None:
    run = CheckedRun("classroom").until(12)
    for node in ("s1", "s2", "s3"):
        run.submit(KillNode(node))
    run.submit(SubmitManifest(json.dumps([NAMESPACE, WEB])))
    run.until(60)
    assert [(it.number, it.of, it.did) for it in run.events(ObjectApplied)] == [(1, 2, "waiting")]
    for node in ("s1", "s2", "s3"):
        run.submit(RestartNode(node))
    run.until(90)
    assert [it.did for it in run.events(ObjectApplied)] == ["waiting", "created", "created"]


NODE = {
    "apiVersion": "v1",
    "kind": "Node",
    "metadata": {"name": "big-1", "labels": {"disk": "ssd", "topology.kubernetes.io/zone": "far-away"}},
    "spec": {"taints": [{"key": "gpu", "value": "yes", "effect": "NoSchedule"}]},
    "status": {
        "capacity": {"cpu": 32, "memory": "256Gi", "pods": 110, "nvidia.com/gpu": 4, "example.com/fpga": 2}
    },
}


def test_node_manifest_creates_a_machine() -> None:
    run = CheckedRun("classroom").until(12)
    run.submit(SubmitManifest(json.dumps([NODE])))
    run.until(25)
    (node,) = (fields for name, fields in run.world.view()["Node"].items() if name == "big-1")
    allocatable = node["status"]["allocatable"]
    assert [allocatable[name] for name in ("cpu", "memory", "nvidia.com/gpu", "example.com/fpga")] == [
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
    run.submit(SubmitManifest(json.dumps([labelled])))
    run.submit(SubmitManifest(json.dumps([{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "c1"}}])))
    run.until(35)
    assert [f"{it.object} {it.did}" for it in run.events(ObjectApplied)] == [
        "node/big-1 created",
        "node/big-1 configured",
        "node/c1 configured",
    ]
    assert run.world.view()["Node"]["big-1"]["metadata"]["labels"]["disk"] == "hdd"
    assert run.events(SubmissionFailed) == []


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("then", "cordoned"),
    [
        pytest.param({"spec": {}}, True, id="field omitted"),
        pytest.param({"spec": {"unschedulable": False}}, False, id="uncordoned"),
        pytest.param({"spec": {"unschedulable": True}}, True, id="cordoned still"),
    ],
)
def test_node_stays_cordoned_unless_the_manifest_uncordons_it(then, cordoned) -> None:
    run = CheckedRun("classroom").until(12)
    run.submit(SubmitManifest(json.dumps([NODE | {"spec": {}}])))
    run.until(18)
    run.submit(Cordon("big-1"))
    run.until(25)
    assert run.world.view()["Node"]["big-1"]["spec"]["unschedulable"]
    plain = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "big-1"}}
    run.submit(SubmitManifest(json.dumps([plain | then])))
    run.until(30)
    assert run.world.view()["Node"]["big-1"]["spec"].get("unschedulable", False) is cordoned


def test_node_named_after_a_storage_machine_is_rejected() -> None:
    run = CheckedRun("classroom").until(1)
    rejection = run.world.take(SubmitManifest(json.dumps([{**NODE, "metadata": {"name": "s1"}}])))
    assert isinstance(rejection, Refused)
    assert rejection.code == "not-compute"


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
    monkeypatch.setattr(application, "_needs", lambda obj: checked.append(obj) or needs(obj))
    steps = application.steps_of(json.dumps(pods), DATACENTER, lambda: "")
    assert len(application.ManifestApplication(0, steps).next(0)) == len(checked) == 300
