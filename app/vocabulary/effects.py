"""Effects: the I/O that a sans-I/O process requests from its host. Only `world/host.py` performs them."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec import Struct

from app.vocabulary.base import Event, Message
from app.vocabulary.ids import NodeId


class Effect(Struct, frozen=True, gc=False):
    """An action that a process requests from its host. Effects are performed in order."""


class Send(Effect, frozen=True):
    """Send a message to `to`. A message to the sender itself bypasses the network and arrives in the same instant.

    because: the cause (`Moment.cause` of the request) if the work was queued; None for the entry being handled.
    """

    to: NodeId
    message: Message
    because: int | None = None


class Persist(Effect, frozen=True):
    """Write to disk and fsync, and perform `then` only afterwards.

    writes: (key, value) pairs; None deletes the key. Values are immutable.
    then: effects that depend on the write. If the node crashes first, they never happen and the writes are lost.

    Writes reach the disk in order. Those requested during an fsync share the next one.
    """

    writes: Sequence[tuple[str, Any]]
    then: Sequence[Effect] = ()
    because: int | None = None


DAMAGED = "damaged"
"""Disk key that lists the values whose checksums failed, for the process that starts from this disk."""


class Quorum(Struct, frozen=True, gc=False):
    """A requirement for `needed` of these nodes."""

    nodes: tuple[NodeId, ...]
    needed: int


class SetTimer(Effect, frozen=True):
    """Set or reset a timer: `on_timer(name)` runs after `after_us` on the node's clock, or at once if that is not
    positive.

    A crash cancels all timers.

    awaiting: the peer whose silence the timer detects. The timeout is then attributed to the fault that affected
    that peer or its messages; for a `Quorum`, to the fault that left too few peers.
    """

    name: str
    after_us: int
    awaiting: NodeId | Quorum | None = None


class CancelTimer(Effect, frozen=True):
    """Cancel the timer `name`, if it is set."""

    name: str


class Emit(Effect, frozen=True):
    """Append an event to the log. It becomes the cause of the effects in `then`."""

    event: Event
    then: Sequence[Effect] = ()
    because: int | None = None


class AddMachine(Effect, frozen=True):
    """Request a compute node from the infrastructure provider. An existing node of that name is left unchanged.

    labels, taints (key, value, effect): what the node registers with.
    pool: the node pool that owns it.
    extended: (name, count) of extended resources other than GPUs.
    boot_us: how long it takes to start.
    cordoned: whether it starts unschedulable.
    """

    node: NodeId
    zone: str
    cpu_milli: int
    memory_mib: int
    gpu: int = 0
    labels: tuple[tuple[str, str], ...] = ()
    taints: tuple[tuple[str, str, str], ...] = ()
    pool: str = ""
    boot_us: int = 0
    extended: tuple[tuple[str, int], ...] = ()
    cordoned: bool = False


class RemoveMachine(Effect, frozen=True):
    """Release a compute node. Does nothing if the node does not exist."""

    node: NodeId


class Announce(Effect, frozen=True):
    """Report that this replica applied `value` at `slot`.

    On the first report for a slot, the simulation's observer applies it too and logs the resulting events
    (`KeyWritten`, `ObjectStored` ...). Later reports change nothing.

    value: the slot's batch of requests; () is a no-op.
    """

    slot: int
    value: tuple[Any, ...]
