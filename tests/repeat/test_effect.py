"""A verdict and its price describe what ran, and the episode that the change addresses."""

from __future__ import annotations

import pytest

from app.experiments.repeat.change import Change
from app.experiments.repeat.subject import opening
from app.experiments.repeat.timing import busy_us, random_moments_us
from app.experiments.repeat.trial import Trial, seed_trial, simulate
from tests.repeat.failures import FAILURES
from tests.stories.table import ONE_CORE, apply, heal, requests, split, write
from tests.support.repetition import WhatIf, described, kill, names_of, plan, scripted
from tests.support.sampled_comparison import each_sample, sampled_answer
from tests.support.web_service import PROBE, autoscaler, deployment, manifest, service

pytestmark = pytest.mark.slow
S = 1_000_000


def applying(*documents):
    return Change(edit={1: {"manifest": manifest(*documents)}})


def autoscaled_website(pods, most):
    return service(), deployment(pods, resources=ONE_CORE), autoscaler(most)


def test_pods_that_an_autoscaler_removes_are_no_remedy():
    load = 16, "set-requests", {"service": "web", "rate": 28, "queue": 10}
    what_if = WhatIf(scripted([apply(*autoscaled_website(1, 2)), load], 45), settles=False)
    judgement = what_if.compare(applying(*autoscaled_website(5, 2)), 10)
    found = described(judgement)
    assert (found.verdict, found.label, found.price) == ("unclear", "Did not take effect", "")
    assert found.effects.startswith("The autoscaler set web to 2 pods instead of 5.")
    assert names_of(judgement) == ["1 pod (2 in effect)", "5 pods (2 in effect)"]
    assert what_if.answer(applying(*autoscaled_website(1, 3)), 1).price.startswith("1 more pod; room for")


def test_pods_without_room_are_not_priced():
    what_if = WhatIf(scripted([apply(deployment(1))], 20, {"compute_nodes": 1}), settles=False)
    judgement = what_if.compare(applying(deployment(9)), 1)
    assert (names_of(judgement)[1], described(judgement).price) == ("9 pods (2 in effect)", "1 more pod")


@each_sample
def test_rollout_may_finish_and_never_deploying_is_less_work(seeds):
    rolling = deployment(3, {"sim/listen-after": "3s"}, **PROBE)
    recreated = rolling | {"spec": rolling["spec"] | {"strategy": {"type": "Recreate"}}}
    update = 20, "set-image", {"kind": "Deployment", "name": "web", "image": "nginx:1.28"}
    what_if = WhatIf(scripted([apply(service(), recreated), requests(4), update], 42))
    found = sampled_answer(what_if, applying(service(), rolling), seeds)
    assert (found.verdict, found.fate) == ("better", "gone"), found.sentence
    assert found.price.startswith("two versions need room to run at once; rollouts take")
    dropped = sampled_answer(what_if, Change(remove=[3]), seeds)
    assert (dropped.verdict, dropped.price) == ("mixed", "the new version is not deployed")


@pytest.mark.parametrize(
    ("name", "code", "price"),
    [("flaky-job", "backoff-limit", "a broken Job takes longer to fail"), ("bare-pod", "deployment", "")],
)
@each_sample
def test_side_that_keeps_the_work_going_is_better(name, code, price, seeds):
    failure = FAILURES[name]
    what_if = WhatIf(scripted(failure.actions, failure.until_s, failure.settings))
    found = sampled_answer(
        what_if, next(row.change for row in what_if.suggestions if row.code == code), seeds
    )
    assert (found.label, found.price) == ("Better", price), found.sentence


def test_job_may_finish_although_it_is_not_the_subject():
    task = 9, "submit-tasks", {"count": 1, "duration_ms": 40_000}
    assert WhatIf(scripted([task, kill(12)], 15)).baseline.outcome.figures["unfinished_jobs"] == 0


def test_row_is_judged_and_opened_on_the_episode_that_it_addresses():
    what_if = WhatIf(scripted([split(10, "s1", "s2", "w2"), write(16), write(16, "w2"), heal(24)], 35))
    assert len({suggestion.episode.kind for suggestion in what_if.suggestions}) > 1
    for suggestion in what_if.suggestions:
        judgement = what_if.compare(suggestion.change, 1)
        assert judgement.subject.among([suggestion.episode])
        sides = [outcome.episodes for outcome in judgement.pairs[0]]
        at_us, _ = opening(judgement.subject, sides, 44 * S)
        assert suggestion.episode.overlaps(at_us), suggestion.title


@pytest.mark.parametrize("has_traffic", [False, True])
def test_skipped_wait_before_the_first_fault_is_still_counted(has_traffic):
    traffic = [(1, "set-background", {"on": True})] if has_traffic else []
    original = plan(scripted([*traffic, kill(72)], 92))
    whole, shortened = simulate(Trial(original)), simulate(seed_trial(original, 1))
    assert shortened.entries < 0.6 * whole.entries
    assert (shortened.episodes[0].kind, shortened.episodes[0].from_us) == ("no-leader", 72 * S)
    assert shortened.figures["job_us"] is None
    for name in ("messages", "answered_operations", "operation_mean_us"):
        assert shortened.figures[name] == pytest.approx(whole.figures[name], rel=0.2), name


@pytest.mark.parametrize("seed", [2, 3])
def test_wait_is_skipped_although_the_last_write_of_the_startup_is_late(seed):
    outcome = simulate(seed_trial(plan(scripted([kill(40)], 41)), seed))
    assert (outcome.gaps, outcome.figures["answered_operations"]) == ([(10 * S, 40 * S)], 2)


@pytest.mark.parametrize(("healed_s", "busy_s"), [(200, 120), (3_000, 620)])
def test_lossy_period_counts_towards_the_limit(healed_s, busy_s):
    commands = [(100 * S, {"type": "delay-link"}), (healed_s * S, {"type": "heal-everything"})]
    assert busy_us(3_600 * S, random_moments_us(commands, [], 3_600 * S)) == busy_s * S


def sleep(seconds):
    return {"lifecycle": {"preStop": {"sleep": {"seconds": seconds}}}}


def memory(limit, **requests):
    return {"resources": {"limits": {"memory": limit}, "requests": requests}}


@pytest.mark.parametrize(
    ("old", "new", "price"),
    [
        (memory("256Mi"), memory("600Mi"), "344 MiB more memory per pod"),
        (
            memory("256Mi", memory="64Mi"),
            memory("600Mi", memory="64Mi"),
            "each pod may use 344 MiB more memory",
        ),
        (sleep(2), sleep(12), "pods take 10 s longer to stop"),
        (sleep(12), sleep(2), ""),
        ({"imagePullPolicy": "Always"}, {}, "a node may run an outdated image"),
        (
            {},
            {"startupProbe": PROBE["readinessProbe"]},
            "a container that hangs at startup is restarted later",
        ),
        ({"livenessProbe": PROBE["readinessProbe"]}, {}, "a hung container is never restarted"),
    ],
)
def test_edit_of_a_container_has_its_price(old, new, price):
    what_if = WhatIf(scripted([apply(deployment(1, **old))], 9), settles=False)
    assert what_if.answer(applying(deployment(1, **new)), 1).price == price
