"""The folded log matches the state of every Kubernetes kind under random commands and node failures."""

from __future__ import annotations

import json
import random
from typing import Any

import pytest

from app.orchestration.objects import KINDS
from app.orchestration.protocol import commands as asked
from app.vocabulary.base import Command
from app.vocabulary.commands import KillNode, RestartNode, SubmitManifest
from app.vocabulary.ids import SECOND
from tests.orchestration.manifest_builders import TEMPLATE, autoscaler, make_object, workload
from tests.support.seeds import wide
from tests.world.runs import Follower, difference, plain, world

DEVICES = "resource.k8s.io/v1"
ONE_DEVICE = {"name": "one", "exactly": {"deviceClassName": "it"}}
WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")


def manifests() -> list[dict[str, Any]]:
    """Return one quick-running object of each supported kind."""
    job = {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main"}]}}}
    named = [{**workload(kind), "metadata": {"name": kind.lower()}} for kind in WORKLOADS]
    for one in named[1:]:
        labels = {"app": one["metadata"]["name"]}
        one["spec"] = {
            **one["spec"],
            "selector": {"matchLabels": labels},
            "template": {**TEMPLATE, "metadata": {"labels": labels}},
        }
    scaled = autoscaler(scaleTargetRef={"kind": "Deployment", "name": "deployment"})
    return [
        *named,
        scaled,
        make_object("batch/v1", "Job", spec={**job, "completions": 2}),
        make_object("batch/v1", "CronJob", spec={"schedule": "* * * * *", "jobTemplate": {"spec": job}}),
        make_object("policy/v1", "PodDisruptionBudget", spec={"maxUnavailable": 1, "selector": {}}),
        make_object("scheduling.k8s.io/v1", "PriorityClass", value=7, globalDefault=True),
        make_object("v1", "Namespace"),
        {**workload("Deployment", replicas=2), "metadata": {"name": "inside", "namespace": "it"}},
        make_object("v1", "Service", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]}),
        make_object(
            "scheduling.k8s.io/v1alpha2", "PodGroup", spec={"schedulingPolicy": {"gang": {"minCount": 3}}}
        ),
        *(pod_with_cpu(f"member-{at}", 1_000, schedulingGroup={"podGroupName": "it"}) for at in range(3)),
        pod_with_cpu("grown", 500),
        make_object(DEVICES, "DeviceClass", spec={}),
        make_object(
            DEVICES,
            "ResourceSlice",
            spec={"driver": "it", "pool": {"name": "it"}, "nodeName": "c2", "devices": [{"name": "one"}]},
        ),
        make_object(DEVICES, "ResourceClaimTemplate", spec={"spec": {"devices": {"requests": [ONE_DEVICE]}}}),
        *(
            pod_with_cpu(name, 100, resourceClaims=[{"name": "device", "resourceClaimTemplateName": "it"}])
            for name in ("claims-a", "claims-b")
        ),
    ]


def pod_with_cpu(name: str, cpu_milli: int, **spec: Any) -> dict[str, Any]:
    """Build a pod with this CPU request. Applying it again resizes it."""
    container = {"name": "main", "resources": {"requests": {"cpu": f"{cpu_milli}m"}}}
    return make_object("v1", "Pod", metadata={"name": name}, spec={"containers": [container], **spec})


def random_object_command(rng: random.Random) -> Command:
    kind = rng.choice(WORKLOADS)
    node = f"c{rng.randint(1, 6)}"
    machine = rng.choice(["s1", "s2", "s3", node])
    return rng.choice(
        [
            SubmitManifest(json.dumps(manifests())),
            SubmitManifest(json.dumps([pod_with_cpu("grown", rng.choice((500, 1_500, 3_000, 9_000)))])),
            asked.RemoveObject("Pod", f"member-{rng.randint(0, 2)}"),
            asked.RemoveObject("Pod", rng.choice(("claims-a", "claims-b"))),
            asked.ScaleObject(rng.choice(("Deployment", "StatefulSet")), "deployment", rng.randint(0, 6)),
            asked.ScaleObject("StatefulSet", "statefulset", rng.randint(0, 4)),
            asked.SetImage(
                kind if kind != "ReplicaSet" else "Deployment", kind.lower(), f"x:{rng.randint(1, 3)}"
            ),
            asked.UndoRollout("Deployment", "deployment"),
            asked.RestartRollout("DaemonSet", "daemonset"),
            asked.RemoveObject(
                kind, kind.lower(), propagation=rng.choice(("Background", "Foreground", "Orphan"))
            ),
            asked.RemoveObject("Namespace", "it"),
            asked.TaintNode(node, "zone", rng.choice(("NoSchedule", "NoExecute"))),
            asked.UntaintNode(node, "zone"),
            asked.EvictPod("statefulset-0"),
            asked.Cordon(node),
            asked.Uncordon(node),
            asked.SetNodePool("more", rng.randint(0, 2), cpu_milli=500, memory_mib=256, boot_ms=500),
            asked.RemoveNodePool("more"),
            asked.SetClusterAutoscaler("most-pods", unneeded_ms=1_000, delay_ms=1_000, scan_ms=500),
            asked.SetDescheduler(("LowNodeUtilization", "RemoveDuplicates"), once=True),
            KillNode(machine),
            RestartNode(machine),
        ]
    )


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(4), in_ci=2))
def test_fold_equals_view_under_random_commands(seed):
    rng, simulation, follower = random.Random(seed), world(seed=seed), Follower()
    follower.follow(simulation.start())
    commands: list[Command] = [SubmitManifest(json.dumps(manifests()))]
    commands += [random_object_command(rng) for _ in range(14)]
    kinds: set[str] = set()
    for number, command in enumerate(commands):
        until_us = simulation.now_us + (8 if number < 2 else rng.randint(1, 6)) * SECOND
        while simulation.now_us < until_us:
            follower.follow(simulation.advance(until_us))
        mismatch = difference(follower.state, plain(simulation.view()))
        assert not mismatch, f"seed {seed}, before {command}: {mismatch}"
        kinds |= {kind for kind in KINDS if follower.state.get(kind)}
        entries = simulation.take(command)
        if isinstance(entries, list):
            follower.follow(entries)
    assert simulation.failure is None, simulation.failure
    assert kinds >= {
        "Deployment",
        "ReplicaSet",
        "Pod",
        "Event",
        "ControllerRevision",
        "PriorityClass",
        "PodGroup",
        "ResourceClaim",
    }
