"""The simulated intruder sends a message of a chosen kind in another node's name, without that node's key."""

from __future__ import annotations

from app.faults.base import (
    Action,
    Fault,
    FaultContext,
    FormField,
    invalid_choice,
    not_storage,
    of_role,
    unknown_node,
)
from app.faults.forge import (
    CLIENT_REPLY,
    build_forgery,
    cannot_forge,
    intruder_up,
    is_authenticated,
    send_forged,
)
from app.protocols import PROTOCOLS
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Message, Refused
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import ClientReply, ClientRequest

KINDS = (*dict.fromkeys(kind for spec in PROTOCOLS.values() for kind in spec.forgeries), CLIENT_REPLY)
"""The forgeable message kinds of all protocols, plus client replies."""


class ForgeMessage(Command, frozen=True, tag="forge-message"):
    """Make the intruder send a message in the name of a storage node.

    kind: "prepare", "accept" (with its own value), "commit", "heartbeat" or "client-reply" (a false success).
    target: the receiver.
    claims: the claimed sender.
    """

    kind: str
    target: NodeId
    claims: NodeId


def check(context: FaultContext, command: ForgeMessage) -> Refused | None:
    """Check the nodes. Client replies go to clients, and all other kinds to storage nodes."""
    refused = invalid_choice("kind", command.kind, KINDS) or unknown_node(context, command.target)
    refused = refused or not_storage(context, command.claims) or intruder_up(context)
    refused = refused or cannot_forge(context, command.kind)
    if refused is not None:
        return refused
    if command.kind == CLIENT_REPLY:
        role = context.machines[command.target].spec.role
        return None if role == "client" else Refused("not-a-client", {"node": command.target})
    if command.target == command.claims:
        return Refused("link-to-itself", {"node": command.target})
    return not_storage(context, command.target)


def message_of(context: FaultContext, command: ForgeMessage) -> Message:
    """Build a forgery that matches what the target expects next."""
    if command.kind == CLIENT_REPLY:
        return ClientReply(*_observed_request(context, command.target), "ok")
    slot = getattr(context.machines[command.target].process, "applied", 0) + 1
    return build_forgery(context, command.kind, command.claims, slot)


def _observed_request(context: FaultContext, client: NodeId) -> tuple[str, int]:
    """Return the session and number of one of the client's requests in flight, or a guess if there is none."""
    for flight in context.network.flights.values():
        if flight.src == client and type(flight.message) is ClientRequest:
            return flight.message.request.client, flight.message.request.number
    return f"{client}.0", 1


def forge(context: FaultContext, command: ForgeMessage, cause: int) -> None:
    message = message_of(context, command)
    send_forged(context, "forge-message", command, message, command.target, command.claims, cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    kind = rng.pick(KINDS)
    replicas, clients = rng.shuffle(of_role(context, "storage")), of_role(context, "client")
    targets = clients if kind == CLIENT_REPLY else replicas[1:]
    return ForgeMessage(kind, rng.pick(targets), replicas[0]) if targets else None


FAULT = Fault(
    name="forge-message",
    group="intruder",
    effect="none",
    begin=Action(ForgeMessage, check, forge),
    end=None,
    sentence="message-refused",
    band="bad",
    model=is_authenticated,
    form=(
        FormField("kind", "choice", "accept", choices=KINDS),
        FormField("target", "node"),
        FormField("claims", "storage"),
    ),
    draw=draw,
)
