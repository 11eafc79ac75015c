"""The jobs that a worker process can run. Arguments and results are plain data, so that they pass through a pipe.

A `scenario` is JSON text. A wire entry is an encoded log entry, and `seq` its position in the log. A keyframe is a
full cluster state. `frozen` is a pickled simulation, and a `switch` is the ID of a planted bug.
"""

from __future__ import annotations

from collections import UserDict
from collections.abc import Callable, Generator
from pkgutil import resolve_name
from typing import Any

_APP = __name__.removesuffix(".experiments.workers.jobs")
"""The name of the `app` package, which an installed Synod has below `synod`."""


class _LazyFunctions(UserDict[str, Any]):
    """Functions that are given as "module:name", below `app`. A worker imports only the modules of the jobs that it runs."""

    def __getitem__(self, job: str) -> Any:
        function = self.data[job]
        return resolve_name(f"{_APP}.{function}") if isinstance(function, str) else function


JOBS = _LazyFunctions(
    digests="experiments.replay_jobs:digests",
    entries="experiments.replay_jobs:entries",
    measure="experiments.measure.engine:trials_job",
    measure_replay="experiments.measure.engine:replay_job",
    repeat="experiments.repeat.trial:repeat_job",
    scalability="experiments.measure.scalability:measure_point",
    trials="experiments.search.jobs:trials",
    shrunk="experiments.search.jobs:shrink_finding",
    program_trials="experiments.node_search:trials_job",
    world_at="experiments.variant_jobs:world_at",
    continuations="experiments.variant_jobs:continuations",
    continuation="experiments.variant_jobs:continuation",
    side="experiments.variant_jobs:side",
    why="experiments.placement.jobs:explain_pod",
    suggest_pod="experiments.placement.jobs:suggest_pod",
    balance="experiments.placement.jobs:balance",
    follow="experiments.follow.jobs:follow_job",
    message="experiments.follow.jobs:message_job",
    alternative="experiments.follow.jobs:alternative_job",
    operations="experiments.operations:check_operations",
    exercise="teaching.lessons.attempt:check_attempt_job",
    lesson="teaching.recordings.lessons:record_job",
    demo="teaching.recordings.demos:record_demo_job",
    score="teaching.challenges.score:score_job",
    import_cluster="experiments.disruption.jobs:import_job",
    cluster_targets="experiments.disruption.jobs:targets_job",
    predict_disruption="experiments.disruption.jobs:predict_job",
)


def run_job(
    job: str, arguments: dict[str, Any], on_progress: Callable[[Any], object] = lambda progress: None
) -> Any:
    """Run a job in this process, and return its result."""
    return collect_result(JOBS[job](**arguments), on_progress)


def collect_result(returned: Any, on_progress: Callable[[Any], object]) -> Any:
    """Return a job's result. What a generator job yields is passed to `on_progress`."""
    if not isinstance(returned, Generator):
        return returned
    while True:
        try:
            on_progress(next(returned))
        except StopIteration as end:
            return end.value
