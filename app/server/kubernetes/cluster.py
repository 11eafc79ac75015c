"""One cluster as Kubernetes clients use it: requests become commands to its API server, whose answer is waited for."""

from __future__ import annotations

import time
import uuid
from typing import TYPE_CHECKING, Any

import msgspec

from app.history.written import WrittenObjects
from app.kubeapi.applying import Wanted, applied, given_up
from app.kubeapi.cache import ObjectCache, Stored, template_mark
from app.kubeapi.documents import revision_of, storable, versioned
from app.kubeapi.resources import Resource
from app.kubeapi.validation import invalid, with_data, with_rest
from app.orchestration.api.events import ClientAnswered
from app.orchestration.commands import ApiRequest
from app.orchestration.status import ApiError
from app.runs.live import LiveRun
from app.server.errors import RefusedError, refused_dict
from app.vocabulary.base import Refused

if TYPE_CHECKING:
    from app.server.service import Synod

Document = dict[str, Any]
TEMPLATE = "template"
"""Under this kind, templates are kept beside the objects: a rollout may go back to one that no object has now."""
TRIES = 5
"""How often a patch is made again because somebody else wrote meanwhile."""
LOOK_S = 0.25
"""How soon a request notices that the run was paused."""
_UNKNOWN = "the storage nodes did not answer in time: they may have no majority. The request may still have taken effect"


class Cluster:
    """managers: what server-side apply knows, by kind and key of the object."""

    def __init__(
        self,
        synod: Synod,
        live: LiveRun,
        cache: ObjectCache,
        written: WrittenObjects,
        managers: dict[tuple[str, str], Wanted],
    ) -> None:
        self.live, self.cache = live, cache
        self._synod, self._written, self._managers = synod, written, managers
        self._kept = set(cache.templates)

    @property
    def paused(self) -> bool:
        return not self.live.pace.playing

    # -- reading --------------------------------------------------------------------------------------

    def refresh(self, resource: Resource, namespace: str, name: str, client: str) -> None:
        """Know every write that was answered before now. A paused run stands still, so that nothing can be newer."""
        if not self.paused:
            self._ask(
                ApiRequest("read", resource.table, name, namespace, client),
                resource,
            )

    def get(self, resource: Resource, namespace: str, name: str) -> Document:
        """Raises: ApiError."""
        found = self.cache.get(resource, namespace, name)
        if found is None:
            raise _not_found(resource, name)
        return found.document(resource, self.cache.clock)

    # -- writing --------------------------------------------------------------------------------------

    def create(self, resource: Resource, new: Document, client: str, dry: bool = False) -> Document:
        """Raises: ApiError."""
        metadata = new.get("metadata") or {}
        name, namespace = str(metadata.get("name", "")), str(metadata.get("namespace", ""))
        return self._write("create", resource, namespace, name, new, client, dry)

    def replace(
        self, resource: Resource, namespace: str, name: str, new: Document, client: str, dry: bool = False
    ) -> Document:
        """Raises: ApiError."""
        current = self.get(resource, namespace, name)
        if _same(current, new):
            return current
        return self._write("update", resource, namespace, name, new, client, dry)

    def change(
        self, resource: Resource, namespace: str, name: str, how: Any, client: str, dry: bool = False
    ) -> Document:
        """What `how` makes of the present object, again if somebody else wrote meanwhile. Raises: ApiError."""
        for number in range(1, TRIES + 1):
            current = self.get(resource, namespace, name)
            new = how(current)
            if not isinstance(new, dict):
                raise ApiError("Invalid", "the patch leaves no object")
            said = (new.get("metadata") or {}).get("resourceVersion")
            version = current["metadata"]["resourceVersion"]
            if _same(current, new):
                return current
            new = {**new, "metadata": {**new["metadata"], "resourceVersion": said or version}}
            try:
                return self._write("update", resource, namespace, name, new, client, dry)
            except ApiError as error:
                if error.reason != "Conflict" or said != version or number == TRIES:
                    raise
        raise AssertionError("the last try returns or raises")

    def apply(
        self, resource: Resource, namespace: str, name: str, new: Document, manager: str, force: bool, client: str,
        dry: bool = False,
    ) -> tuple[Document, bool]:  # fmt: skip
        """Server-side apply: (the object, whether it is new). Raises: ApiError."""
        key = (resource.table, f"{namespace}/{name}" if namespace else name)
        wanted = self._managers.get(key, {})
        if self.cache.get(resource, namespace, name) is None:
            made, created = self.create(resource, new, client, dry), True
            wanted = {}
        else:
            made, created = (
                self.change(
                    resource, namespace, name,
                    lambda current: applied(current, wanted, manager, new, force), client, dry,
                ),
                False,
            )  # fmt: skip
        if not dry:
            self._managers[key] = given_up(wanted, manager, new)
            self._keep(resource, key[1], made)
        return made, created

    def delete(
        self, resource: Resource, namespace: str, name: str, options: Document, client: str
    ) -> Document | None:
        """The object as it terminates, or None: it is gone. Raises: ApiError."""
        before = self.get(resource, namespace, name)
        wanted = (options.get("preconditions") or {}).get("uid")
        if wanted and wanted != before["metadata"].get("uid"):
            raise ApiError(
                "Conflict",
                f"Precondition failed: UID in precondition: {wanted}, UID in object meta: {before['metadata'].get('uid')}",
            )
        if "All" in (options.get("dryRun") or ()):
            return before
        grace = options.get("gracePeriodSeconds")
        orphan = "Orphan" if options.get("orphanDependents") else "Background"
        found = self.cache.get(resource, namespace, name)
        request = ApiRequest(
            "delete", resource.table if found is None else found.table, name, namespace, client,
            uid=before["metadata"].get("uid", ""), propagation=options.get("propagationPolicy") or orphan,
            grace_seconds=grace, force=grace == 0 and resource.kind == "Pod",
        )  # fmt: skip
        self._ask(request, resource)
        self._forget(resource, f"{namespace}/{name}" if namespace else name)
        left = self.cache.get(resource, namespace, name)
        return (
            None
            if left is None or left.uid != before["metadata"].get("uid")
            else self.get(resource, namespace, name)
        )

    def evict(self, resource: Resource, namespace: str, name: str, options: Document, client: str) -> None:
        """Raises: ApiError, TooManyRequests where a PodDisruptionBudget forbids it."""
        before = self.get(resource, namespace, name)
        if "All" not in (options.get("dryRun") or ()):
            uid = (options.get("preconditions") or {}).get("uid") or before["metadata"]["uid"]
            self._ask(ApiRequest("evict", "Pod", name, namespace, client, uid=uid), resource)

    def bind(self, resource: Resource, namespace: str, name: str, node: str, client: str) -> None:
        """What a scheduler of somebody else's decided. Raises: ApiError."""
        before = self.get(resource, namespace, name)
        version = revision_of(before["metadata"]["resourceVersion"])
        self._ask(
            ApiRequest("bind", "Pod", name, namespace, client, resource_version=version, node=node), resource
        )

    # -- the way there --------------------------------------------------------------------------------

    def _write(
        self, verb: str, resource: Resource, namespace: str, name: str, new: Document, client: str, dry: bool
    ) -> Document:
        metadata = new.get("metadata") or {}
        new = with_data(new)
        kept = with_rest(resource, storable(resource, new))
        version = revision_of(str(metadata.get("resourceVersion") or "")) if verb == "update" else ""
        uid = str(metadata.get("uid") or "") if verb == "update" else ""
        request = ApiRequest(
            verb, resource.table, name, namespace, client, msgspec.json.encode(kept).decode(), version, uid
        )
        if dry:
            return self._rehearsed(request, resource, new)
        key = f"{namespace}/{name}" if namespace else name
        self.cache.stage(resource.table, key, new)
        try:
            answer = self._ask(request, resource)
        finally:
            self.cache.unstage(resource.table, key)
        self.cache.attach(resource.table, answer.key, new)
        found = self.cache.tables.get(resource.table, {}).get(answer.key)
        if found is None:
            return {**new, "metadata": {**metadata, "uid": answer.uid}}
        self._keep(resource, answer.key, new)
        return found.document(resource, self.cache.clock)

    def _keep(self, resource: Resource, key: str, new: Document) -> None:
        one = self.cache.tables.get(resource.table, {}).get(key)
        if one is not None:
            data = {"object": new, "managers": self._managers.get((resource.table, key), {})}
            self._written.put(self.live.run, (resource.table, key), one.uid, data)
            mark = template_mark(resource.table, one.fields)
            if mark in self.cache.templates and mark not in self._kept:
                self._kept.add(mark)
                template = {"object": self.cache.templates[mark]}
                self._written.put(self.live.run, (TEMPLATE, mark), "", template)

    def _forget(self, resource: Resource, key: str) -> None:
        self._managers.pop((resource.table, key), None)
        if self.cache.tables.get(resource.table, {}).get(key) is None:
            self._written.put(self.live.run, (resource.table, key), "", None)

    def _rehearsed(self, request: ApiRequest, resource: Resource, new: Document) -> Document:
        """What the write would give; nothing is written."""
        answer = self._synod.ask(lambda: self.live.body.world.rehearse(request))
        if isinstance(answer, Refused):
            raise invalid(answer, resource, request.name, refused_dict(answer)["sentence"])
        (found,) = answer
        if found.status != "ok" or found.after is None:
            raise _failed(resource, request.name, found.why or found.status, found.message)
        return Stored(resource.table, found.key, found.after, new).document(resource, self.cache.clock)

    def _ask(self, request: ApiRequest, resource: Resource) -> ClientAnswered:
        """Hand a request to the API server, and wait for its answer. Raises: ApiError."""
        if self.paused:
            now_s = self.live.body.world.now_us / 1_000_000
            raise ApiError(
                "ServiceUnavailable", f"the run is paused at {now_s:.3f} s: play it, and ask again"
            )
        try:
            taken = self._synod.command(self.live.run, uuid.uuid4().hex, _plain(request))
        except RefusedError as error:
            raise ApiError("ServiceUnavailable", str(error)) from None
        if isinstance(taken, Refused):
            raise invalid(taken, resource, request.name, refused_dict(taken)["sentence"])
        answer = self._answer(taken.seq)
        if answer.status == "unknown":
            raise ApiError("Timeout", _UNKNOWN)
        if answer.status != "ok":
            raise _failed(resource, request.name, answer.why or answer.status, answer.message)
        return answer

    def _answer(self, command: int) -> ClientAnswered:
        cache, until_s = self.cache, time.monotonic() + self._synod.settings.api_timeout_s
        while (answer := cache.answer(command)) is None:
            if cache.ended or cache.api_lost > command:
                raise ApiError(
                    "ServiceUnavailable", cache.ended or "the API server was killed before it could answer"
                )
            if self.paused:
                raise ApiError("ServiceUnavailable", "the run was paused before the request was answered")
            if time.monotonic() > until_s:
                raise ApiError("Timeout", _UNKNOWN)
            cache.wait_for_answer(command, LOOK_S)
        return answer


def _plain(request: ApiRequest) -> dict[str, Any]:
    found: dict[str, Any] = msgspec.to_builtins(request)
    return found


def _same(current: Document, new: Document) -> bool:
    """Whether a write would change nothing."""
    before, after = (
        {**one, "metadata": {**one["metadata"], "resourceVersion": ""}} for one in (current, new)
    )
    return before == after


def _not_found(resource: Resource, name: str) -> ApiError:
    details = {"name": name, "group": resource.group, "kind": resource.name}
    return ApiError("NotFound", f'{resource.grouped} "{name}" not found', details)


def _failed(resource: Resource, name: str, why: str, message: str) -> ApiError:
    """What the store refused."""
    details: Document = {"name": name, "group": resource.group, "kind": resource.name}
    if why == "TooManyRequests":
        full, _, needs = message.partition(" The disruption budget ")
        causes = [{"reason": "DisruptionBudget", "message": f"The disruption budget {needs}"}]
        return ApiError(why, full, {"causes": causes})
    return ApiError(why, message or why, details)


__all__ = ["Cluster", "versioned"]
