"""What of a manifest is kept: commands are recorded, and published files are mostly bodies that no scheduler reads.

Cut are the values of Secrets, what `kubectl apply` notes on objects for itself, the schemas of CustomResourceDefinitions,
and what is long in objects that are only kept. What was cut once stays as it is.
"""

from __future__ import annotations

import json
import re
import zlib
from typing import Any

import msgspec

from app.orchestration.manifests.unstructured import ASIDE
from app.orchestration.objects.unstructured import is_kept

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
WHOLE = "sim/whole"
"""Annotation of an object that was cut: its size and a checksum, so that applying a changed one is seen to change it."""
TEXT_MAX = 120
ITEMS_MAX = 20
CONTENT_MAX = 4_000
"""Characters of an object, as JSON."""
_SCHEMA = re.compile(r"([ -]*)(?:openAPIV3Schema|\"openAPIV3Schema\"):\s*")
_IN_JSON = re.compile(r"\"openAPIV3Schema\"\s*:\s*(?=\{)")


def without_schemas(text: str) -> str:
    """A manifest with nothing for the schemas of custom resources: nine tenths of a published file.

    All other lines stay where they are, so that a mistake is told with its line.
    """
    if "openAPIV3Schema" not in text:
        return text
    text = _without_json_schemas(text)
    lines, inside = text.split("\n"), -1
    for at, line in enumerate(lines):
        found = _SCHEMA.fullmatch(line)
        depth = len(line) - len(line.lstrip(" "))
        if inside >= 0 and (depth > inside or not line.strip()):
            lines[at] = ""
        elif found is not None:
            inside = len(found[1])
            lines[at] = f"{line.rstrip()} {{}}"
        elif not line.lstrip().startswith("#"):
            inside = -1
    return "\n".join(lines)


def _without_json_schemas(text: str) -> str:
    """Where they are JSON; the first that is not ends the search."""
    decode, at = json.JSONDecoder().raw_decode, 0
    parts: list[str] = []
    while (found := _IN_JSON.search(text, at)) is not None:
        try:
            _, end = decode(text, found.end())
        except (ValueError, RecursionError):
            break
        parts += text[at : found.end()], "{", "\n" * text.count("\n", found.end(), end), "}"
        at = end
    return "".join((*parts, text[at:]))


def kept_text(manifest: str, aside: tuple[str, ...] = ASIDE) -> str:
    """The JSON of a manifest as it is recorded. What holds no objects stays, and is refused later.

    aside: fields that are no content.
    """
    try:
        documents = msgspec.json.decode(manifest)
    except (msgspec.DecodeError, RecursionError):
        return manifest
    short = (
        [_kept(one, aside) for one in documents] if isinstance(documents, list) else _kept(documents, aside)
    )
    return manifest if short == documents else msgspec.json.encode(short).decode()


def _kept(document: Any, aside: tuple[str, ...]) -> Any:
    if not isinstance(document, dict):
        return document
    if document.get("kind") == "List" and isinstance(document.get("items"), list):
        return {**document, "items": [_kept(item, aside) for item in document["items"]]}
    document = _without_note(document)
    version, kind = document.get("apiVersion"), document.get("kind")
    if not isinstance(version, str) or not isinstance(kind, str) or not is_kept(version, kind):
        return document
    if kind == "Secret" and version == "v1":
        return document
    if kind == "CustomResourceDefinition":
        return _definition(document)
    return _short(document, aside)


def _without_note(document: dict[str, Any]) -> dict[str, Any]:
    metadata = document.get("metadata")
    annotations = metadata.get("annotations") if isinstance(metadata, dict) else None
    if not isinstance(annotations, dict) or LAST_APPLIED not in annotations:
        return document
    rest = {name: value for name, value in annotations.items() if name != LAST_APPLIED}
    return {**document, "metadata": {**document["metadata"], "annotations": rest}}


def _definition(document: dict[str, Any]) -> dict[str, Any]:
    """Which kind it defines, and in which versions."""
    spec = document.get("spec")
    if not isinstance(spec, dict):
        return document
    versions = spec.get("versions")
    kept = {name: spec[name] for name in ("group", "names", "scope", "version") if name in spec}
    if isinstance(versions, list):
        kept["versions"] = [
            {name: one[name] for name in ("name", "served", "storage") if name in one}
            for one in versions
            if isinstance(one, dict)
        ]
    return {**_head(document), "spec": kept}


def _short(document: dict[str, Any], aside: tuple[str, ...]) -> dict[str, Any]:
    """The whole of it, as deep as there is room for; where something is cut, an annotation says how much there was."""
    content = {name: value for name, value in document.items() if name not in aside}
    for depth in (12, 6, 5, 4, 3, 2, 1):
        found = {name: _cut(value, depth) for name, value in content.items()}
        if len(msgspec.json.encode(found)) <= CONTENT_MAX:
            break
    head = _head(document)
    metadata = head.get("metadata")
    if found != content and isinstance(metadata, dict):
        whole = msgspec.json.encode(content)
        mark = {WHOLE: f"{len(whole):,} bytes, {zlib.crc32(whole):08x}"}
        head["metadata"] = {**metadata, "annotations": {**mark, **(metadata.get("annotations") or {})}}
    return {**head, **found}


def _head(document: dict[str, Any]) -> dict[str, Any]:
    """What the object is called; long annotations are shortened."""
    head: dict[str, Any] = {
        name: document[name] for name in ("apiVersion", "kind", "metadata") if name in document
    }
    metadata = head.get("metadata")
    if isinstance(metadata, dict) and isinstance(metadata.get("annotations"), dict):
        short = {name: _cut(value, 1) for name, value in metadata["annotations"].items()}
        head["metadata"] = {**metadata, "annotations": short}
    return head


def _cut(value: Any, depth: int) -> Any:
    """The beginning of a value, of the type that it had."""
    if isinstance(value, str):
        return value if len(value) <= TEXT_MAX else f"{value[: TEXT_MAX - 3]}..."
    if isinstance(value, list):
        return [_cut(item, depth - 1) for item in value[:ITEMS_MAX]] if depth else []
    if isinstance(value, dict):
        fields = list(value.items())[:ITEMS_MAX]
        return {name: _cut(item, depth - 1) for name, item in fields} if depth else {}
    return value
