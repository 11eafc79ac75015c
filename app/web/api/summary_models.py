"""The REST models of a run's summary."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from pydantic import BaseModel

from app.web.api.models import Query, Seq
from app.web.api.structs import model_of
from app.world.report import model

if TYPE_CHECKING:
    ReportFigures = BaseModel
    ReportEpisode = BaseModel
    ReportIncident = BaseModel
    ReportOutcome = BaseModel
else:
    ReportFigures = model_of(model.Figures)
    ReportAction = model_of(model.Action, text=str)
    ReportEpisode = model_of(
        model.Episode,
        cause=ReportAction | None,
        sustained_by=list[ReportAction],
        origins=list[ReportAction],
        ongoing=bool,
        text=str,
    )
    ReportOutcome = model_of(model.Outcome, sentence=str, seen=str)
    ReportRepair = model_of(model.Repair)
    ReportIncident = model_of(
        model.Incident,
        cause=ReportAction | None,
        contributing=list[ReportAction],
        repair=ReportRepair | None,
        text=str,
    )


class SummaryQuery(Query):
    """Report on `from_us <= time < to_us`, as it was known at the end of that range."""

    from_us: Seq = 0
    to_us: Seq | None = None


class SummaryLine(BaseModel):
    """Something that happened at entry `seq`. code: the command, event, cause or total.

    episode: the number of the episode that it describes.
    Only an outage has the last four fields. trigger_seq: the action or fault at the instant when it began.
    """

    seq: int
    at_us: int
    kind: Literal[
        "action", "fault", "leader", "outage", "requests", "tasks", "episode", "violation", "unknown"
    ]
    code: str
    node: str
    text: str
    episode: int | None = None
    length_us: int | None = None
    ongoing: bool | None = None
    cause: str | None = None
    trigger_seq: int | None = None


class ServiceSummary(BaseModel):
    """The requests to a Service, counted once a second. reasons: of the failures. Latencies cover the successes.

    doubts: by name, what Synod cannot know about the manifests that received them.
    """

    sent: int
    ok: int
    failed: int
    retried: int
    reasons: dict[str, int]
    mean_ms: float | None
    p99_ms: float | None
    assumptions: str
    doubts: dict[str, str]


class RunSummary(BaseModel):
    """What happened in a run. omitted: the lines past the first 300 of their kind. violations: the violated checks.

    complete: false if a long log has been read only in part. Repeat the request to continue.
    partial: the figures and episodes are incomplete, because of retention or an internal error.
    omitted_episodes: those past the first 300 of their kind. version: that of the rules which computed the report.
    suggested_loads: for each Service with a selector, a `rate` and `work_ms` that its pods can bear.
    """

    lines: list[SummaryLine]
    omitted: int
    headline: str
    leaders: list[str]
    outages: list[SummaryLine]
    downtime_us: int
    violations: list[str]
    services: dict[str, ServiceSummary]
    version: int
    from_us: int
    to_us: int
    partial: bool
    figures: ReportFigures
    episodes: list[ReportEpisode]
    omitted_episodes: int
    incidents: list[ReportIncident]
    outcomes: list[ReportOutcome]
    suggested_loads: dict[str, dict[str, int]]
    complete: bool


class FilterOption(BaseModel):
    """parameter: for the query string of `/runs`, such as `protocol=raft`."""

    parameter: str
    label: str


class FilterMenu(BaseModel):
    """One filter of the list of runs."""

    label: str
    options: list[FilterOption]


class FilterMenus(BaseModel):
    """The filters for protocol, size, action, kind of episode and downtime."""

    menus: list[FilterMenu]
