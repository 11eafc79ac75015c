"""Which of the lecturer's runs the current class may read."""

from __future__ import annotations

import threading
from typing import NamedTuple

from app.history.classes import Classes
from app.history.talks import Talks
from app.runs.capacity import is_recording
from app.runs.info import Origin, code_of, field_of, parent_of
from app.server.common.scenario_text import scenario_text
from app.server.control import RunControl

SOURCE_FIELDS = ("source", "run", "replaces")
"""The fields of an origin that may name the run that it was made from."""
ANCESTORS_MAX = 100


class RunFacts(NamedTuple):
    """What never changes about a run.

    alias: for a talk, the run whose ID leads to it, if any. talk: for a detour, the talk that it has left.
    """

    owner: str
    is_built_in: bool
    alias: str
    talk: str


class ShownRuns:
    """The runs that have been shown to one class or withdrawn from it, and the one on its screen.

    They are kept in memory, so that checking a request needs no database query. Methods raise
    DatabaseUnavailableError, and RefusedError if they need a run that does not exist.

    current: the lecturer's run on the class's screen, or "". It stays readable only if a student has read it there.
    """

    def __init__(self, runs: RunControl, store: Classes, classroom: int) -> None:
        self._runs, self._store, self._classroom = runs, store, classroom
        self._marks = store.shown_runs(classroom)
        self._facts: dict[str, RunFacts] = {}
        self._lock = threading.Lock()
        self.current = self._current_talk = ""

    def __contains__(self, run: str) -> bool:
        """Return whether a run has been shown, and not withdrawn since. It may have expired."""
        return self._marks.get(run, False)

    def facts(self, run: str) -> RunFacts:
        if run not in self._facts:
            stored = self._runs.stored(run)
            self._facts[run] = RunFacts(
                stored.owner,
                is_built_in=not stored.owner and is_recording(stored.origin),
                alias=field_of(stored.origin, "alias"),
                talk=parent_of(stored.origin) if code_of(stored.origin) == "detour" else "",
            )
        return self._facts[run]

    def is_readable(self, run: str) -> bool:
        """Return whether the class may read a run of the lecturer's. A talk saved under a run's ID is part of that."""
        facts = self.facts(run)
        if facts.is_built_in or run in self or facts.alias in self:
            return True
        return not {run, facts.alias}.isdisjoint(self._on_screen())

    def readable(self) -> set[str]:
        """Return the runs that the class may read, except built-in ones. Some may have expired."""
        return {*self._on_screen(), *(run for run, is_shown in list(self._marks.items()) if is_shown)}

    def _on_screen(self) -> list[str]:
        runs = self.current, self._current_talk if self.current else "", self._runs.registry.default
        return [run for run in runs if run and not self._is_withdrawn(run)]

    def _is_withdrawn(self, run: str) -> bool:
        return self._marks.get(run) is False

    def show(self, run: str) -> None:
        """Let the class read a run until it is withdrawn."""
        self._mark(run, True)

    def note_read(self, run: str) -> None:
        """Keep a run readable if somebody has read it on the class's screen."""
        if run not in self and run in self._on_screen():
            self.show(run)

    def withdraw(self, run: str) -> None:
        """Make a run private until it is shown deliberately."""
        self._mark(run, False)
        if run == self.current:
            self.current = ""

    def parts_of(self, run: str) -> list[str]:
        """Return the runs that reveal a talk: its readable detours, and the run whose ID leads to it."""
        archive = self._runs.archive
        alias = field_of(stored.origin, "alias") if (stored := archive.get(run)) else ""
        others = archive.get_many([alias, *self.readable()])
        return [one.run for one in others if one.run == alias or self.facts(one.run).talk == run]

    def forget(self, run: str) -> None:
        """Withdraw a run that has been deleted, so that no link to a comparison rebuilds it for the class."""
        self._facts.pop(run, None)
        if run in self.readable():
            self.withdraw(run)

    def _mark(self, run: str, is_shown: bool) -> None:
        with self._lock:
            if self._marks.get(run) is not is_shown:
                self._store.save_shown_run(self._classroom, run, is_shown)
                self._marks[run] = is_shown

    def put_on_screen(self, run: str, how: str) -> bool:
        """Make a run the current one if the class may see it, and return whether it may.

        how: the lecturer has chosen to "show" it, or only to "present" or "open" it.
        """
        if how == "show":
            self.show(run)
        elif any(map(self._is_withdrawn, (run, self.facts(run).talk))) or self._is_held_back(run, how):
            return False
        talk = self._runs.archive.get(self.facts(run).talk)
        self.current, self._current_talk = run, talk.run if talk and not talk.owner else ""
        return True

    def clear_screen(self) -> None:
        """Make the current run private again if nobody has read it."""
        if self.current not in self:
            self.current = ""

    def _is_held_back(self, run: str, how: str) -> bool:
        """Return whether a run stays private although the lecturer is at it.

        A run that descends from a file always stays private, because the page presents an opened talk automatically.
        A run that descends from a talk, an imported cluster, a sandbox, a withdrawn run or a deleted run stays
        private unless the lecturer presents it.
        """
        public, is_presented = self._on_screen(), how == "present"
        for _ in range(ANCESTORS_MAX):
            if not run or run in self or run in public:
                return False
            if (stored := self._runs.archive.get(run)) is None:
                return not is_presented
            origin = Origin.parse(stored.origin)
            is_from_file = origin.code == "file" or (origin.code == "talk" and "source" not in origin.fields)
            is_private = stored.owner or self._is_withdrawn(run) or origin.code in ("talk", "cluster")
            if is_from_file or (is_private and not is_presented):
                return True
            run = next((str(origin.fields[name]) for name in SOURCE_FIELDS if name in origin.fields), "")
        return True

    def show_unless_changed(self, runs: list[str]) -> bool:
        """Show the runs of a built-in experiment, unless the lecturer has withdrawn one or added private text to it."""
        talks = Talks(self._runs.database)
        for stored in self._runs.archive.get_many(runs):
            has_text = stored.name or talks.outline(stored.run)
            if self._is_withdrawn(stored.run) or (has_text and stored.run not in self):
                return False
        for run in runs:
            self.show(run)
        return True

    def open_shared_cluster(self) -> None:
        """Show the shared cluster. If it has work that is private, keep that, and start a new one.

        Called in the run loop, or before it starts.
        """
        runs, former = self._runs, self._runs.registry.default
        is_used = runs.archive.first_command(former, -1) or Talks(runs.database).outline(former)
        if self._is_withdrawn(former) or (is_used and former not in self):
            runs.registry.retire(former)
            scenario, seed = runs.settings.scenario, runs.settings.seed
            runs.registry.set_default(runs.registry.create(scenario, scenario_text(scenario), seed).run)
        self.show(runs.registry.default)
