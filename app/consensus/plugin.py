"""The base classes of a protocol that a plugin defines. `synod.protocol` exports them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, ClassVar

from msgspec import Struct

from app.vocabulary import base
from app.vocabulary.base import Changes, Label, Moment, Refused
from app.vocabulary.effects import Effect
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import RandomSource


def default_tag(class_name: str) -> str:
    """Derive a tag from a class name: `VoteWritten` becomes `vote-written`."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "-", class_name.rpartition(".")[2]).lower()


class Settings(Struct, frozen=True, forbid_unknown_fields=True):
    """The `consensus` section of a scenario."""


class Command(base.Command, frozen=True, tag=default_tag):
    """A request from a user or test to the storage node `node`."""

    node: NodeId


class Event(base.Event, frozen=True, tag=default_tag):
    """Something that a node records in the event log. Set `LANDMARK = False` to keep it off the timeline."""

    LANDMARK: ClassVar[bool] = True


class Message(base.Message, frozen=True):
    """A message between nodes. `KIND` selects its shape on the map, and defaults to the class name in kebab case."""

    def __init_subclass__(cls) -> None:
        if "KIND" not in vars(cls):
            cls.KIND = default_tag(cls.__name__)

    def label(self) -> Label:
        """Return the class name, and the fields that are integers, booleans or non-empty strings."""
        fields = [(name, getattr(self, name)) for name in self.__struct_fields__]
        shown = [f"{name}={value}" for name, value in fields if isinstance(value, int | str) and value != ""]
        return (type(self).__name__, *shown)


class Node:
    """The process on each storage node. A crash discards the instance, and a restart creates a new one.

    A subclass sets `name`, which scenarios use as their `protocol`. To have settings, it annotates `settings` with
    a subclass of `Settings`. It creates its state in `on_start`.

    id: this node's name.
    members: the names of all storage nodes except spares, in the scenario's order.
    disk: the contents of the disk when the node started.
    random: the node's seeded random stream.
    """

    name: ClassVar[str]
    settings: Settings

    def __init__(
        self,
        id: NodeId,
        members: tuple[NodeId, ...],
        settings: Any,
        disk: Mapping[str, Any],
        random: RandomSource,
    ) -> None:
        self.id, self.members, self.settings = id, members, settings
        self.disk, self.random = dict(disk), random

    def on_start(self, at: Moment) -> list[Effect]:
        """Handle the first start and every restart."""
        return []

    def on_message(self, at: Moment, sender: NodeId, message: Any) -> list[Effect]:
        """Handle a message."""
        return []

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        """Handle the expiry of a timer."""
        return []

    def on_command(self, at: Moment, command: Any) -> list[Effect]:
        """Handle one of the protocol's commands."""
        return []

    def refusal(self, command: Any) -> Refused | None:
        """Return the reason for rejecting a command, or None to accept it. Must not change the node."""
        return None

    @staticmethod
    def view(id: NodeId, node: Any, disk: Mapping[str, Any]) -> Changes:
        """Return a node's part of the cluster state. It must equal the accumulated `changes` of its events.

        node: the instance, or None while the node is down.
        """
        return []
