"""The requests and responses of the routes that repeat and compare runs."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from pydantic import BaseModel, Field

from app.experiments.repeat.change import Change, Transfer
from app.experiments.repeat.judgement import SEEDS_MIN, Fate
from app.experiments.repeat.plan import COMMANDS_MAX, SEEDS_MAX
from app.experiments.repeat.text import Conclusion, Row
from app.experiments.repeat.verdict import Verdict
from app.web.api.models import RUN_ID, Query, RunPath, SeedField, SettingsField, Strict
from app.web.api.structs import fields_of

Time = Annotated[int, Field(ge=0, lt=1 << 53)]
EpisodeNumber = Annotated[int, Field(ge=0, lt=1 << 53)]
TRIED_MAX = 10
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


class AddedTransfer(Strict):
    """node: the next leader, by default a follower without a fault."""

    at_us: Time
    node: str = Field("", max_length=64)


class RunChange(Strict):
    """Actions are given by their numbers.

    edit: new values for the fields of an action's command; null removes a field. pin: keep the recorded names.
    restart: the kills whose nodes are restarted 15 s later.
    out_of_service: the kills whose compute nodes get the out-of-service taint 15 s later.
    transfer: a transfer of the leadership to add, at most 60 s after the end of the run.
    """

    settings: SettingsField = {}
    remove: Numbers = []
    edit: dict[Annotated[str, Field(pattern=r"^[0-9]{1,6}$")], dict[str, Any]] = {}
    pin: Numbers = []
    restart: Numbers = []
    out_of_service: Numbers = []
    transfer: AddedTransfer | None = None

    def to_change(self) -> Change:
        edit = {int(number): fields for number, fields in self.edit.items()}
        transfer = Transfer(self.transfer.at_us, self.transfer.node) if self.transfer else None
        return Change(self.settings, self.remove, edit, self.pin, self.restart, self.out_of_service, transfer)


class NewRepetition(RunChange):
    """settle: continue both sides until the subject has ended or cannot end. episode: the subject, by default the worst."""

    seed: SeedField | None = None
    until_us: Time | None = None
    settle: bool = False
    episode: EpisodeNumber | None = None


class SeedCount(Strict):
    """seeds: compare at least seeds 1 to this, by default 20.

    add_seeds: use up to four times as many while the evidence is one-sided. Without `seeds`, also stop after seven
    that are conclusive.
    """

    seeds: int | None = Field(None, ge=1, le=SEEDS_MAX)
    add_seeds: bool = False


class OneSeed(Strict):
    """seed: the one to watch. Without it, the sides that have expired or were deleted are rebuilt."""

    seed: SeedField | None = None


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


class TestedChange(BaseModel):
    """A change that has a verdict. Repeating `run` with it, `until_us`, `episode` and `settle` reuses its seeds.

    problem: the name of the episode that it is judged on, or "". label: the verdict in a few words.
    cause: the action behind that episode and its time, or "".
    """

    run: str
    until_us: int
    episode: int | None
    change: RunChange
    title: str
    problem: str
    cause: str
    label: str


class RepeatOptions(BaseModel):
    """values: the run's short settings. profiles: the names that the setting `scheduler` accepts.

    tested: on this run or, for a talk, on its source. The best is first.
    """

    until_us: int
    actions: list[RecordedAction]
    suggestions: list[SuggestedChange]
    tested: list[TestedChange]
    values: dict[str, str]
    profiles: list[str]


class RunPair(BaseModel):
    """runs: the IDs of the run without the change, and of the run with it."""

    runs: list[str]


class LinkPath(BaseModel):
    """first, second: the runs of a comparison, which need not exist any more."""

    first: str = Field(pattern=RUN_ID)
    second: str = Field(pattern=RUN_ID)


class StoredLink(RunPair):
    """change: its name with the main action and the run's name, or "" if it is unknown.

    bytes: its stored size, of which other links may share a part.
    """

    change: str
    stored_at: str
    bytes: int


class LinkList(BaseModel):
    """The caller's links to comparisons, newest first."""

    links: list[StoredLink]


class RepeatedAction(BaseModel):
    """names: what had its roles on this side. problem: why it was not repeated in full."""

    number: int
    at_us: int
    meaning: str
    names: list[str]
    status: Literal["repeated", "partial", "skipped", "unneeded"]
    problem: str


class PairTimeline(BaseModel):
    """actions: by side. parts_us: a moment at which the outcomes differ, or else the end.

    has_pods: the subject concerns Kubernetes. shown: the main figure of each run. gaps: the periods that each run skips.
    shows_original: the first run has the log of the one that was asked about. periods: those of the subject in each run.
    """

    actions: list[list[RepeatedAction]]
    parts_us: int
    has_pods: bool
    shown: list[str]
    periods: list[list[list[int]]]
    gaps: list[list[list[int]]]
    shows_original: bool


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
    change: set if the second run repeats `source` up to `source_until_us`. episode: the one that was asked about.
    label: the verdict in a few words. fate: what became of the subject. effects: the rest of `sentence`.
    price: what the design adds. main_figure: the name of the figure that it is about.
    looks_alike: the stages have the same machines and cannot show that figure, so a chart tells more.
    has_runs, has_source: these runs are still stored. is_pending: the subject could still end in one of them.
    """

    names: list[str]
    inputs: list[DifferingInput]
    omitted_inputs: int
    figures: list[ComparedFigure]
    until_us: int
    has_runs: bool
    has_source: bool
    is_pending: bool
    main_figure: str
    looks_alike: bool
    episode: int | None
    simulation_version: int
    source: str
    source_until_us: int
    change: RunChange | None
    state: Literal["none", "running", "done", "stopped", "failed"]
    done: int
    seeds: int
    error: str


class RemediesPath(RunPath):
    """remedies: the ID of a list."""

    remedies: str = Field(max_length=100)


class NewRemedies(Strict):
    """episode: the subject, by default the worst. changes: to test after the suggestions.

    seeds: the least for each change. By default there are 20, or seven if those are conclusive.
    """

    until_us: Time | None = None
    episode: EpisodeNumber | None = None
    seeds: int | None = Field(None, ge=SEEDS_MIN, le=SEEDS_MAX)
    changes: list[RunChange] = Field([], max_length=TRIED_MAX)


class Remedy(BaseModel):
    """A tested change. See `RunComparison` for the other fields.

    subject: the problem that it addresses and is judged on, or "" if that is the list's.
    means, texts: its `figure` up to `until_us`, without and with the change.
    is_own: it is one of the request's `changes`, and not a suggestion.
    """

    title: str
    subject: str
    figure: str
    change: RunChange
    means: list[float | None]
    texts: list[str]
    until_us: int
    verdict: Verdict | None
    fate: Fate | None
    label: str
    sentence: str
    effects: str
    price: str
    done: int
    seeds: int
    error: str
    is_own: bool


class EpisodeChoice(BaseModel):
    """An incident that a list can be about. number: that of its worst episode, or of the one that was asked about."""

    number: int
    text: str


class RemedyList(BaseModel):
    """subject: "" until the rows are known. mean, text: the `figure` without a change. summary: set if no change helps.

    tried: the request's changes, without Secret values. note: set if a replay may differ from the recorded run.
    """

    id: str
    state: Literal["running", "done", "stopped", "failed"]
    error: str
    until_us: int
    subject: str
    episodes: list[EpisodeChoice]
    figure: str
    mean: float | None
    text: str
    rows: list[Remedy]
    summary: str
    tried: list[RunChange]
    note: str = ""
