"""Delivers one message at once. This is a control, like releasing a message, so it is not in `FAULTS`."""

from __future__ import annotations

from app.faults.base import Action, FaultContext
from app.faults.drop_message import check
from app.faults.hold_message import release_if_held
from app.faults.message_faults import reschedule
from app.vocabulary.base import Command


class DeliverMessage(Command, frozen=True, tag="deliver-message"):
    """Make a message that is in flight or held arrive now. If the network has lost it, it is dropped now.

    message: the message's ID.
    """

    message: int


def deliver(context: FaultContext, command: DeliverMessage, cause: int) -> None:
    release_if_held(context, command.message, cause)
    reschedule(context, context.network.flights[command.message], context.now_us, "expedited", cause)
    context.arrive(command.message)


ACTION = Action(DeliverMessage, check, deliver)
