"""The ways of changing a part of an object, and of choosing objects."""

import pytest

from app.kubeapi.applying import applied, given_up
from app.kubeapi.patches import JSON, MERGE, STRATEGIC, patched
from app.kubeapi.protobuf import INLINE, MAGIC, decode, message_of, messages
from app.kubeapi.selectors import chosen_by
from app.orchestration.manifests.strict import known_fields
from app.orchestration.status import ApiError

POD = {
    "metadata": {"name": "web", "labels": {"a": "1", "b": "2"}, "finalizers": ["x"]},
    "spec": {"containers": [{"name": "c", "image": "one", "args": ["-v"]}, {"name": "d", "image": "two"}], "taints": [1, 2]},
}  # fmt: skip


@pytest.mark.parametrize(
    ("kind", "patch", "path", "expected"),
    [
        (MERGE, {"metadata": {"labels": {"a": None, "c": "3"}}}, "metadata.labels", {"b": "2", "c": "3"}),
        (MERGE, {"spec": {"containers": [{"name": "c"}]}}, "spec.containers", [{"name": "c"}]),
        (STRATEGIC, {"spec": {"containers": [{"name": "d", "image": "new"}]}}, "spec.containers",
         [POD["spec"]["containers"][0], {"name": "d", "image": "new"}]),
        (STRATEGIC, {"spec": {"containers": [{"name": "c", "$patch": "delete"}]}}, "spec.containers",
         [POD["spec"]["containers"][1]]),
        (STRATEGIC, {"spec": {"containers": [{"name": "e"}], "$setElementOrder/containers": [{"name": "e"}, {"name": "c"}]}},
         "spec.containers", [{"name": "e"}, *POD["spec"]["containers"]]),
        (STRATEGIC, {"spec": {"taints": [3]}}, "spec.taints", [3]),
        (STRATEGIC, {"spec": {"taints": None}}, "spec", {"containers": POD["spec"]["containers"]}),
        (STRATEGIC, {"metadata": {"finalizers": ["y"]}}, "metadata.finalizers", ["x", "y"]),
        (STRATEGIC, {"metadata": {"$deleteFromPrimitiveList/finalizers": ["x"]}}, "metadata.finalizers", []),
        (STRATEGIC, {"metadata": {"labels": {"$patch": "replace", "z": "9"}}}, "metadata.labels", {"z": "9"}),
        (STRATEGIC, {"metadata": {"$retainKeys": ["name"], "name": "web"}}, "metadata", {"name": "web"}),
        (JSON, [{"op": "replace", "path": "/spec/containers/0/image", "value": "x"}], "spec.containers.0.image", "x"),
        (JSON, [{"op": "remove", "path": "/metadata/labels/a"}], "metadata.labels", {"b": "2"}),
    ],
)  # fmt: skip
def test_a_patch_changes_what_it_names_and_nothing_else(kind, patch, path, expected):
    found = patched(kind, POD, patch)
    for step in path.split("."):
        found = found[int(step) if step.isdigit() else step]
    assert found == expected
    assert POD["metadata"]["labels"] == {"a": "1", "b": "2"}


@pytest.mark.parametrize(
    ("kind", "patch", "reason"),
    [
        ("text/plain", {}, "UnsupportedMediaType"),
        (JSON, {"op": "add"}, "BadRequest"),
        (JSON, [{"op": "remove", "path": "/nope/nope"}], "Invalid"),
        (JSON, [{"op": "test", "path": "/metadata/name", "value": "other"}], "Invalid"),
        (JSON, [{"path": "/a"}], "Invalid"),
    ],
)
def test_a_patch_that_cannot_be_applied_says_so(kind, patch, reason):
    with pytest.raises(ApiError) as refused:
        patched(kind, POD, patch)
    assert refused.value.reason == reason


def test_a_failed_test_of_a_patch_names_both_values():
    with pytest.raises(ApiError, match=r"request: web is not equal to tested value other$"):
        patched(JSON, POD, [{"op": "test", "path": "/metadata/name", "value": "other"}])


def test_server_side_apply_takes_back_what_its_manager_says_no_more():
    first = {"spec": {"replicas": 2, "paused": True}}
    now = applied({"spec": {"replicas": 1, "x": 0}}, {}, "me", first, force=False)
    assert now == {"spec": {"replicas": 2, "paused": True, "x": 0}}
    again = applied(now, given_up({}, "me", first), "me", {"spec": {"replicas": 3}}, force=False)
    assert again == {"spec": {"replicas": 3, "x": 0}}


def test_two_managers_of_one_field_conflict_until_one_forces_it():
    wanted = given_up({}, "her", {"spec": {"containers": [{"name": "c", "image": "one"}]}})
    mine = {"spec": {"containers": [{"name": "c", "image": "two"}]}}
    current = {"spec": {"containers": [{"name": "c", "image": "one"}]}}
    with pytest.raises(
        ApiError, match=r'1 conflict: conflict with "her": \.spec\.containers\[name="c"\]\.image'
    ):
        applied(current, wanted, "me", mine, force=False)
    assert applied(current, wanted, "me", mine, force=True) == mine
    assert given_up(wanted, "me", mine)["her"] == {"spec": {"containers": [{"name": "c"}]}}


@pytest.mark.parametrize(
    ("labels", "fields", "chosen"),
    [
        ("a=1", "", True), ("a==1,b!=3", "", True), ("a!=1", "", False), ("c!=1", "", True), ("a in (1, 2)", "", True),
        ("a notin (1)", "", False), ("a,!c", "", True), ("!a", "", False), ("", "metadata.name=web", True),
        ("", "metadata.name!=web", False), ("a=1", "status.phase=Running", False), ("", "spec.nodeName=", True),
    ],
)  # fmt: skip
def test_selectors(labels, fields, chosen):
    assert chosen_by(labels, fields, "pods")(POD) is chosen


@pytest.mark.parametrize(
    ("labels", "fields"),
    [
        ("a in 1", ""), ("=", ""), ("a=1 b=2", ""), ("a==(b", ""), ("a===1", ""), ("a>1", ""), ("a in (1,$)", ""),
        ("", "spec.nope=1"), ("", "x"),
    ],
)  # fmt: skip
def test_a_selector_that_cannot_be_read_says_so(labels, fields):
    with pytest.raises(ApiError) as refused:
        chosen_by(labels, fields, "pods")
    assert refused.value.reason == "BadRequest"


@pytest.mark.parametrize(
    "body",
    [b"", b"{}", MAGIC, MAGIC + b"\x0a\x05", MAGIC + b"\xff" * 40, MAGIC + b"\x0a\x0a\x0a\x02v1\x12\x04Nope",
     MAGIC + b"\x0a\x09\x0a\x02v1\x12\x03Pod\x12\x04\x0a\xff\xff\xff"],
)  # fmt: skip
def test_a_body_that_is_no_protobuf_says_so(body):
    with pytest.raises(ApiError) as refused:
        decode(body)
    assert refused.value.reason == "BadRequest"


def test_a_typed_body_is_read():
    # v1 Namespace {metadata: {name: "a"}}, as kubectl sends it.
    body = MAGIC + b"\x0a\x0f\x0a\x02v1\x12\x09Namespace\x12\x05\x0a\x03\x0a\x01a"
    assert decode(body) == {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}


def test_every_field_of_a_protobuf_message_has_the_name_that_the_api_knows():
    """What stands beside the fields around it is told by `INLINE`; a name that nobody knows would refuse the object."""
    known, told, strange = known_fields(), messages(), set()
    left = [(message_of(*kind.split(" ")), about.type) for kind, about in known.kinds.items()]
    seen = set(left)
    while left:
        message, shape = left.pop()
        fields = known.types.get(shape)
        if fields is None or message not in told:
            continue
        for field in told[message].values():
            name, kind = field.split(" ")
            inner = shape if name in INLINE and name not in fields else fields.get(name, "")
            if not inner:
                strange.add(f"{message}.{name}")
            pair = kind.strip("[]{}"), inner.strip("[]{}")
            if pair not in seen:
                seen.add(pair)
                left.append(pair)
    assert not strange
