"""What the liveness checks know about the replicas and their messages.

The log does not have a message's ballot, so that is inferred from what its sender had last promised, followed or led.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping
from typing import Any

from msgspec import Struct

from app.checking.verdict import STALLED, Verdict
from app.vocabulary.base import Entry
from app.vocabulary.ids import ZERO, Ballot, NodeId

Handler = Callable[[Entry, Any], None]
PROTOCOLS = ("multipaxos", "raft")
REPLIES = frozenset(("heartbeat-reply", "accepted", "appended"))
BLANK = -1


class Replica(Struct):
    """The state of a storage node.

    followed_seq: the entry since which this incarnation has followed the leader of `followed`.
    elected: the last ballot that it won.
    is_ready: it still leads in that ballot, and serves clients.
    """

    incarnation: int = 0
    is_blank: bool = False
    applied: int = 0
    promised: Ballot = ZERO
    followed: Ballot = ZERO
    followed_seq: int = 0
    elected: Ballot = ZERO
    is_ready: bool = False


class Sent(Struct, gc=False):
    """A replica's message, with the ballot that it supports or leads in. That is ZERO if it is not certain."""

    event: Any
    ballot: Ballot
    incarnation: int


class Cluster:
    """The state that the checks share. It handles each entry before they do.

    is_checked: false for other protocols, and after a given state, manual delivery or a fault outside the model.
    configurations: the events of the chosen configurations, in order.
    delivered: the message that is being handled, if a replica sent it.
    commands: seq -> command, for the entries of commands.
    directed: client -> its open operations for which the user chose the replica.
    _triggers: seq of an entry about a disk write -> the delivery that led to it.
    """

    def __init__(self) -> None:
        self.is_checked = True
        self.constants: Mapping[str, Any] = {}
        self.replicas: dict[NodeId, Replica] = {}
        self.configurations: list[Any] = []
        self.delivered: Sent | None = None
        self.commands: dict[int | None, Mapping[str, Any]] = {}
        self.directed: dict[NodeId, set[tuple[str, int]]] = defaultdict(set)
        self.verdicts: dict[str, Verdict] = {}
        self._proposed: dict[int, list[Any]] = defaultdict(list)
        self._sent: dict[int, Sent] = {}
        self._triggers: dict[int, int] = {}
        self.handlers: dict[str, Handler] = {
            "run-started": self._on_run_started,
            **dict.fromkeys(("state-given", "delivery-set", "message-edited"), self._stop),
            "fault-began": self._on_fault,
            **dict.fromkeys(("command-taken", "nemesis-acted"), self._on_command),
            "configuration-proposed": self._on_proposed,
            **dict.fromkeys(("configuration-chosen", "configuration-in-force"), self._on_configuration),
            "replica-started": self._on_started,
            "replica-blank": self._on_blank,
            "replica-rejoined": self._on_rejoined,
            "ballot-promised": self._on_promised,
            **dict.fromkeys(("vote-cast", "entry-stored", "entry-backed"), self._on_written),
            "value-applied": self._on_applied,
            "state-received": self._on_snapshot,
            "leader-believed": self._on_believed,
            "leader-elected": self._on_elected,
            "leader-ready": self._on_ready,
            **dict.fromkeys(("leader-stepped-down", "node-killed"), self._on_leadership_ended),
            "client-started": self._on_client_started,
            "operation-invoked": self._on_invoked,
            "operation-ended": self._on_ended,
            "message-sent": self._on_sent,
            **dict.fromkeys(("message-delivered", "message-dropped"), self._on_arrived),
        }

    def report(self, entry: Entry, code: str, proof: tuple[int, ...], **fields: str | int) -> None:
        """Record a verdict, unless there is one with this code."""
        entries = tuple(sorted({*proof, entry.seq}))
        self.verdicts.setdefault(code, Verdict("progress", STALLED, entry.seq, entries, code, fields))

    def configurations_after(self, applied: int) -> list[Any]:
        """Return every configuration that a replica may be using once it has applied this slot."""
        first = max(chosen.number for chosen in self.configurations if chosen.from_slot <= applied + 1)
        proposed = [event for number, events in self._proposed.items() if number > first for event in events]
        return [self.configurations[first], *proposed]

    def is_quorum(self, voters: Mapping[NodeId, int], applied: int, phase: int) -> bool:
        """Return whether these voters (node -> incarnation) are a quorum in all of `configurations_after`."""
        for configuration in self.configurations_after(applied):
            members = zip(configuration.members, configuration.incarnations, strict=True)
            count = sum(voters.get(node) == incarnation for node, incarnation in members)
            if count < (configuration.q1 if phase == 1 else configuration.q2):
                return False
        return True

    def _on_run_started(self, entry: Entry, event: Any) -> None:
        self.constants = event.constants
        self.is_checked = event.constants.get("protocol") in PROTOCOLS
        self.replicas = {machine.node: Replica() for machine in event.machines if machine.role == "storage"}

    def _stop(self, entry: Entry, event: Any) -> None:
        self.is_checked = False

    def _on_fault(self, entry: Entry, event: Any) -> None:
        self.is_checked &= event.inside

    def _on_command(self, entry: Entry, event: Any) -> None:
        self.commands[entry.seq] = event.command

    def _on_proposed(self, entry: Entry, event: Any) -> None:
        self._proposed[event.number].append(event)

    def _on_configuration(self, entry: Entry, event: Any) -> None:
        if event.number == len(self.configurations):
            self.configurations.append(event)

    def _on_started(self, entry: Entry, event: Any) -> None:
        replica = self.replicas[event.node]
        replica.applied, replica.followed, replica.is_blank = event.applied, ZERO, False

    def _on_blank(self, entry: Entry, event: Any) -> None:
        self.replicas[event.node].is_blank = True

    def _on_rejoined(self, entry: Entry, event: Any) -> None:
        replica = self.replicas[event.node]
        replica.incarnation, replica.is_blank, replica.followed_seq = event.incarnation, False, entry.seq

    def _on_promised(self, entry: Entry, event: Any) -> None:
        self.replicas[event.node].promised = event.ballot
        self._on_written(entry, event)

    def _on_written(self, entry: Entry, event: Any) -> None:
        self._triggers[entry.seq] = self._trigger_of(entry)

    def _trigger_of(self, entry: Entry) -> int:
        cause = entry.cause or 0
        return self._triggers.get(cause, cause)

    def _on_applied(self, entry: Entry, event: Any) -> None:
        self.replicas[event.node].applied = event.slot_to

    def _on_snapshot(self, entry: Entry, event: Any) -> None:
        self.replicas[event.node].applied = event.slot

    def _on_believed(self, entry: Entry, event: Any) -> None:
        replica = self.replicas[event.node]
        replica.followed, replica.followed_seq = event.ballot, self._trigger_of(entry)

    def _on_elected(self, entry: Entry, event: Any) -> None:
        self.replicas[event.node].elected = event.ballot

    def _on_ready(self, entry: Entry, event: Any) -> None:
        self.replicas[event.node].is_ready = True

    def _on_leadership_ended(self, entry: Entry, event: Any) -> None:
        if event.node in self.replicas:
            self.replicas[event.node].is_ready = False

    def _on_client_started(self, entry: Entry, event: Any) -> None:
        self.directed[event.client].clear()

    def _on_invoked(self, entry: Entry, event: Any) -> None:
        command = self.commands.get(entry.cause, {})
        if any(part.get("via") or part.get("replica") for part in command.get("commands", [command])):
            self.directed[event.client].add((event.session, event.number))

    def _on_ended(self, entry: Entry, event: Any) -> None:
        self.directed[event.client].discard((event.session, event.number))

    def _on_sent(self, entry: Entry, event: Any) -> None:
        sender = self.replicas.get(event.src)
        if sender is not None:
            incarnation = BLANK if sender.is_blank else sender.incarnation
            self._sent[event.id] = Sent(event, self._ballot_of(entry, event, sender), incarnation)
            self._on_written(entry, event)  # The network's duplicates name this entry as their cause.

    def _ballot_of(self, entry: Entry, event: Any, sender: Replica) -> Ballot:
        if entry.cause in self.commands:
            return ZERO  # This may be a copy of an old message.
        if event.kind in REPLIES:
            # A reply can wait for the disk, while its sender begins to follow another leader.
            return sender.followed if self._trigger_of(entry) >= sender.followed_seq else ZERO
        if event.dst not in self.replicas:
            return sender.elected if sender.is_ready else ZERO
        is_vote = event.label in (("vote", "yes"), ("promise", str(sender.promised)))
        return sender.promised if is_vote else ZERO

    def _on_arrived(self, entry: Entry, event: Any) -> None:
        self.delivered = self._sent.pop(event.id, None)
