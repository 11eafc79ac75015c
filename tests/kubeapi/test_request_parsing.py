"""The target, options and body of a request from a Kubernetes client."""

from types import SimpleNamespace

import pytest
from flask import Request

from app.kubeapi.http.kube_request import KubeRequest
from app.orchestration.objects.api_status import ApiError


def request(path="api/v1/pods", **options):
    server = SimpleNamespace(offload=lambda work, size: work())
    return KubeRequest(server, "run", "owner", path, Request.from_values(**options))


def outcome(read):
    try:
        return read()
    except ApiError as error:
        return error.reason


@pytest.mark.parametrize(
    ("path", "target"),
    [
        ("api", "|||||"),
        ("apis/apps", "|||||"),
        ("/apis/apps/v1/", "apps|v1||||"),
        ("api/v1/namespaces/a", "|v1||namespaces|a|"),
        ("api/v1/namespaces/a/status", "|v1||namespaces|a|status"),
        ("api/v1/namespaces/a/finalize", "|v1||namespaces|a|finalize"),
        ("api/v1/namespaces/a/pods", "|v1|a|pods||"),
        ("apis/apps/v1/namespaces/a/deployments/b/scale", "apps|v1|a|deployments|b|scale"),
    ],
)
def test_the_path_names_the_target(path, target):
    one = request(path)
    assert [one.group, one.version, one.namespace, one.resource, one.name, one.subresource] == target.split(
        "|"
    )


@pytest.mark.parametrize(("versions", "chosen"), [("", "v1"), ("v1beta1", "v1beta1"), ("v1 v1beta1", "v1")])
def test_a_beta_table_is_only_for_clients_that_know_no_other(versions, chosen):
    accept = ",".join(f"application/json;as=Table;v={one}" for one in versions.split())
    assert request(headers={"Accept": accept}).table_version == chosen


@pytest.mark.parametrize(
    ("value", "flag", "number", "dry_run"),
    [
        ("", False, 0, False),
        ("1", True, 1, "BadRequest"),
        ("True", True, "BadRequest", "BadRequest"),
        ("All", False, "BadRequest", True),
        ("9" * 15, False, 10**15 - 1, "BadRequest"),
        *((value, False, "BadRequest", "BadRequest") for value in ("9" * 16, "-1", "²", "all")),
    ],
)
def test_query_values_are_read_by_type(value, flag, number, dry_run):
    one = request(query_string={"watch": value, "limit": value, "dryRun": value})
    assert one.flag("watch") == flag
    assert outcome(lambda: one.number("limit")) == number
    assert outcome(lambda: one.is_dry_run) == dry_run


@pytest.mark.parametrize(
    ("media_type", "data", "expected"),
    [
        (None, b'{"kind": "Pod"}', {"kind": "Pod"}),
        ("application/apply-patch+yaml", b"kind: Pod", {"kind": "Pod"}),
        ("text/plain", b"{}", "UnsupportedMediaType"),
        *(("application/json", data, "BadRequest") for data in (b"", b"{", b"[]", b'{"metadata": 1}')),
        *(("application/yaml", data, "BadRequest") for data in (b"\xff", b"a: [", b"a: 1\n---\nb: 2")),
    ],
)
def test_the_body_must_be_one_object(media_type, data, expected):
    assert outcome(request(data=data, content_type=media_type).object) == expected
