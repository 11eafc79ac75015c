"""Starting a run from a file of commands, and summarising, finding and deleting it."""

from __future__ import annotations

import json
from typing import Any

import pytest
from flask import Flask

from app.formats.note import Note
from app.history.notes import Notes
from tests.cli.serving import serving

SCRIPT = '{"at_us": 10000000, "command": {"type": "kill-node", "node": "s1"}}'


@pytest.mark.slow
def test_a_scripted_run_has_the_summary_of_its_simulation(app: Flask, cli: Any) -> None:
    arguments = ("explore", "--commands", "-", "--until", "25s", "--json")
    simulated = json.loads(cli("simulate", *arguments, stdin=SCRIPT).stdout)
    with serving(app) as url:

        def runs(*words: str, stdin: str | None = None) -> Any:
            return cli("runs", *words, "--server", url, stdin=stdin)

        def found() -> list[str]:
            return [
                row["run"]
                for row in json.loads(cli("runs", "list", "--search", "s1 killed", "--json").stdout)
            ]

        assert "line 1" in runs("new", *arguments, stdin=SCRIPT.replace("s1", "s99")).stderr
        created = json.loads(runs("new", *arguments, stdin=SCRIPT).stdout)
        run = created["run"]
        assert created["identical"]
        assert json.loads(runs("show", "--run", run).stdout)["summary"] == simulated["summary"] | {
            "complete": True
        }
        ranged = json.loads(runs("show", "--run", run, "--from", "11s", "--until", "12s").stdout)["summary"]
        assert (ranged["from_us"], ranged["to_us"]) == (11_000_000, 12_000_000)
        assert "after its end" in runs("show", "--run", run, "--from", "1h").stderr
        assert "--from-seq 100" in runs("log", "--run", run).stderr
        assert json.loads(runs("log", "--run", run, "--search", "killed").stdout)["node"] == "s1"
        kill = json.loads(runs("log", "--run", run, "--type", "node-killed").stdout)
        instant = runs("log", "--run", run, "--from", f"{kill['at_us']}us", "--to", f"{kill['at_us']}us")
        assert {json.loads(line)["at_us"] for line in instant.stdout.splitlines()} == {kill["at_us"]}
        assert runs("log", "--run", run, "--from", "1h").output == ""
        assert "earlier than --from" in runs("log", "--run", run, "--from", "2s", "--to", "1s").stderr
        assert "--yes" in runs("delete", run).stderr
        Notes(app.extensions["synod"].runs.database).add(run, [Note(None, "Mine")])
        assert f"Run {run} has notes" in runs("delete", run).stderr
        assert "missing" in runs("delete", run, "missing", "--yes").stderr
        assert found() == [run]
        filtered = cli("runs", "list", "--action", "kill", "--max-downtime", "1m", "--search", "paxos")
        assert (filtered.stdout.split()[0], "plain text" in filtered.stderr) == (run, False)
        assert "no-quorum" in cli("runs", "list", "--episode", "none").stderr
        default = app.extensions["synod"].runs.registry.default
        assert runs("delete", default, run, "--yes").exit_code == 0
        assert found() == []
        assert json.loads(runs("show").stdout)["run"] not in (default, run)
