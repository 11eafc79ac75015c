"""Translate dedicated commands (`scale-object`, `taint-node` ...) into the API requests that kubectl would send."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

import msgspec

from app.orchestration.api.writes import write_operation
from app.orchestration.controllers import descheduler
from app.orchestration.controllers.cluster_autoscaler import pools
from app.orchestration.manifests.render import VIRTUAL_TIME
from app.orchestration.objects import KINDS, object_key
from app.orchestration.objects.deployment import Deployment
from app.orchestration.objects.descheduler_policy import DeschedulerPolicy, PolicySpec
from app.orchestration.objects.job import Job
from app.orchestration.objects.meta import KubeObject, ObjectMeta
from app.orchestration.objects.node import DRAIN, Node, taint
from app.orchestration.objects.node_pool import AutoscalerOptions, ClusterAutoscaler, NodePool
from app.orchestration.objects.pod import LOAD, Pod
from app.orchestration.objects.quantity import format_milli
from app.orchestration.objects.unstructured import table_named
from app.orchestration.patching import MERGE
from app.orchestration.protocol import commands
from app.orchestration.protocol.api_events import (
    ApiRequestTaken,
    ChangeRequested,
    CordonRequested,
    DeletionRequested,
    UncordonRequested,
)
from app.orchestration.protocol.commands import DELETE, EDIT, EVICT, MANAGER, PATCH, PUT, ApiRequest
from app.orchestration.protocol.operations import BACKGROUND, ForgetNode
from app.orchestration.settings import KubeSettings
from app.orchestration.settings import NodePool as PoolSetting
from app.vocabulary.base import Command, Label, Operation
from app.vocabulary.commands import DeleteJob
from app.vocabulary.ids import MS, NodeId

MakeEvent = Callable[[NodeId, int], ApiRequestTaken]
"""Makes the event that logs a command, from the API server's name and its number of requests."""
Target = tuple[str, str, str]
"""(kind, namespace, name)."""


class Translation(NamedTuple):
    """A command as a request. `title` and `obj` are the `title` and `object` of `ApiWrite`."""

    event: MakeEvent
    request: ApiRequest
    title: Label = ()
    obj: KubeObject | None = None


def translate(
    command: Command, at_us: int, cause: int, number: int, settings: KubeSettings
) -> tuple[MakeEvent, Operation] | None:
    """Return the event and the operation for a dedicated command, or None for any other.

    `cause` is its log entry, and `number` counts the API server's requests.
    """
    if type(command) is commands.RemoveNode:
        # Not an API request: the machine itself is gone, and the store must ignore its late messages.
        return _delete((Node.KIND, "", command.node)).event, ForgetNode(command.node, at_us, cause)
    make = _TRANSLATIONS.get(type(command))
    if make is None:
        return None
    event, request, title, obj = make(command, at_us)
    return event, write_operation(request, at_us, settings, str(number), "", title, obj)


def request_of(command: Command) -> ApiRequest | None:
    """Return the single API request that a command translates to, or None if there is none."""
    if type(command) is ApiRequest:
        return command
    make = _TRANSLATIONS.get(type(command))
    return None if make is None else make(command, 0).request


def _request(verb: str, target: Target, body: Any = None, **fields: Any) -> ApiRequest:
    kind, namespace, name = target
    text = "" if body is None else msgspec.json.encode(body).decode()
    return ApiRequest(verb, kind, name, namespace, object=text, manager=MANAGER, **fields)


def _change_event(verb: str, target: Target, detail: str) -> MakeEvent:
    return lambda node, requests: ChangeRequested(
        node, requests, verb, target[0], object_key(*target), detail
    )


def _patch(verb: str, target: Target, detail: str, patch: dict[str, Any]) -> Translation:
    return Translation(_change_event(verb, target, detail), _request(PATCH, target, patch, patch_type=MERGE))


def _edit(verb: str, target: Target, detail: str, **arguments: Any) -> Translation:
    title = ("rollback" if verb == "undo" else PATCH, target[0], object_key(*target).removeprefix("default/"))
    return Translation(
        _change_event(verb, target, detail), _request(EDIT, target, arguments, subresource=verb), title
    )


def _put(verb: str, obj: KubeObject, detail: str) -> Translation:
    target = (obj.KIND, "", obj.key)
    return Translation(
        _change_event(verb, target, detail), _request(PUT, target), ("apply", obj.KIND, obj.key), obj
    )


def _delete(target: Target, propagation: str = BACKGROUND) -> Translation:
    return Translation(
        lambda node, requests: DeletionRequested(node, requests, target[0], object_key(*target)),
        _request(DELETE, target, propagation=propagation),
    )


def _object(command: Any) -> Target:
    return (command.kind, command.namespace, command.name)


def _node(command: Any) -> Target:
    return (Node.KIND, "", command.node)


def _delete_object(command: commands.RemoveObject, at_us: int) -> Translation:
    kind = command.kind if command.kind in KINDS else table_named(command.kind)
    return _delete((kind, command.namespace, command.name), command.propagation)


def _evict(command: commands.EvictPod, at_us: int) -> Translation:
    target = (Pod.KIND, command.namespace, command.name)
    return Translation(_change_event("evict", target, ""), _request(EVICT, target))


def _cordon(command: commands.Cordon, at_us: int) -> Translation:
    request = _request(PATCH, _node(command), {"spec": {"unschedulable": True}}, patch_type=MERGE)
    return Translation(
        lambda node, requests: CordonRequested(node, requests, command.node),
        request,
        ("cordon", command.node),
    )


def _uncordon(command: commands.Uncordon, at_us: int) -> Translation:
    patch = {"metadata": {"annotations": {DRAIN: None}}, "spec": {"unschedulable": None}}
    request = _request(PATCH, _node(command), patch, patch_type=MERGE)
    return Translation(
        lambda node, requests: UncordonRequested(node, requests, command.node),
        request,
        ("uncordon", command.node),
    )


def _drain(command: commands.Drain, at_us: int) -> Translation:
    patch = {"metadata": {"annotations": {DRAIN: "begins"}}, "spec": {"unschedulable": True}}
    return _patch("drain", _node(command), "", patch)


def _scale(command: commands.ScaleObject, at_us: int) -> Translation:
    return _patch("scale", _object(command), str(command.replicas), {"spec": {"replicas": command.replicas}})


def _undo(command: commands.UndoRollout, at_us: int) -> Translation:
    return _edit("undo", _object(command), str(command.revision or ""), revision=command.revision)


def _pause(command: commands.PauseRollout | commands.ResumeRollout, at_us: int) -> Translation:
    paused, target = (
        type(command) is commands.PauseRollout,
        (Deployment.KIND, command.namespace, command.name),
    )
    return _patch("pause" if paused else "resume", target, "", {"spec": {"paused": paused}})


def _restart(command: commands.RestartRollout, at_us: int) -> Translation:
    return _edit("restart", _object(command), "", time=VIRTUAL_TIME.micro_text(at_us))


def _image(command: commands.SetImage, at_us: int) -> Translation:
    return _edit("image", _object(command), command.image, container=command.container, image=command.image)


def _taint(command: commands.TaintNode, at_us: int) -> Translation:
    detail = f"{command.key}{'=' if command.value else ''}{command.value}:{command.effect}"
    return _edit("taint", _node(command), detail, key=command.key, value=command.value, effect=command.effect)


def _untaint(command: commands.UntaintNode, at_us: int) -> Translation:
    detail = f"{command.key}{':' if command.effect else ''}{command.effect}"
    return _edit("untaint", _node(command), detail, key=command.key, effect=command.effect)


def _label(command: commands.LabelNode, at_us: int) -> Translation:
    detail = f"{command.key}-" if command.value is None else f"{command.key}={command.value}"
    return _patch("label", _node(command), detail, {"metadata": {"labels": {command.key: command.value}}})


def _load(command: commands.SetLoad, at_us: int) -> Translation:
    load = format_milli(command.cpu_milli)
    return _patch("load", _object(command), load, {"metadata": {"annotations": {LOAD: load}}})


def _descheduler(command: commands.SetDescheduler, at_us: int) -> Translation:
    spec = PolicySpec(
        command.strategies, command.thresholds, command.target_thresholds, command.interval_ms * MS,
        command.evictions_max, command.once, at_us,
    )  # fmt: skip
    return _put(
        "strategies",
        DeschedulerPolicy(ObjectMeta(descheduler.NAME), spec),
        ", ".join(command.strategies) or "off",
    )


def _pool(command: commands.SetNodePool, at_us: int) -> Translation:
    pool = pools.pool_from(
        PoolSetting(
            command.pool, command.cpu_milli, command.memory_mib, command.max, command.min, command.zone, command.gpu,
            command.labels, tuple(taint(text, "taints") for text in command.taints), command.boot_ms * MS, command.priority,
            command.extended,
        )
    )  # fmt: skip
    return _put("size", pool, f"{command.min} to {command.max}")


def _flags(command: commands.SetClusterAutoscaler, at_us: int) -> Translation:
    spec = AutoscalerOptions(
        command.expander, command.utilization_percent, command.unneeded_ms * MS, command.delay_ms * MS,
        command.scan_ms * MS, command.scale_down_disabled,
    )  # fmt: skip
    return _put("flags", ClusterAutoscaler(ObjectMeta(pools.NAME), spec), command.expander)


_TRANSLATIONS: dict[type[Command], Callable[[Any, int], Translation]] = {
    DeleteJob: lambda command, at_us: _delete((Job.KIND, command.namespace, command.name)),
    commands.DeletePod: lambda command, at_us: _delete((Pod.KIND, command.namespace, command.name)),
    commands.RemoveNodePool: lambda command, at_us: _delete((NodePool.KIND, "", command.pool)),
    commands.RemoveObject: _delete_object,
    commands.EvictPod: _evict,
    commands.Cordon: _cordon,
    commands.Uncordon: _uncordon,
    commands.ScaleObject: _scale,
    commands.UndoRollout: _undo,
    commands.PauseRollout: _pause,
    commands.ResumeRollout: _pause,
    commands.RestartRollout: _restart,
    commands.SetImage: _image,
    commands.TaintNode: _taint,
    commands.UntaintNode: _untaint,
    commands.LabelNode: _label,
    commands.SetLoad: _load,
    commands.Drain: _drain,
    commands.SetDescheduler: _descheduler,
    commands.SetNodePool: _pool,
    commands.SetClusterAutoscaler: _flags,
}
NEED_OBJECT = tuple(kind for kind, make in _TRANSLATIONS.items() if make not in (_descheduler, _pool, _flags))
"""The commands that change or delete an existing object."""
