"""Kinds that the simulation does not model are stored whole and can be listed and deleted."""

from __future__ import annotations

import json
from typing import Any

import pytest

from app.orchestration.manifests.schemas import SCHEMA_OMITTED, SCHEMAS_KEPT_MAX, without_schemas
from app.orchestration.objects.unstructured import IDLE, INERT, KNOWN, is_idle, table_of
from app.orchestration.protocol.api_events import ObjectApplied, SubmissionFailed
from app.orchestration.protocol.commands import RemoveObject
from tests.orchestration.apply import apply, cluster_of
from tests.orchestration.harness import Cluster
from tests.support.custom_kinds import DEFINITION, ROCKET

POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "p"},
    "spec": {"containers": [{"name": "main"}]},
}


def manifest_of(table: str, **content: Any) -> dict[str, Any]:
    kind, _, group = table.partition(".")
    if kind == DEFINITION["kind"]:
        return {**DEFINITION, "apiVersion": f"{group}/v1beta1", "metadata": {"name": "a"}}
    return {
        "apiVersion": f"{group}/v1" if group else "v1",
        "kind": kind,
        "metadata": {"name": "a"},
        **content,
    }


def keys(cluster: Cluster, table: str) -> list[str]:
    """Return a table's keys, after checking that the store matches its events."""
    assert cluster.store.view().get(table, {}) == cluster.fold().get(table, {})
    return list(cluster.store.objects.get(table, {}))


@pytest.mark.sweep
@pytest.mark.parametrize("table", KNOWN)
def test_every_known_kind_is_stored_in_its_scope_and_can_be_deleted(table: str) -> None:
    cluster = cluster_of()
    apply(cluster, manifest_of(table), POD)
    cluster.run(5)
    assert keys(cluster, table) == ["default/a" if KNOWN[table] else "a"]
    assert cluster.store.pods["default/p"].spec.node_name
    cluster.submit(RemoveObject(table, "a"))
    cluster.run(1)
    assert keys(cluster, table) == []


def test_kinds_with_unsimulated_effects_are_marked_idle() -> None:
    cluster = cluster_of()
    apply(cluster, *map(manifest_of, KNOWN))
    cluster.run(9)
    idle = [table for table in KNOWN if any(map(is_idle, cluster.store.objects[table].values()))]
    assert len(idle) == sum(len(kinds.split()) for kinds in IDLE.values())
    assert not {*INERT[""].split()} & {*idle}


def test_custom_resource_requires_its_definition_and_is_deleted_with_it() -> None:
    cluster = cluster_of()
    apply(cluster, ROCKET)
    cluster.run(1)
    (failed,) = cluster.events_of(SubmissionFailed)
    assert failed.message == 'no matches for kind "Rocket" in version "example.com/v1"'

    apply(cluster, DEFINITION)
    cluster.run(1)
    apply(cluster, ROCKET)
    cluster.run(1)
    assert keys(cluster, "Rocket.example.com") == ["default/r"]

    cluster.submit(RemoveObject("CustomResourceDefinition", "rockets.example.com"))
    cluster.run(1)
    assert keys(cluster, "Rocket.example.com") == []


def test_a_cluster_wide_custom_resource_is_in_no_namespace() -> None:
    cluster = cluster_of()
    apply(cluster, {**DEFINITION, "spec": {**DEFINITION["spec"], "scope": "Cluster"}})  # type: ignore[dict-item]
    cluster.run(1)
    apply(cluster, ROCKET)
    cluster.run(1)
    assert keys(cluster, "Rocket.example.com") == ["r"]
    cluster.submit(RemoveObject("Rocket.example.com", "r"))
    cluster.run(1)
    assert keys(cluster, "Rocket.example.com") == []


@pytest.mark.parametrize(
    "document",
    [
        pytest.param(DEFINITION, id="schema"),
        pytest.param(manifest_of("ConfigMap", data={"dashboard.json": "x" * 50_000}), id="long text"),
        pytest.param(manifest_of("ConfigMap", data={f"key{n}": "x" for n in range(3_000)}), id="many keys"),
        pytest.param(
            manifest_of("Role.rbac.authorization.k8s.io", rules=[{"verbs": [f"v{n}"]} for n in range(500)]),
            id="long list",
        ),
    ],
)
def test_content_is_stored_whole(document: dict[str, Any]) -> None:
    cluster = cluster_of()
    apply(cluster, document)
    cluster.run(1)
    (stored,) = cluster.store.objects[table_of(document["apiVersion"], document["kind"])].values()
    assert stored.content == {
        name: document[name] for name in document.keys() - {"apiVersion", "kind", "metadata"}
    }


PADDING = " " * SCHEMAS_KEPT_MAX
STUB = json.dumps({"description": SCHEMA_OMITTED})


def test_schemas_are_omitted_only_from_a_large_manifest_and_the_response_says_so() -> None:
    text = json.dumps(DEFINITION)
    assert without_schemas(text) == text
    cluster = cluster_of()
    apply(cluster, json.loads(without_schemas(text + PADDING)))
    cluster.run(1)
    assert [(one.did, one.message) for one in cluster.events_of(ObjectApplied)] == [
        ("created", SCHEMA_OMITTED)
    ]


def test_schemas_become_empty_lines() -> None:
    text = """\
spec:
  versions:
  - name: v1
    schema:
      openAPIV3Schema:
        description: |-
          Text

        type: object
    served: true
  - schema:
      openAPIV3Schema:
        type: object
# the end
---
kind: Pod
"""
    assert without_schemas(text + PADDING).removesuffix(PADDING).split("\n") == [
        *text.split("\n")[:4], f"      openAPIV3Schema: {STUB}", "", "", "", "", *text.split("\n")[9:11],
        f"      openAPIV3Schema: {STUB}", "", *text.split("\n")[13:],
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        pytest.param('{"openAPIV3Schema":{"a":{"b":"}"}},"x":1}', '{"openAPIV3Schema":' + STUB + ',"x":1}', id="a line"),
        pytest.param('{\n "openAPIV3Schema": {\n  "a": 1\n }\n}', '{\n "openAPIV3Schema": ' + STUB[:-1] + '\n\n}\n}',
                     id="as many lines"),
        pytest.param('{"openAPIV3Schema": {a: 1}}', '{"openAPIV3Schema": {a: 1}}', id="YAML that looks like JSON"),
        pytest.param('{"a": {"openAPIV3Schema": {', '{"a": {"openAPIV3Schema": {', id="it ends too early"),
    ],
)  # fmt: skip
def test_schemas_in_json_are_omitted_too(text: str, expected: str) -> None:
    assert without_schemas(text + PADDING) == expected + PADDING
