"""Secret (v1). Stored Secrets hold numbered placeholders instead of values; see `app.orchestration.api.secrets`."""

from __future__ import annotations

import base64
import re
from typing import Any

from app.orchestration.fields import ManifestError

PLACEHOLDER_PREFIX = "synod-secret:"
PLACEHOLDER = re.compile(rf"{PLACEHOLDER_PREFIX}([0-9]{{1,12}})")
"""The colon is not in the Base64 alphabet, so no valid `data` value looks like a placeholder."""


def is_secret(document: Any) -> bool:
    """Return whether a parsed document is a Secret."""
    return isinstance(document, dict) and (document.get("apiVersion"), document.get("kind")) == (
        "v1",
        "Secret",
    )


def decode_base64(value: Any, where: str) -> bytes:
    """Decode a value of `data`. Line breaks are ignored, as in Kubernetes. Errors never quote the value."""
    try:
        return base64.b64decode(value.replace("\n", "").replace("\r", ""), validate=True)
    except (ValueError, AttributeError):
        raise ManifestError("manifest-base64", where) from None
