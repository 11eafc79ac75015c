"""A comparison answers the question that was asked, over the same period, faults and work."""

from __future__ import annotations

import pytest
from msgspec.structs import replace

from app.experiments.repeat.change import Change
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.subject import opening
from app.experiments.repeat.trial import Trial, seed_trial, simulate
from tests.stories.table import (
    ONE_CORE,
    ONE_POD,
    STORIES,
    TASK,
    apply,
    budget,
    heal,
    host,
    on,
    requests,
    split,
    write,
)
from tests.support.repetition import WhatIf, described, kill, names_of, plan, scripted
from tests.support.sampled_comparison import SEEDS, each_sample, sampled, sampled_answer
from tests.support.web_service import deployment, manifest, service

S = 1_000_000
slow = pytest.mark.slow
PARTITION = split(10, "s1", "s2", "w2")
FOLLOWERS = [kill(10, "s5"), kill(12, "s4"), kill(14, "s3")]
TASKS = [(10, "submit-tasks", {"count": 24, "cpu_milli": 2_000, "duration_ms": 10_000})]
BUDGETED = manifest(deployment(1), budget(minAvailable=1))


def replicas(count):
    return Change({"replicas": count})


def case(name, *values, marks=slow):
    return pytest.param(*values, id=name, marks=marks)


@pytest.mark.parametrize(
    ("actions", "until_s", "change", "verdict", "words"),
    [
        case(
            "halved timeout",
            [kill(10)],
            11,
            Change({"election_timeout": "1.5s-2.5s"}),
            "better",
            "the outage is shorter",
            marks=(),
        ),
        case(
            "never healed",
            [PARTITION, write(16, "w2"), heal(22)],
            30,
            Change(remove=[3]),
            "worse",
            'Only this side ends with "Clients cut off" and "Two leaders"',
        ),
        case(
            "stepping down",
            [PARTITION],
            30,
            Change({"consensus.check_quorum": True}),
            "better",
            'no longer ends with "Two leaders"',
        ),
        case(
            "stepping down as suggested",
            [PARTITION],
            30,
            Change({"consensus.check_quorum": True, "consensus.pre_vote": True}),
            "better",
            'the problem "Two leaders" is gone',
        ),
        case(
            "blocked drain",
            [apply(deployment(1)), on(16, "drain", host("web"))],
            25,
            Change(edit={1: {"manifest": BUDGETED}}),
            "mixed",
            "With PodDisruptionBudget web: the outage is gone",
        ),
        case(
            "both end down",
            [*FOLLOWERS[:2], kill(60, "s3")],
            61,
            replicas(3),
            "worse",
            "from over 20 s (still down) to over 68 s (still down)",
        ),
        case("long outage", FOLLOWERS[:2], 250, replicas(3), "worse", "from 0 to over 3 min 58 s"),
        case(
            "more nodes", TASKS, 15, Change({"compute_nodes": 12}), "better", "time for the slowest Job fell"
        ),
        case("one node", TASKS, 15, Change({"compute_nodes": 1}), "worse", "time for the slowest Job rose"),
        case(
            "fast write left out", [write(9), kill(12)], 30, Change(remove=[1]), "unclear", "about the same"
        ),
        case(
            "lost write left out",
            [*FOLLOWERS, write(16)],
            30,
            Change(remove=[4]),
            "unclear",
            "about the same",
        ),
        case(
            "skipped kills",
            FOLLOWERS,
            30,
            replicas(1),
            "unclear",
            'not comparable. This side did not face "kill a follower"',
            marks=(),
        ),
        case(
            "fast but down", [kill(10), kill(20), kill(30)], 35, replicas(1), "worse", "the outage is longer"
        ),
        case(
            "less load",
            STORIES["overload"].actions,
            30,
            Change(edit={2: {"rate": 2}}),
            "mixed",
            "has less to do",
        ),
    ],
)
@each_sample
def test_verdict(actions, until_s, change, verdict, words, seeds):
    # Only different seeds can show that a difference, such as that between two elections, is noise.
    count = SEEDS if words == "about the same" or "consensus.check_quorum" in change.settings else seeds
    found = sampled_answer(WhatIf(scripted(actions, until_s)), change, count)
    assert (found.verdict, words in found.sentence) == (verdict, True), found.sentence


@slow
@each_sample
def test_faster_requests_do_not_make_up_for_a_stuck_rollout(seeds):
    bad = 20, *STORIES["bad-rollout"].actions[1][1:]
    what_if = WhatIf(
        scripted([apply(service(), deployment(resources=ONE_CORE)), requests(15), bad], 40), "rollout-stalled"
    )
    found = sampled_answer(what_if, Change(edit={2: {"policy": "least-requests"}}), seeds)
    assert (found.verdict, found.fate) == ("unclear", "same")


@slow
def test_work_that_has_not_ended_is_too_early_to_tell():
    found = WhatIf(scripted(TASKS, 15), settles=False).answer(Change({"compute_nodes": 1}), 10)
    assert (found.verdict, found.fate) == ("unclear", "too-early")


@slow
@pytest.mark.parametrize("until_s", range(31, 42))
def test_queue_is_followed_to_its_end_even_between_two_tasks(until_s):
    run = scripted([(10, "submit-tasks", {"count": 8, "cpu_milli": 2_000})], until_s, {"compute_nodes": 2})
    assert WhatIf(run).baseline.outcome.figures["unfinished_jobs"] == 0


@slow
@each_sample
def test_slow_disks_without_a_failure_get_a_remedy(seeds):
    what_if = WhatIf(scripted([write(10)], 20, {"disk_sync": "400ms"}))
    assert sampled(what_if, what_if.suggestions[0].change, seeds).verdict == "better"


def test_each_outage_is_its_own_subject():
    run = scripted([kill(10), kill(25)], 45)
    first, second = run.report().episodes
    subject = WhatIf(run, "no-leader").baseline.subject
    assert subject.size([first, second], 45 * S) == first.cost.downtime_us


def test_writes_do_not_split_the_outages_of_one_fault():
    run = scripted([(10, "set-network", {"loss_ppm": 500_000}), *map(write, (20, 35, 50, 65))], 80)
    subject = WhatIf(run, settles=False).baseline.subject
    assert (subject.is_outage, subject.others) == (True, [])


def test_added_replicas_give_no_majority_to_a_partition_that_had_none():
    what_if = WhatIf(scripted([(10, "partition", {"groups": [["s1", "s2"], ["s3"], ["s4", "s5"]]})], 12))
    downtimes = {one.code: what_if.compare(one.change, 1).main.means[1] for one in what_if.suggestions}
    assert downtimes == {"replicas": 20 * S, "network": 0}


def test_outage_that_another_replaces_is_not_gone():
    found = WhatIf(scripted([kill(10)], 11)).compare(Change(), 1)
    old = found.pairs[0][0]
    new = replace(old, episodes=[replace(one, kind="workload-down") for one in old.episodes])
    assert Judgement(found.plans, found.subject, [[old, new]] * 10).fate == "same"


def test_cordons_stay_on_different_nodes_and_are_the_subject():
    found = WhatIf(scripted(STORIES["cordoned-cluster"].actions, 20)).compare(Change({"compute_nodes": 7}), 3)
    assert found.subject.episode.kind == "task-unschedulable"
    assert {
        len({name for result in new.results.values() for name in result.names}) for _, new in found.pairs
    } == {6}


def test_subject_selects_the_view_and_the_moment():
    judgement = WhatIf(scripted([(9, *TASK[1:]), PARTITION], 25)).compare(Change(remove=[2]), 1)
    at_us, has_pods = opening(judgement.subject, [one.episodes for one in judgement.pairs[0]], 30 * S)
    assert (judgement.subject.episode.overlaps(at_us), has_pods) == (True, False)


@slow
@pytest.mark.parametrize(("count", "price"), [(3, "1 more zone"), (4, "1 more machine; 1 more zone")])
def test_zone_with_the_majority_is_lost_in_every_seed(count, price):
    def lose_zone(run):
        return [
            {"type": "kill-node", "node": name}
            for name, one in run.picture["node"].items()
            if one.get("zone") == "a"
        ]

    what_if = WhatIf(
        scripted([(5, "together", {"commands": lose_zone})], 8, {"replicas": count, "zones": 2}, "etcd", 4)
    )
    found = what_if.answer(what_if.suggestions[0].change, 10)
    assert (found.verdict, found.price, found.figures[0].values[0]) == (
        "better",
        price,
        [20 * S] * 10,
    )


@slow
def test_rare_large_losses_get_more_seeds_and_are_named():
    what_if, raft = (
        WhatIf(scripted([kill(10)], 11)),
        Change({"protocol": "raft", "election_timeout": "3s-4.5s"}),
    )
    assert what_if.compare(raft, 20).needs_more_seeds
    found = what_if.answer(raft, 80)
    assert (found.verdict, found.label[:14]) == ("worse", "Much slower in")
    assert found.sentence.endswith("and much faster in none.")


@pytest.mark.parametrize(
    ("change", "name", "price"),
    [
        (Change({"compute_nodes": 11}), "11 compute nodes", "5 more machines"),
        (replicas(3), "3 replicas", "tolerates 1 failed replica fewer"),
        (Change(edit={1: {"manifest": BUDGETED}}), "with PodDisruptionBudget web", "drains may have to wait"),
        (Change(edit={1: {"manifest": manifest(deployment(3))}}), "3 pods", "2 more pods"),
    ],
)
def test_price_is_what_the_design_adds(change, name, price):
    judgement = WhatIf(scripted([apply(deployment(1))], 9), settles=False).compare(change, 1)
    assert (names_of(judgement)[1], described(judgement).price) == (name, price)


@pytest.mark.parametrize(
    "actions",
    [
        case("lost quorum", [*FOLLOWERS, on(400, "restart", "s3")], marks=()),
        case("isolated leader", [on(10, "isolate", "s1")]),
        case("waiting task", STORIES["large-task"].actions),
        case("long task", [(10, "submit-tasks", {"count": 1, "duration_ms": 200_000})]),
        case("no pods", [*ONE_POD, STORIES["scaled-to-zero"].actions[-1]]),
    ],
)
def test_skipped_period_is_still_counted(actions):
    original = plan(scripted(actions, 430))
    whole, skipping = simulate(Trial(original)), simulate(seed_trial(original, 1))
    assert skipping.entries < 0.6 * whole.entries
    for name, share in (
        ("downtime_us", 0.01),
        ("job_us", 0.01),
        ("failed_requests", 0.15),
        ("messages", 0.15),
    ):
        assert (skipping.figures[name] or 0) == pytest.approx(whole.figures[name] or 0, rel=share)
    assert [one.kind for one in skipping.episodes] == [one.kind for one in whole.episodes]
