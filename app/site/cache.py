"""Keep downloads and build results between runs, under names that identify their content."""

from __future__ import annotations

import contextlib
import os
import tempfile
import time
from collections.abc import Callable, Iterator
from hashlib import blake2b
from pathlib import Path

import platformdirs

UNUSED_SECONDS_MAX = 90 * 24 * 3600


def key_of(*parts: bytes | str) -> str:
    """Return a cache key that depends on all parts."""
    total = blake2b(digest_size=16)
    for part in parts:
        total.update(blake2b(part.encode() if isinstance(part, str) else part).digest())
    return total.hexdigest()


class Cache:
    """A directory of files that several processes may share. If it cannot be written, it is only read.

    problem: why the last failed write failed, or "".
    """

    def __init__(self, directory: Path | None = None) -> None:
        self.directory = directory or platformdirs.user_cache_path("synod", appauthor=False) / "site"
        self.problem = ""

    def get(self, key: str) -> bytes | None:
        """Return an entry, or None if it is missing or damaged."""
        path = self.directory / key
        try:
            stored = path.read_bytes()
        except OSError:
            return None
        with contextlib.suppress(OSError):
            path.touch()
        digest, data = stored[: blake2b.MAX_DIGEST_SIZE], stored[blake2b.MAX_DIGEST_SIZE :]
        return data if blake2b(data).digest() == digest else None

    def put(self, key: str, data: bytes) -> None:
        """Store an entry, if possible."""
        try:
            self.directory.mkdir(parents=True, exist_ok=True)
            descriptor, staged = tempfile.mkstemp(dir=self.directory)
            with os.fdopen(descriptor, "wb") as file:
                file.write(blake2b(data).digest() + data)
            os.replace(staged, self.directory / key)
        except OSError as error:
            self.problem = error.strerror or str(error)

    def obtain(self, key: str, build: Callable[[], bytes]) -> bytes:
        """Return an entry, which is built and stored if it is missing."""
        if (data := self.get(key)) is None:
            self.put(key, data := build())
        return data

    @contextlib.contextmanager
    def scratch(self) -> Iterator[Path]:
        """Provide a temporary directory, in the cache if possible, because the system's may not allow executables."""
        try:
            folder = tempfile.TemporaryDirectory(dir=self.directory, ignore_cleanup_errors=True)
        except OSError:
            folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        with folder as name:
            yield Path(name)

    def prune(self) -> None:
        """Delete the entries that have not been used for a long time."""
        oldest = time.time() - UNUSED_SECONDS_MAX
        for path in self.directory.glob("*"):
            with contextlib.suppress(OSError):
                if path.stat().st_mtime < oldest:
                    path.unlink()
