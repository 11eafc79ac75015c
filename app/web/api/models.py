"""Shared request and response models. Pydantic validates them, and their docstrings appear in OpenAPI."""

from __future__ import annotations

import re
from functools import cache
from typing import Annotated, Any, Literal, get_args, get_origin

from flask_openapi3.models.file import FileStorage
from pydantic import BaseModel, ConfigDict, Field, ValidationInfo, field_validator, model_validator

from app.i18n import translate

SEQ_MAX = 2**53 - 1
RUN_ID = r"^[a-z0-9]{1,16}$"
COMMAND_ID = r"^[!-~]+$"
Seq = Annotated[int, Field(ge=0, le=SEQ_MAX)]
SeedField = Annotated[int, Field(ge=0, le=SEQ_MAX)]
SettingsField = Annotated[
    dict[Annotated[str, Field(max_length=200)], Any],
    Field(
        max_length=100, description="scenario settings, such as `replicas`; a string is parsed as by `--set`"
    ),
]


class Strict(BaseModel):
    """A request body that rejects unknown fields and does not coerce types: true, "1" and 1.0 are not the integer 1."""

    model_config = ConfigDict(extra="forbid", strict=True, allow_inf_nan=False)


class Query(BaseModel):
    """Query parameters. Unknown parameters are rejected, and integers must be written as plain digits."""

    model_config = ConfigDict(extra="forbid", allow_inf_nan=False)

    @model_validator(mode="before")
    @classmethod
    def _without_token(cls, values: dict[str, Any]) -> dict[str, Any]:
        """Every route accepts the access token in its query."""
        return {name: value for name, value in values.items() if name != "token"}

    @field_validator("*", mode="before")
    @classmethod
    def _digits(cls, value: Any, info: ValidationInfo) -> Any:
        if info.field_name in _integer_fields(cls) and not re.fullmatch(
            r"-?[0-9]{1,20}", str(value), re.ASCII
        ):
            raise ValueError(translate("error-expected-integer"))
        return value


@cache
def _integer_fields(query: type[BaseModel]) -> frozenset[str]:
    """Return the names of a query's integer fields."""
    fields = query.model_fields.items()
    return frozenset(
        name for name, field in fields if int in (field.annotation, *_union_members(field.annotation))
    )


def _union_members(annotation: Any) -> tuple[Any, ...]:
    """Return the members of a union type, without `Annotated` wrappers."""
    return tuple(
        get_args(member)[0] if get_origin(member) is Annotated else member for member in get_args(annotation)
    )


class RunPath(BaseModel):
    run: str = Field(pattern=RUN_ID, description="the run's ID")


class NewRun(Strict):
    """Set either scenario (a built-in name) or scenario_yaml (the text of a scenario).

    speed: the playback speed. By default it is 1, or slower if the scenario has regions.
    playing: false creates the run paused at its start.
    """

    scenario: str | None = Field(None, min_length=1, max_length=100)
    scenario_yaml: str | None = Field(None, min_length=1, max_length=2_000_000)
    settings: SettingsField = {}
    seed: SeedField = 42
    speed: float | None = Field(None, ge=0.05, le=100)
    playing: bool = True

    @model_validator(mode="after")
    def _one(self) -> NewRun:
        if (self.scenario is None) == (self.scenario_yaml is None):
            raise ValueError(translate("error-either", one="scenario", other="scenario_yaml"))
        return self


class BranchWish(Strict):
    """at_seq: a log entry. The new run continues after the simulation step that contains it.

    at_us: a later time from which it continues. It is limited to just before the next entry, and to the run's end.
    detour: the branch is improvised during a demo, so the Runs page lists it with the recordings.
    """

    at_seq: Seq
    at_us: int = Field(0, ge=0)
    detour: bool = False


class Rebuilding(BaseModel):
    """The progress of rebuilding a run. It resumes when at_us equals reached_us."""

    at_us: int
    reached_us: int


class RunMeta(BaseModel):
    """A run. true_speed: recent virtual seconds per real second. digest: the digest of entries 0 to head_seq.

    pace_changes: how many times it was paused, resumed or set to another speed since the server started.
    waiting: why it is blocked on a database write, or "".
    parent: the run that it continues from, possibly on another server, or "". name: a user-defined name, or "".
    origin: what created it, such as a what-if run, a comparison or a counterexample; "" if a user chose a scenario.
    origin_code: the kind of `origin`, such as "demo", "lesson" or "branch", or "".
    core_version: the simulation version that began the run. current_version: the one that executed it last.
    owner: the ID of the student whose sandbox it is, or "". A stored copy of the lecturer's may have "lecturer".
    replay_warnings: how many commands and objects did not carry over into this run; see `GET /runs/{run}/replay`.
    resumes_on_demand: it is stored as its file recorded it, and is replayed when it is played or sent a command.
    outdated: an upgrade has made it read-only, because the new simulation version replays it differently.
    """

    run: str
    scenario: str
    seed: int
    head_seq: int
    now_us: int
    reached_us: int
    playing: bool
    speed: float
    true_speed: float
    pace_changes: int
    state: Literal["live", "stored", "failed"]
    digest: str
    core_version: str
    current_version: str
    created_at: str
    origin: str
    origin_code: str
    parent: str
    name: str
    owner: str
    replay_warnings: int
    resumes_on_demand: bool = False
    outdated: bool = False
    rebuilding: Rebuilding | None
    waiting: str
    error: str
    violations: int
    viewers: int


class RunName(Strict):
    """name: shown in the list of runs. "" removes the name."""

    name: str = Field(max_length=100, pattern=r"^[^\x00-\x1f\x7f]*$")


class RunNote(BaseModel):
    """at_us: its moment, or null for the note on the whole run."""

    at_us: int | None
    text: str


class SearchMatch(RunNote):
    """What a search has found in a run. seq: its entry, or null for a note."""

    seq: int | None


class ListedRun(RunMeta):
    """A run in the list. default_name: derived from its scenario and first command, to be shown if `name` is "".

    is_talk: it is the recording of a talk, whose title is its `default_name`.
    source: the run that a talk or a side of a comparison was made from, or "". replicas: the voters at the start.
    change: on the changed side of a comparison, what differs from `parent`.
    bytes: its stored size, without the events that its parent stores. is_large: that is over 5% of the storage limit.
    is_trimmed: retention has removed its oldest events.
    note: the one on the whole run. note_count: with those on its moments. Both are only for those who drive the run.
    """

    default_name: str
    match: SearchMatch | None = None
    note: str = ""
    note_count: int = 0
    bytes: int = 0
    is_large: bool = False
    is_trimmed: bool = False
    is_talk: bool = False
    change: str = ""
    source: str = ""
    protocol: str = ""
    replicas: int = 0


class LeaderPeriod(BaseModel):
    """The time from `from_us` until the next period. leader: "" during an outage. ballot: its round or term, and ID."""

    from_us: int
    leader: str
    ballot: tuple[int, str] | None


class LeaderTimeline(BaseModel):
    """The periods from the first leader until `to_us`. A protocol without a leader has none.

    unknown: why earlier periods are missing: retention has `trimmed` the log, or the query reached its `limit`.
    """

    periods: list[LeaderPeriod]
    to_us: int
    unknown: Literal["", "trimmed", "limit"]


class SearchCondition(BaseModel):
    """A part of a search, as it was understood. without: a search for all other parts."""

    text: str
    without: str


class RunList(BaseModel):
    """default: the run that `/` shows. unread: the runs that a search has not read in full. Repeat it to continue.

    notes: name the words of a search that were not understood, and other limits of its result.
    """

    runs: list[ListedRun]
    unread: int = 0
    conditions: list[SearchCondition] = []
    notes: list[str] = []
    default: str


class NewCommand(Strict):
    """id: an idempotency key; a retry with the same ID is applied only once. command: an object with a `type`.

    ignore_not_found: accept the command even if the Kubernetes object that it changes or deletes is missing.
    """

    id: str = Field(min_length=1, max_length=64, pattern=COMMAND_ID)
    command: dict[str, Any]
    ignore_not_found: bool = False


class CreatedRun(RunMeta):
    """A new run. warnings: present if the credentials of objects from a real cluster were replaced."""

    warnings: list[str] = []


class TakenModel(BaseModel):
    """The command was accepted as entry `seq` at `at_us`.

    status: ok (applied), pending (a Kubernetes write that is not committed yet and can still fail), or submitted (only
    the event log will show its result).
    warnings: present if the credentials of objects from a real cluster were replaced.
    """

    seq: int
    at_us: int
    run: str
    status: Literal["ok", "pending", "submitted"]
    sentence: str
    warnings: list[str] = []


class RefusedBody(BaseModel):
    code: str
    fields: dict[str, Any]
    sentence: str


class RefusedModel(BaseModel):
    """The command was rejected and changed nothing."""

    refused: RefusedBody


class IgnoredModel(BaseModel):
    """With `ignore_not_found`, the node to remove does not exist. Nothing was logged."""

    ignored: RefusedBody


class PaceWish(Strict):
    """until: play until a time (`42.5s`) or a condition (`leader-elected`, `leader=s3`, `waited=2s`, `broken`).

    wait: respond once `step` or `until` has been reached or cancelled. After the API timeout, the status is 504.
    """

    playing: bool | None = None
    speed: float | None = Field(None, ge=0.05, le=100)
    step: Literal["entry", "message", "landmark"] | None = None
    until: str | None = Field(None, min_length=1, max_length=100)
    wait: bool = False


class EntriesQuery(Query):
    """All bounds are inclusive. type: comma-separated event types. node, text: only events that mention these."""

    from_seq: Seq = 0
    to_seq: Seq | None = None
    from_us: Seq | None = None
    to_us: Seq | None = None
    type: str = Field("", max_length=2_000)
    node: str = Field("", max_length=64)
    text: str = Field("", max_length=200)
    limit: int = Field(1_000, ge=1, le=5_000)


class EntryModel(BaseModel):
    """A log entry: seq, at_us, cause, type and the fields of that event type."""

    model_config = ConfigDict(extra="allow")

    seq: int
    at_us: int
    cause: int | None
    type: str


class EntryPage(BaseModel):
    """next: `from_seq` of the next page, or null. A slow query ends its page early, possibly with no entries."""

    entries: list[EntryModel]
    next: int | None


class KeyframeQuery(Query):
    """Selects the nearest keyframe at or before seq or at_us. The default is the latest keyframe."""

    seq: Seq | None = None
    at_us: Seq | None = None


class LandmarksQuery(Query):
    kind: str = Field("", max_length=64)
    node: str = Field("", max_length=64)
    after_seq: int = Field(-1, ge=-1, le=SEQ_MAX)
    limit: int = Field(100_000, ge=1, le=100_000)


class Landmarks(BaseModel):
    """Key events, each as `[seq, at_us, type, {fields}]`. next: `after_seq` of the next page, or null."""

    landmarks: list[tuple[int, int, str, dict[str, Any]]]
    next: int | None


class RunVerdict(BaseModel):
    check: str
    seq: int
    verdict: Literal["valid", "invalid", "stalled", "unknown"]
    budget: int
    code: str
    fields: dict[str, Any]
    sentence: str
    proof: list[int]
    assumption: str


class VerdictsQuery(Query):
    """after: `next` from the previous page."""

    after: str = Field("", pattern=r"^([a-z0-9-]{1,64}:[0-9]{1,16})?$")
    limit: int = Field(1_000, ge=1, le=5_000)


class Verdicts(BaseModel):
    """The latest verdict of each check comes first. next: `after` for the next page, or null."""

    verdicts: list[RunVerdict]
    next: str | None


class FirstDifference(BaseModel):
    """seq: the first differing entry. recorded, executed: that entry in each log, or null if it is missing."""

    seq: int
    recorded: list[Any] | None
    executed: list[Any] | None


class Verification(BaseModel):
    """Whether replaying the run reproduces the recorded log."""

    identical: bool
    entries: int
    first_difference: FirstDifference | None
    sentence: str


class TraceForm(Strict):
    """pods, nodes: CSV files. Without nodes, no run is started. scenario: supplies all other cluster settings.

    gap_max_s: the maximum gap between pod arrivals.
    compress: pod lifetimes are divided by this factor and clamped to 1..60 s.
    limit: the maximum number of pods, earliest first.
    """

    pods: FileStorage
    nodes: FileStorage | None = None
    scenario: str = Field("datacenter", min_length=1, max_length=100)
    seed: SeedField = 42
    gap_max_s: float = Field(2.0, ge=0, le=3600)
    compress: int = Field(60, ge=1, le=1_000_000)
    limit: int | None = Field(None, ge=1, le=10_000)


class TraceRun(BaseModel):
    """The run that replays the trace on its nodes, and the scaling applied. of: the number of pods in the file."""

    run: str
    seq: int
    at_us: int
    nodes: int
    pods: int
    of: int
    gap_max_us: int
    compress: int


class TraceCommand(BaseModel):
    """A command that replays the pods on any run, and the scaling applied. of: the number of pods in the file."""

    command: dict[str, Any]
    pods: int
    of: int
    gap_max_us: int
    compress: int


class Scenarios(BaseModel):
    class ScenarioModel(BaseModel):
        """compute: the number of machines that run tasks.

        protocols: the supported protocols, default first. Select another one with `name:protocol`.
        """

        name: str
        about: str
        machines: int
        compute: int
        protocols: list[str]

    scenarios: list[ScenarioModel]


class Scalability(BaseModel):
    """points: the measurements so far. complete: whether all points have been measured."""

    class Point(BaseModel):
        """virtual_per_s, wall_per_s: commands committed per virtual second and per real second.

        tasks_per_s: tasks completed per virtual second.
        """

        storage: int
        compute: int
        decided: int
        virtual_s: float
        wall_s: float
        virtual_per_s: float
        wall_per_s: float
        tasks: int
        tasks_per_s: float

    points: list[Point]
    complete: bool
    measuring: bool
    measured_at: str
