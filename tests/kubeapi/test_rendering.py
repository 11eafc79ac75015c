"""Stored objects are rendered as the Kubernetes schema describes them."""

import msgspec
import pytest

from app.orchestration.manifests.render import to_document
from app.orchestration.objects import KINDS
from tests.api_schema import violations

TARGET = {"type": "Utilization", "averageUtilization": 50}
CPU, MEMORY = (
    {"type": "Resource", "resource": {"name": name, "target": TARGET}} for name in ("cpu", "memory")
)
QUEUE = {
    "type": "External",
    "external": {"metric": {"name": "queue"}, "target": {"type": "Value", "value": "9"}},
}
FAILED = {"type": ""}


def rendered(kind, **fields):
    document = to_document(msgspec.convert({"metadata": {"name": "a"}, **fields}, KINDS[kind]))
    assert list(violations(document)) == []
    return document


def stored(name, percent):
    return {"type": "Resource", "name": name, "averageUtilization": percent}


def shown(name, percent):
    return {"type": "Resource", "resource": {"name": name, "current": {"averageUtilization": percent}}}


@pytest.mark.parametrize(
    ("metrics", "values", "expected"),
    [
        ([CPU, MEMORY], [stored("cpu", 0), stored("memory", 70)], [shown("cpu", 0), shown("memory", 70)]),
        ([CPU, MEMORY], [stored("memory", 70)], [FAILED, shown("memory", 70)]),
        ([CPU, CPU], [stored("cpu", 1), stored("cpu", 2)], [shown("cpu", 1), shown("cpu", 2)]),
        ([CPU, CPU], [stored("cpu", 2)], [FAILED, FAILED]),
        ([QUEUE], [{"type": "External", "name": "queue", "value": "3"}],
         [{"type": "External", "external": {"metric": {"name": "queue"}, "current": {"value": "3"}}}]),
    ],
)  # fmt: skip
def test_each_metric_of_an_autoscaler_has_its_status(metrics, values, expected):
    spec = {"scaleTargetRef": {"kind": "Deployment", "name": "a"}, "maxReplicas": 3, "metrics": metrics}
    autoscaler = rendered("HorizontalPodAutoscaler", spec=spec, status={"currentMetrics": values})
    assert autoscaler["status"]["currentMetrics"] == expected


def test_a_budget_has_eviction_times_and_complete_conditions():
    status = {
        "disruptedPods": {"web": 2_000_000},
        "conditions": [{"type": "DisruptionAllowed", "status": "True"}],
    }
    budget = rendered("PodDisruptionBudget", spec={}, status=status)
    assert budget["status"]["disruptedPods"] == {"web": "1970-01-01T00:00:02Z"}
    assert budget["status"]["conditions"][0]["message"] == ""


def test_fields_that_kubernetes_lacks_are_not_shown():
    spec = {"template": {"spec": {"containers": [{"name": "c"}]}}}
    controller = rendered("ReplicationController", spec=spec, status={"terminatingReplicas": 1})
    assert "terminatingReplicas" not in controller["status"]


def test_the_checker_reports_names_types_enums_and_missing_fields():
    item = {"spec": {"nope": 1, "restartPolicy": "Often"}, "status": {"startTime": 5}}
    assert list(violations({"apiVersion": "v1", "kind": "PodList", "items": [item]})) == [
        "Pod.spec.containers: missing",
        "Pod.spec.nope: unknown field",
        "Pod.spec.restartPolicy: 'Often' is not in the enum",
        "Pod.status.startTime: 5 is not time",
    ]
