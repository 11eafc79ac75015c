"""The WSGI middleware around a stub application, and what `/readyz` tells each role. No socket is opened."""

import socket
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from flask import Flask
from werkzeug.test import Client
from werkzeug.wrappers import Request, Response

from app.environment.config import Settings
from app.web import asset_cache, health
from app.web.api import cluster_import
from app.web.guard import HostGuard
from app.web.proxies import Proxies, redirect_within

ASSET = "/static/assets/a.js"


@Request.application
def echo(request):
    return Response(f"{request.remote_addr} {request.scheme} {request.script_root}|{request.path}")


@pytest.mark.parametrize(
    ("line", "host", "origin", "error"),
    [
        ("GET /", "LAB.test:80", "", None),
        ("GET /", "[::1]:80", "", None),
        ("GET /", "other.test", "", "host-unknown"),
        ("GET /", "lab.test", "http://other.test", None),
        ("GET /socket.io/", "lab.test", "http://other.test", "origin-foreign"),
        ("POST /", "lab.test", "", None),
        ("POST /", "Lab.test", "http://LAB.test", None),
        ("POST /", "lab.test", "https://public.test", None),
        ("PUT /", "lab.test", "http://lab.test:81", "origin-foreign"),
        ("DELETE /", "lab.test", "null", "origin-foreign"),
    ],
)
def test_guard_checks_every_host_and_the_origin_of_writes(line, host, origin, error):
    method, path = line.split()
    settings = Settings(allowed_hosts="Lab.test", url="https://public.test:443/synod")
    client = Client(HostGuard(echo, settings.with_tokens()))
    response = client.open(path, method=method, headers={"Host": host, "Origin": origin})
    assert (response.status_code, response.json and response.json["error"]["code"]) == (
        403 if error else 200,
        error,
    )


DIRECT = {"REMOTE_ADDR": "127.0.0.1", "HTTP_HOST": "127.0.0.1:5000", "SERVER_PROTOCOL": "HTTP/1.1"}


@pytest.mark.parametrize(
    ("changes", "is_direct"),
    [
        ({}, True),
        ({"HTTP_HOST": "LocalHost:8080"}, True),
        ({"REMOTE_ADDR": "::1", "HTTP_HOST": "[::1]:5000"}, True),
        ({"REMOTE_ADDR": "::ffff:127.0.0.1"}, True),
        ({"REMOTE_ADDR": "192.0.2.7"}, False),
        ({"REMOTE_ADDR": ""}, False),
        ({"REMOTE_ADDR": "192.0.2.1", "HTTP_X_FORWARDED_FOR": "127.0.0.1"}, False),
        ({"HTTP_HOST": "192.0.2.7"}, False),
        ({"HTTP_HOST": f"{socket.gethostname()}:5000"}, socket.gethostname() == "localhost"),
        ({"SERVER_PROTOCOL": "HTTP/1.0"}, False),
        ({"HTTP_X_FORWARDED_FOR": "127.0.0.1"}, True),
        ({"HTTP_X_FORWARDED_FOR": "::1, 127.0.0.1"}, True),
        ({"HTTP_X_FORWARDED_FOR": "192.0.2.7, 127.0.0.1"}, False),
        ({"HTTP_X_FORWARDED_FOR": "127.0.0.1, 192.0.2.7"}, False),
        ({"HTTP_X_FORWARDED_FOR": "127.0.0.1", "HTTP_X_REAL_IP": "192.0.2.7"}, False),
        ({"HTTP_X_FORWARDED_FOR": ""}, False),
        ({"HTTP_X_FORWARDED_HOST": "public.test"}, False),
        ({"HTTP_X_FORWARDED_PROTO": "https"}, False),
        ({"HTTP_FORWARDED": "for=192.0.2.7"}, False),
        ({"HTTP_X_REAL_IP": "192.0.2.7"}, False),
        ({"HTTP_VIA": "1.1 proxy"}, False),
    ],
)
@pytest.mark.parametrize("tokens", [{}, {"token_drive": "drive-token"}, {"class_mode": True}])
def test_only_a_direct_request_passes_without_tokens(changes, is_direct, tokens):
    client = Client(Proxies(HostGuard(echo, Settings(**tokens)), ["127.0.0.1", "192.0.2.1"]))
    response = client.get(environ_overrides=DIRECT | changes)
    assert response.status_code == (200 if is_direct or tokens else 403)


@pytest.mark.parametrize(
    ("peer", "forwarded", "seen"),
    [
        ("192.0.2.99", "192.0.2.50", "192.0.2.99 http |/"),
        ("name", "192.0.2.50", "name http |/"),
        ("", "192.0.2.50", "192.0.2.50 https /p|/"),
        ("192.0.2.1", "192.0.2.60, 192.0.2.50, 192.0.2.2", "192.0.2.50 https /p|/"),
        ("192.0.2.1", "192.0.2.3, 192.0.2.2", "192.0.2.3 https /p|/"),
    ],
)
def test_client_is_the_last_address_that_is_not_a_trusted_proxy(peer, forwarded, seen):
    headers = {"X-Forwarded-For": forwarded, "X-Forwarded-Proto": "https", "X-Forwarded-Prefix": "/p"}
    assert (
        Client(Proxies(echo, ["192.0.2.1/29"])).get(headers=headers, environ_base={"REMOTE_ADDR": peer}).text
        == seen
    )


@pytest.mark.parametrize(
    ("host", "path", "seen"),
    [
        ("localhost", "/lab/a", "/lab|/a"),
        ("localhost", "/lab", "/lab|/"),
        ("localhost", "/label", "|/label"),
        ("Public.test", "/a", "/lab|/a"),
    ],
)
def test_prefix_applies_to_whole_segments_or_the_public_host(host, path, seen):
    assert (
        Client(Proxies(echo, [], "https://public.test/lab"))
        .get(path, headers={"Host": host})
        .text.split()[-1]
        == seen
    )


@pytest.mark.parametrize(
    ("path", "location"), [("/a", "./runs"), ("/a/", "../runs"), ("/a/b/c", "../../runs")]
)
def test_redirect_is_relative(path, location):
    with Flask(__name__).test_request_context(path):
        assert redirect_within("/runs").location == location


@pytest.mark.parametrize(
    ("first", "second", "response", "calls"),
    [
        ({}, {}, {}, 1),
        ({"headers": {"Accept-Encoding": "br, gzip"}}, {"headers": {"Accept-Encoding": "gzip,br"}}, {}, 1),
        ({}, {"headers": {"Accept-Encoding": "br"}}, {}, 2),
        ({}, {"path": ASSET + ".map"}, {}, 2),
        ({}, {}, {"status": 404}, 2),
        ({}, {}, {"headers": {"Set-Cookie": "a=b"}}, 2),
        *(
            (one, one, {}, 2)
            for one in (
                {"path": "/static/a.js"},
                {"method": "POST"},
                {"query_string": "v=1"},
                {"headers": {"Range": "bytes=0-1"}},
                {"headers": {"If-None-Match": "x"}},
                {"headers": {"Accept-Encoding": "gzip;q=0"}},
            )
        ),
    ],
)
def test_only_plain_responses_for_assets_are_cached(first, second, response, calls):
    inner = Mock(side_effect=Response("body", **response))
    client = Client(asset_cache.AssetCache(inner))
    assert [client.open(**{"path": ASSET} | one).text for one in (first, second)] == ["body", "body"]
    assert inner.call_count == calls


def test_full_cache_keeps_its_assets_and_takes_no_more(monkeypatch):
    monkeypatch.setattr(asset_cache, "BYTES_MAX", 1)
    inner = Mock(side_effect=Response("body"))
    client = Client(asset_cache.AssetCache(inner))
    for suffix in "abab":
        client.get(ASSET + suffix)
    assert [call.args[0]["PATH_INFO"][-1] for call in inner.call_args_list] == list("abb")


@pytest.mark.parametrize(
    ("role", "waiting", "error"),
    [
        ("", "disk full", ("run-waits", "A run waits for the database.", {})),
        ("watch", "disk full", ("run-waits", "disk full", {"run": "r"})),
        ("", "", ("database-silent", "The database is unavailable.", {})),
        ("watch", "", ("database-silent", "db1 is down", {})),
    ],
)
def test_readiness_hides_details_from_anonymous_callers(monkeypatch, role, waiting, error):
    monkeypatch.setattr(health, "role", lambda: role)
    synod, app = Mock(ready=True), Flask(__name__)
    synod.runs.registry.live = {"r": SimpleNamespace(run="r", waiting=waiting)}
    synod.runs.database.problem.return_value = "db1 is down"
    app.register_blueprint(health.health(synod))
    response = app.test_client().get("/readyz")
    assert response.status_code == 503
    assert tuple(response.json["error"][name] for name in ("code", "sentence", "fields")) == error


@pytest.mark.parametrize(("role", "is_raised"), [("", False), ("watch", False), ("drive", True)])
def test_only_drivers_may_upload_a_large_dump(monkeypatch, role, is_raised):
    monkeypatch.setattr(cluster_import, "role", lambda: role)
    with Flask(__name__).test_request_context() as context:
        context.request.max_content_length = 10
        cluster_import.allow_large_dump()
        assert (context.request.max_content_length > 10) is is_raised
