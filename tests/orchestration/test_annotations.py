"""Simulation annotations, their validation, and how errors format values and paths."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from app.i18n import translate_code
from app.orchestration.containers.behaviour import parse_duration_us
from app.orchestration.manifests import objects_of_text
from app.orchestration.manifests.annotations import CONTAINER_ANNOTATIONS, SUPPORTED
from app.orchestration.objects.fields import ManifestError
from tests.orchestration.manifest_builders import TEMPLATE, autoscaler, make_object
from tests.orchestration.manifest_builders import workload as plain_workload

CONTAINERS = [{"name": "main", "image": "x"}, {"name": "side", "image": "x"}]


def pod(annotations: dict[str, Any]) -> dict[str, Any]:
    metadata = {"name": "p", "annotations": annotations}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": CONTAINERS}}


def workload(annotations: dict[str, str], template_annotations: dict[str, str]) -> dict[str, Any]:
    metadata = {"labels": {"app": "a"}, "annotations": template_annotations}
    template = {"metadata": metadata, "spec": {"containers": CONTAINERS}}
    spec = {"selector": {"matchLabels": {"app": "a"}}, "template": template}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": "w", "annotations": annotations},
        "spec": spec,
    }


def rejection(document: Any) -> str:
    with pytest.raises(ManifestError) as caught:
        objects_of_text(json.dumps(document))
    return translate_code("refused", caught.value.refused.code, caught.value.refused.fields)


@pytest.mark.parametrize(
    ("annotations", "message"),
    [
        pytest.param(
            {"sim/durration": "8s"},
            'metadata.annotations[sim/durration] is not a simulation annotation.',
            id="typo",
        ),
        pytest.param(
            {"sim/usage.side": "1"},
            'metadata.annotations[sim/usage.side] is not a simulation annotation.',
            id="pod-level only",
        ),
        pytest.param({"sim/metric.": "1"}, "metadata.annotations[sim/metric.] is not", id="a metric without a name"),
        pytest.param({"sim/drain": "begins"}, '[sim/drain] is not a sim', id="controller-owned"),
        pytest.param(
            {"sim/duration.sid": "8s"},
            'metadata.annotations[sim/duration.sid] refers to the container sid, which does not exist.',
            id="unknown container",
        ),
        pytest.param(
            {"sim/duration.side": "soon"},
            '[sim/duration.side] is "soon"; expected a time',
            id="garbage for one container",
        ),
        pytest.param({"sim/load": "lots"}, '[sim/load] is "lots"; expected an amount', id="load"),
        pytest.param({"sim/usage": "1,2,x"}, '[sim/usage] is "1,2,x"; expected an amount', id="usage"),
        pytest.param({"sim/metric.rps": "many"}, '[sim/metric.rps] is "many"; expected a quantity', id="metric"),
        pytest.param({"sim/stop": "-1s"}, '[sim/stop] is "-1s"; expected a time', id="stop"),
        pytest.param({"sim/fail-times": "two"}, '[sim/fail-times] is "two"; expected a whole', id="fail times"),
    ],
)  # fmt: skip
def test_unsupported_annotation_is_rejected(annotations: dict[str, str], message: str) -> None:
    if "sim/metric." in annotations:
        message = "metadata.annotations[sim/metric.]"  # A qualified name cannot end with a dot.
    assert message in rejection(pod(annotations))
    assert message.replace("metadata.annotations", "spec.template.metadata.annotations") in rejection(
        workload({}, annotations)
    )
    assert message in rejection(workload(annotations, {}))


def test_all_supported_annotations_are_accepted() -> None:
    annotations = {
        "sim/duration": "8s",
        "sim/ready-after": "2s",
        "sim/listen-after": "2s",
        "sim/stop": "1s",
        "sim/usage": "1,1Gi",
        "sim/load": "2",
        "sim/scoring": "pack",
    }
    annotations |= dict.fromkeys(("sim/serve-after-sigterm", "sim/pre-stop", "sim/post-start"), "3s")
    annotations |= dict.fromkeys(("sim/exit-code", "sim/fail-times", "sim/metric.rps"), "3")
    annotations |= {f"{key}.side": annotations[key] for key in CONTAINER_ANNOTATIONS}
    assert set(SUPPORTED) <= set(annotations)
    (parsed,) = objects_of_text(json.dumps(pod(annotations)))
    assert parsed.metadata.annotations == annotations


@pytest.mark.parametrize(
    ("text", "microseconds"),
    [
        ("8s", 8_000_000),
        ("8", 8_000_000),
        ("500ms", 500_000),
        ("250us", 250),
        ("1m30s", 90_000_000),
        ("1.5h", 5_400_000_000),
        ("0.5s", 500_000),
    ],
)
def test_durations_use_go_syntax(text: str, microseconds: int) -> None:
    assert parse_duration_us(text) == microseconds


@pytest.mark.parametrize("text", ["", "0", "0s", "1.5.5", "s", "-3s", "1x", "\N{ARABIC-INDIC DIGIT THREE}s"])
def test_invalid_duration_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="is not a duration"):
        parse_duration_us(text)


def test_workload_container_annotations_propagate_to_the_template() -> None:
    (parsed,) = objects_of_text(
        json.dumps(workload({"sim/duration.side": "3s", "team": "x"}, {"sim/stop": "1s"}))
    )
    annotations = parsed.spec.template.metadata.annotations  # type: ignore[attr-defined]
    assert annotations == {"sim/duration.side": "3s", "sim/stop": "1s"}


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        pytest.param(
            {"nodeSelector": {"disk": True}},
            "spec.nodeSelector[disk] is true; expected text (put numbers and true or false in quotes)",
            id="true",
        ),
        pytest.param({"hostname": {"a": None}}, 'spec.hostname is {"a":null}; expected', id="a map"),
        pytest.param({"hostname": ["a", 1.5]}, 'spec.hostname is ["a",1.5]; expected', id="a list"),
        pytest.param({"hostname": 'a"b\n'}, r'spec.hostname is "a\"b\n"; expected', id="quotes"),
        pytest.param(
            {"overhead": {"example.com/x": "much"}},
            'spec.overhead[example.com/x] is "much"; expected a quantity',
            id="the key of a map",
        ),
    ],
)  # fmt: skip
def test_errors_format_values_and_paths_like_kubernetes(fields: dict[str, Any], message: str) -> None:
    document = pod({})
    document["spec"] = {**document["spec"], **fields}
    assert rejection(document).startswith(message)


TERM = {"topologyKey": "zone", "labelSelector": {"matchLabels": {"app": "a"}}, "namespaces": ["default"]}
NODES = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}]}
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
RICH_POD = {
    "containers": [
        {
            "name": "main", "image": "x", "env": [{"name": "A", "value": "1"}],
            "ports": [{"containerPort": 80, "hostPort": 80}],
            "resources": {"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"cpu": "2"}},
            "readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 3},
        }
    ],
    "initContainers": [{"name": "first", "image": "x", "restartPolicy": "Always"}],
    "nodeSelector": {"disk": "ssd"},
    "tolerations": [{"key": "a", "operator": "Equal", "value": "b", "effect": "NoExecute", "tolerationSeconds": 3}],
    "affinity": {
        "nodeAffinity": {REQUIRED: NODES},
        "podAffinity": {REQUIRED: [TERM]},
        "podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 5, "podAffinityTerm": TERM}]},
    },
    "topologySpreadConstraints": [
        {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "minDomains": 2,
         "labelSelector": {"matchExpressions": [{"key": "a", "operator": "Exists"}]}}
    ],
    "schedulingGates": [{"name": "wait"}], "overhead": {"cpu": "1m"}, "volumes": [{"name": "v", "emptyDir": {}}],
    "priorityClassName": "high", "hostname": "h", "activeDeadlineSeconds": 5,
}  # fmt: skip
JOB = {
    "completions": 3, "completionMode": "Indexed", "backoffLimitPerIndex": 1, "maxFailedIndexes": 1,
    "podReplacementPolicy": "Failed",
    "podFailurePolicy": {"rules": [{"action": "FailIndex", "onExitCodes": {"operator": "In", "values": [1, 2]}}]},
    "successPolicy": {"rules": [{"succeededIndexes": "0-1", "succeededCount": 1}]},
    "template": {**TEMPLATE, "spec": {**TEMPLATE["spec"], "restartPolicy": "Never"}},
}  # fmt: skip
METRIC = {
    "type": "Resource",
    "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}},
}
RULES = {"stabilizationWindowSeconds": 3, "policies": [{"type": "Pods", "value": 1, "periodSeconds": 5}]}
SAMPLES: list[dict[str, Any]] = [
    make_object("v1", "Pod", spec=RICH_POD),
    make_object("batch/v1", "Job", spec=JOB),
    make_object("batch/v1", "CronJob", spec={"schedule": "* * * * *", "jobTemplate": {"spec": JOB}, "suspend": True}),
    plain_workload("Deployment", replicas=2, strategy={"rollingUpdate": {"maxSurge": "25%", "maxUnavailable": 1}}),
    plain_workload("StatefulSet", serviceName="s", updateStrategy={"rollingUpdate": {"partition": 1}}, minReadySeconds=1),
    plain_workload("DaemonSet", updateStrategy={"type": "OnDelete"}, revisionHistoryLimit=3),
    autoscaler(metrics=[METRIC], behavior={"scaleDown": RULES}),
    make_object("v1", "Service", spec={"selector": {"a": "b"}, "ports": [{"port": 80, "targetPort": "http", "name": "h"}]}),
    make_object("policy/v1", "PodDisruptionBudget", spec={"minAvailable": "50%", "selector": {"matchLabels": {"a": "b"}}}),
    make_object("scheduling.k8s.io/v1", "PriorityClass", value=5, preemptionPolicy="Never", globalDefault=False),
    {"apiVersion": "v1", "kind": "List",
     "items": [make_object("v1", "Namespace", metadata={"name": "n", "labels": {"a": "b"}})]},
]  # fmt: skip
PYTHON = re.compile(r"None|True|False|<class|<built|\bdict\b|\btuple\b|Struct|\{'|\['|: '|object at 0x")
GARBAGE: st.SearchStrategy[Any] = st.sampled_from(
    [None, True, False, 0, -1, 7, 1 << 62, 1.5, "", "x", "Öl", "a b", 'q"', "x" * 300, [], [1], [None], [{}], {}, {"a": 1},
     {"a": None}, {"a": [True]}, {"x" * 70: "y"}]
)  # fmt: skip


def all_paths(value: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    """Yield the path of every value in a document."""
    yield path
    items = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, item in items:
        yield from all_paths(item, (*path, key))


def changed(value: Any, path: tuple[Any, ...], new: Any) -> Any:
    if not path:
        return new
    copy = dict(value) if isinstance(value, dict) else list(value)
    copy[path[0]] = changed(value[path[0]], path[1:], new)
    return copy


@pytest.mark.slow
@settings(max_examples=400, deadline=None)
@given(st.data())
def test_errors_never_contain_python_reprs(data: st.DataObject) -> None:
    sample = data.draw(st.sampled_from(SAMPLES))
    assert objects_of_text(json.dumps(sample))
    path = data.draw(st.sampled_from(list(all_paths(sample))))
    try:
        objects_of_text(json.dumps(changed(sample, path, data.draw(GARBAGE))))
    except ManifestError as error:
        rejection = error.refused
        message = translate_code("refused", rejection.code, rejection.fields)
        assert not PYTHON.search(message), message
        assert rejection.code not in message, f"no words: {message}"
