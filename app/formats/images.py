"""The pictures of a talk, which are data URLs."""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping

from app.i18n import translate

IMAGE_BYTES_MAX, IMAGES_BYTES_MAX = 1_000_000, 8_000_000
"""Of one picture's file, and of those of a talk."""
_SIGNATURES = {
    "image/png": rb"\x89PNG\r\n\x1a\n",
    "image/jpeg": rb"\xff\xd8\xff",
    "image/webp": rb"RIFF....WEBP",
}


class MissingImageError(ValueError):
    """A step names a picture that its talk does not have."""


def check_images(images: Mapping[str, str], total_bytes: int) -> None:
    """Raise ValueError, with a message for the user, unless these are PNG, JPEG or WebP files within the limits.

    total_bytes: the size of all pictures of their talk.
    """
    for name, url in images.items():
        if not _is_picture(url):
            raise ValueError(translate("error-talk-image-type", name=name))
        if file_size(url) > IMAGE_BYTES_MAX:
            raise ValueError(translate("error-talk-image-large", name=name, most=IMAGE_BYTES_MAX // 10**6))
    if total_bytes > IMAGES_BYTES_MAX:
        raise ValueError(translate("error-talk-images-large", most=IMAGES_BYTES_MAX // 10**6))


def file_size(url: str) -> int:
    """Return the size of the file in a data URL, without decoding it."""
    return (len(url) - url.find(",") - 1) // 4 * 3 - url[-2:].count("=")


def from_data_url(url: str) -> tuple[str, bytes]:
    """Return the media type and the file. Raises ValueError."""
    media_type, _, data = url.removeprefix("data:").partition(";base64,")
    return media_type, base64.b64decode(data, validate=True)


def to_data_url(media_type: str, data: bytes) -> str:
    return f"data:{media_type};base64,{base64.b64encode(data).decode()}"


def _is_picture(url: str) -> bool:
    """Return whether a data URL holds the kind of picture that it claims to."""
    try:
        media_type, data = from_data_url(url)
        return url.startswith("data:") and bool(re.match(_SIGNATURES[media_type], data, re.DOTALL))
    except ValueError, KeyError:
        return False
