"""A slowdown is judged by latency, and moving the leadership is one of its remedies."""

from __future__ import annotations

import pytest

from app.consensus.client import OperationEnded
from app.experiments.repeat.change import Change, Transfer, validated
from app.experiments.repeat.fairness import SLOWDOWN
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.plan import RepeatError
from app.experiments.repeat.remedy_list import describe_list
from app.experiments.repeat.text import conclude
from app.i18n import span_text
from app.vocabulary.ids import MS, SECOND
from synod import Run
from tests.support.repetition import WhatIf, described, leader, plan, scripted, unanimous


def slow_disk(times: int, at_s: int = 5, node: object = leader) -> tuple[int, str, dict[str, object]]:
    return at_s, "slow-disk", {"node": node, "times": times}


def follower(run: Run) -> str:
    return "s1" if leader(run) != "s1" else "s2"


def ask(*actions: object, until_s: int = 15, **settings: object) -> WhatIf:
    return WhatIf(scripted(actions, until_s, {"replicas": 5} | settings, "etcd"))


def remedy(what_if: WhatIf, code: str) -> Judgement:
    return unanimous(what_if, next(one.change for one in what_if.suggestions if one.code == code))


@pytest.mark.parametrize("times", [30, 300], ids=["without an episode", "with brief stalls"])
def test_slow_leader_is_judged_by_latency_and_cured_by_moving_the_leadership(times: int) -> None:
    what_if = ask(slow_disk(times))
    assert describe_list(what_if.question, what_if.baseline, [])["figure"] == "Mean latency after the fault"
    found = remedy(what_if, "move-leader")
    assert (found.main.name, found.verdict) == (SLOWDOWN, "better")
    assert described(found).price.startswith("someone must notice the slow leader; no leader for ")


def test_heading_states_the_latency_that_the_log_has() -> None:
    run = scripted([slow_disk(300)], 40, {"replicas": 5}, "etcd")
    what_if = WhatIf(run, settles=False)
    latencies_us = [
        entry.event.latency_us
        for entry in run.entries
        if type(entry.event) is OperationEnded and entry.at_us >= 5 * SECOND
    ]
    heading = describe_list(what_if.question, what_if.baseline, [])["subject"]
    mean = span_text(sum(latencies_us) // len(latencies_us))
    assert heading.endswith(f"slower at 5.0 s, and operations then took {mean} on average in this run.")


def test_handover_that_ends_a_slowdown_is_not_the_subject() -> None:
    what_if = ask(slow_disk(30), (15, "transfer-leadership", {"node": follower}), until_s=20)
    assert [episode.kind for episode in what_if.baseline.episodes] == ["no-leader"]
    assert remedy(what_if, "sound-disks").main.name == SLOWDOWN


@pytest.mark.slow
def test_healthy_time_before_the_fault_does_not_dilute_the_latency() -> None:
    early, late = (
        remedy(ask(slow_disk(300, at_s), until_s=at_s + 10), "sound-disks").main.means for at_s in (5, 150)
    )
    assert late == pytest.approx(early, rel=0.3)
    assert late[1] < 10 * MS < 200 * MS < late[0]


def test_timeout_that_keeps_a_slow_leader_is_no_plain_gain() -> None:
    found = remedy(ask(slow_disk(1_000)), "longer-timeout")
    assert found.by_name[SLOWDOWN].trend == "worse"
    assert found.verdict != "better"


def test_leadership_is_not_moved_for_a_slow_follower() -> None:
    what_if = ask(slow_disk(300, node=follower))
    assert "move-leader" not in [one.code for one in what_if.suggestions]


@pytest.mark.slow
def test_distant_leader_is_moved_to_the_region_of_the_majority() -> None:
    what_if = ask(regions=3, placement="3+1+1")
    [suggestion] = (one for one in what_if.suggestions if one.code == "nearest-leader")
    found = what_if.compare(suggestion.change, 7)
    assert suggestion.change.transfer.node == "s1"
    assert found.main.means[1] < found.main.means[0]
    assert (found.advantage, described(found).notes) == (None, [])
    assert "after each election" in described(found).price


def test_transfer_long_after_the_run_is_rejected() -> None:
    with pytest.raises(RepeatError, match="at most"):
        validated(plan(scripted([], 1)), Change(transfer=Transfer(3_600 * SECOND)))


def test_unfinished_comparison_states_no_direction() -> None:
    found = conclude(remedy(ask(slow_disk(300)), "disk"), ["old", "new"], False)
    assert found.sentence == "New: no verdict yet. A difference in a few runs can be luck."
    assert {row.trend for row in found.figures} <= {None, "not-exercised"}
