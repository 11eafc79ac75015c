"""Searches and findings in both databases."""

from __future__ import annotations

from typing import Any

import pytest

from app.history.database import Database
from app.history.searches import SEARCHES_KEPT, Searches

PARAMS: dict[str, Any] = {
    "scenario": "search",
    "scenario_text": "{}",
    "switch": "",
    "core_version": "v1",
    "until_found": False,
    "first_seed": 0,
    "seeds": 10,
}


def test_search_progress_is_stored(database: Database) -> None:
    searches = Searches(database)
    stored = searches.create(**PARAMS)
    assert (stored.state, stored.next_seed, stored.seeds_done) == ("running", 0, 0)
    searches.save(stored.search, "stopped", next_seed=4, seeds_done=5, violations=1, wall_ms=1_200)
    loaded = searches.get(stored.search)
    assert loaded is not None
    assert (loaded.state, loaded.next_seed, loaded.seeds_done, loaded.violations) == ("stopped", 4, 5, 1)
    assert searches.get("nothing") is None


@pytest.mark.sweep
def test_findings_are_unique_per_seed(database: Database) -> None:
    searches = Searches(database)
    search = searches.create(**PARAMS).search
    searches.add(search, [{"seed": 7, "n": 1}, {"seed": 3, "n": 2}])
    searches.add(search, [{"seed": 7, "n": 3}])
    findings = searches.findings(search)
    assert [(one.seed, one.content["n"], one.shrunk) for one in findings] == [(3, 2, None), (7, 1, None)]
    searches.save_shrunk(findings[0].finding, {"seed": 3, "commands": []})
    reloaded = searches.finding(findings[0].finding)
    assert reloaded is not None
    assert reloaded.shrunk == {"seed": 3, "commands": []}
    assert searches.finding("nothing") is None


def test_running_search_is_marked_stopped_after_a_crash(database: Database) -> None:
    searches = Searches(database)
    running, done = searches.create(**PARAMS).search, searches.create(**PARAMS).search
    searches.save(done, "done")
    searches.mark_stopped()
    states = {one.search: one.state for one in searches.newest()}
    assert states == {running: "stopped", done: "done"}
    unfinished = searches.unfinished("{}", "", "v1")
    assert unfinished is not None
    assert unfinished.search == running


@pytest.mark.slow
def test_oldest_searches_are_deleted_with_their_findings(database: Database) -> None:
    searches = Searches(database)
    first = searches.create(**PARAMS).search
    searches.add(first, [{"seed": 1}])
    [finding] = searches.findings(first)
    for _ in range(SEARCHES_KEPT):
        searches.create(**PARAMS)
    assert searches.get(first) is None
    assert searches.finding(finding.finding) is None
    assert len(searches.newest(1_000)) == SEARCHES_KEPT
