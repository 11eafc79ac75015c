"""Record each lesson once, in a worker process. All readers of a lesson share the resulting run."""

from __future__ import annotations

import logging
import threading
import time
from copy import copy
from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct, field

from app.i18n.language import ENGLISH, current_locale, use_locale
from app.runs.info import Origin, code_of
from app.server.errors import RefusedError
from app.server.scenario_text import text_of
from app.teaching.lessons import LessonFile, known_lessons
from app.teaching.lessons.recorder import Recording
from app.teaching.script.errors import ScriptError
from app.teaching.script.schema import Text, localize
from app.vocabulary.errors import SynodError

if TYPE_CHECKING:
    from app.server.service import Synod

log = logging.getLogger(__name__)

REBUILD_POLL_S = 0.05
LONG_POLL_S = 1.0
"""How long a poll waits for a recording to finish, so that a whole class polls once a second."""
COMPLETE_PPM = 1_000_000


class LessonStatus(Struct):
    """state: new, running, done or failed. run and recording are set when it is done, error when it has failed."""

    file: LessonFile
    state: str = "new"
    reached_ppm: int = 0
    error: Text = ""
    run: str = ""
    recording: Recording | None = None
    finished: threading.Event = field(default_factory=threading.Event)


class LessonService:
    """The lessons of one server. A recording is reused until its file changes or its run is deleted."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod
        self._statuses: dict[str, LessonStatus] = {}
        self._lock = threading.Lock()

    def all(self) -> tuple[list[LessonStatus], list[str]]:
        """Return every lesson, and an error message for each invalid file."""
        files, errors = known_lessons(self._synod.settings.lessons)
        return [self._status(file) for file in files.values()], errors

    def get(self, lesson: str) -> LessonStatus:
        """Return one lesson. Raises RefusedError."""
        files, _ = known_lessons(self._synod.settings.lessons)
        if lesson not in files:
            raise RefusedError("lesson-unknown", 404, lesson=lesson, allowed=", ".join(files))
        return self._status(files[lesson])

    def open(self, lesson: str, retry: bool = False) -> LessonStatus:
        """Start recording a lesson if it is new, and return its status. Safe to poll.

        A failed lesson stays failed until `retry` is set or its file changes. Raises RefusedError.
        """
        with self._lock:
            status = self.get(lesson)
            if status.state == "new" or (retry and status.state == "failed"):
                self._statuses[lesson] = status = LessonStatus(status.file, "running")
                threading.Thread(
                    target=self._record_in_thread, args=(status, current_locale()), daemon=True
                ).start()
                return copy(status)
        if status.state != "running":
            return status
        status.finished.wait(LONG_POLL_S)
        return self.get(lesson)

    def _status(self, file: LessonFile) -> LessonStatus:
        status = self._statuses.get(file.lesson.id)
        if status is None or status.file.source.text != file.source.text:
            return LessonStatus(file)
        run_deleted = status.run != "" and self._synod.archive.get(status.run) is None
        # Return a copy, because the recording thread may finish while the caller reads the fields.
        return LessonStatus(file) if run_deleted else copy(status)

    def _record_in_thread(self, status: LessonStatus, language: str) -> None:
        with use_locale(language):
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

    def _record(self, status: LessonStatus) -> None:
        lesson, source, scenario = status.file.lesson, status.file.source, status.file.scenario

        def on_progress(steps: int) -> bool:
            status.reached_ppm = steps * COMPLETE_PPM // (len(lesson.steps) + 1)
            return True

        pool = self._synod.processes.interactive()
        result: dict[str, Any] = pool.submit(
            "lesson", on_progress=on_progress, text=source.text, name=source.name
        ).result()
        if "error" in result:
            status.error = result["error"]
            return
        recording, text = msgspec.convert(result, Recording), text_of(scenario)
        run = self._find_run(text, lesson.seed, recording)
        if not run:
            origin = Origin("lesson", {"title": localize(lesson.title, ENGLISH), "lesson": lesson.id})
            cluster = (scenario.name, text, lesson.seed)
            run = self._synod.open_scripted(*cluster, recording.commands, recording.until_us, origin)["run"]
        self._store(run)
        status.run, status.recording, status.reached_ppm = run, recording, COMPLETE_PPM

    def _store(self, run: str) -> None:
        """Wait until the run's log is complete, then unload it: readers need only the log. Raises RefusedError."""
        synod = self._synod
        while (meta := synod.meta(run))["rebuilding"] is not None:
            time.sleep(REBUILD_POLL_S)
        if meta["state"] == "failed":
            raise RefusedError("run-failed", 409, run=run)

        def close() -> None:
            live = synod.registry.live.get(run)
            if live is not None and not live.watched and run != synod.registry.default:
                synod.registry.close(run, "unloaded")

        synod.call_in_loop(close)

    def _find_run(self, scenario_text: str, seed: int, recording: Recording) -> str:
        """Return a complete stored run of the same recording, such as one from before a restart, or ""."""
        archive, version = self._synod.archive, self._synod.engine.core_version
        commands = [(item["at_us"], item["command"]) for item in recording.commands]
        for run in archive.runs():
            if (
                (run.seed, run.reached_us, run.scenario_text) == (seed, recording.until_us, scenario_text)
                and (run.first_seq, run.core_version) == (0, version)
                and run.state != "failed"
                and code_of(run.origin) == "lesson"
                and [(item.at_us, item.command) for item in archive.commands(run.run)] == commands
            ):
                return run.run
        return ""
