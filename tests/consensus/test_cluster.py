"""Multi-Paxos clusters under crashes, partitions and lagging replicas."""

from __future__ import annotations

from itertools import pairwise
from typing import Any

import msgspec
import pytest

from app.consensus.keys import Put
from app.consensus.log_events import LeaderElected, LeaderReady, LeaderSteppedDown, StateReceived
from app.consensus.multipaxos.messages import Accept
from app.vocabulary.base import Moment
from app.vocabulary.effects import Emit, Send
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import ZERO, Ballot
from tests.consensus.cluster import QUICK, Cluster


def write(cluster: Cluster, leader: str, count: int, gap_us: int = 8_000) -> None:
    for number in range(count):
        at = Moment(cluster.now_us, 0)
        cluster.perform(leader, cluster.replica(leader).propose(at, Put("k", str(number))), 0)
        cluster.run(gap_us)


def cluster_with_leader(seed: int = 3, size: int = 5, **settings: Any) -> tuple[Cluster, str]:
    cluster = Cluster(size, seed, msgspec.structs.replace(QUICK, **settings)).start()
    leader = cluster.elect()
    cluster.run(100_000)
    return cluster, leader


def applied(cluster: Cluster) -> list[int]:
    return [cluster.replica(name).applied for name in cluster.names]


@pytest.mark.parametrize("size", [1, 2, 3, 4, 5, 7])
def test_groups_of_any_size_elect_a_leader_and_decide(size: int) -> None:
    cluster, leader = cluster_with_leader(size=size)
    write(cluster, leader, 10)
    cluster.run(200_000)
    assert applied(cluster) == [11] * size


def test_pms_2_4_new_leader_is_elected_in_bounded_time() -> None:
    cluster, leader = cluster_with_leader()
    write(cluster, leader, 5)
    cluster.kill(leader)
    began_us = cluster.now_us
    cluster.until(lambda: bool(cluster.leaders()), 2 * QUICK.election_us_max)
    assert cluster.leaders() != [leader]
    assert cluster.now_us - began_us < QUICK.election_us_max + 100_000


@pytest.mark.parametrize("seed", range(8))
def test_minority_leader_steps_down_and_majority_elects(seed: int) -> None:
    cluster, leader = cluster_with_leader(seed)
    follower = next(name for name in cluster.names if name != leader)
    cluster.isolate(leader, follower)
    began_us, before, ballot = cluster.now_us, len(cluster.entries), cluster.replica(leader).ballot
    cluster.run(3 * QUICK.election_us_max)
    (step_down,) = [entry for entry in cluster.entries[before:] if isinstance(entry.event, LeaderSteppedDown)]
    assert step_down.event == LeaderSteppedDown(leader, ballot, "no-quorum")
    assert step_down.at_us - began_us <= 2 * QUICK.election_us_min, "by the second quorum check"
    (other,) = cluster.leaders()
    assert other not in (leader, follower)
    # The minority chooses nothing. It sends pre-votes but never raises its ballot.
    assert cluster.replica(follower).acceptor.promised.node == leader
    cluster.heal()
    cluster.run(500_000)
    assert cluster.leaders() == [other], "rejoining does not disrupt the leader"


def test_replica_that_cannot_receive_does_not_block_progress() -> None:
    cluster, leader = cluster_with_leader()
    deaf = next(name for name in cluster.names if name != leader)
    cluster.cut |= {(other, deaf) for other in cluster.names}
    write(cluster, leader, 150)
    assert cluster.leaders() == [leader]
    assert not cluster.events("leader-stepped-down")
    assert len(cluster.events("campaign-started")) == 1


def test_replica_cut_off_from_leader_catches_up_from_peers() -> None:
    cluster, leader = cluster_with_leader()
    lost = next(name for name in cluster.names if name != leader)
    cluster.cut |= {(leader, lost), (lost, leader)}
    write(cluster, leader, 200)
    assert cluster.leaders() == [leader]
    assert len(cluster.events("campaign-started")) == 1
    assert cluster.replica(lost).applied > 100, "it learns from the others"


def test_leader_that_cannot_receive_is_replaced() -> None:
    cluster, leader = cluster_with_leader()
    cluster.cut |= {(other, leader) for other in cluster.names}
    cluster.run(4 * QUICK.election_us_max)
    assert len(cluster.leaders()) == 1
    assert cluster.leaders() != [leader]


def test_progress_stops_without_majority_and_resumes_with_it() -> None:
    cluster, leader = cluster_with_leader()
    for name in [name for name in cluster.names if name != leader][:3]:
        cluster.kill(name)
    before = cluster.replica(leader).applied
    write(cluster, leader, 30)
    cluster.run(1_000_000)
    assert cluster.leaders() == []
    assert cluster.replica(leader).applied == before
    for name in cluster.names:
        cluster.restart(name)
    cluster.run(1_500_000)
    assert len(cluster.leaders()) == 1
    assert min(applied(cluster)) > before


def test_leader_is_ready_only_after_applying_adopted_values() -> None:
    """A value accepted by a majority is chosen even if no live node knows it, so the next leader must apply it first."""
    cluster, leader = cluster_with_leader(size=3)
    write(cluster, leader, 3)
    # The followers vote, but the leader crashes before it receives any vote.
    others = [name for name in cluster.names if name != leader]
    at = Moment(cluster.now_us, 0)
    cluster.perform(leader, cluster.replica(leader).propose(at, Put("k", "chosen")), 0)
    cluster.cut |= {(name, leader) for name in others}
    cluster.run(7_000)
    cluster.kill(leader)
    cluster.heal()
    successor = cluster.elect()
    ready = cluster.events("leader-ready")[-1]
    elected = next(event for event in cluster.events("leader-elected") if event.ballot == ready.ballot)
    assert elected.adopted >= 1
    state = dict(cluster.replica(successor).learner.machine.snapshot()[2][0])
    assert state["k"][0] == "chosen"
    first = cluster.announced[ready.slot][0].op
    assert (first.label()[0], first.ballot) == ("leader-started", ready.ballot)


def test_propose_is_ignored_until_leader_is_ready() -> None:
    cluster = Cluster(3).start()
    cluster.until(lambda: bool(cluster.events("leader-elected")))
    replica = cluster.replica(cluster.events("leader-elected")[0].node)
    assert replica.role == "leader"
    assert not replica.leading
    assert replica.propose(Moment(cluster.now_us, 0), Put("k", "v")) == []


def test_briefly_absent_replica_catches_up_from_log() -> None:
    cluster, leader = cluster_with_leader()
    absent = next(name for name in cluster.names if name != leader)
    cluster.kill(absent)
    write(cluster, leader, 30)
    cluster.restart(absent)
    cluster.run(300_000)
    assert len(set(applied(cluster))) == 1
    assert not cluster.events("state-received")


def test_long_absent_replica_bounds_retention_and_gets_snapshot() -> None:
    cluster, leader = cluster_with_leader()
    absent = next(name for name in cluster.names if name != leader)
    cluster.kill(absent)
    kept: list[int] = []
    for _ in range(10):
        write(cluster, leader, 25, gap_us=4_000)
        kept.append(len(cluster.replica(leader).acceptor.votes))
    limit = QUICK.hold_back_slots + QUICK.snapshot_every + QUICK.window
    assert max(kept) > QUICK.keep_slots + 2 * QUICK.snapshot_every, "an absent replica delays trimming"
    assert max(kept) <= limit, "retention is bounded"
    cluster.restart(absent)
    cluster.run(400_000)
    assert [type(event) for event in cluster.events("state-received")] == [StateReceived]
    assert len(set(applied(cluster))) == 1
    write(cluster, leader, 15)
    cluster.run(200_000)
    assert len(cluster.replica(leader).acceptor.votes) <= QUICK.keep_slots + 2 * QUICK.snapshot_every


def test_logs_stay_small_when_all_replicas_are_up() -> None:
    cluster, leader = cluster_with_leader()
    write(cluster, leader, 300, gap_us=4_000)
    cluster.run(200_000)
    for name in cluster.names:
        replica, disk = cluster.replica(name), cluster.nodes[name].disk
        assert QUICK.keep_slots <= len(replica.acceptor.votes) <= QUICK.keep_slots + 2 * QUICK.snapshot_every
        assert len(replica.learner.chosen) <= QUICK.keep_slots + 2 * QUICK.snapshot_every
        assert len(disk) == len(replica.acceptor.votes) + len(("identity", "promised", "snapshot"))


def test_lagging_candidate_catches_up_before_leading() -> None:
    cluster, leader = cluster_with_leader()
    behind = next(name for name in cluster.names if name != leader)
    cluster.kill(behind)
    write(cluster, leader, 120, gap_us=4_000)
    # Suppress the other election timers and kill the leader, so that the lagging replica campaigns.
    cluster.restart(behind)
    others = [name for name in cluster.names if name not in (leader, behind)]
    cluster.isolate(behind)
    for name in others:
        cluster.replica(name).election.timeout_us = 10**12
    cluster.kill(leader)
    cluster.heal()
    cluster.run(QUICK.election_us_min)
    at = Moment(cluster.now_us, 0)
    cluster.perform(behind, cluster.replica(behind).on_timer(at, "election"), 0)
    cluster.until(lambda: cluster.leaders() == [behind], 2_000_000)
    assert cluster.replica(behind).applied >= 121


def test_leader_that_cannot_recover_steps_down() -> None:
    """The only node that knows a chosen slot crashed after promising. Its promise must not block the leader forever."""
    cluster, leader = cluster_with_leader(size=3)
    cluster.kill(leader)
    candidate = cluster.elect()
    replica = cluster.replica(candidate)
    term = replica.leader
    assert term is not None
    term.ready, term.confirmed_us = False, cluster.now_us - 3 * QUICK.election_us_max
    term.fetch_to = replica.applied + 1
    effects = replica.on_timer(Moment(cluster.now_us, 0), "heartbeat")
    first = effects[0]
    assert isinstance(first, Emit)
    assert first.event == LeaderSteppedDown(candidate, term.ballot, "not-recovered")


def test_window_limits_open_slots_and_queued_commands_are_batched() -> None:
    cluster, leader = cluster_with_leader(window=2, batch_max=4)
    for number in range(20):
        at = Moment(cluster.now_us, 0)
        cluster.perform(leader, cluster.replica(leader).propose(at, Put("k", str(number))), 0)
    term = cluster.replica(leader).leader
    assert term is not None
    assert len(term.open) == 2
    cluster.run(200_000)
    sizes = [len(value) for slot, value in sorted(cluster.announced.items()) if slot > 1]
    assert sum(sizes) == 20
    assert sizes[:3] == [1, 1, 4]
    assert [request.op.value for value in list(cluster.announced.values())[1:] for request in value] == [
        str(number) for number in range(20)
    ], "in the order in which they came"


def test_batch_is_sent_after_batch_delay() -> None:
    cluster, leader = cluster_with_leader(batch_us=10_000, batch_max=4)
    began_us = cluster.now_us
    write(cluster, leader, 3, gap_us=1_000)
    cluster.run(100_000)
    assert len(cluster.announced[2]) == 3
    accepts = [entry.at_us for entry in cluster.entries if entry.event.__struct_config__.tag == "vote-cast"]
    assert min(at_us for at_us in accepts if at_us >= began_us) >= began_us + 10_000


def test_higher_node_wins_tie_between_candidates() -> None:
    cluster = Cluster(5, delay_us=(2_000, 2_000)).start()
    cluster.run(QUICK.election_us_min)
    for name in ("s2", "s4"):
        cluster.perform(name, cluster.replica(name).election.ask(Moment(cluster.now_us, 0), ZERO, 0), 0)
    cluster.until(lambda: bool(cluster.leaders()))
    rounds = [event.ballot for event in cluster.events("campaign-started")]
    assert rounds == [Ballot(1, "s2"), Ballot(1, "s4")]
    assert [event.ballot for event in cluster.events("leader-ready")] == [Ballot(1, "s4")]


def test_causes_lead_from_a_reply_back_to_the_request() -> None:
    """Every entry that results from a command is transitively caused by the entry that started it."""
    cluster, leader = cluster_with_leader(size=3)
    cluster.messages_logged = True
    root = cluster.emit(LeaderReady(leader, Ballot(1, leader), 1), None)
    at = Moment(cluster.now_us, root)
    cluster.perform(leader, cluster.replica(leader).propose(at, Put("k", "v")), root)
    cluster.run(30_000)
    (chosen,) = [
        entry
        for entry in cluster.entries
        if entry.seq > root and entry.event.__struct_config__.tag == "value-chosen"
    ]
    chain = [chosen]
    while (cause := chain[-1].cause) != root:
        assert cause is not None
        chain.append(cluster.entries[cause])
    tags = [str(entry.event.__struct_config__.tag) for entry in reversed(chain)]
    assert tags == [
        "message-sent",
        "message-delivered",
        "vote-cast",
        "message-sent",
        "message-delivered",
        "value-chosen",
    ]


def test_queued_work_keeps_its_original_cause() -> None:
    cluster, leader = cluster_with_leader(size=3, window=1)
    replica = cluster.replica(leader)
    replica.propose(Moment(cluster.now_us, 71), Put("k", "a"))
    assert replica.propose(Moment(cluster.now_us, 72), Put("k", "b")) == []
    term = replica.leader
    assert term is not None
    effects = term.flush(cluster.now_us, replica.applied + 1, cause=73)
    assert {
        effect.because for effect in effects if isinstance(effect, Send) and type(effect.message) is Accept
    } == {72}


def test_unpickled_replica_behaves_like_original() -> None:
    cluster, leader = cluster_with_leader()
    write(cluster, leader, 40)
    clone = cluster.copy({name: (cluster.replica(name), cluster.nodes[name].disk) for name in cluster.names})
    at = Moment(cluster.now_us, 0)
    for name in cluster.names:
        assert clone[name][0].on_timer(at, "heartbeat") == cluster.replica(name).on_timer(at, "heartbeat")
    assert LeaderElected in {type(entry.event) for entry in cluster.entries}


def heartbeats(cluster: Cluster, since_us: int) -> list[int]:
    """Return the times at which the leader sent heartbeats."""
    sent = [
        entry for entry in cluster.entries if type(entry.event) is MessageSent and entry.at_us >= since_us
    ]
    beats = [entry.at_us for entry in sent if entry.event.kind == "heartbeat"]  # type: ignore[attr-defined]
    return list(dict.fromkeys(beats))


def test_heartbeats_are_prompt_after_commit_and_slower_when_idle() -> None:
    settings = msgspec.structs.replace(QUICK, heartbeat_us=10_000, election_us_min=100_000)
    assert settings.pulse_us == 40_000
    cluster = Cluster(3, 1, settings, messages_logged=True).start()
    leader = cluster.elect()
    cluster.run(200_000)
    idle_us = cluster.now_us
    cluster.run(400_000)
    beats = heartbeats(cluster, idle_us)
    assert {later - earlier for earlier, later in pairwise(beats)} == {40_000}
    began_us = cluster.now_us
    write(cluster, leader, 1, gap_us=25_000)
    assert heartbeats(cluster, began_us)[0] - began_us <= 20_000, (
        "the vote takes under one heartbeat interval, and the next heartbeat announces it"
    )
    assert applied(cluster) == [2, 2, 2]
