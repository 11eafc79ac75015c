"""The commands of the Raft tutorial accept the solutions, and name the rule that a mistake breaks.

These tests try few seeds. `sweep.py` tries all of them.
"""

import json
import os
import re
import shlex

import pytest

from app.nodes.harness.wasm.go import build
from tests.nodes.lab.mistakes import MISTAKES
from tests.nodes.lab.stages import TUTORIAL, run_seeds, tutorial_command, write_program
from tests.nodes.scripted import synod
from tests.support.found_seeds import first_found
from tests.support.required import runs_node_programs

STAGES = (1, 2, 3)


@pytest.fixture(autouse=True)
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def assert_caught(request, folder, language, name):
    mistake = MISTAKES[name]
    program = write_program(folder, language, mistake.stage, getattr(mistake, language))

    def attempt(seed):
        report = run_seeds(program, mistake.stage, [seed])
        return None if report["verdict"] == "valid" else report

    report = first_found(request, range(200), attempt)
    assert report["verdict"] == "invalid", report["reason"]
    assert re.search(mistake.rule, report["reason"])


@runs_node_programs
def test_init_prints_the_command_of_the_first_stage():
    printed = synod("init", "--template", "raft").stdout.splitlines()[-1]
    assert shlex.split(printed)[1:] == tutorial_command(1, "./raft.py")
    assert os.access("raft.py", os.X_OK)


def test_there_is_no_skeleton_for_javascript():
    result = synod("init", "lab", "--template", "raft", "--language", "javascript")
    assert (result.exit_code, os.listdir()) == (2, [])
    assert "Python and Go" in result.stderr


def test_every_mistake_still_applies_to_the_go_solution(tmp_path):
    for name, mistake in MISTAKES.items():
        write_program(tmp_path / name, "go", mistake.stage, mistake.go)


@pytest.mark.slow
@pytest.mark.parametrize("stage", STAGES)
def test_solution_passes_its_stage(tmp_path, stage):
    report = run_seeds(write_program(tmp_path, "python", stage), stage, [0, 1])
    assert (report["verdict"], report["nodes"], report["warnings"]) == ("valid", 5, []), report["reason"]


@pytest.mark.slow
def test_search_accepts_elections_without_requests(tmp_path):
    command = tutorial_command(1, write_program(tmp_path, "python", 1))
    result = synod(*command, "--seeds", "1", "--workers", "1", "--program-timeout", "300")
    assert result.stdout.startswith("Valid: No anomalies in 1 seed"), result.output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stage", "verdict", "words"),
    [
        (1, "invalid", "No leader after"),
        (2, "error", "on_command is not written"),
        (3, "invalid", "Terms must never decrease|One vote per term"),
    ],
)
def test_previous_stage_does_not_pass(tmp_path, stage, verdict, words):
    report = run_seeds(write_program(tmp_path, "python", stage - 1), stage, range(3))
    assert report["verdict"] == verdict
    assert re.search(words, report["reason"])


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name, mistake in MISTAKES.items() if mistake.python])
def test_mistake_is_caught(tmp_path, name, request):
    assert_caught(request, tmp_path, "python", name)


@pytest.mark.slow
def test_tutorial_shows_the_real_output(tmp_path):
    (example,) = re.findall(r"```text\nInvalid: (.*)\n```", TUTORIAL.read_text("utf-8"))
    report = run_seeds(write_program(tmp_path, "python", 1, MISTAKES["votes-twice"].python), 1, range(200))
    assert re.sub(r"\d+", "N", report["reason"]) == re.sub(r"\d+", "N", example)


@pytest.mark.slow
def test_go_solution_passes_every_stage(go, tmp_path):
    program = write_program(tmp_path, "go", 3)
    assert [run_seeds(program, stage, [0])["verdict"] for stage in STAGES] == ["valid"] * 3


@pytest.mark.slow
@pytest.mark.parametrize("stage", [0, 1, 2])
def test_unfinished_go_program_compiles(go, tmp_path, stage):
    assert build(write_program(tmp_path, "go", stage))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["no-fsync", "overwrites-its-file"])
def test_unsafe_file_is_caught(go, tmp_path, name, request):
    assert_caught(request, tmp_path, "go", name)


@pytest.mark.slow
def test_search_stops_at_a_stuck_seed_and_explains_it(tmp_path):
    program = write_program(
        tmp_path,
        "python",
        2,
        {"if result.success:": "if not result.success:\n            return\n        if result.success:"},
    )
    result = synod(*tutorial_command(2, program), "--workers", "1", "--program-timeout", "300")
    assert result.stdout.startswith("Unknown: The search stopped at seed 0"), result.output
    assert "send earlier entries" in result.stdout
    assert len(re.findall(r"role=\w+ term=\d+ last_index=\d+ commit=\d+", result.stdout)) == 3


@pytest.mark.slow
@pytest.mark.parametrize("seeds", ["--seed 1", "--seeds 2 --workers 1"])
def test_early_commits_without_faults_are_not_confirmed(tmp_path, seeds):
    append = "self.log.append(Entry(self.current_term, command))"
    # Only the first entry: with several in flight, the reports prove the mistake.
    early = f"{append}; self.commit_index = max(self.commit_index, 1)"
    program = write_program(tmp_path, "python", 2, {append: early})
    words = [
        "test",
        "--bin",
        str(program),
        *f"-w lin-kv --node-count 3 --time-limit 5 --rate 10 {seeds}".split(),
    ]
    lines = synod(*words).stdout.splitlines()
    assert re.match("Valid: .* a majority was not seen", lines[0])
    assert [line.partition(",")[0] for line in lines if "commit rule" in line] == ["Not confirmed"]
    raft = json.loads(synod(*words, "--json").stdout)["raft"]
    assert (raft["not_confirmed"], "commit-rule" in raft["checked"]) == (["commit-rule"], False)
