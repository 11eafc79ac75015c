"""Import in the background, with progress: a saved run, a database, or a dump of a real cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from typing import IO, Any

import msgspec

from app.experiments.workers.tasks import Task
from app.history.importer import uploaded_archive
from app.history.ownership import creator
from app.history.talks import Talks
from app.runs.info import code_of, is_talk
from app.runs.registry import new_run_id
from app.runs.report import ReplayReport
from app.server.common.errors import RefusedError
from app.server.common.permissions import read_only
from app.server.common.scripts import Script
from app.server.control import RunControl
from app.server.files.cluster_import import ClusterRun, ClusterService
from app.server.files.database_import import DatabaseImport, ReplaceClasses, database_bytes_max
from app.server.files.run_file import parse_script
from app.server.jobs.job import ALL_PPM, IMPORT, Job, JobStoppedError, ServerStoppingError, report_to_job
from app.server.jobs.service import Jobs
from app.server.runs.replays import OnProgress, Replays
from app.vocabulary.errors import SynodError

Step = Callable[[OnProgress], Task[dict[str, Any]]]
"""Replays one run, and returns its metadata."""


class RunImport(msgspec.Struct):
    """An import. state: running, done, stopped or failed. opened: how many of its `runs` are complete.

    opening: the import's ID. For a single file it is also the new run's ID, so it can be found after a restart.
    run: the latest imported run. reports: the replay reports of all imported runs, by new ID.
    error: the error of the first run that failed.
    left_out: for a database, why a run, its "results" or its "class" could not be copied.
    students: for a database, how many its classes have, or None if no class was imported.
    cluster: for a cluster dump, its report.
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
    cluster: ClusterRun | None = None
    is_database: bool = False
    students: int | None = None

    def add(self, run: str, report: ReplayReport) -> None:
        self.reports[run] = report
        self.run, self.opened = run, self.opened + 1


class ImportService:
    """The imports of this server. Only the resulting runs are persisted.

    after_database: does for the imported runs of an earlier release what a server does when it starts.
    """

    def __init__(
        self,
        runs: RunControl,
        replays: Replays,
        jobs: Jobs,
        clusters: ClusterService,
        replace_classes: ReplaceClasses,
        after_database: Callable[[], None],
    ) -> None:
        self._replace_classes, self._after_database = replace_classes, after_database
        self._runs, self._replays, self._jobs, self._clusters = runs, replays, jobs, clusters

    def begin_file(self, text: str) -> RunImport:
        """Start importing a run file. Raises RunFileError, ScenarioError or RefusedError."""
        script, run = parse_script(text, self._runs.engine), new_run_id()
        if script.talk and (known := self._opened_before(script)):
            return self._recover(known)
        return self._begin(RunImport(run, 1), partial(self._replays.replay, script, run))

    def _opened_before(self, script: Script) -> str:
        """Return the unedited result of opening the same talk. Otherwise every visit to a link would keep a copy."""
        archive, origin = self._runs.archive, script.origin.serialize()
        for run, *_, other in archive.labels([archive.new_owner()]):
            if other == origin and (stored := self._runs.stored(run)).reached_us == script.until_us:
                talk = Talks(archive.database).get(run).talk
                is_whole = archive.replay_report(run) and (is_talk(origin) or not stored.first_seq)
                if is_whole and talk and script.talk and talk.as_written() == script.talk.as_written():
                    return str(run)
        return ""

    def begin_database(self, upload: IO[bytes]) -> RunImport:
        """Start importing an SQLite database, its oldest run first. Raises RunFileError or RefusedError."""
        with ExitStack() as resources:
            bytes_max = database_bytes_max(self._runs.settings.retain_bytes)
            work = DatabaseImport(self._runs, resources.enter_context(uploaded_archive(upload, bytes_max)))
            opening = RunImport(new_run_id(), len(work.transfer.runs), is_database=True)
            with self._jobs.lock:
                self._jobs.require_room(IMPORT, "")
                task = self._copy_database(opening, work, resources.pop_all())
                self._jobs.start(IMPORT, opening.opening, opening, task, _copy_state)
        return opening

    def _copy_database(self, opening: RunImport, work: DatabaseImport, resources: ExitStack) -> Task[None]:
        """A part that fails does not stop the others."""
        with resources:
            resources.callback(self._after_database)
            resources.callback(work.transfer.close)
            for number, original in enumerate(work.transfer.runs):
                with _leaving_out(opening, original):
                    run = yield from work.copy_run(original)
                    opening.add(run, ReplayReport(recorded=True))
                _advance(opening, number, ALL_PPM)
            with _leaving_out(opening, "results"):
                yield from work.copy_results()
            with _leaving_out(opening, "class"):
                if (students := work.transfer.count_students()) is not None:
                    self._replace_classes(work.transfer.copy_classes)
                    opening.students = students

    def begin_cluster(self, text: str, base: str, seed: int) -> RunImport:
        """Start importing a cluster dump. base: the scenario that supplies all other settings. Raises RefusedError."""
        opening = RunImport(new_run_id(), 1)

        def restore(on_progress: OnProgress) -> Task[dict[str, Any]]:
            opening.cluster = cluster = yield from self._clusters.restore(text, base, seed, on_progress)
            return {"run": cluster.run}

        return self._begin(opening, restore)

    def get(self, opening: str) -> RunImport:
        """Return an import. A student sees only their own. Raises RefusedError."""
        job = self._jobs.get(IMPORT, opening)
        if job is None or creator.get().student not in {"", *job.students}:
            return self._recover(opening)
        found: RunImport = job.work
        return found

    def _recover(self, run: str) -> RunImport:
        """Find the opening of a file that an earlier server process began. Raises RefusedError."""
        archive, replays = self._runs.archive, self._replays
        stored = archive.get(run)
        if (
            stored is None
            or code_of(stored.origin) not in ("file", "talk")
            or creator.get().student not in ("", stored.owner)
        ):
            raise RefusedError("opening-unknown", 404, opening=run)
        if not archive.replay_plan(run):
            return RunImport(run, 1, "done", 1, ALL_PPM, run, reports={run: replays.report(run)})
        if read_only.get():
            # Following a replay can reopen its run.
            return RunImport(run, 1)
        return self._begin(RunImport(run, 1), partial(replays.follow, run), owner=stored.owner)

    def stop(self, opening: str) -> RunImport:
        """Stop an import and keep the runs that are complete. Raises RefusedError."""
        found = self.get(opening)
        self._jobs.cancel(IMPORT, opening)
        if found.state == "running":
            found.state = "stopped"
        return found

    def _begin(self, opening: RunImport, step: Step, owner: str = "") -> RunImport:
        """Start the job that imports one run. Raises RefusedError."""
        student = owner or creator.get().student
        with self._jobs.lock:
            self._jobs.require_room(IMPORT, student)
            self._jobs.start(
                IMPORT, opening.opening, opening, self._import(opening, step), _copy_state, student
            )
        return opening

    def _import(self, opening: RunImport, step: Step) -> Task[None]:
        yield ()
        with _leaving_out(opening, ""):
            run = (yield from step(partial(_advance, opening, 0)))["run"]
            opening.add(run, self._replays.report(run))
        _advance(opening, 0, ALL_PPM)


@contextmanager
def _leaving_out(opening: RunImport, part: str) -> Iterator[None]:
    """Record why a part of an import fails. A single file has only the part ""."""
    try:
        yield
    except JobStoppedError, ServerStoppingError:
        raise
    except SynodError as problem:
        opening.error = opening.error or problem.sentence
        opening.left_out |= {part: problem.sentence} if part else {}


def _advance(opening: RunImport, number: int, ppm: int) -> None:
    """Record the progress of one run. number: how many precede it."""
    opening.reached_ppm = max(opening.reached_ppm, (number * ALL_PPM + ppm) // opening.runs)
    report_to_job(opening.reached_ppm)


def _copy_state(job: Job, state: str) -> None:
    opening: RunImport = job.work
    opening.error = opening.error or job.error
    if opening.state == "running":
        opening.state = "failed" if state == "done" and not opening.opened else state
