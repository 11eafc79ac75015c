"""Transactions over read-write registers, whose version order is only partly known.

A version is a (key, value) pair, and the value None is the initial state. The known write-read (WR) and read-write
(RW) dependencies are checked for cycles first. If no anomaly is found, `SerialOrderSearch` decides.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator
from itertools import accumulate
from math import inf
from typing import Any

from app.checking.histories.base import Anomaly, Budget, InconclusiveError
from app.checking.histories.cycles import RW, WR, WW, Graph, components
from app.checking.histories.serial_order import INITIAL, Access, SerialOrderSearch
from app.checking.histories.transactions import (
    READ,
    Snapshots,
    Step,
    Transaction,
    Transactional,
    Version,
    Writes,
    add_antidependencies,
    check_intermediate,
    check_writer,
    process_order,
)
from app.checking.linearizability.history import OK, Operation, Semantics, hashable
from app.i18n import translate


class RwRegister(Transactional):
    """Anomalies by Elle's names, or `no-serial-order` if only the exact search finds the violation.

    The version order is inferred from the initial state, from writes that follow reads, and from real-time or process order.
    """

    name = "rw-register"
    anomaly_names = (*Transactional.anomaly_names, "future-read", "lost-update", "no-serial-order")
    write = "w"

    def call(self, operation: Operation, semantics: Semantics) -> tuple[Step, ...]:
        """Return the steps, with null for the initial value: `init`, or its entry for the key if it is a map."""
        steps, init = super().call(operation, semantics), semantics.init
        if init is None:
            return steps
        initial = [init.get(str(step.key)) if isinstance(init, dict) else init for step in steps]
        return tuple(
            Step(step.f, step.key, None) if hashable(step.value) == hashable(value) else step
            for step, value in zip(steps, initial, strict=True)
        )

    def check_reads(self, transactions: list[Transaction], writes: Writes, graph: Graph) -> Iterator[Anomaly]:
        for transaction in transactions:
            if graph.antidependencies:
                yield from _check_reads(transaction, writes)
            elif transaction.operation.outcome == OK:
                yield from _check_unrepeatable_reads(transaction, writes, graph)
        writers = _writers(transactions)
        for version, readers in _readers(transactions).items():
            if version[1] is None and version in writes.committed:
                raise InconclusiveError(translate("error-initial-write", key=repr(version[0])))
            yield from _add_version_dependencies(version, readers, writers.get(version[0], {}), writes, graph)

    def missed_own_writes(self, transactions: list[Transaction]) -> Iterator[tuple[Transaction, Any]]:
        """Order the versions: a write follows what its transaction has seen, and precedes what that reads later."""
        numbers: dict[Version, int] = {}
        order, later_reads = Graph(0), []
        for transaction in transactions:
            seen: dict[Any, list[int]] = {}
            written: dict[Any, int] = {}
            for step in transaction.steps if transaction.operation.outcome == OK else ():
                if (version := (step.key, hashable(step.value))) not in numbers:
                    numbers[version] = order.junction()
                number = numbers[version]
                if step.f != READ:
                    for earlier in seen.pop(step.key, ()):
                        order.add(earlier, number, WW)
                    written[step.key] = number
                elif written.get(step.key, number) != number:
                    order.add(written[step.key], number, WW)
                    later_reads.append((transaction, step, written[step.key], number))
                seen.setdefault(step.key, []).append(number)
        cycle_of = {number: index for index, cycle in enumerate(components(order, WW)) for number in cycle}
        for transaction, step, own, read in later_reads:
            if step.value is None or (own in cycle_of and cycle_of[own] == cycle_of.get(read)):
                yield transaction, step.key

    def snapshots(self, transactions: list[Transaction], writes: Writes) -> Snapshots:
        found: Snapshots = {one.number: [] for one in transactions if one.operation.outcome == OK}
        for version, readers in _readers(transactions).items():
            writer = None if version[1] is None else writes.committed[version].number
            if writer is not None:
                found.setdefault(writer, [])
            for reader in readers:
                found[reader.number].append((version[0], writer))
        return found

    def order_versions(
        self, transactions: list[Transaction], writes: Writes, graph: Graph, timed: bool
    ) -> None:
        """Make the readers of each version precede a write that is known to be later."""
        later = {key: _LaterWrites(list(writers.values())) for key, writers in _writers(transactions).items()}
        for version, readers in _readers(transactions).items():
            writer = writes.committed.get(version)
            if writer is None:
                continue
            if timed:
                following = later[version[0]].invoked_after(min(map(_returned, (writer, *readers))))
            else:
                following = later[version[0]].next_of_process.get(writer.number)
            if following is not None and following is not writer:
                for reader in readers:
                    graph.add(reader.number, following.number, RW)

    def search(
        self, transactions: list[Transaction], writes: Writes, timed: bool, budget: Budget
    ) -> Iterator[Anomaly]:
        observed = {
            writes.committed[version].number
            for version in _readers(transactions)
            if version in writes.committed
        }
        # A transaction of unknown outcome that nobody observed may as well have failed.
        committed = [
            transaction
            for transaction in transactions
            if transaction.operation.outcome == OK or transaction.number in observed
        ]
        previous = (
            {} if timed else {later.number: earlier.number for earlier, later in process_order(committed)}
        )
        committed.sort(key=_returned)
        position = {transaction.number: index for index, transaction in enumerate(committed)}
        accesses = [
            Access(
                transaction.operation.invoked if timed else -inf,
                _returned(transaction),
                [
                    (
                        key,
                        INITIAL if value is None else position[writes.committed[key, hashable(value)].number],
                    )
                    for key, value in _external_reads(transaction).items()
                ],
                list({step.key: None for step in transaction.steps if step.f != READ}),
                [position[previous[transaction.number]]] if transaction.number in previous else (),
            )
            for transaction in committed
        ]
        involved = [committed[index].operation for index in SerialOrderSearch(accesses, budget).run()]
        if involved:
            involved.sort(key=lambda operation: operation.invoked)
            yield Anomaly("no-serial-order", translate("error-no-serial-order"), tuple(involved))


class _LaterWrites:
    """The successful writers of one key, indexed by time and by process."""

    def __init__(self, writers: list[Transaction]) -> None:
        writers = [transaction for transaction in writers if transaction.operation.outcome == OK]
        self.next_of_process = {earlier.number: later for earlier, later in process_order(writers)}
        self._invoked = [transaction.operation.invoked for transaction in writers]
        self._first_to_return = list(accumulate(reversed(writers), lambda *pair: min(pair, key=_returned)))[
            ::-1
        ]

    def invoked_after(self, moment: float) -> Transaction | None:
        """Return the writer that completed first among those invoked after a moment."""
        index = bisect_right(self._invoked, moment)
        return self._first_to_return[index] if index < len(self._invoked) else None


def _returned(transaction: Transaction) -> float:
    return inf if transaction.operation.returned is None else transaction.operation.returned


def _external_reads(transaction: Transaction) -> dict[Any, Any]:
    """Return the value of each key that a successful transaction read before writing it."""
    first: dict[Any, Step] = {}
    for step in transaction.steps if transaction.operation.outcome == OK else ():
        first.setdefault(step.key, step)
    return {key: step.value for key, step in first.items() if step.f == READ}


def _readers(transactions: list[Transaction]) -> dict[Version, list[Transaction]]:
    readers: dict[Version, list[Transaction]] = {}
    for transaction in transactions:
        for key, value in _external_reads(transaction).items():
            readers.setdefault((key, hashable(value)), []).append(transaction)
    return readers


def _writers(transactions: list[Transaction]) -> dict[Any, dict[int, Transaction]]:
    writers: dict[Any, dict[int, Transaction]] = {}
    for transaction in transactions:
        for step in transaction.steps:
            if step.f != READ:
                writers.setdefault(step.key, {})[transaction.number] = transaction
    return writers


def _check_reads(transaction: Transaction, writes: Writes) -> Iterator[Anomaly]:
    """Yield the anomalies that the reads of one transaction show by themselves."""
    values: dict[Any, Any] = {}
    for step in transaction.steps if transaction.operation.outcome == OK else ():
        if step.f != READ:
            values[step.key] = step.value
        elif hashable(step.value) != hashable(expected := values.setdefault(step.key, step.value)):
            description = translate(
                "error-register-internal", key=repr(step.key), value=repr(step.value), expected=repr(expected)
            )
            yield Anomaly("internal", description, (transaction.operation,))
    for key, value in _external_reads(transaction).items():
        if value is None:
            continue
        if writes.committed.get((key, hashable(value))) is transaction:
            yield Anomaly(
                "future-read",
                translate("error-register-future", value=repr(value), key=repr(key)),
                (transaction.operation,),
            )
        yield from check_writer(transaction, key, value, writes)
        yield from check_intermediate(transaction, key, value, writes)


def _check_unrepeatable_reads(transaction: Transaction, writes: Writes, graph: Graph) -> Iterator[Anomaly]:
    """Check every read and add its dependency, for models in which two reads of a key may differ.

    As in Maelstrom, a transaction's write is assumed to follow the versions that it has read before. It precedes those
    that it reads afterwards, unless that read has missed it.
    """
    last_write = {step.key: at for at, step in enumerate(transaction.steps) if step.f != READ}
    written: dict[Version, None] = {}
    for at, step in enumerate(transaction.steps):
        version = (step.key, hashable(step.value))
        if step.f != READ:
            written[version] = None
        if step.value is None or version in written:
            continue
        writer = writes.committed.get(version)
        if writer is transaction:
            description = translate("error-register-future", value=repr(step.value), key=repr(step.key))
            yield Anomaly("future-read", description, (transaction.operation,))
        yield from check_writer(transaction, step.key, step.value, writes)
        yield from check_intermediate(transaction, step.key, step.value, writes)
        if writer is not None:
            graph.add(writer.number, transaction.number, WR)
            if step.key in last_write and version not in writes.intermediate and version not in writes.failed:
                order = writer.number, transaction.number
                graph.add(*(order if last_write[step.key] > at else order[::-1]), WW)


def _add_version_dependencies(
    version: Version,
    readers: list[Transaction],
    writers: dict[int, Transaction],
    writes: Writes,
    graph: Graph,
) -> Iterator[Anomaly]:
    """Add the dependencies of a version's readers, and yield any lost update."""
    key, value = version
    writer = writes.committed.get(version)
    if writer is not None:
        for transaction in readers:
            graph.add(writer.number, transaction.number, WR)
    updaters = [transaction for transaction in readers if transaction.number in writers]
    if len(updaters) > 1:
        description = translate("error-lost-update", value=repr(value), key=repr(key))
        yield Anomaly("lost-update", description, tuple(transaction.operation for transaction in updaters))
    overwriters = writers if value is None else {transaction.number: transaction for transaction in updaters}
    add_antidependencies(readers, overwriters, graph)
