"""JSON patch, merge patch, strategic merge patch, client-side apply and server-side apply."""

import copy
import json
import random
import sys

import pytest

from app.orchestration.manifests.scale import with_scale
from app.orchestration.objects.api_status import ApiError
from app.orchestration.patching import (
    JSON,
    MERGE,
    STRATEGIC,
    apply_patch,
    managed_fields_of,
    server_side_apply,
    three_way_merge,
    track_update,
)
from app.orchestration.patching.values import equal, excerpt
from tests.orchestration import patching_cases as cases
from tests.orchestration.patching_cases import config_map, deployment, in_container, with_container


def table(rows):
    return pytest.mark.parametrize("case", rows.values(), ids=rows)


def error_of(function, *arguments) -> ApiError:
    with pytest.raises(ApiError) as raised:
        function(*arguments)
    return raised.value


def owned(document):
    return {entry["manager"]: entry["fieldsV1"] for entry in document["metadata"].get("managedFields", [])}


def content(document):
    metadata = {name: value for name, value in document["metadata"].items() if name != "managedFields"}
    return {**document, "metadata": metadata}


def run_steps(steps, current=None):
    for verb, manager, document in steps:
        if verb == "patch":
            current = track_update(current, apply_patch(STRATEGIC, current, document), manager)
        else:
            current = server_side_apply(current, document, manager, verb == "force")
    return current


def test_unknown_content_type_is_rejected():
    assert error_of(apply_patch, "text/plain", {}, {}).reason == "UnsupportedMediaType"


def test_merge_patch_merges_objects_and_replaces_lists():
    document = {"labels": {"a": "1", "b": "2"}, "items": [{"name": "c", "image": "one"}]}
    patch = {"labels": {"a": None, "c": "3"}, "items": [{"name": "c"}]}
    assert apply_patch(MERGE, document, patch) == {"labels": {"b": "2", "c": "3"}, "items": [{"name": "c"}]}


DOCUMENT = {"a": {"b/c": 1}, "l": [1, 2], "s": "web"}


@pytest.mark.parametrize(
    ("operation", "change"),
    [
        ({"op": "add", "path": "/l/-", "value": 3}, {"l": [1, 2, 3]}),
        ({"op": "add", "path": "/l/0", "value": 3}, {"l": [3, 1, 2]}),
        ({"op": "remove", "path": "/a/b~1c"}, {"a": {}}),
        ({"op": "replace", "path": "/l/1", "value": 3}, {"l": [1, 3]}),
        ({"op": "replace", "path": "/new", "value": 3}, {"new": 3}),
        ({"op": "move", "from": "/l/0", "path": "/l/1"}, {"l": [2, 1]}),
        ({"op": "copy", "from": "/l", "path": "/a"}, {"a": [1, 2]}),
        ({"op": "test", "path": "/l", "value": [1.0, 2]}, {}),
        ({"op": "test", "path": "/missing", "value": None}, {}),
    ],
)
def test_json_patch_operations(operation, change):
    assert apply_patch(JSON, DOCUMENT, [operation]) == DOCUMENT | change


@pytest.mark.parametrize(
    ("operation", "message"),
    [
        ({"path": "/a"}, '"op" must be one of add, remove, replace, move, copy, test'),
        ({"op": "add", "path": "a", "value": 1}, '"path" must be a JSON pointer such as "/spec/replicas"'),
        ({"op": "add", "path": "/a"}, 'the add operation needs a "value"'),
        ({"op": "add", "path": "/l/3", "value": 1}, 'the path "/l/3" does not exist'),
        ({"op": "remove", "path": "/x/y"}, 'the path "/x/y" does not exist'),
        ({"op": "copy", "from": "/s/0", "path": "/x"}, 'the path "/s/0" does not exist'),
        ({"op": "move", "from": "/a", "path": "/a/b"}, '"/a" cannot be moved into itself'),
        ({"op": "test", "path": "/s", "value": "other"}, "web is not equal to tested value other"),
        ({"op": "test", "path": "/l/0", "value": True}, "1 is not equal to tested value true"),
    ],
)
def test_json_patch_errors(operation, message):
    error = error_of(apply_patch, JSON, DOCUMENT, [operation])
    assert (error.reason, error.message) == ("Invalid", f"the server rejected our request: {message}")


def test_json_patch_is_a_list_of_at_most_ten_thousand_operations():
    test = {"op": "test", "path": "/s", "value": "web"}
    assert apply_patch(JSON, DOCUMENT, [test] * 10_000) == DOCUMENT
    assert error_of(apply_patch, JSON, DOCUMENT, [test] * 10_001).code == 413
    assert error_of(apply_patch, JSON, DOCUMENT, test).reason == "BadRequest"


def test_json_patch_cannot_grow_a_document_exponentially():
    doubling = [{"op": "copy", "from": "/l", "path": "/l/-"}] * 60
    assert "copy operations add more" in error_of(apply_patch, JSON, {"l": ["x" * 1000]}, doubling).message


@pytest.mark.parametrize("last", [[], [{"op": "copy", "from": "/a", "path": "/c"}]])
def test_json_patch_cannot_nest_a_document_without_limit(last):
    wrap = [
        {"op": "add", "path": "/b", "value": {}},
        {"op": "move", "from": "/a", "path": "/b/a"},
        {"op": "move", "from": "/b", "path": "/a"},
    ]
    assert "levels deep" in error_of(apply_patch, JSON, DOCUMENT, wrap * 3000 + last).message


@table(cases.STRATEGIC_CASES)
def test_strategic_merge_patch(case):
    live, patch, expected = case
    assert apply_patch(STRATEGIC, live, patch) == expected


@table(cases.MALFORMED_STRATEGIC_PATCHES)
def test_malformed_strategic_merge_patch_is_rejected(case):
    assert error_of(apply_patch, STRATEGIC, cases.with_env("AB"), case).reason == "BadRequest"


def test_strategic_merge_patch_limits_repeated_items():
    repeated = [{"name": "c", "env": [{"name": f"V{number}"}]} for number in range(11)]
    patched = apply_patch(STRATEGIC, deployment(), cases.pod_spec(containers=repeated[:10]))
    assert len(patched["spec"]["template"]["spec"]["containers"][0]["env"]) == 10
    error = error_of(apply_patch, STRATEGIC, deployment(), cases.pod_spec(containers=repeated))
    assert error.message == "the patch names an item of containers more than 10 times"


def test_strategic_merge_patch_replaces_the_lists_of_a_custom_resource():
    patched = apply_patch(STRATEGIC, cases.widget(env=cases.env("A")), {"spec": {"env": cases.env("B")}})
    assert patched == cases.widget(env=cases.env("B"))


@table(cases.CLIENT_SIDE_CASES)
def test_client_side_apply(case):
    *documents, expected = case
    assert three_way_merge(*documents) == expected


@table(cases.SERVER_SIDE_CASES)
def test_server_side_apply(case):
    steps, expected = case
    if isinstance(expected, str):
        error = error_of(run_steps, steps)
        assert (error.reason, error.message) == ("Conflict", expected)
    else:
        result = run_steps(steps)
        assert content(result) == expected
        assert json.dumps(run_steps(steps[-1:], result)) == json.dumps(result)


def test_managed_fields_use_the_fields_v1_format():
    applied = cases.service({"port": 80}, selector={"app": "web"})
    applied["metadata"] |= {"uid": "1", "creationTimestamp": None, **cases.finalizers("a")}
    applied["status"] = {"loadBalancer": {}}
    fields = {
        "f:metadata": {"f:finalizers": {'v:"example.com/a"': {}}},
        "f:spec": {
            "f:clusterIP": {},
            "f:ports": {'k:{"port":80,"protocol":"TCP"}': {".": {}, "f:port": {}}},
            "f:selector": {},
        },
    }
    entry = {
        "manager": "a",
        "operation": "Apply",
        "apiVersion": "v1",
        "fieldsType": "FieldsV1",
        "fieldsV1": fields,
    }
    assert server_side_apply(None, applied, "a", False)["metadata"]["managedFields"] == [entry]
    assert managed_fields_of({"a": applied}) == [entry]


def test_conflict_names_its_causes_and_the_subresource():
    applied = server_side_apply(None, deployment({"replicas": 2}), "a", False)
    scaled = track_update(applied, deployment({"replicas": 3}), "hpa", "scale")
    error = error_of(server_side_apply, scaled, deployment({"replicas": 2}), "a", False)
    message = 'conflict with "hpa" with subresource "scale" using apps/v1'
    assert error.details == {
        "causes": [{"reason": "FieldManagerConflict", "message": message, "field": ".spec.replicas"}]
    }


@pytest.mark.parametrize(
    "desired",
    [[], cases.with_env("AA"), with_container(env=[{"value": "1"}]), config_map({"managedFields": [{}]})],
)
def test_malformed_apply_patch_is_rejected(desired):
    assert error_of(server_side_apply, None, desired, "a", False).reason == "BadRequest"


def test_dropped_struct_goes_with_its_defaults():
    applied = server_side_apply(None, with_container(livenessProbe=cases.PROBE), "a", False)
    defaulted = apply_patch(STRATEGIC, applied, in_container(livenessProbe={"timeoutSeconds": 1}))
    assert content(server_side_apply(defaulted, deployment(), "a", False)) == deployment()


def test_dropped_map_keeps_keys_that_controllers_added():
    applied = server_side_apply(None, config_map({"annotations": {"mine": "1"}}), "a", False)
    annotated = apply_patch(MERGE, applied, {"metadata": {"annotations": {"revision": "1"}}})
    result = server_side_apply(annotated, config_map(), "a", False)
    assert result == config_map({"annotations": {"revision": "1"}})


def test_fields_from_before_the_first_apply_stay_and_never_conflict():
    first = server_side_apply(config_map(a="1", b="1", c="1"), config_map(a="2"), "me", False)
    assert owned(first) == {
        "me": {"f:data": {"f:a": {}}},
        "before-first-apply": {"f:data": {"f:b": {}, "f:c": {}}},
    }
    assert content(server_side_apply(first, config_map(b="2"), "me", False)) == config_map(b="2", c="1")


def test_partial_apply_does_not_prune_the_rest_of_an_older_object():
    steps = [("apply", "a", cases.partial(**cases.pod_spec(hostname="h"))), ("apply", "a", cases.partial())]
    assert content(run_steps(steps, deployment())) == deployment()


def test_update_of_an_untracked_object_is_not_tracked():
    updated = config_map(k="2")
    assert track_update(config_map(k="1"), updated, "a") is updated
    sent = config_map({"managedFields": managed_fields_of({"a": updated})}, k="2")
    assert track_update(config_map(k="1"), sent, "a") == sent, "unless the client sends owners"


KEY, LABEL = {"f:data": {"f:k": {}}}, {"f:metadata": {"f:labels": {".": {}, "f:x": {}}}}
REPLACEMENT = managed_fields_of({"other": config_map(k="1")})


@pytest.mark.parametrize(
    ("sent", "subresource", "expected"),
    [
        (None, "", {"a": KEY, "b": LABEL}),
        ([], "", {"a": KEY, "b": LABEL}),
        ([{"manager": "invalid"}], "", {"a": KEY, "b": LABEL}),
        ([{}], "", {}),
        (REPLACEMENT, "", {"other": KEY, "b": LABEL}),
        ([{}], "status", {"a": KEY, "b": LABEL}),
    ],
)
def test_update_honours_the_managed_fields_that_the_client_sent(sent, subresource, expected):
    current = server_side_apply(None, config_map(k="1"), "a", False)
    updated = config_map({"labels": {"x": "1"}, "managedFields": sent}, k="1")
    assert owned(track_update(current, updated, "b", subresource)) == expected


def test_oldest_update_entries_are_merged():
    patches = [("patch", f"m{number}", {"data": {f"k{number}": "1"}}) for number in range(12)]
    managers = owned(run_steps([("apply", "a", config_map(k="1")), *patches]))
    assert list(managers) == ["a", "ancient-changes", *(f"m{number}" for number in range(3, 12))]
    assert list(managers["ancient-changes"]["f:data"]) == ["f:k0", "f:k1", "f:k2"]


NAMES = [
    "$patch", "$retainKeys", "$setElementOrder/env", "$setElementOrder/finalizers", "$deleteFromPrimitiveList/finalizers",
    "name", "env", "kind", "metadata", "managedFields", "op", "path", "from", "value", ".", "k:{}", 'k:{"a":[]}', "v:[", "",
]  # fmt: skip
SCALARS = [
    None,
    True,
    0,
    1.5,
    1e300,
    "",
    "A",
    "c",
    "delete",
    "replace",
    "move",
    "copy",
    "/spec",
    "/spec/-",
    "/kind/0",
    "/~",
]


def random_value(rng, depth=2):
    shape = rng.randrange(4) if depth else 0
    if shape < 2:
        return rng.choice(SCALARS)
    values = [random_value(rng, depth - 1) for _ in range(rng.randrange(3))]
    return values if shape == 2 else {rng.choice(NAMES): value for value in values}


def corrupt(rng, value):
    """Copy a value, replacing and adding random parts."""
    if rng.random() < 0.03:
        return random_value(rng)
    extra = rng.random() < 0.08
    if isinstance(value, list):
        return [corrupt(rng, item) for item in value + value[:extra]]
    if isinstance(value, dict):
        added = {rng.choice(NAMES): random_value(rng)} if extra else {}
        return {name: corrupt(rng, child) for name, child in value.items()} | added
    return value


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_malformed_input_raises_only_api_errors_and_is_never_mutated(seed):
    rng = random.Random(seed)
    operations = [
        {"op": name, "path": path, "from": "/metadata/name", "value": {}}
        for name in ("add", "remove", "replace", "move", "copy", "test")
        for path in ("", "/metadata", "/spec/template/spec/containers/0", "/spec/ports/-")
    ]
    for live, patch, result in list(cases.STRATEGIC_CASES.values()) * 10:
        tracked = server_side_apply(None, live, "a", False)
        current, last, desired = (
            {name: corrupt(rng, value) for name, value in one.items()} for one in (tracked, live, result)
        )
        for function, *arguments in (
            (apply_patch, JSON, current, corrupt(rng, rng.sample(operations, 2))),
            (apply_patch, MERGE, current, corrupt(rng, patch)),
            (apply_patch, STRATEGIC, current, corrupt(rng, patch)),
            (three_way_merge, current, corrupt(rng, last), corrupt(rng, result)),
            (server_side_apply, current, corrupt(rng, result), rng.choice("ab"), rng.random() < 0.5),
            (track_update, tracked, current, "b"),
            (track_update, current, corrupt(rng, result), "b"),
            (managed_fields_of, {"a": desired}),
        ):
            before = copy.deepcopy(arguments)
            try:
                json.dumps(function(*arguments))
            except ApiError as error:
                json.dumps(error.body())
            assert arguments == before


def count_lines(function, *arguments) -> int:
    """Count the lines of Python that a call executes."""
    lines = 0

    def trace(_frame, _event, _argument):
        nonlocal lines
        lines += 1
        return trace

    previous = sys.gettrace()
    sys.settrace(trace)
    try:
        function(*arguments)
    finally:
        sys.settrace(previous)
    return lines


def large_calls(size):
    """Return calls that delete, reorder and add `size` list items each."""
    old, shared, new = ([{"name": f"{prefix}{number}"} for number in range(size)] for prefix in "osn")
    live, desired = with_container(env=old + shared), with_container(env=shared[::-1] + new)
    changes = shared[::-1] + new + [cases.delete(item["name"]) for item in old]
    tracked = server_side_apply(None, live, "a", False)
    return [
        (apply_patch, STRATEGIC, live, in_container(env=changes, **{cases.ORDER: shared[::-1] + new})),
        (three_way_merge, live, live, desired),
        (server_side_apply, tracked, desired, "a", False),
        (track_update, tracked, desired, "b"),
    ]


@pytest.mark.slow
def test_work_is_linear_in_the_number_of_list_items():
    for small, large in zip(large_calls(50), large_calls(500), strict=True):
        assert count_lines(*large) < 11 * count_lines(*small), small[0].__name__


@pytest.mark.parametrize(
    ("left", "right", "expected"),
    [
        (1, 1.0, True),
        ({"a": [1]}, {"a": [True]}, False),
        ([1], [1, 2], False),
        ({"a": None}, {"b": None}, False),
        ({}, {"a": 1}, False),
        ({}, [], False),
        ({"a": 1, "b": 2}, {"b": 2, "a": 1}, True),
    ],
)
def test_values_are_compared_as_json(left, right, expected):
    assert equal(left, right) is equal(right, left) is expected


def test_excerpt_of_a_value_is_bounded():
    assert [excerpt(value) for value in ({}, [], 2.0, 2.5, None)] == ["{...}", "[...]", "2", "2.5", "null"]
    assert [excerpt("x" * length) for length in (100, 101)] == ["x" * 100, "x" * 100 + "..."]


@pytest.mark.parametrize("count", [-1, True, "2", 1.5])
def test_scale_needs_a_whole_number(count):
    with pytest.raises(ApiError, match="whole number from 0"):
        with_scale({"spec": {}}, {"spec": {"replicas": count}})


def test_scale_without_replicas_means_zero():
    assert with_scale({"spec": {"replicas": 3, "paused": True}}, {}) == {
        "spec": {"replicas": 0, "paused": True}
    }
