"""Adding and removing compute nodes in a running simulation."""

from __future__ import annotations

import pickle
from typing import Any

import pytest

from app.orchestration.protocol.commands import AddNode, Cordon, Drain, RemoveNode
from app.orchestration.protocol.events import NodeRegistered
from app.orchestration.protocol.operations import ForgetNode, RegisterNode
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Command, Entry, Refused
from app.vocabulary.commands import CutLink, KillNode, Partition, PauseNode, RestartNode, SubmitTasks
from app.vocabulary.events import LinkHealed, MachineAdded, MachineRemoved, MessageDropped, NodeKilled
from app.vocabulary.ids import SECOND
from app.vocabulary.replicated import Outcome, Request
from app.world.world import World
from tests.world.runs import Follower, difference, plain, world


class Run:
    """A simulation whose folded log is compared with its state after every step."""

    def __init__(self, seed: int = 7) -> None:
        self.world = world("classroom", seed)
        self.follower = Follower()
        self.follower.follow(self.world.start())

    @property
    def log(self) -> list[Entry]:
        return self.follower.entries

    def until(self, seconds: int) -> Run:
        self.follower.follow(self.world.advance(seconds * SECOND))
        return self.assert_state_matches()

    def assert_state_matches(self) -> Run:
        assert self.world.failure is None, self.world.failure
        mismatch = difference(self.follower.state, plain(self.world.view()))
        assert not mismatch, mismatch
        return self

    def submit(self, command: Command) -> Run:
        result = self.world.take(command)
        assert not isinstance(result, Refused), result
        self.follower.follow(result)
        return self.assert_state_matches()

    def events_of(self, kind: type) -> list[Any]:
        return [entry.event for entry in self.log if type(entry.event) is kind]

    def nodes(self) -> list[str]:
        return list(self.world.view()["Node"])


@pytest.mark.slow
def test_added_machine_registers_and_takes_pods():
    run = Run().until(12).submit(AddNode("n1", "a", 32_000, 65_536, 0, {"disk": "ssd"})).until(15)
    node = run.world.view()["Node"]["n1"]
    expected_labels = {"kubernetes.io/hostname": "n1", "disk": "ssd", "topology.kubernetes.io/zone": "a"}
    assert expected_labels.items() <= node["metadata"]["labels"].items()
    assert node["status"]["allocatable"]["cpu"] == "32"
    assert run.world.view()["node"]["n1"]["state"] == "up"
    run.submit(SubmitTasks(30, duration_ms=60_000)).until(20)
    assert any(fields["node"] == "n1" for fields in run.world.view()["placement"].values())


@pytest.mark.slow
@pytest.mark.parametrize("first", [None, KillNode("n1"), PauseNode("n1")], ids=["up", "down", "paused"])
def test_removing_machine_removes_its_node_and_pods(first):
    run = Run().until(12).submit(AddNode("n1", "a", 32_000, 65_536)).until(15)
    run.submit(SubmitTasks(30, duration_ms=60_000)).until(17)
    if first is not None:
        run.submit(first).until(18)
    run.submit(RemoveNode("n1"))
    assert "n1" not in run.world.view()["node"]
    assert "n1" not in run.world.view()["memory"]
    run.until(40)
    assert "n1" not in run.nodes()
    assert not any(pod["spec"].get("nodeName") == "n1" for pod in run.world.view()["Pod"].values())
    assert [event.node for event in run.events_of(MachineRemoved)] == ["n1"]


def test_scenario_machine_can_be_removed_and_added_again():
    run = Run().until(12).submit(RemoveNode("c1")).until(20)
    assert "c1" not in run.nodes()
    run.submit(AddNode("c1", "b", 4_000, 8_192)).until(30)
    assert run.world.view()["Node"]["c1"]["metadata"]["labels"]["topology.kubernetes.io/zone"] == "b"


@pytest.mark.slow
def test_node_registrations_and_removals_are_ordered_by_incarnation(monkeypatch):
    operations: list[RegisterNode | ForgetNode] = []
    apply = ObjectStore.apply

    def recording_apply(store: ObjectStore, slot: int, request: Request) -> Outcome:
        if (
            isinstance(request.op, RegisterNode | ForgetNode)
            and request.op.node == "c1"
            and request.op not in operations
        ):
            operations.append(request.op)
        return apply(store, slot, request)

    monkeypatch.setattr(ObjectStore, "apply", recording_apply)
    run = Run().until(12).submit(KillNode("c1")).until(14).submit(RestartNode("c1")).until(20)
    run.submit(RemoveNode("c1")).until(25).submit(AddNode("c1", "b", 4_000, 8_192)).until(35)
    numbers = [op.before if isinstance(op, ForgetNode) else op.life for op in operations]
    assert [type(op) for op in operations] == [RegisterNode, RegisterNode, ForgetNode, RegisterNode]
    assert numbers == sorted(numbers)
    assert len(set(numbers[:3])) == 3
    assert "c1" in run.nodes()


def test_removing_machine_ends_its_faults():
    run = Run().until(12).submit(AddNode("n1", "a", 4_000, 8_192)).until(14)
    run.submit(CutLink("n1", "s1", True)).submit(
        Partition((("n1", "c1"), ("s1", "s2", "s3", "s4", "s5")), "p")
    )
    run.until(16).submit(RemoveNode("n1")).until(25)
    assert run.events_of(LinkHealed)
    assert not run.world.view().get("cut")


@pytest.mark.sweep
@pytest.mark.parametrize("before", [(), (PauseNode("n1"),)], ids=["up", "paused with queued messages"])
def test_removing_machine_is_not_a_crash(before: tuple[PauseNode, ...]):
    run = Run().until(12).submit(AddNode("n1", "a", 4_000, 8_192)).until(14)
    for command in before:
        run.submit(command).until(16)
    run.submit(RemoveNode("n1")).until(18)
    assert not run.events_of(NodeKilled)
    assert not any("n1" in entities for entities in run.world.view().values())


def test_messages_to_removed_machine_are_dropped():
    run = Run().until(12).submit(AddNode("n1", "a", 4_000, 8_192)).until(14)
    while not any(message["dst"] == "n1" for message in run.world.view().get("message", {}).values()):
        run.follower.follow(run.world.advance(run.world.now_us + 100_000, max_entries=1))
    run.submit(RemoveNode("n1"))
    dropped = [event for event in run.events_of(MessageDropped) if event.reason == "removed"]
    assert dropped


@pytest.mark.slow
def test_added_machine_is_killed_and_restarted_like_any_other():
    run = Run().until(12).submit(AddNode("n1", "a", 4_000, 8_192)).until(14)
    run.submit(KillNode("n1")).until(30)
    ready = run.world.view()["Node"]["n1"]["status"]["conditions"][-1]
    assert (ready["type"], ready["status"]) == ("Ready", "Unknown")
    run.submit(RestartNode("n1")).until(45)
    ready = run.world.view()["Node"]["n1"]["status"]["conditions"][-1]
    assert (ready["type"], ready["status"]) == ("Ready", "True")


@pytest.mark.slow
def test_copied_simulation_behaves_identically():
    run = Run().until(12).submit(AddNode("n1", "a", 4_000, 8_192)).submit(SubmitTasks(12)).until(14)
    copy: World = pickle.loads(pickle.dumps(run.world))
    for simulation in (run.world, copy):
        simulation.take(RemoveNode("c2"))
    left, assert_state_matches = run.world.advance(30 * SECOND), copy.advance(30 * SECOND)
    assert left == assert_state_matches


@pytest.mark.slow
def test_drained_node_is_cordoned_and_emptied():
    run = Run().until(12).submit(SubmitTasks(12, duration_ms=60_000)).until(15)
    node = next(fields["node"] for fields in run.world.view()["placement"].values())
    run.submit(Drain(node)).until(30)
    fields = run.world.view()["Node"][node]
    assert fields["spec"]["unschedulable"]
    assert fields["metadata"]["annotations"] == {"sim/drain": "drained"}
    pods = run.world.view()["Pod"].values()
    assert not [
        pod for pod in pods if pod["spec"].get("nodeName") == node and pod["status"]["phase"] == "Running"
    ]
    messages = [
        event["message"] for event in run.world.view()["Event"].values() if event["reason"] == "Drained"
    ]
    assert messages == [f"node/{node} drained"]


@pytest.mark.parametrize(
    ("command", "code"),
    [
        pytest.param(AddNode("c1"), "node-exists", id="a name that is taken"),
        pytest.param(AddNode("No Name"), "bad-node-name", id="no name"),
        pytest.param(AddNode("n1", "nowhere"), "unknown-zone", id="no such zone"),
        pytest.param(AddNode("n1", "a", 0), "out-of-range", id="no cpu"),
        pytest.param(AddNode("n1", "a", labels={"a b": "c"}), "manifest-value", id="a bad label"),
        pytest.param(RemoveNode("n1"), "unknown-node", id="nobody"),
        pytest.param(RemoveNode("s1"), "not-compute", id="a replica"),
    ],
)
def test_invalid_node_command_is_rejected(command, code):
    rejected = Run().until(2).world.take(command)
    assert isinstance(rejected, Refused)
    assert rejected.code == code


def test_added_machine_registers_as_a_node():
    run = Run().until(12).submit(AddNode("n1", "a")).until(16)
    assert [event.node for event in run.events_of(MachineAdded)] == ["n1"]
    assert "n1" in [event.node for event in run.events_of(NodeRegistered)]
    run.submit(Cordon("n1"))
