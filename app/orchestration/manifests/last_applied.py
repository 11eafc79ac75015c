"""The annotation in which `kubectl apply` records the manifest that it applied last."""

from __future__ import annotations

from typing import Any

import msgspec

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
UNRECORDED = ""
"""As the annotation's value: the manifest is not recorded, as in an import. A later apply removes none of its fields."""
_GO_ESCAPES = "<>&\u2028\u2029"


def encode_last_applied(document: dict[str, Any]) -> str:
    """Encode a document exactly as kubectl does, so that kubectl finds an unchanged manifest unchanged."""
    text = msgspec.json.encode(document, order="sorted").decode()
    for character in _GO_ESCAPES:
        text = text.replace(character, f"\\u{ord(character):04x}")
    return text + "\n"
