"""Custom resources: there is a kind as long as a CustomResourceDefinition names it.

Source: kubernetes/kubernetes, staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go (NoKindMatchError);
kubernetes.io, "Extend the Kubernetes API with CustomResourceDefinitions".
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from app.orchestration.objects import KINDS
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured, table_of
from app.orchestration.store.answers import failed
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def defined(store: ObjectStore, thing: KubeObject) -> KubeObject | Outcome:
    """The object, in a namespace or not as its kind's definition says; or that there is no such kind."""
    if type(thing) is not Unstructured or thing.KIND in KNOWN:
        return thing
    version = thing.api_version.rpartition("/")[2]
    for definition in store.objects.get(DEFINITION, {}).values():
        spec = definition.content.get("spec", {})
        if _table(spec) == thing.KIND and version in _versions(spec):
            inside = spec.get("scope") != "Cluster"
            return thing if inside else replace(thing, metadata=replace(thing.metadata, namespace=""))
    return failed("NotFound", f'no matches for kind "{thing.kind}" in version "{thing.api_version}"')


def is_namespaced(store: ObjectStore, table: str) -> bool:
    """Return whether the objects of a kind live in namespaces."""
    if table in KINDS or table in KNOWN:
        return KINDS[table].NAMESPACED if table in KINDS else KNOWN[table]
    specs = (definition.content.get("spec", {}) for definition in store.objects.get(DEFINITION, {}).values())
    return all(spec.get("scope") != "Cluster" for spec in specs if _table(spec) == table)


def instances(store: ObjectStore, thing: KubeObject) -> list[KubeObject]:
    """What goes with a definition: all objects of its kind."""
    if type(thing) is not Unstructured or thing.KIND != DEFINITION:
        return []
    return list(store.objects.get(_table(thing.content.get("spec", {})), {}).values())


def _table(spec: dict[str, Any]) -> str:
    names = spec.get("names")
    return table_of(f"{spec.get('group')}/", str(names.get("kind"))) if isinstance(names, dict) else ""


def _versions(spec: dict[str, Any]) -> list[Any]:
    """Before apiextensions.k8s.io/v1 one version could stand alone."""
    versions = spec.get("versions")
    listed = [one.get("name") for one in versions if one.get("served", True)] if versions else []
    return [*listed, spec.get("version")]
