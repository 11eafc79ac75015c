"""Crashes a node, and restarts it from its disk."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, FormField, in_state, prefer_storage, unknown_node
from app.simulation.machine import DOWN, PAUSED, UP
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import KillNode, RestartNode


def check_kill(context: FaultContext, command: KillNode) -> Refused | None:
    """Check that the node is not already down. A paused node can be killed."""
    refused = unknown_node(context, command.node)
    if refused is None and context.machines[command.node].state == DOWN:
        return Refused("already-down", {"node": command.node})
    return refused


def kill(context: FaultContext, command: KillNode, cause: int) -> None:
    context.kill(context.machines[command.node], cause)


def check_restart(context: FaultContext, command: RestartNode) -> Refused | None:
    refused = unknown_node(context, command.node)
    if refused is None and context.machines[command.node].state != DOWN:
        return Refused("not-down", {"node": command.node})
    return refused


def restart(context: FaultContext, command: RestartNode, cause: int) -> None:
    context.restart(context.machines[command.node], cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    """Draw a kill. Half of the draws target nodes with unsynced writes, which a uniform choice would rarely hit."""
    up = in_state(context, UP, PAUSED)
    busy = [node for node in up if context.machines[node].disk.unsynced]
    if busy and rng.chance_ppm(500_000):
        return KillNode(rng.pick(busy))
    node = prefer_storage(context, rng, up)
    return KillNode(node) if node is not None else None


def endings(context: FaultContext) -> list[Command]:
    return [RestartNode(node) for node in in_state(context, DOWN)]


FAULT = Fault(
    name="kill",
    group="machines",
    effect="stops-node",
    begin=Action(KillNode, check_kill, kill),
    end=Action(RestartNode, check_restart, restart),
    sentence="node-killed",
    band="bad",
    form=(FormField("node", "node"),),
    draw=draw,
    endings=endings,
)
