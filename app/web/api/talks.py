"""REST routes to read and edit the captioned steps of a run."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify, make_response, request
from pydantic import BaseModel, Field

from app.formats.images import IMAGES_BYTES_MAX
from app.formats.talk import Emphasis, Format, Part, Text
from app.history.ownership import owners_of
from app.history.talks import StoredTalk
from app.runs.info import field_of, is_talk
from app.server.common.errors import RefusedError
from app.server.jobs.job import NEW_RUN
from app.server.service import Synod
from app.web.access import reader, role_on
from app.web.api import blueprint
from app.web.api.models import RunPath, Strict
from app.web.route_access import Access, Grant, InPoll, Permission


class StepFigure(BaseModel):
    """texts: the mean of each side. values: by side and seed. trend: of the second side."""

    label: Text
    texts: list[Text]
    values: list[list[int | None]]
    trend: str | None
    remark: Text


class ReplicaValue(BaseModel):
    """What one replica has of a forged slot, or of a key that was read. write: like "x=1", or "" for another entry."""

    node: str
    write: str
    is_wrong: bool


class SideState(BaseModel):
    """view: entities by kind and ID. operations: the clients' latest entries. leaders: (from_us, node, round)."""

    view: dict[str, dict[str, dict[str, Any]]]
    operations: list[list[Any]]
    leaders: list[tuple[int, str, int]]
    values: list[ReplicaValue] = []
    slot: int = 0


class StepSides(BaseModel):
    """One run of each side at at_us, and the part of the stage that shows them. Both end at until_us."""

    part: Part
    at_us: int
    until_us: int
    states: list[SideState]


class ChartLine(BaseModel):
    """One side of a comparison's chart. value: written at its end. points: (at_us, value), with null for a gap."""

    label: Text
    value: Text
    points: list[tuple[int, float | None]]
    outages: list[tuple[int, int]]


class ChartMark(BaseModel):
    """An action. side: the one that has it, or null for both."""

    at_us: int
    label: Text
    is_fault: bool
    side: int | None


class ComparisonChart(BaseModel):
    """One run of each side on one axis. faults: (from_us, to_us) of the first side's lasting faults."""

    title: Text
    unit: Literal["ms", "rate", "count", "percent", "ratio", "cores"]
    from_us: int
    to_us: int
    lines: list[ChartLine]
    marks: list[ChartMark]
    faults: list[tuple[int, int]]


class StepComparison(BaseModel):
    """A copy of the result of a What if comparison. sentence: the verdict. remarks: what qualifies it."""

    names: list[Text]
    sentence: Text
    seeds: int
    simulation_version: int
    figures: list[StepFigure]
    remarks: Text
    price: Text = ""
    verdict: str = ""
    sides: StepSides | None = None
    conclusion: Text = ""
    chart: ComparisonChart | None = None


class StepSubject(BaseModel):
    """parts: those of the stage to show, if not those of the emphasis. messages: message types."""

    parts: list[Part] = []
    messages: list[str] = []
    slot: int = 0
    pod: str = ""
    service: str = ""


class StepImage(BaseModel):
    """The picture on a text slide. id: a key of the talk's images. description: for those who cannot see it."""

    id: str
    description: Text


class StepChart(BaseModel):
    """One chart of the run's series. scope: a Service, or "".

    span_us: the length of its range, which ends at the step's moment. 0 shows the run from its start.
    """

    name: str
    scope: str
    span_us: int


class StepDiagram(BaseModel):
    """The Messages diagram.

    span_us: the length of its range, which ends at the step's moment. 0 shows the latest write, election or task.
    """

    span_us: int


class TalkStep(BaseModel):
    """A caption for the moment at_us. Texts are plain, and may be keyed by language. highlight: node IDs.

    play_us: how much of the run before at_us is played; null for everything since the previous step.
    comparison: shown in place of the stage. Other steps omit the field.
    changed: what differs since a replay, if anything: leaders, nodes, keys, pods or episodes.
    chapter: the one that begins here. phase: its name in a sequence, which consecutive steps with a phase form.
    format: that of the caption, which is otherwise plain text.
    text_only: the slide shows only its heading and caption, while the run rests at at_us.
    seq: the last entry that it shows, if later commands of the same pause follow. Otherwise it is ignored.
    chart, diagram: shown in place of the stage. actions: make it a live slide, with up to six commands as buttons.
    """

    at_us: int
    caption: Text
    play_us: int | None
    highlight: list[str]
    emphasis: Emphasis
    notes: Text
    comparison: StepComparison | None = None
    chart: StepChart | None = None
    diagram: StepDiagram | None = None
    actions: list[dict[str, Any]] | None = None
    changed: list[str] = []
    heading: Text = ""
    chapter: Text = ""
    phase: Text = ""
    subject: StepSubject | None = None
    format: Format | None = None
    image: StepImage | None = None
    text_only: bool = False
    seq: int = -1


class Talk(BaseModel):
    """The steps that make a run a demo, in the order of their slides. source: a publication to cite.

    outdated: their run may have replayed differently, and they could not be checked.
    images: the pictures of its steps by ID, as data URLs of PNG, JPEG or WebP files.
    """

    title: Text
    steps: list[TalkStep]
    source: Text
    speed: float
    outdated: bool = False
    images: dict[str, str] = {}


class RunTalk(BaseModel):
    """talk: null if there is none. trimmed: it is stored with a run that has lost its events, and awaits a rebuild.

    recording: the run that holds the talk and its events, from the time start_us on.
    continued_in: a run that has these events and later ones, which steps may be moved to. It is sent with the notes.
    """

    revision: int
    talk: Talk | None
    trimmed: bool = False
    recording: str = ""
    start_us: int = 0
    continued_in: str = ""


class NewTalk(Strict):
    """talk: a `Talk`. By default, the run's own talk is copied."""

    talk: dict[str, Any] | None = None


class SaveTalk(Strict):
    """revision: the one that was edited. talk: a `Talk`, or null to delete it. A step needs only at_us and caption.

    Its images need not include those of the stored talk. Those that no step shows are deleted.
    continued_in: the run with the events after the recording's end, such as a branch. By default, the talk's source.
    """

    revision: int = Field(ge=0)
    talk: dict[str, Any] | None
    continued_in: str = Field("", pattern=r"^[a-z0-9]{0,16}$")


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


def _describe(synod: Synod, stored: StoredTalk, notes: bool = True) -> dict[str, Any]:
    body = {"revision": stored.revision, "talk": msgspec.to_builtins(stored.shared(notes))}
    if stored.talk is None:
        return body
    if role_on(stored.run) == "drive":
        synod.talks.prepare(stored)
    start_us = synod.talks.start_us(stored.run)
    trimmed = {"trimmed": True} if stored.talk.first_us < start_us else {}
    return body | trimmed | {"recording": stored.run, "start_us": start_us}


def _read(synod: Synod, run: str, notes: bool) -> dict[str, Any]:
    stored = synod.talks.store.get(run)
    holder = synod.runs.stored(stored.run or run)
    if notes and role_on(holder.run) != "drive":
        raise RefusedError("watch-only", 403)
    source = synod.talks.continuation(holder) if notes and is_talk(holder.origin) else None
    if source and stored.talk:
        stored = stored._replace(talk=synod.talks.with_entries(stored.talk, holder, source.run))
    is_whole = source and source.first_seq <= holder.first_seq
    return _describe(synod, stored, notes) | ({"continued_in": source.run} if source and is_whole else {})


def _listed(synod: Synod) -> list[dict[str, Any]]:
    """List the caller's talks. One with an alias is listed under that, as long as its source exists."""
    talks = [
        (run, field_of(origin, "alias"), talk)
        for run, origin, talk in synod.talks.store.of_owners(owners_of(reader()))
    ]
    sources = {one.run for one in synod.runs.archive.get_many([alias for _, alias, _ in talks])}
    return [
        {"run": alias if alias in sources else run, "title": talk.title, "length": len(talk.steps)}
        for run, alias, talk in talks
    ]


def _allow_images() -> None:
    """Raise the request size limit by a talk's pictures, in Base64. Runs before the body is read."""
    if request.is_json:
        request.max_content_length = (request.max_content_length or 0) + IMAGES_BYTES_MAX * 4 // 3


def talks_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("talks", "Talks: recordings with captioned steps.")
    api.before_request(_allow_images)

    @api.get("/talks", responses={200: TalkList})
    @Access(Permission.WATCH, Grant.READ)
    def list_talks() -> Response:
        """List the talks made from runs."""
        return jsonify(talks=_listed(synod))

    @api.post("/runs/<run>/talks", responses={201: RunTalk})
    @Access(Permission.DRIVE, Grant.COPY, job=NEW_RUN, new_runs=1)
    def create_talk(path: RunPath, body: NewTalk) -> Response:
        """Make a new talk from a run. Its recording ends at the latest step, and does not depend on that run."""
        run, talk = path.run, body.talk
        if talk is None:
            own = synod.talks.store.get(run)
            run, talk = own.run or run, msgspec.to_builtins(own.shared(role_on(run) == "drive"))
        return make_response(jsonify(_read(synod, synod.talks.create(run, talk).run, True)), 201)

    @api.get("/runs/<run>/talk", responses={200: RunTalk})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY)
    def get_talk(path: RunPath, query: TalkQuery) -> Response:
        """Get the talk of a recording, or the one that was saved under the ID of its source run."""
        return jsonify(_read(synod, path.run, query.notes))

    @api.put("/runs/<run>/talk", responses={200: RunTalk})
    @Access(Permission.DRIVE, Grant.OWN, queues=True)
    def put_talk(path: RunPath, body: SaveTalk) -> Response:
        """Replace a talk, unless it has changed since `revision`. For a run without one, this makes a recording.

        The response leaves out the pictures.
        """
        saved = _describe(synod, synod.talks.save(path.run, body.talk, body.revision, body.continued_in))
        (saved["talk"] or {}).pop("images", None)
        return jsonify(saved)

    return api
