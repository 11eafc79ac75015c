"""Find and re-create the objects that always exist (`objects/default_objects.py`)."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.objects.default_objects import cluster_defaults, namespace_defaults
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.service import Service
from app.orchestration.objects.unstructured import KNOWN
from app.orchestration.store.tables import Tables
from app.vocabulary.base import Event


def stored_or_default(store: Tables, kind: str, key: str) -> Any:
    """Return an object as clients see it, or None."""
    return store.get(kind, key) or _default(store, kind, key)


def unstored_defaults(store: Tables, namespace: str) -> list[KubeObject]:
    """Return the default objects of a namespace that no client has changed."""
    defaults = namespace_defaults(store.namespaces.get(namespace))
    return [obj for obj in defaults if store.get(obj.KIND, obj.key) is None]


def recreate_default(store: Tables, removed: KubeObject, at_us: int) -> list[Event]:
    """Replace a removed default object by a new one, as its controller does in Kubernetes."""
    default = _default(store, removed.KIND, removed.key)
    if default is None:
        return []
    metadata = replace(default.metadata, uid=f"default.{store.revision}", creation_timestamp=at_us)
    return [store.put(replace(default, metadata=metadata))]


def _default(store: Tables, kind: str, key: str) -> KubeObject | None:
    if kind not in KNOWN and kind != Service.KIND:
        return None
    namespace, slash, _ = key.partition("/")
    defaults = namespace_defaults(store.namespaces.get(namespace)) if slash else cluster_defaults()
    return next((obj for obj in defaults if (obj.KIND, obj.key) == (kind, key)), None)
