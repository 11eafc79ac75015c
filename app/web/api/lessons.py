"""Lessons: which there are, and the run and the moments of one that was opened."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify, make_response
from pydantic import BaseModel, ConfigDict, Field, model_validator

from app.lessons.lesson import Text, in_language
from app.server.lessons import Lessons, Opened
from app.server.service import Synod
from app.web.access import driver_only, watchers
from app.web.api import blueprint
from app.web.api.models import Strict
from app.words.language import LANGUAGES
from app.words.phrases import retold

Spoken = dict[str, str]


class LessonPath(Strict):
    """A lesson."""

    lesson: str = Field(max_length=64)


class OpenLesson(Strict):
    """retry: play the lesson again if it failed. The body is optional."""

    model_config = ConfigDict(openapi_extra={"required": False})  # type: ignore[typeddict-unknown-key]

    retry: bool = False

    @model_validator(mode="before")
    @classmethod
    def _default_body(cls, body: Any) -> Any:
        return {} if body is None else body


class LessonLook(BaseModel):
    """Where to look: machines, a slot of the log, a pod, a part of the page, a view beside the map; "" for none."""

    machine: list[str]
    slot: str | int
    pod: str
    panel: str
    view: str


class LessonQuestion(BaseModel):
    """right: which of the answers, from 0, the simulation has shown to be right in the step that follows."""

    say: Spoken
    answers: list[Spoken]
    right: int


class LessonStep(BaseModel):
    """From at_us on, after the entry seq, what it says is true."""

    at_us: int
    seq: int
    say: Spoken
    look: LessonLook
    question: LessonQuestion | None


class LessonModel(BaseModel):
    """A lesson, its texts by language. after: ids of those to take before. length: how many steps it has.

    state: `done` once it has been played; then there are its run and steps, and until then there are none.
    sentence: why it failed.
    """

    id: str
    title: Spoken
    about: Spoken
    after: list[str]
    length: int
    speed: float
    state: Literal["new", "running", "done", "failed"]
    reached_ppm: int
    sentence: str
    run: str
    steps: list[LessonStep]


class LessonList(BaseModel):
    """problems: a sentence for each of one's own lessons that cannot be read."""

    lessons: list[LessonModel]
    problems: list[str]


def lessons_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("lessons", "Lessons, played once and then walked through.")
    lessons = Lessons(synod)

    @api.get("/lessons", responses={200: LessonList})
    @watchers
    def list_lessons() -> Response:
        """All lessons, in the order in which to take them."""
        found, problems = lessons.all()
        return jsonify(
            lessons=[{**_plain(one), "steps": []} for one in found], problems=[*map(retold, problems)]
        )

    @api.get("/lessons/<lesson>", responses={200: LessonModel})
    @watchers
    def get_lesson(path: LessonPath) -> Response:
        """One lesson; with its steps once somebody has opened it."""
        return jsonify(_plain(lessons.get(path.lesson)))

    @api.post("/lessons/<lesson>/open", responses={202: LessonModel})
    @driver_only
    def open_lesson(path: LessonPath, body: OpenLesson) -> Response:
        """Play a lesson once. Poll until its state is `done` or `failed`; `{"retry": true}` restarts a failed one."""
        return make_response(jsonify(_plain(lessons.open(path.lesson, body.retry))), 202)

    return api


def _plain(opened: Opened) -> dict[str, Any]:
    lesson, played = opened.read.lesson, opened.played
    return {
        "id": lesson.id,
        "title": _spoken(lesson.title),
        "about": _spoken(lesson.about),
        "after": lesson.after,
        "length": len(lesson.steps),
        "speed": lesson.speed,
        "state": opened.state,
        "reached_ppm": opened.reached_ppm,
        "sentence": retold(opened.sentence),
        "run": opened.run,
        "steps": [] if played is None else msgspec.to_builtins(played.steps),
    }


def _spoken(text: Text) -> Spoken:
    return {language: in_language(text, language) for language in LANGUAGES}
