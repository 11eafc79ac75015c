"""Challenges: which there are, a run to try one on, and what a run has scored."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify, make_response
from pydantic import BaseModel, Field

from app.challenges.challenge import Challenge, shipped_challenges
from app.challenges.score import Score
from app.challenges.told import sentence, with_version_note
from app.lessons.lesson import in_language
from app.server.challenges import Scores, begin_challenge
from app.server.service import Synod
from app.web.access import driver_only, run_readers, watchers
from app.web.api import blueprint
from app.web.api.models import RunMeta, RunPath, Strict
from app.words.language import spoken


class ChallengePath(Strict):
    """A challenge."""

    challenge: str = Field(max_length=64)


class ChallengeModel(BaseModel):
    """may: the commands that it can be met with; most: how many of them. The player has lasts_us from begins_us on."""

    id: str
    title: str
    goal: str
    hint: str
    may: list[str]
    most: int
    begins_us: int
    lasts_us: int


class ChallengeList(BaseModel):
    """In the order in which to try them."""

    challenges: list[ChallengeModel]


class ScoreModel(BaseModel):
    """used: how many commands. at_us: since the player's turn began. state: void if the rules were broken.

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
    """Both null for a run that is no attempt at a challenge."""

    challenge: ChallengeModel | None
    score: ScoreModel | None


def challenges_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("challenges", "Things to bring about on a cluster, scored from its log.")
    scores = Scores(synod)

    @api.get("/challenges", responses={200: ChallengeList})
    @watchers
    def list_challenges() -> Response:
        """All challenges, the easiest first."""
        return jsonify(challenges=[_plain(one) for one in shipped_challenges().values()])

    @api.post("/challenges/<challenge>/open", responses={201: RunMeta})
    @driver_only
    def open_challenge(path: ChallengePath) -> Response:
        """A run that is paused where the player's turn begins."""
        return make_response(jsonify(begin_challenge(synod, path.challenge)), 201)

    @api.get("/runs/<run>/challenge", responses={200: ChallengeAttempt})
    @run_readers
    def get_score(path: RunPath) -> Response:
        """What a run has scored so far, if it is an attempt at a challenge: executed again, and counted from the log."""
        found = scores.of(path.run)
        if found is None:
            return jsonify(challenge=None, score=None)
        attempt, score = found
        scored = _scored(score, attempt.version, synod.engine.core_version)
        return jsonify(challenge=_plain(attempt.challenge), score=scored)

    return api


def _plain(one: Challenge) -> dict[str, Any]:
    language = spoken()
    return {
        "id": one.id,
        "title": in_language(one.title, language),
        "goal": in_language(one.goal, language),
        "hint": in_language(one.hint, language),
        "may": list(one.may),
        "most": one.most,
        "begins_us": one.begins_us,
        "lasts_us": one.ends_us - one.begins_us,
    }


def _scored(score: Score, version: str, current_version: str) -> dict[str, Any]:
    return {
        "state": score.state,
        "sentence": with_version_note(sentence(score), version, current_version),
        "figure": score.figure,
        "used": score.used,
        "at_us": score.at_us,
        "recorded_version": version,
        "scored_version": current_version,
    }
