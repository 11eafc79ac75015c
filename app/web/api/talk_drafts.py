"""The REST route that drafts a talk."""

from __future__ import annotations

from typing import Any

import msgspec
from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.course.drafts import draft_from
from app.server.service import Synod
from app.web.access import watchers
from app.web.api import blueprint
from app.web.api.models import RunPath
from app.web.api.talks import Talk


class DraftQuery(BaseModel):
    """until_us: the latest moment for a step."""

    until_us: int | None = Field(None, ge=0)


class TalkDraft(BaseModel):
    """shortened: the run has actions or episodes that the talk leaves out."""

    talk: Talk
    shortened: bool


def talk_drafts_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("drafts", "A run's story, as captioned steps.")

    @api.get("/runs/<run>/draft", responses={200: TalkDraft})
    @watchers
    def get_draft(path: RunPath, query: DraftQuery) -> Response:
        """Draft a talk about a run's latest actions, without storing it. Ask again after `run-not-ready`."""
        return jsonify(msgspec.to_builtins(draft_from(synod.runs, path.run, query.until_us)))

    return api
