"""Start the clients' load, for the questions that need one."""

from __future__ import annotations

from app.consensus.client import OperationEnded
from app.consensus.commands import TransferLeadership
from app.experiments.measure.trial import Trial, election_us, patience_us
from app.vocabulary.commands import PutKey, SetRate
from app.world.events import LeadershipTallied

SESSIONS_MAX = 16_000
"""The most concurrent requests of all clients together. Replicas evict sessions beyond 16,384 by default."""
TRANSFERS_MAX = 5


def start_load(trial: Trial, per_1000_s: int, leader_zone: str = "") -> bool:
    """Settle on a leader, let each client find it and open its sessions, and set their rate. Return False on failure."""
    if not (trial.settle() and _move_leader(trial, leader_zone)):
        return False
    scenario = trial.scenario
    waiting = set(scenario.of_role("client"))
    trial.watchers[OperationEnded] = lambda event, _: waiting.discard(event.client)
    for client in scenario.of_role("client"):
        trial.runner.submit(PutKey(client, "warm-up", "1"))
    if not trial.wait_for(OperationEnded, lambda: not waiting, patience_us(scenario)):
        return False
    trial.was_stable = not trial.losses
    return trial.runner.submit(SetRate(per_1000_s))


def _move_leader(trial: Trial, zone: str) -> bool:
    """Try to transfer the leadership to a zone, unless it is "". Return whether there is a leader anywhere."""
    scenario = trial.scenario
    voters = [one.node for one in scenario.machines if one.zone == zone and one.node in scenario.members()]
    for _ in range(TRANSFERS_MAX):
        if not zone or trial.leader in voters:
            break
        losses = trial.losses
        if trial.runner.take(TransferLeadership(trial.rng.pick(voters))) is None:
            trial.wait_for(LeadershipTallied, lambda: trial.leader in voters, election_us(scenario))
            trial.losses = max(
                losses, trial.losses - 1
            )  # The leader that was asked to step down was not lost.
        if not trial.settle():
            return False
    return True
