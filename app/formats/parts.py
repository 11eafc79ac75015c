"""Split a JSON value into compressed parts that are named by their content, so that equal parts are stored once.

Each large string or list is a part. In the MessagePack of the value that contains it, an extension holds its name.
"""

from __future__ import annotations

from collections.abc import Mapping
from hashlib import blake2b
from typing import Any, NamedTuple

from msgspec import msgpack

from app.formats import zstd

PART_BYTES_MIN = 1_000
_REFERENCE = 1


class Parts(NamedTuple):
    """root: the value without its parts. parts: by name, including those within other parts."""

    root: bytes
    parts: Mapping[str, bytes]


def split(value: Any) -> Parts:
    parts: dict[str, bytes] = {}

    def with_references(item: Any) -> Any:
        if isinstance(item, dict):
            return {key: with_references(one) for key, one in item.items()}
        if isinstance(item, list | tuple):
            item = [with_references(one) for one in item]
        if not isinstance(item, list | str) or len(encoded := msgpack.encode(item)) < PART_BYTES_MIN:
            return item
        name = blake2b(encoded, digest_size=16).hexdigest()
        if name not in parts:
            parts[name] = zstd.compress(encoded)
        return msgpack.Ext(_REFERENCE, bytes.fromhex(name))

    return Parts(zstd.compress(msgpack.encode(with_references(value))), parts)


def join(stored: Parts) -> Any:
    """Return the value that `split` was given."""

    def decode(data: bytes) -> Any:
        return msgpack.decode(
            zstd.decompress(data), ext_hook=lambda _, name: decode(stored.parts[name.hex()])
        )

    return decode(stored.root)
