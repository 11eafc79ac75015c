"""A server without tokens answers its own account, and other visitors only with the token that it prints."""

import os
import re
import socket
import struct
import sys
from types import SimpleNamespace

import pytest

from app import create_app
from app.web import accounts

on_linux = pytest.mark.skipif(sys.platform != "linux", reason="only Linux says who owns a connection")
SHELLS = {33: "/usr/sbin/nologin", 120: "/bin/bash", 1000: "/bin/zsh", 1001: "/bin/bash", 1002: "/bin/false"}
SHELLS |= {65534: "/bin/sh", 1_500_000: "/bin/bash"}


@on_linux
@pytest.mark.parametrize(
    ("server", "client", "is_trusted"),
    [
        pytest.param(1000, 1000, True, id="the same account"),
        pytest.param(1000, 0, True, id="root"),
        pytest.param(1000, 1001, False, id="another person"),
        pytest.param(1000, 33, False, id="a proxy's worker"),
        pytest.param(33, 33, True, id="a service's own account"),
        pytest.param(0, 1001, True, id="sudo"),
        pytest.param(0, 1_500_000, True, id="sudo with an account from a directory"),
        pytest.param(0, 1003, True, id="the user of a container's host"),
        pytest.param(0, 33, False, id="root and a proxy's worker"),
        pytest.param(0, 120, False, id="root and a service with a shell"),
        pytest.param(0, 1002, False, id="root and an account that cannot log in"),
        pytest.param(0, 65534, False, id="root and nobody"),
        pytest.param(0, 100_100, False, id="root and a service in a rootless container"),
    ],
)
def test_trusted_accounts(monkeypatch, server, client, is_trusted):
    monkeypatch.setattr(os, "geteuid", lambda: server)
    monkeypatch.setattr(accounts.pwd, "getpwuid", lambda uid: SimpleNamespace(pw_shell=SHELLS[uid]))
    monkeypatch.setattr(accounts, "_is_login_account", accounts._is_login_account.__wrapped__)
    assert accounts.is_trusted(client) == is_trusted


@pytest.fixture(params=["127.0.0.1", "::1"])
def ends(request):
    family = socket.AF_INET6 if ":" in request.param else socket.AF_INET
    try:
        listener = socket.create_server((request.param, 0), family=family)
    except OSError:
        pytest.skip("IPv6 is switched off")
    with (
        listener,
        socket.create_connection(listener.getsockname()[:2]) as client,
        listener.accept()[0] as server,
    ):
        yield client, server


@on_linux
def test_owner_is_known_while_the_client_waits_for_a_response(ends):
    client, server = ends
    assert accounts.peer_uid(server) == os.geteuid()
    client.shutdown(socket.SHUT_WR)
    assert accounts.peer_uid(server) == os.geteuid()


@on_linux
@pytest.mark.parametrize("resets", [False, True])
def test_closed_socket_is_not_taken_for_root_or_unknown(ends, resets):
    client, server = ends
    client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", resets, 0))
    client.close()
    with pytest.raises(ConnectionError):
        accounts.is_other_account(server)


@on_linux
def test_unknown_owner_is_answered(ends, monkeypatch):
    monkeypatch.setattr(accounts, "_NETLINK_SOCK_DIAG", 31)  # No kernel has this family.
    assert (accounts.peer_uid(ends[1]), accounts.is_other_account(ends[1])) == (None, False)


@pytest.fixture
def visited(app, capsys):
    """A new application on the same services, and the token that its first rejection printed."""
    client = create_app(app.extensions["synod"].settings, app.extensions["synod"]).test_client()
    client.environ_base["HTTP_X_FORWARDED_FOR"] = "192.0.2.7"
    for _ in range(2):
        assert client.get("/api/v1/runs").status_code == 403
    (token,) = re.findall(r"http://127\.0\.0\.1:\d+/\?token=(\S+)", capsys.readouterr().out)
    return client, token


@pytest.mark.parametrize(("language", "text"), [("en", "open that link"), ("zh-CN", "请打开该链接")])
def test_visitor_gets_a_page_that_says_what_to_do(visited, language, text):
    client, token = visited
    chrome = "text/html,application/xml;q=0.9,image/avif,*/*;q=0.8,application/signed-exchange;v=b3;q=0.7"
    page = client.get("/", headers={"Accept": chrome, "Accept-Language": language})
    assert (page.status_code, page.mimetype) == (403, "text/html")
    assert text in page.text
    assert token not in page.text


def test_printed_link_admits_a_browser(visited):
    client, token = visited
    assert client.get("/?token=wrong").status_code == 403
    assert client.get(f"/?token={token}").status_code == 302
    assert client.get("/api/v1/runs").status_code == 200


def test_visitor_s_kubeconfig_opens_only_its_run(visited):
    client, token = visited
    bearer = {"Authorization": f"Bearer {token}"}
    run = client.get("/api/v1/runs", headers=bearer).json["default"]
    server = client.get(f"/api/v1/runs/{run}/kubeconfig", headers=bearer).json["server"]
    assert client.get(f"{server}/version").status_code == 200
    assert client.get(f"{server.replace(run, 'other')}/version").status_code == 403
    assert "SYNOD_TOKEN" in client.get(f"/k8s/{run}/version").json["message"]
