"""Runs a plugin's node and checks the effects that it returns, so that a mistake cannot corrupt the log."""

from __future__ import annotations

from typing import Any

import msgspec

from app.consensus.plugin import Node
from app.vocabulary.base import Command, Event, Message, Moment, Refused
from app.vocabulary.effects import CancelTimer, Effect, Emit, Persist, Send, SetTimer
from app.vocabulary.ids import NodeId


class PluginProcess:
    """The `Process` for a plugin's node. Its handlers raise TypeError for an invalid effect, which stops the run.

    events: the event types that the plugin defines.
    """

    def __init__(self, node: Node, events: tuple[type[Event], ...]) -> None:
        self.node, self._events = node, events

    def on_start(self, at: Moment) -> list[Effect]:
        return self._call("on_start", at)

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        return self._call("on_message", at, sender, message)

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        return self._call("on_timer", at, name)

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        return self._call("on_command", at, command)

    def refusal(self, command: Command) -> Refused | None:
        return self.node.refusal(command)

    def _call(self, handler: str, *arguments: Any) -> list[Effect]:
        effects = getattr(self.node, handler)(*arguments)
        if effects is None:
            return []
        if problem := self._list_problem(effects):
            raise TypeError(f"{type(self.node).__name__}.{handler} returned {problem}")
        return list(effects)

    def _list_problem(self, effects: Any) -> str:
        if not isinstance(effects, list | tuple):
            return f"{effects!r}: expected a list of effects"
        for effect in effects:
            if problem := self._problem(effect):
                return f"{effect!r}: {problem}"
            if problem := self._list_problem(getattr(effect, "then", ())):
                return problem
        return ""

    def _problem(self, effect: Any) -> str:
        match effect:
            case Send(str(), Message()) | SetTimer(str(), int()) | CancelTimer(str()):
                return ""
            case Send():
                return "expected a node's name and a Message"
            case SetTimer() | CancelTimer():
                return "a timer's name is a string, and its delay an integer number of microseconds"
            case Persist(list() | tuple() as writes) if all(map(_is_write, writes)):
                return ""
            case Persist():
                return "expected a list of (key, value) pairs whose keys are strings"
            case Emit(event) if type(event) in self._events:
                return _field_problem(event)
            case Emit():
                return "expected an Event that the plugin's module defines or imports"
        return "expected Send, Persist, SetTimer, CancelTimer or Emit"


def _is_write(write: Any) -> bool:
    return isinstance(write, tuple) and len(write) == 2 and isinstance(write[0], str)


def _field_problem(event: Event) -> str:
    """Return why an event could not be read back from the log, or ""."""
    try:
        msgspec.msgpack.decode(msgspec.msgpack.encode(event), type=type(event))
    except (TypeError, OverflowError, msgspec.ValidationError) as error:
        return f"a field does not match its annotation ({error})"
    return ""
