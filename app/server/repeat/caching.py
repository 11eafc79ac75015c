"""Identify deterministic work by its inputs, and keep its latest results in memory."""

from __future__ import annotations

from hashlib import blake2b
from typing import TypeVar

import msgspec

from app.runs.registry import ALPHABET

K = TypeVar("K")
V = TypeVar("V")


def content_id(*parts: object, length: int = 8) -> str:
    """Return an ID that is the same for the same parts, so that asking again creates nothing new."""
    digest = blake2b(msgspec.json.encode(parts), digest_size=length).digest()
    return "".join(ALPHABET[byte % len(ALPHABET)] for byte in digest)


class Recent(dict[K, V]):
    """A dictionary that drops its oldest items."""

    def __init__(self, most: int = 64) -> None:
        self._most = most

    def __setitem__(self, key: K, value: V) -> None:
        super().__setitem__(key, value)
        for old in list(self)[: -self._most]:
            self.pop(old, None)
