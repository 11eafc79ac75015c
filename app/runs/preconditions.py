"""Adapt recorded API requests to another simulation version.

A recorded request carries the resource version and UID that its client saw. Another simulation version assigns different
ones, so the original outcome has to decide instead: a write that succeeded loses its preconditions, and a write that
failed is made to have no effect.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from app.orchestration.manifests.legacy import without_checksums
from app.runs.legacy import with_uuids
from app.runs.outcomes import FAILED, OK, UNKNOWN, Outcome, is_write
from app.runs.ports import StoredCommand

Plain = dict[str, Any]
NO_VERSION, NO_UID = "0", "failed-in-original-run"
"""No stored object has this resource version or UID."""
_FIELDS = ("resourceVersion", "uid")
_PATHS = tuple(f"/metadata/{field}" for field in _FIELDS)


class _Object:
    """What the earlier requests reveal about one object."""

    def __init__(self) -> None:
        self.replaced_version = -1
        self.uid = ""
        self.deleted = False
        self.old_uids: set[str] = set()

    def is_stale(self, request: Plain) -> bool:
        """Return whether an earlier write has made the request's preconditions false."""
        version = _version(request)
        return (version is not None and version <= self.replaced_version) or request.get(
            "uid"
        ) in self.old_uids

    def note_success(self, request: Plain) -> None:
        """Record that a request succeeded."""
        verb, uid = request.get("verb"), request.get("uid") or self.uid
        self.replaced_version = max(self.replaced_version, _version(request) or -1)
        if self.uid and (uid != self.uid or (verb == "create" and self.deleted)):
            self.old_uids.add(self.uid)
        self.uid, self.deleted = uid, verb in ("delete", "evict")


def adapt(commands: Sequence[StoredCommand], outcomes: Mapping[int, Outcome]) -> list[Plain]:
    """Return the commands to replay under another simulation version.

    outcomes: by command number. A request without one is assumed to have succeeded unless its preconditions were stale.
    """
    objects: dict[tuple[Any, ...], _Object] = {}

    def adapt_one(command: Plain, status: str) -> Plain:
        if command.get("type") == "together":
            # A failure does not say which part failed.
            each = OK if status == OK else UNKNOWN
            return {**command, "commands": [adapt_one(part, each) for part in command["commands"]]}
        command = without_checksums(with_uuids(command))
        if command.get("type") != "api-request" or not is_write(command):
            return command
        known = objects.setdefault(tuple(map(command.get, ("kind", "namespace", "name"))), _Object())
        if status == FAILED or (status == UNKNOWN and known.is_stale(command)):
            return _without_effect(command)
        known.note_success(command)
        return _unconditional(command)

    return [adapt_one(stored.command, outcomes.get(stored.n, Outcome()).status) for stored in commands]


def is_meant_to_fail(command: Plain) -> bool:
    """Return whether `adapt` gave a request preconditions that cannot hold."""
    return command.get("uid") == NO_UID


def _version(request: Plain) -> int | None:
    text = str(request.get("resource_version", ""))
    return int(text) if text.isdecimal() and len(text) < 20 else None


def _without_effect(request: Plain) -> Plain:
    """Keep the request, so that the UIDs of later objects, which owner references name, stay the same."""
    return {**request, "resource_version": NO_VERSION, "uid": NO_UID}


def _unconditional(request: Plain) -> Plain:
    cleared = {name: "" if name in ("resource_version", "uid") else value for name, value in request.items()}
    try:
        before = msgspec.json.decode(request.get("object", ""))
    except msgspec.DecodeError, RecursionError:
        return cleared
    after = _without_preconditions(before)
    return cleared if after == before else {**cleared, "object": msgspec.json.encode(after).decode()}


def _without_preconditions(body: Any) -> Any:
    """Remove the resource version and UID from an object, a merge patch or a JSON patch."""
    if isinstance(body, list):
        return [step for step in body if not (isinstance(step, dict) and step.get("path") in _PATHS)]
    if not isinstance(body, dict) or not isinstance(body.get("metadata"), dict):
        return body
    return {**body, "metadata": {key: value for key, value in body["metadata"].items() if key not in _FIELDS}}
