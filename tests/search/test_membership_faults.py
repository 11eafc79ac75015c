"""The search wipes disks and removes members only while a quorum stays intact, counting pending changes."""

from __future__ import annotations

from collections import Counter

import pytest

from app.consensus.commands import AddReplica, RemoveReplica
from app.consensus.membership import Membership
from app.experiments.search.harness import Harness
from app.experiments.search.trial import trial
from app.faults.bit_rot import RotDisk
from app.faults.wipe import WipeDisk
from app.scenarios import load_scenario
from app.vocabulary.commands import RestartNode
from tests.support.found_seeds import first_found

SCENARIO = load_scenario("search")


def new_harness() -> Harness:
    harness = Harness.new(SCENARIO, 1)
    harness.run(1_000_000)
    return harness


def change(harness: Harness, params: AddReplica | RemoveReplica) -> None:
    """Change the membership and wait until every replica has learned of it."""
    number = harness.group.configurations[-1].number
    while not harness.submit(params):
        harness.run(harness.now_us + 20_000)
    limit_us = harness.now_us + 2_000_000
    while harness.group.configurations[0].number == number and harness.now_us < limit_us:
        harness.run(harness.now_us + 20_000)
    assert harness.group.configurations[0].number == number + 1
    harness.run(harness.now_us + 200_000)


def may_forget(harness: Harness, node: str = "s1") -> bool:
    return harness.group.may_lose_disk(harness.fault_context, harness.steps, node)


def may_remove(harness: Harness) -> bool:
    return harness.group.may_remove(harness.fault_context, harness.steps)


def test_one_of_three_may_be_wiped_again_after_rejoining() -> None:
    harness = new_harness()
    for incarnation in (1, 2):
        assert may_forget(harness)
        assert harness.submit(WipeDisk("s1"))
        assert may_forget(harness), "it has nothing more to lose"
        assert not may_forget(harness, "s2"), "only one of three would be intact"
        assert harness.submit(RestartNode("s1"))
        harness.run(harness.now_us + 1_000_000)
        assert harness.group.configurations[-1].incarnations == (incarnation, 0, 0)
        assert may_forget(harness, "s2")


def test_no_member_of_two_may_be_wiped() -> None:
    harness = new_harness()
    change(harness, RemoveReplica("s3"))
    assert not may_forget(harness, "s1")
    assert not may_forget(harness, "s2")
    change(harness, AddReplica("s4"))
    assert may_forget(harness, "s1")


def test_pending_removal_is_counted() -> None:
    harness = new_harness()
    while not harness.submit(RemoveReplica("s3")):
        harness.run(harness.now_us + 20_000)
    assert len(harness.group.configurations) == 1, "nothing is chosen yet"
    assert not may_forget(harness)


def test_pending_addition_is_counted() -> None:
    """Otherwise the quorum would be two members, one of them wiped."""
    harness = new_harness()
    for node in ("s3", "s2"):
        change(harness, RemoveReplica(node))
    while not harness.submit(AddReplica("s2")):
        harness.run(harness.now_us + 20_000)
    while harness.group.proposed[0].members != ("s1", "s2"):
        harness.run(harness.now_us + 100)
    assert len(harness.group.configurations) == 1, "nothing is chosen yet"
    assert not may_forget(harness, "s2")


@pytest.mark.parametrize("fault", [WipeDisk("s1"), RotDisk("s1", "identity")], ids=["wiped", "rotten"])
def test_removal_must_leave_three_members_while_one_is_wiped(fault: WipeDisk | RotDisk) -> None:
    harness = new_harness()
    assert may_remove(harness)
    assert harness.submit(fault)
    assert not may_remove(harness), "two members would be left, one of them wiped"
    harness = new_harness()
    change(harness, AddReplica("s4"))
    assert harness.submit(fault)
    assert may_remove(harness)


def test_damaged_replica_does_not_count_as_intact() -> None:
    harness = new_harness()
    assert harness.submit(RotDisk("s1", "promised"))
    assert harness.submit(WipeDisk("s1")) is True
    harness = new_harness()
    harness.submit(RotDisk("s1", "promised"))
    for node in ("s2", "s3"):
        assert not may_forget(harness, node)


@pytest.mark.slow
@pytest.mark.parametrize(("wipes", "removals"), [(2, 0), (1, 1)])
def test_search_combines_membership_changes_and_wipes(wipes: int, removals: int, request) -> None:
    def attempt(seed: int) -> bool:
        outcome = trial(SCENARIO, seed)
        assert outcome.violations == (), seed
        kinds = Counter(type(step.command) for step in outcome.steps)
        return kinds[WipeDisk] + kinds[RotDisk] >= wipes and kinds[RemoveReplica] >= removals

    assert first_found(request, range(100), attempt)


@pytest.mark.slow
def test_accepting_stale_join_request_is_detected(monkeypatch: pytest.MonkeyPatch, request) -> None:
    """The planted bug accepts every join request, including a late one from an old incarnation."""
    monkeypatch.setattr(Membership, "is_current", lambda self, join_request: True)
    verdict = first_found(request, range(3_000), lambda seed: trial(SCENARIO, seed).violation)
    assert (verdict.check, verdict.code) == ("progress", "seat-given-away")


def test_replica_that_adopted_a_pending_admission_does_not_make_up_for_another_disk() -> None:
    harness = new_harness()
    wiped, other = [node for node in ("s1", "s2", "s3") if node != harness.leader()]
    for command in (WipeDisk(wiped), RestartNode(wiped)):
        assert harness.submit(command)
    harness.run(harness.now_us + 1_000_000)
    assert may_forget(harness, other)
    del harness.fault_context.machines[wiped].disk.content["snapshot"]
    assert not may_forget(harness, other)
