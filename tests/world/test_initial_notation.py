"""The editor and scenario files read the same notations, and reject what has no single reading."""

from __future__ import annotations

import json
from itertools import product
from typing import Any

import msgspec
import pytest

from app.consensus.given import GivenReplica, cells_of
from app.consensus.notation import NotationError
from app.consensus.notation_state import read_initial, read_lines
from app.scenarios import ScenarioError, load_shipped, parse_scenario, scenario_from, to_plain
from app.teaching.lessons.lesson import parse_lesson
from app.teaching.script.errors import ScriptError


def shown(initial: Any) -> str:
    """Write each entry as INDEX:BALLOT:VALUE."""
    replicas = msgspec.convert(msgspec.to_builtins(initial), dict[str, GivenReplica])
    return " / ".join(
        " ".join([node, *(f"{i}:{c.ballot}:{c.value}{'*' * c.chosen}" for i, c in cells_of(one).items())])
        for node, one in replicas.items()
    )


def pasted(protocol: str, text: str) -> str:
    initial = read_lines(text, protocol, 1, 9)
    assert shown(read_initial(initial, protocol)) == shown(initial), "reading it again changes nothing"
    return shown(initial)


@pytest.mark.parametrize("protocol", ["raft", "multipaxos"])
def test_any_label_brackets_separator_and_form_of_entry(protocol: str) -> None:
    for label, around, separator, form in product(
        ("", "S1: ", "s1\t", "Server 1 = ", "(a) ", "节点1\uff1a"),
        ("{}", "[{}]", "({})"),
        (" ", ",", ", ", "、", "\t", " | ", "; "),
        ("{}", "T{}", "{} x = {}", "{} x←{}", "({}, x={})", "{}:x={}", "x={1}@{0}"),
    ):
        text = around.format(separator.join(form.format(*entry) for entry in ((1, 7), (1, 3), (12, 5))))
        expected = "s1 1:1:x=7 2:1:x=3 3:12:x=5" if "x" in form else "s1 1:1: 2:1: 3:12:"
        assert pasted(protocol, label + text) == expected, label + text
        assert shown(read_initial({"s1": text}, protocol)) == expected, text


@pytest.mark.parametrize(
    ("protocol", "text", "expected"),
    [
        ("raft", "1\n\n\n2\r\n[]\nS7: 3", "s1 1:1: / s2 1:2: / s3 / s7 1:3:"),
        ("raft", "| index | 1 | 2 |\n|---|---|---|\n| n0 | 1 | 2 |\n| n1 | 1 | |", "s1 1:1: 2:2: / s2 1:1:"),
        ("raft", "A 1 2\nServer B: term 1: x=3; S3: 2", "s1 1:1: 2:2: / s2 1:1:x=3 / s3 1:2:"),
        ("multipaxos", "1 2 / ∞ mov", "s1 1:1: 2:2: / s2 1::mov*"),
        ("singledecree", "n=10, v=A / 5, none", "a1 1:10:A / a2"),
        ("raft", "a1 a2 c3", "s1 1:1: 2:1: 3:3:"),
        ("raft", '1 add 5, 2 "7"', "s1 1:1:add 5 2:2:7"),
        ("raft", "1 add 2 cmp", "s1 1:1:add 2:2:cmp"),
        ("multipaxos", "1.1 2.1 3.1 / 1.1 2.1", "s1 1:1.1: 2:2.1: 3:3.1: / s2 1:1.1: 2:2.1:"),
        ("multipaxos", "mov* - 3.1 5*,,2 b,", "s1 1::mov* 3:3.1:5* 5:2:b"),
        (
            "singledecree",
            "(10, A)\n10\tA\n-\nA4: 3.1 dark blue",
            "a1 1:10:A / a2 1:10:A / a3 / a4 1:3.1:dark blue",
        ),
    ],
)
def test_pasted_text(protocol: str, text: str, expected: str) -> None:
    assert pasted(protocol, text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t",
        "\t1\t2\t3\nA\t1\t1\t2\nB\t1\t1\t",
        "Node\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1",
        "server,1,2,3\nS1,1,1,2\nS2,1,1,",
        "\n| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 1 | 2 |\n| 1 | 1 | |",
        "| 1 | 1 | 2 |\n|---|---|---|\n| 1 | 1 | |",
        "   1 2 3\nS1 1 1 2\nS2 1 1",
        "| | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |",
        "S1 & 1 & 1 & 2 \\\\ \\hline\nS2 & 1 & 1 & \\\\",
        "日志索引 1 2 3\n节点1\uff1a1、1、2\uff1b节点2\uff1a1、1。",
        "1 1 2; 1 1",
        "[[1, 1, 2], [1, 1]]",
        "S1 1 1 2 S2 1 1",
        "S₁:\n1 1 2\nS_2:\n1 1",
        "Leader: 1 1 2\nFollower 1: 1 1",
        "leader for term 8: 1 1 2\n(a) 1 1",
        "1: 1 1 2\n2: 1 1",
        "1. 1 1 2\n2. 1 1",
        "- P1: 1, 1, 2.\n- P2: 1, 1.",
    ],
)
def test_any_layout_of_two_logs(text: str) -> None:
    assert pasted("raft", text) == "s1 1:1: 2:1: 3:2: / s2 1:1: 2:1:"


def test_first_log_is_not_taken_for_column_numbers() -> None:
    assert pasted("raft", "1 2\nS2: 1") == "s1 1:1: 2:2: / s2 1:1:"


@pytest.mark.parametrize(
    ("text", "fields"),
    [
        ("1 2 leader", {"leader": True}),
        ("[1, 2] (crashed, term 3)", {"down": True, "term": 3}),
        ("1 2 commitIndex = 1, currentTerm = 3", {"commit": 1, "term": 3}),
    ],
)
def test_note_about_a_replica_is_not_a_value(text: str, fields: dict[str, Any]) -> None:
    expected = {"s1": {"log": ["1", "2"], **fields}}
    assert read_lines(text, "raft", 1, 9) == read_initial({"s1": text}, "raft") == expected


@pytest.mark.parametrize(
    ("protocol", "text", "advice"),
    [
        *(
            ("raft", text, "1 1 2")
            for text in ("111445566", "1-1-2", "S1 - 1 2", "1 1 ... 2", "[1, 2", "index 5 6")
        ),
        *(("raft", text, "several ways") for text in ("(1,1) (2,1)", "1 1, 2 2", "1 set x 5 2 set y 6")),
        ("raft", "1\n" * 10, "9 replicas"),
        ("raft", "1 " * 31, "30 entries"),
        ("raft", "S1: 1 1 2; 1 1", "several logs"),
        ("raft", "1\ns1: 2", "same replica"),
        ("singledecree", "(1, A) (2, B)", "3 blue"),
    ],
)
def test_unclear_text_is_rejected_with_advice(protocol: str, text: str, advice: str) -> None:
    with pytest.raises(NotationError, match=advice):
        pasted(protocol, text)


@pytest.mark.parametrize(
    ("protocol", "replica", "expected"),
    [
        *(("raft", text, "s1 1:1: 2:2:") for text in ("{log: [1 2]}", "[1, 2]", "{log: 1 2}", "1 2")),
        ("raft", "", "s1"),
        ("raft", "[(1, x), (2, y)]", "s1 1:1:x 2:2:y"),
        ("raft", "[1 5, {term: 1, value: yes}]", "s1 1:1:5 2:1:yes"),
        ("multipaxos", "{log: [{ballot: 3.10, value: 007}, 3.10]}", "s1 1:3.10:007 2:3.10:"),
    ],
)
def test_scenario_file(protocol: str, replica: str, expected: str) -> None:
    scenario = parse_scenario(f"extends: textbook-{protocol}\nreplicas: 11\ninitial:\n  S1: {replica}")
    assert shown(scenario.initial) == expected
    assert shown(parse_scenario(json.dumps(to_plain(scenario))).initial) == expected


def test_stored_scenario_is_not_read_again() -> None:
    stored = to_plain(load_shipped("textbook-raft")) | {"initial": {"s1": {"log": ["1 1 2"]}}}
    assert shown(scenario_from(stored).initial) == "s1 1:1:1 2"


def test_lesson_has_the_same_reader_and_lists_choices() -> None:
    text = (
        "format: 1\nid: a\ntitle: A\nabout: A\nsteps: [{say: A}]\ncluster:\n  protocol: raft\n  replicas: 3\n"
    )
    assert shown(parse_lesson(text + "  initial: {s1: 1 2}", "a").scenario.initial) == "s1 1:1: 2:2:"
    for line, advice in (("  initial: {s1: one}", "1 1 2"), ("track: RAFT", "paxos, raft")):
        with pytest.raises(ScriptError, match=f"line 9: .*{advice}"):
            parse_lesson(text + line, "a")


@pytest.mark.parametrize(
    ("command", "problem"),
    [
        ("cut-link, both: true", "only put-key, set-requests and time-out-node"),
        ("time-out-node, node: 3", "node: Expected"),
    ],
)
def test_invalid_opening_command_is_reported_at_its_line(command: str, problem: str) -> None:
    with pytest.raises(ScenarioError, match=f"line 4: opening.0: .*{problem}"):
        parse_scenario(f"extends: raft\nreplicas: 3\nopening:\n- {{at_us: 0, command: {{type: {command}}}}}")
