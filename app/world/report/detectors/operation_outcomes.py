"""Follow each of the user's reads and writes until its outcome is settled. `operations.py` has the rules."""

from __future__ import annotations

from typing import Any

import msgspec

from app.consensus.client import OperationEnded, OperationInvoked
from app.consensus.events import ValueApplied, ValueChosen
from app.consensus.log_events import LeaderElected, LeaderReady
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.events import CommandTaken, MessageDelivered, MessageSent
from app.vocabulary.reads import LOCAL_READ
from app.world.registry import EVENTS
from app.world.report.causes import remember
from app.world.report.context import OUTCOMES_MAX, Context
from app.world.report.detector import Detector, on
from app.world.report.operations import (
    Choice,
    Conclusion,
    Election,
    Miss,
    Operation,
    conclude_read,
    conclude_write,
    shortened,
)
from app.world.wire import tag_of

READS = ("get-key", "read-range")
WRITES = ("put-key", "compare-and-set", "delete-key", "append-key", "transact")
IDLE_US = 5_000_000
"""Frequent events are read for this long after the last open operation, because subscribing again is slow."""
_NAMED_FIELDS = ("key", "value", "expected", "start", "end", "replica")
_LOSSES = {"cut": "cut", "down": "down", "crash": "down", "removed": "down"}
_TOLD = {"waiting": "waiting", "ok": "ok", "failed": "rejected", "refused": "rejected"}
_FREQUENT = frozenset(
    EVENTS[tag]
    for tag in ("message-sent", "message-delivered", "message-dropped", "vote-cast", "value-chosen")
)


class OperationOutcomes(Detector):
    """queued, open: by the entry of its command, until and after it is invoked.

    repeatable: settled writes that were sent more than once.
    elections: the last that each replica won. leaders: the round of each that serves clients.
    latest: the election of the newest such leader.
    proposed: by Multi-Paxos leader, the highest slot that it has proposed while an operation was open.
    applied_slot: the highest that any replica has applied.
    """

    queued: dict[int, Operation] = {}
    open: dict[int, Operation] = {}
    repeatable: dict[int, Operation] = {}
    elections: dict[str, Election] = {}
    leaders: dict[str, int] = {}
    latest: Election | None = None
    proposed: dict[str, int] = {}
    applied_slot: int = 0
    is_listening: bool = False

    def listens_to(self, context: Context, event: type) -> bool:
        return self.is_listening or event not in _FREQUENT

    # The client

    @on("command-taken")
    def on_command(self, context: Context, event: CommandTaken) -> None:
        command = event.command
        code = command["type"] if isinstance(command, dict) else tag_of(command)
        if code not in WRITES and code not in READS:
            return
        given = msgspec.to_builtins(command)
        subject = {"type": code} | {name: shortened(given[name]) for name in _NAMED_FIELDS if name in given}
        context.add_outcome("write" if code in WRITES else "read", given["client"], subject)
        remember(self.queued, context.seq, Operation(given["client"], code in WRITES), OUTCOMES_MAX)
        if not self.is_listening:
            self.is_listening = context.resubscribe = True

    @on("operation-invoked")
    def on_invoked(self, context: Context, event: OperationInvoked) -> None:
        if not (self.open or self.queued):
            return
        label = list(event.op)
        twins = [other for other in self.open.values() if other.label == label]
        for twin in twins:
            twin.has_twin = True
        if context.cause in self.queued:
            operation = self.queued.pop(context.cause)
            remember(self.open, context.cause, operation, OUTCOMES_MAX)
            operation.label, operation.session, operation.number = label, event.session, event.number
            operation.has_twin, operation.after_slot = bool(twins), self.applied_slot

    @on("operation-ended")
    def on_ended(self, context: Context, event: OperationEnded) -> None:
        for seq, operation in self.open.items():
            if operation.number == event.number and operation.session == event.session:
                operation.response = _response(context, event)
                operation.result = _result(context, event, operation.label[0])
                self._end(context, seq, operation)
                break

    @on("node-killed", "machine-removed")
    def on_stopped(self, context: Context, event: Any) -> None:
        self.on_stepped_down(context, event)
        for seq, operation in (*self.open.items(), *self.queued.items()):
            if operation.client == event.node and operation.response == "waiting":
                operation.response = "crashed"
                self.queued.pop(seq, None)
                self._end(context, seq, operation)

    # Its requests

    @on("message-sent")
    def on_sent(self, context: Context, event: MessageSent) -> None:
        if event.kind == "accept":
            self.proposed[event.src] = max(int(event.label[1]), self.proposed.get(event.src, 0))
        elif event.kind == "client-request":
            label = list(event.label[1:])
            for operation in self.open.values():
                # Once its client has given up, only the network can make another copy.
                may_send = operation.response == "waiting" or operation.in_flight
                if may_send and operation.label == label and operation.client == event.src:
                    operation.in_flight.append(event.id)
        elif event.kind == "client-reply" and event.label[-1] in ("busy", "redirect"):
            for operation in self.open.values():
                if operation.delivery == context.cause:
                    operation.requests -= 1
                    operation.held.pop(event.src, None)
                    operation.receiver = operation.receiver if operation.requests else ""

    @on("message-delivered", "message-dropped", "message-refused")
    def on_arrived(self, context: Context, event: Any) -> None:
        if event.kind != "client-request":
            return
        for operation in self.open.values():
            if event.id in operation.in_flight:
                operation.in_flight.remove(event.id)
                if type(event) is MessageDelivered and event.dst in self.leaders:
                    self._receive(context, operation, event.dst)
                else:
                    how = (
                        "not-leader" if type(event) is MessageDelivered else _LOSSES.get(event.reason, "lost")
                    )
                    operation.miss = Miss(context.seq, event.dst, how)
                self._review_soon(context, operation)

    def _receive(self, context: Context, operation: Operation, leader: str) -> None:
        operation.receiver, round_ = leader, self.leaders[leader]
        operation.requests += 1
        if leader in operation.held:
            return
        operation.delivery = context.seq
        # A leader that has stored a write does not propose a retry before it has applied the first.
        may_propose = operation.has_twin or operation.choice or round_ not in operation.slots.values()
        is_powerless = _is_raft(context) and self.latest is not None and self.latest.round > round_
        if may_propose and not is_powerless:
            operation.held[leader] = round_

    # The log

    @on("vote-cast", "entry-stored")
    def on_stored(self, context: Context, event: Any) -> None:
        for operation in self.open.values():
            if (
                operation.receiver
                and operation.is_write
                and event.slot > operation.after_slot
                and operation.label in event.value
            ):
                if not operation.has_twin:
                    operation.held.pop(event.ballot.node, None)
                if event.node not in operation.stored:
                    operation.stored.append(event.node)
                operation.slots.setdefault(event.slot, event.ballot.round)
                if event.ballot.round > operation.round:
                    operation.round = event.ballot.round
                    operation.is_late = self.latest is not None and self.latest.round > operation.round
                    operation.successor = self.latest if operation.is_late else None
                if not (operation.successor and _is_raft(context)):
                    operation.last_slot = max(operation.last_slot, event.slot)
                self._review_soon(context, operation)

    @on("value-chosen")
    def on_chosen(self, context: Context, event: ValueChosen) -> None:
        for operation in self.open.values():
            if (
                operation.receiver
                and not operation.applied
                and event.slot > operation.after_slot
                and (operation.label in event.value or tuple(operation.label) in event.more)
            ):
                is_recovered = operation.slots.get(event.slot, event.ballot.round) < event.ballot.round
                finder = event.node if is_recovered else ""
                operation.choice = Choice(context.seq, event.slot, sorted(event.voters), finder)
                operation.last_slot = max(operation.last_slot, event.slot)
                if not operation.has_twin:
                    operation.held.pop(event.node, None)

    @on("value-applied")
    def on_applied(self, context: Context, event: ValueApplied) -> None:
        if event.slot_to > self.applied_slot:
            self.applied_slot = event.slot_to
            for operation in self.open.values():
                self._review_soon(context, operation)

    @on("key-written", "key-deleted")
    def on_written(self, context: Context, event: Any) -> None:
        for seq, operation in (*self.open.items(), *self.repeatable.items()):
            if operation.session != event.client:
                continue
            if operation.number < event.number:
                operation.is_superseded = True
                self.repeatable.pop(seq, None)
            elif operation.number == event.number and event.slot not in operation.applied:
                operation.applied.append(event.slot)
                self._review(context, seq, operation)

    # Leaders

    @on("leader-elected")
    def on_elected(self, context: Context, event: LeaderElected) -> None:
        voters = list(event.promised_by)
        self.elections[event.node] = Election(event.node, event.ballot.round, context.seq, voters)

    @on("leader-ready")
    def on_ready(self, context: Context, event: LeaderReady) -> None:
        self.leaders[event.node] = newest = event.ballot.round
        if self.latest is None or newest > self.latest.round:
            self.latest = self.elections.get(event.node)
        for operation in self.open.values():
            if operation.stored and operation.successor is None and operation.round < newest:
                operation.successor = self.latest
            if _is_raft(context):  # An entry of an earlier term is either committed by now, or never will be.
                operation.held = {node: term for node, term in operation.held.items() if term >= newest}
                if operation.round < newest:
                    operation.last_slot = min(operation.last_slot, event.slot)
            self._review_soon(context, operation)

    @on("leader-stepped-down")
    def on_stepped_down(self, context: Context, event: Any) -> None:
        """A Multi-Paxos leader's accept requests can outlive it. A Raft leader may have appended without sending."""
        self.leaders.pop(event.node, None)
        last_slot = self.proposed.pop(event.node, 0)
        for operation in self.open.values():
            if event.node in operation.held and not _is_raft(context):
                del operation.held[event.node]
                operation.last_slot = max(operation.last_slot, last_slot)
                self._review_soon(context, operation)

    # Conclusions

    def on_due(self, context: Context) -> None:
        if not (self.open or self.queued):
            self.is_listening, context.resubscribe = False, True
        for seq, operation in list(self.open.items()):
            if operation.response != "waiting":
                self._review(context, seq, operation)

    def restore(self, context: Context, state: ClusterState) -> None:
        for node, memory in state.get("memory", {}).items():
            self.applied_slot = max(self.applied_slot, memory.get("applied", 0))
            if memory.get("leading"):
                self.leaders[node] = memory["ballot"][0]

    def _review_soon(self, context: Context, operation: Operation) -> None:
        """Review an operation that has ended, after this instant, in which a slot that was applied changes keys."""
        if operation.response != "waiting":
            self.wake_at(context, context.now_us + 1)

    def _end(self, context: Context, seq: int, operation: Operation) -> None:
        if operation.response not in _TOLD and operation.label[:1] != [LOCAL_READ]:
            operation.obstacle = next(filter(context.ongoing, ("no-quorum", "no-leader")), "")
        if outcome := context.outcomes.get(seq):
            context.revise(outcome, moment_seq=context.seq)
        self._review(context, seq, operation)

    def _review(self, context: Context, seq: int, operation: Operation) -> None:
        outcome = context.outcomes.get(seq)
        verdict, reason, details = self._conclude(context, operation)
        settled = operation.response != "waiting" and verdict not in ("may-still", "unknown")
        if outcome is None or settled:
            self.open.pop(seq, None)
            if operation.applied and (operation.requests > 1 or operation.in_flight):
                remember(self.repeatable, seq, operation, OUTCOMES_MAX)
            if not self.open:
                self.wake_at(context, context.now_us + IDLE_US)
        if outcome is not None:
            moment = operation.choice or (operation.successor if verdict == "never" else None)
            moment_seq = operation.miss.seq if operation.miss and reason == "missed" else outcome.moment_seq
            context.revise(
                outcome,
                told=_TOLD.get(operation.response, "timed-out"),
                response=operation.response,
                times=len(operation.applied) or int(verdict in ("took-effect", "read", "read-nothing")),
                settled=settled,
                verdict=verdict,
                reason=reason,
                details=operation.result | details,
                moment_seq=moment.seq if moment else moment_seq,
            )

    def _conclude(self, context: Context, operation: Operation) -> Conclusion:
        if not operation.is_write:
            return conclude_read(operation)
        if context.has_quorums or not operation.label or operation.applied:
            return conclude_write(operation, self.applied_slot)
        if operation.response == "ok":
            return "took-effect", "confirmed", {}
        return ("never", operation.response, {}) if operation.response in _TOLD else ("unknown", "opaque", {})


def _is_raft(context: Context) -> bool:
    return context.constants.get("protocol") == "raft"


def _response(context: Context, event: OperationEnded) -> str:
    if event.status in _TOLD:
        return event.status
    is_timeout = event.status == "unknown" and event.latency_us >= context.responses.timeout_us
    return "timeout" if is_timeout else "unclear"


def _result(context: Context, event: OperationEnded, kind: str) -> Fields:
    """Return the value that a client got, and the one that a stale read missed."""
    result, details = event.result, {}
    if isinstance(result, dict) and kind == LOCAL_READ:
        result = result["value"]
        for episode in filter(None, context.episodes.changed.values()):
            if episode.kind == "stale-read" and episode.details.get("session") == event.session:
                details["latest"] = episode.details["latest"]
    elif isinstance(result, dict) and event.status != "refused":
        found = result["found"] if kind == "range" else result
        result = ", ".join(f"{key}={value}" for key, value in found.items()) or None
    return details if result is None or event.status == "refused" else details | {"result": shortened(result)}
