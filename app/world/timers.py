"""Node timers. They run on the node's own clock, and a timeout is attributed to the fault that caused it.

A loop `Item` for a timer is (at_us, unique number, `FIRE`, node, timer name). Re-arming a timer for later does not
add an item: it is rescheduled when the old one is due (see `Timer`). A `cause` is the position (seq) of the log entry
that led to something, and a `Mark` is the (at_us, seq) of a fault.
"""

from __future__ import annotations

from collections.abc import Sequence
from heapq import heappush
from typing import TYPE_CHECKING, Any, cast

from app.simulation.links import Mark
from app.simulation.loop import NEVER_US, Item, Timer
from app.simulation.machine import PAUSED, TIMER, Machine
from app.vocabulary.effects import Announce, CancelTimer, Effect, Emit, Persist, Quorum, Send, SetTimer
from app.vocabulary.events import TimerFired
from app.vocabulary.ids import NodeId

if TYPE_CHECKING:
    from app.world.host import Host

FIRE = 1
"""The loop action that checks a timer."""


class Firing:
    """A placeholder cause passed to a timer's handler, which may use it as `because` now or later.

    `seq` is set after the handler returns, because only then is it known whether the firing gets a log entry.
    """

    __slots__ = ("seq",)

    seq: int


def seq_of(because: int | Firing) -> int:
    return because if type(because) is int else because.seq  # type: ignore[union-attr]


def set_timer(host: Host, machine: Machine, effect: SetTimer, cause: int) -> None:
    name, after_us = effect.name, effect.after_us
    now_us, clock = host.loop.now_us, machine.clock
    if after_us < 0:
        after_us = 0  # The deadline passed while the node was paused.
    if clock.is_exact:
        deadline_us = at_us = now_us + after_us
    else:
        deadline_us = clock.monotonic_us(now_us) + after_us
        at_us = now_us if clock.is_stopped else max(now_us, clock.when_us(deadline_us))
    if host.firing[0] == name:
        cause = host.firing[1]
    timer = machine.timers.get(name)
    if timer is None:
        timer = machine.timers[name] = Timer()
    timer.deadline_us = deadline_us
    timer.awaiting = effect.awaiting
    timer.cause = cause
    if clock.is_stopped and after_us:
        _park(host, timer)
    elif at_us < timer.item_at_us:
        schedule(host, machine, name, timer, at_us)


def _park(host: Host, timer: Timer) -> None:
    """Keep a timer armed, but take it off the loop."""
    timer.item, timer.heap_item = host.loop.number(), 0
    timer.item_at_us = timer.heap_item_at_us = NEVER_US


def follow_clock(host: Host, machine: Machine) -> None:
    """Reschedule a node's timers after its clock has changed speed.

    They keep their deadlines on that clock. One that is now due later is postponed when its old time comes.
    """
    clock = machine.clock
    for name, timer in machine.timers.items():
        at_us = max(host.now_us, clock.when_us(timer.deadline_us))
        if timer.item and clock.is_stopped and timer.deadline_us > clock.monotonic_us(host.now_us):
            _park(host, timer)
        elif timer.item and at_us < timer.item_at_us:
            schedule(host, machine, name, timer, at_us)


def expire(host: Host, machine: Machine, name: str, cause: int) -> None:
    """Fire an armed timer now."""
    timer = machine.timers[name]
    timer.deadline_us, timer.awaiting, timer.cause = machine.clock.monotonic_us(host.now_us), None, cause
    fire(host, machine, name, timer.item)


def schedule(host: Host, machine: Machine, name: str, timer: Timer, at_us: int) -> None:
    """Schedule a timer for an earlier time than before."""
    timer.item_at_us = at_us
    if at_us < timer.heap_item_at_us:
        timer.item = timer.heap_item = host.loop.at(at_us, FIRE, machine.node, name)
        timer.heap_item_at_us = at_us
    else:
        timer.item = host.loop.number()


def cancel_timer(host: Host, machine: Machine, effect: CancelTimer, cause: int) -> None:
    timer = machine.timers.get(effect.name)
    if timer is not None:
        timer.item, timer.item_at_us = 0, NEVER_US


def on_timer_due(host: Host, item: Item) -> None:
    machine = host.machines.get(item[3])
    if machine is None:
        return  # The node was removed.
    name, number = item[4], item[1]
    timer = machine.timers.get(name)
    if timer is None or timer.heap_item != number:
        return  # Re-armed for an earlier time, or armed before a restart.
    timer.heap_item_at_us = NEVER_US
    if not timer.item:
        del machine.timers[name]  # It was cancelled.
    elif timer.item != number:
        # Cancelled, then re-armed for a later time.
        timer.heap_item, timer.heap_item_at_us = timer.item, timer.item_at_us
        heappush(host.loop.heap, (timer.item_at_us, timer.item, FIRE, machine.node, name))
    elif machine.state == PAUSED:
        machine.waiting.append((TIMER, name, number))
    else:
        fire(host, machine, name, number)


def fire(host: Host, machine: Machine, name: str, number: int) -> None:
    timer = machine.timers.get(name)
    if timer is None or timer.item != number:
        return
    clock, now_us = machine.clock, host.loop.now_us
    if timer.deadline_us > (now_us if clock.is_exact else clock.monotonic_us(now_us)):
        timer.item_at_us = NEVER_US
        schedule(host, machine, name, timer, clock.when_us(timer.deadline_us))
        return
    del machine.timers[name]
    cause = _timeout_cause(host, machine, timer) if host.logs_sends else timer.cause
    host.running_node = machine.node
    firing: Any = Firing()  # It stands for a seq, which is opaque to the process. See `Moment.cause`.
    effects = machine.running().on_timer(machine.moment(now_us, firing), name)
    firing_seq = cause
    if _produces_entries(host, effects):
        firing_seq = host.number() if host.terse else host.log(TimerFired(machine.node, name), cause)
    firing.seq = firing_seq
    host.firing = (name, cause)
    host.perform(machine, effects, firing_seq)
    host.firing = ("", 0)
    host.run(machine, (), firing_seq)


def _timeout_cause(host: Host, machine: Machine, timer: Timer) -> int:
    """Return the cause of a timeout: a fault affecting the awaited peers, or else the entry that armed the timer."""
    awaiting = timer.awaiting
    if awaiting is None:
        return timer.cause
    peers = awaiting.nodes if isinstance(awaiting, Quorum) else (awaiting,)
    marks = []
    for peer in peers:
        mark = _failure_of(host, machine, peer)
        if mark is not None:
            marks.append(mark)
    # If k of n peers are needed, the cause is the (n - k + 1)th failure. For a single peer it is the first.
    fatal = len(peers) - (awaiting.needed if isinstance(awaiting, Quorum) else 1)
    return sorted(marks)[fatal][1] if len(marks) > fatal else timer.cause


def _failure_of(host: Host, machine: Machine, peer: NodeId) -> Mark | None:
    """Return the event that keeps this node from hearing from `peer`, or None."""
    if peer not in host.machines:
        return host.removed.get(peer)
    if peer == machine.node:
        return None
    return host.network.silence_cause(peer, machine.node, host.machines[peer].last_failure)


def _produces_entries(host: Host, effects: Sequence[Effect]) -> bool:
    """Return whether the effects lead to log entries, now or later."""
    for effect in effects:
        kind = type(effect)
        if kind is Send or kind is Emit:
            return True
        if kind is Persist and cast(Persist, effect).then:
            return True
        if kind is Announce and host.observer.is_new(cast(Announce, effect)):
            return True
    return False
