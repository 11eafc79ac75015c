"""Remove the credentials from objects that come from a real cluster, before anything records them.

An object comes from a real cluster if it has a UID that Synod did not issue. A manifest that a user wrote has none.
Redaction replaces that UID too, so a recorded command passes through unchanged.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

import msgspec

from app.i18n import translate
from app.orchestration.manifests.incoming import as_plain_list
from app.orchestration.manifests.last_applied import LAST_APPLIED, encode_last_applied
from app.scenarios.document import warn_once
from app.scenarios.redaction.fields import Redactor, is_foreign
from app.scenarios.redaction.placeholders import Placeholders

Plain = dict[str, Any]


def redact_command(command: Plain, placeholders: Placeholders) -> Plain:
    """Return a new command without credentials, or the same object if it has none."""
    redactor = Redactor(placeholders)
    match command:
        case {"type": "together", "commands": [*parts]}:
            field, value = "commands", command["commands"]
            redacted = [redact_command(one, placeholders) for one in parts]
            changed: Any = value if redacted == parts else redacted
        case {"type": "submit-manifest", "manifest": str(value)}:
            field, changed = "manifest", _in_json(value, partial(_objects, redactor))
        case {"type": "api-request", "object": str(value)}:
            field, changed = "object", _in_json(value, partial(_object, redactor, str(command.get("kind"))))
        case {"type": "restore-objects", "objects": str(value)}:
            field, changed = "objects", _in_json(value, partial(_objects, redactor))
        case _:
            return command
    return command if changed is value else {**command, field: changed}


def redact_objects(objects: Any, placeholders: Placeholders) -> Any:
    """Return the objects of a scenario without credentials, and log a warning if they had any."""
    try:
        text = msgspec.json.encode(objects).decode()
    except TypeError, ValueError, RecursionError:
        return objects  # The scenario is rejected.
    if (redacted := _in_json(text, partial(_objects, Redactor(placeholders)))) is text:
        return objects
    warn_once(translate("import-redacted"))
    return msgspec.json.decode(redacted)


def _in_json(text: str, change: Callable[[Any], Any]) -> str:
    """Apply `change` to JSON text. Malformed text stays as it is, because admission rejects it."""
    if '"uid' not in text and "\\u" not in text:
        return text
    try:
        before = msgspec.json.decode(text)
        after = change(before)
        return text if after == before else msgspec.json.encode(after).decode()
    except msgspec.DecodeError, RecursionError, UnicodeEncodeError:
        return text


def _objects(redactor: Redactor, value: Any) -> Any:
    """Redact the objects in a document or a list of them."""
    match as_plain_list(value):
        case [*documents]:
            return [_objects(redactor, one) for one in documents]
        case {"kind": "List", "items": [*items]}:
            redacted = _objects(redactor, items)
            return value if redacted == items else {**value, "items": redacted}
    return _object(redactor, "", value)


def _object(redactor: Redactor, table: str, document: Any) -> Any:
    """Redact an object, or a patch: the one that `kubectl apply` makes from a real object has its UID.

    That of `kubectl apply set-last-applied` has only an annotation, which holds the whole object.
    A JSON Patch may have an object as the value of an operation.
    """
    match document:
        case [*operations]:
            return [_object(redactor, table, operation) for operation in operations]
        case {"op": str(), "value": value} if "metadata" not in document:
            return {**document, "value": _object(redactor, table, value)}
        case {"metadata": {"uid": uid}} if is_foreign(uid):
            return redactor.document(document, table)
        case {"metadata": {"annotations": dict(annotations)} as metadata} if LAST_APPLIED in annotations:
            with suppress(msgspec.DecodeError, RecursionError, TypeError):
                applied = msgspec.json.decode(annotations[LAST_APPLIED])
                if (redacted := _object(redactor, table, applied)) is not applied:
                    annotations = annotations | {LAST_APPLIED: encode_last_applied(redacted)}
                    return {**document, "metadata": {**metadata, "annotations": annotations}}
    return document
