"""Manual delivery: no message arrives and no timer fires until a command chooses it.

Every message is held when it is sent. The nodes' clocks are stopped, so leases and deadlines do not depend on how long
the user waits. Disk writes take no time, so a command's effects are complete when it returns. Virtual time continues.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.consensus.member import BATCH
from app.faults.editing import fields
from app.faults.events import DeliverySet, MessageSuspended
from app.faults.hold_message import release_if_held
from app.simulation.flight import Flight
from app.simulation.links import CUT, LOSS
from app.simulation.machine import UP, Machine
from app.vocabulary.base import ClusterState
from app.world import timers
from app.world.storage_node import CONTROL_PLANE

if TYPE_CHECKING:
    from app.world.host import Host

WAITING_MAX = 500
"""Beyond this many held messages, the oldest is dropped."""


class ManualDelivery:
    """The state of a host while delivery is manual.

    published: the armed timers in the cluster state, as [node, name].
    """

    def __init__(self) -> None:
        self.published: list[list[str]] = []

    def publish(self, host: Host) -> None:
        """Attach the replicas' and clients' armed timers to the latest entry, if they have changed."""
        armed = [
            [node, name]
            for node, machine in host.machines.items()
            if machine.state == UP and machine.spec.role in ("storage", "client")
            for name in sorted(armed_timers(machine))
            if not name.startswith(CONTROL_PLANE)
        ]
        if armed != self.published and host.entries and host.entries[-1].at_us == host.now_us:
            self.published = armed
            host.entries[-1] = host.entries[-1].with_change(("delivery", "delivery", {"timers": armed}))

    def view(self) -> ClusterState:
        return {"delivery": {"delivery": {"timers": self.published}}}


def armed_timers(machine: Machine) -> list[str]:
    """Return the names of a node's armed timers, the earliest first."""
    armed = [(timer.deadline_us, name) for name, timer in machine.timers.items() if timer.item]
    return [name for _, name in sorted(armed)]


def close_batches(host: Host) -> None:
    """Fire the armed batch timers."""
    for machine in host.machines.values():
        if machine.state == UP and BATCH in armed_timers(machine):
            timers.expire(host, machine, BATCH, machine.timers[BATCH].cause)


def switch(host: Host, manual: bool, cause: int) -> None:
    """Hold all messages and stop the clocks, or release and restart them."""
    host.manual = ManualDelivery() if manual else None
    seq = host.emit(DeliverySet(manual), cause)
    for machine in host.machines.values():
        machine.clock.set_stopped(host.now_us, manual)
        timers.follow_clock(host, machine)
    if manual:
        for flight in list(host.network.flights.values()):
            suspend(host, flight, seq)
    else:
        for message in list(host.network.held):
            release_if_held(host, message, seq)


def suspend(host: Host, flight: Flight, cause: int) -> None:
    """Hold a message, unless the network has lost it. A new one first travels halfway, to be clear of its sender."""
    if flight.fate in (CUT, LOSS):
        return
    network = host.network
    at_us = max(host.now_us, (flight.sent_us + flight.arrives_us) // 2)
    network.hold(flight.id, at_us)
    message = flight.message
    host.emit(
        MessageSuspended(flight.id, message.KIND, flight.src, flight.dst, at_us, fields(message)), cause
    )
    if len(network.held) > WAITING_MAX:
        host.drop([network.held.pop(next(iter(network.held)))[0]], cause, "overload")
