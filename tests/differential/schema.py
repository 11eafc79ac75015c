"""Generate `app/orchestration/objects/schema.gen.json`: `python -m tests.differential.schema`.

The source is the kube-apiserver of `RELEASE`: its OpenAPI documents, its discovery, and the protobuf descriptors in the
program file. Synod also accepts the kinds and fields of later releases that the locked Python client knows. For those,
the client supplies names and types only.
"""

from __future__ import annotations

import inspect
import json
import re
import shutil
import sys
import zlib
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from kubernetes import client

from app.kubeapi.protobuf import wire_fields
from tests.differential.control_plane import control_plane, missing_programs

RELEASE = "v1.34.3"
OUTPUT = Path(__file__).parents[2] / "app/orchestration/objects/schema.gen.json"

Json = dict[str, Any]

_ALL_APIS = "--runtime-config api/all=true --feature-gates AllAlpha=true,AllBeta=true"
_DISCOVERY = {"Accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
_SCALARS = {
    "Quantity": ("quantity", ""),
    "IntOrString": ("any", "int-or-string"),
    "Time": ("text", "time"),
    "MicroTime": ("text", "micro-time"),
}
"""The type and format of each message that is a scalar in JSON."""
_CLIENT_SCALARS = {
    "str": "text", "datetime": "text", "int": "integer", "float": "number", "bool": "boolean", "object": "any",
}  # fmt: skip
_GZIP_HEADER = b"\x1f\x8b\x08\0\0\0\0\0\x02\xff"
_GOGO_NULLABLE = 65_001


def generate() -> str:
    """Return the text of the schema file, with one line for each kind or type in each section."""
    definitions, groups = _query_server()
    builder = _Builder(definitions, dict(_messages(Path(str(shutil.which("kube-apiserver"))).read_bytes())))
    builder.add_kinds(dict(_resources(groups)))
    add_client_kinds(builder.sections)
    parts = [f'"source": "Kubernetes {RELEASE} and its Python client (Apache-2.0, The Kubernetes Authors)"']
    for name, rows in sorted(builder.sections.items()):
        lines = (f"{json.dumps(key)}: {json.dumps(row, sort_keys=True)}" for key, row in sorted(rows.items()))
        parts.append(f'"{name}": {{\n' + ",\n".join(lines) + "\n}")
    return "{\n" + ",\n".join(parts) + "\n}\n"


def _query_server() -> tuple[Json, list[Json]]:
    """Return the OpenAPI definitions and the API groups."""
    with control_plane(controllers=False, api_flags=_ALL_APIS) as plane:
        if plane.version() != RELEASE:
            sys.exit(f"kube-apiserver is {plane.version()}, but the schema is pinned to {RELEASE}.")
        definitions: Json = {}
        for _, entry in sorted(plane.request("GET", "/openapi/v3").json()["paths"].items()):
            document = plane.request("GET", entry["serverRelativeURL"]).json()
            definitions |= document.get("components", {}).get("schemas", {})
        core, named = (plane.request("GET", root, headers=_DISCOVERY).json() for root in ("/api", "/apis"))
        return definitions, core["items"] + named["items"]


def _kind_name(group: str, version: str, kind: str) -> str:
    return f"{group}/{version} {kind}".removeprefix("/")


def _resources(groups: list[Json]) -> Iterator[tuple[str, list[Any]]]:
    """Yield each kind that can be created, with its plural, scope, short names and categories."""
    for group in groups:
        for version in group["versions"]:
            for one in version["resources"]:
                if "create" in one["verbs"]:
                    name = _kind_name(
                        group["metadata"].get("name", ""), version["version"], one["responseKind"]["kind"]
                    )
                    aliases = one.get("shortNames", []), one.get("categories", [])
                    yield name, [one["resource"], one["scope"] == "Namespaced", *aliases]


def _messages(program: bytes) -> Iterator[tuple[str, list[dict[int, Any]]]]:
    """Yield the field descriptors of each message of k8s.io/api and apimachinery, by its OpenAPI name.

    Go programs embed each FileDescriptorProto (google/protobuf/descriptor.proto) in gzip format.
    """
    for match in re.finditer(re.escape(_GZIP_HEADER), program):
        file = list(
            wire_fields(zlib.decompressobj(31).decompress(program[match.start() : match.start() + (1 << 20)]))
        )
        package = dict(file)[2].decode()
        if package.startswith(("k8s.io.api.", "k8s.io.apimachinery.")):
            for message in (list(wire_fields(value)) for number, value in file if number == 4):
                fields = [dict(wire_fields(value)) for number, value in message if number == 2]
                yield _openapi_name(f"{package}.{dict(message)[1].decode()}"), fields


def _openapi_name(message: str) -> str:
    return message.removeprefix(".").replace("k8s.io", "io.k8s", 1)


def _type_name(definition: str) -> str:
    """Name a type as the Python client does: `V1Pod`, or `CoreV1Event` if several groups have the name."""
    *_, group, version, name = definition.split(".")
    short = version.capitalize() + name
    return group.capitalize() + short if hasattr(client, group.capitalize() + short) else short


def _reference(schema: Json) -> str:
    return str(schema.get("allOf", [schema])[0].get("$ref", "").rpartition("/")[2])


def _merge_rules(schema: Json) -> Json:
    strategies = schema.get("x-kubernetes-patch-strategy", "").split(",")
    rules = {
        "patch_merge": "merge" in strategies,
        "patch_replace": "replace" in strategies,
        "retain_keys": "retainKeys" in strategies,
        "merge_key": schema.get("x-kubernetes-patch-merge-key"),
        "list_keys": sorted(schema.get("x-kubernetes-list-map-keys", ())),
        "is_set": schema.get("x-kubernetes-list-type") == "set",
    }
    map_type = schema.get("x-kubernetes-map-type")
    atomic = {"atomic": map_type == "atomic"} if map_type else {}
    return {name: value for name, value in rules.items() if value} | atomic


class _Builder:
    """Collects the sections that `app/orchestration/objects/schema.py` describes."""

    def __init__(self, definitions: Json, messages: dict[str, list[dict[int, Any]]]) -> None:
        self.definitions, self.messages = definitions, messages
        self.sections: dict[str, Json] = defaultdict(dict)
        self.added: dict[str, str] = {}

    def add_kinds(self, resources: dict[str, list[Any]]) -> None:
        for name, definition in self.definitions.items():
            for group_version_kind in definition.get("x-kubernetes-group-version-kind", [])[:1]:
                kind = _kind_name(**group_version_kind)
                if kind in resources:
                    self.sections["kinds"][kind] = [self._add_type(name), *resources[kind]]
                elif "items" not in definition["properties"]:
                    self.sections["bodies"][group_version_kind["kind"]] = self._add_type(name)

    def _add_type(self, name: str) -> str:
        type_name, definition = _type_name(name), self.definitions[name]
        if type_name in self.added:
            assert self.added[type_name] == name, f"two types are named {type_name}"
            return type_name
        self.added[type_name] = name
        for field, schema in definition["properties"].items():
            type_, format_ = self._type_of(schema)
            enum = schema.get("items", schema).get("enum")
            facts = {"types": type_, "formats": format_, "enums": enum, "merge": _merge_rules(schema)}
            for section in filter(facts.get, facts):
                self.sections[section].setdefault(type_name, {})[field] = facts[section]
        if definition.get("x-kubernetes-map-type") == "atomic":
            self.sections["atomic"][type_name] = True
        if "required" in definition:
            self.sections["required"][type_name] = sorted(definition["required"])
        if name in self.messages:
            self.sections["protobuf"][type_name] = self._numbers(name, definition["properties"])
        return type_name

    def _type_of(self, schema: Json) -> tuple[str, str]:
        """Return the type of a value, and the format of the scalars in it."""
        for prefix, key in (("[]", "items"), ("{}", "additionalProperties")):
            if key in schema:
                type_, format_ = self._type_of(schema[key])
                return prefix + type_, format_
        if name := _reference(schema):
            if "properties" in self.definitions[name]:
                return self._add_type(name), ""
            return _SCALARS.get(name.rpartition(".")[2], ("any", ""))
        return schema["type"].replace("string", "text"), "bytes" if schema.get("format") == "byte" else ""

    def _numbers(self, message: str, properties: Json) -> dict[int, Any]:
        # A few protobuf names differ in case from their JSON names.
        names = {name.lower(): name for name in properties}
        numbers: dict[int, Any] = {}
        for field in self.messages[message]:
            if name := names.get(field[1].decode().lower()):
                is_pointer = field[4] == 1 and dict(wire_fields(field.get(8, b""))).get(_GOGO_NULLABLE, 1)
                numbers[field[3]] = f"*{name}" if is_pointer else name
            else:
                assert 6 in field, (message, field)
                numbers[field[3]] = self._numbers(_openapi_name(field[6].decode()), properties)
        return numbers


def add_client_kinds(sections: dict[str, Json]) -> None:
    """Add the kinds and fields that only the Python client has."""
    types = sections["types"]
    # The client types quantities as strings, so they are recognised by the names that they have in the release.
    fields = {pair for one in types.values() for pair in one.items()}
    quantities = {(name, type_.replace("quantity", "text")) for name, type_ in fields} - fields
    kinds = dict(_client_kinds())
    sections["kinds"] = kinds | sections["kinds"]
    pending, seen = [kind[0] for kind in kinds.values()], set()
    while pending:
        name = pending.pop()
        if name in seen or name in _CLIENT_SCALARS.values():
            continue
        seen.add(name)
        model = getattr(client, name)
        for attribute, hint in model.openapi_types.items():
            field, type_ = model.attribute_map[attribute], _client_type(hint)
            pending.append(type_.lstrip("[]{}"))
            type_ = type_.replace("text", "quantity") if (field, type_) in quantities else type_
            types.setdefault(name, {}).setdefault(field, type_)


def _client_kinds() -> Iterator[tuple[str, list[Any]]]:
    for name in dir(client):
        for call, function in vars(getattr(client, name)).items() if name.endswith("Api") else ():
            if not re.fullmatch(r"create_\w+_with_http_info", call):
                continue
            source = inspect.getsource(function)
            path = re.search(r"'/apis?/([^']+)',\s*'POST'", source)
            body = re.search(r":type body: (\w+)", source)
            parts = path[1].split("/") if path else []
            if body is None or parts[-2:-1] == ["{name}"] or body[1] == "object":
                continue
            version = parts[0] if parts[0] == "v1" else "/".join(parts[:2])
            kind = re.sub(r"^(V\d+(alpha\d+|beta\d+)?|[A-Z][a-z]+V\d+)", "", body[1])
            yield f"{version} {kind}", [body[1], parts[-1], "{namespace}" in parts]


def _client_type(hint: str) -> str:
    """Convert `list[V1Container]` to `[]V1Container`, and `dict[str, str]` to `{}text`."""
    if container := re.fullmatch(r"list\[(.+)\]|dict\[str, (.+)\]", hint):
        return ("[]" if container[1] else "{}") + _client_type(container[1] or container[2])
    return _CLIENT_SCALARS.get(hint, hint)


if __name__ == "__main__":
    if missing := missing_programs():
        sys.exit(f"Not on PATH: {', '.join(missing)}. See tests/differential/README.md.")
    OUTPUT.write_text(generate(), "utf-8")
