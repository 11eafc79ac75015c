"""Decode the Kubernetes protobuf that typed clients send since kubectl 1.32, using the schema's field numbers.

Source: kubernetes.io, "Kubernetes API Concepts", Protobuf encoding.
"""

from __future__ import annotations

import base64
import struct
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any

import msgspec

from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.schema import known_fields

MEDIA_TYPE = "application/vnd.kubernetes.protobuf"
MAGIC = b"k8s\x00"
DEPTH_MAX = 64


def decode(body: bytes) -> dict[str, Any]:
    """Decode a request body to an object. Raises ApiError."""
    if not body.startswith(MAGIC):
        raise ApiError(
            "BadRequest", "the body is not in Kubernetes' protobuf format: it does not begin with 'k8s'"
        )
    try:
        envelope = dict(wire_fields(body[len(MAGIC) :]))
        type_meta = {number: _text(value) for number, value in wire_fields(envelope.get(1, b""))}
        version, kind = type_meta.get(1, ""), type_meta.get(2, "")
        name = known_fields().type_of(version, kind)
        if name not in known_fields().protobuf:
            raise ApiError("BadRequest", f'no kind "{kind}" is registered for version "{version}"')
        decoded = _value(envelope.get(2, b""), name, 0)
    except (ValueError, IndexError, TypeError, struct.error, OverflowError) as error:
        raise ApiError("BadRequest", f"the protobuf body cannot be read: {error}") from None
    return {"apiVersion": version, "kind": kind, **decoded}


def wire_fields(data: bytes) -> Iterator[tuple[int, Any]]:
    """Yield (number, value) for each encoded field. A value is an integer or bytes."""
    at = 0
    while at < len(data):
        tag, at = _varint(data, at)
        number, wire = tag >> 3, tag & 7
        if wire == 0:
            value, at = _varint(data, at)
            yield number, value
            continue
        if wire == 2:
            length, at = _varint(data, at)
        elif wire in (1, 5):
            length = 8 if wire == 1 else 4
        else:
            raise ValueError(f"wire type {wire}")
        if at + length > len(data):
            raise ValueError("it ends within a field")
        yield number, data[at : at + length]
        at += length


def _varint(data: bytes, at: int) -> tuple[int, int]:
    value = shift = 0
    while True:
        if shift > 63:
            raise ValueError("a number is too long")
        byte = data[at]
        value |= (byte & 127) << shift
        at += 1
        if byte < 128:
            return value, at
        shift += 7


def _message(data: bytes, name: str, numbers: dict[str, Any], depth: int) -> dict[str, Any]:
    if depth > DEPTH_MAX:
        raise ValueError("it is nested too deeply")
    decoded: dict[str, Any] = {}
    for number, value in wire_fields(data):
        entry = numbers.get(str(number))
        if entry is None:
            continue  # Drop unknown fields from newer clients, as an older API server would.
        if isinstance(entry, dict):
            decoded |= _message(value, name, entry, depth)
            continue
        field = entry.removeprefix("*")
        kind = known_fields().exact_type(name, field)
        if kind.startswith("[]"):
            decoded.setdefault(field, []).append(_value(value, kind[2:], depth))
        elif kind.startswith("{}"):
            pair = dict(wire_fields(value))
            decoded.setdefault(field, {})[_text(pair.get(1, b""))] = _value(pair.get(2, b""), kind[2:], depth)
        elif _is_set(item := _value(value, kind, depth), name, entry):
            decoded[field] = item
    return decoded


def _is_set(value: Any, name: str, entry: str) -> bool:
    """Check whether the client set a field. Go omits nil pointers, but sends other fields even when they are zero."""
    if entry.startswith("*") or value not in ("", 0):
        return value is not None
    return value == 0 and entry in known_fields().required.get(name, ())


def _value(value: Any, kind: str, depth: int) -> Any:
    if kind in _SCALAR_DECODERS:
        return _SCALAR_DECODERS[kind](value)
    if kind.startswith("[]"):  # A list in a map is wrapped in a message.
        return [_value(item, kind[2:], depth) for _, item in wire_fields(value)]
    return _message(value, kind, known_fields().protobuf[kind], depth + 1)


def _text(value: Any) -> str:
    return bytes(value).decode()


def _signed(value: int) -> int:
    return value - (1 << 64) if value >> 63 else value


def _time(value: bytes) -> str | None:
    parts = dict(wire_fields(value))
    if not parts:
        return None
    when = datetime.fromtimestamp(_signed(parts.get(1, 0)), UTC)
    return when.strftime("%Y-%m-%dT%H:%M:%SZ")


def _micro_time(value: bytes) -> str | None:
    seconds = _time(value)
    return seconds and f"{seconds[:-1]}.{dict(wire_fields(value)).get(2, 0) // 1_000 % 1_000_000:06}Z"


def _int_or_string(value: bytes) -> int | str:
    parts = dict(wire_fields(value))
    return _text(parts.get(3, b"")) if parts.get(1) else _signed(parts.get(2, 0))


def _raw(value: bytes) -> Any:
    return msgspec.json.decode(dict(wire_fields(value)).get(1, b"null"))


_SCALAR_DECODERS: dict[str, Any] = {
    "text": _text,
    "integer": _signed,
    "boolean": bool,
    "number": lambda value: struct.unpack("<d", value)[0],
    "bytes": lambda value: base64.b64encode(value).decode(),
    "time": _time,
    "micro-time": _micro_time,
    "quantity": lambda value: _text(dict(wire_fields(value)).get(1, b"")),
    "int-or-string": _int_or_string,
    "any": _raw,
}
