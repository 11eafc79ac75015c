"""Background traffic keeps a cluster busy, recovers from faults, and leaves the user's work alone."""

from __future__ import annotations

from collections import Counter

import pytest
from msgspec.structs import replace

from app.checking.linearizability.live import LiveHistory
from app.consensus.client import BACKLOG_MAX, OperationEnded, OperationInvoked
from app.orchestration.containers.computation import count_primes
from app.orchestration.protocol.api_events import TaskAnswered, TaskRequested
from app.scenarios.loader import load_shipped
from app.simulation import pickles
from app.vocabulary.background import is_background_name, is_background_session, is_key_event
from app.vocabulary.base import Entry, Refused
from app.vocabulary.commands import GetKey, PutKey, SetBackground, SetRate, SubmitTasks, Transact
from app.vocabulary.events import MachineSpec
from app.vocabulary.ids import SECOND
from app.world import task_numbers
from app.world.background import FINISHED_KEPT
from app.world.background_load import JOBS_MAX, load_for
from app.world.events import BackgroundSet
from app.world.world import World
from tests.support.checked_run import CheckedRun

both_protocols = pytest.mark.parametrize("protocol", ["multipaxos", "raft"])


def busy_run(protocol: str = "multipaxos", **settings: object) -> CheckedRun:
    run = CheckedRun("explore", {"protocol": protocol, **settings}, histories=LiveHistory())
    run.advance(10)
    run.submit(SetBackground(True))
    run.advance(20)
    return run


def phases(run: CheckedRun) -> Counter[str]:
    return Counter(pod.status.phase for key, pod in run.world.objects.pods.items() if is_background_name(key))


def ended_writes(entries: list[Entry]) -> list[OperationEnded]:
    return [entry.event for entry in entries if isinstance(entry.event, OperationEnded)]


def assert_all_work_finishes(run: CheckedRun) -> None:
    run.submit(SetBackground(False))
    run.advance(60)
    assert [write.status for write in run.events(OperationEnded)] == ["ok"] * len(
        run.events(OperationInvoked)
    )
    assert [task.outcome for task in run.events(TaskAnswered)] == ["Complete"] * len(
        run.events(TaskRequested)
    )
    assert len(run.state["Job"]) == FINISHED_KEPT
    assert run.state["background"]["background"]["unstored"] == 0


def world_without(role: str) -> World:
    scenario = load_shipped("classroom", {})
    world = World(
        replace(scenario, machines=tuple(node for node in scenario.machines if node.role != role)), 1
    )
    world.start()
    return world


@both_protocols
def test_healthy_traffic_returns_real_answers_without_key_events_or_episodes(protocol: str) -> None:
    run = busy_run(protocol)
    entries = run.advance(30)
    assert 6 <= phases(run)["Running"] <= 9
    assert 9 <= len(ended_writes(entries)) <= 11
    assert not any(is_key_event(entry.event) for entry in entries)
    assert_all_work_finishes(run)
    for task in run.events(TaskAnswered):
        assert task.answer["primes"] == count_primes(0, task.answer["upto"])
    assert not run.state.get("episode")


@both_protocols
def test_backlog_of_an_outage_is_bounded_and_catches_up(protocol: str) -> None:
    run = busy_run(protocol)
    majority = [run.leader, *run.followers[:2]]
    for node in majority:
        run.do("kill-node", node=node)
    run.advance(60)
    assert not any(isinstance(entry.event, TaskRequested | OperationInvoked) for entry in run.advance(30))
    assert run.state["background"]["background"]["unstored"] >= 4
    answered = len(run.events(OperationEnded))
    for node in majority:
        run.do("restart-node", node=node)
    assert_all_work_finishes(run)
    assert len(run.events(OperationEnded)) - answered == 2 * (1 + BACKLOG_MAX)


def test_tasks_queue_without_enough_nodes_and_catch_up() -> None:
    run = busy_run()
    lost = ["c1", "c2", "c3", "c4", "c5"]
    for node in lost:
        run.do("kill-node", node=node)
    run.advance(60)
    assert 4 <= phases(run)["Pending"] <= 2 * JOBS_MAX
    for node in lost:
        run.do("restart-node", node=node)
    assert_all_work_finishes(run)


def test_letter_is_not_reused_while_a_dead_node_has_an_earlier_attempt() -> None:
    run = busy_run()
    for node in ("c1", "c2", "c3", "c4", "c5"):
        run.do("kill-node", node=node)
    for _ in range(14):
        run.advance(10)
        attempts = [run.state["task-number"][pod] for pod in run.state["Pod"]]
        tasks = {(attempt["number"], attempt.get("job")) for attempt in attempts}
        assert len({number for number, _ in tasks}) == len(tasks)


def test_results_wait_for_a_client_that_is_cut_off() -> None:
    run = busy_run()
    run.do("isolate-node", node="w1")
    run.advance(80)
    assert phases(run)["Running"] >= 5
    run.do("heal-everything")
    assert_all_work_finishes(run)


@pytest.mark.parametrize("nodes", [("w1", "w2"), ("api1",)])
def test_traffic_resumes_after_a_crash_and_leaves_no_jobs_behind(nodes: tuple[str, ...]) -> None:
    run = busy_run()
    for command in ("kill-node", "restart-node"):
        for node in nodes:
            run.do(command, node=node)
        entries = run.advance(10)
    assert {OperationEnded, TaskRequested} <= {type(entry.event) for entry in entries}
    run.submit(SetBackground(False))
    run.advance(50)
    assert len(run.state["Job"]) == FINISHED_KEPT


def test_traffic_and_the_user_never_write_the_same_key() -> None:
    run = CheckedRun("explore")
    run.advance(10)
    run.submit(PutKey("w1", "bg1", "mine"))
    run.submit(SetBackground(True))
    run.advance(10)
    assert run.events(BackgroundSet) == [BackgroundSet(True, ("bg2", "bg3"))]
    assert run.state["key"]["bg1"]["value"] == "mine"
    assert run.rejection(PutKey("w1", "bg2", "mine")).code == "traffic-key"
    assert run.rejection(Transact("w1", delete=("bg3",))).code == "traffic-key"
    run.submit(GetKey("w1", "bg2"))


def test_waiting_traffic_does_not_hold_up_a_command() -> None:
    run = busy_run("multipaxos", **{"clients.sessions": 1})
    run.do("isolate-node", node="w1")
    run.advance(15)
    assert OperationInvoked in {type(entry.event) for entry in run.submit(PutKey("w1", "x", "2"))}


def test_client_rate_is_independent_of_traffic() -> None:
    run = busy_run()
    run.submit(SetRate(1_000))
    assert {is_background_session(write.session) for write in ended_writes(run.advance(6))} == {True, False}


def test_toggling_does_not_add_load() -> None:
    run = busy_run()
    for _ in range(12):
        run.submit(SetBackground(False))
        run.submit(SetBackground(True))
        run.advance(1.1)
    assert phases(run)["Running"] <= 9


def test_copy_continues_like_the_original() -> None:
    world = busy_run().world
    copy = pickles.loads(pickles.dumps(world))
    assert copy.advance(45 * SECOND) == world.advance(45 * SECOND)


def test_manual_delivery_suspends_traffic() -> None:
    run = busy_run()
    run.do("set-delivery", manual=True)
    assert run.rejection(SetBackground(True)).code == "traffic-needs-delivery"
    assert not any(isinstance(entry.event, TaskRequested | OperationInvoked) for entry in run.advance(20))
    run.do("set-delivery", manual=False)
    assert ended_writes(run.advance(8))


def test_traffic_needs_a_log_and_a_client() -> None:
    assert CheckedRun("single-decree").rejection(SetBackground(True)).code == "traffic-needs-log"
    assert world_without("client").take(SetBackground(True)) == Refused("traffic-needs-client", {})


@pytest.mark.parametrize("role", ["compute", "api"])
def test_cluster_that_cannot_run_tasks_gets_only_writes(role: str) -> None:
    world = world_without(role)
    world.take(SetBackground(True))
    entries = world.advance(15 * SECOND)
    assert any(is_background_session(write.session) for write in ended_writes(entries))
    assert not any(isinstance(entry.event, TaskRequested) for entry in entries)


@pytest.mark.parametrize("nodes", [1, 2, 3, 6, 7, 12, 40, 100])
@pytest.mark.parametrize("cpu_milli", [500, 4_000, 96_000])
def test_load_is_about_a_third_of_the_cores(nodes: int, cpu_milli: int) -> None:
    load = load_for(
        [MachineSpec(f"c{number}", "compute", "", cpu_milli, 8_192, 0) for number in range(nodes)]
    )
    assert load is not None
    assert load.cpu_milli <= cpu_milli
    assert 0.25 <= load.jobs * load.pieces * load.cpu_milli / (nodes * cpu_milli) <= 0.4


@pytest.mark.slow
def test_long_traffic_keeps_the_state_level_and_the_letters_short(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(task_numbers, "DELETED_MAX", 20)
    run = busy_run()
    run.submit(SubmitTasks(1, "task-", client="w1"))
    run.advance(270)
    before = {kind: len(entities) for kind, entities in run.state.items()}
    for _ in range(10):
        run.advance(15)
        numbers = [run.state["task-number"][pod]["number"] for pod in run.state["Pod"]]
        assert len(set(numbers)) == len(numbers)
        assert max(numbers) < task_numbers.LETTERS
    # Votes come and go with snapshots, and messages with the moment.
    for kind in run.state.keys() - {"vote", "message"}:
        assert len(run.state[kind]) <= before[kind] + 4, kind
    assert "default/task-1" in run.state["Job"]
    assert any(key.startswith("default/task-1") for key in run.state["Event"])
