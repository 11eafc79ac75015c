"""Every route, method and socket event, tried with every kind of token. `/k8s/` has its own tests."""

from __future__ import annotations

from collections.abc import Iterator
from operator import attrgetter
from pathlib import Path

import pytest

from app import create_app
from app.environment.config import Settings
from app.server.common.permissions import embed_token, token_scope
from app.web.access import role
from app.web.route_access import Access, Permission
from tests.support.permissions import (
    ALLOWED,
    API,
    CONNECTION_EVENTS,
    DRIVE,
    EVENTS,
    LIBRARY_ROUTES,
    ROLES,
    WATCH,
    Site,
    Socket,
    declared_access,
    expected_permission,
    routes,
)
from tests.web.conftest import browser, settings


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    app = create_app(settings(tmp_path_factory.mktemp("permissions"), token_drive=DRIVE, token_watch=WATCH))
    synod = app.extensions["synod"]
    synod.start()
    other = synod.runs.registry.default
    run = synod.runs.create_run("classroom", synod.runs.stored(other).scenario_text, 1)["run"]
    for one in (run, other):
        synod.runs.set_pace(one, False, None, None)
        synod.runs.flush_run(one)
    site = Site(app, run, other, {"none": None, "wrong": "wrong-token", "watch": WATCH, "drive": DRIVE})
    for who, one in (("this-run", run), ("other-run", other)):
        site.tokens[who] = site.request("watch", "GET", f"{API}/runs/{one}/embed").get_json()["token"]
    yield site
    synod.stop()


def test_every_route_declares_its_permission(site: Site) -> None:
    assert {route: access.permission for route, access in declared_access(site.app).items()} == {
        (method, rule.rule): expected_permission(rule, method)
        for rule, method in routes(site.app)
        if method not in ("HEAD", "OPTIONS") and not rule.rule.startswith(LIBRARY_ROUTES)
    }


@pytest.mark.slow
@pytest.mark.parametrize("who", ROLES)
@pytest.mark.inventory
def test_every_route_and_method(site: Site, who: str) -> None:
    before = site.state()
    for rule, method in routes(site.app):
        # The driver's writes name a missing run, so that they leave the shared server unchanged.
        run = "missing" if who == "drive" and method not in ("GET", "HEAD") else site.run
        values = dict.fromkeys(rule.arguments, "1") | {"run": run, "other": site.other}
        built = rule.build(values, append_unknown=False)
        assert built is not None
        status = site.request(who, method, built[1], None if method in ("GET", "HEAD") else []).status_code
        if who in ALLOWED[expected_permission(rule, method)]:
            assert status not in (401, 403, 500), f"{method} {rule}"
        else:
            assert status == (401 if who in ("none", "wrong") else 403), f"{method} {rule}"
    assert site.state() == before


WRITES = {
    "runs.create_run": ("classroom", "{}", 1),
    "runs.open_run": ("r",),
    "runs.rename": ("r", "name"),
    "runs.command": ("r", "id", {"type": "kill-node", "node": "s1"}),
    "runs.replay": ("classroom", "{}", 1, None),
    "what_if.begin": ("r", None, 1, 1),
    "runs.set_pace": ("r", True, None, None),
}


@pytest.mark.slow
def test_route_with_a_missing_or_wrong_declaration_cannot_write(site: Site) -> None:
    synod = site.app.extensions["synod"]
    app = create_app(synod.settings, synod)
    app.add_url_rule("/undeclared", "undeclared", lambda: "")
    write = Access(Permission.WATCH)(lambda name: attrgetter(name)(synod)(*WRITES[name]))
    app.add_url_rule("/write/<name>", "write", write)
    for path in ("/undeclared", *(f"/write/{name}" for name in WRITES)):
        response = browser(app).get(path, headers={"Authorization": f"Bearer {WATCH}"})
        assert (response.status_code, response.get_json()["error"]["code"]) == (403, "watch-only"), path
    assert synod.runs.set_pace(site.run, False, None, None)["playing"] is False


@pytest.mark.parametrize(("who", "status"), [("this-run", 403), ("watch", 403), ("drive", 200)])
def test_secret_document_requires_the_drive_token(site: Site, who: str, status: int) -> None:
    fields = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}}
    body = {"kind": "Secret", "key": "s", "fields": fields}
    assert site.request(who, "POST", f"{API}/runs/{site.run}/documents", body).status_code == status


@pytest.mark.usefixtures("built_page")
def test_embed_link_opens_the_embedded_view_and_sets_no_cookie(site: Site) -> None:
    token = site.tokens["this-run"]
    url = site.request("drive", "GET", f"{API}/runs/{site.run}/embed").get_json()["url"]
    assert url == f"http://localhost/embed/{site.run}?token={token}"
    for path, status in ((url, 200), (f"/r/{site.run}?token={token}", 403)):
        response = browser(site.app).get(path)
        assert (response.status_code, response.headers.get("Set-Cookie")) == (status, None)
    with site.app.test_request_context(url):
        assert role() == ""


def test_embed_token_is_bound_to_its_run_and_key(tmp_path: Path) -> None:
    def keys(drive: str = "", watch: str = "") -> Settings:
        return settings(tmp_path, token_drive=drive, token_watch=watch)

    token = embed_token(keys(DRIVE, WATCH), "abc")
    assert token is not None
    assert token_scope(keys(DRIVE, WATCH), token) == "abc"
    assert token_scope(keys(DRIVE, "rotated-token"), token) == ""
    assert token_scope(keys(DRIVE, WATCH), embed_token(keys(DRIVE), "abc")) == "abc"
    assert embed_token(keys(), "abc") is None
    for invalid in (
        token.replace(".abc.", ".abd."),
        token[:-1],
        "embed.",
        "embed..",
        "embed.名.\ud800",
        None,
    ):
        assert token_scope(keys(DRIVE, WATCH), invalid) == ""


# -- sockets ------------------------------------------------------------------------------------------

DENIED = {
    "class-link",
    "not-connected",
    "watch-only",
    "token-scope",
    "no-desk",
    "not-entered",
    "room-unknown",
}


def test_every_socket_event_is_in_the_table(site: Site) -> None:
    handlers = site.app.extensions["sockets"].server.handlers
    registered = {namespace: set(events) - CONNECTION_EVENTS for namespace, events in handlers.items()}
    assert registered == {namespace: set(events) for namespace, events in EVENTS.items()}


@pytest.mark.parametrize("who", ROLES)
@pytest.mark.parametrize("namespace", EVENTS)
def test_every_socket_event(site: Site, namespace: str, who: str) -> None:
    before = site.state()
    socket = Socket(site, namespace, site.tokens[who])
    assert socket.connected == (namespace == "/room" or who not in ("none", "wrong"))
    for event, (allowed, params) in EVENTS[namespace].items():
        code = socket.emit(event, run=site.run, to=site.other, **params)
        assert code != "event-malformed", event
        assert (code not in DENIED) == (who in allowed), f"{event}: {code}"
    assert who == "drive" or site.state() == before


def test_join_applies_the_scope_of_its_token(site: Site) -> None:
    socket = Socket(site, "/live", site.tokens["this-run"])
    assert socket.emit("join", run=site.other, token=site.tokens["this-run"]) == "token-scope"
    assert socket.emit("join", run=site.other, token=site.tokens["other-run"]) == ""
    assert socket.emit("join", run=site.run) == "token-scope"
    assert socket.emit("join", run=site.run, token=WATCH) == ""
    assert socket.emit("join", run=site.other) == ""


def test_embed_is_not_sent_the_presenters_next_run(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    sent: list[tuple[str, str]] = []
    line = site.app.extensions["synod"].runs.hub.transport
    monkeypatch.setattr(line, "send", lambda event, _data, to: sent.append((event, to)))
    early, late, watcher, driver = (
        Socket(site, "/live", site.tokens[who]) for who in ("this-run", "this-run", "watch", "drive")
    )
    early.emit("join", run=site.run)
    watcher.emit("join", run=site.run)
    driver.emit("join", run=site.other)
    driver.emit("move", run=site.run, to=site.other)
    late.emit("join", run=site.run)
    assert [("moved", one.sid) in sent for one in (early, late, watcher)] == [False, False, True]


@pytest.mark.parametrize("foreign", ['prefs={"a":"b","c":1}', "name=two words", "flag", "path=/; a[0]=é"])
def test_socket_ignores_cookies_of_other_applications(site: Site, foreign: str) -> None:
    for cookie in (f"{foreign}; synod_token={WATCH}", f"synod_token={WATCH}; {foreign}"):
        assert Socket(site, "/live", None, cookie).connected
    assert not Socket(site, "/live", None, foreign).connected
