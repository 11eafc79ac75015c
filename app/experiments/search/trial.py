"""Run one seed of a search, a small simulation with a seeded workload and adversary, and replay it exactly.

The adversary injects the faults. The harness runs the simulation and its checkers, and records the commands as steps.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from msgspec import Struct

from app.checking.linearizability.batch import BatchHistory
from app.checking.verdict import Verdict
from app.experiments.search.adversary import Adversary
from app.experiments.search.harness import Harness
from app.experiments.search.overrides import draw_overrides, has_tasks
from app.experiments.search.progress import TIMEOUT_ELECTIONS
from app.experiments.search.tasks import ClusterFaults, TaskWorkload, await_results
from app.experiments.search.workload import GAPS, Workload
from app.faults.heal import HealEverything
from app.scenarios.design import longest_round_trip_us
from app.simulation.randomness import stream
from app.vocabulary.commands import PutKey
from app.world.runner import Timed
from app.world.scenario import Scenario

FAULT_PHASE_ELECTIONS = 9
"""The length of the fault injection phase, in maximum election timeouts."""
TASK_PHASE_ELECTIONS, SLOW_PHASE_ELECTIONS = 16, 36
"""The same with tasks, which take several commits and outlast some faults, and with slow commits too."""
ADVERSARY_PPM = 500_000
"""The share of seeds with tasks that also attack consensus. In the others, more tasks reach their later steps."""
GAPS_WITH_TASKS = (16, 64)
"""Replaces `GAPS`, because Kubernetes already keeps the log busy."""
RECOVERY_WRITES = 6
LIVENESS_PPM = 100_000
"""The share of seeds that log every message for the liveness checks, which makes them about 1.5 times as costly."""


class Outcome(Struct, frozen=True):
    """The result of a trial.

    steps: the accepted commands in order. With the scenario and the seed, they reproduce the trial.
    until_us: the virtual time reached.
    violations: the violations in order; empty if there were none.
    violated_us: the shortest run length that includes the violation; `until_us` if there is none.
    longest_us: the longest time without a decision.
    coverage: see `Harness.coverage`.
    unknown: see `Harness.unknown`. A design that is too slow comes first, since it explains the others.
    """

    seed: int
    steps: tuple[Timed, ...]
    until_us: int
    violated_us: int
    violations: tuple[Verdict, ...]
    entries: int
    decided: int
    longest_us: int
    coverage: dict[str, int]
    unknown: tuple[Verdict, ...] = ()

    @property
    def violation(self) -> Verdict | None:
        """The first violation that no broken assumption explains."""
        return next((verdict for verdict in self.violations if not verdict.assumption), None)


def trial(scenario: Scenario, seed: int) -> Outcome:
    """Try a seed: inject faults for a while, then repair them and require a response. The result is deterministic.

    The seed runs with the settings that `draw_overrides` gives it. Most seeds find nothing, so the first pass takes
    two shortcuts: it checks the client history only at the end, and it usually logs no messages. A seed that
    finds something runs again without them, to stop at the same entry as a replay.
    """
    scenario = draw_overrides(scenario, seed).apply(scenario)
    history_checker = BatchHistory()
    skips_sends = not stream(seed, "search:liveness").chance_ppm(LIVENESS_PPM)
    harness = Harness.new(scenario, seed, history_checker, skips_sends)
    outcome = _run_trial(harness, seed)
    return (
        outcome
        if not outcome.violations and history_checker.is_linearizable()
        else _run_trial(Harness.new(scenario, seed), seed)
    )


def _run_trial(harness: Harness, seed: int) -> Outcome:
    scenario = harness.world.scenario
    election_us = scenario.consensus.election_us_max
    clients = scenario.of_role("client")
    workload_rng, rare_rng = stream(seed, "search:workload"), stream(seed, "search:workload:rarely")
    round_trip_us = longest_round_trip_us(scenario)
    gaps = GAPS_WITH_TASKS if has_tasks(scenario) else GAPS
    Workload(
        harness, clients, scenario.consensus.election_us_min, workload_rng, rare_rng, round_trip_us, gaps
    )
    if has_tasks(scenario):
        _run_with_tasks(harness, seed)
        return _finish(harness, seed)
    adversary = Adversary(harness, scenario, stream(seed, "search:adversary"), turn=seed)
    harness.run(FAULT_PHASE_ELECTIONS * election_us)
    if not harness.stopped:
        harness.clear()
        adversary.heal_all()
        _probe_recovery(harness, clients, election_us)
    return _finish(harness, seed)


def _run_with_tasks(harness: Harness, seed: int) -> None:
    """Submit tasks under faults of all machines, then repair those and require every outcome."""
    scenario = harness.world.scenario
    election_us = scenario.consensus.election_us_max
    tasks = TaskWorkload(harness, stream(seed, "search:tasks"))
    faults = ClusterFaults(harness, stream(seed, "search:tasks:faults"), tasks.submit)
    if not faults.is_slow and stream(seed, "search:tasks:adversary").chance_ppm(ADVERSARY_PPM):
        Adversary(harness, scenario, stream(seed, "search:adversary"), turn=seed)
    harness.run((SLOW_PHASE_ELECTIONS if faults.is_slow else TASK_PHASE_ELECTIONS) * election_us)
    if not harness.stopped:
        harness.clear()
        harness.submit(HealEverything())
        faults.await_disks()
        _probe_recovery(harness, scenario.of_role("client"), election_us)
        await_results(harness)


def _probe_recovery(harness: Harness, clients: Sequence[str], election_us: int) -> None:
    """Submit writes until one gets a response or the liveness limit passes, then let the followers catch up."""
    progress = harness.progress
    harness.run(progress.fault_free_since_us or 0)
    until_us = max(harness.now_us, progress.fault_free_since_us or 0) + progress.timeout_us + 1
    for number in range(RECOVERY_WRITES):
        for client in clients:
            harness.submit(PutKey(client, "peace", f"{client}-{number}"))
        next_us = min(harness.now_us + election_us * TIMEOUT_ELECTIONS // RECOVERY_WRITES, until_us)
        while harness.now_us < next_us and not harness.stopped and not progress.answered:
            harness.run(min(harness.now_us + election_us // 4, next_us))
        if progress.answered:
            harness.run(harness.now_us + election_us)
            while (
                harness.now_us < until_us and not harness.stopped and progress.lagging(harness.fault_context)
            ):
                harness.run(min(harness.now_us + election_us, until_us))
            return
    harness.run(until_us)


def replay(scenario: Scenario, seed: int, steps: Iterable[Timed], until_us: int) -> Outcome:
    """Submit the steps at their recorded times, skipping any that are now rejected."""
    harness = Harness.new(scenario, seed)
    for step in steps:
        harness.submit_after(step.at_us, step.command)
    harness.run(until_us)
    return _finish(harness, seed)


def _finish(harness: Harness, seed: int) -> Outcome:
    """Run the final checks, close the harness and return the outcome."""
    harness.end()
    progress = harness.progress
    outcome = Outcome(
        seed,
        tuple(harness.steps),
        harness.now_us,
        harness.now_us if harness.violated_us is None else harness.violated_us,
        tuple(harness.violations),
        harness.fault_context.seq,
        progress.decided,
        progress.longest_stall_us(harness.now_us),
        dict(harness.coverage),
        tuple(sorted(harness.unknown, key=lambda verdict: verdict.check != "progress")),
    )
    harness.close()
    return outcome
