"""Boundaries and defaults in the manifests of pods, autoscalers, Jobs and NetworkPolicies."""

import pytest

from app.orchestration.manifests import read_object
from app.orchestration.manifests.validation import validate
from app.orchestration.objects.fields import ManifestError

MOUNT = {"name": "v", "mountPath": "/v"}
VOLUMES = [{"name": "v", "persistentVolumeClaim": {"claimName": "v"}}]
CPU = {"resources": {"requests": {"cpu": "2"}}}
TARGETS = {
    "Utilization": {"averageUtilization": 50},
    "Value": {"value": "1"},
    "AverageValue": {"averageValue": "1"},
}


def pod(container, **spec):
    spec["containers"] = [{"name": "c", "image": "web", **container}]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec}


def autoscaler(**spec):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    return {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "web"},
        "spec": {"scaleTargetRef": target, "maxReplicas": 3, **spec},
    }


def rejected_field(document):
    try:
        read_object(document)
        validate(document)
    except ManifestError as error:
        return error.refused.fields["where"].partition("spec.")[2]
    return None


@pytest.mark.parametrize(
    ("document", "field"),
    [
        (pod({"volumeMounts": [MOUNT, MOUNT | {"mountPath": "/w"}]}, volumes=VOLUMES), None),
        (pod({"volumeMounts": [MOUNT, MOUNT]}, volumes=VOLUMES), "containers[0].volumeMounts[1].mountPath"),
        (pod({"volumeDevices": [{"name": "v", "devicePath": "/v"}]}), "containers[0].volumeDevices[0].name"),
        (
            pod({}, initContainers=[{"name": "i", "image": "i", "volumeMounts": [MOUNT]}]),
            "initContainers[0].volumeMounts[0].name",
        ),
        (pod(CPU, **CPU), None),
        (pod(CPU, resources={"requests": {"cpu": "1999m"}}), "resources.requests[cpu]"),
        (pod({}, resources={"requests": {"ephemeral-storage": "1Gi"}}), "resources.requests"),
        (autoscaler(minReplicas=3), None),
        (autoscaler(minReplicas=4), "maxReplicas"),
        (autoscaler(metrics=[{"type": "Pods"}]), "metrics[0].pods"),
        (autoscaler(behavior={"scaleUp": {"policies": []}}), "behavior.scaleUp.policies"),
        (autoscaler(scaleTargetRef={"apiVersion": "v1", "kind": "ReplicationController", "name": "a"}), None),
        (
            autoscaler(scaleTargetRef={"apiVersion": "v1", "kind": "Deployment", "name": "a"}),
            "scaleTargetRef.apiVersion",
        ),
    ],
)
def test_a_rejection_names_the_field(document, field):
    assert rejected_field(document) == field


@pytest.mark.parametrize(
    ("container", "requests", "cpu"), [({}, {}, "4"), (CPU, {}, "2"), (CPU, {"cpu": "3"}, "3")]
)
def test_a_pods_request_defaults_to_its_containers_and_then_to_its_limit(container, requests, cpu):
    read = read_object(pod(container, resources={"limits": {"cpu": "4"}, "requests": requests}))
    assert read.spec.resources.requests == {"cpu": cpu}


@pytest.mark.parametrize(
    ("kind", "source", "unsupported"),
    [
        ("Resource", {"name": "cpu"}, "Value"),
        ("ContainerResource", {"name": "cpu", "container": "c"}, "Value"),
        ("Pods", {"metric": {"name": "m"}}, "Utilization Value"),
        ("External", {"metric": {"name": "m"}}, "Utilization"),
        (
            "Object",
            {"metric": {"name": "m"}, "describedObject": {"kind": "Service", "name": "a"}},
            "Utilization",
        ),
    ],
)
def test_each_metric_source_has_its_own_target_types(kind, source, unsupported):
    def is_rejected(target):
        metric = {"type": kind, kind[0].lower() + kind[1:]: source | {"target": target}}
        return rejected_field(autoscaler(metrics=[metric])) is not None

    assert [
        name for name, value in TARGETS.items() if is_rejected({"type": name, **value})
    ] == unsupported.split()
    assert all(is_rejected({"type": name}) for name in TARGETS)


def test_a_stabilization_window_of_zero_is_not_defaulted():
    read = read_object(autoscaler(behavior={"scaleDown": {"stabilizationWindowSeconds": 0}}))
    assert read.spec.behavior.scale_down.stabilization_window_seconds == 0


def succeeds(**rule):
    return {"successPolicy": {"rules": [rule]}}


def fails(values, operator="In", action="FailJob", **codes):
    rule = {"action": action, "onExitCodes": {"operator": operator, "values": values, **codes}}
    return {"podFailurePolicy": {"rules": [rule]}}


PER_INDEX = {"backoffLimitPerIndex": 0}


@pytest.mark.parametrize(
    ("valid", "invalid", "field"),
    [
        (PER_INDEX | {"maxFailedIndexes": 3}, {"maxFailedIndexes": 4}, "maxFailedIndexes"),
        (PER_INDEX, {"completionMode": "NonIndexed"}, "backoffLimitPerIndex"),
        (succeeds(succeededIndexes="0,2"), succeeds(succeededIndexes="0,3"), "succeededIndexes"),
        (succeeds(succeededCount=3), succeeds(succeededCount=4), "succeededCount"),
        (
            succeeds(succeededIndexes="1", succeededCount=1),
            succeeds(succeededIndexes="1", succeededCount=2),
            "succeededCount",
        ),
        (fails([0], "NotIn"), fails([0]), "values"),
        (fails([1, 2]), fails([1, 1]), "values"),
        (fails([1], containerName="c"), fails([1], containerName="d"), "containerName"),
        (fails([1]), fails([1], action="FailIndex"), "action"),
        (fails([1]), {"podReplacementPolicy": "TerminatingOrFailed"}, "podReplacementPolicy"),
    ],
)
def test_a_job_is_accepted_up_to_each_limit(valid, invalid, field):
    template = {"spec": pod({}, restartPolicy="Never")["spec"]}
    spec = {"completions": 3, "completionMode": "Indexed", "template": template} | valid
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "work"}}
    assert rejected_field(job | {"spec": spec}) is None
    assert rejected_field(job | {"spec": spec | invalid}).endswith(field)


def excluding(block):
    return {"from": [{"ipBlock": {"cidr": "10.0.0.0/16", "except": [block]}}]}


@pytest.mark.parametrize(
    ("rule", "field"),
    [
        ({"ports": [{"port": 80, "endPort": 80}]}, None),
        *(({"ports": [{"port": port, "endPort": 80}]}, "ports[0].endPort") for port in (81, "http", None)),
        (excluding("10.0.128.0/17"), None),
        *((excluding(block), "from[0].ipBlock.except[0]") for block in ("10.0.0.0/16", "10.1.0.0/17")),
    ],
)
def test_a_network_policys_ranges_must_be_consistent(rule, field):
    policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "web"}}
    assert rejected_field(policy | {"spec": {"ingress": [rule]}}) == (field and f"ingress[0].{field}")
