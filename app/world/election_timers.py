"""Publishes each replica's election timer in the cluster state, if the scenario sets `show_election_timers`.

A follower restarts its timer on every message from the leader, without emitting an event. So the new times are
attached to the last entry of the step that changed them. This only reads the nodes: events, entry numbers and digests
are the same with and without it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from app.consensus.candidacy import TIMER, Candidacy
from app.simulation.clock import Clock
from app.vocabulary.base import Changes, Fields
from app.vocabulary.ids import NodeId
from app.world.storage_node import StorageNode

if TYPE_CHECKING:
    from app.world.host import Host

STOPPED = (0, 0)


class ElectionTimer:
    """The election timer of one replica, from its boot to its crash.

    generation: the machine's generation at that boot.
    local_from_us, local_due_us: when the timeout was last reset and when it expires, on the node's own clock.
    from_us, due_us: the same in virtual time.
    published: the (from_us, due_us) in the cluster state.
    """

    __slots__ = ("due_us", "from_us", "generation", "local_due_us", "local_from_us", "published")

    def __init__(self, generation: int) -> None:
        self.generation = generation
        self.local_from_us = self.local_due_us = -1
        self.from_us = self.due_us = 0
        self.published: tuple[int, int] | None = None

    def read(self, election: Candidacy, deadline_us: int, clock: Clock, now_us: int) -> tuple[int, int]:
        """Return (from_us, due_us) of an armed timer, or STOPPED. Call it after every step, since it dates the resets."""
        # A message from the leader postpones the timeout without re-arming the timer (`Candidacy.remaining_timer`).
        local_due_us = election.heard_us + election.timeout_us
        if local_due_us < deadline_us:
            local_due_us = deadline_us
        local_from_us = local_due_us - election.timeout_us
        if local_from_us != self.local_from_us:
            self.local_from_us, self.from_us = local_from_us, now_us
        # A timeout that expired during a pause keeps its time, even if the drift changes afterwards.
        if local_due_us != self.local_due_us or self.due_us > now_us:
            self.local_due_us = local_due_us
            self.due_us = local_due_us if clock.is_exact else clock.when_us(local_due_us)
        return (self.from_us, self.due_us) if election.eligible() else STOPPED


class ElectionTimers:
    """The election timers of all running replicas."""

    __slots__ = ("_timers",)

    def __init__(self, replicas: tuple[NodeId, ...]) -> None:
        self._timers = {node: ElectionTimer(0) for node in replicas}

    def publish_all(self, host: Host) -> None:
        """Publish the timers after a step that may have affected any node, such as a command."""
        for node in self._timers:
            self.publish(host, node)

    def publish(self, host: Host, node: NodeId) -> None:
        """Attach the node's timer to the latest entry, if the node is a replica and its timer has changed."""
        timer = self._timers.get(node)
        if timer is None:
            return
        machine = host.machines[node]
        process, armed = machine.process, machine.timers.get(TIMER)
        if type(process) is not StorageNode:
            return
        if timer.generation != machine.generation:
            timer = self._timers[node] = ElectionTimer(machine.generation)
        if machine.clock.is_stopped:
            times = STOPPED
            timer.local_from_us = timer.local_due_us = -1
        elif armed is None or not armed.item:
            times = STOPPED
        else:
            times = timer.read(process.replica.election, armed.deadline_us, machine.clock, host.loop.now_us)
        if times != timer.published and (entries := host.entries) and entries[-1].at_us == host.loop.now_us:
            timer.published = times
            entries[-1] = entries[-1].with_change(("memory", node, _fields(times)))

    def view(self, host: Host) -> Changes:
        """Return the timers' part of the cluster state."""
        return [
            ("memory", node, _fields(timer.published))
            for node, timer in self._timers.items()
            if timer.published is not None and timer.generation == host.machines[node].generation
        ]


def _fields(times: tuple[int, int]) -> Fields:
    return {"timer_from_us": times[0], "timer_due_us": times[1]}
