"""Decode the Kubernetes protobuf that typed clients send since kubectl 1.32, using a table of field numbers.

Go sends non-pointer fields even when they are zero, and omits nil pointers. `ZERO_SIGNIFICANT` lists the fields for
which zero is meaningful.

Source: kubernetes.io, "Kubernetes API Concepts", Protobuf encoding. The numbers in `protobuf_fields.json` are from
kubernetes/api, */generated.proto (v1.33).
"""

from __future__ import annotations

import base64
import struct
from collections.abc import Iterator
from datetime import UTC, datetime
from functools import cache
from importlib.resources import files
from typing import Any

import msgspec

from app.orchestration.objects.api_status import ApiError

MEDIA_TYPE = "application/vnd.kubernetes.protobuf"
MAGIC = b"k8s\x00"
DEPTH_MAX = 64
ZERO_SIGNIFICANT = frozenset(
    (
        "replicas minReplicas completions parallelism backoffLimit backoffLimitPerIndex ttlSecondsAfterFinished partition"
        " terminationGracePeriodSeconds activeDeadlineSeconds gracePeriodSeconds tolerationSeconds revisionHistoryLimit"
        " successfulJobsHistoryLimit failedJobsHistoryLimit startingDeadlineSeconds priority runAsUser runAsGroup fsGroup"
        " defaultMode mode value automountServiceAccountToken controller blockOwnerDeletion enableServiceLinks suspend"
        " immutable optional runAsNonRoot privileged allowPrivilegeEscalation readOnlyRootFilesystem orphanDependents"
        " leaseTransitions allocateLoadBalancerNodePorts"
    ).split()
)
INLINE = frozenset(
    (
        "volumeSource persistentVolumeSource handler ephemeralContainerCommon localObjectReference ingressRuleValue"
        " ruleWithOperations rule"
    ).split()
)
"""Embedded messages whose fields are inlined into their parent in JSON."""
_META = ("DeleteOptions", "Status", "CreateOptions", "UpdateOptions", "PatchOptions")

Message = dict[str, str]
"""Maps a field number to "name type". The type prefix `[]` means a list, and `{}` a map with string keys."""


@cache
def messages() -> dict[str, Message]:
    """Return all message definitions, by a name such as `core.v1.Pod`."""
    text = files(__package__).joinpath("protobuf_fields.json").read_bytes()
    return msgspec.json.decode(text, type=dict[str, Message])


def decode(body: bytes) -> dict[str, Any]:
    """Decode a request body to an object. Raises ApiError."""
    if not body.startswith(MAGIC):
        raise ApiError(
            "BadRequest", "the body is not in Kubernetes' protobuf format: it does not begin with 'k8s'"
        )
    try:
        envelope = dict(_fields(body[len(MAGIC) :]))
        type_meta = {number: _text(value) for number, value in _fields(envelope.get(1, b""))}
        version, kind = type_meta.get(1, ""), type_meta.get(2, "")
        name = message_of(version, kind)
        if name not in messages():
            raise ApiError("BadRequest", f'no kind "{kind}" is registered for version "{version}"')
        decoded = _message(envelope.get(2, b""), name, 0)
    except (ValueError, IndexError, TypeError, struct.error, OverflowError) as error:
        raise ApiError("BadRequest", f"the protobuf body cannot be read: {error}") from None
    return {"apiVersion": version, "kind": kind, **decoded}


def message_of(version: str, kind: str) -> str:
    """Return a kind's message name: `apps/v1` and `Deployment` give `apps.v1.Deployment`."""
    if kind in _META:
        return f"meta.v1.{kind}"
    group, _, number = version.rpartition("/")
    return f"{group.partition('.')[0] or 'core'}.{number}.{kind}"


def _fields(data: bytes) -> Iterator[tuple[int, Any]]:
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


def _message(data: bytes, name: str, depth: int) -> dict[str, Any]:
    if depth > DEPTH_MAX:
        raise ValueError("it is nested too deeply")
    definition = messages()[name]
    decoded: dict[str, Any] = {}
    for number, value in _fields(data):
        # Drop unknown fields from newer clients, as an older API server would.
        if str(number) not in definition:
            continue
        field, kind = definition[str(number)].split(" ")
        if kind.startswith("[]"):
            decoded.setdefault(field, []).append(_value(value, kind[2:], depth))
        elif kind.startswith("{}"):
            pair = dict(_fields(value))
            decoded.setdefault(field, {})[_text(pair.get(1, b""))] = _value(pair.get(2, b""), kind[2:], depth)
        else:
            field_value = _value(value, kind, depth)
            if field in INLINE:
                decoded |= field_value
            elif field_value not in ("", 0, False, None) or (
                field_value in (0, False) and field in ZERO_SIGNIFICANT and field_value != ""
            ):
                decoded[field] = field_value
    return decoded


def _value(value: Any, kind: str, depth: int) -> Any:
    decoder = _SCALAR_DECODERS.get(kind)
    return _message(value, kind, depth + 1) if decoder is None else decoder(value)


def _text(value: Any) -> str:
    return bytes(value).decode()


def _signed(value: int) -> int:
    return value - (1 << 64) if value >> 63 else value


def _time(value: bytes) -> str | None:
    parts = dict(_fields(value))
    if not parts:
        return None
    when = datetime.fromtimestamp(_signed(parts.get(1, 0)), UTC)
    return when.strftime("%Y-%m-%dT%H:%M:%SZ")


def _micro_time(value: bytes) -> str | None:
    seconds = _time(value)
    return seconds and f"{seconds[:-1]}.{dict(_fields(value)).get(2, 0) // 1_000 % 1_000_000:06}Z"


def _int_or_string(value: bytes) -> int | str:
    parts = dict(_fields(value))
    return _text(parts.get(3, b"")) if parts.get(1) else _signed(parts.get(2, 0))


def _raw(value: bytes) -> Any:
    return msgspec.json.decode(dict(_fields(value)).get(1, b"null"))


_SCALAR_DECODERS: dict[str, Any] = {
    "text": _text,
    "integer": _signed,
    "boolean": bool,
    "number": lambda value: struct.unpack("<d", value)[0],
    "bytes": lambda value: base64.b64encode(value).decode(),
    "time": _time,
    "micro-time": _micro_time,
    "quantity": lambda value: _text(dict(_fields(value)).get(1, b"")),
    "int-or-string": _int_or_string,
    "raw": _raw,
}
