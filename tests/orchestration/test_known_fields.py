"""Manifests are validated against the generated Kubernetes schema."""

from __future__ import annotations

import json

import pytest

from app.i18n import translate_code
from app.orchestration.manifests import objects_of
from app.orchestration.objects.fields import ManifestError
from tests.differential import schema


@pytest.mark.slow
def test_schema_has_every_kind_and_field_of_the_python_client() -> None:
    sections = json.loads(schema.OUTPUT.read_bytes())
    schema.add_client_kinds(sections)
    assert sections == json.loads(schema.OUTPUT.read_bytes()), "run python -m tests.differential.schema"
    assert schema.RELEASE in sections["source"]


CONTAINER = {"name": "main", "image": "nginx"}


@pytest.mark.parametrize(
    ("container", "expected"),
    [
        ({"command": "sleep 5"}, '[0].command is "sleep 5"; expected a list'),
        ({"args": ["-p", 80]}, "[0].args[1] is 80; expected text (put numbers and true or false in quotes)"),
        ({"env": [{"nmae": "A"}]}, "unknown field spec.containers[0].env[0].nmae. Supported fields: name, value, valueFrom"),
        ({"env": [{"name": "A", "value": 1}]}, "[0].env[0].value is 1; expected text (put numbers"),
        ({"env": {"A": "1"}}, "[0].env is an object; expected a list"),
        ({"livenessProbe": {"httpGett": {}}}, "unknown field spec.containers[0].livenessProbe.httpGett. Supported fields"),
        ({"securityContext": {"runAsUser": "0"}}, '[0].securityContext.runAsUser is "0"; expected a whole number'),
        ({"securityContext": {"privileged": 1}}, "[0].securityContext.privileged is 1; expected true or false"),
        ({"securityContext": []}, "[0].securityContext is a list; expected an object"),
        ({"livenessProbe": {"httpGet": {"port": "http"}}}, None),
        ({"livenessProbe": {"httpGet": {"port": 80}}}, None),
        ({"resources": {"limits": {"cpu": 1, "memory": "1Gi"}}}, None),
        ({"env": None, "args": []}, None),
        ({"securityContext": {"runAsUser": 1000.0}}, None),
    ],
)  # fmt: skip
def test_unmodelled_fields_are_validated_strictly(container, expected):
    spec = {"containers": [{**CONTAINER, **container}]}
    document = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec}
    if expected is None:
        assert objects_of([document])
        return
    with pytest.raises(ManifestError) as refused:
        objects_of([document])
    result = translate_code("refused", refused.value.refused.code, refused.value.refused.fields)
    assert result.removeprefix("spec.containers").startswith(expected)
