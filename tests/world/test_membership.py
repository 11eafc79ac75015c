"""Membership changes under client load in the `spares` scenario."""

from __future__ import annotations

from typing import Any

import pytest

from app.consensus.client import OperationEnded
from app.consensus.commands import AddReplica, RemoveReplica, TransferLeadership
from app.consensus.events import ValueChosen
from app.consensus.log_events import CampaignStarted, LeaderSteppedDown
from app.consensus.membership import Rejoin
from app.faults.hold_message import HoldMessage, ReleaseMessage
from app.faults.wipe import WipeDisk
from app.i18n import translate_code
from app.scenarios.loader import load_scenario
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import KillNode, RestartNode
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import SECOND
from app.world.scenario import ScenarioError, scenario_from, to_plain
from app.world.variants import with_size
from app.world.world import World
from tests.support.checked_run import CheckedRun


def started() -> CheckedRun:
    return CheckedRun("spares").until(12)


def current(run: CheckedRun) -> dict[str, Any]:
    return run.state["configuration"]["current"]


@pytest.mark.parametrize("scenario", ["spares", "raft"])
def test_leadership_transfers_to_requested_node(scenario: str) -> None:
    world = World(load_scenario(scenario), 42)
    world.start()
    world.advance(15 * SECOND)
    leader = world.view()["tally"]["leadership"]["leader"]
    successor = next(node for node in world.scenario.members() if node != leader)
    assert world.take(TransferLeadership(leader)) == Refused("leads-already", {"node": leader})
    result = world.take(TransferLeadership(successor))
    assert isinstance(result, list)
    events = [entry.event for entry in (*result, *world.advance(world.now_us + 5 * SECOND))]
    reasons = [event.reason for event in events if isinstance(event, LeaderSteppedDown)]
    campaigns = [(event.node, event.because) for event in events if isinstance(event, CampaignStarted)]
    assert (reasons, campaigns) == (["transferred"], [(successor, "leader-went")])
    assert world.view()["tally"]["leadership"]["leader"] == successor


def test_removed_leader_hands_over_immediately() -> None:
    """The successor campaigns on the leader's last message, without waiting for an election timeout."""
    run = started()
    run.submit(RemoveReplica(run.leader))
    at_us = {type(entry.event): entry.at_us for entry in run.advance(12)}
    assert 0 <= at_us[CampaignStarted] - at_us[LeaderSteppedDown] < SECOND


@pytest.mark.slow
def test_clients_follow_cluster_to_new_nodes() -> None:
    run = started()
    for node in ("s4", "s5", "s6"):
        run.submit(AddReplica(node))
        run.advance(8)
    assert current(run)["members"] == ["s1", "s2", "s3", "s4", "s5", "s6"]
    assert (current(run)["q1"], current(run)["q2"]) == (4, 4)
    for node in ("s1", "s2", "s3"):
        run.submit(RemoveReplica(node))
        run.advance(12)
        run.submit(KillNode(node))
    run.advance(20)
    assert current(run)["members"] == ["s4", "s5", "s6"]
    ended = [entry.event for entry in run.advance(20) if type(entry.event) is OperationEnded]
    assert sum(event.status == "ok" for event in ended) > 30, "clients found the new replicas"


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (AddReplica("s2"), "already-a-member"),
        (AddReplica("c1"), "not-storage"),
        (AddReplica("s9"), "unknown-node"),
        (AddReplica("s4", 2, 2), "quorums"),
        (RemoveReplica("s6"), "not-a-member"),
        (RemoveReplica("s2", 1, 1), "quorums"),
    ],
    ids=["a member twice", "no storage node", "nobody", "quorums too small", "no member", "quorums of two"],
)
def test_invalid_change_is_rejected_with_message(
    command: Command, code: str, messages: dict[str, dict[str, str]]
) -> None:
    refused = started().rejection(command)
    assert refused.code == code
    assert "{" not in translate_code("refused", code, refused.fields)
    assert code in messages["refused"]


def test_membership_change_requires_a_leader() -> None:
    run = started()
    for node in ("s1", "s2", "s3"):
        run.submit(KillNode(node))
    assert run.rejection(AddReplica("s4")).code == "no-leader"
    assert run.rejection(AddReplica("s1")).code == "not-up"


def test_new_incarnation_retries_after_stale_join_request_wins() -> None:
    run = started()
    wiped, other = run.followers[:2]
    index = current(run)["members"].index(wiped)
    run.submit(WipeDisk(wiped))
    run.submit(RestartNode(wiped))
    flights = run.world.fault_context().network.flights
    while not (joins := [flight.id for flight in flights.values() if type(flight.message) is Rejoin]):
        assert run.world.now_us < 60 * SECOND, "no join request was sent"
        run.advance(1, {MessageSent})
    for command in (HoldMessage(joins[0]), WipeDisk(wiped), ReleaseMessage(joins[0])):
        run.submit(command)
    run.advance(8)
    assert current(run)["incarnations"][index] == 1, "granted to the old incarnation"
    run.submit(RestartNode(wiped))
    run.advance(12)
    assert current(run)["incarnations"][index] == 2
    run.submit(KillNode(other))
    run.advance(12)
    assert wiped in run.events(ValueChosen)[-1].voters


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (
            {"quorum1": 1, "quorum2": 2},
            "Invalid scenario: quorum1 and quorum2 must add up to at least 4 with 3 members (got 1 + 2).",
        ),
        ({"quorum1": 4}, "Invalid scenario: quorum1 must be between 1 and 3, or 0 for a majority (got 4)."),
    ],
    ids=["sum", "too many"],
)
def test_scenario_with_invalid_quorums_is_rejected(change: dict[str, int], message: str) -> None:
    plain = to_plain(load_scenario("spares"))
    plain["consensus"] |= change
    with pytest.raises(ScenarioError, match="Invalid scenario: quorum1") as caught:
        scenario_from(plain)
    assert message in str(caught.value)


def test_resize_that_breaks_quorums_is_rejected() -> None:
    plain = to_plain(load_scenario("spares"))
    plain["consensus"] |= {"quorum1": 2, "quorum2": 2}
    with pytest.raises(ScenarioError, match=r"at least 6 with 5 members \(got 2 \+ 2\)"):
        with_size(scenario_from(plain), 5, 1)
