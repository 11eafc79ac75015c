"""A rolling update whose new pod cannot run beside the old one."""

import json

import pytest

from app.experiments.placement.explain import explain
from app.server.queries.explanations import with_messages
from tests.support.followed_run import FollowedRun

LABELS = {"app": "web"}
APART = {"labelSelector": {"matchLabels": LABELS}, "topologyKey": "kubernetes.io/hostname"}
CONFLICTS = {
    "port": ({"ports": [{"containerPort": 80, "hostPort": 80}]}, {}),
    "cpu": ({"resources": {"requests": {"cpu": "2500m"}}}, {}),
    "anti-affinity": ({}, {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [APART]}}),
}


def roll_out(run, kind, conflict, image, surge=1, **fields):
    """Apply a workload that is tied to one node, and return the suggestions for its pending pods."""
    container, affinity = CONFLICTS[conflict]
    pod = {
        "nodeSelector": {"kubernetes.io/hostname": "c2"},
        "affinity": affinity,
        "terminationGracePeriodSeconds": 1,
        "containers": [{"name": "main", "image": image, **container}],
    }
    strategy = {"rollingUpdate": {"maxSurge": surge, "maxUnavailable": 1 - surge}}
    spec = {
        "selector": {"matchLabels": LABELS},
        "strategy" if kind == "Deployment" else "updateStrategy": strategy,
        "template": {"metadata": {"labels": LABELS}, "spec": pod},
    }
    document = {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web"}, "spec": spec | fields}
    run.do("submit-manifest", manifest=json.dumps([document]))
    run.wait(15)
    state = run.world.view()
    return [one for key in state["Pod"] for one in with_messages(explain(state, {}, key))["suggestions"]]


@pytest.mark.sweep
@pytest.mark.parametrize("conflict", CONFLICTS)
@pytest.mark.parametrize("kind", ["DaemonSet", "Deployment"])
def test_blocked_rollout_names_the_old_pod_and_finishes_as_suggested(kind, conflict):
    run = FollowedRun("explore")
    assert roll_out(run, kind, conflict, "web:1") == []
    (old,) = (key for key in run.world.view()["Pod"] if "/web-" in key)
    first, *others = roll_out(run, kind, conflict, "web:2")
    assert (first["code"], first["fields"]["pods"]) == ("no-surge", [old])
    assert ("Recreate" in first["sentence"]) == (kind == "Deployment")
    assert not any("label " in one["sentence"] or "node affinity" in one["sentence"] for one in others)
    if kind == "DaemonSet":
        status = run.world.objects.get(kind, "default/web").status
        assert (status.updated_number_scheduled, status.number_available) == (0, 1)
    assert roll_out(run, kind, conflict, "web:2", surge=0) == []
    assert old not in run.world.view()["Pod"]


def test_too_many_replicas_are_not_blamed_on_the_surge():
    run = FollowedRun("explore")
    for image in ("web:1", "web:2"):
        codes = {one["code"] for one in roll_out(run, "Deployment", "port", image, replicas=2)}
        assert "other-port" in codes
        assert "no-surge" not in codes
