"""A troubleshooting challenge is won by a repair, and not by waiting or by hiding the symptom."""

from __future__ import annotations

import json

import pytest

from app.teaching.challenges.challenge import builtin_challenges
from app.teaching.challenges.score import score
from app.teaching.challenges.summary import describe_score
from app.vocabulary.ids import SECOND
from tests.support.challenge_solutions import at

SOLVED, BROKEN = "Solved", "0 stable"
BUDGET = "PodDisruptionBudget"
RENAMED_PORT = [{"containerPort": 80, "name": "web"}]


def patch(name, spec, kind="Deployment"):
    body = {"object": json.dumps({"spec": spec}), "patch_type": "application/strategic-merge-patch+json"}
    return at(31, "api-request", verb="patch", kind=kind, name=name, namespace="default", **body)


def container(name, pod=None, **fields):
    return patch(name, {"template": {"spec": {"containers": [{"name": name, **fields}], **(pod or {})}}})


def liveness(probe):
    return container("web", readinessProbe={"httpGet": {"path": "/"}}, livenessProbe=probe)


def probes(handler, **fields):
    probe = {"httpGet": None, "tcpSocket": None, **handler}
    return container("web", readinessProbe=probe, livenessProbe=probe, **fields)


def search(cpu, limit=None, **selector):
    resources = {"requests": {"cpu": cpu}, **({"limits": {"cpu": limit}} if limit else {})}
    return container("search", {"nodeSelector": {"disktype": None, **selector}}, resources=resources)


ATTEMPTS = [
    ("bad-image", None, BROKEN),
    ("bad-image", container("shop", image="registry.example.com/shop:1.4.0"), SOLVED),
    ("bad-image", at(31, "undo-rollout", kind="Deployment", name="shop"), "must run release 1.4.0"),
    ("wrong-probe", liveness({}), BROKEN),
    ("wrong-probe", liveness({"tcpSocket": {"port": "http"}}), SOLVED),
    ("wrong-probe", liveness({"tcpSocket": None, "httpGet": {"port": 80}}), SOLVED),
    ("wrong-probe", liveness(None), "liveness probe must connect"),
    ("wrong-probe", liveness({"initialDelaySeconds": 600}), "liveness probe must connect"),
    ("wrong-probe", liveness({"tcpSocket": None, "httpGet": {"port": 80, "path": "/x"}, "periodSeconds": 60}), "a page"),
    ("wrong-probe", liveness({"tcpSocket": {"port": "htpp"}}), "liveness probe must connect"),
    ("wrong-probe", probes({"tcpSocket": {"port": 80}}), SOLVED),
    ("wrong-probe", probes({"httpGet": {"port": "web", "path": "index.html?a"}}, ports=RENAMED_PORT), SOLVED),
    ("wrong-probe", probes({"exec": {"command": ["true"]}}), "readiness probe must connect"),
    ("too-little-memory", container("cache", resources={"limits": {"memory": "280Mi"}}), BROKEN),
    ("too-little-memory", container("cache", resources={"limits": {"memory": "0.5Gi"}}), SOLVED),
    ("too-little-memory", container("cache", resources={"limits": None}), "must have a memory limit"),
    ("too-little-memory", container("cache", args=["--vm=1", "--vm-bytes=150M"]), "must keep its command"),
    ("too-little-memory", patch("cache", {"template": {"metadata": {"annotations": {"sim/usage": "1m,1Mi"}}}}), "sim/"),
    ("unschedulable", search("500", disk="ssd"), BROKEN),
    ("unschedulable", search("0.5", disk="ssd"), SOLVED),
    ("unschedulable", search(None, "500m", disk="ssd"), SOLVED),
    ("unschedulable", search("100m", "500m", disk="ssd"), "half a core"),
    ("unschedulable", search("500m"), "on another node"),
    ("unschedulable", search(None, disk="ssd"), "half a core"),
    ("blocked-drain", None, "still on c1"),
    ("blocked-drain", patch("api", {"minAvailable": 2}, BUDGET), SOLVED),
    ("blocked-drain", patch("api", {"replicas": 4}), SOLVED),
    ("blocked-drain", at(31, "delete-object", kind=BUDGET, name="api"), "at least two pods"),
    ("blocked-drain", at(31, "restart-rollout", kind="Deployment", name="api"), "block the next drain"),
]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(("name", "command", "message"), ATTEMPTS)
def test_attempt(name, command, message):
    challenge = builtin_challenges()[name]
    result = score(challenge, challenge.commands() + ([command] if command else []), 75 * SECOND)
    assert message in describe_score(result)
    assert result.state == ("won" if message == SOLVED else "playing")


def test_every_challenge_has_a_solution():
    unlimited = {name for name, challenge in builtin_challenges().items() if not challenge.most}
    assert {name for name, _, message in ATTEMPTS if message == SOLVED} == unlimited
