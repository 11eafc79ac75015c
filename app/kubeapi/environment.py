"""What a container sees: its environment variables, and the files of its ConfigMap and Secret volumes.

Secrets are read through the client, so a read-only client gets empty values.
Source: kubernetes/kubernetes, pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables); kubernetes.io, "Downward API".
"""

from __future__ import annotations

import base64
import posixpath
import re
from collections.abc import Iterator
from functools import cached_property
from itertools import takewhile
from typing import Any

from app.kubeapi.client import Client
from app.orchestration.config_references import ENV_FROM, SECRET, VALUE_FROM, volume_sources
from app.orchestration.container_command import expand_references
from app.orchestration.objects.pod import COMPLETION_INDEX
from app.orchestration.objects.quantity import parse_quantity
from app.orchestration.shell import deferred

Document = dict[str, Any]
OUTPUT_MAX_CHARS = 4_000_000
_SUBSCRIPT = re.compile(r"metadata\.(labels|annotations)\['(.*)'\]")
_FIELD_DEFAULTS = {"spec.serviceAccountName": "default"}


class Environment:
    """The view of one run of a container.

    started_us: the run's start time in the container's stored status.
    room: how much more it may print. Once that is negative, it prints nothing.
    """

    def __init__(self, client: Client, pod: Document, container: Document, started_us: int) -> None:
        self.client, self.pod, self.container, self.started_us = client, pod, container, started_us
        self.namespace: str = pod["metadata"]["namespace"]
        self.hostname: str = pod["spec"].get("hostname") or pod["metadata"]["name"]
        self.room = OUTPUT_MAX_CHARS
        self._sources: dict[tuple[str, str, int | None], dict[str, str]] = {}

    @cached_property
    def node(self) -> Document:
        stored = self.client.cache.tables.get("Node", {}).get(self.pod["spec"].get("nodeName", ""))
        return {} if stored is None else self.client.document(stored, None)

    @cached_property
    def variables(self) -> dict[str, str]:
        """The variables, with the values that their sources had when the container started."""
        found = {"HOSTNAME": self.hostname}
        for item in filter(None, self.container.get("envFrom", ())):
            for field, kind in ENV_FROM.items():
                data = self._data(kind, item[field].get("name", ""), self._start) if field in item else {}
                found |= {item.get("prefix", "") + key: value for key, value in sorted(data.items())}
        for item in filter(None, self.container.get("env", ())):
            source = item.get("valueFrom")
            value = self._value(source) if source else expand_references(item.get("value", ""), found.get)
            if value is not None:
                found[item.get("name", "")] = value
        index = (self.pod["metadata"].get("annotations") or {}).get(COMPLETION_INDEX)
        if index is not None:
            found.setdefault("JOB_COMPLETION_INDEX", index)
        return found | {name: value for name, value in self._api_variables() if name not in found}

    def _api_variables(self) -> Iterator[tuple[str, str]]:
        stored = self.client.cache.tables.get("Service", {}).get("default/kubernetes")
        spec = {} if stored is None else self.client.document(stored, None)["spec"]
        yield "KUBERNETES_SERVICE_HOST", spec.get("clusterIP", "api1")
        yield "KUBERNETES_SERVICE_PORT", "443"

    @cached_property
    def _start(self) -> int:
        """The earliest known revision at which the pod's status shows this run."""
        cache, metadata = self.client.cache, self.pod["metadata"]
        revision = cache.version
        for stored in cache.versions("Pod", f"{self.namespace}/{metadata['name']}"):
            status = stored.fields.get("status", {})
            entries = (*status.get("containerStatuses", ()), *status.get("initContainerStatuses", ()))
            own: Document = next((item for item in entries if item["name"] == self.container["name"]), {})
            states = (*own.get("state", {}).values(), *own.get("lastState", {}).values())
            if any(state.get("startedAt") == self.started_us for state in states):
                revision = stored.version
        return revision

    def _data(self, kind: str, name: str, revision: int | None = None) -> dict[str, str]:
        """Return the values of a ConfigMap or Secret, now or at a revision."""
        if (kind, name, revision) not in self._sources:
            self._sources[kind, name, revision] = self._read_source(kind, name, revision)
        return self._sources[kind, name, revision]

    def _read_source(self, kind: str, name: str, revision: int | None) -> dict[str, str]:
        cache, key = self.client.cache, f"{self.namespace}/{name}"
        stored = cache.tables.get(kind, {}).get(key) if revision is None else cache.as_of(kind, key, revision)
        data = {} if stored is None else self.client.document(stored, None).get("data", {})
        if kind == SECRET:
            return {key: base64.b64decode(value).decode(errors="replace") for key, value in data.items()}
        return dict(data)

    def _value(self, source: Document) -> str | None:
        for field, kind in VALUE_FROM.items():
            if selector := source.get(field):
                return self._data(kind, selector.get("name", ""), self._start).get(selector.get("key", ""))
        if "fieldRef" in source:
            return self._field(source["fieldRef"].get("fieldPath", ""))
        return self._resource(source["resourceFieldRef"]) if "resourceFieldRef" in source else None

    def _field(self, path: str) -> str:
        subscript = _SUBSCRIPT.fullmatch(path)
        value: Any = self.pod
        for step in ("metadata", *subscript.groups()) if subscript else path.split("."):
            value = value.get(step) if isinstance(value, dict) else None
        if isinstance(value, dict):
            return "\n".join(f'{key}="{item}"' for key, item in sorted(value.items()))
        if isinstance(value, list):
            return ",".join(str(item.get("ip", "")) for item in value if isinstance(item, dict))
        return str(value or _FIELD_DEFAULTS.get(path, ""))

    def _resource(self, selector: Document) -> str:
        """Return a request or limit in units of the divisor, rounded up. A missing limit is the node's allocatable."""
        section, _, resource = selector.get("resource", "").partition(".")
        spec, name = self.pod["spec"], selector.get("containerName")
        named = [
            item for item in (*spec["containers"], *spec.get("initContainers", ())) if item["name"] == name
        ]
        amount = (named[0] if named else self.container).get("resources", {}).get(section, {}).get(resource)
        if not amount and section == "limits":
            amount = self.node.get("status", {}).get("allocatable", {}).get(resource)
        try:
            divisor = parse_quantity(str(selector.get("divisor", 0)), resource) or parse_quantity(
                "1", resource
            )
        except ValueError:
            return ""
        return str(-(-parse_quantity(amount or "", resource) // divisor))

    @cached_property
    def files(self) -> dict[str, str]:
        """The known files by path. Volumes show the current values of their sources."""
        found = {"/etc/hostname": f"{self.hostname}\n"}
        volumes = {volume["name"]: volume for volume in self.pod["spec"].get("volumes", ())}
        for mount in self.container.get("volumeMounts", ()):
            root, part = posixpath.normpath(mount["mountPath"]), mount.get("subPath")
            files = dict(self._volume_files(volumes.get(mount["name"], {}), self._start if part else None))
            if not part:
                found |= {posixpath.join(root, path): text for path, text in files.items()}
            elif part in files:
                found[root] = files[part]
        return found

    def _volume_files(self, volume: Document, revision: int | None) -> Iterator[tuple[str, str]]:
        for kind, name, selector in volume_sources(volume):
            data = self._data(kind, name, revision)
            paths = [(item.get("key"), item.get("path", "")) for item in selector.get("items", ()) if item]
            yield from (
                (path, data[key]) for key, path in paths or zip(data, data, strict=True) if key in data
            )
        for source in (volume, *filter(None, volume.get("projected", {}).get("sources", ()))):
            for item in filter(None, source.get("downwardAPI", {}).get("items", ())):
                yield item.get("path", ""), self._value(item) or ""

    def read(self, path: str) -> str | None:
        """Return the content of a file, or None if it is not simulated."""
        return self.files.get(posixpath.normpath(path))

    def list_directory(self, path: str) -> str | None:
        """Return the output of `ls` for a directory in a volume, or None if it is not simulated."""
        prefix = posixpath.normpath(path) + "/"
        roots = [
            posixpath.normpath(mount["mountPath"]) + "/" for mount in self.container.get("volumeMounts", ())
        ]
        names = {name[len(prefix) :].partition("/")[0] for name in self.files if name.startswith(prefix)}
        known = names and prefix.startswith(tuple(roots))
        return "".join(f"{name}\n" for name in sorted(names)) if known else None

    def resolve(self, text: str, now: str) -> str:
        """Fill in the deferred values of a command's output."""
        return deferred.resolve(text, lambda kind, argument: self._deferred(kind, argument, now))

    def _spend(self, text: str) -> str:
        self.room -= len(text)
        return text if self.room >= 0 else ""

    def _deferred(self, kind: str, argument: str, now: str) -> str:
        match kind:
            case deferred.VARIABLE:
                return self._spend(self.variables.get(argument, ""))
            case deferred.REFERENCE:
                return self._spend(self.variables.get(argument, f"$({argument})"))
            case deferred.ENVIRONMENT:
                items = takewhile(lambda _: self.room >= 0, self.variables.items())
                return "".join(self._spend(f"{name}={value}\n") for name, value in items)
            case deferred.DATE:
                return now
            case deferred.HOSTNAME:
                return self.hostname
            case deferred.FILE | deferred.DIRECTORY:
                path = self.resolve(argument, now)
                text = self.read(path) if kind == deferred.FILE else self.list_directory(path)
                return f"[synod: {path} is not simulated]\n" if text is None else self._spend(text)
        return f"[synod: the output of {argument} is not simulated]"
