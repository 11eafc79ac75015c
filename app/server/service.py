"""Creates the services, gives each what it uses, and starts and stops them."""

from __future__ import annotations

import logging
import threading
from typing import Any

from app.environment.config import Settings
from app.history.comparisons import Comparisons
from app.history.database import Database, call_with_retry
from app.history.measurements import Measurements
from app.history.searches import Searches
from app.i18n import translate
from app.i18n.language import LANGUAGES, use_locale
from app.runs.ports import Engine
from app.server.classes.attempts import AttemptRecorder
from app.server.classes.classroom import Classroom
from app.server.common.host import Host
from app.server.common.offload import call_in_thread
from app.server.common.scenario_text import scenario_text
from app.server.control import RunControl
from app.server.course.challenges import Challenges
from app.server.course.demo_recordings import DemoRecordings
from app.server.course.exercises import Exercises
from app.server.course.lessons import LessonService
from app.server.course.talks import TalkService
from app.server.experiments.comparisons import ComparisonService
from app.server.experiments.measurement_store import MeasurementStore
from app.server.experiments.measurements import MeasurementService
from app.server.experiments.scalability import Scalability
from app.server.experiments.searches import SearchService
from app.server.experiments.what_if import WhatIfService
from app.server.files.cluster_import import ClusterService
from app.server.files.imports import ImportService
from app.server.jobs.processes import Processes
from app.server.jobs.service import Jobs
from app.server.kubernetes.backend import Kubernetes
from app.server.process.garbage import manage_garbage_collection
from app.server.process.stalls import StallMonitor
from app.server.repeat.comparisons import RunComparisons
from app.server.repeat.legacy import name_earlier_sides
from app.server.repeat.links import Links
from app.server.repeat.remedies import Remedies
from app.server.repeat.repetitions import Repetitions
from app.server.repeat.results import Results
from app.server.repeat.side_runs import SideRuns
from app.server.repeat.tested import TestedChanges
from app.server.runs.background_cleanup import BackgroundCleanup
from app.server.runs.replays import Replays
from app.server.runs.summary_updates import update_summaries_forever

WARM_UP_DELAY_S = 2.0
"""The lessons are read this long after the start, so that they do not delay the first page."""


class Synod:
    """The services that REST routes, sockets and the command line call. No database is opened before `start`."""

    def __init__(self, settings: Settings, host: Host, engine: Engine | None = None) -> None:
        self.runs = runs = RunControl(settings, host, engine)
        self.stalls = StallMonitor()
        self.jobs = jobs = Jobs(runs)
        self.processes = processes = Processes(runs, jobs)
        self.kubernetes = Kubernetes(runs)
        self.replays = Replays(runs, jobs, self.kubernetes)
        self.clusters = ClusterService(runs, jobs, processes, self.replays)
        self.lessons = LessonService(runs, processes)
        self.demos = DemoRecordings(runs, processes)
        self.classroom = Classroom(runs, self.lessons, jobs)
        self.imports = ImportService(
            runs, self.replays, jobs, self.clusters, self.classroom.replace_classes, self._convert_imported
        )
        self.exercises = Exercises(runs, processes, self.lessons, self.classroom.record_exercise)
        self.challenges = Challenges(runs, processes, self.replays)
        self.attempts = AttemptRecorder(runs, self.classroom, self.challenges)
        self._cleanup = BackgroundCleanup(runs)
        self._lock = threading.Lock()
        self._started = self._stopping = False
        self._unrecorded = ""

    @property
    def settings(self) -> Settings:
        return self.runs.settings

    @property
    def ready(self) -> bool:
        """Whether the services have started, and are not stopping."""
        return self.runs.ready

    def start(self, address: str = "") -> None:
        """Resume the default run or create the first one, and start the run loop. Later calls do nothing.

        address: the listening address, if known. It is shown to a second server that tries to use the same
        database.
        Raises DatabaseError (DatabaseInUseError if another server holds the database) or ScenarioError.
        """
        runs = self.runs
        if self._stopping:
            return  # Do not wait for `stop`, so that requests are rejected at once.
        with self._lock:
            if self._started:
                return
            runs.address = address
            database = Database(self.settings.database)
            self._release = runs.host.lock(database, address)
            try:
                runs.open(database)
                runs.archive.cleanup.start = self._cleanup.request
                self._create_stored_services()
                were_live = call_with_retry(runs.archive.recover)
                call_with_retry(self.classroom.load)
                call_with_retry(lambda: name_earlier_sides(runs, self.repetitions.links))
                self.searches.store.mark_stopped()
                self.comparisons.store.mark_stopped()
                # Only the first run uses this scenario, but report an invalid name at every start.
                scenario_text(self.settings.scenario)
                runs.registry.resume_runs(were_live)
                runs.registry.open_default(self.settings.scenario, scenario_text, self.settings.seed)
                if self.classroom.enabled:
                    self.classroom.shown.open_shared_cluster()
            except BaseException:
                self._release()
                raise
            self._started = True
            runs.host.start_loop(runs.registry)
            if self.classroom.enabled:
                self.attempts.start()
            runs.ready = True
            self._cleanup.start()
            self.talks.finish_recordings()

    def _create_stored_services(self) -> None:
        database, version = self.runs.database, self.runs.engine.core_version
        jobs, processes, replays = self.jobs, self.processes, self.replays
        self.talks = TalkService(self.runs, jobs, replays)
        self.searches = SearchService(Searches(database), version, jobs, processes, replays)
        self.what_if = WhatIfService(self.runs, jobs, processes, replays)
        self.comparisons = ComparisonService(Comparisons(database), version, jobs, processes, replays)
        self.measurements = MeasurementService(MeasurementStore(database, version), jobs, processes, replays)
        results, links = Results(self.runs, processes), Links(self.runs)
        self.repetitions = Repetitions(self.runs, jobs, results, links, SideRuns(self.runs, replays))
        self.remedies = Remedies(self.runs, jobs, processes, results)
        self.tested_changes = TestedChanges(self.runs, self.remedies, self.repetitions)
        self.run_comparisons = RunComparisons(self.runs, jobs, processes, self.repetitions)
        self.curve = Scalability(Measurements(database), version, jobs, processes)

    def _convert_imported(self) -> None:
        if self.ready:  # Otherwise the next start does it.
            name_earlier_sides(self.runs, self.repetitions.links)
            self.talks.finish_recordings()

    def watch_process(self) -> None:
        """Start logging stalls and limiting garbage collection pauses. Only for a gevent process that serves Synod."""
        if self.settings.debug_log:
            logging.basicConfig()
            logging.getLogger(__name__.removesuffix(".server.service")).setLevel(logging.DEBUG)
        # The first formatted message loads Fluent and the locale, which would stall the loop.
        for language in LANGUAGES:
            with use_locale(language):
                translate("error-busy", count=1)
        warm_up = threading.Timer(WARM_UP_DELAY_S, call_in_thread, [self.lessons.warm_up])
        warm_up.daemon = True
        warm_up.start()
        manage_garbage_collection(self.runs.registry.is_unused)
        self.update_summaries()
        self.stalls.start(self.runs.registry)

    def update_summaries(self) -> None:
        """Keep the stored summaries, and so the SQL views, up to date until the services stop."""
        threading.Thread(
            target=update_summaries_forever, args=(self.runs,), name="summaries", daemon=True
        ).start()

    def stop(self) -> str:
        """Stop the run loop permanently and flush all runs. Every caller blocks until that is done.

        Returns the error message if something could not be stored, otherwise "".
        """
        runs = self.runs
        with self._lock:
            if not runs.ready:
                return self._unrecorded
            runs.ready, self._stopping = False, True
            self.attempts.stop()
            self.jobs.interrupt()
            # Save the runs before waiting for anything else.
            runs.registry.stop()
            runs.host.join_loop()
            runs.registry.drain()  # A job may be waiting for one of these calls.
            self._unrecorded = runs.registry.close_all()
            self.jobs.join()
            self.processes.close()
            self._cleanup.join()
            self._release()
            runs.database.dispose()
            return self._unrecorded

    def scalability(self) -> dict[str, Any]:
        """Return the scalability measurements so far. The first call starts measuring."""
        if self.settings.scalability:
            self.curve.start()
        return self.curve.curve()
