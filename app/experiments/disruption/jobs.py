"""Worker jobs that read a cluster dump. Each returns `{"result": ...}`, or `{"rejected": message}` for bad input."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from typing import Any

import msgspec

from app.experiments.disruption import Question, predict, zones_of
from app.i18n.language import use_locale
from app.scenarios.cluster_import import read_cluster, read_for_run
from app.scenarios.cluster_import.dump import Dump
from app.world.scenario import ScenarioError

Plain = dict[str, Any]
PREDICTIONS_S_MAX = 300
"""A server skips the nodes that it has not reached by then. The command line has no limit."""


def import_job(text: str, language: str, key: str) -> Plain:
    """Convert a dump to an `ImportedCluster`. key: that of its placeholders, in hexadecimal."""
    return _answer(text, language, lambda dump: read_for_run(dump, bytes.fromhex(key)))


def targets_job(text: str, language: str) -> Plain:
    """List the nodes and zones of a dump."""

    def targets(dump: Dump) -> Plain:
        cluster = read_cluster(dump)
        return {"nodes": [machine.node for machine in cluster.machines], "zones": sorted(zones_of(cluster))}

    return _answer(text, language, targets)


def predict_job(
    text: str, language: str, action: str, target: str | None, seed: int, accept: Sequence[str] = ()
) -> Plain:
    """Answer a `Question` about a dump."""
    until_s = time.monotonic() + PREDICTIONS_S_MAX

    def proceed(done: int, total: int) -> bool:
        return not done or time.monotonic() < until_s

    question = Question(action, target, tuple(accept))
    return _answer(text, language, lambda dump: predict(read_cluster(dump), question, seed, proceed))


def _answer(text: str, language: str, use: Callable[[Dump], Any]) -> Plain:
    with use_locale(language):
        try:
            return {"result": msgspec.to_builtins(use(Dump(text)))}
        except ScenarioError as error:
            return {"rejected": str(error)}
