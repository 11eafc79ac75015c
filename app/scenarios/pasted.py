"""Commands as people write them: the manifest in them may be YAML, while a command carries JSON."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import msgspec

from app.orchestration.manifests.schemas import without_schemas
from app.scenarios.yaml_text import manifest_command
from app.vocabulary.commands import SubmitManifest, Together

Wish = dict[str, Any]


def read_manifest(text: str) -> str:
    """Convert a pasted manifest to JSON. Raises: ManifestTextError."""
    return manifest_command(without_schemas(text)).manifest


def with_manifests(wish: Wish, read: Callable[[str], str] = read_manifest) -> Wish:
    """The same command with the JSON that `read` makes of each manifest in it. Raises: ManifestTextError."""
    parts = wish.get("commands")
    if wish.get("type") == Together.__struct_config__.tag and isinstance(parts, list):
        return {
            **wish,
            "commands": [with_manifests(part, read) if isinstance(part, dict) else part for part in parts],
        }
    manifest = wish.get("manifest")
    if wish.get("type") != SubmitManifest.__struct_config__.tag or not isinstance(manifest, str):
        return wish
    return {**wish, "manifest": read(manifest)}


def unless_recorded(text: str) -> str:
    """As `read_manifest`, but what a command carried already stays as it is. Raises: ManifestTextError."""
    try:
        recorded = isinstance(msgspec.json.decode(text), list)
    except (msgspec.DecodeError, RecursionError):
        recorded = False
    return text if recorded else read_manifest(text)
