"""Client nodes: request rate, sessions, reported events and user commands."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from app.consensus.client import ClientMachine, ClientSettings, view
from app.consensus.session import SessionSettings
from app.simulation.randomness import Stream, stream
from app.vocabulary.base import Command, Moment
from app.vocabulary.commands import CompareAndSet, GetKey, KillNode, PutKey, SetRate
from app.vocabulary.ids import SECOND
from tests.consensus.cluster import Cluster, Node
from tests.consensus.fold import fold

SESSION = SessionSettings(retry_us=30_000, busy_us=10_000, timeout_us=400_000)


def builder(
    cluster: Cluster, name: str, settings: ClientSettings, rng: Stream
) -> Callable[[Node], ClientMachine]:
    return lambda node: ClientMachine(name, cluster.names, settings, rng)


def with_client(seed: int = 1, machines: int = 1, **settings: Any) -> tuple[Cluster, str]:
    cluster = Cluster(3, seed)
    client_settings = ClientSettings(session=SESSION, **settings)
    for name in ("w1", "w2")[:machines]:
        cluster.add(name, builder(cluster, name, client_settings, stream(seed, name)))
    cluster.start()
    return cluster, cluster.elect()


def client_of(cluster: Cluster) -> ClientMachine:
    process = cluster.nodes["w1"].process
    assert isinstance(process, ClientMachine)
    return process


def command(cluster: Cluster, params: Command) -> None:
    cluster.perform("w1", client_of(cluster).on_command(Moment(cluster.now_us, 0), params), 0)


@pytest.mark.slow
def test_client_issues_operation_mix_at_configured_rate() -> None:
    cluster, _ = with_client(machines=2, per_1000_s=20_000)
    cluster.run(10 * SECOND)
    began = len(cluster.events("operation-invoked"))
    cluster.run(50 * SECOND)
    invoked = [event for event in cluster.events("operation-invoked")[began:] if event.client == "w1"]
    assert 950 <= len(invoked) <= 1_050
    codes = [event.op[0] for event in invoked]
    assert 350 <= codes.count("get") <= 450
    assert 150 <= codes.count("cas") <= 250
    assert {event.op[1] for event in invoked} == {f"k{number}" for number in range(8)}
    ended = {event.status for event in cluster.events("operation-ended")}
    assert ended == {"ok", "failed"}
    compared = [event for event in cluster.events("operation-ended") if event.status == "failed"]
    assert all(isinstance(event.result, str) for event in compared), (
        "a failed compare returns the current value"
    )


def test_written_values_are_unique() -> None:
    cluster, _ = with_client(per_1000_s=50_000)
    cluster.run(10 * SECOND)
    written = [event.value for event in cluster.events("key-written")]
    assert len(written) == len(set(written)) > 100


def test_rate_can_change_at_runtime_and_zero_stops() -> None:
    cluster, _ = with_client(per_1000_s=0)
    cluster.run(5 * SECOND)
    assert client_of(cluster).invoked == 0
    command(cluster, SetRate(100_000))
    cluster.run(5 * SECOND)
    assert 450 <= client_of(cluster).invoked <= 550
    command(cluster, SetRate(0))
    before = client_of(cluster).invoked
    cluster.run(5 * SECOND)
    assert client_of(cluster).invoked == before
    assert client_of(cluster).busy == 0


def test_user_can_get_put_and_compare_and_set() -> None:
    cluster, _ = with_client(per_1000_s=0)
    requests = [
        PutKey("w1", "greeting", "hello"),
        CompareAndSet("w1", "greeting", "nope", "x"),
        GetKey("w1", "greeting"),
    ]
    for params in requests:
        command(cluster, params)
        cluster.run(300_000)
    ended = [(event.status, event.result) for event in cluster.events("operation-ended")]
    assert ended == [("ok", None), ("failed", "hello"), ("ok", "hello")]
    command(cluster, KillNode("s1"))
    assert client_of(cluster).busy == 0, "unsupported commands are ignored"


def test_user_commands_queue_for_a_free_session() -> None:
    cluster, _ = with_client(per_1000_s=0, sessions=2)
    for number in range(5):
        command(cluster, PutKey("w1", "k", str(number)))
    assert client_of(cluster).busy == 2
    cluster.run(500_000)
    assert len(cluster.events("operation-ended")) == 5
    assert {event.op[2] for event in cluster.events("operation-invoked")} == set("01234")


def test_operations_end_unknown_without_a_majority() -> None:
    cluster, leader = with_client(per_1000_s=0)
    for name in cluster.names:
        if name != leader:
            cluster.kill(name)
    for number in range(8):
        command(cluster, PutKey("w1", "k", str(number)))
    cluster.run(2 * SECOND)
    assert [event.status for event in cluster.events("operation-ended")] == ["unknown"] * 8
    assert client_of(cluster).unknown == 8


def test_restarted_client_does_not_reuse_request_numbers() -> None:
    cluster, _ = with_client(per_1000_s=100_000)
    cluster.run(2 * SECOND)
    cluster.kill("w1")
    cluster.restart("w1")
    cluster.run(2 * SECOND)
    numbered = [(event.session, event.number) for event in cluster.events("operation-invoked")]
    assert len(numbered) == len(set(numbered))
    assert {event.session.split("@")[1] for event in cluster.events("operation-invoked")} == {
        "0",
        str(boot(cluster)),
    }
    assert all(event.status != "stale" for event in cluster.events("operation-ended"))


def boot(cluster: Cluster) -> int:
    return next(
        entry.at_us for entry in cluster.entries if entry.event.__struct_config__.tag == "node-restarted"
    )


def test_operations_survive_failover_and_apply_once() -> None:
    cluster, leader = with_client(per_1000_s=100_000)
    cluster.run(SECOND)
    cluster.kill(leader)
    cluster.run(3 * SECOND)
    writes = [(event.client, event.number) for event in cluster.events("key-written")]
    assert len(writes) == len(set(writes))
    late = [
        entry for entry in cluster.entries[-500:] if entry.event.__struct_config__.tag == "operation-ended"
    ]
    assert late
    assert all(entry.event.status in ("ok", "failed") for entry in late)  # type: ignore[attr-defined]


def test_folded_events_match_client_state() -> None:
    cluster, leader = with_client(per_1000_s=100_000)
    state: dict[str, dict[str, Any]] = {}
    read = 0
    for turn in range(100):
        cluster.run(20_000)
        if turn == 30:
            cluster.kill(leader)
        if turn == 60:
            command(cluster, SetRate(5_000))
        for entry in cluster.entries[read:]:
            fold(state, entry.event.changes())
        read = len(cluster.entries)
        ((_, _, fields),) = view("w1", client_of(cluster))
        assert state["memory"]["w1"] == fields
    assert view("w1", None) == []


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        pytest.param(
            {"per_1000_s": -1}, "per_1000_s must be between 0 and 1,000,000 \\(got -1\\)", id="negative rate"
        ),
        pytest.param(
            {"per_1000_s": 1_000_001},
            "per_1000_s must be between 0 and 1,000,000 \\(got 1,000,001\\)",
            id="too fast",
        ),
        pytest.param({"sessions": 0}, "sessions must be at least 1 \\(got 0\\)", id="no session"),
        pytest.param({"keys": 0}, "keys must be at least 1 \\(got 0\\)", id="no key"),
        pytest.param(
            {"get_pct": 60, "cas_pct": 60},
            "get_pct and cas_pct must not be negative and must add up to at most 100 \\(got 60 and 60\\)",
            id="over 100 percent",
        ),
    ],
)
def test_out_of_range_settings_are_rejected(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        ClientSettings(**settings)
