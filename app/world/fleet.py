"""Adds and removes compute nodes during a run, on a user's command or at the leader's request.

`cause` is the position (seq) of the causing log entry. A flight is a message in transit.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from msgspec import ValidationError, convert, json
from msgspec.structs import replace

from app.faults import ACTIONS, HEALER
from app.faults.base import not_compute, out_of_range, unknown_node
from app.faults.heal import EndFault
from app.orchestration.manifests import objects_of_text
from app.orchestration.objects.node import Node
from app.orchestration.patching import APPLY
from app.orchestration.protocol.commands import CREATE, AddNode, ApiRequest, RemoveNode
from app.simulation.flight import Flight
from app.simulation.machine import DELIVERY, DOWN, Machine
from app.simulation.randomness import stream
from app.vocabulary.base import Refused
from app.vocabulary.commands import HealLink, SubmitManifest
from app.vocabulary.effects import AddMachine, RemoveMachine
from app.vocabulary.events import MachineAdded, MachineRemoved, MachineSpec, MessageDropped
from app.world.scenario import MACHINES_MAX, Name

if TYPE_CHECKING:
    from app.world.host import Host

Change = AddNode | RemoveNode
_HEAL_LINK = next(action for action in ACTIONS if action.command is HealLink)


def add(host: Host, request: AddMachine, cause: int) -> None:
    """Connect a new node and boot it."""
    seq, seed = host.seq, host.rules.seed
    spec = MachineSpec(
        request.node, "compute", request.zone, request.cpu_milli, request.memory_mib, request.gpu
    )
    host.programs.register_machine(request)
    # Derive the random stream and the generation (used in session IDs) from `seq`, in case the name is reused.
    machine = Machine(
        spec, host.programs.disk(request.node, seed), stream(seed, f"machine:{request.node}@{seq}")
    )
    machine.since_us, machine.generation = host.now_us, seq
    host.machines[request.node] = machine
    host.network.join(request.node, request.zone)
    host.removed.pop(request.node, None)
    added = MachineAdded(
        request.node,
        request.zone,
        request.cpu_milli,
        request.memory_mib,
        request.gpu,
        request.pool,
        host.now_us,
    )
    host.boot(machine, host.emit(added, cause))


def remove(host: Host, machine: Machine, cause: int) -> None:
    """Shut down and remove a node, ending the faults that affect it."""
    node = machine.node
    for active in list(host.active_faults.values()):
        if active.id in host.active_faults and (
            node in active.nodes or any(node in link for link in active.links)
        ):
            HEALER.end(host, EndFault(active.id), cause)
    for src, dst in [link for link in host.network.cuts if node in link]:
        if (src, dst) in host.network.cuts:
            _HEAL_LINK.perform(host, HealLink(src, dst), cause)
    # No kill event: removing a node is not a failure, whatever it was still running.
    _, queued = machine.crash() if machine.state != DOWN else (0, [])
    flights = [flight for kind, flight, _ in queued if kind == DELIVERY] + host.network.leave(node)
    del host.machines[node]
    for other in host.machines.values():
        if other.cpu is not None:
            flights += other.cpu.remove_from(node)
    mark = (host.now_us, host.seq)
    seq = host.emit(MachineRemoved(node), cause)
    host.removed[node] = mark
    _drop_orphans(host, flights, seq)


def _drop_orphans(host: Host, flights: Sequence[Flight], cause: int) -> None:
    """Log the drop of messages to or from a removed node, including those queued on it."""
    for flight in flights:
        dropped = MessageDropped(
            flight.id,
            flight.message.KIND,
            flight.src,
            flight.dst,
            "removed",
            flight.sent_us,
            flight.arrives_us,
        )
        host.emit(dropped, cause)


def on_add_machine(host: Host, machine: Machine, effect: AddMachine, cause: int) -> None:
    """Perform a leader's `AddMachine` effect. If the node exists, the request is a duplicate."""
    ensure_machine(host, effect, cause)


def ensure_machine(host: Host, effect: AddMachine, cause: int) -> None:
    """Add a node, unless one with that name exists."""
    if effect.node not in host.machines:
        # A Node manifest may name any zone. The label keeps it, but the simulated node is in no zone.
        known = unknown_zone(host, effect.zone) is None
        add(host, effect if known else replace(effect, zone=""), cause)


def on_remove_machine(host: Host, machine: Machine, effect: RemoveMachine, cause: int) -> None:
    """Perform a leader's `RemoveMachine` effect. If the node is gone, the request is a duplicate."""
    if effect.node in host.machines:
        remove(host, host.machines[effect.node], cause)


def check(host: Host, command: Change) -> Refused | None:
    """Return why the node cannot be added or removed now, or None."""
    if type(command) is RemoveNode:
        refused = unknown_node(host, command.node)
        if refused is not None:
            return refused
        return not_compute(host, command.node)
    assert type(command) is AddNode, "the other one"
    return _check_add(host, command)


def check_manifest_nodes(host: Host, command: SubmitManifest | ApiRequest) -> Refused | None:
    """Check that each Node which a manifest or request may create is a compute machine, or can get one."""
    if isinstance(command, SubmitManifest):
        names = [
            obj.key for obj in objects_of_text(command.manifest, bool(command.accepted)) if type(obj) is Node
        ]
    elif command.kind != Node.KIND:
        return None
    elif command.verb == CREATE:
        names = [str(json.decode(command.object)["metadata"].get("name") or "")]
    else:
        names = [command.name] if command.patch_type == APPLY else []
    new = sum(name not in host.machines for name in names)
    refused = out_of_range("number of machines", len(host.machines) + new, 1, MACHINES_MAX) if new else None
    for name in names:
        refused = refused or (not_compute(host, name) if name in host.machines else _check_name(name))
    return refused


def _check_name(node: str) -> Refused | None:
    try:
        convert(node, Name)
    except ValidationError:
        return Refused("bad-node-name", {"node": node[:80]})
    return None


def _check_add(host: Host, command: AddNode) -> Refused | None:
    if command.node in host.machines:
        return Refused("node-exists", {"node": command.node})
    return (
        _check_name(command.node)
        or unknown_zone(host, command.zone)
        or out_of_range("number of machines", len(host.machines) + 1, 1, MACHINES_MAX)
        or out_of_range("cpu_milli", command.cpu_milli, 1, 1 << 40)
        or out_of_range("memory_mib", command.memory_mib, 1, 1 << 40)
        or out_of_range("gpu", command.gpu, 0, 1 << 40)
    )


def unknown_zone(host: Host, zone: str) -> Refused | None:
    """Return a rejection if no node is in the zone. "" (no zone) is always valid."""
    zones = dict.fromkeys(machine.spec.zone for machine in host.machines.values() if machine.spec.zone)
    if not zone or zone in zones:
        return None
    return Refused("unknown-zone", {"zone": zone[:60], "allowed": ", ".join(zones) or "none"})


def perform(host: Host, command: Change, cause: int) -> None:
    """Add or remove the node."""
    if type(command) is RemoveNode:
        remove(host, host.machines[command.node], cause)
    elif type(command) is AddNode:
        request = AddMachine(
            command.node,
            command.zone,
            command.cpu_milli,
            command.memory_mib,
            command.gpu,
            tuple(sorted(command.labels.items())),
            extended=tuple(sorted(command.extended.items())),
        )
        add(host, request, cause)
