"""Adding and removing compute nodes in a running simulation."""

from __future__ import annotations

import pytest

from app.orchestration.protocol.commands import AddNode, RemoveNode
from app.orchestration.protocol.events import NodeRegistered
from app.orchestration.protocol.operations import ForgetNode, RegisterNode
from app.orchestration.store import ObjectStore
from app.vocabulary.commands import CutLink, KillNode, Partition, PauseNode, RestartNode, SubmitTasks
from app.vocabulary.events import (
    LinkHealed,
    MachineAdded,
    MachineRemoved,
    MessageDropped,
    MessageSent,
    NodeKilled,
)
from app.vocabulary.replicated import Outcome, Request
from tests.support.checked_run import CheckedRun


def started() -> CheckedRun:
    return CheckedRun("classroom", seed=7).until(12)


def with_added_node() -> CheckedRun:
    run = started()
    run.submit(AddNode("n1", "a", 32_000, 65_536, 0, {"disk": "ssd"}))
    return run.until(15)


def test_added_machine_registers_and_takes_pods():
    run = with_added_node()
    assert [event.node for event in run.events(MachineAdded)] == ["n1"]
    assert "n1" in [event.node for event in run.events(NodeRegistered)]
    node = run.world.view()["Node"]["n1"]
    expected_labels = {"kubernetes.io/hostname": "n1", "disk": "ssd", "topology.kubernetes.io/zone": "a"}
    assert expected_labels.items() <= node["metadata"]["labels"].items()
    assert node["status"]["allocatable"]["cpu"] == "32"
    assert run.world.view()["node"]["n1"]["state"] == "up"
    run.submit(SubmitTasks(30, duration_ms=60_000))
    run.until(20)
    assert any(fields["node"] == "n1" for fields in run.world.view()["placement"].values())


@pytest.mark.slow
@pytest.mark.parametrize("first", [None, KillNode("n1"), PauseNode("n1")], ids=["up", "down", "paused"])
def test_removing_machine_removes_its_node_and_pods(first):
    run = with_added_node()
    run.submit(SubmitTasks(30, duration_ms=60_000))
    run.until(17)
    if first is not None:
        run.submit(first)
        run.until(18)
    run.submit(RemoveNode("n1"))
    assert "n1" not in run.world.view()["node"]
    assert "n1" not in run.world.view()["memory"]
    run.until(40)
    assert "n1" not in run.state["Node"]
    assert not any(pod["spec"].get("nodeName") == "n1" for pod in run.world.view()["Pod"].values())
    assert [event.node for event in run.events(MachineRemoved)] == ["n1"]


def test_scenario_machine_can_be_removed_and_added_again():
    run = started()
    run.submit(RemoveNode("c1"))
    run.until(20)
    assert "c1" not in run.state["Node"]
    run.submit(AddNode("c1", "b", 4_000, 8_192))
    run.until(30)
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
    run = started()
    run.submit(KillNode("c1"))
    run.until(14)
    run.submit(RestartNode("c1"))
    run.until(20)
    run.submit(RemoveNode("c1"))
    run.until(25)
    run.submit(AddNode("c1", "b", 4_000, 8_192))
    run.until(35)
    numbers = [op.before if isinstance(op, ForgetNode) else op.life for op in operations]
    assert [type(op) for op in operations] == [RegisterNode, RegisterNode, ForgetNode, RegisterNode]
    assert numbers == sorted(numbers)
    assert len(set(numbers[:3])) == 3
    assert "c1" in run.state["Node"]


def test_removing_machine_ends_its_faults():
    run = with_added_node()
    run.submit(CutLink("n1", "s1", True))
    run.submit(Partition((("n1", "c1"), ("s1", "s2", "s3", "s4", "s5")), "p"))
    run.until(16)
    run.submit(RemoveNode("n1"))
    run.until(25)
    assert run.events(LinkHealed)
    assert not run.world.view().get("cut")


@pytest.mark.sweep
@pytest.mark.parametrize("before", [(), (PauseNode("n1"),)], ids=["up", "paused with queued messages"])
def test_removing_machine_is_not_a_crash(before: tuple[PauseNode, ...]):
    run = with_added_node()
    for command in before:
        run.submit(command)
        run.until(16)
    run.submit(RemoveNode("n1"))
    run.until(18)
    assert not run.events(NodeKilled)
    assert not any("n1" in entities for entities in run.world.view().values())


def test_messages_to_removed_machine_are_dropped():
    run = with_added_node()
    while not any(message["dst"] == "n1" for message in run.world.view().get("message", {}).values()):
        run.advance(1, {MessageSent})
    run.submit(RemoveNode("n1"))
    dropped = [event for event in run.events(MessageDropped) if event.reason == "removed"]
    assert dropped


@pytest.mark.slow
def test_added_machine_is_killed_and_restarted_like_any_other():
    run = with_added_node()
    run.submit(KillNode("n1"))
    run.until(30)
    ready = run.world.view()["Node"]["n1"]["status"]["conditions"][-1]
    assert (ready["type"], ready["status"]) == ("Ready", "Unknown")
    run.submit(RestartNode("n1"))
    run.until(45)
    ready = run.world.view()["Node"]["n1"]["status"]["conditions"][-1]
    assert (ready["type"], ready["status"]) == ("Ready", "True")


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
    rejected = CheckedRun("classroom").until(2).rejection(command)
    assert rejected.code == code
