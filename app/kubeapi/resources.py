"""The served resources: every kind in the store, under the names that clients use."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cache
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.custom.definition import versions_of, written_schema
from app.orchestration.manifests import READERS
from app.orchestration.objects import KINDS
from app.orchestration.objects.schema import KnownKind, known_fields
from app.orchestration.objects.unstructured import KNOWN, table_of
from app.orchestration.store.responses import resource as named

READ = ("get", "list", "watch")
WRITE = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")
ALWAYS_EMPTY = ("CSIDriver", "CSIStorageCapacity", "VolumeAttachment")
"""Kinds of `storage.k8s.io` that are not simulated. kube-scheduler must list them."""


class Subresource(Struct, frozen=True):
    """A subresource.

    Attributes:
        group, version, kind: Those of its request and response bodies.
    """

    name: str
    group: str
    version: str
    kind: str
    verbs: tuple[str, ...]


_SCALE = Subresource("scale", "autoscaling", "v1", "Scale", ("get", "patch", "update"))
SUBRESOURCES = {
    "pods": (
        Subresource("binding", "", "v1", "Binding", ("create",)),
        Subresource("eviction", "policy", "v1", "Eviction", ("create",)),
        Subresource("exec", "", "v1", "PodExecOptions", ("create", "get")),
        Subresource("log", "", "v1", "Pod", ("get",)),
        Subresource("resize", "", "v1", "Pod", ("get", "patch", "update")),
    ),
    "deployments": (_SCALE,),
    "replicasets": (_SCALE,),
    "replicationcontrollers": (_SCALE,),
    "statefulsets": (_SCALE,),
}


class Resource(Struct, frozen=True):
    """A served resource.

    tables: the store tables that hold its objects. New objects go to the first.
    columns: the `kubectl get` columns from its CustomResourceDefinition, if any.
    schema: the `openAPIV3Schema` from its CustomResourceDefinition, if any.
    """

    group: str
    version: str
    name: str
    kind: str
    namespaced: bool
    tables: tuple[str, ...]
    verbs: tuple[str, ...] = WRITE
    singular: str = ""
    short: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    columns: tuple[dict[str, Any], ...] = ()
    schema: dict[str, Any] | None = None

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version

    @property
    def table(self) -> str:
        return self.tables[0]

    @property
    def qualified_name(self) -> str:
        """The qualified name used in messages, such as `deployments.apps`."""
        return f"{self.name}.{self.group}" if self.group else self.name

    @property
    def subresources(self) -> tuple[Subresource, ...]:
        own = SUBRESOURCES.get(self.name, ())
        status = Subresource("status", self.group, self.version, self.kind, ("get", "patch", "update"))
        return (*own, status) if self.verbs == WRITE else own


@cache
def built_in() -> tuple[Resource, ...]:
    """Return the resources that every cluster serves."""
    resources = [_of_kind(kind.API_VERSION, name, name) for name, kind in KINDS.items()]
    for table in KNOWN:
        kind, _, group = table.partition(".")
        resources.append(_of_kind(f"{group}/v1" if group else "v1", kind, table))
    for kind in ALWAYS_EMPTY:
        resources.append(_of_kind("storage.k8s.io/v1", kind, f"{kind}.storage.k8s.io"))
    leases = [resource for resource in resources if resource.name == "leases"]
    others = [resource for resource in resources if resource not in leases]
    # Node leases are a separate kind in the store, but clients see a single resource.
    lease_tables = tuple(sorted((resource.table for resource in leases), reverse=True))
    lease = _of_kind("coordination.k8s.io/v1", "Lease", lease_tables[0])
    events = _of_kind("events.k8s.io/v1", "Event", "Event")
    return (*others, replace(lease, tables=lease_tables), events)


def _of_kind(version: str, kind: str, table: str) -> Resource:
    known = known_fields().kinds.get(f"{version} {kind}")
    known = known or KnownKind("any", named(table).partition(".")[0], KINDS[kind].NAMESPACED)
    group, _, number = version.rpartition("/")
    writable = table in KNOWN or (version, kind) in READERS or kind == "Event"
    return Resource(
        group, number, known.plural, kind, known.namespaced, (table,),
        verbs=WRITE if writable else READ,
        singular=kind.lower(),
        short=known.short_names,
        categories=known.categories,
    )  # fmt: skip


def defined_by(definitions: Iterable[dict[str, Any]]) -> Iterator[Resource]:
    """Yield the resources that CustomResourceDefinitions define, in each served version."""
    for definition in definitions:
        spec = definition.get("spec") or {}
        names, group = spec.get("names") or {}, str(spec.get("group", ""))
        kind = str(names.get("kind", ""))
        for version in versions_of(spec):
            if version.get("served", True):
                yield Resource(
                    group, str(version.get("name")), str(names.get("plural", "")), kind,
                    spec.get("scope") != "Cluster", (table_of(f"{group}/", kind),),
                    singular=str(names.get("singular") or kind.lower()),
                    short=tuple(map(str, names.get("shortNames") or ())),
                    categories=tuple(map(str, names.get("categories") or ())),
                    columns=tuple(version.get("additionalPrinterColumns") or ()),
                    schema=written_schema(version),
                )  # fmt: skip


__all__ = ["READ", "WRITE", "Resource", "Subresource", "built_in", "defined_by"]
