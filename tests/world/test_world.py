"""End-to-end simulation: elections, client requests, scheduling, faults and the structure of the log."""

from __future__ import annotations

import pickle

import pytest
from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.scenarios import load_scenario, with_compute, with_size
from app.vocabulary.base import Entry, Refused
from app.vocabulary.commands import (
    ForgePrepare,
    GetKey,
    HealPartition,
    KillNode,
    Partition,
    PauseNode,
    PutKey,
    RestartNode,
    ResumeNode,
    SetRate,
    SubmitTasks,
)
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import SECOND
from app.world.registry import COMMANDS, EVENTS, LANDMARKS, decode_command, plain_command
from app.world.wire import tag_of
from app.world.world import World
from tests.world.runs import Follower, cause_chain, world


def started(seed: int = 42, until_s: int = 12, scenario: str = "classroom") -> tuple[World, Follower]:
    simulation, follower = world(scenario, seed), Follower()
    follower.follow(simulation.start())
    follower.follow(simulation.advance(until_s * SECOND))
    assert simulation.failure is None, simulation.failure
    return simulation, follower


def advance(simulation: World, follower: Follower, seconds: int) -> None:
    follower.follow(simulation.advance(simulation.now_us + seconds * SECOND))
    assert simulation.failure is None, simulation.failure


def do(simulation: World, follower: Follower, command) -> None:
    result = simulation.take(command)
    assert isinstance(result, list), result
    assert tag_of(result[0].event) == "command-taken"
    follower.follow(result)


def leader(simulation: World) -> str:
    return str(simulation.view()["tally"]["leadership"]["leader"])


def test_advance_stops_only_after_instants_with_watched_events() -> None:
    watched_events = frozenset({EVENTS["value-chosen"], EVENTS["leader-elected"]})
    full, simulation = world("classroom", 3), world("classroom", 3)
    log, until_us = [*full.start(), *full.advance(12 * SECOND)], 12 * SECOND
    instants = sorted({entry.at_us for entry in log if type(entry.event) in watched_events})
    found, called = simulation.start(), []
    while simulation.now_us < until_us:
        found += simulation.advance(until_us, stop_on=watched_events)
        called.append(simulation.now_us - 1)
    assert len(instants) > 10
    assert called == [*instants, until_us - 1]
    assert found == log


def unlabelled(entry: Entry) -> Entry:
    """Return an entry without what terse worlds leave out: message labels and annotations."""
    event = replace(entry.event, label=()) if type(entry.event) is MessageSent else entry.event
    return Entry(entry.seq, entry.at_us, entry.cause, event)


@pytest.mark.parametrize("scenario", ["classroom", "datacenter"])
def test_terse_mode_omits_only_unchecked_events(scenario: str) -> None:
    settings = load_scenario(scenario)
    full, terse = World(settings, 5), World(settings, 5, terse=True)
    logs = []
    for simulation in (full, terse):
        log = simulation.start()
        for second in range(1, 13):
            log += simulation.advance(second * SECOND, max_entries=1_000)
            result = simulation.take(PutKey("w1", "k", str(second)))
            assert isinstance(result, list)
            log += result
        logs.append(log)
    omitted = frozenset({"message-delivered", "timer-fired"})
    assert [unlabelled(entry) for entry in logs[0] if tag_of(entry.event) not in omitted] == logs[1]
    full_view = full.view()
    for memory in full_view["memory"].values():
        memory.pop("timer_from_us", None)
        memory.pop("timer_due_us", None)
    del full_view["commit"], full_view["figures"], full_view["outcome"]
    assert terse.view() == full_view
    assert not omitted & {tag for part in Checker(LiveHistory())._parts for tag in part.handlers}


def test_omitting_the_display_changes_no_event() -> None:
    shown, plain = World(load_scenario("classroom"), 5), World(load_scenario("classroom"), 5)
    plain.omit_display()
    logs = [
        [(one.seq, one.at_us, one.cause, one.event) for one in world.start() + world.advance(10 * SECOND)]
        for world in (shown, plain)
    ]
    assert logs[0] == logs[1]
    assert "commit" in shown.view()
    assert not plain.view().get("commit")


@pytest.mark.parametrize("scenario", ["classroom", "datacenter"])
def test_a_leader_is_elected_and_clients_are_served(scenario):
    simulation, _ = started(scenario=scenario)
    view = simulation.view()
    assert leader(simulation)
    assert view["tally"]["ops"]["ok"] > 10
    assert view["tally"]["ops"]["unknown"] == 0
    assert len(view["Node"]) == 6


def test_leader_crash_causes_election_with_full_causal_chain():
    simulation, follower = started()
    first = leader(simulation)
    do(simulation, follower, KillNode(first))
    assert leader(simulation) == ""
    advance(simulation, follower, 12)
    assert leader(simulation) not in ("", first)
    elected = [entry for entry in follower.entries if tag_of(entry.event) == "leader-elected"][-1]
    chain = cause_chain(follower.entries, elected)
    assert chain[::-1] == [
        "command-taken",
        "node-killed",
        "timer-fired",
        "campaign-started",
        "ballot-promised",
        "message-sent",
        "message-delivered",
        "ballot-promised",
        "message-sent",
        "message-delivered",
        "leader-elected",
    ]
    tally = simulation.view()["tally"]["leadership"]
    assert 3 * SECOND < tally["recovered_us"] < 8 * SECOND


@pytest.mark.slow
def test_only_majority_commits_during_partition_and_minority_catches_up():
    simulation, follower = started()
    old = leader(simulation)
    others = [node for node in ("s1", "s2", "s3", "s4", "s5") if node != old]
    minority, majority = (old, others[0], "w1"), (*others[1:], "w2")
    do(simulation, follower, Partition((minority, majority), "test"))
    before = {
        node: memory["applied"] for node, memory in simulation.view()["memory"].items() if node[0] == "s"
    }
    advance(simulation, follower, 25)
    memory = simulation.view()["memory"]
    assert leader(simulation) in majority
    assert all(memory[node]["applied"] <= before[node] + 6 for node in (old, others[0]))
    assert not memory[old]["leading"]
    step_down = [entry for entry in follower.entries if tag_of(entry.event) == "leader-stepped-down"][-1]
    assert step_down.event.node == old
    chain = cause_chain(follower.entries, step_down)
    assert chain == ["leader-stepped-down", "timer-fired", "network-partitioned", "command-taken"]
    assert all(memory[node]["applied"] > before[node] + 10 for node in others[1:])
    assert memory["w1"]["unknown"] > 0
    do(simulation, follower, HealPartition("p1"))
    advance(simulation, follower, 20)
    applied = [memory["applied"] for node, memory in simulation.view()["memory"].items() if node[0] == "s"]
    assert max(applied) - min(applied) <= 10
    assert max(applied) > before[old] + 40


def test_data_survives_restart_of_every_replica():
    simulation, follower = started()
    do(simulation, follower, PutKey("w1", "keepsake", "kept"))
    advance(simulation, follower, 5)
    for node in ("s1", "s2", "s3", "s4", "s5"):
        do(simulation, follower, KillNode(node))
    advance(simulation, follower, 5)
    for node in ("s1", "s2", "s3", "s4", "s5"):
        do(simulation, follower, RestartNode(node))
    advance(simulation, follower, 20)
    assert simulation.view()["key"]["keepsake"]["value"] == "kept"
    do(simulation, follower, GetKey("w2", "keepsake"))
    advance(simulation, follower, 5)
    results = [e.event.result for e in follower.entries if tag_of(e.event) == "operation-ended"]
    assert "kept" in results


def test_a_forged_prepare_changes_nothing_but_a_counter():
    simulation, follower = started()
    promised = {n: e.get("promised") for n, e in simulation.view()["node"].items()}
    for _ in range(2):
        do(simulation, follower, ForgePrepare("s1", "s2"))
    advance(simulation, follower, 2)
    nodes = simulation.view()["node"]
    assert nodes["s1"]["refused"] == 2
    assert {n: e.get("promised") for n, e in nodes.items()} == promised


def test_paused_leader_is_replaced_and_steps_down_on_resume():
    simulation, follower = started()
    first = leader(simulation)
    do(simulation, follower, PauseNode(first))
    advance(simulation, follower, 12)
    second = leader(simulation)
    assert second not in ("", first)
    do(simulation, follower, ResumeNode(first))
    assert leader(simulation) == second
    advance(simulation, follower, 5)
    memory = simulation.view()["memory"]
    assert [n for n, m in memory.items() if m.get("leading")] == [second]
    assert memory[first]["leader"] == second


def test_client_restarted_twice_in_one_instant_gets_distinct_sessions():
    simulation, follower = started()
    for value in ("first", "second"):
        do(simulation, follower, PutKey("w1", "k", value))
        advance(simulation, follower, 0)
        if value == "first":
            do(simulation, follower, KillNode("w1"))
            do(simulation, follower, RestartNode("w1"))
    do(simulation, follower, KillNode("w1"))
    do(simulation, follower, RestartNode("w1"))
    sessions = [e.event.session for e in follower.entries if tag_of(e.event) == "operation-invoked"]
    ours = [session for session in sessions if session.startswith("w1.")]
    assert len({session.partition("@")[2] for session in ours}) == 2
    advance(simulation, follower, 8)
    assert simulation.view()["key"]["k"]["value"] in ("first", "second")


def test_the_rate_of_clients_can_be_changed_and_stopped():
    simulation, follower = started()
    do(simulation, follower, SetRate(0))
    advance(simulation, follower, 12)
    invoked_before = simulation.view()["tally"]["ops"]["invoked"]
    advance(simulation, follower, 5)
    assert simulation.view()["tally"]["ops"]["invoked"] == invoked_before
    do(simulation, follower, SetRate(5_000, "w2"))
    advance(simulation, follower, 10)
    assert 35 <= simulation.view()["tally"]["ops"]["invoked"] - invoked_before <= 65
    assert simulation.view()["memory"]["w1"]["rate"] == 0


@pytest.mark.parametrize(
    ("command", "code"),
    [
        pytest.param({"type": "set-rate", "per_1000_s": -1}, "out-of-range", id="rate: negative"),
        pytest.param(
            {"type": "set-rate", "per_1000_s": 1, "client": "s1"}, "not-a-client", id="rate: no client"
        ),
        pytest.param(
            {"type": "put-key", "client": "w9", "key": "k", "value": "v"},
            "unknown-node",
            id="put: unknown client",
        ),
        pytest.param(
            {"type": "put-key", "client": "w1", "key": "", "value": "v"}, "out-of-range", id="put: no key"
        ),
        pytest.param(
            {"type": "get-key", "client": "w1", "key": "k" * 65}, "out-of-range", id="get: key too long"
        ),
        pytest.param(
            {"type": "compare-and-set", "client": "w1", "key": "k", "expected": "e" * 257, "value": "v"},
            "out-of-range",
            id="cas: expectation too long",
        ),
        pytest.param(
            {"type": "read-range", "client": "w1", "end": "k" * 65}, "out-of-range", id="range: end"
        ),
        pytest.param(
            {"type": "transact", "client": "w1", "expect": {"k": "v"}}, "out-of-range", id="txn: no write"
        ),
        pytest.param(
            {"type": "transact", "client": "w1", "put": {"k": "v" * 257}}, "out-of-range", id="txn: too long"
        ),
        pytest.param(
            {"type": "transact", "client": "w1", "put": {"k": "v"}, "delete": ["k"]},
            "written-twice",
            id="txn: put and deleted",
        ),
        pytest.param({"type": "submit-tasks", "count": 0}, "out-of-range", id="tasks: none"),
        pytest.param(
            {"type": "heal-partition", "partition": "p7"}, "unknown-partition", id="heal: no partition"
        ),
    ],
)
def test_rejected_command_changes_nothing(command, code):
    simulation, _ = started(until_s=2)
    before = pickle.dumps(simulation)
    rejected = simulation.take(decode_command(command))
    assert isinstance(rejected, Refused)
    assert rejected.code == code
    assert pickle.dumps(simulation) == before


@pytest.mark.parametrize("node", ["w1", "api1"])
def test_stopped_node_rejects_requests(node):
    simulation, follower = started(until_s=1)
    do(simulation, follower, KillNode(node))
    command = PutKey("w1", "k", "v") if node == "w1" else SubmitTasks(1)
    assert simulation.take(command) == Refused("not-up", {"node": node, "state": "down"})


def test_commands_are_numbered_and_round_trip():
    simulation, follower = started(until_s=1)
    for number, command in enumerate((KillNode("c1"), RestartNode("c1")), 1):
        do(simulation, follower, command)
        result = [e.event for e in follower.entries if tag_of(e.event) == "command-taken"][-1]
        assert result.number == number
        assert decode_command(result.command) == command == decode_command(plain_command(command))


def test_every_chain_ends_at_the_start_or_at_a_command():
    simulation, follower = started(until_s=15)
    do(simulation, follower, KillNode(leader(simulation)))
    advance(simulation, follower, 10)
    for entry in follower.entries:
        if entry.cause is None:
            assert tag_of(entry.event) in ("run-started", "command-taken")
        else:
            assert entry.cause < entry.seq


@pytest.mark.slow
def test_at_most_forty_entries_per_decided_command_at_batch_one():
    document = load_scenario("classroom")
    settings = document.consensus
    one = type(settings)(**{**{n: getattr(settings, n) for n in settings.__struct_fields__}, "batch_max": 1})
    busy = type(document)(
        **{**{n: getattr(document, n) for n in document.__struct_fields__}, "consensus": one}
    )
    simulation, follower = World(busy, 42), Follower()
    follower.follow(simulation.start())
    follower.follow(simulation.advance(60 * SECOND))
    tags = follower.tags()
    assert tags.count("value-chosen") > 300
    assert len(tags) <= 40 * tags.count("value-chosen"), f"{len(tags) / tags.count('value-chosen'):.1f}"


@pytest.mark.parametrize(("storage", "compute"), [(3, 6), (7, 24), (1, 1)])
def test_other_sizes_work(storage, compute):
    simulation = World(with_size(load_scenario("classroom"), storage, compute), 1)
    simulation.start()
    simulation.advance(15 * SECOND)
    assert simulation.failure is None, simulation.failure
    view = simulation.view()
    assert leader(simulation)
    assert len(view["Node"]) == compute
    assert sum(1 for node in view["node"] if node.startswith("s")) == storage


@pytest.mark.slow
def test_simulation_handles_a_thousand_compute_nodes():
    nodes = [(f"openb-node-{n:04d}", 32_000, 262_144, 2) for n in range(1_000)]
    simulation = World(with_compute(load_scenario("datacenter"), nodes), 1)
    simulation.start()
    simulation.advance(6 * SECOND)
    assert simulation.failure is None, simulation.failure
    assert len(simulation.view()["Node"]) == 1_000


def test_handler_exception_stops_simulation_and_is_logged_last(monkeypatch):
    simulation, follower = started(until_s=1)
    from app.consensus.client import ClientMachine

    def broken(*_):
        raise RuntimeError("planted")

    monkeypatch.setattr(ClientMachine, "on_timer", broken)
    follower.follow(simulation.advance(60 * SECOND))
    last = follower.entries[-1].event
    assert tag_of(last) == "handler-failed"
    assert (last.node[0], last.error) == ("w", "RuntimeError: planted")
    assert "planted" in (simulation.failure or "")
    assert simulation.advance(90 * SECOND) == []
    assert simulation.take(KillNode("s1")) == Refused("run-failed", {})
    assert simulation.next_at_us() is None


@pytest.mark.slow
def test_snapshot_is_small_and_registries_are_complete():
    simulation, _ = started(until_s=60)
    assert len(pickle.dumps(simulation)) < 200_000
    assert frozenset(EVENTS) >= LANDMARKS
    assert {"kill-node", "put-key", "submit-tasks", "heal-network"} <= set(COMMANDS)
