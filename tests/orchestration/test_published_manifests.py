"""Manifests published by real projects (`shared/cases/manifests`), applied to a full cluster."""

from __future__ import annotations

import json
import pickle
import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest
import yaml

from app.experiments.placement.recorded_state import read_object
from app.i18n import translate_code
from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.api_events import ObjectApplied
from app.scenarios import load_scenario
from app.scenarios.library import load_profile
from app.scenarios.pasted import read_manifest
from app.scenarios.yaml_text import ManifestTextError
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.ids import SECOND
from app.world.world import World

INDEX = Path(__file__).parents[3] / "shared" / "cases" / "manifests" / "index.json"
FILES = [one["file"] for one in json.loads(INDEX.read_text("utf-8"))] if INDEX.is_file() else []

REJECTED = {
    "33-kp-ksm.yaml": 'namespaces "monitoring" not found',
    "35-kp-grafana.yaml": 'namespaces "monitoring" not found',
    "39-kwok-high-pod.yaml": "no PriorityClass with name high-priority was found",
    "46-kwok-podgroup.yaml": 'no matches for kind "PodGroup" in version "scheduling.x-k8s.io/v1alpha1"',
    "49-metrics-server.yaml": "spec.selector is missing",
    "61-kueue-importer.yaml": 'serviceaccount "kueue-importer" not found',
    "74-etcd-rc.yaml": "Line 12: invalid YAML: duplicate key selector",
    "75-kueue-case.yaml": 'no matches for kind "Cohort" in version "kueue.x-k8s.io/v1beta1"',
}
"""The expected error for each rejected manifest. All others are accepted."""

PENDING = {
    "16-vllm.yaml": "Insufficient nvidia.com/gpu",
    "18-tf-serving.yaml": 'persistentvolumeclaim "my-model-pvc" not found',
    "41-kwok-node-affinity.yaml": "didn't match Pod's node affinity/selector",
    "53-book-sts.yaml": "pod has unbound immediate PersistentVolumeClaims",
    "57-book-vol-app.yaml": "pod has unbound immediate PersistentVolumeClaims",
}
"""Why each manifest's pods cannot be scheduled."""

WITHOUT_CONFIG = (
    "20-https-nginx-rc.yaml",
    "21-newrelic-ds.yaml",
    "56-book-cmpod.yaml",
)
"""Manifests that mount a ConfigMap or Secret from another file. The pods of all others run or succeed."""

WITHOUT_ACCOUNT = ("32-kp-node-exporter.yaml", "66-descheduler-deploy.yaml", "67-ksm-std.yaml")
"""Workloads whose ServiceAccount is in another file, so that their pods are rejected."""

UNIMPLEMENTED = {}
"""Manifests that need an unimplemented feature. Remove an entry when implementing it; do not add any."""


@cache
def cluster() -> bytes:
    """Return a pickled simulation that has run for five seconds."""
    world = World(load_scenario("datacenter"), 42)
    world.start()
    world.advance(5 * SECOND)
    return pickle.dumps(world)


def applied(text: str, *namespaces: str) -> tuple[list[ObjectApplied], list[Pod], int]:
    """Apply a manifest and return the result per object, the pods 30 s later, and the number of log entries."""
    world: World = pickle.loads(cluster())
    namespace_objects = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in namespaces
    ]
    if namespace_objects:
        world.take(SubmitManifest(json.dumps(namespace_objects)))
        world.advance(6 * SECOND)
    log = world.take(SubmitManifest(read_manifest(text)))
    assert isinstance(log, list), log
    log += world.advance(36 * SECOND)
    result = [entry.event for entry in log if type(entry.event) is ObjectApplied]
    pods = [read_object(Pod.KIND, fields) for fields in world.view().get(Pod.KIND, {}).values()]
    return result, [pod for pod in pods if type(pod) is Pod], len(log)


def namespaces(text: str) -> list[str]:
    """Return the namespaces that a manifest uses but does not create."""
    documents = [one for one in yaml.safe_load_all(text) if one]
    created = [one["metadata"]["name"] for one in documents if one["kind"] == "Namespace"]
    named = [one.get("metadata", {}).get("namespace", "default") for one in documents]
    return [
        name
        for name in dict.fromkeys(named)
        if name not in (*created, "default", "kube-system", "kube-public")
    ]


def manifests() -> list[Any]:
    names = [name for name in FILES if not name.startswith("scheduler-config")]
    return [
        pytest.param(
            name,
            marks=[pytest.mark.xfail(reason=UNIMPLEMENTED[name], strict=False)]
            if name in UNIMPLEMENTED
            else [],
        )
        for name in names
    ]


@pytest.mark.slow
@pytest.mark.parametrize("name", manifests())
def test_published_manifest_outcome(shared_dir: Path, name: str) -> None:
    text = (shared_dir / "cases" / "manifests" / name).read_text("utf-8")
    if name in REJECTED:
        assert REJECTED[name] in errors_of(text)
        return
    result, pods, _ = applied(text, *namespaces(text))
    assert {one.did for one in result} == {"created"}, result
    assert len(result) == result[0].of
    assert not (pods and name in WITHOUT_ACCOUNT)
    for pod in pods:
        scheduled = condition_of(pod.status.conditions, "PodScheduled")
        if name in PENDING:
            assert scheduled is not None
            assert PENDING[name] in scheduled.message
        elif name in WITHOUT_CONFIG:
            assert (pod.status.phase, bool(pod.spec.node_name)) == ("Pending", True)
        else:
            assert pod.status.phase in ("Running", "Succeeded"), (pod.key, scheduled)


def errors_of(text: str) -> str:
    """Return the manifest's errors, from parsing or from the API."""
    try:
        result, _, _ = applied(text)
    except ManifestTextError as error:
        return translate_code("refused", error.refused.code, error.refused.fields)
    return "\n".join(one.message for one in result if one.did == "refused")


FOREIGN = {
    "scheduler-config-cosched.yaml": ("Coscheduling",),
    "scheduler-config-noderes.yaml": ("NodeResourcesAllocatable",),
    "scheduler-config-sim2.yaml": ("NodeNumber",),
}
"""Out-of-tree scheduler plugins that each configuration uses."""


@pytest.mark.parametrize("name", [name for name in FILES if name.startswith("scheduler-config")])
def test_scheduler_configurations_load_as_profiles(shared_dir: Path, name: str) -> None:
    profile = load_profile(str(shared_dir / "cases" / "manifests" / name))
    assert profile.unknown_plugins == FOREIGN.get(name, ())
    assert all(plugin in profile.name for plugin in profile.unknown_plugins)


def release(definitions: int, properties: int) -> str:
    """Generate a release manifest like Argo CD's, consisting mostly of CRD schemas."""
    schema = {f"field{n}": {"type": "string", "description": "What it says. " * 9} for n in range(properties)}
    documents: list[dict[str, Any]] = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "cd"}}]
    for n in range(definitions):
        version = {"name": "v1", "served": True, "storage": True}
        version["schema"] = {
            "openAPIV3Schema": {
                "type": "object",
                "properties": {"spec": {"type": "object", "properties": schema}},
            }
        }
        names = {"kind": f"Thing{n}", "plural": f"thing{n}s"}
        spec = {"group": "example.com", "names": names, "scope": "Namespaced", "versions": [version]}
        head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
        documents.append({**head, "metadata": {"name": f"thing{n}s.example.com"}, "spec": spec})
        custom = {"apiVersion": "example.com/v1", "kind": f"Thing{n}"}
        documents.append({**custom, "metadata": {"name": "one", "namespace": "cd"}, "spec": {"field0": "x"}})
    return yaml.dump_all(documents, Dumper=yaml.CSafeDumper)


def as_json(text: str, *, indent: int | None = None) -> str:
    """Convert to a JSON List, as `kubectl get -o json` and `yq -o json` print it."""
    items = list(yaml.load_all(text, yaml.CSafeLoader))
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": items}, indent=indent)


@pytest.mark.slow
def test_large_release_is_accepted_as_json() -> None:
    text = release(30, 400)
    for variant in (as_json(text), as_json(text, indent=4)):
        result, _, _ = applied(variant)
        assert [one.did for one in result] == ["created"] * 61


@pytest.mark.slow
def test_maximum_document_count_is_accepted() -> None:
    pod = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: p{}\nspec:\n  containers:\n  - name: main\n    image: x\n"
    assert len(json.loads(read_manifest("---\n".join(pod.format(n) for n in range(5_000))))) == 5_000


@pytest.mark.slow
def test_two_megabyte_release_is_accepted() -> None:
    text = release(30, 400)
    assert 1_900_000 < len(text) < 3_000_000
    assert len(read_manifest(text)) < 30_000, "the recorded size"
    result, _, entries = applied(text)
    assert [one.did for one in result] == ["created"] * 61
    assert entries < 20_000


@pytest.mark.parametrize(
    ("text", "pattern"),
    [
        pytest.param("a: " + "x" * 4_000_000, r"4,000,003 characters; the limit is 4,000,000", id="too long"),
        pytest.param(
            "---\n".join(["{apiVersion: v1, kind: Pod}\n"] * 5_001), r"at most 5000 documents", id="too many"
        ),
    ],
)
def test_oversized_manifest_is_rejected(text: str, pattern: str) -> None:
    with pytest.raises(ManifestTextError) as caught:
        read_manifest(text)
    assert re.search(
        pattern, translate_code("refused", caught.value.refused.code, caught.value.refused.fields)
    )
