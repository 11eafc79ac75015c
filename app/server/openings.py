"""Saved runs that are being executed, while somebody watches how far they are: one file, or a database of them."""

from __future__ import annotations

import shutil
import tempfile
import threading
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import IO

import msgspec

from app.history.other import is_database, runs_in
from app.history.run_file import RunFileError
from app.runs.about import code_of
from app.runs.registry import new_run_id
from app.runs.report import ReplayReport
from app.server.errors import RefusedError
from app.server.permissions import read_only
from app.server.replays import ALL_PPM, OnProgress, ReplayStoppedError
from app.server.run_file import save_with_secrets, script_of
from app.server.service import Synod
from app.vocabulary.problem import Problem
from app.words.language import speaking, spoken

DATABASE_BYTES_MAX = 200_000_000
RUNNING_MAX = 4
KEPT_MAX = 100
"""So many are remembered after their end, for whoever still asks."""
Step = Callable[[OnProgress], str]
"""Replays one run and returns its ID."""


class Opening(msgspec.Struct):
    """One wish. state: running, done, stopped or failed. opened: of `runs`, how many are there.

    opening: for a single file, also the ID of the new run, so that it can be found again after a restart.
    run: the last one that was opened. reports: of all that were opened, by their new IDs.
    error: why the first run that failed could not be opened.
    left_out: of a database, each run that cannot be executed here, and why.
    """

    opening: str
    runs: int
    state: str = "running"
    opened: int = 0
    reached_ppm: int = 0
    run: str = ""
    error: str = ""
    reports: dict[str, ReplayReport] = msgspec.field(default_factory=dict)
    left_out: dict[str, str] = msgspec.field(default_factory=dict)


class Openings:
    """All of this server; nothing is kept but the runs themselves."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod
        self._known: dict[str, Opening] = {}

    def begin_file(self, text: str) -> Opening:
        """Execute a saved run. Raises: RunFileError, ScenarioError, RefusedError."""
        script, run = script_of(text, self._synod.engine), new_run_id()
        execute = partial(self._synod.replays.execute, script, run)
        return self._begin(run, {"": lambda on_progress: execute(on_progress)["run"]}, ExitStack())

    def begin_database(self, upload: IO[bytes]) -> Opening:
        """Execute all runs of an SQLite database, the oldest first. Raises: RunFileError, RefusedError."""
        with ExitStack() as open_things:
            file = Path(open_things.enter_context(tempfile.TemporaryDirectory())) / "upload"
            with file.open("wb") as kept:
                shutil.copyfileobj(upload, kept)
            if not is_database(file):
                raise RunFileError("This file is no SQLite database.")
            texts = open_things.enter_context(
                runs_in(file, "This file", save_with_secrets, DATABASE_BYTES_MAX)
            )
            steps = {run: partial(self._replay, text) for run, text in texts.items()}
            return self._begin(new_run_id(), steps, open_things.pop_all())

    def _replay(self, text: Callable[[], str], on_progress: OnProgress) -> str:
        script = script_of(text(), self._synod.engine)
        return str(self._synod.replays.execute(script, on_progress=on_progress)["run"])

    def get(self, opening: str) -> Opening:
        """Raises: RefusedError."""
        return self._known.get(opening) or self._recover(opening)

    def _recover(self, run: str) -> Opening:
        """Find the opening of a file that an earlier server process began. Raises RefusedError."""
        archive, replays = self._synod.archive, self._synod.replays
        stored = archive.get(run)
        if stored is None or code_of(stored.origin) != "file":
            raise RefusedError("opening-unknown", 404, opening=run)
        if not archive.replay_plan(run):
            return Opening(run, 1, "done", 1, ALL_PPM, run, reports={run: replays.report(run)})
        if read_only.get():
            # Following a replay can reopen its run.
            return Opening(run, 1)
        return self._begin(run, {"": lambda on_progress: replays.wait(run, on_progress)["run"]}, ExitStack())

    def stop(self, opening: str) -> Opening:
        """Execute no further; the runs that were opened stay. Raises: RefusedError."""
        found = self.get(opening)
        if found.state == "running":
            found.state = "stopped"
        return found

    def _begin(self, id: str, ways: Mapping[str, Step], open_things: ExitStack) -> Opening:
        running = [one for one in self._known.values() if one.state == "running"]
        if len(running) >= RUNNING_MAX:
            open_things.close()
            raise RefusedError("too-many-openings", 409, most=RUNNING_MAX)
        for old in [name for name, one in self._known.items() if one.state != "running"][:-KEPT_MAX]:
            del self._known[old]
        opening = Opening(id, len(ways))
        self._known[opening.opening] = opening
        language = spoken()

        def pursue() -> None:
            with speaking(language):
                self._pursue(opening, ways, open_things)

        work = threading.Thread(target=pursue, daemon=True)
        work.start()
        return opening

    def _pursue(self, opening: Opening, ways: Mapping[str, Step], open_things: ExitStack) -> None:
        """One run that cannot be executed keeps no other from being opened."""
        state = "failed"
        try:
            with open_things:
                for number, (run, way) in enumerate(ways.items()):
                    try:
                        self._open(opening, number, way)
                    except Problem as problem:
                        opening.error = opening.error or problem.sentence
                        opening.left_out |= {run: problem.sentence} if run else {}
                    opening.reached_ppm = (number + 1) * ALL_PPM // opening.runs
            state = "done" if opening.opened else "failed"
        except ReplayStoppedError:
            state = "stopped"
        finally:
            if opening.state == "running":
                opening.state = state

    def _open(self, opening: Opening, number: int, step: Step) -> None:
        """Replay one run. number: how many precede it."""

        def on_progress(ppm: int) -> bool:
            opening.reached_ppm = max(opening.reached_ppm, (number * ALL_PPM + ppm) // opening.runs)
            return opening.state == "running"

        if not on_progress(0):
            raise ReplayStoppedError
        run = step(on_progress)
        opening.reports[run] = self._synod.replays.report(run)
        opening.run, opening.opened = run, opening.opened + 1
