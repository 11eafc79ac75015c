"""Random fault schedules depend only on the seed, so every protocol gets the same one. A majority stays healthy."""

from __future__ import annotations

import json

import pytest

from app.entry.program import main
from app.experiments.fault_schedule import generate_schedule, run_schedule
from app.experiments.search.finding import SEARCHABLE_PROTOCOLS
from app.faults.isolate import IsolateNode
from app.scenarios import load_scenario
from app.vocabulary.commands import HealNetwork, KillNode, Partition, PauseNode, RestartNode, ResumeNode
from app.vocabulary.ids import SECOND
from app.world.variants import in_protocol
from tests.support.found_seeds import first_found

SEARCH = load_scenario("search")
UNTIL_US = 5 * SECOND


@pytest.mark.parametrize("seed", range(5))
def test_every_protocol_gets_the_same_schedule(seed: int) -> None:
    schedules = [
        generate_schedule(in_protocol(SEARCH, name), seed, UNTIL_US) for name in SEARCHABLE_PROTOCOLS
    ]
    assert schedules[0]
    assert all(one == schedules[0] for one in schedules)


@pytest.mark.parametrize("seed", range(5))
def test_each_fault_is_undone_before_the_next(seed: int) -> None:
    steps = generate_schedule(load_scenario("classroom"), seed, 600 * SECOND)
    undoes = {KillNode: RestartNode, PauseNode: ResumeNode, IsolateNode: HealNetwork, Partition: HealNetwork}
    for done, undone in zip(steps[::2], steps[1::2], strict=True):
        assert done.at_us < undone.at_us
        assert type(undone.command) is undoes.get(type(done.command), HealNetwork)
        if isinstance(done.command, Partition):
            minority, _ = done.command.groups
            assert len([node for node in minority if node.startswith("s")]) == 2, "a minority of five"
    assert [step.at_us for step in steps] == sorted(step.at_us for step in steps)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", SEARCHABLE_PROTOCOLS)
def test_outcome_metrics_are_counted(protocol: str, request) -> None:
    scenario = load_scenario(f"classroom:{protocol}")
    until_us = 60 * SECOND
    baseline = run_schedule(scenario, 1, [], until_us)

    def slowed(seed: int) -> dict[str, int] | None:
        counts = run_schedule(scenario, 1, generate_schedule(scenario, seed, until_us), until_us)
        return counts if counts["decided"] < baseline["decided"] else None

    with_faults = first_found(request, range(6, 16), slowed)
    assert (
        baseline["violations"]
        == with_faults["violations"]
        == baseline["leaderless_us"]
        == baseline["lost"]
        == 0
    )
    assert with_faults["decided"] > 0
    # With five replicas: four requests and four replies, plus heartbeats.
    assert 8_000 < baseline["messages_a_command_milli"] < 11_000


def test_cli_reports_protocols_side_by_side(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as end:
        main(["compare-protocols", "search", "--seconds", "3", "--json"])
    assert not end.value.code
    result = json.loads(capsys.readouterr().out)
    assert list(result["sides"]) == list(SEARCHABLE_PROTOCOLS)
    assert result["faults"] > 0


@pytest.mark.parametrize(
    ("scenario", "message"),
    [
        (
            "single-decree",
            "cannot replace singledecree",
        ),
        (
            "nowhere",
            "Scenario 'nowhere' not found. Use the path of a .yaml file or a built-in scenario: autoscaling,",
        ),
    ],
)
def test_unsuitable_scenario_is_rejected(
    capsys: pytest.CaptureFixture[str], scenario: str, message: str
) -> None:
    with pytest.raises(SystemExit) as end:
        main(["compare-protocols", scenario])
    assert end.value.code == 2
    assert message in capsys.readouterr().err
