"""Parse one YAML document within size limits, and report errors with their line."""

from __future__ import annotations

import logging
import re
from bisect import bisect_left
from functools import lru_cache, partial, reduce
from operator import getitem
from typing import Any

import msgspec
import yaml
from msgspec import inspect

from app.formats.diagnostics import cause_in_name, invalid_format
from app.i18n import translate, with_full_stop
from app.i18n.validation import validation_message
from app.scenarios.preparsed import find_preparsed
from app.scenarios.yaml_loader import (
    ManifestLoader,
    ScenarioLoader,
    describe_yaml_error,
    is_long_number,
    normalize_yaml,
    scan_shape,
)
from app.world.scenario import PATTERN_MESSAGES, ScenarioError

BYTES_MAX = 300_000
DEPTH_MAX = 16
NODES_MAX = 40_000
"""The limit on YAML nodes, which include both keys and values."""
_LOG_TEXT = re.compile(r"(cluster\.)?initial\.[^.]+(\.(log|[0-9]+|ballot|promised|accepted|value))*")
"""The paths of ballots and values in a given state. There, 3.10 is not 3.1, and `yes` is text."""

Where = tuple[str | int, ...]
Lines = dict[Where, int]


def check_length(text: str, source: str) -> None:
    """Raise ScenarioError if a text has more than `BYTES_MAX` characters."""
    if len(text) > BYTES_MAX:
        count, limit = format(len(text), ","), format(BYTES_MAX, ",")
        raise ScenarioError(translate("error-too-long", source=source, count=count, limit=limit))


def parse_document(text: str, source: str) -> Any:
    """Parse YAML or JSON as plain data, with limits on its size and depth. Raises ScenarioError."""
    check_length(text, source)
    return read_document(text, source, ManifestLoader)[0]


def read_document(text: str, source: str, loader: Any = ScenarioLoader) -> tuple[Any, Lines]:
    """Return the single document in a text, and the line of each value. Raises ScenarioError."""
    known: tuple[Any, Lines] | None = find_preparsed(loader, text)
    if known:
        return known
    text = normalize_yaml(text)
    try:
        return _load_single_document(loader(text), text, source)
    except yaml.YAMLError as error:
        line, problem = describe_yaml_error(error, text)
        raise ScenarioError(invalid_format(line, "YAML", problem, source)) from None
    except ScenarioError:
        raise
    except (ValueError, KeyError) as error:
        raise ScenarioError(
            with_full_stop(translate("error-not-format", where=source, format="YAML", problem=str(error)))
        ) from None


def _load_single_document(loader: Any, text: str, source: str) -> tuple[Any, Lines]:
    """Load the only document, ignoring empty ones such as that after a trailing `---`."""
    _check_shape(text, source)
    document: Any = None
    lines: Lines = {}
    while loader.check_node():
        node = loader.get_node()
        document_lines: Lines = {}
        value = _to_plain(loader, node, (), document_lines, source)
        if value is None:
            continue
        if document is not None:
            line = node.start_mark.line + 1
            raise ScenarioError(translate("error-second-document", source=source, line=str(line)))
        document, lines = value, document_lines
    return document, lines


def _check_shape(text: str, source: str) -> None:
    """Reject aliases and excessive size or depth as soon as the parser reaches them."""
    for line, nodes, depth, is_alias in scan_shape(text):
        if nodes > NODES_MAX:
            raise ScenarioError(
                translate(
                    "error-too-many-values", source=source, line=str(line), limit=format(NODES_MAX, ",")
                )
            )
        if is_alias:
            raise ScenarioError(translate("error-yaml-alias", source=source, line=str(line)))
        if depth > DEPTH_MAX:
            raise ScenarioError(translate("error-yaml-depth", source=source, line=str(line), limit=DEPTH_MAX))


def _to_plain(loader: Any, node: yaml.Node, where: Where, lines: Lines, source: str) -> Any:
    """Convert YAML nodes to plain data, recording each value's line in `lines`."""
    lines[where] = node.start_mark.line + 1
    if isinstance(node, yaml.SequenceNode):
        return [
            _to_plain(loader, item, (*where, index), lines, source) for index, item in enumerate(node.value)
        ]
    if not isinstance(node, yaml.MappingNode):
        if is_long_number(node):
            raise ValueError(translate("error-invalid-number", text=f"{node.value[:40]}..."))
        value = loader.construct_object(node)
        is_altered = isinstance(value, bool) or (isinstance(value, int | float) and str(value) != node.value)
        return node.value if is_altered and _LOG_TEXT.fullmatch(".".join(map(str, where))) else value
    mapping: dict[str, Any] = {}
    for key_node, value_node in node.value:
        key = str(key_node.value)
        line = key_node.start_mark.line + 1
        if problem := cause_in_name(key):
            raise ScenarioError(invalid_format(line, "YAML", problem, source))
        if key in mapping:
            raise ScenarioError(translate("error-duplicate-key-at", source=source, line=str(line), key=key))
        mapping[key] = _to_plain(loader, value_node, (*where, key), lines, source)
        lines[(*where, key)] = line
    return mapping


def locate_error(message: str, document: Any, schema: Any) -> tuple[str, Where]:
    """Split the error of `msgspec.convert(document, schema)` into its problem and its path.

    msgspec writes a mapping's key as `[...]`. The key ends the shortest part of the mapping that gives the same error.
    """
    problem, _, path = message.partition(" - at `$")
    first, *others = path.split("[...]")
    where = split_path(first)
    for rest in others:
        items = list(reduce(getitem, where, document).items())
        fails = partial(_fails_with, message, document, schema, where, items)
        where = (*where, items[bisect_left(range(1, len(items)), True, key=fails)][0], *split_path(rest))
    return problem, where


def _fails_with(
    message: str, document: Any, schema: Any, where: Where, items: list[tuple[Any, Any]], count: int
) -> bool:
    """Return whether the error remains if the mapping at `where` has only its first `count` items."""
    try:
        msgspec.convert(_replaced(document, where, dict(items[:count])), schema)
    except msgspec.ValidationError as error:
        return str(error) == message
    return False


def _replaced(document: Any, where: Where, value: Any) -> Any:
    if not where:
        return value
    changed: Any = dict(document) if isinstance(document, dict) else list(document)
    changed[where[0]] = _replaced(document[where[0]], where[1:], value)
    return changed


def validation_error(
    message: str, document: Any, schema: Any, lines: Lines, source: str, examples: str = ""
) -> ScenarioError:
    """Convert a msgspec error such as "Expected `int` <= 10 - at `$.network.loss_ppm`" to one with a line and value.

    examples: where the user can find the valid fields.
    """
    problem, where = locate_error(message, document, schema)
    unknown = re.search(r"unknown field `(.+)`", problem)
    if unknown:
        where = (*where, unknown[1])
    shown = ".".join(str(part) for part in where)
    line = line_at(where, lines)
    if unknown:
        fields = {"field": shown, "examples": examples or translate("error-built-in-scenarios")}
        return ScenarioError(translate("error-unknown-field", source=source, line=str(line), **fields))
    value: Any = document
    for part in where:
        value = value[part]
    pattern = re.search(r"matching regex '(.+)'$", problem)
    advice = PATTERN_MESSAGES.get(pattern[1]) if pattern else None
    if problem.startswith("Expected `str") and isinstance(value, int | float):
        advice = "expected-text-put-numbers-true"  # YAML reads Yes, No and 3 as other types.
    if problem.startswith("Invalid enum") and (choices := _choices(inspect.type_info(schema), where)):
        fields = {"field": shown, "value": repr(value), "choices": ", ".join(choices)}
        return error_at(source, line, translate("error-choice", **fields))
    if advice:
        expected = translate(advice)
        return error_at(
            source, line, translate("error-invalid", field=shown, value=repr(value), expected=expected)
        )
    if shown and isinstance(value, int | str | float | bool | None):
        shown = translate("error-field-value", field=shown, value=repr(value))
    problem = validation_message(problem)
    problem = problem[0].lower() + problem[1:]
    return error_at(source, line, f"{shown}{translate('list-colon')}{problem}" if shown else problem)


def _choices(info: inspect.Type, where: Where) -> list[str]:
    """Return the values that the field at a path within a type can have, if the type lists them."""
    if isinstance(info, inspect.UnionType):
        return [choice for member in info.types for choice in _choices(member, where)]
    if not where:
        return [str(one) for one in info.values if one != ""] if isinstance(info, inspect.LiteralType) else []
    if isinstance(info, inspect.StructType):
        inner = next((field.type for field in info.fields if field.encode_name == where[0]), None)
    else:
        inner = getattr(info, "item_type", None) or getattr(info, "value_type", None)
    return _choices(inner, where[1:]) if inner else []


def split_path(path: str) -> Where:
    """Split a path such as `machines[0].zone` or `machines.0.zone`."""
    return tuple(
        int(part) if re.fullmatch("[0-9]{1,9}", part) else part for part in re.findall(r"[^.\[\]`]+", path)
    )


def error_at(source: str, line: int, problem: str) -> ScenarioError:
    """Return an error that names the file and the line."""
    return ScenarioError(
        with_full_stop(translate("error-at-line", source=source, line=str(line), problem=problem))
    )


def line_at(where: Where, lines: Lines) -> int:
    """Return the line of a value, or of its nearest enclosing value."""
    while where not in lines and where:
        where = where[:-1]
    return lines.get(where, 1)


@lru_cache(maxsize=64)
def warn_once(message: str) -> None:
    """Log a warning, unless it was logged recently. A command may read the same file several times."""
    logging.getLogger(__name__).warning("%s", message)
