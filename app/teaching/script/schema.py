"""The fields that demo and lesson files share."""

from __future__ import annotations

from typing import Annotated, Any, Literal

from msgspec import Meta, Struct, field

from app.formats.talk import Format, Part
from app.i18n.language import ENGLISH, LANGUAGES

PlainText = Annotated[str, Meta(min_length=1, max_length=600)]
Text = PlainText | dict[str, PlainText]
"""One text for all languages, or one per language: `{en: ..., zh: ...}`."""
Translations = dict[str, str]
"""A text in every language, by language code."""
Name = Annotated[str, Meta(pattern=r"^[a-z0-9]+(-[a-z0-9]+)*$", max_length=60)]
Conditions = dict[str, Any]
"""Expected values by condition name. All of them must hold."""
CommandTemplate = dict[str, Any]
"""A command whose fields may contain symbols."""
Seconds = Annotated[float, Meta(ge=0, le=300)]
Property = Literal[
    "", "availability", "performance", "consistency", "fault-tolerance", "scalability", "security", "load-balance"
]  # fmt: skip
EXERCISE_FIELDS = ("hint", "explanation", "actions", "mistakes", "allows")
"""The step fields that require `goals`."""
LESSON_FIELDS = ("ask", "answers", "watch", "exercise", "goals", *EXERCISE_FIELDS)
"""The step fields that demos do not support."""
SLIDE_FIELDS = ("chart", "diagram", "span_s", "live")
TALK_FIELDS = (
    *SLIDE_FIELDS,
    "quote",
    "notes",
    "experiment",
    "conclusion",
    "chapter",
    "phase",
    "parts",
    "service",
    "format",
    "text_only",
)
"""The step fields that lessons do not support."""


class Answer(Struct, frozen=True, forbid_unknown_fields=True):
    """One choice of a question. It is correct if `when` holds after the next step, or after the exercise's solution.

    correct: marks the answer to a question that the simulation does not decide.
    feedback: shown once the next step has played, to a student who chose it. Everyone sees that of the correct answer.
    """

    say: Text
    when: Conditions | None = None
    correct: bool = False
    feedback: Text = ""


class Mistake(Struct, frozen=True, forbid_unknown_fields=True):
    """Conditions that end an attempt at an exercise, and the reason to tell the student."""

    say: Text
    when: Conditions


class Goal(Struct, frozen=True, forbid_unknown_fields=True):
    """One item of an exercise's checklist. It is met once `during` has held for `for_s` seconds, and `when` holds.

    during: written `while`. Conditions in `when` count events only since it last became true.
    let: variables for later goals, defined when this one is met.
    solution: commands that meet it, submitted one at a time.
    mistakes: those that apply in this goal's turn.
    """

    say: Text
    when: Conditions = {}
    during: Conditions = field(default_factory=dict, name="while")
    for_s: Seconds = 0
    let: dict[str, Any] = {}
    solution: CommandTemplate | list[CommandTemplate] = []
    mistakes: list[Mistake] = []


class Group(Struct, frozen=True, forbid_unknown_fields=True):
    """Nodes with a labelled outline around them, such as a quorum."""

    label: Text
    machine: str | list[str]


class Bar(Struct, frozen=True, forbid_unknown_fields=True):
    """One bar of a chart. `value` is a number, or a variable or symbol that gives one."""

    label: Text
    value: int | float | str


class Chart(Struct, frozen=True, forbid_unknown_fields=True):
    """A bar chart below the stage. Its title names the unit."""

    title: Text
    bars: Annotated[list[Bar], Meta(min_length=1, max_length=6)]


class Look(Struct, frozen=True, forbid_unknown_fields=True):
    """What the dashboard highlights during a lesson step.

    messages: the message types to label. Other messages are drawn without a label.
    plain: leave out the protocol's vocabulary, such as ballots, followers and slots.
    """

    machine: str | list[str] = ""
    slot: str | int = ""
    pod: str = ""
    panel: Literal[
        "", "map", "log", "events", "tasks", "inspector", "properties", "time", "operations", "pod"
    ] = ""
    view: Literal["", "map", "messages", "spacetime", "operations", "nodes", "workloads", "why"] = ""
    groups: Annotated[list[Group], Meta(max_length=3)] = []
    messages: list[str] = []
    chart: Chart | None = None
    scores: bool = True
    plain: bool = False
    property: Property = ""


class Conclusion(Struct, frozen=True, forbid_unknown_fields=True):
    """A script's own wording of an experiment's result.

    verdict: what it says of the second design, which must be what was measured.
    say, price: may say that the main figure moved that way in `{count}` of `{runs}` runs.
    """

    verdict: Literal["better", "worse", "mixed"]
    say: Text
    price: Text = ""


class Step(Struct, frozen=True, forbid_unknown_fields=True):
    """One step of a script. `Player` defines the order in which the fields take effect.

    say: the caption.
    let: variables for this and later steps.
    do: commands, applied atomically.
    gap_s: apply them one at a time instead, and let this many virtual seconds pass after each.
    until: conditions to wait for. `wait` is a synonym.
    within_s: the timeout of that wait, in virtual seconds.
    rest_s: virtual seconds to let pass after the wait.
    claim: conditions that must hold at the end of the step.
    quote: a Kubernetes message to show under the caption. Demos only.
    notes: for the speaker. Demos only.
    experiment, conclusion: show the result of this built-in experiment in place of the stage. Talks only.
    look: what to highlight. Demos support `machine`, `panel`, `messages`, `slot` and `pod`.
    chapter, phase, parts, service: see `TalkStep` and `StepSubject`. Talks only.
    chart, diagram: show this chart, or the Messages diagram, of the last `span_s` seconds. Talks only.
    live: the commands that a live slide offers as buttons. The recording does not apply them. Talks only.
    title: a heading.
    format, text_only: see `TalkStep`. Talks only.
    ask, answers: a question about the next step. Lessons only.
    watch, exercise: what to watch while the step plays, and a task for the student. Lessons only.
    goals: the checklist of the exercise. The lesson continues from the end of their solutions.
    hint, explanation: shown on request, and once the exercise is solved.
    actions: the commands that the exercise offers as buttons.
    mistakes: those that apply throughout the exercise.
    allows: which commands an attempt may use besides those of its solution and buttons (see `lessons.allowed`).
    """

    say: Text = ""
    let: dict[str, Any] = {}
    do: CommandTemplate | list[CommandTemplate] = []
    gap_s: Seconds = 0
    until: Conditions = {}
    wait: Conditions = {}
    within_s: Seconds = 20
    rest_s: Seconds = 0
    claim: Conditions = {}
    quote: str = ""
    notes: Text = ""
    experiment: Property = ""
    conclusion: Conclusion | None = None
    chart: str = ""
    diagram: bool = False
    span_s: Annotated[float, Meta(ge=0, le=86_400)] = 0
    live: CommandTemplate | list[CommandTemplate] = []
    look: Look = Look()
    ask: Text = ""
    answers: Annotated[list[Answer], Meta(max_length=6)] = []
    title: Text = ""
    watch: Text = ""
    exercise: Text = ""
    goals: Annotated[list[Goal], Meta(max_length=6)] = []
    hint: Text = ""
    explanation: Text = ""
    actions: CommandTemplate | list[CommandTemplate] = []
    mistakes: list[Mistake] = []
    allows: Literal["", "ordering", "reversible"] = ""
    format: Format | None = None
    text_only: bool = False
    chapter: Text = ""
    phase: Text = ""
    parts: Annotated[list[Part], Meta(max_length=4)] = []
    service: str = ""

    @property
    def commands(self) -> list[CommandTemplate]:
        """`do` as a list."""
        return as_list(self.do)


def as_list(commands: CommandTemplate | list[CommandTemplate]) -> list[CommandTemplate]:
    """Return a field that holds one command or several as a list."""
    return commands if isinstance(commands, list) else [commands] if commands else []


def localize(text: Text, language: str) -> str:
    """Return a text in `language`, falling back to English."""
    return text if isinstance(text, str) else text.get(language, text[ENGLISH])


def translations(text: Text) -> Translations:
    """Return a text in every language."""
    return {language: localize(text, language) for language in LANGUAGES}
