"""A Multi-Paxos cluster with clients under random faults."""

from __future__ import annotations

from typing import Any

from app.checking.invariants import Checker
from app.consensus import client as client_room
from app.consensus.client import ClientMachine, ClientSettings, OperationEnded, OperationInvoked
from app.consensus.multipaxos.view import view
from app.consensus.session import SessionSettings
from app.simulation.randomness import Stream, stream
from tests.consensus.cluster import Cluster, new_machine
from tests.consensus.fold import fold

CLIENTS = ClientSettings(
    per_1000_s=150_000,
    sessions=3,
    session=SessionSettings(retry_us=30_000, busy_us=10_000, timeout_us=400_000),
)


class Trial:
    """A cluster and a client under random faults, checked after every instant."""

    def __init__(self, seed: int, size: int, **cluster: Any) -> None:
        self.rng: Stream = stream(seed, "faults")
        self.cluster = Cluster(size, seed, **cluster)
        rng = stream(seed, "client")
        self.cluster.add("w1", lambda node: ClientMachine("w1", self.cluster.names, CLIENTS, rng))
        self.checker = Checker()
        self.state: dict[str, dict[str, Any]] = {}
        self.checked_count = 0
        self.instants = 0

    def check(self) -> None:
        cluster = self.cluster
        for entry in cluster.entries[self.checked_count :]:
            verdicts = self.checker.on_entry(entry)
            assert not verdicts, f"{verdicts[0]} at {entry}"
            fold(self.state, entry.changes())
        self.checked_count = len(cluster.entries)
        self.instants += 1
        if self.instants % 100 == 0:
            self.compare_states()

    def compare_states(self) -> None:
        """Assert that the folded events match node state and that equal logs produced equal states."""
        cluster = self.cluster
        seen: dict[str, dict[str, Any]] = {}
        states: dict[int, Any] = {}
        for name in cluster.names:
            replica, disk = cluster.nodes[name].process, cluster.nodes[name].disk
            fold(seen, view(name, replica, disk))
            if replica is not None:
                state = replica.learner.machine.snapshot()
                assert states.setdefault(replica.applied, state) == state, (
                    f"states differ at {replica.applied}"
                )
        fold(seen, client_room.view("w1", cluster.nodes["w1"].process))
        for kind in ("vote", "memory"):
            assert self.state.get(kind, {}) == seen.get(kind, {}), kind
        for name, fields in seen.get("node", {}).items():
            assert self.state["node"][name]["promised"] == fields["promised"]

    def inject_fault(self) -> None:
        """Inject or repair one random fault."""
        cluster, rng = self.cluster, self.rng
        name = rng.pick(cluster.names)
        fault = rng.uniform_int(0, 9)
        if fault <= 2:
            # Prefer nodes with unsynced writes, which expose durability bugs.
            busy = [other for other in cluster.names if cluster.nodes[other].unsynced]
            cluster.kill(rng.pick(busy) if busy else name)
        elif fault <= 5:
            for other in cluster.names:
                if cluster.nodes[other].process is None and rng.uniform_int(0, 2):
                    cluster.restart(other)
        elif fault == 6:
            cluster.isolate(*rng.shuffle(cluster.names)[: rng.uniform_int(1, len(cluster.names) // 2)])
        elif fault == 7:
            cluster.cut.add((name, rng.pick(cluster.names)))
        elif fault == 8:
            cluster.loss, cluster.duplication = rng.uniform_int(0, 300), rng.uniform_int(0, 200)
        else:
            cluster.heal()

    def run(self, faults: int) -> None:
        cluster = self.cluster.start()
        for _ in range(faults):
            cluster.run(self.rng.uniform_int(1_000, 120_000), self.check)
            self.inject_fault()

    def recover(self) -> None:
        """Repair all faults and assert that a leader is elected and every replica catches up."""
        cluster = self.cluster
        cluster.heal()
        cluster.loss = cluster.duplication = 0
        for name in cluster.names:
            cluster.restart(name)
        cluster.run(2_500_000, self.check)
        applied = [cluster.replica(name).applied for name in cluster.names]
        assert len(cluster.leaders()) == 1
        assert max(applied) - min(applied) < 40, applied
        assert cluster.nodes["w1"].process.busy <= 3
        before = max(applied)
        cluster.run(200_000, self.check)
        assert max(cluster.replica(name).applied for name in cluster.names) > before
        self.compare_states()
        self.check_history()

    def check_history(self) -> None:
        """Assert that the client history is linearizable.

        Every response must match a single server that applies the log in order, and that order must respect real
        time. A read may appear in the log twice, in which case either position is valid.
        """
        table = new_machine()
        responses: dict[tuple[str, int], list[tuple[tuple[int, int], Any, Any]]] = {}
        for slot, value in sorted(self.cluster.announced.items()):
            for index, request in enumerate(value):
                outcome = table.apply(slot, request)
                given = responses.setdefault((request.client, request.number), [])
                if request.op.READ_ONLY or not given:
                    given.append(((slot, index), outcome.status, outcome.result))
        started: dict[tuple[str, int], tuple[int, int]] = {}
        latest_ended = (0, 0)
        for entry in self.cluster.entries:
            event: Any = entry.event
            if type(event) is OperationInvoked:
                started[event.session, event.number] = latest_ended
            elif type(event) is OperationEnded and event.status != "unknown":
                positions = [
                    position
                    for position, *response in responses[event.session, event.number]
                    if response == [event.status, event.result]
                    and position > started[event.session, event.number]
                ]
                assert positions, f"{event} matches no log position after the operations that preceded it"
                latest_ended = max(latest_ended, positions[0])
