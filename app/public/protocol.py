"""Write a protocol that runs inside the simulation, as a plugin. See docs/tutorials/write-a-protocol.md."""

from app.consensus.plugin import Command, Event, Message, Node, Settings
from app.vocabulary.base import Changes, Moment, Refused
from app.vocabulary.effects import CancelTimer, Effect, Emit, Persist, Send, SetTimer
from app.vocabulary.ids import MS, SECOND

__all__ = [
    "Node",
    "Settings",
    "Command",
    "Event",
    "Message",
    "Effect",
    "Send",
    "Persist",
    "SetTimer",
    "CancelTimer",
    "Emit",
    "Moment",
    "Refused",
    "Changes",
    "MS",
    "SECOND",
]
