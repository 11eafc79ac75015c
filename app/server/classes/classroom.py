"""The current class: who its students are, and what each of them may do with a run."""

from __future__ import annotations

import hashlib
import hmac
import secrets
import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Protocol

from msgspec import Struct
from msgspec.structs import replace

from app.history.archive import StoredRun
from app.history.classes import (
    Classes,
    StoredClass,
    StoredExercise,
    StoredProgress,
    StoredQuestion,
    StoredStudent,
)
from app.history.ownership import LECTURER
from app.history.timestamps import utc_now
from app.i18n import translate
from app.runs.info import Origin
from app.runs.registry import new_run_id
from app.server.classes.answers import LessonQuestion, lesson_question, questions_of, require_options
from app.server.classes.shown_runs import ShownRuns
from app.server.common.errors import RefusedError
from app.server.common.permissions import embed_token, token_scope, writes
from app.server.common.scenario_text import scenario_text
from app.server.control import RunControl
from app.server.course.lessons import LessonService
from app.server.jobs.service import Jobs
from app.server.streaming.hub import Viewer
from app.teaching.lessons.lesson import Lesson

TOKEN_PREFIX = "student."
WATCHER = "watcher"
"""Stands for the watch token where a student's ID is expected. It reads what a student without sandboxes does."""


def display_name(student: StoredStudent) -> str:
    """Return the name that a student chose, or else one such as "Student 7"."""
    return student.name or translate("class-default-name", number=str(student.number))


def exercise_steps(lesson: Lesson) -> list[int]:
    """Return the steps that have a checked exercise, counted from 1."""
    return [number for number, step in enumerate(lesson.steps, 1) if step.goals]


class Withheld(Struct, frozen=True):
    """The future of a run about which a poll is open. question: where a lesson's recording ends for the class."""

    question: LessonQuestion | None = None


class Audience(Protocol):
    """The audience session in which the students receive polls and follow the lecturer."""

    def show_class(self, run: str) -> None:
        """Move the session to a run. Called in the run loop."""

    def leave_private_run(self) -> None:
        """Move the session to the class's screen if its run has become private. Called in the run loop."""

    def dismiss_class(self) -> None:
        """End the session and disconnect its students. Called in the run loop."""

    def is_led_to(self, run: str) -> bool:
        """Return whether a tab of the lecturer's leads the class, and is at this run."""

    def online_students(self) -> set[str]:
        """Return the IDs of the connected students."""

    def answer(self, student: str, question: StoredQuestion, choice: int) -> None:
        """Record a student's first answer in a lesson, which is a vote if its poll is open. Raises RefusedError."""

    def note_solution_seen(self, student: str, question: StoredQuestion) -> None:
        """Record that a student can no longer answer a question. Raises RefusedError."""

    def withheld(self, run: str) -> Withheld | None:
        """Return what an open poll hides of a run. Raises RefusedError."""


class Classroom:
    """The class of a server in class mode. On any other server it has no students, and `current` raises.

    Students are kept in memory, so that checking a token needs no database query.

    Invariant: a student reads a run only if it is their own, built in, projected, the shared cluster, or in `shown`.
    """

    audience: Audience
    shown: ShownRuns

    def __init__(self, runs: RunControl, lessons: LessonService, jobs: Jobs) -> None:
        self._runs, self.lessons, self._jobs = runs, lessons, jobs
        self.enabled = runs.settings.class_mode
        self._current: StoredClass | None = None
        self._students: dict[str, StoredStudent] = {}
        self._solved: dict[tuple[str, str, int], bool] = {}
        """The attempted exercises, by student, lesson and step."""
        self._lock = threading.Lock()
        self._sandbox_locks: dict[str, threading.Lock] = {}

    def load(self) -> None:
        """Load the current class or create the first one, and supply the drive token if none is configured."""
        runs = self._runs
        self.store = Classes(runs.database)
        if not self.enabled:
            # Whatever is done on the shared cluster from now on is private, so a class must not get it back.
            if (last := self.store.get()) and (default := runs.archive.default_run()):
                ShownRuns(runs, self.store, last.number).withdraw(default.run)
            return
        self._serve(self.store.get() or self._create(1, secrets.token_urlsafe(18)))
        if not runs.settings.token_drive:
            runs.settings = runs.settings.model_copy(update={"token_drive": self.current.lecturer_token})

    def _serve(self, current: StoredClass) -> None:
        self._students = {student.student: student for student in self.store.students(current.number)}
        self._current, self.shown = current, ShownRuns(self._runs, self.store, current.number)
        exercises = self.store.exercises(current.number)
        self._solved = {(row.student, row.lesson, row.step): row.solved for row in exercises}

    @property
    def current(self) -> StoredClass:
        """The current class. Raises RefusedError if the server is not in class mode."""
        if self._current is None:
            raise RefusedError("class-off", 404)
        return self._current

    def _create(self, number: int, lecturer_token: str) -> StoredClass:
        created = StoredClass(number, new_run_id(), lecturer_token, "", utc_now())
        self.store.save_class(created)
        return created

    def renew(self) -> None:
        """Start a new class with a new join code. The previous students lose their access, and their work stops.

        Their data is kept, except for unfinished imports.
        """
        with self._lock:
            self._serve(self._create(self.current.number + 1, self.current.lecturer_token))
        self._dismiss_earlier_class()

    def replace_classes(self, store_classes: Callable[[str], None]) -> None:
        """Call a function that stores classes with this server's lecturer's token, and serve the last of them."""
        with self._lock:
            before = self.store.get()
            store_classes(before.lecturer_token if before else secrets.token_urlsafe(18))
            if not self.enabled or (current := self.store.get()) is None:
                return
            self._serve(current)
        if before and before.join_code != current.join_code:
            self._dismiss_earlier_class()

    def _dismiss_earlier_class(self) -> None:
        runs = self._runs
        embedded = runs.archive.get_many(list({viewer.scope for viewer in list(runs.hub.viewers.values())}))
        runs.call_in_loop(partial(runs.hub.dismiss_students, {run.run for run in embedded if run.owner}))
        runs.call_in_loop(self.shown.open_shared_cluster, run=runs.registry.default)
        runs.call_in_loop(self.audience.dismiss_class)
        self._jobs.stop_students()
        for live in list(runs.registry.live.values()):
            if live.stored.owner and live.stored.owner not in self._students:
                runs.call_in_loop(partial(runs.registry.retire, live.run), run=live.run)
        runs.call_in_loop(self._expel_viewers)

    # -- students -----------------------------------------------------------------------------------

    def join(self, code: str, name: str) -> tuple[StoredStudent, str]:
        """Add a student, and return them with their token. Raises RefusedError."""
        with self._lock:
            current, most = self.current, self._runs.settings.students_max
            if not hmac.compare_digest(code.lower().encode(), current.join_code.encode()):
                raise RefusedError("class-code", 404)
            if len(self._students) >= most:
                raise RefusedError("class-full", 409, most=most)
            student_id = secrets.token_hex(8)
            token = f"{TOKEN_PREFIX}{student_id}.{secrets.token_urlsafe(18)}"
            number = len(self._students) + 1
            student = StoredStudent(student_id, current.number, number, name, _hash(token), utc_now())
            self._save(student)
        return student, token

    def rename(self, student: str, name: str) -> None:
        """Set a student's name. "" restores the default."""
        with self._lock:
            self._save(replace(self.require(student), name=name))

    def _save(self, student: StoredStudent) -> None:
        self.store.save_student(student)
        self._students[student.student] = student

    def require(self, student: str) -> StoredStudent:
        """Return a student of the current class. Raises RefusedError."""
        if student not in self._students:
            raise RefusedError("students-only", 409)
        return self._students[student]

    def name_of(self, student: str) -> str:
        """Return an owner's display name, or "" if they are not in the current class."""
        if student == LECTURER:
            return translate("class-lecturer-name")
        return display_name(self._students[student]) if student in self._students else ""

    def student_of(self, token: str | None) -> str:
        """Return the ID of the student with this token, or ""."""
        if not token or not token.isascii() or not token.startswith(TOKEN_PREFIX):
            return ""
        student = self._students.get(token.removeprefix(TOKEN_PREFIX).partition(".")[0])
        return student.student if student and hmac.compare_digest(student.token_hash, _hash(token)) else ""

    def reader_of(self, token: str | None) -> str:
        """Return the student with this token, `WATCHER` for the watch token in a class, or ""."""
        return WATCHER if self.enabled and self._runs.role(token) == "watch" else self.student_of(token)

    def kubernetes_secret(self, student: str, run: str) -> str:
        """Return the secret that identifies a student in the Kubernetes URL of one run."""
        # The key is not the stored hash alone, and changing the drive token revokes these URLs like any other.
        key = self._runs.settings.token_drive + self.require(student).token_hash
        signature = hmac.new(key.encode(), f"kubernetes {run}".encode(), hashlib.sha256).hexdigest()[:32]
        return f"{student}.{signature}"

    def student_of_secret(self, secret: str, run: str) -> str:
        """Return the ID of the student for whom `kubernetes_secret` returns this secret, or ""."""
        student = secret.partition(".")[0]
        if student not in self._students:
            return ""
        expected = self.kubernetes_secret(student, run)
        return student if hmac.compare_digest(secret.encode(), expected.encode()) else ""

    def embed_token(self, run: str, by_student: bool) -> str | None:
        """Return a run's embed token. Invariant: one that a student has obtained is valid only during their class."""
        return embed_token(self._runs.settings, run, self.current.number if by_student else 0)

    def embed_scope(self, token: str | None) -> str:
        """Return the ID of the run that an embed token can read, or "" for any other token."""
        settings, current = self._runs.settings, self._current
        return token_scope(settings, token) or (
            token_scope(settings, token, current.number) if current else ""
        )

    # -- results ------------------------------------------------------------------------------------

    def record_step(self, student: str, lesson: str, step: int, played_on: bool = False) -> None:
        """Record that a student has reached a step of a lesson, counted from 1. Raises RefusedError.

        A step shows the solution of the previous one's question. played_on: they have also seen that of its own.
        """
        script = self.lessons.get(lesson).file.lesson
        steps = range(1, len(script.steps) + 1) if script.id == lesson else script.replaces[lesson]
        if step > len(steps):
            raise RefusedError("lesson-step", 422, most=len(steps))
        reached = steps[step - 1]
        with self._lock:
            self._save_progress(self.require(student).student, script, reached)
        for number in (reached - 1, reached) if played_on else (reached - 1,):
            if number > 0 and script.steps[number - 1].ask:
                question = lesson_question(self.lessons, script.id, number)
                self.audience.note_solution_seen(student, question.stored)

    def record_answer(self, student: str, lesson: str, step: int, choice: int) -> None:
        """Record the answer that a student gives in a lesson. Raises RefusedError."""
        self.require(student)
        question = lesson_question(self.lessons, lesson, step).stored
        require_options({choice}, len(question.answers))
        self.audience.answer(student, question, choice)

    def answers_in(self, student: str, lesson: str) -> dict[int, int]:
        """Return a student's answers to a lesson's current questions, by step. Raises RefusedError."""
        choices = self.store.answers_of(student)
        questions = questions_of(self.lessons, lesson) if choices else {}
        ids = {step: question.stored.question for step, question in questions.items()}
        return {step: choices[id] for step, id in ids.items() if id in choices}

    def record_exercise(self, run: StoredRun, lesson: str, step: int, solved: bool) -> None:
        """Record the server's verdict on an exercise, if the run is a student's. A solved exercise stays solved."""
        key = run.owner, lesson, step
        with self._lock:
            if run.owner not in self._students or self._solved.get(key) in (True, solved):
                return
            self.store.save_exercise(StoredExercise(*key, solved))
            self._solved[key] = solved
            self._save_progress(run.owner, self.lessons.get(lesson).file.lesson, step)

    def _save_progress(self, student: str, lesson: Lesson, step: int) -> None:
        """A lesson is finished when its checked exercises are solved or, if it has none, at its last step."""
        solved = [self._solved.get((student, lesson.id, number)) for number in exercise_steps(lesson)]
        finished = all(solved) if solved else step == len(lesson.steps)
        self.store.save_progress(StoredProgress(student, lesson.id, step, finished))

    def record_answers(self, question: StoredQuestion, choices: Mapping[str, int], at: str) -> None:
        """Record the option that each student chose. Called in the run loop; see `Classes.save_answers`."""
        if current := {student: choices[student] for student in choices if student in self._students}:
            self.store.save_answers(self.current.number, question, current, at)

    def record_practice(self, student: str, kind: str, seed: int, is_correct: bool) -> None:
        """Record the answer to a practice question. Raises RefusedError."""
        self.require(student)
        with self._lock:
            self.store.save_practice_answer(student, kind, seed, is_correct)

    # -- runs ---------------------------------------------------------------------------------------

    def is_shared(self, run: str) -> bool:
        """Return whether the whole class may read a run. Raises RefusedError if it does not exist."""
        if not self.enabled:
            return True
        return run == self.projected if self.shown.facts(run).owner else self.shown.is_readable(run)

    def role_on(self, student: str, run: str) -> str:
        """Return the role of a student, or of `WATCHER`, on a run: "drive" on their own, "watch" on a shared one.

        Every transport authorises them with this method. Raises RefusedError for any other run.
        """
        if student not in self._students and student != WATCHER:
            raise RefusedError("class-link", 401)
        owner = self.shown.facts(run).owner
        if owner == student:
            return "drive"
        if not self.is_shared(run):
            raise RefusedError("run-private" if owner in ("", LECTURER) else "sandbox-private", 403)
        return "watch"

    def withheld_from(self, reader: str, run: str) -> Withheld | None:
        """Return what an open poll hides of a run from a student or `WATCHER`. Raises RefusedError."""
        if not self.enabled or not reader or self.shown.facts(run).owner == reader:
            return None
        return self.audience.withheld(run)

    def require_expired_sides(self, student: str, sides: list[str]) -> list[str]:
        """Return the sides of a comparison that need `role_on`. Raises RefusedError.

        A link outlasts its runs. A side that is gone may be read if the link is the student's, or it had been shown.
        """
        stored = {one.run for one in self._runs.archive.get_many(sides)}
        gone = [run for run in sides if run not in stored]
        owner = self._runs.archive.links.owner(sides) if gone else None
        if owner is None:
            return sides
        if owner != student and not all(run in self.shown for run in gone):
            raise RefusedError("run-private" if owner in ("", LECTURER) else "sandbox-private", 403)
        return [run for run in sides if run in stored]

    def require_owner(self, student: str, run: str) -> None:
        """Raise RefusedError unless the run is the student's own."""
        if self.role_on(student, run) != "drive":
            # The usual refusal suggests a copy, which a poll forbids.
            raise RefusedError("poll-open" if self.withheld_from(student, run) else "not-your-run", 403)

    def home_of(self, student: str) -> str:
        """Return the newest run that a student started from a scenario, the run that has taken its place, or ""."""
        home = None
        for run in reversed(self._runs.archive.runs(owner=student)):
            if run.state != "failed" and (not run.origin or _takes_place_of(run, home)):
                home = run
        return home.run if home else ""

    def open_sandbox(self, student: str) -> str:
        """Return a student's home run, creating it if necessary. Raises RefusedError or TooManyRunsError."""
        settings = self._runs.settings
        with self._sandbox_locks.setdefault(self.require(student).student, threading.Lock()):
            if home := self.home_of(student):
                return home
            text = scenario_text(settings.scenario)
            return str(self._runs.create_run(settings.scenario, text, settings.seed)["run"])

    @writes
    def delete_run(self, run: str) -> None:
        """Delete a run. Its branches and the results of challenges are kept. Raises RefusedError."""
        self._runs.stored(run)
        if run == self.projected:
            self.project("")
        self._runs.call_in_loop(lambda: self._runs.registry.discard(run), run=run)
        if self.enabled:
            self.shown.forget(run)

    # -- what the class sees ------------------------------------------------------------------------

    @property
    def projected(self) -> str:
        """The sandbox on the projector, or ""."""
        return "" if self._current is None else self._current.projected_run

    @property
    def screen(self) -> str:
        """The run that the class is watching: the projected sandbox, or else the lecturer's current run."""
        return self.projected or self.shown.current or self._runs.registry.default

    def shared_runs(self) -> set[str]:
        """Return the runs that the whole class may read, except built-in ones. Raises RefusedError without a class."""
        return {self.current.projected_run, *self.shown.readable()} - {""}

    def put_on_screen(self, run: str, is_chosen: bool) -> bool:
        """Let the class follow the lecturer to a run if it may, and return whether it may; see `ShownRuns`."""
        facts = self.shown.facts(run)
        return (
            self.is_shared(run)
            if facts.owner or facts.is_built_in
            else self.shown.put_on_screen(run, is_chosen)
        )

    def show(self, run: str) -> None:
        """Let the class read a run of the lecturer's until it is withdrawn. Raises RefusedError."""
        if not self.enabled:
            raise RefusedError("class-off", 404)
        facts = self.shown.facts(run)
        if facts.owner:
            raise RefusedError("sandbox-not-shown", 409)
        if not facts.is_built_in:
            self.shown.show(run)

    def pass_on(self, run: str, successor: str) -> None:
        """Show the run that replaces the shared cluster, or the one that the class is being led through."""
        is_shown = self.enabled and run in self.shown
        if is_shown and (self._runs.registry.default in (run, successor) or self.audience.is_led_to(run)):
            self.shown.show(successor)

    def withdraw(self, run: str) -> None:
        """Make a run private, and move the class off it. Students keep their copies. Raises RefusedError."""
        runs = self._runs
        if run == self.current.projected_run:
            self.project("")
            return
        if run not in self.shown and self.shown.facts(run).is_built_in:
            raise RefusedError("run-built-in", 409)
        parts = [run, *self.shown.parts_of(run)]
        for part in parts:
            self.shown.withdraw(part)
        if (default := runs.registry.default) in parts:
            runs.call_in_loop(self.shown.open_shared_cluster, run=default)
        runs.call_in_loop(self._expel_viewers)
        runs.call_in_loop(self.audience.leave_private_run)

    def project(self, run: str) -> None:
        """Put a sandbox on the projector, or return to the lecturer's run if `run` is "". Raises RefusedError."""
        with self._lock:
            changed, before = replace(self.current, projected_run=run), self.screen
            if run and not self.shown.facts(run).owner:
                raise RefusedError("not-a-sandbox", 409, run=run)
            self.store.save_class(changed)
            self._current = changed
            after = self.screen
            self._runs.call_in_loop(lambda: self._runs.hub.project(before, after, run))
            self._runs.call_in_loop(self._expel_viewers)
            self._runs.call_in_loop(lambda: self.audience.show_class(after))

    def may_view(self, viewer: Viewer, run: str) -> bool:
        """Return whether the class's rules let a connection receive a run. Raises RefusedError if it does not exist."""
        if viewer.scope:
            return viewer.scope == run
        return self.may_read(viewer.student or ("" if viewer.driver else WATCHER), run)

    def may_read(self, reader: str, run: str) -> bool:
        """Return whether a student, `WATCHER` or, for "", the lecturer may read a run. Raises RefusedError."""
        return not reader or self.is_shared(run) or self.shown.facts(run).owner == reader

    def _expel_viewers(self) -> None:
        """Stop sending a run to those who may no longer read it. Called in the run loop."""
        for viewer in list(self._runs.hub.viewers.values()):
            with suppress(RefusedError):  # The viewers of a deleted run receive nothing.
                if viewer.run and not self.may_view(viewer, viewer.run):
                    self._runs.hub.expel(viewer, self.screen, self.projected)


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()


def _takes_place_of(run: StoredRun, home: StoredRun | None) -> bool:
    """Return whether a run is the reset of a home run, which may be deleted, or continues it after an upgrade."""
    origin = Origin.parse(run.origin)
    if origin.code == "reset":
        return home is None or origin.fields.get("replaces") == home.run
    if home is None or origin.code != "branch" or origin.fields.get("run") != home.run:
        return False
    return (run.upgraded_from or run.core_version) not in (home.core_version, home.upgraded_from)
