"""REST routes to list, start and score challenges."""

from __future__ import annotations

from itertools import pairwise
from typing import Any, Literal

from flask import Response, jsonify, make_response
from pydantic import BaseModel, Field

from app.i18n.language import current_locale
from app.server.jobs.job import NEW_RUN
from app.server.service import Synod
from app.teaching.challenges.challenge import Challenge, builtin_challenges
from app.teaching.challenges.score import Score
from app.teaching.challenges.summary import describe_score, with_version_note
from app.teaching.script.schema import localize
from app.web.api import blueprint
from app.web.api.models import RunMeta, RunPath, Strict
from app.web.route_access import Access, Grant, InPoll, Permission


class ChallengePath(Strict):
    """The ID of a challenge."""

    challenge: str = Field(max_length=64)


class ChallengeModel(BaseModel):
    """may: the allowed command types. most: the command limit, or 0 for none.

    The player has lasts_us, starting at begins_us. objects: what to repair, such as `Deployment/default/shop`.
    explanation: why a solution works. next: the ID of the next challenge, or "".
    """

    id: str
    title: str
    goal: str
    hint: str
    explanation: str
    next: str
    may: list[str]
    most: int
    objects: list[str]
    begins_us: int
    lasts_us: int


class ChallengeList(BaseModel):
    """The challenges, easiest first."""

    challenges: list[ChallengeModel]


class ScoreModel(BaseModel):
    """used: the number of commands. at_us: the time since the player's turn began. state: void if the rules were broken.

    recorded_version, scored_version: the simulation versions that the attempt was made and scored with.
    """

    state: Literal["playing", "won", "missed", "void"]
    sentence: str
    figure: int
    used: int
    at_us: int
    recorded_version: str
    scored_version: str


class ChallengeAttempt(BaseModel):
    """Both fields are null if the run is not an attempt at a challenge."""

    challenge: ChallengeModel | None
    score: ScoreModel | None


def challenges_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("challenges", "Goals to reach on a cluster, scored from its event log.")

    @api.get("/challenges", responses={200: ChallengeList})
    @Access(Permission.WATCH, Grant.READ)
    def list_challenges() -> Response:
        """List the challenges, easiest first."""
        return jsonify(challenges=[_challenge_json(challenge) for challenge in builtin_challenges().values()])

    @api.post("/challenges/<challenge>/open", responses={201: RunMeta})
    @Access(Permission.DRIVE, Grant.CREATE, job=NEW_RUN, new_runs=1)
    def open_challenge(path: ChallengePath) -> Response:
        """Create a run for a challenge, paused at the start of the player's turn."""
        return make_response(jsonify(synod.challenges.begin(path.challenge)), 201)

    @api.get("/runs/<run>/challenge", responses={200: ChallengeAttempt})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY, queues=True)
    def get_score(path: RunPath) -> Response:
        """Replay an attempt at a challenge and return its current score."""
        found = synod.challenges.score(path.run)
        if found is None:
            return jsonify(challenge=None, score=None)
        attempt, score = found
        scored = _score_json(score, attempt.version, synod.runs.engine.core_version)
        return jsonify(challenge=_challenge_json(attempt.challenge), score=scored)

    return api


def _challenge_json(challenge: Challenge) -> dict[str, Any]:
    language = current_locale()
    return {
        "id": challenge.id,
        "title": localize(challenge.title, language),
        "goal": localize(challenge.goal, language),
        "hint": localize(challenge.hint, language),
        "explanation": localize(challenge.explanation, language),
        "next": dict(pairwise(builtin_challenges())).get(challenge.id, ""),
        "may": list(challenge.may),
        "most": challenge.most,
        "objects": list(challenge.objects),
        "begins_us": challenge.begins_us,
        "lasts_us": challenge.ends_us - challenge.begins_us,
    }


def _score_json(score: Score, version: str, current_version: str) -> dict[str, Any]:
    return {
        "state": score.state,
        "sentence": with_version_note(describe_score(score), version, current_version),
        "figure": score.figure,
        "used": score.used,
        "at_us": score.at_us,
        "recorded_version": version,
        "scored_version": current_version,
    }
