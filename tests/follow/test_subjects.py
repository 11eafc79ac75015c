"""Where a subject's story begins, and the steps of a Job's submission."""

import pytest

from app.experiments.follow.recording import RecordedRun, Recording
from app.experiments.follow.subjects import Subject, locate
from tests.support.followed_run import FollowedRun, find
from tests.support.web_service import WebService, deployment


def start_of(run, **subject):
    work, supplied = locate(Recording(RecordedRun(**run.source())), Subject(**subject)), None
    try:
        while True:
            need = work.send(supplied)
            supplied = need and run._supply(*need)
    except StopIteration as stop:
        return stop.value


@pytest.mark.slow
def test_a_node_is_followed_from_its_last_fault_up_to_the_given_time():
    run, times = FollowedRun("explore"), []
    for command in ("kill-node", "restart-node", "pause-node", "resume-node", "drain-node"):
        times.append(run.world.now_us)
        run.do(command, node="c1")
        run.wait(1)
    killed, _, paused, _, drained = times
    starts = [
        start_of(run, node="c1", at_us=at_us) for at_us in (killed - 1, killed, paused - 1, paused, None)
    ]
    assert [one and one.at_us for one in starts] == [None, killed, killed, paused, drained]
    assert start_of(run, node="c2") is None


@pytest.mark.slow
def test_a_node_that_becomes_unreachable_again_is_followed_from_the_second_time():
    run = FollowedRun("explore")
    others = [node for node in run.world.view()["node"] if node != "c1"]
    for command in ("cut-link", "heal-link", "cut-link"):
        for other in others:
            run.do(command, src="c1", dst=other)
        run.wait(20)
    _, second = (one for one in run.entries if one.event.__struct_config__.tag == "node-unreachable")
    assert start_of(run, node="c1").at_us == second.at_us


@pytest.mark.parametrize("is_pruned", [False, True])
def test_an_election_is_selected_by_time_or_term(is_pruned):
    run = FollowedRun("textbook-raft", start_s=0.001)
    for node in ("s1", "s2", "s1"):
        run.do("time-out-node", node=node)
        run.wait(2)
    first, other, last = (one["at_us"] for one in run.commands)
    run.kept_us = run.world.now_us if is_pruned else 0
    filters = [{}, {"at_us": last}, {"at_us": last - 1}, {"round": 1}, {"round": 9}, {"at_us": first - 1}]
    starts = [start_of(run, node="s1", **one) for one in filters]
    assert [one and one.at_us for one in starts] == [last, last, first, first, None, None]
    assert start_of(run, node="s2").at_us == other


@pytest.mark.slow
def test_a_workload_begins_at_its_last_change_and_a_deleted_pod_at_its_creation():
    run = WebService(deployment(1))
    (pod,), scaled_us = run.world.objects.pods, run.world.now_us
    run.do("scale-object", kind="Deployment", name="web", replicas=0)
    run.wait(10)
    assert not run.world.objects.pods

    def stored(kind, since_us=0):
        return next(
            one.at_us
            for one in run.tagged("object-stored")
            if one.event.kind == kind and one.at_us >= since_us
        )

    web, changed_us = "Deployment/default/web", stored("Deployment", scaled_us)
    assert start_of(run, workload=web).at_us == changed_us
    assert start_of(run, workload=web, at_us=changed_us - 1).at_us == stored("Deployment")
    assert start_of(run, workload=f"Pod/{pod}", at_us=scaled_us) is None
    assert start_of(run, pod=pod).at_us == stored("Pod")
    assert start_of(run, pod=pod, at_us=stored("Pod") - 1) is None


@pytest.mark.parametrize("count", [1, pytest.param(2, marks=pytest.mark.slow)])
@pytest.mark.parametrize(
    ("client", "opening", "closing"),
    [
        ({}, ["submitted"], ["job-ended"]),
        ({"client": "w1"}, ["task-sent", "submitted"], ["job-ended", "task-returning", "task-answered"]),
    ],
)
def test_a_job_is_submitted_in_the_first_phase_and_ends_in_the_last(count, client, opening, closing):
    run = FollowedRun("explore")
    followed = run.follow(command=run.do("submit-tasks", count=count, duration_ms=1000, **client))
    steps = [(step.code, step.phase) for step in followed.steps]
    assert steps[: len(opening)] == [(code, 0) for code in opening]
    closing = closing if client or count > 1 else ["reported"]  # Nobody waits for a single task's Job.
    assert steps[-len(closing) :] == [(code, 3) for code in closing]
    assert followed.subject.get("count", 1) == count
    assert not any(phase.done for phase in find(followed, "submitted").progress)


def test_a_submission_is_unknown_if_its_client_crashes_before_it_is_stored():
    run = FollowedRun("explore")
    seq = run.do("submit-tasks", count=1, duration_ms=1000, client="w1")
    run.wait(0.0001)
    run.do("kill-node", node="w1")
    last = run.follow(command=seq).steps[-1]
    assert (last.code, last.progress[0].code, last.progress[3].code) == ("task-abandoned", "unknown", "lost")
