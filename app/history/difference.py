"""Compare two recorded runs: where they diverge, and what happened on each side afterwards.

The same scenario, seed and commands produce the same entries. So the first differing entry is a command that only
one run received, or entry 0 if the scenario or seed differs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

import msgspec
from msgspec import Struct

from app.checking.properties import Properties
from app.vocabulary.base import Entry
from app.world.wire import is_same_entry

LANDMARKS_MAX = 4
KEY_EVENTS_MAX = 50_000
COMMAND = "command-taken"


class Side(Struct):
    """What one run did from the first difference on.

    first: the first entry that the other run does not have.
    landmarks: the next few key events.
    metrics: the final metrics, as named by `checking.properties`.
    nodes: the node to which each pod was last bound.
    key_events: the first `KEY_EVENTS_MAX` key events, by their encoded event.
    leader_changes: (start time, the leader that could commit) for the whole run; "" for no leader.
    answered, lost: client operations with and without a response. messages: all messages sent.
    """

    first: Entry | None
    landmarks: list[Entry]
    metrics: dict[str, int]
    nodes: dict[str, str]
    key_events: dict[bytes, Entry]
    leader_changes: list[tuple[int, str]]
    answered: int
    lost: int
    messages: int = 0


def common_prefix(
    one: Iterable[bytes], other: Iterable[bytes], on_common: Callable[[bytes], object] = lambda wire: None
) -> tuple[int, bool]:
    """Return (length of the common prefix, whether it covers all of one log).

    Args:
        on_common: Called with each common entry.
    """
    count = 0
    for left, right in zip(one, other, strict=False):
        if not is_same_entry(left, right):
            return count, False
        on_common(left)
        count += 1
    return count, True


def summarize_side(entries: Iterable[Entry], from_seq: int, until_us: int) -> Side:
    """Summarise a run from `from_seq` until `until_us`.

    Args:
        entries: The log from entry 0.
    """
    properties = Properties()
    summary = Side(None, [], {}, {}, {}, [(0, "")], 0, 0)
    for entry in entries:
        if entry.at_us > until_us:
            break
        properties.on_entry(entry)
        _track_state(summary, entry.at_us, entry.event)
        if entry.seq == from_seq:
            summary.first = entry
        if entry.seq >= from_seq:
            _track_after_divergence(summary, entry)
    properties.advance_to(until_us)
    summary.metrics = properties.metrics()
    return summary


def _track_state(summary: Side, at_us: int, event: object) -> None:
    """Track the state that must be followed from the start of the run."""
    tag = event.__struct_config__.tag  # type: ignore[attr-defined]
    if tag == "pod-bound":
        summary.nodes[event.pod] = event.node  # type: ignore[attr-defined]
    elif tag == "leadership-tallied":
        summary.leader_changes.append((at_us, event.leader))  # type: ignore[attr-defined]


def _track_after_divergence(summary: Side, entry: Entry) -> None:
    event = entry.event
    tag = event.__struct_config__.tag
    summary.messages += tag == "message-sent"
    if tag == "operation-ended":
        lost = event.status == "unknown"  # type: ignore[attr-defined]
        summary.lost += lost
        summary.answered += not lost
    if not type(event).LANDMARK:
        return
    if entry is not summary.first and len(summary.landmarks) < LANDMARKS_MAX:
        summary.landmarks.append(entry)
    if len(summary.key_events) < KEY_EVENTS_MAX:
        summary.key_events.setdefault(msgspec.msgpack.encode(event), entry)


def first_unique_key_event(one: Side, other: Side) -> tuple[Entry, int] | None:
    """Return the first key event that only one run has, and that run's index (0 or 1).

    Events at the same time as the differing command are its direct effect, and are skipped.
    """
    firsts = [this.first.at_us for this in (one, other) if this.first is not None]
    candidates = [
        (entry, which)
        for which, (this, others) in enumerate(((one, other), (other, one)))
        for event, entry in this.key_events.items()
        if event not in others.key_events and entry.at_us > min(firsts)
    ]
    return min(candidates, key=lambda one: (one[0].at_us, one[1], one[0].seq), default=None)


def leaderless_us(leader_changes: list[tuple[int, str]], from_us: int, until_us: int) -> int:
    """Return how long no leader could commit within a time range."""
    ends = [at_us for at_us, _ in leader_changes[1:]] + [until_us]
    return sum(
        max(0, min(end_us, until_us) - max(at_us, from_us))
        for (at_us, leader), end_us in zip(leader_changes, ends, strict=True)
        if leader == ""
    )


def count_moved_pods(one: Side, other: Side) -> tuple[int, int]:
    """Return (pods on different nodes, pods that both runs placed)."""
    both = [pod for pod in one.nodes if pod in other.nodes]
    return sum(one.nodes[pod] != other.nodes[pod] for pod in both), len(both)
