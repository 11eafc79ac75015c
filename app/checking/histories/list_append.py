"""Transactions over append-only lists, where each read reveals the order of all earlier writes.

A version is a (key, appended element) pair. The dependencies between transactions are write-write (WW), write-read
(WR) and read-write (RW). `Transactional` looks for cycles among them.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from app.checking.histories.base import Anomaly
from app.checking.histories.cycles import RW, WR, WW, Graph
from app.checking.histories.transactions import (
    READ,
    Snapshots,
    Step,
    Transaction,
    Transactional,
    Writes,
    add_antidependencies,
    check_intermediate,
    check_writer,
)
from app.checking.linearizability.history import OK, hashable
from app.i18n import translate

SHOWN_MAX = 8


class ListAppend(Transactional):
    """Reports anomalies by their Elle names. A key's version order is taken from its longest read."""

    name = "list-append"
    anomaly_names = (
        *Transactional.anomaly_names,
        "future-read",
        "dirty-update",
        "duplicate-elements",
        "incompatible-order",
    )
    write = "append"

    def call(self, operation: Any, semantics: Any) -> Any:
        steps = super().call(operation, semantics)
        for step in steps:
            if step.f == READ and not isinstance(step.value, list | None):
                raise ValueError(translate("error-list-read", key=repr(step.key), value=repr(step.value)))
        return steps

    def check_reads(self, transactions: list[Transaction], writes: Writes, graph: Graph) -> Iterator[Anomaly]:
        longest: dict[Any, tuple[list[Any], Transaction]] = {}
        for transaction in transactions:
            yield from _check_internal(transaction)
            for read in transaction.reads:
                value = read.value or []
                if value:
                    yield from check_writer(transaction, read.key, value[-1], writes)
                if read.key not in longest or len(value) > len(longest[read.key][0]):
                    longest[read.key] = value, transaction
        for key, (value, transaction) in longest.items():
            yield from _check_version_order(transaction, key, value, writes)
        for transaction in transactions:
            for read in transaction.reads:
                longest_value, other = longest[read.key]
                state = read.value or []
                if state != longest_value[: len(state)]:
                    description = translate(
                        "error-list-prefix",
                        key=repr(read.key),
                        one=_abbreviate(state),
                        other=_abbreviate(longest_value),
                    )
                    yield Anomaly("incompatible-order", description, (transaction.operation, other.operation))
                    # Read uncommitted allows that order, but not every element.
                    if not graph.antidependencies:
                        yield from _check_version_order(transaction, read.key, state, writes)
                elif state:
                    yield from check_intermediate(transaction, read.key, state[-1], writes)
        lists = {key: value for key, (value, _) in longest.items()}
        yield from _check_append_order(transactions, longest)
        _add_dependencies(transactions, lists, writes, graph)

    def missed_own_writes(self, transactions: list[Transaction]) -> Iterator[tuple[Transaction, Any]]:
        for transaction in transactions:
            appended: dict[Any, list[Any]] = {}
            for step in transaction.steps if transaction.operation.outcome == OK else ():
                if step.f != READ:
                    appended.setdefault(step.key, []).append(step.value)
                elif any(element not in (step.value or ()) for element in appended.get(step.key, ())):
                    yield transaction, step.key

    def without_dirty_reads(self, transactions: list[Transaction], writes: Writes) -> list[Transaction]:
        def clean(step: Step) -> Step:
            if step.f != READ or not writes.failed:
                return step
            kept = [one for one in step.value or () if (step.key, hashable(one)) in writes.committed]
            return Step(READ, step.key, kept)

        return [Transaction(one.number, one.operation, tuple(map(clean, one.steps))) for one in transactions]

    def snapshots(self, transactions: list[Transaction], writes: Writes) -> Snapshots:
        """An observed append also shows which state its transaction started from."""
        found: Snapshots = {one.number: [] for one in transactions if one.operation.outcome == OK}
        longest: dict[Any, list[Any]] = {}
        for transaction in transactions:
            for read in transaction.reads:
                value = read.value or []
                longest[read.key] = max(longest.get(read.key, []), value, key=len)
                writer = writes.committed[read.key, hashable(value[-1])].number if value else None
                if writer != transaction.number:
                    found[transaction.number].append((read.key, writer))
        for key, value in longest.items():
            writers = [writes.committed[key, hashable(element)].number for element in value]
            for before, number in zip([None, *writers], writers, strict=False):
                if before != number:
                    found.setdefault(number, []).append((key, before))
        return found


def _check_internal(transaction: Transaction) -> Iterator[Anomaly]:
    """Yield the reads that contradict the transaction's own steps."""
    known: dict[Any, list[Any]] = {}
    added: dict[Any, list[Any]] = {}
    later = [(step.key, step.value) for step in transaction.steps if step.f != READ]
    for step in transaction.steps:
        if step.f != READ:
            added.setdefault(step.key, []).append(step.value)
            later.pop(0)
            continue
        if transaction.operation.outcome != OK:
            continue
        state, own = step.value or [], added.get(step.key, [])
        expected = known[step.key] + own if step.key in known else [*state[: len(state) - len(own)], *own]
        if state != expected:
            description = translate("error-list-internal", key=repr(step.key), value=_abbreviate(state))
            yield Anomaly("internal", description, (transaction.operation,))
        if any(key == step.key and value in state for key, value in later):
            yield Anomaly(
                "future-read", translate("error-list-future", key=repr(step.key)), (transaction.operation,)
            )
        known[step.key], added[step.key] = state, []


def _check_version_order(
    transaction: Transaction, key: Any, value: list[Any], writes: Writes
) -> Iterator[Anomaly]:
    """Yield the anomalies in a key's version order."""
    versions = [(key, hashable(element)) for element in value]
    if len({*versions}) < len(versions):
        yield Anomaly(
            "duplicate-elements", translate("error-list-duplicate", key=repr(key)), (transaction.operation,)
        )
    for element in value[:-1]:
        yield from check_writer(transaction, key, element, writes)
    first_failed = next(
        (
            position
            for position, version in enumerate(versions)
            if version in writes.failed and version not in writes.committed
        ),
        len(versions),
    )
    overwriter = next(
        (writes.committed[version] for version in versions[first_failed:] if version in writes.committed),
        None,
    )
    if overwriter is not None:
        failed = writes.failed[versions[first_failed]]
        description = translate("error-list-dirty", key=repr(key), value=repr(value[first_failed]))
        yield Anomaly("dirty-update", description, (failed.operation, overwriter.operation))


def _check_append_order(
    transactions: list[Transaction], longest: dict[Any, tuple[list[Any], Transaction]]
) -> Iterator[Anomaly]:
    """Yield the reads that contain an append without the preceding append of the same transaction before it."""
    positions = {
        (key, hashable(element)): position
        for key, (value, _) in longest.items()
        for position, element in enumerate(value)
    }
    for transaction in transactions:
        previous: dict[Any, Any] = {}
        for step in transaction.steps:
            if step.f == READ:
                continue
            position = positions.get((step.key, hashable(step.value)))
            if position is not None and step.key in previous:
                earlier = previous[step.key]
                if positions.get((step.key, hashable(earlier)), position) >= position:
                    description = translate(
                        "error-list-missing",
                        key=repr(step.key),
                        value=repr(step.value),
                        earlier=repr(earlier),
                    )
                    yield Anomaly(
                        "incompatible-order",
                        description,
                        (transaction.operation, longest[step.key][1].operation),
                    )
            previous[step.key] = step.value


def _unobserved_writers(lists: dict[Any, list[Any]], writes: Writes) -> dict[Any, dict[int, Transaction]]:
    """Return, by key, the committed transactions with an append that no read contains."""
    seen = {(key, hashable(element)) for key, value in lists.items() for element in value}
    observed = {writes.committed[version].number for version in seen if version in writes.committed}
    writers: dict[Any, dict[int, Transaction]] = {}
    for version, writer in writes.committed.items():
        if version not in seen and (writer.operation.outcome == OK or writer.number in observed):
            writers.setdefault(version[0], {})[writer.number] = writer
    return writers


def _add_dependencies(
    transactions: list[Transaction], lists: dict[Any, list[Any]], writes: Writes, graph: Graph
) -> None:
    """Add all dependencies. Unobserved appends follow the longest read of their key, in any order."""
    orders = {
        key: [writes.committed.get((key, hashable(element))) for element in value]
        for key, value in lists.items()
    }
    for order in orders.values():
        for before, after in pairwise(order):
            if before is not None and after is not None:
                graph.add(before.number, after.number, WW)
    last_readers: dict[Any, dict[int, Transaction]] = {key: {} for key in orders}
    for transaction in transactions:
        for read in transaction.reads:
            order, length = orders[read.key], len(read.value or [])
            if length and (writer := order[length - 1]) is not None:
                graph.add(writer.number, transaction.number, WR)
            if length == len(order):
                last_readers[read.key][transaction.number] = transaction
            elif (following := order[length]) is not None:
                graph.add(transaction.number, following.number, RW)
    for key, writers in _unobserved_writers(lists, writes).items():
        if orders.get(key) and (last := orders[key][-1]) is not None:
            for number in writers:
                graph.add(last.number, number, WW)
        add_antidependencies(list(last_readers.get(key, {}).values()), writers, graph)


def _abbreviate(value: list[Any]) -> str:
    return repr(value) if len(value) <= SHOWN_MAX else f"[... {', '.join(map(repr, value[-SHOWN_MAX:]))}]"
