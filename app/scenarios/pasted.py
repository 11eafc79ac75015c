"""Convert the YAML manifests in user-written commands to the JSON that commands carry."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from app.i18n import translate
from app.orchestration.manifests.schemas import without_schemas
from app.scenarios.document import warn_once
from app.scenarios.redaction import redact_command
from app.scenarios.redaction.placeholders import Numbered
from app.scenarios.yaml_text import manifest_command
from app.vocabulary.commands import SubmitManifest, Together

PlainCommand = dict[str, Any]


def read_manifest(text: str) -> str:
    """Convert a pasted manifest to JSON. Raises: ManifestTextError."""
    return manifest_command(without_schemas(text)).manifest


def with_manifests(command: PlainCommand, read: Callable[[str], str] = read_manifest) -> PlainCommand:
    """Return the command with each manifest converted to JSON by `read`. Raises ManifestTextError."""
    parts = command.get("commands")
    if command.get("type") == Together.__struct_config__.tag and isinstance(parts, list):
        return {
            **command,
            "commands": [with_manifests(part, read) if isinstance(part, dict) else part for part in parts],
        }
    manifest = command.get("manifest")
    if command.get("type") != SubmitManifest.__struct_config__.tag or not isinstance(manifest, str):
        return command
    return {**command, "manifest": read(manifest)}


def read_command(command: PlainCommand, placeholders: Numbered) -> PlainCommand:
    """Prepare a command of a file or a program; see `redact_command`. Raises ManifestTextError."""
    command = with_manifests(command, read_manifest_unless_recorded)
    placeholders.avoid(str(command))
    if (redacted := redact_command(command, placeholders)) is not command:
        warn_once(translate("import-redacted"))
    return redacted


def read_manifest_unless_recorded(text: str) -> str:
    """Convert like `read_manifest`, but leave an already recorded manifest unchanged. Raises ManifestTextError."""
    try:
        recorded = isinstance(msgspec.json.decode(text), list)
    except msgspec.DecodeError, RecursionError:
        recorded = False
    return text if recorded else read_manifest(text)
