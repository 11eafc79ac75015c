"""CustomResourceDefinitions are established, and their schemas prune, default and validate objects."""

import pytest

from app.orchestration.patching import MERGE, STRATEGIC
from tests.differential.custom_resources import DEFINITIONS, TOY, TOYS, definition, differences, instance

INTEGER = {"type": "integer"}


def define(api, kind, properties, **version):
    api.ok("POST", DEFINITIONS, definition(kind, {"type": "object", "properties": properties}, **version))
    return f"/apis/example.test/v1/namespaces/default/{kind.lower()}s"


def warnings(response):
    return " ".join(response.headers.getlist("Warning"))


@pytest.fixture(scope="module", autouse=True)
def toys(api):
    api.ok("POST", DEFINITIONS, TOY)


@pytest.mark.slow
def test_responses_match_a_real_api_server(api):
    def send(method, path, body):
        response = api.send(method, path, body)
        return response.status_code, response.get_json()

    assert differences(send) == []


def test_definition_is_established(api):
    status = api.get(f"{DEFINITIONS}/toys.example.test")["status"]
    assert {one["type"]: one["status"] for one in status["conditions"]} == {
        "NamesAccepted": "True",
        "Established": "True",
    }
    assert status["acceptedNames"] == {
        "kind": "Toy",
        "listKind": "ToyList",
        "plural": "toys",
        "singular": "toy",
    }
    assert status["storedVersions"] == ["v1"]


def test_applying_a_definition_again_changes_nothing(api):
    document = definition("Kite", {"type": "object"})
    assert api.submit(document) + api.submit(document) == ["created", "unchanged"]
    path = f"{DEFINITIONS}/kites.example.test"
    assert api.ok("PUT", path, api.get(path))["metadata"]["generation"] == 1


def test_scope_is_immutable_and_a_kind_is_defined_once(api):
    response = api.send("PATCH", f"{DEFINITIONS}/toys.example.test", {"spec": {"scope": "Cluster"}}, MERGE)
    assert 'spec.scope: Invalid value: "Cluster": field is immutable' in response.json["message"]
    other = definition("Game", {"type": "object"})
    other["spec"]["names"]["kind"] = "Toy"
    assert "already in use" in api.send("POST", DEFINITIONS, other).json["message"]


def test_unknown_fields_are_pruned_with_a_warning_and_rejected_in_a_manifest(api):
    response = api.send("POST", TOYS, instance("Toy", "typo", spec={"sise": 1}))
    assert (response.json["spec"], "spec.sise" in warnings(response)) == ({}, True)
    assert api.submit(instance("Toy", "typo", spec={"sise": 1})) == ["refused"]


def test_strategic_merge_patch_gives_a_warning(api):
    api.ok("POST", TOYS, instance("Toy", "patched"))
    assert "--type=merge" in warnings(api.send("PATCH", f"{TOYS}/patched", {"spec": {"size": 2}}, STRATEGIC))


@pytest.mark.parametrize(
    ("kind", "schema", "valid", "invalid"),
    [
        ("Null", {"type": "object", "properties": None, "nullable": None}, {}, 1),
        (
            "Size",
            {"type": "string", "pattern": r"^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))([KMG]i)?$"},
            "1.5Gi",
            "G",
        ),
        ("Twice", {"type": "string", "enum": ["=", "=", "!="]}, "=", "<"),
    ],
)
def test_schema_in_the_style_of_published_charts(api, kind, schema, valid, invalid):
    path = define(api, kind, {"a": schema})
    statuses = [
        api.send("POST", path, instance(kind, "x", spec={"a": it})).status_code for it in (invalid, valid)
    ]
    assert statuses == [422, 201]


def test_every_problem_is_reported(api):
    response = api.send("POST", TOYS, instance("Toy", "bad", spec={"size": 0, "even": 1}))
    assert [cause["field"] for cause in response.json["details"]["causes"]] == ["spec.even", "spec.size"]


def test_status_subresource_is_separate_from_the_spec(api):
    path = define(api, "Drum", {"size": INTEGER}, subresources={"status": {}})
    assert "status" not in api.ok("POST", path, instance("Drum", "d", spec={"size": 1}, status={"a": 1}))
    drum = api.patch(f"{path}/d/status", {"spec": {"size": 2}, "status": {"a": 2}})
    assert (drum["spec"], drum["status"], drum["metadata"]["generation"]) == ({"size": 1}, {"a": 2}, 1)
    drum = api.patch(f"{path}/d", {"spec": {"size": 3}, "status": {"a": 3}})
    assert (drum["spec"], drum["status"], drum["metadata"]["generation"]) == ({"size": 3}, {"a": 2}, 2)


def test_status_is_an_ordinary_field_without_the_subresource(api):
    assert api.ok("POST", TOYS, instance("Toy", "plain", status={"a": 1}))["status"] == {"a": 1}
    assert api.send("PATCH", f"{TOYS}/plain/status", {"status": {"a": 2}}, MERGE).status_code == 404


def test_stricter_schema_applies_only_to_changed_values(api):
    path = define(api, "Top", {"a": INTEGER, "b": INTEGER})
    api.ok("POST", path, instance("Top", "t", spec={"a": 9}))
    stricter = definition(
        "Top", {"type": "object", "properties": {"a": {**INTEGER, "maximum": 5}, "b": INTEGER}}
    )
    api.patch(f"{DEFINITIONS}/tops.example.test", {"spec": stricter["spec"]})
    assert api.patch(f"{path}/t", {"spec": {"b": 1}})["spec"] == {"a": 9, "b": 1}
    assert api.send("PATCH", f"{path}/t", {"spec": {"a": 8}}, MERGE).status_code == 422


@pytest.mark.parametrize(
    ("kind", "schema", "warning"),
    [
        ("Cel", {"x-kubernetes-validations": [{"rule": "self == 'y'"}]}, "the CEL rules of spec.a"),
        ("Format", {"format": "duration"}, "the format of spec.a"),
        ("Pattern", {"pattern": "(?!x)"}, "the pattern of spec.a"),
    ],
)
def test_unchecked_constraint_gives_a_warning(api, kind, schema, warning):
    path = define(api, kind, {"a": {"type": "string", **schema}})
    assert f"not checked: {warning}" in warnings(api.send("POST", path, instance(kind, "x", spec={"a": "x"})))


def test_defaults_cannot_make_an_object_huge(api):
    item = {"type": "object", "properties": {"text": {"type": "string", "default": "x" * 100_000}}}
    path = define(api, "Bomb", {"items": {"type": "array", "items": item}})
    response = api.send("POST", path, instance("Bomb", "b", spec={"items": [{}] * 10_000}))
    assert (response.status_code, "the limit is" in response.json["message"]) == (422, True)


def test_explain_uses_the_schema(api):
    schemas = api.get("/openapi/v3/apis/example.test/v1")["components"]["schemas"]
    assert "colour" in schemas["custom.toys.example.test.Toy"]["properties"]["spec"]["properties"]
