"""Computes the cluster state directly from the nodes, as a reference for the state folded from the log."""

from __future__ import annotations

from app.consensus.client import view as client_view
from app.faults.base import ActiveFault
from app.faults.editing import fields
from app.orchestration.api.server import ApiServer
from app.orchestration.kubelet import Kubelet
from app.protocols import PROTOCOLS
from app.simulation.flight import Flight
from app.simulation.machine import Machine
from app.simulation.network import Network
from app.vocabulary.base import Change, Changes, ClusterState, Fields
from app.vocabulary.state import fold
from app.world.client_node import ClientNode
from app.world.host import Host
from app.world.observer import Observer
from app.world.scenario import Scenario
from app.world.storage_node import StorageNode


def view(scenario: Scenario, seed: int, host: Host, observer: Observer) -> ClusterState:
    """Return all entities of the current cluster state."""
    state: ClusterState = {
        "run": {"run": {"scenario": scenario.name, "seed": seed, "constants": scenario.constants()}},
        **_network(host.network),
        "nemesis": _nemesis(host),
        "fault": {id_: _fault(active) for id_, active in host.active_faults.items()},
    }
    for machine in host.machines.values():
        fold(state, machine_view(scenario, machine))
        for flight, cause in machine.cpu.queue if machine.cpu else ():
            # A message stays in the state until it is handled, unless it was logged as held by a pause.
            if cause == flight.sent_seq:
                state["message"][str(flight.id)] = _message(flight)
    if host.election_timers is not None:
        fold(state, host.election_timers.view(host))
    if host.manual is not None:
        state.update(host.manual.view())
    state.update(observer.view())
    return {kind: entities for kind, entities in state.items() if entities}


def machine_view(scenario: Scenario, machine: Machine) -> Changes:
    """Return the cluster state of one node, its process and its disk."""
    node, process = machine.node, machine.process
    changes: list[Change] = [("node", node, _node(machine))]
    protocol = PROTOCOLS[scenario.protocol]
    if machine.spec.role == "storage" or protocol.companions is not None:
        replica = process.replica if type(process) is StorageNode else process
        changes += protocol.view(node, replica, machine.disk.content)
    elif type(process) is ClientNode:
        changes += client_view(node, process.keys)
    elif type(process) is Kubelet or type(process) is ApiServer:
        changes.append(("memory", node, process.view()))
    return changes


def _node(machine: Machine) -> Fields:
    spec = machine.spec
    fields: Fields = {
        "role": spec.role,
        "zone": spec.zone,
        "state": machine.state,
        "since_us": machine.since_us,
        "waiting": machine.queued_messages,
        "cpu_milli": spec.cpu_milli,
        "memory_mib": spec.memory_mib,
        "gpu": spec.gpu,
    }
    if machine.refused:
        fields["refused"] = machine.refused
    if machine.clock_changed:
        fields["drift_ppm"] = machine.clock.drift_ppm
        fields["offset_us"] = machine.clock.offset_us
    return fields


def _nemesis(host: Host) -> dict[str, Fields]:
    if host.active_nemesis is None:
        return {}
    nemesis = host.active_nemesis.nemesis
    return {"nemesis": {"per_1000_s": nemesis.per_1000_s, "faults": list(nemesis.faults)}}


def _fault(active: ActiveFault) -> Fields:
    return {
        "fault": active.fault,
        "nodes": list(active.nodes),
        "links": [list(link) for link in active.links],
        "detail": active.detail,
        "since_us": active.since[0],
        "inside": active.inside,
    }


def _message(flight: Flight) -> Fields:
    return {
        "kind": flight.message.KIND,
        "src": flight.src,
        "dst": flight.dst,
        "sent_us": flight.sent_us,
        "arrives_us": flight.arrives_us,
        "label": list(flight.message.label()),
    }


def _network(network: Network) -> ClusterState:
    rates = network.rates
    return {
        "network": {
            "network": {
                "loss_ppm": rates.loss_ppm,
                "duplicate_ppm": rates.duplicate_ppm,
                "reorder_ppm": rates.reorder_ppm,
            }
        },
        "message": {
            **{str(flight.id): _message(flight) for flight in network.flights.values()},
            **{
                str(flight.id): {
                    **_message(flight),
                    "held_us": since_us,
                    "fields": fields(flight.message),
                }
                for flight, since_us in network.held.values()
            },
        },
        "partition": {
            name: {
                "groups": [list(group) for group in split.groups],
                "label": split.label,
                "since_us": split.since[0],
            }
            for name, split in network.partitions.items()
        },
        "cut": {
            f"{src}>{dst}": {"src": src, "dst": dst, "since_us": since[0]}
            for (src, dst), since in network.cuts.items()
        },
    }
