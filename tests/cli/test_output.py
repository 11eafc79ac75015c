"""Commands print readable text on a terminal, and JSON in a pipe."""

from __future__ import annotations

import errno
import json
import re
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest
from click.testing import CliRunner, Result

from app import create_app
from app.cli import actions, database, output
from app.cli.base import CliError
from app.cli.cluster_health import describe_health
from app.cli.compare_protocols import compare_protocols
from app.cli.dump_files import read_dump
from app.cli.failures import FailureError, describe_failure, is_machine_failure
from app.cli.groups import root
from app.cli.key_value import OPERATION_TAGS
from app.cli.live_runs import format_run
from app.consensus.client_requests import OPERATION_BUILDERS
from app.scenarios.kinds import wrong_kind_message
from tests.cli.serving import serving
from tests.patience import PATIENCE_S, eventually
from tests.web.conftest import settings


@pytest.fixture
def terminal(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Any]:
    """Yield a function that runs a command line as if on a terminal, against a server."""
    monkeypatch.setattr(output, "is_terminal", lambda: True)
    monkeypatch.setattr(actions, "COMMIT_WAIT_S", PATIENCE_S)
    config = settings(tmp_path)
    monkeypatch.setattr(database, "load_settings", lambda: config)
    with serving(create_app(config)) as url:

        def run(line: str, status: int = 0, **environment: str) -> Result:
            result = CliRunner().invoke(root(), line.split(), env={"SYNOD_SERVER": url, **environment})
            assert result.exit_code == status, result.output
            return result

        yield run


@pytest.mark.slow
def test_run_is_printed_as_fields(terminal: Any) -> None:
    assert re.search(r"^State: +paused$", terminal("runs playback --pause").stdout, re.M)
    assert re.search(r"^状态： +已暂停$", terminal("runs show", SYNOD_LANG="zh").stdout, re.M)
    assert re.search(r"^Seed: +12345$", terminal("runs new raft --seed 12345").stdout, re.M)


@pytest.mark.slow
def test_action_prints_only_its_result_and_log_prints_columns(terminal: Any) -> None:
    assert re.fullmatch(r'Applied kill-node in run "classroom" \(\w+\)\.\n', terminal("node kill s1").output)
    assert re.match(r" +\d+ +[\d.]+ s  node-killed +node=s1", terminal("runs log --type node-killed").stdout)
    assert re.search(r"^Parent run: +\w+$", terminal("runs branch").stdout, re.M)


@pytest.mark.slow
def test_repeat_prints_the_inputs_and_no_verdict_from_one_seed(terminal: Any) -> None:
    output = terminal("runs repeat --set replicas=3 --seeds 1 --until 5s").stdout
    assert output.startswith("No verdict: 1 seed cannot tell design from luck.")
    assert "replicas: 5 → 3" in output
    terminal("node kill c6")
    listed = terminal("runs repeat --suggest --set compute_nodes=7 --seeds 7 --until 5s").stdout
    assert ("As it was" in listed, "Price: 1 more machine." in listed) == (True, True)
    assert "taken → left out" in terminal("runs repeat --remove 1 --pin 1 --edit 1.node=c1 --seeds 0").stdout


@pytest.mark.slow
def test_json_option_overrides_the_terminal(terminal: Any) -> None:
    assert list(json.loads(terminal("node kill s1 --json").stdout)) == ["at_us", "seq"]
    assert json.loads(terminal("runs show --json").stdout)["scenario"] == "classroom"


@pytest.mark.slow
def test_trace_prints_a_summary(terminal: Any, tmp_path: Path) -> None:
    nodes, pods = tmp_path / "nodes.csv", tmp_path / "pods.csv"
    nodes.write_text("sn,cpu_milli,memory_mib,gpu,model\nn-0,4000,8192,0,\nn-1,4000,8192,0,\n")
    heading = "name,cpu_milli,memory_mib,num_gpu,gpu_milli,creation_time,deletion_time,scheduled_time"
    pods.write_text("\n".join([heading, *(f"p{n},1,1,0,0,{n},{n + 60},{n}" for n in range(3))]))
    summary = terminal(f"runs replay-trace {nodes} {pods}").stdout
    assert re.fullmatch(r"Started run \w+ with 2 nodes and 3 pods\.\n", summary)


@pytest.mark.slow
def test_key_value_commands_print_their_results(terminal: Any) -> None:
    assert {command.__struct_config__.tag for command in OPERATION_BUILDERS} == OPERATION_TAGS
    terminal("runs playback --play --speed 5")
    eventually(lambda: terminal("runs log --type operation-ended").stdout, "a leader")
    for line, expected in [
        ("get w1 color", r"\(no value\)"),
        ("put w1 color blue", "OK"),
        ("get w2 color", "blue"),
        ("get w1 color --replica s3", r".+\nStale read from s3 at slot \d+.*"),
        (
            "cas w1 color red green",
            "Setting color .* never took effect. The comparison failed: it found blue.",
        ),
        ("append w1 color ish", "blueish"),
        ("range w1 --start c --end d", ".*color.*blueish.*"),
        ("txn w1 --expect color=red --put a=1", "The transaction never took effect. The comparison failed.*"),
        ("delete w1 color", "OK. Previous value: blueish"),
    ]:
        printed = terminal(f"kv {line}", int("failed" in expected)).stdout
        assert re.fullmatch(f"{expected}\n", printed), line
    assert terminal("kv put w1 color red", SYNOD_LANG="zh").stdout == "成功\n"
    assert json.loads(terminal("kv get w1 color --json").stdout)["result"] == "red"
    terminal("runs playback --pause")
    assert "no result for it yet" in terminal("kv get w1 color", 3).stderr


def test_rebuilding_run_shows_its_target_time(terminal: Any) -> None:
    meta = json.loads(terminal("runs show --json").stdout)
    text = format_run(meta | {"now_us": 0, "rebuilding": {"at_us": 0, "reached_us": 5_000_001}})
    assert re.search(r"^Virtual time: +5.000 s \(still rebuilding", text, re.M)
    assert "Log entries" not in text


@pytest.mark.slow
def test_show_lists_the_leader_health_and_faults(terminal: Any) -> None:
    terminal("runs playback --play --speed 5")
    eventually(lambda: re.search(r"^Leader: +s\d$", terminal("runs show").stdout, re.M), "a leader")
    for line in ("runs playback --pause", "node kill s1", "fault fill-disk s2", "fault partition s3 s4,s5"):
        terminal(line)
    terminal("fault cut-link s4 s5")
    text = terminal("runs show").stdout
    assert re.search(r"^Health: +Down; .*s1 down", text, re.M)
    assert re.search(r"^Nodes down: +s1$", text, re.M)
    assert re.search(r"^宕机的节点： +s1$", terminal("runs show", SYNOD_LANG="zh").stdout, re.M)
    terminal("fault end " + re.findall(r"^Active faults: +(\S+)$", text, re.M)[0])
    terminal("fault heal-partition " + re.findall(r"^Partitions: +(\S+) \(s3 \| s4,s5", text, re.M)[0])
    assert not re.search("Active faults|Partitions", terminal("runs show").stdout)


@pytest.mark.slow
def test_errors_name_the_role_of_a_node_or_the_closest_match(terminal: Any) -> None:
    for line in ("node drain s1", "node cordon s1"):
        assert '"s1" is a storage node. Only compute nodes can be drained' in terminal(line, 2).stderr
    assert '"w1" is not a compute node' in terminal("node drain w1", 2).stderr
    assert '"s1" 是存储节点' in terminal("node drain s1", 2, SYNOD_LANG="zh").stderr
    assert "Closest match: operation-ended." in terminal("runs log --type operation-completed", 2).stderr
    terminal("runs playback --play --speed 5")
    eventually(lambda: terminal("runs log --type operation-ended").stdout, "a leader")
    terminal("job submit 2 --name fat --cpu-milli 64000")
    eventually(lambda: "fat-0" in terminal("runs log --type pod-unschedulable").stdout, "an attempt")
    assert "Closest match: fat-0." in terminal("pod explain fat", 2).stderr
    assert "Closest" not in terminal("pod explain zzz", 2).stderr
    assert "at_us" not in terminal("pod explain fat-0").stdout


@pytest.mark.slow
def test_offline_commands_label_their_output(terminal: Any, tmp_path: Path) -> None:
    run = json.loads(terminal("runs playback --pause --json").stdout)["run"]
    terminal("runs log")
    assert re.match(rf"RUN +SCENARIO +SEED .*\n{run} +classroom ", terminal("runs list").stdout)
    file = tmp_path / "run.synod"
    assert terminal(f"runs export {run} --synod {file}").stderr.startswith(f"Wrote {file} (")
    assert "time limit  0.001 s" in terminal("simulate classroom --until 1ms").stdout


@pytest.mark.slow
def test_chinese_output_uses_chinese_punctuation(terminal: Any, tmp_path: Path) -> None:
    assert "不存在。是否" in terminal("nod", 2, SYNOD_LANG="zh").stderr
    history = tmp_path / "history.jsonl"
    events = [("invoke", "write", 1), ("ok", "write", 1), ("invoke", "read", None), ("ok", "read", 2)]
    history.write_text(
        "\n".join(json.dumps({"process": 0, "type": t, "f": f, "value": v}) for t, f, v in events)
    )
    line = f"check {history} --model cas-register --init 0"
    assert "1 operation could be linearized" in terminal(line, 1).stdout
    assert not re.search("[:,] ", terminal(line, 1, SYNOD_LANG="zh").stdout)


@pytest.mark.parametrize(
    ("changes", "end"),
    [
        ({}, ""),
        ({"tolerates": 0}, "; 0 more may fail"),
        ({"problems": {"s1": "down", "s2": "paused", "s3": "down"}}, "; s1 and s3 down; s2 paused"),
        ({"cut_off_clients": ["w1"]}, "; w1 cannot reach the leader s4"),
        (
            {"unavailable_workloads": ["web"], "degraded_by": ["weather"]},
            "; No ready pod in web; degraded: message loss",
        ),
    ],
)
def test_health_line_names_each_cause_once(changes, end):
    fields = {"status": "degraded", "voters": range(6), "members": range(9), "needed": 5, "leader": "s4"}
    fields |= {
        "tolerates": -1,
        "problems": {},
        "cut_off_clients": [],
        "unavailable_workloads": [],
        "degraded_by": [],
    }
    assert (
        describe_health(SimpleNamespace(**fields | changes))
        == f"Degraded; 6 of 9 replicas can vote, 5 needed{end}"
    )


@pytest.mark.parametrize(
    ("error", "text"),
    [
        (MemoryError(), "The command ran out of memory."),
        (OSError(errno.EIO, "I/O error"), "The command could not finish (I/O error)."),
        (OSError(errno.EIO, "I/O error", "a.db"), "The command could not finish (a.db: I/O error)."),
        (FailureError("The server stopped"), "The server stopped."),
    ],
)
def test_failure_is_one_sentence(error, text):
    assert describe_failure(error) == text


@pytest.mark.parametrize("link", ["__cause__", "__context__"])
@pytest.mark.parametrize(
    ("number", "expected"), [(errno.EMFILE, True), (errno.EDQUOT, True), (errno.EACCES, False)]
)
def test_lack_of_a_resource_is_found_behind_another_error(link, number, expected):
    error = ValueError()
    setattr(error, link, OSError(number, "failed"))
    assert is_machine_failure(error) is expected


@pytest.mark.parametrize(
    ("document", "found"),
    [
        ({"machines": []}, ""),
        ({"kind": "Pod"}, ""),
        ({"synod": 1, "digests": [], "machines": []}, "a saved run"),
        ([{"apiVersion": "v1", "kind": "Pod"}], "a Kubernetes manifest"),
        ({"apiVersion": "v1", "kind": "KubeSchedulerConfiguration"}, "a scheduler profile"),
        ({"steps": [], "format": 1}, "a lesson"),
        ([{"at_us": 0, "command": {}}], "a command file"),
        ([], "a list"),
        ("hello", "plain text"),
    ],
)
def test_file_of_another_kind_is_named(document, found):
    assert wrong_kind_message(document, "error-kind-scenario") == (
        found and f"this is {found}; expected a scenario"
    )


@pytest.mark.parametrize("violations", [0, 1])
def test_comparison_of_protocols_prints_every_metric(monkeypatch, violations):
    first = {
        "decided": 1000,
        "messages": 4260,
        "messages_a_command_milli": 4260,
        "elections": 2,
        "leaderless_us": 0,
        "answered": 7,
        "lost": 3,
        "violations": 0,
    }
    second = first | {"leaderless_us": 1_500_000, "violations": violations}
    monkeypatch.setattr("app.experiments.fault_schedule.generate_schedule", lambda *_: [None] * 6)
    monkeypatch.setattr("app.experiments.fault_schedule.run_schedule", Mock(side_effect=[first, second]))
    result = CliRunner().invoke(compare_protocols, ["--seconds", "60"])
    assert "can be luck" in result.stderr
    assert [" ".join(line.split()) for line in result.stdout.splitlines()] == [
        "3 faults in 1 min multipaxos raft",
        "commands decided 1,000 1,000",
        "messages between replicas 4,260 4,260",
        "per command 4.3 4.3",
        "elections won 2 2",
        "time without a leader 0 s 1.5 s",
        "operations completed 7 7",
        "operations lost 3 3",
        f"invariant violations 0 {violations}",
    ]
    assert result.exit_code == violations


@pytest.mark.parametrize("text", ["replicas: 3", "a: [", "kind: Pod\na: {{ b"])
def test_unrelated_file_in_a_dump_is_skipped_with_a_reason(tmp_path, text):
    (file := tmp_path / "a.YML").write_text(text)
    assert read_dump([str(tmp_path)])[1] == [f"files without Kubernetes objects: {file}"]


@pytest.mark.parametrize(
    "text", ["apiVersion: v1\na: [", "apiVersion: example.com/v1\na: [", "kind: List\nitems: {{ b"]
)
def test_damaged_part_of_a_dump_is_an_error(tmp_path, text):
    (tmp_path / "part.yaml").write_text(text)
    with pytest.raises(CliError, match=r"part\.yaml"):
        read_dump([str(tmp_path)])
