"""Liveness under partial partitions: rings, bridges and one-way link failures.

Guarantee: if some replica has two-way links to a majority, and those replicas hear no other leader, a value is
chosen within `BOUND_US` (ten times the maximum election timeout) and the leader is stable from then on. `OBSERVED`
records the longest gap between decisions for each topology.

Two mechanisms provide this. With pre-vote, a replica that still hears the leader rejects campaigns, so one that has
no direct link to the leader (ring, bridge) cannot depose it. With check-quorum, a leader that can send but not
receive steps down, so the others stop waiting for it. If no replica reaches a majority, as in a ring of six,
nothing is chosen and safety still holds.
"""

from __future__ import annotations

from collections.abc import Callable

import pytest

from app.vocabulary.ids import MS, SECOND
from tests.conformance.lab import KvCluster
from tests.support.seeds import wide

BOUND_US = 3 * SECOND
Directions = list[tuple[str, str]]


def all_but(servers: tuple[str, ...], kept: Callable[[int, int], bool]) -> Directions:
    """Return every directed link between two servers for which `kept` (by index) is false."""
    size = range(len(servers))
    return [(servers[a], servers[b]) for a in size for b in size if a != b and not kept(a, b)]


def ring(servers: tuple[str, ...], leader: str) -> Directions:
    """Connect each server only to its two neighbours. With five servers, each still reaches a majority."""
    size = len(servers)
    return all_but(servers, lambda a, b: (a - b) % size in (1, size - 1))


def bridge_is_follower(servers: tuple[str, ...], leader: str) -> Directions:
    """Split into two groups joined by one server. The leader is in only one group."""
    order = (leader, *[server for server in servers if server != leader])
    return all_but(order, lambda a, b: (a < 3) == (b < 3) or 2 in (a, b))


def bridge_is_leader(servers: tuple[str, ...], leader: str) -> Directions:
    """Split into two groups joined by the leader."""
    others = [server for server in servers if server != leader]
    order = (*others[:2], leader, *others[2:])
    return all_but(order, lambda a, b: (a < 3) == (b < 3) or 2 in (a, b))


def deaf_leader(servers: tuple[str, ...], leader: str) -> Directions:
    """Cut every link to the leader."""
    return [(server, leader) for server in servers if server != leader]


def mute_leader(servers: tuple[str, ...], leader: str) -> Directions:
    """Cut every link from the leader."""
    return [(leader, server) for server in servers if server != leader]


def deaf_minority(servers: tuple[str, ...], leader: str) -> Directions:
    """Cut every link to two followers, so that they keep campaigning."""
    followers = [server for server in servers if server != leader][:2]
    return [(server, deaf) for deaf in followers for server in servers if server != deaf]


def leader_with_a_bare_majority(servers: tuple[str, ...], leader: str) -> Directions:
    """Disconnect two of the four followers from the leader only."""
    followers = [server for server in servers if server != leader][:2]
    return [pair for server in followers for pair in ((leader, server), (server, leader))]


def leader_with_one_other(servers: tuple[str, ...], leader: str) -> Directions:
    """Disconnect three of the four followers from the leader only."""
    followers = [server for server in servers if server != leader][:3]
    return [pair for server in followers for pair in ((leader, server), (server, leader))]


def one_way_links(servers: tuple[str, ...], leader: str) -> Directions:
    """Leave one follower unable to send to the majority and another unable to receive from it."""
    first, second = [server for server in servers if server != leader][:2]
    majority = [server for server in servers if server not in (first, second)]
    return [(first, server) for server in majority] + [(server, second) for server in majority]


def longest_decision_gap(lab: KvCluster, from_us: int) -> int:
    """Return the longest gap between decisions after `from_us`."""
    moments = [
        entry.at_us
        for entry in lab.entries
        if entry.event.__struct_config__.tag == "value-chosen" and entry.at_us >= from_us
    ]
    gaps = [
        later - earlier for earlier, later in zip([from_us, *moments], [*moments, lab.now_us], strict=True)
    ]
    return max(gaps)


OBSERVED = [
    (ring, 0, 80 * MS),
    (bridge_is_follower, 0, 80 * MS),
    (bridge_is_leader, 0, 80 * MS),
    (deaf_leader, 1, 550 * MS),
    (mute_leader, 1, 250 * MS),
    (deaf_minority, 0, 80 * MS),
    (leader_with_a_bare_majority, 0, 80 * MS),
    (leader_with_one_other, 1, 250 * MS),
    (one_way_links, 0, 80 * MS),
]
"""Rows of (topology, leader changes, longest gap between decisions in eight runs, rounded up). At 60 commands per
second, a 70 ms gap is normal.
"""


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(4), in_ci=1), ids=lambda seed: f"seed-{seed}")
@pytest.mark.parametrize(
    ("topology", "changes", "observed_us"), OBSERVED, ids=[row[0].__name__ for row in OBSERVED]
)
def test_progress_resumes_under_partial_partition(
    topology, changes: int, observed_us: int, seed: int
) -> None:
    assert observed_us <= BOUND_US
    lab = KvCluster(5, 3, seed, per_1000_s=20_000)
    leader = lab.wait_for_leader()
    lab.run(500 * MS)
    since, cut_us = len(lab.entries), lab.now_us
    lab.cut(*topology(lab.servers, leader))
    lab.run(BOUND_US)
    assert longest_decision_gap(lab, cut_us) <= observed_us
    settled = len(lab.entries)
    lab.run(5 * SECOND)
    assert lab.events("leader-ready", settled) == [], "the leader is stable"
    assert lab.events("leader-stepped-down", settled) == []
    assert len(lab.events("leader-ready", since)) == changes
    lab.stop()


def test_ring_of_six_makes_no_progress() -> None:
    lab = KvCluster(6, 1, per_1000_s=20_000)
    leader = lab.wait_for_leader()
    lab.cut(*ring(lab.servers, leader))
    lab.run(SECOND)
    since = len(lab.entries)
    lab.run(5 * SECOND)
    assert lab.chosen_count(since) == 0
    lab.stop()
