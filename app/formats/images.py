"""The pictures of a talk, which are data URLs."""

from __future__ import annotations

import binascii
import re
from collections.abc import Mapping

from app.i18n import translate

IMAGE_BYTES_MAX, IMAGES_BYTES_MAX = 1_000_000, 8_000_000
"""Of one picture's file, and of those of a talk."""
_DATA_URL = re.compile(r"data:image/(png|jpeg|webp);base64,")
_SIGNATURES = {"png": rb"\x89PNG\r\n\x1a\n", "jpeg": rb"\xff\xd8\xff", "webp": rb"RIFF....WEBP"}


class MissingImageError(ValueError):
    """A step names a picture that its talk does not have."""


def check_images(images: Mapping[str, str]) -> None:
    """Raise ValueError, with a message for the user, unless these are PNG, JPEG or WebP files within the limits."""
    total = 0
    for name, url in images.items():
        size = _file_size(url)
        if size is None:
            raise ValueError(translate("error-talk-image-type", name=name))
        if size > IMAGE_BYTES_MAX:
            raise ValueError(translate("error-talk-image-large", name=name, most=IMAGE_BYTES_MAX // 10**6))
        total += size
    if total > IMAGES_BYTES_MAX:
        raise ValueError(translate("error-talk-images-large", most=IMAGES_BYTES_MAX // 10**6))


def _file_size(url: str) -> int | None:
    """Return the size of the file in a data URL, or None if that is not the picture that it claims to be."""
    if (start := _DATA_URL.match(url)) is None:
        return None
    try:
        data = binascii.a2b_base64(url[start.end() :], strict_mode=True)
    except ValueError:
        return None
    return len(data) if re.match(_SIGNATURES[start[1]], data, re.DOTALL) else None
