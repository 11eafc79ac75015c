"""Learners receive the log but do not vote until they are promoted."""

from __future__ import annotations

from typing import Any

import pytest

from app.scripting import Error, Run
from app.vocabulary.state import fold
from tests.world.runs import difference, plain

BOTH_PROTOCOLS = pytest.mark.parametrize("scenario", ["spares", "spares:raft"])


def applied(run: Run, node: str) -> int:
    return int(run.picture["memory"][node]["applied"])


def voters(run: Run) -> list[str]:
    return list(list(run.picture["configuration"].values())[-1]["members"])


def with_learner(scenario: str) -> Run:
    """Start a run with voters s1, s2 and s3 and learner s4."""
    run = Run(scenario, 5)
    run.advance("10s")
    run.do("add-learner", node="s4")
    run.advance("10s")
    return run


@BOTH_PROTOCOLS
def test_learner_replicates_log_without_voting(scenario: str) -> None:
    run = with_learner(scenario)
    assert (voters(run), list(run.picture["learner"])) == (["s1", "s2", "s3"], ["s4"])
    assert applied(run, "s4") >= applied(run, "s1") - 20 > 0
    tag = "s4"
    assert tag not in [node for entry in run.entries_of("value-chosen") for node in entry.event.voters]
    assert tag not in [entry.event.node for entry in run.entries_of("campaign-started")]
    for node in ("s1", "s2"):
        run.do("kill-node", node=node)
    run.advance("2s")
    chosen_before = len(run.entries_of("value-chosen"))
    run.advance("20s")
    assert len(run.entries_of("value-chosen")) == chosen_before, "a learner does not count towards a quorum"
    assert run.verdicts == []


@pytest.mark.slow
@BOTH_PROTOCOLS
def test_learner_can_be_promoted_or_removed(scenario: str) -> None:
    run = with_learner(scenario)
    run.do("add-replica", node="s4")
    run.advance("15s")
    assert (voters(run), run.picture.get("learner", {})) == (["s1", "s2", "s3", "s4"], {})
    run.do("add-learner", node="s5")
    run.advance("10s")
    run.do("remove-replica", node="s5")
    run.advance("10s")
    applied_before = applied(run, "s5")
    run.advance("10s")
    assert applied(run, "s5") == applied_before, "nobody sends it the log any more"
    assert run.picture.get("learner", {}) == {}
    assert run.verdicts == []


@BOTH_PROTOCOLS
def test_folded_events_match_learner_state(scenario: str) -> None:
    run = with_learner(scenario)
    folded: dict[str, Any] = {}
    for entry in run.entries:
        fold(folded, entry.changes())
    assert folded["learner"] == run.picture["learner"] == {"s4": {"node": "s4"}}
    assert difference(plain(folded), plain(run.picture)) == ""


@pytest.mark.sweep
@BOTH_PROTOCOLS
@pytest.mark.parametrize(
    ("node", "message"),
    [
        ("s1", "add-learner: s1 is already a voter."),
        ("s4", "add-learner: s4 is already a learner."),
        ("c1", "storage"),
    ],
)
def test_invalid_add_learner_is_rejected(scenario: str, node: str, message: str) -> None:
    run = with_learner(scenario)
    with pytest.raises(Error, match=message):
        run.do("add-learner", node=node)


@BOTH_PROTOCOLS
def test_wiped_learner_catches_up(scenario: str) -> None:
    run = with_learner(scenario)
    run.do("kill-node", node="s4")
    run.do("wipe-disk", node="s4")
    run.do("restart-node", node="s4")
    run.advance("15s")
    assert applied(run, "s4") > 0
    assert run.verdicts == []
