"""The objects of a run as clients follow them: a fold of its log, with the latest changes.

Source: kubernetes.io, "Kubernetes API Concepts", efficient detection of changes.
"""

from __future__ import annotations

import threading
from collections import deque
from collections.abc import Iterable
from itertools import chain, takewhile
from operator import attrgetter
from typing import Any, NamedTuple

import msgspec

from app.kubeapi.clock import Clock
from app.kubeapi.resources import Resource, built_in, defined_by
from app.orchestration.api.events import ClientAnswered
from app.orchestration.events import (
    ClusterBegan,
    EventsRecorded,
    ObjectDeleted,
    ObjectStored,
    UsageMeasured,
)
from app.orchestration.manifests.render import to_document
from app.orchestration.manifests.shapes import NODE_LEASES, new_event
from app.orchestration.objects import KINDS
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import Lease
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured
from app.orchestration.status import ApiError
from app.vocabulary.base import Entry, Fields, Picture
from app.vocabulary.events import NodeKilled

WINDOW = 10_000
"""Changes of a kind that are kept for whoever comes back."""
ANSWERS_KEPT = 1_000
_HEEDED = frozenset(
    (ClientAnswered, ClusterBegan, EventsRecorded, NodeKilled, ObjectDeleted, ObjectStored, UsageMeasured)
)


def object_of(table: str, fields: Fields) -> KubeObject:
    """Convert an object's fields in the cluster state back to its struct."""
    return msgspec.convert(fields, KINDS.get(table, Unstructured), strict=False)


class Stored:
    """One immutable version of an object. path: `namespace/name`, by which lists are sorted."""

    __slots__ = ("_lines", "_shown", "fields", "key", "namespace", "path", "table", "version")

    def __init__(self, table: str, key: str, fields: Fields) -> None:
        self.table, self.key, self.fields = table, key, fields
        metadata = fields["metadata"]
        self.version = int(metadata.get("resourceVersion", 0))
        self.namespace: str = NODE_LEASES if table == Lease.KIND else metadata.get("namespace", "")
        self.path = f"{self.namespace}/{metadata['name']}"
        self._shown: dict[str, Fields] = {}
        self._lines: dict[str, bytes] = {}

    def document(self, resource: Resource | None, clock: Clock) -> Fields:
        """Return the document in a resource's API version, with Secret placeholders. It is shared: do not change it."""
        version = "" if resource is None else resource.api_version
        found = self._shown.get(version)
        if found is None:
            found = to_document(object_of(self.table, self.fields), clock)
            found["apiVersion"] = version or found["apiVersion"]
            found = self._shown[version] = new_event(found) if version == "events.k8s.io/v1" else found
        return found

    def line(self, kind: str, resource: Resource, clock: Clock) -> bytes:
        """The event of a watch; made once for all who watch."""
        name = f"{kind} {resource.api_version}"
        found = self._lines.get(name)
        if found is None:
            event = {"type": kind, "object": self.document(resource, clock)}
            found = self._lines[name] = msgspec.json.encode(event) + b"\n"
        return found


class Change(NamedTuple):
    """before, after: None where there was, or is, no such object."""

    version: int
    before: Stored | None
    after: Stored | None


class ObjectCache:
    """What clients list and watch. `hear` is called in the loop, with every entry; all else from anywhere.

    version: the latest revision of the store that is known here.
    usage: node -> (pod, milli-cpu, bytes) of each that runs there.
    api_lost: the entry with which the API server was killed last.
    ended: why it is followed no more, or "".
    moved, answered: who waits for objects is not woken by the answers to others, which are as many.
    """

    def __init__(self, picture: Picture, clock: Clock) -> None:
        self.clock = clock
        self.version = 0
        self.api_lost = -1
        self.ended = ""
        self._api = next((node for node, it in picture.get("node", {}).items() if it["role"] == "api"), "")
        self.moved, self.answered = threading.Condition(), threading.Condition()
        self.tables: dict[str, dict[str, Stored]] = {}
        self.usage: dict[str, Any] = {
            node: memory["usage"] for node, memory in picture.get("memory", {}).items() if "usage" in memory
        }
        self._changes: dict[str, deque[Change]] = {}
        self._answers: dict[int, ClientAnswered] = {}
        self._custom: tuple[Resource, ...] = ()
        for table, things in picture.items():
            if _is_table(table):
                self.tables[table] = {key: Stored(table, key, fields) for key, fields in things.items()}
                self.version = max([self.version, *(one.version for one in self.tables[table].values())])
        self._begun = self.version
        self._define()

    # -- in the loop ----------------------------------------------------------------------------------

    def heeds(self, entry: Entry) -> bool:
        """Whether an entry may tell of objects, answers or the API server."""
        return type(entry.event) in _HEEDED

    def hear(self, entry: Entry) -> None:
        """Take in an entry of the log."""
        event, awaited = entry.event, self.answered
        if type(event) is ClientAnswered:
            self._answers[event.command] = event
            while len(self._answers) > ANSWERS_KEPT:
                del self._answers[next(iter(self._answers))]
        elif type(event) is NodeKilled:
            if event.node == self._api:
                self.api_lost = entry.seq
        elif type(event) is UsageMeasured:
            self.usage[event.node] = event.pods
            return
        else:
            changes = [one for one in event.changes() if _is_table(one[0])]
            if not changes:
                return
            gone = int(getattr(event, "resource_version", 0) or 0)
            with self.moved:
                for table, key, fields in changes:
                    self._change(table, key, fields, gone)
            awaited = self.moved
        with awaited:
            awaited.notify_all()

    def _change(self, table: str, key: str, fields: Fields | None, gone: int) -> None:
        things = self.tables.setdefault(table, {})
        before = things.get(key)
        after = None
        if fields is None:
            things.pop(key, None)
            self.version = max(self.version, gone)
        else:
            after = things[key] = Stored(table, key, fields)
            self.version = max(self.version, after.version)
        self._changes.setdefault(table, deque(maxlen=WINDOW)).append(Change(self.version, before, after))
        if table == DEFINITION:
            self._define()

    def end(self, why: str) -> None:
        """The run is followed no more: all who watch are told."""
        self.ended = why
        for awaited in (self.moved, self.answered):
            with awaited:
                awaited.notify_all()

    # -- what clients ask -----------------------------------------------------------------------------

    @property
    def resources(self) -> tuple[Resource, ...]:
        return (*built_in(), *self._custom)

    def resource(self, group: str, version: str, name: str) -> Resource:
        """Raises: ApiError."""
        for one in self.resources:
            if (one.group, one.version, one.name) == (group, version, name):
                return one
        raise ApiError("NotFound", "the server could not find the requested resource")

    def get(self, resource: Resource, namespace: str, name: str) -> Stored | None:
        key = f"{namespace}/{name}" if namespace else name
        for table in resource.tables:
            found = self.tables.get(table, {}).get(name if table == "Lease" else key)
            if found is not None:
                return found
        return None

    def snapshot(self, resource: Resource, version: int | None = None) -> tuple[int, list[Stored]]:
        """Return a revision (by default the latest) and a resource's objects at it, sorted. Raises ApiError."""
        with self.moved:
            objects = {
                (table, key): one
                for table in resource.tables
                for key, one in self.tables.get(table, {}).items()
            }
            for change in [] if version is None else reversed(self.changes(resource, version)):
                if change.after is not None:
                    del objects[change.after.table, change.after.key]
                if change.before is not None:
                    objects[change.before.table, change.before.key] = change.before
            return self.version if version is None else version, sorted(
                objects.values(), key=attrgetter("path")
            )

    def version_of(self, table: str, key: str, version: int) -> Stored | None:
        """Return one version of an object, if it is current or among the recent changes."""
        with self.moved:
            earlier = (change.before for change in reversed(self._changes.get(table, ())))
            candidates = chain([self.tables.get(table, {}).get(key)], earlier)
            return next((one for one in candidates if one and (one.key, one.version) == (key, version)), None)

    def answer(self, command: int) -> ClientAnswered | None:
        """What api1 said to the request that is this entry, if it did."""
        return self._answers.get(command)

    def changes(self, resource: Resource, since: int) -> list[Change]:
        """Those after a revision, in order. Raises: ApiError when some of them are not known any more."""
        found: list[Change] = []
        for table in resource.tables:
            known = self._changes.get(table) or deque()
            oldest = known[0].version - 1 if len(known) == WINDOW else self._begun
            if since < oldest:
                raise ApiError("Expired", f"too old resource version: {since + 1_000} ({oldest + 1_000})")
            new: list[Change] = []
            with self.moved:
                new += takewhile(lambda change: change.version > since, reversed(known))
            found += reversed(new)
        return sorted(found, key=lambda change: change.version) if len(resource.tables) > 1 else found

    def wait_for_answer(self, command: int, timeout_s: float) -> None:
        """Until api1 answered this request or was killed, time is up, or the run is followed no more."""

        def settled() -> bool:
            return command in self._answers or self.api_lost > command or bool(self.ended)

        with self.answered:
            self.answered.wait_for(settled, timeout_s)

    def wait_beyond(self, version: int, timeout_s: float, resource: Resource | None = None) -> None:
        """Until something was written after this revision, time is up, or the run is followed no more.

        resource: an object of this one.
        """

        def written() -> bool:
            if self.ended or resource is None:
                return bool(self.ended) or self.version > version
            latest = (self._changes[table][-1] for table in resource.tables if self._changes.get(table))
            return any(change.version > version for change in latest)

        with self.moved:
            self.moved.wait_for(written, timeout_s)

    def _define(self) -> None:
        definitions: Iterable[Any] = self.tables.get(DEFINITION, {}).values()
        self._custom = tuple(defined_by([one.fields["content"] for one in definitions]))


def _is_table(kind: str) -> bool:
    """Whether entities of the picture are objects of the store."""
    return kind in KINDS or kind in KNOWN or "." in kind


__all__ = ["Change", "ObjectCache", "Stored", "object_of"]
