"""Store each lesson's recording as one run, which all its readers share.

Built-in lessons are recorded when Synod is built, and any other lesson in a worker process when it is first opened.
"""

from __future__ import annotations

import logging
import threading
from copy import copy
from typing import Any

import msgspec
from msgspec import Struct, field

from app.experiments.workers.tasks import Task
from app.history.ownership import NO_STUDENT, creator
from app.i18n.language import ENGLISH, current_locale
from app.runs.info import Origin
from app.server.common.errors import RefusedError
from app.server.control import RunControl
from app.server.course.recorded_runs import store_recording
from app.server.jobs.processes import Processes
from app.teaching.lessons import LessonFile, known_lessons
from app.teaching.lessons.duration import minutes
from app.teaching.lessons.library import find_lesson
from app.teaching.lessons.recorder import Recording
from app.teaching.recordings.lessons import BUILT, RecordedScript, input_fingerprint, prerecorded
from app.teaching.script.errors import ScriptError
from app.teaching.script.schema import Text, localize, translations
from app.vocabulary.errors import SynodError

log = logging.getLogger(__name__)

LONG_POLL_S = 1.0
"""How long a poll waits for a recording to finish, so that a whole class polls once a second."""
COMPLETE_PPM = 1_000_000


class LessonStatus(Struct):
    """state: new, running, done or failed. run and recording are set when it is done, error when it has failed.

    failed_run: the run up to the error, or "".
    """

    file: LessonFile
    state: str = "new"
    reached_ppm: int = 0
    error: Text = ""
    run: str = ""
    failed_run: str = ""
    recording: Recording | None = None
    finished: threading.Event = field(default_factory=threading.Event)

    def to_json(self) -> dict[str, Any]:
        """Describe the lesson as the API and the static site do."""
        lesson, recording = self.file.lesson, self.recording
        return {
            "id": lesson.id,
            "title": translations(lesson.title),
            "about": translations(lesson.about),
            "after": lesson.after,
            "track": lesson.track,
            "replaces": lesson.replaces,
            "length": len(lesson.steps),
            "minutes": minutes(lesson),
            "speed": lesson.speed,
            "state": self.state,
            "reached_ppm": self.reached_ppm,
            "sentence": localize(self.error, current_locale()),
            "run": self.run,
            "failed_run": self.failed_run,
            "steps": [] if recording is None else msgspec.to_builtins(recording.steps),
        }


class LessonService:
    """The lessons of one server. A recording is reused until its file changes or its run is deleted."""

    def __init__(self, runs: RunControl, processes: Processes) -> None:
        self._runs, self._processes = runs, processes
        self._statuses: dict[str, LessonStatus] = {}
        self._lock = threading.Lock()

    def warm_up(self) -> None:
        """Read the course's files now, so that the first reader does not stall the run loop."""
        if BUILT.is_dir():
            known_lessons("")
            input_fingerprint()

    def all(self) -> tuple[list[LessonStatus], list[str]]:
        """Return every lesson, and an error message for each invalid file."""
        files, errors = known_lessons(self._runs.settings.lessons)
        return [self._status(file) for file in files.values()], errors

    def get(self, lesson: str) -> LessonStatus:
        """Return one lesson, or the one that it was merged into. Raises RefusedError."""
        files, _ = known_lessons(self._runs.settings.lessons)
        file = find_lesson(files, lesson)
        if file is None:
            raise RefusedError("lesson-unknown", 404, lesson=lesson, allowed=", ".join(files))
        return self._status(file)

    def open(self, lesson: str, retry: bool = False) -> LessonStatus:
        """Start recording a lesson if it is new, and return its status. Safe to poll.

        A failed lesson stays failed until `retry` is set or its file changes. Raises RefusedError.
        """
        with self._lock:
            status = self.get(lesson)
            if status.state == "new" or (retry and status.state == "failed"):
                self._statuses[status.file.lesson.id] = status = LessonStatus(status.file, "running")
                self._runs.host.spawn("lesson", self._record_in_background(status))
        if status.state != "running":
            return status
        self._runs.host.wait(status.finished, LONG_POLL_S)
        return self.get(lesson)

    def _status(self, file: LessonFile) -> LessonStatus:
        status = self._statuses.get(file.lesson.id)
        if status is None or status.file.source.text != file.source.text:
            return LessonStatus(file)
        run_deleted = status.run != "" and self._runs.archive.get(status.run) is None
        # Return a copy, because the recording thread may finish while the caller reads the fields.
        return LessonStatus(file) if run_deleted else copy(status)

    def _record_in_background(self, status: LessonStatus) -> Task[None]:
        # The recording must not belong to the student who opens the lesson first.
        creator.set(NO_STUDENT)
        try:
            self._record(status)
        except SynodError as problem:
            status.error = problem.sentence
        except Exception:
            log.exception("Lesson %s failed", status.file.lesson.id)
            status.error = ScriptError("script-internal-error").translations()
        finally:
            status.state = "done" if status.recording else "failed"
            status.finished.set()
        yield from ()

    def _record(self, status: LessonStatus) -> None:
        file = status.file
        recorded = prerecorded(file) or self._record_in_worker(status)
        if recorded is None:
            return
        origin = Origin("lesson", {"title": localize(file.lesson.title, ENGLISH), "lesson": file.lesson.id})
        run = store_recording(self._runs, file.scenario, file.lesson.seed, origin, recorded)
        if status.error:
            status.failed_run = run
        else:
            status.run, status.recording, status.reached_ppm = run, recorded.recording, COMPLETE_PPM

    def _record_in_worker(self, status: LessonStatus) -> RecordedScript | None:
        """Record a lesson. If that fails, set its `error` and return the run so far, if there is one."""
        lesson, source = status.file.lesson, status.file.source

        def on_progress(steps: int) -> bool:
            status.reached_ppm = steps * COMPLETE_PPM // (len(lesson.steps) + 1)
            return True

        pool = self._processes.interactive()
        result: dict[str, Any] = pool.submit(
            "lesson", on_progress=on_progress, text=source.text, name=source.name
        ).result()
        status.error = result.get("error", "")
        return msgspec.convert(result, RecordedScript) if "log" in result else None
