"""Validate the format of a case, and find the fields that are ignored when it runs.

Unknown fields are ignored, because cases include "only the fields that matter". They are listed in the report in
case they were meant to have an effect.
"""

from __future__ import annotations

import types
import typing
from collections.abc import Iterator
from typing import Any

import msgspec
from msgspec import Struct

from app.cli.conformance.cases import Case
from app.cli.conformance.manifests import CaseFormatError, type_hints
from app.cli.conformance.schemas import ARGUMENTS, INPUTS
from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.objects.fields import format_value
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import Node
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.service import Service

LISTS: dict[str, type[Struct]] = {
    "nodes": Node,
    "filtered_out_nodes": Node,
    "existing_pods": Pod,
    "pdbs": PodDisruptionBudget,
    "namespaces": Namespace,
    "services": Service,
}
"""The lists in a scheduler case, and the kind of their items."""

NAMED_LISTS = ("nodes", "filtered_out_nodes", "namespaces")
"""The lists whose objects are identified by name."""

TOP_LEVEL_FIELDS = frozenset(
    ("id", "plugin", "area", "extension_point", "source", "source_line", "source_version", "validation", "version_note")
    + ("also_in", "note", "pod", "args", "input", "expected", *LISTS)
)  # fmt: skip
"""The top-level fields of a case."""

IRRELEVANT_FIELDS = frozenset(
    ("apiVersion", "kind", "uid", "creationTimestamp", "resourceVersion", "generateName")
)
"""Manifest fields that have no effect at any depth."""


def check(case: Case) -> None:
    """Raise CaseFormatError if a case does not match its group's schema."""
    for name in LISTS:
        _check_list(case, name)
    if not isinstance(case.body.get("pod") or {}, dict):
        raise CaseFormatError(f"pod is {format_value(case.body['pod'])}; expected an object")
    for part, schema, values in _parts(case):
        try:
            msgspec.convert(values, schema)
        except (msgspec.ValidationError, OverflowError) as problem:
            raise CaseFormatError(f"{part}: {problem}") from None


def ignored_fields(case: Case) -> tuple[str, ...]:
    """Return the paths of the ignored fields."""
    found = [name for name in case.body if name not in TOP_LEVEL_FIELDS]
    for name, kind in LISTS.items():
        found += _unknown_fields(tuple[kind, ...], case.body.get(name) or (), name)  # type: ignore[valid-type]
    found += _unknown_fields(Pod, case.body.get("pod"), "pod")
    for part, schema, values in _parts(case):
        found += _unknown_fields(schema, values, part)
    return tuple(found)


def _parts(case: Case) -> Iterator[tuple[str, type[Struct], dict[str, Any]]]:
    key = (case.subject, case.point)
    if key in INPUTS:
        yield "input", INPUTS[key], case.input
    if key in ARGUMENTS:
        yield "args", ARGUMENTS[key], case.args


def _check_list(case: Case, name: str) -> None:
    items = case.body.get(name)
    if not isinstance(items or [], list):
        raise CaseFormatError(f"{name} is {format_value(items)}; expected a list")
    for number, raw in enumerate(items or ()):
        where = f"{name}[{number}]"
        if not isinstance(raw, dict):
            raise CaseFormatError(f"{where} is {format_value(raw)}; expected an object")
        for part in ("metadata", "spec", "status"):
            if not isinstance(raw.get(part) or {}, dict):
                raise CaseFormatError(f"{where}.{part} is {format_value(raw[part])}; expected an object")
        metadata = raw.get("metadata") or {}
        if name in NAMED_LISTS and not isinstance(metadata.get("name"), str | None):
            raise CaseFormatError(
                f"{where}.metadata.name is {format_value(metadata['name'])}; expected a string"
            )


def _unknown_fields(kind: Any, raw: Any, where: str) -> Iterator[str]:
    """Yield the fields of `raw`, at any depth, that the type `kind` lacks."""
    origin = typing.get_origin(kind)
    if origin is typing.Annotated:
        yield from _unknown_fields(typing.get_args(kind)[0], raw, where)
    elif origin in (typing.Union, types.UnionType):
        for member in typing.get_args(kind):
            if typing.get_origin(member) in (tuple, list, dict) or (
                isinstance(member, type) and issubclass(member, Struct)
            ):
                yield from _unknown_fields(member, raw, where)
    elif origin in (tuple, list) and isinstance(raw, list | tuple):
        for number, item in enumerate(raw):
            yield from _unknown_fields(typing.get_args(kind)[0], item, f"{where}[{number}]")
    elif origin is dict and isinstance(raw, dict):
        for name, item in raw.items():
            yield from _unknown_fields(typing.get_args(kind)[1], item, f"{where}.{name}")
    elif isinstance(kind, type) and issubclass(kind, Struct) and isinstance(raw, dict):
        yield from _unknown_struct_fields(kind, raw, where)


def _unknown_struct_fields(kind: type[Struct], raw: dict[str, Any], where: str) -> Iterator[str]:
    fields = dict(
        zip(kind.__struct_encode_fields__, map(type_hints(kind).get, kind.__struct_fields__), strict=True)
    )
    for name, item in raw.items():
        if name in fields:
            yield from _unknown_fields(fields[name], item, f"{where}.{name}")
        elif name not in IRRELEVANT_FIELDS and item not in (None, "", [], {}):
            yield f"{where}.{name}"
