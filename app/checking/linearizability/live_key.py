"""The online history of one key, or of several keys while a multi-key operation links them.

Its frontier is the set of states that are still possible, each with the operations linearized so far. Operations are
identified by `index`, the log position of their invocation.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Container, Iterable

from app.checking.linearizability.frontier import Frontier, TooManyStatesError
from app.checking.linearizability.history import Operation
from app.checking.linearizability.models import Call
from app.checking.linearizability.multi_key import (
    MULTI_KEY_FUNCTIONS,
    MultiKeyModel,
    merge_frontiers,
    split_frontier,
    written_by,
)
from app.checking.linearizability.one_key import ANY, ONE_KEY, STORE_SEMANTICS, UNTRACKED

RECENT_MAX = 128
"""The number of recent operations kept per key, for counterexamples."""


class KeyHistory:
    """The checker state of one key, or of several keys whose possible states depend on each other.

    names: the keys.
    waiting: (is a completion, operation) in log order, from the first invocation whose outcome is pending.
    open: the operations in progress.
    settled: operations with a known outcome that have not been fully checked.
    unprobed: an open operation while which early checks are too expensive, or -1.
    """

    __slots__ = ("frontier", "names", "open", "recent", "settled", "unprobed", "waiting")

    def __init__(self, *names: str) -> None:
        self.names = names
        self.frontier = Frontier(ONE_KEY, "")
        self.waiting: deque[tuple[bool, int]] = deque()
        self.open: dict[int, Operation] = {}
        self.settled: dict[int, Operation] = {}
        self.recent: deque[Operation] = deque(maxlen=RECENT_MAX)
        self.unprobed = -1

    def restart(self, untracked: Container[str]) -> list[str]:
        """Continue from an unknown state, in a way that accepts every linearizable continuation.

        An open operation may have taken effect already, so its result says nothing about the states from now on. It
        is treated as having an unknown outcome.

        Args:
            untracked: the keys that are no longer checked.

        Returns:
            The keys that cannot be checked from now on, because too many writes to them may still take effect.
        """
        model = self.frontier.model
        operations = [*self.open.values(), *[item for item in self.settled.values() if item.returned is None]]
        calls = [
            call
            for operation in operations
            if (call := model.call(operation, STORE_SEMANTICS)) is not None and not model.is_pure(call)
        ]
        calls = [*self.frontier.indeterminate, *calls]
        self.open, self.settled, self.waiting = {}, {}, deque()
        self.recent = deque([item for item in self.recent if item.returned is None], RECENT_MAX)
        self._forget_state([name for name in self.names if name in untracked])
        try:
            for call in calls:
                self.frontier.begin_indeterminate(call)
        except TooManyStatesError:
            written = self._written_by(calls)
            self._forget_state([name for name in self.names if name in untracked or name in written])
            return [name for name in self.names if name in written and name not in untracked]
        return []

    def _written_by(self, calls: list[Call]) -> Container[str]:
        if self.frontier.model is ONE_KEY:
            return self.names
        return {name for call in calls for name in written_by(call)}

    def _forget_state(self, untracked: list[str]) -> None:
        model = self.frontier.model
        values = tuple([(name, UNTRACKED if name in untracked else ANY) for name in self.names])
        self.frontier = Frontier(model, values[0][1] if model is ONE_KEY else values)


def merge_keys(keys: dict[str, KeyHistory], names: Iterable[str]) -> KeyHistory:
    """Merge the histories of these keys and return the result.

    If there are too many states, its frontier has no configurations, and the caller must restart it.
    """
    parts = list(dict.fromkeys([keys[name] for name in names]))
    if len(parts) == 1 and isinstance(parts[0].frontier.model, MultiKeyModel):
        return parts[0]
    merged = KeyHistory(*sorted([name for part in parts for name in part.names]))
    for part in parts:
        merged.open |= part.open
        merged.settled |= part.settled
    settled = merged.settled
    waiting = [item for part in parts for item in part.waiting]
    merged.waiting.extend(
        sorted(waiting, key=lambda item: settled[item[1]].returned or 0 if item[0] else item[1])
    )
    merged.recent.extend(
        sorted([item for part in parts for item in part.recent], key=lambda operation: operation.invoked)
    )
    merged.frontier = merge_frontiers({part.names[0]: part.frontier for part in parts})
    keys.update(dict.fromkeys(merged.names, merged))
    return merged


def split_keys(keys: dict[str, KeyHistory], merged: KeyHistory) -> list[KeyHistory]:
    """Split a merged history by key if its keys are independent again. Return the parts, if any."""
    if any(
        operation.f in MULTI_KEY_FUNCTIONS for operation in (*merged.open.values(), *merged.settled.values())
    ):
        return []
    frontiers = split_frontier(merged.frontier)
    if frontiers is None:
        return []
    last_multi_key_seq = max(
        [item.returned or item.invoked for item in merged.recent if item.f in MULTI_KEY_FUNCTIONS], default=-1
    )
    for name, frontier in frontiers.items():
        key = keys[name] = KeyHistory(name)
        key.frontier = frontier
        key.open = {index: item for index, item in merged.open.items() if item.key == name}
        key.settled = {index: item for index, item in merged.settled.items() if item.key == name}
        key.waiting.extend([item for item in merged.waiting if item[1] in key.open or item[1] in key.settled])
        # Drop operations from before the last multi-key one, which cannot be explained without it.
        key.recent.extend(
            [item for item in merged.recent if item.key == name and item.invoked > last_multi_key_seq]
        )
    return [keys[name] for name in frontiers]
