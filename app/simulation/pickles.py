"""Pickle large values without keeping other threads waiting.

`pickle.dumps` holds the interpreter lock until it returns. With a file whose methods are written in Python, the lock can
change hands after every frame of 64 kB.
"""

from __future__ import annotations

import pickle
from typing import Any


class _File:
    def __init__(self, data: bytes = b"") -> None:
        self.parts: list[bytes] = []
        self._data, self._at = data, 0

    def write(self, data: bytes) -> None:
        self.parts.append(data)

    def read(self, size: int) -> bytes:
        self._at += size
        return self._data[self._at - size : self._at]

    def readline(self) -> bytes:
        return self.read(self._data.find(b"\n", self._at) + 1 - self._at)


def dumps(value: Any) -> bytes:
    """Pickle a value."""
    file = _File()
    pickle.dump(value, file, pickle.HIGHEST_PROTOCOL)
    return b"".join(file.parts)


def loads(data: bytes) -> Any:
    """Unpickle a value. `data` must be trusted."""
    return pickle.load(_File(data))
