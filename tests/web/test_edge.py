"""The edge: hosts, origins, tokens, headers, limits, pages, health."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from flask import Flask
from flask.testing import FlaskClient

from app import create_app
from app.web.pages import ENTRY, PHONE, Assets
from tests.patience import eventually
from tests.web.conftest import Browser, browser, settings


@pytest.mark.parametrize(
    ("host", "status"),
    [
        ("localhost:5000", 200),
        ("127.0.0.1:5000", 200),
        ("[::1]:5000", 200),
        ("192.168.1.7", 200),
        ("evil.example", 403),
        ("localhost.evil.example", 403),
        ("127.0.0.1.nip.io", 403),
        ("", 403),
        ("[", 403),
    ],
)
def test_only_host_names_of_ours_are_answered(client: FlaskClient, host: str, status: int) -> None:
    answer = client.get("/healthz", headers={"Host": host})
    assert answer.status_code == status


@pytest.mark.parametrize(
    ("origin", "status"),
    [
        pytest.param("http://localhost", 404, id="our own page"),
        pytest.param("http://evil.example", 403, id="another site"),
        pytest.param("null", 403, id="a sandboxed page"),
        pytest.param("http://localhost:81", 403, id="another port"),
    ],
)
def test_pages_of_other_sites_may_not_act(client: FlaskClient, origin: str, status: int) -> None:
    answer = client.post("/api/v1/runs/none/open", headers={"Origin": origin, "Host": "localhost"})
    assert answer.status_code == status


def test_sockets_are_guarded_as_well(client: FlaskClient) -> None:
    path = "/socket.io/?EIO=4&transport=polling"
    assert client.get(path, headers={"Host": "evil.example"}).status_code == 403
    assert client.get(path, headers={"Origin": "http://evil.example"}).status_code == 403


def test_every_answer_carries_the_headers(client: FlaskClient) -> None:
    for path in ("/", "/healthz", "/api/v1/runs", "/nothing"):
        headers = client.get(path).headers
        assert headers["X-Content-Type-Options"] == "nosniff"
        assert headers["X-Frame-Options"] == "DENY"
        assert headers["Referrer-Policy"] == "no-referrer"


@pytest.mark.parametrize(
    ("origins", "path", "ancestors"),
    [
        ("", "/embed/x", "'self'"),
        (
            "https://A.example/, http://b.example:8000",
            "/embed/x",
            "'self' https://a.example http://b.example:8000",
        ),
        ("https://a.example", "/r/x", "'none'"),
        ("https://a.example", "/beside/x/y", "'none'"),
        ("https://a.example", "/embedded", "'none'"),
        ("https://a.example", "/api/docs/swagger", "'none'"),
    ],
)
def test_only_sites_that_are_named_may_frame_a_run(
    tmp_path: Path, app: Flask, origins: str, path: str, ancestors: str
) -> None:
    other = create_app(settings(tmp_path, embed_origins=origins), app.extensions["synod"])
    kept, app.extensions["synod"].settings = (
        app.extensions["synod"].settings,
        settings(tmp_path, embed_origins=origins),
    )
    headers = browser(other).get(path).headers
    app.extensions["synod"].settings = kept
    if "Content-Security-Policy" in headers:
        assert f"frame-ancestors {ancestors};" in headers["Content-Security-Policy"]
    assert (headers.get("X-Frame-Options") == "DENY") == (ancestors == "'none'")


def test_the_page_may_load_nothing_from_elsewhere(client: FlaskClient) -> None:
    policy = client.get("/").headers["Content-Security-Policy"]
    script = next(part for part in policy.split(";") if "script-src" in part)
    assert script.split() == ["script-src", "'self'"]


def test_large_answers_come_packed(client: Browser) -> None:
    for path in ("/", "/api/docs/swagger", "/api/docs/openapi.json"):
        assert client.get(path).status_code == 200
        assert client.packed, path


def test_the_address_of_the_docs_leads_to_them(client: FlaskClient) -> None:
    answer = client.get("/api/docs", follow_redirects=True)
    assert answer.request.path == "/api/docs/swagger"
    assert answer.status_code == 200


def test_the_docs_page_may_run_its_own_scripts_alone(client: FlaskClient) -> None:
    answer = client.get("/api/docs/swagger")
    policy = answer.headers["Content-Security-Policy"]
    assert answer.status_code == 200
    assert "'sha256-" in policy
    assert "'unsafe-inline'" not in next(part for part in policy.split(";") if "script-src" in part)


def test_health(client: FlaskClient) -> None:
    assert client.get("/healthz").get_json() == {"status": "ok"}
    assert client.get("/readyz").get_json()["status"] == "ready"
    metrics = client.get("/metrics").get_data(as_text=True)
    for name in ("synod_entries_total", "synod_viewers", "synod_slices_total", "synod_run_true_speed"):
        assert name in metrics


def test_what_is_not_there_is_404_with_a_sentence(client: FlaskClient) -> None:
    answer = client.get("/api/v1/unicorns")
    assert answer.status_code == 404
    assert "/api/v1/unicorns" in answer.get_json()["error"]["sentence"]


@pytest.mark.parametrize("entry", [ENTRY, PHONE])
def test_the_page_says_what_to_do_when_it_is_not_built(tmp_path: Path, app: Flask, entry: str) -> None:
    with app.test_request_context():
        answer = Assets(tmp_path, entry).answer()
    assert answer.status_code == 503
    assert "make build" in answer.get_data(as_text=True)


@pytest.fixture
def guarded(tmp_path: Path) -> Iterator[FlaskClient]:
    changes = {"token_drive": "drive-token", "token_watch": "watch-token"}
    app = create_app(settings(tmp_path, **changes))
    app.extensions["synod"].start()
    yield browser(app)
    app.extensions["synod"].stop()


def test_the_page_of_a_phone_is_for_whoever_has_a_code(guarded: FlaskClient) -> None:
    assert guarded.get("/join/K7QPX").status_code == 200
    assert guarded.get("/favicon.ico").status_code < 400


def test_a_lecture_hall_comes_from_one_address(tmp_path: Path, app: Flask) -> None:
    few = browser(create_app(settings(tmp_path, limit_per_minute=1), app.extensions["synod"]))
    assert [few.get("/join").status_code for _ in range(3)] == [200] * 3
    assert [few.get("/").status_code for _ in range(2)] == [200, 429]


def test_tokens(guarded: FlaskClient) -> None:
    drive = {"Authorization": "Bearer drive-token"}
    watch = {"Authorization": "Bearer watch-token"}
    assert guarded.get("/api/v1/runs").status_code == 401
    assert guarded.get("/api/v1/runs", headers={"Authorization": "Bearer nonsense"}).status_code == 401
    run = guarded.get("/api/v1/runs", headers=watch).get_json()["default"]
    wish = {"id": "x", "command": {"type": "kill-node", "node": "s1"}}
    paths = [(f"/api/v1/runs/{run}/commands", wish), (f"/api/v1/runs/{run}/pace", {"speed": 2})]
    for path, body in [*paths, ("/api/v1/runs", {"scenario": "classroom"})]:
        refused = guarded.post(path, json=body, headers=watch)
        assert refused.status_code == 403
        assert "watch" in refused.get_json()["error"]["sentence"]
    for path, body in paths:
        assert guarded.post(path, json=body, headers=drive).status_code in (200, 201)
    assert guarded.get("/healthz").status_code == 200
    assert guarded.get("/metrics").status_code == 401


def test_strangers_are_not_told_where_the_database_lies(guarded: FlaskClient) -> None:
    """Monitoring needs no token to learn that a run waits."""
    synod = guarded.application.extensions["synod"]
    path = Path(synod.settings.database.removeprefix("sqlite:///"))
    path.rename(path.with_suffix(".away"))
    run = synod.registry.default
    synod.settle(run)
    eventually(lambda: synod.registry.live[run].waiting, "the run waits")
    stranger = guarded.get("/readyz")
    viewer = guarded.get("/readyz", headers={"Authorization": "Bearer watch-token"})
    path.with_suffix(".away").rename(path)
    assert stranger.status_code == viewer.status_code == 503
    assert stranger.get_json()["error"]["sentence"] == "A run waits for the database."
    assert str(path) not in stranger.text
    assert str(path) in viewer.get_json()["error"]["sentence"]


def test_a_token_in_the_address_moves_into_a_cookie(guarded: FlaskClient) -> None:
    answer = guarded.get("/?token=watch-token&at=5")
    assert answer.status_code == 302
    assert answer.headers["Location"] == "/?at=5"
    cookie = answer.headers["Set-Cookie"]
    assert "HttpOnly" in cookie
    assert "SameSite=Strict" in cookie
    assert guarded.get("/api/v1/runs").status_code == 200


def test_in_a_frame_of_another_site_the_token_stays_in_the_address(guarded: FlaskClient) -> None:
    """No cookie of ours comes along there."""
    answer = guarded.get("/embed/x?token=watch-token")
    assert (answer.status_code, answer.headers.get("Set-Cookie")) == (200, None)
    assert guarded.get("/embed/x?token=nonsense").status_code == 401


def test_too_many_requests_are_told_so(tmp_path: Path) -> None:
    app = create_app(settings(tmp_path, limit_per_minute=3))
    app.extensions["synod"].start()
    client = browser(app)
    statuses = [client.get("/api/v1/scenarios").status_code for _ in range(5)]
    last = client.get("/api/v1/scenarios")
    app.extensions["synod"].stop()
    assert statuses == [200, 200, 200, 429, 429]
    assert last.get_json()["error"]["code"] == "too-many-requests"
    assert int(last.headers["Retry-After"]) >= 1
    assert client.get("/healthz").status_code == 200


def test_whoever_comes_first_has_the_parts_started(tmp_path: Path) -> None:
    app = create_app(settings(tmp_path))
    synod = app.extensions["synod"]
    client = browser(app)
    assert not synod.ready
    # All that a page asks for when it comes back after a restart.
    assert client.get("/socket.io/?EIO=4&transport=polling").status_code == 200
    assert synod.ready
    synod.stop()
    assert client.get("/api/v1/runs").status_code == 503
    assert client.get("/readyz").status_code == 503
    assert client.get("/healthz").status_code == 200


BY_HTTPS = {
    "X-Forwarded-Proto": "https",
    "X-Forwarded-For": "198.51.100.7",
    "X-Forwarded-Host": "evil.example",
}


@pytest.mark.parametrize(
    ("peer", "believed"),
    [
        pytest.param("127.0.0.1", True, id="a proxy of this machine"),
        pytest.param("10.1.2.3", True, id="a proxy that a setting names"),
        pytest.param("203.0.113.5", False, id="anybody"),
    ],
)
def test_proxies_say_who_asks_and_how(tmp_path: Path, peer: str, believed: bool) -> None:
    changes = {"token_drive": "drive-token", "proxies": "127.0.0.1,10.0.0.0/8", "limit_per_minute": 2}
    app = create_app(settings(tmp_path, **changes))
    client = browser(app)
    client.environ_base["REMOTE_ADDR"] = peer
    answer = client.get("/?token=drive-token", headers=BY_HTTPS)
    assert answer.status_code == 302
    assert ("Secure" in answer.headers["Set-Cookie"]) == believed
    others = [{**BY_HTTPS, "X-Forwarded-For": f"198.51.100.{n}"} for n in range(3)]
    asked = [client.get("/?token=drive-token", headers=headers).status_code for headers in others]
    assert (429 in asked) != believed, "each visitor has a limit of its own"
    app.extensions["synod"].stop()


def test_behind_several_proxies_each_viewer_has_a_limit_of_its_own(tmp_path: Path) -> None:
    app = create_app(settings(tmp_path, proxies="127.0.0.1,10.0.0.0/8", limit_per_minute=2))
    client = browser(app)
    # What stands first is the viewer's own claim; then the viewer, and a proxy of ours that asked another one.
    ways = [{"X-Forwarded-For": f"192.0.2.1, 198.51.100.{n}, 10.0.0.9"} for n in (1, 2, 3, 1, 1)]
    asked = [client.get("/api/v1/checks", headers=way).status_code for way in ways]
    app.extensions["synod"].stop()
    assert asked == [200, 200, 200, 200, 429]
