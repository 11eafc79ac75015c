"""The lesson file format."""

from __future__ import annotations

from typing import Annotated, Literal

from msgspec import Meta, Struct

from app.environment.manual import Topic, manual_url
from app.scenarios import Scenario, ScenarioError, load_shipped
from app.scenarios.document import BYTES_MAX, Where, read_document
from app.scenarios.kinds import wrong_kind_message
from app.teaching.script.cluster import LESSON_PREFIX, DedicatedCluster
from app.teaching.script.conditions import SCOPE_FIELDS
from app.teaching.script.errors import ScriptError
from app.teaching.script.schema import EXERCISE_FIELDS, TALK_FIELDS, Name, Step, Text
from app.teaching.script.source import Source, check_script, unreadable
from app.world.registry import MESSAGES

MESSAGE_TYPES = sorted({message.KIND for message in MESSAGES.values()})
SCENARIO_NAME_MAX = 63
Track = Literal["", "basics", "paxos", "raft", "kubernetes"]
RESERVED_NAMES = frozenset(
    {"leader", "followers", "follower", "majority_to_lose", "smaller_side", "larger_side", "down"}
    | {"node_of_job", "running", "slot", "slot_of", "key", "decision"}
)
"""The symbols of format 1. Later ones may be shadowed by `let`, so that adding a symbol breaks no lesson."""


class Lesson(Struct, frozen=True, forbid_unknown_fields=True):
    """A script that is read step by step.

    scenario, cluster: a built-in scenario or a dedicated cluster. Exactly one is required.
    speed: the playback speed. The dashboard plays long steps faster.
    after: the IDs of prerequisite lessons.
    track: the part of the course in which the lesson is listed.
    replaces: the ID of each lesson that was merged into this one -> for each of its steps, the step that links lead to.
    """

    format: Literal[1]
    id: Name
    title: Text
    about: Text
    steps: Annotated[list[Step], Meta(min_length=1, max_length=60)]
    scenario: str = ""
    cluster: DedicatedCluster | None = None
    seed: Annotated[int, Meta(ge=0, le=(1 << 53) - 1)] = 42
    speed: Annotated[float, Meta(ge=0.05, le=10)] = 1
    after: list[Name] = []
    track: Track = ""
    replaces: dict[Name, list[Annotated[int, Meta(ge=1)]]] = {}


class LessonFile(Struct, frozen=True):
    """A validated lesson with its scenario and its source."""

    lesson: Lesson
    scenario: Scenario
    source: Source


def parse_lesson(text: str, name: str) -> LessonFile:
    """Parse and validate a lesson. `name` is the file name for error messages. Raises ScriptError."""
    if len(text) > BYTES_MAX:
        raise ScriptError("script-too-long", file=name, length=f"{len(text):,}", limit=f"{BYTES_MAX:,}")
    try:
        document, lines = read_document(text, name)
    except ScenarioError as error:
        raise unreadable(error) from None
    if problem := wrong_kind_message(document, "error-kind-lesson"):
        raise ScriptError("script-wrong-kind", file=name, error=problem)
    source = Source(name, text, lines)
    lesson = source.convert(document, Lesson, manual_url(Topic.SCRIPTS))
    with source.locating_errors():
        check_script(lesson.title, lesson.about, lesson.steps, unsupported=TALK_FIELDS)
        for index, step in enumerate(lesson.steps):
            _check_step(step, ("steps", index), is_last=index + 1 == len(lesson.steps))
            _check_exercise(step, ("steps", index))
        return LessonFile(lesson, _build_scenario(lesson), source)


def _build_scenario(lesson: Lesson) -> Scenario:
    field = "cluster" if lesson.cluster else "scenario"
    if bool(lesson.scenario) == bool(lesson.cluster):
        raise ScriptError("script-scenario-or-cluster").at(field)
    try:
        if lesson.cluster is None:
            return load_shipped(lesson.scenario)
        name = (LESSON_PREFIX + lesson.id)[:SCENARIO_NAME_MAX].rstrip("-")
        return lesson.cluster.to_scenario(name, "A cluster for one lesson.")
    except ScenarioError as error:
        raise unreadable(error).at(field) from None


def _check_step(step: Step, where: Where, is_last: bool) -> None:
    if not step.say:
        raise ScriptError("script-caption-missing").at(*where)
    if bool(step.ask) != bool(step.answers):
        raise ScriptError("script-question-incomplete").at(*where)
    if step.ask and len(step.answers) < 2:
        raise ScriptError("script-too-few-answers").at(*where, "answers")
    marked = sum(answer.correct for answer in step.answers)
    if marked > 1:
        raise ScriptError("script-right-answers", count=marked).at(*where, "answers")
    if step.ask and not marked and all(answer.when is None for answer in step.answers):
        raise ScriptError("script-answer-unmarked").at(*where, "answers")
    if step.ask and is_last and not step.goals:
        raise ScriptError("script-question-in-last-step").at(*where, "ask")
    for index, kind in enumerate(step.look.messages):
        if kind not in MESSAGE_TYPES:
            error = ScriptError("script-message-unknown", type=kind, available=", ".join(MESSAGE_TYPES))
            raise error.at(*where, "look", "messages", index)
    for name in sorted(RESERVED_NAMES & step.let.keys()):
        raise ScriptError("script-name-reserved", symbol=f"${name}").at(*where, "let", name)


def _check_exercise(step: Step, where: Where) -> None:
    if step.goals and not step.exercise:
        raise ScriptError("script-field-requires", field="goals", other="exercise").at(*where, "goals")
    for field in EXERCISE_FIELDS:
        if getattr(step, field) and not step.goals:
            raise ScriptError("script-field-requires", field=field, other="goals").at(*where, field)
    if step.goals and not any(goal.solution for goal in step.goals):
        raise ScriptError("script-solution-missing").at(*where, "goals")
    for index, goal in enumerate(step.goals):
        if not {*goal.when, *goal.during}.difference(SCOPE_FIELDS):
            raise ScriptError("script-goal-empty").at(*where, "goals", index)
        for name in sorted(RESERVED_NAMES & goal.let.keys()):
            raise ScriptError("script-name-reserved", symbol=f"${name}").at(
                *where, "goals", index, "let", name
            )
