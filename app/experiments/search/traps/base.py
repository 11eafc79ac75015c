"""The base class of traps: fault plans in which each step waits for a protocol event."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from typing import Any

from app.consensus.commands import TransferLeadership
from app.experiments.search.harness import Harness, Watch, kinds_of
from app.faults import pairs
from app.faults.duplicate_message import DuplicateMessage
from app.faults.hold_message import ReleaseMessage
from app.faults.pairs import FaultPair
from app.simulation.randomness import Stream
from app.vocabulary.base import Entry
from app.vocabulary.commands import GetKey, PutKey
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import NodeId
from app.world.scenario import Scenario

RESTART_US = 50
"""A restart this quick loses the node's memory, but hardly any of the messages on their way to it."""
WAIT_ELECTIONS = 6
"""How long a step waits for its event, in minimum election timeouts."""


class Trap(ABC):
    """A trap. It can be started repeatedly, and draws new random parameters each time."""

    def __init__(self, harness: Harness, scenario: Scenario, rng: Stream) -> None:
        self.harness, self.rng = harness, rng
        self.storage, self.clients = scenario.of_role("storage"), scenario.of_role("client")
        self.election_us = scenario.consensus.election_us_min
        self.drift_ppm = scenario.consensus.drift_ppm_max
        self.reads = scenario.consensus.reads
        self._written = 0

    @abstractmethod
    def start(self, leader: NodeId) -> None:
        """Start the trap against the current leader."""

    def start_when_led(self) -> None:
        """Start the trap soon after the next leader is ready, when the clients have found it."""

        def start_soon(event: Any) -> None:
            delay_us = self.rng.uniform_int(1, self.election_us)
            self.harness.schedule(delay_us, lambda: self.start(self.harness.leader() or event.node))

        self.when(("leader-ready",), start_soon, lambda event: True)

    def start_after_reelection(self, leader: NodeId) -> None:
        """Transfer the leadership away and back, repeat responses from the first term, and then start the trap."""
        held: dict[tuple[NodeId, str], int] = {}

        def copy(sent: MessageSent) -> None:
            if sent.dst == leader and (sent.src, sent.kind) not in held:
                held[sent.src, sent.kind] = sent.id
                self.harness.submit(DuplicateMessage(sent.id))
                self.harness.inject(pairs.hold_message(sent.id), WAIT_ELECTIONS * self.election_us)

        def release(event: Any) -> None:
            for message in held.values():
                self.harness.submit(ReleaseMessage(message))

        def hand_back(event: Any) -> None:
            for delay_us in (1, self.election_us // 2):
                self.harness.submit_after(delay_us, TransferLeadership(leader))
            self.when(("leader-elected",), release, lambda event: True)
            self.start_when_led()

        def hand_over() -> None:
            if self._transfer(leader):
                self.when(("leader-ready",), hand_back, lambda event: True)

        self.on_each_send(self.election_us // 2, copy)
        self.harness.schedule(self.election_us // 2, hand_over)

    def _transfer(self, leader: NodeId) -> bool:
        return any(self.harness.submit(TransferLeadership(node)) for node in self.followers(leader))

    def others(self, *excluded: NodeId) -> list[NodeId]:
        """Return the other replicas in random order."""
        return self.rng.shuffle([node for node in self.storage if node not in excluded])

    def followers(self, leader: NodeId) -> list[NodeId]:
        """Return the other voters in random order."""
        configurations = self.harness.group.configurations
        members = configurations[-1].members if configurations else self.storage
        return [node for node in self.others(leader) if node in members]

    def write(self, client: NodeId = "") -> None:
        self.harness.submit(PutKey(client or self.rng.pick(self.clients), "k0", self.value()))

    def read_repeatedly(self, count: int, interval_us: int) -> None:
        """Read the key that `write` writes, from every client."""
        for number in range(count):
            for client in self.clients:
                self.harness.submit_after(number * interval_us, GetKey(client, "k0"))

    def pause_clients(self, duration_us: int) -> None:
        """Keep the clients from retrying their requests."""
        for client in self.clients:
            self.harness.inject(pairs.pause(client), duration_us)

    def depose(self, leader: NodeId) -> None:
        """Cause an election, by a leadership transfer or by restarting the leader."""
        if not (self.rng.chance_ppm(500_000) and self._transfer(leader)):
            self.kill_for_up_to(leader, self.election_us // 10)

    def on_each_send(self, duration_us: int, then: Callable[[MessageSent], None]) -> None:
        """Call `then` for every message between replicas, for a while."""

        def on_step(entries: Sequence[Entry]) -> bool:
            for entry in entries:
                event = entry.event
                if type(event) is MessageSent and event.src in self.storage and event.dst in self.storage:
                    then(event)
            return False

        self.harness.watches.append(
            Watch(on_step, self.harness.now_us + duration_us, frozenset([MessageSent]))
        )

    def inject_briefly(self, pair: FaultPair) -> None:
        """Inject a fault for one to three election timeouts."""
        self.harness.inject(pair, lambda: self.rng.uniform_int(self.election_us, 3 * self.election_us))

    def kill_for_up_to(self, node: NodeId, longest_us: int) -> bool:
        """Kill a node, and restart it after a random time. Return False if it is already down."""
        return self.harness.inject(pairs.kill(node), lambda: self.rng.uniform_int(1, longest_us))

    def partition(self, left: Sequence[NodeId], right: Sequence[NodeId]) -> FaultPair:
        """Return a partition. Half of the time all non-voters are on the left, which is usually the minority."""
        roles = self.harness.group.non_voters
        moved = [node for node in right if node in roles]
        if 0 < len(moved) < len(right) and self.rng.chance_ppm(500_000):
            left, right = (*left, *moved), [node for node in right if node not in moved]
        return pairs.partition(self.harness.fault_context, left, right)

    def value(self) -> str:
        """Return a unique value to write: the trap's initials and a counter."""
        self._written += 1
        initials = "".join(letter for letter in type(self).__name__ if letter.isupper())
        return f"{initials.lower()}{self._written}"

    def when(
        self, tags: tuple[str, ...], then: Callable[[Any], None], matches: Callable[[Any], bool]
    ) -> None:
        """Call `then` as soon as an event with one of these tags satisfies `matches`."""
        kinds = kinds_of(tags)

        def on_step(entries: Sequence[Entry]) -> bool:
            for entry in entries:
                if type(entry.event) in kinds and matches(entry.event):
                    then(entry.event)
                    return True
            return False

        self.harness.watches.append(
            Watch(on_step, self.harness.now_us + WAIT_ELECTIONS * self.election_us, kinds)
        )
