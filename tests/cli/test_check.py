"""`synod check` and `synod check-suite`."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from app.checking.histories import HISTORY_CHECKERS
from app.checking.linearizability import MODELS
from app.cli.check import check, check_suite
from app.i18n import translate

GOOD = [("invoke", "write", 1), ("ok", "write", 1), ("invoke", "read", None), ("ok", "read", 1)]
BAD = [("invoke", "write", 1), ("ok", "write", 1), ("invoke", "read", None), ("ok", "read", 2)]


def write_history(path: Path, events: list[tuple[str, str, Any]]) -> str:
    lines = [json.dumps({"process": 0, "type": t, "f": f, "value": value}) for t, f, value in events]
    path.write_text("\n".join(lines))
    return str(path)


def run(command: Any, *arguments: str, stdin: str | None = None) -> Any:
    return CliRunner().invoke(command, list(arguments), input=stdin)


def test_a_linearizable_history(tmp_path: Path) -> None:
    result = run(check, write_history(tmp_path / "h.jsonl", GOOD), "--model", "register", "--json")
    assert result.exit_code == 0
    report = json.loads(result.output)
    assert (report["verdict"], report["linearizable"], report["order"]) == ("valid", True, [1, 3])


def test_invalid_history_reports_operation_prefix_and_minimal_subset(tmp_path: Path) -> None:
    path = write_history(tmp_path / "h.jsonl", BAD)
    result = run(check, path, "--model", "register", "--json")
    assert result.exit_code == 1
    report = json.loads(result.output)
    assert (report["verdict"], report["stuck"]["line"], report["stuck"]["result"]) == ("invalid", 3, 2)
    assert report["prefix"] == [1]
    assert [(event["type"], event["f"]) for event in report["minimal"]] == [
        ("invoke", "read"),
        ("ok", "read"),
    ]
    output = run(check, path, "--model", "register").output
    assert "Line 4: cannot linearize read 2 of process 0, invoked in line 3" in output


def test_exceeded_budget_gives_unknown(tmp_path: Path) -> None:
    result = run(
        check, write_history(tmp_path / "h.jsonl", BAD), "--model", "register", "--budget", "1", "--json"
    )
    assert (result.exit_code, json.loads(result.output)["verdict"]) == (3, "unknown")


def test_omitted_options_come_from_verdicts_file(tmp_path: Path) -> None:
    path = write_history(tmp_path / "h.jsonl", [("invoke", "read", None), ("ok", "read", 7)])
    (tmp_path / "verdicts.json").write_text(
        json.dumps({"h": {"model": "register", "init": 7, "linearizable": True}})
    )
    assert run(check, path).exit_code == 0
    assert run(check, path, "--init", "8").exit_code == 1


EVENTS = [{"process": 0, "type": t, "f": f, "value": value} for t, f, value in GOOD]
EDN = "".join(
    f"{{:process 0, :type :{t}, :f :{f}, :value {'nil' if value is None else value}}}\n"
    for t, f, value in GOOD
)
FORMS = {
    "Jepsen's EDN": EDN,
    "EDN in a list": f"[{EDN}]",
    "JSON in a list": json.dumps(EVENTS),
    "JSON in a list, over lines": json.dumps(EVENTS, indent=2),
    "lines with a byte-order mark": "\ufeff" + "\r\n".join(map(json.dumps, EVENTS)),
    "keys in the values": "\n".join(json.dumps(one | {"value": ["k", one["value"]]}) for one in EVENTS),
}


@pytest.mark.parametrize("text", FORMS.values(), ids=FORMS.keys())
def test_all_file_formats_give_the_same_verdict(tmp_path: Path, text: str) -> None:
    path = tmp_path / "history.edn"
    path.write_text(text)
    result = run(check, str(path), "--model", "register", "--json")
    report = json.loads(result.output)
    assert (result.exit_code, report["verdict"], report["operations"]) == (0, "valid", 2)


def test_independent_keys_are_checked_separately(tmp_path: Path) -> None:
    events: list[tuple[str, str, Any]] = []
    for f, key, value in (("write", "a", 1), ("write", "b", 2), ("read", "a", 1)):
        events += [("invoke", f, [key, None if f == "read" else value]), ("ok", f, [key, value])]
    path = write_history(tmp_path / "h.jsonl", [events[4], events[5]])
    assert run(check, path, "--model", "cas-register").exit_code == 1
    assert run(check, write_history(tmp_path / "h.jsonl", events), "--model", "cas-register").exit_code == 0


@pytest.mark.parametrize(
    ("text", "options", "status", "message"),
    [
        pytest.param('\ufeff{"h": {"init": 7}}', [], 0, "valid", id="byte-order mark and no verdict"),
        pytest.param('{"h": {"init": 7},}', [], 2, "is not JSON: line 1", id="trailing comma"),
        pytest.param('{"h": 7}', [], 2, "the entry 'h' must be an object", id="no object"),
        pytest.param("{", ["--init", "7"], 0, "is not JSON", id="options make it unnecessary"),
    ],
)
def test_unreadable_verdicts_file_is_reported(
    tmp_path: Path, text: str, options: list[str], status: int, message: str
) -> None:
    path = write_history(tmp_path / "h.jsonl", [("invoke", "read", None), ("ok", "read", 7)])
    (tmp_path / "verdicts.json").write_text(text)
    result = run(check, path, "--model", "register", *options)
    assert (result.exit_code, message in result.output) == (status, True), result.output


def test_set_anomalies_are_reported(tmp_path: Path) -> None:
    events = [("invoke", "add", 1), ("ok", "add", 1), ("invoke", "read", None), ("ok", "read", [])]
    path = write_history(tmp_path / "h.jsonl", events)
    result = run(check, path, "--model", "set", "--json")
    (lost,) = json.loads(result.output)["anomalies"]
    assert (result.exit_code, lost["name"], [one["line"] for one in lost["operations"]]) == (
        1,
        "lost",
        [1, 3],
    )
    output = run(check, path, "--model", "set").output.splitlines()
    assert output[1:] == [
        "lost: 1 was added but is not in the last read",
        "  T1, line 1: add 1 of process 0",
        "  T2, line 3: read [] of process 0",
    ]
    (tmp_path / "verdicts.json").write_text('{"h": {"model": "set", "linearizable": false}}')
    assert run(check_suite, str(tmp_path)).exit_code == 0


@pytest.mark.parametrize(
    ("model", "models", "status", "output"),
    [
        ("rw-register", "read-uncommitted, read-committed", 0, "read-committed"),
        ("rw-register", "read-committed,snapshot-isolation", 1, "lost-update"),
        ("rw-register", "causal", 2, "must be one of: read-uncommitted"),
        ("set", "serializable", 2, "applies only to list-append and rw-register"),
    ],
)
def test_strongest_consistency_model_is_checked(model: str, models: str, status: int, output: str) -> None:
    history = "".join(f"{{:type :ok :process {n} :value [[:r 1 nil] [:w 1 {n}]]}}\n" for n in (1, 2))
    result = run(check, "-", "--model", model, "--consistency-models", models, stdin=history)
    assert (result.exit_code, output in result.output) == (status, True), result.output


def test_the_help_names_every_model() -> None:
    names = re.findall(r"[a-z]+(?:-[a-z]+)*", translate("helptext-check--model"))
    assert {*names} - {"or"} == {*MODELS, *HISTORY_CHECKERS}


def test_empty_history_is_an_error() -> None:
    result = run(check, "-", "--model", "register", stdin="\n")
    assert (result.exit_code, result.output) == (
        2,
        "-: the history has no client operations to check.\n",
    )


INVALID_INPUT: dict[str, tuple[list[str], str]] = {
    "no model": (["-"], "No model is given for '-'. Set --model to one of register, cas-register, kv-append, mutex,"),
    "an unknown model": (["-", "--model", "stack"], "Unknown model 'stack' for '-'. Set --model to one of register,"),
    "a wrong option": (["-", "--model", "register", "--cas-fail", "maybe"], "-: cas_fail must be one of: no_effect"),
    "a wrong init": (["-", "--model", "mutex", "--init", "3"], "-: init must be free or held for the mutex model (got 3)"),
    "no file": (["nowhere.jsonl", "--model", "register"], "The file 'nowhere.jsonl' cannot be read: No such file"),
    "no history": (["-", "--model", "register"], "-: Line 1: invalid JSON: JSON is malformed"),
    "no budget": (["-", "--model", "register", "--budget", "0"], "check: Invalid value for '--budget'"),
}  # fmt: skip


@pytest.mark.parametrize(("arguments", "message"), INVALID_INPUT.values(), ids=INVALID_INPUT.keys())
def test_invalid_input_prints_one_line(arguments: list[str], message: str) -> None:
    result = run(check, *arguments, stdin="garbage")
    assert result.exit_code == 2
    assert result.output.startswith(message)
    assert len(result.output.splitlines()) == 1


@pytest.mark.parametrize(
    ("text", "message"),
    [
        pytest.param(
            "{\u201ctype\u201d: 1}", "-: Line 1: invalid JSON: it contains curly q", id="curly quotes"
        ),
        pytest.param('{\n "type": 1\n}', "-: Event 1: invalid history event: Expect", id="spread over lines"),
    ],
)
def test_malformed_history_error_names_the_cause(text: str, message: str) -> None:
    result = run(check, "-", "--model", "register", stdin=text)
    assert (result.exit_code, result.output[: len(message)]) == (2, message)


def test_suite_counts_agreements_and_lists_disagreements(tmp_path: Path) -> None:
    write_history(tmp_path / "good.jsonl", GOOD)
    write_history(tmp_path / "bad.jsonl", BAD)
    write_history(tmp_path / "misjudged.jsonl", BAD)
    entry = {"model": "register", "cas_fail": None, "read_null": "absent"}
    verdicts = {"good": True, "bad": False, "misjudged": True}
    (tmp_path / "verdicts.json").write_text(
        json.dumps({name: entry | {"linearizable": linearizable} for name, linearizable in verdicts.items()})
    )
    result = run(check_suite, str(tmp_path), "--json")
    report = json.loads(result.output)
    assert report.pop("seconds") >= 0
    assert [row["consistency"] for row in report.pop("histories")] == ["linearizable"] * 3
    assert report == {"agree": 2, "disagree": 1, "unknown": 0, "failed": 0, "disagreements": ["misjudged"]}
    assert result.exit_code == 1
    assert json.loads(run(check_suite, str(tmp_path), "--budget", "1", "--json").output)["unknown"] == 3


def test_a_suite_without_verdicts(tmp_path: Path) -> None:
    result = run(check_suite, str(tmp_path))
    assert (result.exit_code, result.output) == (2, f"There is no verdicts.json in {str(tmp_path)!r}.\n")


def check_text(text: str, model: str, *options: str) -> tuple[int, dict[str, Any]]:
    result = run(check, "-", "--model", model, "--json", *options, stdin=text)
    assert result.exit_code != 2, result.output
    return result.exit_code, json.loads(result.stdout)


def edn_history(*operations: tuple[str, str, str], extra: str = ":process 0") -> str:
    """Return sequential operations, each given as (fields, invoked value, completed value)."""
    return "".join(
        f"{{{extra} :type :invoke {fields} :value {before}}}\n{{{extra} :type :ok {fields} :value {after}}}\n"
        for fields, before, after in operations
    )


APPEND_THEN_READ = ("", "[[:append 1 4]]", "[[:append 1 4]]"), ("", "[[:r 1 nil]]", "[[:r 1 [4]]]")
FOREIGN_FORMS = {
    "no f": ("list-append", edn_history(*APPEND_THEN_READ), "strict-serializable"),
    "no process": ("list-append", edn_history(*APPEND_THEN_READ, extra=""), "strict-serializable"),
    "no invocations": (
        "rw-register",
        "{:process 0 :type :ok :value [[:w :x 1]]}\n{:process 1 :type :ok :value [[:r :x nil]]}",
        "strong-session-serializable",
    ),
    "only completions": (
        "list-append", "[{:type :ok :value [[:r :x [1]]]} {:type :ok :value [[:append :x 1]]}]", "serializable",
    ),
    "broadcast": ("set", edn_history((":f :broadcast", "3", "3"), (":f :read", "nil", "[3]")), "eventual"),
    "records": (
        "list-append", "[; ops\n" + edn_history(*APPEND_THEN_READ).replace("{", "#jepsen.history.Op{") + "]",
        "strict-serializable",
    ),
    "printed objects": (
        "list-append",
        edn_history(*APPEND_THEN_READ, extra=':process 0 :x [#object[a.B 0x5f "c"] #:a{:b 1} #"\\d"]'),
        "strict-serializable",
    ),
    "keys without reads": (
        "cas-register", edn_history((":f :write", "[0 1]", "[0 1]"), (":f :cas", "[0 [1 2]]", "[0 [1 2]]")), "linearizable",
    ),
    "history.txt": (
        "cas-register",
        ("0\t:invoke\t:write\t[5 1]\n:nemesis\t:info\t:start\t{cut\n0\t:info\t:write\t[5 1]\tno reply :(\n"
        "1\t:invoke\t:read\t[5 nil]\r\n1   :ok   :read   [5 1]\n"),
        "linearizable",
    ),
}  # fmt: skip


@pytest.mark.parametrize(("model", "text", "consistency"), FOREIGN_FORMS.values(), ids=FOREIGN_FORMS.keys())
def test_elle_and_maelstrom_forms_are_accepted(model: str, text: str, consistency: str) -> None:
    status, report = check_text(text, model)
    assert (status, report["verdict"], report["operations"], report["consistency"]) == (
        0,
        "valid",
        2,
        consistency,
    )
    assert run(check, "-", "--model", model, stdin=text).output.endswith(
        f"(consistency model: {consistency})\n"
    )


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("{:type :invoke :value []}\n" * 2, "Line 2: concurrent operations need a process"),
        (
            "{:type :ok :process 1 :value []}\n{:type :invoke :process 1 :value []}",
            "Line 1: process 1 completes an",
        ),
        ("0\t:invoke\t:txn\t[]\nsomething else", "Line 2: expected a process, a type"),
    ],
)
def test_ambiguous_histories_are_rejected(text: str, message: str) -> None:
    result = run(check, "-", "--model", "list-append", stdin=text)
    assert (result.exit_code, message in result.output) == (2, True), result.output


def test_stale_register_read_is_invalid() -> None:
    writes = [("", f"[[:w :x {value}]]", f"[[:w :x {value}]]") for value in (1, 2)]
    status, report = check_text(edn_history(*writes, ("", "[[:r :x nil]]", "[[:r :x 1]]")), "rw-register")
    assert (status, [one["name"] for one in report["anomalies"]]) == (1, ["G-single-realtime"])


@pytest.mark.parametrize("init", ["0", '{"x": 0}'])
def test_rw_register_starts_from_init(init: str) -> None:
    read, write = ("", "[[:r :x nil]]", "[[:r :x 0]]"), ("", "[[:w :x 1]]", "[[:w :x 1]]")
    assert check_text(edn_history(read, write), "rw-register", "--init", init)[0] == 0
    assert check_text(edn_history(write, read), "rw-register", "--init", init)[0] == 1
    reset = ("", "[[:w :x 0]]", "[[:w :x 0]]")
    assert check_text(edn_history(write, reset, read), "rw-register", "--init", init)[0] == 3


@pytest.mark.parametrize("outcome", ["fail", "info"])
@pytest.mark.parametrize("model", [*MODELS, *HISTORY_CHECKERS])
def test_history_without_a_success_is_unknown(model: str, outcome: str) -> None:
    f = (MODELS | HISTORY_CHECKERS)[model].functions[0]
    value = {"txn": "[]", "send": "[[:send 1 1]]"}.get(f, "1")
    status, report = check_text(edn_history((f":f :{f}", value, value)).replace(":ok", f":{outcome}"), model)
    assert (status, report["verdict"], report.get("linearizable")) == (3, "unknown", None)
    assert report["reason"].startswith("No operation succeeded")


def test_the_synthetic_writes_of_an_export_are_no_success() -> None:
    history = edn_history((":f :write :synthetic? true", "1", "1"))
    assert check_text(history, "cas-register")[1]["verdict"] == "unknown"
    assert check_text(history.replace("true", "false"), "cas-register")[1]["verdict"] == "valid"


def write_suite(folder: Path, histories: dict[str, list[tuple[str, str, Any]]]) -> None:
    for name, events in histories.items():
        write_history(folder / f"{name}.jsonl", events)
    verdicts = {name: {"model": "register", "linearizable": True} for name in histories}
    (folder / "verdicts.json").write_text(json.dumps(verdicts))


def test_empty_history_in_a_suite_is_valid_with_a_warning(tmp_path: Path) -> None:
    write_suite(tmp_path, {"empty": [], "failed": [GOOD[0], ("fail", "write", 1)], "good": GOOD})
    result = run(check_suite, str(tmp_path))
    assert (result.exit_code, result.stdout.startswith("3 agree, 0 disagree, 0 unknown, ")) == (0, True)
    assert result.stdout.endswith("Consistency models: linearizable\n")
    assert result.stderr.splitlines() == [
        f"Warning: {tmp_path / 'empty.jsonl'} has no operations and counts as valid.",
        f"Warning: {tmp_path / 'failed.jsonl'} has no successful operation and counts as valid.",
    ]


def test_unreadable_history_is_one_failed_row(tmp_path: Path) -> None:
    write_suite(tmp_path, {"missing": [], "binary": [], "garbage": [], "good": GOOD})
    (tmp_path / "missing.jsonl").unlink()
    (tmp_path / "binary.jsonl").write_bytes(b"\x80\x81\x00")
    (tmp_path / "garbage.jsonl").write_text("garbage")
    result = run(check_suite, str(tmp_path), "--json")
    report = json.loads(result.stdout)
    assert (result.exit_code, report["agree"], report["failed"]) == (1, 1, 3)
    assert [row["status"] for row in report["histories"]] == ["failed", "failed", "failed", "agree"]
    lines = run(check_suite, str(tmp_path)).stdout.splitlines()
    assert lines[0].startswith("1 agree, 0 disagree, 0 unknown, 3 failed, ")
    assert lines[3].startswith(f"  garbage: failed: {tmp_path / 'garbage.jsonl'}: Line 1: invalid JSON")
