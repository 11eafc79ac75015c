"""Which workloads and Services count as unavailable."""

import pytest

from tests.support.web_service import WebService, deployment, pods, service

SERVICE = "Service/default/web"


def workload(kind):
    document = deployment(1) | {"kind": kind}
    spec = document["spec"]
    if kind in ("DaemonSet", "Job"):
        del spec["replicas"]
    if kind == "Job":
        del spec["selector"]
        document["apiVersion"], spec["template"]["spec"]["restartPolicy"] = "batch/v1", "Never"
        spec["template"]["spec"]["containers"][0]["command"] = ["sleep", "1000"]
    if kind == "ReplicationController":
        document["apiVersion"], spec["selector"] = "v1", spec["selector"]["matchLabels"]
    return document


def unavailable(run):
    return set(run.world.view().get("unavailable", ()))


def pause_pods(run):
    for node in sorted({pod.spec.node_name for pod in run.world.objects.pods.values()}):
        assert not unavailable(run)
        run.do("pause-node", node=node)


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job"])
def test_every_workload_but_a_job_is_unavailable_without_its_last_pod(kind):
    run = WebService(service(), workload(kind))
    pause_pods(run)
    assert unavailable(run) == ({SERVICE} if kind == "Job" else {SERVICE, f"{kind}/default/web"})


@pytest.mark.parametrize(
    "other",
    [service(selector={"app": "db"}), service() | {"metadata": {"name": "web", "namespace": "kube-system"}}],
)
def test_a_service_that_never_had_a_pod_is_not_unavailable(other):
    run = WebService(other, *pods([1]))
    pause_pods(run)
    assert not unavailable(run)


def test_an_outage_ends_when_no_pod_is_wanted():
    run = WebService(service(), deployment(1))
    pause_pods(run)
    run.do("scale-object", kind="Deployment", name="web", replicas=0)
    run.wait(2)
    assert unavailable(run) == {SERVICE}
    run.do("delete-object", kind="Service", name="web")
    run.wait(2)
    assert not unavailable(run)
