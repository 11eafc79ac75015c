"""The nemesis of a trial: injects seeded faults, aimed at the moments when protocols are most likely to break.

Randomly timed faults rarely expose a disk bug. So the adversary picks a strategy, waits for its trigger (unsynced
writes, an election, the first vote in a slot ...), injects the fault at that exact time, and repairs it later. Each
seed favours some strategies and omits others ("swarm testing", Groce et al., ISSTA 2012), because using all of them
at once lets them mask each other's bugs.

A trial is the run of one seed. A strategy is either a method of `Adversary` or a trap (a multi-step plan in `TRAPS`).
A watch is a callback that waits for a trigger. The palette draws random faults of any registered kind.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from app.consensus.commands import AddLearner, AddReplica, RemoveReplica, TransferLeadership
from app.experiments.search.group import all_intact
from app.experiments.search.harness import Harness, Kinds, Watch, Watcher, kinds_of
from app.experiments.search.overrides import WITHOUT_PRE_VOTE, draw_quorums
from app.experiments.search.palette import Palette
from app.experiments.search.traps import TRAPS, Trap
from app.faults import pairs
from app.faults.heal import HealEverything
from app.faults.nemesis import DEFAULT
from app.simulation.randomness import Stream
from app.vocabulary.base import Command, Entry
from app.vocabulary.commands import (
    SetNetwork,
)
from app.vocabulary.ids import NodeId
from app.world.scenario import Scenario

TRIGGER_TAGS = (
    "vote-cast",
    "vote-cast",
    "ballot-promised",
    "campaign-started",
    "leader-elected",
    "leader-ready",
    "leader-stepped-down",
    "value-chosen",
    "value-applied",
    "votes-trimmed",
    "state-received",
    "node-restarted",
)
"""The tags of the events that can trigger a fault. Repeating a tag increases its weight."""
WATCHES_MAX = 3
LEARNER_PPM = 200_000
FALSE_QUORUM_PPM = 80_000
"""The additional share of seeds for a trap that has to cover every role in every read mode."""


class Adversary:
    """Injects faults at random times until the harness's agenda is cleared. It does not know which bug is planted.

    turn: the seed's index. Consecutive seeds favour different strategies, so that coverage is even.
    """

    def __init__(self, harness: Harness, scenario: Scenario, rng: Stream, turn: int = 0) -> None:
        self._harness, self._rng = harness, rng
        self._storage = scenario.of_role("storage")
        self._clients = scenario.of_role("client")
        self._election_us = scenario.consensus.election_us_max
        self._fsync_us = scenario.disk.fsync_us[-1]
        strategies = self._strategies_by_name(scenario)
        # Traps appear twice, because many of their attempts miss.
        pool = [*strategies, *TRAPS, "members", "palette", "wipe_twice"]
        names = [pool[turn % len(pool)], *rng.shuffle(pool)[: rng.pick((0, 1, 1, 2, 3))]]
        # These traps have the most effect in configurations that few seeds draw.
        if WITHOUT_PRE_VOTE.get(scenario.protocol) in scenario.switches and rng.chance_ppm(400_000):
            names = ["challenger", *names[:1]]
        elif scenario.consensus.reads != "log" and rng.chance_ppm(300_000):
            names = ["old_leader", *names[:1]]
        if rng.chance_ppm(FALSE_QUORUM_PPM):
            names = ["false_quorum", *names[:1]]
        self._strategies = [strategies[name] for name in names]
        sample = rng.shuffle(DEFAULT)[: rng.uniform_int(1, 6)]
        self._faults = Palette(harness, tuple(sample), rng, self.draw_duration_us)
        # A trap needs time to finish before the next fault disturbs it.
        self._gap_us = self._election_us * rng.pick((2, 4, 6) if names[0] in TRAPS else (1, 2, 4)) // 4
        if rng.chance_ppm(LEARNER_PPM):
            self._start_with_learner()
        self._schedule_next()

    def _start_with_learner(self) -> None:
        """Make a spare a learner as soon as there is a leader, so that every strategy can meet one."""
        scenario = self._harness.world.scenario
        spares = [node for node in self._storage if node not in scenario.members()]
        if not spares:
            return
        self._watch(
            lambda entries: any(self._harness.submit(AddLearner(node)) for node in spares),
            kinds_of(["leader-ready"]),
        )

    def _strategies_by_name(self, scenario: Scenario) -> dict[str, Callable[[], None]]:
        traps = {name: trap(self._harness, scenario, self._rng) for name, trap in TRAPS.items()}
        return {
            "fault_on_event": self._fault_on_event,
            "cut": self._cut,
            "kill": self._kill,
            "isolate": self._isolate,
            "kill_several": self._kill_several,
            "members": self._members,
            "palette": self._palette,
            "pause": self._pause,
            "wipe_twice": self._wipe_twice,
            "rotate": self._rotate,
            "split": self._split,
            "unsynced": self._unsynced,
            "degrade_network": self._degrade_network,
            **{name: partial(self._start_trap, trap) for name, trap in traps.items()},
        }

    def _schedule_next(self) -> None:
        self._harness.schedule(self._rng.uniform_int(1, 2 * self._gap_us), self._inject)

    def _inject(self) -> None:
        rng, strategies = self._rng, self._strategies
        first = min(rng.uniform_int(0, len(strategies) - 1), rng.uniform_int(0, len(strategies) - 1))
        strategies[first]()
        self._schedule_next()

    def draw_duration_us(self) -> int:
        """Draw a fault's duration in microseconds, from a fraction of an fsync to several election timeouts."""
        election_us, fsync_us = self._election_us, self._fsync_us
        longest_us = self._rng.pick((fsync_us // 4, fsync_us, election_us // 2, election_us, 3 * election_us))
        return self._rng.uniform_int(longest_us // 4, longest_us)

    # Targets

    def _leader(self) -> NodeId:
        """Return a replica that leads or is campaigning, or a random one if there is none."""
        return self._harness.leader() or self._rng.pick(self._storage)

    def _victim(self) -> NodeId:
        """Return the leader, a learner, a joining node, a removed member or any replica."""
        if self._rng.chance_ppm(500_000):
            return self._leader()
        return self._rng.pick(self._some_non_voters() or self._storage)

    def _some_non_voters(self) -> list[NodeId]:
        """Return the non-voters of one role, or half of the time none."""
        roles = self._harness.group.non_voters
        if not roles or self._rng.chance_ppm(500_000):
            return []
        role = self._rng.pick(sorted(set(roles.values())))
        return [node for node in roles if roles[node] == role]

    # Strategies

    def _kill(self, node: NodeId = "") -> None:
        self._harness.inject(pairs.kill(node or self._victim()), self.draw_duration_us)

    def _pause(self, node: NodeId = "") -> None:
        self._harness.inject(pairs.pause(node or self._victim()), self.draw_duration_us)

    def _kill_several(self, _: NodeId = "") -> None:
        """Kill several replicas at once, possibly all, so that only their disk state survives."""
        for node in self._rng.shuffle(self._storage)[: self._rng.uniform_int(2, len(self._storage))]:
            self._kill(node)

    def _split(self, node: NodeId = "") -> None:
        """Partition the replicas and clients into two random groups."""
        nodes = self._rng.shuffle(self._storage + self._clients)
        split_at = self._rng.uniform_int(1, len(nodes) - 1)
        self._partition(tuple(nodes[:split_at]), tuple(nodes[split_at:]))

    def _isolate(self, node: NodeId = "") -> None:
        """Partition off one replica, possibly with one other replica, some non-voters and one client."""
        node = node or self._victim()
        others = self._rng.shuffle([other for other in self._storage if other != node])
        clients = self._rng.shuffle(self._clients)
        companions = others[: self._rng.pick((0, 0, 1))]
        companions += [other for other in self._some_non_voters() if other not in (node, *companions)]
        minority = (node, *companions, *clients[: self._rng.uniform_int(0, 1)])
        self._partition(
            minority, tuple(name for name in self._storage + self._clients if name not in minority)
        )

    def _rotate(self, _: NodeId = "") -> None:
        """Change the majority repeatedly, about once per election, so that each majority has time to decide."""
        self._rotate_partition(self._rng.uniform_int(3, 8))

    def _rotate_partition(self, rounds: int) -> None:
        storage = self._rng.shuffle(self._storage)
        minority = storage[: max(1, (len(storage) - 1) // 2)]
        duration_us = self._rng.uniform_int(self._election_us // 4, self._election_us * 3 // 2)
        rest = tuple(name for name in self._storage + self._clients if name not in minority)
        self._partition(tuple(minority), rest, duration_us)
        if rounds > 1:
            self._harness.schedule(duration_us, lambda: self._rotate_partition(rounds - 1))

    def _partition(self, left: tuple[NodeId, ...], right: tuple[NodeId, ...], duration_us: int = 0) -> None:
        if left and right:
            pair = pairs.partition(self._harness.fault_context, left, right)
            self._harness.inject(pair, duration_us or self.draw_duration_us)

    def _cut(self, node: NodeId = "") -> None:
        """Cut a link, usually in one direction and usually at the leader."""
        src = node or self._victim()
        dst = self._rng.pick([other for other in self._storage + self._clients if other != src])
        if self._rng.chance_ppm(500_000):
            src, dst = dst, src
        both = self._rng.chance_ppm(250_000)
        self._harness.inject(pairs.cut_link(src, dst, both), self.draw_duration_us)

    def _degrade_network(self, _: NodeId = "") -> None:
        """Set random rates of message loss, duplication and reordering."""
        levels = (0, 0, 50_000, 200_000, 500_000)
        ppm = [self._rng.pick(levels) for _ in range(3)]
        if self._harness.submit(SetNetwork(*ppm)):
            usual = self._harness.fault_context.network.conditions.rates
            repair = SetNetwork(usual.loss_ppm, usual.duplicate_ppm, usual.reorder_ppm)
            self._harness.submit_after(2 * self.draw_duration_us(), repair)

    def _unsynced(self, _: NodeId = "") -> None:
        """Kill replicas at the moment when they have writes that are not yet fsynced."""
        max_victims = self._rng.uniform_int(1, len(self._storage))
        machines = self._harness.fault_context.machines

        def on_step(entries: Sequence[Entry]) -> bool:
            caught = [node for node in self._harness.running_replicas() if machines[node].disk.unsynced]
            for node in caught[:max_victims]:
                self._kill(node)
            return bool(caught)

        self._watch(on_step)

    def _fault_on_event(self, tags: tuple[str, ...] = TRIGGER_TAGS) -> None:
        """Wait for a protocol event, then immediately inject a fault, usually on the machine that it concerns."""
        kinds = kinds_of([self._rng.pick(tags)])
        skipped = self._rng.pick((0, 0, 1, 2))
        inject = self._rng.pick(
            (self._kill, self._kill, self._pause, self._isolate, self._cut, self._kill_several)
        )
        target = self._rng.pick(("it", "it", "other"))
        remaining = [skipped]

        def on_step(entries: Sequence[Entry]) -> bool:
            for entry in entries:
                if type(entry.event) in kinds:
                    remaining[0] -= 1
                    if remaining[0] < 0:
                        node = str(getattr(entry.event, "node", ""))
                        inject(
                            node
                            if target == "it" and node in self._storage
                            else self._rng.pick(self._storage)
                        )
                        return True
            return False

        self._watch(on_step, kinds)

    def _palette(self, _: NodeId = "") -> None:
        """Inject a fault from the general palette."""
        self._faults.inject()

    def _start_trap(self, trap: Trap) -> None:
        """Start a multi-step trap. Sometimes re-elect the leader first, so that it has state from an earlier term."""
        if len(self._harness.watches) >= WATCHES_MAX:
            return
        leader = self._harness.leader()
        if leader is None:
            trap.start_when_led()
        elif self._rng.chance_ppm(300_000):
            trap.start_after_reelection(leader)
        else:
            trap.start(leader)

    def _members(self, _: NodeId = "") -> None:
        """Add or remove a replica, or transfer leadership. Sometimes make several changes in quick succession."""
        for _repeat in range(self._rng.pick((1, 1, 2, 3))):
            node = self._rng.pick(self._storage)
            change = self._rng.pick((AddReplica, RemoveReplica, RemoveReplica, TransferLeadership))
            if change is AddReplica and len(self._harness.steps) % 3 == 0:
                self._harness.submit(AddLearner(node))
            elif change is not TransferLeadership and self._harness.group.is_flexible:
                self._resize(change, node)
            elif change is not RemoveReplica or self._harness.may_remove():
                self._harness.submit(change(node))
        if self._rng.chance_ppm(400_000):
            self._fault_on_event(("vote-cast", "configuration-chosen", "configuration-in-force"))

    def _resize(self, change: Callable[..., Command], node: NodeId) -> None:
        """Add or remove a replica together with new quorum sizes, since the old ones may no longer be valid."""
        size = len(self._harness.group.configurations[-1].members) + (1 if change is AddReplica else -1)
        if size > 0 and all_intact(self._harness.fault_context):
            self._harness.submit(change(node, *draw_quorums(size, self._rng)))

    def _wipe_twice(self, _: NodeId = "") -> None:
        """Wipe a replica and hold back its request to rejoin.

        The request arrives after the replica has been wiped again, removed and re-added, or restarted.
        """
        node = self._rng.pick(self._storage)
        if not self._wipe(node):
            return
        second_fault = self._rng.pick((self._wipe, self._wipe, self._remove_and_re_add, self._kill))

        def inject_second_fault() -> None:
            second_fault(node)

        def on_step(entries: Sequence[Entry]) -> bool:
            context = self._harness.fault_context
            kinds = context.rules.spec.pleas
            flights = context.network.flights.values()
            rejoin_requests = [
                flight.id for flight in flights if flight.src == node and type(flight.message) in kinds
            ]
            for request in rejoin_requests:
                self._hold(request)
            if rejoin_requests:
                self._harness.schedule(self.draw_duration_us(), inject_second_fault)
            return bool(rejoin_requests)

        self._watch(on_step)

    def _wipe(self, node: NodeId) -> bool:
        return self._harness.may_wipe(node) and self._harness.inject(pairs.wipe(node), self.draw_duration_us)

    def _hold(self, message: int) -> None:
        pair = pairs.hold_message(message)
        self._harness.inject(pair, lambda: self._rng.uniform_int(1, 5) * self._election_us // 2)

    def _remove_and_re_add(self, node: NodeId) -> None:
        """Remove a replica from the group and add it again later."""
        if self._harness.may_remove():
            self._harness.submit(RemoveReplica(node))
        self._harness.submit_after(self.draw_duration_us(), AddReplica(node))

    def _watch(self, on_step: Watcher, kinds: Kinds | None = None) -> None:
        if len(self._harness.watches) < WATCHES_MAX:
            self._harness.watches.append(Watch(on_step, self._harness.now_us + 2 * self._election_us, kinds))

    def heal_all(self) -> None:
        """Repair all faults, so that every machine runs and can reach every other."""
        self._harness.submit(HealEverything())
