"""Retry loops caused by a manifest that can never work produce a bounded number of log entries.

The scenario has short data centre latencies, so only rate limits and backoff slow a loop down.
"""

from __future__ import annotations

import json
from itertools import pairwise
from typing import Any

import pytest

from app.orchestration.control_plane.rate_limits import (
    BURST,
    INTERVAL_US,
    WRITES_PER_REPLACEMENT,
    RateLimiter,
)
from app.orchestration.protocol.commands import TaintNode
from app.orchestration.protocol.events import PodRejected
from app.scenarios import load_scenario
from app.vocabulary.base import Command, Entry
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.ids import SECOND
from app.world.world import World

BACKOFF_MAX_ENTRIES = 40_000
"""Entry limit per simulated minute for loops with backoff. An idle cluster logs 20,000."""
RATE_LIMITED_MAX_ENTRIES = 130_000
"""Entry limit for loops that are only rate-limited: ten pods per second, at about 150 entries each."""

APP = {"app": "x"}
FAILS = {"sim/duration": "1ms", "sim/exit-code": "1"}
HIGH_MEMORY = {"sim/usage": "200m,40Gi"}
REPLICAS = {"replicas": 3, "selector": {"matchLabels": APP}}
STATEFUL_SET = {**REPLICAS, "serviceName": "x"}
ENDLESS_RETRIES = {"parallelism": 3, "backoffLimit": 1_000_000}


def pod(cpu: str = "100m", notes: dict[str, str] | None = None, **spec: Any) -> dict[str, Any]:
    container = {"name": "main", "image": "busybox", "resources": {"requests": {"cpu": cpu}}}
    return {
        "metadata": {"labels": APP, "annotations": notes or {}},
        "spec": {"containers": [container], **spec},
    }


def rejected(**spec: Any) -> dict[str, Any]:
    """Build a pod that bypasses the scheduler and that c1's kubelet rejects with OutOfcpu."""
    return pod(cpu="900", nodeName="c1", **spec)


def workload(kind: str, spec: dict[str, Any], template: dict[str, Any]) -> SubmitManifest:
    spec = {**spec, "template": template}
    if kind == "CronJob":
        spec = {"schedule": "* * * * *", "jobTemplate": {"spec": spec}}
    version = "batch/v1" if kind in {"Job", "CronJob"} else "apps/v1"
    obj = {"apiVersion": version, "kind": kind, "metadata": {"name": "x"}, "spec": spec}
    return SubmitManifest(json.dumps([obj]))


def first_minute(*requests: Command) -> list[Entry]:
    """Return the entries of the first simulated minute after these commands."""
    world = World(load_scenario("datacenter"), 1)
    world.start()
    world.advance(12 * SECOND)
    for command in requests:
        result = world.take(command)
        assert isinstance(result, list), result
    entries = world.advance(72 * SECOND)
    assert world.failure is None, world.failure
    return entries


def rejections(entries: list[Entry]) -> list[int]:
    return [entry.at_us for entry in entries if type(entry.event) is PodRejected]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        pytest.param("Deployment", REPLICAS, id="Deployment"),
        pytest.param("ReplicaSet", REPLICAS, id="ReplicaSet"),
        pytest.param("StatefulSet", STATEFUL_SET, id="StatefulSet"),
        pytest.param(
            "StatefulSet", {**STATEFUL_SET, "podManagementPolicy": "Parallel"}, id="parallel StatefulSet"
        ),
    ],
)
def test_replacing_rejected_pods_is_rate_limited(kind: str, spec: dict[str, Any]) -> None:
    entries = first_minute(workload(kind, spec, rejected()))
    assert len(entries) < RATE_LIMITED_MAX_ENTRIES
    assert 100 < len(rejections(entries)) <= BURST // WRITES_PER_REPLACEMENT + 3 + 60 * SECOND // INTERVAL_US


@pytest.mark.slow
def test_replacing_pods_rejected_for_a_taint_is_rate_limited() -> None:
    closed = TaintNode("c1", "closed", "NoExecute")
    entries = first_minute(closed, workload("Deployment", REPLICAS, pod(nodeName="c1")))
    assert len(entries) < RATE_LIMITED_MAX_ENTRIES
    assert len(rejections(entries)) > 100


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "spec", "template"),
    [
        pytest.param("DaemonSet", {"selector": {"matchLabels": APP}}, rejected(), id="DaemonSet"),
        pytest.param("Job", ENDLESS_RETRIES, rejected(restartPolicy="Never"), id="Job"),
        pytest.param("CronJob", ENDLESS_RETRIES, rejected(restartPolicy="Never"), id="CronJob"),
    ],
)
def test_replacing_rejected_pods_backs_off(kind: str, spec: dict[str, Any], template: dict[str, Any]) -> None:
    entries = first_minute(workload(kind, spec, template))
    assert len(entries) < BACKOFF_MAX_ENTRIES
    assert 3 <= len(rejections(entries)) <= 10


@pytest.mark.slow
def test_daemon_set_backoff_doubles() -> None:
    entries = first_minute(workload("DaemonSet", {"selector": {"matchLabels": APP}}, rejected()))
    gaps = [round((later - sooner) / SECOND) for sooner, later in pairwise(rejections(entries))]
    assert gaps == [0, 1, 2, 4, 8, 16]


@pytest.mark.slow
@pytest.mark.parametrize(
    "requests",
    [
        pytest.param(
            [workload("Job", ENDLESS_RETRIES, pod(notes=FAILS, restartPolicy="Never"))],
            id="a Job's pods fail",
        ),
        pytest.param([workload("Deployment", REPLICAS, pod(notes=FAILS))], id="containers crash"),
        pytest.param(
            [workload("Deployment", {**REPLICAS, "replicas": 12}, pod(notes=HIGH_MEMORY))],
            id="pods are evicted for their memory",
        ),
    ],
)
def test_pods_failing_on_their_node_add_few_entries(requests: list[Command]) -> None:
    assert len(first_minute(*requests)) < BACKOFF_MAX_ENTRIES


def test_rate_limiter_allows_a_burst_then_spaces_requests() -> None:
    limiter = RateLimiter()
    burst = BURST // WRITES_PER_REPLACEMENT
    assert all(limiter.take(0) <= 0 for _ in range(burst))
    assert [limiter.take(0) for _ in range(3)] == [INTERVAL_US, 2 * INTERVAL_US, 3 * INTERVAL_US]
    idle_us = 100 * SECOND
    assert all(limiter.take(idle_us) <= idle_us for _ in range(burst)), "idling refills exactly one burst"
    assert limiter.take(idle_us) > idle_us
