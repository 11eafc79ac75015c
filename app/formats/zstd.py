"""Zstandard compression: the standard library's from Python 3.14 on, which Pyodide has, and otherwise the package."""

from __future__ import annotations

import sys
from io import BytesIO

if sys.version_info >= (3, 14):
    from compression.zstd import ZstdError, compress, decompress
    from compression.zstd import open as open_stream
else:
    from zstandard import ZstdError, compress, decompress
    from zstandard import open as open_stream

__all__ = ["compress", "decompress", "decompress_start"]

BLOCK_BYTES = 1 << 20


def decompress_start(data: bytes, bytes_max: int) -> bytearray:
    """Decompress up to `bytes_max` bytes, whatever size the data claims to have. Raises ValueError."""
    plain = bytearray()
    try:
        with open_stream(BytesIO(data), "rb") as stream:
            while block := stream.read(min(BLOCK_BYTES, bytes_max - len(plain))):
                plain += block
    except (ZstdError, EOFError) as error:
        raise ValueError(str(error)) from None
    return plain
