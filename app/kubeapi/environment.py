"""What a container sees: its environment variables, and the files of its ConfigMap and Secret volumes.

Secrets are read through the client, so a read-only client gets empty values.
Source: kubernetes/kubernetes, pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables); kubernetes.io, "Downward API".
"""

from __future__ import annotations

import base64
import posixpath
import re
from collections.abc import Iterator
from datetime import datetime
from functools import cached_property
from itertools import takewhile
from typing import Any

from app.kubeapi.cache import StoredObject
from app.kubeapi.client import Client
from app.orchestration.containers.command import expand_references
from app.orchestration.containers.config_references import ENV_FROM, SECRET, VALUE_FROM, volume_sources
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.default_objects import API_SERVICE
from app.orchestration.objects.pod import COMPLETION_INDEX
from app.orchestration.objects.quantity import parse_quantity
from app.orchestration.shell import deferred

Document = dict[str, Any]
OUTPUT_MAX_CHARS = 4_000_000
_SUBSCRIPT = re.compile(r"metadata\.(labels|annotations)\['(.*)'\]")
_FIELD_DEFAULTS = {"spec.serviceAccountName": "default"}
_CHANGED = (
    '{} "{}" may have changed since the container started, and Synod does not have its earlier values:'
    " the output uses later ones"
)
_ABSENT = '{} "{}" was not found, so its values are missing from the output'


def reads_variables(command_line: str) -> bool:
    """Check whether a command may read environment variables."""
    return "$" in command_line or "env" in command_line


def _service_variables(service: Document) -> dict[str, str]:
    """Return the variables that describe a Service. Source: pkg/kubelet/envvars/envvars.go."""
    address, ports = service["spec"].get("clusterIP"), service["spec"].get("ports")
    if address in (None, "", "None") or not ports:
        return {}
    found = {"SERVICE_HOST": address, "SERVICE_PORT": str(ports[0]["port"])}
    found |= {f"SERVICE_PORT_{port['name']}": str(port["port"]) for port in ports if port.get("name")}
    for port in ports:
        number, protocol = str(port["port"]), port.get("protocol", "TCP").lower()
        url, link = f"{protocol}://{address}:{number}", f"PORT_{number}_{protocol}"
        found.setdefault("PORT", url)
        found |= {link: url, f"{link}_PROTO": protocol, f"{link}_PORT": number, f"{link}_ADDR": address}
    prefix = service["metadata"]["name"]
    return {f"{prefix}_{name}".upper().replace("-", "_"): value for name, value in found.items()}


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
        self._sources: dict[tuple[str, str, int | None], dict[str, str] | None] = {}

    @cached_property
    def node(self) -> Document:
        stored = self.client.cache.tables.get("Node", {}).get(self.pod["spec"].get("nodeName", ""))
        return {} if stored is None else self.client.document(stored, None)

    @cached_property
    def variables(self) -> dict[str, str]:
        """The variables, with the values that their sources had when the container started."""
        found = {"HOSTNAME": self.hostname}
        for service in self._services():
            found |= _service_variables(service)
        for item in filter(None, self.container.get("envFrom", ())):
            for field, kind in ENV_FROM.items():
                data = self._at_start(kind, item[field]) if field in item else {}
                found |= {item.get("prefix", "") + key: value for key, value in sorted(data.items())}
        for item in filter(None, self.container.get("env", ())):
            source = item.get("valueFrom")
            value = (
                self._value(source, self._pod_at_start)
                if source
                else expand_references(item.get("value", ""), found.get)
            )
            if value is not None:
                found[item.get("name", "")] = value
        index = (self.pod["metadata"].get("annotations") or {}).get(COMPLETION_INDEX)
        if index is not None:
            found.setdefault("JOB_COMPLETION_INDEX", index)
        return found

    def _services(self) -> list[Document]:
        """Return the API server's Service, and those that the pod's namespace had when the container started."""
        cache = self.client.cache
        resource = cache.resource("", "v1", "services")
        try:
            _, services = cache.snapshot(resource, self._start)
        except ApiError:
            _, services = cache.snapshot(resource)
            services = [
                it for it in services if it.fields["metadata"].get("creationTimestamp", 0) <= self.started_us
            ]
        linked = self.pod["spec"].get("enableServiceLinks", True)
        found = [cache.tables.get("Service", {}).get(f"default/{API_SERVICE}")]
        found += [it for it in services if linked and it.namespace == self.namespace]
        return [self.client.document(it, None) for it in found if it is not None]

    @cached_property
    def _history(self) -> list[StoredObject]:
        return self.client.cache.versions("Pod", f"{self.namespace}/{self.pod['metadata']['name']}")

    @cached_property
    def _start(self) -> int:
        """The earliest known revision at which the pod's status shows this run."""
        revision = self.client.cache.version
        for stored in self._history:
            status = stored.fields.get("status", {})
            entries = (*status.get("containerStatuses", ()), *status.get("initContainerStatuses", ()))
            own: Document = next((item for item in entries if item["name"] == self.container["name"]), {})
            states = (*own.get("state", {}).values(), *own.get("lastState", {}).values())
            if any(state.get("startedAt") == self.started_us for state in states):
                revision = stored.version
        return revision

    @cached_property
    def _certain(self) -> int:
        """A revision that is known not to be later than the container's start.

        If the cache does not reach back that far, it is that of the last Event before the start.
        """
        if any(stored.version < self._start for stored in self._history):
            return self._start
        events = list(self.client.cache.tables.get("Event", {}).values())
        return max(
            (it.version for it in events if it.fields.get("lastTimestamp", 0) <= self.started_us), default=0
        )

    def _data(self, kind: str, name: str, revision: int | None, optional: bool) -> dict[str, str]:
        """Return the values of a ConfigMap or Secret, now or at a revision. Warn the client if they are not known."""
        cache, key = self.client.cache, f"{self.namespace}/{name}"
        if (kind, name, revision) not in self._sources:
            stored = (
                cache.tables.get(kind, {}).get(key) if revision is None else cache.as_of(kind, key, revision)
            )
            self._sources[kind, name, revision] = None if stored is None else self._values(stored)
            if stored is not None and revision is not None and stored.version > self._certain:
                self.client.warnings[_CHANGED.format(kind, name)] = None
        data = self._sources[kind, name, revision]
        if data is None and not optional:
            self.client.warnings[_ABSENT.format(kind, name)] = None
        return data or {}

    def _values(self, stored: StoredObject) -> dict[str, str]:
        data = self.client.document(stored, None).get("data", {})
        if stored.table == SECRET:
            return {key: base64.b64decode(value).decode(errors="replace") for key, value in data.items()}
        return dict(data)

    def _at_start(self, kind: str, selector: Document) -> dict[str, str]:
        return self._data(kind, selector.get("name", ""), self._start, bool(selector.get("optional")))

    @cached_property
    def _pod_at_start(self) -> Document:
        """The pod, with the labels and annotations that it had when the container started."""
        stored = next((it for it in self._history if it.version == self._start), None)
        return (
            self.pod
            if stored is None
            else {**self.pod, "metadata": self.client.document(stored, None)["metadata"]}
        )

    def _value(self, source: Document, pod: Document) -> str | None:
        for field, kind in VALUE_FROM.items():
            if selector := source.get(field):
                return self._at_start(kind, selector).get(selector.get("key", ""))
        if "fieldRef" in source:
            return self._field(source["fieldRef"].get("fieldPath", ""), pod)
        return self._resource(source["resourceFieldRef"]) if "resourceFieldRef" in source else None

    def _field(self, path: str, pod: Document) -> str:
        subscript = _SUBSCRIPT.fullmatch(path)
        value: Any = pod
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
            data = self._data(kind, name, revision, bool(selector.get("optional")))
            paths = [(item.get("key"), item.get("path", "")) for item in selector.get("items", ()) if item]
            yield from (
                (path, data[key]) for key, path in paths or zip(data, data, strict=True) if key in data
            )
        for source in (volume, *filter(None, volume.get("projected", {}).get("sources", ()))):
            for item in filter(None, source.get("downwardAPI", {}).get("items", ())):
                yield item.get("path", ""), self._value(item, self.pod) or ""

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
                return " UTC ".join(datetime.fromisoformat(now).ctime().rsplit(" ", 1))
            case deferred.HOSTNAME:
                return self.hostname
            case deferred.FILE | deferred.DIRECTORY:
                path = self.resolve(argument, now)
                text = self.read(path) if kind == deferred.FILE else self.list_directory(path)
                return f"[synod: {path} is not simulated]\n" if text is None else self._spend(text)
        return f"[synod: the output of {argument} is not simulated]"
