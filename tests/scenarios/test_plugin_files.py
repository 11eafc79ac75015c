"""Custom scheduler plugins loaded from a file, and the errors that they can cause."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
from click import Command
from click.testing import CliRunner

from app import create_app
from app.cli.compare import compare
from app.cli.conformance.command import conformance
from app.cli.explain import explain
from app.environment.config import Settings, SettingsError
from app.runs.engine import real_engine
from app.scenarios.plugin_files import load_plugins, plugin_fingerprint

PLUGIN = """
from synod import Code, Status

class LongNames:
    name = "LongNames"

    def filter(self, state, pod, node):
        return Status(Code.UNSCHEDULABLE, ("node(s) were not trusted",)) if node.name == "c2" else None

    def score(self, state, pod, node):
        return 10 * len(node.name)
"""
PROFILE = """
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles: [{plugins: {multiPoint: {enabled: [{name: LongNames}]}}}]
"""
TASK = {"at_us": 10_000_000, "command": {"type": "submit-tasks", "name": "t", "count": 1}}


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Create a plugin, a profile that enables it and a task."""
    (tmp_path / "mine.py").write_text(PLUGIN)
    (tmp_path / "mine.yaml").write_text(PROFILE)
    (tmp_path / "work.jsonl").write_text(json.dumps(TASK))
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SYNOD_PLUGINS", "")
    return tmp_path


def synod(command: Command, *arguments: str) -> tuple[int, str]:
    """Run a command with the plugin and return its exit status and output."""
    done = CliRunner().invoke(command, ["--plugin", "mine.py", *arguments])
    return done.exit_code, done.output


def explanation() -> str:
    """Return the explanation of the task's placement."""
    options = (
        "--scenario",
        "classroom",
        "--until",
        "15s",
        "--commands",
        "work.jsonl",
        "--profile",
        "mine.yaml",
    )
    return synod(explain, "t-0", *options)[1]


def test_custom_plugin_filters_scores_and_is_explained(folder):
    text = explanation()
    assert "5 of 6 nodes fit" in text
    assert "c2                        -  LongNames: node(s) were not trusted" in text
    assert "LongNames 20 (20, 20)" in text


@pytest.mark.slow
def test_compare_with_only_a_plugin_uses_two_profiles(folder):
    options = ("--scenario", "classroom", "--until", "8s", "--commands", "work.jsonl", "--json")
    status, output = synod(compare, *options)
    assert status == 0, output
    assert os.environ["SYNOD_PLUGINS"] == str(folder / "mine.py"), "worker processes inherit the plugin"
    assert [side["profile"] for side in json.loads(output)["sides"]] == ["default", "with LongNames"]


def test_conformance_command_accepts_custom_plugin(folder):
    case = {
        "id": "long", "plugin": "LongNames", "extension_point": "score", "source": "mine", "pod": {},
        "nodes": [{"metadata": {"name": "aa"}}, {"metadata": {"name": "bbbb"}}], "existing_pods": [],
        "expected": {"scores": {"aa": 20, "bbbb": 40}},
    }  # fmt: skip
    (folder / "cases.json").write_text(json.dumps([case]))
    status, table = synod(conformance, "cases.json")
    assert (status, table.split()[-3:]) == (0, ["1", "0", "0"])


@pytest.mark.parametrize(
    ("output", "text"),
    [
        ("1 / 0", 'running plugin "LongNames": ZeroDivisionError: division by zero (mine.py, line 11)'),
        ("0.5", 'running plugin "LongNames": score answered 0.5; expected a whole number'),
        ("101", "returns an invalid score 101, it should in the range of [0, 100] after normalizing"),
    ],
)  # fmt: skip
def test_plugin_error_is_reported_in_pod_explanation(folder, output, text):
    (folder / "mine.py").write_text(PLUGIN.replace("10 * len(node.name)", output))
    output = explanation()
    assert text in output
    assert "it would help" not in output


@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("x = (", "line 1: SyntaxError: '(' was never closed"),
        ("import nowhere", "line 1: ModuleNotFoundError: No module named 'nowhere'"),
        ("x = 1", "defines no plugin. A plugin is a class with a name and a method such as filter or score"),
        (
            "class A:\n    name = 'NodeName'",
            "a plugin named NodeName already exists; choose another name",
        ),
        ("class A:\n    name = 'Mine'", "Mine implements no extension point, such as filter or score"),
    ],
)
def test_invalid_plugin_file_is_rejected(folder, code, text):
    (folder / "mine.py").write_text(code)
    status, output = synod(compare)
    assert status == 2
    assert text in output
    assert len(output.strip().splitlines()) == 1
    with pytest.raises(SettingsError, match=r"^SYNOD_PLUGINS: .*mine\.py") as raised:
        create_app(Settings(plugins=("mine.py",)))
    assert text in str(raised.value)


def test_editing_a_scheduler_plugin_makes_its_runs_be_checked_again(folder):
    before = []
    for code in (PLUGIN, PLUGIN.replace("c2", "c3")):
        (folder / "mine.py").write_text(code)
        load_plugins(["mine.py"])
        assert plugin_fingerprint() not in before
        before.append(plugin_fingerprint())
    texts = ('{"scheduler":{"enabled":[{"name":"LongNames"}]}}', "{}")
    assert [real_engine().uses_plugin(text) for text in texts] == [True, False]
