"""Membership changes under client load in the `spares` scenario."""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.invariants import Checker
from app.consensus.commands import AddReplica, RemoveReplica, TransferLeadership
from app.consensus.log_events import CampaignStarted, LeaderSteppedDown
from app.consensus.membership import Rejoin
from app.faults.hold_message import HoldMessage, ReleaseMessage
from app.faults.wipe import WipeDisk
from app.i18n import translate_code
from app.scenarios.loader import load_scenario
from app.vocabulary.base import ClusterState, Command, Entry, Message, Refused
from app.vocabulary.commands import KillNode, RestartNode
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.scenario import ScenarioError, scenario_from, to_plain
from app.world.variants import with_size
from app.world.world import World


class CheckedRun:
    """A simulation whose entries are all checked and folded."""

    def __init__(self) -> None:
        self.world = World(load_scenario("spares"), 42)
        self.checker = Checker()
        self.state: ClusterState = {}
        self.entries: list[Entry] = []
        self.check_entries(self.world.start())
        self.run(12)

    def check_entries(self, entries: list[Entry]) -> None:
        for entry in entries:
            assert not self.checker.on_entry(entry), entry
            fold(self.state, entry.changes())
        self.entries += entries
        assert self.world.failure is None

    def run(self, seconds: int) -> None:
        for _ in range(seconds):
            self.check_entries(self.world.advance(self.world.now_us + SECOND))
            seen = {kind: found for kind, found in self.state.items() if found}
            assert seen == self.world.view()

    def rejection(self, command: Command) -> Refused | None:
        result = self.world.take(command)
        if isinstance(result, Refused):
            return result
        self.check_entries(result)
        return None

    def until_sent(self, kind: type[Message]) -> list[int]:
        """Advance until messages of this kind are in flight, and return their IDs."""
        until_us = self.world.now_us + 30 * SECOND
        while self.world.now_us < until_us:
            self.check_entries(self.world.advance(until_us, 1))
            flights = self.world.fault_context().network.flights
            found = [flight.id for flight in flights.values() if type(flight.message) is kind]
            if found:
                return found
        raise AssertionError(f"no {kind.KIND} was sent")

    def do(self, command: Command, seconds: int = 6) -> None:
        assert self.rejection(command) is None, command
        self.run(seconds)

    def current(self) -> dict[str, Any]:
        return self.state["configuration"]["current"]

    def events(self, tag: str) -> list[Any]:
        return [entry.event for entry in self.entries if entry.event.__struct_config__.tag == tag]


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
    checked_run = CheckedRun()
    leader = checked_run.state["tally"]["leadership"]["leader"]
    checked_run.run(0)
    assert checked_run.rejection(RemoveReplica(leader)) is None
    checked_run.run(12)
    at_us = {
        type(entry.event): entry.at_us
        for entry in checked_run.entries
        if isinstance(entry.event, LeaderSteppedDown | CampaignStarted)
    }
    assert 0 <= at_us[CampaignStarted] - at_us[LeaderSteppedDown] < SECOND


@pytest.mark.slow
def test_clients_follow_cluster_to_new_nodes() -> None:
    checked_run = CheckedRun()
    assert checked_run.current()["members"] == ["s1", "s2", "s3"]
    for node in ("s4", "s5", "s6"):
        checked_run.do(AddReplica(node), 8)
    assert checked_run.current()["members"] == ["s1", "s2", "s3", "s4", "s5", "s6"]
    assert (checked_run.current()["q1"], checked_run.current()["q2"]) == (4, 4)
    for node in ("s1", "s2", "s3"):
        while checked_run.rejection(RemoveReplica(node)) is not None:
            checked_run.run(2)
        checked_run.run(6)
        checked_run.do(KillNode(node), 0)
    checked_run.run(20)
    assert checked_run.current()["members"] == ["s4", "s5", "s6"]
    before = len([event for event in checked_run.events("operation-ended") if event.status == "ok"])
    checked_run.run(20)
    after = len([event for event in checked_run.events("operation-ended") if event.status == "ok"])
    assert after - before > 30, "clients found the new replicas"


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
    refused = CheckedRun().rejection(command)
    assert refused is not None
    assert refused.code == code
    assert "{" not in translate_code("refused", code, refused.fields)
    assert code in messages["refused"]


def test_membership_change_requires_a_leader() -> None:
    checked_run = CheckedRun()
    for node in ("s1", "s2", "s3"):
        checked_run.do(KillNode(node), 0)
    refused = checked_run.rejection(AddReplica("s4"))
    assert refused is not None
    assert refused.code == "no-leader"
    down = checked_run.rejection(AddReplica("s1"))
    assert down is not None
    assert down.code == "not-up"


def test_wiped_replica_rejoins_as_new_incarnation() -> None:
    checked_run = CheckedRun()
    checked_run.do(WipeDisk("s2"), 2)
    checked_run.do(RestartNode("s2"), 1)
    assert checked_run.state["memory"]["s2"]["role"] == "blank"
    checked_run.run(10)
    assert checked_run.state["memory"]["s2"]["role"] == "follower"
    assert checked_run.current()["incarnations"] == [0, 1, 0]


def wiped_twice(checked_run: CheckedRun) -> int:
    """Wipe s2, hold its join request and wipe it again. Return the ID of the held request."""
    checked_run.do(WipeDisk("s2"), 2)
    checked_run.do(RestartNode("s2"), 0)
    [join_request, *_] = checked_run.until_sent(Rejoin)
    checked_run.do(HoldMessage(join_request), 0)
    checked_run.do(WipeDisk("s2"), 2)
    return join_request


def voters_without(checked_run: CheckedRun, node: str) -> tuple[str, ...]:
    """Kill the node and return the voters of the latest chosen value."""
    checked_run.do(KillNode(node), 12)
    return checked_run.events("value-chosen")[-1].voters


def test_late_join_request_from_old_incarnation_is_ignored() -> None:
    """It is released after the next incarnation has joined, and would otherwise exclude that one forever."""
    checked_run = CheckedRun()
    join_request = wiped_twice(checked_run)
    checked_run.do(RestartNode("s2"), 12)
    assert checked_run.current()["incarnations"] == [0, 1, 0]
    checked_run.do(ReleaseMessage(join_request), 12)
    assert checked_run.events("message-released")
    assert checked_run.current()["incarnations"] == [0, 1, 0]
    assert "s2" in voters_without(checked_run, "s3")


def test_new_incarnation_retries_after_stale_join_request_wins() -> None:
    checked_run = CheckedRun()
    join_request = wiped_twice(checked_run)
    checked_run.do(ReleaseMessage(join_request), 6)
    assert checked_run.current()["incarnations"] == [0, 1, 0], "granted to the old incarnation"
    checked_run.do(RestartNode("s2"), 12)
    assert checked_run.current()["incarnations"] == [0, 2, 0]
    assert checked_run.events("replica-rejoined")[-1].incarnation == 2
    assert "s2" in voters_without(checked_run, "s3")


@pytest.mark.slow
def test_late_join_request_does_not_replace_readded_member() -> None:
    checked_run = CheckedRun()
    checked_run.do(WipeDisk("s2"), 2)
    checked_run.do(RestartNode("s2"), 0)
    [join_request, *_] = checked_run.until_sent(Rejoin)
    checked_run.do(HoldMessage(join_request), 12)
    checked_run.do(RemoveReplica("s2"), 12)
    checked_run.do(AddReplica("s2"), 12)
    incarnations = dict(
        zip(checked_run.current()["members"], checked_run.current()["incarnations"], strict=True)
    )
    assert incarnations == {"s1": 0, "s2": 1, "s3": 0}
    number = checked_run.current()["number"]
    checked_run.do(ReleaseMessage(join_request), 12)
    assert checked_run.current()["number"] == number
    assert "s2" in voters_without(checked_run, "s3")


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
