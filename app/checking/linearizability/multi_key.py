"""The model for keys that a multi-key operation has linked, so that their states must be checked together.

A call is an operation encoded as a tuple for the model. A frontier is the set of configurations (a state and the
operations linearized so far) that the incremental checker still considers possible.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Mapping
from math import prod
from typing import Any

from app.checking.linearizability.frontier import Frontier, LiveModel
from app.checking.linearizability.history import FAIL, OK, Operation, Semantics
from app.checking.linearizability.models import ILLEGAL, Call
from app.checking.linearizability.models.register import READ, WRITE
from app.checking.linearizability.one_key import ANY, IMPOSSIBLE, ONE_KEY, UNTRACKED

MULTI_KEY_FUNCTIONS = ("range", "txn")
"""Operations that touch several keys at once."""
SINGLE, TXN, OBSERVE = range(3)
"""Call kinds. `(SINGLE, key, call)` is a single-key call, `(TXN, seen, written)` a transaction, and
`(OBSERVE, seen, key_range)` a read. `seen` and `written` are (key, value) pairs. If `key_range` is set, the keys in
`seen` are the only ones that exist in that range.
"""

Pairs = tuple[tuple[str, Any], ...]
Converter = Callable[[Any], Any]
KeyRange = tuple[str, str]
"""(start, end), with `end` exclusive. An empty `end` means no limit."""


class MultiKeyModel(LiveModel):
    """A model over `keys`. States are `((key, value), ...)`, sorted by key."""

    name = "several-keys"
    functions = (*ONE_KEY.functions, *MULTI_KEY_FUNCTIONS)
    partitioned = False

    def __init__(self, keys: Iterable[str] = ()) -> None:
        self.keys = tuple(sorted(keys))

    def start(self, semantics: Semantics) -> Hashable:
        return tuple([(key, ONE_KEY.start(semantics)) for key in self.keys])

    def call(self, operation: Operation, semantics: Semantics) -> Call | None:
        if operation.f not in MULTI_KEY_FUNCTIONS:
            inner = ONE_KEY.call(operation, semantics)
            return None if inner is None else (SINGLE, operation.key, inner)
        result = operation.result
        if operation.f == "range":
            return _range_call(operation.value, result) if operation.outcome == OK else None
        expected, written = operation.value
        if operation.outcome == FAIL:
            if not isinstance(result, dict):
                return None
            return (OBSERVE, ((min(expected), IMPOSSIBLE),) if result == expected else _pairs(result), None)
        return (TXN, _pairs(expected), tuple([(key, value or "") for key, value in sorted(written.items())]))

    def step(self, state: Any, call: Call) -> Any:
        values = dict(state)
        if call[0] == SINGLE:
            key = call[1]
            after = ONE_KEY.step(values[key], call[2])
            if after is ILLEGAL or after == values[key]:
                return ILLEGAL if after is ILLEGAL else state
            values[key] = after
            return tuple(values.items())
        learned = _expected_by(call, values)
        if not all(_matches(values.get(key, ""), value) for key, value in learned.items()):
            return ILLEGAL
        if call[0] == TXN:
            learned.update(call[2])
        return tuple(
            [(key, value if value == UNTRACKED else learned.get(key, value)) for key, value in state]
        )

    def is_write(self, call: Call) -> bool:
        return call[0] == SINGLE and ONE_KEY.is_write(call[2])

    def overwrites(self, call: Call, write: Call) -> bool:
        key = write[1]
        if call[0] == TXN:
            return key in dict(call[2]) and key not in dict(call[1])
        return self.is_write(call) and bool(call[1] == key)

    def relevant(self, state: Any, target: Call, calls: list[Call]) -> Iterable[int]:
        """Return a stubborn set (Valmari, 1989): calls on other keys commute with these, and cannot enable them."""
        values = dict(state)
        keys = _depends_on(target, values, set())
        remaining = {number: _keys_of(call, values) for number, call in enumerate(calls)}
        found: list[int] = []
        while linked := [number for number, own in remaining.items() if own & keys]:
            for number in linked:
                del remaining[number]
                keys |= _depends_on(calls[number], values, keys)
            found += linked
        return found

    def is_pure(self, call: Call) -> bool:
        return call[0] == OBSERVE or (call[0] == SINGLE and ONE_KEY.is_pure(call[2]))

    def can_drop(self, kept: list[Call], dropped: list[Call]) -> bool:
        """Apply the single-key check to each key."""
        keys = {call[1] for call in dropped if call[0] == SINGLE}
        keys |= {key for call in dropped if call[0] == TXN for key, _ in call[2]}
        return all(
            ONE_KEY.can_drop(
                [key_call for call in kept for key_call in _reads_of(key, call)],
                [key_call for call in dropped for key_call in _writes_of(key, call)],
            )
            for key in keys
        )

    def observable(self, indeterminate: list[Call], open_: list[Call]) -> list[int]:
        """Return the indexes of the `indeterminate` (unknown outcome) calls that the checker must try to linearize.

        Transactions are always included, because the value that one expects in a key may be overwritten before its
        write to another key is observed. A single-key call is included if a transaction or a call in progress (`open_`)
        could observe it.
        """
        found = [number for number, call in enumerate(indeterminate) if call[0] == TXN]
        observers = [*open_, *[indeterminate[number] for number in found]]
        for key in dict.fromkeys([call[1] for call in indeterminate if call[0] == SINGLE]):
            own = [
                number for number, call in enumerate(indeterminate) if call[0] == SINGLE and call[1] == key
            ]
            wanted = [key_call for call in observers for key_call in _reads_of(key, call)]
            found += [
                own[position]
                for position in ONE_KEY.observable([indeterminate[number][2] for number in own], wanted)
            ]
        return found


def within(key: str, key_range: KeyRange) -> bool:
    """Return whether a key is in a range."""
    return key >= key_range[0] and (not key_range[1] or key < key_range[1])


def touched_by(operation: Operation, known: Iterable[str]) -> list[str]:
    """Return the keys of a multi-key operation. For a range, these are its start and the `known` keys in it."""
    if operation.f == "range":
        return [
            operation.key,
            *[key for key in known if within(key, operation.value) and key != operation.key],
        ]
    return sorted({*operation.value[0], *operation.value[1]})


def written_by(call: Call) -> list[str]:
    """Return the keys that a call which is not pure may change."""
    return [call[1]] if call[0] == SINGLE else [key for key, _ in call[2]]


def _expected_by(call: Call, keys: Iterable[str]) -> dict[str, Any]:
    """Return the values that a multi-key call requires. A range requires that the `keys` it did not find are empty."""
    expected = dict(call[1])
    if call[0] == OBSERVE and call[2] is not None:
        expected |= {key: "" for key in keys if key not in expected and within(key, call[2])}
    return expected


def _matches(current: Any, expected: Any) -> bool:
    return expected != IMPOSSIBLE and current in (expected, ANY, UNTRACKED)


def _keys_of(call: Call, keys: Iterable[str]) -> set[str]:
    """Return the keys that a call reads or writes."""
    if call[0] == SINGLE:
        return {call[1]}
    return {*_expected_by(call, keys), *(written_by(call) if call[0] == TXN else ())}


def _depends_on(call: Call, values: Mapping[str, Any], preferred: set[str]) -> set[str]:
    """Return all keys of a legal call. For an illegal one, return one key that must change first."""
    if call[0] != SINGLE:
        expected = _expected_by(call, values).items()
        if wrong := [key for key, value in expected if not _matches(values.get(key, ""), value)]:
            return {next((key for key in wrong if key in preferred), wrong[0])}
    return _keys_of(call, values)


def _pairs(values: Mapping[str, Any]) -> Pairs:
    return tuple(sorted(values.items()))


def _range_call(key_range: KeyRange, result: Any) -> Call:
    """Return the call for a range read. A truncated result covers only the keys up to the last one returned."""
    (start, end), found = key_range, result["found"]
    if result["more"]:
        end = f"{max(found, default=start)}\0"
    return (OBSERVE, _pairs(found), (start, end))


def _reads_of(key: str, call: Call) -> list[Call]:
    """Return the single-key calls that describe what `call` requires of `key`."""
    if call[0] == SINGLE:
        return [call[2]] if call[1] == key else []
    seen = [(READ, value) for name, value in call[1] if name == key]
    if not seen and call[0] == OBSERVE and call[2] is not None and within(key, call[2]):
        return [(READ, "")]
    return seen


def _writes_of(key: str, call: Call) -> list[Call]:
    """Return the single-key calls that describe what `call` does to `key`."""
    if call[0] == TXN:
        return [(WRITE, value) for name, value in call[2] if name == key]
    return [call[2]] if call[0] == SINGLE and call[1] == key else []


MULTI_KEY = MultiKeyModel()


# Merging and splitting frontiers


def merge_frontiers(frontiers: Mapping[str, Frontier]) -> Frontier:
    """Return the product of independent frontiers. It has no configurations if there would be too many.

    `frontiers` is indexed by key. The name of a multi-key frontier is ignored.
    """
    merged = Frontier(MULTI_KEY, ())
    for name, frontier in frontiers.items():
        merged.add(frontier, *(_to_multi_key(name) if frontier.model is ONE_KEY else (_identity, _identity)))
    merged.configurations = [
        (tuple(sorted(state)), mask, used) for state, mask, used in merged.configurations
    ]
    return merged


def _identity(value: Any) -> Any:
    return value


def _to_multi_key(name: str) -> tuple[Converter, Converter]:
    """Return converters from single-key calls and states to multi-key ones."""
    return lambda call: (SINGLE, name, call), lambda state: ((name, state),)


def _to_single_key(name: str, position: int) -> tuple[Converter, Converter]:
    """Return the inverse converters. Calls for other keys become None."""
    return lambda call: call[2] if call[1] == name else None, lambda state: state[position][1]


def split_frontier(frontier: Frontier) -> dict[str, Frontier] | None:
    """Return a separate frontier for each key, or None while the keys depend on each other."""
    frontier.drop_linearized()
    calls = [*frontier.indeterminate, *[call for _, call, _ in frontier.open.values()]]
    if any(call[0] != SINGLE for call in calls):
        return None
    names = [key for key, _ in frontier.configurations[0][0]]
    parts = {
        name: frontier.project(ONE_KEY, *_to_single_key(name, position))
        for position, name in enumerate(names)
    }
    product_size = prod([len(part.configurations) for part in parts.values()])
    return parts if product_size == len(set(frontier.configurations)) else None
