"""Create a run from a cluster dump, or predict a disruption of that cluster. Worker processes do the heavy work."""

from __future__ import annotations

from typing import Any

import msgspec

from app.experiments.disruption import Question
from app.experiments.workers.tasks import Task
from app.i18n.language import current_locale
from app.runs.info import Origin
from app.runs.report import ReplayPlan
from app.scenarios import ScenarioError, load_scenario
from app.scenarios.cluster_import import BATCH_US, ImportedCluster, read_for_run
from app.scenarios.cluster_import.dump import Dump
from app.server.common.offload import parse_in_thread
from app.server.common.scenario_text import text_of
from app.server.common.scripts import Script, to_stored_commands
from app.server.control import RunControl
from app.server.jobs.job import ALL_PPM, report_to_job
from app.server.jobs.processes import Processes
from app.server.jobs.service import Jobs
from app.server.runs.replays import OnProgress, Replays
from app.vocabulary.ids import SECOND
from app.world.registry import plain_command

THREAD_CHARS_MAX = 200_000
"""Up to this size, reading a dump takes less time than starting a process."""
SETTLE_US = SECOND
"""The time after the last batch by which all objects are stored and their controllers have written a status."""
RESTORED_PPM = 950_000
"""The progress that is reported after the last batch."""


class ClusterRun(msgspec.Struct, frozen=True):
    """The run of an imported cluster, and what the import counted, skipped, assumed and replaced."""

    run: str
    counts: dict[str, int]
    left_out: tuple[str, ...]
    assumed: tuple[str, ...]
    replaced: tuple[str, ...]


class ClusterService:
    """Every method raises ScenarioError for a bad dump, and RefusedError if all workers stay busy.

    Each job gets a new process. It can take minutes and much memory, which would hold up a shared worker.
    """

    def __init__(self, runs: RunControl, jobs: Jobs, processes: Processes, replays: Replays) -> None:
        self._runs, self._jobs, self._processes, self._replays = runs, jobs, processes, replays

    def open(self, text: str, base: str, seed: int) -> ClusterRun:
        """Run `restore` for the current request."""
        return self._jobs.complete(self.restore(text, base, seed, report_to_job))

    def restore(self, text: str, base: str, seed: int, on_progress: OnProgress) -> Task[ClusterRun]:
        """Create the run and play it from when its objects are restored. Raises TooManyRunsError or JobStoppedError.

        Progress is 0 while the dump is read, and then the share of the objects that are restored.
        """
        settings, key = load_scenario(base), self._runs.placeholder_key()
        if len(text) <= THREAD_CHARS_MAX:
            cluster = parse_in_thread(lambda: read_for_run(Dump(text), key), len(text))
        else:
            read = yield from self._run_job("import_cluster", text, key=key.hex())
            cluster = msgspec.convert(read, ImportedCluster)
        scenario = cluster.scenario(settings)
        timed = cluster.commands(scenario)
        commands = [{"at_us": at_us, "command": plain_command(command)} for at_us, command in timed]
        loaded_us = timed[-1][0]
        origin = Origin("cluster", {"nodes": cluster.counts["Node"], "loaded_us": loaded_us})
        until_us = loaded_us + SETTLE_US
        first_ppm = ALL_PPM * timed[-len(cluster.batches)][0] // until_us
        last_ppm = ALL_PPM * (loaded_us + BATCH_US) // until_us

        def report(ppm: int) -> None:
            on_progress(min(max(RESTORED_PPM * (ppm - first_ppm) // (last_ppm - first_ppm), 0), RESTORED_PPM))

        due = to_stored_commands(commands)
        script = Script(scenario.name, text_of(scenario), seed, due, until_us, origin, plan=ReplayPlan())
        run = (yield from self._replays.replay(script, on_progress=report))["run"]
        self._runs.set_pace(run, True, None, None)
        return ClusterRun(run, cluster.counts, cluster.left_out, cluster.assumed, cluster.replaced)

    def targets(self, text: str) -> Any:
        """Return the nodes and zones of a dump."""
        return self._jobs.complete(self._run_job("cluster_targets", text))

    def predict(self, text: str, question: Question, seed: int) -> Any:
        """Return `Predictions` as plain data."""
        job = self._run_job("predict_disruption", text, seed=seed, **msgspec.to_builtins(question))
        return self._jobs.complete(job)

    def _run_job(self, job: str, text: str, **arguments: Any) -> Task[Any]:
        response = yield from self._processes.private(job, text=text, language=current_locale(), **arguments)
        if "rejected" in response:
            raise ScenarioError(response["rejected"])
        return response["result"]
