"""Field declarations drive reading, rendering and the update rules."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from app.orchestration.manifests import READERS, read_object, rules, updates
from app.orchestration.manifests.kinds import reader_of
from app.orchestration.manifests.render import to_document
from app.orchestration.manifests.rules.errors import describe
from app.orchestration.manifests.validation import validate
from app.orchestration.objects import KINDS, Container, Deployment, plain
from app.orchestration.objects.fields import ManifestError, integer, one_of
from app.orchestration.objects.rules import UNKNOWN, UNSUPPORTED, Rule, TypeRules, declarations
from app.orchestration.objects.schema import known_fields
from tests.support.kubernetes_differences import levels


def document(version: str, kind: str, spec: dict[str, Any]) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "a"}, "spec": spec}


def pod(**container: Any) -> dict[str, Any]:
    return document("v1", "Pod", {"containers": [{"name": "c", "image": "nginx:1", **container}]})


def deployment(**container: Any) -> dict[str, Any]:
    template = {"metadata": {"labels": {"a": "b"}}, "spec": pod(**container)["spec"]}
    return document("apps/v1", "Deployment", {"selector": {"matchLabels": {"a": "b"}}, "template": template})


def job(**spec: Any) -> dict[str, Any]:
    template = {"spec": {**pod()["spec"], "restartPolicy": "Never"}}
    return document("batch/v1", "Job", {"template": template, "completions": 2, **spec})


def error_of(manifest: dict[str, Any]) -> tuple[str, Any]:
    with pytest.raises(ManifestError) as raised:
        read_object(manifest)
    return raised.value.refused.code, raised.value.refused.fields["where"]


def _pull_policy(container: Container) -> str:
    return "IfNotPresent" if ":" in container.image else "Always"


@pytest.fixture
def declared(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Declare rules for some unmodelled fields."""
    distribution = Rule(one_of("PreferSameZone", "PreferSameNode"), default="PreferSameZone", immutable=True)
    for type_name, fields in {
        "V1Container": {
            "imagePullPolicy": Rule(one_of("Always", "IfNotPresent", "Never"), default=_pull_policy),
            "tty": UNSUPPORTED,
            "workingDir": Rule(one_of("/"), new_input=True),
        },
        "V1Probe": {"periodSeconds": Rule(integer(1, 60), default=10)},
        "V1EnvVar": {"name": Rule(required=True)},
        "V1ServiceSpec": {"trafficDistribution": distribution},
        "V1ServicePort": {"appProtocol": Rule(immutable=True)},
    }.items():
        monkeypatch.setitem(rules.RULES, type_name, TypeRules(fields))
    _clear_caches()
    yield
    _clear_caches()


def _clear_caches() -> None:
    for cached in (reader_of, rules.defaults_of, rules._unmodelled_rules, updates._immutable_fields):
        cached.cache_clear()


def forbidden_change(old: Any, new: Any) -> str:
    error = updates.forbidden_change(old, new)
    return describe(error) if error else ""


def test_each_type_has_one_entry_with_known_fields() -> None:
    assert len(rules.RULES) == sum(len(module.RULES) for module in rules.MODULES)
    for name, entry in rules.RULES.items():
        if isinstance(name, str):
            # `rollbackTo` is left over from older API versions.
            assert entry.fields.keys() - known_fields().types[name].keys() <= {"rollbackTo"}, name


@pytest.mark.usefixtures("declared")
def test_a_rule_for_new_input_does_not_keep_an_object_from_being_read() -> None:
    assert read_object(pod(workingDir="/srv"))
    with pytest.raises(ManifestError):
        validate(pod(workingDir="/srv"))


def test_every_declared_field_exists_in_kubernetes() -> None:
    assert all(reader_of(KINDS[kind]) for _, kind in READERS)
    known: dict[Any, set[str]] = {}
    for _, reader in levels():
        known.setdefault(reader.struct, set()).update(reader.known)
        assert all(callable(read) for _, read in reader.readers.values()), "a field hides its validator"
    del known[None]
    for struct, names in known.items():
        assert {name for name, one in declarations(struct).items() if one.rule is not UNKNOWN} <= names, (
            struct
        )


def test_decoding_a_stored_object_runs_no_validator() -> None:
    stored = plain(read_object(deployment()))
    stored["spec"]["replicas"] = -1
    assert msgspec.convert(stored, Deployment).spec.replicas == -1
    assert error_of({**deployment(), "spec": stored["spec"]})[0] == "manifest-value"


@pytest.mark.usefixtures("declared")
@pytest.mark.parametrize(
    ("container", "code", "field"),
    [
        ({"imagePullPolicy": "always"}, "manifest-value", "imagePullPolicy"),
        ({"livenessProbe": {"periodSeconds": 0}}, "manifest-value", "livenessProbe.periodSeconds"),
        ({"env": [{"value": "1"}]}, "manifest-missing", "env[0].name"),
        ({"tty": True}, "manifest-unsupported", "tty"),
    ],
)
def test_unmodelled_fields_are_validated(container: dict[str, Any], code: str, field: str) -> None:
    assert error_of(pod(**container)) == (code, f"spec.containers[0].{field}")


@pytest.mark.usefixtures("declared")
def test_defaults_of_unmodelled_fields_are_rendered_and_read_back_equal() -> None:
    manifest = deployment(livenessProbe={"tcpSocket": {"port": 80}})
    manifest["spec"]["template"]["spec"]["volumes"] = [{"name": "v", "configMap": {"name": "m"}}]
    obj = read_object(manifest)
    rendered = to_document(obj)
    spec = rendered["spec"]["template"]["spec"]
    assert spec["containers"][0]["imagePullPolicy"] == "IfNotPresent"
    assert spec["containers"][0]["livenessProbe"] == {"tcpSocket": {"port": 80}, "periodSeconds": 10}
    assert spec["volumes"] == [{"name": "v", "configMap": {"name": "m", "defaultMode": 420}}]
    assert read_object(rendered) == obj


@pytest.mark.usefixtures("declared")
def test_a_computed_default_survives_a_change_of_its_source() -> None:
    rendered = to_document(read_object(pod(image="nginx")))
    rendered["spec"]["containers"][0]["image"] = "nginx:2"
    assert to_document(read_object(rendered))["spec"]["containers"][0]["imagePullPolicy"] == "Always"


@pytest.mark.usefixtures("declared")
def test_unmodelled_fields_can_be_immutable() -> None:
    def change(**spec: Any) -> str:
        old = document("v1", "Service", {"ports": [{"port": 80}]})
        return forbidden_change(read_object(old), read_object({**old, "spec": {**old["spec"], **spec}}))

    assert change(trafficDistribution="PreferSameZone", ports=[{"port": 81}]) == ""
    assert (
        change(trafficDistribution="PreferSameNode")
        == 'spec.trafficDistribution: Invalid value: "PreferSameNode": field is immutable'
    )
    assert change(ports=[{"port": 80, "appProtocol": "http"}]).startswith(
        "spec.ports[0].appProtocol: Invalid"
    )


def test_an_immutable_field_may_change_in_a_template() -> None:
    old, new = job(), job(completionMode="Indexed")
    error = forbidden_change(read_object(old), read_object(new))
    assert error == 'spec.completionMode: Invalid value: "Indexed": field is immutable'
    specs = ({"schedule": "@daily", "jobTemplate": {"spec": one["spec"]}} for one in (old, new))
    assert forbidden_change(*(read_object(document("batch/v1", "CronJob", spec)) for spec in specs)) == ""


def test_the_selector_of_a_replication_controller_may_change() -> None:
    def controller(app: str) -> Any:
        template = {"metadata": {"labels": {"app": app}}, "spec": pod()["spec"]}
        return read_object(document("v1", "ReplicationController", {"template": template}))

    assert forbidden_change(controller("a"), controller("b")) == ""


def test_huge_numbers_are_validation_errors() -> None:
    limits = {"limits": {"example.com/x": "4E"}}
    assert error_of(pod(resources=limits)) == (
        "manifest-value",
        "spec.containers[0].resources.limits[example.com/x]",
    )
    containers = [{"name": name, "resources": {"requests": {"memory": "4Ei"}}} for name in "ab"]
    manifest = document("v1", "Pod", {"containers": containers, "resources": {"limits": {"memory": "1Gi"}}})
    assert error_of(manifest) == ("manifest-value", "spec.resources.requests[memory]")
    policy = {"rules": [{"succeededIndexes": f"0-{10**30}"}]}
    where = "spec.successPolicy.rules[0].succeededIndexes"
    assert error_of(job(completionMode="Indexed", successPolicy=policy)) == ("manifest-value", where)


def test_null_fields_of_a_claim_reference_get_their_defaults() -> None:
    spec = {"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/"}}
    manifest = document(
        "v1", "PersistentVolume", {**spec, "claimRef": {"name": "c", "kind": None, "namespace": None}}
    )
    reference = to_document(read_object(manifest))["spec"]["claimRef"]
    assert reference == {"kind": "PersistentVolumeClaim", "name": "c", "namespace": "default"}
