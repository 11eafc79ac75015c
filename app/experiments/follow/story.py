"""The steps of a followed subject, and what all kinds of subject have in common."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple, cast

import msgspec
from msgspec import Struct

from app.faults.events import MessageEdited, MessageMoved, MessageReleased, MessageStopped, MessageSuspended
from app.simulation import pickles
from app.vocabulary.base import Entry, Event, Message
from app.vocabulary.events import (
    CommandTaken,
    MessageDelivered,
    MessageDropped,
    MessageHeld,
    MessageRefused,
    MessageSent,
)
from app.world.host import Host
from app.world.world import World

RECENT_ENTRIES = 10_000
"""How many unrelated entries a story remembers as possible causes."""
FAULT_TAGS = frozenset({"network-partitioned", "partition-healed", "link-cut", "link-healed"})
NODE_TAGS = frozenset({"node-killed", "node-restarted", "node-paused", "node-resumed"})
_HANDLER_BOUNDARIES = "timer-fired", "message-sent"
_INTERFERENCE = (
    MessageDropped,
    MessageHeld,
    MessageRefused,
    MessageStopped,
    MessageReleased,
    MessageMoved,
    MessageEdited,
)


class RuleLine(Struct):
    """One condition of a rule.

    source: the paper and section.
    holds: its outcome, or None if it computes a value or was not evaluated.
    values: what the node compared, or None if it was not evaluated.
    """

    line: int
    source: str
    holds: bool | None = None
    values: dict[str, Any] | None = None


class AppliedRule(Struct):
    """A rule as one node applied it.

    applies: all of its lines hold.
    modified: a planted bug's code ran in the same handler.
    sources: the IDs of the functions that ran.
    """

    name: str
    node: str
    lines: list[RuleLine]
    applies: bool
    modified: bool
    sources: list[str]


class Source(Struct):
    """A function's source text. Its ID is `file:line`."""

    id: str
    name: str
    text: str
    planted: bool


class Progress(Struct, frozen=True):
    """The state of one of the algorithm's steps. `code` selects the message `follow-note-CODE`, or is ""."""

    done: bool = False
    code: str = ""
    fields: dict[str, Any] = {}


class Step(Struct):
    """One instant at which something happened to the subject.

    seq: the instant's last entry.
    code, fields: select the message `follow-CODE`. For the code "event", `fields` has an event's `tag` and fields.
    phase: which of the algorithm's steps it belongs to, from 0, or None for a fault.
    nodes, slots, pod: the machines that act in it, and the log positions and pod of the subject so far.
    settled: the outcome is known, although more steps may follow.
    """

    seq: int
    at_us: int
    code: str
    fields: dict[str, Any]
    phase: int | None
    progress: list[Progress]
    nodes: list[str]
    slots: list[int]
    pod: str
    settled: bool
    rule: AppliedRule | None = None


class RuleQuery(NamedTuple):
    """Selects the first evaluation of a rule by `node` ("" for any) after an entry, or the `last` one.

    where: required values, and `holds`.
    """

    rule: str
    node: str
    from_us: int
    after_seq: int = -1
    where: Mapping[str, Any] = {}
    last: bool = False
    before_us: int | None = None


class Sent(NamedTuple):
    """A message that concerns the subject."""

    src: str
    dst: str
    message: Message


class _Note(NamedTuple):
    code: str
    fields: dict[str, Any]
    phase: int | None
    nodes: tuple[str, ...]
    query: RuleQuery | None
    weight: int


class Story:
    """Derives a subject's steps from entries, one instant at a time.

    A subclass adds handlers for event types, and decides which messages concern the subject. It knows a protocol's
    own events by their tags, and its messages by their kinds.
    now_us: the time of the instant that is being read.
    finished: nothing more can happen to the subject.
    messages: ID -> the messages that concern it.
    also_related: the IDs of messages that turned out to matter on delivery, such as a heartbeat with the commit index.
    queries: step index -> the rule to show, until it has been traced.
    """

    PHASES = 5

    def __init__(self, world: World) -> None:
        self.world = world
        self.now_us = world.now_us
        self.steps: list[Step] = []
        self.queries: dict[int, RuleQuery] = {}
        self.messages: dict[int, Sent] = {}
        self.also_related: list[int] = []
        self.progress = [Progress()] * self.PHASES
        self.slots: dict[int, None] = {}
        self.pod = ""
        self.subject: dict[str, Any] = {}
        self.settled = self.finished = False
        self.handlers: dict[type[Event] | str, Callable[[Entry, Any], None]] = {}
        self._recent: dict[int, Entry] = {}
        self._related: dict[int, Entry] = {}
        self._note: _Note | None = None
        self._described: set[bytes] = set()

    def __getstate__(self) -> dict[str, Any]:
        return {**vars(self), "_recent": {}}

    def copy(self) -> Story:
        """Return an independent story with its own simulation. Entries never change, so the two share them."""
        other: Story = pickles.loads(pickles.dumps(self))
        other._recent = dict(self._recent)
        return other

    def skip_to(self, world: World, has_commands: bool) -> None:
        """Continue with a later simulation. Nothing in between may concern the subject."""
        self.world = world
        self._recent.clear()
        if has_commands:
            self._described.clear()

    def add_instant(self, entries: Sequence[Entry]) -> None:
        """Read the entries of one instant or command, after which `world` has not advanced. Adds at most one step."""
        for entry in entries:
            self.now_us = entry.at_us
            self._remember(entry)
            self._dispatch(entry)
            self.on_entry(entry)
        self.end_instant()
        note, self._note = self._note, None
        if note is None:
            return
        self.update_progress()
        if note.query is not None:
            self.queries[len(self.steps)] = note.query
        seq, at_us = entries[-1].seq, entries[-1].at_us
        state = (
            list(self.progress),
            list(note.nodes),
            list(self.slots),
            note.fields.get("pod", self.pod),
            self.settled,
        )
        self.steps.append(Step(seq, at_us, note.code, note.fields, note.phase, *state))

    def _remember(self, entry: Entry) -> None:
        """Keep the handling of the subject's messages permanently, since a slow disk can delay its effects."""
        event = entry.event
        self._recent[entry.seq] = entry
        self._recent.pop(entry.seq - RECENT_ENTRIES, None)
        if (type(event) is MessageDelivered and event.id in self.messages) or (
            entry.cause in self._related and event.__struct_config__.tag not in _HANDLER_BOUNDARIES
        ):
            self._related[entry.seq] = entry

    def _dispatch(self, entry: Entry) -> None:
        event = entry.event
        tag = event.__struct_config__.tag
        if type(event) is MessageSent:
            self._on_sent(entry, event)
        elif type(event) is MessageDelivered and event.id in self.messages:
            self._on_delivered(entry, self.messages[event.id])
        elif isinstance(event, _INTERFERENCE) and event.id in self.messages:
            # Under manual delivery every message waits, and its arrival matters more than its release.
            if type(event) is not MessageSuspended:
                is_minor = isinstance(event, MessageReleased | MessageMoved)
                self.describe_event(entry, event.src, event.dst, weight=0 if is_minor else 1)
        elif type(event) is CommandTaken:
            self._described.clear()
        elif self.steps and tag in FAULT_TAGS and not self.settled:
            self.describe_event(entry)
        elif self.steps and tag in NODE_TAGS and self.depends_on(node := getattr(event, "node", "")):
            self.describe_event(entry, node)
        if handler := self.handlers.get(type(event)) or self.handlers.get(str(tag)):
            handler(entry, event)

    def _on_sent(self, entry: Entry, event: MessageSent) -> None:
        message = message_in(self.world, event.id)
        if message is None:
            return
        sent = Sent(event.src, event.dst, message)
        cause = self.cause_of(entry)
        is_copy = cause is not None and type(cause.event) in (CommandTaken, MessageSent)
        if is_copy and any(one.message is message and one.dst == sent.dst for one in self.messages.values()):
            self.messages[event.id] = sent
            self.describe("duplicated", None, sent.src, kind=event.kind, to=sent.dst)
        elif self.on_sent(entry, sent):
            self.messages[event.id] = sent

    def _on_delivered(self, entry: Entry, sent: Sent) -> None:
        if self._note is not None and self._note.fields.get("tag") == "message-released":
            self._note = None
            self.describe("delivered", None, sent.dst, weight=0, kind=sent.message.KIND, sender=sent.src)
        self.on_delivered(entry, sent)

    def on_entry(self, entry: Entry) -> None:
        """Handle an entry of any type."""

    def end_instant(self) -> None:
        """Describe what depends on all entries of this instant."""

    def update_progress(self) -> None:
        """Bring `progress` up to date before it is copied into a step."""

    def on_sent(self, entry: Entry, sent: Sent) -> bool:
        """Handle a message that was sent, and return whether it concerns the subject."""
        raise NotImplementedError

    def on_delivered(self, entry: Entry, sent: Sent) -> None:
        """Handle the delivery of a message that concerns the subject."""

    def depends_on(self, node: str) -> bool:
        """Return whether a fault of this machine affects what happens next."""
        raise NotImplementedError

    def describe(
        self,
        code: str,
        phase: int | None,
        node: str,
        query: RuleQuery | None = None,
        weight: int = 1,
        **fields: Any,
    ) -> None:
        """Describe this instant, unless it has a description with at least this weight.

        A description is not repeated until the next command, so that retransmissions do not add steps for ever.
        """
        self._offer(_Note(code, {"node": node, **fields}, phase, (node,), query, weight))

    def describe_event(
        self,
        entry: Entry,
        *nodes: str,
        phase: int | None = None,
        weight: int = 1,
        query: RuleQuery | None = None,
    ) -> None:
        """Describe this instant by an event's own message."""
        event = entry.event
        hidden = _VARYING | _COUNTERS if isinstance(event, _INTERFERENCE) else _VARYING
        fields = {name: getattr(event, name) for name in event.__struct_fields__ if name not in hidden}
        plain = {"tag": event.__struct_config__.tag, **msgspec.to_builtins(fields)}
        self._offer(_Note("event", plain, phase, nodes, query, weight))

    @property
    def has_description(self) -> bool:
        """Whether the current instant is already a step, other than the mere release or arrival of a message."""
        return self._note is not None and self._note.weight > 0

    def _offer(self, note: _Note) -> None:
        key = msgspec.json.encode((note.code, note.fields, self.pod))
        if key not in self._described and (self._note is None or note.weight > self._note.weight):
            self._note = note
        self._described.add(key)

    def cause_of(self, entry: Entry) -> Entry | None:
        """Return an entry's cause, unless that precedes the story, or is old and unrelated."""
        return (
            None if entry.cause is None else self._recent.get(entry.cause) or self._related.get(entry.cause)
        )

    def delivery_before(self, entry: Entry) -> Entry | None:
        """Return the delivery whose handler led to an entry, unless a timer or a command did."""
        cause: Entry | None = entry
        while cause is not None and type(cause.event) is not MessageDelivered:
            is_boundary = cause is not entry and cause.event.__struct_config__.tag in _HANDLER_BOUNDARIES
            cause = None if is_boundary else self.cause_of(cause)
        return cause

    def request_before(self, entry: Entry) -> Sent | None:
        """Return the message of the subject whose handler led to an entry."""
        delivery = self.delivery_before(entry)
        return None if delivery is None else self.messages.get(getattr(delivery.event, "id", -1))

    def rule_before(self, rule: str, node: str, entry: Entry, **where: Any) -> RuleQuery | None:
        """Select a rule that `node` applied in the handler that led to an entry."""
        delivery = self.delivery_before(entry)
        return None if delivery is None else RuleQuery(rule, node, delivery.at_us, delivery.seq, where)


_VARYING = frozenset({"id", "sent_us", "arrives_us", "at_us", "fields", "running", "attempt", "until_us"})
"""Event fields that messages do not show. Without them, repeated events are equal."""
_COUNTERS = frozenset({"waiting", "refused"})
"""The same for the events of one message: how many others its receiver has queued or rejected."""


def host_of(world: World) -> Host:
    """Return the simulation's host, for reading only."""
    return cast(Host, world.fault_context())


def message_in(world: World, message_id: int) -> Message | None:
    """Return the contents of a message that is in flight or held."""
    network = host_of(world).network
    flight = network.flights.get(message_id) or network.held.get(message_id, (None,))[0]
    return None if flight is None else flight.message
