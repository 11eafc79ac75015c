"""REST routes of a server in class mode: joining, progress, results and the projector."""

from __future__ import annotations

from typing import Annotated, Any, Literal

import msgspec
from flask import Response, jsonify, make_response
from pydantic import BaseModel, Field, StringConstraints

from app.server.classes.answers import is_correct_practice
from app.server.classes.links import JOIN_PATH
from app.server.classes.report import class_results, question_results, questions_csv, results_csv
from app.server.classes.run_list import shown_runs
from app.server.jobs.job import Job
from app.server.service import Synod
from app.teaching.script.schema import Translations
from app.web.access import cookie_student, reader, role, set_token_cookie, student
from app.web.api import blueprint
from app.web.api.models import RunMeta, RunPath, Strict
from app.web.api.practice import SEED_MAX, PracticeKind
from app.web.route_access import Access, Grant, Permission

COOKIE_LIFETIME_S = 365 * 86_400
Name = Annotated[
    str, StringConstraints(strip_whitespace=True, max_length=40, pattern=r"^[^\x00-\x1f\x7f-\x9f]*$")
]


class JoinClass(Strict):
    """code: the last part of the join link. name: shown to the lecturer; "" for one such as "Student 7".

    hand_over: a new student replaces the browser's current one, whose results are kept. They need no code.
    """

    code: str = Field(max_length=64, pattern=r"^[\x20-\x7e]*$")
    name: Name = ""
    hand_over: bool = False


class StudentName(Strict):
    """name: "" restores the default."""

    name: Name


class LessonStepReached(Strict):
    """step: counted from 1. The last step finishes a lesson that has no checked exercise.

    played_on: the student has played or copied the run beyond the step, and so has seen the solution of its question.
    """

    lesson: str = Field(max_length=64)
    step: int = Field(ge=1)
    played_on: bool = False


class LessonAnswer(Strict):
    """step: counted from 1. answer: the index of the chosen option, counted from 0."""

    lesson: str = Field(max_length=64)
    step: int = Field(ge=1, le=1_000)
    answer: int = Field(ge=0, le=1_000)


class PracticeAnswer(Strict):
    """chosen: the indexes of the chosen options, counted from 0."""

    kind: PracticeKind
    seed: int = Field(ge=0, le=SEED_MAX)
    chosen: list[Annotated[int, Field(ge=0, le=1_000)]] = Field(min_length=1, max_length=100)


class Projection(Strict):
    """run: a student's sandbox, or "" to return to the lecturer's run."""

    run: str = Field(pattern=r"^[a-z0-9]{0,16}$")


class ClassStatus(BaseModel):
    """name, finished_lessons: those of the calling student.

    screen: the run that the class is watching. projected: the same run if it is a sandbox, otherwise "".
    """

    role: Literal["drive", "watch", "student"]
    name: str
    finished_lessons: list[str]
    screen: str
    projected: str


class StudentLessonStatus(ClassStatus):
    """answers: step of the lesson -> the option that counts as the calling student's answer."""

    answers: dict[str, int]


class ShownRun(BaseModel):
    """name, created_at: "" for a side of a comparison that has expired, and that the comparison's link rebuilds.

    is_default: it is the shared cluster.
    """

    run: str
    name: str
    created_at: str
    is_default: bool


class ShownRunList(BaseModel):
    runs: list[ShownRun]


class ChallengeResult(BaseModel):
    """A student's best attempt: a win before any other, then the fewest commands, then the shortest virtual time."""

    run: str
    state: Literal["playing", "won", "missed", "void"]
    commands: int
    elapsed_us: int
    attempts: int


class PracticeResult(BaseModel):
    """A student's answers to one kind of practice question."""

    answered: int
    correct: int


class JobPath(Strict):
    """The ID of a job."""

    job: str = Field(max_length=64)


class JobModel(BaseModel):
    """A student's work in progress. reached_ppm: how much of it is done, or 0 if that is unknown."""

    job: str
    student: str
    kind: Literal["import", "new-run", "export", "verification", "measurement"]
    reached_ppm: int


class JobList(BaseModel):
    jobs: list[JobModel]


class StudentRow(BaseModel):
    """online: a page of theirs is connected. run: the sandbox that they are viewing or last opened, or "".

    answers: question ID -> the chosen option. exercises: `LESSON:STEP` -> whether it is solved, if it was attempted.
    """

    student: str
    number: int
    name: str
    online: bool
    run: str
    finished_lessons: list[str]
    challenges: dict[str, ChallengeResult]
    answers: dict[str, int]
    answers_correct: int
    exercises: dict[str, bool]
    practice: dict[str, PracticeResult]
    jobs: list[JobModel]


class QuestionRow(BaseModel):
    """lesson, step: "" and 0 for a poll about a live run. counts: how many students chose each of the answers.

    right: the index of the correct answer, or null if the run has not shown it.
    """

    question: str
    lesson: str
    step: int
    say: Translations
    answers: list[Translations]
    right: int | None
    counts: list[int]
    wrong: int


class Roster(BaseModel):
    """number: counts the server's classes from 1. address: the server's URL for students, or "" if it is unknown.

    join_path: the path of the join link.
    questions: those that students have answered, starting with the one that most of them got wrong.
    """

    number: int
    address: str
    join_path: str
    students: list[StudentRow]
    questions: list[QuestionRow]


def students_api(synod: Synod) -> Any:
    """Create the blueprint for students."""
    api = blueprint("students", "Joining a class, and a student's name, sandbox and progress.")
    classroom = synod.classroom

    @api.post("/class/join", responses={200: ClassStatus, 201: ClassStatus})
    @Access(Permission.PUBLIC)
    def join_class(body: JoinClass) -> Response:
        """Become a student, and receive the token in a cookie. The lecturer keeps their identity.

        So does a student, unless they hand the browser over.
        """
        known = student() or cookie_student()
        hands_over = body.hand_over and known != ""
        if classroom.enabled and not hands_over and (known or role() == "drive"):
            return jsonify(_status(synod, known))
        joined, token = classroom.join(classroom.current.join_code if hands_over else body.code, body.name)
        response = make_response(jsonify(_status(synod, joined.student)), 201)
        # Lax, so that links from a course page work. `HostGuard` rejects writes from other sites.
        set_token_cookie(response, token, "Lax", COOKIE_LIFETIME_S)
        return response

    @api.post("/class/name", responses={200: ClassStatus})
    @Access(Permission.DRIVE, Grant.CREATE)
    def rename_student(body: StudentName) -> Response:
        """Set the calling student's name."""
        classroom.rename(student(), body.name)
        return jsonify(_status(synod, student()))

    @api.post("/class/sandbox", responses={200: RunMeta})
    @Access(Permission.DRIVE, Grant.CREATE)
    def open_sandbox() -> Response:
        """Get the calling student's sandbox. The first request creates it."""
        return jsonify(synod.runs.meta(classroom.open_sandbox(student())))

    @api.post("/class/progress", responses={200: StudentLessonStatus})
    @Access(Permission.DRIVE, Grant.CREATE)
    def record_progress(body: LessonStepReached) -> Response:
        """Record that the calling student has reached a step of a lesson."""
        classroom.record_step(student(), body.lesson, body.step, body.played_on)
        return jsonify(_lesson_status(synod, body.lesson))

    return api


def quotas_api(synod: Synod) -> Any:
    """Create the blueprint for students' jobs."""
    api = blueprint("quotas", "The jobs that count towards a student's quotas.")

    @api.get("/class/jobs", responses={200: JobList})
    @Access(Permission.WATCH, Grant.READ)
    def list_jobs() -> Response:
        """List the students' imports and other jobs in progress. A student sees only their own."""
        return jsonify(jobs=[_job(*entry) for entry in synod.jobs.of_students(reader())])

    @api.delete("/class/jobs/<job>", responses={204: None})
    @Access(Permission.DRIVE, Grant.CREATE)
    def stop_job(path: JobPath) -> Response:
        """Stop a student's job, and delete its unfinished run."""
        synod.jobs.stop_student_job(path.job)
        return Response(status=204)

    return api


def _job(owner: str, job: Job) -> dict[str, Any]:
    return {"job": job.id, "student": owner, "kind": job.kind.name, "reached_ppm": job.reached_ppm}


def class_api(synod: Synod) -> Any:
    """Create the blueprint for the lecturer."""
    api = blueprint("class", "The class and its projector. Without class mode, these routes return 404.")
    classroom = synod.classroom

    @api.get("/class", responses={200: ClassStatus})
    @Access(Permission.WATCH, Grant.READ)
    def get_class() -> Response:
        """Get the caller's place in the class, and the run that the class is watching."""
        return jsonify(_status(synod, student()))

    @api.post("/class/projector", responses={200: ClassStatus})
    @Access(Permission.DRIVE)
    def project(body: Projection) -> Response:
        """Put a sandbox on the projector. The viewers of the lecturer's run follow, and every student may read it."""
        classroom.project(body.run)
        return jsonify(_status(synod, ""))

    @api.post("/class/renew", responses={201: Roster})
    @Access(Permission.DRIVE)
    def renew_class() -> Response:
        """Start a new class. The join link changes, and the previous students lose their access."""
        classroom.renew()
        return make_response(jsonify(_roster(synod)), 201)

    return api


def shown_runs_api(synod: Synod) -> Any:
    """Create the blueprint for the runs that the whole class may read."""
    api = blueprint(
        "class-runs", "The runs that the lecturer has shown to the class. All others are private."
    )
    classroom = synod.classroom

    @api.get("/class/runs", responses={200: ShownRunList})
    @Access(Permission.WATCH)
    def list_shown_runs() -> Response:
        """List the runs that every student may read, newest first, without the built-in lessons and talks."""
        return jsonify(runs=shown_runs(synod.runs, classroom))

    @api.put("/class/runs/<run>", responses={200: ShownRunList})
    @Access(Permission.DRIVE)
    def show_run(path: RunPath) -> Response:
        """Let the class read and copy a run of the lecturer's."""
        classroom.show(path.run)
        return jsonify(runs=shown_runs(synod.runs, classroom))

    @api.delete("/class/runs/<run>", responses={200: ShownRunList})
    @Access(Permission.DRIVE)
    def withdraw_run(path: RunPath) -> Response:
        """Make a run private. Students keep their copies. If it is the shared cluster, a new one takes its place."""
        classroom.withdraw(path.run)
        return jsonify(runs=shown_runs(synod.runs, classroom))

    return api


def class_results_api(synod: Synod) -> Any:
    """Create the blueprint for answers and results."""
    api = blueprint("class-results", "A class's answers and results.")
    classroom = synod.classroom

    @api.post("/class/answers", responses={200: StudentLessonStatus})
    @Access(Permission.DRIVE, Grant.CREATE)
    def answer_question(body: LessonAnswer) -> Response:
        """Record the calling student's answer to a lesson's question. Only their first answer counts.

        It is their vote if the question's poll is open, and is not recorded if they have seen the solution.
        """
        classroom.record_answer(student(), body.lesson, body.step, body.answer)
        return jsonify(_lesson_status(synod, body.lesson))

    @api.post("/class/practice", responses={200: ClassStatus})
    @Access(Permission.DRIVE, Grant.CREATE, queues=True)
    def answer_practice_question(body: PracticeAnswer) -> Response:
        """Record the calling student's answer to a practice question. Only their first answer counts."""
        is_correct = is_correct_practice(body.kind, body.seed, set(body.chosen))
        classroom.record_practice(student(), body.kind, body.seed, is_correct)
        return jsonify(_status(synod, student()))

    @api.get("/class/students", responses={200: Roster})
    @Access(Permission.WATCH)
    def list_students() -> Response:
        """List the students with their results, and the questions that they have answered."""
        return jsonify(_roster(synod))

    @api.get("/class/results.csv", responses={200: {"content": {"text/csv": {}}}})
    @Access(Permission.WATCH)
    def export_results() -> Response:
        """Download the results, with one row per student."""
        number = classroom.current.number
        text = results_csv(classroom.store, number, synod.settings.lessons)
        return _download(f"class-{number}-results", text)

    @api.get("/class/questions.csv", responses={200: {"content": {"text/csv": {}}}})
    @Access(Permission.WATCH)
    def export_questions() -> Response:
        """Download the questions, starting with the one that most students got wrong."""
        number = classroom.current.number
        return _download(f"class-{number}-questions", questions_csv(classroom.store, number))

    return api


def _download(name: str, text: str) -> Response:
    return Response(
        text, mimetype="text/csv", headers={"Content-Disposition": f'attachment; filename="{name}.csv"'}
    )


def _status(synod: Synod, caller: str) -> dict[str, Any]:
    classroom = synod.classroom
    return {
        "projected": classroom.current.projected_run,
        "screen": classroom.screen,
        "role": "student" if caller else role(),
        "name": classroom.name_of(caller),
        "finished_lessons": classroom.store.finished_lessons(caller),
    }


def _lesson_status(synod: Synod, lesson: str) -> dict[str, Any]:
    answers = synod.classroom.answers_in(student(), lesson)
    return _status(synod, student()) | {"answers": {str(step): choice for step, choice in answers.items()}}


def _roster(synod: Synod) -> dict[str, Any]:
    classroom, settings = synod.classroom, synod.settings
    current = classroom.current
    viewers = [viewer for viewer in list(synod.runs.hub.viewers.values()) if viewer.student]
    online = {viewer.student for viewer in viewers} | classroom.audience.online_students()
    runs = classroom.store.latest_runs(current.number)
    runs |= {viewer.student: viewer.run for viewer in viewers if viewer.driver and viewer.run}
    jobs = synod.jobs.of_students()
    results, questions = class_results(classroom.store, current.number)
    students = [
        {
            "student": row.student,
            "number": row.number,
            "name": row.name,
            "online": row.student in online,
            "run": runs.get(row.student, ""),
            "finished_lessons": row.finished,
            "challenges": msgspec.to_builtins(row.challenges),
            "answers": row.answers,
            "answers_correct": row.correct(questions),
            "exercises": row.exercises,
            "practice": msgspec.to_builtins(row.practice),
            "jobs": [_job(owner, job) for owner, job in jobs if owner == row.student],
        }
        for row in results
    ]
    return {
        "number": current.number,
        "address": settings.url or ("" if settings.loopback else synod.runs.address),
        "join_path": f"{JOIN_PATH}/{current.join_code}",
        "students": students,
        "questions": [
            {**msgspec.structs.asdict(row.question), "counts": row.counts, "wrong": row.wrong}
            for row in question_results(questions, results)
        ],
    }
