"""A kubectl-like command interpreter for script tests. Its output uses Kubernetes' Events and columns.

Generated names are replaced by stable aliases: `web.a` and `web.b` are the ReplicaSets of `web`, and `web.a.1` is
the first pod of `web.a`. Generated UIDs are hidden. Manifests can use the shorthand described in `manifest`.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Any

import yaml

from app.orchestration.kubelet import Capacity
from app.orchestration.manifests import READERS
from app.orchestration.objects.meta import condition_of, key_of
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.commands import (
    Drain,
    EvictPod,
    RemoveObject,
    ScaleObject,
    SetImage,
    SetLoad,
    TaintNode,
    UndoRollout,
    UntaintNode,
)
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.ids import SECOND
from tests.orchestration.apply import at_every_write
from tests.orchestration.harness import Cluster

QUIET = ("Scheduled", "Pulling", "Pulled", "Created", "Started", "Killing", "RegisteredNode", "Starting")
"""Reasons of routine pod and node Events, which are not printed."""
VERSIONS = {kind: version for version, kind in READERS if "beta" not in version}


def manifest(short: dict[str, Any]) -> dict[str, Any]:
    """Expand a shorthand manifest. `name` is metadata.name; `template: {image: x, ...}` becomes a full pod template."""
    full = dict(short)
    full.setdefault("apiVersion", VERSIONS[full["kind"]])
    names = {part: full.pop(part) for part in ("name", "namespace") if part in full}
    full["metadata"] = {**names, **full.get("metadata", {})}
    for spec in (full.get("spec", {}), full.get("spec", {}).get("jobTemplate", {}).get("spec", {})):
        if "template" in spec:
            spec["template"] = _template(spec["template"], names["name"], labelled="completions" not in spec)
            if full["kind"] in ("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"):
                spec.setdefault("selector", {"matchLabels": {"app": names["name"]}})
    return full


def _template(short: dict[str, Any], name: str, labelled: bool) -> dict[str, Any]:
    fields = dict(short)
    container = {"name": "main", "image": fields.pop("image", "x"), **fields.pop("container", {})}
    annotations = {key: str(fields.pop(key)) for key in list(fields) if key.startswith("sim/")}
    return {
        "metadata": {"labels": {"app": name} if labelled else {}, "annotations": annotations},
        "spec": {"containers": [container], **fields},
    }


class Kubectl:
    """The interpreter. `run` executes one line and returns its output."""

    def __init__(self) -> None:
        self.cluster = Cluster({})
        self.seen: dict[str, int] = {}
        self.lines: list[str] = []
        self.names: dict[str, str] = {}
        self.numbers: dict[str, int] = {}
        self.commands: dict[str, Callable[..., str]] = {
            command.removeprefix("do_").replace("_", "-"): getattr(self, command)
            for command in dir(self)
            if command.startswith("do_")
        }

    def run(self, line: str) -> str:
        command, _, rest = line.partition(" ")
        output = self.commands[command](rest) if command == "apply" else self.commands[command](*rest.split())
        return self._aliased(output) or "ok"

    # Output

    def _collect_events(self) -> None:
        store = self.cluster.store
        for obj in (*store.replica_sets.values(), *store.pods.values()):
            self._name(obj)
        for key, event in store.events.items():
            if self.seen.get(key) == event.count:
                continue
            self.seen[key] = event.count
            involved = event.involved_object
            if event.reason in QUIET or (event.reason == "BackOff" and event.count > 1):
                continue
            head = f"{self.cluster.now_us / SECOND:.1f}  {involved.kind}/{involved.name}  {event.reason}: "
            message = event.message + (f" (x{event.count})" if event.count > 1 else "")
            prefix, _, pod = message.rpartition("pod: ")
            if prefix and self.lines and self.lines[-1].startswith(f"{head}{prefix}pod: "):
                self.lines[-1] += f", {pod}"
            else:
                self.lines.append(head + message)

    def _name(self, obj: Any) -> None:
        uid, owner = obj.metadata.uid, obj.controller
        if uid in self.names or owner is None or not obj.metadata.name.startswith(f"{owner.name}-"):
            return
        suffix = obj.metadata.name.removeprefix(f"{owner.name}-")
        if type(obj) is Pod and (obj.index is not None or suffix.isdigit()):
            return
        number = self.numbers[owner.uid] = self.numbers.get(owner.uid, 0) + 1
        parent = self.names.get(owner.uid, owner.name).partition(" ")[0]
        short = str(number) if type(obj) is Pod else "abcdefgh"[number - 1]
        self.names[uid] = f"{parent}.{short} {obj.metadata.name}"

    def _aliased(self, text: str) -> str:
        known = dict(name.split(" ")[::-1] for name in self.names.values())
        if known:
            names = "|".join(sorted(map(re.escape, known), key=len, reverse=True))
            text = re.sub(rf"(?<![a-z0-9-])({names})(?![a-z0-9-])", lambda found: known[found[1]], text)
        return re.sub(r"\([0-9a-f-]{36}\)", "(uid)", text)

    # Commands

    def do_cluster(self, *nodes: str) -> str:
        """cluster c1:zone ...: create nodes with 4 CPUs each."""
        pairs = [node.partition(":") for node in nodes]
        self.cluster = Cluster({name: Capacity(4000, 8192, zone=zone) for name, _, zone in pairs})
        at_every_write(self.cluster, self._collect_events)
        self.cluster.run(2)
        return f"{len(self.cluster.store.nodes)} nodes"

    def do_apply(self, text: str) -> str:
        """apply {kind: ..., name: ..., spec: ...}"""
        documents = [manifest(short) for short in yaml.safe_load(f"[{text}]")]
        self.cluster.submit(SubmitManifest(json.dumps(documents)))
        return ""

    def do_run(self, seconds: str) -> str:
        """run 5s: advance time and print the new Events."""
        self.lines.clear()
        self.cluster.run(float(seconds.removesuffix("s")))
        return "\n".join(self.lines) or "no events"

    def do_bounds(self, seconds: str, name: str) -> str:
        """bounds 5s web: advance time and print a Deployment's minimum available and maximum total pods."""
        min_available, max_total = [1 << 30], [0]

        def record() -> None:
            owned = [
                pod for pod in self.cluster.store.pods.values() if pod.metadata.labels.get("app") == name
            ]
            min_available[0] = min(min_available[0], sum(pod.ready and not pod.terminating for pod in owned))
            max_total[0] = max(max_total[0], sum(not pod.finished and not pod.terminating for pod in owned))

        at_every_write(self.cluster, record)
        result = self.do_run(seconds)
        return f"{result}\navailable at least {min_available[0]}, pods at most {max_total[0]}"

    def do_pods(self, *more: str) -> str:
        """pods [node]: list pods like `kubectl get pods`."""
        rows = []
        for pod in self.cluster.store.pods.values():
            self._name(pod)
            counts = [it.restart_count for it in pod.status.container_statuses]
            row = [pod.metadata.name, _status(pod), "ready" if pod.ready else "", _restarts(sum(counts))]
            rows.append("  ".join(part for part in (*row, *([pod.spec.node_name] if more else [])) if part))
        return "\n".join(rows) or "none"

    def do_get(self, kind: str, name: str, *fields: str) -> str:
        """get Deployment web replicas ...: print status fields and conditions."""
        obj = self.cluster.store.get(kind, name if kind in ("Node", "Namespace") else key_of("default", name))
        if obj is None:
            return "not found"
        status = obj.status
        result = [f"{field}={getattr(status, field)}" for field in fields]
        for it in getattr(status, "conditions", ()):
            result.append(f"{it.type}={it.status} {it.reason}: {it.message}".strip(" :"))
        return "\n".join(result)

    def do_taints(self, name: str) -> str:
        """taints c1: list a node's taints."""
        found = self.cluster.store.nodes[name].spec.taints
        return "\n".join(f"{it.key}={it.value}:{it.effect}".replace("=:", ":") for it in found) or "none"

    def do_objects(self, *kinds: str) -> str:
        """objects Deployment ReplicaSet ...: list the objects of these kinds."""
        rows = []
        for kind in kinds:
            for key, obj in self.cluster.store.objects[kind].items():
                rows.append(f"{kind} {key}" + (" (terminating)" if obj.terminating else ""))
        return "\n".join(rows) or "none"

    def do_set_image(self, kind: str, name: str, image: str) -> str:
        return self._submit(SetImage(kind, name, image))

    def do_undo(self, kind: str, name: str, revision: str = "0") -> str:
        return self._submit(UndoRollout(kind, name, revision=int(revision)))

    def do_scale(self, kind: str, name: str, replicas: str) -> str:
        return self._submit(ScaleObject(kind, name, int(replicas)))

    def do_delete(self, kind: str, name: str, propagation: str = "Background") -> str:
        return self._submit(RemoveObject(kind, name, propagation=propagation))

    def do_load(self, kind: str, name: str, milli: str) -> str:
        return self._submit(SetLoad(kind, name, int(milli)))

    def do_evict(self, name: str) -> str:
        return self._submit(EvictPod(name))

    def do_drain(self, name: str) -> str:
        return self._submit(Drain(name))

    def do_taint(self, name: str, taint: str) -> str:
        pair, _, effect = taint.partition(":")
        key, _, value = pair.partition("=")
        return self._submit(TaintNode(name, key, effect, value))

    def do_untaint(self, name: str, taint: str) -> str:
        """untaint c1 key[:Effect]: remove a taint, or all taints with the key."""
        key, _, effect = taint.partition(":")
        return self._submit(UntaintNode(name, key, effect))

    def do_kill(self, *names: str) -> str:
        for name in names:
            self.cluster.kill(name)
        return ""

    def do_boot(self, *names: str) -> str:
        for name in names:
            self.cluster.boot(name)
        return ""

    def do_cut(self, *names: str) -> str:
        self.cluster.cut.update(names)
        return ""

    def do_heal(self) -> str:
        self.cluster.cut.clear()
        return ""

    def _submit(self, command: Any) -> str:
        self.cluster.submit(command)
        return ""


def _status(pod: Pod) -> str:
    """Return the value of kubectl's STATUS column."""
    if pod.terminating:
        return "Terminating"
    waiting = [it.state.waiting.reason for it in pod.status.container_statuses if it.state.waiting]
    if waiting and waiting[0] and waiting[0] != "ContainerCreating":
        return waiting[0]
    scheduled = condition_of(pod.status.conditions, "PodScheduled")
    if scheduled is not None and scheduled.status == "False":
        return f"{pod.status.phase} ({scheduled.reason})"
    return pod.status.reason or pod.status.phase


def _restarts(count: int) -> str:
    return f"{count} restart{'s' if count > 1 else ''}" if count else ""
