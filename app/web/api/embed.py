"""Links and tokens for embedding a run in another page."""

from __future__ import annotations

from typing import Any
from urllib.parse import quote, urlencode

from flask import Response, jsonify
from pydantic import BaseModel

from app.server.service import Synod
from app.web.access import student
from app.web.api import blueprint
from app.web.api.models import RunPath
from app.web.proxies import public_root
from app.web.route_access import Access, Grant, Permission


class EmbedLink(BaseModel):
    """url: the `src` of an iframe. token: can only read this run; null if the server requires no tokens."""

    url: str
    token: str | None


def embed_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("embed", "Links for embedding a run in another page.")

    @api.get("/runs/<run>/embed", responses={200: EmbedLink})
    @Access(Permission.WATCH, Grant.OWN)
    def get_embed_link(path: RunPath) -> Response:
        """Get the URL of a run's embedded view, with a token that can only read this run."""
        run = synod.runs.stored(path.run).run
        token = synod.classroom.embed_token(run, by_student=bool(student()))
        page = f"embed/{quote(run)}" + (f"?{urlencode({'token': token})}" if token is not None else "")
        return jsonify(url=public_root() + page, token=token)

    return api
