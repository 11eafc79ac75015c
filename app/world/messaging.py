"""Message delivery, from a `Send` effect to the receiver's handler, including the faults along the way.

A `Flight` is a message in transit. Its `fate` is what a fault will do to it ("" for nothing), and `claims` is its
claimed sender. A `seq` is an entry's position in the log, and a `cause` the seq of the entry that led to it. In a
loop `Item`, `item[3]` is the flight's ID (`DELIVER`), or a node and `item[4]` its generation (`HANDLE`).
`machine.last_failure` is (at_us, seq).
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.faults.editing import garble
from app.faults.events import MessageEdited
from app.simulation.cpu import QUEUE_MAX, Cpu
from app.simulation.flight import Flight
from app.simulation.links import ALTERED, CUT, EDITED, LATE, LOSS, REPLAY
from app.simulation.loop import Item
from app.simulation.machine import DELIVERY, PAUSED, UP, Machine
from app.vocabulary.base import Entry, Moment
from app.vocabulary.effects import Send
from app.vocabulary.events import (
    MessageDelivered,
    MessageDropped,
    MessageHeld,
    MessageRefused,
    MessageSent,
)
from app.vocabulary.replicated import ClientReply
from app.world.timers import seq_of

DELIVER = 0
HANDLE = 4

if TYPE_CHECKING:
    from app.world.host import Host


def send(host: Host, machine: Machine, effect: Send, cause: int) -> None:
    """Perform a `Send`. A message to the node itself is delivered after the handler's other effects."""
    if effect.because is not None:
        cause = seq_of(effect.because)
    if host.inspector is not None:
        host.inspector.on_send(machine, effect.message)
    src, dst = machine.node, effect.to
    if dst == src:
        host.self_messages.append((machine, effect.message, cause))
    elif dst in host.machines:  # Otherwise the node has been removed.
        network, now_us, message, wait_us = host.network, host.loop.now_us, effect.message, 0
        if (cpu := machine.cpu) is not None:
            wait_us = cpu.charge(now_us) - now_us
            if type(message) is ClientReply:
                message = replace(message, queued_us=max(cpu.waited_us, cpu.backlog_us(now_us)))
        if network.link_faults and type(message) is ClientReply:
            # A limited link marks the reply too, like a router with explicit congestion notification.
            free_us = max(network.link(src, dst).free_us, network.link(dst, src).free_us)
            message = replace(message, queued_us=max(message.queued_us, free_us - now_us))
        flight = network.send(now_us, host.seq, src, dst, message, src, wait_us)
        seq = launch(host, flight, cause)
        if network.may_duplicate:
            maybe_duplicate(host, flight, seq)


def launch(host: Host, flight: Flight, cause: int) -> int:
    """Schedule a message's arrival, log that it was sent, and return the entry's seq."""
    host.loop.at(flight.ends_us, DELIVER, flight.id, None)
    seq = host.seq
    host.seq = seq + 1  # `host.log`, inlined: this runs for every message.
    if host.logs_sends:
        message = flight.message
        label = message.label() if host.logs_deliveries else ()
        sent = MessageSent(
            flight.id, message.KIND, flight.src, flight.dst, flight.sent_us, flight.arrives_us, label
        )
        host.entries.append(Entry(seq, host.loop.now_us, cause, sent))
        if host.displays and (contents := message.shown_contents()) is not None:
            host.observer.replies.publish(host, flight.id, contents)
    if host.manual is not None:
        host.suspend(flight, seq)
    return seq


def maybe_duplicate(host: Host, flight: Flight, cause: int) -> None:
    """Randomly duplicate a message. `cause` is the seq of the original's send entry."""
    duplicate = host.network.maybe_duplicate(flight, host.seq)
    if duplicate is not None:
        launch(host, duplicate, cause)


def arrive(host: Host, item: Item) -> None:
    """Deliver, queue or drop a message at the end of its flight."""
    flight = host.network.flights.pop(item[3], None)
    if flight is None:
        return  # It was dropped or held in the meantime.
    if flight.fate:
        arrived = _apply_fate(host, flight)
        if arrived is None:
            return
        flight = arrived
    machine = host.machines[flight.dst]
    if machine.state == UP:
        if machine.cpu is None:  # `receive`, inlined: this runs for every message.
            deliver(host, machine, flight, flight.sent_seq)
        else:
            _enqueue(host, machine, machine.cpu, flight, flight.sent_seq)
        if flight.fate == REPLAY:
            _replay(host, flight)
    elif machine.state == PAUSED:
        machine.queued_messages += 1
        held = MessageHeld(flight.id, flight.message.KIND, flight.src, flight.dst, machine.queued_messages)
        machine.waiting.append((DELIVERY, flight, host.emit(held, flight.sent_seq)))
    else:
        assert machine.last_failure is not None, f"{machine.node} is down, but has no recorded crash"
        drop(host, flight, "down", machine.last_failure[1])


def receive(host: Host, machine: Machine, flight: Flight, cause: int) -> None:
    """Deliver a message that waited during a pause, or queue it for the node's CPU."""
    for node in (flight.src, flight.claims):
        if node not in host.machines:
            event = MessageDropped(
                flight.id,
                flight.message.KIND,
                flight.src,
                flight.dst,
                "removed",
                flight.sent_us,
                flight.arrives_us,
            )
            host.emit(event, host.removed[node][1])
            return
    if machine.cpu is None:
        deliver(host, machine, flight, cause)
    else:
        _enqueue(host, machine, machine.cpu, flight, cause)


def _enqueue(host: Host, machine: Machine, cpu: Cpu, flight: Flight, cause: int) -> None:
    if len(cpu.queue) >= QUEUE_MAX:
        drop(host, flight, "overload", cause)
        return
    cpu.add(flight, cause)
    if not cpu.scheduled:
        wake_cpu(host, machine)


def wake_cpu(host: Host, machine: Machine) -> None:
    """Start work on the next queued message, if the node is up and its CPU is not working on one."""
    cpu = machine.cpu
    if cpu is not None and cpu.queue and not cpu.scheduled and machine.state == UP:
        cpu.scheduled = True
        host.loop.at(cpu.charge(host.loop.now_us), HANDLE, machine.node, machine.generation)


def handle_next(host: Host, item: Item) -> None:
    """Deliver the first queued message, whose cost has now been paid. A pause makes the node start it again."""
    machine = host.machines[item[3]]
    cpu = machine.cpu
    if cpu is None or machine.generation != item[4]:
        return  # The node crashed in the meantime.
    cpu.scheduled = False
    if cpu.queue and machine.state == UP:
        flight, cause = cpu.take()
        cpu.waited_us = host.loop.now_us - max(flight.arrives_us, cpu.busy_since_us)
        deliver(host, machine, flight, cause)
        wake_cpu(host, machine)


def deliver(host: Host, machine: Machine, flight: Flight, cause: int) -> None:
    """Pass a message to a running node's handler, unless it fails authentication."""
    message = flight.message
    rejection_reason = host.network.admit(flight)
    if rejection_reason:
        machine.refused += 1
        refused = MessageRefused(
            flight.id, message.KIND, flight.src, flight.claims, flight.dst, machine.refused, rejection_reason
        )
        host.emit(refused, cause)
        return
    seq, now_us = host.seq, host.loop.now_us
    host.seq = seq + 1  # `host.log`, inlined: this runs for every message.
    if host.logs_deliveries:
        delivered = MessageDelivered(flight.id, message.KIND, flight.src, flight.dst)
        host.entries.append(Entry(seq, now_us, cause, delivered))
    host.running_node = machine.node
    process = machine.process
    assert process is not None, f"{machine.node} is up, but has no process"
    clock = machine.clock
    at = Moment(now_us, seq, now_us + clock.offset_us) if clock.is_exact else machine.moment(now_us, seq)
    if machine.cpu is not None and machine.cpu.queue:
        at = replace(at, backlog_us=machine.cpu.backlog_us(now_us))
    try:
        effects = process.on_message(at, flight.claims, message)
    except Exception:
        if flight.fate not in ALTERED and flight.src == flight.claims:
            raise
        # An altered or forged message made the handler raise, which crashes the node.
        host.kill(machine, seq)
        return
    if effects:
        host.run(machine, effects, seq)


def drop(host: Host, flight: Flight, reason: str, cause: int) -> None:
    """Log the drop of a message."""
    host.network.record_loss(flight, (host.loop.now_us, host.seq))
    dropped = MessageDropped(
        flight.id, flight.message.KIND, flight.src, flight.dst, reason, flight.sent_us, flight.arrives_us
    )
    host.emit(dropped, cause)


def _apply_fate(host: Host, flight: Flight) -> Flight | None:
    """Apply a message's fate. Return the message to deliver, or None if nothing arrives now."""
    if flight.ends_us > host.loop.now_us:
        # It was held or delayed, so this loop item is outdated and a later one exists.
        host.network.flights[flight.id] = flight
        return None
    if flight.fate in (CUT, LOSS):
        drop(host, flight, flight.fate, flight.fate_seq)
        return None
    if flight.fate in (EDITED, LATE, REPLAY):
        return flight
    changed = garble(flight.message, host.network.fault_rng, host.machines)
    if changed is None:
        drop(host, flight, flight.fate, flight.fate_seq)
        return None
    message, field, old_value, new_value = changed
    if not host.network.authentication:
        # Log the change, since it will go undetected. With authentication, the receiver logs a rejection.
        event = MessageEdited(
            flight.id, message.KIND, flight.src, flight.dst, field, old_value, new_value, message.label(), {}
        )
        return replace(flight, message=message, sent_seq=host.emit(event, flight.fate_seq))
    return replace(flight, message=message)


def _replay(host: Host, flight: Flight) -> None:
    """Make the intruder resend a message that was just delivered."""
    for machine in host.machines.values():
        if machine.spec.role == "intruder" and machine.state == UP:
            copy = host.network.replay(flight, machine.node, host.loop.now_us, host.seq)
            launch(host, copy, flight.fate_seq)
            return
