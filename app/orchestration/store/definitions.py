"""Custom resources, whose kinds exist as long as their CustomResourceDefinition does.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go (NoKindMatchError);
kubernetes.io, "Extend the Kubernetes API with CustomResourceDefinitions".
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from app.orchestration.custom.definition import has_status, versions_of, with_status
from app.orchestration.objects import KINDS
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured, table_of
from app.orchestration.store.responses import failed
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def resolve_scope(store: ObjectStore, obj: KubeObject) -> KubeObject | Outcome:
    """Return the object scoped as its definition requires, or an error if its kind is unknown."""
    if type(obj) is not Unstructured or obj.KIND in KNOWN:
        return obj
    version = obj.api_version.rpartition("/")[2]
    for definition in store.objects.get(DEFINITION, {}).values():
        spec = definition.content.get("spec", {})
        if _table(spec) == obj.KIND and version in _versions(spec):
            namespaced = spec.get("scope") != "Cluster"
            return obj if namespaced else replace(obj, metadata=replace(obj.metadata, namespace=""))
    return failed("NotFound", f'no matches for kind "{obj.kind}" in version "{obj.api_version}"')


def is_namespaced(store: ObjectStore, table: str) -> bool:
    """Return whether the objects of a kind live in namespaces."""
    if table in KINDS or table in KNOWN:
        return KINDS[table].NAMESPACED if table in KINDS else KNOWN[table]
    specs = (definition.content.get("spec", {}) for definition in store.objects.get(DEFINITION, {}).values())
    return all(spec.get("scope") != "Cluster" for spec in specs if _table(spec) == table)


def spec_of(store: ObjectStore, table: str) -> dict[str, Any] | None:
    """Return the spec of the CustomResourceDefinition for a table, or None if its kind is not a custom one."""
    if "." not in table or table in KNOWN:
        return None
    specs = (definition.content.get("spec", {}) for definition in store.objects.get(DEFINITION, {}).values())
    return next((spec for spec in specs if _table(spec) == table), None)


def generation_fields(store: ObjectStore, obj: Unstructured) -> dict[str, Any]:
    """Return the fields whose change increments the generation of a definition or a custom resource."""
    if obj.KIND == DEFINITION:
        return {"spec": with_status(obj.content, "")["spec"]}
    spec = spec_of(store, obj.KIND) or {}
    separate = any(has_status(spec, version) for version in versions_of(spec))
    return {name: value for name, value in obj.content.items() if name != "status" or not separate}


def instances(store: ObjectStore, obj: KubeObject) -> list[KubeObject]:
    """Return all objects of the kind that a CustomResourceDefinition defines."""
    if type(obj) is not Unstructured or obj.KIND != DEFINITION:
        return []
    return list(store.objects.get(_table(obj.content.get("spec", {})), {}).values())


def _table(spec: dict[str, Any]) -> str:
    names = spec.get("names")
    return table_of(f"{spec.get('group')}/", str(names.get("kind"))) if isinstance(names, dict) else ""


def _versions(spec: dict[str, Any]) -> list[Any]:
    """Return the names of the served versions."""
    return [version.get("name") for version in versions_of(spec) if version.get("served", True)]
