"""The public Python API (`import synod`) for scripts and notebooks."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

import synod

ROOT = Path(__file__).parent.parent


@pytest.mark.slow
def test_module_docstring_example_runs():
    example = "\n".join(line[4:] for line in synod.__doc__.splitlines() if line.startswith("    "))
    done = subprocess.run(
        [sys.executable, "-c", example], cwd=ROOT, capture_output=True, text=True, check=True
    )
    assert len(example.split("\n")) <= 12
    elected_at = re.findall(r"^(\d+) s\d was elected with ballot \d+\.s\d$", done.stdout, re.M)
    assert int(elected_at[0]) < 5_000_000 < int(elected_at[-1]), (
        "one before the leader is killed, and one after"
    )
    assert done.stdout.endswith("[]\n")


def test_same_calls_give_same_run():
    def digest(spans):
        run = synod.Run("single-decree", seed=7)
        for span in spans:
            run.advance(span)
        return run.now_s, run.digest

    assert digest(["2s"]) == digest([0.5, "500ms", 1]) == (2.0, digest([2])[1])


def test_health_reports_an_outage_and_its_cause():
    run = synod.Run("spares")
    run.do("fill-disk", node="s1")
    run.do("kill-node", node="s2")
    health = run.health
    assert (health.status, health.may_fail, health.problems) == (
        "down",
        -1,
        {"s1": "full-disk", "s2": "down"},
    )


def test_write_before_node_registration_suggests_retry():
    run = synod.Run("classroom", seed=3)
    run.do("cordon-node", node="c1")
    with pytest.raises(synod.Error, match="retry once it has registered"):
        run.advance(20)


def test_command_and_its_effects_are_log_entries():
    run = synod.Run("classroom", seed=1)
    assert run.verdicts == []
    assert [entry.seq for entry in run.entries] == list(range(len(run.entries)))
    assert run.picture["node"]["s1"]["state"] == "up"
    (accepted, killed, *_) = run.do("kill-node", node="s1")
    assert run.sentence(killed) == "s1 was killed"
    assert killed.cause == accepted.seq
    assert run.picture["node"]["s1"]["state"] == "down"


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda run: run.do("kill-node", node="s9"), 'kill-node: Node "s9" not found'),
        (
            lambda run: run.do("kill-node"),
            "kill-node: Object missing required field `node`. Its fields are: node.",
        ),
        (lambda run: run.do("kill"), "Unknown command 'kill'. synod.commands() lists all commands."),
        (
            lambda run: run.entries_of("value-chosn"),
            "Unknown event 'value-chosn'. Events in this run so far: configuration-in-force, roles-taken, run-started.",
        ),
        (lambda run: run.advance("soon"), "'soon' is not a duration"),
        (lambda run: run.advance(-1), "'-1' is not a duration"),
        (lambda run: run.advance(float("nan")), "'nan' is not a duration"),
        (
            lambda run: synod.Run("clasroom"),
            "Scenario 'clasroom' not found. Use the path of a .yaml file or a built-in scenario: autoscaling,",
        ),
        (lambda run: synod.Run(seed=-1), "seed must be an integer between 0 and 9007199254740991 (got -1)."),
    ],
)
def test_invalid_call_raises_and_changes_nothing(call, message):
    run = synod.Run("single-decree")
    before = run.digest, run.now_s
    with pytest.raises(synod.Error, match=re.escape(message)):
        call(run)
    assert (run.digest, run.now_s) == before


def test_scenarios_and_commands_are_listed():
    assert "classroom" in synod.scenarios()
    assert synod.commands()["kill-node"] == ("node",)
    assert set(synod.__all__) == set(dir(synod))
