"""Attempts stay scorable across reads, reworded scenarios and simulation versions, and cannot be forged."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from click.testing import CliRunner

from app.cli.challenge import challenge as command
from app.runs.engine import core_version
from app.scenarios import to_plain
from app.teaching.challenges.attempt import attempt_of, attempt_scenario
from app.teaching.challenges.challenge import builtin_challenges
from app.teaching.challenges.score import VOID, WON, score
from app.teaching.script.progress import Progress
from app.vocabulary.base import Refused
from app.vocabulary.commands import GetKey, SetRate
from app.vocabulary.ids import SECOND
from app.world.world import World
from tests.support.challenge_solutions import Plain, at, empty_two_nodes
from tests.support.released_attempts import released

MAKE_ROOM = builtin_challenges()["make-room"]
LIST_PODS = {"type": "api-request", "verb": "read", "kind": "Pod"}


def labelled(version: str) -> Plain:
    return {**released(), "scenario": json.loads(json.dumps(to_plain(attempt_scenario(MAKE_ROOM, version))))}


def score_file(folder: Path, file: Plain) -> tuple[int, str]:
    path = folder / "attempt.synod"
    path.write_text(json.dumps(file))
    result = CliRunner().invoke(command, ["score", str(path)])
    return result.exit_code, result.output


@pytest.mark.slow
def test_reads_are_not_moves() -> None:
    reads = [
        *(at(second, **LIST_PODS) for second in (6, 20, 30)),
        at(31, "get-key", client="w1", key="k0"),
        at(32, "read-range", client="w1"),
        at(33, "together", commands=[LIST_PODS, LIST_PODS]),
    ]
    commands = sorted(MAKE_ROOM.commands() + empty_two_nodes(MAKE_ROOM) + reads, key=lambda one: one["at_us"])
    attempt = attempt_of(MAKE_ROOM.cluster(), MAKE_ROOM.seed, commands, "b1", "b1")
    assert attempt is not None
    result = score(attempt.challenge, commands, MAKE_ROOM.ends_us)
    assert (result.state, result.used) == (WON, 4)


@pytest.mark.parametrize("hidden", [False, True])
def test_api_write_voids_an_attempt(hidden: bool) -> None:
    write = {**LIST_PODS, "verb": "delete", "name": "p"}
    move = at(26, "together", commands=[LIST_PODS, write]) if hidden else at(26, **write)
    result = score(MAKE_ROOM, [*MAKE_ROOM.commands(), move], SECOND)
    assert (result.state, result.why, result.used) == (VOID, "not-allowed", 1)


def test_own_reads_do_not_count_as_client_requests() -> None:
    world, progress, log = World(MAKE_ROOM.cluster(), 1), Progress(0), []
    world.start()
    # More reads than the client has sessions, so that some are queued.
    for one in (
        SetRate(client="w1", per_1000_s=0),
        SetRate(client="w2", per_1000_s=0),
        *[GetKey("w1", "k0")] * 12,
    ):
        entries = world.take(one)
        assert not isinstance(entries, Refused)
        log += entries
    log += [
        entry
        for entry in world.advance(20 * SECOND)
        if entry.event.__struct_config__.tag != "operation-ended"
    ]
    for entry in log:
        progress.add(entry)
    assert progress.answered_percent(60 * SECOND) == 100


@pytest.mark.slow
def test_released_attempt_is_won_after_rewording_and_a_new_version(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.runs.engine.core_version", lambda: "b99")
    file = released()
    file["scenario"]["about"] = "Other words."
    status, output = score_file(tmp_path, file)
    assert status == 0
    assert output.startswith("make-room: Won after")
    assert "recorded with simulation version b5, scored with b99" in output


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("version", "expected"), [(core_version(), "does not count"), ("b1", "8 running pods")]
)
def test_edited_scenario_does_not_win(tmp_path: Path, version: str, expected: str) -> None:
    file = labelled(version)
    del file["commands"][len(MAKE_ROOM.given) :]
    for machine in file["scenario"]["machines"]:
        if machine["role"] == "compute":
            machine["cpu_milli"] = 64_000
    status, output = score_file(tmp_path, file)
    assert (status, expected in output) == (1, True), output


@pytest.mark.slow
def test_edited_setup_does_not_win(tmp_path: Path) -> None:
    file = labelled(core_version())
    del file["commands"][len(MAKE_ROOM.given) :]
    status, output = score_file(tmp_path, json.loads(json.dumps(file).replace("3500m", "10m")))
    assert (status, "8 running pods" in output) == (1, True), output
    for edit in ({"seed": 8}, {"commands": file["commands"][2:]}):
        assert "does not count" in score_file(tmp_path, file | edit)[1]


def test_malformed_command_is_reported(tmp_path: Path) -> None:
    status, output = score_file(tmp_path, released() | {"commands": [at(1, "together", commands=3)]})
    assert (status, "Expected `array`" in output) == (2, True), output
