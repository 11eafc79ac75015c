"""A summary counts each finished, rerun, evicted and preempted task once."""

import pytest

from app.world.summary.tasks import Tasks


def pod(phase, node="c1", job="job", reason=""):
    return {
        "metadata": {"ownerReferences": [{"kind": "Job", "uid": job}]},
        "spec": {"nodeName": node},
        "status": {"phase": phase, "conditions": [{"reason": reason}]},
    }


NEW, RUNNING, DONE, FAILED = pod("Pending", ""), pod("Running"), pod("Succeeded"), pod("Failed")
CASES = {
    "finished": ([[NEW, RUNNING, DONE, DONE, None], [NEW]], ["tasks-finished"]),
    "failed": ([[RUNNING, FAILED, None], [NEW, RUNNING], [NEW]], ["tasks-rerun"]),
    "deleted": ([[RUNNING, None], [NEW]], ["tasks-rerun"]),
    "never placed": ([[NEW, None], [NEW]], []),
    "another Job": ([[RUNNING, FAILED], [pod("Pending", job="other")]], []),
    "evicted": ([[pod("Failed", reason="EvictionByEvictionAPI")] * 2], ["pods-evicted"]),
    "preempted": ([[pod("Failed", reason="PreemptionByScheduler")] * 2], ["pods-preempted"]),
}
"""The successive versions of each pod, and the totals that they increase."""


@pytest.mark.parametrize(("pods", "totals"), CASES.values(), ids=CASES)
def test_totals(pods, totals):
    tasks = Tasks()
    found = [tasks.on_pod(f"pod-{n}", version) for n, versions in enumerate(pods) for version in versions]
    assert list(filter(None, found)) == totals


def test_tasks_that_are_lost_together_are_each_rerun():
    tasks = Tasks()
    for key, version in [("a", RUNNING), ("b", RUNNING), ("a", None), ("b", None)]:
        tasks.on_pod(key, version)
    assert [tasks.on_pod(key, NEW) for key in "cde"] == ["tasks-rerun", "tasks-rerun", ""]
