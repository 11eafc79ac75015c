"""Remove the credentials from objects that come from a real cluster, before anything records them.

An object comes from a real cluster if it has a UID that Synod did not issue. A manifest that a user wrote has none.
Redaction replaces that UID too, so a recorded command passes through unchanged.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from typing import Any

import msgspec

from app.i18n import translate
from app.orchestration.manifests.incoming import as_plain_list
from app.orchestration.objects.hashing import client_uid, public_uid
from app.orchestration.objects.meta import IMPORTED_UID, key_of
from app.orchestration.objects.redacted import is_placeholder
from app.orchestration.objects.unstructured import table_of
from app.scenarios.document import warn_once
from app.scenarios.redaction.fields import Redactor

__all__ = ["HasObject", "Redactor", "redact_command", "redact_objects"]

Plain = dict[str, Any]
HasObject = Callable[[str, str, str], bool]
"""See `World.has_object`."""
BOOTS_MAX, CREATED_MAX = 5, 10_000
"""So many starts of the API server, and so many objects of each, are recognised even if their run is not known."""


def redact_command(
    command: Plain, redactor: Redactor | None = None, has_object: HasObject = lambda *_: False
) -> Plain:
    """Return a new command without credentials, or the same object if it has none.

    redactor: that of the run's earlier commands, so that equal values get equal placeholders.
    """
    redactor = redactor or Redactor()
    match command:
        case {"type": "together", "commands": [*parts]}:
            field, value = "commands", command["commands"]
            redacted = [redact_command(one, redactor, has_object) for one in parts]
            changed: Any = value if redacted == parts else redacted
        case {"type": "submit-manifest", "manifest": str(value)}:
            field, changed = "manifest", _in_json(value, partial(_objects, redactor, has_object))
        case {"type": "api-request", "object": str(value)}:
            redact = partial(_object, redactor, has_object, str(command.get("kind")), command)
            field, changed = "object", _in_json(value, redact)
        case {"type": "restore-objects", "objects": str(value)}:
            field, changed = "objects", _in_json(value, partial(_restored, redactor))
        case _:
            return command
    return command if changed is value else {**command, field: changed}


def redact_objects(objects: Any) -> Any:
    """Return the objects of a scenario without credentials, and log a warning if they had any."""
    try:
        text = msgspec.json.encode(objects).decode()
    except TypeError, ValueError, RecursionError:
        return objects  # The scenario is rejected.
    if (redacted := _in_json(text, partial(_objects, Redactor(), lambda *_: False))) is text:
        return objects
    warn_once(translate("import-redacted"))
    return msgspec.json.decode(redacted)


def _in_json(text: str, change: Callable[[Any], Any]) -> str:
    """Apply `change` to JSON text. Malformed text stays as it is, because admission rejects it."""
    if '"uid"' not in text and "\\u" not in text:
        return text
    try:
        before = msgspec.json.decode(text)
        after = change(before)
        return text if after == before else msgspec.json.encode(after).decode()
    except msgspec.DecodeError, RecursionError:
        return text


def _objects(redactor: Redactor, has_object: HasObject, value: Any) -> Any:
    """Redact the objects in a document or a list of them."""
    match as_plain_list(value):
        case [*documents]:
            return [_objects(redactor, has_object, one) for one in documents]
        case {"kind": "List", "items": [*items]}:
            redacted = _objects(redactor, has_object, items)
            return value if redacted == items else {**value, "items": redacted}
        case {"apiVersion": str(version), "kind": str(kind), "metadata": dict(metadata)}:
            return _object(redactor, has_object, table_of(version, kind), metadata, value)
    return value


def _object(redactor: Redactor, has_object: HasObject, table: str, names: Plain, document: Any) -> Any:
    """Redact an object, or a patch: the one that `kubectl apply` makes from a real object has its UID."""
    match document:
        case {"metadata": {"uid": str(uid)}} if uid and not is_placeholder(uid):
            key = key_of(str(names.get("namespace") or "default"), str(names.get("name")))
            if has_object(table, key, public_uid(uid)) or public_uid(uid) in _issued():
                return document
            if (redacted := redactor.document(document, table)) != document:
                return {**redacted, "metadata": {**redacted["metadata"], "uid": redactor.placeholder(uid)}}
    return document


def _restored(redactor: Redactor, value: Any) -> Any:
    """Redact restored objects that no import has prepared. They keep their UIDs, which their dependents name."""
    match value:
        case [*documents]:
            return [_restored(redactor, one) for one in documents]
        case {"metadata": {"uid": str(uid)}} if not uid.startswith(IMPORTED_UID):
            return redactor.document(value)
    return value


@cache
def _issued() -> frozenset[str]:
    """Return the UIDs of the first objects that clients create. They are the same in every run."""
    boots, numbers = range(1, BOOTS_MAX + 1), range(1, CREATED_MAX + 1)
    return frozenset(public_uid(client_uid("api1", boot, number)) for boot in boots for number in numbers)
