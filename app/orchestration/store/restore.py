"""Restore the objects of an imported cluster. They passed admission in that cluster, so they skip it here."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import Node
from app.orchestration.objects.persistent_volume import PersistentVolume
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.requests import qos_class
from app.orchestration.objects.service import Service
from app.orchestration.objects.storage_class import STANDARD, StorageClass
from app.orchestration.protocol.client_operations import Restore
from app.orchestration.store.addresses import with_internal_ip, with_pod_ips
from app.orchestration.store.definitions import resolve_scope
from app.orchestration.store.objects import first_generation, new_namespace
from app.orchestration.store.services import with_addresses
from app.orchestration.store.storage import admit_storage
from app.vocabulary.base import Event
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore

_REPLACEABLE = (Namespace, Node, StorageClass)
"""Kinds that a simulated cluster has before the import. Existing objects of other kinds stay as they are."""


def restore(store: ObjectStore, slot: int, op: Restore) -> Outcome:
    """Store the objects. A custom resource without a definition is skipped."""
    events: list[Event] = []
    for given in op.objects:
        obj = resolve_scope(store, given)
        if isinstance(obj, Outcome):
            continue
        if type(obj) is StorageClass and obj.default:
            built_in = store.get(StorageClass.KIND, STANDARD.key)
            if built_in is not None and not built_in.imported:
                events.append(store.remove(built_in, ""))
        if isinstance(obj, _REPLACEABLE) or store.get(obj.KIND, obj.key) is None:
            events.append(store.put(_with_server_fields(store, obj, op.at_us)))
    return Outcome("ok", None, tuple(events))


def _with_server_fields(store: ObjectStore, obj: KubeObject, at_us: int) -> KubeObject:
    metadata = replace(obj.metadata, creation_timestamp=at_us, generation=first_generation(obj))
    obj = replace(obj, metadata=metadata)
    if type(obj) is Pod:
        status = replace(obj.status, qos_class=qos_class(obj.spec))
        return replace(obj, status=with_pod_ips(store, obj, status) if obj.spec.node_name else status)
    if type(obj) is Node:
        return with_internal_ip(store, obj)
    if type(obj) is Service:
        return with_addresses(store, obj)
    if type(obj) is Namespace:
        return new_namespace(obj)
    admitted = admit_storage(store, obj)
    return replace(admitted, status=obj.status) if type(obj) is PersistentVolume else admitted
