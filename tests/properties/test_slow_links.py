"""Work that outlasts every timer on a limited link is still completed, in a time that depends on its size."""

from __future__ import annotations

from itertools import permutations

import pytest

from app.scripting import Run
from tests.support.seeds import wide

REPLICAS = ("s1", "s2", "s3")
BYTES_PER_S, WRITES, VALUE = 2_000, 20, "v" * 250
WORK_S = WRITES * len(VALUE) / BYTES_PER_S
ATTEMPTS_MAX = 20
"""Each replica needs a few attempts to double its timeout far enough, and an attempt can wait behind the last."""

pytestmark = pytest.mark.slow
protocols = pytest.mark.parametrize("protocol", ["multipaxos", "raft"])
seeds = pytest.mark.parametrize("seed", wide(range(1, 4), in_ci=1))


def started(protocol, seed, **consensus):
    settings = {"protocol": protocol, "replicas": 3, "compute_nodes": 1, "clients.per_1000_s": 0}
    settings |= {f"consensus.{name}": value for name, value in consensus.items()}
    run = Run("datacenter", seed=seed, settings={**settings, "clients.sessions": WRITES})
    run.advance(3)
    assert is_answered(run)
    return run


def is_answered(run):
    run.do("put-key", client="w1", key="x", value="1")
    run.advance(6)
    return run.entries_of("operation-ended")[-1].event.status == "ok"


def write(run):
    for number in range(WRITES):
        run.do("put-key", client="w1", key=f"k{number}", value=VALUE)
    run.advance("50ms")


def limit_links(run):
    for src, dst in permutations(REPLICAS, 2):
        run.do("limit-bandwidth", src=src, dst=dst, bytes_per_s=BYTES_PER_S)


def many_open_slots(run, leader, one, other):
    run.do("cut-link", src=one, dst=leader)
    run.do("cut-link", src=other, dst=leader)
    write(run)
    limit_links(run)
    run.do("kill-node", node=leader)


def large_batch(run, leader, one, other):
    run.do("kill-node", node=one)
    limit_links(run)
    write(run)


def lagging_voter(run, leader, one, other):
    run.do("kill-node", node=one)
    write(run)
    limit_links(run)
    run.do("kill-node", node=other)
    run.do("restart-node", node=one)


@seeds
@protocols
@pytest.mark.parametrize("check_quorum", wide([True, False], in_ci=1))
@pytest.mark.parametrize("pre_vote", [False, True])
@pytest.mark.parametrize("story", [many_open_slots, large_batch, lagging_voter])
def test_message_that_outlasts_the_election_timeout_gets_through(
    story, pre_vote, check_quorum, protocol, seed
):
    run = started(protocol, seed, pre_vote=pre_vote, check_quorum=check_quorum, batch_us=5_000)
    leader = run.health.leader
    story(run, leader, *[node for node in REPLICAS if node != leader])
    # Check-quorum deposes each winner while its entries are on the link, and the next winner sends them again.
    attempts = ATTEMPTS_MAX * (2 if check_quorum and not pre_vote and protocol == "multipaxos" else 1)
    deadline_s = run.now_s + attempts * WORK_S
    while not is_answered(run):
        assert run.now_s < deadline_s


@protocols
def test_deaf_winner_steps_down_in_time_however_far_its_timeout_has_doubled(protocol):
    run = started(protocol, 2, pre_vote=False)
    old = run.health.leader
    one, other = (node for node in REPLICAS if node != old)
    run.do("kill-node", node=old)
    run.do("delay-link", src=one, dst=other, both=True, delay_us=2_000_000)
    elections = len(run.entries_of("leader-elected"))
    while len(run.entries_of("leader-elected")) == elections:
        run.advance("100ms")
        assert run.now_s < 200
    winner = run.entries_of("leader-elected")[-1].event.node
    run.do("heal-network")
    run.do("restart-node", node=old)
    run.do("isolate-node", node=winner, way="deaf")
    run.advance(3)
    assert run.health.leader not in ("", None, winner)


@seeds
@protocols
def test_retries_do_not_keep_a_clients_link_full(protocol, seed):
    run = started(protocol, seed)
    run.do("limit-bandwidth", src="w1", bytes_per_s=BYTES_PER_S)
    run.do("set-rate", per_1000_s=12_000)
    write(run)
    run.advance(ATTEMPTS_MAX * WORK_S / 2)
    before = len(run.entries_of("operation-ended"))
    run.advance(6)
    assert {entry.event.status for entry in run.entries_of("operation-ended")[before:]} - {"failed"} == {"ok"}
