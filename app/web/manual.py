"""Serve the manual. Like the dashboard's assets it is public, because it says nothing about this server."""

from __future__ import annotations

from flask import Blueprint, Response, request, send_from_directory
from werkzeug.wrappers import Response as BaseResponse

from app.environment import manual
from app.i18n import translate
from app.web.errors import error_response, wants_page
from app.web.proxies import public_root, redirect_within
from app.web.route_access import Access, Permission


def manual_pages() -> Blueprint:
    """Create the blueprint. It also makes the links in this server's errors point to its own manual."""
    blueprint = Blueprint("manual", __name__)

    @blueprint.get("/manual")
    @Access(Permission.PUBLIC)
    def manual_start() -> BaseResponse:
        return redirect_within(manual.PATH)

    @blueprint.get("/manual/")
    @blueprint.get("/manual/<path:file>")
    @Access(Permission.PUBLIC)
    def manual_file(file: str = "") -> Response:
        if not manual.is_built():
            message = translate("error-manual-unbuilt")
            if wants_page(request):
                return Response(message, 503, {"Refresh": "5"}, mimetype="text/plain")
            return error_response(503, "manual-unbuilt", message)
        response = send_from_directory(manual.BUILT, file + "index.html" * (file[-1:] in ("", "/")))
        # Flask-Compress would stream the file, without gzip, and leave it open.
        response.direct_passthrough = False
        response.make_sequence()
        response.close()
        return response

    @blueprint.before_app_request
    def link_to_this_server() -> None:
        manual.served_at.set(public_root() + manual.PATH)

    @blueprint.teardown_app_request
    def link_to_files(_error: BaseException | None) -> None:
        manual.served_at.set("")

    return blueprint
