"""Convert user-supplied YAML to a `SubmitManifest` command, with errors that name the line.

The simulation accepts only JSON, so YAML is interpreted here, once, before the command is recorded. JSON is valid
YAML, so converting a manifest again gives the same result.
"""

from __future__ import annotations

import json
import re
from typing import Any

import yaml

from app.formats.diagnostics import HARD_SPACES, cause_in_name, cause_in_yaml
from app.i18n import translate, translate_code
from app.orchestration.manifests import MANIFEST_MAX, objects_of, validate_manifest_text
from app.orchestration.manifests.incoming import as_plain_list
from app.orchestration.objects.fields import ManifestError
from app.scenarios.yaml_loader import (
    MERGE,
    ManifestLoader,
    describe_yaml_error,
    is_long_number,
    normalize_yaml,
    scan_shape,
)
from app.vocabulary.base import Refused
from app.vocabulary.commands import SubmitManifest

VALUES_MAX = 100_000
"""The maximum number of values in a manifest."""
REPEATED_MAX = 20_000
"""The limit for a text that expands, through aliases, to more values than it has characters."""
NODES_MAX = 2 * VALUES_MAX
"""Keys are YAML nodes too."""
DEPTH_MAX = 40
PROBLEMS_MAX = 10
"""The maximum number of errors reported at once."""

Where = tuple[str | int, ...]
_PLAIN = ("tag:yaml.org,2002:map", "tag:yaml.org,2002:seq")


class ManifestTextError(ValueError):
    """The text is not valid YAML, or its objects are invalid.

    refused: the first error. Its fields include `line`, and `further` with the other errors' messages, one per
    line.
    """

    def __init__(self, refused: Refused) -> None:
        super().__init__(refused.code)
        self.refused = refused


def manifest_command(text: str) -> SubmitManifest:
    """Return the command that submits these documents. Raises ManifestTextError if they are invalid."""
    text = normalize_yaml(text)
    try:
        return _command(text)
    except ManifestTextError as error:
        fields = error.refused.fields
        # For valid YAML, look for such a cause only if a key contains a non-breaking space.
        may_have_cause = error.refused.code == "manifest-not-yaml" or {*HARD_SPACES} & {
            *str(fields.get("where"))
        }
        known = cause_in_yaml(text, int(fields.get("line", 1))) if may_have_cause else None
        raise (_not_yaml(*known) if known else error) from None


def _command(text: str) -> SubmitManifest:
    documents, lines = _documents(text)
    manifest = json.dumps(list(map(as_plain_list, documents)), ensure_ascii=False, separators=(",", ":"))
    try:
        validate_manifest_text(manifest)
    except ManifestError:
        raise _collect_errors(json.loads(manifest), lines) from None
    return SubmitManifest(manifest)


def _collect_errors(documents: list[Any], lines: dict[Where, int]) -> ManifestTextError:
    """Collect as many errors as possible, by removing each invalid field and parsing the rest again."""
    problems: list[Refused] = []
    removed: list[Where] = []
    while len(problems) < PROBLEMS_MAX:
        try:
            objects_of(documents, full_validation=True)
            break
        except ManifestError as error:
            path, rest = _resolve_location(str(error.refused.fields.get("where", "")), lines)
            if any(earlier[: len(path)] == path for earlier in removed):
                break  # This error only results from removing an earlier field.
            line = lines.get(path, 1)
            problems.append(Refused(error.refused.code, {**error.refused.fields, "line": line}))
            if rest or not _remove_field(documents, path):
                break
            removed.append(path)
    first, *others = problems
    if others:
        messages = [translate_code("refused", other.code, other.fields) for other in others]
        first = Refused(first.code, {**first.fields, "further": "\n".join(messages)})
    return ManifestTextError(first)


def _remove_field(documents: list[Any], path: Where) -> bool:
    """Remove a field from its object. Return False if the path is not a field."""
    parent: Any = documents
    for name in path[:-1]:
        parent = parent[name]
    if len(path) < 2 or not isinstance(parent, dict):
        return False
    return parent.pop(path[-1], None) is not None


def canonical_manifest(text: str) -> str:
    """Return the documents of a YAML text as one JSON list. Raises ManifestTextError if it is not valid YAML."""
    return json.dumps(_documents(normalize_yaml(text))[0], ensure_ascii=False, separators=(",", ":"))


def _documents(text: str) -> tuple[list[Any], dict[Where, int]]:
    """Return all documents, and the line of each value by (document, field ...)."""
    if len(text) > MANIFEST_MAX:
        fields: dict[str, str | int] = {
            "where": "manifest",
            "length": len(text),
            "high": MANIFEST_MAX,
            "line": 1,
        }
        raise ManifestTextError(Refused("manifest-too-long", fields))
    try:
        _check_size(text)
        reader = _Reader(text)
        try:
            return reader.documents(), reader.lines
        finally:
            reader.loader.dispose()
    except yaml.YAMLError as error:
        raise _not_yaml(*describe_yaml_error(error, text)) from None
    except RecursionError:
        raise _not_yaml(1, translate("error-too-deep")) from None
    except UnicodeEncodeError:
        raise _not_yaml(1, translate("error-invalid-characters")) from None


def _check_size(text: str) -> None:
    """Reject an oversized text as soon as the parser reaches the limit, instead of after loading it."""
    for line, values, depth, _ in scan_shape(text):
        if values > NODES_MAX or depth > DEPTH_MAX:
            raise _too_many_values(line)


class _Reader:
    """Converts YAML nodes to JSON values and records their lines. Dates stay strings; each use of an alias is counted."""

    def __init__(self, text: str) -> None:
        self.loader = ManifestLoader(text)
        self.lines: dict[Where, int] = {}
        self.values = 0
        self.values_max = min(VALUES_MAX, max(REPEATED_MAX, len(text)))

    def documents(self) -> list[Any]:
        """Return the non-empty documents. Each item of a top-level list counts as a document."""
        found: list[Any] = []
        while self.loader.check_node():
            node: Any = self.loader.get_node()
            items = node.value if isinstance(node, yaml.SequenceNode) else [node]
            for item in items:
                value = self.value(item, (len(found),))
                if value is not None:
                    found.append(value)
        return found

    def value(self, node: yaml.Node, where: Where) -> Any:
        """Convert one value. `where` starts with the number of its document."""
        line = node.start_mark.line + 1
        self.lines.setdefault(where, line)
        self.values += 1
        if self.values > self.values_max or len(where) > DEPTH_MAX:
            raise _too_many_values(line, self.values_max)
        if not isinstance(node, yaml.ScalarNode) and node.tag not in _PLAIN:
            raise _not_yaml(line, translate("error-yaml-tag", tag=node.tag[:60]))
        if isinstance(node, yaml.SequenceNode):
            return [self.value(item, (*where, index)) for index, item in enumerate(node.value)]
        if isinstance(node, yaml.MappingNode):
            return self._mapping(node, where)
        return self._scalar(node, line)

    def _mapping(self, node: yaml.MappingNode, where: Where) -> dict[str, Any]:
        found: dict[str, Any] = {}
        inherited: dict[str, Any] = {}
        for key_node, value_node in node.value:
            line = key_node.start_mark.line + 1
            if key_node.tag == MERGE:
                inherited = self._merged(value_node, where, line) | inherited
                continue
            if not isinstance(key_node, yaml.ScalarNode):
                raise _not_yaml(line, translate("error-yaml-key"))
            key = str(key_node.value)
            if problem := cause_in_name(key):
                raise _not_yaml(line, problem)
            if key in found:
                raise _not_yaml(line, translate("error-duplicate-key", key=key))
            self.lines[(*where, key)] = line
            found[key] = self.value(value_node, (*where, key))
        return inherited | found

    def _merged(self, node: yaml.Node, where: Where, line: int) -> dict[str, Any]:
        """Resolve a `<<` merge key. With several mappings, earlier ones take precedence."""
        found: dict[str, Any] = {}
        for source in node.value if isinstance(node, yaml.SequenceNode) else [node]:
            if not isinstance(source, yaml.MappingNode):
                raise _not_yaml(line, translate("error-yaml-merge"))
            found = self.value(source, (*where, MERGE)) | found
        self.lines |= {(*where, key): line for key in found if (*where, key) not in self.lines}
        return found

    def _scalar(self, node: yaml.Node, line: int) -> Any:
        if is_long_number(node):
            raise _too_large(node, line)
        try:
            value = self.loader.construct_object(node)
        except ValueError, KeyError:
            raise _not_yaml(line, translate("error-yaml-value", text=repr(str(node.value)[:40]))) from None
        if isinstance(value, bytes):
            raise _not_yaml(line, translate("error-yaml-binary"))
        if isinstance(value, float) and not abs(value) < float("inf"):
            raise _not_yaml(line, translate("error-invalid-number", text=node.value))
        if isinstance(value, int) and not -(1 << 63) <= value < 1 << 63:
            raise _too_large(node, line)
        return value


def _not_yaml(line: int, problem: str) -> ManifestTextError:
    return ManifestTextError(Refused("manifest-not-yaml", {"line": line, "problem": problem[:200]}))


def _too_many_values(line: int, limit: int = VALUES_MAX) -> ManifestTextError:
    return _not_yaml(line, translate("error-yaml-too-large", limit=format(limit, ",")))


def _too_large(node: yaml.Node, line: int) -> ManifestTextError:
    return _not_yaml(line, translate("error-number-too-large", text=str(node.value)[:40]))


def _resolve_location(where: str, lines: dict[Where, int]) -> tuple[Where, str]:
    """Resolve a location like "document 2: spec.containers[0].name". Return the longest known path and the remainder."""
    head = re.match(r"document (\d+): ", where)
    path: Where = (int(head[1]) - 1 if head else 0,)
    rest = where[head.end() :] if head else where
    while rest:
        # Annotation and resource names contain dots, so take the longest key that exists.
        for end in range(len(rest), 0, -1):
            inner = re.fullmatch(r"\[(?:(\d+)|(.*))\]", rest[:end])
            name: str | int = rest[:end] if inner is None else int(inner[1]) if inner[1] else inner[2]
            if (*path, name) in lines:
                path = (*path, name)
                rest = rest[end:].removeprefix(".")
                break
        else:
            break
    return path, rest
