"""Synod: a distributed system that you can hold in your hands."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from flask import Flask

    from app.config import Settings

ROOT = Path(__file__).parent.parent
BODY_BYTES_MAX = 8_000_000
JSON_BYTES_MAX = 3_000_000
"""JSON is read in the serving loop, files beside it."""
PACKET_BYTES_MAX = 3_000_000


def create_app(settings: Settings | None = None, synod: Any = None) -> Flask:
    """The application: the one place where the parts meet.

    Nothing runs, and no database is opened, before the server or else the first request starts the parts.

    settings: read from the environment when absent.
    synod: the parts, for tests.
    Raises: SettingsError.
    """
    # Inside, so that importing any `app.x` does not import everything.
    from flask_openapi3.models.info import Info
    from flask_openapi3.openapi import OpenAPI

    from app.config import SettingsError, read_settings
    from app.scenarios import ScenarioError
    from app.scenarios.plugin_files import load_plugins
    from app.server.service import Synod
    from app.web.errors import ErrorModel, on_validation_error

    settings = settings or read_settings()
    try:
        load_plugins(settings.plugins)
    except ScenarioError as error:
        raise SettingsError(f"SYNOD_PLUGINS: {error}") from None
    app = OpenAPI(
        "app",
        info=Info(
            title="Synod", version="1", description="A distributed system that you can hold in your hands."
        ),
        security_schemes={"token": {"type": "http", "scheme": "bearer"}},
        validation_error_model=ErrorModel,
        validation_error_callback=on_validation_error,
        doc_prefix="/api/docs",
        root_path=str(ROOT),
        static_folder="static/dist",
        static_url_path="/static",
        template_folder="templates",
    )
    app.config["MAX_CONTENT_LENGTH"] = BODY_BYTES_MAX
    parts = synod or Synod(settings)
    app.extensions["synod"] = parts
    _add_web(app, parts, settings)
    _add_sockets(app, parts, settings)
    _add_commands(app)
    return app


def _add_web(app: Any, synod: Any, settings: Settings) -> None:
    from flask import redirect, url_for

    from app.kubeapi.http import kubernetes
    from app.web import access, errors
    from app.web.api.registry import APIS
    from app.web.health import health
    from app.web.language import hear
    from app.web.pages import pages, secure
    from app.web.titles import titles
    from app.words.titles import titles_are

    # What runs after a request does so in the opposite order: whatever reads or changes a body comes before this.
    _compress(app)

    titles_are(lambda: titles(settings.lessons))
    app.before_request(hear)
    access.install(app)
    app.before_request(_less_json)
    for api in APIS:
        app.register_api(api(synod))
    # Its own first page is a menu of one, by a script that our policy forbids.
    app.view_functions["openapi.openapi"] = lambda: redirect(url_for("swagger.swagger"))
    site = pages(app)
    app.register_blueprint(site)
    app.register_blueprint(health(synod))
    app.register_blueprint(kubernetes(lambda: synod.kubernetes, access.role))
    errors.install(app)
    app.after_request(secure)
    _add_limits(app, settings)


def _less_json() -> None:
    """Before a request's body is read: how long it may be if it is JSON."""
    from flask import request

    if request.is_json:
        request.max_content_length = JSON_BYTES_MAX


def _compress(app: Any) -> None:
    """Answers are compressed."""
    from flask_compress import Compress

    app.config["COMPRESS_MIMETYPES"] = [
        "text/html", "text/css", "text/javascript", "application/javascript", "application/json",
        "application/msgpack", "image/svg+xml",
    ]  # fmt: skip
    Compress(app)


def _add_limits(app: Any, settings: Settings) -> None:
    """Nobody asks too often."""
    from flask_limiter import Limiter
    from flask_limiter.util import get_remote_address

    from app.web.errors import too_often

    limits: Any = [f"{settings.limit_per_minute} per minute"]
    limiter = Limiter(
        get_remote_address, app=app, default_limits=limits, storage_uri="memory://", on_breach=too_often
    )
    for blueprint in ("health", "kubernetes", "openapi", "swagger"):
        if blueprint in app.blueprints:
            limiter.exempt(app.blueprints[blueprint])
    # A whole lecture hall may come from one address within a minute.
    limiter.exempt(app.view_functions["pages.join"])


def _add_sockets(app: Any, synod: Any, settings: Settings) -> None:
    from flask_socketio import SocketIO

    from app.server.audiences import AudienceService
    from app.server.viewers import ViewerService
    from app.streaming.line import SocketLine
    from app.streaming.live import LiveEvents
    from app.streaming.packets import RawPacket
    from app.streaming.room import NAMESPACE, RoomEvents
    from app.web.awake import Awake
    from app.web.guard import Guard
    from app.web.proxies import Proxies

    sockets: Any = SocketIO(  # type: ignore[call-arg]
        app,
        async_mode="gevent" if _patched() else "threading",
        serializer=RawPacket,
        manage_session=False,
        max_http_buffer_size=PACKET_BYTES_MAX,
        # One viewer's events one after the other: order kept, and a flood waits in its own queue.
        async_handlers=False,
        # The guard has compared the origin with the host already.
        cors_allowed_origins="*",
    )
    LiveEvents(sockets.server, ViewerService(synod), settings.events_per_second)
    line = synod.hub.line = SocketLine(sockets.server)
    line.take_over()
    audiences = AudienceService(synod, line.beside(NAMESPACE))
    RoomEvents(sockets.server, audiences, settings.events_per_second)
    app.extensions["sockets"] = sockets
    guarded = Guard(Awake(app.wsgi_app, synod), (settings.host, *settings.allowed_hosts))
    app.wsgi_app = Proxies(guarded, settings.proxies)


def _patched() -> bool:
    """Whether this process is patched for gevent."""
    import sys

    monkey = sys.modules.get("gevent.monkey")
    return monkey is not None and bool(monkey.is_module_patched("socket"))


def _add_commands(app: Any) -> None:
    from app.cli import add_commands

    add_commands(app)
