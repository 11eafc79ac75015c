"""REST routes to list and open lessons."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify, make_response
from pydantic import BaseModel, ConfigDict, Field, model_validator

from app.server.service import Synod
from app.teaching.demos.demo import ID_PREFIX
from app.teaching.demos.library import known_demos
from app.teaching.learn_index import learn_index
from app.teaching.lessons.lesson import Track
from app.teaching.script.schema import Translations
from app.web.access import reader
from app.web.api import blueprint
from app.web.api.models import RunPath, Strict
from app.web.api.talks import Talk
from app.web.route_access import Access, Grant, InPoll, Permission


class LessonPath(Strict):
    """The ID of a lesson, or `demo:ID` for a demo file."""

    lesson: str = Field(max_length=105)


class OpenLesson(Strict):
    """retry: play the lesson again if it failed. The body is optional."""

    model_config = ConfigDict(openapi_extra={"required": False})  # type: ignore[typeddict-unknown-key]

    retry: bool = False

    @model_validator(mode="before")
    @classmethod
    def _default_body(cls, body: Any) -> Any:
        return {} if body is None else body


class LessonGroup(BaseModel):
    """Nodes to outline together, such as a quorum."""

    label: Translations
    machine: list[str]


class LessonBar(BaseModel):
    """One bar of a chart."""

    label: Translations
    value: float


class LessonChart(BaseModel):
    """A bar chart of values that the lesson has measured."""

    title: Translations
    bars: list[LessonBar]


class LessonLook(BaseModel):
    """What to highlight: nodes, a log slot, a pod, a panel, and a view to show instead of the map. "" means none.

    messages: the message types to label.
    """

    machine: list[str]
    slot: str | int
    pod: str
    panel: str
    view: str
    groups: list[LessonGroup]
    messages: list[str]
    chart: LessonChart | None = None
    property: str = ""
    scores: bool = True
    plain: bool = False


class LessonQuestion(BaseModel):
    """right: the index of the answer that the simulation confirms in the next step, or in the step's exercise.

    feedback: one text per answer, which may be empty. For the question of `poll_step`, right is -1 and feedback is empty.
    """

    say: Translations
    answers: list[Translations]
    right: int
    feedback: list[Translations]


class LessonMove(BaseModel):
    """A command of a recorded solution."""

    at_us: int
    seq: int
    command: dict[str, Any]


class LessonGoal(BaseModel):
    """An item of an exercise's checklist. The recorded solution meets it at met_us. for_us: how long its state must last."""

    say: Translations
    met_us: int
    solution: list[LessonMove]
    for_us: int = 0


class LessonCheck(BaseModel):
    """A checked exercise. The lesson's run plays its solution from the step's time to until_us.

    actions: the commands to offer as buttons.
    """

    goals: list[LessonGoal]
    hint: Translations
    explanation: Translations
    actions: list[dict[str, Any]]
    until_us: int


class LessonStep(BaseModel):
    """A step whose caption describes the run at at_us, after entry seq.

    title, watch, exercise: a heading, what to watch while the step plays, and a task for the student. They may be empty.
    """

    at_us: int
    seq: int
    say: Translations
    look: LessonLook
    question: LessonQuestion | None
    title: Translations
    watch: Translations
    exercise: Translations
    check: LessonCheck | None


class LessonModel(BaseModel):
    """A lesson, with texts keyed by language. after: the IDs of its prerequisites. length: the number of steps.

    track: the part of the course, or "" for none. minutes: the estimated time to take the lesson.
    state: `done` once it has been recorded; until then, run and steps are empty.
    sentence: the error message if it failed. failed_run: the run up to that error, or "".
    replaces: the ID of each lesson that was merged into this one -> the new number of each of its steps.
    talk: the steps of a demo, without notes.
    poll_step: while the class votes on a question, its step, counted from 1. A student gets no solution or later step.
    """

    id: str
    title: Translations
    about: Translations
    after: list[str]
    track: Track = ""
    length: int
    minutes: int = 0
    speed: float
    state: Literal["new", "running", "done", "failed"]
    reached_ppm: int
    sentence: str
    run: str
    failed_run: str = ""
    replaces: dict[str, list[int]] = {}
    steps: list[LessonStep]
    talk: Talk | None = None
    poll_step: int = 0


class LessonList(BaseModel):
    """problems: an error message for each invalid file in SYNOD_LESSONS."""

    lessons: list[LessonModel]
    problems: list[str]


class CommonQuestion(BaseModel):
    """A question, and the step of a lesson or talk that answers it, counted from 1.

    title, heading: those of the lesson and of the step. The heading is empty if the whole lesson is the answer.
    keywords: other words that a reader may search for, in all languages.
    """

    ask: Translations
    keywords: str
    lesson: str
    step: int
    title: Translations
    heading: Translations


class StepTerms(BaseModel):
    """The terms that a step of a lesson defines, by language."""

    lesson: str
    step: int
    terms: dict[str, list[str]]


class LearnIndex(BaseModel):
    """What Learn's search knows besides the titles."""

    questions: list[CommonQuestion]
    terms: list[StepTerms]


class ExerciseTurn(BaseModel):
    """The progress on the next goal. since_us: since when its state has lasted. interrupted_us: how long it did before.

    early: the goal was reached before its turn, which does not count.
    """

    since_us: int | None
    interrupted_us: int
    early: bool


class ExerciseResult(BaseModel):
    """An attempt at the exercise of a step, counted from 1. met_us: the time at which each goal so far was met.

    state: `none` if the run is not an attempt, and `checking` if the check is incomplete and should be requested again.
    mistake: why the attempt has failed.
    """

    lesson: str
    step: int
    state: Literal["none", "open", "checking", "solved", "failed", "expired"]
    met_us: list[int]
    turn: ExerciseTurn | None = None
    mistake: Translations | None = None


def _up_to_question(lesson: dict[str, Any], step: int) -> dict[str, Any]:
    """Remove the solution of a step's question, that of its exercise, and the later steps."""
    *earlier, asked = lesson["steps"][:step]
    question = asked["question"] | {"right": -1, "feedback": []}
    return lesson | {"steps": [*earlier, asked | {"question": question, "check": None}], "poll_step": step}


def _opened(synod: Synod, name: str, retry: bool = False) -> dict[str, Any]:
    """Open a lesson or a demo, and return as much of it as the reader may see."""
    if name.startswith(ID_PREFIX):
        return synod.demos.open(name.removeprefix(ID_PREFIX), retry)
    status = synod.lessons.open(name, retry)
    withheld = synod.classroom.withheld_from(reader(), status.run) if status.run else None
    question = withheld and withheld.question
    return _up_to_question(status.to_json(), question.stored.step) if question else status.to_json()


def lessons_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("lessons", "Scripts that are recorded once and read step by step.")
    lessons = synod.lessons

    @api.get("/lessons", responses={200: LessonList})
    @Access(Permission.WATCH, Grant.READ)
    def list_lessons() -> Response:
        """List the lessons in course order."""
        found, problems = lessons.all()
        return jsonify(lessons=[{**status.to_json(), "steps": []} for status in found], problems=problems)

    @api.get("/learn-index", responses={200: LearnIndex})
    @Access(Permission.WATCH, Grant.READ)
    def get_learn_index() -> Response:
        """List the common questions, and the terms that the lessons define."""
        course = [status.file.lesson for status in lessons.all()[0]]
        return jsonify(learn_index(course, [file.demo for file in known_demos().values()]))

    @api.get("/lessons/<lesson>", responses={200: LessonModel})
    @Access(Permission.WATCH, Grant.READ)
    def get_lesson(path: LessonPath) -> Response:
        """Get a lesson, with its steps. Poll while its state is `running`."""
        return jsonify(_opened(synod, path.lesson))

    @api.post("/lessons/<lesson>/open", responses={202: LessonModel})
    @Access(Permission.DRIVE, Grant.SHARED)
    def open_lesson(path: LessonPath, body: OpenLesson) -> Response:
        """Play a lesson once. Poll until its state is `done` or `failed`; `{"retry": true}` restarts a failed one."""
        return make_response(jsonify(_opened(synod, path.lesson, body.retry)), 202)

    @api.get("/runs/<run>/exercise", responses={200: ExerciseResult})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY, queues=True)
    def get_exercise(path: RunPath) -> Response:
        """Replay an attempt at a lesson's exercise and return the goals that it has met."""
        attempt = synod.exercises.check(path.run)
        if attempt is None:
            return jsonify(lesson="", step=0, state="none", met_us=[])
        return jsonify(lesson=attempt.lesson, step=attempt.step, **msgspec.to_builtins(attempt.result))

    return api
