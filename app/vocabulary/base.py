"""Base classes for events, commands, messages and operations, and the log's `Entry`."""

from __future__ import annotations

from typing import Any, ClassVar

from msgspec import Struct

Fields = dict[str, Any]
Change = tuple[str, str, Fields | None]
"""`(kind, id, {field: value})` merges fields into an entity of the cluster state; `(kind, id, None)` removes it."""
Changes = list[Change]
ClusterState = dict[str, dict[str, Fields]]
"""Kind -> ID -> fields. Folding all changes gives this, and `World.view()` computes the same from the nodes."""
Label = tuple[str | int, ...]
"""A code and its arguments, such as `("put", "k3", "17")`. The messages for labels are in `value.ftl`."""


class Event(Struct, frozen=True, array_like=True, gc=False):
    """Something that happened, named in the past tense. Encoded as `[tag, field, ...]` in declaration order.

    LANDMARK marks a key event: it gets a tick on the timeline, a row in the database and a line in the events
    panel.
    """

    LANDMARK: ClassVar[bool] = False

    def changes(self) -> Changes:
        """Return this event's changes to the cluster state. Pure; called by consumers, never by the simulation."""
        return []


class Command(Struct, frozen=True, tag_field="type", gc=False, forbid_unknown_fields=True):
    """A request from a user or script, named in the imperative: `{"type": "kill-node", "node": "s1"}`.

    PART: the protocol role that the command's `node` must have, or "" if the command is not specific to a role.
    """

    PART: ClassVar[str] = ""


class Message(Struct, frozen=True, array_like=True, gc=False):
    """A message between nodes. KIND selects its glyph on the map, and `label()` its text."""

    KIND: ClassVar[str] = "message"
    IS_BULK: ClassVar[bool] = False
    """A large reply to a request that is repeated. A limited link drops it while it is transmitting an earlier one."""

    def label(self) -> Label:
        """Return a short code and arguments for display, such as `("prepare", "7.s4")`."""
        return (self.KIND,)

    def shown_contents(self) -> Fields | None:
        """Return what the dashboard shows of a reply besides its label, if anything."""
        return None


class Operation(Struct, frozen=True, array_like=True, gc=False):
    """A deterministic step of the replicated state machine, stored in a log slot.

    A READ_ONLY operation changes nothing, so it may be served without a slot (see `StateMachine.read`).
    WRITES_KEYS: it is a client's write to the key-value store.
    """

    READ_ONLY: ClassVar[bool] = False
    WRITES_KEYS: ClassVar[bool] = False

    def label(self) -> Label:
        """Return a short code and arguments for the log panel, such as `("bind", "words-5", "c4")`."""
        return (str(self.__struct_config__.tag),)


class Refused(Struct, frozen=True):
    """The reason why a command was rejected. It is returned rather than raised, and nothing has changed.

    code: selects the message `refused-CODE`.
    fields: the message's arguments, such as `{"node": "s9", "allowed": "s1, s2, ..."}`.
    """

    code: str
    fields: dict[str, str | int]


class Entry(Struct, frozen=True, array_like=True, gc=False):
    """An event in the log, with its position, time and cause.

    seq: position in the log, from 0, without gaps.
    at_us: virtual time in microseconds; never decreases with seq.
    cause: seq of the entry that led to this one; None for entry 0 and for commands.
    """

    seq: int
    at_us: int
    cause: int | None
    event: Event

    def changes(self) -> Changes:
        """Return this entry's changes to the cluster state."""
        return self.event.changes()

    def with_change(self, change: Change) -> AnnotatedEntry:
        """Return a copy that also makes `change`."""
        return AnnotatedEntry(self.seq, self.at_us, self.cause, self.event, (change,))


class AnnotatedEntry(Entry, frozen=True):
    """An entry with display-only changes that no event reports, such as an election timer. Digests ignore them."""

    annotations: tuple[Change, ...]

    def changes(self) -> Changes:
        return [*self.event.changes(), *self.annotations]

    def with_change(self, change: Change) -> AnnotatedEntry:
        return AnnotatedEntry(self.seq, self.at_us, self.cause, self.event, (*self.annotations, change))


class Moment(Struct, frozen=True, gc=False):
    """The time and cause of a handler call.

    now_us: the node's monotonic clock in microseconds, for durations, timers and leases. It may drift but is never
    set; only differences between readings on one node are meaningful.
    cause: seq of the entry being handled. Opaque; pass it back as `because`.
    wall_us: the node's wall clock, for timestamps that other nodes read. It may be wrong and may jump backwards.
    backlog_us: how long the node's CPU needs for the messages that wait behind this one. Otherwise 0.
    """

    now_us: int
    cause: int
    wall_us: int = 0
    backlog_us: int = 0
