"""A simulation with data centre latencies whose log is checked entry by entry."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.consensus.client import ClientSettings
from app.consensus.session import SessionSettings
from app.scenarios import load_scenario
from app.vocabulary.base import Command, Entry, Refused
from app.vocabulary.commands import CompareAndSet, CutLink, GetKey, HealNetwork, Partition, PutKey, SetRate
from app.vocabulary.ids import MS, SECOND
from app.world.scenario import MachineSetting, Scenario
from app.world.world import World

SESSION = SessionSettings(retry_us=50 * MS, busy_us=10 * MS, timeout_us=10 * SECOND)
"""The timeout exceeds the longest allowed wait, so that a long wait is measured rather than cut short."""

FAST_TIMEOUTS = {
    "heartbeat_us": 20 * MS,
    "election_us_min": 150 * MS,
    "election_us_max": 300 * MS,
    "retransmit_us": 20 * MS,
}
"""Seven heartbeats fit into the leader's step-down timeout. With 20% message loss and only three of five servers left,
all seven rarely go unanswered (0.36^7, or 1 in 1,300).
"""


def scenario_of(
    servers: int, clients: int, loss_ppm: int, settings: ClientSettings, **consensus: Any
) -> Scenario:
    """Return the `search` scenario (0.2 to 2 ms links) with different machines and timeouts."""
    base = load_scenario("search")
    machines = [MachineSetting(f"s{number + 1}", "storage", "ab"[number % 2]) for number in range(servers)]
    machines += [MachineSetting(f"w{number + 1}", "client") for number in range(clients)]
    return replace(
        base,
        machines=tuple(machines),
        network=replace(base.network, loss_ppm=loss_ppm),
        consensus=replace(base.consensus, **(FAST_TIMEOUTS | consensus)),
        clients=settings,
    )


class KvCluster:
    """A cluster of servers s1.. and clients w1..

    `per_1000_s` is each client's operation rate; use 0 to issue operations from the test. `entries` is the whole
    log. Every entry is checked for invariant and linearizability violations.
    """

    def __init__(
        self,
        servers: int,
        clients: int,
        seed: int = 1,
        loss_ppm: int = 0,
        per_1000_s: int = 0,
        keys: int = 3,
        sessions: int = 1,
        cas_pct: int = 30,
        get_pct: int = 40,
        **consensus: Any,
    ) -> None:
        settings = ClientSettings(per_1000_s, sessions, keys, get_pct, cas_pct, SESSION)
        self.world = World(scenario_of(servers, clients, loss_ppm, settings, **consensus), seed)
        self.servers = tuple(f"s{number + 1}" for number in range(servers))
        self.clients = tuple(f"w{number + 1}" for number in range(clients))
        self.entries: list[Entry] = []
        self.checker, self.history = Checker(), LiveHistory()
        self._check(self.world.start())

    @property
    def now_us(self) -> int:
        return self.world.now_us

    def _check(self, entries: list[Entry]) -> None:
        for entry in entries:
            verdicts = self.checker.on_entry(entry) + self.history.on_entry(entry)
            # The checker forgets old slots, which a replica may apply after a long partition. `stop` compares the logs.
            violations = [one for one in verdicts if (one.check, one.code) != ("applied", "not-checked")]
            assert not violations, f"{violations[0]} at {entry}"
        self.entries += entries
        assert self.world.failure is None, self.world.failure

    def run(self, for_us: int) -> KvCluster:
        self._check(self.world.advance(self.now_us + for_us))
        return self

    def submit(self, command: Command) -> None:
        response = self.world.take(command)
        assert not isinstance(response, Refused), response
        self._check(response)

    def wait_for_leader(self) -> str:
        """Run until a leader is ready, for at most 2 s, and return its name."""
        for _ in range(200):
            self.run(10 * MS)
            for entry in reversed(self.entries):
                if entry.event.__struct_config__.tag == "leader-ready":
                    return str(entry.event.node)  # type: ignore[attr-defined]
        raise AssertionError("no leader within 2 s")

    # Clients

    def events(self, tag: str, since: int = 0) -> list[Any]:
        return [entry.event for entry in self.entries[since:] if entry.event.__struct_config__.tag == tag]

    def execute(
        self, command: PutKey | GetKey | CompareAndSet, within_us: int = 2 * SECOND
    ) -> tuple[str, Any]:
        """Issue one operation and return (status, result), or ("none", None) on timeout."""
        since = len(self.entries)
        self.submit(command)
        started_us = self.now_us
        while self.now_us < started_us + within_us:
            self.run(2 * MS)
            for event in self.events("operation-ended", since):
                if event.client == command.client:
                    return event.status, event.result
        return "none", None

    def put(self, client: str, key: str, value: str) -> tuple[str, Any]:
        return self.execute(PutKey(client, key, value))

    def get(self, client: str, key: str) -> tuple[str, Any]:
        return self.execute(GetKey(client, key))

    def append(self, client: str, key: str, suffix: str) -> None:
        """Emulate the dslabs append: read, then compare-and-set, retrying on conflict."""
        for _ in range(20):
            status, current = self.get(client, key)
            assert status == "ok", status
            status, _ = self.execute(CompareAndSet(client, key, current or "", (current or "") + suffix))
            if status == "ok":
                return
        raise AssertionError("compare-and-set conflicted 20 times")

    def completed_count(self, since: int = 0) -> int:
        """Count the operations that completed with a definite result."""
        return sum(1 for event in self.events("operation-ended", since) if event.status in ("ok", "failed"))

    def max_latency_us(self) -> int:
        """Return the highest latency of any operation, including pending ones."""
        started: dict[tuple[str, int], int] = {}
        longest_us = 0
        for entry in self.entries:
            event: Any = entry.event
            tag = event.__struct_config__.tag
            if tag == "operation-invoked":
                started[event.session, event.number] = entry.at_us
            elif tag == "operation-ended":
                longest_us = max(longest_us, entry.at_us - started.pop((event.session, event.number)))
        return max([longest_us, *[self.now_us - at_us for at_us in started.values()]])

    def stop(self) -> None:
        """Stop the workload, let pending operations finish, and assert that all replicas have the same log."""
        self.submit(SetRate(0))
        self.heal()
        self.run(2 * SECOND)
        assert not self.history.finish(len(self.entries))
        memory = self.world.view()["memory"]
        applied = [memory[server]["applied"] for server in self.servers]
        result = ("value-applied", "state-received")
        events = [entry.event for entry in self.entries if entry.event.__struct_config__.tag in result]
        digests = {event.node: event.digest for event in events}  # type: ignore[attr-defined]
        assert len(set(applied)) == 1, applied
        assert len(set(digests.values())) == 1, "equal logs give equal digests"

    # The network

    def split(self, *groups: tuple[str, ...]) -> None:
        """Replace any existing partition with these groups. Nodes in no group keep all their links."""
        self.heal()
        self.submit(Partition(groups))

    def heal(self) -> None:
        if any(self.world.view().get(kind) for kind in ("partition", "cut")):
            self.submit(HealNetwork())

    def cut(self, *directions: tuple[str, str]) -> None:
        for src, dst in directions:
            self.submit(CutLink(src, dst))

    def chosen_count(self, since: int = 0) -> int:
        return len(self.events("value-chosen", since))
