"""Transactions in Elle's format: `[["r", key, seen], ["append", key, value], ["w", key, value]]`.

The checker builds a dependency graph with write-write (WW), write-read (WR) and read-write (RW) edges, and reports
its cycles under Adya's names (G0, G1c ...). If there are none, it adds real-time or process order and looks again.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from msgspec import Struct

from app.checking.histories.base import Anomaly, Budget, HistoryChecker
from app.checking.histories.cycles import EDGE_LABELS, JUNCTION, REAL_TIME, RW, WW, Graph, anomalies
from app.checking.linearizability.history import ANONYMOUS, FAIL, OK, Operation, Semantics, hashable
from app.i18n import translate

READ = "r"
Version = tuple[Any, Any]
"""(key, value). The values written to a key are unique, so a read identifies its writer."""
Snapshots = dict[int, list[tuple[Any, int | None]]]
"""For each transaction that committed: the keys whose state it is known to have started from, with their last writers."""


class Step(Struct, frozen=True, gc=False):
    """One read or write. `key` is hashable, and `value` is the value written or read."""

    f: str
    key: Any
    value: Any


class Transaction(Struct, frozen=True):
    """A transaction. `number` is its position among those that may have committed."""

    number: int
    operation: Operation
    steps: tuple[Step, ...]

    @property
    def reads(self) -> Iterator[Step]:
        """Its reads, or none if its outcome is unknown."""
        return (step for step in self.steps if step.f == READ and self.operation.outcome == OK)


class Writes:
    """The writer of each version: possibly committed (`committed`), failed (`failed`) or intermediate (`intermediate`)."""

    def __init__(self, transactions: list[Transaction], failed: list[Transaction]) -> None:
        self.committed: dict[Version, Transaction] = {}
        self.failed: dict[Version, Transaction] = {}
        self.intermediate: dict[Version, Transaction] = {}
        for writers, group in ((self.failed, failed), (self.committed, transactions)):
            for transaction in group:
                latest: dict[Any, Version] = {}
                for step in transaction.steps:
                    if step.f == READ:
                        continue
                    version = (step.key, hashable(step.value))
                    if version in writers:
                        raise ValueError(
                            translate("error-duplicate-write", value=repr(step.value), key=repr(step.key))
                        )
                    writers[version] = transaction
                    if step.key in latest:
                        self.intermediate[latest[step.key]] = transaction
                    latest[step.key] = version


class Transactional(HistoryChecker):
    """Base class for the list and register checkers. `write` is the name of the write step."""

    consistency = "strict-serializable"
    functions = ("txn",)
    anomaly_names: tuple[str, ...] = (
        "G0",
        "G1a",
        "G1b",
        "G1c",
        "G-single",
        "G2-item",
        "internal",
        "garbage-read",
    )
    write: str

    def call(self, operation: Operation, semantics: Semantics) -> tuple[Step, ...]:
        has_result = operation.outcome == OK and operation.result is not None
        steps = operation.result if has_result else operation.value
        if not isinstance(steps, list) or not all(self._is_step(step) for step in steps):
            allowed = translate("error-txn-steps", write=self.write)
            raise ValueError(translate("error-txn-value", value=repr(steps), model=self.name, steps=allowed))
        return tuple([Step(f, hashable(key), value) for f, key, value in steps])

    def consistency_of(self, operations: list[Operation]) -> str:
        """Return a weaker model for a history without invocations, which has no real-time order."""
        if _is_timed(operations):
            return self.consistency
        anonymous = all(operation.process == ANONYMOUS for operation in operations)
        return "serializable" if anonymous else "strong-session-serializable"

    def _is_step(self, step: Any) -> bool:
        return isinstance(step, list) and len(step) == 3 and step[0] in (READ, self.write)

    def parse(self, operations: list[Operation], semantics: Semantics) -> tuple[list[Transaction], Writes]:
        """Return the transactions that may have committed, and all writes."""
        transactions: list[Transaction] = []
        failed: list[Transaction] = []
        for operation in operations:
            group = failed if operation.outcome == FAIL else transactions
            group.append(Transaction(len(group), operation, self.call(operation, semantics)))
        return transactions, Writes(transactions, failed)

    def check(self, operations: list[Operation], semantics: Semantics, budget: Budget) -> Iterator[Anomaly]:
        transactions, writes = self.parse(operations, semantics)
        graph = Graph(len(transactions))
        found = list(self.check_reads(transactions, writes, graph))
        cycles, timed = list(cycle_anomalies(graph, transactions)), _is_timed(operations)
        if not cycles:
            if timed:
                _add_real_time_edges(transactions, graph)
            for earlier, later in () if timed else process_order(transactions):
                graph.add(earlier.number, later.number, REAL_TIME)
            self.order_versions(transactions, writes, graph, timed)
            cycles = list(cycle_anomalies(graph, transactions, "-realtime" if timed else "-process"))
        yield from (found + cycles) or self.search(transactions, writes, timed, budget)

    def check_reads(self, transactions: list[Transaction], writes: Writes, graph: Graph) -> Iterator[Anomaly]:
        """Yield the anomalies of individual reads, and add the dependencies to the graph."""
        raise NotImplementedError

    def missed_own_writes(self, transactions: list[Transaction]) -> Iterator[tuple[Transaction, Any]]:
        """Yield the transactions that read a state from before their own write, whatever others wrote, with the key."""
        raise NotImplementedError

    def without_dirty_reads(self, transactions: list[Transaction], writes: Writes) -> list[Transaction]:
        """Return the transactions without the failed writes in their reads, or none if those hide no write order."""
        return []

    def snapshots(self, transactions: list[Transaction], writes: Writes) -> Snapshots:
        """Return what each committed transaction saw. `check_reads` must have found nothing."""
        raise NotImplementedError

    def order_versions(
        self, transactions: list[Transaction], writes: Writes, graph: Graph, timed: bool
    ) -> None:
        """Add the dependencies that follow from real-time order if `timed`, otherwise from process order."""

    def search(
        self, transactions: list[Transaction], writes: Writes, timed: bool, budget: Budget
    ) -> Iterator[Anomaly]:
        """Yield the anomalies that an acyclic graph can hide. There are none if the version order is fully known."""
        yield from ()


def _is_timed(operations: list[Operation]) -> bool:
    """Return whether the history has invocations. Without them, an operation begins and ends at the same event."""
    return all(operation.returned != operation.invoked for operation in operations)


def cycle_anomalies(graph: Graph, transactions: list[Transaction], suffix: str = "") -> Iterator[Anomaly]:
    for name, cycle in anomalies(graph):
        names = [f"T{position}" for position in range(1, len(cycle) + 1)]
        steps = zip(names, cycle, [*names[1:], names[0]], strict=True)
        description = ", ".join(f"{source} {EDGE_LABELS[kind]} {other}" for source, (_, kind), other in steps)
        yield Anomaly(
            name + suffix, description, tuple(transactions[source].operation for source, _ in cycle)
        )


def process_order(transactions: list[Transaction]) -> Iterator[tuple[Transaction, Transaction]]:
    """Pair each transaction with the previous successful one of its process, as (earlier, later)."""
    latest: dict[str | int, Transaction] = {}
    for transaction in transactions:
        process = transaction.operation.process
        if process in latest:
            yield latest[process], transaction
        if transaction.operation.outcome == OK and process != ANONYMOUS:
            latest[process] = transaction


def add_antidependencies(readers: list[Transaction], writers: dict[int, Transaction], graph: Graph) -> None:
    """Make the distinct readers of a version precede all its overwriters, with a linear number of edges."""
    if not graph.antidependencies:
        return
    both = [transaction for transaction in readers if transaction.number in writers]
    for following in both[:2]:
        for transaction in readers:
            graph.add(transaction.number, following.number, RW)
    if both:
        for number in sorted(writers.keys() - {transaction.number for transaction in both}):
            graph.add(both[0].number, number, WW)
    elif readers and writers:
        junction = graph.junction()
        for transaction in readers:
            graph.add(transaction.number, junction, RW)
        for number in writers:
            graph.add(junction, number, JUNCTION)


def check_writer(transaction: Transaction, key: Any, value: Any, writes: Writes) -> Iterator[Anomaly]:
    """Yield an anomaly if the value was written by a failed transaction (G1a) or by none."""
    version = (key, hashable(value))
    if version in writes.committed:
        return
    if version in writes.failed:
        writer = writes.failed[version].operation
        yield Anomaly(
            "G1a",
            translate("error-aborted-read", value=repr(value), key=repr(key)),
            (writer, transaction.operation),
        )
    else:
        yield Anomaly(
            "garbage-read",
            translate("error-unwritten-read", value=repr(value), key=repr(key)),
            (transaction.operation,),
        )


def check_intermediate(transaction: Transaction, key: Any, value: Any, writes: Writes) -> Iterator[Anomaly]:
    """Yield an anomaly if the value was an intermediate write of another transaction (G1b)."""
    writer = writes.intermediate.get((key, hashable(value)))
    if writer is not None and writer is not transaction and (key, hashable(value)) in writes.committed:
        yield Anomaly(
            "G1b",
            translate("error-intermediate-read", value=repr(value), key=repr(key)),
            (writer.operation, transaction.operation),
        )


def _add_real_time_edges(transactions: list[Transaction], graph: Graph) -> None:
    """Add the real-time order edges, omitting those implied by transitivity."""
    events = [(transaction.operation.invoked, 1, transaction.number) for transaction in transactions]
    events += [
        (transaction.operation.returned, 0, transaction.number)
        for transaction in transactions
        if transaction.operation.returned is not None
    ]
    latest: dict[int, None] = {}
    before: dict[int, list[int]] = {}
    for _, begins, number in sorted(events):
        if begins:
            before[number] = list(latest)
            for earlier in latest:
                graph.add(earlier, number, REAL_TIME)
            continue
        for earlier in before.pop(number):
            latest.pop(earlier, None)
        latest[number] = None
