"""ReadIndex and lease reads: message cost and freedom from stale results."""

from __future__ import annotations

from typing import Any

import pytest

from app.consensus.keys import Get, Put
from app.consensus.multipaxos.messages import Heartbeat, HeartbeatReply, Prepare
from app.vocabulary.base import Moment
from app.vocabulary.ids import ZERO, Ballot
from app.vocabulary.replicated import ClientRequest, Request
from tests.consensus.cluster import QUICK
from tests.support.read_clients import RecordingClient, cluster_of, replies, send_request

MODES = ("log", "read-index", "lease")


def served(cluster: Any) -> list[tuple[int, str]]:
    return [(event.number, event.how) for event in cluster.events("read-served")]


def steady_cluster(size: int, reads: str, **settings: Any) -> tuple[Any, str]:
    """Return a cluster and its leader, after the leader has written k = a and heard from every follower."""
    cluster = cluster_of(size, reads, **settings)
    leader = cluster.elect()
    cluster.open_session(leader, "w1", "w1.0")
    send_request(cluster, leader, 1, Put("k", "a"))
    cluster.run(200_000)
    assert replies(cluster) == [(1, "ok", None)]
    return cluster, leader


@pytest.mark.parametrize("size", [1, 2, 3, 5])
@pytest.mark.parametrize("reads", MODES)
def test_a_read_sees_the_writes_before_it(reads, size):
    cluster, leader = steady_cluster(size, reads)
    for number in range(2, 12, 2):
        send_request(cluster, leader, number, Put("k", f"v{number}"))
        cluster.run(60_000)
        send_request(cluster, leader, number + 1, Get("k"))
        cluster.run(60_000)
        assert replies(cluster)[-1] == (number + 1, "ok", f"v{number}")
    modes = {how for _, how in served(cluster)}
    # With one or two nodes, every election quorum includes the leader, so it implicitly holds a lease.
    assert modes == (set() if reads == "log" else {reads})


@pytest.mark.parametrize(
    ("reads", "slots", "messages"),
    [("log", 1, 4 + 4), ("read-index", 0, 4 + 4), ("lease", 0, 0)],
    ids=MODES,
)
def test_message_cost_of_a_read(reads, slots, messages):
    """Excluding request and reply, a read on 5 replicas costs an accept round, a heartbeat round or nothing."""
    cluster, leader = steady_cluster(5, reads)
    cluster.until(lambda: cluster.sent.get("heartbeat-reply", 0) % 4 == 0)
    before, decided = dict(cluster.sent), len(cluster.announced)
    sent = sum(before.values())
    send_request(cluster, leader, 2, Get("k"))
    cluster.until(lambda: len(replies(cluster)) == 2, 45_000)
    assert replies(cluster)[-1] == (2, "ok", "a")
    assert len(cluster.announced) - decided == slots
    assert sum(cluster.sent.values()) - sent <= messages + 2
    if reads == "lease":
        assert sum(cluster.sent.values()) - sent == 2


def test_reads_share_the_heartbeats():
    """Fifty concurrent reads need at most two rounds: the one in flight and one for all the rest."""
    cluster, leader = steady_cluster(5, "read-index")
    before = cluster.sent["heartbeat"]
    for number in range(2, 52):
        send_request(cluster, leader, number, Get("k"))
    cluster.until(lambda: len(replies(cluster)) == 51, 40_000)
    assert cluster.sent["heartbeat"] - before <= 3 * 4


def test_reads_fall_back_to_read_index_without_lease():
    """A new leader has no grants yet, so the first read obtains them."""
    cluster = cluster_of(3, "lease")
    leader = cluster.elect()
    send_request(cluster, leader, 1, Get("k"))
    send_request(cluster, leader, 2, Get("k"))
    cluster.run(40_000)
    send_request(cluster, leader, 3, Get("k"))
    cluster.run(40_000)
    assert [status for _, status, _ in replies(cluster)] == ["ok"] * 3
    assert served(cluster)[-1] == (3, "lease")


@pytest.mark.parametrize("reads", ["read-index", "lease"])
def test_isolated_leader_stops_serving_reads(reads):
    cluster, leader = steady_cluster(5, reads)
    cluster.isolate(leader, "w1")
    send_request(cluster, leader, 2, Get("k"))
    cluster.run(5_000)
    requested_us = cluster.now_us
    assert (len(served(cluster)) == 1) == (reads == "lease"), "the lease still holds"
    cluster.run(QUICK.election_us_min)
    for number in range(3, 6):
        send_request(cluster, leader, number, Get("k"))
    cluster.run(400_000)
    assert [number for number, how in served(cluster)] == ([2] if reads == "lease" else []), requested_us
    assert {status for number, status, _ in replies(cluster) if number > 2} <= {"redirect", "busy"}
    assert cluster.replica(leader).reads.waiting == {}, "pending reads are redirected"


@pytest.mark.parametrize("reads", ["read-index", "lease"])
def test_a_deposed_leader_never_serves_a_stale_read(reads):
    """The majority elects a new leader and commits a write before the old leader receives the read."""
    cluster, old = steady_cluster(5, reads)
    others = [name for name in cluster.names if name != old]
    cluster.isolate(old, "w1")
    cluster.until(lambda: any(cluster.replica(name).leading for name in others))
    new = next(name for name in others if cluster.replica(name).leading)
    cluster.add("w2", lambda node: RecordingClient())
    cluster.boot("w2", 0)
    cluster.open_session(new, "w2", "w2.0")
    cluster.send("w2", new, cluster.request("w2.0", 1, Put("k", "b")), 0)
    cluster.cut -= {("w2", new), (new, "w2")}
    cluster.until(lambda: bool(cluster.nodes["w2"].process.replies))
    send_request(cluster, old, 2, Get("k"))
    cluster.run(300_000)
    assert not [number for number, status, _ in replies(cluster) if number == 2 and status == "ok"]


@pytest.mark.parametrize("reads", ["read-index", "lease"])
@pytest.mark.parametrize("paused_us", [100_000, 140_000, 150_000, 400_000, 3_000_000])
def test_a_paused_holder_never_serves_a_stale_read(reads, paused_us):
    """The read is queued at the paused leader. On resume, it is served only if no other leader can have been elected."""
    cluster, old = steady_cluster(5, reads)
    cluster.pause(old)
    send_request(cluster, old, 2, Get("k"))
    written = None
    until_us = cluster.now_us + paused_us
    while cluster.now_us < until_us:
        cluster.run(1_000)
        new = [name for name in cluster.names if name != old and cluster.replica(name).leading]
        if new and written is None:
            send_request(cluster, new[0], 3, Put("k", "b"))
        if (3, "ok", None) in replies(cluster):
            written = "b"
    before_resume = len(replies(cluster))
    cluster.resume(old)
    cluster.run(300_000)
    late = [
        result for number, status, result in replies(cluster)[before_resume:] if (number, status) == (2, "ok")
    ]
    assert late in ([], [written or "a"])


def test_a_read_waits_for_the_leaders_own_first_entry():
    """A leader that is not ready may not know what its predecessors committed."""
    cluster = cluster_of(3, "read-index")
    cluster.until(lambda: bool(cluster.events("leader-elected")))
    leader = cluster.events("leader-elected")[0].node
    replica = cluster.replica(leader)
    assert not replica.leading
    effects = replica.on_message(Moment(cluster.now_us, 0), "w1", ClientRequest(Request("w1.0", 1, Get("k"))))
    assert [effect.message.status for effect in effects] == ["busy"]


def test_reply_to_earlier_heartbeat_does_not_confirm_read():
    cluster, name = steady_cluster(3, "read-index")
    replica, at = cluster.replica(name), Moment(cluster.now_us, 0)
    peers = [peer for peer in cluster.names if peer != name]
    ballot, beats = replica.leader.ballot, replica.leader.beats
    for peer in peers:
        replica.on_message(at, peer, HeartbeatReply(ballot, at.now_us, 1, 0, beats))
    effects = replica.on_message(at, "w1", ClientRequest(Request("w1.0", 2, Get("k"))))
    requested = [effect.message for effect in effects]
    assert [type(message) for message in requested] == [Heartbeat, Heartbeat]
    assert {message.number for message in requested} == {beats + 1}
    assert replica.on_message(at, peers[0], HeartbeatReply(ballot, at.now_us, 1, 0, beats)) == []
    [reported] = replica.on_message(at, peers[0], HeartbeatReply(ballot, at.now_us, 1, 0, beats + 1))
    assert (reported.event.how, reported.event.number) == ("read-index", 2)


@pytest.mark.parametrize("reads", ["read-index", "lease"])
def test_reads_are_not_recorded_in_session(reads):
    """A repeated read is neither rejected as stale nor served from cache, and write numbering is unaffected."""
    cluster, leader = steady_cluster(3, reads)
    for number in (2, 2, 5):
        send_request(cluster, leader, number, Get("k"))
        cluster.run(50_000)
    send_request(cluster, leader, 3, Put("k", "late"))
    cluster.run(50_000)
    send_request(cluster, leader, 5, Get("k"))
    cluster.run(50_000)
    assert replies(cluster)[1:] == [
        (2, "ok", "a"), (2, "ok", "a"), (5, "ok", "a"), (3, "ok", None), (5, "ok", "late"),
    ]  # fmt: skip


def test_reads_beyond_queue_limit_are_rejected():
    cluster, leader = steady_cluster(3, "read-index", queue_max=4)
    for number in range(2, 12):
        send_request(cluster, leader, number, Get("k"))
    cluster.run(200_000)
    statuses = [status for number, status, _ in replies(cluster) if number > 1]
    assert sorted(set(statuses)) == ["busy", "ok"]


def test_lease_granter_defers_prepare_and_reports_it():
    """The pre-vote was granted just before the holder's heartbeat, so the order is pre-vote, heartbeat, prepare."""
    cluster, holder = steady_cluster(3, "lease")
    other, third = [name for name in cluster.names if name != holder]
    replica, at = cluster.replica(third), Moment(cluster.now_us, 0)
    [deferred] = replica.on_message(at, other, Prepare(Ballot(9, other), 1))
    event = deferred.event
    assert (event.node, str(event.ballot)) == (third, f"9.{other}")
    assert event.holder == cluster.replica(holder).ballot
    assert 0 < event.rest_us <= QUICK.election_us_min
    assert replica.acceptor.promised < Ballot(9, other)
    later = Moment(at.now_us + event.rest_us, 0)
    assert replica.on_message(later, other, Prepare(Ballot(9, other), 1)) != []
    assert replica.acceptor.promised == Ballot(9, other)


def test_a_restarted_acceptor_promises_nothing_for_a_full_lease():
    cluster, holder = steady_cluster(3, "lease")
    other, third = [name for name in cluster.names if name != holder]
    cluster.kill(third)
    cluster.restart(third)
    replica, at = cluster.replica(third), Moment(cluster.now_us, 0)
    [deferred] = replica.on_message(at, other, Prepare(Ballot(9, other), 1))
    assert deferred.event.holder == ZERO, "grants are lost on restart"
    assert deferred.event.rest_us == QUICK.election_us_min
