"""Lease arithmetic: duration, required grants and deferred elections."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from app.consensus.configuration import Configuration, VoterId, first_of
from app.consensus.leases import FOREVER, Grants, agreed_by, held_for_us
from app.consensus.multipaxos.settings import Settings
from app.simulation.clock import Clock
from app.vocabulary.base import Moment
from app.vocabulary.effects import Emit
from app.vocabulary.ids import ZERO, Ballot
from tests.consensus.cluster import QUICK

LEASE = replace(QUICK, reads="lease")


@pytest.mark.parametrize(
    ("granted_us", "drift_ppm_max", "held_us"),
    [
        pytest.param(3_000_000, 0, 3_000_000, id="no drift"),
        pytest.param(3_000_000, 10_000, 2_940_592, id="1 %: 3 s * 0.99 / 1.01, less 2 us for rounding"),
        pytest.param(3_000_000, 200, 2_998_798, id="200 ppm, as Spanner allows for"),
        pytest.param(1_000_000, 500_000, 333_331, id="50 %: a third"),
        pytest.param(2, 10_000, -1, id="too short to be of use"),
    ],
)
def test_lease_duration_accounts_for_drift(granted_us, drift_ppm_max, held_us):
    assert held_for_us(granted_us, drift_ppm_max) == held_us


@pytest.mark.parametrize("drift_ppm_max", [0, 1, 200, 10_000, 333_333, 500_000])
@pytest.mark.parametrize("granted_us", [1_000, 150_000, 2_999_999])
def test_lease_is_safe_at_maximum_drift(granted_us, drift_ppm_max):
    """The slowest allowed holder's lease expires before the fastest allowed granter's, whatever the start time."""
    holder, granter = Clock(), Clock()
    holder.set_drift(0, -drift_ppm_max)
    granter.set_drift(0, drift_ppm_max)
    for requested_us in (0, 1, 7, 999):
        # Zero message delay is the tightest case.
        until_us = holder.monotonic_us(requested_us) + held_for_us(granted_us, drift_ppm_max)
        over_us = granter.when_us(granter.monotonic_us(requested_us) + granted_us)
        assert holder.when_us(until_us) <= over_us


def test_lease_is_unsafe_beyond_drift_bound():
    holder = Clock()
    holder.set_drift(0, -50_000)
    until_us = held_for_us(3_000_000, 10_000)
    assert holder.when_us(until_us) > 3_000_000


FIVE = first_of(("s1", "s2", "s3", "s4", "s5"))
WIDE = replace(FIVE, quorum1=4, quorum2=2)
NARROW = replace(FIVE, quorum1=2, quorum2=4)


def marks(**by_node: int) -> dict[str, tuple[int, int]]:
    return {node: (0, mark) for node, mark in by_node.items()}


@pytest.mark.parametrize(
    ("configurations", "responses", "agreed"),
    [
        pytest.param((FIVE,), marks(s2=9, s3=7), 7, id="majority: two peers and the leader"),
        pytest.param((FIVE,), marks(s2=9), 0, id="majority: one peer is not enough"),
        pytest.param((FIVE,), marks(s2=9, s3=7, s4=8), 8, id="the two latest"),
        pytest.param((WIDE,), marks(s2=9), 9, id="q1 of 4: one peer intersects every election quorum"),
        pytest.param((NARROW,), marks(s2=9, s3=8, s4=7), 7, id="q1 of 2: three peers"),
        pytest.param((NARROW,), marks(s2=9, s3=8), 0, id="q1 of 2: two peers leave two who might elect"),
        pytest.param((FIVE, WIDE), marks(s2=9), 0, id="every configuration of an open slot"),
        pytest.param((first_of(("s1",)),), {}, FOREVER, id="alone"),
        pytest.param((first_of(("s1", "s2")),), {}, 0, id="two of three: the other two could still elect"),
        pytest.param(
            (first_of(FIVE.nodes[:4]),), marks(s2=9), 0, id="four of five: the other three could elect"
        ),
        pytest.param((first_of(FIVE.nodes[:4]),), marks(s2=9, s3=7), 7, id="four: a majority"),
        pytest.param((first_of(("s2", "s3", "s4")),), marks(s2=9, s3=8), 8, id="leader is not a member"),
        pytest.param((FIVE,), {"s2": (1, 9), "s3": (0, 7)}, 0, id="another acceptor on the same machine"),
        pytest.param((FIVE,), {"s2": (-1, 9), "s3": (0, 7)}, 0, id="a blank disk counts for nothing"),
    ],
)
def test_lease_requires_enough_grants(configurations: tuple[Configuration, ...], responses, agreed):
    assert agreed_by(configurations, responses, ("s1", 0)) == agreed


def test_rejoined_leader_counts_only_in_its_own_configuration():
    old, new = (
        first_of(("s1", "s2", "s3")),
        Configuration(1, (VoterId("s1", 1, 7), VoterId("s2"), VoterId("s3"))),
    )
    assert agreed_by((new,), marks(s2=5), ("s1", 1)) == 5
    assert agreed_by((old,), marks(s2=5), ("s1", 1)) == 0


def granted(*grants: tuple[int, Ballot], settings: Settings = LEASE) -> Grants:
    result = Grants(settings)
    result.begin(0)
    for now_us, ballot in grants:
        result.grant(now_us, ballot)
    return result


L5, L7 = Ballot(5, "s1"), Ballot(7, "s2")


@pytest.mark.parametrize(
    ("grants", "now_us", "ballot", "defers"),
    [
        pytest.param((), 149_999, L5, True, id="started: what was granted before may still hold"),
        pytest.param((), 150_000, L5, False, id="started a full lease ago"),
        pytest.param(((200_000, L5),), 349_999, L7, True, id="granted: a higher ballot waits"),
        pytest.param(((200_000, L5),), 350_000, L7, False, id="the lease ends"),
        pytest.param(((200_000, L5),), 200_001, L5, False, id="the holder's own ballot does not wait"),
        pytest.param(((200_000, L7),), 200_001, L5, False, id="nor does a lower one: it can choose nothing"),
        pytest.param(((200_000, L5), (300_000, L5)), 449_999, L7, True, id="renewed"),
        pytest.param(
            ((200_000, L7), (210_000, L5)), 359_999, Ballot(8, "s3"), True, id="an old leader's renews too"
        ),
        pytest.param(((10_000, L5),), 100_000, L7, True, id="granted soon after a start"),
    ],
)
def test_higher_ballots_are_deferred_during_lease(grants, now_us, ballot, defers):
    assert granted(*grants).defers(now_us, ballot) == defers


def test_deferral_is_reported_once_per_ballot():
    grants = granted((200_000, L5))
    [effect] = grants.defer(Moment(230_000, 0), "s3", L7)
    assert isinstance(effect, Emit)
    event: Any = effect.event
    assert (event.node, event.ballot, event.holder, event.until_us, event.rest_us) == (
        "s3",
        L7,
        L5,
        350_000,
        120_000,
    )
    assert grants.defer(Moment(240_000, 0), "s3", L7) == []
    assert grants.defer(Moment(250_000, 0), "s3", Ballot(8, "s3")) != []


@pytest.mark.parametrize("reads", ["log", "read-index"])
def test_nothing_is_deferred_without_leases(reads):
    grants = granted((200_000, L5), settings=replace(QUICK, reads=reads))
    assert not grants.defers(0, L7)
    assert not grants.defers(200_001, L7)
    assert grants.holder == ZERO


@pytest.mark.parametrize(
    ("changes", "grant_us"),
    [({}, 0), ({"reads": "lease"}, 150_000), ({"reads": "lease", "read_lease_us": 100_000}, 100_000)],
    ids=["off", "defaults to the election timeout", "shorter"],
)
def test_grant_duration(changes, grant_us):
    assert replace(QUICK, **changes).grant_us == grant_us
