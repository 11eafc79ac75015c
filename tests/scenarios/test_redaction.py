"""Which values of an object are replaced. `test_redacted_behaviour.py` checks that this changes no result."""

from __future__ import annotations

import base64
import json
import re
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.orchestration.objects.hashing import public_uid
from app.orchestration.objects.schema import known_fields
from app.orchestration.patching.strategic import strategic_merge_patch
from app.scenarios.cluster_import import read_for_run, redact
from app.scenarios.cluster_import.dump import Document, Dump
from app.scenarios.redaction import redact_command
from app.scenarios.redaction.fields import KEPT_TYPES, Redactor
from app.scenarios.redaction.placeholders import Numbered
from tests.scenarios.kubectl_dump import dump_yaml
from tests.scenarios.small_clusters import as_text, deployment, item, node, owner

ROOT = Path(__file__).parents[2]
MARK = "hunter2"
FREE_FORM = """
    args command binaryData data stringData annotations userAnnotations mountOptions options parameters repository
    volumeAttributes volumeHandle diskURI message description note url token expression gmsaCredentialSpec
    V1EnvVar.value V1HTTPHeader.value V1HTTPGetAction.path
""".split()
HANDLER = {"httpGet": {"port": 80, "path": f"/?t={MARK}", "httpHeaders": [{"name": "Key", "value": MARK}]}}
CONTAINER = {
    "name": "main",
    "image": "app:1",
    "command": ["sh", "-c", f"run {MARK}"],
    "args": [f"--token={MARK}"],
    "env": [{"name": "PASSWORD", "value": MARK}, {"name": "URL", "value": f"pg://a:{MARK}@db"}],
    "livenessProbe": {"exec": {"command": ["redis-cli", "-a", MARK]}},
    "readinessProbe": HANDLER,
    "lifecycle": {
        "postStart": HANDLER,
        "preStop": {"exec": {"command": ["sh", "-c", f"sleep 5; bye {MARK}"]}},
    },
}
VOLUMES = [
    {"name": "a", "csi": {"driver": "s3.example.com", "volumeAttributes": {"key": MARK}}},
    {"name": "b", "gitRepo": {"repository": f"https://a:{MARK}@example.com/r"}},
]
WEBHOOK = {"name": "a.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"]}
OBJECTS = [
    node("n1"),
    *deployment(
        "web", "n1", containers=[CONTAINER], volumes=VOLUMES, dnsConfig={"options": [{"name": "ndots"}]}
    ),
    item("ConfigMap", "app", data={"a": MARK}, binaryData={"b": base64.b64encode(MARK.encode()).decode()}),
    item(
        "StorageClass",
        "s3",
        provisioner="a.io/b",
        parameters={"key": MARK},
        mountOptions=[f"password={MARK}"],
    ),
    item(
        "ValidatingWebhookConfiguration",
        "hook",
        webhooks=[WEBHOOK | {"clientConfig": {"url": f"https://a.io/{MARK}"}}],
    )
    | {"apiVersion": "admissionregistration.k8s.io/v1"},
]


def redacted(*documents: Document) -> list[Document]:
    dump = Dump(json.dumps(documents))
    redact(dump)
    return dump.documents


def filled(type_name: str, field: str = "", above: tuple[str, ...] = ()) -> Any:
    """Build a value with every field of a type. Each text names its field."""
    if type_name.startswith(("[]", "{}")):
        value = filled(type_name[2:], field, above)
        return [value] if type_name.startswith("[]") else {"key": value}
    if type_name.endswith(KEPT_TYPES):
        return {}
    if type_name not in known_fields().types or type_name in above:
        return f"<{field}>"
    fields = known_fields().types[type_name].items()
    return {name: filled(one, f"{type_name}.{name}", (*above, type_name)) for name, one in fields} | {
        "new": MARK
    }


def test_no_kind_keeps_a_free_form_or_unknown_field() -> None:
    documents = [
        filled(kind.type) | dict(zip(("apiVersion", "kind"), name.split(), strict=True))
        for name, kind in known_fields().kinds.items()
    ]
    text = json.dumps(redacted(*documents))
    kept = set(re.findall("<(.*?)>", text))
    assert {"V1EnvVar.name", "V1Container.image", "V1ObjectMeta.labels", "V1Toleration.value"} <= kept
    assert [one for one in kept if {one, one.partition(".")[2]} & set(FREE_FORM)] == []
    assert MARK not in text


@pytest.mark.parametrize(
    "document",
    [
        item("Database", "a", spec={"users": [{"name": MARK}]}, status={"url": MARK})
        | {"apiVersion": "a.io/v1"},
        item("Pod", "a", spec={"nodeName": MARK}) | {"apiVersion": "a.io/v1"},
        item("CronJob", "a", spec={"jobTemplate": {"metadata": {"annotations": {"a": MARK}}}})
        | {"apiVersion": "batch/v1beta1"},
        item("Pod", "a", spec={"containers": [{"env": f"A={MARK}", "args": MARK, "image": {"a": MARK}}]}),
        item("Pod", "a", spec={"containers": [{"env": {"A": MARK}, "command": [[MARK]]}]}),
        item(
            "Pod", "a", spec={"containers": [{"env": [{"name": "PIN", "value": 2}], "args": ["--pin", "2"]}]}
        ),
    ],
)
def test_custom_resource_or_malformed_field_keeps_no_value(document: Document) -> None:
    assert not re.search(rf'{MARK}|[ "]2\b', json.dumps(redacted(document)))


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        (["/bin/sleep", "15"], ["/bin/sleep", "15"]),
        (["sh", "-c", "sleep 15"], ["sh", "-c", "sleep 15"]),
        (["/bin/sleep", "inf"], ["/bin/sleep", "inf"]),
        (["login", "-p15", "login", ""], ["redacted-1", "--redacted-2", "redacted-1", ""]),
        (["sh", "-c", "login key"], ["sh", "-c", "redacted-1"]),
        (["bash", "-ec", "sleep 15 && stop -p x"], ["bash", "-c", "redacted-3; sleep 15; exit 0"]),
        (["sh", "-c", "echo key; sleep 20\nexit 1\n"], ["sh", "-c", "sleep 20; exit 1 # redacted-2"]),
    ],
)
def test_command_keeps_only_its_shell_and_its_effect(command: list[str], expected: list[str]) -> None:
    for cut in range(1, len(command) + 1):
        container = {"image": "app", "command": command[:cut], "args": command[cut:]}
        [pod] = redacted(item("Pod", "a", spec={"containers": [container]}))
        assert pod["spec"]["containers"] == [container | {"command": expected[:cut], "args": expected[cut:]}]


def test_patch_has_the_effect_of_its_original() -> None:
    def variables(*names: str) -> list[Document]:
        return [{"name": name, "value": MARK} for name in names]

    current = deployment("web", "n1", containers=[CONTAINER | {"env": variables("A", "B")}])[0]
    current["metadata"]["finalizers"] = ["a.io/b"]
    current["spec"]["strategy"] = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 1}}
    container = {"name": "main", "env": [*variables("C"), {"name": "B", "$patch": "delete"}]}
    container["$setElementOrder/env"] = [{"name": "C"}, {"name": "A"}]
    pod = {"$setElementOrder/containers": [{"name": "main"}], "containers": [container]}
    spec = {"strategy": {"$retainKeys": ["type"], "type": "Recreate"}, "template": {"spec": pod}}
    patch = {"metadata": {"$deleteFromPrimitiveList/finalizers": ["a.io/b"]}, "spec": spec}
    redact = partial(Redactor(Numbered()).document, table="Deployment")
    assert strategic_merge_patch(redact(current), redact(patch)) == redact(
        strategic_merge_patch(current, patch)
    )
    container["$deleteFromPrimitiveList/args"] = [MARK]
    assert MARK not in json.dumps(redact(patch))


def test_revision_keeps_the_template_of_its_workload() -> None:
    workload = owner("StatefulSet", "db", {"containers": [CONTAINER]})
    data = {"spec": {"template": workload["spec"]["template"] | {"$patch": "replace"}}}
    revision = item("ControllerRevision", "db-1", data=data) | {"apiVersion": "apps/v1"}
    workload, revision = map(Redactor(Numbered()).document, (workload, revision))
    assert revision["data"]["spec"]["template"] == workload["spec"]["template"] | {"$patch": "replace"}


@pytest.mark.parametrize(
    ("uid", "is_real"),
    [
        ("6ba7b810-9dad-11d1-80b4-00c04fd430c8", True),
        ("0e3c1c9a-58b1-4f0e-a6a8-3f1f5a1c2b7d", True),
        ("made-up", True),
        (public_uid("api1.70.123456"), False),
        (public_uid("812.40"), False),
    ],
)
@pytest.mark.parametrize(("type", "field"), [("submit-manifest", "manifest"), ("restore-objects", "objects")])
def test_uid_alone_shows_whether_an_object_is_real(uid: str, is_real: bool, type: str, field: str) -> None:
    applied = item("ConfigMap", "a", data={"a": MARK}) | {"metadata": {"name": "a", "uid": uid}}
    document = applied | {
        "metadata": applied["metadata"] | {"annotations": {LAST_APPLIED: json.dumps(applied)}}
    }
    command = redact_command({"type": type, field: json.dumps([document])}, Numbered())
    assert (MARK not in command[field]) == is_real
    assert redact_command(command, Numbered()) is command, "a recorded command is not redacted again"


def test_annotations_that_the_simulation_reads_are_kept() -> None:
    keys = {
        getattr(import_module(".".join(file.relative_to(ROOT).with_suffix("").parts)), name)
        for file in (*ROOT.glob("app/orchestration/**/*.py"), *ROOT.glob("app/world/**/*.py"))
        for name in re.findall(r"annotations(?:\.get\(|\[)([A-Z_]+)[,)\]]", file.read_text("utf-8"))
    }
    assert {"sim/load", "controller.kubernetes.io/pod-deletion-cost"} < keys
    switches = {
        "cluster-autoscaler.kubernetes.io/safe-to-evict",
        "storageclass.kubernetes.io/is-default-class",
    }
    annotations = {key: "true" if key in switches else "2" for key in keys - {LAST_APPLIED}}
    [node] = redacted(item("Node", "a") | {"metadata": {"name": "a", "annotations": annotations}})
    assert node["metadata"]["annotations"] == annotations


def test_placeholders_depend_only_on_which_values_are_equal() -> None:
    config_map = item("ConfigMap", "a")
    results = [
        redacted(config_map | {"data": dict(zip("abc", values, strict=True))})
        for values in ("xyx", "101", "xyz")
    ]
    assert results[0] == results[1] != results[2]


@pytest.mark.parametrize("text", [as_text(OBJECTS), dump_yaml()], ids=["credentials", "workloads"])
def test_placeholders_change_nothing_that_an_import_reports(
    text: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = read_for_run(Dump(text))
    monkeypatch.setattr("app.scenarios.cluster_import.redact", lambda *_: ())
    original = read_for_run(Dump(text))
    for field in ("machines", "counts", "left_out", "assumed", "gaps"):
        assert getattr(cluster, field) == getattr(original, field)
    assert MARK not in repr(cluster)
    assert base64.b64encode(MARK.encode()).decode() not in repr(cluster)


def test_import_says_what_it_replaced() -> None:
    cluster = read_for_run(Dump(as_text(OBJECTS)))
    assert (sum(cluster.counts.values()), cluster.left_out) == (len(OBJECTS), ())
    assert {"Values of environment variables (6)", "Values of ConfigMaps (2)"} < set(cluster.replaced)
