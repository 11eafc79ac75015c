"""Read the stored commands of earlier releases as current ones."""

from __future__ import annotations

import re
from typing import Any

from app.orchestration.objects.hashing import public_uid, uuid_of

_SHORT_UID = re.compile(
    r"""( (?:"|controller-)uid\\*":\s*\\*"    # a field or a Job's label, also in JSON within a string
        | (?:^|")pvc- )                      # the name of a provisioned volume
        ( (?:[\w-]+\.)?\d+(?:\.\d+)+ | imported-\d+ ) (?=\\*"|$)""",
    re.VERBOSE,
)


def with_uuids(command: dict[str, Any]) -> dict[str, Any]:
    """Convert the short UIDs that clients saw before simulation version 7 to the UUIDs that they see now."""
    return command | {
        field: _SHORT_UID.sub(_converted, command[field])
        for field in ("name", "object", "manifest")
        if isinstance(command.get(field), str) and command.get("type") != "restore-objects"
    }


def _converted(found: re.Match[str]) -> str:
    return found[1] + (uuid_of if found[1].endswith("pvc-") else public_uid)(found[2])
