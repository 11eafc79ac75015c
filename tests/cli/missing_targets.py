"""For every command in the registry and every field that refers to something: the command with that thing missing."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, get_origin

import msgspec

from app.cli.groups import load
from app.cli.tree import walk
from app.world.registry import COMMANDS

PATHS = {source: path for path, source in walk()}
MISSING, MISSING_ID = "nope", 9_999
Fields = dict[str, Any]

REFERENCES: Fields = {
    **dict.fromkeys(
        ("node", "src", "dst", "target", "claims", "client", "replica", "zone", "partition", "fault", "name", "pool",
         "service"),
        MISSING,
    ),
    "namespace": MISSING,
    "message": MISSING_ID,
    "via": MISSING,
    "groups": [["s1"], [MISSING]],
    "commands": [{"type": "cordon-node", "node": "c1"}, {"type": "drain-node", "node": MISSING}],
}  # fmt: skip
"""Fields that refer to something in the run, each with a value that refers to nothing."""
NOT_REFERENCES = {
    ("add-node", "node"), ("submit-tasks", "name"), ("submit-computation", "name"), ("set-node-pool", "pool"),
    ("api-request", "client"), ("api-request", "node"),
}  # fmt: skip
"""Exceptions: the name of something new, the name of an HTTP client, and a field that only `bind` reads."""
PLAIN_TEXT = {
    "label", "leader", "way", "field", "value", "key", "kind", "faults", "expected", "start", "end", "expect", "put",
    "delete", "manifest", "what", "text", "rows", "gpu_models", "propagation", "image", "container", "effect",
    "strategies", "thresholds", "target_thresholds", "labels", "taints", "extended", "expander", "verb", "object",
    "resource_version", "uid", "patch_type", "subresource", "manager", "field_validation", "objects",
    "full_validation", "accepted", "stdout", "stderr", "wake_us", "problem", "detail", "to", "f", "phase", "reason",
    "only_inside", "timer", "reports", "states", "hint", "policy",
}  # fmt: skip
"""Other text fields. A missing container or taint is only detected when the write commits, and is tested separately."""
VALID: Fields = {
    "node": "c1", "src": "s1", "dst": "s2", "target": "s1", "claims": "s2", "client": "w1", "name": "web", "pool": "pool",
    "kind": "Deployment", "key": "k", "value": "v", "expected": "v", "field": "slot", "image": "web:2",
    "effect": "NoSchedule", "verb": "delete", "problem": "exited", "f": "read", "phase": "running",
}  # fmt: skip
SPECIAL: dict[str, Fields] = {
    "forge-message": {"kind": "accept"},
    "transact": {"put": {"k": "v"}},
    "api-request": {"name": "web", "namespace": "default"},
    "add-node": {"node": "new"},
    "edit-message": {"value": "1"},
    "record-shortfall": {"reason": "lag", "detail": "3"},
}


def unclassified_fields() -> list[str]:
    """Return the fields that might refer to something but are in none of the tables above."""
    return [
        f"{tag}.{field.name}"
        for tag, kind in COMMANDS.items()
        for field in msgspec.structs.fields(kind)
        if field.type not in (int, bool, int | None, int | msgspec.UnsetType, bool | msgspec.UnsetType)
        and field.name not in (*REFERENCES, *PLAIN_TEXT)
    ]


def _sample(hint: Any) -> Any:
    return {str: "x", bool: True, tuple: [], dict: {}}.get(get_origin(hint) or hint, 1_000)


def valid_command(tag: str) -> Fields:
    """Return a well-formed command of a type."""
    fields = msgspec.structs.fields(COMMANDS[tag])
    required = {one.name: VALID.get(one.name, _sample(one.type)) for one in fields if one.required}
    return {"type": tag, **required, **SPECIAL.get(tag, {})}


def cases() -> Iterator[tuple[str, Fields]]:
    """Yield (test ID, command)."""
    for tag, kind in COMMANDS.items():
        for field in msgspec.structs.fields(kind):
            if field.name in REFERENCES and (tag, field.name) not in NOT_REFERENCES:
                yield f"{tag}.{field.name}", {**valid_command(tag), field.name: REFERENCES[field.name]}


def cli_arguments(command: dict[str, Any]) -> list[str] | None:
    """Return the command line for a command, or None if the CLI does not offer it."""
    fields = dict(command)
    tag = fields.pop("type")
    if tag == "partition":
        return ["fault", "partition", *(",".join(group) for group in fields["groups"])]
    if tag not in PATHS:
        return None
    args = PATHS[tag].split()
    for parameter in load(PATHS[tag]).params:
        if (value := fields.get(parameter.name)) is not None:
            text = "=".join(*value.items()) if isinstance(value, dict) else str(value)
            args += [text] if parameter.required else [parameter.opts[0], text]
    return args
