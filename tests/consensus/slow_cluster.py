"""Search for planted bugs in small clusters by injecting their trigger faults at random and running every checker."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.checking.verdict import INVALID
from app.consensus.client import ClientMachine, ClientSettings
from app.consensus.multipaxos.assembly import parts_with
from app.consensus.multipaxos.settings import Settings
from app.consensus.planted_bug import PlantedBug
from app.consensus.session import SessionSettings
from app.simulation.randomness import Stream, stream
from app.vocabulary.base import Message, Moment
from tests.consensus.clocks import ClockedCluster
from tests.consensus.cluster import QUICK

CLIENTS = ClientSettings(
    per_1000_s=60_000,
    sessions=2,
    keys=2,
    get_pct=40,
    cas_pct=10,
    session=SessionSettings(retry_us=30_000, busy_us=10_000, timeout_us=200_000),
)
BASE_DELAY_US, BASE_FSYNC_US = (1_000, 5_000), 4_000


class SlowCluster(ClockedCluster):
    """A cluster with slow links and disks. `link_delays_us` maps (src, dst) to a delay; `fsync_times_us` maps a
    node to its fsync time.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        self.link_delays_us: dict[tuple[str, str], tuple[int, int]] = {}
        self.fsync_times_us: dict[str, int] = {}
        super().__init__(*args, **kwargs)

    def send(self, src: str, dst: str, message: Message, cause: int) -> None:
        usual, self.delay_us = self.delay_us, self.link_delays_us.get((src, dst), self.delay_us)
        super().send(src, dst, message, cause)
        self.delay_us = usual

    def perform(self, name: str, effects: Any, cause: int) -> None:
        usual, self.fsync_us = self.fsync_us, self.fsync_times_us.get(name, BASE_FSYNC_US)
        super().perform(name, effects, cause)
        self.fsync_us = usual


class BugSearch:
    """A cluster with one planted bug, two clients and the faults that trigger the bug."""

    def __init__(self, bug: PlantedBug, seed: int, size: int, clients: int = 2) -> None:
        size = bug.replicas or size
        self.rng: Stream = stream(seed, "faults")
        self.settings: Settings = replace(QUICK, **dict(bug.needs))
        self.faults = bug.provoked_by
        switches = (bug.id,) if bug.id else ()
        spares = 1 if "add-replica" in self.faults else 0
        self.cluster = SlowCluster(
            size, seed, self.settings, BASE_DELAY_US, BASE_FSYNC_US, switches=switches, spares=spares
        )
        self.recorder = parts_with(switches).recorder
        self.clients = tuple(f"w{number}" for number in range(1, clients + 1))
        for name in self.clients:
            self.cluster.add(name, self._client(name, stream(seed, name)))
        self.checker, self.history = Checker(), LiveHistory()
        self.checked_count = 0
        self.failed_checks: list[str] = []

    def _client(self, name: str, rng: Stream) -> Callable[[Any], ClientMachine]:
        names = self.cluster.names
        return lambda node: ClientMachine(name, names, CLIENTS, rng, recorder=self.recorder)

    def run(self, faults: int = 40) -> list[str]:
        """Return the failed checks in order. The run stops soon after the first failure."""
        self.cluster.start()
        for _ in range(faults):
            self.cluster.run(self.rng.uniform_int(1_000, 120_000))
            self._check()
            if self.failed_checks:
                return self.failed_checks
            self._inject_fault()
        self.failed_checks += [verdict.check for verdict in self.history.finish(len(self.cluster.entries))]
        return self.failed_checks

    def _check(self) -> None:
        entries = self.cluster.entries
        for entry in entries[self.checked_count :]:
            for verdict in self.checker.on_entry(entry) + self.history.on_entry(entry):
                if verdict.status == INVALID:
                    self.failed_checks.append(verdict.check)
        self.checked_count = len(entries)

    # Faults

    def _inject_fault(self) -> None:
        """Inject a random fault or repair the cluster."""
        if not self.faults or self.rng.uniform_int(0, 2) == 0:
            return self._repair()
        _FAULTS[self.rng.pick(self.faults)](self)
        return None

    def _victim(self) -> str:
        """Pick a node, preferring the leader and then nodes with unsynced writes, where bugs are most likely to show."""
        cluster, rng = self.cluster, self.rng
        busy = [name for name in cluster.names if cluster.nodes[name].unsynced]
        for likely in (cluster.leaders(), busy):
            if likely and rng.uniform_int(0, 1):
                return str(rng.pick(likely))
        return str(rng.pick(cluster.names))

    def _repair(self) -> None:
        cluster = self.cluster
        for name in cluster.names:
            if name in cluster.paused:
                cluster.resume(name)
            cluster.restart(name)
        cluster.heal()
        cluster.loss = cluster.duplication = 0
        cluster.link_delays_us, cluster.fsync_times_us = {}, {}

    def _kill(self) -> None:
        """Kill a node and often restart it soon, because many bugs are in recovery."""
        name = self._victim()
        self.cluster.kill(name)
        if self.rng.uniform_int(0, 1):
            self.cluster.run(self.rng.uniform_int(1, 20_000))
            self.cluster.restart(name)

    def _partition(self) -> None:
        rng, names = self.rng, self.cluster.names
        away = [self._victim(), *rng.shuffle(names)[: rng.uniform_int(0, len(names) // 2)]]
        self.cluster.isolate(*away, *rng.shuffle(self.clients)[: rng.uniform_int(0, len(self.clients))])

    def _cut(self) -> None:
        one, other = self.rng.shuffle(self.cluster.names)[:2]
        self.cluster.cut.add((one, other))
        if self.rng.uniform_int(0, 1):
            self.cluster.cut.add((other, one))

    def _degrade_network(self) -> None:
        self.cluster.loss, self.cluster.duplication = (
            self.rng.uniform_int(0, 300),
            self.rng.uniform_int(0, 400),
        )

    def _delay(self) -> None:
        """Delay messages to or from one node."""
        name, high_us = self._victim(), self.rng.pick((40_000, 150_000, 400_000))
        directions = self.rng.uniform_int(1, 3)
        for other in self.cluster.nodes:
            if directions & 1:
                self.cluster.link_delays_us[other, name] = (1_000, high_us)
            if directions & 2:
                self.cluster.link_delays_us[name, other] = (1_000, high_us)

    def _slow_disk(self) -> None:
        self.cluster.fsync_times_us[self._victim()] = self.rng.pick((20_000, 80_000, 250_000))

    def _pause(self) -> None:
        self.cluster.pause(self._victim())

    def _drift(self) -> None:
        """Make one clock as slow as allowed, and most of the others as fast as allowed."""
        bound, slow = self.settings.drift_ppm_max, self._victim()
        for name in self.cluster.names:
            rates = (-bound,) if name == slow else (bound, bound, 0, -bound)
            self.cluster.set_drift(name, self.rng.pick(rates))

    def _wipe(self) -> None:
        name = str(self.rng.pick(self.cluster.names))
        if all(self.cluster.nodes[other].process is not None for other in self.cluster.names):
            self.cluster.wipe(name)
            self.cluster.restart(name)

    def _change_group(self) -> None:
        cluster, rng = self.cluster, self.rng
        for leader in cluster.leaders():
            replica, target = cluster.replica(leader), rng.pick(cluster.names)
            is_member = replica.membership.configurations.latest.member_of(target) is not None
            change = "remove" if is_member else "add"
            at = Moment(cluster.local_us(leader), 0)
            if replica.change_refused(at, change, target) is None:
                cluster.perform(leader, replica.reconfigure(at, change, target), 0)


_FAULTS: dict[str, Callable[[BugSearch], None]] = {
    "kill": BugSearch._kill,
    "partition": BugSearch._partition,
    "isolate": BugSearch._partition,
    "cut-link": BugSearch._cut,
    "weather": BugSearch._degrade_network,
    "link-duplication": BugSearch._degrade_network,
    "link-delay": BugSearch._delay,
    "hold-message": BugSearch._delay,
    "delay-message": BugSearch._delay,
    "slow-disk": BugSearch._slow_disk,
    "pause": BugSearch._pause,
    "clock-drift": BugSearch._drift,
    "wipe": BugSearch._wipe,
    "bit-rot": BugSearch._wipe,
    "add-replica": BugSearch._change_group,
    "remove-replica": BugSearch._change_group,
}


def search_for_bug(
    bug: PlantedBug, seeds: range, sizes: tuple[int, ...] = (3, 5)
) -> Iterator[tuple[int, int, list[str]]]:
    """Yield (seed, size, failed checks) for every run with a violation."""
    for seed in seeds:
        for size in sizes:
            found = BugSearch(bug, seed, size).run()
            if found:
                yield seed, size, found
