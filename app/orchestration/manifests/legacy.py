"""Read the commands of simulation version 5 and earlier, whose objects carry a checksum of their unmodelled fields."""

from __future__ import annotations

import re
from typing import Any

CHECKSUM = "sim/rest"
"""The annotation that held it. It never had an effect, and is rejected today like any unknown `sim/` annotation."""
_MEMBER = rf'"{CHECKSUM}":\s*"\w*"'
_WITH_COMMA = re.compile(rf"{_MEMBER}\s*,\s*|(,\s*)?{_MEMBER}")


def without_checksums(command: dict[str, Any]) -> dict[str, Any]:
    """Remove the checksums from the JSON documents of a command."""
    if command.get("type") == "together":
        return command | {"commands": list(map(without_checksums, command["commands"]))}
    return command | {
        field: _WITH_COMMA.sub("", command[field])
        for field in ("object", "manifest")
        if isinstance(command.get(field), str) and CHECKSUM in command[field]
    }
