"""Validates and executes `time-out-node`, which makes one of a node's timers expire now."""

from __future__ import annotations

from app.consensus.candidacy import TIMER as ELECTION
from app.consensus.commands import TimeOutNode
from app.consensus.member import BATCH, HEARTBEAT, QUORUM
from app.faults.base import not_storage, unknown_node
from app.simulation.machine import UP, Machine
from app.vocabulary.base import Moment, Refused
from app.world import timers
from app.world.host import Host
from app.world.manual import armed_timers
from app.world.storage_node import StorageNode

_REPLICA_TIMERS = (ELECTION, HEARTBEAT, QUORUM)
"""The timers whose handlers compare times, so that the replica itself has to make them due."""


def check(host: Host, command: TimeOutNode) -> Refused | None:
    """Check that the node is up and has the timer. Only manual delivery allows others than the election timer."""
    node, is_manual = command.node, host.manual is not None
    if refused := unknown_node(host, node) if is_manual else not_storage(host, node):
        return refused
    machine = host.machines[node]
    if machine.state != UP:
        return Refused("not-up", {"node": node, "state": machine.state})
    process, name = machine.process, _timer(machine, command)
    if isinstance(process, StorageNode) and name == ELECTION:
        at = machine.moment(host.now_us, 0)
        lease_us = _lease_us(process) if is_manual else 0
        return process.replica.timeout_refused(Moment(at.now_us + lease_us, 0, at.wall_us))
    if not is_manual:
        return Refused("needs-manual-delivery" if command.timer else "no-election-timer", {"node": node})
    if name == BATCH and host.automatic_batches and isinstance(process, StorageNode):
        return None  # A script may close a batch that has already closed by itself.
    if name not in (armed := armed_timers(machine)):
        return Refused("no-such-timer", {"node": node, "timer": name[:64], "allowed": ", ".join(armed)[:200]})
    return None


def perform(host: Host, command: TimeOutNode, cause: int) -> None:
    machine = host.machines[command.node]
    process, name = machine.process, _timer(machine, command)
    host.running_node = machine.node
    if not isinstance(process, StorageNode):
        # Its handler may compare the time with a deadline.
        machine.clock.skip(max(0, machine.timers[name].deadline_us - machine.clock.monotonic_us(host.now_us)))
    elif name in _REPLICA_TIMERS:
        if host.manual is not None:
            _let_time_pass(host, _lease_us(process) if name == ELECTION else 0, name == ELECTION)
        host.run(machine, process.on_command(machine.moment(host.now_us, cause), command), cause)
        return
    if name in armed_timers(machine):
        timers.expire(host, machine, name, cause)


def _timer(machine: Machine, command: TimeOutNode) -> str:
    """Return the named timer, or else a replica's election timer, or else the node's next one."""
    if command.timer or isinstance(machine.process, StorageNode):
        return command.timer or ELECTION
    return next(iter(armed_timers(machine)), "")


def _lease_us(process: StorageNode) -> int:
    return process.replica.election.settings.grant_us


def _let_time_pass(host: Host, lease_us: int, is_election: bool) -> None:
    """Make the stopped clocks agree with a timeout.

    They all advance a little, because replies are matched by their time, and by the length of a read lease, which
    must end before an election. The other replicas have not heard from a leader either, so they grant pre-votes.
    """
    for machine in host.machines.values():
        machine.clock.skip(lease_us + 1)
        if is_election and isinstance(machine.process, StorageNode):
            machine.process.replica.election.assume_silence(machine.clock.monotonic_us(host.now_us))
