"""Request and response models for measurements."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import BaseModel, ConfigDict, Field

from app.server.experiments.measurement_store import ID_PATTERN
from app.web.api.models import SeedField, SettingsField, Strict
from app.web.api.search_models import State


class MeasureQuestion(BaseModel):
    """seeds: the default number. parameters: the question's own settings, with their defaults."""

    question: str
    title: str
    seeds: int
    parameters: dict[str, str]


class MeasureQuestions(BaseModel):
    questions: list[MeasureQuestion]


class NewMeasurement(Strict):
    """scenario: a built-in name. vary: one or two settings, each with its values. seeds: null for the question's default."""

    question: str = Field(max_length=100)
    scenario: str = Field("datacenter", min_length=1, max_length=100)
    settings: SettingsField = {}
    vary: dict[Annotated[str, Field(max_length=200)], list[Any]] = Field({}, max_length=100)
    seeds: int | None = None
    first_seed: SeedField = 1


class MeasurementRequest(BaseModel):
    question: str
    scenario: str
    settings: dict[str, str]
    vary: dict[str, list[str]]
    seeds: int
    first_seed: int


class SlowestTrial(BaseModel):
    """value: null if the trial did not finish."""

    seed: int
    value: float | None


class MeasuredRow(BaseModel):
    """The result for one combination of settings, as in `synod measure --json`. Each question adds its own figures."""

    model_config = ConfigDict(extra="allow")

    settings: dict[str, str]
    label: str
    trials: int
    censored: int
    median: float | None
    interval: list[float] | None
    p90: float | None
    p99: float | None
    slowest: SlowestTrial | None


class ResultLine(BaseModel):
    """row: an index into `rows`, or null for an invalid combination. region: "" for the row as a whole."""

    row: int | None
    region: str
    cells: list[str]


class ResultTable(BaseModel):
    columns: list[str]
    lines: list[ResultLine]


class ResultAxis(BaseModel):
    """ticks: [value, text]. The axis spans from the first to the last. log: its scale is logarithmic."""

    label: str
    log: bool = False
    ticks: list[tuple[float, str]]


class ResultPoint(BaseModel):
    """y: null for a gap. low, high: the 95% confidence interval, if it is known.

    seed: the trial at this point of a distribution.
    """

    x: float
    y: float | None
    low: float | None
    high: float | None
    row: int
    seed: int | None = None


class ResultSeries(BaseModel):
    name: str
    points: list[ResultPoint]


class ResultChart(BaseModel):
    """joined: lines join the points of each series."""

    kind: Literal["cdf", "curve"]
    joined: bool
    x: ResultAxis
    y: ResultAxis
    series: list[ResultSeries]


class MeasurementResult(MeasurementRequest):
    """The output of `synod measure --json`, in the request's language."""

    complete: bool
    unit: str
    title: str
    finding: str
    warnings: list[str]
    assumptions: list[str]
    command: str
    rows: list[MeasuredRow]
    table: ResultTable
    chart: ResultChart


class MeasurementSummary(BaseModel):
    """done: how many of the `trials` have finished."""

    measurement: str
    request: MeasurementRequest
    state: State
    done: int
    trials: int
    error: str
    measured_at: str | None


class MeasurementStatus(MeasurementSummary):
    """result: null while it is running, or if it failed before any trial finished.

    provisional: the result so far, while it is running. share: of the work that is done, from 0 to 1.
    """

    result: MeasurementResult | None
    provisional: MeasurementResult | None
    share: float


class MeasurementList(BaseModel):
    measurements: list[MeasurementSummary]


class MeasurementPath(BaseModel):
    measurement: str = Field(pattern=ID_PATTERN, description="the measurement's ID")


class MeasurementExportPath(MeasurementPath):
    format: Literal["csv", "svg"]


class TrialRequest(Strict):
    row: int = Field(0, ge=0)
    seed: SeedField


class OpenedTrial(BaseModel):
    """A run that is paused at `until_us`. The measured part begins at `from_us`, and is best watched at `speed`."""

    run: str
    from_us: int
    until_us: int
    speed: float
