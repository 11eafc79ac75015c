"""Format the result of a key-value command for a terminal."""

from __future__ import annotations

import json
from typing import Any

from app.i18n import span_text, translate

OPERATION_TAGS = frozenset(
    ("put-key", "get-key", "delete-key", "append-key", "compare-and-set", "read-range", "transact")
)
"""The commands that make a client issue one operation."""


def format_result(command: dict[str, Any], ended: dict[str, Any]) -> str:
    """Format the entry that ended the successful operation of a command."""
    tag, result = command["type"], ended["result"]
    if tag == "get-key" and command.get("replica"):
        age = "" if result["silent_us"] is None else span_text(result["silent_us"])
        note = translate("cli-kv-stale", replica=command["replica"], slot=str(result["slot"]), age=age)
        return f"{_format_value(result['value'])}\n{note}"
    if tag == "delete-key":
        return translate("cli-kv-deleted", value=_format_value(result))
    return _format_value(result) if tag in ("get-key", "append-key", "read-range") else translate("cli-kv-ok")


def _format_value(value: Any) -> str:
    if value is None or value == "":
        return translate("cli-kv-no-value")
    return value if isinstance(value, str) and value.isprintable() else json.dumps(value, ensure_ascii=False)
