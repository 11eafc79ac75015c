"""`synod.measure`: the Python form of `synod measure`."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from contextlib import closing, nullcontext
from pathlib import Path
from typing import Any

from app.experiments import measure as engine
from app.experiments.workers.pool import LocalPool
from app.scenarios import ScenarioError, load_scenario
from app.scenarios.setting_values import parse_count
from app.scripting import Error

__all__ = ["Measurement", "measure"]

WORKERS_MAX = 256


class Measurement:
    """The result of `measure`.

    rows: one dictionary for each combination of the varied settings, as in `synod measure --json`.
    finding: the result in a sentence or two.
    warnings: what is wrong with the design or the request.
    assumptions: sentences on the method and the model.

    A notebook shows it as a chart.
    """

    def __init__(self, result: engine.Result) -> None:
        self._result = result
        shown = engine.report(result)
        self.rows: list[dict[str, Any]] = shown["rows"]
        self.finding: str = shown["finding"]
        self.warnings: list[str] = shown["warnings"]
        self.assumptions: list[str] = shown["assumptions"]

    def __repr__(self) -> str:
        return f"<Measurement: {self.finding}>"

    def _repr_svg_(self) -> str:
        return self.to_svg()

    def to_csv(self) -> str:
        """Return the rows as CSV."""
        return engine.to_csv(self._result)

    def to_svg(self) -> str:
        """Return the chart as an SVG document."""
        return engine.to_svg(self._result)

    def save_trial(
        self, path: str | os.PathLike[str], row: int | None = None, seed: int | None = None
    ) -> None:
        """Save one trial as a `.synod` file, which the dashboard and `synod runs open` replay.

        row: an index into `rows`. By default, the row with the slowest trial.
        seed: by default, that of the row's slowest trial.

        Raises: Error.
        """
        from app.server.experiments.trial_file import trial_file_text

        try:
            row, slowest = engine.slowest_trial(self._result, row)
            text = trial_file_text(self._result.plan, row, slowest if seed is None else seed)
        except ScenarioError as error:
            raise Error(str(error)) from None
        Path(path).write_text(text, "utf-8")


def measure(
    question: str,
    scenario: str | os.PathLike[str] = "datacenter",
    *,
    vary: Mapping[str, Iterable[object]] | None = None,
    settings: Mapping[str, object] | None = None,
    seeds: int | None = None,
    first_seed: int = 1,
    workers: int = 1,
) -> Measurement:
    """Measure a design over many seeds: `measure("failover", "datacenter:raft", vary={"replicas": [3, 5, 7]})`.

    question: "failover", "latency", "throughput", "availability" or "tasks".
    scenario: the name of a built-in scenario, or the path of a YAML file.
    vary: one or two settings, each with its values.
    settings: the settings of the scenario or the question that apply to all rows.
    seeds: the number of trials in each row. The default depends on the question.
    workers: the number of processes. With 1 it runs in this process. Others load only the plugins of SYNOD_PLUGINS.

    Raises: Error.
    """
    try:
        name = str(scenario)
        plan = engine.make_plan(question, load_scenario(name), name, settings, vary, seeds, first_seed)
        is_parallel = parse_count("workers", workers, 1, WORKERS_MAX) > 1
        with closing(LocalPool(workers)) if is_parallel else nullcontext() as pool:
            return Measurement(engine.run(plan, pool))
    except ScenarioError as error:
        raise Error(str(error)) from None
