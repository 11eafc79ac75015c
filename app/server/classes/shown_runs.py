"""Which of the lecturer's runs the current class may read."""

from __future__ import annotations

import threading
from typing import NamedTuple

from app.history.classes import Classes
from app.history.talks import Talks
from app.runs.capacity import is_recording
from app.runs.info import code_of, field_of, parent_of
from app.server.common.scenario_text import scenario_text
from app.server.control import RunControl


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

    current: the lecturer's run on the class's screen, or "". It has been shown.
    """

    def __init__(self, runs: RunControl, store: Classes, classroom: int) -> None:
        self._runs, self._store, self._classroom = runs, store, classroom
        self._marks = store.shown_runs(classroom)
        self._facts: dict[str, RunFacts] = {}
        self._lock = threading.Lock()
        self.current = ""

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
        facts, default = self.facts(run), self._runs.registry.default
        return facts.is_built_in or any(
            self._marks.get(one, one == default) for one in (run, facts.alias) if one
        )

    def readable(self) -> set[str]:
        """Return the runs that the class may read, except built-in ones. Some may have expired."""
        marks = {self._runs.registry.default: True} | self._marks
        return {run for run, is_shown in marks.items() if is_shown}

    def _is_withdrawn(self, run: str) -> bool:
        return self._marks.get(run) is False

    def show(self, run: str) -> None:
        """Let the class read a run until it is withdrawn."""
        self._mark(run, True)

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

    def put_on_screen(self, run: str, is_chosen: bool) -> bool:
        """Show a run, and the talk that it is a detour of, and make it the current one. Return whether it is.

        is_chosen: the lecturer has chosen this very run, which overrides its withdrawal.
        """
        talk = self._runs.archive.get(self.facts(run).talk)
        if not is_chosen and (self._is_withdrawn(run) or (talk and self._is_withdrawn(talk.run))):
            return False
        self.show(run)
        if talk and not (talk.owner or self.facts(talk.run).is_built_in or self._is_withdrawn(talk.run)):
            self.show(talk.run)
        self.current = run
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
