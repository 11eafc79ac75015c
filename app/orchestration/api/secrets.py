"""Keep Secret values out of the log.

Before a command is logged, each Secret value in it is replaced by a numbered placeholder ("sealed"). Equal values get
the same number, so the store can tell whether a write changes anything. Numbers are assigned in order of appearance and
reveal nothing else about a value. The log is therefore the same with or without the values.
"""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

import msgspec

from app.orchestration.manifests.config_data import (
    PLACEHOLDER,
    PLACEHOLDER_PREFIX,
    check_data_size,
    decode_base64,
    is_secret,
)
from app.orchestration.manifests.last_applied import LAST_APPLIED, encode_last_applied
from app.orchestration.objects.fields import ManifestError, expected
from app.vocabulary.base import Command, Refused

Plain = dict[str, Any]
Path = tuple[str, ...]
Rewrite = Callable[[Any, Path], Any]
"""Maps one confidential value, given its path in the Secret, to its replacement."""

_TEXT_FIELDS = ("manifest", "object")
_SEARCHED_FIELDS = frozenset({*_TEXT_FIELDS, "kind", "commands"})
"""A command without any of these fields cannot hold a Secret."""
_RESERVED_MAX = 10**9
"""Larger numbers in a command are not reserved, so that later ones still fit a placeholder."""
_PUBLIC = ("apiVersion", "kind", "type", "immutable")
_ANNOTATION = ("metadata", "annotations", LAST_APPLIED)


class Sealed(NamedTuple):
    """A command without Secret values, and the known values (Base64) of its placeholders, by number."""

    command: Plain
    values: dict[str, str]


class SecretValues:
    """The Secret values of one run, by placeholder number. A run opened without its values knows only the numbers."""

    def __init__(self, commands: Iterable[Sealed] = ()) -> None:
        self.values: dict[str, str] = {}
        self._numbers: dict[str, str] = {}
        self._highest = 0
        for sealed in commands:
            self.remember(sealed)

    def seal(self, command: Plain, literal: bool = False) -> Sealed:
        """Replace the Secret values in a command. Call `remember` once the command is accepted.

        Sealing a sealed command changes nothing, unless `literal` is set: in a client's command, text that looks like a
        placeholder is a value like any other. Raises ManifestError for a malformed or oversized value.
        """
        if _SEARCHED_FIELDS.isdisjoint(command):
            return Sealed(command, {})
        texts = [text for text in _texts(command) if "Secret" in text or "\\u" in text]
        if not texts and not _targets_secret(command):
            return Sealed(command, {})
        highest = max([self._highest, *_reserved(command)])
        added: dict[str, str] = {}
        used: dict[str, str] = {}
        sizes: dict[str, int] = {}

        def seal_value(value: Any, path: Path) -> Any:
            if not literal and isinstance(value, str) and (found := PLACEHOLDER.fullmatch(value)):
                if found[1] in self.values:
                    used[found[1]] = self.values[found[1]]
                return value
            data = _bytes(value, path)
            sizes[path[-1]] = len(data)
            encoded = base64.b64encode(data).decode()
            number = self._numbers.get(encoded) or added.setdefault(encoded, str(highest + len(added) + 1))
            used[number] = encoded
            return PLACEHOLDER_PREFIX + number

        def seal_secret(body: Any) -> Any:
            sizes.clear()
            sealed = _rewrite_body(body, seal_value)
            check_data_size(sum(sizes.values()))
            return sealed

        return Sealed(_rewrite_command(command, seal_secret), used)

    def seal_command(self, command: Command, literal: bool = False) -> tuple[Command | Refused, Sealed]:
        """Like `seal`, for a decoded command. Also return the sealed command decoded, or why it is rejected."""
        plain = msgspec.to_builtins(command)
        try:
            sealed = self.seal(plain, literal)
        except ManifestError as error:
            return error.refused, Sealed({}, {})
        return command if sealed.command is plain else msgspec.convert(sealed.command, type(command)), sealed

    def remember(self, sealed: Sealed) -> None:
        """Record the placeholders and values of an accepted command."""
        if not _SEARCHED_FIELDS.isdisjoint(sealed.command):
            self._highest = max([self._highest, *_reserved(sealed.command)])
        for number, value in sealed.values.items():
            self.values[number] = value
            self._numbers.setdefault(value, number)


def seal_all(commands: Iterable[Sealed]) -> list[Sealed]:
    """Seal the commands of a new run, in order. Each may already be sealed and bring its values."""
    secrets, result = SecretValues(), []
    for one in commands:
        secrets.remember(one)
        try:
            sealed = secrets.seal(one.command)
        except ManifestError:
            # The run rejects this command anyway. It must not be stored with its values.
            sealed = Sealed(_rewrite_command(one.command, _without_content), {})
        secrets.remember(sealed)
        result.append(sealed)
    return result


def may_hold_secret(command: Plain) -> bool:
    """Return whether a valid command has a Secret value, or a manifest that is not JSON and so cannot be searched."""
    try:
        for text in filter(None, _texts(command)):
            msgspec.json.decode(text)
        return bool(SecretValues().seal(command, literal=True).values)
    except ManifestError, msgspec.DecodeError, RecursionError:
        return True


def _without_content(body: Any) -> Any:
    return (
        [{"op": "invalid"}] if isinstance(body, list) else _rewrite(body, (), lambda value, path: "invalid")
    )


def reveal(secret: Plain, values: Mapping[str, str]) -> tuple[Plain, bool]:
    """Put the values back into a Secret. Return it, and whether all were known; unknown values are empty."""
    missing = []

    def reveal_value(value: Any, path: Path) -> Any:
        found = PLACEHOLDER.fullmatch(value) if isinstance(value, str) else None
        if found is None:
            return value
        if found[1] not in values:
            missing.append(path)
        encoded = values.get(found[1], "")
        return encoded if path[0] == "data" else base64.b64decode(encoded).decode(errors="replace")

    return _rewrite(secret, (), reveal_value), not missing


def without_values(secret: Plain) -> Plain:
    """Return a Secret with its keys and empty values."""
    blanked: Plain = _rewrite(secret, (), lambda value, path: "")
    return blanked


def secret_names(command: Plain) -> list[str]:
    """Return `namespace/name` of each Secret for which a sealed command has placeholders."""
    if command.get("type") == "together":
        return list(dict.fromkeys(name for part in _parts(command) for name in secret_names(part)))
    texts = [text for text in _texts(command) if PLACEHOLDER_PREFIX in text]
    if texts and command.get("name") and _targets_secret(command):
        return [f"{command.get('namespace') or 'default'}/{command['name']}"]
    names = []

    def note(document: Plain) -> Plain:
        metadata = document.get("metadata")
        if isinstance(metadata, dict) and PLACEHOLDER_PREFIX.encode() in msgspec.json.encode(document):
            name = metadata.get("name") or metadata.get("generateName")
            names.append(f"{metadata.get('namespace') or 'default'}/{name}")
        return document

    for text in texts:
        _rewrite_json(text, lambda documents: _each_secret(documents, note))
    return list(dict.fromkeys(names))


def _bytes(value: Any, path: Path) -> bytes:
    where = f"{path[0]}[{'.'.join(path[1:])}]"
    if path[0] == "data":
        data = decode_base64(value, where)
    elif isinstance(value, str):
        data = value.encode()
    else:
        allowed = expected("text-put-numbers-true")
        raise ManifestError("manifest-value", where, value="not text", allowed=allowed)
    return data


# Finding the Secrets in a command


def _parts(command: Plain) -> list[Plain]:
    return list(command["commands"]) if command.get("type") == "together" else []


def _texts(command: Plain) -> list[str]:
    """Return the JSON texts in a command that can hold objects."""
    own = [command[field] for field in _TEXT_FIELDS if isinstance(command.get(field), str)]
    return [*own, *(text for part in _parts(command) for text in _texts(part))]


def _targets_secret(command: Plain) -> bool:
    own = command.get("type") == "api-request" and command.get("kind") == "Secret"
    return own or any(map(_targets_secret, _parts(command)))


def _reserved(command: Plain) -> list[int]:
    numbers = (int(number) for text in _texts(command) for number in PLACEHOLDER.findall(text))
    return [number for number in numbers if number < _RESERVED_MAX]


def _rewrite_command(command: Plain, body: Callable[[Any], Any]) -> Plain:
    """Apply `body` to each Secret, or patch of a Secret, in a command."""
    if command.get("type") == "together":
        return {**command, "commands": [_rewrite_command(part, body) for part in _parts(command)]}
    if command.get("type") == "submit-manifest":
        manifest = _rewrite_json(command["manifest"], lambda documents: _each_secret(documents, body))
        return {**command, "manifest": manifest}
    if _targets_secret(command) and command.get("object"):
        return {**command, "object": _rewrite_json(command["object"], body)}
    return command


def _rewrite_json(text: str, change: Callable[[Any], Any]) -> str:
    """Apply `change` to JSON text. Malformed text stays as it is: admission rejects it."""
    try:
        before = msgspec.json.decode(text)
        after = change(before)
    except msgspec.DecodeError, RecursionError:
        return text
    return text if after == before else msgspec.json.encode(after).decode()


def _each_secret(documents: Any, change: Callable[[Plain], Plain]) -> Any:
    if isinstance(documents, list):
        return [_each_secret(document, change) for document in documents]
    if isinstance(documents, dict) and documents.get("kind") == "List" and "items" in documents:
        return {**documents, "items": _each_secret(documents["items"], change)}
    return change(documents) if is_secret(documents) else documents


# Finding the values in a Secret, or in a patch of one


def _rewrite_body(body: Any, rewrite: Rewrite) -> Any:
    if isinstance(body, list):
        return [_rewrite_operation(operation, rewrite) for operation in body]
    return _rewrite(body, (), rewrite)


def _rewrite_operation(operation: Any, rewrite: Rewrite) -> Any:
    """Rewrite the value of one JSON patch operation according to its path."""
    if not isinstance(operation, dict):
        return operation
    path = _pointer(operation.get("path"))
    if "from" in operation and not _same_encoding(_pointer(operation["from"]), path):
        allowed = expected("copy-within-data", is_logged=False)
        raise ManifestError("manifest-value", "from", value="a different part of the Secret", allowed=allowed)
    return (
        {**operation, "value": _rewrite(operation["value"], path, rewrite)}
        if "value" in operation
        else operation
    )


def _pointer(pointer: Any) -> Path:
    steps = str(pointer or "").removeprefix("/")
    return tuple(step.replace("~1", "/").replace("~0", "~") for step in steps.split("/")) if steps else ()


def _same_encoding(source: Path, target: Path) -> bool:
    """Return whether a value can move between two paths. The store sees only placeholders, and cannot convert them."""
    if len(source) == len(target) == 2 and source[0] == target[0] == "data":
        return True
    return all(path and _is_public(path) for path in (source, target))


def _rewrite(value: Any, path: Path, rewrite: Rewrite) -> Any:
    """Rewrite every confidential value. Unknown fields count as confidential: they may be a misspelt `data`."""
    if value is None or value == "" or (path and _is_public(path)):
        return value
    if path == _ANNOTATION and isinstance(value, str):
        return _rewrite_last_applied(value, rewrite)
    if isinstance(value, dict):
        return {key: _rewrite(item, (*path, key), rewrite) for key, item in value.items()}
    if isinstance(value, list) and path:
        return [_rewrite(item, (*path, str(index)), rewrite) for index, item in enumerate(value)]
    return rewrite(value, path or ("object",))


def _is_public(path: Path) -> bool:
    if path[0] == "metadata":
        return path != _ANNOTATION[: len(path)]
    return path[0] in _PUBLIC or path[-1].startswith("$")


def _rewrite_last_applied(text: str, rewrite: Rewrite) -> Any:
    """kubectl's annotation repeats the whole Secret. Its structure stays readable, for three-way merges."""
    try:
        document = msgspec.json.decode(text)
    except msgspec.DecodeError:
        document = None
    if not isinstance(document, dict):
        return rewrite(text, _ANNOTATION)
    rewritten = _rewrite(document, (), rewrite)
    return text if rewritten == document else encode_last_applied(rewritten)
