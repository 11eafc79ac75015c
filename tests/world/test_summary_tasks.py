"""A summary counts each finished, rerun, evicted and preempted task once."""

import pytest

from app.orchestration.protocol.events import ObjectDeleted, ObjectStored
from app.vocabulary.base import Entry
from app.world.report.reporter import Reporter


def pod(phase, node="c1", job="job", reason=""):
    return {
        "metadata": {"ownerReferences": [{"kind": "Job", "name": job}]},
        "spec": {"nodeName": node},
        "status": {"phase": phase, "conditions": [{"type": "DisruptionTarget", "reason": reason}]},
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


def totals_after(versions):
    events = [ObjectStored("Job", "default", name, "1", {"metadata": {}}) for name in ("job", "other")]
    events += [
        ObjectStored("Pod", "default", name, "1", stored)
        if stored
        else ObjectDeleted("Pod", "default", name, "1", True, "")
        for name, stored in versions
    ]
    reporter = Reporter(0)
    reporter.read([Entry(seq, seq, None, event) for seq, event in enumerate(events)])
    return [line.code for line in reporter.lines.values() for _ in range(line.fields["count"])]


@pytest.mark.parametrize(("pods", "totals"), CASES.values(), ids=CASES)
def test_totals(pods, totals):
    assert totals_after((f"pod-{n}", one) for n, versions in enumerate(pods) for one in versions) == totals


def test_tasks_that_are_lost_together_are_each_rerun():
    lost = [("a", RUNNING), ("b", RUNNING), ("a", None), ("b", None)]
    assert totals_after(lost + [(name, NEW) for name in "cde"]) == ["tasks-rerun"] * 2
