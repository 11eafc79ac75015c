"""Brute-force definitions of the anomaly checkers' consistency models. They share no code with the checkers."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import combinations, product
from typing import Any, NamedTuple

NEVER = 1 << 30


class Call(NamedTuple):
    """An operation. `value` is its result if it succeeded, otherwise its argument."""

    process: int
    f: str
    value: Any
    outcome: str
    start: int
    end: int


def subsets(items: list[Any]) -> Iterator[tuple[Any, ...]]:
    for size in range(len(items) + 1):
        yield from combinations(items, size)


def select(calls: list[Call], f: str, *outcomes: str) -> list[Call]:
    return [call for call in calls if call.f == f and call.outcome in outcomes]


def real_time(one: Call, other: Call) -> bool:
    return one.end < other.start


def same_process(one: Call, other: Call) -> bool:
    return one.process == other.process and one.end < other.start


def unordered(one: Call, other: Call) -> bool:
    return False


def serializable(calls: list[Call], precedes: Callable[[Call, Call], bool] = real_time) -> bool:
    """Execute every order of the successful transactions and of every subset of the indeterminate ones."""

    def completes(rest: list[Call], state: dict[str, Any]) -> bool:
        return not rest or any(
            (after := execute(call, state)) is not None
            and completes([other for other in rest if other is not call], after)
            for call in rest
            if not any(precedes(other, call) for other in rest)
        )

    certain = select(calls, "txn", "ok")
    return any(completes([*certain, *some], {}) for some in subsets(select(calls, "txn", "info")))


def execute(call: Call, state: dict[str, Any]) -> dict[str, Any] | None:
    state = dict(state)
    for f, key, value in call.value:
        if f == "w":
            state[key] = value
        elif f == "append":
            state[key] = [*state.get(key, []), value]
        elif call.outcome == "ok" and (value or None) != state.get(key):
            return None
    return state


def _commits(calls: list[Call], step: Callable[[Call, list[Call]], bool]) -> Iterator[list[Call]]:
    """Yield each commit order in which `step` accepts every transaction after those before it."""

    def extend(order: list[Call], rest: list[Call]) -> Iterator[list[Call]]:
        if all(call.outcome == "info" for call in rest):
            yield order
        for call in rest:
            if step(call, order):
                yield from extend([*order, call], [other for other in rest if other is not call])

    return extend([], select(calls, "txn", "ok", "info"))


def _states(order: list[Call]) -> list[dict[str, Any]]:
    """Return the state before the first commit and after each."""
    states: list[dict[str, Any]] = [{}]
    for call in order:
        states.append(execute(call._replace(outcome="info"), states[-1]) or {})
    return states


def _written(call: Call) -> set[Any]:
    return {key for f, key, _ in call.value if f != "r"}


def snapshot_isolated(calls: list[Call]) -> bool:
    """Each transaction reads one earlier state, and no commit since then wrote one of its keys."""

    def has_snapshot(call: Call, order: list[Call]) -> bool:
        return any(
            execute(call, state) is not None
            and not any(_written(call) & _written(other) for other in order[at:])
            for at, state in enumerate(_states(order))
        )

    return next(_commits(calls, has_snapshot), None) is not None


def _misses(steps: list[Any], at: int, own: list[Any]) -> bool:
    """Return whether a read lacks an own append, or returns a value that cannot follow the last own write."""
    _, key, value = steps[at]
    if own[-1][0] == "append":
        return any(element not in (value or ()) for _, _, element in own)
    if not any(f == "w" and other == key for f, other, _ in steps[at:]):
        return bool(value != own[-1][2])
    return value is None or value in [
        seen for _, other, seen in steps[: steps.index(own[-1])] if other == key
    ]


def read_committed(calls: list[Call]) -> bool:
    """Each read sees an earlier committed state, or the transaction's own writes so far. None misses those."""

    def reads_committed(call: Call, order: list[Call]) -> bool:
        states = _states(order)
        for at, (f, key, value) in enumerate(call.value):
            if (
                f == "r"
                and call.outcome == "ok"
                and (value or None) not in [state.get(key) for state in states]
            ):
                return False
            own = [step for step in call.value[:at] if step[0] != "r" and step[1] == key]
            if f == "r" and call.outcome == "ok" and own and _misses(call.value, at, own):
                return False
            states.append(_states([*order, call._replace(value=call.value[: at + 1])])[-1])
        return True

    return next(_commits(calls, reads_committed), None) is not None


def shows_something(model: str, calls: list[Call]) -> bool:
    """Return whether a history without anomalies says anything about its service."""
    succeeded = [call for call in calls if call.outcome == "ok"]
    reads = [call for call in succeeded if call.f in ("read", "dequeue", "drain")]
    changes = [call for call in succeeded if call not in reads]
    if model in ("set", "queue"):
        results = [[read.value] if read.f == "dequeue" else read.value for read in reads]
        return any(change.value in result for change in changes for result in results)
    if model in ("counter", "bank"):
        return any(not changes or any(change.start < read.end for change in changes) for read in reads)
    return bool(succeeded)


def eventual_set(calls: list[Call]) -> bool:
    """Each read is the result of some additions begun by then. The last contains all that was known before it."""
    reads, adds = select(calls, "read", "ok"), select(calls, "add", "ok", "info")
    last = max(reads, key=lambda read: read.start)
    known = {add.value for add in adds if add.end < last.start}
    known |= {element for read in reads if read.end < last.start for element in read.value}
    return known <= set(last.value) and all(
        any(
            sorted({add.value for add in some}) == sorted(read.value)
            for some in subsets([add for add in adds if add.start < read.end])
        )
        for read in reads
    )


def regular_counter(calls: list[Call]) -> bool:
    """Each read is the sum of additions that include all completed before it and none begun after it."""
    adds = select(calls, "add", "ok", "info")
    return all(
        any(
            sum(add.value for add in some) == read.value
            and all(add.start < read.end for add in some)
            and all(add in some for add in adds if add.end < read.start)
            for some in subsets(adds)
        )
        for read in select(calls, "read", "ok")
    )


def exactly_once_queue(calls: list[Call]) -> bool:
    """Try every assignment of enqueues to the operations that took them, or to none."""
    takes = [call for call in calls if call.f != "enqueue" and call.outcome != "fail"]
    puts = select(calls, "enqueue", "ok", "info")
    empty = [take for take in takes if take.outcome == "ok" and (take.f == "drain" or take.value is None)]

    def destinations(put: Call) -> list[Call | None]:
        may_remain = not any(put.end < take.start for take in empty)
        return [*[take for take in takes if put.start < take.end], *[None] * may_remain]

    def explains(take: Call, values: list[int]) -> bool:
        if take.outcome == "info":
            return take.f == "drain" or len(values) <= 1
        return sorted(values) == (
            sorted(take.value) if take.f == "drain" else [take.value] * bool(take.value)
        )

    return any(
        all(
            explains(take, [put.value for put, to in zip(puts, choice, strict=True) if to is take])
            for take in takes
        )
        for choice in product(*map(destinations, puts))
    )


def conserved_bank(calls: list[Call]) -> bool:
    """Each read is one of the ways to split some fixed total between the two accounts."""
    return any(
        all(
            read.value in [{"a": share, "b": total - share} for share in range(total + 1)]
            for read in select(calls, "read", "ok")
        )
        for total in range(20)
    )
