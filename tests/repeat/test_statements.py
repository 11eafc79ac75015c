"""Verdicts and headings are statements, so they are checked over seeded stories."""

from __future__ import annotations

import re
from random import Random

import pytest

from app.experiments.repeat.change import Change
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.trial import Trial
from tests.stories.table import ONE_CORE, apply, heal, host, on, requests
from tests.support.repetition import WhatIf, cached, kill, leader, names_of, scripted
from tests.support.seeds import wide
from tests.support.sides import log_of
from tests.support.web_service import PROBE, autoscaler, deployment, manifest, service

pytestmark = pytest.mark.slow
SEEDS = 10


def lost_leader(rng, at_s):
    return [on(at_s, rng.choice(["kill", "pause"]), leader)]


def recreated_pods(rng, at_s):
    workload = deployment(rng.randint(2, 4), {"sim/listen-after": "3s"}, **PROBE)
    workload["spec"]["strategy"] = {"type": "Recreate"}
    return [
        apply(workload),
        (at_s, "set-image", {"kind": "Deployment", "name": "web", "image": "nginx:1.28"}),
    ]


def lost_leader_with_traffic(rng, at_s):
    return [(1, "set-background", {"on": True}), kill(at_s)]


def lost_pod(rng, at_s):
    return [apply(service(), deployment(1)), requests(rng.randint(2, 5)), kill(at_s, host("web"))]


def lost_task(rng, at_s):
    task = {"name": "sum", "count": 1, "duration_ms": rng.randint(8_000, 20_000)}
    return [(at_s - 5, "submit-tasks", task), kill(at_s, host("sum"))]


def split_brain(rng, at_s):
    return [on(at_s, "isolate", leader), heal(at_s + rng.randint(12, 16))]


FAILURES = [lost_leader, recreated_pods, lost_leader_with_traffic, lost_pod, lost_task, split_brain]


def ask(seed, later_s=0):
    """Ask about a seeded failure, a few seconds after its last action."""
    rng = Random(seed)
    actions = FAILURES[seed % len(FAILURES)](rng, rng.randint(20, 35))
    return WhatIf(scripted(actions, actions[-1][0] + rng.randint(1, 10) + later_s, seed=seed))


@pytest.mark.parametrize("seed", wide(range(24), in_ci=1))
def test_asking_later_gives_the_same_verdicts(seed):
    early, late = (
        {row.title: what_if.compare(row.change, SEEDS).verdict for row in what_if.suggestions}
        for what_if in (ask(seed), ask(seed, later_s=30))
    )
    assert early == late
    assert "better" in early.values()


@pytest.mark.parametrize("seed", wide(range(24), in_ci=1))
def test_better_row_is_not_worse_with_other_seeds(seed):
    what_if = ask(seed)
    for row in what_if.suggestions:
        judgement = what_if.compare(row.change, SEEDS)
        if (judgement.verdict, judgement.main.trend) == ("better", "better"):
            old, new = what_if.compare(row.change, SEEDS, first=1_001).main.means
            assert new <= old, row.title


@pytest.mark.parametrize("seed", wide(range(12), in_ci=2))
def test_faults_with_the_same_effect_get_the_same_remedies(seed):
    at_s = Random(seed).randint(18, 30)
    target = host("web") if seed % 2 else leader

    def remedies(fault):
        what_if = WhatIf(scripted([apply(deployment(1)), fault], at_s + 5, seed=seed))
        return [row.title for row in what_if.suggestions]

    def groups(run):
        return [[target(run)], [node for node in run.picture["node"] if node != target(run)]]

    assert remedies(kill(at_s, target)) == remedies(on(at_s, "pause", target)) != []
    assert remedies(on(at_s, "isolate", target)) == remedies((at_s, "partition", {"groups": groups}))


@pytest.mark.parametrize("seed", wide(range(40), in_ci=3))
def test_heading_is_true_of_its_stage(seed):
    rng = Random(seed)
    others = [service(), autoscaler(rng.randint(2, 4))] if seed % 2 else [service()]
    old, new = (deployment(count, resources=ONE_CORE) for count in rng.sample(range(1, 10), 2))
    # End between two decisions of the autoscaler, when its pods have been placed.
    run = scripted([apply(old, *others), requests(12)], 33, {"compute_nodes": 2}, seed=seed)
    settings = rng.choice([{}, {"replicas": 3}, {"compute_nodes": 1}, {"compute_nodes": 4}])
    plans = (
        WhatIf(run, settles=False)
        .compare(Change(settings, edit={1: {"manifest": manifest(new, *others)}}), 1)
        .plans
    )
    outcomes = [cached(Trial(plan)) for plan in plans]
    headings = names_of(Judgement(plans, None, [outcomes]))
    for heading, plan, outcome in zip(headings, plans, outcomes, strict=True):
        stated = {
            noun: int(count) for count, noun in re.findall(r"(\d+) (pod|replica|compute|in effect)", heading)
        }
        stated["pod"] = stated.pop("in effect", stated["pod"])
        assert stated.items() <= counts_on_stage(log_of(plan, outcome)(plan.until_us).state).items(), heading


def counts_on_stage(state):
    roles = [node["role"] for node in state["node"].values()]
    pods = [
        key
        for key, pod in state["Pod"].items()
        if "web" in key and pod["spec"].get("nodeName") and not pod["metadata"].get("deletionTimestamp")
    ]
    return {"pod": len(pods), "replica": roles.count("storage"), "compute": roles.count("compute")}
