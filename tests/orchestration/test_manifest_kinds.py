"""Defaults, validation errors and legacy API versions of each supported kind."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.i18n import translate_code
from app.orchestration.manifests import objects_of
from app.orchestration.objects.autoscaler import SCALE_DOWN, SCALE_UP
from app.orchestration.objects.fields import ManifestError
from app.scenarios.yaml_text import ManifestTextError, manifest_command
from tests.orchestration.manifest_builders import TEMPLATE, autoscaler, make_object, pod, workload

SHARED_MANIFESTS = "conformance/manifests/own"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def read(document: Any) -> Any:
    (parsed,) = objects_of([document])
    return parsed


def error_message(document: Any) -> str:
    with pytest.raises(ManifestError) as caught:
        objects_of([document])
    return translate_code("refused", caught.value.refused.code, caught.value.refused.fields)


def test_deployment_defaults():
    parsed = read(workload("Deployment"))
    spec = parsed.spec
    assert (spec.replicas, spec.revision_history_limit, spec.progress_deadline_seconds) == (1, 10, 600)
    assert (spec.strategy.type, spec.strategy.rolling_update.max_surge) == ("RollingUpdate", "25%")
    assert read(workload("Deployment", strategy={"type": "Recreate"})).spec.strategy.rolling_update is None


def test_defaults_of_other_kinds():
    assert read(workload("StatefulSet")).spec.pod_management_policy == "OrderedReady"
    daemon = read(workload("DaemonSet")).spec.update_strategy.rolling_update
    assert (daemon.max_unavailable, daemon.max_surge) == (1, 0)
    cron = read(
        make_object(
            "batch/v1", "CronJob", spec={"schedule": "* * * * *", "jobTemplate": {"spec": {"template": _JOB}}}
        )
    ).spec
    assert (cron.concurrency_policy, cron.successful_jobs_history_limit, cron.failed_jobs_history_limit) == (
        "Allow",
        3,
        1,
    )
    assert read(autoscaler()).spec.metrics[0].resource.target.average_utilization == 80
    assert read(make_object("v1", "Namespace")).key == "it"
    assert read(make_object("policy/v1", "PodDisruptionBudget", spec={})).spec.selector is None


def test_partial_autoscaler_behavior_is_defaulted():
    down = {"stabilizationWindowSeconds": 30}
    behavior = read(autoscaler(behavior={"scaleDown": down})).spec.behavior
    assert behavior.scale_up == SCALE_UP
    assert (behavior.scale_down.stabilization_window_seconds, behavior.scale_down.policies) == (
        30,
        SCALE_DOWN.policies,
    )


def test_host_network_defaults_host_port_to_container_port():
    parsed = read(pod(hostNetwork=True, containers=[{"name": "main", "ports": [{"containerPort": 80}]}]))
    assert parsed.spec.containers[0].ports[0].host_port == 80


def test_list_is_expanded_into_its_items():
    parsed = objects_of([{"apiVersion": "v1", "kind": "List", "items": [pod(), workload("Deployment")]}])
    assert [type(it).__name__ for it in parsed] == ["Pod", "Deployment"]
    with pytest.raises(ManifestError) as caught:
        objects_of([{"apiVersion": "v1", "kind": "List", "items": [pod(), pod(nodeName=3)]}])
    assert caught.value.refused.fields["where"] == "items[1].spec.nodeName"


def test_bare_numbers_are_quantities():
    container = {"name": "m", "resources": {"requests": {"example.com/dongle": 3}, "limits": {"cpu": 0.5}}}
    container["resources"]["limits"]["example.com/dongle"] = 3  # type: ignore[index]
    assert read(pod(containers=[container])).spec.containers[0].resources.requests == {
        "cpu": "500m",
        "example.com/dongle": "3",
    }
    target = {"metric": {"name": "running"}, "target": {"type": "AverageValue", "averageValue": 4}}
    metrics = [{"type": "Pods", "pods": target}]
    assert read(autoscaler(metrics=metrics)).spec.metrics[0].pods.target.average_value == "4"


_JOB = {"spec": {"restartPolicy": "Never", "containers": [{"name": "main"}]}}


def job(**spec: Any) -> dict[str, Any]:
    return make_object("batch/v1", "Job", spec={"template": _JOB, **spec})


def test_defaults_of_job_policies():
    indexed = read(job(completionMode="Indexed", completions=4, backoffLimitPerIndex=1)).spec
    assert indexed.backoff_limit == (1 << 31) - 1
    rules = [{"action": "FailJob", "onExitCodes": {"operator": "In", "values": [42]}}]
    assert read(job(podFailurePolicy={"rules": rules})).spec.pod_replacement_policy == "Failed"


@pytest.mark.parametrize(
    ("document", "version"),
    [
        ({**workload("Deployment"), "apiVersion": "apps/v1beta2"}, "apps/v1"),
        (
            make_object("extensions/v1beta1", "DaemonSet", spec={"template": TEMPLATE}),
            "apps/v1",
        ),
        (
            make_object(
                "batch/v1beta1",
                "CronJob",
                spec={"schedule": "* * * * *", "jobTemplate": {"spec": {"template": _JOB}}},
            ),
            "batch/v1",
        ),
        (make_object("policy/v1beta1", "PodDisruptionBudget", spec={"minAvailable": "67%"}), "policy/v1"),
        ({**autoscaler(), "apiVersion": "autoscaling/v2beta2"}, "autoscaling/v2"),
        (make_object("scheduling.k8s.io/v1beta1", "PriorityClass", value=5), "scheduling.k8s.io/v1"),
    ],
    ids=["apps", "extensions", "cron job", "budget", "autoscaler", "priority class"],
)
def test_legacy_versions_are_converted(document, version):
    assert version == read(document).API_VERSION


def test_legacy_selector_semantics():
    """Before apps/v1 the selector defaulted to the template's labels. In policy/v1beta1 an empty one matched nothing."""
    daemon = read(make_object("extensions/v1beta1", "DaemonSet", spec={"template": TEMPLATE}))
    assert daemon.spec.selector.match_labels == {"app": "web"}
    assert (
        read(make_object("policy/v1beta1", "PodDisruptionBudget", spec={"selector": {}})).spec.selector
        is None
    )
    assert (
        read(make_object("policy/v1", "PodDisruptionBudget", spec={"selector": {}})).spec.selector is not None
    )


def test_legacy_autoscaler_metrics_are_converted():
    target = {"kind": "Deployment", "name": "web"}
    first = {"scaleTargetRef": target, "maxReplicas": 5, "targetCPUUtilizationPercentage": 50}
    metric = read(make_object("autoscaling/v1", "HorizontalPodAutoscaler", spec=first)).spec.metrics[0]
    assert (metric.type, metric.resource.name, metric.resource.target.average_utilization) == (
        "Resource",
        "cpu",
        50,
    )
    metrics = [
        {"type": "Resource", "resource": {"name": "cpu", "targetAverageUtilization": 60}},
        {"type": "Pods", "pods": {"metricName": "hits", "targetAverageValue": 7}},
    ]
    spec = {"scaleTargetRef": target, "maxReplicas": 5, "metrics": metrics}
    parsed = read(make_object("autoscaling/v2beta1", "HorizontalPodAutoscaler", spec=spec)).spec.metrics
    assert (parsed[0].resource.target.average_utilization, parsed[1].pods.target.average_value) == (60, "7")


def affinity_pod(kind: str, strength: str, terms: Any) -> dict[str, Any]:
    return pod(affinity={kind: {strength: terms}})


@pytest.mark.parametrize(
    ("document", "expected"),
    [
        pytest.param(
            affinity_pod("nodeAffinity", REQUIRED, [{"weight": 5, "preference": {}}]),
            f"spec.affinity.nodeAffinity.{REQUIRED} is a list; expected an object with nodeSelectorTerms",
            id="required terms in the preferred form",
        ),
        pytest.param(
            affinity_pod("nodeAffinity", REQUIRED, {"nodeSelectorTerms": []}),
            f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms is []; expected a list of 1 to",
            id="no terms",
        ),
        pytest.param(
            affinity_pod(
                "nodeAffinity",
                REQUIRED,
                {
                    "nodeSelectorTerms": [
                        {"matchExpressions": [{"key": "a", "operator": "Gt", "values": ["x"]}]}
                    ]
                },
            ),
            f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms[0].matchExpressions[0].values is",
            id="Gt without a number",
        ),
        pytest.param(
            affinity_pod(
                "podAffinity", PREFERRED, [{"weight": 0, "podAffinityTerm": {"topologyKey": "zone"}}]
            ),
            f"spec.affinity.podAffinity.{PREFERRED}[0].weight is 0; expected a whole number from 1 to 100",
            id="weight",
        ),
        pytest.param(
            affinity_pod("podAntiAffinity", REQUIRED, [{"labelSelector": {}}]),
            f"spec.affinity.podAntiAffinity.{REQUIRED}[0].topologyKey is missing",
            id="topology key",
        ),
        pytest.param(
            affinity_pod(
                "podAffinity",
                REQUIRED,
                [
                    {
                        "topologyKey": "zone",
                        "labelSelector": {"matchExpressions": [{"key": "a", "operator": "In"}]},
                    }
                ],
            ),
            f"spec.affinity.podAffinity.{REQUIRED}[0].labelSelector.matchExpressions[0].values is empty",
            id="In without values",
        ),
        pytest.param(
            pod(
                topologySpreadConstraints=[
                    {"maxSkew": 0, "topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule"}
                ]
            ),
            "spec.topologySpreadConstraints[0].maxSkew is 0; expected a whole number from 1",
            id="skew",
        ),
        pytest.param(
            pod(
                topologySpreadConstraints=[
                    {"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "ScheduleAnyway", "minDomains": 2}
                ]
            ),
            "spec.topologySpreadConstraints[0].minDomains is 2; expected nothing",
            id="domains",
        ),
        pytest.param(
            pod(schedulingGates=[{"name": "a"}], nodeName="c1"),
            'spec.nodeName is "c1"; expected nothing until all schedulingGates are removed',
            id="gates",
        ),
        pytest.param(
            pod(containers=[{"name": "m", "resources": {"requests": {"example.com/dongle": 1}}}]),
            "spec.containers[0].resources.limits[example.com/dongle] is empty; expected the same as requested, 1",
            id="extended resource without a limit",
        ),
        pytest.param(
            workload("Deployment", selector={"matchLabels": {"app": "other"}}),
            "spec.template.metadata.labels is ",
            id="selector that misses its template",
        ),
        pytest.param(
            workload("Deployment", selector={}),
            "spec.selector is {}; expected a selector that is not empty",
            id="empty selector",
        ),
        pytest.param(workload("Deployment", selector=None), "spec.selector is missing", id="no selector"),
        pytest.param(
            workload("Deployment", strategy={"rollingUpdate": {"maxSurge": 0, "maxUnavailable": "0%"}}),
            'spec.strategy.rollingUpdate.maxUnavailable is "0%"; expected more than 0, as maxSurge is 0',
            id="a rollout that cannot move",
        ),
        pytest.param(
            workload("Deployment", strategy={"type": "Recreate", "rollingUpdate": {}}),
            "spec.strategy.rollingUpdate is {}; expected nothing, as the type is Recreate",
            id="recreate",
        ),
        pytest.param(
            workload(
                "ReplicaSet", template={**TEMPLATE, "spec": {**TEMPLATE["spec"], "restartPolicy": "Never"}}
            ),
            'spec.template.spec.restartPolicy is "Never"; expected Always in such a workload',
            id="restart policy",
        ),
        pytest.param(
            workload("DaemonSet", updateStrategy={"rollingUpdate": {"maxSurge": 1}}),
            "spec.updateStrategy.rollingUpdate.maxSurge is 1; expected 0 while maxUnavailable is more than 0",
            id="surge of a DaemonSet",
        ),
        pytest.param(
            job(backoffLimitPerIndex=1),
            "spec.backoffLimitPerIndex is 1; expected nothing, as completionMode is not Indexed",
            id="per index",
        ),
        pytest.param(
            job(podFailurePolicy={"rules": [{"action": "FailJob"}]}),
            "spec.podFailurePolicy.rules[0] is an object; expected one of onExitCodes and onPodConditions",
            id="rule",
        ),
        pytest.param(
            job(
                completionMode="Indexed",
                completions=3,
                successPolicy={"rules": [{"succeededIndexes": "1-3"}]},
            ),
            'spec.successPolicy.rules[0].succeededIndexes is "1-3"; expected indexes below 3',
            id="success policy",
        ),
        pytest.param(
            autoscaler(minReplicas=6),
            "spec.maxReplicas is 5; expected at least minReplicas, 6",
            id="limits",
        ),
        pytest.param(
            autoscaler(metrics=[{"type": "Resource"}]), "spec.metrics[0].resource is missing", id="metric"
        ),
        pytest.param(
            make_object("policy/v1", "PodDisruptionBudget", spec={"minAvailable": 1, "maxUnavailable": 1}),
            "spec.maxUnavailable is 1; expected nothing, as minAvailable is given",
            id="budget",
        ),
        pytest.param(make_object("scheduling.k8s.io/v1", "PriorityClass"), "value is missing", id="class"),
        pytest.param(
            make_object(
                "batch/v1",
                "CronJob",
                spec={"schedule": "* * * *", "jobTemplate": {"spec": {"template": _JOB}}},
            ),
            'spec.schedule: "* * * *" has 4 fields; a schedule has five',
            id="schedule",
        ),
        pytest.param(
            make_object("v1", "Service", spec={"selector": {"a": "b"}}), "spec.ports is missing", id="service"
        ),
    ],
)
def test_validation_errors(document, expected):
    assert error_message(document).startswith(expected)


@pytest.mark.parametrize(
    ("name", "kinds"),
    [
        ("cronjob", ["CronJob"]),
        ("deployment-nginx", ["Deployment"]),
        ("hpa", ["HorizontalPodAutoscaler"]),
        ("job-indexed", ["Job"]),
        ("job-parallel", ["Job"]),
        ("job-single", ["Job"]),
        ("php-apache", ["Deployment", "HorizontalPodAutoscaler"]),
        ("pod-affinity", ["Pod"]),
        ("pod-preferred-weight", ["Pod"]),
        ("pod-spread-two", ["Pod"]),
        ("pod-too-big", ["Pod"]),
        ("priority", ["PriorityClass", "Pod"]),
        ("zookeeper-like", ["PodDisruptionBudget", "StatefulSet"]),
    ],
)
def test_shared_manifests_are_parsed(name, kinds, shared_dir):
    command = manifest_command((shared_dir / SHARED_MANIFESTS / f"{name}.yaml").read_text())
    assert [it.KIND for it in objects_of(json.loads(command.manifest))] == kinds


def test_invalid_shared_manifest_reports_path_and_line(shared_dir):
    with pytest.raises(ManifestTextError) as caught:
        manifest_command((shared_dir / SHARED_MANIFESTS / "pod-node-affinity.yaml").read_text())
    fields = caught.value.refused.fields
    assert (fields["where"], fields["line"]) == (f"spec.affinity.nodeAffinity.{REQUIRED}", 8)
