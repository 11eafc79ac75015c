"""`synod scenario`, and `--set` on the commands that take a scenario."""

from __future__ import annotations

import json
from typing import Any

import pytest

import synod
from app.scenarios import load_scenario, parse_scenario, shipped
from app.scenarios.schema import json_schema


def test_list_names_every_scenario(cli: Any) -> None:
    lines = cli("scenario", "list").stdout.splitlines()
    rows = json.loads(cli("scenario", "list", "--json").stdout)
    assert [line.split()[0] for line in lines] == [row["name"] for row in rows] == list(shipped())


def test_show_prints_a_file_with_the_same_meaning(cli: Any) -> None:
    text = cli("scenario", "show", "three-regions:raft", "--set", "replicas=9").stdout
    assert text.startswith("# Tolerates the loss of any 4 replicas, or any 1 region.\n")
    assert parse_scenario(text) == load_scenario("three-regions:raft", {"replicas": 9})


def test_schema_is_printed(cli: Any) -> None:
    assert json.loads(cli("scenario", "schema").stdout) == json_schema()


def test_python_takes_the_same_settings(cli: Any) -> None:
    run = synod.Run("datacenter", settings={"replicas": 3})
    run.advance("1s")
    printed = cli("simulate", "datacenter", "--set", "replicas=3", "--until", "1s", "--json").stdout
    assert json.loads(printed)["digest"] == run.digest
    assert "s4" not in run.picture["node"]
    with pytest.raises(synod.Error, match="replicas"):
        synod.Run("datacenter", settings={"replicas": 0})


@pytest.mark.sweep
@pytest.mark.parametrize(
    "command",
    [
        "scenario show datacenter",
        "simulate datacenter",
        "compare --profile default --profile binpack --workload mixed",
        "compare-protocols",
        "search",
        "search-all --dry-run",
        "pod explain web --scenario datacenter",
    ],
)
@pytest.mark.parametrize("setting", ["replicas=0", "replicas"])
def test_invalid_setting_is_named(cli: Any, command: str, setting: str) -> None:
    result = cli(*command.split(), "--set", setting)
    assert result.exit_code == 2
    assert "replicas" in result.stderr
