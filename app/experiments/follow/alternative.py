"""Find the other ending of a write whose outcome was decided by the order of the replies in an election.

Each candidate moves one reply with an ordinary command. It counts only if a trial reverses the outcome.
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from contextlib import suppress
from typing import Any, Literal

from msgspec import Struct

from app.consensus.log_events import LeaderElected
from app.experiments.follow.recording import BATCH_ENTRIES, Recording, Work
from app.experiments.follow.subjects import CLIENT_COMMANDS
from app.vocabulary.base import Entry
from app.vocabulary.events import MessageDelivered, MessageSent
from app.vocabulary.ids import SECOND
from app.world.replay import DivergenceError, Inputs, Replay
from app.world.report.model import Outcome

REPLY_KINDS = ("promise", "vote")
LATE_US = SECOND
"""The delay of a reply that helped to elect the leader."""
GRACE_US = 60 * SECOND
"""How much longer than the original a trial may take to settle the outcome, and how far a branch continues after that."""


class Change(Struct, frozen=True):
    """Given at `at_us`, `command` makes the reply of `replica` arrive before the election is won, or after it."""

    replica: str
    order: Literal["first", "later"]
    at_us: int
    command: dict[str, Any]


class Alternative(Struct, frozen=True):
    """A change that reverses an outcome, and what a branch needs to show it.

    shared_seq: the last entry before the change. until_us: where the branch ends.
    omitted: the seqs of the later commands that name a message by an ID that means another message in the branch.
    """

    change: Change
    shared_seq: int
    until_us: int
    omitted: list[int]


def find_alternative(recording: Recording, seq: int) -> Work[Alternative | None]:
    """Return the other ending of the write whose command is the entry `seq`, or None if no trial shows one."""
    command = next((one for one in recording.run.commands if one["seq"] == seq), None)
    if command is None or command["command"]["type"] not in CLIENT_COMMANDS:
        return None
    replay = yield from recording.seek(command["at_us"])
    entries: list[Entry] = []
    end_us = recording.run.head_us + 1
    while replay.is_before(end_us) and (replay.entries <= seq or _is_open(replay, seq)):
        entries += filter(_concerns_election, recording.step(replay, end_us))
        yield None
    outcome = _outcome(replay, seq)
    if outcome is None or not outcome.settled:
        return None
    for change in _changes(outcome, entries):
        if alternative := (yield from _try(recording, outcome, change)):
            return alternative
    return None


def _changes(outcome: Outcome, entries: list[Entry]) -> Iterator[Change]:
    """Yield the changes that may reverse an outcome. entries: the elections and replies since the write."""
    leader = outcome.details.get("leader")
    wins = [one for one in entries if isinstance(one.event, LeaderElected) and one.event.node == leader]
    election = next((one for one in reversed(wins) if one.seq <= outcome.moment_seq), None)
    if election is None:
        return
    replies: list[tuple[Entry, Any]] = [
        (one, one.event) for one in entries if getattr(one.event, "dst", "") == leader
    ]
    arrivals = [(one, event) for one, event in replies if type(event) is MessageDelivered]
    counted = [(one, event) for one, event in arrivals if one.seq < election.seq]
    if outcome.reason == "recovered":
        for replica, (entry, arrival) in {event.src: (one, event) for one, event in counted}.items():
            yield Change(replica, "later", entry.at_us, _delay(arrival.id, LATE_US))
    elif outcome.reason == "replaced" and counted:
        last, deciding = counted[-1]
        sent = {event.src: event for _, event in replies if type(event) is MessageSent}
        for reply in (sent[replica] for replica in outcome.details["replicas"] if replica in sent):
            if reply.sent_us < election.at_us:
                command = {"type": "deliver-message", "message": reply.id}
                yield Change(reply.src, "first", election.at_us, command)
            else:
                command = _delay(deciding.id, reply.arrives_us + 1 - last.at_us)
                yield Change(reply.src, "first", last.at_us, command)


def _try(recording: Recording, original: Outcome, change: Change) -> Work[Alternative | None]:
    """Continue the run with a change and its later commands. As in a branch, those that are rejected are skipped."""
    before = yield from recording.seek(change.at_us)
    in_flight = {int(message) for message in before.world.view().get("message", {})}
    if change.command["message"] not in in_flight:
        return None
    later = recording.run.commands[before.commands :]
    omitted = [one["seq"] for one in later if _names_other_message(one["command"], in_flight)]
    commands = [{"at_us": change.at_us, "command": change.command}]
    commands += [
        {"at_us": one["at_us"], "command": one["command"]} for one in later if one["seq"] not in omitted
    ]
    trial, end_us = Replay(Inputs("", commands), before.world), original.changed_us + GRACE_US
    entries: list[Entry] = []
    while trial.is_before(end_us) and _is_open(trial, original.seq):
        with suppress(DivergenceError):
            entries += filter(_concerns_election, trial.step(end_us, BATCH_ENTRIES))
        yield None
    outcome = _outcome(trial, original.seq)
    if outcome is None or not outcome.settled or not _is_reversed(outcome, change, entries):
        return None
    until_us = max(trial.world.now_us, min(recording.run.head_us, trial.world.now_us + GRACE_US))
    return Alternative(change, before.entries - 1, until_us, omitted)


def _is_reversed(outcome: Outcome, change: Change, entries: list[Entry]) -> bool:
    """Return whether a trial's outcome is the opposite one, and the replica's reply is the reason."""
    if change.order == "later":
        return outcome.reason == "replaced" and change.replica in outcome.details["replicas"]
    for entry in entries:
        if isinstance(entry.event, LeaderElected):
            break
        if isinstance(entry.event, MessageDelivered) and entry.event.src == change.replica:
            return outcome.reason == "recovered"
    return False


def _delay(message: int, by_us: int) -> dict[str, Any]:
    return {"type": "delay-message", "message": message, "by_us": by_us}


def _names_other_message(command: dict[str, Any], known: Container[int]) -> bool:
    parts = command["commands"] if command["type"] == "together" else [command]
    return any(isinstance(part.get("message"), int) and part["message"] not in known for part in parts)


def _concerns_election(entry: Entry) -> bool:
    event = entry.event
    is_reply = isinstance(event, MessageSent | MessageDelivered) and event.kind in REPLY_KINDS
    return is_reply or isinstance(event, LeaderElected)


def _outcome(replay: Replay, seq: int) -> Outcome | None:
    return replay.world.reporter.context.outcomes.get(seq)


def _is_open(replay: Replay, seq: int) -> bool:
    outcome = _outcome(replay, seq)
    return outcome is not None and not outcome.settled
