"""Which action is behind an entry, an active fault or a change of a Kubernetes object.

Closeness in time is no evidence. Neither is a long causal chain: after a failover, every entry descends from the kill.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from msgspec import Struct

from app.checking.health.links import Links
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import SECOND
from app.world.report.model import Action, Problem

REMEMBERED_MAX = 256
WRITE_US = 30 * SECOND
"""A write that has changed nothing after this much time with a leader is assumed to have had no effect."""
_REPEATABLE = ("restart-rollout", "scale-object", "delete-object", "delete-pod", "delete-job")
"""If several of these fit a change, they ask for the same, and the first is its cause."""
NETWORK_KINDS = ("partition", "cut", "fault", "network")
CRASHING_FAULTS = {"fail-disk": "failing-disk", "tear-write": "torn-write"}
"""The faults that crash a node at its next write, by command."""


def remember(table: dict[Any, Any], key: Any, value: Any, limit: int = REMEMBERED_MAX) -> None:
    """Store a value, and forget the one that was stored longest ago if there are more than `limit`."""
    table.pop(key, None)
    table[key] = value
    if len(table) > limit:
        del table[next(iter(table))]


def latest(*actions: Action | None) -> Action | None:
    return max(filter(None, actions), key=lambda action: action.seq, default=None)


def separating(
    cluster: ClusterState, pairs: Sequence[tuple[str, str]], clients: Sequence[str] = ()
) -> Iterator[str]:
    """Yield `kind/ID` of each network fault that by itself keeps one of these pairs from communicating."""
    for kind in NETWORK_KINDS:
        for key, fault in cluster.get(kind, {}).items():
            links = Links({kind: {key: fault}}).with_balancer(clients)
            if not all(links.connected(*pair) for pair in pairs):
                yield f"{kind}/{key}"


class Causes(Struct):
    """The actions that may still explain something.

    by_seq: for commands, and the entries of their direct effects.
    active: by `kind/ID` of a stopped node, a network fault, or a drained or tainted `Node`.
    writes: by object, the writes that are not committed yet, each with the total time with a leader at its start.
    repaired: the entries of the actions whose faults have ended.
    merged: by the entry of each of several simultaneous commands, the one action that they are.
    latest: the entry and time of the latest action or fault.
    ended_loss: the last fault of the links to end that lost or delayed messages, and when it did.
    """

    by_seq: dict[int, Action] = {}
    active: dict[str, Action] = {}
    writes: dict[str, list[tuple[Action, int]]] = {}
    repaired: dict[int, None] = {}
    merged: dict[int, Action] = {}
    latest: tuple[int, int] | None = None
    ended_loss: tuple[Problem, int] | None = None

    def origin(self, action: Action) -> Action:
        """Return an action as the user did it."""
        return self.merged.get(action.seq, action)

    def of_entry(self, seq: int | None) -> Action | None:
        return None if seq is None else self.by_seq.get(seq)

    def separation(
        self, cluster: ClusterState, one: str, other: str, clients: Sequence[str] = ()
    ) -> Action | None:
        """Return the earliest active fault that by itself keeps two machines from communicating.

        clients: needed if one of the two is the balancer.
        """
        keys = [f"node/{one}", f"node/{other}"]
        if one and other:
            keys += separating(cluster, [(one, other)], clients)
        return min(filter(None, map(self.active.get, keys)), key=lambda action: action.seq, default=None)

    def expect_write(self, target: str, action: Action, led_us: int) -> None:
        remember(self.writes, target, [*self.writes.get(target, [])[-9:], (action, led_us)])

    def discard_writes(self, seq: int, name: str = "") -> None:
        """Forget the writes of a command that changed nothing. name: only that to `deployment.apps/web`, say."""
        resource, _, short = name.partition("/")
        wanted = f"{resource.partition('.')[0]}/{short}"
        for target, writes in self.writes.items():
            if not name or target.lower() == wanted:
                writes[:] = [write for write in writes if write[0].seq != seq]

    def take_write(self, targets: list[str], led_us: int, fits: Callable[[Action], bool]) -> Action | None:
        """Return the write that has just changed an object, unless several could have."""
        found = [
            (target, write)
            for target in targets
            for write in self.writes.get(target, ())
            if led_us - write[1] <= WRITE_US and fits(write[0])
        ]
        if len({write[0].code for _, write in found}) != 1 or (
            found[1:] and found[0][1][0].code not in _REPEATABLE
        ):
            return None
        target, write = found[0]
        self.writes[target].remove(write)
        if not self.writes[target]:
            del self.writes[target]
        return write[0]
