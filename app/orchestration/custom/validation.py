"""Validate a value against a schema, with the messages of kube-apiserver."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING, Any, NamedTuple

import msgspec

from app.orchestration.custom.schema import Path, Schema, format_path, walk
from app.orchestration.fields import format_value

if TYPE_CHECKING:
    from jsonschema_rs import ValidationError, Validator

CHECKED_FORMATS = ("date", "date-time", "ipv4", "ipv6")
UNCHECKED_FORMATS = frozenset(
    (
        "bsonobjectid byte cidr creditcard datetime duration email hexcolor hostname isbn isbn10 isbn13 k8s-long-name"
        " k8s-short-name mac rgbcolor ssn uri uuid uuid3 uuid4 uuid5"
    ).split()
)
"""Formats that Kubernetes checks and Synod does not. Both ignore all others."""
_COUNTS = {
    "minLength": "min_length", "maxLength": "max_length", "minItems": "min_items", "maxItems": "max_items",
    "minProperties": "min_properties", "maxProperties": "max_properties",
}  # fmt: skip
TYPES = ("array", "boolean", "integer", "number", "object", "string")
_JSON_TYPES = {list: "array", bool: "boolean", int: "integer", float: "number", dict: "object", str: "string"}
_INVALID = "Invalid value: {value}: {field} in body "
_MESSAGES = {
    "enum": "Unsupported value: {value}: supported values: {options}",
    "minimum": _INVALID + "should be greater than or equal to {limit}",
    "maximum": _INVALID + "should be less than or equal to {limit}",
    "exclusiveMinimum": _INVALID + "should be greater than {limit}",
    "exclusiveMaximum": _INVALID + "should be less than {limit}",
    "multipleOf": _INVALID + "should be a multiple of {multiple_of}",
    "pattern": _INVALID + "should match '{pattern}'",
    "format": _INVALID + "must be of type {format}: {value}",
    "minLength": _INVALID + "should be at least {limit} chars long",
    "maxLength": "Too long: may not be more than {limit} bytes",
    "minItems": "Invalid value: {size}: {field} in body should have at least {limit} items",
    "maxItems": "Too many: {size}: must have at most {limit} items",
    "minProperties": "Invalid value: {size}: {field} in body should have at least {limit} properties",
    "maxProperties": "Too many: {size}: must have at most {limit} items",
    "anyOf": _INVALID + "must validate at least one schema (anyOf)",
    "oneOf": _INVALID + "must validate one and only one schema (oneOf)",
    "not": _INVALID + "must not validate the schema (not)",
}


class Problem(NamedTuple):
    """Why the value at `path` is invalid. `field` differs from the path if a field of that value is missing."""

    path: Path
    field: str
    message: str


def problems(value: Any, schema: Schema) -> list[Problem]:
    """Return everything that is wrong with a value, sorted by field."""
    found = [problem for error in _validator(schema).iter_errors(value) for problem in _problems_of(error)]
    for path, part, rules in walk(value, schema):
        if isinstance(part, list) and rules.list_type in ("set", "map"):
            found += _duplicates(path, part, rules)
    return sorted(dict.fromkeys(found), key=lambda problem: (problem.field, problem.message))


def unchecked(value: Any, schema: Schema) -> Iterator[str]:
    """Yield the constraints on a value that Kubernetes checks and `problems` does not."""
    for path, _, rules in walk(value, schema):
        where = format_path(path) or "the object"
        if rules.rules:
            yield f"the CEL rules of {where}"
        if rules.format in UNCHECKED_FORMATS:
            yield f"the format of {where}"
        if rules.pattern and _pattern(rules.pattern) is None:
            yield f"the pattern of {where}"


def _compile(schema: dict[str, Any]) -> Validator:
    import jsonschema_rs  # Most runs have no custom resources.

    # Like Go's, this regular expression engine takes linear time.
    options = jsonschema_rs.RegexOptions()
    return jsonschema_rs.Draft7Validator(schema, validate_formats=True, pattern_options=options, offline=True)


@lru_cache(maxsize=32)
def _validator(schema: Schema) -> Validator:
    return _compile(_json_schema(schema))


@lru_cache(maxsize=1_024)
def _pattern(pattern: str) -> str | None:
    """Return a Go pattern in the validator's syntax, or None if it has no such form."""
    # Only Go reads the hyphen in `[\w-.]` as a literal.
    pattern = re.sub(r"(\\[wds])-(?!\])", r"\1\\-", pattern)
    try:
        _compile({"pattern": pattern})
    except ValueError:
        return None
    return pattern


def _json_schema(schema: Schema) -> dict[str, Any]:
    """Translate from OpenAPI 3.0 to JSON Schema draft 7, leaving out what is malformed."""
    types = ["integer", "string"] if schema.int_or_string else [schema.type] * (schema.type in TYPES)
    others, choices = schema.additional_properties, {"allOf": schema.all_of, "oneOf": schema.one_of}
    found = {
        "type": [*types, *["null"] * schema.nullable] if types else None,
        "enum": [*schema.enum, *[None] * schema.nullable] if schema.enum else None,
        "format": schema.format if schema.format in CHECKED_FORMATS else None,
        "pattern": _pattern(schema.pattern) if schema.pattern else None,
        "exclusiveMinimum" if schema.exclusive_minimum else "minimum": schema.minimum,
        "exclusiveMaximum" if schema.exclusive_maximum else "maximum": schema.maximum,
        "multipleOf": schema.multiple_of if (schema.multiple_of or 0) > 0 else None,
        "required": list(dict.fromkeys(schema.required or ())),
        "properties": {name: _json_schema(child) for name, child in schema.properties.items()},
        "additionalProperties": _json_schema(others) if isinstance(others, Schema) else others,
        "items": schema.items and _json_schema(schema.items),
        "not": schema.negated and _json_schema(schema.negated),
    }
    choices["anyOf"] = [] if schema.int_or_string else schema.any_of
    found |= {name: [_json_schema(one) for one in options] for name, options in choices.items() if options}
    counts = {name: getattr(schema, attribute) for name, attribute in _COUNTS.items()}
    found |= {name: count for name, count in counts.items() if count is not None and count >= 0}
    return {name: value for name, value in found.items() if value is not None}


def _problems_of(error: ValidationError) -> Iterator[Problem]:
    path, keyword, value = tuple(error.instance_path), error.kind.name, error.instance
    details: dict[str, Any] = dict(error.kind.as_dict())
    field = format_path(path)
    if keyword == "required":
        yield Problem(path, format_path((*path, details["property"])), "Required value")
    elif keyword == "type":
        actual = _JSON_TYPES.get(type(value), "null")
        wanted = ",".join(name for name in details["types"] if name != "null")
        yield Problem(
            path, field, f'Invalid value: "{actual}": {field} in body must be of type {wanted}: "{actual}"'
        )
    else:
        details = {name: _whole(item) for name, item in details.items()}
        options = (option for option in details.get("options", ()) if option is not None)
        details |= {
            "options": ", ".join(
                f'"{it}"' if not isinstance(it, str) else format_value(it) for it in options
            ),
            "size": len(value) if isinstance(value, list | dict) else 0,
        }
        template = _MESSAGES.get(keyword, _INVALID + "has a field that is forbidden")
        yield Problem(path, field, template.format(**details, value=format_value(value), field=field))


def _whole(value: Any) -> Any:
    return int(value) if isinstance(value, float) and value.is_integer() else value


def _duplicates(path: Path, items: list[Any], schema: Schema) -> Iterator[Problem]:
    seen: dict[bytes, None] = {}
    for at, item in enumerate(items):
        if schema.list_type == "map" and isinstance(item, dict):
            item = {name: item[name] for name in schema.list_keys if name in item}
        key = msgspec.json.encode(item, order="sorted")
        if key in seen:
            yield Problem(path, format_path((*path, at)), f"Duplicate value: {format_value(item)}")
        seen[key] = None
