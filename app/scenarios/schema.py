"""Generate the JSON Schema of scenario files, and the rows of their reference page, from the structs."""

from __future__ import annotations

import inspect as source
import json
import re
from collections.abc import Iterator
from typing import Any

from msgspec import inspect

from app.consensus.given import GivenReplica
from app.protocols import DEFAULT, PROTOCOLS
from app.scenarios.fields import is_duration
from app.scenarios.setting_values import parse_text
from app.scenarios.settings import SETTINGS, Setting
from app.world.scenario import Scenario

Schema = dict[str, Any]
DURATION: Schema = {"type": "string", "pattern": r"^\s*([0-9]+(\.[0-9]+)?\s*(us|µs|μs|ms|s|min|m|h|d)\s*)+$"}
SHORT_FORMS: dict[str, Schema] = {
    "count": {"type": "integer", "minimum": 0},
    "positive": {"type": "integer", "minimum": 1},
    "zero": {"const": 0},
    "word": {"type": "string"},
    "majority": {"const": "majority"},
    "split": {"type": "string", "pattern": r"^[0-9]+(\s*[-+]\s*[0-9]+)*$"},
    "counts": {"type": "object", "additionalProperties": {"type": "integer", "minimum": 0}},
    "list": {"type": "array"},
    "duration": {"$ref": "#/$defs/duration"},
    "range": {"type": "string", "pattern": r"^\s*[0-9].*[smnh]\s*$"},
    "pairs": {"type": "object", "additionalProperties": {"$ref": "#/$defs/duration"}},
}
"""The forms that `Setting.forms` can name."""
LINE_MAX = 300
_NAMES = re.compile(r"(\w+(?:, \w+)*): (.*)")


def field_descriptions(kind: type) -> dict[str, str]:
    """Return the `name: description` entries of a struct's docstring."""
    fields = set(getattr(kind, "__struct_fields__", ()))
    found: dict[str, str] = {}
    names: list[str] = []
    for line in (source.getdoc(kind) or "").splitlines():
        match = _NAMES.fullmatch(line)
        if match and set(match[1].split(", ")) <= fields:
            names = match[1].split(", ")
            found |= dict.fromkeys(names, match[2])
        elif not line:
            names = []
        else:
            found |= {name: f"{found[name]} {line}" for name in names}
    return {
        name: text[0].upper() + text[1:] if text[1:2].islower() or text[1:2] == " " else text
        for name, text in found.items()
    }


def built_in_settings() -> Iterator[tuple[str, type]]:
    """Yield the name and the `consensus` struct of each protocol that a file can choose without a plugin."""
    return ((name, spec.settings) for name, spec in PROTOCOLS.items() if not (spec.plugin or spec.companions))


def _schema(info: inspect.Type, name: str, partial: bool) -> Schema:
    """Describe a type. In a `partial` section, which changes an inherited one, any field may be absent or null."""
    if isinstance(info, inspect.StructType) and info.cls is GivenReplica:
        return _replica_schema(info)
    if isinstance(info, inspect.StructType):
        return _struct_schema(info, partial)
    if isinstance(info, inspect.UnionType):
        return {"anyOf": [_schema(member, name, partial) for member in info.types]}
    if isinstance(info, inspect.VarTupleType):
        limits = _given(minItems=info.min_length, maxItems=info.max_length)
        return {"type": "array", "items": _schema(info.item_type, name, False), **limits}
    if isinstance(info, inspect.TupleType):
        items = [_schema(item, name, False) for item in info.item_types]
        return {"type": "array", "prefixItems": items, "minItems": len(items), "maxItems": len(items)}
    if isinstance(info, inspect.DictType):
        values = _schema(info.value_type, name, False)
        return {"type": "object", "additionalProperties": values}
    return _scalar_schema(info, name)


def _replica_schema(info: inspect.StructType) -> Schema:
    """Describe a replica of `initial`, which may be only its log. A log may be text."""
    short = {"type": ["array", "string", "number", "null"]}
    schema = _struct_schema(info, False)
    schema["properties"]["log"] |= short
    return schema | {"type": ["object", *short["type"]]}


def _scalar_schema(info: inspect.Type, name: str) -> Schema:
    if isinstance(info, inspect.IntType):
        number = {"type": "integer", **_given(minimum=info.ge, maximum=info.le)}
        return (
            {"anyOf": [number, {"$ref": "#/$defs/duration"}]}
            if is_duration(name) or name == "instead"
            else number
        )
    if isinstance(info, inspect.StrType):
        return {
            "type": "string",
            **_given(pattern=info.pattern, minLength=info.min_length, maxLength=info.max_length),
        }
    if isinstance(info, inspect.LiteralType):
        return {"enum": list(info.values)}
    simple: dict[type, Schema] = {
        inspect.BoolType: {"type": "boolean"},
        inspect.FloatType: {"type": "number"},
        inspect.NoneType: {"type": "null"},
        inspect.AnyType: {},
    }
    return simple[type(info)]


def _given(**limits: Any) -> Schema:
    return {name: value for name, value in limits.items() if value is not None}


def _struct_schema(info: inspect.StructType, partial: bool) -> Schema:
    descriptions = field_descriptions(info.cls)
    properties = {}
    for field in info.fields:
        schema = _schema(field.type, field.name, partial)
        if partial and not field.required:
            schema = {"anyOf": [*schema.get("anyOf", [schema]), {"type": "null"}]}
        properties[field.name] = _given(description=descriptions.get(field.name)) | schema
    required = [] if partial else [field.name for field in info.fields if field.required]
    return {
        "type": "object",
        "properties": properties,
        "additionalProperties": False,
        **_given(required=required or None),
    }


def _file_schema(partial: bool) -> Schema:
    schema = _schema(inspect.type_info(Scenario), "", partial)
    sections = {name: _schema(inspect.type_info(kind), "", partial) for name, kind in built_in_settings()}
    schema["properties"]["protocol"] = {"type": "string", "examples": list(sections)}
    if partial:  # The protocol may be inherited.
        schema["properties"]["consensus"] = {"anyOf": list(sections.values())}
        return schema
    schema["properties"]["consensus"] = {"type": "object"}
    schema["allOf"] = [
        {
            "if": {
                "properties": {"protocol": {"const": name}},
                "required": [] if name == DEFAULT.name else ["protocol"],
            },
            "then": {"properties": {"consensus": section}},
        }
        for name, section in sections.items()
    ]
    return schema


def _short_schema(name: str, setting: Setting) -> Schema:
    forms = [SHORT_FORMS[form] for form in setting.forms.split()]
    return {"description": setting.about, "anyOf": forms, "examples": [parse_text(name, setting.example)]}


def json_schema() -> Schema:
    """Return the schema of a complete file, or of one that extends another. It cannot check relations between fields."""
    short = _file_schema(partial=True)
    short["patternProperties"] = {rf"^({'|'.join(Scenario.__struct_fields__)})[.\[]": {}}
    short["properties"] |= {
        "extends": {"type": "string", "description": "A built-in scenario, or a path relative to this file."},
        **{name: _short_schema(name, setting) for name, setting in SETTINGS.items()},
    }
    return {
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": "Synod scenario",
        "if": {"required": ["extends"]},
        "then": short,
        "else": _file_schema(partial=False),
        "$defs": {"duration": DURATION},
    }


def schema_text() -> str:
    return _format(json_schema(), "") + "\n"


def _format(value: Any, indent: str) -> str:
    """Format JSON with each small value on one line."""
    text, inner = json.dumps(value, ensure_ascii=False), indent + " "
    if len(text) <= LINE_MAX or not isinstance(value, dict | list):
        return text
    if isinstance(value, list):
        return "[\n" + ",\n".join(inner + _format(item, inner) for item in value) + f"\n{indent}]"
    lines = (f"{inner}{json.dumps(key)}: {_format(item, inner)}" for key, item in value.items())
    return "{\n" + ",\n".join(lines) + f"\n{indent}}}"
