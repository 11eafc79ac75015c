"""Additional cases in the shared format, based on Kubernetes' test tables. Only the facts are reused; the descriptions
are ours.

They also cover newer features: minDomains, inclusion policies, matchLabelKeys, sidecars,
ignorePreferredTermsOfExistingPods.
"""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from app.cli.conformance.adapters import ADAPTERS
from app.cli.conformance.cases import load
from app.cli.conformance.runner import AGREE, report, run

FURTHER = Path(__file__).parent / "further"
CASE_COUNTS = {
    "DefaultPreemption": 50,
    "ImageLocality": 4,
    "InterPodAffinity": 82,
    "NodeAffinity": 43,
    "NodeName": 3,
    "NodePorts": 17,
    "NodeResourcesBalancedAllocation": 8,
    "NodeResourcesFit": 60,
    "NodeResourcesFit.LeastAllocated": 13,
    "NodeResourcesFit.MostAllocated": 11,
    "NodeResourcesFit.RequestedToCapacityRatio": 12,
    "NodeSampling": 10,
    "NodeUnschedulable": 4,
    "PodTopologySpread": 60,
    "PrioritySort": 4,
    "SchedulingQueue": 9,
    "SelectHost": 4,
    "TaintToleration": 14,
    "deployment.cleanup_unhealthy": 4,
    "deployment.fenceposts": 7,
    "deployment.max_unavailable": 8,
    "deployment.new_rs_replicas": 3,
    "deployment.proportional_scaling": 17,
    "deployment.reconcile_new": 5,
    "deployment.reconcile_old": 5,
    "deployment.scale_down_old": 5,
    "helper.BrokenLinearFunction": 3,
    "helper.DefaultNormalizeScore": 9,
    "hpa.behavior": 43,
    "hpa.group_pods": 14,
    "hpa.limits": 5,
    "hpa.replica_calculator": 48,
    "hpa.stabilization": 16,
    "job.backoff": 7,
    "job.backoff_on_failure": 9,
    "job.sync": 18,
    "node_lifecycle.min_toleration": 5,
    "node_lifecycle.taint_eviction": 18,
    "replicaset.scale_down_order": 13,
}


@pytest.mark.slow
def test_all_cases_agree_and_have_no_unused_fields() -> None:
    summary = report(run(load([str(FURTHER)]), ADAPTERS))
    assert not summary["disagreements"], json.dumps(summary["disagreements"], indent=1)
    assert "passed_over" not in summary, summary["passed_over"]
    assert {name: counts[AGREE] for name, counts in summary["by_plugin"].items()} == CASE_COUNTS


def test_guide_states_the_case_count() -> None:
    guide = (Path(__file__).parents[2] / "docs/guides/scheduler.md").read_text("utf-8")
    assert f"{sum(CASE_COUNTS.values())} similar cases" in guide
