"""`synod compare`: its report, and invalid input."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from click.testing import CliRunner

from app.cli.compare import compare

WORK = '# one\n{"at_us": 3000000, "command": {"type": "submit-tasks", "count": 6, "cpu_milli": 1000, "memory_mib": 256}}\n'


@pytest.mark.slow
def test_side_by_side(tmp_path: Path) -> None:
    work = tmp_path / "work.jsonl"
    work.write_text(WORK)
    both = ["--profile", "default", "--profile", "binpack", "--until", "5s", "--commands", str(work)]
    result = CliRunner().invoke(compare, [*both, "--json"])
    assert result.exit_code == 0, result.output
    report = json.loads(result.output)
    even, packed = (side["figures"] for side in report["sides"])
    assert (even["nodes_used_max"], packed["nodes_used_max"]) == (6, 2)
    assert report["same_placement"] + report["other_placement"] == 6
    table = CliRunner().invoke(compare, [*both])
    assert table.exit_code == 0
    assert "Jain's index" in table.output
    assert report["sentence"] in table.output


def test_lists_built_in_profiles_and_workloads() -> None:
    result = CliRunner().invoke(compare, ["--list", "--json"])
    report = json.loads(result.output)
    assert set(report["profiles"]) == {"default", "binpack", "spread", "requested-to-capacity"}
    assert set(report["workloads"]) == {"mixed", "priorities", "services"}


BOTH = ["--profile", "default", "--profile", "binpack"]


@pytest.mark.parametrize(
    ("args", "message"),
    [
        pytest.param([], "--profile 2 to 4 times (got 0)", id="no profile"),
        pytest.param(["--profile", "default"], "(got 1)", id="one profile"),
        pytest.param(["--profile", "default", "--profile", "nope"], "'nope'", id="no such profile"),
        pytest.param(["--profile", "default", "--profile", "nope.yaml"], "cannot be read", id="no such file"),
        pytest.param([*BOTH, "--scenario", "nope"], "'nope'", id="no such scenario"),
        pytest.param([*BOTH, "--workload", "nope"], "'nope'", id="no such workload"),
        pytest.param(
            [*BOTH, "--workload", "mixed", "--commands", "-"],
            "--workload and --commands cannot be combined",
            id="two workloads",
        ),
        pytest.param([*BOTH, "--commands", "nope.jsonl"], "cannot be read", id="no commands"),
        pytest.param([*BOTH, "--until", "0s"], "--until must be greater than 0", id="no time"),
        pytest.param([*BOTH, "--until", "soon"], "'soon'", id="no duration"),
        pytest.param([*BOTH, "--seed", "-1"], "-1", id="no seed"),
        pytest.param([*BOTH, "--trace", "a.csv", "b.csv"], "cannot be read", id="no trace"),
    ],
)
def test_invalid_input_prints_one_line(args: list[str], message: str) -> None:
    result = CliRunner().invoke(compare, [*args])
    assert result.exit_code == 2
    assert message in result.output
    assert result.output.count("\n") == 1


@pytest.mark.parametrize(
    ("text", "message"),
    [
        pytest.param(
            "{", "line 1: invalid JSON: Expecting property name enclosed in double quotes.", id="no JSON"
        ),
        pytest.param(
            "[1]",
            'line 1, item 1: each line must be {"at_us": N, "command": {"type": ...}}.',
            id="no command",
        ),
        pytest.param(
            '{"at_us": 1.5, "command": {}}',
            "line 1: at_us must be a non-negative integer of microseconds (got 1.5).",
            id="half a microsecond",
        ),
        pytest.param('{"at_us": 0, "command": {"type": "nope"}}', "nope", id="no such command"),
    ],
)
def test_malformed_commands_file(tmp_path: Path, text: str, message: str) -> None:
    work = tmp_path / "work.jsonl"
    work.write_text(text)
    result = CliRunner().invoke(compare, [*BOTH, "--commands", str(work)])
    assert result.exit_code == 2
    assert message in result.output


@pytest.mark.slow
def test_rejected_command_names_its_line(tmp_path: Path) -> None:
    work = tmp_path / "work.jsonl"
    work.write_text('\n{"at_us": 0, "command": {"type": "kill-node", "node": "q9"}}\n')
    result = CliRunner().invoke(compare, [*BOTH, "--commands", str(work), "--until", "1s"])
    assert result.exit_code == 2
    assert 'line 2: Node "q9" not found' in result.output
