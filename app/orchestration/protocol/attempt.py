"""The record of a scheduling attempt."""

from __future__ import annotations

from typing import Any

from msgspec import Struct
from msgspec.structs import asdict

from app.vocabulary.base import Fields
from app.vocabulary.ids import NodeId


class Attempt(Struct, frozen=True, gc=False):
    """One attempt to schedule a pod, with the filter and score results.

    attempt: numbered from 1, across leaders.
    ballot: the ballot of the leader that made it.
    profile: the schedulerName.
    node: the selected node, or "" (then `message` is the Kubernetes failure message).
    nodes, feasible: the number of nodes, and how many passed the filters.
    waited_us: the time since this leader first saw the pod.
    rows: `[node, {plugin: reasons} or null, {plugin: [raw, normalised, weighted]}, total]` for every node, or for
    the ten best if there are more than `verdict_rows`.
    counts: in the latter case, the rejected nodes counted by reason.
    same_as: an earlier attempt that holds the same rows and counts, or 0 if they are stored here.
    ties, tied: up to ten nodes that share the top score, and their total number.
    nominated, victims: the nominated node and the preemption victims (pod, node, priority, why).
    woke: the event that requeued the pod.
    """

    attempt: int
    at_us: int
    ballot: tuple[int, str]
    profile: str
    node: NodeId
    message: str
    nodes: int
    feasible: int
    waited_us: int = 0
    rows: tuple[Any, ...] = ()
    counts: dict[str, int] = {}
    same_as: int = 0
    ties: tuple[str, ...] = ()
    tied: int = 0
    nominated: str = ""
    victims: tuple[tuple[str, str, int, str], ...] = ()
    woke: tuple[str, ...] = ()

    def fields(self) -> Fields:
        """Return the attempt as fields of the cluster state. The values are shared and must not be modified."""
        return asdict(self)
