"""Payloads of an audience session: the shared state, each participant's own state, and the presenter console."""

from __future__ import annotations

from typing import Any

import msgspec

from app.runs.live import LiveRun
from app.server.classes.hosted_session import HostedSession
from app.teaching.audience.people import Person
from app.teaching.audience.prediction import OPEN, Prediction
from app.teaching.audience.questions import QUESTIONS
from app.teaching.audience.session import AudienceSession
from app.teaching.audience.stage import AudienceView, summarize_entry

Payload = dict[str, Any]


def shared_state(hosted: HostedSession) -> Payload:
    """Return the complete shared state, so that a phone needs only the latest update."""
    session = hosted.session
    return {
        "number": hosted.number,
        "run": hosted.run,
        "screen": msgspec.to_builtins(hosted.screen),
        "playing": hosted.playing,
        "past": hosted.past is not None,
        "picture": hosted.visible_stage.to_payload(),
        "marks": list(hosted.visible_stage.key_events),
        "said": hosted.caption,
        "asked": _question_state(session.prediction),
        "paused": session.paused,
        "parts": {person.machine: person.name for person in session.people.values() if person.machine}
        if session.control_enabled
        else None,
        "people": len(session.people),
    }


def participant_state(session: AudienceSession, person: Person) -> Payload:
    """Return a participant's own state."""
    prediction = session.prediction
    return {
        "name": person.name,
        "muted": person.muted,
        "part": person.machine,
        "vote": None if prediction is None else prediction.votes.get(person.id),
        "final": prediction is not None and person.student in prediction.final,
        "right": person.correct,
        "asked": person.answered,
    }


def _applicable_questions(hosted: HostedSession) -> list[str]:
    """Return the questions that suit what the audience sees. On a slide, that is a picture from the presenter's page."""
    if not (hosted.past or hosted.following):
        return []
    try:
        return _questions_for(hosted.visible_stage)
    except LookupError, TypeError:
        return []  # The picture is malformed.


def questions_about(live: LiveRun | None) -> list[str]:
    """Return the questions to offer for a run that the audience does not see yet. If it is not live, any may suit."""
    return list(QUESTIONS) if live is None else _questions_for(AudienceView(live.frames.keyframe().view))


def _questions_for(stage: AudienceView) -> list[str]:
    return [name for name, question in QUESTIONS.items() if question.options(stage.state)]


def presenter_state(hosted: HostedSession) -> Payload:
    """Return the state of the presenter console: names, votes and assigned machines."""
    session = hosted.session
    prediction = session.prediction
    return {
        "code": session.code,
        "run": hosted.run,
        "paused": session.paused,
        "parts": session.control_enabled,
        "questions": _applicable_questions(hosted),
        "asked": None
        if prediction is None
        else {**(_question_state(prediction) or {}), "votes": list(prediction.votes.items())},
        "people": [
            {
                "id": person.id,
                "name": person.name,
                "student": bool(person.student),
                "here": person.disconnected_s is None,
                "muted": person.muted,
                "part": person.machine,
                "right": person.correct,
                "asked": person.answered,
            }
            for person in session.people.values()
        ],
    }


def _question_state(prediction: Prediction | None) -> Payload | None:
    """Format the current question. Vote counts are hidden while it is open."""
    if prediction is None:
        return None
    lesson = prediction.lesson
    counts = dict.fromkeys(prediction.options, 0)
    for option in prediction.votes.values():
        counts[option] += 1
    return {
        "id": prediction.opened_at,
        "number": prediction.number,
        "question": prediction.question.name,
        "options": list(prediction.options),
        "lesson": None
        if lesson is None
        else {"key": lesson.key, "say": lesson.say, "answers": lesson.answers, "reason": lesson.reason},
        "state": prediction.state,
        "counts": None if prediction.state == OPEN else list(counts.values()),
        "answer": prediction.answer,
        "proof": None if prediction.result is None else summarize_entry(prediction.result.proof),
    }
