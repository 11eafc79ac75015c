"""Watches: each change once, in order, as it happens.

Source: kubernetes.io, "Kubernetes API Concepts", watch bookmarks and streaming lists.
"""

from __future__ import annotations

import select
import socket
import time
from collections.abc import Callable, Iterator
from typing import Any

import msgspec

from app.kubeapi.cache import Change, Stored
from app.kubeapi.client import Client
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.responses import Flushed, former
from app.kubeapi.resources import Resource
from app.kubeapi.selectors import Test, chosen_by
from app.orchestration.manifests.render import FIRST_VERSION, resource_version
from app.orchestration.status import ApiError

Document = dict[str, Any]
LOOK_S = 1.0
"""How soon it is noticed that a watcher is gone."""
BOOKMARK_S = 30.0


def watch(client: Client, asked: KubeRequest, resource: Resource) -> Flushed:
    """The changes from a version on; all that there is first, where none is named."""
    said = asked.query.get("resourceVersion", "")
    streaming = asked.says("sendInitialEvents")
    if streaming and asked.query.get("resourceVersionMatch") != "NotOlderThan":
        raise ApiError(
            "Invalid", 'resourceVersionMatch: Forbidden: sendInitialEvents requires "NotOlderThan"'
        )
    since = None if said in ("", "0") or streaming else asked.number("resourceVersion") - FIRST_VERSION
    if since is not None:
        client.cache.changes(resource, since)
    chosen = chosen_by(
        asked.query.get("labelSelector", ""), asked.query.get("fieldSelector", ""), asked.resource
    )
    watcher = _Watcher(client, asked, resource, chosen, streaming)
    return Flushed(watcher.lines(since), "application/json")


class _Watcher:
    """One open watch."""

    def __init__(
        self, client: Client, asked: KubeRequest, resource: Resource, chosen: Test, streaming: bool
    ) -> None:
        self.client, self.cache, self.resource = client, client.cache, resource
        self.form = former(asked, resource)
        self.plain = not (asked.as_table or asked.as_partial or resource.table == "Secret")
        self.bookmarks = asked.says("allowWatchBookmarks")
        self.streaming = streaming
        self.namespace, self.chosen = asked.namespace, chosen
        self.until_s = time.monotonic() + (asked.number("timeoutSeconds") or 3_600)
        self.gone = _gone(asked.request.environ)
        self.first = True

    def lines(self, since: int | None) -> Iterator[bytes]:
        """One JSON document a line, until time is up, the watcher leaves, or the run ends."""
        cache = self.cache
        if since is None:
            since, objects = cache.snapshot(self.resource)
            for one in objects:
                if self._wanted(one):
                    yield self._line("ADDED", one)
            if self.streaming:
                yield self._bookmark(since, {"k8s.io/initial-events-end": "true"})
        marked_s = time.monotonic()
        while not cache.ended and time.monotonic() < self.until_s and not self.gone():
            latest = cache.version
            try:
                changes = cache.changes(self.resource, since)
            except ApiError as error:
                yield _encoded("ERROR", error.body())
                return
            for change in changes:
                since = change.version
                line = self._told(change)
                if line:
                    marked_s = time.monotonic()
                    yield line
            since = max(since, latest) if not changes else since
            if self.bookmarks and time.monotonic() - marked_s > BOOKMARK_S:
                marked_s = time.monotonic()
                yield self._bookmark(since)
            self.client.cluster.touch()
            left_s = max(0.0, self.until_s - time.monotonic())
            cache.wait_beyond(since, min(LOOK_S, left_s), self.resource)
        if cache.ended:
            yield _encoded("ERROR", ApiError("Expired", cache.ended).body())

    def _told(self, change: Change) -> bytes:
        """An object that is chosen no more is gone for this watcher, and the other way round."""
        before, after = self._wanted(change.before), self._wanted(change.after)
        if after and change.after is not None:
            return self._line("MODIFIED" if before else "ADDED", change.after)
        if before and change.before is not None:
            return self._line("DELETED", change.before, change.version)
        return b""

    def _wanted(self, one: Stored | None) -> bool:
        if one is None:
            return False
        thing = one.document(self.resource, self.cache.clock)
        home = thing["metadata"].get("namespace")
        return (not self.namespace or home == self.namespace) and self.chosen(thing)

    def _line(self, kind: str, one: Stored, version: int = 0) -> bytes:
        thing = self.client.document(one, self.resource)
        if version:
            thing = {**thing, "metadata": {**thing["metadata"], "resourceVersion": resource_version(version)}}
        elif self.plain:
            return one.line(kind, self.resource, self.cache.clock)
        first, self.first = self.first, False
        return _encoded(kind, self.form(thing, first))

    def _bookmark(self, version: int, annotations: dict[str, str] | None = None) -> bytes:
        metadata: Document = {"resourceVersion": resource_version(version)}
        if annotations:
            metadata["annotations"] = annotations
        head = {"kind": self.resource.kind, "apiVersion": self.resource.api_version}
        return _encoded("BOOKMARK", {**head, "metadata": metadata})


def _encoded(kind: str, thing: Document) -> bytes:
    return msgspec.json.encode({"type": kind, "object": thing}) + b"\n"


def _gone(environ: Any) -> Callable[[], bool]:
    """Whether the other side has hung up: a watch without news would never notice."""
    found = environ.get("werkzeug.socket") or environ.get("gunicorn.socket")
    if found is None:
        raw = getattr(getattr(environ.get("wsgi.input"), "rfile", None), "raw", None)
        found = getattr(raw, "_sock", None)
    if found is None:
        return lambda: False

    def gone() -> bool:
        try:
            readable, _, _ = select.select([found], [], [], 0)
            return bool(readable) and found.recv(1, socket.MSG_PEEK) == b""
        except (OSError, ValueError):
            return True

    return gone
