"""Apply the steps of a plan to a simulation, and note what became of each."""

from __future__ import annotations

from functools import partial
from typing import Any, Literal

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.consensus.client import OperationEnded, OperationInvoked, OperationsAbandoned
from app.experiments.repeat.interpret import names_of
from app.experiments.repeat.plan import Plain, Plan, Step, election_us
from app.experiments.repeat.resolve import Binding, Resolution, concurrent_binding
from app.experiments.repeat.roles import Cluster
from app.vocabulary.base import Entry, Refused
from app.vocabulary.events import CommandTaken
from app.world.registry import EVENTS, decode_command
from app.world.runner import Runner

WAITED_TIMEOUTS, POLLS = 3, 30
"""A step waits this many election timeouts for its target, and looks for it this often."""
_WORTH_WAITING = {"leader", "message", "pod", "job"}
_EFFECTS = {
    EVENTS["client-answered"],
    EVENTS["submission-failed"],
    OperationInvoked,
    OperationEnded,
    OperationsAbandoned,
}
_NOTHING_TO_REPAIR = ("nothing-to-heal", "all-healthy", "not-down", "not-paused", "leads-already")


class StepResult(Struct, omit_defaults=True):
    """status: "partial" if only some targets were found, or others had to do. "unneeded" is a repair without a fault.

    missing: the kind of role that nothing had. rejection: a rejection's code and fields. message: the API's error.
    latency_us: of the client operation that it began. It is 0 until that ends, and None if it got no result.
    is_early: it was aimed at a leader or follower, but was due before the first election had ended.
    """

    status: Literal["repeated", "partial", "skipped", "unneeded"]
    at_us: int
    names: list[str] = []
    missing: str = ""
    rejection: tuple[str, dict[str, Any]] | None = None
    message: str = ""
    latency_us: int | None = 0
    is_early: bool = False


class Player:
    """Schedules a plan on a runner, whose entries must be passed to `read`. results: by step number."""

    def __init__(self, plan: Plan, runner: Runner) -> None:
        self.results: dict[int, StepResult] = {}
        self._plan, self._runner = plan, runner
        self._wait_us = WAITED_TIMEOUTS * election_us(runner.world.scenario)
        self._bindings: dict[int, Binding] = {}
        self._submitted: dict[int, tuple[int, str]] = {}
        self._step_of_seq: dict[int, int] = {}
        self._step_of_session: dict[str, int] = {}
        self._current = self._polled_us = 0
        runner.check_targets = not plan.is_exact
        for step in plan.steps:
            runner.schedule(step.at_us - runner.now_us, partial(self._attempt, step))

    @property
    def is_waiting(self) -> bool:
        """Whether a step may still be looking for its target."""
        return self._runner.now_us <= self._polled_us

    def skip_to(self, at_us: int) -> None:
        """Continue as if it were a later time of the plan. The recorded names may then have other roles."""
        runner, self._plan = self._runner, replace(self._plan, is_exact=False)
        runner.clear()
        runner.check_targets = True
        for step in self._plan.steps:
            if (after_us := step.at_us - at_us) >= 0:
                runner.schedule(
                    after_us, partial(self._attempt, replace(step, at_us=runner.now_us + after_us))
                )

    def read(self, entries: list[Entry]) -> None:
        """Note the faults that a step begins, and what becomes of its writes and operations."""
        for entry in entries if self._current else ():
            if type(entry.event) is CommandTaken:
                self._step_of_seq[entry.seq] = self._current
            for kind, key, fields in entry.event.changes():
                if kind in ("fault", "partition") and fields:
                    self._bindings[self._current].setdefault("", [key])
        for entry in entries:
            if type(entry.event) in _EFFECTS:
                self._note(entry.event, entry.cause or 0)

    def _note(self, event: Any, cause: int) -> None:
        if type(event) is OperationInvoked:
            self._step_of_session[event.session] = self._step_of_seq.get(cause, 0)
        elif type(event) is OperationEnded:
            if result := self.results.get(self._step_of_session.pop(event.session, 0)):
                result.latency_us = None if event.status == "unknown" else event.latency_us
        elif type(event) is OperationsAbandoned:
            sessions = [one for one in self._step_of_session if one.startswith(f"{event.client}.")]
            for step in (
                *map(self._step_of_session.pop, sessions),
                *map(self._step_of_seq.get, event.commands),
            ):
                if step and (result := self.results.get(step)):
                    result.latency_us = None
        elif getattr(event, "status", "failed") == "failed" and event.command in self._step_of_seq:
            self.results[self._step_of_seq[event.command]].message = event.message or event.why

    def _attempt(self, step: Step) -> None:
        runner = self._runner
        if step.number in self._bindings:
            return  # Its repair came while it was still waiting.
        for role in step.roles.values():
            if role.kind in ("earlier", "fault"):
                self._bindings.setdefault(role.step, {})
        result = self.results.setdefault(step.number, StepResult("skipped", runner.now_us))
        result.at_us = runner.now_us
        if self._plan.is_exact or not (step.roles or step.group or step.others):
            commands = [step.portable] if step.portable and not self._plan.is_exact else step.commands
            self._apply(step, commands, {name: [name] for name in names_of(step)})
            return
        cluster = Cluster(runner.world.view(), self._submitted)
        concurrent = concurrent_binding(step, self._plan.steps, self._bindings)
        found = Resolution(step, cluster, self._bindings, concurrent)
        if runner.world.reporter.context.first_leader_us is None and not cluster.leader:
            result.is_early = any(role.kind in ("leader", "follower") for role in step.roles.values())
        result.missing = next(iter(found.missing), "")
        if _WORTH_WAITING.intersection(found.missing) and runner.now_us < step.at_us + self._wait_us:
            self._polled_us = runner.now_us + max(1, self._wait_us // POLLS)
            runner.schedule(self._polled_us - runner.now_us, partial(self._attempt, step))
        else:
            self._apply(step, found.commands(), found.binding)

    def _apply(self, step: Step, commands: list[Plain], binding: Binding) -> None:
        result = self.results[step.number]
        self._bindings[step.number] = binding | {old: [new] for old, new in step.renamed.items()}
        self._current = step.number
        responses = [self._take(command) for command in commands]
        self._current = 0
        errors = [one for one in responses if one is not None and one.code not in _NOTHING_TO_REPAIR]
        if errors:
            result.rejection = errors[0].code, dict(errors[0].fields)
        if None not in responses:
            result.status = "skipped" if errors or result.missing else "unneeded"
            self._bindings[step.number] = {}
            return
        result.status = "partial" if errors or result.missing else "repeated"
        result.names = sorted(name for names in binding.values() for name in names)
        if step.job_prefix:
            self._submitted[step.number] = result.at_us, step.job_prefix

    def _take(self, command: Plain) -> Refused | None:
        try:
            return self._runner.take(decode_command(command))
        except msgspec.ValidationError as error:
            return Refused("command-malformed", {"problem": str(error)})
