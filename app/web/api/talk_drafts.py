"""The REST routes that draft a talk and its steps."""

from __future__ import annotations

from typing import Any

import msgspec
from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.common.errors import RefusedError
from app.server.course.drafts import draft_from, sides_from
from app.server.service import Synod
from app.teaching.drafts.sides import Opening
from app.web.access import role_on
from app.web.api import blueprint
from app.web.api.difference import RunsPath
from app.web.api.models import RunPath
from app.web.api.repeat_models import TestedChange
from app.web.api.talks import StepSides, Talk
from app.web.route_access import Access, Grant, Permission


class DraftQuery(BaseModel):
    """until_us: the latest moment for a step. include_notes: the run's notes become captions. It needs the drive role."""

    until_us: int | None = Field(None, ge=0)
    include_notes: bool = False


class TalkDraft(BaseModel):
    """shortened: the run has actions or episodes that the talk leaves out.

    remedy: the best change that What if has tested against an incident that the talk tells, if any.
    """

    talk: Talk
    shortened: bool
    remedy: TestedChange | None


class SidesQuery(BaseModel):
    """figure: the name of the comparison's main figure. until_us: the end of the compared part.

    at_us, other_us, has_pods: the moment in each run, and the view. By default, where the runs' problems differ most.
    """

    figure: str = Field("downtime_us", max_length=60)
    at_us: int | None = Field(None, ge=0, le=2**53)
    other_us: int | None = Field(None, ge=0, le=2**53)
    has_pods: bool = False
    until_us: int | None = Field(None, ge=0)


class DraftSides(BaseModel):
    """sides: null if the clusters are too large to be stored in a talk."""

    sides: StepSides | None


def talk_drafts_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("drafts", "A run's story, as captioned steps.")

    @api.get("/runs/<run>/draft", responses={200: TalkDraft})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def get_draft(path: RunPath, query: DraftQuery) -> Response:
        """Draft a talk about a run's latest actions, without storing it. Ask again after `run-not-ready`."""
        if query.include_notes and role_on(path.run) != "drive":
            raise RefusedError("watch-only", 403)
        draft = draft_from(synod.runs, path.run, query.until_us, query.include_notes)
        remedy = next(iter(synod.tested_changes.of(path.run, draft.incidents)), None)
        return jsonify(talk=msgspec.to_builtins(draft.talk), shortened=draft.shortened, remedy=remedy)

    @api.get("/runs/<run>/sides/<other>", responses={200: DraftSides})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def get_sides(path: RunsPath, query: SidesQuery) -> Response:
        """Return a state of each of two runs, for a talk's comparison step."""
        at_us = query.at_us
        opening = None if at_us is None else Opening((at_us, query.other_us or at_us), query.has_pods)
        sides = sides_from(synod.runs, (path.run, path.other), query.figure, query.until_us, opening)
        return jsonify(sides=msgspec.to_builtins(sides))

    return api
