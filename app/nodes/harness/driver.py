"""Runs one test on a simulation: starts the programs, applies the load and the faults, and does the final checks."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, Protocol

from app.checking.reported_steps import reports_learner
from app.consensus.client import OperationEnded, OperationInvoked
from app.faults.heal import HealEverything
from app.nodes.cluster.messages import (
    COMMANDS,
    InvokeOperation,
    Phase,
    ProgramFailed,
    ProgramReady,
    RecordShortfall,
    SetTestPhase,
)
from app.nodes.cluster.wire import to_json
from app.nodes.harness import final_reads
from app.nodes.harness.clock import POLL_S, RelayClock
from app.nodes.harness.coverage import Coverage
from app.nodes.harness.election import ElectionProbe
from app.nodes.harness.link import WATCHED, Link
from app.nodes.harness.nemesis import Nemesis
from app.nodes.harness.options import TestOptions
from app.nodes.harness.probes import Probes
from app.nodes.harness.recovery import RecoveryCheck
from app.nodes.harness.roles import EVENTS as ROLE_EVENTS
from app.nodes.harness.roles import Roles
from app.nodes.workloads.load import Load
from app.simulation.randomness import stream
from app.vocabulary.base import Command, Entry, Event, Refused
from app.vocabulary.events import CommandTaken, MessageSent, NodeKilled
from app.vocabulary.ids import SECOND, NodeId
from app.world.runner import Runner, Timed
from app.world.world import World

RECOVERY_US = 10 * SECOND
"""The time without faults before the final reads."""
OWN_TAGS = frozenset(command.__struct_config__.tag for command in COMMANDS)
STOP_ON: frozenset[type[Event]] = frozenset({*WATCHED, OperationEnded, ProgramFailed})
PAIR_EVERY = 4
"""One request in this many brings the next one forward, so that operations overlap at any rate."""
STALLED_S_MAX = 2.0
"""Beyond this, a lack of progress may be Synod's fault."""
OVERLOADED_S = 120.0
"""A test is aborted when its stalls exceed both this and its time limit."""


class Recorder(Protocol):
    """Receives a test's log and commands. It must pass every entry to `Driver.on_entry`, including other commands'."""

    def append(self, entries: Sequence[Entry]) -> None: ...

    def record(self, command: Command, entries: Sequence[Entry]) -> None:
        """Store an accepted command, and append its entries."""
        ...


class Driver:
    """Advances a started simulation in step with the programs.

    script: operations and faults to use instead of generated ones. Their times count from the start of the load.
    steps: the accepted operations and faults, without those of the final phases.
    rejected: the steps of the script that the simulation rejected.
    _open: client -> the node, the `f` and the value of its operation in progress, and whether that follows the load.
    clock: the time that the simulation follows for plain programs.
    """

    def __init__(
        self, world: World, options: TestOptions, recorder: Recorder, script: Sequence[Timed] | None = None
    ) -> None:
        self._world, self._options, self._script = world, options, script
        self._runner = Runner(world, recorder.append, on_command=recorder.record)
        self._runner.max_entries = None
        self._link = Link(options, world.seed, self._runner.take)
        self.phase = "starting"
        self.steps: list[Timed] = []
        self.rejected: list[tuple[Timed, Refused]] = []
        self.clock, self.coverage = RelayClock(), Coverage()
        self._origin_us = self._brought_forward_us = 0
        self._rng = stream(world.seed, "test:load")
        self._load = Load(self._rng, options.key_count, options.max_writes_per_key, options.max_txn_length)
        self._operations = options.workload.generate(self._load)
        self._nemesis: Nemesis | None = None
        self._final_reads = final_reads.FinalReads(options.workload, self._runner.take, self.schedule)
        self._open: dict[str, tuple[NodeId, str, str, bool]] = {}
        self._probes = Probes(options, self._runner, self._open)
        self._roles = Roles(options.nodes)
        self._last_check = (
            RecoveryCheck(options, self._roles, self._probes, self._runner, self._end_if_idle)
            if options.workload.functions
            else ElectionProbe(options, self._roles, self._runner, self._end_if_idle)
        )
        self._ready: set[NodeId] = set()
        self._had_faults = self._failed = False
        self._suspended = True

    @property
    def finished(self) -> bool:
        return self.phase in ("ended", "aborted")

    @property
    def real_time(self) -> bool:
        """Whether plain programs are running, so that virtual time must follow the clock."""
        return self._link.deterministic is False and not self.finished

    @property
    def deterministic(self) -> bool:
        return bool(self._link.deterministic)

    @property
    def scripted(self) -> bool:
        return self._script is not None

    @property
    def now_us(self) -> int:
        return self._world.now_us

    def next_at_us(self) -> int | None:
        """Return the time of the next scheduled action of the test or the simulation."""
        return self._world.now_us if self._link.pending else self._runner.next_at_us()

    def advance(self, until_us: int) -> None:
        """Run until `until_us` or the end of the test. Raises StartError."""
        if self._link.deterministic is None:
            self._runner.advance(self._world.now_us + 1)
            self._link.start()
        if not self.real_time:
            self._simulate(until_us)
            return
        if self._suspended:
            self._suspended = False
            self._link.set_suspended(False)
            self.clock.resume(self._world.now_us / SECOND)
        while not self.finished and self._world.now_us < until_us:
            next_us = min(until_us, self.next_at_us() or until_us)
            wait_s = max(0, min(POLL_S, next_us / SECOND - self.clock.tick()))
            self._link.wait(wait_s)
            self._simulate(min(until_us, int(self.clock.tick(wait_s) * SECOND)))
            self._link.record_output()
            if self.clock.stalled_s > max(OVERLOADED_S, self._options.time_limit_us / SECOND):
                self._runner.take(RecordShortfall("overloaded", ""))
                self.close()
        if self._failed:  # A live run pauses at the failure, and would not call this again.
            self.close()

    def suspend(self) -> None:
        """Stop plain programs until the next `advance`. Their own clocks keep running."""
        if self.real_time and not self._suspended:
            self._link.set_suspended(True)
            self._suspended = True

    def close(self) -> None:
        """Abort the test unless it has ended, and kill the programs."""
        try:
            if not self.finished:
                self._set_phase("aborted")
        finally:
            self._link.close()

    def _simulate(self, until_us: int) -> None:
        world, link = self._world, self._link
        while not self.finished:
            if self._failed or world.failure is not None:
                self.close()
            elif link.pending:
                link.serve(world.now_us)
            elif not self._runner.step(until_us, STOP_ON):
                return

    # The agenda

    def schedule(self, after_us: int, action: Callable[[], object]) -> None:
        self._runner.schedule(after_us, action)

    def submit(self, command: Command) -> bool:
        """Submit an operation or a fault, and keep it as a step. Return False if it is rejected."""
        accepted = self._runner.take(command) is None
        if accepted:
            self.steps.append(Timed(self._world.now_us - self._origin_us, command))
        return accepted

    def on_entry(self, entry: Entry) -> None:
        """Note an entry. Whatever it requires happens in `advance`."""
        self.coverage.on_entry(entry)
        event: Any = entry.event
        kind = type(event)
        if kind in WATCHED:
            self._link.pending.append(entry)
            if kind is NodeKilled:
                self._ready.discard(event.node)
        elif kind is MessageSent:
            if self._nemesis is not None:
                self._nemesis.on_sent(event)
        elif kind in ROLE_EVENTS:
            self._on_reported(event)
        elif kind is CommandTaken:
            self._on_command(event.command)
        elif kind is OperationInvoked:
            self._on_invoked(event)
        elif kind is OperationEnded:
            self._on_ended(event)
        elif kind is ProgramReady:
            self._ready.add(event.node)
            if self.phase == "starting" and len(self._ready) == self._options.node_count:
                self.schedule(0, self._begin)
        elif kind is ProgramFailed:
            self._failed = True

    def _on_command(self, command: dict[str, Any]) -> None:
        self._had_faults |= command["type"] not in OWN_TAGS
        self._roles.has_learners |= reports_learner(command)
        if self._nemesis is not None and command.get("syncing") and not command.get("stdout"):
            self._nemesis.on_overwrite(command["node"])

    def _on_reported(self, event: Event) -> None:
        progress = self._roles.on_event(event, self.now_us)
        if self._nemesis is not None:
            self._nemesis.on_reported(event, progress)

    def _on_invoked(self, event: OperationInvoked) -> None:
        kind, node, f, value = map(str, event.op)
        self._open[event.session] = node, f, value, kind == "final-request"

    def _on_ended(self, event: OperationEnded) -> None:
        node, f, value, final = self._open.pop(event.session)
        if not self._probes.started:
            self._probes.note(node, f, value, event.status)
        elif final:
            self.schedule(0, lambda: self._probes.on_ended(node, event))
        if event.status == "ok":
            self._final_reads.acknowledged.append((f, event.result))
        if final and node in self._final_reads.active:
            self.schedule(0, lambda: self._final_reads.on_ended(node, event))
        if self.phase == "draining":
            self.schedule(0, self._end_if_idle)

    # The phases

    def _set_phase(self, phase: Phase) -> None:
        self.phase = phase
        self._runner.take(SetTestPhase(phase, self.deterministic))

    def _begin(self) -> None:
        if self.phase != "starting":
            return
        self._set_phase("running")
        self._origin_us = self._world.now_us
        for step in self._script or ():
            if step.at_us <= self._options.time_limit_us:
                self.schedule(step.at_us, partial(self._submit_scripted, step))
        if self._script is None:
            self._nemesis = Nemesis(self, self._options, self._roles, self._world.seed)
            if self._options.per_1000_s and self._options.workload.functions:
                self._schedule_operation()
        self.schedule(self._options.time_limit_us, self._end_load)

    def _submit_scripted(self, step: Timed) -> None:
        if (refused := self._runner.take(step.command)) is None:
            self.steps.append(step)
        else:
            self.rejected.append((step, refused))

    def _schedule_operation(self, at_once: bool = False) -> None:
        gap_us = self._brought_forward_us + self._rng.uniform_int(
            1, 2_000 * SECOND // self._options.per_1000_s
        )
        self._brought_forward_us = gap_us - 1 if at_once else 0
        self.schedule(gap_us - self._brought_forward_us, self._invoke)

    def _invoke(self) -> None:
        """Start an operation on a random node that has an idle client. If all are busy, the rate drops."""
        nodes, concurrency = self._options.nodes, self._options.settings.concurrency
        busy = Counter(node for node, *_ in self._open.values())
        idle = [node for n, node in enumerate(nodes) if busy[node] < len(range(n, concurrency, len(nodes)))]
        if idle:
            node = self._load.node = self._rng.pick(idle)
            f, value = next(self._operations)
            self.submit(InvokeOperation(node, f, to_json(value)))
        else:
            self.coverage.skipped += 1
        self._schedule_operation(
            len(self._open) < concurrency and self.coverage.invoked.total() % PAIR_EVERY == 1
        )

    def _end_load(self) -> None:
        self._runner.clear()
        self._nemesis = None
        if self._script is None and (shortfall := self.coverage.shortfall(self._options)):
            self._runner.take(shortfall)
        self._set_phase("recovery")
        self._runner.take(HealEverything())
        if self._options.workload.final_reads is not None:
            self.schedule(RECOVERY_US, self._begin_final_reads)
        else:
            self.phase = "draining"
            self._end_if_idle()

    def _begin_final_reads(self) -> None:
        if self._open:
            self.schedule(SECOND, self._begin_final_reads)
            return
        self._set_phase("final-reads")
        self.phase = "draining"
        for node in self._options.nodes[: self._options.settings.concurrency]:
            self._final_reads.start(node)

    def _end_if_idle(self) -> None:
        if self._open or self._final_reads.active or self.finished:
            return
        if not self._last_check.started:
            reads = {result for f, result in self._final_reads.acknowledged if f == "read"}
            if reads == {self._options.workload.empty_read} and self._script is None:
                self._runner.take(RecordShortfall("never-observed", reads.pop()))
            self._last_check.start()
        if self._last_check.active:
            return
        if self.clock.stalled_s > STALLED_S_MAX:
            self._runner.take(RecordShortfall("lag", f"{self.clock.total_lag_s:.1f}"))
        elif self.real_time and not self._had_faults:
            # After a fault, a correct program may drop a request silently.
            self._link.report_silence()
        if not self._failed:
            self._set_phase("ended")
            self._link.close()
