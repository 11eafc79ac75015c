"""Generate `actions.gen.json`, the table that `actions.py` builds its commands from."""

from __future__ import annotations

import json
from typing import Any

import msgspec

from app.cli.tree import walk
from app.faults.nemesis import DEFAULT
from app.faults.selector import Messages
from app.orchestration.api.requests import NEED_OBJECT
from app.orchestration.objects import KINDS
from app.orchestration.objects.unstructured import KNOWN
from app.orchestration.protocol.commands import RemoveNode
from app.world.registry import COMMANDS

TYPE_NAMES: dict[Any, str] = {
    int: "int",
    Messages: "int",
    str: "str",
    str | None: "str",
    int | msgspec.UnsetType: "int",
    str | msgspec.UnsetType: "str",
    bool: "bool",
    tuple[str, ...]: "list",
    dict[str, str]: "str-map",
    dict[str, int]: "int-map",
}


def actions_json() -> str:
    """Return the Kubernetes kinds, the commands that need an object, the default faults and all command fields."""
    kinds = sorted({*KINDS, *KNOWN, *(table.partition(".")[0] for table in KNOWN)})
    need_object = sorted(tag for tag, kind in COMMANDS.items() if kind in (*NEED_OBJECT, RemoveNode))
    commands = [
        f"  {json.dumps(tag)}: {json.dumps(list(map(_field, msgspec.structs.fields(COMMANDS[tag]))))}"
        for _, tag in walk()
        if tag in COMMANDS
    ]
    return "\n".join(
        [
            '{"generated_by": "python -m app.generate",',
            f' "kinds": {json.dumps(kinds)},',
            f' "need_object": {json.dumps(need_object)},',
            f' "nemesis_faults": {json.dumps(DEFAULT)},',
            ' "commands": {',
            ",\n".join(commands),
            "}}\n",
        ]
    )


def _field(field: msgspec.structs.FieldInfo) -> dict[str, Any]:
    described: dict[str, Any] = {"name": field.name, "type": TYPE_NAMES[field.type]}
    if field.default is msgspec.UNSET:
        described |= {"default": None, "optional": True}
    elif not field.required:
        described["default"] = None if field.default is msgspec.NODEFAULT else field.default
    return described
