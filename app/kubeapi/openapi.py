"""The OpenAPI schema that clients validate manifests against, and that `kubectl explain` shows.

Source: kubernetes.io, "The Kubernetes API", OpenAPI V3.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from typing import Any

from app.kubeapi.resources import Resource
from app.orchestration.objects.schema import known_fields
from app.orchestration.patching import APPLY, JSON, MERGE, STRATEGIC, Schema, field_schema

V2 = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
"""The content type of OpenAPI v2. That document may be empty when v3 is available."""
_SCALARS: dict[str, dict[str, Any]] = {
    "text": {"type": "string"},
    "bytes": {"type": "string", "format": "byte"},
    "time": {"type": "string", "format": "date-time"},
    "micro-time": {"type": "string", "format": "date-time"},
    "integer": {"type": "integer", "format": "int64"},
    "number": {"type": "number"},
    "boolean": {"type": "boolean"},
    "any": {"x-kubernetes-preserve-unknown-fields": True},
}
_UNIONS = {
    "quantity": ("io.k8s.apimachinery.pkg.api.resource.Quantity", "number"),
    "int-or-string": ("io.k8s.apimachinery.pkg.util.intstr.IntOrString", "integer"),
}
"""The types that are a string or a number: their names, and the type of the number."""
_TYPE_NAME = re.compile(r"([A-Z][a-z]+(?=V\d))?(V\d+(?:alpha\d+|beta\d+)?)(.+)")


def index(resources: Iterable[Resource], prefix: str) -> dict[str, Any]:
    """Return the index of each group's schema URL.

    Args:
        prefix: The path prefix of the request.
    """
    paths = {}
    for group, version in dict.fromkeys((resource.group, resource.version) for resource in resources):
        path = f"apis/{group}/{version}" if group else f"api/{version}"
        paths[path] = {"serverRelativeURL": f"{prefix}/openapi/v3/{path}?hash=1"}
    return {"paths": paths}


def group_schema(resources: Iterable[Resource], group: str, version: str) -> dict[str, Any]:
    """Return the schema of one group version's resources."""
    paths: dict[str, Any] = {}
    schemas: dict[str, Any] = {}
    for resource in resources:
        if (resource.group, resource.version) != (group, version):
            continue
        gvk = {"group": resource.group, "version": resource.version, "kind": resource.kind}
        root = f"/apis/{group}/{version}" if group else f"/api/{version}"
        path = (
            f"{root}/namespaces/{{namespace}}/{resource.name}"
            if resource.namespaced
            else f"{root}/{resource.name}"
        )
        known = known_fields().kinds.get(f"{resource.api_version} {resource.kind}")
        name = _name(known.type) if known else f"custom.{resource.qualified_name}.{resource.kind}"
        if known:
            _add(known.type, schemas)
        else:
            schemas[name] = resource.schema or {
                "type": "object",
                "x-kubernetes-preserve-unknown-fields": True,
            }
        schemas[name] = {**schemas[name], "x-kubernetes-group-version-kind": [gvk]}
        paths[path] = {"get": _operation(gvk, "list", name), "post": _operation(gvk, "post", name)}
        paths[f"{path}/{{name}}"] = {
            "get": _operation(gvk, "get", name), "patch": _operation(gvk, "patch", name),
        }  # fmt: skip
    return {
        "openapi": "3.0.0",
        "info": {"title": "Kubernetes", "version": "v1.36.0+sim"},
        "paths": paths,
        "components": {"schemas": schemas},
    }


def _operation(gvk: dict[str, str], action: str, name: str) -> dict[str, Any]:
    schema = {"$ref": f"#/components/schemas/{name}"}
    operation: dict[str, Any] = {
        "x-kubernetes-action": action,
        "x-kubernetes-group-version-kind": gvk,
        "responses": {"200": {"description": "OK", "content": {"application/json": {"schema": schema}}}},
    }
    if action in ("post", "patch"):
        text = {"type": "string", "uniqueItems": True}
        operation["parameters"] = [
            {"name": field, "in": "query", "schema": text}
            for field in ("dryRun", "fieldManager", "fieldValidation")
        ]
        # Custom resources have no merge keys; without this type, kubectl sends them merge patches.
        patches = (JSON, MERGE, APPLY) if name.startswith("custom.") else (JSON, MERGE, STRATEGIC, APPLY)
        kinds = patches if action == "patch" else ("application/json",)
        body = schema if action == "post" else {"type": "object"}
        operation["requestBody"] = {"content": {kind: {"schema": body} for kind in kinds}}
    return operation


@cache
def _name(kind: str) -> str:
    """Convert `V1Pod` to `io.k8s.api.v1.Pod`. kubectl shows the part after the last dot."""
    match = _TYPE_NAME.fullmatch(kind)
    if match is None:
        return f"io.k8s.api.{kind}"
    prefix, version, name = match.groups()
    return f"io.k8s.{(prefix or 'api').lower()}.{version.lower()}.{name}"


def _add(kind: str, schemas: dict[str, Any]) -> None:
    if _name(kind) in schemas:
        return
    schemas[_name(kind)] = {}
    known, properties = known_fields(), {}
    for field in known.types[kind]:
        schema = _schema(known.exact_type(kind, field), schemas)
        if allowed := known.enums.get(kind, {}).get(field):
            schema.get("items", schema)["enum"] = allowed
        properties[field] = schema | _patch_strategy(field_schema(kind, field))
    required = {"required": names} if (names := known.required.get(kind)) else {}
    schemas[_name(kind)] = {"type": "object", "properties": properties, **required}


def _patch_strategy(rules: Schema) -> dict[str, str]:
    """Describe how a field is merged: kubectl computes its patches from this."""
    strategies = {"merge": rules.patch_merge, "replace": rules.patch_replace, "retainKeys": rules.retain_keys}
    extensions = {
        "x-kubernetes-patch-strategy": ",".join(name for name, used in strategies.items() if used),
        "x-kubernetes-patch-merge-key": rules.merge_key,
    }
    return {name: value for name, value in extensions.items() if value}


def _schema(value: str, schemas: dict[str, Any]) -> dict[str, Any]:
    if value.startswith("[]"):
        return {"type": "array", "items": _schema(value[2:], schemas)}
    if value.startswith("{}"):
        return {"type": "object", "additionalProperties": _schema(value[2:], schemas)}
    if value in _SCALARS:
        return dict(_SCALARS[value])
    if value in _UNIONS:
        name, number = _UNIONS[value]
        schemas[name] = {"oneOf": [{"type": "string"}, {"type": number}]}
        return {"allOf": [{"$ref": f"#/components/schemas/{name}"}]}
    _add(value, schemas)
    return {"allOf": [{"$ref": f"#/components/schemas/{_name(value)}"}]}
