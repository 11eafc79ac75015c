"""Random faults combined with membership changes and disk loss, checked after every instant.

PMS 3: a configuration is chosen like any other value and takes effect one window later.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec
import pytest

from app.consensus.chosen import Snapshot
from app.consensus.commands import AddReplica, RemoveReplica
from app.consensus.configuration import Configuration, Configurations, VoterId
from app.consensus.log_events import ConfigurationProposed
from app.consensus.membership import Membership
from app.consensus.multipaxos.leader import Leader
from app.consensus.multipaxos.maintenance import SNAPSHOT
from app.consensus.multipaxos.replica import Replica
from app.vocabulary.base import Moment
from app.vocabulary.effects import Effect
from tests.consensus.cluster import QUICK
from tests.support.fault_trial import Trial
from tests.support.found_seeds import first_found
from tests.support.seeds import wide

NARROW = msgspec.structs.replace(QUICK, window=4, keep_slots=5, hold_back_slots=30)


class ReconfigurationTrial(Trial):
    """A trial that also changes membership and wipes disks, but always leaves a quorum intact."""

    def __init__(self, seed: int, size: int, spares: int, **cluster: Any) -> None:
        super().__init__(seed, size, spares=spares, **cluster)
        self.changes = self.wipes = 0
        self.first = self.cluster.configurations.current

    def inject_fault(self) -> None:
        draw = self.rng.uniform_int(0, 9)
        if draw <= 2:
            self.change_group()
        elif draw == 3:
            self.lose_disk()
        else:
            super().inject_fault()

    def change_group(self) -> None:
        """Ask a leader to add or remove a random replica. It may reject the change."""
        cluster = self.cluster
        leaders = cluster.leaders()
        if not leaders:
            return
        name, target = self.rng.pick(leaders), self.rng.pick(cluster.names)
        replica = cluster.replica(name)
        change = "remove" if replica.membership.configurations.latest.member_of(target) else "add"
        at = Moment(cluster.now_us, 0)
        if replica.change_refused(at, change, target) is None and self.keeps_majority(replica, target):
            params = AddReplica(target) if change == "add" else RemoveReplica(target)
            cluster.perform(name, replica.on_command(at, params), 0)
            self.changes += 1

    def keeps_majority(self, replica: Replica, target: str) -> bool:
        """Return whether an intact majority remains without `target`. The leader may not have noticed a wipe yet."""
        latest = replica.membership.configurations.latest
        left = [member for member in latest.members if member.node != target]
        intact = [member for member in left if self.cluster.has_disk(member.node, member.incarnation)]
        return len(intact) >= len(left) // 2 + 1

    def lose_disk(self) -> None:
        """Wipe a disk if every configuration that may still be in use keeps an intact quorum."""
        cluster = self.cluster
        target = self.rng.pick(cluster.names)
        for configuration in self.possible_configurations():
            left = [
                member
                for member in configuration.members
                if member.node != target and cluster.has_disk(member.node, member.incarnation)
            ]
            if len(left) < max(configuration.q1, configuration.q2):
                return
        self.wipes += 1
        cluster.wipe(target)

    def possible_configurations(self) -> list[Configuration]:
        """Return the configurations that are active, proposed, or would be restored by a restart."""
        cluster = self.cluster
        possible_configurations = list(cluster.configurations.held)
        latest = possible_configurations[-1].number
        for entry in cluster.entries:
            event = entry.event
            if type(event) is ConfigurationProposed and event.number > latest:
                voters = tuple(
                    [
                        VoterId(node, incarnation)
                        for node, incarnation in zip(event.members, event.incarnations, strict=True)
                    ]
                )
                possible_configurations.append(Configuration(event.number, voters))
        for name in cluster.leaders():
            leader, latest_held = cluster.replica(name).leader, cluster.replica(name).held[-1]
            if leader is not None and leader.joiner is not None:
                possible_configurations.append(
                    Configuration(0, (*latest_held.members, VoterId(leader.joiner.node, -1)))
                )
        for node in cluster.configurations.nodes():
            snapshot: Snapshot | None = cluster.nodes[node].disk.get(SNAPSHOT)
            possible_configurations += (self.first,) if snapshot is None else snapshot.configurations[0]
        return possible_configurations

    def recover(self) -> None:
        """Repair all faults and assert that every member catches up and every wiped member has rejoined."""
        cluster = self.cluster
        cluster.heal()
        cluster.loss = cluster.duplication = 0
        for name in cluster.names:
            cluster.restart(name)
        cluster.run(4_000_000, self.check)
        assert len(cluster.leaders()) == 1
        current = cluster.configurations.current
        assert cluster.configurations.latest is current
        for member in current.members:
            assert cluster.has_disk(member.node, member.incarnation), f"{member.node} is still blank"
        applied = [cluster.replica(name).applied for name in current.nodes]
        assert max(applied) - min(applied) < 40, applied
        before = max(applied)
        cluster.run(300_000, self.check)
        assert max(cluster.replica(name).applied for name in current.nodes) > before
        self.compare_states()
        self.check_history()


@pytest.mark.slow
@pytest.mark.parametrize(("size", "spares"), [(3, 2), (4, 2), (1, 3)], ids=["3+2", "4+2", "1+3"])
@pytest.mark.parametrize("seed", wide(range(20), in_ci=3), ids=lambda seed: f"seed-{seed}")
def test_reconfiguration_is_safe_under_random_faults(seed: int, size: int, spares: int) -> None:
    trial = ReconfigurationTrial(seed, size, spares, settings=NARROW)
    trial.run(faults=60)
    trial.recover()


def all_cleared(self: Leader) -> list[Effect]:
    """Plant a bug: skip phase 1 in a new configuration."""
    self.prepared.update(dict.fromkeys([configuration.number for configuration in self.configurations.held]))
    return []


def any_identity(self: Membership, disk: Mapping[str, Any]) -> int | None:
    """Plant a bug: treat a wiped disk as one that never voted."""
    return 0


PLANTED: dict[str, tuple[type, str, Any, str]] = {
    "no phase 1 in a new configuration": (Leader, "clear", all_cleared, "chosen-without-promises"),
    "a blank disk votes": (Membership, "identity_on", any_identity, "vote-not-safe"),
    "no window": (
        Configurations, "first_slot_of", lambda self, slot: slot + 1, "configuration-too-early",
    ),
}  # fmt: skip


@pytest.mark.sweep
@pytest.mark.parametrize(("part", "name", "bug", "error"), PLANTED.values(), ids=PLANTED.keys())
def test_a_planted_bug_is_caught(
    part: type,
    name: str,
    bug: Any,
    error: str,
    monkeypatch: pytest.MonkeyPatch,
    request: pytest.FixtureRequest,
) -> None:
    monkeypatch.setattr(part, name, bug)
    assert first_found(request, range(200), lambda seed: error in failure_of(seed))


def failure_of(seed: int) -> str:
    try:
        ReconfigurationTrial(seed, 3, 2, settings=NARROW).run(faults=60)
    except AssertionError as problem:
        return str(problem)
    return ""
