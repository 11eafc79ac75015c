"""Pauses a node, like a long GC pause or a stalled hypervisor. Its peers cannot tell this from a crash."""

from __future__ import annotations

from app.faults.base import Action, Fault, FaultContext, FormField, in_state, prefer_storage, unknown_node
from app.simulation.machine import PAUSED, UP
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import PauseNode, ResumeNode


def check_pause(context: FaultContext, command: PauseNode) -> Refused | None:
    refused = unknown_node(context, command.node)
    if refused is None and context.machines[command.node].state != UP:
        return Refused("not-up", {"node": command.node, "state": context.machines[command.node].state})
    return refused


def pause(context: FaultContext, command: PauseNode, cause: int) -> None:
    context.pause(context.machines[command.node], cause)


def check_resume(context: FaultContext, command: ResumeNode) -> Refused | None:
    refused = unknown_node(context, command.node)
    if refused is None and context.machines[command.node].state != PAUSED:
        return Refused("not-paused", {"node": command.node, "state": context.machines[command.node].state})
    return refused


def resume(context: FaultContext, command: ResumeNode, cause: int) -> None:
    context.resume(context.machines[command.node], cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    node = prefer_storage(context, rng, in_state(context, UP))
    return PauseNode(node) if node is not None else None


def endings(context: FaultContext) -> list[Command]:
    return [ResumeNode(node) for node in in_state(context, PAUSED)]


FAULT = Fault(
    name="pause",
    group="machines",
    effect="stops-node",
    begin=Action(PauseNode, check_pause, pause),
    end=Action(ResumeNode, check_resume, resume),
    sentence="node-paused",
    band="ink-3",
    form=(FormField("node", "node"),),
    draw=draw,
    endings=endings,
)
