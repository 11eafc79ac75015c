"""A task's whole trip, and the controllers' responses, with their rules."""

import json

import pytest

from app.vocabulary.rules import CONDITIONS
from tests.support.followed_run import FollowedRun, check_messages, codes, find, partition
from tests.support.web_service import WebService, deployment

pytestmark = pytest.mark.slow
WEB = {"kind": "Deployment", "name": "web"}
SELECTOR = {"matchLabels": {"app": "web"}}
TASK = {"count": 1, "duration_ms": 5000, "client": "w1"}


def apply(run, version, kind, **spec):
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": "web"}, "spec": spec}
    seq = run.do("submit-manifest", manifest=json.dumps([manifest]))
    run.wait(8)
    return seq


def deploy(run):
    container = {"name": "web", "image": "web:v1", "resources": {"requests": {"cpu": "1"}}}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
    return apply(
        run,
        "apps/v1",
        "Deployment",
        replicas=2,
        progressDeadlineSeconds=20,
        selector=SELECTOR,
        template=template,
    )


def node_of(run, prefix="web"):
    return next(
        pod.spec.node_name for pod in run.world.objects.pods.values() if pod.metadata.name.startswith(prefix)
    )


def break_rollout(run):
    annotations = {"sim/exit-code": "1", "sim/duration": "1s", "sim/ready-after": "60s"}
    change = json.dumps({"spec": {"template": {"metadata": {"annotations": annotations}}}})
    return run.do(
        "api-request",
        verb="patch",
        namespace="default",
        patch_type="application/merge-patch+json",
        object=change,
        **WEB,
    )


def undo(run):
    break_rollout(run)
    run.wait(8)
    return run.do("undo-rollout", **WEB)


def drain(run, needed):
    apply(run, "policy/v1", "PodDisruptionBudget", minAvailable=needed, selector=SELECTOR)
    return run.do("drain-node", node=node_of(run))


def preempt(run, count):
    run.do("submit-tasks", count=6, cpu_milli=3000, duration_ms=600_000)
    run.wait(8)
    return run.do("submit-tasks", **TASK | {"count": count}, cpu_milli=3000, priority=9)


def autoscale(run):
    metric = {
        "type": "Resource",
        "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}},
    }
    run.do("set-load", cpu_milli=4000, **WEB)
    apply(
        run,
        "autoscaling/v2",
        "HorizontalPodAutoscaler",
        scaleTargetRef={"apiVersion": "apps/v1", **WEB},
        maxReplicas=4,
        metrics=[metric],
    )
    run.wait(40)
    return {"workload": "Deployment/default/web"}


def isolate(run):
    partition(run, node := node_of(run))
    run.wait(15)
    return {"node": node}


def restart_after_failure(run):
    isolate(run)
    return run.do("restart-rollout", **WEB)


def pause_briefly(run):
    seq = run.do("pause-node", node=node_of(run))
    run.wait(1)
    run.do("resume-node", node=node_of(run))
    return seq


FAILURE = "node-lifecycle eviction replica-set schedule"
STORIES = {
    "create": (lambda run: run.commands[0]["seq"], "workload-ready", "replica-set schedule"),
    "kill": (lambda run: run.do("kill-node", node=node_of(run)), "node-replaced", FAILURE),
    "isolate": (isolate, "node-replaced", FAILURE),
    "pause": (pause_briefly, "node-back", "node-lifecycle"),
    "scale down": (lambda run: run.do("scale-object", replicas=0, **WEB), "workload-ready", "replica-set"),
    "rollout after a failure": (restart_after_failure, "workload-ready", "rolling-up"),
    "same size": (lambda run: run.do("scale-object", replicas=2, **WEB), "workload-ready", ""),
    "rollout": (
        lambda run: run.do("set-image", image="web:v2", **WEB),
        "workload-ready",
        "rolling-up rolling-down",
    ),
    "bad rollout": (break_rollout, "stalled", "restart-backoff rolling-down"),
    "undo": (undo, "workload-ready", "rolling-down"),
    "drain": (lambda run: drain(run, 1), "node-replaced", "disruption-budget"),
    "blocked drain": (lambda run: drain(run, 2), "pods-protected", "disruption-budget"),
    "preempt": (lambda run: preempt(run, 1), "task-answered", "job preemption"),
    "preempt twice": (lambda run: preempt(run, 2), "task-answered", "job preemption"),
    "autoscale": (autoscale, "workload-ready", "autoscaler"),
}
"""The action, the step with its outcome, and rules that it must show."""


@pytest.mark.parametrize("name", STORIES)
def test_a_story_reaches_its_outcome_with_its_rules(name):
    act, outcome, rules = STORIES[name]
    run = FollowedRun("explore")
    deploy(run)
    subject = act(run)
    followed = run.follow(**subject if isinstance(subject, dict) else {"command": subject})
    check_messages(followed)
    step, is_stuck = find(followed, outcome), outcome in ("stalled", "pods-protected")
    assert set(rules.split()) <= {one.rule.name for one in followed.steps if one.rule}
    assert (followed.state, all(phase.done for phase in step.progress)) == (
        ("open", False) if is_stuck else ("finished", True)
    )
    assert not is_stuck or not step.rule.applies


def test_every_kubernetes_rule_has_a_story():
    marked = {one.rule for one in CONDITIONS if ".orchestration." in one.method.__module__}
    assert marked == {rule for _, _, rules in STORIES.values() for rule in rules.split()}


@pytest.mark.parametrize("client", [{"client": "w1"}, {}])
@pytest.mark.parametrize("pieces", [1, 4])
def test_the_last_phase_is_done_when_the_answer_has_returned(pieces, client):
    run = FollowedRun("explore:raft")
    seq = run.do("submit-computation", what="primes", size=100, pieces=pieces, duration_ms=8000, **client)
    run.wait(5)
    run.do("kill-node", node=node_of(run, "job"))
    *before, last = run.follow(command=seq).steps
    assert not any(step.progress[3].done for step in before)
    assert all(phase.done for phase in last.progress)
    assert "25" in str(last.fields["answer"])


def test_a_task_starts_at_its_client_while_the_api_server_is_down():
    run = FollowedRun("explore")
    run.do("kill-node", node="api1")
    seq = run.do("submit-tasks", **TASK)
    run.wait(8)
    run.do("restart-node", node="api1")
    found = codes(run.follow(command=seq))
    assert (found[0], "task-resent" in found, found[-1]) == ("task-sent", True, "task-answered")


@pytest.mark.parametrize("count", [1, 3])
@pytest.mark.parametrize(
    ("command", "note"),
    [
        ({"type": "kill-node", "node": "w1"}, "lost"),
        ({"type": "delete-object", "kind": "Job", "name": "work"}, "deleted"),
    ],
)
def test_a_task_without_a_result_says_why(count, command, note):
    run = FollowedRun("explore")
    seq = run.do("submit-tasks", **TASK | {"count": count}, name="work")
    run.wait(4)
    pod = max(run.world.objects.pods)
    assert run.try_command(command)
    for followed in (run.follow(command=seq), run.follow(pod=pod)):
        assert (followed.state, followed.steps[-1].progress[3].code) == ("finished", note)


WHOLE_STORIES = {
    "scale-object": (
        {"replicas": 2, **WEB},
        [
            "change-requested 0 ....",
            "spec-changed 0 x... count=2",
            "resized 1 x... before=1 count=2",
            "pods-created 1 xx..",
            "pods-bound 2 xxx.",
            "workload-ready 3 xxxx count=2",
        ],
    ),
    "restart-rollout": (
        WEB,
        [
            "change-requested 0 ....",
            "template-changed 0 x...",
            "resized 1 x... before=0 count=1",
            "pods-created 1 xx..",
            "pods-bound 1 xx..",
            "pods-ready 2 xxx.",
            "resized 3 xxx. before=1 count=0",
            "pods-deleted 3 xxx.",
            "workload-ready 3 xxxx count=1",
        ],
    ),
    "drain-node": (
        None,
        [
            "drain-requested 0 ....",
            "cordoned 0 x...",
            "pods-drained 1 xx..",
            "pods-created 3 xx..",
            "pods-removed 2 xxx.",
            "pods-bound 3 xxx.",
            "node-replaced 3 xxxx count=1 lost=0",
        ],
    ),
    "kill-node": (
        None,
        [
            "node-silent 1 x... known=False",
            "node-detected 1 xx..",
            "pods-evicted 2 xxx.",
            "pods-created 3 xxx.",
            "pods-bound 3 xxx.",
            "node-replaced 3 xxxx count=1 lost=0",
        ],
    ),
}
"""A command's fields (None for the pod's node), and each step's code, phase, finished phases and numbers."""


@pytest.mark.parametrize("command", WHOLE_STORIES)
def test_every_step_of_a_story_about_one_pod(command):
    def line(step):
        done = "".join("x" if phase.done else "." for phase in step.progress)
        numbers = [
            f"{name}={step.fields[name]}"
            for name in ("before", "count", "lost", "known")
            if name in step.fields
        ]
        return " ".join([step.code, str(step.phase), done, *numbers])

    fields, expected = WHOLE_STORIES[command]
    run = WebService(deployment(1))
    seq = run.do(command, **fields or {"node": node_of(run)})
    assert [line(step) for step in run.follow(command=seq).steps] == expected
