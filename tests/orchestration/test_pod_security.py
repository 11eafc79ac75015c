"""Pod Security admission. `tests/differential/pod_security.py` compares the messages with a real API server."""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.manifests import read_object
from app.orchestration.objects.pod import template_of
from app.orchestration.pod_security.checks import violations
from app.orchestration.pod_security.policy import PREFIX, Policy
from app.orchestration.protocol.api_events import ObjectApplied
from tests.orchestration.apply import apply, cluster_of, event_messages, pods
from tests.orchestration.harness import Cluster
from tests.orchestration.manifest_builders import TEMPLATE, make_object, pod, workload

SAFE = {
    "allowPrivilegeEscalation": False,
    "capabilities": {"drop": ["ALL"]},
    "runAsNonRoot": True,
    "seccompProfile": {"type": "RuntimeDefault"},
}
HOST_PID = 'PodSecurity "baseline:latest": host namespaces (hostPID=true)'
HOST_PATH = {"volumes": [{"name": "v", "hostPath": {"path": "/"}}]}
SYSCTL = {"securityContext": {"sysctls": [{"name": "net.ipv4.tcp_rmem", "value": "1"}]}}
DEFAULT = "allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile"


@pytest.mark.parametrize(
    ("policy", "spec", "context", "reasons"),
    [
        ("privileged:latest", HOST_PATH, {"privileged": True}, ""),
        ("baseline:latest", {}, {}, ""),
        ("baseline:latest", HOST_PATH, {"privileged": True}, "hostPath volumes, privileged"),
        ("baseline:latest", {}, {"capabilities": {"add": ["CHOWN", "BPF"]}}, "non-default capabilities"),
        ("baseline:latest", {}, {"seLinuxOptions": {"user": "u"}}, "seLinuxOptions"),
        ("baseline:v1.32", SYSCTL, {}, ""),
        ("baseline:v1.31", SYSCTL, {}, "forbidden sysctls"),
        ("restricted:latest", {}, {}, DEFAULT),
        ("restricted:v1.7", {}, {}, "runAsNonRoot != true"),
        ("restricted:latest", {}, SAFE, ""),
        ("restricted:latest", HOST_PATH, SAFE, "restricted volume types"),
        ("restricted:latest", {"os": {"name": "windows"}}, {"runAsNonRoot": True}, ""),
        ("restricted:v1.34", {"hostUsers": False}, SAFE | {"runAsUser": 0}, "runAsUser=0"),
        ("restricted:v1.35", {"hostUsers": False}, SAFE | {"runAsUser": 0}, ""),
        ("baseline:latest", {"hostUsers": False}, {"procMount": "Unmasked"}, ""),
        ("restricted:latest", {"hostUsers": False}, SAFE | {"procMount": "Unmasked"}, "procMount"),
    ],
)
def test_violations(policy: str, spec: dict[str, Any], context: dict[str, Any], reasons: str) -> None:
    container = {"name": "main", "image": "x", "securityContext": context}
    template = template_of(read_object(pod(containers=[container], **spec)))
    assert template is not None
    assert ", ".join(one.reason for one in violations(Policy(*policy.split(":")), template)) == reasons


def response(cluster: Cluster, manifest: dict[str, Any]) -> tuple[str, str]:
    apply(cluster, manifest)
    cluster.run(5)
    applied = cluster.events_of(ObjectApplied)[-1]
    return applied.did, applied.message


def label(cluster: Cluster, **levels: str) -> tuple[str, str]:
    metadata = {"name": "default", "labels": {PREFIX + mode: level for mode, level in levels.items()}}
    return response(cluster, make_object("v1", "Namespace", metadata=metadata))


@pytest.mark.parametrize(
    ("mode", "expected"),
    [
        ("enforce", ("refused", f'pods "it" is forbidden: violates {HOST_PID}')),
        ("warn", ("created", f"Warning: would violate {HOST_PID}")),
        ("audit", ("created", "")),
    ],
)
def test_modes(mode: str, expected: tuple[str, str]) -> None:
    cluster = cluster_of()
    label(cluster, **{mode: "baseline"})
    assert response(cluster, pod(hostPID=True)) == expected


def test_workload_is_accepted_and_its_pods_are_not() -> None:
    cluster = cluster_of()
    label(cluster, enforce="baseline")
    deployment = workload("Deployment", template={**TEMPLATE, "spec": pod(hostPID=True)["spec"]})
    assert response(cluster, deployment) == ("created", f"Warning: would violate {HOST_PID}")
    assert not pods(cluster)
    assert event_messages(cluster, "FailedCreate")[0].endswith(f"is forbidden: violates {HOST_PID}")
    label(cluster, enforce="privileged")
    cluster.run(30)
    assert len(pods(cluster)) == 1


def test_existing_pod_stays_but_cannot_change_its_image() -> None:
    cluster, manifest = cluster_of(), pod(hostPID=True)
    response(cluster, manifest)
    assert label(cluster, enforce="baseline")[1].endswith(
        'level "baseline:latest" Warning: it: host namespaces'
    )
    manifest["metadata"]["labels"] = {"a": "b"}
    assert response(cluster, manifest) == ("configured", "")
    manifest["spec"]["containers"][0]["image"] = "y"
    assert response(cluster, manifest)[0] == "refused"


def test_invalid_label_is_rejected() -> None:
    problem = 'Invalid value: "strict": must be one of privileged, baseline, restricted'
    message = f'Namespace "default" is invalid: metadata.labels[{PREFIX}warn]: {problem}'
    assert label(cluster_of(), warn="strict") == ("refused", message)
