"""The time from submitting a batch of equal tasks until the last one has succeeded."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from app.experiments.measure.estimates import NEVER
from app.experiments.measure.questions.base import Question, with_idle_clients
from app.experiments.measure.results import Summary
from app.experiments.measure.tally import Tally
from app.experiments.measure.trial import MeasureError, Outcome, Setup, Trial, patience_us
from app.experiments.measure.units import UNKNOWN, number_text, value_text
from app.i18n import translate
from app.orchestration.api.admission import COUNT_MAX, DURATION_MS_MAX
from app.orchestration.protocol.events import ObjectStored
from app.scenarios.setting_values import parse_count, parse_duration
from app.vocabulary.commands import SubmitTasks
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import Scenario

JOB = "measured-batch"


class Progress:
    """The nodes that have registered and the tasks that have succeeded, the last of them at `last_us`."""

    def __init__(self, trial: Trial) -> None:
        self.nodes: set[str] = set()
        self.tasks: set[str] = set()
        self.last_us = 0
        trial.watchers[ObjectStored] = self._on_stored

    def _on_stored(self, event: ObjectStored, at_us: int) -> None:
        if event.kind == "Node":
            self.nodes.add(event.name)
        elif event.kind == "Pod" and event.name.startswith(JOB) and event.name not in self.tasks:
            status: Any = event.object.get("status") or {}
            if status.get("phase") == "Succeeded":
                self.tasks.add(event.name)
                self.last_us = at_us


class Tasks(Question):
    """A trial is censored if no task succeeds for a task's duration plus the time that an election may take."""

    name, seeds = "tasks", 10
    parameters: ClassVar = {"tasks": "200", "task_duration": "10s"}

    def prepare(self, scenario: Scenario, given: Mapping[str, Any]) -> Setup:
        if not scenario.of_role("api"):
            raise MeasureError("scenario", translate("measure-error-no-api"))
        if not scenario.of_role("compute"):
            raise MeasureError(
                "compute_nodes", translate("error-minimum", field="compute_nodes", low=1, value=0)
            )
        values = {
            "tasks": parse_count("tasks", given["tasks"], 1, COUNT_MAX),
            "task_us": parse_duration("task_duration", given["task_duration"], MS, DURATION_MS_MAX * MS),
        }
        return Setup(with_idle_clients(scenario), values)

    def run(self, trial: Trial, values: Mapping[str, Any]) -> Outcome:
        scenario, progress = trial.scenario, Progress(trial)
        nodes, kube = len(scenario.of_role("compute")), scenario.kube
        slack_us = patience_us(scenario) + kube.register_spread_us + kube.sync_us + kube.init_us
        if not (
            trial.wait_for_leader()
            and trial.wait_for(ObjectStored, lambda: len(progress.nodes) >= nodes, slack_us)
        ):
            return Outcome(NEVER, True, cause=trial.cause())
        trial.from_us = progress.last_us = trial.now_us
        trial.runner.submit(SubmitTasks(values["tasks"], JOB, duration_ms=values["task_us"] // MS))
        while (left_us := progress.last_us + values["task_us"] + slack_us - trial.now_us) > 0:
            if trial.wait_for(ObjectStored, lambda: len(progress.tasks) >= values["tasks"], left_us):
                span_us = progress.last_us - trial.from_us
                return Outcome(span_us, False, {"tasks": values["tasks"], "span_us": span_us})
        return Outcome(NEVER, True, cause=trial.cause())

    def figures(self, setup: Setup, tally: Tally) -> dict[str, Any]:
        span_us = 0 if tally.censored else tally.totals["span_us"]
        return {"tasks_per_s": round(tally.totals["tasks"] * SECOND / span_us, 4) if span_us else None}

    def cells(self, summary: Summary) -> dict[str, str]:
        rate = summary.figures["tasks_per_s"]
        return {
            "median": value_text(summary.median, interval=summary.interval),
            "tasks": UNKNOWN if rate is None else number_text(rate),
        }
