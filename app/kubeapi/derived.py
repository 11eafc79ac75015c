"""Objects that clients see but the store does not hold: default objects, Endpoints and mirrored EndpointSlices."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import NamedTuple

import msgspec

from app.kubeapi.endpoints import ENDPOINTS, endpoints_metadata, mirrored_slices, subsets_of
from app.orchestration.objects.default_objects import cluster_defaults, namespace_defaults
from app.orchestration.objects.meta import entity_fields, key_of
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.service import EXTERNAL_NAME, SERVICE_NAME, EndpointSlice, Service
from app.vocabulary.base import Fields

_WITH_DEFAULTS = ("ConfigMap", "ServiceAccount", Service.KIND, ENDPOINTS)


class Update(NamedTuple):
    """A new version of an object, or its deletion.

    Attributes:
        content: Computes a large object's content when it is first read.
    """

    table: str
    key: str
    fields: Fields | None
    content: Callable[[], Fields] | None = None


def initial_updates() -> list[Update]:
    """Return the objects that exist before the first write."""
    return [Update(obj.KIND, obj.key, entity_fields(obj)) for obj in cluster_defaults()]


class DerivedObjects:
    """Turns each change in the store into the changes that clients see."""

    def __init__(self) -> None:
        self._stored: set[tuple[str, str]] = set()
        self._defaults: dict[str, list[tuple[str, str]]] = {}
        self._services: dict[str, Fields] = {}
        self._written_endpoints: dict[str, Fields] = {}
        self._slices: dict[str, dict[str, Fields]] = {}
        self._service_of_slice: dict[str, str] = {}
        self._mirrors: dict[str, list[str]] = {}

    def updates(self, table: str, key: str, fields: Fields | None, version: int) -> Iterator[Update]:
        """Yield the updates that follow from one change in the store.

        Args:
            version: The store's revision, if known.
        """
        if table in _WITH_DEFAULTS:
            (self._stored.discard if fields is None else self._stored.add)((table, key))
        yield from self._with_endpoints(table, key, fields, version)
        if table == Namespace.KIND:
            yield from self._namespace_defaults(key, fields, version)

    def manages_endpoints(self, key: str) -> bool:
        """Check whether the Endpoints with this key follow the pods of a Service."""
        spec = self._services.get(key, {}).get("spec", {})
        return bool(spec.get("selector")) and spec.get("type") != EXTERNAL_NAME

    def _namespace_defaults(self, name: str, fields: Fields | None, version: int) -> Iterator[Update]:
        namespace = None if fields is None else msgspec.convert(fields, Namespace, strict=False)
        current = {(obj.KIND, obj.key): entity_fields(obj) for obj in namespace_defaults(namespace)}
        for table, key in self._defaults.pop(name, None) or current:
            if (table, key) not in self._stored:
                yield from self._with_endpoints(table, key, current.get((table, key)), version)
        if current:
            self._defaults[name] = list(current)

    def _with_endpoints(self, table: str, key: str, fields: Fields | None, version: int) -> Iterator[Update]:
        if table != ENDPOINTS:
            yield Update(table, key, fields)
        if table == EndpointSlice.KIND:
            key = self._index_slice(key, fields)
        elif table in (Service.KIND, ENDPOINTS):
            _set(self._services if table == Service.KIND else self._written_endpoints, key, fields)
        else:
            return
        yield self._endpoints(key, version)
        yield from self._mirrored(key)

    def _index_slice(self, key: str, fields: Fields | None) -> str:
        """Record a slice, and return the key of its Service."""
        service = self._service_of_slice.pop(key, "")
        if fields is not None:
            metadata = fields["metadata"]
            service = key_of(metadata["namespace"], metadata.get("labels", {}).get(SERVICE_NAME, ""))
            self._service_of_slice[key] = service
        _set(self._slices.setdefault(service, {}), key, fields)
        if not self._slices[service]:
            del self._slices[service]
        return service

    def _endpoints(self, key: str, version: int) -> Update:
        if not self.manages_endpoints(key):
            return Update(ENDPOINTS, key, self._written_endpoints.get(key))
        service, slices = self._services[key], list(self._slices.get(key, {}).values())
        metadata = endpoints_metadata(service, max(version, _latest(service, *slices)))
        fields = {"kind": ENDPOINTS, "apiVersion": "v1", "metadata": metadata}
        return Update(
            ENDPOINTS, key, fields, lambda: {"subsets": found} if (found := subsets_of(slices)) else {}
        )

    def _mirrored(self, key: str) -> Iterator[Update]:
        service, written = self._services.get(key), self._written_endpoints.get(key)
        slices = []
        if service is not None and written is not None and not self.manages_endpoints(key):
            slices = mirrored_slices(written, _latest(service, written))
        current = {key_of(one["metadata"]["namespace"], one["metadata"]["name"]): one for one in slices}
        for name in dict.fromkeys((*self._mirrors.pop(key, ()), *current)):
            yield Update(EndpointSlice.KIND, name, current.get(name))
        if current:
            self._mirrors[key] = list(current)


def _latest(*objects: Fields) -> int:
    return max(int(fields["metadata"].get("resourceVersion", 0)) for fields in objects)


def _set(table: dict[str, Fields], key: str, fields: Fields | None) -> None:
    if fields is None:
        table.pop(key, None)
    else:
        table[key] = fields
