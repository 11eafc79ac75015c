"""Edits one field of a message in flight, such as its ballot, slot or value."""

from __future__ import annotations

from msgspec.structs import replace

from app.faults.base import Action, Fault, FaultContext, FormField, Location, record_instant
from app.faults.editing import as_text, edit_field, fields, leaves
from app.faults.events import MessageEdited
from app.faults.forge import is_authenticated
from app.faults.message_faults import MESSAGE, any_flight, find_flight, unknown_message
from app.simulation.links import CUT, EDITED, LOSS
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Message, Refused


class EditMessage(Command, frozen=True, tag="edit-message"):
    """Change a field of a message in flight, without the sender's key.

    message: the ID of a message that is in flight or held.
    field: the field's path, such as `slot` or `value.0.op.value`.
    value: the new value as text: a number, `yes` or `no`, a ballot as ROUND.NODE, or a string.
    """

    message: int
    field: str
    value: str


def _edit_message(context: FaultContext, command: EditMessage) -> Message | Refused:
    flight = find_flight(context, command.message)
    if flight is None:
        return unknown_message(command.message)
    return edit_field(flight.message, command.field, command.value, context.machines)


def check(context: FaultContext, command: EditMessage) -> Refused | None:
    """Check that the field exists and can hold the value."""
    found = _edit_message(context, command)
    return found if isinstance(found, Refused) else None


def edit(context: FaultContext, command: EditMessage, cause: int) -> None:
    flight, message = find_flight(context, command.message), _edit_message(context, command)
    assert flight is not None, "the check found it"
    assert not isinstance(message, Refused), "the check accepted it"
    was = as_text(dict(leaves(flight.message))[command.field])
    ends = (flight.src, flight.dst)
    if not context.network.authentication:
        cause = record_instant(context, "edit-message", command, cause, Location(links=(ends,)), inside=False)
    fate = flight.fate if flight.fate in (CUT, LOSS) else EDITED
    context.network.put(replace(flight, message=message, fate=fate))
    held = fields(message) if flight.id in context.network.held else {}
    event = MessageEdited(
        flight.id, message.KIND, *ends, command.field, was, command.value, message.label(), held
    )
    context.emit(event, cause)


def draw(context: FaultContext, rng: Stream) -> Command | None:
    """Draw a small change to an integer field of a random message."""
    flight = any_flight(context, rng)
    found = [(path, value) for path, value in leaves(flight.message) if type(value) is int] if flight else []
    if flight is None or not found:
        return None
    path, value = rng.pick(found)
    return EditMessage(flight.id, path, str(max(0, value + rng.uniform_int(-3, 3))))


FAULT = Fault(
    name="edit-message",
    group="messages",
    effect="none",
    begin=Action(EditMessage, check, edit),
    end=None,
    sentence="message-edited",
    band="bad",
    model=is_authenticated,
    form=(MESSAGE, FormField("field", "field"), FormField("value", "text", high=256)),
    draw=draw,
)
