"""What a dump shows about autoscalers, failing pods, missing references and its own completeness."""

import pytest

from app.experiments.disruption.autoscaling import has_autoscaler
from app.experiments.disruption.completeness import omissions
from app.experiments.disruption.dumped import Dumped
from app.experiments.disruption.failing_pods import FailingPods
from app.experiments.disruption.references import absent_secrets, deleted_references
from app.orchestration.manifests import read_object


def obj(kind, name, **metadata):
    version = "scheduling.k8s.io/v1" if kind == "PriorityClass" else "v1"
    return {
        "apiVersion": version,
        "kind": kind,
        "metadata": {"name": name, "namespace": "default", **metadata},
    }


def pod(name="p", image="shop", phase="Running", **spec):
    return obj("Pod", name) | {
        "spec": {"containers": [{"name": "c", "image": image}], **spec},
        "status": {"phase": phase},
    }


CRITICAL, NAMESPACE = obj("PriorityClass", "system-node-critical"), obj("Namespace", "default")
ACCOUNT, CA = obj("ServiceAccount", "default"), obj("ConfigMap", "kube-root-ca.crt")


@pytest.mark.parametrize(
    ("document", "expected"),
    [
        (obj("Node", "n", labels={"karpenter.sh/nodepool": "a"}), True),
        (obj("Node", "n", labels={"karpenter.sh/nodepools": "a"}), False),
        (
            obj("Node", "n", annotations={"cluster-autoscaler.kubernetes.io/scale-down-disabled": "true"}),
            True,
        ),
        (obj("Node", "n") | {"spec": {"taints": [{"key": "ToBeDeletedByClusterAutoscaler"}]}}, True),
        (obj("ConfigMap", "cluster-autoscaler-status", namespace="kube-system"), True),
        (obj("ConfigMap", "cluster-autoscaler-status"), False),
        (pod("karpenter-1"), True),
        (pod("karpenter-1", phase="Pending"), False),
        (pod("karpenters"), False),
        (pod(image="k8s/cluster-autoscaler:v1"), True),
    ],
)
def test_trace_of_an_autoscaler_is_found(document, expected):
    assert has_autoscaler(Dumped([document])) is expected


@pytest.mark.parametrize(
    ("documents", "lacking"),
    [
        ([], ["Namespaces", "PriorityClasses"]),
        ([CRITICAL, NAMESPACE], ["ServiceAccounts"]),
        ([CRITICAL, NAMESPACE, pod()], []),
        ([CRITICAL, NAMESPACE, pod(serviceAccountName="bot")], ["ServiceAccounts"]),
        ([CRITICAL, NAMESPACE, ACCOUNT, obj("Pod", "p", namespace="shop")], ["Namespace/shop"]),
        (
            [CRITICAL, NAMESPACE, ACCOUNT, obj("Namespace", "old", deletionTimestamp="2026-01-01T00:00:00Z")],
            [],
        ),
    ],
)
def test_only_a_dump_from_a_server_must_have_the_default_objects(documents, lacking):
    assert [gap.about for gap in omissions(Dumped([obj("Node", "n", uid="1"), *documents]))] == lacking
    assert not list(omissions(Dumped([obj("Node", "n"), *documents])))


@pytest.mark.parametrize(
    ("documents", "deleted", "absent"),
    [
        ([], [], []),
        ([CRITICAL], ["PriorityClass/high"], []),
        ([ACCOUNT], ["ServiceAccount/default/bot"], []),
        ([CA], ["ConfigMap/default/needed"], []),
        ([CA, obj("ConfigMap", "needed")], [], []),
        ([obj("Secret", "other")], [], ["Secret/default/key"]),
        ([obj("Secret", "key")], [], []),
    ],
)
def test_reference_is_missing_only_if_its_kind_was_dumped(documents, deleted, absent):
    volumes = [
        {"name": "a", "configMap": {"name": "needed"}},
        {"name": "b", "configMap": {"name": "extra", "optional": True}},
        {"name": "c", "secret": {"secretName": "key"}},
    ]
    new = read_object(pod(priorityClassName="high", serviceAccountName="bot", volumes=volumes))
    assert list(deleted_references(Dumped(documents), new)) == deleted
    assert list(absent_secrets(Dumped(documents), new)) == absent


CRASHED = {"restartCount": 1, "lastState": {"terminated": {"reason": "OOMKilled"}}}


@pytest.mark.parametrize(
    ("phase", "status", "doubted"),
    [
        ("Pending", {"state": {"waiting": {"reason": "ContainerCreating"}}}, []),
        ("Pending", {"state": {"waiting": {"reason": "ErrImagePull"}}}, ["p", "same-image"]),
        ("Running", CRASHED, ["p"]),
        ("Running", CRASHED | {"ready": True}, []),
        ("Running", CRASHED | {"restartCount": 0}, []),
        ("Failed", CRASHED, []),
    ],
)
def test_only_a_pull_error_concerns_other_users_of_the_image(phase, status, doubted):
    others = [pod("same-image"), pod("other-image", "db")]
    failing = FailingPods(
        Dumped(
            [pod() | {"status": {"phase": phase, "containerStatuses": [{"name": "c", **status}]}}, *others]
        )
    )
    assert [
        one["metadata"]["name"] for one in (pod(), *others) if any(failing.doubts(read_object(one)))
    ] == doubted
