"""Serve the single-page app, its assets from Vite's manifest, and the security headers."""

from __future__ import annotations

import base64
import hashlib
import json
import mimetypes
import os
import re
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

from flask import (
    Blueprint,
    Flask,
    Response,
    current_app,
    make_response,
    render_template,
    request,
)
from werkzeug.wrappers import Response as BaseResponse

from app.i18n import old_browser
from app.server.classes.links import JOIN_PATH
from app.web.access import cookie_student, role, set_token_cookie, student
from app.web.errors import error_response
from app.web.guard import own_hosts
from app.web.legacy import redirect_to_recording
from app.web.proxies import redirect_within, relative_root
from app.web.route_access import Access, Grant, Permission

ENTRY, PHONE = "src/main.ts", "src/phone.ts"
DASHBOARD_PATHS = (
    "/",
    "/runs",
    "/measure",
    "/learn",
    "/practice",
    "/r/<run>",
    "/what-if/<run>",
    "/beside/<run>/<other>",
)
POLICY = (
    "default-src 'self'; script-src 'self'{script}; style-src 'self' 'unsafe-inline'; img-src 'self' data: blob:; "
    "font-src 'self' data:; connect-src 'self' {socket}; frame-ancestors {framed}; base-uri 'none'; "
    "form-action 'self'; object-src 'none'"
)
NO_ANCESTORS = "'none'"
EMBEDDED = "/embed/"
"""The path prefix of the only page that other sites may show in a frame."""
_INLINE = re.compile(r"<script[^>]*>(.+?)</script>", re.DOTALL)


class Assets:
    """The assets that Vite built for one page. The manifest is reloaded after a rebuild."""

    def __init__(self, folder: Path, entry: str) -> None:
        self._manifest, self._entry = folder / "manifest.json", entry
        self._built_ns = -1
        self._scripts: list[str] = []
        self._styles: list[str] = []
        self._preloads: list[str] = []

    def _refresh(self) -> bool:
        """Reload the manifest if it changed. Return False if the front end has not been built."""
        if os.environ.get(
            "BEHIND_VITE"
        ):  # Set by static/vite.watch.config.ts, which serves the source files.
            self._scripts = ["@vite/client", self._entry]
            return True
        try:
            built_ns = self._manifest.stat().st_mtime_ns
        except OSError:
            return False
        if built_ns != self._built_ns:
            self._read(json.loads(self._manifest.read_text(encoding="utf-8")))
            self._built_ns = built_ns
        return True

    def _read(self, manifest: dict[str, Any]) -> None:
        chunks, seen = [self._entry], []
        while chunks:
            chunk = chunks.pop()
            if chunk not in seen:
                seen.append(chunk)
                chunks += manifest[chunk].get("imports", [])
        self._scripts = [manifest[self._entry]["file"]]
        self._preloads = [manifest[chunk]["file"] for chunk in seen[1:]]
        self._styles = [css for chunk in seen for css in manifest[chunk].get("css", [])]

    def render(self) -> Response:
        """Render the page, or build instructions if the front end is missing."""
        if not self._refresh():
            return make_response(render_template("unbuilt.html"), 503)
        # The page is told who the caller is, so that it makes no request that would be rejected.
        page = render_template(
            "index.html",
            scripts=self._scripts,
            styles=self._styles,
            preloads=self._preloads,
            old_browser=old_browser.notice_html(),
            role=role(),
            student=student(),
            in_class=current_app.extensions["synod"].classroom.enabled,
            root=relative_root(),
            hosts=own_hosts(request.host, current_app.extensions["synod"].settings.url),
        )
        response = make_response(page)
        # Asset names contain hashes, so a cached page would reference files that no longer exist.
        # The Back button ignores no-cache, and would give a student's page to the next user of the browser.
        response.headers["Cache-Control"] = "no-store" if student() else "no-cache"
        return response


def pages(app: Flask) -> Blueprint:
    """Create the blueprint. `/`, `/runs`, `/r/<run>` and others serve the same page, which routes on the client."""
    blueprint = Blueprint("pages", __name__)
    # Windows reads MIME types from its registry, where .js can be text/plain. Browsers reject such a module.
    mimetypes.add_type("text/javascript", ".js")
    mimetypes.add_type("text/css", ".css")
    built = Path(str(app.static_folder))
    dashboard, phone = Assets(built, ENTRY), Assets(built, PHONE)

    @Access(Permission.WATCH, Grant.PAGE)
    def page(run: str = "", other: str = "") -> BaseResponse:
        token = request.args.get("token")
        return dashboard.render() if token is None else _store_token(token)

    for path in DASHBOARD_PATHS:
        blueprint.get(path)(page)

    @blueprint.get(f"{EMBEDDED}<run>")
    @Access(Permission.READ_RUN, Grant.READ)
    def embed(run: str) -> BaseResponse:
        """Serve the embedded view. It takes the token from its URL and leaves the cookie untouched."""
        return redirect_to_recording(run) or dashboard.render()

    @blueprint.get("/join")
    @blueprint.get("/join/<code>")
    @Access(Permission.PUBLIC)
    def join(code: str = "") -> BaseResponse:
        """Serve the audience page. The join code is its only credential. A student has already joined."""
        return redirect_within(JOIN_PATH) if student() else phone.render()

    @blueprint.get(JOIN_PATH)
    @blueprint.get(f"{JOIN_PATH}/<code>")
    @Access(Permission.PUBLIC)
    def class_start(code: str = "") -> BaseResponse:
        """Serve a student's start page. Only its form adds a student, so a link preview does not."""
        response = dashboard.render()
        # Otherwise the Back button would show the form again to a student who has joined.
        response.headers["Cache-Control"] = "no-store"
        return response

    blueprint.get("/favicon.ico")(favicon)
    return blueprint


@Access(Permission.PUBLIC)
def favicon() -> BaseResponse:
    """Redirect to the icon, if the front end has been built."""
    if not (Path(str(current_app.static_folder)) / "favicon.svg").exists():
        return Response(status=204)
    return redirect_within("/static/favicon.svg", 308)


def _store_token(token: str) -> BaseResponse:
    """Store the token in a cookie and redirect to the same URL without it.

    A student's cookie is their only identity, so no token but the lecturer's replaces it.
    """
    rest = urlencode([(name, value) for name, value in request.args.items(multi=True) if name != "token"])
    response = redirect_within(quote(request.path) + (f"?{rest}" if rest else ""))
    if not cookie_student() or role() == "drive":
        set_token_cookie(response, token, "Strict")
    return response


def add_security_headers(response: Response) -> Response:
    """Add security and caching headers to a response."""
    headers = response.headers
    ancestors = _frame_ancestors()
    if response.mimetype == "text/html":
        script = "".join(f" {one}" for one in _hashes(response))
        socket = f"ws://{request.host} wss://{request.host}"
        headers.setdefault(
            "Content-Security-Policy", POLICY.format(script=script, socket=socket, framed=ancestors)
        )
    headers.setdefault("X-Content-Type-Options", "nosniff")
    if ancestors == NO_ANCESTORS:
        # X-Frame-Options cannot list origins, so embeddable pages rely on the Content-Security-Policy alone.
        headers.setdefault("X-Frame-Options", "DENY")
    headers.setdefault("Referrer-Policy", "no-referrer")
    headers.setdefault("Cross-Origin-Opener-Policy", "same-origin")
    headers.setdefault("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
    if request.path.startswith("/static/assets/") and response.status_code == 200:
        headers["Cache-Control"] = "public, max-age=31536000, immutable"
    elif request.path.startswith("/api/"):
        headers.setdefault("Cache-Control", "no-store")
    return response


def _frame_ancestors() -> str:
    """Return the `frame-ancestors` value for this request."""
    if not request.path.startswith(EMBEDDED):
        return NO_ANCESTORS
    return " ".join(("'self'", *current_app.extensions["synod"].settings.embed_origins))


def _hashes(response: Response) -> list[str]:
    """Return the Content-Security-Policy hashes of the inline scripts that a page may run."""
    if request.path.startswith("/api/docs"):
        # Swagger UI starts from an inline script, so only that page may run its own inline scripts.
        scripts = _INLINE.findall(response.get_data(as_text=True))
    else:
        scripts = [old_browser.SCRIPT] if request.blueprint == "pages" else []
    digests = [hashlib.sha256(script.encode()).digest() for script in scripts]
    return [f"'sha256-{base64.b64encode(digest).decode()}'" for digest in digests]


__all__ = ["add_security_headers", "error_response", "pages"]
