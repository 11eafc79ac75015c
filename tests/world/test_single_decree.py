"""Single-decree Paxos in a full simulation: protocol steps, duelling proposers and faults."""

from __future__ import annotations

import pickle

import pytest

from app.consensus.events import ValueChosen
from app.consensus.singledecree.commands import ProposeValue
from app.consensus.singledecree.events import AnswersCounted, DecisionSaved
from app.scenarios.loader import FOLDER, load_scenario, parse_scenario
from app.simulation.randomness import stream
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import (
    HealNetwork,
    KillNode,
    Partition,
    PauseNode,
    RestartNode,
    ResumeNode,
    SetNetwork,
)
from app.world.registry import plain_command
from app.world.scenario import Scenario, ScenarioError, scenario_from, to_plain
from app.world.wire import tag_of
from app.world.world import World
from tests.support.checked_run import CheckedRun


def test_five_protocol_steps_occur_in_order() -> None:
    line = CheckedRun("single-decree", seed=1)
    line.submit(ProposeValue("p1", "red"))
    for _ in range(80):
        line.advance(0.05)
    steps = ["vote-opened", "ballot-promised", "value-chosen", "decision-saved", "decision-known"]
    firsts = [[tag_of(entry.event) for entry in line.entries].index(step) for step in steps]
    assert firsts == sorted(firsts)
    counted = [(event.phase, f"{event.count}/{event.of}") for event in line.events(AnswersCounted)]
    assert counted[:3] == [("prepare", "1/5"), ("prepare", "2/5"), ("prepare", "3/5")]
    assert ("accept", "3/5") in counted
    assert line.state["memory"]["p1"]["phase"] == "done"
    assert {node: line.state["memory"][node]["decided"] for node in ("l1", "l2")} == {
        "l1": [["propose", "red"]],
        "l2": [["propose", "red"]],
    }


def test_two_proposers_choose_one_value() -> None:
    """PMS 2.2: the second proposer adopts the value that the first had chosen."""
    for seed in range(12):
        line = CheckedRun("single-decree", seed=seed)
        line.submit(ProposeValue("p1", "red"))
        line.advance(stream(seed, "later").uniform_int(1, 1_500) / 1_000)
        line.submit(ProposeValue("p2", "blue"))
        line.advance(60)
        marks = {event.mark for event in line.events(ValueChosen)}
        assert len(marks) == 1, seed
        assert {event.node for event in line.events(DecisionSaved)} == {"l1", "l2"}


@pytest.mark.sweep
@pytest.mark.parametrize("seed", range(12), ids=lambda seed: f"seed-{seed}")
def test_safety_under_random_faults(seed: int) -> None:
    line, rng = CheckedRun("single-decree", seed=seed), stream(seed, "trouble")
    nodes = load_scenario("single-decree").of_role("storage")

    def attempt(command: Command) -> None:
        line.attempt(plain_command(command))

    for _ in range(40):
        node = rng.pick(nodes)
        group = tuple(rng.shuffle(nodes)[: rng.uniform_int(1, 4)])
        rest = tuple(other for other in nodes if other not in group)
        attempt(
            rng.pick(
                (
                    ProposeValue("p1", f"red{seed}"),
                    ProposeValue("p2", f"blue{seed}"),
                    KillNode(node),
                    RestartNode(node),
                    RestartNode(node),
                    PauseNode(node),
                    ResumeNode(node),
                    Partition((group, rest)),
                    HealNetwork(),
                    SetNetwork(100_000, 100_000, 100_000),
                )
            )
        )
        line.advance(rng.uniform_int(1, 900) / 1_000)
        if rng.uniform_int(0, 5) == 0:
            line.world = pickle.loads(pickle.dumps(line.world))
    attempt(HealNetwork())
    for node in nodes:
        attempt(ResumeNode(node))
        attempt(RestartNode(node))
    attempt(ProposeValue("p1", "green"))
    attempt(ProposeValue("p2", "grey"))
    line.advance(120)
    decided = {tuple(map(tuple, line.state["memory"][node]["decided"])) for node in ("l1", "l2")}
    assert len(decided) == 1
    assert decided != {()}


@pytest.mark.parametrize(
    ("command", "code"),
    [
        pytest.param(ProposeValue("a1", "red"), "not-a-proposer", id="an acceptor"),
        pytest.param(ProposeValue("p9", "red"), "unknown-node", id="nobody"),
        pytest.param(ProposeValue("p1", ""), "out-of-range", id="nothing"),
        pytest.param(ProposeValue("p2", "red"), "proposing-already", id="twice"),
    ],
)
def test_invalid_proposal_is_rejected(command: ProposeValue, code: str) -> None:
    world = World(load_scenario("single-decree"), 1)
    world.start()
    assert not isinstance(world.take(ProposeValue("p2", "blue")), Refused)
    result = world.take(command)
    assert isinstance(result, Refused)
    assert result.code == code


def test_other_protocols_reject_propose_command() -> None:
    world = World(load_scenario("classroom"), 1)
    world.start()
    result = world.take(ProposeValue("s1", "red"))
    assert isinstance(result, Refused)
    assert result.code == "not-of-this-protocol"


def test_a_scenario_is_read_with_the_settings_of_its_protocol() -> None:
    scenario = load_scenario("single-decree")
    assert isinstance(scenario, Scenario)
    assert scenario_from(to_plain(scenario)) == scenario
    assert scenario.constants()["acceptors"] == "a1, a2, a3, a4, a5"


@pytest.mark.parametrize(
    ("line", "replacement", "message"),
    [
        pytest.param(
            "  learners: [l1, l2]",
            "  learners: [l1, l9]",
            "scenario, line 25: learners has the unknown name 'l9'. Available: p1, p2, a1, a2, a3, a4, a5, l1, l2.",
            id="no such machine",
        ),
        pytest.param(
            "  resend_us: 2s",
            "  window: 3",
            "scenario, line 29: unknown field consensus.window; see the built-in scenarios.",
            id="another protocol's",
        ),
    ],
)
def test_invalid_scenario_is_rejected(line: str, replacement: str, message: str) -> None:
    text = (FOLDER / "single-decree.yaml").read_text()
    assert line in text
    with pytest.raises(ScenarioError, match=message):
        parse_scenario(text.replace(line, replacement))
