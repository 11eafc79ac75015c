"""How the story of a pod without a Job ends."""

import pytest

from tests.support.followed_run import codes
from tests.support.web_service import WebService, pods

pytestmark = pytest.mark.slow


def run_pod(script, **spec):
    (pod,) = pods([1])
    pod["spec"] |= spec
    pod["spec"]["containers"][0] |= {"command": ["sh", "-c", script]} if script else {}
    return WebService(pod)


def ending(followed):
    return [followed.state, *((phase.done, phase.code) for phase in followed.steps[-1].progress[2:])]


@pytest.mark.parametrize(("exit_code", "phase", "progress"), [(0, 3, (True, "")), (1, 2, (False, "failed"))])
def test_the_exit_code_decides_the_last_two_phases(exit_code, phase, progress):
    followed = run_pod(f"sleep 2; exit {exit_code}", restartPolicy="Never").follow(pod="default/web-0")
    assert ending(followed) == ["finished", progress, progress]
    assert (codes(followed)[0], codes(followed)[-1], followed.steps[-1].phase) == (
        "queued",
        "reported",
        phase,
    )


def test_a_pinned_server_skips_scheduling_and_runs_until_it_is_deleted():
    run = run_pod("", nodeName="c1")
    followed = run.follow(pod="default/web-0")
    assert (followed.steps[0].code, followed.steps[0].progress[1].done) == ("pinned", True)
    assert ending(followed)[1:] == [(True, "running"), (False, "endless")]
    run.do("delete-object", kind="Pod", name="web-0")
    followed = run.follow(pod="default/web-0")
    assert "terminating" in codes(followed)
    assert ending(followed) == ["finished", (False, "stopped"), (False, "deleted")]
