"""Picture files for slides."""

from __future__ import annotations

import io
from base64 import b64encode

from PIL import Image

COLOUR = (200, 40, 160)


def image_file(kind: str = "png", size: tuple[int, int] = (400, 300)) -> bytes:
    """Return a picture that is filled with `COLOUR`."""
    Image.new("RGB", size, COLOUR).save(file := io.BytesIO(), kind)
    return file.getvalue()


def image_url(kind: str = "png", size_bytes: int = 0) -> str:
    """Return a picture as a data URL. Its file is padded to `size_bytes`."""
    return f"data:image/{kind};base64,{b64encode(image_file(kind).ljust(size_bytes)).decode()}"
