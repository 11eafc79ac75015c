"""Sign snapshots. They are pickles, and loading a pickle can execute arbitrary code.

The key is kept outside the database, and a snapshot's signature is verified before any of it is decoded.
"""

from __future__ import annotations

import hashlib
import hmac
import logging
import os
import platform
import secrets
import tempfile
from functools import cache
from pathlib import Path

from app.environment.release import stamped
from app.formats import zstd

KEY_BYTES = 32
SIGNATURE_BYTES = 32
LEVEL = 1


class SnapshotSigner:
    """Signs and verifies snapshots.

    code_version: identifies the code that wrote them (see `source_fingerprint`), since other code may not be able
    to load them.
    """

    def __init__(self, key: bytes, code_version: str) -> None:
        self._key, self._code_version = key, code_version

    def sign(self, run: str, snapshot: bytes) -> bytes:
        """Compress a run's snapshot and prepend its signature."""
        packed = zstd.compress(snapshot, LEVEL)
        return self._signature(run, packed) + packed

    def verify(self, run: str, signed: bytes) -> bytes | None:
        """Return the decompressed snapshot, or None if its signature is not valid for this run."""
        signature, packed = signed[:SIGNATURE_BYTES], signed[SIGNATURE_BYTES:]
        if not hmac.compare_digest(signature, self._signature(run, packed)):
            return None
        return zstd.decompress(packed)

    def _signature(self, run: str, packed: bytes) -> bytes:
        signed = hmac.new(self._key, f"{self._code_version}\0{run}\0".encode(), hashlib.sha256)
        signed.update(packed)
        return signed.digest()


@cache
def source_fingerprint() -> str:
    """Return a fingerprint of the running source code and Python version."""
    sources = stamped("sources") or _hash_sources()
    return f"{sources} {platform.python_implementation()} {platform.python_version()}"


def _hash_sources() -> str:
    app = Path(__file__).parent.parent
    total = hashlib.blake2b(digest_size=16)
    for path in sorted(app.rglob("*.py")):
        total.update(f"{path.relative_to(app).as_posix()}\0".encode())
        total.update(path.read_bytes())
    return total.hexdigest()


def load_or_create_key(path: Path) -> bytes:
    """Read the key from a file, creating one that only its owner can read if necessary.

    If the file is unusable, return a temporary key. Snapshots signed with it are ignored after a restart.
    """
    key = secrets.token_bytes(KEY_BYTES)
    try:
        if path.exists() and len(existing := path.read_bytes()) == KEY_BYTES:
            return existing
        path.parent.mkdir(parents=True, exist_ok=True)
        descriptor, name = tempfile.mkstemp(dir=path.parent)
        with os.fdopen(descriptor, "wb") as file:
            file.write(key)
        Path(name).replace(path)
    except OSError as error:
        logging.getLogger(__name__).warning(
            "After a restart, runs will be replayed from the start: the file %s cannot be used (%s). "
            "Set SYNOD_KEY_FILE to one that can.",
            path,
            error.strerror,
        )
    return key
