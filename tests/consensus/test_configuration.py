"""Cluster membership and quorum sizes."""

from __future__ import annotations

from itertools import combinations
from typing import Any

import msgspec
import pytest

from app.consensus.commands import AddReplica, RemoveReplica
from app.consensus.configuration import (
    Configurations,
    Reconfigure,
    VoterId,
    first_of,
    node_of,
    proposer_name,
    quorum_error,
)
from app.consensus.keys import Put
from app.consensus.log_events import CampaignStarted
from app.consensus.membership import Rejoin
from app.vocabulary.base import Message, Moment
from app.vocabulary.ids import Ballot
from tests.consensus.cluster import QUICK, Cluster
from tests.support.fault_trial import Trial
from tests.support.seeds import wide


@pytest.mark.parametrize("members", range(1, 6))
def test_quorum_sizes_are_valid_iff_quorums_intersect(members: int) -> None:
    """Compare with brute-force enumeration."""
    nodes = range(members)
    for q1 in range(1, members + 1):
        for q2 in range(1, members + 1):
            intersect = all(
                set(one) & set(two) for one in combinations(nodes, q1) for two in combinations(nodes, q2)
            )
            assert (quorum_error(q1, q2, members) == "") == intersect


@pytest.mark.parametrize(
    ("quorum1", "quorum2", "members", "message"),
    [
        (2, 2, 4, "quorum1 and quorum2 must add up to at least 5 with 4 members (got 2 + 2)"),
        (0, 2, 5, "quorum1 and quorum2 must add up to at least 6 with 5 members (got 3 + 2)"),
        (6, 1, 5, "quorum1 must be between 1 and 5, or 0 for a majority (got 6)"),
        (1, -1, 5, "quorum2 must be between 1 and 5, or 0 for a majority (got -1)"),
        (4, 1, 4, ""),
        (0, 0, 4, ""),
    ],
    ids=[
        "sum too small",
        "one is a majority",
        "more than members",
        "negative",
        "all and one",
        "majorities",
    ],
)
def test_quorum_error_explains_required_sizes(quorum1: int, quorum2: int, members: int, message: str) -> None:
    assert quorum_error(quorum1, quorum2, members) == message


def reconfigure(number: int, *nodes: str) -> Reconfigure:
    return Reconfigure(number, "add", nodes[-1], tuple([VoterId(node) for node in nodes]))


def test_configuration_takes_effect_one_window_later() -> None:
    """PMS 3: the state after command i specifies who executes instance i + alpha."""
    configurations = Configurations(4, first_of(("s1", "s2", "s3")))
    assert configurations.apply(10, reconfigure(1, "s1", "s2", "s3", "s4")).status == "ok"
    assert [configurations.at(slot).number for slot in (11, 13, 14, 20)] == [0, 0, 1, 1]
    assert configurations.nodes() == ("s1", "s2", "s3", "s4")
    assert not configurations.settle(12), "slot 13 may still be open"
    assert configurations.settle(13)
    assert configurations.current.number == 1


@pytest.mark.parametrize(
    ("slot", "number", "status"),
    [(14, 2, "ok"), (13, 2, "refused"), (14, 1, "refused"), (14, 3, "refused")],
    ids=["next", "previous change pending", "duplicate", "one is missing"],
)
def test_one_change_at_a_time(slot: int, number: int, status: str) -> None:
    configurations = Configurations(4, first_of(("s1",)))
    configurations.apply(10, reconfigure(1, "s1", "s2"))
    assert configurations.apply(slot, reconfigure(number, "s1", "s2", "s3")).status == status


def test_a_snapshot_carries_the_configurations() -> None:
    configurations, other = Configurations(4, first_of(("s1",))), Configurations(4, first_of(("s9",)))
    configurations.apply(10, reconfigure(1, "s1", "s2"))
    other.restore(msgspec.convert(configurations.snapshot(), type=tuple[Any, ...]))
    assert other.snapshot() == configurations.snapshot()


def test_new_incarnation_is_a_distinct_acceptor_and_proposer() -> None:
    group = first_of(("s1", "s2", "s3"))
    assert group.promised_by({"s1": 0, "s2": 0})
    assert not group.promised_by({"s1": 0, "s2": 1}), "s2 restarted with a blank disk and is not a member"
    assert proposer_name("s2", 0) == "s2"
    assert node_of(Ballot(3, proposer_name("s2", 1))) == "s2"
    assert Ballot(3, proposer_name("s2", 1)) != Ballot(3, "s2")


def cluster_of(size: int, quorum1: int, quorum2: int) -> Cluster:
    settings = msgspec.structs.replace(QUICK, quorum1=quorum1, quorum2=quorum2)
    return Cluster(size, settings=settings).start()


def test_flexible_quorums_commit_with_two_and_elect_with_three() -> None:
    """With four nodes, the leader and one follower make progress, but an election needs three."""
    cluster = cluster_of(4, 3, 2)
    leader = cluster.elect()
    follower, *others = [name for name in cluster.names if name != leader]
    cluster.isolate(leader, follower)
    before = len(cluster.announced)
    cluster.perform(leader, cluster.replica(leader).propose(Moment(cluster.now_us, 0), Put("k", "v")), 0)
    cluster.run(3_000_000)
    assert len(cluster.announced) == before + 1
    assert cluster.leaders() == [leader], "the two others cannot elect anybody"
    assert len(cluster.events("value-chosen")[-1].voters) == 2
    assert len(cluster.events("leader-elected")[-1].promised_by) == 3
    cluster.kill(leader)
    cluster.run(3_000_000)
    assert cluster.leaders() == [], "one promise is missing"
    cluster.heal()
    cluster.elect()
    assert others


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("size", "quorum1", "quorum2"),
    [(4, 3, 2), (5, 4, 2), (5, 2, 4)],
    ids=["3+2 of 4", "4+2 of 5", "2+4 of 5"],
)
@pytest.mark.parametrize("seed", wide(range(8), in_ci=2), ids=lambda seed: f"seed-{seed}")
def test_flexible_quorums_are_safe_under_random_faults(
    seed: int, size: int, quorum1: int, quorum2: int
) -> None:
    settings = msgspec.structs.replace(QUICK, quorum1=quorum1, quorum2=quorum2)
    trial = Trial(seed, size, settings=settings)
    trial.run(faults=40)
    trial.recover()


def grown_cluster() -> tuple[Cluster, str]:
    """Start three voters and two spares, then add s4 as a voter."""
    cluster = Cluster(3, spares=2).start()
    leader = cluster.elect()
    send_command(cluster, leader, AddReplica("s4"))
    cluster.until(lambda: cluster.configurations.current.number == 1)
    cluster.run(100_000)
    return cluster, leader


def send_command(cluster: Cluster, leader: str, params: AddReplica | RemoveReplica) -> None:
    at = Moment(cluster.now_us, 0)
    cluster.perform(leader, cluster.replica(leader).on_command(at, params), 0)


def test_added_replica_catches_up_before_voting() -> None:
    cluster, leader = grown_cluster()
    replica = cluster.replica("s4")
    assert replica.applied == cluster.replica(leader).applied
    cluster.isolate(*[name for name in ("s1", "s2", "s3") if name != leader][:1])
    cluster.perform(leader, cluster.replica(leader).propose(Moment(cluster.now_us, 0), Put("k", "v")), 0)
    cluster.run(50_000)
    assert "s4" in cluster.events("value-chosen")[-1].voters, "three of four, and one of the old ones is away"


def test_removed_leader_steps_down_when_removal_takes_effect() -> None:
    cluster, leader = grown_cluster()
    send_command(cluster, leader, RemoveReplica(leader))
    cluster.until(lambda: bool(cluster.events("leader-stepped-down")))
    step_down = cluster.events("leader-stepped-down")[-1]
    assert (step_down.node, step_down.reason) == (leader, "removed")
    cluster.until(lambda: bool(cluster.leaders()))
    assert leader not in cluster.leaders()


def test_removed_replica_does_not_disrupt_cluster() -> None:
    """A replica removed while partitioned sends a pre-vote, catches up, learns of its removal and stops campaigning."""
    cluster, leader = grown_cluster()
    isolated = next(name for name in ("s1", "s2", "s3") if name != leader)
    cluster.isolate(isolated)
    send_command(cluster, leader, RemoveReplica(isolated))
    cluster.until(lambda: cluster.configurations.current.number == 2)
    cluster.run(1_000_000)
    cluster.heal()
    healed = len(cluster.entries)
    cluster.run(2_000_000)
    assert cluster.leaders() == [leader]
    assert cluster.replica(isolated).membership.configurations.current.member_of(isolated) is None
    prevotes = len([event for event in cluster.events("prevote-started") if event.node == isolated])
    cluster.run(2_000_000)
    assert len([event for event in cluster.events("prevote-started") if event.node == isolated]) == prevotes
    assert not [entry for entry in cluster.entries[healed:] if type(entry.event) is CampaignStarted]


INVALID_CHANGES = {
    "a member twice": (AddReplica("s2"), "already-a-member"),
    "not a member": (RemoveReplica("s5"), "not-a-member"),
    "quorums do not intersect": (AddReplica("s4", 2, 2), "quorums"),
}


@pytest.mark.parametrize(("params", "code"), INVALID_CHANGES.values(), ids=INVALID_CHANGES.keys())
def test_invalid_membership_change_is_rejected(params: AddReplica | RemoveReplica, code: str) -> None:
    cluster = Cluster(3, spares=2).start()
    replica = cluster.replica(cluster.elect())
    change = "add" if isinstance(params, AddReplica) else "remove"
    at = Moment(cluster.now_us, 0)
    rejected = replica.change_refused(at, change, params.node, params.quorum1, params.quorum2)
    assert rejected is not None
    assert rejected.code == code


def test_last_voter_removal_and_concurrent_changes_are_rejected() -> None:
    cluster = Cluster(1, spares=2).start()
    leader = cluster.elect()
    replica, at = cluster.replica(leader), Moment(cluster.now_us, 0)
    last = replica.change_refused(at, "remove", "s1")
    assert last is not None
    assert last.code == "last-member"
    send_command(cluster, leader, AddReplica("s2"))
    cluster.until(lambda: bool(cluster.events("configuration-proposed")))
    second = replica.change_refused(at, "add", "s3")
    assert second is not None
    assert second.code == "reconfiguring"


def test_removal_that_would_lose_quorum_is_rejected() -> None:
    """With one of three nodes down, removing a live node would leave no quorum."""
    cluster = Cluster(3).start()
    leader = cluster.elect()
    dead, alive = [name for name in cluster.names if name != leader]
    cluster.kill(dead)
    cluster.run(500_000)
    replica, at = cluster.replica(leader), Moment(cluster.now_us, 0)
    rejected = replica.change_refused(at, "remove", alive)
    assert rejected is not None
    assert (rejected.code, rejected.fields["answering"]) == ("too-few-answer", 1)
    assert replica.change_refused(at, "remove", dead) is None


def test_wiped_replica_does_not_vote_until_it_rejoins() -> None:
    cluster = Cluster(3).start()
    leader = cluster.elect()
    wiped, other = [name for name in cluster.names if name != leader]
    cluster.wipe(wiped)
    cluster.restart(wiped)
    cluster.isolate(other)
    cluster.run(120_000)
    assert cluster.replica(wiped).role == "blank"
    assert len(cluster.events("configuration-chosen")) == 0, (
        "only one of three replicas is intact and reachable"
    )
    cluster.heal()
    cluster.until(lambda: bool(cluster.events("replica-rejoined")))
    cluster.run(100_000)
    assert cluster.nodes[wiped].disk["identity"] == 1
    assert cluster.configurations.current.has_member(wiped, 1)
    leader = cluster.elect()
    cluster.isolate(next(name for name in cluster.names if name not in (leader, wiped)))
    cluster.perform(leader, cluster.replica(leader).propose(Moment(cluster.now_us, 0), Put("k", "v")), 0)
    cluster.run(50_000)
    assert wiped in cluster.events("value-chosen")[-1].voters


class JoinRequests:
    """A cluster that can hold the join requests of wiped replicas and deliver them late."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.cluster = Cluster(3, spares=1).start()
        self.leader = self.cluster.elect()
        self.wiped, self.other = [name for name in self.cluster.members if name != self.leader]
        self.held: list[Rejoin] = []
        self.holding = False
        send = self.cluster.send

        def intercept(src: str, dst: str, message: Message, cause: int) -> None:
            if self.holding and type(message) is Rejoin:
                self.held.append(message)
            else:
                send(src, dst, message, cause)

        monkeypatch.setattr(self.cluster, "send", intercept)

    def wipe(self, and_hold: bool = False) -> None:
        """Wipe and restart the replica, then wait until its join request is held or it has rejoined."""
        cluster = self.cluster
        before, self.holding = len(cluster.events("replica-rejoined")), and_hold
        cluster.wipe(self.wiped)
        cluster.restart(self.wiped)
        if and_hold:
            cluster.until(lambda: any(join_request.number == self.latest for join_request in self.held))
        else:
            cluster.until(lambda: len(cluster.events("replica-rejoined")) > before)
            cluster.run(100_000)

    @property
    def latest(self) -> int:
        return self.cluster.configurations.latest.number

    def deliver(self, join_request: Rejoin) -> None:
        cluster = self.cluster
        effects = cluster.replica(self.leader).on_message(Moment(cluster.now_us, 0), self.wiped, join_request)
        cluster.perform(self.leader, effects, 0)

    def change(self, params: AddReplica | RemoveReplica) -> None:
        number = self.latest
        send_command(self.cluster, self.leader, params)
        self.cluster.until(lambda: self.cluster.configurations.current.number == number + 1)
        self.cluster.run(100_000)

    def assert_recovered(self) -> None:
        """Assert that the recovered replica is a member and votes."""
        cluster = self.cluster
        cluster.run(1_000_000)
        incarnation = cluster.nodes[self.wiped].disk["identity"]
        assert cluster.configurations.current.has_member(self.wiped, incarnation)
        cluster.isolate(self.other)
        moment = Moment(cluster.now_us, 0)
        cluster.perform(self.leader, cluster.replica(self.leader).propose(moment, Put("k", "v")), 0)
        cluster.run(50_000)
        assert self.wiped in cluster.events("value-chosen")[-1].voters


def test_late_join_request_from_old_incarnation_is_ignored(monkeypatch: pytest.MonkeyPatch) -> None:
    """The replica is wiped twice. The first join request arrives after the second incarnation has joined."""
    join_requests = JoinRequests(monkeypatch)
    join_requests.wipe(and_hold=True)
    join_requests.wipe()
    number = join_requests.latest
    join_requests.deliver(join_requests.held[-1])
    join_requests.assert_recovered()
    assert join_requests.latest == number, "no reconfiguration was needed"


def test_winning_stale_join_request_only_delays_rejoin(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The leader cannot tell the requests apart, so it admits the first incarnation and the second one retries."""
    join_requests = JoinRequests(monkeypatch)
    join_requests.wipe(and_hold=True)
    first = join_requests.held[-1]
    join_requests.held.clear()
    join_requests.wipe(and_hold=True)
    assert join_requests.held[-1].token != first.token
    join_requests.deliver(first)
    join_requests.deliver(join_requests.held[-1])
    join_requests.holding = False
    join_requests.cluster.until(lambda: bool(join_requests.cluster.events("replica-rejoined")))
    join_requests.assert_recovered()
    assert join_requests.latest == 2
    assert join_requests.cluster.nodes[join_requests.wiped].disk["identity"] == 2


def test_late_join_request_does_not_replace_readded_member(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The replica is added back with its existing incarnation."""
    join_requests = JoinRequests(monkeypatch)
    join_requests.wipe(and_hold=True)
    join_requests.holding = False
    join_requests.cluster.until(lambda: bool(join_requests.cluster.events("replica-rejoined")))
    join_requests.change(RemoveReplica(join_requests.wiped))
    join_requests.change(AddReplica(join_requests.wiped))
    member = join_requests.cluster.configurations.current.member_of(join_requests.wiped)
    assert member.incarnation == 1
    join_requests.deliver(join_requests.held[-1])
    join_requests.assert_recovered()
    assert join_requests.latest == 3


def test_replica_never_resumes_old_incarnation_after_join_request(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The disk is repaired while a join request is in flight. The request may still replace the old incarnation."""
    join_requests = JoinRequests(monkeypatch)
    cluster, node = join_requests.cluster, join_requests.cluster.nodes[join_requests.wiped]
    join_requests.holding = True
    cluster.kill(join_requests.wiped)
    node.disk["damaged"] = ("vote/1",)
    cluster.restart(join_requests.wiped)
    cluster.until(lambda: bool(join_requests.held))
    cluster.kill(join_requests.wiped)
    del node.disk["damaged"]
    cluster.restart(join_requests.wiped)
    join_requests.deliver(join_requests.held[-1])
    join_requests.holding = False
    join_requests.assert_recovered()
    assert node.disk["identity"] == 1


def test_wiped_replica_learns_current_configuration_from_snapshot(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The membership change was trimmed from the log, so join requests fail until the replica receives a snapshot."""
    join_requests = JoinRequests(monkeypatch)
    cluster = join_requests.cluster
    join_requests.change(AddReplica("s4"))
    for number in range(60):
        moment = Moment(cluster.now_us, 0)
        cluster.perform(
            join_requests.leader,
            cluster.replica(join_requests.leader).propose(moment, Put("k", str(number))),
            0,
        )
        cluster.run(20_000)
    assert (
        cluster.replica(join_requests.leader).learner.first > cluster.events("configuration-chosen")[0].slot
    )
    join_requests.wipe(and_hold=True)
    assert [join_request.number for join_request in (join_requests.held[0], join_requests.held[-1])] == [0, 1]
    assert cluster.events("state-received")
    number = join_requests.latest
    join_requests.deliver(join_requests.held[0])
    cluster.run(100_000)
    assert join_requests.latest == number, "a join request for an older configuration is ignored"
    join_requests.holding = False
    cluster.until(lambda: bool(cluster.events("replica-rejoined")))
    join_requests.assert_recovered()
