"""Save audience sessions with their participants and polls, and restore them after a restart."""

from __future__ import annotations

import time
from datetime import UTC, datetime, timedelta

import msgspec
from msgspec import Struct

from app.history.audiences import Audiences
from app.history.timestamps import utc_now
from app.server.classes.hosted_session import HostedSession
from app.server.streaming.audience import Screen
from app.teaching.audience.people import Person
from app.teaching.audience.prediction import Lesson, Prediction
from app.teaching.audience.questions import QUESTIONS
from app.teaching.audience.questions.base import Resolution
from app.teaching.audience.session import LESSON_QUESTION, AudienceSession
from app.world.wire import decode_entry, encode_entry

KEEP = timedelta(days=1)
"""A session that has not changed for this long is deleted at the next start."""
INTERVAL_S = 2.0
"""How often the position of an unanswered question is saved, and a failed write is retried."""


class SavedPerson(Struct):
    id: int
    key: str
    name: str
    muted: bool
    machine: str
    correct: int
    answered: int
    student: str = ""


class SavedPrediction(Struct):
    """proof: the wire form of the entry that proves the answer, if there is one."""

    number: int
    question: str
    options: tuple[str, ...]
    from_us: int
    lesson: Lesson | None
    state: str
    votes: dict[int, str]
    answer: str
    proof: bytes
    opened_at: str = ""


class SavedSession(Struct):
    """seq: the last entry of the run that the question was checked against."""

    code: str
    run: str
    seq: int
    people: list[SavedPerson]
    banned: set[str]
    paused: bool
    control_enabled: bool
    last_person: int
    last_question: int
    prediction: SavedPrediction | None
    classroom: int = 0
    screen: Screen | None = None
    left_muted: set[str] = set()


class SavedSessions:
    """Keeps the database up to date with the open sessions. Called in the run loop."""

    def __init__(self, table: Audiences) -> None:
        self._table = table
        self._saved: dict[str, tuple[object, float]] = {}
        self._retry_s = 0.0

    def restore(self) -> tuple[list[HostedSession], list[HostedSession]]:
        """Return the open sessions, and the expired ones that have students. Raises DatabaseUnavailableError.

        Those may hold the only copy of a vote, so they stay until `release`. `save` deletes the other expired ones.
        """
        oldest = (datetime.now(UTC) - KEEP).isoformat()
        current: list[HostedSession] = []
        expired: list[HostedSession] = []
        for code, state, updated_at in self._table.all():
            try:
                hosted = _restore(msgspec.json.decode(state, type=SavedSession))
            except msgspec.MsgspecError, KeyError:
                # It refers to a question or an event that this version does not have.
                if updated_at < oldest:
                    self._saved[code] = None, 0.0
                continue
            if updated_at >= oldest:
                current.append(hosted)
            elif any(person.student for person in hosted.session.people.values()):
                expired.append(hosted)
                continue
            self._saved[code] = _version(hosted), time.monotonic()
        return current, expired

    def release(self, hosted: HostedSession) -> None:
        """Let `save` delete a restored session unless it is open."""
        self._saved.setdefault(hosted.session.code, (None, 0.0))

    def save(self, sessions: dict[str, HostedSession]) -> None:
        """Write the changed sessions and delete the ended ones. Sessions carry on if the database is unavailable."""
        now_s = time.monotonic()
        if now_s < self._retry_s:
            return
        try:
            for code in self._saved.keys() - sessions.keys():
                self._table.delete(code)
                del self._saved[code]
            for code, hosted in sessions.items():
                saved, saved_s = self._saved.get(code, (None, now_s))
                if _version(hosted) != saved or (
                    hosted.playing and hosted.session.pending and now_s > saved_s + INTERVAL_S
                ):
                    self.write(hosted)
        except OSError:
            self._retry_s = time.monotonic() + INTERVAL_S

    def write(self, hosted: HostedSession) -> None:
        """Write one session now. Raises DatabaseUnavailableError."""
        code, version = hosted.session.code, _version(hosted)
        self._table.put(code, msgspec.json.encode(_capture(hosted)).decode())
        self._saved[code] = version, time.monotonic()


def _version(hosted: HostedSession) -> object:
    """Return a value that changes whenever the session must be saved. Rewinding does not change it."""
    screen = hosted.screen and msgspec.structs.replace(hosted.screen, at_us=None)
    return hosted.run, hosted.session.changes, hosted.classroom, screen


def _capture(hosted: HostedSession) -> SavedSession:
    session, prediction = hosted.session, hosted.session.prediction
    return SavedSession(
        code=session.code,
        run=hosted.run,
        seq=hosted.seq,
        people=[
            msgspec.convert(person, SavedPerson, from_attributes=True) for person in session.people.values()
        ],
        banned=session.banned,
        left_muted=session.left_muted,
        paused=session.paused,
        control_enabled=session.control_enabled,
        last_person=session.last_person,
        last_question=session.last_question,
        prediction=None if prediction is None else _capture_prediction(prediction),
        classroom=hosted.classroom,
        screen=hosted.screen,
    )


def _capture_prediction(prediction: Prediction) -> SavedPrediction:
    return SavedPrediction(
        number=prediction.number,
        question=prediction.question.name,
        options=prediction.options,
        from_us=prediction.from_us,
        lesson=prediction.lesson,
        state=prediction.state,
        votes=prediction.votes,
        answer=prediction.answer,
        proof=b"" if prediction.result is None else encode_entry(prediction.result.proof),
        opened_at=prediction.opened_at,
    )


def _restore(saved: SavedSession) -> HostedSession:
    """Rebuild a session whose participants and presenter have all just disconnected."""
    session, now_s = AudienceSession(saved.code), time.monotonic()
    session.banned, session.paused, session.control_enabled = (
        saved.banned,
        saved.paused,
        saved.control_enabled,
    )
    session.left_muted = saved.left_muted
    session.last_person, session.last_question = saved.last_person, saved.last_question
    for item in saved.people:
        person = session.people[item.key] = Person(item.id, item.key, item.name, item.student)
        person.muted, person.machine, person.disconnected_s = item.muted, item.machine, now_s
        person.correct, person.answered = item.correct, item.answered
    if saved.prediction is not None:
        session.prediction = _restore_prediction(saved.prediction)
    hosted = HostedSession(session, saved.run, saved.seq)
    hosted.unattended_since_s, hosted.classroom, hosted.screen = now_s, saved.classroom, saved.screen
    return hosted


def _restore_prediction(saved: SavedPrediction) -> Prediction:
    question = QUESTIONS[saved.question] if saved.lesson is None else LESSON_QUESTION
    prediction = Prediction(saved.number, question, saved.options, saved.from_us, saved.lesson)
    prediction.state, prediction.votes, prediction.answer = saved.state, saved.votes, saved.answer
    prediction.opened_at = saved.opened_at or utc_now()
    if saved.proof:
        prediction.result = Resolution(saved.answer, decode_entry(saved.proof))
    return prediction
