"""Exports, parsed the way their target programs parse them."""

from __future__ import annotations

import csv
import io
import json
import re
from functools import cache
from typing import Any

import msgspec
import pytest

from app.checking.linearizability.checker import check, model_named
from app.checking.linearizability.history import Semantics
from app.checking.linearizability.jsonl import read_events
from app.experiments.replay_jobs import replay_wire_entries
from app.experiments.search import counterexamples
from app.formats.edn import edn_values
from app.history.exports import EXPORTS, check_export
from app.history.exports.operations import rows as operation_rows
from app.scenarios import load_scenario
from app.server.common.scenario_text import text_of
from app.world.wire import entry_as_dict

S = 1_000_000
COMMANDS = [
    (8, {"type": "submit-tasks", "count": 6, "name": "hello"}),
    (9, {"type": "put-key", "client": "w1", "key": "键", "value": "=1+1"}),
    (12, {"type": "kill-node", "node": "s1"}),
    (13, {"type": "pause-node", "node": "c1"}),
    (15, {"type": "resume-node", "node": "c1"}),
    (24, {"type": "kill-node", "node": "w1"}),
]


@cache
def named_entries(from_s: int = 0) -> list[dict[str, Any]]:
    commands = [{"at_us": at_s * S, "command": command} for at_s, command in COMMANDS]
    entries = replay_wire_entries(text_of(load_scenario("classroom")), 7, commands, 30 * S)
    named = [entry_as_dict(msgspec.msgpack.decode(wire)) for wire in entries]
    return [entry for entry in named if entry["at_us"] >= from_s * S]


def export_text(name: str, ending: str, from_s: int = 0) -> str:
    return "".join(EXPORTS[name].writers[ending](named_entries(from_s)))


def rows(name: str, from_s: int = 0) -> list[dict[str, Any]]:
    return [json.loads(line) for line in export_text(name, ".jsonl", from_s).splitlines()]


@pytest.mark.parametrize("name", ["entries", "operations", "pods"])
def test_csv_and_jsonl_exports_agree(name: str) -> None:
    text = export_text(name, ".csv")
    assert text.startswith("\ufeff"), "Excel needs the byte-order mark to detect UTF-8"
    columns, *cells = csv.reader(io.StringIO(text.removeprefix("\ufeff")))
    result = rows(name)
    assert len(cells) == len(result) > 0
    for row, line in zip(result, cells, strict=True):
        assert list(row) == columns
        for value, cell in zip(row.values(), line, strict=True):
            if isinstance(value, dict | list | bool):
                assert json.loads(cell) == value
            else:
                assert cell.removeprefix("'") == ("" if value is None else str(value))


def test_csv_escapes_formulas_in_user_text() -> None:
    (line,) = [line for line in export_text("operations", ".csv").splitlines() if "键" in line]
    assert ",put,键,,'=1+1," in line


def test_operations_export_matches_client_results() -> None:
    result = rows("operations")
    ended = {(f["session"], f["number"]): f for f in named_entries() if f["type"] == "operation-ended"}
    assert [row["begun_us"] for row in result] == sorted(row["begun_us"] for row in result)
    for row in result:
        end = ended.get((row["session"], row["number"]))
        assert (row["status"], row["ended_us"]) == ((end["status"], end["at_us"]) if end else ("", None))
    assert {row["status"] for row in result if row["client"] == "w1"} > {"", "ok"}, (
        "w1 was killed with operations in flight"
    )


def test_pods_export_covers_whole_lifecycle() -> None:
    result = rows("pods")
    assert [row["pod"] for row in result] == [f"default/hello-{number}" for number in range(6)]
    for row in result:
        times = [row[name] for name in ("created_us", "bound_us", "started_us")]
        assert times == sorted(times)
        assert (row["owner"], row["attempts"]) == ("Job/hello", 1)
    assert {row["phase"] for row in result} == {"Succeeded"}


def check_history(text: str) -> str:
    model, reading = model_named("cas-register"), Semantics()
    return check(read_events(edn_values(text), model, reading, "line"), model, semantics=reading).verdict


def test_jepsen_export_gets_same_verdict_as_run() -> None:
    assert check_history(export_text("jepsen", ".edn")) == "valid"
    finding = counterexamples.load("timed-out-recorded-as-failed")
    assert finding.verdict.check == "linearizability"
    scenario = text_of(counterexamples.scenario_of(finding))
    commands = json.loads(counterexamples.path_of(finding.switch).read_text("utf-8"))["commands"]
    broken = replay_wire_entries(scenario, finding.seed, commands, finding.until_us)
    named = (entry_as_dict(msgspec.msgpack.decode(wire)) for wire in broken)
    assert check_history("".join(EXPORTS["jepsen"].writers[".edn"](named))) == "invalid"


NON_REGISTER_COMMANDS = [
    {"type": "append-key", "client": "w1", "key": "note", "value": "a"},
    {"type": "delete-key", "client": "w1", "key": "k9"},
    {"type": "read-range", "client": "w1", "start": "n", "end": "o"},
    {"type": "transact", "client": "w1", "expect": {"note": "a"}, "put": {"note": "b"}, "delete": ["k9"]},
]


def test_non_register_operations_keep_their_names() -> None:
    commands = [
        {"at_us": (10 + 2 * at) * S, "command": command} for at, command in enumerate(NON_REGISTER_COMMANDS)
    ]
    commands.insert(0, {"at_us": 0, "command": {"type": "set-rate", "per_1000_s": 0}})
    entries = replay_wire_entries(text_of(load_scenario("classroom")), 7, commands, 20 * S)
    result = [entry_as_dict(msgspec.msgpack.decode(wire)) for wire in entries]
    table = [json.loads(line) for line in EXPORTS["operations"].writers[".jsonl"](result)]
    summary = [(row["operation"], row["key"], row["expected"], row["value"], row["result"]) for row in table]
    assert summary == [
        ("append", "note", None, "a", "a"),
        ("del", "k9", None, None, None),
        ("range", "n", None, "o", {"found": {"note": "a"}, "more": False}),
        ("txn", None, '{"note":"a"}', '{"note":"b","k9":null}', None),
    ]
    history = "".join(EXPORTS["jepsen"].writers[".edn"](result))
    calls = [(event["type"], event["f"], event["value"]) for _, event in edn_values(history)]
    for call in (
        ("invoke", "write", ["k9", None]),
        ("ok", "range", ["n", {"found": {"note": "a"}, "more": False}]),
        ("ok", "txn", [{"note": "a"}, {"note": "b", "k9": None}]),
    ):
        assert call in calls
    with pytest.raises(
        ValueError,
        match=r"Line 1: f must be one of read, write, cas for the cas-register model \(got 'append'\)",
    ):
        check_history(history)


@pytest.mark.slow
@pytest.mark.parametrize("from_s", [0, 10])
def test_shiviz_export_is_valid(from_s: int) -> None:
    """ShiViz requires each host's clock to count from 1 and to refer only to earlier events."""
    expression, delimiter, *lines = export_text("shiviz", ".log", from_s).split("\n")
    assert delimiter == ""
    pattern = re.compile(expression.replace("(?<", "(?P<"))
    events = [match.groupdict() for match in pattern.finditer("\n".join(lines))]
    assert len(events) * 2 == len(lines) - 1
    seen: dict[str, int] = {}
    merged_clocks = 0
    for event in events:
        clock, host = json.loads(event["clock"]), event["host"]
        seen[host] = seen.get(host, 0) + 1
        assert clock[host] == seen[host]
        assert all(count <= seen.get(other, 0) for other, count in clock.items())
        merged_clocks += len(clock) > 1
    assert merged_clocks > 100


@pytest.mark.parametrize(("machines", "rejected"), [(100, False), (101, True)])
def test_shiviz_export_rejects_large_clusters(machines: int, rejected: bool) -> None:
    state = {"node": dict.fromkeys(range(machines))}
    assert (check_export("shiviz", state) is not None) is rejected
    assert check_export("entries", state) is None


@pytest.mark.sweep
@pytest.mark.parametrize("from_s", [0, 10])
def test_perfetto_export_is_valid(from_s: int) -> None:
    """Trace Event Format: every track is named, spans end with the name they began with, and flows are connected."""
    events = json.loads(export_text("perfetto", ".json", from_s))["traceEvents"]
    named = {event["pid"]: event["args"]["name"] for event in events if event["ph"] == "M"}
    assert {"s1", "c1", "w1", "cluster"} <= {*named.values()}
    timed = [event for event in events if event["ph"] != "M"]
    assert [event["ts"] for event in timed] == sorted(event["ts"] for event in timed)
    assert {event["pid"] for event in timed} <= named.keys()
    started: set[Any] = set()
    for event in timed:
        span = (event["pid"], event["cat"], event.get("id"), event["name"])
        if event["ph"] == "b":
            assert span not in started
            started.add(span)
        elif event["ph"] == "e":
            started.remove(span)
    left = {event["id"] for event in timed if event["ph"] == "s"}
    arrived = {event["id"] for event in timed if event["ph"] == "f"}
    assert len(left & arrived) > 100
    pods = {event["name"] for event in timed if (event["cat"], event["ph"]) == ("pod", "b")}
    assert pods == {f"default/hello-{number}" for number in range(6)}


def test_empty_time_range_can_be_exported() -> None:
    for one in EXPORTS.values():
        for write in one.writers.values() if not (one.playable or one.with_state) else ():
            "".join(write([]))
    assert json.loads("".join(EXPORTS["perfetto"].writers[".json"]([]))) == {
        "displayTimeUnit": "ms",
        "traceEvents": [],
    }


@pytest.mark.parametrize(
    ("op", "cells"),
    [
        (["get", "k"], ("get", "k", None, None)),
        (["cas", "k", "a", "b"], ("cas", "k", "a", "b")),
        (["range", "a", "z"], ("range", "a", None, "z")),
        (["txn", "if", "then"], ("txn", None, "if", "then")),
        (["final-request", "n1", "read", "1"], ("read", "n1", None, "1")),
    ],
)
@pytest.mark.parametrize(("killed", "end"), [("w2", (9, "ok")), ("w1", (None, ""))])
def test_operation_has_its_arguments_and_no_response_after_its_client_dies(op, cells, killed, end):
    call = {"client": "w1", "session": "a", "number": 1}
    entries = [
        {"type": "operation-invoked", "at_us": 5, "op": op, **call},
        {"type": "node-killed", "node": killed},
        {"type": "operation-ended", "at_us": 9, "status": "ok", "result": None, **call},
    ]
    assert [tuple(row.values()) for row in operation_rows(entries)] == [("w1", "a", 1, *cells, 5, *end, None)]
