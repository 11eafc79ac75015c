"""A talk: the captioned moments that make a recorded run a demo."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, Meta, Struct, UnsetType
from msgspec.structs import replace

from app.formats.images import MissingImageError, check_images, file_size
from app.i18n import translate, with_full_stop
from app.i18n.validation import validation_message

STEPS_MAX, HIGHLIGHTS_MAX, MESSAGE_TYPES_MAX, NAME_MAX = 200, 50, 20, 320
FIGURES_MAX, SEEDS_MAX, PERIODS_MAX, SIDES_BYTES_MAX = 30, 200, 200, 200_000
ACTIONS_MAX, ACTION_BYTES_MAX, CHART_BYTES_MAX = 6, 20_000, 1_000_000
TITLE_MAX, CAPTION_MAX, NOTES_MAX = 600, 2_000, 4_000
"""In characters. The editor's limits are lower, but a demo file's caption also holds its variables and its quote."""

Text = str | dict[str, str]
"""Plain text: one for all languages, or one for each language code."""
Emphasis = Literal["consensus", "both", "kubernetes"]
Format = Literal["markdown"]
Part = Literal["replicas", "log", "compute", "workloads"]
Name = Annotated[str, Meta(max_length=NAME_MAX)]
Microseconds = Annotated[int, Meta(ge=0, le=2**53)]
Periods = Annotated[list[tuple[Microseconds, Microseconds]], Meta(max_length=PERIODS_MAX)]
SeedValues = Annotated[list[Annotated[int, Meta(ge=0, le=2**53)] | None], Meta(max_length=SEEDS_MAX)]


class StepFigure(Struct, frozen=True, forbid_unknown_fields=True):
    """A row of a comparison. texts: the mean of each side. values: by side and seed. trend: of the second side."""

    label: Text
    texts: tuple[Text, Text]
    values: tuple[SeedValues, SeedValues]
    trend: Annotated[str, Meta(max_length=20)] | None = None
    remark: Text = ""


class ReplicaValue(Struct, frozen=True, forbid_unknown_fields=True):
    """What one replica has of a disputed slot or key. `write` is like "x=1", or "" for any other entry."""

    node: Name
    write: Name
    is_wrong: bool


class SideState(Struct, frozen=True, forbid_unknown_fields=True):
    """What the stage needs to draw one side of a comparison.

    view: entities by kind and ID. operations: the latest log entries of the clients and the intruder.
    leaders: the start, leader and round of each period of the run. An outage has no leader.
    values: each replica's entry in the `slot` that was forged or, without a slot, its value of the key that was read.
    """

    view: dict[str, dict[str, dict[str, Any]]]
    operations: list[list[Any]] = []
    leaders: Annotated[list[tuple[Microseconds, Name, int]], Meta(max_length=PERIODS_MAX)] = []
    values: list[ReplicaValue] | UnsetType = UNSET
    slot: Annotated[int, Meta(ge=0, le=2**53)] | UnsetType = UNSET


class StepSides(Struct, frozen=True, forbid_unknown_fields=True):
    """One run of each side at `at_us`, and the part of the stage that shows them. Both end at `until_us`."""

    part: Part
    at_us: Microseconds
    until_us: Microseconds
    states: tuple[SideState, SideState]


class ChartLine(Struct, frozen=True, forbid_unknown_fields=True):
    """One side of a comparison's chart. value: written at its end. points: a time, and its value if it was measured.

    outages: the periods across which no line is drawn.
    """

    label: Text
    value: Text
    points: Annotated[
        list[tuple[Microseconds, Annotated[float, Meta(ge=0, le=2**53)] | None]], Meta(max_length=PERIODS_MAX)
    ]
    outages: Periods


class ChartMark(Struct, frozen=True, forbid_unknown_fields=True):
    """An action. side: the one that has it, or None for both."""

    at_us: Microseconds
    label: Text
    is_fault: bool
    side: Literal[0, 1] | None


class ComparisonChart(Struct, frozen=True, forbid_unknown_fields=True):
    """One run of each side on one axis. faults: the periods in which the first has a lasting fault."""

    title: Text
    unit: Literal["ms", "rate", "count", "percent", "ratio", "cores"]
    from_us: Microseconds
    to_us: Microseconds
    lines: tuple[ChartLine, ChartLine]
    marks: Annotated[list[ChartMark], Meta(max_length=FIGURES_MAX)]
    faults: Periods

    def texts(self) -> list[Text]:
        ends = [text for line in self.lines for text in (line.label, line.value)]
        return [self.title, *ends, *(mark.label for mark in self.marks)]


class StepComparison(Struct, frozen=True, forbid_unknown_fields=True):
    """The result of a What if comparison. It is copied into the step, so showing it needs neither run.

    sentence: the verdict. remarks: what qualifies it. simulation_version: the one that measured it.
    figures: the main one is first. verdict: the overall trend, unless an action could not be repeated.
    conclusion: a script's own wording of the verdict. A stored talk may lack price, verdict and sides.
    chart: shown in place of the sides, where these would look alike.
    """

    names: tuple[Text, Text]
    sentence: Text
    seeds: Annotated[int, Meta(ge=0, le=SEEDS_MAX)]
    simulation_version: Annotated[int, Meta(ge=1, le=2**31)]
    figures: Annotated[list[StepFigure], Meta(max_length=FIGURES_MAX)] = []
    remarks: Text = ""
    price: Text | UnsetType = UNSET
    verdict: Annotated[str, Meta(max_length=20)] | UnsetType = UNSET
    sides: StepSides | UnsetType = UNSET
    conclusion: Text | UnsetType = UNSET
    chart: ComparisonChart | UnsetType = UNSET

    def texts(self) -> list[Text]:
        rows = [text for one in self.figures for text in (one.label, *one.texts, one.remark)]
        rows += self.chart.texts() if self.chart else []
        return [*self.names, self.sentence, self.remarks, self.price or "", self.conclusion or "", *rows]


class StepSubject(Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """What a step is about, besides its highlighted nodes.

    parts: those of the stage to show, if not those of the emphasis. messages: message types.
    """

    parts: Annotated[list[Part], Meta(max_length=4)] = []
    messages: Annotated[list[Name], Meta(max_length=MESSAGE_TYPES_MAX)] = []
    slot: Annotated[int, Meta(ge=0, le=2**53)] = 0
    pod: Name = ""
    service: Name = ""


class StepImage(Struct, frozen=True, forbid_unknown_fields=True):
    """The picture on a text slide. id: a key of the talk's `images`. description: for those who cannot see it."""

    id: Annotated[str, Meta(pattern=r"^[a-z0-9]{1,64}$")]
    description: Text = ""


class StepChart(Struct, frozen=True, forbid_unknown_fields=True):
    """One chart of the run's series. scope: a Service, or "".

    span_us: the length of its range, which ends at the step's moment. 0 shows the run from its start.
    """

    name: Name
    scope: Name = ""
    span_us: Microseconds = 0


class StepDiagram(Struct, frozen=True, forbid_unknown_fields=True):
    """The Messages diagram.

    span_us: the length of its range, which ends at the step's moment. 0 shows the latest write, election or task.
    """

    span_us: Microseconds = 0


class TalkStep(Struct, frozen=True, forbid_unknown_fields=True):
    """A caption, and the moment at which the run stops for it.

    play_us: how much of the run before `at_us` is played. None plays everything since the previous step.
    highlight: node IDs. comparison: shown in place of the stage.
    chart, diagram: also shown in place of the stage. actions: make it a live slide, with these commands as buttons.
    changed: the parts of the stage that differ from when the caption was written; see `app.history.fingerprints`.
    chapter: the one that begins here. phase: its name in a sequence, which consecutive steps with a phase form.
    format: that of the caption, which is otherwise plain text.
    text_only: the slide shows only its heading and caption, while the run rests at `at_us`.
    seq: the last entry that it shows, if later commands of the same pause follow. Otherwise it is ignored.
    """

    at_us: Microseconds
    caption: Text
    play_us: Microseconds | None = None
    highlight: list[Annotated[str, Meta(max_length=253)]] = []
    emphasis: Emphasis = "both"
    notes: Text = ""
    comparison: StepComparison | UnsetType = UNSET
    chart: StepChart | UnsetType = UNSET
    diagram: StepDiagram | UnsetType = UNSET
    actions: Annotated[list[dict[str, Any]], Meta(max_length=ACTIONS_MAX)] | UnsetType = UNSET
    changed: Annotated[list[Annotated[str, Meta(max_length=20)]], Meta(max_length=20)] | UnsetType = UNSET
    heading: Text | UnsetType = UNSET
    chapter: Text | UnsetType = UNSET
    phase: Text | UnsetType = UNSET
    subject: StepSubject | UnsetType = UNSET
    format: Format | UnsetType = UNSET
    image: StepImage | UnsetType = UNSET
    text_only: bool | UnsetType = UNSET
    seq: Annotated[int, Meta(ge=-1, le=2**53)] | UnsetType = UNSET


class TalkPast(Struct, frozen=True):
    """Where a talk's recording begins, and the series of the charts that begin earlier; see `talk_past.py`."""

    start_us: Microseconds
    charts: dict[str, dict[str, Any]] = {}


class Talk(Struct, frozen=True, forbid_unknown_fields=True):
    """Steps in the order of their slides. source: a publication to cite. speed: the lowest playback speed.

    outdated: its run may have replayed differently, and its steps could not be checked.
    images: the pictures of its steps by ID, as data URLs.
    past: set by the server. It is not part of the talk in the API, and has a field of its own in a file.
    """

    title: Text
    steps: list[TalkStep]
    source: Text = ""
    speed: Annotated[float, Meta(ge=0.05, le=1)] = 1.0
    outdated: bool = False
    images: dict[str, str] | UnsetType = UNSET
    past: TalkPast | UnsetType = UNSET

    @property
    def first_us(self) -> int:
        """The time of the earliest step."""
        return min(step.at_us for step in self.steps)

    @property
    def last_us(self) -> int:
        """The time of the latest step."""
        return max(step.at_us for step in self.steps)

    @property
    def end_us(self) -> int:
        """The time just after the latest step."""
        return self.last_us + 1

    @property
    def image_ids(self) -> list[str]:
        """The IDs of the pictures that its steps show."""
        return [step.image.id for step in self.steps if step.image]

    def image_bytes(self, stored: Mapping[str, int] | None = None) -> int:
        """Return the size of the pictures that its steps show. Raises MissingImageError.

        stored: by ID, the sizes of pictures that it need not include.
        """
        sizes = {**(stored or {}), **{name: file_size(url) for name, url in (self.images or {}).items()}}
        if missing := [name for name in self.image_ids if name not in sizes]:
            raise MissingImageError(translate("error-talk-image-missing", name=missing[0]))
        return sum(sizes[name] for name in set(self.image_ids))

    def without_unused_images(self) -> Talk:
        """Return it with only the pictures of its steps."""
        images = self.images or {}
        return replace(
            self, images={name: images[name] for name in self.image_ids if name in images} or UNSET
        )

    def as_written(self) -> Talk:
        """Return it without its past, and without the results of checking its steps."""
        steps = [replace(step, changed=UNSET) for step in self.steps]
        return replace(self, outdated=False, steps=steps, past=UNSET)

    def without_notes(self) -> Talk:
        """Return what viewers may see."""
        return replace(self, steps=[replace(step, notes="") for step in self.steps])


def parse_talk(plain: Any, until_us: int, stored_images: Mapping[str, int] | None = None) -> Talk:
    """Validate a talk about a run that ends at `until_us`. Raises ValueError, with a message for the user.

    stored_images: by ID, the sizes of pictures that it need not include.
    """
    try:
        talk = replace(msgspec.convert(plain, Talk), past=UNSET)
        msgspec.json.encode(talk)
    except msgspec.ValidationError as error:
        raise ValueError(with_full_stop(validation_message(error))) from None
    except UnicodeEncodeError:
        raise ValueError(translate("error-talk-unicode")) from None
    if not 1 <= len(talk.steps) <= STEPS_MAX:
        raise ValueError(translate("error-talk-steps", most=STEPS_MAX))
    if talk.last_us > until_us:
        raise ValueError(translate("error-talk-after-end"))
    _check_length("title", talk.title, TITLE_MAX)
    _check_length("source", talk.source, TITLE_MAX)
    for index, step in enumerate(talk.steps):
        _check_length(f"steps[{index}].caption", step.caption, CAPTION_MAX)
        _check_length(f"steps[{index}].notes", step.notes, NOTES_MAX)
        _check_length(f"steps[{index}].highlight", step.highlight, HIGHLIGHTS_MAX)
        for name in ("heading", "chapter", "phase"):
            _check_length(f"steps[{index}].{name}", getattr(step, name) or "", TITLE_MAX)
        _check_kind(f"steps[{index}]", step)
        if step.comparison and (sides := step.comparison.sides):
            _check_length(f"steps[{index}].comparison.sides", msgspec.json.encode(sides), SIDES_BYTES_MAX)
        for text in step.comparison.texts() if step.comparison else ():
            _check_length(f"steps[{index}].comparison", text, NOTES_MAX)
    talk = talk.without_unused_images()
    check_images(talk.images or {}, talk.image_bytes(stored_images))
    return talk


def _check_kind(field: str, step: TalkStep) -> None:
    kinds = [step.text_only or step.comparison, step.chart, step.diagram, step.actions is not UNSET]
    if sum(map(bool, kinds)) > 1:
        raise ValueError(translate("error-talk-kind", field=field))
    if step.image and not step.text_only:
        raise ValueError(translate("error-talk-image-slide", field=field))
    if step.image:
        _check_length(f"{field}.image.description", step.image.description, TITLE_MAX)
    for action in step.actions or ():
        _check_length(f"{field}.actions", msgspec.json.encode(action), ACTION_BYTES_MAX)


def _check_length(field: str, value: Text | list[str] | bytes, most: int) -> None:
    if any(len(one) > most for one in (value.values() if isinstance(value, dict) else [value])):
        raise ValueError(translate("error-talk-long", field=field, most=most))
