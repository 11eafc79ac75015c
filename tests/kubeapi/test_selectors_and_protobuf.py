"""Label and field selectors, and protobuf request bodies."""

import pytest

from app.kubeapi.protobuf import INLINE, MAGIC, decode, message_of, messages
from app.kubeapi.selectors import parse_selectors
from app.orchestration.manifests.strict import known_fields
from app.orchestration.objects.api_status import ApiError

POD = {"metadata": {"name": "web", "labels": {"a": "1", "b": "2"}}, "spec": {}}


@pytest.mark.parametrize(
    ("labels", "fields", "matches"),
    [
        ("a=1", "", True), ("a==1,b!=3", "", True), ("a!=1", "", False), ("c!=1", "", True), ("a in (1, 2)", "", True),
        ("a notin (1)", "", False), ("a,!c", "", True), ("!a", "", False), ("", "metadata.name=web", True),
        ("", "metadata.name!=web", False), ("a=1", "status.phase=Running", False), ("", "spec.nodeName=", True),
    ],
)  # fmt: skip
def test_selectors(labels, fields, matches):
    assert parse_selectors(labels, fields, "pods")(POD) is matches


@pytest.mark.parametrize(
    ("labels", "fields"),
    [
        ("a in 1", ""), ("=", ""), ("a=1 b=2", ""), ("a==(b", ""), ("a===1", ""), ("a>1", ""), ("a in (1,$)", ""),
        ("", "spec.nope=1"), ("", "x"),
    ],
)  # fmt: skip
def test_invalid_selector_is_a_bad_request(labels, fields):
    with pytest.raises(ApiError) as refused:
        parse_selectors(labels, fields, "pods")
    assert refused.value.reason == "BadRequest"


@pytest.mark.parametrize(
    "body",
    [b"", b"{}", MAGIC, MAGIC + b"\x0a\x05", MAGIC + b"\xff" * 40, MAGIC + b"\x0a\x0a\x0a\x02v1\x12\x04Nope",
     MAGIC + b"\x0a\x09\x0a\x02v1\x12\x03Pod\x12\x04\x0a\xff\xff\xff"],
)  # fmt: skip
def test_invalid_protobuf_is_a_bad_request(body):
    with pytest.raises(ApiError) as refused:
        decode(body)
    assert refused.value.reason == "BadRequest"


def test_protobuf_body_is_decoded():
    # v1 Namespace {metadata: {name: "a"}}, as kubectl sends it.
    body = MAGIC + b"\x0a\x0f\x0a\x02v1\x12\x09Namespace\x12\x05\x0a\x03\x0a\x01a"
    assert decode(body) == {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}


def test_every_protobuf_field_is_in_the_api_schema():
    """Embedded messages must be listed in `INLINE`. An unknown field name would cause the object to be rejected."""
    known, result, unknown = known_fields(), messages(), set()
    pending = [(message_of(*kind.split(" ")), info.type) for kind, info in known.kinds.items()]
    seen = set(pending)
    while pending:
        message, shape = pending.pop()
        fields = known.types.get(shape)
        if fields is None or message not in result:
            continue
        for field in result[message].values():
            name, kind = field.split(" ")
            inner = shape if name in INLINE and name not in fields else fields.get(name, "")
            if not inner:
                unknown.add(f"{message}.{name}")
            pair = kind.strip("[]{}"), inner.strip("[]{}")
            if pair not in seen:
                seen.add(pair)
                pending.append(pair)
    assert not unknown
