"""The simulated intruder sends a prepare with a huge ballot in another node's name, without that node's key."""

from __future__ import annotations

from app.faults.base import (
    Action,
    Fault,
    FaultContext,
    FormField,
    Location,
    not_storage,
    of_role,
    record_instant,
)
from app.simulation.machine import UP
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Message, Refused
from app.vocabulary.commands import ForgePrepare
from app.vocabulary.ids import Ballot, NodeId

PREPARE, CLIENT_REPLY = "prepare", "client-reply"
HUGE_ROUND = 1_000_000
"""Higher than any ballot that a run reaches, so an accepted forgery deposes any leader."""


def intruder_up(context: FaultContext) -> Refused | None:
    """Return a rejection if there is no intruder or it is not running."""
    for intruder in of_role(context, "intruder"):
        state = context.machines[intruder].state
        return None if state == UP else Refused("not-up", {"node": intruder, "state": state})
    return Refused("no-intruder", {})


def check_forge(context: FaultContext, command: ForgePrepare) -> Refused | None:
    """Check that the target and the claimed sender are different storage nodes and that the intruder is up."""
    refused = not_storage(context, command.target, command.claims) or intruder_up(context)
    refused = refused or cannot_forge(context, PREPARE)
    if refused is None and command.target == command.claims:
        return Refused("link-to-itself", {"node": command.target})
    return refused


def cannot_forge(context: FaultContext, kind: str) -> Refused | None:
    """Return a rejection if the protocol has no forgery of this kind."""
    spec = context.rules.spec
    known = spec.replicates if kind == CLIENT_REPLY else kind in spec.forgeries
    return None if known else Refused("other-protocol", {"protocol": spec.name})


def is_authenticated(context: FaultContext, command: Command) -> bool:
    """Return whether authentication is on. Only then is a forged or altered message within the fault model."""
    return context.network.authentication


def forge(context: FaultContext, command: ForgePrepare, cause: int) -> None:
    message = build_forgery(context, PREPARE, command.claims, 1)
    send_forged(context, "forge", command, message, command.target, command.claims, cause)


def build_forgery(context: FaultContext, kind: str, claims: NodeId, slot: int) -> Message:
    """Build a forged protocol message about `slot`, in the name of `claims`."""
    return context.rules.spec.forgeries[kind](Ballot(HUGE_ROUND, claims), slot, context.now_us)


def send_forged(
    context: FaultContext,
    fault: str,
    command: Command,
    message: Message,
    target: NodeId,
    claims: NodeId,
    cause: int,
) -> None:
    """Send a message from the intruder in the name of `claims`."""
    [intruder, *_] = of_role(context, "intruder")
    if not context.network.authentication:
        where = Location("", (target,), ((intruder, target),))
        cause = record_instant(context, fault, command, cause, where, inside=False)
    context.send_message(intruder, target, message, cause, claims=claims)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    replicas = rng.shuffle(of_role(context, "storage"))
    return ForgePrepare(replicas[0], replicas[1]) if len(replicas) > 1 else None


FAULT = Fault(
    name="forge",
    group="intruder",
    effect="none",
    begin=Action(ForgePrepare, check_forge, forge),
    end=None,
    sentence="message-refused",
    band="bad",
    model=is_authenticated,
    form=(FormField("target", "storage"), FormField("claims", "storage")),
    draw=draw,
)
