"""REST routes to read and edit the captioned steps of a run."""

from __future__ import annotations

from typing import Any

import msgspec
from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.formats.talk import Emphasis, Text
from app.history.talks import StoredTalk, Talks
from app.server.common.errors import RefusedError
from app.server.course.talks import own_talks, save_talk
from app.server.service import Synod
from app.web.access import driver_only, role_on, run_readers, student, watchers
from app.web.api import blueprint
from app.web.api.models import RunPath, Strict


class StepFigure(BaseModel):
    """texts: the mean of each side. values: by side and seed. trend: of the second side."""

    label: Text
    texts: list[Text]
    values: list[list[int | None]]
    trend: str | None
    remark: Text


class StepComparison(BaseModel):
    """A copy of the result of a What if comparison. sentence: the verdict. remarks: what qualifies it."""

    names: list[Text]
    sentence: Text
    seeds: int
    simulation_version: int
    figures: list[StepFigure]
    remarks: Text


class TalkStep(BaseModel):
    """A caption for the moment at_us. Texts are plain, and may be keyed by language. highlight: node IDs.

    play_us: how much of the run before at_us is played; null for everything since the previous step.
    comparison: shown in place of the stage. Other steps omit the field.
    """

    at_us: int
    caption: Text
    play_us: int | None
    highlight: list[str]
    emphasis: Emphasis
    notes: Text
    comparison: StepComparison | None = None


class Talk(BaseModel):
    """The steps that make a run a demo, in time order. source: a publication to cite.

    outdated: they came in a file that replayed differently, so the dashboard does not play them.
    """

    title: Text
    steps: list[TalkStep]
    source: Text
    speed: float
    outdated: bool = False


class RunTalk(BaseModel):
    """talk: null if the run is not a demo. trimmed: retention has removed the events of a step."""

    revision: int
    talk: Talk | None
    trimmed: bool = False


class SaveTalk(Strict):
    """revision: the one that was edited. talk: a `Talk`, or null to delete it. A step needs only at_us and caption."""

    revision: int = Field(ge=0)
    talk: dict[str, Any] | None


class TalkQuery(BaseModel):
    """notes: include the speaker notes, which needs the drive role on the run."""

    notes: bool = False


class ListedTalk(BaseModel):
    """length: the number of steps."""

    run: str
    title: Text
    length: int


class TalkList(BaseModel):
    """The newest run is first."""

    talks: list[ListedTalk]


def _talk_response(synod: Synod, run: str, stored: StoredTalk) -> Response:
    body = {"revision": stored.revision, "talk": msgspec.to_builtins(stored.talk)}
    if stored.talk and stored.talk.steps[0].at_us < synod.runs.reader.starting_keyframe(run, -1).at_us:
        body["trimmed"] = True
    return jsonify(body)


def talks_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("talks", "The captioned steps that make a run a demo.")

    @api.get("/talks", responses={200: TalkList})
    @watchers
    def list_talks() -> Response:
        """List the demos made from runs."""
        return jsonify(talks=own_talks(synod.runs, student()))

    @api.get("/runs/<run>/talk", responses={200: RunTalk})
    @run_readers
    def get_talk(path: RunPath, query: TalkQuery) -> Response:
        """Get a run's captioned steps."""
        run = synod.runs.stored(path.run).run
        if query.notes and role_on(run) != "drive":
            raise RefusedError("watch-only", 403)
        revision, talk = Talks(synod.runs.database).get(run)
        visible = talk if talk is None or query.notes else talk.without_notes()
        return _talk_response(synod, run, StoredTalk(revision, visible))

    @api.put("/runs/<run>/talk", responses={200: RunTalk})
    @driver_only
    def put_talk(path: RunPath, body: SaveTalk) -> Response:
        """Replace a run's captioned steps, unless they have changed since `revision`."""
        return _talk_response(synod, path.run, save_talk(synod.runs, path.run, body.talk, body.revision))

    return api
