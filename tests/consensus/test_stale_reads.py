"""Two schedules in which an old leader still believes it leads while a new leader commits a write.

Removing each safeguard shows that it is what prevents a stale read. Check-quorum and pre-vote already cover most
cases, so random faults rarely produce these schedules.
"""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.invariants import Checker
from app.consensus.keys import Get, Put
from app.consensus.leases import Grants
from app.consensus.multipaxos.messages import PreVoteReply
from app.consensus.reads import Reads
from app.vocabulary.base import Moment
from app.vocabulary.ids import ZERO
from tests.consensus.cluster import QUICK
from tests.support.read_clients import RecordingClient, cluster_of, replies, send_request


def suppress_elections(cluster: Any, *names: str) -> None:
    """Stop these replicas from campaigning unless a test forces them to."""
    for name in names:
        cluster.replica(name).election.timeout_us = 10_000_000


def led_by_s1(reads: str, **settings: Any) -> Any:
    """Build five replicas in which s1 leads and has written k = old, plus a second client w2."""
    cluster = cluster_of(5, reads, **settings)
    suppress_elections(cluster, "s2", "s3", "s4", "s5")
    assert cluster.elect() == "s1"
    cluster.add("w2", lambda node: RecordingClient())
    cluster.boot("w2", 0)
    for client in ("w1", "w2"):
        cluster.open_session("s1", client, f"{client}.0")
    send_request(cluster, "s1", 1, Put("k", "old"))
    cluster.run(120_000)
    assert replies(cluster) == [(1, "ok", None)]
    return cluster


def write_at(cluster: Any, leader: str) -> None:
    """Write k = new from w2 at the new leader and wait for the reply."""
    received = cluster.nodes["w2"].process.replies
    before = len(received)
    cluster.send("w2", leader, cluster.request("w2.0", 1, Put("k", "new")), 0)
    cluster.until(lambda: len(received) > before, 40_000)
    assert received[before][1].status == "ok"


def late_prevote(cluster: Any, then: Any = None, late_us: int = 0) -> str:
    """Let s2 campaign while s1 still has recent replies from s3 and s5. Return the second leader, if any.

    s3 grants s2's pre-vote and then hears from s1 again. The pre-vote reaches s4 late, after s4 has lost contact
    with s1, so s4 grants it too. `late_us` delays it further.
    """
    cluster.cut |= {("s1", "s2"), ("s2", "s1"), ("s1", "s3"), ("s2", "s4"), ("s2", "s5")}
    suppress_elections(cluster, "s2", "s3")
    cluster.run(120_000)
    cluster.cut |= {("s1", "s4")}
    suppress_elections(cluster, "s4")
    cluster.run(45_000)
    candidate = cluster.replica("s2")
    promised, chosen_to = candidate.acceptor.promised, candidate.learner.chosen_to
    prevote_effects = candidate.election.ask(cluster.moment("s2", 0), promised, chosen_to)
    [prevote] = {send.message for send in prevote_effects[0].then}
    cluster.perform("s2", prevote_effects, 0)
    candidate.election.heard_us = cluster.local_us("s2")
    suppress_elections(cluster, "s2")
    cluster.until(lambda: candidate.election.granted == ["s2", "s3"], 15_000)
    cluster.cut = cluster.cut - {("s1", "s3")}
    cluster.run(late_us)
    last_contact, s4 = cluster.replica("s1").leader.contact, cluster.replica("s4").election
    cluster.until(
        lambda: (
            cluster.now_us - min(last_contact["s3"], last_contact["s5"]) < 12_000
            and cluster.local_us("s4") - s4.heard_us > QUICK.election_us_min
        )
    )
    cluster.cut = (cluster.cut - {("s2", "s4")}) | {("s1", "s3"), ("s3", "s1")}
    cluster.push(cluster.now_us, ("arrive", "s2", "s4", prevote, 0, None))
    if then is not None:
        then(cluster)
    cluster.run(50_000)
    assert cluster.replica("s1").leading, "s1 has not noticed the new election yet"
    return next((name for name in cluster.leaders() if name != "s1"), "")


def stale(cluster: Any, new: str) -> bool:
    """Return whether s1 serves a value that was overwritten before the read began."""
    if not new:
        return False
    write_at(cluster, new)
    send_request(cluster, "s1", 2, Get("k"))
    cluster.run(60_000)
    return (2, "ok", "old") in replies(cluster)


def restarts_s3(cluster: Any) -> None:
    """Restart s3 so that it forgets its grants just before s2's prepare arrives."""
    cluster.kill("s3")
    cluster.restart("s3")


@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
@pytest.mark.parametrize("then", [None, restarts_s3], ids=["s3-runs", "s3-restarts"])
def test_no_stale_read_after_a_late_prevote(reads, then):
    cluster = led_by_s1(reads)
    new = late_prevote(cluster, then)
    assert (new == "") == (reads == "lease"), "under a lease nobody is elected; without, s2 is"
    assert not stale(cluster, new)
    if reads == "lease":
        deferred = cluster.events("prepare-deferred")
        assert [event.node for event in deferred][-1:] == ["s3"], "the log says why the election waits"
        send_request(cluster, "s1", 2, Get("k"))
        cluster.run(10_000)
        assert (2, "ok", "old") in replies(cluster), "and it is not stale: nothing was written since"


@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
def test_unaware_old_leader_is_not_a_violation(reads):
    cluster = led_by_s1(reads)
    late_prevote(cluster)
    cluster.run(2 * QUICK.election_us_min)
    checker = Checker()
    found = [verdict for entry in cluster.entries for verdict in checker.on_entry(entry)]
    assert [verdict for verdict in found if verdict.check == "one-leader"] == []


@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
def test_prevote_grant_expires(reads):
    """The pre-vote reaches s4 so late that s3 may have followed s1 for a whole election timeout."""
    cluster = led_by_s1(reads)
    assert late_prevote(cluster, late_us=QUICK.election_us_min) == ""
    assert cluster.replica("s2").election.granted == ["s2", "s3"]


def test_prevote_reply_counts_only_for_its_own_round():
    """s2 sends two pre-votes for one ballot. A node that granted the first may have a leader by the second."""
    election = led_by_s1("log").replica("s2").election
    first, second = 1_000_000, 1_100_000
    election.ask(Moment(first, 0, first), ZERO, 0)
    ballot = election.asking
    election.ask(Moment(second, 0, second), ZERO, 0)
    assert election.asking == ballot
    now = Moment(second + 10, 0, second + 10)
    for voter in ("s3", "s4", "s5"):
        assert not election.on_prevote_reply(now, voter, PreVoteReply(ballot, True, ZERO, 0, first))
    assert not election.on_prevote_reply(now, "s3", PreVoteReply(ballot, True, ZERO, 0, second))
    assert election.on_prevote_reply(now, "s4", PreVoteReply(ballot, True, ZERO, 0, second))


def never_defers(monkeypatch: Any) -> None:
    monkeypatch.setattr(Grants, "defers", lambda self, now_us, ballot: False)


def forgets_grants_on_restart(monkeypatch: Any) -> None:
    monkeypatch.setattr(Grants, "begin", lambda self, now_us: None)


def skips_confirmation(monkeypatch: Any) -> None:
    monkeypatch.setattr(Reads, "confirmed", lambda self: 1 << 60)


@pytest.mark.parametrize(
    ("reads", "then", "sabotage"),
    [
        pytest.param("lease", None, never_defers, id="acceptors do not defer"),
        pytest.param(
            "lease", restarts_s3, forgets_grants_on_restart, id="a restarted acceptor answers at once"
        ),
        pytest.param("read-index", None, skips_confirmation, id="nobody confirms"),
    ],
)
def test_removing_safeguard_causes_stale_read(monkeypatch, reads, then, sabotage):
    sabotage(monkeypatch)
    cluster = led_by_s1(reads)
    assert stale(cluster, late_prevote(cluster, then))


def slow_holder(drift_ppm: int, drift_ppm_max: int, reads: str = "lease") -> bool:
    """Isolate s1 with a slow clock and read from it just after a new election. Return whether the read was stale."""
    cluster = led_by_s1(reads, drift_ppm_max=drift_ppm_max)
    cluster.set_drift("s1", drift_ppm)
    suppress_elections(cluster, "s2", "s3", "s4", "s5")
    beats = cluster.replica("s1").leader.beats
    cluster.until(lambda: cluster.replica("s1").leader.beats > beats + 2)
    cluster.run(12_000)
    cluster.isolate("s1", "w1")
    suppress_elections(cluster, "s3", "s4", "s5")
    cluster.replica("s2").election.timeout_us = 160_000
    cluster.until(lambda: bool(cluster.events("leader-ready")[1:]), 400_000)
    return stale(cluster, "s2")


@pytest.mark.parametrize(
    ("drift_ppm", "drift_ppm_max", "is_stale"),
    [
        pytest.param(-10_000, 10_000, False, id="1 % slow, 1 % allowed"),
        pytest.param(-400_000, 400_000, False, id="40 % slow, 40 % allowed: leases are short"),
        pytest.param(-600_000, 10_000, True, id="60 % slow, 1 % allowed: assumption broken"),
    ],
)
def test_leases_depend_on_drift_bound(drift_ppm, drift_ppm_max, is_stale):
    assert slow_holder(drift_ppm, drift_ppm_max) == is_stale


def test_read_index_does_not_depend_on_clocks():
    assert not slow_holder(-600_000, 10_000, "read-index")
