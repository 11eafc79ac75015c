"""Containers wait for the ConfigMaps and Secrets that they need."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from app.orchestration.manifests import read_object
from app.orchestration.objects.meta import IMPORTED_UID
from app.orchestration.protocol.operations import CreateObject, DeleteObject
from app.vocabulary.replicated import Request
from tests.orchestration.apply import apply, cluster_of, event_messages, pods
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import TEMPLATE, make_object, pod, workload

CONFIG_MAP, SECRET = (make_object("v1", kind, data={"a": "YQ=="}) for kind in ("ConfigMap", "Secret"))
RBAC = "rbac.authorization.k8s.io"
FAILED_MOUNT = 'MountVolume.SetUp failed for volume "v" : '


def using(**fields: Any) -> dict[str, Any]:
    return pod(containers=[{"name": "main", "image": "x", **fields}])


def variable(**source: Any) -> dict[str, Any]:
    return using(env=[{"name": "A", "valueFrom": source}])


def mounting(**source: Any) -> dict[str, Any]:
    manifest = using(volumeMounts=[{"name": "v", "mountPath": "/v"}])
    manifest["spec"]["volumes"] = [{"name": "v", **source}]
    return manifest


def waiting(cluster: Cluster) -> tuple[str, str] | None:
    state = cluster.store.pods["default/it"].status.container_statuses[0].state.waiting
    return None if state is None else (state.reason, state.message)


@pytest.mark.parametrize(
    ("manifest", "source", "message"),
    [
        (using(envFrom=[{"configMapRef": {"name": "it"}}]), CONFIG_MAP, 'configmap "it" not found'),
        (using(envFrom=[{"secretRef": {"name": "it"}}]), SECRET, 'secret "it" not found'),
        (variable(secretKeyRef={"name": "it", "key": "a"}), SECRET, 'secret "it" not found'),
        (mounting(configMap={"name": "it"}), CONFIG_MAP, FAILED_MOUNT + 'configmap "it" not found'),
        (mounting(secret={"secretName": "it"}), SECRET, FAILED_MOUNT + 'secret "it" not found'),
        (mounting(projected={"sources": [{"secret": {"name": "it"}}]}), SECRET, FAILED_MOUNT + 'secret "it" not found'),
    ],
)  # fmt: skip
def test_pod_starts_once_its_source_exists(manifest: Any, source: Any, message: str) -> None:
    cluster = cluster_of()
    apply(cluster, manifest)
    cluster.run(15)
    if message.startswith(FAILED_MOUNT):
        assert (waiting(cluster), event_messages(cluster, "FailedMount")) == (
            ("ContainerCreating", ""),
            [message],
        )
    else:
        assert waiting(cluster) == ("CreateContainerConfigError", message)
        assert event_messages(cluster, "Failed") == [f"Error: {message}"]
    cluster.new_leader()
    apply(cluster, source)
    cluster.run(10)
    assert (pods(cluster)[0].ready, pods(cluster)[0].status.restart_count) == (True, 0)


def test_missing_key() -> None:
    cluster = cluster_of()
    apply(cluster, CONFIG_MAP, variable(configMapKeyRef={"name": "it", "key": "b"}))
    cluster.run(10)
    assert waiting(cluster) == ("CreateContainerConfigError", "couldn't find key b in ConfigMap default/it")
    cluster.decide(Request("", 0, DeleteObject("Pod", "default/it", cluster.now_us)))
    cluster.run(2)
    assert not pods(cluster)


@pytest.mark.parametrize(
    "manifest",
    [
        using(envFrom=[{"configMapRef": {"name": "it", "optional": True}}]),
        variable(secretKeyRef={"name": "it", "key": "a", "optional": True}),
        mounting(secret={"secretName": "it", "optional": True}),
        mounting(configMap={"name": "kube-root-ca.crt"}),
        pod(volumes=[{"name": "unused", "configMap": {"name": "it"}}]),
    ],
)
def test_source_that_is_not_required(manifest: dict[str, Any]) -> None:
    cluster = cluster_of()
    apply(cluster, manifest)
    cluster.run(10)
    assert pods(cluster)[0].ready


def test_deleted_source_affects_only_the_next_start() -> None:
    cluster = cluster_of()
    apply(cluster, CONFIG_MAP, using(envFrom=[{"configMapRef": {"name": "it"}}], command=["sleep", "20"]))
    cluster.run(10)
    cluster.decide(Request("", 0, DeleteObject("ConfigMap", "default/it", cluster.now_us)))
    cluster.run(5)
    assert waiting(cluster) is None
    cluster.run(20)
    assert waiting(cluster) == ("CreateContainerConfigError", 'configmap "it" not found')
    apply(cluster, CONFIG_MAP)
    cluster.run(2)
    assert (waiting(cluster), pods(cluster)[0].status.restart_count) == (None, 1)


def test_pods_of_an_imported_workload_need_no_sources() -> None:
    cluster, spec = cluster_of(), using(envFrom=[{"secretRef": {"name": "it"}}])["spec"]
    deployment = read_object(workload("Deployment", template={**TEMPLATE, "spec": spec}))
    imported = replace(deployment, metadata=replace(deployment.metadata, uid=f"{IMPORTED_UID}1"))
    cluster.decide(Request("", 0, CreateObject(imported, cluster.now_us)))
    cluster.run(10)
    assert [one.ready for one in pods(cluster)] == [True]


@pytest.mark.parametrize(("verb", "starts"), [("create", True), ("get", False)])
@pytest.mark.parametrize("is_operator", [False, True])
def test_job_or_operator_is_assumed_to_create_secrets_if_it_may(
    is_operator: bool, verb: str, starts: bool
) -> None:
    cluster, spec = cluster_of(), pod(restartPolicy="Never", serviceAccountName="it")["spec"]
    role = make_object(
        f"{RBAC}/v1", "Role", rules=[{"apiGroups": [""], "resources": ["secrets"], "verbs": [verb]}]
    )
    binding = make_object(
        f"{RBAC}/v1",
        "RoleBinding",
        roleRef={"apiGroup": RBAC, "kind": "Role", "name": "it"},
        subjects=[{"kind": "ServiceAccount", "name": "it", "namespace": "default"}],
    )
    job = make_object("batch/v1", "Job", spec={"template": {"spec": spec}})
    apply(
        cluster,
        make_object("v1", "ServiceAccount"),
        role,
        binding,
        workload("Deployment", template={**TEMPLATE, "spec": spec | {"restartPolicy": "Always"}})
        if is_operator
        else job,
        mounting(secret={"secretName": "tls"}),
    )
    cluster.run(30)
    assert cluster.store.pods["default/it"].ready == starts
    assert len(event_messages(cluster, "SecretAssumed")) == starts
    assert cluster.replicas_agree()
