"""Stale reads from a replica's local state: they may be old, but are monotonic and reflect a real past state."""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.invariants import Checker
from app.checking.verdict import Verdict
from app.consensus.client import OperationEnded, OperationInvoked
from app.consensus.keys import KeyDeleted, KeyWritten
from app.scripting import Run
from app.vocabulary.base import Entry, Event
from app.vocabulary.events import NodeKilled

S = 1_000_000


def idle_run(scenario: str) -> tuple[Run, str, list[str]]:
    """Return a run with no background load, its leader and its followers."""
    run = Run(scenario, 3)
    run.do("set-rate", per_1000_s=0)
    run.advance("10s")
    leader = run.entries_of("leader-ready")[-1].event.node
    return run, leader, [node for node in ("s1", "s2", "s3", "s4", "s5") if node != leader]


def completions(run: Run) -> list[Any]:
    return [entry.event for entry in run.entries_of("operation-ended")]


@pytest.mark.parametrize("scenario", ["classroom", "classroom:raft"])
def test_partitioned_replica_serves_stale_read_with_its_age(scenario: str) -> None:
    run, leader, (cut_off, *others) = idle_run(scenario)
    run.do("put-key", client="w1", key="k", value="old")
    run.advance("5s")
    run.do("partition", groups=[[cut_off, "w2"], [leader, *others, "w1"]])
    run.do("put-key", client="w1", key="k", value="new")
    run.advance("5s")
    for client, replica in (("w2", cut_off), ("w1", leader)):
        run.do("get-key", client=client, key="k", replica=replica)
    run.advance("3s")
    old, new = sorted(completions(run)[-2:], key=lambda event: event.client, reverse=True)
    assert (old.result["value"], new.result["value"]) == ("old", "new")
    assert old.result["slot"] < new.result["slot"]
    assert old.result["silent_us"] > 4 * S
    assert new.result["silent_us"] < 3 * S
    assert run.verdicts == []


@pytest.mark.parametrize("scenario", ["classroom", "classroom:raft"])
def test_reads_are_monotonic_per_client(scenario: str) -> None:
    """A lagging replica delays the read until it has caught up with what the client has already seen."""
    run, leader, (cut_off, *_) = idle_run(scenario)
    run.do("isolate-node", node=cut_off)
    run.do("put-key", client="w1", key="k", value="new")
    run.advance("5s")
    run.do("get-key", client="w1", key="k", replica=leader)
    run.advance("2s")
    run.do("heal-network")
    run.do("get-key", client="w1", key="k", replica=cut_off)
    run.advance("9s")
    first, second = completions(run)[-2:]
    assert first.result["value"] == second.result["value"] == "new"
    assert second.result["slot"] >= first.result["slot"]
    assert run.verdicts == []


@pytest.mark.parametrize("scenario", ["classroom", "classroom:raft"])
def test_read_from_crashed_replica_is_not_redirected(scenario: str) -> None:
    run, _, (down, *_) = idle_run(scenario)
    run.do("put-key", client="w1", key="k", value="old")
    run.advance("5s")
    run.do("kill-node", node=down)
    run.do("get-key", client="w1", key="k", replica=down)
    run.advance("12s")
    assert completions(run)[-1].status == "unknown"
    run.do("put-key", client="w1", key="k", value="x")
    run.advance("3s")
    assert completions(run)[-1].status == "ok", "the client still knows who leads"


# The checker


def read(number: int, value: str | None, slot: int, session: str = "w1.0") -> list[Event]:
    result = {"value": value, "slot": slot, "silent_us": 0}
    started = OperationInvoked("w1", session, number, ("get-as-is", "k", "s1"), 1, 1)
    return [started, OperationEnded("w1", session, number, "ok", result, 5, 1, 0, 0, 0)]


WRITES: list[Event] = [
    KeyWritten("k", "a", 1, 5, "", 0),
    KeyWritten("k", "b", 2, 7, "", 0),
    KeyDeleted("k", 9, "", 0),
]


@pytest.mark.parametrize(
    ("events", "codes"),
    [
        pytest.param([*read(1, None, 4), *read(2, "a", 6), *read(3, "b", 8), *read(4, None, 9)], [], id="valid"),
        pytest.param(read(1, "b", 6), ["not-as-it-was"], id="newer than it says"),
        pytest.param(read(1, "a", 7), ["not-as-it-was"], id="older than it says"),
        pytest.param(read(1, "z", 9), ["not-as-it-was"], id="never true"),
        pytest.param([*read(1, "b", 8), *read(2, "a", 6)], ["read-went-back"], id="back in time"),
        pytest.param([*read(1, "b", 8), NodeKilled("w1", 9), *read(1, "a", 6, "w1.0b")], [], id="client restarted"),
        pytest.param(
            [read(1, "b", 8)[0], *read(1, "b", 8, "w1.1"), *read(1, "a", 6)[1:]], [], id="concurrent reads"
        ),
    ],
)  # fmt: skip
def test_checker_detects_invalid_stale_reads(events: list[Event], codes: list[str]) -> None:
    checker, found = Checker(), list[Verdict]()
    for seq, event in enumerate([*WRITES, *events]):
        found += checker.on_entry(Entry(seq, seq, None, event))
    assert [verdict.code for verdict in found if verdict.check == "reads-as-is"] == codes
