"""HTTP security and operations: hosts, origins, tokens, headers, rate limits and health checks."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from hashlib import sha256
from pathlib import Path
from threading import Timer
from types import SimpleNamespace
from urllib.parse import urljoin

import pytest
from flask import Flask
from flask.testing import FlaskClient

from app import create_app
from app.history.database import Database, DatabaseUnavailableError
from app.i18n import old_browser
from app.server.common.rate_counters import RateCounters
from app.web.pages import ENTRY, PHONE, Assets
from tests.patience import eventually
from tests.web.conftest import TOKENS, Browser, browser, running, settings


@pytest.mark.parametrize(
    ("host", "status"),
    [
        ("localhost:5000", 200),
        ("127.0.0.1:5000", 200),
        ("[::1]:5000", 200),
        ("192.168.1.7", 403),
        ("evil.example", 403),
        ("localhost.evil.example", 403),
        ("127.0.0.1.nip.io", 403),
        ("", 403),
        ("[", 403),
    ],
)
def test_unknown_host_header_is_rejected(client: FlaskClient, host: str, status: int) -> None:
    response = client.get("/healthz", headers={"Host": host})
    assert response.status_code == status


@pytest.mark.parametrize(
    ("origin", "status"),
    [("http://localhost", 404), ("http://evil.example", 403), ("null", 403), ("http://localhost:81", 403)],
)
def test_cross_origin_writes_are_rejected(client: FlaskClient, origin: str, status: int) -> None:
    response = client.post("/api/v1/runs/none/open", headers={"Origin": origin, "Host": "localhost"})
    assert response.status_code == status


def test_host_and_origin_checks_apply_to_sockets(client: FlaskClient) -> None:
    path = "/socket.io/?EIO=4&transport=polling"
    assert client.get(path, headers={"Host": "evil.example"}).status_code == 403
    assert client.get(path, headers={"Origin": "http://evil.example"}).status_code == 403


@pytest.mark.parametrize(
    "path", ["/", "/api/v1/runs", "/socket.io/?EIO=4&transport=polling", "/k8s/none/api", "/metrics"]
)
def test_server_without_tokens_rejects_forwarded_requests(client: FlaskClient, path: str) -> None:
    response = client.get(path, headers={"X-Forwarded-For": "192.0.2.7"})
    assert response.status_code == 403
    assert "only the account that started it" in response.text


def test_every_response_has_security_headers(client: FlaskClient) -> None:
    for path in ("/", "/healthz", "/api/v1/runs", "/nothing"):
        headers = client.get(path).headers
        assert headers["X-Content-Type-Options"] == "nosniff"
        assert headers["X-Frame-Options"] == "DENY"
        assert headers["Referrer-Policy"] == "no-referrer"


@pytest.mark.slow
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
def test_only_configured_origins_may_embed_a_run(
    tmp_path: Path, app: Flask, monkeypatch: pytest.MonkeyPatch, origins: str, path: str, ancestors: str
) -> None:
    monkeypatch.setattr(app.extensions["synod"].runs, "settings", settings(tmp_path, embed_origins=origins))
    headers = browser(app).get(path).headers
    if "Content-Security-Policy" in headers:
        assert f"frame-ancestors {ancestors};" in headers["Content-Security-Policy"]
    assert (headers.get("X-Frame-Options") == "DENY") == (ancestors == "'none'")


def test_dashboard_csp_allows_only_same_origin_scripts_and_the_browser_check(client: FlaskClient) -> None:
    policy = client.get("/").headers["Content-Security-Policy"]
    script = next(part for part in policy.split(";") if "script-src" in part)
    digest = b64encode(sha256(old_browser.SCRIPT.encode()).digest()).decode()
    assert script.split() == ["script-src", "'self'", f"'sha256-{digest}'"]


@pytest.mark.usefixtures("built_page")
def test_large_responses_are_compressed(client: Browser) -> None:
    for path in ("/", "/api/docs/swagger", "/api/docs/openapi.json"):
        assert client.get(path).status_code == 200
        assert client.content_encoding, path


def test_api_docs_redirect_to_swagger(client: FlaskClient) -> None:
    assert client.get("/api/docs").location.endswith("/api/docs/")
    assert urljoin("/api/docs/", client.get("/api/docs/").location) == "/api/docs/swagger"
    assert client.get("/api/docs/swagger").status_code == 200


def test_api_docs_csp_allows_inline_scripts_only_by_hash(client: FlaskClient) -> None:
    response = client.get("/api/docs/swagger")
    policy = response.headers["Content-Security-Policy"]
    assert response.status_code == 200
    assert "'sha256-" in policy
    assert "'unsafe-inline'" not in next(part for part in policy.split(";") if "script-src" in part)


def test_health(client: FlaskClient) -> None:
    assert client.get("/healthz").get_json() == {"status": "ok"}
    assert client.get("/readyz").get_json()["status"] == "ready"
    metrics = client.get("/metrics").get_data(as_text=True)
    for name in ("synod_entries_total", "synod_viewers", "synod_slices_total", "synod_run_true_speed"):
        assert name in metrics


def test_server_with_a_full_disk_is_not_ready(client: FlaskClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shutil.disk_usage", lambda path: SimpleNamespace(free=0))
    response = client.get("/readyz")
    assert response.status_code == 503
    assert "is full" in response.get_json()["error"]["sentence"]


def test_failed_write_counts_against_readiness_until_one_succeeds(tmp_path: Path) -> None:
    database = Database(f"sqlite:///{tmp_path / 'quota.sqlite'}")

    def write(pages: int) -> None:
        with database.writing() as connection:
            connection.exec_driver_sql(f"PRAGMA max_page_count={pages}")
            connection.exec_driver_sql("CREATE TABLE large AS SELECT zeroblob(100000)")

    with pytest.raises(DatabaseUnavailableError):
        write(pages=1)
    assert "full" in database.problem()
    write(pages=1000)
    assert database.problem() == ""
    database.dispose()


def test_unknown_path_is_404_with_a_message(client: FlaskClient) -> None:
    response = client.get("/api/v1/unicorns")
    assert response.status_code == 404
    assert "/api/v1/unicorns" in response.get_json()["error"]["sentence"]


@pytest.mark.parametrize("entry", [ENTRY, PHONE])
def test_missing_build_gives_instructions(tmp_path: Path, app: Flask, entry: str) -> None:
    with app.test_request_context():
        response = Assets(tmp_path, entry).render()
    assert response.status_code == 503
    assert "make build" in response.get_data(as_text=True)


@pytest.fixture
def guarded(tmp_path: Path) -> Iterator[FlaskClient]:
    with running(tmp_path, **TOKENS) as app:
        yield browser(app)


@pytest.mark.slow
def test_join_page_needs_no_token(guarded: FlaskClient) -> None:
    assert guarded.get("/join/K7QPX").status_code == 200
    assert guarded.get("/favicon.ico").status_code < 400


@pytest.mark.slow
def test_join_page_is_exempt_from_the_rate_limit(tmp_path: Path, app: Flask) -> None:
    limited = browser(create_app(settings(tmp_path, limit_per_minute=1), app.extensions["synod"]))
    assert [limited.get("/join").status_code for _ in range(3)] == [200] * 3
    assert [limited.get("/").status_code for _ in range(2)] == [200, 429]


@pytest.mark.slow
def test_database_path_is_hidden_without_a_token(guarded: FlaskClient) -> None:
    """Monitoring can see that a run is waiting without a token."""
    synod = guarded.application.extensions["synod"]
    path = Path(synod.settings.database.removeprefix("sqlite:///"))
    path.rename(path.with_suffix(".away"))
    run = synod.runs.registry.default
    synod.runs.flush_run(run)
    eventually(lambda: synod.runs.registry.live[run].waiting, "the run waits")
    anonymous = guarded.get("/readyz")
    viewer = guarded.get("/readyz", headers={"Authorization": "Bearer watch-token"})
    path.with_suffix(".away").rename(path)
    assert anonymous.status_code == viewer.status_code == 503
    assert anonymous.get_json()["error"]["sentence"] == "A run waits for the database."
    assert str(path) not in anonymous.text
    assert str(path) in viewer.get_json()["error"]["sentence"]


@pytest.mark.slow
def test_url_token_is_moved_to_a_cookie(guarded: FlaskClient) -> None:
    response = guarded.get("/?token=watch-token&at=5")
    assert response.status_code == 302
    assert response.headers["Location"] == "./?at=5"
    cookie = response.headers["Set-Cookie"]
    assert "HttpOnly" in cookie
    assert "SameSite=Strict" in cookie
    assert guarded.get("/api/v1/runs").status_code == 200


@pytest.mark.slow
def test_embed_keeps_the_token_in_the_url(guarded: FlaskClient) -> None:
    """Browsers do not send the SameSite cookie in a cross-site frame."""
    response = guarded.get("/embed/x?token=watch-token")
    assert (response.status_code, response.headers.get("Set-Cookie")) == (200, None)
    assert guarded.get("/embed/x?token=nonsense").status_code == 401


@pytest.mark.slow
def test_rate_limit_returns_429(tmp_path: Path) -> None:
    with running(tmp_path, limit_per_minute=3) as app:
        client = browser(app)
        statuses = [client.get("/api/v1/scenarios").status_code for _ in range(5)]
        last = client.get("/api/v1/scenarios")
    assert statuses == [200, 200, 200, 429, 429]
    assert last.get_json()["error"]["code"] == "too-many-requests"
    assert int(last.headers["Retry-After"]) >= 1
    assert client.get("/healthz").status_code == 200


def test_concurrent_requests_start_one_expiry_timer_at_a_time(monkeypatch) -> None:
    counters, starting, overlaps, start = RateCounters(), set(), [], Timer.start

    def watched_start(timer):
        starting.add(timer)
        start(timer)  # This waits for the new thread, so others run.
        overlaps.append(len(starting))
        starting.remove(timer)

    monkeypatch.setattr(Timer, "is_alive", lambda _timer: False)
    monkeypatch.setattr(Timer, "start", watched_start)
    with ThreadPoolExecutor(8) as pool:
        counts = list(pool.map(lambda _: counters.incr("client", 600), range(100)))
    assert (max(overlaps), sorted(counts)) == (1, list(range(1, 101)))


@pytest.mark.slow
def test_first_request_starts_the_services(tmp_path: Path) -> None:
    app = create_app(settings(tmp_path))
    synod = app.extensions["synod"]
    client = browser(app)
    assert not synod.ready
    # After a restart, this is the only request that an open dashboard sends.
    assert client.get("/socket.io/?EIO=4&transport=polling").status_code == 200
    assert synod.ready
    synod.stop()
    assert client.get("/api/v1/runs").status_code == 503
    assert client.get("/readyz").status_code == 503
    assert client.get("/healthz").status_code == 200


FORWARDED_HEADERS = {
    "X-Forwarded-Proto": "https",
    "X-Forwarded-For": "198.51.100.7",
    "X-Forwarded-Host": "evil.example",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("peer", "trusted"),
    [
        pytest.param("127.0.0.1", True, id="loopback proxy"),
        pytest.param("10.1.2.3", True, id="configured proxy"),
        pytest.param("203.0.113.5", False, id="untrusted peer"),
    ],
)
def test_forwarded_headers_are_used_only_from_trusted_proxies(
    tmp_path: Path, peer: str, trusted: bool
) -> None:
    changes = {"token_drive": "drive-token", "proxies": "127.0.0.1,10.0.0.0/8", "limit_per_minute": 2}
    app = create_app(settings(tmp_path, **changes))
    client = browser(app)
    client.environ_base["REMOTE_ADDR"] = peer
    response = client.get("/?token=drive-token", headers=FORWARDED_HEADERS)
    assert response.status_code == 302
    assert ("Secure" in response.headers["Set-Cookie"]) == trusted
    others = [{**FORWARDED_HEADERS, "X-Forwarded-For": f"198.51.100.{n}"} for n in range(3)]
    statuses = [client.get("/?token=drive-token", headers=headers).status_code for headers in others]
    assert (429 in statuses) != trusted, "the limit is per client"
    app.extensions["synod"].stop()


@pytest.mark.slow
def test_rate_limit_is_per_client_behind_several_proxies(tmp_path: Path) -> None:
    # The first address is client-supplied. It is followed by the real client and a trusted proxy.
    chains = [{"X-Forwarded-For": f"192.0.2.1, 198.51.100.{n}, 10.0.0.9"} for n in (1, 2, 3, 1, 1)]
    with running(tmp_path, **TOKENS, proxies="127.0.0.1,10.0.0.0/8", limit_per_minute=2) as app:
        responses = [browser(app).get("/api/v1/checks?token=drive-token", headers=chain) for chain in chains]
    assert [response.status_code for response in responses] == [200, 200, 200, 200, 429]


@pytest.mark.usefixtures("built_page")
def test_repeated_asset_requests_get_the_same_response_for_each_encoding(app: Flask) -> None:
    script = max(Path(str(app.static_folder), "assets").glob("*.js"), key=lambda path: path.stat().st_size)
    client, path = browser(app), f"/static/assets/{script.name}"
    for encoding in ("br", "identity", "br", "identity"):
        response = client.get(path, headers={"Accept-Encoding": encoding})
        assert (client.content_encoding or "identity", response.data) == (encoding, script.read_bytes())
        assert "immutable" in response.headers["Cache-Control"]
    assert (
        client.get(path, headers={"If-None-Match": response.headers["ETag"]}, buffered=True).status_code
        == 304
    )
    assert client.get(path, headers={"Range": "bytes=0-9"}, buffered=True).status_code == 206
    assert client.get("/static/assets/missing.js").status_code == 404
