"""A client's task returns its result once, whatever fails on the way."""

from __future__ import annotations

import random

import pytest

from app.scripting import Error, Run
from tests.support.seeds import wide
from tests.support.web_service import deployment, manifest, service

REPLICAS = ["s1", "s2", "s3", "s4", "s5"]
PRIMES = {"what": "primes", "size": 100_000, "pieces": 6, "cpu_milli": 1000, "duration_ms": 12_000}


@pytest.fixture
def run():
    started = Run("explore")
    started.advance(12)
    return started


def answers(run):
    return [(it.event.client, it.event.outcome, it.event.answer) for it in run.entries_of("task-answered")]


def nodes_of(run, job):
    return [
        pod["spec"]["nodeName"]
        for key, pod in run.picture["Pod"].items()
        if key.startswith(f"default/{job}-")
    ]


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(60), in_ci=6))
def test_a_computation_gives_the_right_answer_once_under_faults(seed):
    rng, run = random.Random(seed), Run("explore:raft" if seed % 2 else "explore", seed)
    run.advance(12)
    # The client crashes with a task under way, whose result must not be taken for that of its next task.
    run.do("submit-computation", client="w2", what="primes", size=1_000, pieces=1, duration_ms=12_000)
    run.advance(rng.choice([4, 8]))
    run.do("kill-node", node="w2")
    run.do("restart-node", node="w2")
    run.do("set-network", loss_ppm=50_000, duplicate_ppm=200_000, reorder_ppm=100_000)
    run.do("submit-computation", client="w2", **PRIMES)
    for _ in range(12):
        run.advance(rng.choice([0.3, 1, 6]))
        node = rng.choice(["api1", "api1", "s1", "s2", "s3", "c1", "c2", "c4", "w1"])
        if rng.random() < 0.3:
            run.do("partition", groups=[[node], ["w2", "s4", "s5"]])
        else:
            run.do("restart-node" if run.picture["node"][node]["state"] == "down" else "kill-node", node=node)
    run.do("heal-everything")
    run.advance(100)
    assert answers(run) == [("w2", "Complete", {"primes": 9592, "upto": 100_000})]
    assert len(run.entries_of("job-started")) == 2


def test_a_result_waits_for_a_client_that_is_cut_off(run):
    run.do("submit-tasks", client="w1", count=1)
    run.advance(4)
    run.do("cut-link", src="api1", dst="w1", both=False)
    run.advance(30)
    assert (len(run.entries_of("job-finished")), answers(run)) == (1, [])
    run.do("heal-network")
    run.advance(10)
    assert answers(run) == [("w1", "Complete", None)]


def test_a_rejected_or_deleted_job_is_reported(run):
    for client in ("w1", "w2"):
        run.do("submit-tasks", client=client, count=1, name="same", duration_ms=60_000)
        run.advance(5)
    run.do("delete-job", name="same")
    run.advance(10)
    assert answers(run) == [("w2", "AlreadyExists", None), ("w1", "Deleted", None)]


@pytest.mark.parametrize(
    ("fields", "message"), [({"client": "s1"}, "client"), ({"duration_ms": 0}, "between")]
)
def test_a_bad_request_is_rejected_at_once(run, fields, message):
    with pytest.raises(Error, match=message):
        run.do("submit-computation", **{"client": "w1", **PRIMES, **fields})


def test_a_task_behind_a_partition_runs_twice_under_one_name(run):
    run.do("submit-tasks", client="w1", count=1, name="twice", duration_ms=60_000)
    run.advance(10)
    run.do("partition", groups=[nodes_of(run, "twice"), REPLICAS])
    run.advance(25)
    state = run.picture
    running = [row[0] for memory in state["memory"].values() for row in memory.get("running", ()) if row[3]]
    assert sorted(
        (state["task-number"][pod]["number"], state["task-number"][pod]["attempt"]) for pod in running
    ) == [(2, 1), (2, 2)]


@pytest.mark.parametrize(("scoring", "nodes"), [("pack", 1), ("spread", 3)])
def test_the_chosen_scoring_outlasts_the_leader(run, scoring, nodes):
    patch = f'{{"metadata": {{"annotations": {{"sim/scoring": "{scoring}"}}}}}}'
    run.do(
        "api-request",
        verb="patch",
        kind="Namespace",
        name="kube-system",
        object=patch,
        patch_type="application/merge-patch+json",
    )
    for name in ("before", "after"):
        run.advance(15)
        run.do("submit-tasks", name=name, count=3, cpu_milli=500, duration_ms=600_000)
        run.advance(15)
        assert len(set(nodes_of(run, name))) == nodes
        run.do("kill-node", node=run.health.leader)


@pytest.mark.slow
def test_a_prefix_gets_a_number_that_is_never_reused(run):
    for name in ("task-", "task-"):
        run.do("submit-tasks", client="w1", name=name, count=1, duration_ms=90_000)
    run.advance(8)
    run.do("delete-job", name="task-2")
    run.advance(8)
    run.do("submit-computation", client="w1", name="primes-", **PRIMES)
    run.advance(8)
    assert list(run.picture["Job"]) == ["default/task-1", "default/primes-3"]
    assert answers(run) == [("w1", "Deleted", None)]
    for name in ("-", "A-", "a" * 62 + "-"):
        with pytest.raises(Error):
            run.do("submit-tasks", name=name, count=1)


@pytest.mark.slow
def test_a_patch_with_retry_outlasts_an_outage(run):
    for node in REPLICAS[:4]:
        run.do("kill-node", node=node)
    patch = {"patch_type": "application/merge-patch+json", "object": '{"metadata":{"labels":{"a":"b"}}}'}
    run.do(
        "api-request",
        verb="patch",
        kind="Namespace",
        name="default",
        client="test",
        manager="test",
        retry=True,
        **patch,
    )
    run.advance(60)
    run.do("heal-everything")
    run.advance(30)
    assert [it.event.status for it in run.entries_of("client-answered")] == ["ok"]
    assert run.picture["Namespace"]["default"]["metadata"]["labels"]["a"] == "b"


@pytest.mark.slow
def test_a_deleted_website_starts_again_without_failures(run):
    for _ in range(2):
        run.do("submit-manifest", manifest=manifest(deployment(2), service()))
        run.do("set-requests", service="web", rate=5, work_ms=10)
        run.advance(20)
        assert (
            run.picture["traffic"]["default/web"]["failed"],
            run.picture["traffic"]["default/web"]["waiting"],
        ) == (0, False)
        run.do("set-requests", service="web", rate=0)
        for kind in ("Service", "Deployment"):
            run.do("delete-object", kind=kind, name="web")
        run.advance(15)
