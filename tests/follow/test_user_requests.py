"""A request to a Service, followed to the cause of its failure."""

import pytest

from app.world.services.policies import POLICIES
from tests.support.followed_run import check_messages, codes, find
from tests.support.found_seeds import first_found
from tests.support.web_service import WebService, service

pytestmark = pytest.mark.slow


def follow_failure(run, outcome):
    ended = [one.event for one in run.tagged("request-ended") if one.event.outcome == outcome]
    followed = run.follow(request=ended[len(ended) // 2].request)
    check_messages(followed)
    assert followed.state == "finished"
    return codes(followed)


@pytest.mark.parametrize("policy", POLICIES)
def test_each_policy_is_shown_as_a_rule(policy):
    run = WebService()
    run.send(policy=policy)
    run.wait(3)
    followed = run.follow(request=9)
    assert codes(followed) == ["request-sent", "request-answered"]
    step = find(followed, "request-sent")
    assert (step.rule.name, step.rule.lines[0].values["pod"]) == (f"balance-{policy}", step.pod)
    assert run.follow(request=0) == run.follow(request=10**6) == "subject-unknown"


@pytest.mark.parametrize(
    ("fault", "outcome", "cause"),
    [("kill-node", "node-down", "node-killed"), ("pause-node", "timeout", "node-paused")],
)
def test_story_begins_with_the_fault(fault, outcome, cause):
    run = WebService()
    run.send(retries=1, timeout_ms=2000)
    run.do(fault, node=run.node)
    run.wait(2)
    run.snapshot()
    run.wait(8)
    steps = follow_failure(run, outcome)
    assert steps[:3] == [cause, "request-sent", "request-retried"]
    assert "request-failed" in steps


def test_rollout_story_shows_that_the_balancer_learns_late(request):
    def with_a_failure(seed):
        run = WebService(seed=seed)
        run.send()
        run.do("restart-rollout", kind="Deployment", name="web")
        run.wait(10)
        return run if any(one.event.outcome == "pod-stopped" for one in run.tagged("request-ended")) else None

    steps = follow_failure(first_found(request, range(42, 52), with_a_failure), "pod-stopped")
    assert steps[:2] == ["container-killed", "request-sent"]
    assert set(steps[2:]) == {"request-failed", "request-removed"}


def test_request_without_an_endpoint_is_never_sent():
    run = WebService(service())
    run.send()
    run.wait(2)
    assert follow_failure(run, "no-match") == ["endpoints-learned", "request-failed"]
