"""Only writes that cannot cause a long step stay in the serving loop."""

import json
from types import SimpleNamespace

import pytest

from app.kubeapi.light_writes import is_light
from app.orchestration.patching import MERGE
from app.orchestration.protocol.commands import CREATE, DELETE, PATCH, ApiRequest

SCRIPT = {"containers": [{"command": ["sh"]}]}


@pytest.mark.parametrize(
    ("verb", "kind", "body", "stored", "pods", "light"),
    [
        (CREATE, "Deployment", {"replicas": 3}, None, 10, True),
        (PATCH, "ConfigMap", {"data": {"a": "b"}}, {"data": {"a": "c"}}, 10, True),
        (CREATE, "Deployment", {"replicas": 3}, None, 1_000, False),
        (CREATE, "Deployment", {"replicas": 500}, None, 10, False),
        (CREATE, "Pod", SCRIPT, None, 10, False),
        (PATCH, "Deployment", {}, {"extra": json.dumps(SCRIPT)}, 10, False),
        (CREATE, "ConfigMap", {"data": "x" * 10_000}, None, 10, False),
        (PATCH, "ConfigMap", {}, {"data": "x" * 10_000}, 10, False),
        (CREATE, "Widget.example.com", {}, None, 10, False),
        (DELETE, "Deployment", {}, {}, 10, False),
    ],
)
def test_light_write(verb, kind, body, stored, pods, light):
    tables = {kind: {} if stored is None else {"default/a": SimpleNamespace(fields=stored)}}
    cache = SimpleNamespace(tables=tables | {"Pod": dict.fromkeys(range(pods))})
    request = ApiRequest(
        verb, kind, "a", "default", object=json.dumps(body), patch_type=MERGE * (verb == PATCH)
    )
    assert is_light(cache, request) == light
