"""Validates and executes commands. A rejection is returned as a value and changes nothing.

Each command is routed by type to a fault action, a client, the leader, a named node, `fleet` (which adds and removes
compute nodes) or the API server. `cause` is the position of the log entry that recorded the command.
"""

from __future__ import annotations

from typing import Any

from app.consensus import plugin
from app.consensus.client import WAITING_MAX
from app.consensus.commands import TimeOutNode
from app.faults import ACTIONS, FAULTS, HEALER
from app.faults.base import Action, not_storage, out_of_range, unknown_node
from app.faults.deliver_message import DeliverMessage
from app.faults.set_delivery import SetDelivery
from app.orchestration.api.admission import admit
from app.orchestration.api.server import ApiServer
from app.orchestration.api.task_client import OPEN_MAX
from app.orchestration.protocol.commands import COMMANDS as API_COMMANDS
from app.orchestration.protocol.commands import AddNode, ApiRequest, RemoveNode, SetNodePool
from app.protocols import PROTOCOLS
from app.simulation.machine import UP
from app.vocabulary import commands
from app.vocabulary.base import Command, Refused
from app.vocabulary.ids import NodeId
from app.world import fleet, keys, membership, time_outs
from app.world.client_node import ClientNode
from app.world.host import Host
from app.world.services.protocol import SetRequests

RATE_MAX = 1_000_000
IMMEDIATE, REPLICATED, BACKGROUND = "immediate", "replicated", "background"

_ACTIONS: dict[type[Command], Action] = {action.command: action for action in ACTIONS}
_FAULT_GROUPS: dict[type[Command], str] = {
    **{action.command: fault.group for fault in FAULTS for action in (fault.begin, fault.end) if action},
    **{action.command: "healing" for action in HEALER.actions()},
    DeliverMessage: "messages",
    SetDelivery: "clocks",
}
_NODE_COMMANDS: tuple[type[Command], ...] = tuple(
    command for spec in PROTOCOLS.values() if not spec.replicates for command in spec.commands
)
"""Commands addressed to a named node, which validates them itself."""


def refusal(host: Host, command: Command) -> Refused | None:
    """Return why the command cannot be accepted now, or None."""
    if (companions := host.rules.spec.companions) is not None:
        processes = {node: host.machines[node].process for node in companions.roles}
        if refused := companions.refusal(command, _FAULT_GROUPS.get(type(command), ""), processes):
            return refused
    action = _ACTIONS.get(type(command))
    if action is not None:
        return action.check(host, command)
    if type(command) is commands.SetRate:
        return _check_rate(host, command)
    if type(command) in commands.KEY_COMMANDS:
        refused = _check_client_has_room(host, command.client) or keys.check(host, command)  # type: ignore[attr-defined]
        return refused or host.observer.background.key_refusal(command)
    if type(command) is commands.SetBackground:
        return host.observer.background.refusal(host, command)
    if type(command) is TimeOutNode:
        return time_outs.check(host, command)
    if isinstance(command, membership.Change):
        return membership.check(host, command)
    if _is_node_command(command):
        return _check_node_command(host, command)
    if isinstance(command, fleet.Change):
        return _check_fleet(host, command)
    return _check_task(host, command) if _submitter(command) else _check_api_command(host, command)


def _submitter(command: Command) -> NodeId:
    """Return the client node that sends a Job to the API server, or ""."""
    return (isinstance(command, commands.SubmitTasks | commands.SubmitComputation) and command.client) or ""


def _check_task(host: Host, command: Command) -> Refused | None:
    """Check a client's Job. The API server may be down, because the client retries."""
    if not api_server(host):
        return Refused("no-api-server", {})
    client = _submitter(command)
    if refused := _check_client_up(host, client):
        return refused
    process = host.machines[client].process
    if isinstance(process, ClientNode) and process.tasks.user_jobs >= OPEN_MAX:
        return Refused("too-many-jobs", {"client": client, "limit": OPEN_MAX})
    return admit(command)


def _check_api_command(host: Host, command: Command) -> Refused | None:
    if type(command) is SetRequests and api_server(host):
        return host.observer.refusal(command)  # Requests also flow while the API server is down.
    refused = _check_machine_up(host, api_server(host)) or admit(command) or host.observer.refusal(command)
    if refused is None and type(command) is SetNodePool:
        return fleet.unknown_zone(host, command.zone)
    if refused is None and isinstance(command, commands.SubmitManifest | ApiRequest):
        return fleet.check_manifest_nodes(host, command)
    return refused


def perform(host: Host, command: Command, cause: int) -> None:
    """Execute a command that has passed validation."""
    action = _ACTIONS.get(type(command))
    if action is not None:
        action.perform(host, command, cause)
    elif type(command) is commands.SetRate:
        for client in _target_clients(host, command.client):
            _dispatch(host, client, command, cause)
    elif type(command) in commands.KEY_COMMANDS:
        host.observer.background.avoid_keys(command)
        _dispatch(host, command.client, command, cause)  # type: ignore[attr-defined]
    elif type(command) is commands.SetBackground:
        host.observer.background.switch(host, command, cause)
    elif type(command) is SetRequests:
        host.observer.set_requests(host, command, cause)
    elif type(command) is TimeOutNode:
        time_outs.perform(host, command, cause)
    elif isinstance(command, membership.Change):
        membership.perform(host, command, cause)
    elif _is_node_command(command):
        _dispatch(host, command.node, command, cause)  # type: ignore[attr-defined]
    elif isinstance(command, fleet.Change):
        fleet.perform(host, command, cause)
        if type(command) is RemoveNode:
            _dispatch(host, api_server(host), command, cause)
    else:
        _dispatch(host, _submitter(command) or api_server(host), command, cause)


def perform_if_valid(host: Host, command: Command, cause: int) -> None:
    """Execute a scenario's own command, unless the cluster would reject it now."""
    if refusal(host, command) is None:
        perform(host, command, cause)


def completion_of(command: Command) -> str:
    """Return when an accepted command takes effect.

    IMMEDIATE: at once. REPLICATED: when the API server's write commits. BACKGROUND: later, as its events show.
    """
    if type(command) in _ACTIONS or isinstance(
        command, commands.SetRate | commands.SetBackground | SetRequests | AddNode
    ):
        return IMMEDIATE
    return (
        REPLICATED
        if type(command) in (*API_COMMANDS, RemoveNode)
        and type(command) is not commands.ReplayTrace
        and not _submitter(command)
        else BACKGROUND
    )


def api_process(host: Host) -> ApiServer | None:
    """Return the API server's process, or None if it is down or the scenario has none."""
    node = api_server(host)
    process = host.machines[node].process if node else None
    return process if isinstance(process, ApiServer) else None


def api_server(host: Host) -> NodeId:
    """Return the node that serves the Kubernetes API, or ""."""
    return next((node for node, machine in host.machines.items() if machine.spec.role == "api"), "")


def _is_node_command(command: Command) -> bool:
    return type(command) in _NODE_COMMANDS or isinstance(command, plugin.Command)


def _dispatch(host: Host, node: NodeId, command: Command, cause: int) -> None:
    machine = host.machines[node]
    host.running_node = node
    host.run(machine, machine.running().on_command(machine.moment(host.now_us, cause), command), cause)  # type: ignore[attr-defined]


def _target_clients(host: Host, client: NodeId) -> list[NodeId]:
    """Return the nodes that a command for `client` reaches. "" means all running clients."""
    if client:
        return [client]
    return [
        node
        for node, machine in host.machines.items()
        if machine.spec.role == "client" and machine.state == UP
    ]


def _check_machine_up(host: Host, node: NodeId) -> Refused | None:
    if not node:
        return Refused("no-api-server", {})
    machine = host.machines[node]
    return None if machine.state == UP else Refused("not-up", {"node": node, "state": machine.state})


def _check_fleet(host: Host, command: fleet.Change) -> Refused | None:
    if type(command) is RemoveNode:
        return fleet.check(host, command) or _check_machine_up(host, api_server(host))
    return fleet.check(host, command) or admit(command)


def _check_rate(host: Host, command: commands.SetRate) -> Refused | None:
    refused = out_of_range("per_1000_s", command.per_1000_s, 0, RATE_MAX)
    if refused is not None:
        return refused
    if command.client:
        return _check_client_up(host, command.client)
    return None if _target_clients(host, "") else Refused("no-client", {})


def _check_node_command(host: Host, command: Any) -> Refused | None:
    node, spec = command.node, host.rules.spec
    named = "node" in command.__struct_fields__
    if named and (
        refused := unknown_node(host, node) or not_storage(host, node) or _check_machine_up(host, node)
    ):
        return refused
    refusal = (
        getattr(host.machines[node].process, "refusal", None) if type(command) in spec.commands else None
    )
    if refusal is None:
        return Refused("not-of-this-protocol", {"node": node})
    result: Refused | None = refusal(command)
    return result


def _check_client_has_room(host: Host, client: NodeId) -> Refused | None:
    if refused := _check_client_up(host, client):
        return refused
    process = host.machines[client].process
    if isinstance(process, ClientNode) and process.keys.is_full:
        return Refused("too-many-operations", {"client": client, "limit": WAITING_MAX})
    return None


def _check_client_up(host: Host, client: NodeId) -> Refused | None:
    refused = unknown_node(host, client)
    if refused is None and host.machines[client].spec.role != "client":
        return Refused("not-a-client", {"node": client})
    return refused or _check_machine_up(host, client)
