"""Label and field selectors, and protobuf request bodies."""

import pytest

from app.kubeapi.protobuf import MAGIC, decode
from app.kubeapi.selectors import parse_selectors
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


def nested(*path):
    """Encode a value inside messages with these field numbers."""
    number, *rest = path
    value = nested(*rest) if len(rest) > 1 else rest[0]
    return bytes([number << 3, value]) if type(value) is int else bytes([number << 3 | 2, len(value)]) + value


@pytest.mark.parametrize(
    ("kind", "path", "expected"),
    [
        ("apps/v1 Deployment", (2, 1, 0), {"spec": {"replicas": 0}}),
        ("apps/v1 Deployment", (2, 5, 0), {"spec": {}}),
        ("apps/v1 Deployment", (2, 4, 2, 2, 2, 0), {"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0}}}}),
        ("policy/v1 PodDisruptionBudget", (2, 3, 2, 0), {"spec": {"maxUnavailable": 0}}),
        ("v1 PersistentVolumeClaim", (2, 5, b""), {"spec": {"storageClassName": ""}}),
        ("scheduling.k8s.io/v1 PriorityClass", (2, 0), {"value": 0}),
        ("v1 Pod", (2, 1, 2, 2, b""), {"spec": {"volumes": [{"emptyDir": {}}]}}),
        ("policy/v1beta1 Eviction", (2, 1, 0), {"deleteOptions": {"gracePeriodSeconds": 0}}),
    ],
)  # fmt: skip
def test_zero_is_kept_where_the_client_set_it(kind, path, expected):
    version, name = kind.split()
    body = MAGIC + nested(1, nested(1, version.encode()) + nested(2, name.encode())) + nested(2, *path)
    assert decode(body) == {"apiVersion": version, "kind": name, **expected}
