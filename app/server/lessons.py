"""Lessons that are opened: each is played once, in a worker process, and all its readers share the run that came of it."""

from __future__ import annotations

import logging
import threading
import time
from copy import copy
from typing import Any

import msgspec
from msgspec import Struct

from app.lessons.lesson import in_language
from app.lessons.library import known_lessons
from app.lessons.play import Played
from app.lessons.reader import Read
from app.runs.about import Origin, code_of
from app.server.errors import RefusedError
from app.server.scenario_text import text_of
from app.server.service import Synod
from app.vocabulary.problem import Problem
from app.words.language import ENGLISH, speaking, spoken

log = logging.getLogger(__name__)

REBUILT_S = 0.05
"""So often a new run is asked whether its record is whole."""
ALL_PPM = 1_000_000


class Opened(Struct):
    """state: new, running, done or failed. run, played: where it is done. sentence: why it failed."""

    read: Read
    state: str = "new"
    reached_ppm: int = 0
    sentence: str = ""
    run: str = ""
    played: Played | None = None


class Lessons:
    """Those of this server. What came of one is remembered until its file changes or its run is gone."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod
        self._opened: dict[str, Opened] = {}
        self._lock = threading.Lock()

    def all(self) -> tuple[list[Opened], list[str]]:
        """Each, and a sentence for each of one's own that cannot be read."""
        found, problems = known_lessons(self._synod.settings.lessons)
        return [self._known(read) for read in found.values()], problems

    def get(self, lesson: str) -> Opened:
        """Raises: RefusedError."""
        found, _ = known_lessons(self._synod.settings.lessons)
        if lesson not in found:
            raise RefusedError("lesson-unknown", 404, lesson=lesson, allowed=", ".join(found))
        return self._known(found[lesson])

    def open(self, lesson: str, retry: bool = False) -> Opened:
        """Start playing a lesson if it is new, and return its current state. Safe to poll.

        A failed lesson stays failed until `retry` is set or its file changes. Raises: RefusedError.
        """
        with self._lock:
            opened = self.get(lesson)
            if opened.state == "new" or (retry and opened.state == "failed"):
                self._opened[lesson] = opened = Opened(opened.read, "running")
                work = threading.Thread(target=self._pursue, args=(opened, spoken()), daemon=True)
                work.start()
        return copy(opened)

    def _known(self, read: Read) -> Opened:
        known = self._opened.get(read.lesson.id)
        if known is None or known.read.source.text != read.source.text:
            return Opened(read)
        is_gone = known.run != "" and self._synod.archive.get(known.run) is None
        # A copy, because the playing thread may finish while the caller reads the fields.
        return Opened(read) if is_gone else copy(known)

    def _pursue(self, opened: Opened, language: str) -> None:
        state = "failed"
        try:
            with speaking(language):
                self._play(opened)
            state = "done"
        except Problem as problem:
            opened.sentence = problem.sentence
        except Exception:
            log.exception("Lesson %s failed", opened.read.lesson.id)
            opened.sentence = "Synod has a bug here; the server's log has the details."
        finally:
            opened.state = state

    def _play(self, opened: Opened) -> None:
        read = opened.read
        lesson, source = read.lesson, read.source

        def heard(steps: int) -> bool:
            opened.reached_ppm = steps * ALL_PPM // (len(lesson.steps) + 1)
            return True

        crew = self._synod.processes.interactive()
        found: dict[str, Any] = crew.submit(
            "lesson", heard=heard, text=source.text, name=source.name
        ).result()
        if "problem" in found:
            raise _Unsound(found["problem"])
        played = msgspec.convert(found, Played)
        text = text_of(read.scenario)
        run = self._recorded(text, lesson.seed, played)
        if not run:
            origin = Origin("lesson", {"title": in_language(lesson.title, ENGLISH)})
            cluster = (read.scenario.name, text, lesson.seed)
            run = self._synod.open_scripted(*cluster, played.commands, played.until_us, origin)["run"]
        while self._synod.meta(run)["rebuilding"] is not None:
            time.sleep(REBUILT_S)
        opened.run, opened.played, opened.reached_ppm = run, played, ALL_PPM

    def _recorded(self, text: str, seed: int, played: Played) -> str:
        """The run that an earlier server has recorded of the same lesson, if it is whole; "" for none."""
        synod, commands = self._synod, [(one["at_us"], one["command"]) for one in played.commands]
        for one in synod.archive.runs():
            is_like_it = (one.seed, one.reached_us, one.scenario_text) == (seed, played.until_us, text)
            is_whole = (one.first_seq, one.core_version) == (0, synod.engine.core_version)
            if (
                is_like_it
                and is_whole
                and one.state != "failed"
                and code_of(one.origin) == "lesson"
                and [(its.at_us, its.command) for its in synod.archive.commands(one.run)] == commands
            ):
                return one.run
        return ""


class _Unsound(Problem):
    """A lesson says what is not so."""
