"""JSON patch (RFC 6902), with kube-apiserver's limits.

The `jsonpatch` library makes the changes. Pointers are checked and errors are worded here, because the outcome enters the
event log and must not depend on the library's version.
"""

from __future__ import annotations

import re
from typing import Any

import jsonpatch

from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching.values import equal, excerpt

OPERATIONS_MAX = 10_000
COPIED_MAX_BYTES = 3 * 1024 * 1024
DEPTH_MAX = 100

_OPERATIONS = ("add", "remove", "replace", "move", "copy", "test")
_INDEX = re.compile(r"0|[1-9][0-9]{0,17}")
_BAD_ESCAPE = re.compile(r"~(?![01])")


class _OperationError(Exception):
    """One operation cannot be applied."""


def json_patch(document: Any, patch: Any) -> Any:
    """Apply the operations in order to a copy of `document`."""
    if not isinstance(patch, list) or not all(isinstance(operation, dict) for operation in patch):
        raise ApiError("BadRequest", "a JSON patch is a list of operations")
    if len(patch) > OPERATIONS_MAX:
        raise ApiError(
            "RequestEntityTooLarge",
            f"Request entity too large: The allowed maximum operations in a JSON patch is {OPERATIONS_MAX}, "
            f"got {len(patch)}",
        )
    try:
        patcher = _Patcher(document)
        for operation in patch:
            patcher.apply(operation)
        _measure(patcher.document)
    except _OperationError as error:
        raise ApiError("Invalid", f"the server rejected our request: {error}") from None
    return patcher.document


class _Patcher:
    """A private copy of a document that operations change in place."""

    def __init__(self, document: Any) -> None:
        self.document = _clone(document)
        self._copied_bytes = 0

    def apply(self, operation: dict[str, Any]) -> None:
        name = operation.get("op")
        if name not in _OPERATIONS:
            raise _OperationError(f'"op" must be one of {", ".join(_OPERATIONS)}')
        path = _pointer(operation, "path")
        if name == "remove":
            self._remove(path)
        elif name == "move":
            self._move(_pointer(operation, "from"), path)
        elif name == "copy":
            self._copy(_pointer(operation, "from"), path)
        elif "value" not in operation:
            raise _OperationError(f'the {name} operation needs a "value"')
        elif name == "test":
            self._test(path, operation["value"])
        else:
            self._write(path, _clone(operation["value"]), replace=name == "replace")

    def _parent(self, path: str) -> Any:
        return _resolve(self.document, path.rpartition("/")[0])

    def _remove(self, path: str) -> None:
        if not path:
            raise _OperationError("the whole document cannot be removed")
        _resolve(self.document, path)
        jsonpatch.RemoveOperation({"op": "remove", "path": path}).apply(self.document)

    def _write(self, path: str, value: Any, replace: bool = False) -> None:
        """Add or replace a value. As in kube-apiserver, replacing a missing field of an object adds it."""
        if not path:
            self.document = value
            return
        if replace and isinstance(self._parent(path), list):
            self._remove(path)
        self._check_target(path)
        jsonpatch.AddOperation({"op": "add", "path": path, "value": value}).apply(self.document)

    def _check_target(self, path: str) -> None:
        parent, token = self._parent(path), path.rpartition("/")[2]
        in_list = isinstance(parent, list) and (token == "-" or _is_index(token, len(parent) + 1))
        if not in_list and not isinstance(parent, dict):
            raise _missing(path)

    def _move(self, source: str, path: str) -> None:
        value = _resolve(self.document, source)
        if path.startswith(f"{source}/"):
            raise _OperationError(f'"{excerpt(source)}" cannot be moved into itself')
        if not path:
            self.document = value
        elif path != source:
            # Move by way of a wrapper, so that the target is checked after the removal and nothing is copied.
            self._remove(source)
            self._check_target(path)
            wrapper = {"value": value, "document": self.document}
            jsonpatch.MoveOperation({"op": "move", "from": "/value", "path": f"/document{path}"}).apply(
                wrapper
            )

    def _copy(self, source: str, path: str) -> None:
        value = _resolve(self.document, source)
        self._copied_bytes += _measure(value)
        if self._copied_bytes > COPIED_MAX_BYTES:
            raise _OperationError(f"the copy operations add more than {COPIED_MAX_BYTES} bytes")
        self._write(path, _clone(value))

    def _test(self, path: str, expected: Any) -> None:
        """Compare a value. As in kube-apiserver, a missing field of an object equals null."""
        if path and isinstance(parent := self._parent(path), dict):
            actual = parent.get(_unescape(path.rpartition("/")[2]))
        else:
            actual = _resolve(self.document, path)
        if not equal(expected, actual):
            raise _OperationError(f"{excerpt(actual)} is not equal to tested value {excerpt(expected)}")


def _pointer(operation: dict[str, Any], member: str) -> str:
    pointer = operation.get(member)
    if not isinstance(pointer, str) or pointer[:1] not in ("", "/") or _BAD_ESCAPE.search(pointer):
        raise _OperationError(f'"{member}" must be a JSON pointer such as "/spec/replicas"')
    return pointer


def _resolve(value: Any, pointer: str) -> Any:
    for token in pointer.split("/")[1:]:
        if isinstance(value, dict) and _unescape(token) in value:
            value = value[_unescape(token)]
        elif isinstance(value, list) and _is_index(token, len(value)):
            value = value[int(token)]
        else:
            raise _missing(pointer)
    return value


def _unescape(token: str) -> str:
    return token.replace("~1", "/").replace("~0", "~")


def _is_index(token: str, length: int) -> bool:
    return _INDEX.fullmatch(token) is not None and int(token) < length


def _missing(pointer: str) -> _OperationError:
    return _OperationError(f'the path "{excerpt(pointer)}" does not exist')


def _clone(value: Any) -> Any:
    """Copy a value. Unlike `deepcopy`, this separates values that appear twice, as YAML aliases do."""
    if isinstance(value, dict):
        return {name: _clone(child) for name, child in value.items()}
    return [_clone(child) for child in value] if isinstance(value, list) else value


def _measure(value: Any, depth: int = 0) -> int:
    """Estimate the size of a value as JSON, and reject it if the patch has nested it too deeply."""
    if depth > DEPTH_MAX:
        raise _OperationError(f"the result is nested more than {DEPTH_MAX} levels deep")
    if isinstance(value, dict):
        return 2 + sum(len(name) + 4 + _measure(child, depth + 1) for name, child in value.items())
    if isinstance(value, list):
        return 2 + sum(1 + _measure(child, depth + 1) for child in value)
    return len(value) + 2 if isinstance(value, str) else len(str(value))
