"""One client's access to a cluster. Every read and write of the endpoint passes here, and is authorised here."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from typing import Any

import msgspec
from msgspec.structs import replace

from app.i18n import translate
from app.kubeapi.cache import StoredObject
from app.kubeapi.endpoints import ENDPOINTS
from app.kubeapi.errors import failure, not_found, rejection
from app.kubeapi.ports import Cluster, SecretValues
from app.kubeapi.resources import Resource
from app.orchestration.api.secrets import reveal
from app.orchestration.manifests.render import resource_version
from app.orchestration.objects.api_status import ApiError
from app.orchestration.protocol.api_events import ClientAnswered
from app.orchestration.protocol.commands import READ, ApiRequest
from app.vocabulary.base import Refused

Document = dict[str, Any]
PAUSE_EVERY_S = 0.003
POLL_S = 0.25
"""How soon a waiting request notices that the run was paused."""
READ_ONLY = "you have read-only access to this cluster"
_HIDDEN = "Secret values are hidden from read-only clients"
_OMITTED = "this Secret has empty values because the run was saved without them"
_MANAGED = "only the cluster writes the Endpoints of a Service that has a selector"
_MAY_APPLY = "The request may still take effect"
_TIMEOUT = f"the storage nodes did not respond in time: they may have no quorum. {_MAY_APPLY}"


def with_pauses[T](items: Iterable[T]) -> Iterator[T]:
    """Yield the items of a list that may be long, and let other greenlets run every few milliseconds."""
    paused_s = time.perf_counter()
    for item in items:
        yield item
        if time.perf_counter() - paused_s > PAUSE_EVERY_S:
            time.sleep(1e-6)
            paused_s = time.perf_counter()


class WriteResult(msgspec.Struct, frozen=True):
    """The result of a write: the object as the write left it (or last was), and whether the write created or removed it."""

    document: Document
    created: bool
    removed: bool


class Client:
    """A client of a cluster, for the duration of one HTTP request.

    name: what the program calls itself. may_write: it has the drive role. warnings: for the response's headers.
    """

    def __init__(self, cluster: Cluster, name: str, may_write: bool) -> None:
        self.cluster, self.cache = cluster, cluster.cache
        self.name, self.may_write = name, may_write
        self.warnings: dict[str, None] = {}

    def document(
        self, stored: StoredObject, resource: Resource | None, secrets: SecretValues | None = None
    ) -> Document:
        """Render an object. Only a client that may write gets the values of Secrets."""
        self.cluster.save_clock()
        document = stored.document(resource, self.cache.clock)
        if stored.table != "Secret":
            return document
        values = self.cluster.secrets if secrets is None else secrets
        document, complete = reveal(document, values if self.may_write else {})
        if not complete:
            self.warnings[_OMITTED if self.may_write else _HIDDEN] = None
        return document

    @property
    def is_api_stopped(self) -> bool:
        """Whether the API server is down or paused. A run that does not play can be read all the same."""
        return self.cache.api_state != "up" and not self.cluster.paused

    def require_api(self, resource: Resource) -> None:
        """Raise ApiError if the API server has stopped."""
        if self.is_api_stopped:
            raise rejection(
                Refused("not-up", {"node": self.cache.api, "state": self.cache.api_state}), resource, ""
            )

    def require_revision(self, revision: int) -> None:
        """Raise ApiError if the store has not reached a revision."""
        if revision > self.cache.version:
            causes = [{"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}]
            wanted, current = resource_version(revision), resource_version(self.cache.version)
            raise ApiError(
                "Timeout", f"Too large resource version: {wanted}, current: {current}", {"causes": causes}
            )

    def refresh(self, resource: Resource, namespace: str, name: str) -> None:
        """Confirm with a quorum that the cache is current, as a linearizable read in etcd does.

        The cache has every acknowledged write in any case. The round trip makes reads depend on the simulated cluster, and
        is recorded as a command. A read-only client must not change the run, so it reads the cache directly.
        """
        if self.may_write and not self.cluster.paused:
            try:
                self._exchange(ApiRequest(READ, resource.table, name, namespace, self.name), resource)
            except ApiError:
                if not self.cluster.paused:
                    raise

    def get(self, resource: Resource, namespace: str, name: str) -> Document:
        """Return an object from the cache. Raises ApiError."""
        stored = self.cache.get(resource, namespace, name)
        if stored is None:
            raise not_found(resource, name)
        return self.document(stored, resource)

    def authorize_write(self) -> None:
        """Raise ApiError unless this client may change the cluster."""
        if not self.may_write:
            raise ApiError("Forbidden", READ_ONLY)

    def write(self, resource: Resource, request: ApiRequest, dry_run: bool = False) -> WriteResult:
        """Send a write and wait for its result. Raises ApiError."""
        self.authorize_write()
        if request.kind == ENDPOINTS and self.cache.derived.manages_endpoints(
            f"{request.namespace}/{request.name}"
        ):
            raise ApiError("Forbidden", f'endpoints "{request.name}" is forbidden: {_MANAGED}')
        request = replace(request, client=self.name)
        if dry_run:
            return self._dry_run(resource, request)
        response = self._exchange(request, resource)
        self.warnings |= dict.fromkeys(response.warnings)
        stored = self.cache.version_of(request.kind, response.key, int(response.version))
        if stored is None:
            raise ApiError(
                "Timeout", "the write succeeded, but its result is no longer cached: read the object"
            )
        return WriteResult(
            self.document(stored, resource), response.did == "created", response.did == "deleted"
        )

    def _dry_run(self, resource: Resource, request: ApiRequest) -> WriteResult:
        outcome = self.cluster.dry_run(request)
        if isinstance(outcome, Refused):
            raise rejection(outcome, resource, request.name)
        (result,), secrets = outcome
        fields, response = result.after or result.before, result.response
        if response.status != "ok" or fields is None:
            raise failure(response, resource, request.name)
        self.warnings |= dict.fromkeys(response.warnings)
        document = self.document(StoredObject(request.kind, result.key, fields), resource, secrets)
        # Nothing was stored, so there is no new version. `kubectl diff` would show one as a change.
        metadata = {name: value for name, value in document["metadata"].items() if name != "resourceVersion"}
        if result.before is not None:
            metadata["resourceVersion"] = resource_version(result.before["metadata"]["resourceVersion"])
        document = {**document, "metadata": metadata}
        return WriteResult(document, response.did == "created", response.did == "deleted")

    def _exchange(self, request: ApiRequest, resource: Resource) -> ClientAnswered:
        """Hand a request to the API server and return its successful response. Raises ApiError."""
        submitted = self.cluster.submit(request)
        if isinstance(submitted, Refused):
            raise rejection(submitted, resource, request.name)
        command, redacted = submitted
        if redacted:
            self.warnings[translate("import-redacted")] = None
        response = self._wait(command)
        if response.status == "unknown":
            raise ApiError("Timeout", _TIMEOUT)
        if response.status != "ok":
            raise failure(response, resource, request.name)
        return response

    def _wait(self, command: int) -> ClientAnswered:
        cache, until_s = self.cache, time.monotonic() + self.cluster.timeout_s
        while (response := cache.response(command)) is None:
            if cache.ended or cache.api_killed_seq > command:
                reason = cache.ended or "the API server was killed before it could answer"
                raise ApiError("ServiceUnavailable", f"{reason}. {_MAY_APPLY}")
            if self.cluster.paused:
                raise ApiError(
                    "ServiceUnavailable", f"the run was paused before the request was answered. {_MAY_APPLY}"
                )
            if time.monotonic() > until_s:
                raise ApiError("Timeout", _TIMEOUT)
            cache.wait_for_response(command, POLL_S)
        return response
