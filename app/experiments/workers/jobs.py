"""The jobs that a worker process can run. Arguments and results are plain data, so that they pass through a pipe.

A `scenario` is JSON text. A wire entry is an encoded log entry, and `seq` its position in the log. A keyframe is a
full cluster state. `frozen` is a pickled simulation, and a `switch` is the ID of a planted bug.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

import msgspec

from app.experiments import comparison, what_if
from app.experiments.disruption.jobs import import_job, predict_job, targets_job
from app.experiments.execute import execute
from app.experiments.follow.jobs import follow_job, message_job
from app.experiments.measure import engine
from app.experiments.measure.scalability import measure_point
from app.experiments.node_search import trials_job
from app.experiments.operations import check_operations
from app.experiments.placement.balance import Balance
from app.experiments.placement.explain import closest_pod, explain
from app.experiments.placement.recorded_state import state_at
from app.experiments.search.finding import from_plain, plain_steps, to_plain, try_seed
from app.experiments.search.shrink import BUDGET_S, shrink
from app.scenarios import scenario_from
from app.teaching.challenges.score import score_job
from app.teaching.lessons.attempt import check_attempt_job
from app.teaching.recordings.lessons import record_job
from app.world.registry import decode_command
from app.world.runner import CommandRejectedError, SimulationFailedError, Timed
from app.world.scenario import ScenarioError
from app.world.wire import Digest, encode_entry
from app.world.world import World

Plain = dict[str, Any]


def digests(scenario: str, seed: int, commands: list[Plain], until_us: int, seqs: list[int]) -> Plain:
    """Replay a recorded run and return `{head_seq, digests: {seq: hex}}` for the requested seqs."""
    wanted, found, digest, head_seq = set(seqs), {}, Digest(), -1
    for wire in replay_wire_entries(scenario, seed, commands, until_us):
        head_seq += 1
        digest.add(wire)
        if head_seq in wanted:
            found[head_seq] = digest.hex
    return {"head_seq": head_seq, "digests": found}


def entries(
    scenario: str, seed: int, commands: list[Plain], until_us: int, from_seq: int, to_seq: int
) -> list[bytes]:
    """Replay a recorded run and return its wire entries from `from_seq` to `to_seq`."""
    found = []
    for seq, wire in enumerate(replay_wire_entries(scenario, seed, commands, until_us)):
        if seq > to_seq:
            break
        if seq >= from_seq:
            found.append(wire)
    return found


def replay_wire_entries(scenario: str, seed: int, commands: list[Plain], until_us: int) -> Iterator[bytes]:
    """Replay a run and yield its wire entries.

    Args:
        scenario: As stored.
        commands: `{at_us, command}` in order.

    The entries end early if the run cannot continue, since one version may reject a command that another accepted.
    """
    # Include a command that was accepted at the very end.
    last_us = max(until_us, commands[-1]["at_us"] if commands else 0)
    timed: list[Timed] = []
    for item in commands:
        try:
            timed += _decode_commands([item])
        except msgspec.ValidationError:
            last_us = item["at_us"]
            break
    try:
        world = World(scenario_from(msgspec.json.decode(scenario)), seed)
        for batch in execute(world, timed, last_us):
            for entry in batch:
                yield encode_entry(entry)
    except (ScenarioError, CommandRejectedError, SimulationFailedError):
        return


def trials(
    scenario: str, name: str, switch: str, first: int, count: int, until_found: bool, keep: int
) -> Plain:
    """Try `count` seeds from `first`, or stop at the first violation. Up to `keep` findings are returned in full.

    scenario: with the bug planted.
    name, switch: the scenario and bug names as requested.
    """
    decoded = scenario_from(msgspec.json.decode(scenario))
    started_s = time.perf_counter()
    total: Plain = {"tried": 0, "violations": 0, "virtual_us": 0, "entries": 0, "incomplete": 0}
    found: list[Plain] = []
    coverage: Counter[str] = Counter()
    for seed in range(first, first + count):
        outcome, finding = try_seed(decoded, seed, name, switch)
        coverage.update(outcome.coverage)
        total["tried"] += 1
        total["virtual_us"] += outcome.until_us
        total["entries"] += outcome.entries
        if finding is None and outcome.unknown:
            total["incomplete"] += 1
            total.setdefault(
                "first_incomplete", {"seed": seed, "verdict": msgspec.to_builtins(outcome.unknown[0])}
            )
        if finding is not None:
            total["violations"] += 1
            if len(found) < keep:
                found.append(to_plain(finding))
            if until_found:
                break
    return {**total, "found": found, "reached": dict(coverage), "wall_s": time.perf_counter() - started_s}


def shrink_finding(scenario: str, finding: Plain) -> Plain:
    """Shrink a finding.

    Args:
        scenario: With the bug planted.
    """
    decoded = scenario_from(msgspec.json.decode(scenario))
    return to_plain(shrink(decoded, from_plain(finding), budget_s=BUDGET_S))


def _decode_commands(commands: list[Plain]) -> list[Timed]:
    return [Timed(item["at_us"], decode_command(item["command"]), item.get("where", "")) for item in commands]


def world_at(scenario: str, seed: int, commands: list[Plain], at_us: int) -> bytes:
    """Return the pickled state of a recorded run at `at_us`, for `continuations`."""
    return what_if.snapshot_at(
        scenario_from(msgspec.json.decode(scenario)), seed, _decode_commands(commands), at_us
    )


def continuations(frozen: bytes, first: int, count: int, horizon_us: int) -> list[Plain]:
    """Run `count` what-if runs from a pickled state."""
    seeds = range(first, first + count)
    return [what_if.to_plain(what_if.run_continuation(frozen, seed, horizon_us)[0]) for seed in seeds]


def continuation(frozen: bytes, seed: int, horizon_us: int) -> Plain:
    """Run one what-if run and return its `{commands, until_us}`."""
    _, harness = what_if.run_continuation(frozen, seed, horizon_us)
    return {"commands": plain_steps(harness.steps), "until_us": harness.now_us}


def explain_pod(scenario: str, view: bytes, wires: list[bytes], pod: str) -> Plain | None:
    """Explain a pod's placement at an entry, or return None if the pod does not exist then.

    scenario: as stored with the run.
    view, wires: a keyframe's cluster state, and the wire entries after it.
    """
    configuration = msgspec.json.decode(scenario).get("scheduler")
    try:
        return explain(state_at(view, wires), configuration, pod)
    except KeyError:
        return None


def suggest_pod(view: bytes, wires: list[bytes], pod: str) -> str:
    """Return the pod at an entry whose name is closest to that of a missing one, or ""."""
    return closest_pod(state_at(view, wires), pod)


def balance(view: bytes, wires: list[bytes], at_us: int) -> Plain:
    """Return the placement metrics at an entry, as `{nodes: [...], figures: {...}}`."""
    measured = Balance.from_state(state_at(view, wires), at_us)
    return {"nodes": measured.rows(), "figures": measured.metrics()}


def side(
    scenario: str, seed: int, commands: list[Plain], until_us: int, to_us: int, frozen: bytes | None
) -> Plain:
    """Advance one side of a comparison to `to_us`. Return its measurements and `frozen`, its state (None at the end).

    scenario: with the side's profile.
    frozen: the state from the previous stage, or None to start.
    """
    state = (
        comparison.restore(frozen)
        if frozen is not None
        else comparison.start_side(scenario_from(msgspec.json.decode(scenario)), seed, until_us)
    )
    comparison.advance(state, _decode_commands(commands), to_us)
    finished = to_us >= until_us or state.refused is not None
    return {**comparison.progress_of(state), "frozen": None if finished else comparison.serialize(state)}


JOBS: dict[str, Callable[..., Any]] = {
    "digests": digests,
    "entries": entries,
    "measure": engine.trials_job,
    "measure_replay": engine.replay_job,
    "scalability": measure_point,
    "trials": trials,
    "program_trials": trials_job,
    "shrunk": shrink_finding,
    "world_at": world_at,
    "continuations": continuations,
    "continuation": continuation,
    "why": explain_pod,
    "suggest_pod": suggest_pod,
    "follow": follow_job,
    "message": message_job,
    "balance": balance,
    "operations": check_operations,
    "side": side,
    "exercise": check_attempt_job,
    "lesson": record_job,
    "score": score_job,
    "import_cluster": import_job,
    "cluster_targets": targets_job,
    "predict_disruption": predict_job,
}
