"""What the log has shown about one of the user's reads or writes, and what follows from that.

A write whose client has given up can still take effect while a copy of its request is in flight, while a leader has it
without having stored it, and while a slot in which it may have been proposed has not been applied.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from app.vocabulary.reads import LOCAL_READ

VALUE_CHARS_MAX = 40
Conclusion = tuple[str, str, dict[str, Any]]
"""The verdict and the reason of an `Outcome`, and the details that the reason needs."""


def shortened(value: object) -> str:
    """Return a user's value as text that fits in a sentence."""
    text = str(value)
    return text if len(text) <= VALUE_CHARS_MAX else f"{text[:VALUE_CHARS_MAX]}…"


class Election(Struct, frozen=True):
    """The election that `node` won at the entry `seq`."""

    node: str
    round: int
    seq: int
    voters: list[str]


class Choice(Struct, frozen=True):
    """The commit, at the entry `seq`, of a slot with a write. finder: the later leader that recovered it, or ""."""

    seq: int
    slot: int
    voters: list[str]
    finder: str


class Miss(Struct, frozen=True):
    """A request to `replica` that no leader took, at the entry `seq`. how: "cut", "down", "lost" or "not-leader"."""

    seq: int
    replica: str
    how: str


class Operation(Struct):
    """An operation whose outcome is not settled.

    label: how the log names it. Like `session` and `number`, it is empty while the command waits at its client.
    response, result: what the client got, as in `Outcome`.
    requests: how many copies leaders have received and not turned away.
    in_flight: the IDs of the copies that have yet to arrive or be lost.
    receiver: the last leader that received it.
    held: by leader that has received it and has not stored it, the round of its ballot.
    delivery: the entry at which that leader received it, unless it already had it.
    has_twin: another operation with the same label overlaps it, so a label does not prove whose it is.
    after_slot: the highest that had been applied when it began. The same label up to there is an earlier write's.
    slots: by slot in which it was stored, the round in which it first was. stored: the replicas that did so.
    round: the highest in which it was stored. last_slot: the highest in which it may have been proposed.
    successor: the first election after that round whose winner could commit. is_late: it preceded the write.
    applied: the slots in which it changed keys.
    is_superseded: a later write of its session has been applied, so the replicas would ignore this one.
    obstacle: the kind of episode that was ongoing when its client gave up, or "". miss: its last request that failed.
    """

    client: str
    is_write: bool
    label: list[Any] = []
    session: str = ""
    number: int = 0
    response: str = "waiting"
    result: dict[str, Any] = {}
    requests: int = 0
    in_flight: list[int] = []
    receiver: str = ""
    held: dict[str, int] = {}
    delivery: int = -1
    has_twin: bool = False
    after_slot: int = 0
    slots: dict[int, int] = {}
    stored: list[str] = []
    round: int = 0
    last_slot: int = 0
    successor: Election | None = None
    is_late: bool = False
    choice: Choice | None = None
    applied: list[int] = []
    is_superseded: bool = False
    obstacle: str = ""
    miss: Miss | None = None

    def may_take_effect(self, applied_slot: int) -> bool:
        """Return whether a write that its client no longer repeats can still be applied."""
        return not self.is_superseded and bool(self.in_flight or self.held or self.last_slot > applied_slot)


def conclude_read(read: Operation) -> Conclusion:
    """Conclude a read that has ended."""
    if read.response != "ok":
        return "no-result", *_why_not_stored(read)
    verdict = "read" if "result" in read.result else "read-nothing"
    if "latest" in read.result:
        return verdict, "stale", {}
    return verdict, "local" if read.label[0] == LOCAL_READ else "answered", {}


def conclude_write(write: Operation, applied_slot: int) -> Conclusion:
    """Conclude a write that has been applied or has ended, in a protocol whose log the report understands."""
    if len(write.applied) > 1:
        return "repeated", "not-deduplicated", {}
    # A failure without the value that was found is a timeout, which a planted bug records as a failure.
    if write.response == "refused" or (write.response == "failed" and "result" in write.result):
        return "never", write.response, {}
    # Some writes, such as the deletion of a missing key, succeed without changing anything.
    is_idle = write.response == "ok" and write.label[0] in ("del", "txn")
    if write.applied or is_idle:
        return "took-effect", *_why_applied(write)
    if write.has_twin and write.receiver:
        if not write.may_take_effect(applied_slot):
            return "never", "twin", {}
        # The log never shows that a leader no longer holds one particular twin.
        return "unknown" if write.held else "may-still", "twin", {}
    if write.may_take_effect(applied_slot):
        return "may-still", *_why_open(write, applied_slot)
    if write.is_superseded and not write.successor:
        return "never", "superseded", {}
    if write.choice:
        return "never", "no-change", {}
    return "never", *(_why_replaced(write) if write.stored else _why_not_stored(write))


def _why_applied(write: Operation) -> tuple[str, dict[str, Any]]:
    if write.choice is None or (write.has_twin and write.choice.slot not in write.applied):
        return "applied", {}
    details: dict[str, Any] = {"replicas": write.choice.voters}
    is_repeated = write.requests > 1 and not write.has_twin
    if write.choice.finder:
        return "recovered", {"leader": write.choice.finder, "was_retried": is_repeated}
    if write.response not in ("ok", "waiting"):
        return "reply-lost", details
    return ("retried", {"requests": write.requests}) if is_repeated else ("chosen", details)


def _why_open(write: Operation, applied_slot: int) -> tuple[str, dict[str, Any]]:
    if write.choice and write.choice.slot > applied_slot:
        return "not-applied", {}
    if write.stored and write.last_slot > applied_slot:
        reason = "stored-without-quorum" if write.obstacle == "no-quorum" else "stored"
        return reason, {"replicas": sorted(write.stored)}
    return ("in-flight", {}) if write.in_flight else ("received", {"leader": write.receiver})


def _why_replaced(write: Operation) -> tuple[str, dict[str, Any]]:
    details: dict[str, Any] = {"replicas": sorted(write.stored)}
    if (election := write.successor) is None:
        return "displaced", details
    details["leader"] = election.node
    if write.is_late:
        return "deposed", details
    if set(election.voters) & set(write.stored):
        return "displaced", details
    return "replaced", details | {"voters": sorted(election.voters)}


def _why_not_stored(operation: Operation) -> tuple[str, dict[str, Any]]:
    if not operation.label:
        return "never-sent", {}
    miss = None if operation.receiver or operation.label[0] == LOCAL_READ else operation.miss
    # An outage does not explain a request that the network lost.
    if operation.obstacle and not (miss and miss.how in ("cut", "lost")):
        return operation.obstacle, {}
    if operation.receiver and operation.has_twin:
        return "twin", {}
    if operation.receiver:
        return "dropped" if operation.is_write else "unanswered", {"leader": operation.receiver}
    if miss:
        return "missed", {"replica": miss.replica, "how": miss.how}
    return "unanswered-locally" if operation.label[0] == LOCAL_READ else "not-delivered", {}
