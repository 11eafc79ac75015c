"""Settings that a seed uses instead of the scenario's, and the shortcuts of a trial's first pass."""

from __future__ import annotations

from pathlib import Path

import pytest
from msgspec.structs import asdict, replace

from app.experiments.search import counterexamples
from app.experiments.search.finding import SEARCHABLE_PROTOCOLS, from_plain, plant_bug, to_plain
from app.experiments.search.overrides import NO_OVERRIDES, draw_overrides
from app.scenarios import load_scenario
from app.vocabulary.events import MessageSent
from app.world import scenario as scenarios
from app.world.world import World

SEARCH = load_scenario("search")


def read_modes(scenario: scenarios.Scenario) -> set[str]:
    return {draw_overrides(scenario, seed).apply(scenario).consensus.reads for seed in range(1_000)}


def test_default_search_covers_every_read_mode() -> None:
    assert read_modes(SEARCH) == {"log", "read-index", "lease"}


def drawn(scenario):
    return [draw_overrides(scenario, seed).apply(scenario) for seed in range(60)]


@pytest.mark.parametrize("name", ["search", "search:raft"])
def test_seeds_draw_valid_configurations(name) -> None:
    found = drawn(load_scenario(name))
    assert {(len(one.members()), len(one.of_role("storage"))) for one in found} == {(3, 4), (4, 5), (5, 6)}
    assert {one.consensus.window for one in found} >= {2, 4, 16}
    assert {len(one.switches) for one in found} == {0, 1}
    assert all(scenarios.scenario_from(scenarios.to_plain(one)) == one for one in found)


FIXED = {
    "election_us_min": "It is the unit of time of the faults, and the other times vary relative to it.",
    "election_us_max": "As election_us_min.",
    "rejoin_as_new": "Turning it off is outside the fault model.",
}
"""The protocol settings that no seed varies, with the reason."""


@pytest.mark.parametrize("protocol", SEARCHABLE_PROTOCOLS)
def test_every_protocol_setting_is_varied_or_excused(protocol: str) -> None:
    scenario = load_scenario(f"search:{protocol}")
    seen = [asdict(one.consensus) | asdict(one.clients.session) for one in drawn(scenario)]
    fixed = {
        name for name in (*asdict(scenario.consensus), "implicit") if len({one[name] for one in seen}) == 1
    }
    assert fixed == set(FIXED)


def test_guide_names_the_settings_that_do_not_vary() -> None:
    guide = (Path(__file__).parents[2] / "docs/reference/search.md").read_text("utf-8")
    assert [name for name in FIXED if f"`{name}`" not in guide] == []


def test_quorum_sizes_fall_on_both_sides_of_a_majority() -> None:
    sizes = [(one.consensus.quorum1, one.consensus.quorum2) for one in drawn(SEARCH)]
    assert any(q1 < q2 for q1, q2 in sizes)
    assert any(q1 > q2 for q1, q2 in sizes)


def test_quorum_sizes_that_the_user_set_are_kept() -> None:
    scenario = load_scenario("search", {"replicas": 5, "quorum1": 2, "quorum2": 4})
    assert {(one.consensus.quorum1, one.consensus.quorum2) for one in drawn(scenario)} == {(2, 4)}


def test_drawn_times_that_do_not_fit_a_short_election_timeout_are_dropped() -> None:
    found = drawn(load_scenario("search", {"election_timeout": "50ms"}))
    assert {one.consensus.read_lease_us for one in found} == {0}


def test_settings_that_the_user_changed_are_kept() -> None:
    scenario = load_scenario("search", {"replicas": 5, "consensus.reads": "lease", "consensus.window": 3})
    found = {(len(one.members()), one.consensus.reads, one.consensus.window) for one in drawn(scenario)}
    assert found == {(5, "lease", 3)}


def test_planted_bug_is_searched_in_every_read_mode_of_any_scenario() -> None:
    found = drawn(plant_bug(load_scenario("datacenter"), "lease-ignores-drift"))
    assert {one.consensus.reads for one in found} == {"log", "read-index", "lease"}


def test_scenario_without_a_search_section_is_used_as_it_is() -> None:
    assert draw_overrides(load_scenario("classroom"), 1) == NO_OVERRIDES


def test_finding_keeps_its_overrides() -> None:
    stored = replace(counterexamples.load("adopts-lowest-ballot"), overrides=NO_OVERRIDES)
    assert "overrides" not in to_plain(stored)
    finding = replace(stored, overrides=draw_overrides(SEARCH, 1))
    assert from_plain(to_plain(finding)) == finding != stored


@pytest.mark.parametrize(
    ("reads", "message"),
    [
        (
            {"quorum": 1},
            "Invalid scenario: reads must be one of: log, read-index, lease \\(got 'quorum'\\) - at `\\$.search`.",
        ),
        ({"log": 0}, "at least 1"),
    ],
)
def test_invalid_read_modes_are_rejected(reads: dict[str, int], message: str) -> None:
    with pytest.raises(scenarios.ScenarioError, match=message):
        scenarios.scenario_from({**scenarios.to_plain(SEARCH), "search": {"reads": reads}})


def test_skipping_sends_changes_no_other_event() -> None:
    logs = []
    for enabled in (True, False):
        world = World(SEARCH, 1, terse=True)
        world.log_sends(enabled)
        logs.append([(entry.seq, entry.at_us, entry.event) for entry in world.start() + world.advance(10**6)])
    assert [row for row in logs[0] if type(row[2]) is not MessageSent] == logs[1] != logs[0]
