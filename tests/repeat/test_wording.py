"""A verdict claims no more than its outcomes show. They are edited copies of one short simulation."""

import json
from functools import cache
from itertools import product

import pytest
from msgspec.structs import replace

from app.experiments.repeat.inputs import meaning
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.plan import Step
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.text import conclude
from app.experiments.repeat.trial import Trial
from app.experiments.repeat.usage import Usage
from app.vocabulary.ids import SECOND
from app.world.report.model import Cost, Episode
from tests.support.repetition import cached, kill, plan, scripted

WEB, SHOP = "Deployment/default/web", "Deployment/default/shop"
POD_PROBLEMS = ("pods-not-ready", "rollout-stalled", "workload-down")


@cache
def plans():
    return [plan(scripted([kill(1, "c1")], 2))] * 2


def episode(kind, target=WEB, to_s=None, **cost):
    return Episode(1, kind, "error", 1, 0, [target], cost=Cost(**cost), to_us=to_s and to_s * SECOND)


def failing(count, to_s=9):
    return episode("requests-failing", "Service/default/web", to_s, failed_requests=count)


def outcome(*episodes, until_s=60, **figures):
    base = cached(Trial(plans()[0]))
    return replace(base, episodes=list(episodes), until_us=until_s * SECOND, figures=base.figures | figures)


def judge(old, changed, asked=None):
    """Judge the first episode of `old`, with one outcome of the changed side for each seed."""
    subject = Subject(old.episodes[0], asked=asked and Subject(asked))
    return conclude(Judgement(plans(), subject, [[old, new] for new in changed]), ["old", "new"], True)


@pytest.mark.parametrize(("cured", "caused"), list(product(POD_PROBLEMS, repeat=2)))
def test_moving_a_problem_to_another_workload_is_a_trade_off(cured, caused):
    found = judge(outcome(episode(cured)), [outcome(episode(caused, SHOP))] * 10)
    assert found.verdict == "mixed"
    assert "(shop)" in found.effects


@pytest.mark.parametrize(
    ("kind", "target"), [("task-failed", "Pod/default/a"), ("job-failed", "Job/default/a")]
)
def test_work_that_fails_for_good_is_a_trade_off(kind, target):
    found = judge(outcome(episode("workload-down")), [outcome(episode(kind, target, 5))] * 10)
    assert found.verdict == "mixed"
    assert found.effects.startswith("Only this side ends with")


def test_pods_that_a_crowded_workload_loses_are_a_price():
    crowded = replace(episode("pods-not-ready", SHOP), reason="no-room")
    old = replace(outcome(episode("pods-not-ready"), crowded), usage={SHOP: Usage(4, 3, 3)})
    new = replace(outcome(crowded), usage={SHOP: Usage(4, 3, 1)})
    assert judge(old, [new] * 10).price == "shop runs 2 pods fewer"


@pytest.mark.parametrize("kind", POD_PROBLEMS)
def test_problem_of_both_sides_is_no_price(kind):
    found = judge(outcome(failing(12), episode(kind)), [outcome(episode(kind))] * 10)
    assert (found.verdict, found.price) == ("better", "")


@pytest.mark.parametrize(
    ("count", "label"), [(11, "No clear difference"), (10, "Slightly better"), (6, "Better")]
)
def test_label_follows_the_size_of_the_gain(count, label):
    assert judge(outcome(failing(12)), [outcome(failing(count))] * 10).label == label


@pytest.mark.parametrize(("count", "label"), [(1, "Better in another way"), (0, "Better")])
def test_label_answers_the_question_that_was_asked(count, label):
    write = episode("write-overwritten", "s2", 9, overwritten_writes=1)
    old, new = outcome(episode("no-leader", "s1", 6), write), outcome(*[write] * count)
    found = judge(old, [new] * 10, asked=write)
    assert (found.label, found.effects.count('help with "Overwritten write"')) == (label, count)


@pytest.mark.parametrize(("count", "verdict"), [(1, "better"), (4, "mixed")])
def test_rare_problem_is_named_but_is_no_trade_off(count, verdict):
    found = judge(outcome(failing(12)), [outcome(episode("crash-loop"))] * count + [outcome()] * (14 - count))
    assert found.verdict == verdict
    assert f"in {count} of 14 seeds" in found.effects


@pytest.mark.parametrize(
    ("skips", "wins", "ties", "verdict"), [(1, 6, 0, "better"), (3, 4, 0, "unclear"), (12, 0, 68, "unclear")]
)
def test_skipped_action_counts_if_it_can_explain_the_gain(skips, wins, ties, verdict):
    old, cured = outcome(failing(12)), outcome()
    spared = replace(cured, results={1: replace(cured.results[1], status="skipped")})
    found = judge(old, [spared] * skips + [cured] * wins + [old] * ties)
    assert found.verdict == verdict
    assert (f"in {skips} of" in found.effects) == (verdict == "unclear")


def test_one_sided_loss_is_pointed_out_before_it_is_certain():
    changed = [outcome(job_us=1, unfinished_jobs=int(seed < 7)) for seed in range(10)]
    found = judge(outcome(failing(12), job_us=1), changed)
    assert "Probably worse: higher in 7 of 10" in [row.remark for row in found.figures]
    assert "0.7 against 0" in found.effects


@pytest.mark.parametrize(("count", "needs_more_seeds"), [(0, False), (12, True), (24, False)])
def test_probable_loss_is_named_with_any_verdict(count, needs_more_seeds):
    old = outcome(failing(12), job_us=1)
    pairs = [[old, outcome(failing(count), job_us=1, unfinished_jobs=int(seed < 6))] for seed in range(10)]
    judgement = Judgement(plans(), Subject(old.episodes[0]), pairs)
    assert (
        "Probably worse: incomplete Jobs 0.6 against 0" in conclude(judgement, ["old", "new"], True).effects
    )
    assert judgement.needs_more_seeds == needs_more_seeds


@pytest.mark.parametrize(
    ("kind", "label"), [("no-leader", "Outage length"), ("election-loop", "Time with the problem")]
)
def test_time_between_elections_is_not_called_an_outage(kind, label):
    old, new = (outcome(replace(episode(name, "s1", 6), severity="outage")) for name in ("no-leader", kind))
    assert judge(old, [new] * 10).figures[0].label == label


def test_remark_counts_the_seeds_that_its_values_show():
    changed = [outcome(failing(12), messages=count) for count in [200] * 12 + [101] * 3 + [100]]
    rows = judge(outcome(failing(12), messages=100), changed).figures
    assert [row.remark for row in rows if row.name == "messages"] == ["Higher in 15 of 16"]


def test_forgery_is_named_in_words_that_suit_both_protocols():
    step = Step(1, 0, [{"type": "forge-prepare", "claims": "s1", "target": "s2"}])
    assert meaning(step) == "pose as s1 and ask s2 for its vote"


def test_patch_of_a_pod_template_is_named_as_a_rollout():
    patch = {"spec": {"template": {"spec": {"containers": [{"name": "web", "image": "web:v2"}]}}}}
    command = {
        "type": "api-request",
        "verb": "patch",
        "kind": "Deployment",
        "name": "web",
        "object": json.dumps(patch),
    }
    assert meaning(Step(1, 0, [command])) == "roll out a new version of Deployment web (web:v2)"
