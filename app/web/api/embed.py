"""Links and tokens for embedding a run in another page."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, url_for
from pydantic import BaseModel

from app.server.permissions import embed_token
from app.server.service import Synod
from app.web.access import watchers
from app.web.api import blueprint
from app.web.api.models import RunPath


class EmbedLink(BaseModel):
    """url: the `src` of an iframe. token: can only read this run; null if the server requires no tokens."""

    url: str
    token: str | None


def embed_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("embed", "Links for embedding a run in another page.")

    @api.get("/runs/<run>/embed", responses={200: EmbedLink})
    @watchers
    def get_embed_link(path: RunPath) -> Response:
        """Get the URL of a run's embedded view, with a token that can only read this run."""
        run = synod.stored(path.run).run
        token = embed_token(synod.settings, run)
        return jsonify(url=url_for("pages.embed", run=run, token=token, _external=True), token=token)

    return api
