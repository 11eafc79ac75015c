"""Cases for custom resources, with the responses of a real API server.

`tests/kubeapi/test_custom_resources.py` checks Synod against them, and `make differential` checks the cases themselves.
"""

from __future__ import annotations

import argparse
from collections.abc import Callable
from typing import Any

import yaml

from tests.differential.control_plane import control_plane, wait_until

Document = dict[str, Any]
Send = Callable[[str, str, Any], tuple[int, Document]]
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
TOYS = "/apis/example.test/v1/namespaces/default/toys"

SPEC = yaml.safe_load(r"""
size: {type: integer, minimum: 1, maximum: 10}
ratio: {type: number, minimum: 0, exclusiveMinimum: true, maximum: 1, exclusiveMaximum: true}
even: {type: integer, multipleOf: 2}
colour: {type: string, enum: [red, blue]}
name: {type: string, minLength: 2, maxLength: 4, pattern: '^[\w-.]*$'}
since: {type: string, format: date-time}
note: {type: string, nullable: true}
port: {x-kubernetes-int-or-string: true}
tags: {type: array, minItems: 1, maxItems: 2, x-kubernetes-list-type: set, items: {type: string}}
limits: {type: object, maxProperties: 1, additionalProperties: {type: integer}}
free: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {known: {type: object}}}
box: {type: object, properties: {lid: {type: object, default: {}, properties: {open: {type: boolean, default: false}}}}}
template: {type: object, x-kubernetes-embedded-resource: true, properties: {data: {type: string}}}
parts:
  type: array
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [id]
  items: {type: object, required: [id], properties: {id: {type: string}, count: {type: integer, default: 1}}}
""")

OBJECTS = yaml.safe_load(r"""
- ["{size: 10, ratio: 0.5, colour: red, name: a-b}", {size: 10, ratio: 0.5, colour: red, name: a-b}]
- ["{size: null, note: null}", {note: null}]
- ["{port: 80}", {port: 80}]
- ["{port: http}", {port: http}]
- ["{box: {}}", {box: {lid: {open: false}}}]
- ["{box: {lid: null}}", {box: {lid: {open: false}}}]
- ["{parts: [{id: a}, {id: b, count: 0}]}", {parts: [{id: a, count: 1}, {id: b, count: 0}]}]
- ["{free: {any: {thing: 1}}}", {free: {any: {thing: 1}}}]
- ["{template: {apiVersion: v1, kind: A, metadata: {name: a}}}", {template: {apiVersion: v1, kind: A, metadata: {name: a}}}]
- ["{sise: 1, box: {x: 1}}", 'strict decoding error: unknown field "spec.box.x", unknown field "spec.sise"']
- ["{free: {known: {x: 1}}}", 'strict decoding error: unknown field "spec.free.known.x"']
- ["{size: big}", 'spec.size: Invalid value: "string": spec.size in body must be of type integer: "string"']
- ["{size: true}", 'spec.size: Invalid value: "boolean": spec.size in body must be of type integer: "boolean"']
- ["{size: 0}", 'spec.size: Invalid value: 0: spec.size in body should be greater than or equal to 1']
- ["{size: 11}", 'spec.size: Invalid value: 11: spec.size in body should be less than or equal to 10']
- ["{ratio: 0}", 'spec.ratio: Invalid value: 0: spec.ratio in body should be greater than 0']
- ["{ratio: 1}", 'spec.ratio: Invalid value: 1: spec.ratio in body should be less than 1']
- ["{even: 3}", 'spec.even: Invalid value: 3: spec.even in body should be a multiple of 2']
- ["{colour: Red}", 'spec.colour: Unsupported value: "Red": supported values: "red", "blue"']
- ["{name: a}", 'spec.name: Invalid value: "a": spec.name in body should be at least 2 chars long']
- ["{name: abcde}", 'spec.name: Too long: may not be more than 4 bytes']
- ["{name: a b}", 'spec.name: Invalid value: "a b": spec.name in body should match']
- ["{since: today}", 'spec.since: Invalid value: "today": spec.since in body must be of type date-time: "today"']
- ["{port: true}", 'spec.port: Invalid value: "boolean": spec.port in body must be of type integer,string: "boolean"']
- ["{tags: []}", 'spec.tags: Invalid value: 0: spec.tags in body should have at least 1 items']
- ["{tags: [a, b, c]}", 'spec.tags: Too many: 3: must have at most 2 items']
- ["{tags: [a, a]}", 'spec.tags[1]: Duplicate value: "a"']
- ["{tags: [1]}", 'spec.tags[0]: Invalid value: "integer": spec.tags[0] in body must be of type string: "integer"']
- ["{limits: {a: x}}", 'spec.limits.a: Invalid value: "string": spec.limits.a in body must be of type integer: "string"']
- ["{limits: {a: 1, b: 2}}", 'spec.limits: Too many: 2: must have at most 1 item']
- ["{parts: [{count: 2}]}", 'spec.parts[0].id: Required value']
- ["{parts: [{id: a}, {id: a, count: 2}]}", 'spec.parts[1]: Duplicate value: {"id":"a"}']
""")
"""A spec, and either the spec that is stored or a part of the error message."""

BAD_DEFINITIONS = yaml.safe_load("""
- ["{group: other.test}", metadata.name]
- ["{scope: Global}", spec.scope]
- ["{scope: null}", spec.scope]
- ["{names: {plural: balls}}", spec.names.kind]
- ["{versions: []}", spec.versions]
- ["{versions: [{name: v1, served: true, storage: true}]}", "spec.versions[0].schema.openAPIV3Schema"]
- ["{versions: [{name: v1, served: true, schema: {openAPIV3Schema: {type: object}}}]}", spec.versions]
""")
BAD_SCHEMAS = yaml.safe_load("""
- ["{description: x}", type]
- ["{type: text}", type]
- ["{type: array}", items]
- ["{type: array, uniqueItems: true, items: {type: string}}", uniqueItems]
- ["{type: integer, default: x}", default]
- ["{type: object, $ref: other}", $ref]
- ["{type: object, properties: {a: {type: string}}, additionalProperties: false}", additionalProperties]
""")
"""Changes to a valid definition, or a schema for its spec, and the end of the field that is reported."""


def definition(kind: str, spec: Document, **version: Any) -> Document:
    """Build a definition whose objects have this schema for their spec."""
    status = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": spec, "status": status}}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{kind.lower()}s.example.test"},
        "spec": {
            "group": "example.test",
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": f"{kind.lower()}s"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema, **version}],
        },
    }


TOY = definition("Toy", {"type": "object", "properties": SPEC})


def instance(kind: str, name: str, **fields: Any) -> Document:
    return {"apiVersion": "example.test/v1", "kind": kind, "metadata": {"name": name}, **fields}


def differences(send: Send) -> list[str]:
    """Try every case on a cluster that has `TOY`, and describe the unexpected responses."""
    found = []
    for spec, expected in OBJECTS:
        toy = instance("Toy", "t", spec=yaml.safe_load(spec))
        _, body = send("POST", f"{TOYS}?dryRun=All&fieldValidation=Strict", toy)
        if not (
            expected in body.get("message", "") if isinstance(expected, str) else expected == body.get("spec")
        ):
            found.append(f"{spec}: {body}")
    valid = definition("Ball", {"type": "object"})
    cases = [
        ({**valid, "spec": valid["spec"] | yaml.safe_load(text)}, field) for text, field in BAD_DEFINITIONS
    ]
    cases += [(definition("Ball", yaml.safe_load(text)), f"[spec].{field}") for text, field in BAD_SCHEMAS]
    for document, field in cases:
        code, body = send("POST", f"{DEFINITIONS}?dryRun=All", document)
        if code != 422 or not any(cause["field"].endswith(field) for cause in body["details"]["causes"]):
            found.append(f"{field}: {body}")
    return found


def compare_custom_resources(options: argparse.Namespace) -> bool:
    """Check the expected responses against a real API server."""
    with control_plane() as plane:

        def send(method: str, path: str, body: Any) -> tuple[int, Document]:
            response = plane.request(method, path, body)
            return response.status, response.json()

        assert send("POST", DEFINITIONS, TOY)[0] == 201
        wait_until(lambda: plane.request("GET", TOYS).status == 200, "the definition is established")
        found = differences(send)
    total = len(OBJECTS) + len(BAD_DEFINITIONS) + len(BAD_SCHEMAS)
    print(*found, f"{total - len(found)} of {total} responses for custom resources are as expected", sep="\n")
    return not found
