"""The definition of a fault, the context it acts on, and shared validation helpers."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Literal, Protocol

import msgspec
from msgspec import Struct

from app.consensus.protocol import ProtocolSpec
from app.faults.events import FaultBegan, FaultEnded
from app.orchestration.containers.registry import Registry
from app.protocols import DEFAULT, PROTOCOLS
from app.simulation.flight import Flight
from app.simulation.links import Mark
from app.simulation.machine import Machine
from app.simulation.network import Network
from app.simulation.randomness import Stream
from app.vocabulary.balancer import BALANCER
from app.vocabulary.base import Command, Event, Fields, Message, Refused
from app.vocabulary.fault_effects import FaultEffect
from app.vocabulary.ids import NodeId

INSIDE = "inside"
OUTSIDE = "outside"

Links = tuple[tuple[NodeId, NodeId], ...]
"""One-way links, as (src, dst) pairs."""


class Rules(Struct, frozen=True):
    """The settings that determine the fault model.

    drift_ppm_max: the tolerated clock drift, or 0 for none.
    seed: the simulation's seed.
    has_balancer: network faults can name the Services' balancer.
    """

    protocol: str = DEFAULT.name
    authentication: bool = True
    checksums: bool = True
    rejoin_as_new: bool = True
    drift_ppm_max: int = 0
    seed: int = 0
    has_balancer: bool = False

    @property
    def spec(self) -> ProtocolSpec:
        """The protocol's spec."""
        return PROTOCOLS[self.protocol]


class ActiveFault(Struct, frozen=True):
    """An active lasting fault, which appears as a "fault" entity in the cluster state.

    id: `<fault>` or `<fault>:<where>`.
    detail: the fields of the command that started it.
    inside: whether it is within the protocol's fault model.
    """

    id: str
    fault: str
    nodes: tuple[NodeId, ...]
    links: Links
    detail: Fields
    since: Mark
    inside: bool


class FaultContext(Protocol):
    """The part of the host that faults act on. `cause` is the seq of the command's entry."""

    seq: int
    network: Network
    rules: Rules
    active_faults: dict[str, ActiveFault]

    @property
    def machines(self) -> Mapping[NodeId, Machine]: ...

    @property
    def now_us(self) -> int: ...

    @property
    def registry(self) -> Registry: ...

    def emit(self, event: Event, cause: int | None) -> int: ...

    def kill(self, machine: Machine, cause: int) -> None: ...

    def restart(self, machine: Machine, cause: int) -> None: ...

    def pause(self, machine: Machine, cause: int) -> None: ...

    def resume(self, machine: Machine, cause: int) -> None: ...

    def send_message(
        self, src: NodeId, dst: NodeId, message: Message, cause: int, claims: NodeId = ""
    ) -> None: ...

    def drop(self, flights: Sequence[Flight], cause: int, reason: str = "cut") -> None: ...

    def schedule_arrival(self, flight: Flight) -> None: ...

    def arrive(self, message: int) -> None: ...

    def set_clock(self, machine: Machine, cause: int, drift_ppm: int, offset_us: int) -> int: ...

    def change_disk(
        self, machine: Machine, reason: str, change: Callable[[], tuple[str, ...]], cause: int
    ) -> None: ...

    def wake_disk(self, machine: Machine) -> None: ...

    @property
    def is_manual(self) -> bool: ...

    def set_delivery(self, is_manual: bool, cause: int) -> None: ...

    def suspend(self, flight: Flight, cause: int) -> None: ...

    @property
    def nemesis_active(self) -> bool: ...

    def set_nemesis(
        self, per_1000_s: int, faults: tuple[str, ...], seed: int, only_inside: bool, cause: int
    ) -> None: ...


@dataclass(frozen=True, slots=True)
class Action:
    """A command type with its validation and its action.

    check: returns the reason to reject the command, or None. It has no side effects.
    perform: executes the command. Called only after `check` has returned None at the same instant.
    """

    command: type[Command]
    check: Callable[[FaultContext, Any], Refused | None]
    perform: Callable[[FaultContext, Any, int], None]


Kind = Literal[
    "node",
    "storage",
    "client",
    "any-node",
    "groups",
    "int",
    "ppm",
    "us",
    "bool",
    "text",
    "choice",
    "message",
    "field",
    "disk-key",
]


class FormField(Struct, frozen=True):
    """A field of a fault's command, as shown in a form.

    The kinds are:

    - "node", "storage", "client": a node, or one with that role. "any-node" also allows "" for all nodes.
    - "groups": groups of nodes.
    - "int", "ppm" (parts per million), "us" (microseconds): a number from `low` to `high`.
    - "choice": one of `choices`.
    - "message": the ID of a message in flight. "field": a field of that message.
    - "disk-key": a key on a disk, or "" for any.
    """

    name: str
    kind: Kind
    default: str | int | bool = ""
    low: int = 0
    high: int = 0
    choices: tuple[str, ...] = ()


Model = str | Callable[[FaultContext, Any], bool]
"""INSIDE, OUTSIDE, or a predicate that decides whether a given command is within the fault model."""
Draw = Callable[[FaultContext, Stream], Command | None]


@dataclass(frozen=True, slots=True)
class Fault:
    """One kind of fault.

    group: its group in the dashboard: "machines", "network", "links", "messages", "clocks", "disks", "images" or
    "intruder".
    effect: what it does. Its causes, remedies and the quorum model follow from this.
    begin, end: the actions that start and end it. `end` is None for instantaneous faults and for those that
    `EndFault` ends by ID.
    sentence: the tag of the event that reports it, which is a key in the catalogue's `event` section.
    band: the colour token of its band on the timeline (`static/src/shell/tokens.css`).
    model: whether it is within the protocol's fault model. See `Model`.
    form: the fields of the begin command, in order.
    draw: returns a random command that starts it, or None. The caller must validate the command.
    endings: returns the commands that end its active instances, oldest first.
    network: whether `HealNetwork` ends it.
    undo: reverts its effect. Only for faults that `EndFault` ends.
    """

    name: str
    group: str
    effect: FaultEffect
    begin: Action
    end: Action | None
    sentence: str
    band: str
    model: Model = INSIDE
    form: tuple[FormField, ...] = ()
    draw: Draw | None = None
    endings: Callable[[FaultContext], list[Command]] | None = None
    network: bool = False
    undo: Callable[[FaultContext, ActiveFault, int], None] | None = None

    @property
    def begin_tag(self) -> str:
        """The type of the command that starts it."""
        return str(self.begin.command.__struct_config__.tag)

    @property
    def end_tag(self) -> str | None:
        """The type of the command that ends it, or None for an instantaneous fault."""
        if self.undo is not None:
            return "end-fault"
        return str(self.end.command.__struct_config__.tag) if self.end is not None else None

    @property
    def model_shown(self) -> str:
        """One of "inside", "outside" or "depends"."""
        return "depends" if callable(self.model) else self.model

    def inside(self, context: FaultContext, command: Command) -> bool:
        """Return whether the fault that this command starts is within the protocol's fault model."""
        return self.model(context, command) if callable(self.model) else self.model == INSIDE


class Location(Struct, frozen=True):
    """The location of a fault. `mark` distinguishes its instances, and is "" if there can be only one."""

    mark: str = ""
    nodes: tuple[NodeId, ...] = ()
    links: Links = ()


EVERYWHERE = Location()


def at(node: NodeId) -> Location:
    """Return the location of a per-node fault."""
    return Location(node, (node,))


def id_of(fault: str, mark: str) -> str:
    """Return the ID of a fault instance."""
    return f"{fault}:{mark}" if mark else fault


def record_start(
    context: FaultContext,
    fault: str,
    command: Command,
    cause: int,
    where: Location = EVERYWHERE,
    *,
    inside: bool,
) -> int:
    """Register an active fault, emit `FaultBegan` and return its seq."""
    id_, nodes, links = id_of(fault, where.mark), where.nodes, where.links
    detail = details(command)
    context.active_faults[id_] = ActiveFault(
        id_, fault, nodes, links, detail, (context.now_us, context.seq), inside
    )
    return context.emit(FaultBegan(id_, fault, nodes, links, detail, context.now_us, inside), cause)


def record_end(context: FaultContext, id_: str, cause: int) -> int:
    """Remove an active fault, emit `FaultEnded` and return its seq."""
    active = context.active_faults.pop(id_)
    return context.emit(FaultEnded(id_, active.fault, active.nodes), cause)


def record_instant(
    context: FaultContext,
    fault: str,
    command: Command,
    cause: int,
    where: Location = EVERYWHERE,
    *,
    inside: bool,
) -> int:
    """Record the start and end of an instantaneous fault, and return the first seq."""
    seq = record_start(context, fault, command, cause, where, inside=inside)
    record_end(context, id_of(fault, where.mark), seq)
    return seq


def details(command: Command) -> Fields:
    """Return a command's fields, without its type."""
    plain: Fields = msgspec.to_builtins(command)
    del plain["type"]
    return plain


def already_active(context: FaultContext, fault: str, mark: str) -> Refused | None:
    """Return a rejection if this instance of the fault is already active."""
    id_ = id_of(fault, mark)
    return Refused("fault-in-force", {"fault": id_}) if id_ in context.active_faults else None


def of_role(context: FaultContext, *roles: str) -> list[NodeId]:
    """Return the nodes with these roles, in scenario order."""
    return [node for node, machine in context.machines.items() if machine.spec.role in roles]


def in_state(context: FaultContext, *states: str) -> list[NodeId]:
    """Return the nodes in these states, in scenario order."""
    return [node for node, machine in context.machines.items() if machine.state in states]


def prefer_storage(context: FaultContext, rng: Stream, nodes: Sequence[NodeId]) -> NodeId | None:
    """Pick one of the nodes, or None. Prefer storage nodes, where faults are most likely to expose a bug."""
    replicas = [node for node in nodes if context.machines[node].spec.role == "storage"]
    if replicas and rng.chance_ppm(700_000):
        return rng.pick(replicas)
    return rng.pick(nodes) if nodes else None


def unknown_node(context: FaultContext, *nodes: NodeId) -> Refused | None:
    """Return a rejection if any of the nodes does not exist."""
    for node in nodes:
        if node not in context.machines:
            names = list(context.machines)
            shown = ", ".join(names if len(names) <= 24 else [*names[:24], "..."])
            return Refused("unknown-node", {"node": node[:64], "allowed": shown})
    return None


def unknown_address(context: FaultContext, *names: str) -> Refused | None:
    """Return a rejection if any of the names is neither a node nor the balancer."""
    return unknown_node(
        context, *(name for name in names if name != BALANCER or not context.rules.has_balancer)
    )


def not_compute(context: FaultContext, node: NodeId) -> Refused | None:
    """Return a rejection if an existing node is not a compute node."""
    return None if context.machines[node].spec.role == "compute" else Refused("not-compute", {"node": node})


def not_storage(context: FaultContext, *nodes: NodeId) -> Refused | None:
    """Return a rejection if any of the nodes does not exist or is not a storage node."""
    refused = unknown_node(context, *nodes)
    if refused is not None:
        return refused
    for node in nodes:
        if context.machines[node].spec.role != "storage":
            return Refused("not-storage", {"node": node})
    return None


def out_of_range(field: str, value: int, low: int, high: int) -> Refused | None:
    """Return a rejection unless low <= value <= high."""
    if low <= value <= high:
        return None
    return Refused("out-of-range", {"field": field, "value": value, "low": low, "high": high})


def invalid_choice(field: str, value: str, choices: Sequence[str]) -> Refused | None:
    """Return a rejection if the value is not one of the choices."""
    if value in choices:
        return None
    return Refused("no-such-choice", {"field": field, "value": value[:64], "allowed": ", ".join(choices)})
