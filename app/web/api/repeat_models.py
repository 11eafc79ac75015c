"""The requests and responses of the routes that repeat and compare runs."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import BaseModel, Field

from app.experiments.repeat.plan import COMMANDS_MAX, SEEDS, SEEDS_MAX
from app.experiments.repeat.text import Conclusion, Row
from app.web.api.models import Query, SeedField, SettingsField, Strict
from app.web.api.structs import fields_of

Time = Annotated[int, Field(ge=0, lt=1 << 53)]
Numbers = Annotated[list[Annotated[int, Field(ge=0, le=1_000_000)]], Field(max_length=COMMANDS_MAX)]


class ExperimentPath(BaseModel):
    """experiment: one of the seven properties, such as `fault-tolerance`."""

    experiment: str = Field(max_length=100)


class UntilQuery(Query):
    """until_us: consider only the part of the runs up to this time."""

    until_us: Time | None = None


class RepeatQuery(UntilQuery):
    """episode: suggest changes for the episode with this number."""

    episode: int | None = None


class RunChange(Strict):
    """Actions are given by their numbers.

    edit: new values for the fields of an action's command; null removes a field. pin: keep the recorded names.
    """

    settings: SettingsField = {}
    remove: Numbers = []
    edit: dict[Annotated[str, Field(pattern=r"^[0-9]{1,6}$")], dict[str, Any]] = {}
    pin: Numbers = []


class NewRepetition(RunChange):
    """settle: continue both sides until the last action has had time to take effect."""

    seed: SeedField | None = None
    until_us: Time | None = None
    settle: bool = False


class SeedCount(Strict):
    """seeds: compare seeds 1 to this."""

    seeds: int = Field(SEEDS, ge=1, le=SEEDS_MAX)


class OneSeed(Strict):
    """The seed to watch."""

    seed: SeedField


class RecordedAction(BaseModel):
    """text: with the recorded names. meaning: as it is repeated. command: null if it has several."""

    number: int
    at_us: int
    text: str
    meaning: str
    command: dict[str, Any] | None


class SuggestedChange(BaseModel):
    """text: completes the question "What if"."""

    text: str
    change: RunChange


class RepeatOptions(BaseModel):
    """values: the run's short settings. profiles: the names that the setting `scheduler` accepts."""

    until_us: int
    actions: list[RecordedAction]
    suggestions: list[SuggestedChange]
    values: dict[str, str]
    profiles: list[str]


class RunPair(BaseModel):
    """runs: the IDs of the run without the change, and of the run with it."""

    runs: list[str]


class RepeatedAction(BaseModel):
    """names: what had its roles on this side. problem: why it was not repeated in full."""

    number: int
    at_us: int
    meaning: str
    names: list[str]
    status: Literal["repeated", "partial", "skipped", "unneeded"]
    problem: str


class PairTimeline(BaseModel):
    """actions: by side. parts_us: a moment at which the outcomes differ, or else the end."""

    actions: list[list[RepeatedAction]]
    parts_us: int


class OpenedSeed(RunPair, PairTimeline):
    """Both sides with one seed."""


class ComparedFigure(fields_of(Row)):  # type: ignore[misc]
    """texts: the mean on each side. values: by side and seed. trend: of the second side, once there is a verdict."""


class DifferingInput(BaseModel):
    """A setting, an action or a field of an action, with its value on each side."""

    label: str
    values: list[str]


class RunComparison(fields_of(Conclusion, "figures"), PairTimeline):  # type: ignore[misc]
    """verdict: on the second run; null without enough seeds. notes: what qualifies it. rest: the other properties.

    figures: over the `done` seeds, or for the two runs themselves if there are none.
    change: set if the second run repeats `source` up to `source_until_us`. has_pods: the actions concern Kubernetes.
    """

    names: list[str]
    inputs: list[DifferingInput]
    omitted_inputs: int
    figures: list[ComparedFigure]
    until_us: int
    has_pods: bool
    simulation_version: int
    source: str
    source_until_us: int
    change: RunChange | None
    state: Literal["none", "running", "done", "stopped", "failed"]
    done: int
    seeds: int
    error: str
