"""Check the responses of the Kubernetes API against the schema. `tests/conftest.py` does so in every test."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from flask import Response, after_this_request, request

from app.orchestration.objects.quantity import is_quantity
from app.orchestration.objects.schema import known_fields

VIOLATION = "A response contradicts the Kubernetes schema:"

_TIME = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d%s(Z|[+-]\d\d:\d\d)"
_SCALARS = {
    "any": lambda value: True,
    "boolean": lambda value: type(value) is bool,
    "bytes": lambda value: type(value) is str and re.fullmatch(r"[A-Za-z0-9+/=\r\n]*", value),
    "int-or-string": lambda value: type(value) in (int, str),
    "integer": lambda value: type(value) is int,
    "micro-time": lambda value: re.fullmatch(_TIME % r"\.\d{6}", str(value)),
    "number": lambda value: type(value) in (int, float),
    "quantity": lambda value: is_quantity(str(value)),
    "text": lambda value: type(value) is str,
    "time": lambda value: re.fullmatch(_TIME % r"(\.\d+)?", str(value)),
}


def violations(document: Any) -> Iterator[str]:
    """Yield what contradicts the schema in an object, list, table or watch event."""
    if not isinstance(document, dict):
        return
    version, kind = document.get("apiVersion", ""), document.get("kind", "")
    if type_name := known_fields().type_of(version, kind):
        yield from _check(document, type_name, kind)
    elif kind == "Table" or (kind.endswith("List") and "items" in document):
        for row in document.get("rows") or ():
            yield from violations(row.get("object"))
        for item in document.get("items") or ():
            yield from violations({"apiVersion": version, "kind": kind.removesuffix("List"), **item})
    elif kind:
        yield from _check(document.get("metadata"), "V1ObjectMeta", f"{kind}.metadata")
    elif document.get("type") != "BOOKMARK":
        yield from violations(document.get("object"))


def _check(value: Any, type_name: str, where: str) -> Iterator[str]:
    if value is None:
        return
    container = list if type_name.startswith("[]") else dict
    if not (_SCALARS[type_name](value) if type_name in _SCALARS else isinstance(value, container)):
        yield f"{where}: {value!r:.60} is not {type_name}"
    elif type_name.startswith(("[]", "{}")):
        for item in value if container is list else value.values():
            yield from _check(item, type_name[2:], f"{where}[]")
    elif type_name not in _SCALARS:
        yield from _check_object(value, type_name, where)


def _check_object(value: dict[str, Any], type_name: str, where: str) -> Iterator[str]:
    known = known_fields()
    yield from (f"{where}.{name}: missing" for name in known.required.get(type_name, ()) if name not in value)
    for name, item in value.items():
        if name not in known.types[type_name]:
            yield f"{where}.{name}: unknown field"
            continue
        yield from _check(item, known.exact_type(type_name, name), f"{where}.{name}")
        allowed = known.enums.get(type_name, {}).get(name)
        if allowed and item and any(one not in allowed for one in (item if type(item) is list else [item])):
            yield f"{where}.{name}: {item!r} is not in the enum"


class ResponseChecker:
    """A receiver of Flask's `request_started` signal that reports each violation."""

    def __init__(self, report: Callable[[str], None]) -> None:
        self.report = report

    def __call__(self, sender: Any) -> None:
        if request.blueprint == "kubernetes" and "/openapi/" not in request.path:
            after_this_request(self._observe)  # This runs before compression.

    def _observe(self, response: Response) -> Response:
        if response.is_json and response.is_streamed:
            response.response = self._checked(response.iter_encoded())
        elif response.is_json:
            self._check(response.get_data())
        return response

    def _checked(self, events: Iterable[bytes]) -> Iterator[bytes]:
        for event in events:
            self._check(event)
            yield event

    def _check(self, body: bytes) -> None:
        for violation in violations(json.loads(body)):
            self.report(violation)
