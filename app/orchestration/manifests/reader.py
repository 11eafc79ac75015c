"""Derive the readers of documents from the structs, the rule table and the schema."""

from __future__ import annotations

from typing import Any, get_args, get_origin

from app.orchestration.manifests.rules import RULES, rules_of, type_rules
from app.orchestration.objects.fields import ManifestError, Reader, bad_value, boolean, list_of, map_of, text
from app.orchestration.objects.meta import KubeStruct
from app.orchestration.objects.rules import (
    IGNORED,
    UNKNOWN,
    UNSUPPORTED,
    Rule,
    declarations,
)
from app.orchestration.objects.schema import known_fields

_SCALARS: dict[Any, Reader] = {str: text, bool: boolean}
_REPORTED_FIRST = ("metadata", "selector")


class ObjectReader:
    """Reads one JSON object into its struct. An unmodelled object has no struct, and is only validated.

    schema: the name of the object's type in `objects/schema.py`.
    rule: that of the field that holds the object.
    """

    def __init__(self, struct: type[KubeStruct] | None, schema: str, rule: Rule) -> None:
        modelled = declarations(struct) if struct else {}
        rules = rules_of(struct, schema, rule.fields)
        types = {} if schema == "any" else known_fields().types[schema]
        self.struct = struct
        self.check = RULES.get(rule, type_rules(schema)).check if struct else None
        self.unsupported = {name for name, one in rules.items() if one is UNSUPPORTED}
        self.known = {name for name in types if rules.get(name) is not UNKNOWN}
        self.readers: dict[str, tuple[str | None, Reader]] = {}
        self.defaults: dict[str, Any] = {}
        self.required: list[str] = []
        # As in Go, an empty string counts as omitted unless the field is optional.
        self.texts = {
            name
            for name, one in modelled.items()
            if one.type is str and str in (type(one.default), type(rules[name].default))
        }
        for name, one in rules.items():
            if name not in self.known or one in (IGNORED, UNSUPPORTED):
                continue
            field = modelled.get(name)
            if field or one.validates:
                reader = one.read or _derive(field and field.type, types[name], one)
                self.readers[name] = (field.attribute if field else None, reader)
            if field and one.default is not None:
                self.defaults[field.attribute] = one.default
            elif one.required or (field and not field.has_default):
                self.required.append(name)
        self.texts -= {*self.required}
        self.required.sort(key=lambda name: name not in _REPORTED_FIRST)

    def __call__(self, value: Any, where: str) -> Any:
        if not isinstance(value, dict):
            allowed = f"an object with {', '.join(self.required) or 'fields'}"
            raise bad_value(where, [...] if isinstance(value, list) else value, allowed)
        found, prefix = self.defaults.copy(), f"{where}." if where else ""
        for name, item in value.items():
            if name in self.readers:
                attribute, reader = self.readers[name]
                # Null counts as omitted, as in the Kubernetes API.
                if item is not None and (item != "" or name not in self.texts):
                    read = reader(item, prefix + name)
                    if attribute:
                        found[attribute] = read
            elif name in self.unsupported:
                if item not in (None, "", False, [], {}):
                    raise ManifestError("manifest-unsupported", prefix + name)
            elif name not in self.known:
                allowed = ", ".join(sorted(self.known - self.unsupported))
                raise ManifestError("manifest-unknown-field", f"{prefix}{name}", allowed=allowed)
        for name in self.required:
            if value.get(name) is None:
                raise ManifestError("manifest-missing", prefix + name)
        obj = self.struct(**found) if self.struct else value
        return self.check(obj, where, value) if self.check else obj


def _derive(hint: Any, schema: str, rule: Rule) -> Reader:
    """Return the reader for a type. `hint` is None for an unmodelled field."""
    if schema.startswith("[]"):
        return list_of(_derive(hint and get_args(hint)[0], schema[2:], rule), *rule.items)
    if get_origin(hint) is dict:
        return map_of(_derive(get_args(hint)[1], schema[2:], rule), rule.items[1])
    return _SCALARS.get(hint) or ObjectReader(hint, schema, rule)
