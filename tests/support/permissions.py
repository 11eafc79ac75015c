"""The routes and socket events, the permission that each needs, and clients for each role."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from flask import Flask
from socketio.exceptions import ConnectionRefusedError as ConnectionRefused
from werkzeug.routing import Rule

from app.web.route_access import Access, Permission
from tests.web.conftest import browser

API = "/api/v1"
DRIVE, WATCH = "drive-token", "watch-token"
ROLES = ("none", "wrong", "other-run", "this-run", "watch", "drive")
ALLOWED = {
    Permission.PUBLIC: ROLES,
    Permission.READ_RUN: ("this-run", "watch", "drive"),
    Permission.WATCH: ("watch", "drive"),
    Permission.DRIVE: ("drive",),
}
LIBRARY_ROUTES = ("/static/", "/api/docs")
"""Flask and flask-openapi3 register these. They are public."""
PUBLIC = {
    "/healthz",
    "/readyz",
    f"{API}/database",
    "/favicon.ico",
    "/manual",
    "/manual/",
    "/manual/<path:file>",
    "/join",
    "/join/<code>",
    "/class",
    "/class/<code>",
    f"{API}/class/join",
}
RUN_READS = {"GET /embed/<run>", f"GET {API}/runs/<run>", f"POST {API}/runs/<run>/documents"} | {
    f"GET {API}/runs/<run>/{path}"
    for path in (
        "alternatives/<seq>",
        "balance",
        "challenge",
        "exercise",
        "demo",
        "design",
        "entries",
        "exports/<file>",
        "file",
        "follow",
        "keyframe",
        "landmarks",
        "leaders",
        "senders",
        "series",
        "series.csv",
        "slide-chart",
        "summary",
        "talk",
        "manifests/<seq>",
        "messages/<message>",
        "operations",
        "pods/<namespace>/<name>/why",
        "practice",
        "verdicts",
    )
}


@dataclass
class Site:
    app: Flask
    run: str
    other: str
    tokens: dict[str, str | None]

    def request(self, who: str, method: str, path: str, body: Any = None) -> Any:
        headers = {"Authorization": f"Bearer {self.tokens[who]}"} if self.tokens[who] else {}
        return browser(self.app).open(path, method=method, headers=headers, json=body)

    def state(self) -> Any:
        """Return everything about the runs that a read-only caller must not change."""
        synod = self.app.extensions["synod"]
        fields = ("run", "name", "state", "playing", "speed", "head_seq")
        return [
            ([meta[key] for key in fields], synod.runs.archive.commands(meta["run"]))
            for meta in synod.runs.metas()
        ]


def routes(app: Flask) -> Iterator[tuple[Rule, str]]:
    for rule in app.url_map.iter_rules():
        if not rule.rule.startswith("/k8s/"):
            yield from ((rule, method) for method in sorted(rule.methods or ()))


def declared_access(app: Flask) -> dict[tuple[str, str], Access]:
    """Return what the views declare, by method and URL rule."""
    views = {(method, rule.rule): app.view_functions[rule.endpoint] for rule, method in routes(app)}
    return {
        route: view.access
        for route, view in views.items()
        if hasattr(view, "access") and route[0] not in ("HEAD", "OPTIONS")
    }


def expected_permission(rule: Rule, method: str) -> Permission:
    if rule.rule in PUBLIC or rule.rule.startswith(LIBRARY_ROUTES):
        return Permission.PUBLIC
    method = "GET" if method == "HEAD" else method
    if f"{method} {rule.rule}" in RUN_READS:
        return Permission.READ_RUN
    if f"{method} {rule.rule}" == f"GET {API}/runs/<run>/notes":
        return Permission.DRIVE
    reads = method in ("GET", "OPTIONS") or rule.rule in (
        f"{API}/designs",
        f"{API}/states",
        f"{API}/states/text",
    )
    return Permission.WATCH if reads else Permission.DRIVE


READERS, DRIVERS = ALLOWED[Permission.READ_RUN], ALLOWED[Permission.DRIVE]
PHONES: tuple[str, ...] = ()
"""No token allows these events. They require the code of an open audience session."""
EVENTS: dict[str, dict[str, tuple[tuple[str, ...], dict[str, Any]]]] = {
    "/live": {
        "join": (READERS, {}),
        "command": (DRIVERS, {"id": "1", "command": {"type": "kill-node", "node": "s1"}}),
        "pace": (DRIVERS, {"speed": 2}),
        "slow_motion": (DRIVERS, {"speed": 0}),
        "say": (DRIVERS, {"text": "Hello"}),
        "move": (DRIVERS, {}),
        "leave": ((*READERS, "other-run"), {}),
    },
    "/room": {
        "host": (DRIVERS, {}),
        "ask": (DRIVERS, {"question": ""}),
        "close": (DRIVERS, {"poll": ""}),
        "discard": (DRIVERS, {"poll": ""}),
        "rule": (DRIVERS, {"parts": True}),
        "moment": (DRIVERS, {}),
        "mute": (DRIVERS, {"person": 1}),
        "kick": (DRIVERS, {"person": 1}),
        "end": (DRIVERS, {}),
        "enter": (PHONES, {"code": "WRONG", "key": "key"}),
        "attend": (PHONES, {}),
        "vote": (PHONES, {"option": "s1"}),
        "hold": (PHONES, {"machine": "s1"}),
        "act": (PHONES, {"id": "2", "act": "kill"}),
        "leave": (PHONES, {}),
    },
}
CONNECTION_EVENTS = {"connect", "disconnect", "*", "ack", "seen"}
"""These affect only the sender's own connection."""


class Socket:
    """Calls the server's Socket.IO handlers as one connection."""

    def __init__(self, site: Site, namespace: str, token: str | None, cookie: str = "") -> None:
        server = site.app.extensions["sockets"].server
        self.handlers = server.handlers[namespace]
        self.sid = server.manager.connect(server.eio.generate_id(), namespace)
        try:
            self.handlers["connect"](self.sid, {"HTTP_COOKIE": cookie}, {"token": token})
        except ConnectionRefused:
            self.connected = False
        else:
            self.connected = True

    def emit(self, event: str, **params: Any) -> str:
        """Return the code that the event was rejected with, or ""."""
        return str(self.handlers[event](self.sid, params).get("refused", {}).get("code", ""))
