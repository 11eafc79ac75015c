"""Audience sessions: handle requests from participants and presenters, and send them updates.

A class has one session. Its students take part with their token, and guests with the session's code.
"""

from __future__ import annotations

import re
import secrets
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any, TypeVar

import msgspec
from limits import RateLimitItemPerMinute
from limits.strategies import FixedWindowRateLimiter

from app.history.audiences import Audiences
from app.history.classes import StoredQuestion
from app.history.database import DatabaseUnavailableError
from app.history.timestamps import utc_now
from app.runs.registry import ALPHABET, TooManyRunsError
from app.server.classes.answers import LessonQuestion
from app.server.classes.audience_views import (
    participant_state,
    presenter_state,
    questions_about,
    shared_state,
)
from app.server.classes.classroom import Classroom, Withheld
from app.server.classes.hosted_session import HostedSession
from app.server.classes.polls import ClassPolls
from app.server.classes.saved_sessions import SavedSessions
from app.server.common.errors import RefusedError, refused_dict
from app.server.common.rate_counters import RateCounters
from app.server.control import RunControl
from app.server.streaming.audience import (
    Act,
    Ask,
    CloseVoting,
    ControlMachine,
    DiscardVotes,
    Enter,
    Guest,
    Host,
    Kick,
    Mute,
    PresenterView,
    Screen,
    SetRules,
    Vote,
)
from app.server.streaming.hub import Transport
from app.server.streaming.validation import ID_MAX, is_id
from app.teaching.audience.people import Person
from app.teaching.audience.prediction import OPEN, Lesson
from app.teaching.audience.questions import QUESTIONS
from app.teaching.audience.session import AudienceSession
from app.teaching.audience.stage import AudienceView
from app.vocabulary.base import Refused
from app.vocabulary.sender import Sender

Response = dict[str, Any]
T = TypeVar("T")
CODE_LENGTH = 5
CODE = re.compile(rf"[{ALPHABET.upper()}]{{{CODE_LENGTH}}}")
SESSIONS_MAX = 16
WRONG_CODES = RateLimitItemPerMinute(60)
"""The limit per address, which a whole lecture hall may share."""
SAME_CODE = RateLimitItemPerMinute(1)
"""Repeating a wrong code reveals nothing, so it counts once. After a restart, phones may reconnect before the
presenter.
"""
TICK_S = 0.25
PRESENTER_TIMEOUT_S = 900.0
"""How long a session waits for its presenter to reconnect."""
ACK_EVERY = 4
"""Phones acknowledge every fourth update."""
WINDOW = 12
"""A phone with more unacknowledged updates than this gets no more until it catches up; then it gets the latest."""


class AudienceService:
    """Implements `streaming.audience.Backend`. Sessions are accessed in the run loop. Errors are returned, not raised."""

    def __init__(self, runs: RunControl, classroom: Classroom, transport: Transport) -> None:
        self._runs, self._classroom, self._transport = runs, classroom, transport
        self._sessions: dict[str, HostedSession] = {}
        self._store: SavedSessions | None = None
        self._limiter = FixedWindowRateLimiter(RateCounters())
        self._ticker: threading.Thread | None = None
        self._polls = ClassPolls(classroom)
        self._restored: list[HostedSession] = []
        """Saved sessions, also expired ones, whose polls have not been compared with the results yet."""
        classroom.audience = self

    def student(self, token: str | None) -> str:
        return self._classroom.student_of(token)

    def role(self, token: str | None) -> str:
        return self._runs.role(token)

    def refusal(self, code: str, **fields: str | int) -> Response:
        return {"ok": False, "refused": refused_dict(Refused(code, dict(fields)))}

    # -- joining and leaving ------------------------------------------------------------------------

    def enter(self, guest: Guest, params: Enter) -> Response:
        """Admit a guest as a new or returning participant."""
        if not self._limiter.test(WRONG_CODES, guest.address):
            return self.refusal("codes-too-often")

        def handle() -> Response | Refused:
            hosted = self._sessions.get(params.code.strip().upper())
            if hosted is None:
                if self._limiter.hit(SAME_CODE, guest.address, params.code[:12].strip().upper()):
                    self._limiter.hit(WRONG_CODES, guest.address)
                return Refused("room-unknown", {"code": params.code[:12]})
            if guest.student and hosted.classroom:
                return self._attend(guest)
            if not (hosted.following or self._follow(hosted) or hosted.presenters):
                return Refused("run-not-ready", {"run": hosted.run})
            self._detach(guest)
            person = hosted.session.enter(params.name, params.key)
            return person if isinstance(person, Refused) else self._admit(guest, hosted, person)

        return self._respond(handle)

    def attend(self, guest: Guest, params: None = None) -> Response:
        """Admit a student to the session of their class, without a code or a name."""
        return self._respond(lambda: self._attend(guest))

    def _attend(self, guest: Guest) -> Response | Refused:
        name = self._classroom.name_of(guest.student)
        if not name:
            return Refused("class-link", {})
        hosted = self._open_class()
        self._detach(guest)
        return self._admit(guest, hosted, hosted.session.enter_student(guest.student, name))

    def _admit(self, guest: Guest, hosted: HostedSession, person: Person) -> Response:
        guest.hosted, guest.person, person.voting_sid = hosted, person, guest.sid
        hosted.phones[guest.sid] = guest
        guest.acknowledged = hosted.number
        self._send_state(hosted, guest)
        return {"you": participant_state(hosted.session, person)}

    def host(self, guest: Guest, params: Host) -> Response:
        """Attach a presenter to this run's session, or move the presenter's existing session to this run."""
        classroom = self._classroom

        def handle() -> Response | Refused:
            if params.run not in self._runs.registry.live:
                self._runs.stored(params.run)
            elif not self._runs.touch_live(params.run).ready:
                return Refused("run-not-ready", {"run": params.run})
            hosted = self._open_class() if classroom.enabled else self._find_or_open(params)
            if isinstance(hosted, Refused):
                return hosted
            self._detach(guest)
            leads = not classroom.enabled or self._lead_class(hosted, guest, params)
            if not classroom.enabled and (params.move or not hosted.presenters):
                hosted.move_to(params.run)
                self._follow(hosted)
            hosted.presenters[guest.sid], hosted.unattended_since_s = guest, None
            guest.hosted = hosted
            settings = self._runs.settings
            address = settings.url or ("" if settings.loopback else self._runs.address)
            response = {"code": hosted.session.code, "address": address, "leads": leads}
            questions = questions_about(self._runs.registry.live.get(params.run))
            return response | {"desk": presenter_state(hosted), "questions": questions}

        self._runs.load(params.run)
        return self._respond(handle)

    def _lead_class(self, hosted: HostedSession, guest: Guest, params: Host) -> bool:
        """Bring the class to a presenter's run if they lead it, and return whether they do.

        Invariant: only this method shows a run because the lecturer is at it, and only for "show" and "present".
        """
        # A page that returns after its session has expired, perhaps the next day, has stopped leading.
        continues = params.how in ("present", "return") and params.code in ("", hosted.session.code)
        is_same_tab = params.tab and params.tab == hosted.leader_tab
        is_free = params.move or is_same_tab or hosted.leader not in hosted.presenters
        if not (is_free and (continues or params.how == "show")):
            hosted.leader = "" if hosted.leader == guest.sid else hosted.leader
            return False
        hosted.leader, hosted.leader_tab = guest.sid, params.tab
        for sid in hosted.presenters:
            self._transport.send("overtaken", {}, sid)
        was_shared = self._classroom.is_shared(params.run)
        may_show = was_shared or params.how != "return"
        if may_show and self._classroom.put_on_screen(params.run, is_chosen=params.how == "show"):
            hosted.move_to(params.run)
            self._follow(hosted)
            if not was_shared:
                self._runs.hub.repeat_moves(params.run)
        return True

    def _find_or_open(self, params: Host) -> HostedSession | Refused:
        for_run = (candidate for candidate in self._sessions.values() if candidate.run == params.run)
        if hosted := self._sessions.get(params.code) if params.code else next(for_run, None):
            return hosted
        if params.code and not CODE.fullmatch(params.code):
            return Refused("room-unknown", {"code": params.code[:12]})
        if len(self._sessions) >= SESSIONS_MAX:
            return Refused("too-many-rooms", {"most": SESSIONS_MAX})
        # The presenter and the phones may still have the code of a session that has expired.
        return self._open(params.code or new_code())

    def disconnected(self, guest: Guest) -> None:
        """Handle a disconnect, which may be temporary."""
        if guest.hosted is not None and self._runs.ready:
            with suppress(RefusedError):
                self._runs.call_in_loop(partial(self._detach, guest))

    def _open(self, code: str) -> HostedSession:
        hosted = self._sessions[code] = HostedSession(AudienceSession(code))
        if len(self._sessions) == 1:
            self._start_ticker()
        return hosted

    def _start_ticker(self) -> None:
        self._ticker = threading.Thread(target=self._tick_loop, name="audiences", daemon=True)
        self._ticker.start()

    def _follow(self, hosted: HostedSession) -> bool:
        """Follow the session's run if it is ready, and return whether it is."""
        live = self._runs.registry.live.get(hosted.run)
        if live is None or not live.ready:
            return False
        hosted.follow(live)
        hosted.session.advance_to(live.run_state.now_us)
        return True

    def _detach(self, guest: Guest) -> None:
        """Detach a connection from its session and participant."""
        hosted: HostedSession | None = guest.hosted
        if hosted is None:
            return
        if guest.person is not None:
            hosted.session.disconnect(guest.person, time.monotonic())
        hosted.phones.pop(guest.sid, None)
        hosted.sent_states.pop(guest.sid, None)
        if hosted.presenters.pop(guest.sid, None) and not hosted.presenters:
            hosted.unattended_since_s = time.monotonic()
            if hosted.past is not None:
                hosted.show_past(None)
        self._transport.leave(guest.sid, hosted.session.code)
        guest.hosted = guest.person = None

    # -- the class: implements `classroom.Audience` --------------------------------------------------

    def _class_session(self) -> HostedSession | None:
        number = self._classroom.current.number
        return next((hosted for hosted in list(self._sessions.values()) if hosted.classroom == number), None)

    def _open_class(self) -> HostedSession:
        """Return the class's session. It takes over one that was saved without a class, so that its code stays valid."""
        hosted = self._class_session()
        if hosted is None:
            saved = (candidate for candidate in reversed(self._sessions.values()) if not candidate.classroom)
            hosted = next(saved, None) or self._open(new_code())
            hosted.classroom = self._classroom.current.number
            self._show(hosted, self._classroom.screen)
        return hosted

    def _show(self, hosted: HostedSession, run: str) -> None:
        hosted.move_to(run)
        hosted.show_past(None)
        hosted.session.follow(None)
        hosted.screen = Screen(run)
        self._follow(hosted)

    def show_class(self, run: str) -> None:
        def handle() -> Response:
            self._show(self._open_class(), run)
            return {}

        self._call_and_save(handle)

    def leave_private_run(self) -> None:
        self._call_and_save(self._leave_private_run)

    def _leave_private_run(self) -> Response:
        if self._classroom.enabled and (hosted := self._class_session()) is not None:
            with suppress(RefusedError):  # A deleted run shows nothing.
                if not self._classroom.is_shared(hosted.run):
                    self._show(hosted, self._classroom.screen)
        return {}

    def dismiss_class(self) -> None:
        def handle() -> Response:
            for hosted in list(self._sessions.values()):
                students = [guest.sid for guest in hosted.phones.values() if guest.student]
                self._end(hosted, "ended")
                for sid in students:
                    self._transport.disconnect(sid)
            return {}

        self._call_and_save(handle)

    def is_led_to(self, run: str) -> bool:
        hosted = self._class_session()
        return hosted is not None and hosted.run == run and hosted.leader in hosted.presenters

    def online_students(self) -> set[str]:
        hosted = self._class_session()
        return set() if hosted is None else {guest.student for guest in list(hosted.phones.values())} - {""}

    def answer(self, student: str, question: StoredQuestion, choice: int) -> None:
        refused = self._in_class(lambda session: self._polls.answer(session, student, question, choice))
        if refused is not None:
            raise RefusedError(refused.code, 409, **refused.fields)

    def note_solution_seen(self, student: str, question: StoredQuestion) -> None:
        self._in_class(lambda session: self._polls.note_solution_seen(session, question, {student}))

    def _in_class(self, work: Callable[[AudienceSession | None], T]) -> T:
        """Call `work` in the run loop with the class's session, if it has one."""

        def handle() -> T:
            hosted = self._class_session()
            return work(None if hosted is None else hosted.session)

        self._look_up_question(self._restored_class_session())
        return self._runs.call_in_loop(lambda: self._call_and_save(handle))

    def _restored_class_session(self) -> HostedSession | None:
        if self._store is None:
            self._runs.call_in_loop(lambda: self._call_and_save(dict))
        return self._class_session()

    def _look_up_question(self, hosted: HostedSession | None) -> LessonQuestion | None:
        """Return the lesson's question that a session asks, if any. Raises RefusedError while it is being recorded."""
        poll = None if hosted is None else hosted.session.prediction
        try:
            return self._polls.look_up(poll.lesson.key) if poll and poll.lesson else None
        except RefusedError as error:
            if error.status == 503:
                raise
            return None  # It has been removed from its lesson during a restart.

    def withheld(self, run: str) -> Withheld | None:
        hosted = self._restored_class_session()
        poll = None if hosted is None else hosted.session.prediction
        if hosted is None or poll is None or poll.state != OPEN:
            return None
        if poll.lesson is None:
            return Withheld() if run == hosted.run else None
        question = self._look_up_question(hosted) if self._classroom.shown.facts(run).is_built_in else None
        return Withheld(question) if question and question.run == run else None

    # -- phones -------------------------------------------------------------------------------------

    def handle_phone_event(self, guest: Guest, params: Any) -> Response:
        if isinstance(params, Act):
            return self._act(guest, params)
        if isinstance(params, Vote):
            return self._respond(lambda: self._vote(guest, params.option, params.poll), in_loop=False)

        def handle() -> Response | Refused:
            hosted, person = guest.hosted, guest.person
            if hosted is None:
                return Refused("not-entered", {})
            refused = None
            if isinstance(params, ControlMachine):
                refused = hosted.session.assign_machine(person, params.machine, hosted.stage.state)
            else:
                if not person.student:
                    hosted.session.leave(person)
                self._remove_participant(hosted, person, "left")
            return refused or {"you": participant_state(hosted.session, person)}

        return self._respond(handle)

    def _vote(self, guest: Guest, option: str, poll_id: str | None) -> Response | Refused:
        """Store a vote and count it. If storing fails, the error is raised and the earlier vote remains."""
        hosted, person = guest.hosted, guest.person

        def count() -> Response | Refused:
            if hosted is None or guest.hosted is not hosted:
                return Refused("not-entered", {})
            if person.voting_sid != guest.sid:  # It may have been overtaken by a later vote.
                return Refused("vote-superseded", {})
            session = hosted.session
            if session.prediction is None:
                return Refused("nothing-asked", {})
            if poll_id not in (None, session.prediction.opened_at):
                return Refused("vote-replaced", {})
            if person.student:
                refused = self._polls.vote(session, person, option)
            else:
                refused = self._vote_as_guest(hosted, person, option)
            return refused or {"you": participant_state(session, person)}

        if person.student:
            self._look_up_question(hosted)
        return self._runs.call_in_loop(count)

    def _vote_as_guest(self, hosted: HostedSession, person: Person, option: str) -> Refused | None:
        """Count a guest's vote, which only the saved session holds."""
        session = hosted.session
        assert self._store is not None, "entering has restored the sessions"
        earlier = None if session.prediction is None else session.prediction.votes.get(person.id)
        if refused := session.vote(person, option):
            return refused
        try:
            self._store.write(hosted)
        except OSError:
            session.set_vote(person, earlier)
            raise
        return None

    def _act(self, guest: Guest, params: Act) -> Response:
        """Submit a participant's action as an ordinary recorded command, without the participant's identity."""
        if not is_id(params.id):
            return self.refusal("id-length", most=ID_MAX)

        def authorize() -> Response | Refused:
            if guest.hosted is None:
                return Refused("not-entered", {})
            command = guest.hosted.session.act(guest.person, params.act)
            return (
                command
                if isinstance(command, Refused)
                else {"run": guest.hosted.run, "command": msgspec.to_builtins(command)}
            )

        response = self._respond(authorize)
        if not response["ok"]:
            return response
        return self._respond(
            lambda: self._submit(response["run"], params.id, response["command"]), in_loop=False
        )

    def _submit(self, run: str, id: str, command: dict[str, Any]) -> Response | Refused:
        result = self._runs.command(run, id, command, sender=Sender("guest"))
        return result if isinstance(result, Refused) else {"seq": result.seq, "at_us": result.at_us}

    # -- presenter console --------------------------------------------------------------------------

    def handle_presenter_event(self, guest: Guest, params: Any) -> Response:
        def respond() -> Response | Refused:
            lesson = self._prepare_presenter_event(guest.hosted, params) if guest.hosted else None
            work = partial(self._apply_presenter_event, guest, params, lesson)
            return self._runs.call_in_loop(lambda: self._call_and_save(work))

        return self._respond(respond, in_loop=False)

    def _prepare_presenter_event(self, hosted: HostedSession, params: Any) -> Lesson | None:
        """Do the slow part outside the run loop, and return the lesson's question that the event names."""
        if isinstance(params, Ask):
            self._runs.load(hosted.run)
        if self._classroom.enabled:
            self._look_up_question(hosted)
        if isinstance(params, PresenterView) and params.lesson is not None:
            return self._polls.lesson_of(hosted.session.prediction, params.lesson.key, params.lesson.state)
        return None

    def _apply_presenter_event(self, guest: Guest, params: Any, lesson: Lesson | None) -> Response | Refused:
        hosted: HostedSession | None = guest.hosted
        if hosted is None:
            return Refused("no-desk", {})
        refused: Any = None
        if isinstance(params, Ask):
            refused = None if _is_repeated(hosted, params) else self._open_question(hosted, params.question)
        elif isinstance(params, CloseVoting | DiscardVotes):
            # A repeated request must not affect the next poll.
            if (poll := hosted.session.prediction) is not None and poll.opened_at == params.poll:
                act = (
                    self._polls.discard if isinstance(params, DiscardVotes) else AudienceSession.close_voting
                )
                act(hosted.session)
        elif isinstance(params, SetRules):
            hosted.session.set_rules(params.paused, params.parts)
        elif isinstance(params, PresenterView):
            # A view of another run is late, or comes from a second dashboard.
            if params.screen is None or params.screen.run == hosted.run:
                _mirror_view(hosted, params, lesson)
            return {}
        elif isinstance(params, Mute):
            refused = hosted.session.mute(params.person, params.muted)
        elif isinstance(params, Kick):
            refused = self._kick(hosted, params.person)
        else:
            self._end(hosted, "ended")
            return {}
        return refused or {"desk": presenter_state(hosted)}

    def _open_question(self, hosted: HostedSession, name: str) -> Refused | None:
        """Open a question and pause the run for voting. An empty name withdraws the question."""
        if not name:
            hosted.session.withdraw_question()
            return None
        question = QUESTIONS.get(name)
        if question is None:
            return Refused("question-unknown", {"question": name[:64], "allowed": ", ".join(QUESTIONS)})
        live = self._runs.touch_live(hosted.run)
        self._follow(hosted)
        refused = hosted.session.ask(question, hosted.stage.state, live.run_state.now_us)
        if refused is None:
            _note_opening(hosted)
            live.set_pace(playing=False)
        return refused

    def _kick(self, hosted: HostedSession, id: int) -> Refused | None:
        person = hosted.session.kick(id)
        if isinstance(person, Refused):
            return person
        self._remove_participant(hosted, person, "kicked")
        return None

    def _remove_participant(self, hosted: HostedSession, person: Person, reason: str) -> None:
        """Remove all of a participant's connections from the session."""
        for guest in [candidate for candidate in hosted.phones.values() if candidate.person is person]:
            self._transport.send("over", {"why": reason}, guest.sid)
            self._detach(guest)

    def _end(self, hosted: HostedSession, reason: str) -> None:
        """End a session and detach all its connections."""
        self._sessions.pop(hosted.session.code, None)
        for guest in [*hosted.phones.values(), *hosted.presenters.values()]:
            self._transport.send("over", {"why": reason}, guest.sid)
            self._detach(guest)
        hosted.unfollow()

    # -- updates ------------------------------------------------------------------------------------

    def _tick_loop(self) -> None:
        """Call `tick` periodically while sessions exist. Opening the first session starts a new thread that replaces
        this one.
        """
        timer = threading.Event()
        while self._runs.ready and self._ticker is threading.current_thread():
            with suppress(OSError, RefusedError):
                self._sync_restored_polls()
            if not self._sessions and not self._restored:
                return
            with suppress(RefusedError):
                self._runs.call_in_loop(self.tick)
            timer.wait(TICK_S)

    def _sync_restored_polls(self) -> None:
        for hosted in list(self._restored):
            self._look_up_question(hosted)
            self._runs.call_in_loop(partial(self._sync_restored_poll, hosted))

    def _sync_restored_poll(self, hosted: HostedSession) -> None:
        if self._store is not None and hosted in self._restored:
            self._polls.sync(hosted.session)
            self._store.release(hosted)
            self._store.save(self._sessions)
            self._restored.remove(hosted)

    def _sync_poll(self) -> None:
        """Bring the class's poll and its results into agreement. After a failure, the next call tries again."""
        if self._classroom.enabled and (hosted := self._class_session()) is not None:
            with suppress(OSError):
                self._polls.sync(hosted.session)

    def tick(self) -> None:
        """Send changes to all sessions. Called in the run loop."""
        now_s = time.monotonic()
        for hosted in list(self._sessions.values()):
            if (
                hosted.unattended_since_s is not None
                and now_s - hosted.unattended_since_s > PRESENTER_TIMEOUT_S
            ):
                self._end(hosted, "deserted")
                continue
            self._follow(hosted)
            self._sync_poll()
            if hosted.past is None:
                hosted.caption = self._runs.hub.caption(hosted.run)
            hosted.session.release_abandoned_machines(now_s)
            self._broadcast(hosted)
        if self._store is not None:
            self._store.save(self._sessions)

    def _broadcast(self, hosted: HostedSession) -> None:
        if hosted.poll_changes():
            if (update := hosted.next_update(shared_state(hosted))) is not None:
                self._transport.send("show", update, hosted.session.code)
            for presenter in hosted.presenters.values():
                self._transport.send("desk", presenter_state(hosted), presenter.sid)
            for guest in hosted.phones.values():
                guest.sent = guest.sent if guest.behind else hosted.number
                own_state = participant_state(hosted.session, guest.person)
                if own_state != hosted.sent_states.get(guest.sid):
                    hosted.sent_states[guest.sid] = own_state
                    self._transport.send("you", own_state, guest.sid)
        for guest in hosted.phones.values():
            if not guest.behind and guest.sent - guest.acknowledged > WINDOW:
                guest.behind = True
                self._transport.leave(guest.sid, hosted.session.code)
            elif guest.behind and guest.sent - guest.acknowledged < ACK_EVERY:
                self._send_state(hosted, guest)

    def _send_state(self, hosted: HostedSession, guest: Guest) -> None:
        """Send the latest state to one phone and subscribe it to further updates."""
        guest.behind, guest.sent = False, hosted.number
        self._transport.enter(guest.sid, hosted.session.code)
        self._transport.send("show", hosted.note_sent(shared_state(hosted)), guest.sid)

    def _call_and_save(self, work: Callable[[], T]) -> T:
        """Save a request's changes before it is acknowledged. The first request restores the saved sessions."""
        if self._store is None:
            store = SavedSessions(Audiences(self._runs.database))
            current, expired = store.restore()
            self._sessions, self._store = {hosted.session.code: hosted for hosted in current}, store
            self._restored = [*expired, *current] if self._classroom.enabled else []
            if current or self._restored:
                self._start_ticker()
            self._leave_private_run()
        self._sync_poll()  # `work` may replace a poll that the run has just answered.
        response = work()
        self._sync_poll()
        self._store.save(self._sessions)
        return response

    def _respond(self, work: Callable[[], Response | Refused], in_loop: bool = True) -> Response:
        try:
            response = self._runs.call_in_loop(lambda: self._call_and_save(work)) if in_loop else work()
        except RefusedError as error:
            response = error.refused
        except TooManyRunsError:
            response = Refused("server-busy", {})
        except DatabaseUnavailableError as error:
            response = Refused(error.code, error.fields)
        if isinstance(response, Refused):
            return {"ok": False, "refused": refused_dict(response)}
        return {"ok": True, **response}


def new_code() -> str:
    """Generate a join code that is short enough to type from a projected slide."""
    return "".join(secrets.choice(ALPHABET.upper()) for _ in range(CODE_LENGTH))


def _is_repeated(hosted: HostedSession, params: Ask) -> bool:
    """Return whether the request has already opened the current poll, and only its response was lost."""
    poll = hosted.session.prediction
    if poll is None or params.replaces in (None, poll.opened_at):
        return False
    return poll.question.name == params.question


def _note_opening(hosted: HostedSession) -> None:
    if (poll := hosted.session.prediction) is not None and not poll.opened_at:
        poll.opened_at = utc_now()


def _mirror_view(hosted: HostedSession, params: PresenterView, lesson: Lesson | None) -> None:
    """Mirror the presenter's view to the session, including the current lesson question."""
    past = None if params.picture is None else AudienceView(params.picture)
    if past is not None:
        past.key_events.extend(params.marks)
        hosted.caption = None if params.said is None else msgspec.to_builtins(params.said)
    hosted.show_past(past)
    hosted.session.follow(lesson)
    _note_opening(hosted)
    if hosted.classroom:
        hosted.screen = params.screen or Screen(hosted.run)
