"""The REST routes for practice questions."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.scenarios import stored_scenario
from app.server.common.offload import call_in_thread
from app.server.service import Synod
from app.teaching.practice import generate, questions_about
from app.web.api import blueprint
from app.web.api.models import Query, RunPath
from app.web.route_access import Access, Grant, Permission

PracticeKind = Literal["election", "safe-entries", "proposal", "proposed-value"]
SEED_MAX = 999_999_999


class PracticePath(Query):
    """The same kind and seed always give the same question."""

    kind: PracticeKind
    seed: int = Field(ge=0, le=SEED_MAX)


class PracticeSituation(BaseModel):
    """A scenario that starts in the question's state."""

    extends: str
    replicas: int
    initial: dict[str, dict[str, Any]]


class PracticeChoice(BaseModel):
    """One possible answer."""

    text: str
    correct: bool


class PracticeQuestion(BaseModel):
    """multiple: any number of the choices may be correct, instead of exactly one.

    opening: the commands to submit first when playing the situation.
    """

    situation: PracticeSituation
    text: str
    multiple: bool
    choices: list[PracticeChoice]
    explanation: list[str]
    opening: list[dict[str, Any]]


class RunQuestions(BaseModel):
    """scenario_yaml: the run's scenario, for starting again, or "" if it has no given state or question."""

    questions: list[PracticeQuestion]
    scenario_yaml: str


def practice_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("practice", "Questions generated from a seed, and answered by the simulation.")

    @api.get("/practice/<kind>/<seed>", responses={200: PracticeQuestion})
    @Access(Permission.WATCH, Grant.READ)
    def get_practice_question(path: PracticePath) -> Response:
        """Generate a practice question, with its answer."""
        return jsonify(msgspec.to_builtins(generate(path.kind, path.seed)))

    @api.get("/runs/<run>/practice", responses={200: RunQuestions})
    @Access(Permission.READ_RUN, Grant.READ, queues=True)
    def get_run_questions(path: RunPath) -> Response:
        """Get the practice questions about the given state in which a run started, with their answers."""
        text = synod.runs.stored(path.run).scenario_text
        if not (plain := msgspec.json.decode(text)).get("initial") and not plain.get("question"):
            return jsonify(questions=[], scenario_yaml="")
        questions = call_in_thread(lambda: questions_about(stored_scenario(plain)))
        return jsonify(questions=msgspec.to_builtins(questions), scenario_yaml=text)

    return api
