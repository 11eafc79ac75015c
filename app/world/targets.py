"""Check that the Kubernetes object which a new command names exists, or is about to.

Replays skip this check: earlier releases accepted such commands, and their logs must stay the same.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from itertools import groupby

from app.orchestration.api.requests import request_of
from app.orchestration.objects import object_key
from app.orchestration.objects.node import Node
from app.orchestration.objects.node_pool import NodePool
from app.orchestration.protocol.client_operations import ApiWrite
from app.orchestration.protocol.commands import CREATE, PUT, READ, ApiRequest, RemoveNode
from app.orchestration.protocol.operations import CreateObject
from app.orchestration.settings import KubeSettings
from app.orchestration.store import ObjectStore, initial_objects
from app.orchestration.store.desired import creates_missing
from app.vocabulary.base import Command, Operation, Refused
from app.world.dispatch import api_process
from app.world.host import Host
from app.world.services.protocol import SetRequests

LISTED_MAX = 12
_NUMBERED = re.compile(r"(.*?)([1-9]\d*|0)")


def needs_object(command: Command) -> bool:
    """Return whether a command changes or deletes an object, and so fails if the object does not exist."""
    request = request_of(command)
    return request is not None and request.verb != READ and not _may_create(request)


def is_already_removed(tag: object, refused: Refused) -> bool:
    """Return whether `remove-node` was rejected for a missing machine. Unlike a Kubernetes write, it cannot be logged."""
    return tag == RemoveNode.__struct_config__.tag and refused.code == "unknown-node"


def missing_target(
    host: Host, store: ObjectStore, settings: KubeSettings, command: Command
) -> Refused | None:
    """Return a rejection if `command` needs an object that is neither committed nor being created."""
    request = request_of(command)
    if type(command) is SetRequests:
        request = ApiRequest(verb=READ, kind="Service", namespace=command.namespace, name=command.service)
    elif request is None or not needs_object(command):
        return None
    kind, key = request.kind, object_key(request.kind, request.namespace, request.name)
    known = dict.fromkeys([*_expected(host, store, settings, kind), *store.objects.get(kind, ())])
    # A custom resource may be cluster-scoped, in which case its key has no namespace.
    if key in known or request.name in known:
        return None
    api = api_process(host)
    if api is not None and any(_creates(op, kind, key) for op, _ in api.open_operations()):
        return None
    namespace = key.rpartition("/")[0]
    names = [name for space, _, name in (item.rpartition("/") for item in known) if space in (namespace, "")]
    if kind == Node.KIND:
        machine = host.machines.get(request.name)
        role = {} if machine is None else {"role": machine.spec.role}
        return Refused("unknown-node", {"node": request.name, "allowed": summarize_names(names), **role})
    fields = {"resource": kind.partition(".")[0], "name": request.name, "namespace": namespace}
    return Refused("object-not-found", {**fields, "available": summarize_names(names) if names else ""})


def summarize_names(names: Iterable[str]) -> str:
    """List names in natural order, with consecutive ones as a range: `c1-c6, gpu1`."""
    parts: list[str] = []
    ordered = enumerate(sorted(names, key=_split))
    for _, group in groupby(ordered, lambda item: (_split(item[1])[0], _split(item[1])[1] - item[0])):
        run: Sequence[str] = [name for _, name in group]
        parts += run if len(run) < 3 else [f"{run[0]}{' ... ' if '-' in run[0] else '-'}{run[-1]}"]
    return ", ".join(parts if len(parts) <= LISTED_MAX else [*parts[:LISTED_MAX], "..."]) or "none"


def _split(name: str) -> tuple[str, int]:
    match = _NUMBERED.fullmatch(name)
    return (match[1], int(match[2])) if match else (name, -2)


def _expected(host: Host, store: ObjectStore, settings: KubeSettings, kind: str) -> list[str]:
    """Return the keys of objects that the cluster creates by itself, which may not be committed yet."""
    if kind == Node.KIND:
        return [node for node, machine in host.machines.items() if machine.spec.role == "compute"]
    if kind == NodePool.KIND:
        return [pool.name for pool in settings.node_pools]
    return [] if store.revision else [obj.key for obj in initial_objects() if kind == obj.KIND]


def _may_create(request: ApiRequest) -> bool:
    return request.verb in (CREATE, PUT) or creates_missing(request)


def _creates(op: Operation, kind: str, key: str) -> bool:
    """Return whether an operation that is still in flight may create this object."""
    if type(op) is CreateObject:
        created_kind, created_key = op.object.KIND, op.object.key
    elif type(op) is ApiWrite and _may_create(op.request):
        created_kind, created_key = op.request.kind, op.key
    else:
        return False
    # Without a name, the store generates one.
    return created_kind == kind and (created_key == key or not created_key.rpartition("/")[2])
