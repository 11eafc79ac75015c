"""The faults of `--nemesis`. Each kind starts and ends on its own schedule, and affects only the programs' nodes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from itertools import combinations
from typing import Protocol

from app.consensus.log_events import CampaignStarted
from app.faults import pairs
from app.faults.bridge import MakeBridge
from app.faults.pairs import FaultPair
from app.faults.ring import MakeRing
from app.nodes.harness.chase import Chase
from app.nodes.harness.options import REORDER_US, TestOptions
from app.nodes.harness.roles import COMMITTED, Roles
from app.nodes.harness.split_vote import SplitVote
from app.simulation.randomness import stream
from app.vocabulary.base import Command, Event
from app.vocabulary.commands import Partition
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import MS, NodeId

AIMED_PPM = 750_000
"""The share of seeds that crash a node directly after it sends a certain type of message, instead of at random."""
CHASE_PPM = 650_000
"""The share of partitions that follow the leader, if the program reports one."""
LATE_VOTES_PPM = 100_000
"""With `reordering`, the share of reported candidates that get their messages late."""
OVERWRITE_PPM = 100_000
"""With `kill`, the share of overwrites of a file that a crash interrupts, at most once per interval."""
IMPAIRED_PPM = (250_000, 500_000, 750_000)
FIRST_TYPES = 4
"""The first interval targets one of the first message types that appear."""


class Agenda(Protocol):
    """Runs actions at virtual times, and submits their commands."""

    def schedule(self, after_us: int, action: Callable[[], object]) -> None: ...

    def submit(self, command: Command) -> bool: ...


class Nemesis:
    """Injects faults until the agenda is cleared.

    A crash at a random time rarely hits the moment between sending a message and saving what it promises. So in most
    seeds, each interval has two kinds of short crash: one of a busy node such as a leader, which starts a recovery,
    and a few directly after one rare type of message such as a vote. More would erase the damage before clients see it.

    _sent: message type -> how often the nodes have sent it, in order of first use.
    _target: the position in `_sent` of the type to crash after. At first, that type has not been sent yet.
    """

    def __init__(self, agenda: Agenda, options: TestOptions, roles: Roles, seed: int) -> None:
        rng = stream(seed, "test:nemesis")
        self._split_vote = SplitVote(agenda, options, stream(seed, "test:split-vote"))
        self._agenda, self._rng, self._nodes = agenda, rng, options.nodes
        self._roles, self._chase = roles, Chase(agenda, options.nodes, roles, rng)
        self._interval_us, self._time_limit_us = options.nemesis_interval_us, options.time_limit_us
        self._aimed = "kill" in options.nemeses and rng.chance_ppm(AIMED_PPM)
        self._crashes_overwrite = False
        self._sent: Counter[object] = Counter()
        self._target = self._crashes_left = self._intervals = self._partitions = 0
        self._crash_next_sender, self._reorders = False, "reordering" in options.nemeses
        actions: dict[str, Callable[[], None]] = {
            "partition": self._partition,
            "one-way": self._cut_one_way,
            "loss": partial(self._impair, pairs.lose_between),
            "duplication": partial(self._impair, pairs.duplicate_between),
            "reordering": partial(self._impair, pairs.reorder_between),
            "kill": self._kill,
            "pause": self._pause,
        }
        for name in options.possible_nemeses:
            # Start early enough that a short test has a fault too.
            first_us = rng.uniform_int(0, min(self._interval_us, options.time_limit_us // 3))
            agenda.schedule(0 if name == "kill" and self._aimed else first_us, actions[name])

    def _wait_us(self) -> int:
        return self._rng.uniform_int(self._interval_us // 2, self._interval_us * 3 // 2)

    def _inject(self, faults: Sequence[FaultPair], again: Callable[[], None]) -> None:
        """Start faults together. If another fault prevents them, as a crash prevents a pause, try again soon."""
        started = [pair for pair in faults if self._agenda.submit(pair.fault)]

        def end() -> None:
            for pair in started:
                self._agenda.submit(pair.repair)
            self._agenda.schedule(self._wait_us(), again)

        if started:
            self._agenda.schedule(self._wait_us(), end)
        else:
            self._agenda.schedule(min(self._interval_us, self._time_limit_us) // 10, again)

    def _cut_one_way(self) -> None:
        """Let one node only send to its peers, or only receive from them."""
        node, *peers = self._rng.shuffle(self._nodes)
        outbound = self._rng.chance_ppm(500_000)
        links = [(node, peer) if outbound else (peer, node) for peer in peers]
        self._inject([pairs.cut_link(src, dst, both=False) for src, dst in links], self._cut_one_way)

    def _impair(self, fault: Callable[[NodeId, NodeId, int], FaultPair]) -> None:
        """Impair the links between one node and its peers. Clients and services rely on exactly-once delivery.

        A cluster with a leader hardly notices one node's links, so there half of the faults affect all nodes.
        """
        node, *peers = self._rng.shuffle(self._nodes)
        ppm = self._rng.pick(IMPAIRED_PPM)
        everywhere = self._roles.leader and self._rng.chance_ppm(500_000)
        links = combinations(self._nodes, 2) if everywhere else ((node, peer) for peer in peers)
        self._inject([fault(one, other, ppm) for one, other in links], partial(self._impair, fault))

    def _partition(self) -> None:
        if self._roles.leader and self._rng.chance_ppm(CHASE_PPM):
            patience_us = min(self._interval_us, self._time_limit_us) // 4
            self._chase.start(
                patience_us, self._wait_us(), lambda: self._agenda.schedule(self._wait_us(), self._partition)
            )
            return
        nodes = tuple(self._rng.shuffle(self._nodes))
        sizes = (1, max(1, len(nodes) // 2), max(1, len(nodes) // 3))
        choices: list[Command] = [
            Partition((tuple(sorted(nodes[:n])), tuple(sorted(nodes[n:])))) for n in sizes
        ]
        # Messages can go around a bridge or a ring, so the first partition, which may be the only one, is complete.
        if self._partitions:
            choices += [MakeBridge(nodes[0])] * (len(nodes) >= 3) + [MakeRing()] * (len(nodes) >= 4)
        self._partitions += 1
        self._inject([pairs.until_network_heals(self._rng.pick(choices))], self._partition)

    def _pause(self) -> None:
        self._inject([pairs.pause(self._rng.pick(self._nodes))], self._pause)

    def _kill(self) -> None:
        self._crashes_overwrite = True
        if not self._aimed:
            self._inject([pairs.kill(self._rng.pick(self._nodes))], self._kill)
            return
        if self._crash_next_sender:  # No node has sent anything for a whole interval.
            self._crash(self._rng.pick(self._nodes))
        self._crash_next_sender = self._intervals > 0
        self._intervals += 1
        self._target, self._crashes_left = self._pick_target(), self._rng.uniform_int(1, 3)
        # The first target may never appear, and even a short test needs a crash.
        self._agenda.schedule(min(self._wait_us(), max(MS, self._time_limit_us * 2 // 3)), self._kill)

    def _pick_target(self) -> int:
        """Return the position of a message type, usually a rare one."""
        scores = [count * self._rng.uniform_int(1, 1_000) for count in self._sent.values()]
        return scores.index(min(scores)) if scores else self._rng.uniform_int(0, FIRST_TYPES - 1)

    def on_reported(self, event: Event, progress: str) -> None:
        """React to an event of a state report, and to the leader's progress that `Roles` found in it."""
        if progress:
            self._chase.on_progress(progress)
            if progress == COMMITTED:
                self._split_vote.on_commit(self._roles.leader)
        elif type(event) is CampaignStarted:
            self._split_vote.on_campaign(event.node)
            if self._reorders and self._rng.chance_ppm(LATE_VOTES_PPM):
                self._agenda.schedule(0, partial(self._delay_messages_to, event.node))

    def _delay_messages_to(self, node: NodeId) -> None:
        """Make responses arrive when they may be outdated. Random delays let a newer message arrive first."""
        delay_us = self._rng.uniform_int(REORDER_US // 2, REORDER_US * 3 // 2)
        for fault, repair in (pairs.delay_link(peer, node, delay_us) for peer in self._nodes if peer != node):
            if self._agenda.submit(fault):
                self._agenda.schedule(delay_us, partial(self._agenda.submit, repair))

    def on_sent(self, event: MessageSent) -> None:
        """Count a message, and crash its sender if it is targeted."""
        self._split_vote.on_sent(event)
        if not self._aimed or event.src not in self._nodes:
            return
        self._sent[event.label] += 1
        if self._crash_next_sender:
            self._crash_next_sender = False
        elif self._crashes_left and list(self._sent).index(event.label) == self._target:
            self._crashes_left -= 1
        else:
            return
        self._agenda.schedule(0, lambda: self._crash(event.src))

    def on_overwrite(self, node: NodeId) -> None:
        """Sometimes crash a node while it waits for the sync of a file that it has overwritten."""
        if self._crashes_overwrite and self._rng.chance_ppm(OVERWRITE_PPM):
            self._crashes_overwrite = False
            self._agenda.schedule(1, lambda: self._crash(node))

    def _crash(self, node: NodeId) -> None:
        kill, restart = pairs.kill(node)
        if self._agenda.submit(kill):
            longest_us = self._rng.pick((MS, MS, 50 * MS, self._interval_us // 2))
            self._agenda.schedule(
                self._rng.uniform_int(1, max(1, longest_us)), lambda: self._agenda.submit(restart)
            )
